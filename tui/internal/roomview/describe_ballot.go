package roomview

import (
	"slices"

	"thuky/meeting"
	"thuky/meeting/ballot"
	"thuky/meeting/lang"
	"thuky/tui/internal/text"
)

// undecidedHeadings has, for each state of a slide that lists the names in an open vote,
// the heading that keeps the audience from taking them for its winners.
var undecidedHeadings = map[string]lang.Text{
	"nominees": text.RoomCandidatesFor, "ballot": text.RoomBallotFor, "counting": text.RoomCountFor,
}

// openVotePicture returns the slide for the open vote r. While the members mark their
// ballot papers, it gives the rule.
func (n pictureBuilder) openVotePicture(r *meeting.Round) Picture {
	p := n.countPicture(r)
	if heading, found := undecidedHeadings[p.State]; found && r.Title != "" {
		p.Heading = n.T(heading, VoteHeading(n.Frame, r))
	}
	if p.State == "ballot" {
		p.Details = append(p.Details, n.ruleLines(r.Parts())...)
	}
	return p
}

// ruleLines returns the rule of the votes on one ballot paper. If their rules differ, it
// returns a line for each vote.
func (n pictureBuilder) ruleLines(parts []*meeting.Round) []string {
	var rules, labelled []string
	for _, r := range parts {
		rule := r.Rule
		seatsAreShown := len(parts) == 1 && rule.Threshold.Num > 0 && ballot.DefinitionOf(rule).Describe == nil
		if seatsAreShown || r.Title == "" {
			rule.Quota = 0
		}
		words := text.FormatRuleShort(n.Frame, r.Method, rule)
		rules = append(rules, n.T(text.RoomRule, words))
		labelled = append(labelled, text.PlainTextOnOneLine(r.Subject)+": "+words)
	}
	rules = slices.Compact(rules)
	if len(rules) == 1 {
		return rules
	}
	return labelled
}
