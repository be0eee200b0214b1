package notices

import (
	"cmp"
	"slices"
	"strconv"
	"strings"

	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/meeting/name"
	"thuky/meeting/paper/document"
	"thuky/meeting/paper/internal/prose"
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
	when := w.FormatClock(m.Info.Start)
	if hasItemDurations(m) {
		when = w.Localise(lang.Text{"%s (%d phút)", "%s (%d minute(s))"},
			w.formatTimeSlot(timeSlot{from: m.Info.Start, to: end}), int(end.Sub(m.Info.Start).Minutes()))
	}
	w.WriteCentred(when + ", " + w.FormatDate(m.Info.Start) + ", " + prose.TextOrBlankField(m.Info.Place))
	types := meeting.TemplatesOf(cmp.Or(m.Info.Locale.Language, meeting.Vietnam), nil)
	for i, s := range slots {
		w.writePassageHeading(s, i == 0 || hasItemDurations(m))
		if s.from.IsZero() {
			w.WriteItalic(w.SkippedItemSentence(s.item))
		} else if !m.IsOnlyHeadingForSubItems(s.item) {
			motion := standardMotion(m, s.item, types)
			for _, typed := range w.byType(s.item) {
				w.writePassage(typed, motion)
				motion = ""
			}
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

// writePassageHeading writes the time, name and speaker of an agenda item.
func (w *writer) writePassageHeading(s timeSlot, hasTime bool) {
	heading := s.item.Heading()
	if start := w.formatTimeSlot(timeSlot{from: s.from, to: s.from}); start != "" && hasTime {
		heading = start + " – " + heading
	}
	if who := name.Normalize(w.M.LeadOf(s.item)); who != "" {
		heading += " (" + who + ")"
	}
	w.WriteHeading(2, heading)
}

// runSheetData returns the running order as one table, for spreadsheets.
func (w *writer) runSheetData(slots []timeSlot, types []meeting.Template) document.Table {
	t := document.Table{Columns: []document.Column{
		{Title: w.Localise(prose.NumberColumn), Width: 7, Align: document.Center},
		{Title: w.Localise(lang.Text{"Dự kiến", "Planned"}), Width: 25},
		{Title: w.Localise(prose.ItemColumn), Width: 27},
		{Title: w.Localise(prose.ResponsibleColumn), Width: 17},
		{Title: w.Localise(lang.Text{"Phút", "Min."}), Width: 7, Align: document.Center},
		{Title: w.Localise(lang.Text{"Lời dẫn của chủ trì", "The chair says"}), Width: 42},
		{Title: w.Localise(prose.RemarkColumn), Width: 11},
	}}
	m, hasTimes := w.M, hasItemDurations(w.M)
	for i, s := range slots {
		row := []string{
			s.item.ShownNumber(), w.formatTimeSlot(s), itemNameForAgendaTable(s.item), name.Normalize(m.LeadOf(s.item)),
			"", w.cueForItem(w.byType(s.item)[0], standardMotion(m, s.item, types)), "",
		}
		if m.IsOnlyHeadingForSubItems(s.item) {
			row[5] = ""
		}
		switch {
		case s.from.IsZero():
			row[5], row[6] = "", w.SkippedItemSentence(s.item)
		case hasTimes:
			row[4] = strconv.Itoa(s.item.Minutes)
		case i > 0:
			row[1] = "" // only the start of the meeting is known
		}
		t.Rows = append(t.Rows, row)
	}
	return prose.WithoutEmptyColumns(t, w.Localise(prose.RemarkColumn))
}

// standardMotion returns the motion that a meeting type provides for an agenda item,
// or the postponed motion that the item resumes. An item keeps that motion for as long
// as it has the name that one of types gave it. The result is "" for an item that the
// secretary worded, unless it approves the scores, which is always put to the vote.
func standardMotion(m *meeting.Meeting, it *meeting.Item, types []meeting.Template) string {
	if it.Part == meeting.Closing { // a comma may stand for the semicolon between its two steps
		it = new(*it)
		it.Name = strings.Replace(it.Name, ",", ";", 1)
	}
	// The program itself shortens the name if there is no table of scores.
	withoutScores := strings.NewReplacer(" và bảng điểm", "", "{năm}", strconv.Itoa(m.Info.Year))
	hasName := func(x meeting.NewItem) bool {
		return x.Name == it.Name || (x.Part == meeting.Scores && withoutScores.Replace(x.Name) == it.Name)
	}
	hasItem := func(t meeting.Template) bool { return slices.ContainsFunc(t.Items, hasName) }
	isProvided := m.Footing(meeting.DefaultAgenda, it.ID) == meeting.OnlyProposed || slices.ContainsFunc(types, hasItem)
	if !isProvided && it.Motion() == "" && !m.ItemHas(it, meeting.Scores) {
		return ""
	}
	unvoted := *m // the script keeps a motion that has been put
	unvoted.Rounds = nil
	return unvoted.Proposed(it)
}
