package notices

import (
	"thuky/meeting"
	"thuky/meeting/paper/prose"
	"thuky/meeting/paper/terms"
)

// A writer builds one document that is prepared before the meeting.
type writer struct {
	*prose.Writer
	terms *terms.Writer
}

func newWriter(m *meeting.Meeting) *writer {
	p := prose.NewWriter(m)
	return &writer{p, terms.NewWriter(p)}
}
