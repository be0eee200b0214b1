// Package writeup lets the secretary enter a meeting after it has taken place,
// and give the times that she knows. Such a meeting is written up, and entering
// it is a write-up.
//
// Its tests are in tui/internal/story/procedure/writeup*_test.go.
package writeup

import (
	"slices"

	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/tui/internal/screen/ui"
	"thuky/tui/internal/text"
	"thuky/tui/internal/widget/dialog"
	"thuky/tui/internal/widget/request"
)

// EnterPastMeetingAction returns the command that lets the secretary start entering
// a meeting that has already taken place. The command does not begin the first
// agenda item.
func EnterPastMeetingAction(c *ui.Context) ui.Action {
	start := requestToEnterPastMeeting(c, ui.Notify{Text: c.T(text.WriteUpStarted)})
	return ui.Action{
		Command: text.WriteUpName, DisabledReason: c.CheckFunc(start.Bodies[0]),
		Do: func() request.Request { return start },
	}
}

// requestToEnterPastMeeting returns a request that marks the meeting as being
// typed in afterwards, instead of recorded live. The argument next is the
// request to run once the meeting has been marked.
func requestToEnterPastMeeting(c *ui.Context, next request.Request) ui.Record {
	return ui.RecordOf(meeting.EventToMarkEnteredAfterMeeting(c.Meeting.Info)).AndThen(next)
}

// ShouldAskIfAlreadyTookPlace reports whether to ask the secretary if the
// meeting has already taken place, so that it can be typed in afterwards. It is
// true if the planned day has ended, the meeting has not begun, and the
// secretary has not already chosen to type it in afterwards.
func ShouldAskIfAlreadyTookPlace(c *ui.Context) bool {
	m := c.Meeting
	return m.Phase() == meeting.Planned && !m.IsEnteredAfterMeeting() && m.Info.IsPast(c.Now)
}

// NewAlreadyTookPlaceDialog returns a dialog for a meeting whose date has
// passed. It asks whether the meeting has already taken place or is being held
// now. The answer decides which request opens the meeting: openAsPastMeeting or
// openAsLiveMeeting.
func NewAlreadyTookPlaceDialog(c *ui.Context, openAsPastMeeting, openAsLiveMeeting ui.Record) dialog.Dialog {
	return alreadyTookPlaceDialog(c, openAsPastMeeting, text.WriteUpNo, openAsLiveMeeting)
}

// AskIfNewMeetingAlreadyTookPlace returns a request that asks whether a newly
// created meeting has already taken place and is only being entered now. It
// returns nil unless the meeting's date has passed.
func AskIfNewMeetingAlreadyTookPlace(c *ui.Context) request.Request {
	if !ShouldAskIfAlreadyTookPlace(c) {
		return nil
	}
	started, nothing := ui.Notify{Text: c.T(text.WriteUpStarted)}, request.Call(func() {})
	return ui.OpenDialog{Dialog: alreadyTookPlaceDialog(c, started, text.WriteUpNotYet, nothing)}
}

// alreadyTookPlaceDialog returns a dialog that asks whether the meeting has already
// taken place. Choosing "Yes" starts a write-up, the mode for entering a past
// meeting, and then runs onAccept. Choosing the option labelled declineLabel
// runs onDecline.
func alreadyTookPlaceDialog(
	c *ui.Context, onAccept request.Request, declineLabel lang.Text, onDecline request.Request,
) dialog.Dialog {
	day := text.FormatDateWithWeekday(c.Lang, c.Locale, c.Meeting.Info.Start)
	return dialog.NewPick(c.T(text.WriteUpAsk, day), []dialog.Option{
		{Label: c.T(text.WriteUpYes), Note: c.T(text.WriteUpYesNote), Result: requestToEnterPastMeeting(c, onAccept)},
		{Label: c.T(declineLabel), Note: c.T(text.WriteUpNoNote), Result: onDecline},
	}, nil)
}

// PromptForWriteUpDetails returns the form or hint to show after the last of the
// payloads that has one. It applies only to a meeting that is being entered after it
// took place. It returns nil if there is nothing to show.
//
// After the opening or closing, a form asks for the time, which secretaries
// usually note. After an arrival or departure, a hint says how to enter its
// time. Once everyone listed is present, a hint says how to enter the total
// number of members.
func PromptForWriteUpDetails(c *ui.Context, payloads ...meeting.Body) request.Request {
	if !c.Meeting.IsEnteredAfterMeeting() {
		return nil
	}

	for _, payload := range slices.Backward(payloads) {
		if prompt := promptAfter(c, payload); prompt != nil {
			return prompt
		}
	}
	return nil
}

// promptAfter returns the form or hint that follows payload in a write-up, or nil if there is none.
func promptAfter(c *ui.Context, payload meeting.Body) request.Request {
	m := c.Meeting
	switch b := payload.(type) {
	case meeting.ItemBegun:
		if m.Phase() == meeting.Planned {
			return askTimeOf(c, b, c.T(text.WriteUpOpened))
		}
	case meeting.Closed:
		return askTimeOf(c, b, c.T(text.WriteUpClosed))
	case meeting.UnitsMarked:
		marksRest := b.Status == meeting.Present && m.Counted(meeting.Unmarked) == len(b.Units)
		if marksRest && NeedsTotalMembersReminder(m, m.Came()+len(b.Units)) {
			return ui.Notify{Text: c.T(text.WriteUpMembersTip)}
		}
		if !m.RollCalled().IsZero() && (b.Status == meeting.Present || b.Status == meeting.Left) {
			return ui.Notify{Text: c.T(text.WriteUpTimeTip)}
		}
	}
	return nil
}
