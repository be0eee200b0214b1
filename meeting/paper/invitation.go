package paper

import (
	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/meeting/name"
)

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
		w.say("Tới dự %s.", name.Clean(m.Info.Title))
		w.field("minutes.chairs", sentence(orGap(list(w.named(meeting.Chair)))))
		w.label(w.in(timeColumn), sentence(w.moment(m.Info.Start)))
		w.field("minutes.place", sentence(orGap(m.Info.Place)))
		w.label("Chương trình", "")
	}
	w.add(t.filled())
	if w.vietnamese() {
		w.say("Rất mong được đón tiếp./.")
	}
	d := w.document(w.in(lang.Text{"giay-moi", "notice"}), w.phrase("names.invitation"))
	if w.vietnamese() {
		d.Letterhead.Number = w.numbered("", symbolOf("GM", m.Info))
		d.Letterhead.PlaceDate = w.placeDate(w.handDay())
		d.Signatures = []Signature{w.headSignature()}
		d.Receivers, d.Subject = w.receivers(), w.subject()
	} else {
		d.Heading, d.Subject = w.planned(d.Heading)
		d.Signatures = []Signature{w.secretarySignature()}
	}
	return []Document{d}
}

// planned is the head of a notice: where and when the meeting is to be held, with room for a place that is not known yet.
func (w *writer) planned(notice string) (heading string, subject []string) {
	info := w.m.Info
	lines, at := w.subject(), orGap(info.Place)
	if !located.MatchString(at) {
		at = "at " + at
	}
	day := info.Start.In(w.Zone()).Format("Monday ") + w.day(info.Start)
	return notice + " of " + the(lines[0]), append(lines[1:], "to be held "+at+" on "+day+" at "+w.style.clock(info.Start))
}
