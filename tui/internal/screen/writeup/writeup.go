// Package writeup lets the secretary enter a meeting after it has taken place,
// and give the times that she knows.
package writeup

import (
	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/tui/internal/dialog"
	"thuky/tui/internal/request"
	"thuky/tui/internal/text"
	"thuky/tui/internal/ui"
)

// StartAction returns the command that starts a write-up, in which the
// secretary enters a meeting after it took place. The command does not open the
// meeting.
func StartAction(c *ui.Context) ui.Action {
	start := startWriteUpRequest(c, ui.Notify{Text: c.T(text.WriteUpStarted)})
	return ui.Action{
		Name: text.WriteUpName, DisabledReason: c.CheckFunc(start.Body), Do: func() request.Request { return start },
	}
}

// startWriteUpRequest returns a request that switches to entering the meeting
// after it took place, and then handles the given request.
func startWriteUpRequest(c *ui.Context, then request.Request) ui.Record {
	return ui.Record{Body: meeting.NewWrittenUp(c.Meeting.Info), Then: then}
}

// ShouldOffer reports whether to offer a write-up, in which the secretary
// enters the meeting after it took place. It is true if the planned day has
// ended and the meeting has neither begun nor become a write-up.
func ShouldOffer(c *ui.Context) bool {
	m := c.Meeting
	return m.Phase() == meeting.Planned && !m.IsWrittenUp() && m.Info.IsPast(c.Now)
}

// WriteUpOrHoldNowDialog returns a dialog that asks whether a meeting with a
// past date has already taken place and is to be written up, or is being held
// now. It opens the meeting with openAsWriteUp or openLive accordingly.
func WriteUpOrHoldNowDialog(c *ui.Context, openAsWriteUp, openLive ui.Record) dialog.Dialog {
	return offerWriteUpPicker(c, openAsWriteUp, text.WriteUpNo, openLive)
}

// OfferWriteUpOfNewMeeting returns a request that asks whether a newly created
// meeting has already taken place and is only being entered now. It returns nil
// unless the meeting's date has passed.
func OfferWriteUpOfNewMeeting(c *ui.Context) request.Request {
	if !ShouldOffer(c) {
		return nil
	}
	started, nothing := ui.Notify{Text: c.T(text.WriteUpStarted)}, request.Call(func() {})
	return ui.OpenDialog{Dialog: offerWriteUpPicker(c, started, text.WriteUpNotYet, nothing)}
}

// offerWriteUpPicker returns a dialog with two options. The first switches to
// entering the meeting after it took place, and then handles the request
// accepted. The second is labelled declineLabel, and handles the request
// declined.
func offerWriteUpPicker(
	c *ui.Context, accepted request.Request, declineLabel lang.Text, declined request.Request,
) dialog.Dialog {
	day := text.FormatDateWithWeekday(c.Lang, c.Locale, c.Meeting.Info.Start)
	return dialog.NewPick(c.T(text.WriteUpAsk, day), []dialog.Option{
		{Label: c.T(text.WriteUpYes), Note: c.T(text.WriteUpYesNote), Result: startWriteUpRequest(c, accepted)},
		{Label: c.T(declineLabel), Note: c.T(text.WriteUpNoNote), Result: declined},
	}, nil)
}

// PromptAfterEvent returns a form or hint to show once the event b is recorded
// in a meeting that is entered after it took place, or nil if there is none.
// Secretaries usually note when a meeting opened and closed, so a form asks for
// those times. After an arrival or a departure, a message says how to give its
// time. If everyone on the list is present, a message says how to give the size
// of the membership.
func PromptAfterEvent(c *ui.Context, b meeting.Body) request.Request {
	m := c.Meeting
	if !m.IsWrittenUp() {
		return nil
	}
	switch b := b.(type) {
	case meeting.ItemBegun:
		if m.Phase() == meeting.Planned {
			return askTimeOfLastEvent(c, c.T(text.WriteUpOpened))
		}
	case meeting.Closed:
		return askTimeOfLastEvent(c, c.T(text.WriteUpClosed))
	case meeting.UnitsMarked:
		marksRest := b.Status == meeting.Present && m.Counted(meeting.Unmarked) == len(b.Units)
		if marksRest && NeedsMembershipReminder(m, m.Came()+len(b.Units)) {
			return ui.Notify{Text: c.T(text.WriteUpMembersTip)}
		}
		if !m.RollCalled().IsZero() && (b.Status == meeting.Present || b.Status == meeting.Left) {
			return ui.Notify{Text: c.T(text.WriteUpTimeTip)}
		}
	}
	return nil
}
