package paper

import (
	"maps"
	"strconv"
	"time"

	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/meeting/paper/internal/minutes"
	"thuky/meeting/paper/internal/notices"
	"thuky/meeting/paper/internal/prose"
	"thuky/meeting/paper/internal/terms"
	"thuky/meeting/paper/internal/votes"
	"thuky/meeting/tally"
)

// Cue returns the words with which the chair introduces the next step (lời
// dẫn), or "" if that step has none. A meeting that is written up has none at all.
func Cue(m *meeting.Meeting, next meeting.Due) string {
	return notices.Cue(m, next)
}

// DecisionText returns the decision d as one or more sentences, for the minutes
// and the screen. The result of a vote only proposes an award ("đề nghị tặng"),
// because another organisation grants it.
func DecisionText(m *meeting.Meeting, d *meeting.Decision) string {
	return votes.DecisionText(m, d)
}

// A GroupLabel holds the heading, such as "II" and "Managers", under which a
// candidate is listed on a ballot paper that groups its candidates.
//
// It has these fields:
//
//	Numeral string // the group's position, such as "II"
//	Name    string
//	IsFirst bool // the name is the first of its group
type GroupLabel = terms.GroupLabel

// GroupLabels returns a group label for each candidate on a ballot paper that
// lists its candidates in groups. groups holds the group of each candidate, in
// ballot order.
func GroupLabels(l lang.Speaker, groups []meeting.NomineeGroup) (labels []GroupLabel) {
	return terms.GroupLabels(l, groups)
}

// AmendmentText describes a formal correction to the minutes. It lists the
// letterhead fields and phrases that the correction changed. If there are none,
// it returns the correction's own text.
func AmendmentText(m *meeting.Meeting, a meeting.Amendment) string {
	return minutes.AmendmentText(m, a)
}

// PresenterSentence returns the Vietnamese sentence that says who presented the
// report or opening address of an agenda item, as a line of markup. It adds the honorific and the
// offices to the typed name if the meeting knows that person.
func PresenterSentence(m *meeting.Meeting, it *meeting.Item, typedName string) string {
	return prose.PresenterSentence(m, it, typedName)
}

// Day formats the date of t as the documents of a meeting with locale l do.
func Day(l meeting.Locale, t time.Time) string {
	return prose.Day(l, t)
}

// Difference describes how an amendment changes the text of a motion, in words
// such as: to replace “two” with “three” and “2” with “3”. If little of the
// text survives, it quotes the whole new text. It returns "" if nothing
// changes.
func Difference(l lang.Lang, before, after string) string {
	return votes.Difference(l, before, after)
}

// Question returns the question that the chair asks when the vote r is decided
// by general consent (nhất trí), without a count. For a motion, it is the
// motion's text.
func Question(m *meeting.Meeting, r *meeting.Round) string {
	return votes.Question(m, r)
}

// Declines returns two sentences for each winner of r who declined a seat: the
// refusal, and the outcome for the seat. Documents, screens and the room view
// all use them.
func Declines(l lang.Speaker, r *meeting.Round) (sentences []string) {
	return votes.Declines(l, r)
}

// DescribeDecidedGrades lists the grades in b, as in "Ann: Excellent; Ben:
// Good". The meeting gave these grades to the candidates after the vote r. It
// returns "" if r is nil.
func DescribeDecidedGrades(r *meeting.Round, b meeting.LevelsDecided) string {
	return votes.DescribeDecidedGrades(r, b)
}

// ReplacedShowOfHandsSentence returns a sentence with the result of a show of
// hands that was then replaced by a poll. It returns "" if there was no show of
// hands. In a poll, each member's votes are counted instead of hands.
//
// The sentence omits abstentions. Their number cannot be worked out, because a
// raised hand does not show how many absent members that person votes for.
func ReplacedShowOfHandsSentence(l lang.Speaker, demand meeting.PollDemand, format Figures) string {
	return votes.ReplacedShowOfHandsSentence(l, demand, format)
}

// IgnoredProxyInstructionSentences returns sentences that say where the count of
// the motion r goes against the instructions to proxies, and whether r has been
// amended since they were given. For a secret vote they give no names or figures.
func IgnoredProxyInstructionSentences(l lang.Speaker, m *meeting.Meeting, r *meeting.Round) (sentences []string) {
	return votes.IgnoredProxyInstructionSentences(l, m, r)
}

// DescribeVoteSplit returns text stating how the votes in s are divided, as in
// "70 for, 30 against". It leaves out any choice that has no votes.
func DescribeVoteSplit(l lang.Speaker, w meeting.Weighting, s meeting.Split) string {
	return votes.DescribeVoteSplit(l, w, s)
}

// Figures is a function that formats a number for use in a sentence. Documents
// add a leading zero ("04"). Use strconv.Itoa if the sentence appears beside
// unpadded numbers.
//
// Its underlying type is func(n int) string.
type Figures = terms.Figures

// ChoiceTexts returns a new map from each text of [RuleWords] that mentions seats to its version for a choice
// between options.
func ChoiceTexts() map[lang.Text]lang.Text { return maps.Clone(terms.ChoiceTexts) }

// RuleWords describes the rule r for a vote by method m, as one sentence
// without a full stop.
func RuleWords(l lang.Speaker, m meeting.Method, r tally.Rule, format Figures) string {
	return terms.RuleWords(l, m, r, format)
}

// MarkWords describes how a ballot paper is marked under the rule r and when it
// is invalid, as one sentence without a full stop.
func MarkWords(l lang.Speaker, r tally.Rule, format Figures) string {
	return terms.MarkWords(l, r, format)
}

// Arithmetic explains why the candidate n passes or fails, so that anyone can
// check it. It gives the votes needed, the votes received and the outcome.
func Arithmetic(l lang.Speaker, m meeting.Method, r tally.Rule, n tally.NameResult, format Figures) string {
	return terms.Arithmetic(l, m, r, n, format)
}

// Got returns text stating how many votes the candidate n received, with their
// percentage, and whether they are enough. If the most votes win, the English
// text gives only the votes.
func Got(l lang.Speaker, r tally.Rule, n tally.NameResult, format Figures) string {
	return terms.Got(l, r, n, format)
}

// Needed returns a sentence stating how many votes the candidate n needs, and
// which share of which total that is. The total excludes a member who may not
// vote on their own candidacy.
func Needed(l lang.Speaker, m meeting.Method, r tally.Rule, n tally.NameResult, format Figures) string {
	return terms.Needed(l, m, r, n, format)
}

// DescribeUncountedOutcome returns the outcome of a motion whose votes were not counted, as a
// clause such as "carried, with nobody against". Documents, screens and the room view all use it.
func DescribeUncountedOutcome(l lang.Lang, s meeting.Statement) string {
	return votes.DescribeUncountedOutcome(l, s)
}

// Tie reports whether the result v left seats unfilled because candidates had
// equal votes.
//
// Deprecated: use [meeting.Round.HasTie], which also knows the type of ballot paper.
func Tie(v tally.Verdict) (leftSeatsUnfilled bool) { return new(meeting.Round).HasTie(v) }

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

// NameOfTotalForMajority returns a label for base, such as "votes present". The
// base is the total against which a majority is measured.
func NameOfTotalForMajority(l lang.Speaker, base tally.Base) string {
	return terms.NameOfTotalForMajority(l, base)
}

// DescribeWeightedVotesForAndAgainst returns phrases such as "600 votes for (60%)"
// and "400 against (40%)" for the motion r, on which members had different
// numbers of votes. Abstentions are included if there are any. They get a
// percentage only if they count in the total from which the majority is
// calculated.
func DescribeWeightedVotesForAndAgainst(l lang.Speaker, r *meeting.Round, n tally.NameResult) []string {
	return votes.DescribeWeightedVotesForAndAgainst(l, r, n)
}

// WeightedVoteExplanations returns sentences that explain the result v of the
// vote on the motion r. The sentences say whether the votes for or against were
// worked out by subtraction instead of being counted. They also report votes
// not cast, and the votes of members with a conflict of interest. Call the
// function only if members had unequal votes on r, as with shares.
func WeightedVoteExplanations(l lang.Speaker, r *meeting.Round, v tally.Verdict) (notes []string) {
	return votes.WeightedVoteExplanations(l, r, v)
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
