package polling

import (
	"thuky/meeting"
	"thuky/meeting/paper/attendance"
	"thuky/meeting/paper/prose"
	"thuky/meeting/paper/terms"
	"thuky/meeting/paper/votes"
)

// A writer builds one document for a poll or a count.
type writer struct {
	*prose.Writer
	terms      *terms.Writer
	attendance *attendance.Writer
	votes      *votes.Writer
}

func newWriter(m *meeting.Meeting) *writer {
	p := prose.NewWriter(m)
	return &writer{p, terms.NewWriter(p), attendance.NewWriter(p), votes.NewWriter(p, votes.Options{})}
}

// blank marks a value to fill in by hand.
const blank = prose.BlankField
