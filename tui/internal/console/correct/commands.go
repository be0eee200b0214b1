package correct

import (
	"time"

	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/meeting/name"
	"thuky/tui/internal/console/history"
	"thuky/tui/internal/ledger/revise"
	"thuky/tui/internal/parse/dates"
	"thuky/tui/internal/screen/ui"
	"thuky/tui/internal/text"
	"thuky/tui/internal/widget/dialog"
	"thuky/tui/internal/widget/request"
)

// MeetingActions returns the commands that correct the meeting as a whole.
func MeetingActions(c *ui.Context) []ui.Action {
	return []ui.Action{reopenAction(c), clockAction(c), clearRehearsalAction(c)}
}

// disabledReason returns an [ui.Action.DisabledReason] for a correction that err refuses if refused is true.
func disabledReason(c *ui.Context, refused bool, err error) func() error {
	if !refused {
		err = nil
	}
	return ui.FirstReason(c.CheckCorrectable, ui.FixedReason(err))
}

// reopenAction returns the command that takes back the closing, and keeps all that followed it.
func reopenAction(c *ui.Context) ui.Action {
	return ui.Action{
		Command: text.ReopenMeeting, DisabledReason: disabledReason(c, c.Meeting.Phase() != meeting.Ended,
			meeting.ErrMeetingNotClosed),
		Do: func() request.Request {
			d := c.NewCorrection()
			d.Reopen()
			record, err := c.CheckedCorrection(d, request.Batch{
				ui.FollowAgenda{}, ui.Notify{Text: c.T(text.MeetingReopened)},
			})
			if err != nil {
				return Review(ui.ReviewCorrection{Draft: d})
			}
			return record
		},
	}
}

// clearRehearsalAction returns the command that removes everything but the preparation.
func clearRehearsalAction(c *ui.Context) ui.Action {
	isUnused := c.Meeting.Phase() == meeting.Planned && c.Meeting.ResultChanges() == nil
	return ui.Action{
		Command: text.ClearRehearsal, DisabledReason: disabledReason(c, isUnused, meeting.ErrNotRunning),
		Do: func() request.Request { return (*Session)(nil).run(edit((*revise.Draft).ClearRehearsal)) },
	}
}

// clockAction returns the command that moves every time by the same amount.
func clockAction(c *ui.Context) ui.Action {
	hasGivenTimes := func() error {
		if c.Meeting.EventsWithEditableTime() != nil {
			return lang.Errorf(nil, text.ClockUnused)
		}
		return nil
	}
	check := ui.FirstReason(disabledReason(c, c.Meeting.Phase() == meeting.Planned, meeting.ErrNotRunning),
		hasGivenTimes)
	return ui.DialogAction(nil, text.ClockWasWrong, check, func() dialog.Dialog { return clockForm(c) })
}

// clockForm returns a form that asks when the meeting really opened.
func clockForm(c *ui.Context) dialog.Dialog {
	began := c.Meeting.Began().Truncate(time.Minute)
	parse := func(by *time.Duration, s string) error {
		opened, err := dates.ParseDateTimeNear(c.Locale, s, began)
		*by = opened.Sub(began)
		return err
	}
	questions := []ui.Question[time.Duration]{
		ui.ParsedQuestion(text.ClockOpened, c.FormatDateTime(began), c.T(text.ClockHint), parse),
	}
	submit := func(by time.Duration) (request.Request, error) { return shiftClock(c, by), nil }
	return ui.QuestionForm(c.Explain, name.Capitalise(c.T(text.ClockWasWrong.Label)), questions, 0, submit)
}

// shiftClock returns a request that previews the moved times. If the clock may have been set
// during the meeting, it first asks when.
func shiftClock(c *ui.Context, by time.Duration) request.Request {
	until := func(seq uint64) step { return edit(func(d *revise.Draft) { d.ShiftClock(by, seq) }) }
	a := newAnswers(c, nil)
	a.add(text.ClockAlways, until(c.Meeting.Head().Seq))
	for _, i := range a.draft.ClockJumps(by) {
		e := a.draft.Entries[i]
		name := ui.JoinParts(c.FormatTime(a.draft.TimeOf(i)), history.NameEntry(c, e.Body))
		a.add(text.DetailBefore.With(name), until(e.Event.Seq-1))
	}
	if len(a.options) == 1 {
		return a.options[0].Result
	}
	return ui.OpenDialog{Dialog: a.picker(c.T(text.ClockUntil))}
}
