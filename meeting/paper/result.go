package paper

import (
	"slices"
	"strconv"

	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/meeting/tally"
)

// cell is one column of the table of a result.
type cell struct {
	column Column
	text   func(tally.NameResult) string
}

// result is the table of a round, a row a name in ballot order, with how many votes a name needs.
func (w *writer) result(r *meeting.Round) {
	all := r.Verdict.Names
	w.needed(r)
	cells := w.resultCells(r)
	t := Table{Columns: []Column{{Title: w.in(numberColumn), Width: 3, Align: Center}}}
	for _, c := range cells {
		t.Columns = append(t.Columns, c.column)
	}
	for i, n := range all {
		row := []string{strconv.Itoa(i + 1)}
		for _, c := range cells {
			row = append(row, c.text(n))
		}
		t.Rows = append(t.Rows, row)
	}
	w.add(t)
	for _, mark := range []tally.Mark{tally.Agree, tally.Disagree} {
		if slices.ContainsFunc(all, func(n tally.NameResult) bool { return n.Computed == mark }) {
			w.say("(*) %s", w.computed(mark))
		}
	}
}

// needed says how many votes a name needs, and which names need fewer since their unit did not vote on itself. Where the most
// votes elect, English papers say nothing of it.
func (w *writer) needed(r *meeting.Round) {
	if r.Rule.Threshold.Num == 0 && !w.vietnamese() {
		return
	}
	var free, recused []tally.NameResult
	var selves []string
	for _, n := range r.Verdict.Names {
		if n.Recused > 0 {
			recused, selves = append(recused, n), append(selves, n.Name)
		} else {
			free = append(free, n)
		}
	}
	if alike(free) && free[0].Needed > 0 {
		w.say("%s", Needed(w, r.Method, r.Rule, free[0], w.number))
	}
	switch {
	case len(recused) == 0:
	case !alike(recused):
		w.say("%s", w.in(lang.Text{"Đơn vị không biểu quyết về chính đơn vị mình: %s.", "Did not vote on themselves: %s."}, w.names(selves)))
	case len(free) == 0:
		w.say("%s", Needed(w, r.Method, r.Rule, recused[0], w.number))
	default:
		w.say("%s", w.in(lang.Text{"Riêng %s: cần %s.", "For %s: %s."}, w.names(selves), needs(w, r.Method, r.Rule, recused[0], w.number)))
	}
}

// alike reports whether every name needs as many votes of as many: not so where units may not vote on themselves, or
// where only the marks for a name count.
func alike(all []tally.NameResult) bool {
	return len(all) > 0 && !slices.ContainsFunc(all, func(n tally.NameResult) bool { return n.Base != all[0].Base || n.Needed != all[0].Needed })
}

// resultCells are the columns that this round needs.
func (w *writer) resultCells(r *meeting.Round) []cell {
	all := r.Verdict.Names
	number := func(title lang.Text, f func(tally.NameResult) int) cell {
		return cell{Column{Title: w.in(title), Width: 4, Align: Center}, func(n tally.NameResult) string {
			if n.Uncounted > 0 && f(n) == 0 { // nobody knows it
				return "–"
			}
			return strconv.Itoa(f(n))
		}}
	}
	counted := func(title lang.Text, mark tally.Mark, f func(tally.NameResult) int) cell {
		c := number(title, f)
		known := c.text
		c.text = func(n tally.NameResult) string {
			switch {
			case n.Computed == mark:
				return known(n) + " (*)"
			case mark == tally.Agree: // which is always known
				return strconv.Itoa(f(n))
			}
			return known(n)
		}
		return c
	}
	cells := []cell{
		{Column{Title: w.in(listColumn), Width: 11}, func(n tally.NameResult) string { return n.Name }},
		counted(agreeColumn, tally.Agree, func(n tally.NameResult) int { return n.Agree }),
	}
	if !r.Method.Secret() || !oneBox(w, r.Rule) {
		cells = append(cells, counted(againstColumn, tally.Disagree, func(n tally.NameResult) int { return n.Disagree }),
			number(unmarked(r.Method), func(n tally.NameResult) int { return n.None }))
	}
	if slices.ContainsFunc(all, func(n tally.NameResult) bool { return n.Uncounted > 0 }) {
		cells = append(cells, number(lang.Text{"Không đếm", "Not counted"}, func(n tally.NameResult) int { return n.Uncounted }))
	}
	if slices.ContainsFunc(all, func(n tally.NameResult) bool { return n.Recused > 0 }) {
		cells = append(cells, number(recusedColumn, func(n tally.NameResult) int { return n.Recused }))
	}
	if !alike(all) {
		cells = append(cells, number(lang.Text{"Tính trên", "Out of"}, func(n tally.NameResult) int { return n.Base }),
			number(lang.Text{"Số cần", "Needed"}, func(n tally.NameResult) int { return n.Needed }))
	}
	return append(cells,
		cell{Column{Title: w.in(shareColumn), Width: 4, Align: Center}, func(n tally.NameResult) string { return percent(w.Lang(), n) }},
		cell{Column{Title: w.in(resultColumn), Width: 5, Align: Center}, func(n tally.NameResult) string { return w.resultOf(r, n) }},
	)
}

// unmarked is what those are called that neither agreed nor disagreed: a ballot paper says nothing of an opinion.
func unmarked(m meeting.Method) lang.Text {
	if m.Secret() {
		return blankColumn
	}
	return answerWords[tally.None]
}

// resultOf says whether a name passed, and why one that did is not elected.
func (w *writer) resultOf(r *meeting.Round, n tally.NameResult) string {
	switch {
	case !n.Passes:
		return w.in(lang.Text{"Không đạt", "Too few votes"})
	case n.Elected:
		return w.in(lang.Text{"Đạt", upperFirst(w.wins(r)[lang.English])})
	case !slices.Contains(r.Verdict.Tied, n.Name):
		return w.in(lang.Text{"Đạt, ngoài số lượng", "No place left"})
	case r.Settlement == nil || len(r.Settlement.Names) == 0:
		return w.in(lang.Text{"Đạt, %s", "Enough votes, %s"}, level(r.Method))
	case slices.Contains(r.Settlement.Names, n.Name):
		return upperFirst(w.in(lang.Same("%s, %s"), w.wins(r), chosenBy[r.Settlement.Way]))
	}
	return w.in(lang.Text{"Không %s", "Not %s"}, w.wins(r))
}

// computed says of a number that it was not counted itself; it is empty where all were.
func (s style) computed(mark tally.Mark) string {
	what := agreeColumn
	switch mark {
	case tally.Agree:
	case tally.Disagree:
		what = againstColumn
	default:
		return ""
	}
	return s.in(lang.Text{
		"Không đếm số %s: đó là tất cả còn lại.", "Those %s were not counted: they are all the others.",
	}, lowerFirst(s.in(what)))
}

// conclusion says who was elected, from high to low, and which seats stay open and why.
func (w *writer) conclusion(r *meeting.Round) {
	if r.State == meeting.Void {
		w.say("%s", w.voided(r))
		return
	}
	v := r.Verdict
	s := upperFirst(w.nobody(r))
	switch elected := w.elects(r, len(v.Elected)); {
	case len(v.Elected) == 0:
	case r.Method == meeting.Consensus:
		s = w.phrase("votes.concluded-unanimous", "kết quả", elected, "tên", w.names(v.Elected))
	case len(v.Elected) == 1:
		s = w.phrase("votes.concluded", "kết quả", elected, "tên", w.names(w.withVotes(r)))
	case !r.Method.Secret():
		s = w.phrase("votes.concluded-order-open", "kết quả", elected, "tên", w.names(w.withVotes(r)))
	default:
		s = w.phrase("votes.concluded-order", "kết quả", elected, "tên", w.names(w.withVotes(r)))
	}
	w.label(w.in(concluded, w.clock(r.Ended)), s+w.openSeats(r))
}

// concluded leads to the conclusion of a count, with its hour.
var concluded = lang.Text{"Kết luận (công bố lúc %s)", "Result (declared at %s)"}

// withVotes lists the elected with their votes.
func (w *writer) withVotes(r *meeting.Round) []string {
	v := r.Verdict
	var out []string
	for _, elected := range v.Elected {
		for _, n := range v.Names {
			if n.Name == elected {
				s := w.in(lang.Same("%s %s"), w.number(n.Agree), voices(r.Method))
				if n.Percent != "" {
					s += ", " + percent(w.Lang(), n)
				}
				out = append(out, n.Name+" ("+s+")")
			}
		}
	}
	return out
}
