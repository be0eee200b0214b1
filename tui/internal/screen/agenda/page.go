package agenda

import (
	"strconv"
	"time"

	"thuky/meeting"
	"thuky/meeting/paper"
	"thuky/tui/internal/screen/setup"
	"thuky/tui/internal/screen/vote"
	"thuky/tui/internal/text"
	"thuky/tui/internal/ui"
	"thuky/tui/internal/widget"
)

// Page returns the list of items and the details of the selected one.
func (a *Screen) Page(c *ui.Context) widget.Page {
	p := widget.Page{
		Summary:      a.answer(c),
		Intro:        []widget.Passage{widget.NewPassage(widget.Warning.Span(setup.PendingSummary(c)))},
		DetailHeight: 5,
	}
	if len(c.Meeting.Items) == 0 {
		return c.EmptyPage(p, text.AgendaNone)
	}
	number, next, rows := ui.NumberColumn(0), firstExpected(c), make([]widget.Row, len(c.Meeting.Items))
	for i, it := range c.Meeting.Items {
		state, at, long := it.State(), "", strconv.Itoa(it.Minutes)+"'"
		switch took := it.Elapsed(c.Now); {
		case len(it.Spans) > 0:
			if at = c.FormatTime(it.Spans[0].From); state == meeting.ItemDone && !c.VisibleToRoom {
				long = strconv.Itoa(int(took.Round(time.Minute)/time.Minute)) + "'"
			}
		case state == meeting.ItemPending && c.Meeting.Phase() != meeting.Ended:
			at, next = c.FormatTime(next), next.Add(time.Duration(it.Minutes)*time.Minute)
		}
		mark := map[meeting.ItemState]string{
			meeting.ItemRunning: "▶", meeting.ItemDone: "✓", meeting.ItemSkippedOver: "–",
		}[state]
		number.Width = max(number.Width, len(it.Number))
		rows[i] = widget.Row{
			Cells: []string{mark, it.Number, it.Name, at, long}, SecondLine: it.Who,
			Dim: state == meeting.ItemDone || state == meeting.ItemSkippedOver || c.Meeting.Phase() == meeting.Ended,
		}
	}
	columns := []widget.Column{
		ui.MarkerColumn, number, {}, {Width: text.TimeWidth(c.Locale), AlignRight: true}, {Width: 4, AlignRight: true},
	}
	it := c.Meeting.Items[a.cursor.Index]
	p.List, p.RowName, p.Detail = widget.NewTable(columns, rows, a.cursor.Index), it.Name, a.detail(c, it)
	return p
}

// answer is which item runs, and when the meeting will end.
func (a *Screen) answer(c *ui.Context) widget.Summary {
	planned, ends := c.FormatTime(c.Meeting.PlannedEnd()), c.FormatTime(c.Meeting.ExpectedEnd(c.Now))
	switch it := c.Meeting.RunningItem(); {
	case c.Meeting.Phase() == meeting.Ended:
		return widget.Summary{
			Text:  text.Capitalise(c.T(text.StatusEnded, c.FormatTime(c.Meeting.Adjourned))),
			Extra: c.T(text.EndedPlanned, planned),
		}
	case c.Meeting.Phase() == meeting.Planned:
		return widget.Summary{
			Text: text.Capitalise(c.T(text.NotBegun)), Extra: c.FormatDateTime(c.Meeting.Info.Start) + " – " + planned,
		}
	case it == nil:
		return widget.Summary{Extra: text.Capitalise(c.T(text.EndPlanned, ends, planned))}
	default:
		return widget.Summary{
			Text: c.T(text.ItemOf, it.Number, c.Meeting.LastNumber()), Extra: c.T(text.EndPlanned, ends, planned),
		}
	}
}

// detail is what is known of an item besides its row.
func (a *Screen) detail(c *ui.Context, it *meeting.Item) []widget.Passage {
	var when, todo []string
	if it.Who != "" {
		when = append(when, c.T(text.Who)+": "+it.Who)
	}
	for _, s := range it.Spans {
		if s.To.IsZero() {
			when = append(when, c.FormatTime(s.From)+" – …")
		} else {
			when = append(when, c.FormatTime(s.From)+" – "+c.FormatTime(s.To))
		}
	}
	if it.Skipped {
		todo = append(todo, c.T(text.SkippedBecause, it.Reason))
	}
	if n := len(c.Meeting.Carried()); n > 0 && it.Part == meeting.FollowUp && it.State() == meeting.ItemRunning {
		todo = append(todo, c.T(text.ItemActions, n))
	}
	var cue widget.Passage
	if state := it.State(); state == meeting.ItemPending || state == meeting.ItemRunning {
		cue = c.ChairScript(paper.Cue(c.Meeting, meeting.Due{Item: it}))
	}
	return []widget.Passage{
		widget.NewPassage(widget.Faint.Span(ui.JoinParts(when...))),
		widget.NewPassage(widget.Plain.Span(ui.JoinParts(todo...))), cue, vote.SubmissionsPassage(c, it),
		c.NotePassage(it.Note),
	}
}

// firstExpected is when the next item can be expected to begin: as planned, or after what is left of the running one.
func firstExpected(c *ui.Context) time.Time {
	next := c.Meeting.Info.Start
	if c.Meeting.Phase() != meeting.Planned || c.Now.After(next) {
		next = c.Now
	}
	if it := c.Meeting.RunningItem(); it != nil {
		next = next.Add(max(0, time.Duration(it.Minutes)*time.Minute-it.Elapsed(c.Now)))
	}
	return next
}

// DelayText describes how late a running meeting is. It returns "" if the delay
// is under five minutes or the room can see this screen.
func DelayText(c *ui.Context) string {
	switch d := c.Meeting.Delay(c.Now).Round(time.Minute); {
	case c.Meeting.Phase() != meeting.Running || c.VisibleToRoom:
	case d.Abs() >= 24*time.Hour: // its date is of another meeting, or mistyped
		return c.T(text.OtherDay, c.FormatDate(c.Meeting.Info.Start))
	case d >= 5*time.Minute:
		return c.T(text.Late, ui.FormatDuration(c.Frame, d))
	}
	return ""
}
