package writeup

import (
	"slices"
	"time"

	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/meeting/name"
	"thuky/tui/internal/parse/dates"
	"thuky/tui/internal/screen/ui"
	"thuky/tui/internal/text"
	"thuky/tui/internal/widget/dialog"
	"thuky/tui/internal/widget/request"
)

// EventTimePicker returns a dialog that lists events, newest first, and asks at
// what time the chosen one happened. label returns the text for an event, or ""
// to leave the event out.
func EventTimePicker(c *ui.Context, label func(meeting.Step) string) dialog.Dialog {
	var options []dialog.Option
	for _, s := range slices.Backward(c.Meeting.EventsWithEditableTime()) {
		if title := label(s); title != "" {
			form := ui.BuildDialog(func() dialog.Dialog { return EventTimeForm(c, s.Event, title) })
			options = append(options, dialog.Option{Label: title, Detail: c.FormatTime(s.Event.Occurred), Result: form})
		}
	}
	return dialog.NewPick(name.Capitalise(c.T(text.RetimeName.Label)), options, nil).Private()
}

// askTimeOf returns a request that asks when the event with the payload b happened. Call it before b
// is recorded, and handle the request afterwards.
func askTimeOf(c *ui.Context, b meeting.Body, title string) request.Request {
	earlier := len(c.Meeting.Trail())
	return ui.WithContext(func(c *ui.Context) request.Request {
		for _, s := range c.Meeting.Trail()[earlier:] {
			if s.Body.Kind() == b.Kind() {
				return ui.BuildDialog(func() dialog.Dialog { return EventTimeForm(c, s.Event, title) })
			}
		}
		return nil
	})
}

// EventTimeForm returns a form for the time at which the event e happened. An empty
// answer means that the time is unknown.
func EventTimeForm(c *ui.Context, e meeting.Event, title string) dialog.Dialog {
	current := c.FormatTime(e.Occurred)
	field := dialog.Field{
		Label: text.GiveTimeLabel, Value: current, Hint: c.T(text.GiveTimeHint), NotPrinted: text.PrintedIfShown,
		Read: dialog.Explained(func(s string) string {
			at, err := parseEventTime(c, e.Seq, s)
			if err != nil || s == current {
				return ""
			}
			return text.FormatDateTime(c.Locale, at)
		}),
	}
	if c.Meeting.PrintsAsTyped() && e.Occurred.Equal(c.Meeting.ClosedAt) {
		field.Hint, field.NotPrinted = c.T(text.PageClosingHint), lang.Text{}
	}

	return c.FieldForm(title, field, func(typed string) (request.Request, error) {
		isOnlyProposed := current != "" && !c.Meeting.IsTimeGiven(e.Occurred) // by the clock of a page
		switch {
		case typed == current && !isOnlyProposed, typed == "" && isOnlyProposed:
			return request.Call(func() {}), nil // a nil request would mean that the user cancelled
		case typed == "":
			return c.CheckedRecord(meeting.EventTimeEntered{Seq: e.Seq})
		}

		at, err := parseEventTime(c, e.Seq, typed)
		if err != nil {
			return nil, err
		}
		if at.After(c.Clock()) {
			return nil, meeting.ErrFuture
		}
		return c.CheckedRecord(meeting.NewEventTimePayload(c.Meeting.Info, e.Seq, at))
	})
}

// parseEventTime parses s as the time of the event numbered seq. A time of day is
// read as near the last known time before that event, so that a meeting can run past
// midnight. If there is none, it is read as near the planned start.
func parseEventTime(c *ui.Context, seq uint64, s string) (time.Time, error) {
	for _, step := range slices.Backward(c.Meeting.EventsWithEditableTime()) {
		if moment := c.Meeting.DayAndTimeToDisplay(step.Event.Occurred); moment.TimeKnown && step.Event.Seq < seq {
			return dates.ParseCorrectedTime(c.Locale, s, moment.Time)
		}
	}
	return dates.ParseTimeNear(c.Locale, s, c.Meeting.Info.Start)
}
