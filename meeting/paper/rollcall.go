package paper

import (
	"strconv"

	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/meeting/tally"
)

// How a unit's answer is shown: in words where the columns are wide enough, else by a sign.
var (
	answerWords = map[tally.Mark]lang.Text{tally.Agree: agreeColumn, tally.Disagree: againstColumn, tally.None: {"Không ý kiến", "Abstained"}}
	answerSigns = map[tally.Mark]lang.Text{tally.Agree: {"Đ", "F"}, tally.Disagree: {"K", "A"}, tally.None: lang.Same("–")}
	unanswered  = map[bool]lang.Text{false: {"Không trả lời", "No answer"}, true: lang.Same("0")}
	missed      = map[bool]lang.Text{false: {"Vắng", "Absent"}, true: {"V", "X"}}
)

// called tells how each unit answered when it was called, in the order of the list of units.
func (w *writer) called(r *meeting.Round) {
	if r.Method != meeting.RollCallVote {
		return
	}
	names, shown, recused, signs := w.candidates(r), answerWords, recusedColumn, false
	motion := ""
	if r.Title == "" { // the answers to a motion stand under no heading of their own
		motion = upperFirst(clause(r.Subject))
		w.say("%s", w.in(lang.Text{"Ý kiến của từng đơn vị về “%s” khi được gọi tên:", "The members answered on “%s”:"}, motion))
	} else {
		w.say("%s", w.in(lang.Text{"Ý kiến của từng đơn vị khi được gọi tên:", "The members answered:"}))
	}
	if len(names) > mostNamed {
		shown, recused, signs = answerSigns, lang.Text{"KBQ", "R"}, true
		w.aside(w.in(lang.Text{
			"Ký hiệu: Đ là đồng ý; K là không đồng ý; – là không ý kiến; 0 là không trả lời, tính là không ý kiến; V là vắng khi gọi, không tính; KBQ là không biểu quyết về chính đơn vị mình.",
			"F: for; A: against; –: abstained; 0: no answer, counted as abstaining; X: absent when called, not counted; R: did not vote on itself.",
		}))
	}
	s := markList{name: motion, names: names, leads: []Column{{Title: w.in(numberColumn), Width: 4, Align: Center}, {Title: w.in(unitColumn), Width: 9}}}
	for i, id := range r.Electorate {
		row := markRow{lead: []string{strconv.Itoa(i + 1), w.unitName(id)}, note: w.changedVote(r, id)}
		marks := make(tally.Marks, len(r.Candidates))
		if v := r.Vote(id); v != nil {
			marks = v.Marks
		}
		for j, c := range r.Candidates {
			switch {
			case r.Recused(id, c):
				row.marks = append(row.marks, w.in(recused))
			case r.Missed(id, j):
				row.marks = append(row.marks, w.in(missed[signs]))
			case !r.Answered(id, j):
				row.marks = append(row.marks, w.in(unanswered[signs]))
			default:
				row.marks = append(row.marks, w.in(shown[marks[j]]))
			}
		}
		s.rows = append(s.rows, row)
	}
	w.markTables(s)
}

func (w *writer) unitName(id meeting.ID) string {
	if u := w.m.Unit(id); u != nil {
		return u.Name
	}
	return string(id)
}

// changedVote is the remark on a unit that changed its vote before the result was announced, or gave no answer.
func (s style) changedVote(r *meeting.Round, unit meeting.ID) string {
	missed, silent := false, false
	for i, c := range r.Candidates {
		missed = missed || r.Missed(unit, i)
		silent = silent || !r.Answered(unit, i) && !r.Missed(unit, i) && !r.Recused(unit, c)
	}
	switch {
	case missed:
		return s.in(lang.Text{"Chỉ có mặt khi gọi một số tên", "Present for some of the names only"})
	case silent:
		return s.in(lang.Text{"Không trả lời thì tính là không ý kiến", "No answer counts as abstaining"})
	}
	if v := r.Vote(unit); v != nil && v.Changes > 0 {
		return s.in(lang.Text{"Đổi ý kiến %s lần; ghi ý kiến cuối cùng", "Answer changed %s time(s); the last one counts"}, s.number(v.Changes))
	}
	return ""
}
