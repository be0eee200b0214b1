package vote

import (
	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/meeting/paper"
	"thuky/meeting/tally"
	"thuky/tui/internal/text"
	"thuky/tui/internal/ui"
)

// This file has the choices that the form for a motion gains if votes are weighted.

// countByQuestions returns the question whether the majority on the motion x counts heads
// or votes. It returns nil if every member has one vote.
func countByQuestions(c *ui.Context, x motionInput) []ui.Question[motionInput] {
	if !c.Meeting.IsWeighted() {
		return nil
	}
	return []ui.Question[motionInput]{
		ui.ChoiceQuestion(text.CountByLabel, c.T(text.CountByHint), ui.BoolChoices, x.rule.Weighted,
			ui.BoolLabelFunc(c, text.CountByHeads, text.CountByVotes),
			func(x *motionInput, byVotes bool) { x.rule.Weighted = byVotes }),
	}
}

// motionBases returns the totals from which the majority on a motion can be calculated.
// If votes are weighted, they include the votes of those who take part.
func motionBases(c *ui.Context) []tally.Base {
	bases := []tally.Base{tally.Present, tally.Cast, tally.Members, tally.Voters}
	if c.Meeting.IsWeighted() {
		bases = append(bases, tally.Valid, tally.Returned)
	}
	return bases
}

// baseLabelFunc returns a function that names the total from which a majority is
// calculated, in votes if the meeting weights them.
func baseLabelFunc(c *ui.Context) func(tally.Base) string {
	if !c.Meeting.IsWeighted() {
		return ui.LabelFunc(c, text.Bases)
	}
	return func(base tally.Base) string { return paper.WeightedBaseName(c, base) }
}

// motionRules returns the ready-made rules for a motion. A Vietnamese
// meeting of shareholders also gets the two majorities of Luật Doanh nghiệp 2020, Điều 148,
// which count the shares that attend and vote.
func motionRules(c *ui.Context) []meeting.Profile {
	rules := meeting.MotionRules(c.Locale.Lang())
	if c.Meeting.Weighting.Measure != meeting.Shares || c.Locale.Lang() != lang.Vietnamese {
		return rules
	}
	ordinary := meeting.Rule{Method: meeting.ShowOfHands, Rule: tally.Default(tally.Valid)}
	special := ordinary
	special.Threshold, special.Strict = tally.Fraction{Num: 65, Den: 100}, false
	return append(rules, meeting.Profile{Rule: ordinary}, meeting.Profile{Rule: special})
}
