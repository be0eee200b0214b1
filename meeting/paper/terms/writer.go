package terms

import (
	"thuky/meeting/lang"
	"thuky/meeting/paper/prose"
)

// A Writer names the votes of one meeting, in the wording of one document.
type Writer struct{ *prose.Writer }

// NewWriter returns a Writer for the document that p builds.
func NewWriter(p *prose.Writer) *Writer { return &Writer{p} }

// localise is like [prose.Formatter.Localise], but no term can change an outcome.
func (w *Writer) localise(t lang.Text, args ...any) string {
	return w.ForResults().Localise(t, args...)
}

// T implements [lang.Speaker] by calling [Writer.localise].
func (w *Writer) T(t lang.Text, args ...any) string { return w.localise(t, args...) }
