package paper

import (
	"slices"
	"strings"

	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/meeting/tally"
)

// This file reports several motions that shared one ballot paper. One table has the
// figures of them all, and each motion then needs only its outcome.

// decidedQuestions returns the motions that share a ballot paper with r and have
// a result, even a void one. The code calls such motions questions.
func decidedQuestions(m *meeting.Meeting, r *meeting.Round) []*meeting.Round {
	return slices.DeleteFunc(m.OnSheet(r), func(x *meeting.Round) bool { return len(x.Verdict.Names) == 0 })
}

// writeQuestion writes the outcome of r, a declared motion that shared its ballot
// paper. The first such motion in a document also writes the table.
func (w *writer) writeQuestion(r *meeting.Round) {
	w.writeQuestionsTable(r)
	w.writeParagraphf("%s %s %s", w.motionDecisionText(r), w.moverSentence(r), w.explainQuestion(r))
	w.writeDiscrepancies(r)
	if w.isVietnamese() {
		w.writeActionsOfUnlistedVote(r)
	} else {
		w.writeActionsAssignedByVote(r)
	}
}

// explainQuestion returns the sentences that explain the result of the motion r, if
// the table does not: a casting vote, or a majority that differs from the first motion's.
func (w *writer) explainQuestion(r *meeting.Round) string {
	if r.Cast != nil && r.Casting() {
		return w.localise(castingVoteDecided)
	}
	if needed := w.neededForQuestion(r); needed != w.neededForQuestion(decidedQuestions(w.m, r)[0]) {
		return needed
	}
	return ""
}

func (w *writer) neededForQuestion(r *meeting.Round) string {
	return Needed(w, r.Method, r.Rule, r.Verdict.Names[0], w.votesFormat(r))
}

// writeQuestionsTable writes the ballot papers and the results of all the motions that
// share a ballot paper with r. It does so once per document, and only if one of them
// has a result.
func (w *writer) writeQuestionsTable(r *meeting.Round) {
	questions := decidedQuestions(w.m, r)
	if len(questions) == 0 || w.hasDescribedCombinedPaper(r) {
		return
	}
	first := questions[0]
	opening := w.styleForDecisions().localise(lang.Text{
		"Hội nghị biểu quyết %s nội dung trên một phiếu; mỗi nội dung được kiểm riêng.",
		"One ballot paper was used for %s motions, each counted separately.",
	}, w.formatCount(len(w.m.OnSheet(r))))
	w.writeParagraphf("%s %s %s %s %s", opening, w.attendanceAtVoteSentences(first), w.combinedPaperCounts(first),
		w.neededForQuestion(first), w.motionSourceSentence(first))
	t := Table{Columns: []Column{{Title: w.localise(lang.Text{"Nội dung", "Motion"}), Width: 20}}}
	for _, title := range []lang.Text{
		{"Hợp lệ", "Valid"},
		{"Không hợp lệ", "Invalid"},
		{"Tán thành", "For"},
		{"Không tán thành", "Against"},
		{"Không ý kiến", "Abstained"},
	} {
		t.Columns = append(t.Columns, Column{Title: w.localise(title), Width: 12, Align: Right})
	}
	t.Columns = append(t.Columns, Column{Title: w.localise(resultColumn), Width: 13, Align: Center})
	for _, question := range questions {
		t.Rows = append(t.Rows, w.questionRows(question)...)
	}
	w.writeBlocks(t)
	w.describedSheets = append(w.describedSheets, r.Sheet)
}

// questionRows returns the table row for the motion r. If r was also counted with the
// votes of interested members, a row for that count comes first.
func (w *writer) questionRows(r *meeting.Round) [][]string {
	v, subject := r.Verdict, upperFirst(asClause(strings.Join(strings.Fields(r.Subject), " ")))
	invalid := v.Invalid
	if v.Votes != nil {
		invalid = int(v.Votes.Invalid)
	}
	all, countedTwice := r.ResultWithInterestedVotes(v)
	if !countedTwice {
		return [][]string{w.questionRow(r, subject, v.Names[0], invalid)}
	}
	theirs := r.InterestedVotes
	if len(r.Interested) > 0 { // their ballot papers were not among those counted
		invalid += int(theirs.Invalid)
	}
	with := w.localise(lang.Text{"%s (nếu tính mọi phiếu)", "%s (if all votes counted)"}, subject)
	without := w.localise(lang.Text{
		"%s (trừ %s phiếu có lợi ích liên quan)", "%s (without %s vote(s) of those with an interest)",
	}, subject, w.votesFormat(r)(int(theirs.Held)))
	return [][]string{
		w.questionRow(r, with, all, invalid),
		w.questionRow(r, without, v.Names[0], max(0, invalid-int(theirs.Invalid))),
	}
}

// questionRow returns the table row for n, a count of the motion r.
func (w *writer) questionRow(r *meeting.Round, label string, n tally.NameResult, invalid int) []string {
	outcome := lang.Text{"Không thông qua", "Lost"}
	switch {
	case r.State == meeting.Void:
		outcome = lang.Text{"Đã hủy kết quả", "Void"}
	case n.Passes:
		outcome = lang.Text{"Thông qua", "Carried"}
	}
	result := w.localise(outcome)
	if n.Percent != "" {
		result += " (" + formatPercent(w.Lang(), n) + ")"
	}
	row := []string{label}
	for _, votes := range []int{n.Agree + n.Disagree + n.None, invalid, n.Agree, n.Disagree, n.None} {
		row = append(row, r.FormatVotes(w.Lang(), votes))
	}
	return append(row, result)
}

// writeQuestionsInTellersReport writes the count of the ballot paper that the motion r
// shared with others.
func (w *writer) writeQuestionsInTellersReport(r *meeting.Round) {
	w.writeQuestionsTable(r)
	for _, question := range decidedQuestions(w.m, r) {
		w.writeParagraphf("%s %s", w.motionDecisionText(question), w.explainQuestion(question))
		w.writeDiscrepancies(question)
		w.writeCorrectionsAndRecount(question)
		if question.State == meeting.Void {
			w.writeParagraph(w.voidedVoteSentence(question))
		}
	}
}
