package terms

import "thuky/meeting/paper/internal/prose"

// A Writer names the votes of one meeting, in the wording of one document.
type Writer struct{ *prose.Writer }

// NewWriter returns a Writer for the document that p builds.
func NewWriter(p *prose.Writer) *Writer { return &Writer{p} }
