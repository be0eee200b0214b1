package notices

import (
	"thuky/meeting"
	"thuky/meeting/paper/internal/prose"
	"thuky/meeting/paper/internal/terms"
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
