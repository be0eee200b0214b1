package home

import (
	tea "charm.land/bubbletea/v2"

	"thuky/tui/internal/desk/newmeeting"
	"thuky/tui/internal/screen/ui"
	"thuky/tui/internal/text"
	"thuky/tui/internal/widget/request"
)

// ProjectorDraftKey is the key of the draft that holds a meeting's answer to the
// question about a projector.
const ProjectorDraftKey = "projector"

// NextMeetingCreated is a request to prepare the open meeting, which was just created
// from an earlier one.
type NextMeetingCreated struct {
	LastProjector string // the earlier meeting's draft under ProjectorDraftKey
	OnPage        bool   // the user wants to take minutes now
}

// IsRequest implements [request.Request].
func (NextMeetingCreated) IsRequest() {}

// StartNextMeeting returns a request that asks for the agenda of the meeting after the one
// with the given ID.
func (l *List) StartNextMeeting(id string) request.Request {
	return l.OnceRead(func(c *ui.Context) request.Request {
		last := l.library.Meeting(id)
		switch {
		case last == nil || !l.isRead:
			return ui.Report{Line: c.T(text.SearchUnread, 1), IsError: true}
		case last.Err != nil:
			return request.Error{Err: last.Err}
		}
		plan, err := newmeeting.After(c, last)
		if err != nil {
			return request.Error{Err: err}
		}
		return request.Await(func() tea.Msg {
			projector, _ := l.records.Draft(id, ProjectorDraftKey) // without it, the new meeting asks again
			plan.Then = NextMeetingCreated{LastProjector: string(projector)}
			open := func(c *ui.Context) request.Request { return ui.OpenDialog{Dialog: l.NewMeetingForm(c, plan)} }
			return ui.Reply{Do: open}
		})
	})
}
