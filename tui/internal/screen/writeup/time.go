package writeup

import (
	"slices"
	"time"

	"thuky/meeting"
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
			form := ui.BuildDialog(func() dialog.Dialog { return eventTimeForm(c, s.Event, title) })
			options = append(options, dialog.Option{Label: title, Detail: c.FormatTime(s.Event.Occurred), Result: form})
		}
	}
	return dialog.NewPick(text.Capitalise(c.T(text.GiveTimeName)), options, nil).Private()
}

// askTimeOfLastEvent returns a request that opens a form asking when the
// meeting's latest event happened. The event is looked up when the form opens,
// not when askTimeOfLastEvent is called.
func askTimeOfLastEvent(c *ui.Context, title string) request.Request {
	return ui.BuildDialog(func() dialog.Dialog { return eventTimeForm(c, c.Meeting.Head(), title) })
}

// eventTimeForm returns a form for the time at which the event e happened. An empty
// answer means that the time is unknown.
func eventTimeForm(c *ui.Context, e meeting.Event, title string) dialog.Dialog {
	current := c.FormatTime(e.Occurred)
	fields := []dialog.Field{
		{Label: text.GiveTimeLabel, Value: current, Hint: c.T(text.GiveTimeHint), NotPrinted: text.PrintedIfShown},
	}
	return dialog.NewForm(title, fields, c.Explain, func(v []string) (request.Request, error) {
		switch v[0] {
		case current:
			return request.Call(func() {}), nil // a nil request would mean that the user cancelled
		case "":
			return c.CheckedRecord(meeting.EventTimeEntered{Seq: e.Seq})
		}
		at, err := text.ParseCorrectedTime(c.Locale, v[0], lastKnownTimeBeforeEvent(c.Meeting, e.Seq))
		if err != nil {
			return nil, err
		}
		if at.After(c.Clock()) {
			return nil, meeting.ErrFuture
		}
		return c.CheckedRecord(meeting.NewEventTimePayload(c.Meeting.Info, e.Seq, at))
	})
}

// lastKnownTimeBeforeEvent returns a time whose date is used if the user types
// only a time of day, such as "00:15", for the event numbered seq. It is the
// last known time before that event, so that a meeting can run past midnight.
// If there is none, it is noon on the meeting's day.
func lastKnownTimeBeforeEvent(m *meeting.Meeting, seq uint64) time.Time {
	for _, s := range slices.Backward(m.EventsWithEditableTime()) {
		if moment := m.DayAndTimeToDisplay(s.Event.Occurred); moment.TimeKnown && s.Event.Seq < seq {
			return moment.Time
		}
	}
	return m.DayAndTimeToDisplay(m.Info.Start).Time.Add(12 * time.Hour)
}
