package votes

import (
	"strings"

	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/meeting/paper/prose"
	"thuky/meeting/tally"
)

// This file has the sentences for a motion on which members have different
// numbers of votes, whether they voted openly or by secret ballot.

// hasWeightedVoteCounts reports whether the votes in r were counted, under a rule
// that gives members different numbers of votes, such as one for each share.
func hasWeightedVoteCounts(r *meeting.Round) bool { return r.Rule.Weighted && !r.Uncounted() }

// DescribeWeightedVotesForAndAgainst returns phrases such as "600 votes for (60%)"
// and "400 against (40%)" for the motion r, on which members had different
// numbers of votes. Abstentions are included if there are any. They get a
// percentage only if they count in the total from which the majority is
// calculated.
func DescribeWeightedVotesForAndAgainst(l lang.Speaker, r *meeting.Round, n tally.NameResult) []string {
	side := func(format lang.Text, votes int, isInBase bool, thresholds ...tally.Rule) string {
		phrase := l.T(format, r.FormatVotes(l.Speaks(), votes))
		if !isInBase || votes == 0 || n.Base == 0 {
			return phrase
		}
		share := tally.ShareOf(meeting.Votes(votes), meeting.Votes(n.Base), thresholds...)
		return phrase + " (" + share.Format(l.Speaks()) + ")"
	}
	majority := r.Rule.Threshold
	blocking := tally.Rule{ // the share that defeats the motion
		Threshold: tally.Fraction{Num: majority.Den - majority.Num, Den: majority.Den}, Strict: !r.Rule.Strict,
	}
	sides := []string{
		side(lang.Text{"%s phiếu tán thành", "%s vote(s) for"}, n.Agree, true, r.Rule),
		side(lang.Text{"%s không tán thành", "%s against"}, n.Disagree, true, blocking),
	}
	if n.None > 0 {
		sides = append(sides, side(lang.Text{"%s không có ý kiến", "%s abstaining"}, n.None, r.Rule.Base != tally.Cast))
	}
	return sides
}

// formatWeightedVoteCounts returns a phrase such as "600 votes for (60%),
// 400 against (40%)" for the motion r, on which members had different numbers
// of votes.
func formatWeightedVoteCounts(l lang.Speaker, r *meeting.Round, n tally.NameResult) string {
	return strings.Join(DescribeWeightedVotesForAndAgainst(l, r, n), ", ")
}

// WeightedVoteExplanations returns sentences that explain the result v of the
// vote on the motion r. The sentences say whether the votes for or against were
// worked out by subtraction instead of being counted. They also report votes
// not cast, and the votes of members with a conflict of interest. Call the
// function only if members had unequal votes on r, as with shares.
func WeightedVoteExplanations(l lang.Speaker, r *meeting.Round, v tally.Verdict) (notes []string) {
	format := func(votes meeting.Votes) string { return r.Weighting.FormatVotes(l.Speaks(), votes) }
	if sentence, ok := calculatedRestSentences[v.Names[0].Computed]; ok {
		notes = append(notes, l.T(sentence))
	}
	if unused := r.VotesNotCast(v); unused > 0 {
		notes = append(notes, l.T(lang.Text{"Có %s phiếu không tham gia biểu quyết.", "Not cast: %s vote(s)."},
			format(unused)))
	}
	if excluded := max(r.InterestedVotes.Held, r.InVotes.Interested); excluded > 0 {
		notes = append(notes, l.T(lang.Text{
			"Kết quả này không tính %s phiếu có lợi ích liên quan.",
			"This result leaves out %s vote(s) held by those with an interest.",
		}, format(excluded)))
	}
	if all, ok := r.ResultIfConflictedVotesCounted(v); ok {
		notes = append(notes, l.T(lang.Text{"Nếu tính cả số phiếu đó: %s.", "With those votes: %s."},
			formatWeightedVoteCounts(l, r, all)))
	}
	return notes
}

// calculatedRestSentences holds, for each side, the sentence that says that its
// votes were not all counted.
var calculatedRestSentences = map[tally.Mark]lang.Text{
	tally.Agree: {
		"Số phiếu tán thành được tính bằng số còn lại sau khi trừ các phiếu khác, không đếm riêng.",
		"The votes for were not counted, but calculated as the rest.",
	},
	tally.Disagree: {
		"Số phiếu không tán thành được tính bằng số còn lại sau khi trừ các phiếu khác, không đếm riêng.",
		"The votes against were not counted, but calculated as the rest.",
	},
}

var castingVoteDecided = lang.Text{
	"Số phiếu ngang nhau nên quyết định theo ý kiến của chủ tọa.",
	"The votes were equal, and the Chair's casting vote decided.",
}

// explainWeightedResult returns sentences that explain the result of the motion
// r, where members had different numbers of votes. The sentences say how many
// votes were needed, or that the chair broke a tie. Further notes follow, such
// as the votes that were not cast. Full minutes also cite the
// source of the voting rule, and say which figure was not counted.
func (w *Writer) explainWeightedResult(r *meeting.Round) string {
	needed := ""
	switch n := r.Verdict.Names[0]; {
	case isDecidedByCastingVote(r):
		needed = w.localise(castingVoteDecided)
	case n.Agree < n.Base || !w.Concise:
		needed = w.terms.NeededSentence(r, n)
	}
	explanations := WeightedVoteExplanations(w, r, r.Verdict)
	if _, isCalculated := calculatedRestSentences[r.Verdict.Names[0].Computed]; isCalculated && w.Concise {
		explanations = explanations[1:]
	}
	notes := strings.Join(explanations, " ")
	return prose.JoinSentences(needed, w.votingRuleCitationSentence(r), notes, w.attendingSharesSentence(r))
}

// votingRuleCitationSentence returns a sentence such as "Source: Article 12."
// that says where the voting rule for the motion r comes from. It returns "" if
// no source was given, and in concise minutes.
func (w *Writer) votingRuleCitationSentence(r *meeting.Round) string {
	source := prose.AsClause(w.M.CitedSource(r))
	if source == "" || w.Concise {
		return ""
	}
	return w.localise(lang.Text{"Căn cứ: %s.", "Source: %s."}, source)
}
