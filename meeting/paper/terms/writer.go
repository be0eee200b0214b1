package terms

import (
	"thuky/meeting/lang"
	"thuky/meeting/paper/prose"
)

// A Writer names the votes of one meeting, in the wording of one document.
type Writer struct{ *prose.Writer }

// NewWriter returns a Writer for the document that p builds.
func NewWriter(p *prose.Writer) *Writer { return &Writer{p} }

// Localise is like [prose.Formatter.Localise], but no term can change an outcome.
func (w *Writer) Localise(t lang.Text, args ...any) string {
	return w.ForResults().Localise(t, args...)
}

// T implements [lang.Speaker] by calling [Writer.Localise].
func (w *Writer) T(t lang.Text, args ...any) string { return w.Localise(t, args...) }
