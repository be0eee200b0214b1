package notices

import (
	"cmp"
	"slices"
	"strconv"
	"strings"
	"time"

	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/meeting/lazy"
	"thuky/meeting/paper/document"
	"thuky/meeting/paper/prose"
)

// RunSheet returns the chair's script (Chương trình điều hành), with a passage for each
// agenda item and then the timetable. It returns nil if no item has a name. No
// regulation prescribes this form.
func RunSheet(m *meeting.Meeting) []document.Document {
	if !hasNamedItem(m) {
		return nil
	}
	w := newWriter(m)
	slots, end := scheduleItems(m)
	w.WriteCentred(w.formatMeetingTimes(end) + ", " + prose.TextOrBlankField(m.Info.Place))
	types := meeting.TemplatesOf(cmp.Or(m.Info.Locale.Language, meeting.Vietnam), nil)
	for _, s := range slots {
		w.writePassageHeading(s)
		if s.item.Skipped {
			w.WriteItalic(w.SkippedItemSentence(s.item))
		} else if !m.IsOnlyHeadingForSubItems(s.item) && !m.SharesParentsVote(s.item) {
			w.writePassages(s.item, types)
		}
	}
	timetable, _ := w.agendaTable(true)
	timetable = prose.WithoutEmptyColumns(timetable)
	timetable.Data = new(w.runSheetData(slots, types))
	w.WriteHeading(2, w.Localise(lang.Text{"Thời gian dự kiến", "Timetable"}))
	w.WriteBlocks(timetable)
	d := w.NewDocument(w.Phrase("names.runsheet"))
	// A private document needs no official letterhead. The English one has only
	// the organisation's name, so it stays.
	if w.IsVietnamese() {
		d.Letterhead = document.Letterhead{}
	}
	d.Subject = w.SubjectLines()
	return []document.Document{d}
}

// formatMeetingTimes returns the date and the planned times of the meeting, whose end may be zero.
func (w *writer) formatMeetingTimes(end time.Time) string {
	start := w.M.Info.Start
	when := w.FormatClock(start)
	switch {
	case !end.After(start):
	case w.FormatDate(end) != w.FormatDate(start):
		return w.FormatDateTime(start) + " - " + w.FormatDateTime(end)
	default:
		when = w.Localise(lang.Text{"%s (%d phút)", "%s (%d minute(s))"},
			w.formatTimeSlot(timeSlot{from: start, to: end}), int(end.Sub(start).Minutes()))
	}
	return when + ", " + w.FormatDate(start)
}

// writePassageHeading writes the time, name and speaker of an agenda item.
func (w *writer) writePassageHeading(s timeSlot) {
	heading := strings.TrimRight(s.item.Heading(), ":")
	if start := w.formatTimeSlot(timeSlot{from: s.from, to: s.from}); start != "" {
		heading = start + " – " + heading
	}
	if who := w.LeadOf(s.item); who != "" {
		heading += " (" + who + ")"
	}
	w.WriteHeading(2, heading)
}

// runSheetData returns the running order as one table, for spreadsheets.
func (w *writer) runSheetData(slots []timeSlot, types []meeting.Template) document.Table {
	t := w.NumberedTable(7,
		w.Column(lang.Text{"Dự kiến", "Planned"}, 25),
		w.Column(prose.ItemColumn, 27),
		w.Column(prose.ResponsibleColumn, 17),
		w.CentredColumn(lang.Text{"Phút", "Min."}, 7),
		w.Column(lang.Text{"Lời dẫn của chủ trì", "The chair says"}, 42),
		w.Column(prose.RemarkColumn, 11),
	)
	m := w.M
	for _, s := range slots {
		row := []string{
			s.item.ShownNumber(), w.formatTimeSlot(s), itemNameForAgendaTable(s.item), w.LeadOf(s.item),
			"", w.cueForItem(w.byChosenType(s.item, types)[0], standardMotion(m, s.item, types)), "",
		}
		if m.IsOnlyHeadingForSubItems(s.item) || m.SharesParentsVote(s.item) {
			row[5] = ""
		}
		switch {
		case s.item.Skipped:
			row[5], row[6] = "", w.SkippedItemSentence(s.item)
		case s.item.Minutes > 0 && !m.IsEnteredAfterMeeting():
			row[4] = strconv.Itoa(s.item.Minutes)
		}
		t.Rows = append(t.Rows, row)
	}
	return prose.WithoutEmptyColumns(t, w.Localise(prose.RemarkColumn))
}

// standardMotion returns the motion that a meeting type provides for an agenda item, or the
// postponed motion that the item resumes. The result is "" for an item that the secretary worded,
// even if a meeting type has an item with the same name.
func standardMotion(m *meeting.Meeting, it *meeting.Item, types []meeting.Template) string {
	if !isStandard(m, it, types) && it.Motion() == "" {
		return ""
	}
	unvoted := *m // the script keeps a motion that has been put
	unvoted.Rounds = nil
	return unvoted.Proposed(withStepsApart(it))
}

// isHers reports whether it belongs to an agenda with which the secretary replaced the sample.
func isHers(m *meeting.Meeting, it *meeting.Item) bool {
	return m.HasOwnAgenda() && m.Footing(meeting.DefaultAgenda, it.ID) != meeting.OnlyProposed
}

// isStandard reports whether a meeting type provided it, so that none of its rows is a guess.
func isStandard(m *meeting.Meeting, it *meeting.Item, types []meeting.Template) bool {
	return !isHers(m, it) && isProvided(m, it, types)
}

// withStepsApart returns it with a semicolon in place of the comma that may separate the two steps
// of a closing item.
func withStepsApart(it *meeting.Item) *meeting.Item {
	if it.Type == meeting.Closing {
		it = new(*it)
		it.Name = strings.Replace(it.Name, ",", ";", 1)
	}
	return it
}

// isProvided reports whether an agenda item still has the name that one of types gave it.
func isProvided(m *meeting.Meeting, it *meeting.Item, types []meeting.Template) bool {
	own := withStepsApart(it).Name
	hasName := func(x meeting.NewItem) bool {
		// The program itself shortens the name if there is no table of scores.
		return fillsPlaceholders(own, x.Name) || fillsPlaceholders(own, strings.Replace(x.Name, " và bảng điểm", "", 1))
	}
	hasItem := func(t meeting.Template) bool { return slices.ContainsFunc(t.Items, hasName) }
	return m.Footing(meeting.DefaultAgenda, it.ID) == meeting.OnlyProposed || slices.ContainsFunc(types, hasItem)
}

var placeholder = lazy.Regexp(`\{[^}]*\}`)

// fillsPlaceholders reports whether s is pattern with a few words in place of its placeholders.
func fillsPlaceholders(s, pattern string) bool {
	const maxWords = 4
	if start, _, _ := strings.Cut(pattern, "{"); !strings.HasPrefix(s, start) {
		return false // splitting is slow, and each item is compared with those of every type
	}

	literals := placeholder().Split(pattern, -1)
	rest, found := strings.CutPrefix(s, literals[0])
	for _, literal := range literals[1:] {
		if literal == "" { // the pattern ends with a placeholder, such as the year
			return found && len(strings.Fields(rest)) <= 1
		}
		filled, after, contains := strings.Cut(rest, literal)
		rest, found = after, found && contains && len(strings.Fields(filled)) <= maxWords
	}
	return found && rest == ""
}
