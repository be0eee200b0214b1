package paper

import (
	"time"

	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/meeting/name"
)

// Programme gives the programme for the delegates (Chương trình hội nghị): when, what and who, without what only the
// secretary needs. It is handed out, so it has no number and no signature; its form is custom, not regulation.
func Programme(m *meeting.Meeting) []Document {
	m = m.Prepared()
	w := writerOf(m)
	t, end := w.programme()
	if len(t.Rows) == 0 {
		return nil
	}
	w.label(w.in(timeColumn), sentence(w.moment(m.Info.Start)))
	w.field("minutes.place", sentence(orGap(m.Info.Place)))
	w.add(t.filled())
	if !end.IsZero() {
		w.tell("programme.ends", "giờ", w.slot(slot{from: end, to: end}))
	}
	d := w.document(w.in(lang.Text{"chuong-trinh", "agenda"}), w.phrase("names.programme"))
	d.Subject = w.subject()
	return []Document{d}
}

// programme are the items with their hours, and when the last one ends, where that is known.
func (w *writer) programme() (t Table, end time.Time) {
	t.Columns = []Column{
		{Title: w.in(numberColumn), Width: 3, Align: Center},
		{Title: w.in(timeColumn), Width: 10},
		{Title: w.in(itemColumn), Width: 15},
		{Title: w.in(whoColumn), Width: 8},
	}
	slots, end := schedule(w.m)
	known := timed(w.m)
	for _, s := range slots {
		if s.from.IsZero() {
			continue
		}
		when := w.slot(s)
		if !known && len(t.Rows) > 0 {
			when = "" // only the beginning is known
		}
		t.Rows = append(t.Rows, []string{s.item.Number, when, name.Clean(s.item.Name), name.Clean(s.item.Who)})
	}
	if !known {
		end = time.Time{}
	}
	return t, end
}
