package awards

import (
	"thuky/meeting"
	"thuky/meeting/paper/attendance"
	"thuky/meeting/paper/prose"
	"thuky/meeting/paper/terms"
	"thuky/meeting/paper/votes"
)

// A Writer builds one document about awards. The minutes use it for their own
// passages on registrations and scores.
type Writer struct {
	*prose.Writer
	terms      *terms.Writer
	attendance *attendance.Writer
	votes      *votes.Writer
}

// NewWriter returns a Writer for the document that p builds.
func NewWriter(p *prose.Writer) *Writer {
	return &Writer{p, terms.NewWriter(p), attendance.NewWriter(p), votes.NewWriter(p, votes.Options{})}
}

func newWriter(m *meeting.Meeting) *Writer { return NewWriter(prose.NewWriter(m)) }
