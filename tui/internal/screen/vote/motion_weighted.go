package vote

import (
	"cmp"

	"thuky/meeting"
	"thuky/meeting/paper"
	"thuky/meeting/tally"
	"thuky/tui/internal/dialog"
	"thuky/tui/internal/text"
	"thuky/tui/internal/ui"
)

// This file has the extra choices in a motion's voting rule that apply if votes
// are weighted.

// countMembersOrVotesQuestions returns the form question on how to count the
// motion x: one vote for each member, or all of each member's votes (such as
// one per share). It returns nil if every member has only one vote.
func countMembersOrVotesQuestions(c *ui.Context, x motionInput) []ui.Question[motionInput] {
	if !c.Meeting.IsWeighted() {
		return nil
	}
	return []ui.Question[motionInput]{
		ui.ChoiceQuestion(text.CountByLabel, c.T(text.CountByHint), ui.BoolChoices, x.rule.Weighted,
			ui.BoolLabelFunc(c, text.CountByHeads, text.CountByVotes),
			func(x *motionInput, byVotes bool) { x.rule.Weighted = byVotes }),
	}
}

// votingMethodLabelFunc returns a function that labels the voting methods for a
// motion. If members have unequal votes, as with shares, a show of hands is
// labelled "poll (by votes) or show of hands (by heads)", because it can be
// counted either way.
func votingMethodLabelFunc(c *ui.Context) func(meeting.Method) string {
	return func(m meeting.Method) string {
		if m == meeting.ShowOfHands && c.Meeting.IsWeighted() {
			return c.T(text.PollOrHands)
		}
		return c.T(text.Methods[m])
	}
}

// majorityBasesForMotion returns the totals against which a motion's majority
// can be measured, such as members present or votes cast. If members have
// unequal votes, as with shares, it adds the votes on valid ballot papers and
// on all returned ballot papers.
func majorityBasesForMotion(c *ui.Context) []tally.Base {
	bases := []tally.Base{tally.Present, tally.Cast, tally.Members, tally.Voters}
	if c.Meeting.IsWeighted() {
		bases = append(bases, tally.Valid, tally.Returned)
	}
	return bases
}

// majorityBaseLabelFunc returns a function that names the total of which a
// majority is needed, such as "members present". If members have unequal votes,
// as with shares, the names refer to votes instead of members.
func majorityBaseLabelFunc(c *ui.Context) func(tally.Base) string {
	if !c.Meeting.IsWeighted() {
		return ui.LabelFunc(c, text.Bases)
	}
	return func(base tally.Base) string { return paper.NameOfTotalForMajority(c, base) }
}

// motionRuleActions returns the palette command that sets the meeting's default
// voting rule for new motions. It returns nil if each member has one vote and
// the meeting has no such rule.
func motionRuleActions(c *ui.Context) []ui.Action {
	if !c.Meeting.IsWeighted() && c.Meeting.MotionRule == nil {
		return nil
	}
	return []ui.Action{
		ui.DialogAction(nil, text.MotionRuleName, nil, func() dialog.Dialog { return motionRuleForm(c) }),
	}
}

// motionRuleForm returns the form that sets the default voting method and
// majority for new motions.
func motionRuleForm(c *ui.Context) dialog.Dialog {
	x := defaultMotion(c)
	source := ui.ParsedQuestion(text.SourceLabel, "", c.T(text.MotionSourceHint), func(x *motionInput, s string) error {
		x.rule.Source = cmp.Or(s, x.rule.Source)
		return nil
	})
	source.SkipInitialFocus = true
	questions := append(votingRuleQuestions(c, x, 0), source)
	return c.NewForm(text.Capitalise(c.T(text.MotionRuleName)), ui.Fields(questions),
		func(values []string) (meeting.Body, error) {
			answered, err := ui.ParseAnswers(questions, values, x)
			return meeting.MotionRuleSet{Rule: answered.rule}, err
		})
}
