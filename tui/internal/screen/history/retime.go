package history

import (
	"slices"

	"thuky/meeting"
	"thuky/tui/internal/parse/dates"
	"thuky/tui/internal/screen/ui"
	"thuky/tui/internal/screen/writeup"
	"thuky/tui/internal/text"
	"thuky/tui/internal/widget/dialog"
	"thuky/tui/internal/widget/request"
)

// RetimeAction returns the action that corrects the time of a recent event.
func RetimeAction(c *ui.Context) ui.Action {
	if c.Meeting.IsEnteredAfterMeeting() || len(c.Meeting.EventsWithEditableTime()) > 0 {
		return giveTimeAction(c)
	}
	disabledReason := func() error {
		switch {
		case c.Meeting.Phase() == meeting.Ended:
			return meeting.ErrAdjourned
		case len(c.Meeting.InForce()) <= 1: // the first event only creates the meeting
			return meeting.ErrNothingToUndo
		}
		return nil
	}
	return ui.Action{
		Keys:           []string{"ctrl+t"},
		Name:           text.RetimeName,
		DisabledReason: disabledReason,
		Do: func() request.Request {
			return ui.OpenDialog{Dialog: retimeEventPicker(c)}
		},
	}
}

// giveTimeAction returns the action that gives a time to an event of a meeting
// that is written up, or of a page. Times can be given until the minutes are signed.
func giveTimeAction(c *ui.Context) ui.Action {
	disabledReason := func() error {
		switch {
		case !c.Meeting.Signing.IsZero():
			return meeting.ErrAdjourned
		case len(c.Meeting.EventsWithEditableTime()) == 0:
			return meeting.ErrNothingToUndo
		}
		return nil
	}
	return ui.DialogAction([]string{"ctrl+t"}, text.GiveTimeName, disabledReason, func() dialog.Dialog {
		events := describeAllEvents(c)
		return writeup.EventTimePicker(c, func(s meeting.Step) string { return events[s.Event.Seq-1].short })
	})
}

// retimeEventPicker returns a dialog that offers the events whose time can be
// corrected, newest first.
func retimeEventPicker(c *ui.Context) dialog.Dialog {
	const maxEvents = 500 // nobody searches further back
	events := describeAllEvents(c)
	steps := c.Meeting.Actions()[1:] // skip the creation of the meeting
	var opts []dialog.Option
	for _, s := range slices.Backward(steps[max(0, len(steps)-maxEvents):]) {
		if _, ok := s.Body.(meeting.Retimed); ok {
			continue
		}
		summary := events[s.Event.Seq-1].short
		opts = append(opts, dialog.Option{
			Label:  summary,
			Detail: c.FormatTime(s.Event.Occurred),
			Result: ui.OpenDialog{Dialog: retimeForm(c, s, summary)},
		})
	}
	return dialog.NewPick(text.Capitalise(c.T(text.RetimeName)), opts, nil).Private()
}

// retimeForm returns a form that corrects the time at which the event s
// occurred.
func retimeForm(c *ui.Context, s meeting.Step, title string) dialog.Dialog {
	current := c.FormatTime(s.Event.Occurred)
	hint := c.T(text.RetimeHint, c.FormatDateTime(s.Event.Occurred), c.FormatTime(s.Event.At))
	fields := []dialog.Field{{Label: text.RetimeLabel, Value: current, Hint: hint, NotPrinted: text.PrintedIfShown}}
	return c.NewForm(title, fields, func(v []string) (meeting.Body, error) {
		at, err := dates.ParseCorrectedTime(c.Locale, v[0], s.Event.Occurred)
		if err != nil {
			return nil, err
		}
		return meeting.Retimed{Seq: s.Event.Seq, Occurred: at.UTC()}, nil
	})
}
