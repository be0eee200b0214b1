package paper

import (
	"cmp"
	"slices"
	"strconv"
	"strings"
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
	w.notice()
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
		t.Rows = append(t.Rows, []string{s.item.Number, when, name.Normalize(s.item.Name), name.Normalize(s.item.Who)})
	}
	if !known {
		end = time.Time{}
	}
	return t, end
}

// Invitation gives the invitation with the agenda (Giấy mời, NĐ 30/2020/NĐ-CP, Phụ lục III, Mẫu 1.7; in English the notice of the
// meeting). Who is invited is written in by hand, so that one paper does for all.
func Invitation(m *meeting.Meeting) []Document {
	m = m.Prepared()
	w := writerOf(m)
	t, _ := w.programme()
	if len(t.Rows) == 0 {
		return nil
	}
	if w.vietnamese() {
		w.say("%s trân trọng kính mời:", issuer(m.Info))
		w.blank()
		w.say("Tới dự %s.", occasion(m.Info.Title))
		if !w.congress() { // which has yet to elect who chairs it
			w.field("minutes.chairs", sentence(orGap(list(w.named(meeting.Chair)))))
		}
		w.label(w.in(timeColumn), sentence(w.moment(m.Info.Start)))
		w.field("minutes.place", sentence(orGap(m.Info.Place)))
		t = outline(t)
	}
	w.add(t.filled())
	w.notice()
	if w.vietnamese() {
		w.say("Rất mong được đón tiếp./.")
	}
	d := w.document(w.in(lang.Text{"giay-moi", "notice"}), w.phrase("names.invitation"))
	if w.vietnamese() {
		d.Letterhead.Number = w.numbered("", symbolOf("GM", m.Info))
		d.Letterhead.PlaceDate = w.placeDate(w.handDay())
		d.Signatures = []Signature{w.headSignature()}
		d.Receivers, d.Subject = w.receivers(), w.subject()[:1] // who invites stands in its first line
	} else {
		d.Heading, d.Subject = w.planned(d.Heading)
		d.Signatures = []Signature{w.secretarySignature()}
	}
	return []Document{d}
}

// outline is the programme with when each item begins and what it is, a line each: an invitation keeps to one page.
func outline(t Table) Table {
	t.Columns = t.Columns[:3]
	t.Columns[1].Width, t.Columns[2].Width = 5, 28
	for i, row := range t.Rows {
		from, _, _ := strings.Cut(row[1], " - ")
		t.Rows[i] = []string{row[0], from, row[2]}
	}
	return t
}

// planned is the head of a notice: where and when the meeting is to be held, with room for a place that is not known yet.
func (w *writer) planned(notice string) (heading string, subject []string) {
	info := w.m.Info
	lines, at := w.subject(), orGap(info.Place)
	if !located().MatchString(at) {
		at = "at " + at
	}
	day := info.Start.In(w.Zone()).Format("Monday ") + w.day(info.Start)
	return notice + " of " + the(lines[0]),
		append(lines[1:], "to be held "+at+" on "+day+" at "+w.style.clock(info.Start))
}

// laptopDies is what to do then: it has to stand on paper.
var laptopDies = lang.Text{
	"Máy tính hỏng: cắm USB của máy ấy vào máy khác, mở thuky.exe hoặc tệp hội nghị trên đó, nhấn Enter. Hội nghị tiếp tục từ sau việc ghi cuối cùng.",
	"If the laptop fails: plug its USB stick into another one, open thuky.exe or the meeting's file there, and press Enter. " +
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
		{Title: w.in(lang.Text{"Dự kiến", "Planned"}), Width: 25},
		{Title: w.in(itemColumn), Width: 27},
		{Title: w.in(whoColumn), Width: 17},
		{Title: w.in(lang.Text{"Phút", "Min."}), Width: 7, Align: Center},
		{Title: w.in(lang.Text{"Lời dẫn của chủ trì", "The chair says"}), Width: 42},
		{Title: w.in(remarkColumn), Width: 11},
	}}
	slots, end := schedule(m)
	total, known := 0, timed(m)
	for i, s := range slots {
		row := []string{
			s.item.Number, w.slot(s), name.Normalize(s.item.Name), name.Normalize(s.item.Who), "", w.cue(s.item), "",
		}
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
	if w.vietnamese() { // it stays in the secretary's hand; in English the head is no more than whose it is
		d.Letterhead = Letterhead{}
	}
	d.Subject = w.subject()
	d.Landscape = true
	return []Document{d}
}

// slot is an item of the agenda with its planned time; one that was passed over has none.
type slot struct {
	item     *meeting.Item
	from, to time.Time
}

// schedule plans the items one after the other from the planned start.
func schedule(m *meeting.Meeting) (slots []slot, end time.Time) {
	end = m.Info.Start
	for _, it := range m.Items {
		s := slot{item: it}
		if it.State() != meeting.ItemSkippedOver {
			s.from = end
			end = end.Add(time.Duration(it.Minutes) * time.Minute)
			s.to = end
		}
		slots = append(slots, s)
	}
	return slots, end
}

// timed reports whether anything is known of how long the items take.
func timed(m *meeting.Meeting) bool {
	return slices.ContainsFunc(m.Items, func(it *meeting.Item) bool { return it.Minutes > 0 })
}

// slot writes a planned time: "14 giờ 00 - 14 giờ 10", with the date of another day than the first.
func (w *writer) slot(s slot) string {
	clock := func(t time.Time) string {
		if w.day(t) != w.day(w.m.Info.Start) {
			return w.moment(t)
		}
		return w.style.clock(t)
	}
	switch {
	case s.from.IsZero():
		return ""
	case s.from.Equal(s.to):
		return clock(s.from)
	}
	return clock(s.from) + " - " + clock(s.to)
}

// Cue is what the chair says as something comes next (lời dẫn), with the names that are known; empty where nothing is said.
func Cue(m *meeting.Meeting, next meeting.Due) string {
	w := writerOf(m)
	switch {
	case next.Item != nil:
		return w.cue(next.Item)
	case next.Duty == meeting.InviteSpeaker:
		after := ""
		for _, s := range m.Speeches {
			if s != next.Speech && s.State() == meeting.SpeechQueuedUp {
				after = name.Normalize(s.Speaker)
				break
			}
		}
		return w.phrase("chair.speaker", "người", name.Normalize(next.Speech.Speaker), "tên", after)
	case next.Duty == meeting.DeclareResult:
		return w.phrase("chair.result", "nội dung", name.Normalize(next.Round.Subject))
	case next.Duty == meeting.CloseMeeting:
		return w.phrase("chair.closing")
	}
	return ""
}

// cue is what is said as an item begins: the phrase of its part, with whatever facts that names.
func (w *writer) cue(it *meeting.Item) string {
	part, who, what := it.Part, orGap(name.Normalize(it.Who)), name.Normalize(it.Name)
	if rest, several := strings.CutPrefix(who, "Các "); several {
		who = "các " + rest
	}
	motion := ""
	if asks := w.m.Proposed(it); asks != "" {
		motion = w.phrase("chair.motion", "nội dung", lowerFirst(asks))
	}
	present, all := "", ""
	if q := w.m.Quorum(); q.Met {
		present, all = strconv.Itoa(q.Present), strconv.Itoa(q.Members)
	}
	tellers, before := w.tellers(), w.m.Items[:max(0, slices.Index(w.m.Items, it))]
	switch {
	case motion != "" && (part == meeting.Opening || part == meeting.Other):
		return motion
	case part == meeting.Opening && slices.ContainsFunc(before, func(x *meeting.Item) bool {
		return x.Part == part && !x.Skipped
	}):
		part = meeting.Other // they are welcomed once
	case part == meeting.Tellers && len(tellers) == 1: // one is not put to the vote
		part = meeting.Other
	case part == meeting.Directing && (len(w.m.Guests) == 0 || strings.HasPrefix(name.Search(what), "ket luan")): // the chair speaks
		part = meeting.Other
	case part == meeting.Directing: // the first guest in protocol order
		who = name.Normalize(w.m.Guests[0].Person.Called())
	}
	said := w.phrase("chair."+string(cmp.Or(part, meeting.Other)), "nội dung", what, "người", who,
		"có mặt", present, "tổng số", all, "cụm", w.m.Info.Cluster, "danh sách", orGap(w.names(tellers)))
	if part == meeting.Closing {
		return strings.TrimSpace(motion + " " + said)
	}
	return said
}
