package votes

import (
	"strings"

	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/meeting/paper/prose"
	"thuky/meeting/paper/terms"
	"thuky/meeting/tally"
)

// This file words what only a poll has: the show of hands that it replaced, and the
// votes on each card of a roll call.

// describeDemandForPoll describes the demand that r be decided by a poll (a count
// of each member's votes instead of raised hands), and the result of any show of
// hands before it. It returns "" if r is not a poll.
func (w *Writer) describeDemandForPoll(r *meeting.Round) string {
	if r.Demand == nil {
		return ""
	}

	poll := terms.PollName
	demand := w.localise(lang.Text{"Có yêu cầu %s.", "A %s was demanded."}, poll)
	if by := w.ShortNameForSentence(prose.AsName(r.Demand.By)); by != "" {
		demand = w.localise(lang.Text{"%s yêu cầu %s.", "%s demanded a %s."}, prose.UpperFirst(by), poll)
	}
	return strings.TrimSpace(ReplacedShowOfHandsSentence(w, *r.Demand, w.FormatCount) + " " + demand)
}

// ReplacedShowOfHandsSentence returns a sentence with the result of a show of
// hands that was then replaced by a poll. It returns "" if there was no show of
// hands. In a poll, each member's votes are counted instead of hands.
//
// The sentence omits abstentions. Their number cannot be worked out, because a
// raised hand does not show how many absent members that person votes for.
func ReplacedShowOfHandsSentence(l lang.Speaker, demand meeting.PollDemand, format terms.Figures) string {
	v, ok := demand.ShowOfHandsResult()
	if !ok {
		return ""
	}
	hands := demand.Hands
	var figures string
	switch n := v.Names[0]; {
	case hands.Uncounted() && n.Passes:
		figures = l.T(lang.Text{"đa số tán thành, không đếm", "most hands for, not counted"})
	case hands.Uncounted():
		figures = l.T(lang.Text{"đa số không tán thành, không đếm", "most hands against, not counted"})
	case n.Uncounted > 0:
		figures = l.T(lang.Text{"%s tán thành, số còn lại không đếm", "%s for, the others not counted"},
			format(n.Agree))
	default:
		figures = l.T(lang.Text{"%s tán thành, %s không tán thành", "%s for, %s against"},
			format(n.Agree), format(n.Disagree))
	}
	if hands.State != meeting.Declared {
		return l.T(lang.Text{
			"Đã biểu quyết giơ tay (%s) nhưng chưa công bố kết quả.",
			"A show of hands was taken (%s), but not declared.",
		}, figures)
	}
	return l.T(lang.Text{
		"Khi biểu quyết giơ tay, nội dung này được công bố là %s (%s).",
		"On a show of hands the motion was declared %s (%s).",
	}, outcomeWord(hands.Carried()), figures)
}

// DescribeVoteSplit returns text stating how the votes in s are divided, as in
// "70 for, 30 against". It leaves out any choice that has no votes.
func DescribeVoteSplit(l lang.Speaker, w meeting.Weighting, s meeting.Split) string {
	var sides []string
	add := func(votes meeting.Votes, format lang.Text) {
		if votes > 0 {
			sides = append(sides, l.T(format, w.FormatVotes(l.Speaks(), votes)))
		}
	}
	add(s.For, lang.Text{"%s tán thành", "%s for"})
	add(s.Against, lang.Text{"%s không tán thành", "%s against"})
	add(s.Abstain, lang.Text{"%s không có ý kiến", "%s abstaining"})
	if sides == nil {
		return l.T(lang.Text{"không biểu quyết", "did not vote"})
	}
	return strings.Join(sides, ", ")
}

// writePollVotesByName lists who voted for, against or abstained in the vote r,
// each with their number of votes. A voter who split their votes appears in
// several lists. It writes nothing unless r is a poll (a count of each member's
// votes) that records names.
func (w *Writer) writePollVotesByName(r *meeting.Round) {
	if !r.ByName {
		return
	}
	if r.TakesOneAnswer() {
		w.writeVotersOfEachRival(r)
		return
	}

	for i, candidate := range r.Candidates {
		var sentences []string
		if !r.IsMotion() {
			sentences = append(sentences, prose.AsSentence(candidate.Name))
		}
		for _, side := range []tally.Mark{tally.Agree, tally.Disagree, tally.None} {
			if voters := w.namesAndVotesForPollChoice(r, i, side); len(voters) > 0 {
				sentences = append(sentences, w.localise(answerLabels[side])+": "+prose.JoinSemicolons(voters)+".")
			}
		}
		w.WriteParagraph(strings.Join(sentences, " "))
	}
}

// writeVotersOfEachRival lists who named each candidate in the poll r, and then who abstained.
func (w *Writer) writeVotersOfEachRival(r *meeting.Round) {
	write := func(label string, voters []string) {
		if len(voters) > 0 {
			w.WriteParagraph(label + ": " + prose.JoinSemicolons(voters) + ".")
		}
	}

	var abstainers []string
	for i, candidate := range r.Candidates {
		label := w.localise(lang.Text{"Chọn %s", "For %s"}, candidate.Name)
		write(label, w.namesAndVotesForPollChoice(r, i, tally.Agree))
		abstainers = append(abstainers, w.namesAndVotesForPollChoice(r, i, tally.None)...)
	}
	write(w.localise(answerLabels[tally.None]), abstainers)
}

// namesAndVotesForPollChoice lists the voters who chose side (for, against or
// abstain) in the vote r, each with their number of votes: "Ann (70)".
// candidate is the index in r.Candidates of the candidate or motion.
func (w *Writer) namesAndVotesForPollChoice(r *meeting.Round, candidate int, side tally.Mark) (voters []string) {
	for _, card := range r.Cards {
		s, _ := r.CardVotes(candidate, card)
		if s.ForAgainstOrAbstainCount(side) == 0 {
			continue
		}
		holder := w.M.CardHolderName(card)
		if holder == "" {
			holder = w.localise(lang.Text{"thẻ số %d", "card %d"}, card.Number)
		}
		voters = append(voters, holder+" ("+r.Weighting.FormatVotes(w.Speaks(), s.ForAgainstOrAbstainCount(side))+")")
	}
	return voters
}
