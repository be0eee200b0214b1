package paper

import (
	"slices"
	"strings"
	"time"

	"thuky/meeting"
	"thuky/meeting/tally"
)

// rollCalled is when the roll had been called; who comes later is late. While it has not, that is the distant future.
func (w *writer) rollCalled() time.Time {
	if called := w.m.RollCalled(); !called.IsZero() {
		return called
	}
	return time.Unix(1<<40, 0)
}

// quorum says how many must come, and how the number present went from the roll call on: votes are counted on it.
func (w *writer) quorum() {
	q := w.m.Quorum()
	s := w.phrase("minutes.quorum", "tỷ lệ", portion(w, w.m.Info.Quorum, w.m.Info.Form.Over, baseWords[tally.Members], w.number),
		"số cần", w.number(q.Needed), "tổng số", w.number(q.Members))
	if w.m.Phase() != meeting.Planned {
		counts := w.presence()
		s += " " + w.phrase("minutes.came", "số", w.number(counts[0].present))
		for _, c := range counts[1:] {
			s += " " + w.phrase("minutes.came-later", "giờ", w.clock(c.at), "số", w.number(c.present))
		}
	}
	w.say("%s", s)
}

// quorate says whether there was a quorum where nothing else does: British minutes give its number beside who came, and the item
// about the roll call says it. When it was lost or reached later is always said.
func (w *writer) quorate() {
	if w.m.Phase() == meeting.Planned {
		return
	}
	counts, q := w.presence(), w.m.Quorum()
	var said []string
	switch {
	case w.m.ItemAbout(meeting.RollCall) != "":
	case !q.MetBy(counts[0].present):
		said = append(said, "There was no quorum.")
	case w.American():
		said = append(said, "A quorum was present.")
	}
	for i, c := range counts[1:] {
		switch now := q.MetBy(c.present); {
		case now == q.MetBy(counts[i].present):
		case now:
			said = append(said, "A quorum was present from "+w.clock(c.at)+".")
		default:
			said = append(said, "There was no quorum from "+w.clock(c.at)+".")
		}
	}
	w.say("%s", strings.Join(said, " "))
}

// rollCall gives the result of the roll call under its item.
func (w *writer) rollCall(item meeting.ID) {
	if item == "" || w.short() || w.m.ItemAbout(meeting.RollCall) != item || w.m.Item(item).Spans[0].To.IsZero() {
		return
	}
	enough, q, present := "minutes.not-enough", w.m.Quorum(), w.presence()[0].present
	if q.MetBy(present) {
		enough = "minutes.enough"
	}
	w.tell(enough, "số", w.number(present), "tổng số", w.number(q.Members))
}

// headCount is how many units are present from a time on.
type headCount struct {
	at      time.Time
	present int
}

// presence gives the count at the roll call, which is of those who had come by then, whoever left before it was over; and each
// later one that differs from the one before.
func (w *writer) presence() []headCount {
	type move struct {
		at    time.Time
		delta int
	}
	out := []headCount{{at: w.rollCalled()}}
	var moves []move
	for _, u := range w.m.Units {
		here := 0
		for i, mv := range stay(u) {
			now := 0
			if mv.Status == meeting.Present {
				now = 1
			}
			if i == 0 && !mv.At.After(out[0].at) {
				out[0].present += now
			} else {
				moves = append(moves, move{mv.At, now - here})
			}
			here = now
		}
	}
	slices.SortStableFunc(moves, func(a, b move) int { return a.at.Compare(b.at) })
	for _, mv := range moves {
		if last := &out[len(out)-1]; len(out) > 1 && w.moment(mv.at) == w.moment(last.at) {
			last.present += mv.delta
		} else {
			out = append(out, headCount{mv.at, last.present + mv.delta})
		}
	}
	return slices.CompactFunc(out, func(a, b headCount) bool { return a.present == b.present })
}
