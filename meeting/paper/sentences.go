package paper

import (
	"maps"
	"strconv"

	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/meeting/paper/prose"
	"thuky/meeting/paper/terms"
	"thuky/meeting/tally"
)

// ChoiceTexts returns a new map from each text of [terms.RuleWords] that mentions seats to its version for a choice
// between options.
func ChoiceTexts() map[lang.Text]lang.Text { return maps.Clone(terms.ChoiceTexts) }

// RequiredShare returns the majority of the rule r in words, such as "more than half of the
// votes cast". m is the method of the vote.
func RequiredShare(l lang.Speaker, m meeting.Method, r tally.Rule) string {
	return terms.DescribeRequiredShare(l, r.Threshold, r.Strict, terms.MajorityBaseNoun(m, r), strconv.Itoa)
}

// MajorityOf is like [RequiredShare] for the vote r. It names the total as the minutes do, such as
// "members present in person or by proxy".
func MajorityOf(l lang.Speaker, r *meeting.Round) string {
	return RequiredShare(l, r.Method, terms.PrintedRule(r))
}

// SkippedItemSentence returns the sentence with which the minutes of m report that an agenda
// item was skipped or postponed.
func SkippedItemSentence(m *meeting.Meeting, it *meeting.Item) string {
	return prose.NewWriter(m).SkippedItemSentence(it)
}

// PresenterOf returns the one person whom the agenda names for an item, as documents call them.
// It returns the zero Person for an office alone, for several people, and for someone who is absent.
func PresenterOf(m *meeting.Meeting, it *meeting.Item) meeting.Person {
	return prose.NewWriter(m).PresenterOf(it)
}
