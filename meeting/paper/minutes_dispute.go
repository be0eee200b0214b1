package paper

import (
	"slices"
	"strconv"
	"strings"
	"time"

	"thuky/meeting"
	"thuky/meeting/lang"
)

// presided says who was in the chair for which items, where it changed hands. An item in which it did is named for both.
func (w *writer) presided() {
	if len(w.m.Handovers) == 0 {
		return
	}
	var first, said []string
	for _, o := range w.m.With(meeting.Chair) {
		first = append(first, o.Person.Called())
	}
	turns := append([]meeting.Handover{{Who: orGap(w.names(first))}}, w.m.Handovers...)
	for i, turn := range turns {
		var items []string
		for _, it := range inOrder(w.m.Items) {
			if slices.ContainsFunc(it.Spans, func(s meeting.Span) bool {
				return (s.To.IsZero() || s.To.After(turn.At)) && (i+1 == len(turns) || s.From.Before(turns[i+1].At))
			}) {
				items = append(items, it.Number)
			}
		}
		if of := (lang.Text{"%s, nội dung %s", "%s for items %s"}); len(items) > 0 {
			if len(items) == 1 {
				of[lang.English] = "%s for item %s"
			}
			said = append(said,
				w.in(of, upperFirst(turn.Who), w.either(strings.Join(runs(items), ", "), w.names(runs(items)))))
		}
	}
	w.label(w.in(lang.Text{"Điều hành", "In the chair"}), sentence(orGap(list(said))))
}

// handoversIn are the changes in the chair during an item. One that came before all nominations there has no time, as their list has
// none, and is told before it.
func (w *writer) handoversIn(item meeting.ID) (all []happening) {
	var nominated []time.Time
	for _, t := range w.m.Titles {
		if i := slices.IndexFunc(t.Course, func(c meeting.ListChange) bool { return c.Item == item }); i >= 0 {
			nominated = append(nominated, t.Course[i].At)
		}
	}
	for _, h := range w.m.Handovers {
		if h.Item != item {
			continue
		}
		said, at := w.in(lang.Text{"%s điều hành từ %s.", "%s took the chair at %s."}, upperFirst(h.Who), w.clock(h.At)), h.At
		if len(nominated) > 0 && !slices.ContainsFunc(nominated, h.At.After) {
			at = time.Time{}
		}
		all = append(all, happening{at, func() { w.say("%s", said) }})
	}
	return all
}

// runs writes three or more numbers that follow one another as their first and last: "1–4".
func runs(numbers []string) (out []string) {
	for from := 0; from < len(numbers); from++ {
		first, err := strconv.Atoi(numbers[from])
		to := from
		for err == nil && to+1 < len(numbers) && numbers[to+1] == strconv.Itoa(first+to+1-from) {
			to++
		}
		if out = append(out, numbers[from]); to-from > 1 {
			out[len(out)-1], from = numbers[from]+"–"+numbers[to], to
		}
	}
	return out
}

// membership is how many members the body had at a vote: who has an interest is one of them, though in none of its figures.
func membership(r *meeting.Round) int { return r.Members + len(r.Interested) }

// room says in English when a motion was voted on, and by how many.
func (w *writer) room(r *meeting.Round) string {
	if w.aloud {
		return ""
	}
	said := w.electorate(r)
	if rest, ok := strings.CutPrefix(said, "Present: "); ok { // unless the office words it otherwise
		return "Present at " + w.clock(votedAt(r)) + ": " + rest
	}
	return "Vote at " + w.clock(votedAt(r)) + ". " + said
}

// votedAt is when papers were given out, or hands had been counted.
func votedAt(r *meeting.Round) time.Time {
	if r.Method.Secret() || r.Ended.IsZero() {
		return r.Opened
	}
	return r.Ended
}

// outOfRoom names who attended the meeting but missed a vote. Who never came is named once, with the attendance.
func (w *writer) outOfRoom(r *meeting.Round) string {
	var gone, late, uncalled, uncounted []string
	apart := map[meeting.ID]bool{}
	for _, id := range slices.Concat(r.Electorate, r.Interested) {
		apart[id] = true
	}
	for _, u := range w.m.Units {
		switch moves := u.Stay(); {
		case apart[u.ID] || len(moves) == 0 || u.Joined != nil && u.Joined.At.After(r.Opened):
		case u.Resigned != nil && !u.Resigned.At.After(votedAt(r)):
		case r.Method == meeting.RollCallVote && thereAt(moves, votedAt(r)) && !thereBefore(moves, r.Opened):
			uncalled = append(uncalled, u.Name)
		case thereAt(moves, votedAt(r)) && thereBefore(moves, votedAt(r)): // by a time that was corrected afterwards
			uncounted = append(uncounted, u.Name)
		case moves[0].At.Before(votedAt(r)):
			gone = append(gone, u.Name)
		default:
			late = append(late, u.Name)
		}
	}
	return w.these(gone, lang.Text{" Đã rời phòng họp: %s.", " %s had left."}) +
		w.these(late, lang.Text{" Chưa đến: %s.", " %s had not yet arrived."}) +
		w.these(uncalled, lang.Text{" Không được gọi tên: %s.", " %s came in during the roll call and did not vote."}) +
		w.these(uncounted, lang.Text{" Có mặt nhưng không được tính: %s.", " Present but not counted: %s."})
}

func thereAt(moves []meeting.Move, at time.Time) (there bool) {
	for _, mv := range moves {
		if !mv.At.After(at) {
			there = mv.Status == meeting.Present
		}
	}
	return there
}

// thereBefore leaves out a move of that very moment, which may have been entered after the vote.
func thereBefore(moves []meeting.Move, at time.Time) bool {
	return thereAt(moves, at.Add(-time.Nanosecond))
}

// these says something of members: by name while they are few, else by their number. It is empty where there are none.
func (w *writer) these(names []string, said lang.Text) string {
	switch {
	case len(names) == 0:
		return ""
	case len(names) > mostLines:
		return w.in(said, w.in(lang.Text{"%s đơn vị", "%s member(s)"}, w.number(len(names))))
	}
	return w.in(said, w.names(names))
}

// quorumTurns says when the quorum was lost or reached after the roll call, and by whose going or coming; with figures, also each
// change in the number present.
func (w *writer) quorumTurns(figures bool) (said string) {
	counts := w.presence()
	counts[0].met = w.calledQuorum().Met
	for i, c := range counts[1:] {
		if figures && c.present != counts[i].present {
			said += " " + w.phrase("minutes.came-later", "giờ", w.clock(c.at), "số", w.number(c.present))
		}
		switch {
		case c.met == counts[i].met:
		case c.met:
			said += w.in(lang.Text{" Đủ điều kiện tiến hành từ %s", " A quorum was present from %s"}, w.clock(c.at)) +
				w.these(c.came, lang.Text{", khi %s đến", ", when %s arrived"}) + "."
		default:
			said += w.in(lang.Text{" Không đủ điều kiện tiến hành từ %s", " There was no quorum from %s"},
				w.clock(c.at)) +
				w.these(c.went, lang.Text{", khi %s ra về", ", when %s left"}) + "."
		}
	}
	return said
}

// attached names the papers that belong to the minutes: the tellers' reports, and what the secretary says does.
func (w *writer) attached() {
	var all []string
	if w.congress() && w.m.Came() > 0 {
		all = append(all, "Danh sách đại biểu")
	}
	for _, titles := range bySheet(w.m) {
		if slices.ContainsFunc(w.m.RoundsOn(titles[0]), func(r *meeting.Round) bool { return r.Method.Secret() && r.State != meeting.Open }) {
			all = append(all, w.in(lang.Text{"Biên bản kiểm phiếu %s", "Tellers' report (%s)"}, w.purposes(titles)))
		}
	}
	if typed := inOneLine(w.m.Info.Attached); clause(typed) != "" {
		all = append(all, typed)
	}
	if len(all) > 0 && !w.aloud {
		w.label(w.in(lang.Text{"Tài liệu kèm theo", "Attached"}), sentence(list(all)))
	}
}
