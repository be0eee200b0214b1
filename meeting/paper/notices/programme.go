package notices

import (
	"slices"
	"strings"
	"time"

	"thuky/meeting"
	"thuky/meeting/name"
	"thuky/meeting/paper/document"
	"thuky/meeting/paper/prose"
)

// Programme returns the agenda for attendees (Chương trình hội nghị), with each
// item's time, name and presenter. As a handout, it has no reference number or
// signature. A meeting that opened without an agenda lists the headings of its
// minutes. It returns nil if no item has a name. No regulation prescribes this
// form.
func Programme(m *meeting.Meeting) []document.Document {
	if prepared := AsInvited(m); !m.HasOpenAgenda() || hasNamedItem(prepared) {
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
// the planned end. The end is zero if it is not known.
//
// A brief table has only start times and no presenters, so that each item takes
// one line.
func (w *writer) agendaTable(brief bool) (t document.Table, end time.Time) {
	t.Columns = []document.Column{
		w.CentredColumn(prose.NumberColumn, 3),
		w.Column(prose.TimeColumn, 10),
		w.Column(prose.ItemColumn, 15),
		w.Column(prose.ResponsibleColumn, 8),
	}
	if brief {
		t.Columns = t.Columns[:3]
		t.Columns[1].Width, t.Columns[2].Width = 5, 28
	}
	slots, end := scheduleItems(w.M)
	for _, s := range slots {
		if s.item.Skipped {
			continue
		}
		if brief {
			s.to = s.from
		}
		cell := strings.Join(append([]string{itemNameForAgendaTable(s.item)}, s.item.Slot.Lines...), "\n")
		row := []string{s.item.ShownNumber(), w.formatTimeSlot(s), cell, w.LeadOf(s.item)}
		t.Rows = append(t.Rows, row[:len(t.Columns)])
	}
	return t, end
}

// itemNameForAgendaTable returns the name of an item for an agenda table. A sub-item without
// a number gets a bullet, because nothing else would show its level.
func itemNameForAgendaTable(it *meeting.Item) string {
	if it.ShownNumber() == "" {
		return name.Normalize(meeting.AgendaLine{Level: it.Level, Name: it.Name}.String())
	}
	return name.Normalize(it.Name)
}

// timeSlot is an agenda item with its planned times, which are zero if they
// are not known.
type timeSlot struct {
	item     *meeting.Item
	from, to time.Time
}

// scheduleItems returns a slot for each agenda item that has a name, and the planned end.
func scheduleItems(m *meeting.Meeting) (slots []timeSlot, end time.Time) {
	planned, end := m.Timetable()
	for i, it := range m.Items {
		if !it.Untitled {
			slots = append(slots, timeSlot{it, planned[i].From, planned[i].To})
		}
	}
	return slots, end
}

// formatTimeSlot formats planned times: "14 giờ 00 - 14 giờ 10". It adds the date
// to a time that is not on the first day. Without clock times, a later day's item has only its date.
func (w *writer) formatTimeSlot(s timeSlot) string {
	if s.item != nil && s.item.Slot.Day > 0 && !w.M.HasClockTimes() {
		return w.FormatDate(w.M.Info.Start.AddDate(0, 0, s.item.Slot.Day))
	}

	format := w.Formatter
	if w.M.HasClockTimes() { // the secretary gave them, even for a meeting that is written up
		format = w.WithTimesAlwaysPrinted()
	}
	clock := func(t time.Time) string {
		if format.FormatDate(t) != format.FormatDate(w.M.Info.Start) {
			return format.FormatDateTime(t)
		}
		return format.FormatClock(t)
	}
	switch {
	case s.from.IsZero() || !format.IsTimeOfDayKnown(s.from):
		return ""
	case s.from.Equal(s.to):
		return clock(s.from)
	case format.FormatDate(s.from) == format.FormatDate(s.to): // the date follows the period
		return format.FormatClock(s.from) + " - " + clock(s.to)
	}
	return clock(s.from) + " - " + clock(s.to)
}
