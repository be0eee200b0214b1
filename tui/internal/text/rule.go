package text

import (
	"strconv"

	"thuky/meeting"
	"thuky/meeting/ballot"
	"thuky/meeting/lang"
	"thuky/meeting/paper"
	"thuky/meeting/tally"
)

// FormatRule describes a voting rule in full: method, threshold, seats and
// source. It uses the wording of the minutes, with numbers formatted for the
// screen.
func FormatRule(l lang.Speaker, r meeting.Rule) string {
	if r.IsWeightedNonSecretVote() && r.Method == meeting.ShowOfHands {
		r.Method = meeting.Poll
	}
	s := l.T(Methods[r.Method]) + ": " + FormatRuleShort(l, r.Method, r.Rule)
	if r.Nobody != "" {
		s += "; " + l.T(NobodyStands, r.Nobody.Name())
	}
	if note := l.T(ballot.DefinitionOf(r.Rule).Note); r.Method.Secret() && note != "" {
		s += "; " + note
	}
	if r.Source != "" {
		s += " (" + r.Source + ")"
	} else if ballot.IsUnofficialPreset(r.Rule) {
		s += " (" + l.T(RuleIsProposal) + ")"
	}
	return s
}

// FormatRuleShort describes a voting rule briefly: the share of votes needed,
// the total that the share is measured against, and the number of seats.
func FormatRuleShort(l lang.Speaker, m meeting.Method, r tally.Rule) string {
	return paper.RuleWords(l, m, r, strconv.Itoa)
}

// OutcomeSentence returns a sentence that states how many votes the candidate n
// received and whether that is enough. It is the second sentence of
// paper.Arithmetic, after the one about the votes needed.
func OutcomeSentence(l lang.Speaker, r *meeting.Round, n tally.NameResult) string {
	return paper.Got(l, r.Rule, n, func(votes int) string { return r.FormatVotes(l.Speaks(), votes) })
}

// FormatVotes returns the votes of n with their percentage and no full stop, as
// in "9 votes (69.23%)".
func FormatVotes(l lang.Lang, r *meeting.Round, n tally.NameResult) string {
	s := HasVotes.In(l, r.FormatVotes(l, n.Agree))
	if n.Percent != "" {
		s += " (" + n.ShareUnder(r.Rule).Format(l) + ")"
	}
	return s
}

// FormatPoints returns p with the language's decimal separator: "97,5" or "97.5".
func FormatPoints(l lang.Lang, p meeting.Points) string {
	return lang.Decimal(p.String())[l]
}
