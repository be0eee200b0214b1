package notices

import (
	"slices"
	"time"

	"thuky/meeting"
	"thuky/meeting/name"
	"thuky/meeting/paper/document"
	"thuky/meeting/paper/internal/prose"
)

// Programme returns the agenda for attendees (Chương trình hội nghị), with each
// item's time, name and presenter. As a handout, it has no reference number or
// signature. A meeting that opened without an agenda lists the headings of its
// minutes. It returns nil if no item has a name. No regulation prescribes this
// form.
func Programme(m *meeting.Meeting) []document.Document {
	if prepared := m.Prepared(); !m.HasOpenAgenda() || hasNamedItem(prepared) {
		m = prepared
	}
	w := newWriter(m)
	t, end := w.agendaTable(false)
	if len(t.Rows) == 0 {
		return nil
	}
	w.WriteLabelled(w.Localise(prose.TimeColumn), prose.AsSentence(w.FormatDateTime(m.Info.Start)))
	w.WriteField("minutes.place", prose.AsSentence(prose.TextOrBlankField(m.Info.Place)))
	w.WriteBlocks(prose.WithoutEmptyColumns(t))
	if !end.IsZero() {
		w.WritePhrase("programme.ends", "giờ", w.formatTimeSlot(timeSlot{from: end, to: end}))
	}
	w.writeSubmittedMotions()
	d := w.NewDocument(w.Phrase("names.programme"))
	d.Subject = w.SubjectLines()
	return []document.Document{d}
}

// hasNamedItem reports whether any agenda item of m has a name of its own.
func hasNamedItem(m *meeting.Meeting) bool {
	return slices.ContainsFunc(m.Items, func(it *meeting.Item) bool { return !it.Untitled })
}

// agendaTable returns the table of agenda items with their planned times, and
// the planned end. The end is zero if no item has a duration.
//
// A brief table has only start times and no presenters, so that each item takes
// one line.
func (w *writer) agendaTable(brief bool) (t document.Table, end time.Time) {
	t.Columns = []document.Column{
		{Title: w.Localise(prose.NumberColumn), Width: 3, Align: document.Center},
		{Title: w.Localise(prose.TimeColumn), Width: 10},
		{Title: w.Localise(prose.ItemColumn), Width: 15},
		{Title: w.Localise(prose.ResponsibleColumn), Width: 8},
	}
	if brief {
		t.Columns = t.Columns[:3]
		t.Columns[1].Width, t.Columns[2].Width = 5, 28
	}
	slots, end := scheduleItems(w.M)
	hasTimes := hasItemDurations(w.M)
	for _, s := range slots {
		if s.from.IsZero() {
			continue
		}
		if brief {
			s.to = s.from
		}
		when := w.formatTimeSlot(s)
		if !hasTimes && len(t.Rows) > 0 {
			when = "" // only the start of the meeting is known
		}
		row := []string{s.item.ShownNumber(), when, itemNameForAgendaTable(s.item), name.Normalize(w.M.LeadOf(s.item))}
		t.Rows = append(t.Rows, row[:len(t.Columns)])
	}
	if !hasTimes {
		end = time.Time{}
	}
	return t, end
}

// itemNameForAgendaTable returns the name of an item for an agenda table. A sub-item without
// a number gets a bullet, because nothing else would show its level.
func itemNameForAgendaTable(it *meeting.Item) string {
	if it.ShownNumber() == "" {
		return name.Normalize(it.AgendaLine().String())
	}
	return name.Normalize(it.Name)
}

// timeSlot is an agenda item with its planned times, which are zero if it was
// skipped.
type timeSlot struct {
	item     *meeting.Item
	from, to time.Time
}

// scheduleItems returns consecutive slots for the agenda items from the planned
// start, and the time when the last one ends. An untitled item has no slot.
func scheduleItems(m *meeting.Meeting) (slots []timeSlot, end time.Time) {
	end = m.Info.Start
	for _, it := range m.Items {
		s := timeSlot{item: it}
		if it.State() != meeting.ItemSkippedOver {
			s.from = end
			end = end.Add(time.Duration(it.Minutes) * time.Minute)
			s.to = end
		}
		if !it.Untitled {
			slots = append(slots, s)
		}
	}
	return slots, end
}

// hasItemDurations reports whether any agenda item has a planned duration. The
// durations of a meeting that is written up are ignored.
func hasItemDurations(m *meeting.Meeting) bool {
	return !m.IsEnteredAfterMeeting() && slices.ContainsFunc(m.Items, func(it *meeting.Item) bool {
		return it.Minutes > 0
	})
}

// formatTimeSlot formats planned times: "14 giờ 00 - 14 giờ 10". It adds the date
// to a time that is not on the first day.
func (w *writer) formatTimeSlot(s timeSlot) string {
	clock := func(t time.Time) string {
		if w.FormatDate(t) != w.FormatDate(w.M.Info.Start) {
			return w.FormatDateTime(t)
		}
		return w.FormatClock(t)
	}
	switch {
	case s.from.IsZero() || !w.IsTimeOfDayKnown(s.from):
		return ""
	case s.from.Equal(s.to):
		return clock(s.from)
	}
	return clock(s.from) + " - " + clock(s.to)
}
