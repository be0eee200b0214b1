package paper

import (
	"maps"
	"slices"
	"strconv"
	"strings"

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
		w.say("%s",
			w.in(lang.Text{
				"Đơn vị không biểu quyết về chính đơn vị mình: %s.", "Did not vote on their own candidacy: %s.",
			},
				w.names(selves)))
	case len(free) == 0:
		w.say("%s", Needed(w, r.Method, r.Rule, recused[0], w.number))
	default:
		w.say("%s",
			w.in(lang.Text{"Riêng %s: cần %s.", "For %s: %s."}, w.names(selves),
				needs(w, r.Method, r.Rule, recused[0], w.number)))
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
		cells = append(cells,
			counted(againstColumn, tally.Disagree, func(n tally.NameResult) int { return n.Disagree }))
		if !r.Rule.Strike || slices.ContainsFunc(all, func(n tally.NameResult) bool { return n.None > 0 }) {
			cells = append(cells, number(unmarked(r.Method), func(n tally.NameResult) int { return n.None }))
		}
	}
	if slices.ContainsFunc(all, func(n tally.NameResult) bool { return n.Uncounted > 0 }) {
		cells = append(cells,
			number(lang.Text{"Không đếm", "Not counted"}, func(n tally.NameResult) int { return n.Uncounted }))
	}
	if slices.ContainsFunc(all, func(n tally.NameResult) bool { return n.Recused > 0 }) {
		cells = append(cells, number(recusedColumn, func(n tally.NameResult) int { return n.Recused }))
	}
	if !alike(all) {
		cells = append(cells, number(lang.Text{"Tính trên", "Out of"}, func(n tally.NameResult) int { return n.Base }),
			number(lang.Text{"Số cần", "Needed"}, func(n tally.NameResult) int { return n.Needed }))
	}
	return append(cells,
		cell{
			Column{Title: w.in(shareColumn), Width: 4, Align: Center},
			func(n tally.NameResult) string { return percent(w.Lang(), n) },
		},
		cell{
			Column{Title: w.in(resultColumn), Width: 6, Align: Center},
			func(n tally.NameResult) string { return w.resultOf(r, n) },
		},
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
	case r.IsNobody(n.Name):
		return "–"
	case w.congress() && w.elective(r) && n.Elected:
		return "Trúng cử"
	case w.congress() && w.elective(r) && !slices.Contains(r.Verdict.Tied, n.Name):
		return "Không trúng cử"
	case !n.Passes:
		return w.in(lang.Text{"Không đạt", "Too few votes"})
	case n.Elected:
		return w.in(lang.Text{"Đạt", upperFirst(w.wins(r)[lang.English])})
	case !slices.Contains(r.Verdict.Tied, n.Name):
		return w.in(lang.Text{"Đạt, ngoài số lượng", "Not " + w.wins(r)[lang.English]})
	case r.Settlement == nil || len(r.Settlement.Names) == 0:
		return upperFirst(w.in(level(r.Method)))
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
		"Số %s là số còn lại, không đếm riêng.", "The votes %s were not counted but taken as the remainder.",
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
	case w.returned(r) != "":
		s = w.returned(r)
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
				votes := w.number(n.Agree)
				if n.Percent != "" && (w.council() || w.congress()) { // whose base is seldom those present
					votes += "/" + w.number(n.Base)
				}
				s := w.in(lang.Same("%s %s"), votes, voices(r.Method))
				if n.Percent != "" {
					s += ", " + percent(w.Lang(), n)
				}
				out = append(out, n.Name+" ("+s+")")
			}
		}
	}
	return out
}

// openSeats says which seats nobody has: for a tie, or since too few passed.
func (w *writer) openSeats(r *meeting.Round) string {
	v := r.Verdict
	switch unfilled := r.Vacant(); {
	case v.Status == tally.Tied:
		return w.tied(r, v.Tied)
	case r.Rejects(v):
		return w.in(lang.Text{
			" Còn %s chưa có người, vì không còn ai nhiều phiếu hơn dòng “%s”.",
			" This left %s unfilled, as no remaining candidate had more votes than “%s”.",
		}, w.seats(r, unfilled), r.Nobody.Name())
	case unfilled > 0 && (r.Method == meeting.Consensus || v.Status == tally.Decided): // nobody else stood
		return " " + w.phrase("votes.seats-left", "số chỗ", w.seats(r, unfilled))
	case v.Status == tally.Short && len(deadlocked(v)) > 0:
		return w.tied(r, deadlocked(v)) + w.either(" Số đồng ý này chưa đủ theo thể lệ.", "")
	case v.Status == tally.Short:
		return " " + w.phrase("votes.seats-short", "số chỗ", w.seats(r, unfilled), "loại", w.kind(r))
	}
	return ""
}

// tied says that these have as many votes as each other for the open seats.
func (w *writer) tied(r *meeting.Round, names []string) string {
	votes := 0
	for _, n := range r.Verdict.Names {
		if n.Name == names[0] {
			votes = n.Agree
		}
	}
	return " " + w.phrase("votes.tied", "số", w.number(len(names)), "loại", w.kind(r), "bằng phiếu", level(r.Method),
		"số phiếu", w.in(lang.Same("%s %s"), w.number(votes), voices(r.Method)),
		"số chỗ", w.seats(r, r.Vacant()), "tên", w.names(names))
}

// deadlocked are more candidates than there are open seats who lead with as many votes as each other, though none has enough: that
// is a tie too.
func deadlocked(v tally.Verdict) []string {
	most := 1
	var names []string
	for _, n := range v.Names {
		switch {
		case n.Elected || n.Agree < most:
		case n.Agree > most:
			most, names = n.Agree, []string{n.Name}
		default:
			names = append(names, n.Name)
		}
	}
	if len(names) <= v.Open {
		return nil
	}
	return names
}

// Tie reports whether a round left seats open between names with as many votes as each other.
func Tie(v tally.Verdict) bool {
	return v.Status == tally.Tied || v.Status == tally.Short && len(deadlocked(v)) > 0
}

// settled tells how the seats that a round left open were dealt with, other than by a further round.
func (w *writer) settled(r *meeting.Round) {
	s := r.Settlement
	if s == nil {
		return
	}
	label := w.phrase("votes.settling", "giờ", w.clock(s.At))
	if r.Verdict.Status == tally.Tied {
		label = w.phrase("votes.settling-tie", "bằng phiếu", level(r.Method), "giờ", w.clock(s.At))
	}
	w.label(label, w.settlement(r, *s))
}

// settlement says how open seats were dealt with: the way, who got them, why, and who saw the lot drawn.
func (w *writer) settlement(r *meeting.Round, s meeting.Settlement) string {
	purpose := w.purpose(r)
	if w.elective(r) {
		purpose = w.title(r)
	}
	seats, chosen, why := w.seats(r, r.Vacant()), w.elects(r, len(s.Names)), reason(s.Reason)
	kind, tied, names := w.kind(r), w.in(level(r.Method)), w.names(s.Names)
	said := ""
	switch s.Way {
	case meeting.Council:
		said = w.phrase("votes.settled-council", "số chỗ", seats, "mục đích", purpose, "loại", kind, "bằng phiếu", tied,
			"tên", w.names(r.Verdict.Tied), "lý do", why)
	case meeting.HigherScore:
		said = w.phrase("votes.settled-score", "kết quả", chosen, "loại", kind, "bằng phiếu", tied, "tên", names,
			"lý do", why)
	case meeting.Lot:
		said = w.phrase("votes.settled-lot", "kết quả", chosen, "loại", kind, "bằng phiếu", tied, "tên", names,
			"người chứng kiến", clause(s.Witnesses), "lý do", why)
	case meeting.ChairWay:
		said = w.phrase("votes.settled-chair", "kết quả", chosen, "loại", kind, "bằng phiếu", tied, "tên", names,
			"lý do", why)
	case meeting.HeadsWay:
		head, deputy := w.m.Info.Head, w.m.Info.Deputy
		said = w.phrase("votes.settled-heads", "kết quả", chosen, "trưởng", head, "phó", deputy, "loại", kind,
			"bằng phiếu", tied, "tên", names, "lý do", why)
	case meeting.ChairVote:
		said = w.phrase("votes.settled-vote", "kết quả", chosen, "loại", kind, "bằng phiếu", tied, "tên", names,
			"lý do", why)
	default:
		said = w.phrase("votes.settled-open", "số chỗ", seats, "mục đích", purpose, "lý do", why)
	}
	return upperFirst(said)
}

// chosenBy says how somebody got one of the places for which several had tied.
var chosenBy = map[meeting.Way]lang.Text{
	meeting.HigherScore: {"lấy điểm cao hơn", "higher score"},
	meeting.Lot:         {"bốc thăm", "drawn by lot"},
	meeting.ChairWay:    {"theo kết luận của chủ tọa", "decided by the Chair"},
	meeting.HeadsWay:    {"người đứng đầu và cấp phó quyết định", "decided by the officers"},
	meeting.ChairVote:   {"theo phiếu của chủ tọa", "by the Chair's vote"},
}

// papers accounts for the papers of a secret ballot.
func (w *writer) papers(r *meeting.Round) string {
	if !r.Method.Secret() {
		return ""
	}
	v := r.Verdict
	valid, invalid := w.number(v.Valid), w.number(v.Invalid)
	if v.Blank > 0 {
		valid = w.phrase("votes.papers-blank", "số", valid, "số trắng", w.number(v.Blank))
	}
	if reasons := w.invalidReasons(v.InvalidReasons); reasons != "" {
		invalid = w.phrase("votes.papers-why", "số", invalid, "lý do", reasons)
	}
	if w.toldSheet(r) {
		return w.in(partPapers, valid, invalid)
	}
	if v.Issued == nil {
		return w.phrase("votes.papers-returned", "thu về", w.number(v.Returned), "hợp lệ", valid, "không hợp lệ",
			invalid)
	}
	said := w.phrase("votes.papers", "phát ra", w.number(*v.Issued), "thu về", w.number(v.Returned), "hợp lệ", valid,
		"không hợp lệ", invalid)
	if *v.Issued > v.Returned && len(r.Left) > 0 { // nobody knows whose papers are missing
		left := make([]string, len(r.Left))
		for i, id := range r.Left {
			left[i] = w.unitName(id)
		}
		said += " " + w.in(lang.Text{
			"Theo điểm danh, ra về trước khi có kết quả: %s.", "Recorded as leaving before the result: %s.",
		},
			w.names(left))
	}
	return said
}

// irregular says what does not balance, and why the result was announced all the same.
func (w *writer) irregular(r *meeting.Round) {
	v := r.Verdict
	if v.Balanced {
		return
	}
	var problems []string
	for _, p := range v.Problems {
		problems = append(problems, w.problem(p, !r.Method.Secret()))
	}
	w.tell("votes.unbalanced", "sai lệch", list(problems), "lý do", clause(r.Reason))
}

// invalid says why a paper is not counted. A reason in the tellers' own words stays as it is.
func (s style) invalid(reason string) string {
	switch reason {
	case tally.ReasonBoth:
		return s.in(lang.Text{"đánh dấu cả hai ô của một tên", "both boxes of a name marked"})
	case tally.ReasonOverMarked:
		return s.in(lang.Text{"đánh dấu quá số lượng", "too many names marked"})
	case tally.ReasonBlank:
		return s.in(lang.Text{"không đánh dấu", "blank"})
	case tally.ReasonOverLeft:
		return s.in(lang.Text{"để lại quá số lượng", "too many names left"})
	case tally.ReasonAllStruck:
		return s.in(lang.Text{"gạch hết các tên", "all names struck out"})
	}
	return reason
}

// invalidReasons lists why papers are invalid and how many: "đánh dấu quá số lượng: 01". In English one reason stands alone.
func (s style) invalidReasons(reasons map[string]int) string {
	var parts []string
	for _, r := range slices.Sorted(maps.Keys(reasons)) {
		if len(reasons) == 1 && !s.vietnamese() {
			return clause(s.invalid(r))
		}
		parts = append(parts, clause(s.invalid(r))+": "+s.number(reasons[r]))
	}
	return list(parts)
}

// problemNouns are the numbers that problems of a verdict compare.
var problemNouns = map[string]lang.Text{
	string(tally.Members):  {"số đơn vị thành viên", "members"},
	string(tally.Present):  {"số đơn vị có mặt", "members present"},
	string(tally.Voters):   {"số đơn vị tham gia bỏ phiếu", "members voting"},
	string(tally.Issued):   {"số phiếu phát ra", "papers issued"},
	string(tally.Returned): {"số phiếu thu về", "papers returned"},
}

// problem says what does not balance: "returned>issued" is "số phiếu thu về nhiều hơn số phiếu phát ra". In an open vote
// what came back is what was answered. What is not a problem of a tally.Verdict stays as it is.
func (s style) problem(problem string, open bool) string {
	more, than, _ := strings.Cut(problem, ">")
	a, b := problemNouns[more], problemNouns[than]
	if open && more == string(tally.Returned) {
		a = lang.Text{"số ý kiến ghi nhận", "votes counted"}
		b[lang.Vietnamese] = strings.ReplaceAll(b[lang.Vietnamese], "bỏ phiếu", "biểu quyết")
	}
	if a != (lang.Text{}) && b != (lang.Text{}) {
		return s.in(lang.Text{"%s nhiều hơn %s", "more %s than %s"}, a, b)
	}
	if serial, ok := strings.CutPrefix(problem, "paper "); ok {
		if serial, ok = strings.CutSuffix(serial, " twice"); ok {
			return s.in(lang.Text{"phiếu số %s được nhập hai lần", "paper %s entered twice"}, serial)
		}
	}
	return problem
}

// How a unit's answer is shown: in words where the columns are wide enough, else by a sign.
var (
	answerWords = map[tally.Mark]lang.Text{
		tally.Agree: agreeColumn, tally.Disagree: againstColumn, tally.None: {"Không ý kiến", "Abstained"},
	}
	answerSigns = map[tally.Mark]lang.Text{
		tally.Agree: {"Đ", "F"}, tally.Disagree: {"K", "A"}, tally.None: lang.Same("–"),
	}
	unanswered = map[bool]lang.Text{false: {"Không trả lời", "No answer"}, true: lang.Same("0")}
	missed     = map[bool]lang.Text{false: {"Vắng", "Absent"}, true: {"V", "X"}}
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
		w.say("%s",
			w.in(lang.Text{"Ý kiến của từng đơn vị về “%s” khi được gọi tên:", "The members answered on “%s”:"},
				motion))
	} else {
		w.say("%s", w.in(lang.Text{"Ý kiến của từng đơn vị khi được gọi tên:", "The members answered:"}))
	}
	if len(names) > mostNamed {
		shown, recused, signs = answerSigns, lang.Text{"KBQ", "R"}, true
		w.aside(w.in(lang.Text{
			"Ký hiệu: Đ là đồng ý; K là không đồng ý; – là không ý kiến; 0 là không trả lời, tính là không ý kiến; V là vắng khi gọi, không tính; KBQ là không biểu quyết về chính đơn vị mình.",
			"F: for; A: against; –: abstained; 0: no answer, counted as abstaining; X: absent when called, not counted; " +
				"R: no vote on own candidacy.",
		}))
	}
	s := markList{name: motion, names: names, leads: []Column{
		{Title: w.in(numberColumn), Width: 4, Align: Center}, {Title: w.in(unitColumn), Width: 9},
	}}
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
		return s.in(lang.Text{"Đổi ý kiến %s lần; ghi ý kiến cuối cùng", "%s change(s) of answer; the last one counts"},
			s.number(v.Changes))
	}
	return ""
}
