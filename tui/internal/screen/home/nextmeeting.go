package home

import (
	"strings"

	tea "charm.land/bubbletea/v2"

	"thuky/meeting"
	"thuky/tui/internal/screen/newmeeting"
	"thuky/tui/internal/screen/ui"
	"thuky/tui/internal/text"
	"thuky/tui/internal/widget"
	"thuky/tui/internal/widget/dialog"
	"thuky/tui/internal/widget/request"
)

// ProjectorDraftKey is the key of the draft that holds a meeting's answer to the
// question about a projector.
const ProjectorDraftKey = "projector"

// NextMeetingCreated is a request to prepare the open meeting, which was just created
// from an earlier one.
type NextMeetingCreated struct {
	LastProjector string // the earlier meeting's draft under ProjectorDraftKey
}

// IsRequest implements [request.Request].
func (NextMeetingCreated) IsRequest() {}

// choosePreviousMeeting returns a request that lets the user pick a running or
// closed meeting on which to base a new one.
func (l *List) choosePreviousMeeting(c *ui.Context) request.Request {
	var options []dialog.Option
	for i := len(l.Meetings) - 1; i >= 0; i-- {
		s := l.Meetings[i]
		if hasBegun(s) {
			options = append(options, dialog.Option{
				Label:  s.Title,
				Detail: text.YearOrDate(s),
				Result: request.Background(l.StartNextMeeting(s.ID, c.NewID)),
			})
		}
	}
	if len(options) == 0 {
		return ui.Notify{Text: c.T(text.AfterNone)}
	}
	return ui.OpenDialog{Dialog: dialog.NewPick(c.T(text.AfterPick), options, nil)}
}

// StartNextMeeting returns a command that loads the meeting with the given ID
// and opens the form for a new meeting based on it.
func (l *List) StartNextMeeting(id string, newID func() meeting.ID) tea.Cmd {
	records, local := l.records, l.now().Location()
	return func() tea.Msg {
		var bodies []meeting.Body
		last, err := LoadMeeting(records, id)
		if err == nil {
			bodies, err = meeting.AfterIn(last, local, newID)
		}
		projector, _ := records.Draft(id, ProjectorDraftKey) // without it, the new meeting asks again
		return ui.Reply{Do: func(c *ui.Context) request.Request {
			if err != nil {
				return request.Error{Err: err}
			}
			created := bodies[0].(meeting.Created)
			carriedOver := describeCarriedOver(c.Frame, bodies)
			summary := strings.TrimSpace(carriedOver + " " + text.DeferredItems(c, last.Public().DeferredAgendaItems()))
			then := request.Batch{NextMeetingCreated{string(projector)}, ui.Notify{Text: summary}}
			left := text.ConfidentialNotCarriedOverWarning(c, last.ConfidentialBusinessNotCarriedOver())
			if left != "" {
				then = append(then, ui.OpenDialog{Dialog: dialog.NewMessage(c.T(text.Attention), left)})
			}
			return ui.OpenDialog{Dialog: l.NewMeetingForm(c, newmeeting.Plan{
				Setup:         func(string, int) meeting.Setup { return created.Setup },
				MinutesStyle:  bodies[1].(meeting.MinutesStyleSet).Style,
				ExtraEvents:   bodies[2:],
				PreviousStart: last.Info.Start,
				Then:          then,
			})}
		}}
	}
}

// describeCarriedOver returns a sentence that says how many members, agenda
// items, elections and actions a new meeting inherits from the previous one.
// The sentence uses the vocabulary of the new meeting's type.
func describeCarriedOver(f widget.Frame, bodies []meeting.Body) string {
	setup, followUps := bodies[0].(meeting.Created), 0
	for _, b := range bodies {
		if f, ok := b.(meeting.FollowUpsCarried); ok {
			followUps = len(f.FollowUps)
		}
	}
	f.Locale, f.Form = setup.Info.Locale, setup.Info.Form
	if len(setup.Titles) == 0 {
		return f.T(text.AfterPlain, countMembers(bodies), len(setup.Items), followUps)
	}
	return f.T(text.AfterMade, countMembers(bodies), len(setup.Items), len(setup.Titles), followUps)
}
