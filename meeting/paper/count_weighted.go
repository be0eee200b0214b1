package paper

import (
	"slices"
	"strconv"

	"thuky/meeting"
	"thuky/meeting/ballot"
	"thuky/meeting/lang"
	"thuky/meeting/tally"
)

// This file has the parts of the minutes, the tellers' report and the ballot log that
// account for the votes on weighted and cumulative ballot papers.

// votesOnPapersFormat formats the votes that were issued, returned, valid and invalid.
var votesOnPapersFormat = lang.Text{
	"Số phiếu biểu quyết tương ứng: phát ra %s; thu về %s; hợp lệ %s; không hợp lệ %s.",
	"Votes on them: issued %s, returned %s, valid %s, invalid %s.",
}

// votesOnPapersSentences states how many votes the issued, returned, valid and
// invalid ballot papers of the vote r carry. The result starts with a space, or
// is empty if each paper is one vote.
func (w *writer) votesOnPapersSentences(r *meeting.Round) string {
	v, format := r.Verdict.Votes, func(n meeting.Votes) string { return r.FormatVotes(w.Lang(), int(n)) }
	text := ""
	switch {
	case v == nil || v.Issued == nil:
	case w.hasDescribedCombinedPaper(r):
		text = " " + w.localise(lang.Text{
			"Số phiếu biểu quyết tương ứng: hợp lệ %s; không hợp lệ %s.", "Votes on them: valid %s, invalid %s.",
		}, format(v.Valid), format(v.Invalid))
	default:
		text = " " + w.localise(votesOnPapersFormat,
			format(*v.Issued), format(v.Returned), format(v.Valid), format(v.Invalid))
	}
	return text + w.availableAndGivenVotesSentence(r)
}

// availableAndGivenVotesSentence returns a sentence with the votes that the valid
// ballot papers of r could give, and the votes that they gave. The result starts
// with a space, or is empty unless voting was cumulative.
func (w *writer) availableAndGivenVotesSentence(r *meeting.Round) string {
	if r.Rule.Paper != tally.Cumulative {
		return ""
	}
	given, unused, format := 0, int(r.Verdict.Unused), w.voteCountFormatter(r)
	for _, n := range r.Verdict.Names {
		given += n.Agree
	}
	return " " + w.localise(lang.Text{
		"Bầu dồn phiếu cho %s vị trí: các phiếu hợp lệ có %s phiếu bầu, đã bầu %s, không dùng %s.",
		"Voting was cumulative for %s seat(s): the valid papers could give %s vote(s), gave %s and left %s unused.",
	}, w.formatCount(r.Rule.Quota), format(given+unused), format(given), format(unused))
}

// describeCombinedPaperCounts returns the numbers of ballot papers that were issued and returned
// in r, with their votes under a weighted rule. It returns "" until r has a result.
func (w *writer) describeCombinedPaperCounts(r *meeting.Round) string {
	v := r.Verdict
	if v.Issued == nil {
		return ""
	}
	issued, returned := w.formatCount(*v.Issued), w.formatCount(v.Returned)
	if v.Votes != nil && v.Votes.Issued != nil {
		withVotes, format := lang.Text{"%s (%s phiếu biểu quyết)", "%s (%s vote(s))"}, w.voteCountFormatter(r)
		issued = w.localise(withVotes, issued, format(int(*v.Votes.Issued)))
		returned = w.localise(withVotes, returned, format(int(v.Votes.Returned)))
	}
	return w.localise(combinedPaperCountsFormat, issued, returned)
}

// ballotLogCells returns the cells for the ballot paper p in the ballot log of r: an
// abbreviation for each mark, or the votes given to each candidate.
func (w *writer) ballotLogCells(r *meeting.Round, p meeting.Paper) []string {
	choices, cells := r.Choices(), make([]string, len(p.Marks))
	for i, mark := range p.Marks {
		cells[i] = w.localise(ballot.FindChoice(choices, mark).Abbreviation)
	}
	for i, amount := range p.Amounts {
		if amount > 0 {
			cells[i] = r.FormatVotes(w.Lang(), int(amount))
		}
	}
	return cells
}

// describePaperVotes formats the votes that a ballot paper of r carries, and the
// votes that it gives to each candidate. It omits the card number, which would
// identify the voter.
func (w *writer) describePaperVotes(r *meeting.Round, v meeting.PaperVotes) string {
	var parts []string
	if v.Votes > 0 {
		format := lang.Text{"%s phiếu biểu quyết", "%s vote(s)"}
		parts = append(parts, w.localise(format, r.FormatVotes(w.Lang(), int(v.Votes))))
	}
	for i, amount := range v.Amounts {
		if amount > 0 {
			parts = append(parts, "("+strconv.Itoa(i+1)+") "+r.FormatVotes(w.Lang(), int(amount)))
		}
	}
	return joinSemicolons(parts)
}

// describeVotesChange describes how the votes on a ballot paper of r changed from one
// reading to another. It returns "" if they did not.
func (w *writer) describeVotesChange(r *meeting.Round, from, to meeting.PaperVotes) string {
	if from.Equal(to) {
		return ""
	}
	before, after := w.describePaperVotes(r, from), w.describePaperVotes(r, to)
	if before == after {
		return w.localise(lang.Text{"sửa số thẻ", "the card number was corrected"})
	}
	return w.localise(lang.Text{"trước ghi “%s”, sửa thành “%s”", "from “%s” to “%s”"}, before, after)
}

// describeDisputedVotes formats the votes on a ballot paper of r in the first
// count, in the second, and as the tellers agreed. It returns "" unless the two
// counts had different votes for that paper.
func (w *writer) describeDisputedVotes(r *meeting.Round, a meeting.Agreement) string {
	inAllThree := a.First != nil && a.Second != nil && a.Final != nil
	if !inAllThree || a.First.Equal(a.Second.PaperVotes) {
		return ""
	}
	return w.localise(lang.Text{
		"lần thứ nhất “%s”, lần thứ hai “%s”, thống nhất là “%s”", "first count “%s”, second count “%s”, agreed “%s”",
	}, w.describePaperVotes(r, a.First.PaperVotes), w.describePaperVotes(r, a.Second.PaperVotes),
		w.describePaperVotes(r, a.Final.PaperVotes))
}

// joinClauses joins those of the clauses that are not empty, with semicolons.
func joinClauses(clauses ...string) string {
	return joinSemicolons(slices.DeleteFunc(clauses, func(clause string) bool { return clause == "" }))
}
