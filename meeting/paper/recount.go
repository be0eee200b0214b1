package paper

import (
	"strings"

	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/meeting/tally"
)

// checked says which papers were entered wrongly and set right, who counted the pile again, and what came of that.
func (w *writer) checked(r *meeting.Round) {
	if len(r.Corrected) > 0 {
		w.mended(r.Corrected)
	}
	w.recount(r)
}

// mended lists the papers that were entered wrongly at first, each once.
func (w *writer) mended(corrected []meeting.Correction) {
	reasons, order := map[int][]string{}, []int{}
	for _, c := range corrected {
		if reasons[c.Paper] == nil {
			order = append(order, c.Paper)
		}
		reasons[c.Paper] = append(reasons[c.Paper], clause(c.Reason))
	}
	var out []string
	for _, n := range order {
		out = append(out, w.in(lang.Text{"phiếu số %d (%s)", "paper %d (%s)"}, n, strings.Join(reasons[n], ", ")))
	}
	w.tell("votes.mended", "số", w.number(len(out)), "phiếu", list(out))
}

// recount tells of the second count: who made it, whether it agreed, and how each paper that differed was settled.
func (w *writer) recount(r *meeting.Round) {
	if r.Second == nil {
		return
	}
	s := w.phrase("votes.second", "người kiểm", clause(r.Second.Teller))
	left := len(r.Differences())
	switch n := len(r.Agreed) + left; {
	case !r.Second.Ended:
		w.say("%s %s", s, w.phrase("votes.second-open"))
	case n == 0:
		w.say("%s %s", s, w.phrase("votes.second-alike", "số", w.number(len(r.Papers))))
	case left > 0:
		w.say("%s %s", s, w.phrase("votes.second-left", "số", w.number(n), "số còn lại", w.number(left)))
	default:
		w.say("%s %s", s, w.phrase("votes.second-agreed", "số", w.number(n)))
	}
	var lines []string
	for _, a := range r.Agreed {
		lines = append(lines, w.in(aPaper, a.Paper, w.agreement(a, w.candidates(r)), clause(a.Reason)))
	}
	w.dashes(lines)
}

// aPaper is a paper of which something was set right or agreed on, what that was, and why.
var aPaper = lang.Text{"Phiếu số %d: %s (lý do: %s)", "Paper %d: %s (reason: %s)"}

// agreement says what each count had read, and what was agreed on.
func (s style) agreement(a meeting.Agreement, names []string) string {
	switch {
	case a.First == nil || a.Second == nil:
		only := s.in(lang.Text{"chỉ có ở lần thứ nhất", "only in the first count"})
		if a.First == nil {
			only = s.in(lang.Text{"chỉ có ở lần thứ hai", "only in the second count"})
		}
		if a.Final == nil {
			return s.in(lang.Text{"%s; thống nhất là không có phiếu này", "%s; agreed that there is no such paper"}, only)
		}
		return s.in(lang.Text{"%s; thống nhất là có phiếu này, %s", "%s; agreed that there is such a paper, %s"},
			only, s.reading(*a.Final, names))
	case a.Final == nil: // cannot be: what both counts have is there
		return ""
	}
	var parts []string
	for i, n := range names {
		x, y, z := a.First.Marks[i], a.Second.Marks[i], a.Final.Marks[i]
		if x != y || y != z {
			parts = append(parts, s.in(lang.Text{"%s: lần thứ nhất %s, lần thứ hai %s, thống nhất là %s", "%s: first count “%s”, second count “%s”, agreed “%s”"},
				n, markWords[x], markWords[y], markWords[z]))
		}
	}
	if x, y, z := a.First.Spoiled, a.Second.Spoiled, a.Final.Spoiled; x != y || y != z {
		parts = append(parts, s.in(lang.Text{"lần thứ nhất %s, lần thứ hai %s, thống nhất là %s", "first count %s, second count %s, agreed %s"},
			s.setAside(x), s.setAside(y), s.setAside(z)))
	}
	return list(parts)
}

// markWords says what a paper says of one name.
var markWords = map[tally.Mark]lang.Text{
	tally.Agree: {"đồng ý", "for"}, tally.Disagree: {"không đồng ý", "against"}, tally.None: {"không đánh dấu", "no mark"}, tally.BothBoxes: {"đánh dấu cả hai ô", "both boxes"},
}

// setAside says whether the tellers set a paper aside.
func (s style) setAside(spoiled string) string {
	if spoiled = clause(spoiled); spoiled != "" {
		return s.in(lang.Text{"không hợp lệ (%s)", "set aside (%s)"}, spoiled)
	}
	return s.in(lang.Text{"không loại", "not set aside"})
}

// reading says all that stands on a paper.
func (s style) reading(a meeting.Reading, names []string) string {
	var parts []string
	for _, mark := range []tally.Mark{tally.Agree, tally.Disagree, tally.BothBoxes, tally.None} {
		var marked []string
		for i, n := range names {
			if a.Marks[i] == mark {
				marked = append(marked, n)
			}
		}
		if len(marked) > 0 {
			parts = append(parts, s.in(markWords[mark])+": "+strings.Join(marked, ", "))
		}
	}
	if a.Spoiled != "" {
		parts = append(parts, s.setAside(a.Spoiled))
	}
	return list(parts)
}

// mend says what was set right on a paper.
func (s style) mend(c meeting.Correction, names []string) string {
	var parts []string
	for i, n := range names {
		if x, y := c.Before.Marks[i], c.After.Marks[i]; x != y {
			parts = append(parts, s.in(lang.Text{"%s: trước ghi %s, sửa thành %s", "%s: from “%s” to “%s”"}, n, markWords[x], markWords[y]))
		}
	}
	if x, y := c.Before.Spoiled, c.After.Spoiled; x != y {
		parts = append(parts, s.in(lang.Text{"trước ghi %s, sửa thành %s", "from %s to %s"}, s.setAside(x), s.setAside(y)))
	}
	return list(parts)
}
