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

// resultColumnSpec defines one column of a result table and the text of its
// cells.
type resultColumnSpec struct {
	column Column
	text   func(tally.NameResult) string
}

// writeResultTable writes the number of votes needed in r, and a table with a
// row for each candidate in ballot order.
func (w *writer) writeResultTable(r *meeting.Round) {
	results := r.Verdict.Names
	w.writeVotesNeeded(r)
	columns := w.resultColumns(r)
	t := Table{Columns: []Column{{Title: w.localise(numberColumn), Width: 3, Align: Center}}}
	for _, c := range columns {
		t.Columns = append(t.Columns, c.column)
	}
	for i, n := range results {
		row := []string{strconv.Itoa(i + 1)}
		for _, c := range columns {
			row = append(row, c.text(n))
		}
		t.Rows = append(t.Rows, row)
	}
	w.writeBlocks(t)
	for _, mark := range []tally.Mark{tally.Agree, tally.Disagree} {
		if slices.ContainsFunc(results, func(n tally.NameResult) bool { return n.Computed == mark }) {
			w.writeParagraphf("(*) %s", w.votesBySubtractionSentence(mark))
		}
	}
}

// writeVotesNeeded writes how many votes a candidate needs in r, and which
// candidates need fewer because they may not vote on themselves. English
// documents omit this if the most votes win.
func (w *writer) writeVotesNeeded(r *meeting.Round) {
	if r.Rule.Threshold.Num == 0 && !w.isVietnamese() {
		return
	}
	var others, recused []tally.NameResult
	var recusedNames []string
	for _, n := range r.Verdict.Names {
		if n.Recused > 0 {
			recused, recusedNames = append(recused, n), append(recusedNames, n.Name)
		} else {
			others = append(others, n)
		}
	}
	if haveSameThreshold(others) && others[0].Needed > 0 {
		w.writeParagraph(Needed(w, r.Method, r.Rule, others[0], w.formatCount))
	}
	switch {
	case len(recused) == 0:
	case !haveSameThreshold(recused):
		format := lang.Text{
			"Đơn vị không biểu quyết về chính đơn vị mình: %s.", "Did not vote on their own candidacy: %s.",
		}
		w.writeParagraph(w.localise(format, w.joinNames(recusedNames)))
	case len(others) == 0:
		w.writeParagraph(Needed(w, r.Method, r.Rule, recused[0], w.formatCount))
	default:
		w.writeParagraph(
			w.localise(lang.Text{"Riêng %s: cần %s.", "For %s: %s."}, w.joinNames(recusedNames),
				votesNeededClause(w, r.Method, r.Rule, recused[0], w.formatCount)))
	}
}

// haveSameThreshold reports whether results is not empty and every candidate
// needs the same number of votes out of the same total. They differ if members
// may not vote on themselves, or if only the marks for each candidate count.
func haveSameThreshold(results []tally.NameResult) bool {
	differs := func(n tally.NameResult) bool { return n.Base != results[0].Base || n.Needed != results[0].Needed }
	return len(results) > 0 && !slices.ContainsFunc(results, differs)
}

// resultColumns returns the columns that the result table of r needs.
func (w *writer) resultColumns(r *meeting.Round) []resultColumnSpec {
	results := r.Verdict.Names
	numberSpec := func(title lang.Text, f func(tally.NameResult) int) resultColumnSpec {
		return resultColumnSpec{
			Column{Title: w.localise(title), Width: 4, Align: Center},
			func(n tally.NameResult) string {
				if n.Uncounted > 0 && f(n) == 0 { // the number is unknown
					return "–"
				}
				return strconv.Itoa(f(n))
			},
		}
	}
	markSpec := func(title lang.Text, mark tally.Mark, f func(tally.NameResult) int) resultColumnSpec {
		c := numberSpec(title, f)
		known := c.text
		c.text = func(n tally.NameResult) string {
			switch {
			case n.Computed == mark:
				return known(n) + " (*)"
			case mark == tally.Agree: // the votes in favour are always known
				return strconv.Itoa(f(n))
			}
			return known(n)
		}
		return c
	}
	columns := []resultColumnSpec{
		{Column{Title: w.localise(candidateColumn), Width: 11}, func(n tally.NameResult) string { return n.Name }},
		markSpec(agreeColumn, tally.Agree, func(n tally.NameResult) int { return n.Agree }),
	}
	if !r.Method.Secret() || !usesOneBoxPerName(w, r.Rule) {
		columns = append(columns,
			markSpec(againstColumn, tally.Disagree, func(n tally.NameResult) int { return n.Disagree }))
		if !r.Rule.Strike || slices.ContainsFunc(results, func(n tally.NameResult) bool { return n.None > 0 }) {
			columns = append(columns,
				numberSpec(abstentionLabel(r.Method), func(n tally.NameResult) int { return n.None }))
		}
	}
	if slices.ContainsFunc(results, func(n tally.NameResult) bool { return n.Uncounted > 0 }) {
		columns = append(columns,
			numberSpec(lang.Text{"Không đếm", "Not counted"}, func(n tally.NameResult) int { return n.Uncounted }))
	}
	if slices.ContainsFunc(results, func(n tally.NameResult) bool { return n.Recused > 0 }) {
		columns = append(columns, numberSpec(recusedColumn, func(n tally.NameResult) int { return n.Recused }))
	}
	if !haveSameThreshold(results) {
		columns = append(columns,
			numberSpec(lang.Text{"Tính trên", "Out of"}, func(n tally.NameResult) int { return n.Base }),
			numberSpec(lang.Text{"Số cần", "Needed"}, func(n tally.NameResult) int { return n.Needed }))
	}
	return append(columns,
		resultColumnSpec{
			Column{Title: w.localise(shareColumn), Width: 4, Align: Center},
			func(n tally.NameResult) string { return formatPercent(w.Lang(), n) },
		},
		resultColumnSpec{
			Column{Title: w.localise(resultColumn), Width: 6, Align: Center},
			func(n tally.NameResult) string { return w.candidateResultLabel(r, n) },
		},
	)
}

// abstentionLabel returns the label for those who voted neither for nor against. A
// secret ballot says "no mark", because a blank does not show that the voter
// meant to abstain.
func abstentionLabel(m meeting.Method) lang.Text {
	if m.Secret() {
		return noMarkColumn
	}
	return answerLabels[tally.None]
}

// candidateResultLabel returns the result of the candidate n for the table. If
// n had enough votes but did not win, it says why.
func (w *writer) candidateResultLabel(r *meeting.Round, n tally.NameResult) string {
	switch {
	case r.IsNobody(n.Name):
		return "–"
	case w.meetingType.isCongress && w.isElection(r) && n.Elected:
		return "Trúng cử"
	case w.meetingType.isCongress && w.isElection(r) && !slices.Contains(r.Verdict.Tied, n.Name):
		return "Không trúng cử"
	case !n.Passes:
		return w.localise(lang.Text{"Không đạt", "Too few votes"})
	case n.Elected:
		return w.localise(lang.Text{"Đạt", upperFirst(w.verbForWinningVote(r)[lang.English])})
	case !slices.Contains(r.Verdict.Tied, n.Name):
		return w.localise(lang.Text{"Đạt, ngoài số lượng", "Not " + w.verbForWinningVote(r)[lang.English]})
	case r.Settlement == nil || len(r.Settlement.Names) == 0:
		return upperFirst(w.localise(tiedAdjective(r.Method)))
	case slices.Contains(r.Settlement.Names, n.Name):
		return upperFirst(w.localise(lang.Same("%s, %s"), w.verbForWinningVote(r), tieBreakLabels[r.Settlement.Way]))
	}
	return w.localise(lang.Text{"Không %s", "Not %s"}, w.verbForWinningVote(r))
}

// votesBySubtractionSentence returns a sentence stating that the votes with the
// given mark were not counted, but calculated by subtracting the others from
// the total. It returns "" unless mark is Agree or Disagree.
func (s style) votesBySubtractionSentence(mark tally.Mark) string {
	label := agreeColumn
	switch mark {
	case tally.Agree:
	case tally.Disagree:
		label = againstColumn
	default:
		return ""
	}
	return s.localise(lang.Text{
		"Số %s là số còn lại, không đếm riêng.", "The votes %s were not counted but taken as the remainder.",
	}, lowerFirst(s.localise(label)))
}

// writeDeclaredResult writes the winners of r by descending votes, and which
// seats remain open and why.
func (w *writer) writeDeclaredResult(r *meeting.Round) {
	if r.State == meeting.Void {
		w.writeParagraph(w.voidedVoteSentence(r))
		return
	}
	w.writeLabelled(w.localise(declaredResultLabel, w.formatTime(r.Ended)),
		w.declaredWinnersSentence(r)+w.unfilledSeatsSentence(r))
}

// declaredWinnersSentence names the winners of r with their votes, or says that
// there are none.
func (w *writer) declaredWinnersSentence(r *meeting.Round) string {
	key, winners := "votes.concluded-order", len(r.Verdict.Elected)
	switch {
	case winners == 0:
		return upperFirst(w.noWinnerSentence(r))
	case r.Method == meeting.Consensus:
		return w.winnersByConsentSentence(r)
	case w.congressWinnersSentence(r) != "":
		return w.congressWinnersSentence(r)
	case winners == 1:
		key = "votes.concluded"
	case !r.Method.Secret():
		key = "votes.concluded-order-open"
	}
	return w.phrase(key, "kết quả", w.electedOrProposedPhrase(r, r.Verdict.Elected), "tên",
		w.joinNames(w.winnersWithVotes(r)))
}

// declaredResultLabel labels the result of a count, with the time of its
// declaration.
var declaredResultLabel = lang.Text{"Kết luận (công bố lúc %s)", "Result (declared at %s)"}

// winnersWithVotes returns the name of each winner of r, with the votes in
// brackets.
func (w *writer) winnersWithVotes(r *meeting.Round) []string {
	v := r.Verdict
	var out []string
	for _, elected := range v.Elected {
		for _, n := range v.Names {
			if n.Name == elected {
				votes := w.formatCount(n.Agree)
				// The rules of these meetings seldom take a share of those
				// present, so show the total that the percentage refers to.
				if n.Percent != "" && (w.meetingType.isCouncil || w.meetingType.isCongress) {
					votes += "/" + w.formatCount(n.Base)
				}
				s := w.localise(lang.Same("%s %s"), votes, nounAfterVoteCount(r.Method))
				if n.Percent != "" {
					s += ", " + formatPercent(w.Lang(), n)
				}
				out = append(out, n.Name+" ("+s+")")
			}
		}
	}
	return out
}

// unfilledSeatsSentence returns a sentence stating how many seats r left open, and
// whether a tie or too few votes caused it. The result starts with a space, or
// is empty if all seats were filled.
func (w *writer) unfilledSeatsSentence(r *meeting.Round) string {
	v := r.Verdict
	switch unfilled := r.Vacant(); {
	case v.Status == tally.Tied:
		return w.tieSentence(r, v.Tied)
	case r.Rejects(v):
		return w.localise(lang.Text{
			" Còn %s chưa có người, vì không còn ai nhiều phiếu hơn dòng “%s”.",
			" This left %s unfilled, as no remaining candidate had more votes than “%s”.",
		}, w.formatSeats(r, unfilled), r.Nobody.Name())
	case unfilled > 0 && (r.Method == meeting.Consensus || v.Status == tally.Decided): // no other candidates
		return " " + w.phrase("votes.seats-left", "số chỗ", w.formatSeats(r, unfilled))
	case v.Status == tally.Short && len(tiedBelowThreshold(v)) > 0:
		return w.tieSentence(r, tiedBelowThreshold(v)) + w.chooseByLanguage(" Số đồng ý này chưa đủ theo thể lệ.", "")
	case v.Status == tally.Short:
		return " " + w.phrase("votes.seats-short",
			"số chỗ", w.formatSeats(r, unfilled), "loại", w.candidateNounForVote(r))
	}
	return ""
}

// tieSentence returns a sentence stating that the named candidates tied for the
// open seats. The result starts with a space.
func (w *writer) tieSentence(r *meeting.Round, names []string) string {
	votes := 0
	for _, n := range r.Verdict.Names {
		if n.Name == names[0] {
			votes = n.Agree
		}
	}
	return " " + w.phrase("votes.tied",
		"số", w.formatCount(len(names)), "loại", w.candidateNounForVote(r), "bằng phiếu", tiedAdjective(r.Method),
		"số phiếu", w.localise(lang.Same("%s %s"), w.formatCount(votes), nounAfterVoteCount(r.Method)),
		"số chỗ", w.formatSeats(r, r.Vacant()), "tên", w.joinNames(names))
}

// tiedBelowThreshold returns the candidates who tied without getting enough
// votes to win. They are the unelected candidates with the most votes, if they
// outnumber the open seats. It returns nil if there is no such tie.
func tiedBelowThreshold(v tally.Verdict) []string {
	topVotes := 1
	var names []string
	for _, n := range v.Names {
		switch {
		case n.Elected || n.Agree < topVotes:
		case n.Agree > topVotes:
			topVotes, names = n.Agree, []string{n.Name}
		default:
			names = append(names, n.Name)
		}
	}
	if len(names) <= v.Open {
		return nil
	}
	return names
}

// Tie reports whether the result v left seats unfilled because candidates had
// equal votes.
func Tie(v tally.Verdict) bool {
	if v.Status == tally.Short {
		return len(tiedBelowThreshold(v)) > 0
	}
	return v.Status == tally.Tied
}

// writeTieSettlement writes how the seats that the vote r did not fill were
// dealt with, for example by drawing lots. It writes nothing unless they were
// settled without a further round.
func (w *writer) writeTieSettlement(r *meeting.Round) {
	s := r.Settlement
	if s == nil {
		return
	}
	label := w.phrase("votes.settling", "giờ", w.formatTime(s.At))
	if r.Verdict.Status == tally.Tied {
		label = w.phrase("votes.settling-tie", "bằng phiếu", tiedAdjective(r.Method), "giờ", w.formatTime(s.At))
	}
	w.writeLabelled(label, w.tieSettlementSentence(r, *s))
}

// tieSettlementSentence describes how the seats that the vote r did not fill
// were dealt with: the method, the winners, the reason, and the witnesses if
// lots were drawn.
func (w *writer) tieSettlementSentence(r *meeting.Round, s meeting.Settlement) string {
	purpose := w.votePurpose(r)
	if w.isElection(r) {
		purpose = w.officeOrAwardName(r)
	}
	seats, chosen := w.formatSeats(r, r.Vacant()), w.electedOrProposedPhrase(r, s.Names)
	reason := reasonClause(s.Reason)
	noun, tied, names := w.candidateNounForVote(r), w.localise(tiedAdjective(r.Method)), w.joinNames(s.Names)
	text := ""
	switch s.Way {
	case meeting.Council:
		text = w.phrase("votes.settled-council",
			"số chỗ", seats, "mục đích", purpose, "loại", noun, "bằng phiếu", tied, "tên", w.joinNames(r.Verdict.Tied),
			"lý do", reason)
	case meeting.HigherScore:
		text = w.phrase("votes.settled-score",
			"kết quả", chosen, "loại", noun, "bằng phiếu", tied, "tên", names, "lý do", reason)
	case meeting.Lot:
		text = w.phrase("votes.settled-lot",
			"kết quả", chosen, "loại", noun, "bằng phiếu", tied, "tên", names,
			"người chứng kiến", asClause(s.Witnesses), "lý do", reason)
	case meeting.ChairWay:
		text = w.phrase("votes.settled-chair",
			"kết quả", chosen, "loại", noun, "bằng phiếu", tied, "tên", names, "lý do", reason)
	case meeting.HeadsWay:
		head, deputy := w.m.Info.Head, w.m.Info.Deputy
		text = w.phrase("votes.settled-heads",
			"kết quả", chosen, "trưởng", head, "phó", deputy, "loại", noun, "bằng phiếu", tied, "tên", names,
			"lý do", reason)
	case meeting.ChairVote:
		text = w.phrase("votes.settled-vote",
			"kết quả", chosen, "loại", noun, "bằng phiếu", tied, "tên", names, "lý do", reason)
	default:
		text = w.phrase("votes.settled-open", "số chỗ", seats, "mục đích", purpose, "lý do", reason)
	}
	return upperFirst(text)
}

// tieBreakLabels names each way in which a tied candidate can win a seat.
var tieBreakLabels = map[meeting.Way]lang.Text{
	meeting.HigherScore: {"lấy điểm cao hơn", "higher score"},
	meeting.Lot:         {"bốc thăm", "drawn by lot"},
	meeting.ChairWay:    {"theo kết luận của chủ tọa", "decided by the Chair"},
	meeting.HeadsWay:    {"người đứng đầu và cấp phó quyết định", "decided by the officers"},
	meeting.ChairVote:   {"theo phiếu của chủ tọa", "by the Chair's vote"},
}

// ballotPaperCounts returns the sentences with the numbers of ballot papers
// issued, returned, valid and invalid in r. It returns "" if the vote is not
// secret.
func (w *writer) ballotPaperCounts(r *meeting.Round) string {
	if !r.Method.Secret() {
		return ""
	}
	v := r.Verdict
	valid, invalid := w.formatCount(v.Valid), w.formatCount(v.Invalid)
	if v.Blank > 0 {
		valid = w.phrase("votes.papers-blank", "số", valid, "số trắng", w.formatCount(v.Blank))
	}
	if reasons := w.describeInvalidPapers(v.InvalidReasons); reasons != "" {
		invalid = w.phrase("votes.papers-why", "số", invalid, "lý do", reasons)
	}
	if w.hasDescribedCombinedPaper(r) {
		return w.localise(partPaperCountsFormat, valid, invalid)
	}
	allValid := v.Invalid+v.Blank == 0 && v.Issued != nil && *v.Issued == v.Returned
	if w.concise && allValid && !w.hasCustomPhrase("votes.papers") {
		return w.localise(lang.Text{
			"Số phiếu phát ra và thu về: %s, đều hợp lệ.", "All %s paper(s) issued were returned and valid.",
		}, valid)
	}
	if v.Issued == nil {
		return w.phrase("votes.papers-returned",
			"thu về", w.formatCount(v.Returned), "hợp lệ", valid, "không hợp lệ", invalid)
	}
	text := w.phrase("votes.papers",
		"phát ra", w.formatCount(*v.Issued), "thu về", w.formatCount(v.Returned), "hợp lệ", valid,
		"không hợp lệ", invalid)
	// Nobody knows whose ballot papers are missing, so only say who had left.
	if *v.Issued > v.Returned && len(r.Left) > 0 {
		left := make([]string, len(r.Left))
		for i, id := range r.Left {
			left[i] = w.memberNameByID(id)
		}
		format := lang.Text{
			"Theo điểm danh, ra về trước khi có kết quả: %s.", "Recorded as leaving before the result: %s.",
		}
		text += " " + w.localise(format, w.joinNames(left))
	}
	return text
}

// writeDiscrepancies writes which figures of r do not add up, if any, and why
// the result was declared anyway.
func (w *writer) writeDiscrepancies(r *meeting.Round) {
	v := r.Verdict
	if v.Balanced {
		return
	}
	var problems []string
	for _, p := range v.Problems {
		problems = append(problems, w.describeDiscrepancy(p, !r.Method.Secret()))
	}
	w.writePhrase("votes.unbalanced", "sai lệch", joinSemicolons(problems), "lý do", asClause(r.Reason))
}

// describeInvalidReason translates a reason why a ballot paper is invalid. A
// reason that the tellers typed is returned unchanged.
func (s style) describeInvalidReason(reason string) string {
	switch reason {
	case tally.ReasonBoth:
		return s.localise(lang.Text{"đánh dấu cả hai ô của một tên", "both boxes of a name marked"})
	case tally.ReasonOverMarked:
		return s.localise(lang.Text{"đánh dấu quá số lượng", "too many names marked"})
	case tally.ReasonBlank:
		return s.localise(lang.Text{"không đánh dấu", "blank"})
	case tally.ReasonOverLeft:
		return s.localise(lang.Text{"để lại quá số lượng", "too many names left"})
	case tally.ReasonAllStruck:
		return s.localise(lang.Text{"gạch hết các tên", "all names struck out"})
	}
	return reason
}

// describeInvalidPapers lists the reasons for invalid ballot papers, each with
// its count. In English and in concise minutes, a single reason has no count.
func (w *writer) describeInvalidPapers(reasons map[string]int) string {
	var parts []string
	for _, r := range slices.Sorted(maps.Keys(reasons)) {
		if len(reasons) == 1 && (!w.isVietnamese() || w.concise) {
			return asClause(w.describeInvalidReason(r))
		}
		parts = append(parts, asClause(w.describeInvalidReason(r))+": "+w.formatCount(reasons[r]))
	}
	return joinSemicolons(parts)
}

// discrepancyNouns holds the display name of each figure that can disagree with
// another in a count, such as the ballot papers issued and returned.
var discrepancyNouns = map[string]lang.Text{
	string(tally.Members):  {"số đơn vị thành viên", "members"},
	string(tally.Present):  {"số đơn vị có mặt", "members present"},
	string(tally.Voters):   {"số đơn vị tham gia bỏ phiếu", "members voting"},
	string(tally.Issued):   {"số phiếu phát ra", "papers issued"},
	string(tally.Returned): {"số phiếu thu về", "papers returned"},
}

// describeDiscrepancy puts an inconsistency in a vote count into words. For
// example, "returned>issued" from a tally.Verdict becomes "more papers returned
// than papers issued". For a vote that is not secret, it refers to votes
// counted instead of papers returned. An unknown code is returned unchanged.
func (s style) describeDiscrepancy(problem string, open bool) string {
	more, than, _ := strings.Cut(problem, ">")
	a, b := discrepancyNouns[more], discrepancyNouns[than]
	if open && more == string(tally.Returned) {
		a = lang.Text{"số ý kiến ghi nhận", "votes counted"}
		if than == string(tally.Voters) {
			b = lang.Text{"số đơn vị tham gia biểu quyết", "members voting"}
		}
	}
	if a != (lang.Text{}) && b != (lang.Text{}) {
		return s.localise(lang.Text{"%s nhiều hơn %s", "more %s than %s"}, a, b)
	}
	if serial, ok := strings.CutPrefix(problem, "paper "); ok {
		if serial, ok = strings.CutSuffix(serial, " twice"); ok {
			return s.localise(lang.Text{"phiếu số %s được nhập hai lần", "paper %s entered twice"}, serial)
		}
	}
	return problem
}

// Labels for a member's answer in a roll call. Narrow columns use signs instead
// of words, and the bool keys say whether a sign is wanted.
var (
	answerLabels = map[tally.Mark]lang.Text{
		tally.Agree: agreeColumn, tally.Disagree: againstColumn, tally.None: {"Không ý kiến", "Abstained"},
	}
	answerSigns = map[tally.Mark]lang.Text{
		tally.Agree: {"Đ", "F"}, tally.Disagree: {"K", "A"}, tally.None: lang.Same("–"),
	}
	noAnswerLabels = map[bool]lang.Text{false: {"Không trả lời", "No answer"}, true: lang.Same("0")}
	absentLabels   = map[bool]lang.Text{false: {"Vắng", "Absent"}, true: {"V", "X"}}
)

// writeRollCallTable writes each member's answers, in the order of the member
// list, if r was decided by roll call.
func (w *writer) writeRollCallTable(r *meeting.Round) {
	if r.Method != meeting.RollCallVote {
		return
	}
	names, labels, recused, useSigns := w.candidateNames(r), answerLabels, recusedColumn, false
	motion := ""
	if r.Title == "" { // a motion has no heading, so name it here
		motion = upperFirst(asClause(r.Subject))
		w.writeParagraph(
			w.localise(lang.Text{"Ý kiến của từng đơn vị về “%s” khi được gọi tên:", "The members answered on “%s”:"},
				motion))
	} else {
		w.writeParagraph(w.localise(lang.Text{"Ý kiến của từng đơn vị khi được gọi tên:", "The members answered:"}))
	}
	if len(names) > maxNamedColumns {
		labels, recused, useSigns = answerSigns, lang.Text{"KBQ", "R"}, true
		w.writeItalic(w.localise(lang.Text{
			"Ký hiệu: Đ là đồng ý; K là không đồng ý; – là không ý kiến; 0 là không trả lời, tính là không ý kiến; V là vắng khi gọi, không tính; KBQ là không biểu quyết về chính đơn vị mình.",
			"F: for; A: against; –: abstained; 0: no answer, counted as abstaining; X: absent when called, not counted; " +
				"R: no vote on own candidacy.",
		}))
	}
	s := markGrid{name: motion, names: names, leadColumns: []Column{
		{Title: w.localise(numberColumn), Width: 4, Align: Center}, {Title: w.localise(memberColumn), Width: 9},
	}}
	for i, id := range r.Electorate {
		row := markRow{lead: []string{strconv.Itoa(i + 1), w.memberNameByID(id)}, note: w.rollCallRemark(r, id)}
		marks := make(tally.Marks, len(r.Candidates))
		if v := r.Vote(id); v != nil {
			marks = v.Marks
		}
		for j, c := range r.Candidates {
			switch {
			case r.Recused(id, c):
				row.marks = append(row.marks, w.localise(recused))
			case r.Missed(id, j):
				row.marks = append(row.marks, w.localise(absentLabels[useSigns]))
			case !r.Answered(id, j):
				row.marks = append(row.marks, w.localise(noAnswerLabels[useSigns]))
			default:
				row.marks = append(row.marks, w.localise(labels[marks[j]]))
			}
		}
		s.rows = append(s.rows, row)
	}
	w.writeVoteMarkTables(s)
}

func (w *writer) memberNameByID(id meeting.ID) string {
	if u := w.m.Unit(id); u != nil {
		return u.Name
	}
	return string(id)
}

// rollCallRemark returns the remark on a member who missed part of the roll
// call r, gave no answer, or changed an answer before the result. It returns ""
// for other members.
func (s style) rollCallRemark(r *meeting.Round, member meeting.ID) string {
	missed, silent := false, false
	for i, c := range r.Candidates {
		missed = missed || r.Missed(member, i)
		if !r.Answered(member, i) && !r.Missed(member, i) && !r.Recused(member, c) {
			silent = true
		}
	}
	switch {
	case missed:
		return s.localise(lang.Text{"Chỉ có mặt khi gọi một số tên", "Present for some of the names only"})
	case silent:
		return s.localise(lang.Text{"Không trả lời thì tính là không ý kiến", "No answer counts as abstaining"})
	}
	if v := r.Vote(member); v != nil && v.Changes > 0 {
		return s.localise(lang.Text{
			"Đổi ý kiến %s lần; ghi ý kiến cuối cùng", "%s change(s) of answer; the last one counts",
		}, s.formatCount(v.Changes))
	}
	return ""
}
