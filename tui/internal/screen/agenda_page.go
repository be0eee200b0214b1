package screen

import (
	"strconv"
	"time"

	"thuky/meeting"
	"thuky/meeting/paper"
	"thuky/tui/internal/text"
	"thuky/tui/internal/widget"
)

// Page says where the meeting is, and what the chair says at the item under the cursor.
func (a *Agenda) Page(c *Context) widget.Page {
	p := widget.Page{Answer: a.answer(c), Head: []widget.Passage{widget.Told(widget.Lacks.Say(c.unsaid()))}, Below: 5}
	if len(c.M.Items) == 0 {
		return c.empty(p, text.AgendaNone)
	}
	number, next, rows := ordinal(0), c.firstExpected(), make([]widget.Row, len(c.M.Items))
	for i, it := range c.M.Items {
		state, at, long := it.State(), "", strconv.Itoa(it.Minutes)+"'"
		switch took := it.Elapsed(c.Now); {
		case len(it.Spans) > 0:
			if at = c.Hour(it.Spans[0].From); state == meeting.ItemDone && !c.Public {
				long = strconv.Itoa(int(took.Round(time.Minute)/time.Minute)) + "'"
			}
		case state == meeting.ItemPending && c.M.Phase() != meeting.Ended:
			at, next = c.Hour(next), next.Add(time.Duration(it.Minutes)*time.Minute)
		}
		mark := map[meeting.ItemState]string{
			meeting.ItemRunning: "▶", meeting.ItemDone: "✓", meeting.ItemSkippedOver: "–",
		}[state]
		number.Width = max(number.Width, len(it.Number))
		rows[i] = widget.Row{
			Cells: []string{mark, it.Number, it.Name, at, long}, Under: it.Who,
			Dim: state == meeting.ItemDone || state == meeting.ItemSkippedOver || c.M.Phase() == meeting.Ended,
		}
	}
	columns := []widget.Column{
		sign, number, {}, {Width: text.HourWidth(c.Locale), Right: true}, {Width: 4, Right: true},
	}
	it := c.M.Items[a.at]
	p.List, p.Name, p.Detail = widget.Listed(columns, rows, a.at), it.Name, a.detail(c, it)
	return p
}

// answer is which item runs, and when the meeting will end.
func (a *Agenda) answer(c *Context) widget.Answer {
	planned, ends := c.Hour(c.M.PlannedEnd()), c.Hour(c.M.ExpectedEnd(c.Now))
	switch it := c.M.RunningItem(); {
	case c.M.Phase() == meeting.Ended:
		return widget.Answer{
			Says: text.Capital(c.T(text.StatusEnded, c.Hour(c.M.Adjourned))), More: c.T(text.EndedPlanned, planned),
		}
	case c.M.Phase() == meeting.Planned:
		return widget.Answer{Says: text.Capital(c.T(text.NotBegun)), More: c.Moment(c.M.Info.Start) + " – " + planned}
	case it == nil:
		return widget.Answer{More: text.Capital(c.T(text.EndPlanned, ends, planned))}
	default:
		return widget.Answer{
			Says: c.T(text.ItemOf, it.Number, c.M.LastNumber()), More: c.T(text.EndPlanned, ends, planned),
		}
	}
}

// detail is what is known of an item besides its row.
func (a *Agenda) detail(c *Context, it *meeting.Item) []widget.Passage {
	var when, todo []string
	if it.Who != "" {
		when = append(when, c.T(text.Who)+": "+it.Who)
	}
	for _, s := range it.Spans {
		if s.To.IsZero() {
			when = append(when, c.Hour(s.From)+" – …")
		} else {
			when = append(when, c.Hour(s.From)+" – "+c.Hour(s.To))
		}
	}
	if it.Skipped {
		todo = append(todo, c.T(text.SkippedBecause, it.Reason))
	}
	if n := len(c.M.Carried()); n > 0 && it.Part == meeting.FollowUp && it.State() == meeting.ItemRunning {
		todo = append(todo, c.T(text.ItemTasks, n))
	}
	var cue widget.Passage
	if state := it.State(); state == meeting.ItemPending || state == meeting.ItemRunning {
		cue = c.cue(paper.Cue(c.M, meeting.Due{Item: it}))
	}
	return []widget.Passage{
		widget.Told(widget.Faint.Say(parts(when...))),
		widget.Told(widget.Plain.Say(parts(todo...))), cue, c.waiting(it), c.noted(it.Note),
	}
}

// noted is what the minutes will say of something.
func (c *Context) noted(note string) widget.Passage {
	return widget.Passage{Title: c.T(text.ForTheMinutes), Lines: []widget.Words{widget.Plain.Say(c.private(note))}}
}

// firstExpected is when the next item can be expected to begin: as planned, or after what is left of the running one.
func (c *Context) firstExpected() time.Time {
	next := c.M.Info.Start
	if c.M.Phase() != meeting.Planned || c.Now.After(next) {
		next = c.Now
	}
	if it := c.M.RunningItem(); it != nil {
		next = next.Add(max(0, time.Duration(it.Minutes)*time.Minute-it.Elapsed(c.Now)))
	}
	return next
}

// Lateness says how late a running meeting is; empty where that is nothing to speak of.
func Lateness(c *Context) string {
	switch d := c.M.Delay(c.Now).Round(time.Minute); {
	case c.M.Phase() != meeting.Running || c.Public:
	case d.Abs() >= 24*time.Hour: // its date is of another meeting, or mistyped
		return c.T(text.OtherDay, c.Day(c.M.Info.Start))
	case d >= 5*time.Minute:
		return c.T(text.Late, Length(c.Frame, d))
	}
	return ""
}

// Length says a length of time in minutes, and in hours from one hour on.
func Length(f widget.Frame, d time.Duration) string {
	h, m := int(d/time.Hour), int(d%time.Hour/time.Minute)
	if h == 0 {
		return f.T(text.Minutes, m)
	}
	return f.T(text.HoursMinutes, h, m)
}
