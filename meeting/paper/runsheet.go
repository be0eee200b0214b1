package paper

import (
	"strconv"

	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/meeting/name"
)

// laptopDies is what to do then: it has to stand on paper.
var laptopDies = lang.Text{
	"Máy tính hỏng: cắm USB của máy ấy vào máy khác, mở thuky.exe hoặc tệp hội nghị trên đó, nhấn Enter. Hội nghị tiếp tục từ sau việc ghi cuối cùng.",
	"If the laptop dies: plug its USB stick into another one, open thuky.exe or the meeting's file there, and press Enter. " +
		"The meeting goes on after the last thing recorded.",
}

// RunSheet gives the secretary's own programme (Chương trình điều hành): every item with its planned beginning and end,
// its minutes, what the chair says and room for remarks. It stays in the secretary's hand; its form is custom, not regulation.
func RunSheet(m *meeting.Meeting) []Document {
	if len(m.Items) == 0 {
		return nil
	}
	w := writerOf(m)
	t := Table{Columns: []Column{
		{Title: w.in(numberColumn), Width: 7, Align: Center},
		{Title: w.in(lang.Text{"Dự kiến", "Planned"}), Width: 17},
		{Title: w.in(itemColumn), Width: 36},
		{Title: w.in(whoColumn), Width: 20},
		{Title: w.in(lang.Text{"Phút", "Min."}), Width: 7, Align: Center},
		{Title: w.in(lang.Text{"Lời dẫn của chủ trì", "The chair says"}), Width: 38},
		{Title: w.in(remarkColumn), Width: 11},
	}}
	slots, end := schedule(m)
	total, known := 0, timed(m)
	for i, s := range slots {
		row := []string{s.item.Number, w.slot(s), name.Clean(s.item.Name), name.Clean(s.item.Who), "", w.cue(s.item), ""}
		switch {
		case s.from.IsZero():
			row[5], row[6] = "", w.skipped(s.item)
		case known:
			total += s.item.Minutes
			row[4] = strconv.Itoa(s.item.Minutes)
		case i > 0:
			row[1] = "" // only the beginning is known
		}
		t.Rows = append(t.Rows, row)
	}
	when := w.style.clock(m.Info.Start)
	if known {
		when = w.in(lang.Text{"%s (%d phút)", "%s (%d minute(s))"}, w.slot(slot{from: m.Info.Start, to: end}), total)
	}
	w.middle(when + ", " + w.day(m.Info.Start) + ", " + orGap(m.Info.Place))
	w.add(t.filled(w.in(remarkColumn)))
	w.say("%s", w.in(laptopDies))
	d := w.document(w.in(lang.Text{"chuong-trinh-dieu-hanh", "running-order"}), w.phrase("names.runsheet"))
	d.Letterhead = Letterhead{} // it stays in the secretary's hand
	d.Subject = w.subject()
	d.Landscape = true
	return []Document{d}
}
