package paper

import (
	"strings"

	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/meeting/name"
)

// News gives a few sentences on the meeting, ready to paste into a site or a letter, once it has begun. They name nobody who lost.
func News(m *meeting.Meeting) []Document {
	if m.Began().IsZero() {
		return nil
	}
	w := writerOf(m)
	day, title, cluster := w.day(held(m)), name.Clean(m.Info.Title), name.Clean(m.Info.Cluster)
	came := w.number(m.Came())
	if w.vietnamese() {
		w.say("%s, tại %s, %s tổ chức %s.", upperFirst(day), orGap(m.Info.Place), cluster, title)
	} else {
		w.say("%s held %s on %s.", cluster, the(title), day)
	}
	w.say("%s", w.in(attended, came, w.number(len(m.Units))))
	if len(m.Guests) > 0 {
		var guests []string
		for _, g := range m.Guests {
			guests = append(guests, addressed(g.Person.String()))
		}
		w.say("%s", w.in(lang.Text{"Tới dự Hội nghị có %s.", "It was attended by %s."}, w.names(guests)))
	}
	for _, t := range m.Titles {
		names := meeting.Names(m.Winners(t))
		if r := m.LastRound(t); len(names) > 0 {
			said := w.elected(r, names)
			if w.vietnamese() {
				said = w.in(lang.Text{"Hội nghị %s", "%s"}, lowerFirst(said))
			}
			w.say("%s%s", w.about(r), said)
		}
	}
	for _, d := range m.Decisions {
		if r := m.Round(d.Round); d.Struck == "" && !m.Procedural(d) && (r == nil || r.Title == "" && r.Carried()) {
			w.note(strings.Replace(DecisionText(m, d), "RESOLVED: That ", "The meeting resolved that ", 1))
		}
	}
	d := w.document(w.in(lang.Text{"tin-ngan", "news"}), name.Clean(m.Info.Title))
	d.Letterhead = Letterhead{}
	d.Name = w.in(lang.Text{"Tin ngắn", "News item"})
	return []Document{d}
}

// attended is how many came.
var attended = lang.Text{"Có mặt %s trên %s đơn vị.", "%s of %s member(s) attended."}
