package votes

import (
	"strconv"

	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/meeting/paper/prose"
	"thuky/meeting/tally"
)

// This file has the parts of the minutes, the tellers' report and the ballot log that
// account for the votes on weighted and cumulative ballot papers.

// VotesOnPapersFormat formats the votes that were issued, returned, valid and invalid.
var VotesOnPapersFormat = lang.Text{
	"Số phiếu biểu quyết tương ứng: phát ra %s; thu về %s; hợp lệ %s; không hợp lệ %s.",
	"Votes on them: issued %s, returned %s, valid %s, invalid %s.",
}

// describeWeightedVoteTotals describes how many votes the ballot papers of the
// vote r were worth. An example is " Votes on them: issued 900, returned 800,
// valid 750, invalid 50." It omits this sentence if votes are not weighted, or
// if the number of votes issued is unknown.
//
// If voters could divide their votes among candidates, it adds how many votes
// were used. It returns "" if neither sentence applies.
func (w *Writer) describeWeightedVoteTotals(r *meeting.Round) string {
	v, format := r.Verdict.Votes, func(n meeting.Votes) string { return r.FormatVotes(w.Lang(), int(n)) }
	text := ""
	switch {
	case v == nil || v.Issued == nil:
	case w.hasDescribedCombinedPaper(r):
		text = " " + w.localise(lang.Text{
			"Số phiếu biểu quyết tương ứng: hợp lệ %s; không hợp lệ %s.", "Votes on them: valid %s, invalid %s.",
		}, format(v.Valid), format(v.Invalid))
	default:
		text = " " + w.localise(VotesOnPapersFormat,
			format(*v.Issued), format(v.Returned), format(v.Valid), format(v.Invalid))
	}
	return text + w.cumulativeVoteTotalsSentence(r)
}

// cumulativeVoteTotalsSentence returns a sentence on how many votes the valid
// ballot papers of r used and left unused. The sentence starts with a space.
//
// It returns "" unless r uses cumulative voting, in which each voter divides
// their votes among the candidates.
func (w *Writer) cumulativeVoteTotalsSentence(r *meeting.Round) string {
	if r.Rule.Paper != tally.Cumulative {
		return ""
	}
	given, unused, format := 0, int(r.Verdict.Unused), w.terms.VoteCountFormatter(r)
	for _, n := range r.Verdict.Names {
		given += n.Agree
	}
	return " " + w.localise(lang.Text{
		"Bầu dồn phiếu cho %s vị trí: các phiếu hợp lệ có %s phiếu bầu, đã bầu %s, không dùng %s.",
		"Voting was cumulative for %s seat(s): the valid papers could give %s vote(s), gave %s and left %s unused.",
	}, w.FormatCount(r.Rule.Quota), format(given+unused), format(given), format(unused))
}

// describePapersIssuedAndReturned returns text stating how many ballot papers
// were issued and returned in the vote r. If members have different numbers of
// votes, it adds how many votes those papers carry. It returns "" if the result
// of r does not say how many were issued.
func (w *Writer) describePapersIssuedAndReturned(r *meeting.Round) string {
	v := r.Verdict
	if v.Issued == nil {
		return ""
	}
	issued, returned := w.FormatCount(*v.Issued), w.FormatCount(v.Returned)
	if v.Votes != nil && v.Votes.Issued != nil {
		withVotes, format := lang.Text{"%s (%s phiếu biểu quyết)", "%s (%s vote(s))"}, w.terms.VoteCountFormatter(r)
		issued = w.localise(withVotes, issued, format(int(*v.Votes.Issued)))
		returned = w.localise(withVotes, returned, format(int(v.Votes.Returned)))
	}
	return w.localise(CombinedPaperCountsFormat, issued, returned)
}

// describeVotesOnBallotPaper lists how many votes one ballot paper of r is
// worth, and how many it gives to each candidate: "300 votes; (1) 200; (3)
// 100". It omits the number of the voting card, which would identify the voter.
func (w *Writer) describeVotesOnBallotPaper(r *meeting.Round, v meeting.PaperVotes) string {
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
	return prose.JoinSemicolons(parts)
}

// describeBallotVotesCorrection describes how the secretary corrected one
// ballot paper in the vote r. from and to hold the paper's voting card number
// and vote amounts, before and after the correction. It returns "" if they are
// equal.
func (w *Writer) describeBallotVotesCorrection(r *meeting.Round, from, to meeting.PaperVotes) string {
	if from.Equal(to) {
		return ""
	}
	before, after := w.describeVotesOnBallotPaper(r, from), w.describeVotesOnBallotPaper(r, to)
	if before == after {
		return w.localise(lang.Text{"sửa số thẻ", "the card number was corrected"})
	}
	return w.localise(lang.Text{"trước ghi “%s”, sửa thành “%s”", "from “%s” to “%s”"}, before, after)
}

// describeRecountDisagreement describes a ballot paper that was read
// differently when the vote r was counted twice. It gives the votes in the first
// count, in the second, and as the tellers (vote counters) finally agreed. It
// returns "" if both counts had the same votes.
func (w *Writer) describeRecountDisagreement(r *meeting.Round, a meeting.Agreement) string {
	inAllThree := a.First != nil && a.Second != nil && a.Final != nil
	if !inAllThree || a.First.Equal(a.Second.PaperVotes) {
		return ""
	}
	return w.localise(lang.Text{
		"lần thứ nhất “%s”, lần thứ hai “%s”, thống nhất là “%s”", "first count “%s”, second count “%s”, agreed “%s”",
	}, w.describeVotesOnBallotPaper(r, a.First.PaperVotes), w.describeVotesOnBallotPaper(r, a.Second.PaperVotes),
		w.describeVotesOnBallotPaper(r, a.Final.PaperVotes))
}
