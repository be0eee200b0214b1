package votes

import (
	"slices"
	"strings"

	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/meeting/paper/document"
	"thuky/meeting/paper/prose"
	"thuky/meeting/tally"
)

// This file reports several motions that shared one ballot paper. One table has
// the vote counts of them all, and each motion then needs only its outcome.

// DecidedMotionsOnSamePaper returns the motions on r's ballot paper that have a
// result. A motion is included even if its result is void.
func DecidedMotionsOnSamePaper(m *meeting.Meeting, r *meeting.Round) []*meeting.Round {
	return slices.DeleteFunc(m.OnSheet(r), func(x *meeting.Round) bool { return len(x.Verdict.Names) == 0 })
}

// writeCombinedBallotMotionOutcome writes the outcome of the motion r, which
// shared a ballot paper with other motions. The table of all their vote counts
// comes first, unless the document already has it.
func (w *Writer) writeCombinedBallotMotionOutcome(r *meeting.Round) {
	w.writeCombinedBallotResultsTable(r)
	w.writeResult(r, w.motionDecisionText(r), w.terms.MoverSentence(r),
		w.explainMotionResultOnCombinedPaper(r), w.attendingSharesSentence(r))
	w.writeVoteCountDiscrepancies(r)
}

// explainMotionResultOnCombinedPaper returns a remark on the result of r, one
// of several motions on the same ballot paper. If the chair's casting vote
// decided r, the remark says so. If the number of votes needed to pass r
// differs from the number for the paper's first motion, the remark gives r's
// number. Otherwise the result is "", because the table of votes is enough.
func (w *Writer) explainMotionResultOnCombinedPaper(r *meeting.Round) string {
	if isDecidedByCastingVote(r) {
		return w.localise(castingVoteDecided)
	}
	needed, first := w.terms.NeededSentence(r, r.Verdict.Names[0]), DecidedMotionsOnSamePaper(w.M, r)[0]
	if needed != w.terms.NeededSentence(first, first.Verdict.Names[0]) {
		return needed
	}
	return ""
}

// writeCombinedBallotResultsTable writes a table of the vote counts of all motions
// that share a ballot paper with r. A paragraph before it says how many papers
// were issued and returned. It writes nothing if the document already has the
// table, or if no motion has a result.
func (w *Writer) writeCombinedBallotResultsTable(r *meeting.Round) {
	questions := DecidedMotionsOnSamePaper(w.M, r)
	if len(questions) == 0 || w.hasDescribedCombinedPaper(r) {
		return
	}
	first := questions[0]
	opening := w.StyleForDecisions().Localise(lang.Text{
		"Hội nghị biểu quyết %s nội dung trên một phiếu; mỗi nội dung được kiểm riêng.",
		"One ballot paper was used for %s motions, each counted separately.",
	}, w.FormatCount(len(w.M.OnSheet(r))))
	w.WriteParagraphf("%s %s %s %s %s", opening, w.attendanceAtVoteSentences(first),
		w.describePapersIssuedAndReturned(first),
		w.terms.NeededSentence(first, first.Verdict.Names[0]), w.votingRuleCitationSentence(first))
	t := document.Table{Columns: []document.Column{w.Column(lang.Text{"Nội dung", "Motion"}, 20)}}
	for _, title := range []lang.Text{
		{"Hợp lệ", "Valid"},
		{"Không hợp lệ", "Invalid"},
		{"Tán thành", "For"},
		{"Không tán thành", "Against"},
		{"Không ý kiến", "Abstained"},
	} {
		t.Columns = append(t.Columns, document.Column{Title: w.localise(title), Width: 12, Align: document.Right})
	}
	t.Columns = append(t.Columns, w.CentredColumn(prose.ResultColumn, 13))
	for _, question := range questions {
		t.Rows = append(t.Rows, w.motionTableRows(question)...)
	}
	w.WriteBlocks(t)
	w.describedSheets = append(w.describedSheets, r.Sheet)
}

// motionTableRows returns the vote counts of the motion r as rows for a table
// of results. There is usually one row. There are two if a conflict of interest
// caused r to be counted twice. The first row then includes the votes of the
// members with the conflict, and the second excludes them.
func (w *Writer) motionTableRows(r *meeting.Round) [][]string {
	v, subject := r.Verdict, prose.UpperFirst(prose.AsClause(strings.Join(strings.Fields(r.Subject), " ")))
	invalid := v.Invalid
	if v.Votes != nil {
		invalid = int(v.Votes.Invalid)
	}
	all, countedTwice := r.ResultIfConflictedVotesCounted(v)
	if !countedTwice {
		return [][]string{w.motionTableRow(r, subject, v.Names[0], invalid)}
	}
	theirs := r.InterestedVotes
	if len(r.Interested) > 0 { // their ballot papers were not among those counted
		invalid += int(theirs.Invalid)
	}
	with := w.localise(lang.Text{"%s (nếu tính mọi phiếu)", "%s (if all votes counted)"}, subject)
	without := w.localise(lang.Text{
		"%s (trừ %s phiếu có lợi ích liên quan)", "%s (without %s vote(s) of those with an interest)",
	}, subject, w.terms.VoteCountFormatter(r)(int(theirs.Held)))
	return [][]string{
		w.motionTableRow(r, with, all, invalid),
		w.motionTableRow(r, without, v.Names[0], max(0, invalid-int(theirs.Invalid))),
	}
}

// motionTableRow returns the row for the motion r in a table of results. The
// row starts with label and ends with the outcome. Between them are five vote
// counts: valid, invalid, for, against and abstaining. n supplies every count
// except invalid.
func (w *Writer) motionTableRow(r *meeting.Round, label string, n tally.NameResult, invalid int) []string {
	result := prose.UpperFirst(w.localise(outcomeWord(n.Passes)))
	if r.State == meeting.Void {
		result = w.localise(lang.Text{"Đã hủy kết quả", "Void"})
	}
	if n.Percent != "" {
		result += " (" + n.ShareUnder(r.Rule).Format(w.Lang()) + ")"
	}
	row := []string{label}
	for _, votes := range []int{n.Agree + n.Disagree + n.None, invalid, n.Agree, n.Disagree, n.None} {
		row = append(row, r.FormatVotes(w.Lang(), votes))
	}
	return append(row, result)
}
