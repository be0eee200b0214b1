package paper

import (
	"cmp"
	"slices"
	"strconv"

	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/meeting/name"
)

// Conclusions give what was decided, with what is to be done by whom, to those who were not there (Thông báo kết luận, NĐ 30/2020/NĐ-CP,
// Phụ lục III, Mẫu 1.4), once there is anything. The office in charge signs them, often not who was in the chair.
func Conclusions(m *meeting.Meeting) []Document {
	w := writerOf(m)
	n := 0
	for _, d := range m.Decisions {
		if d.Struck == "" && !m.Procedural(d) {
			n++
			w.decision(strconv.Itoa(n)+". ", d)
		}
	}
	w.directives(func(*meeting.Directive) bool { return true })
	if len(w.body) == 0 {
		return nil
	}
	said := w.body
	w.body = nil
	if w.vietnamese() {
		var chairs []string
		for _, o := range m.With(meeting.Chair) {
			chairs = append(chairs, addressed(o.Person.String()))
		}
		w.say("%s, tại %s, %s đã chủ trì %s.", upperFirst(w.day(held(m))), orGap(m.Info.Place), orGap(list(chairs)), name.Clean(m.Info.Title))
	}
	w.say("%s", w.in(attended, w.number(m.Came()), w.number(len(m.Units))))
	if w.vietnamese() {
		w.say("Kết luận như sau:")
	}
	d := w.document(w.in(lang.Text{"thong-bao-ket-luan", "resolutions"}), w.phrase("names.conclusions"))
	d.Body = slices.Concat(w.body, said)
	if w.vietnamese() {
		d.Body = append(d.Body, Text("Trên đây là kết luận tại "+name.Clean(m.Info.Title)+", thông báo để biết và thực hiện./."))
	}
	if !w.vietnamese() {
		d.Heading, d.Subject = w.heldAs(d.Heading)
	} else {
		office := ""
		if chairs := m.With(meeting.Chair); len(chairs) > 0 {
			office = name.Clean(chairs[0].Person.Office)
		}
		d.Letterhead.Number = w.numbered("", symbolOf("TB", m.Info))
		d.Letterhead.PlaceDate = w.placeDate(w.handDay())
		d.Subject = []string{"Kết luận của " + cmp.Or(office, m.Info.Head) + " tại " + name.Clean(m.Info.Title)}
		d.Receivers = w.receivers()
	}
	d.Draft = m.Phase() != meeting.Ended
	d.Signatures = []Signature{w.headSignature()}
	return []Document{d}
}
