package nominations

import (
	"cmp"
	"slices"
	"strings"

	"thuky/tui/internal/screen/ui"
	"thuky/tui/internal/widget/dialog"
	"thuky/tui/internal/widget/request"

	"thuky/meeting"
	"thuky/meeting/ballot"
	"thuky/meeting/lang"
	"thuky/meeting/name"
	"thuky/tui/internal/text"
	"thuky/tui/internal/widget"
)

// VotingRulesForLanguage returns the voting rules to offer in a meeting held in
// the language l. The argument rules holds the built-in rules and those that
// the user has saved. The result adds rules for special types of ballot paper,
// such as ranked ones.
//
// An English meeting gets common rules, such as a simple majority, instead of
// the built-in Vietnamese ones. A saved rule replaces a common rule with the
// same name.
func VotingRulesForLanguage(l lang.Lang, rules []meeting.NamedRule) []meeting.NamedRule {
	if l != lang.Vietnamese {
		own := excludeVotingRulesWithSameName(rules, meeting.StandardNamedRules())
		rules = append(excludeVotingRulesWithSameName(meeting.Majorities(), own), own...)
	}
	return slices.Concat(rules, excludeVotingRulesWithSameName(meeting.BallotTypeRulePresets(l), rules))
}

// excludeVotingRulesWithSameName returns a copy of rules without the voting
// rules whose names appear in toExclude.
func excludeVotingRulesWithSameName(rules, toExclude []meeting.NamedRule) []meeting.NamedRule {
	return slices.DeleteFunc(slices.Clone(rules), func(p meeting.NamedRule) bool {
		return slices.ContainsFunc(toExclude, func(o meeting.NamedRule) bool { return name.Equal(o.Name, p.Name) })
	})
}

// describeVotingRuleAndSource returns a summary of the ready-made voting rule
// publishedRule. After the summary, it names the regulation that the rule comes
// from, or warns that this regulation is outdated.
func describeVotingRuleAndSource(f widget.Frame, publishedRule meeting.NamedRule) string {
	description := name.Capitalise(text.FormatRuleShort(f, publishedRule.Rule.Method, publishedRule.Rule.Rule)) + "."
	source := publishedRule.Rule.Source
	if publishedRule.Year > 0 {
		source = f.T(text.NamedRuleYear, source, publishedRule.Year)
	}
	if source == "" && ballot.IsUnofficialPreset(publishedRule.Rule.Rule) {
		source = f.T(text.RuleIsProposal)
	}
	source = cmp.Or(outdatedRuleWarning(f, publishedRule), source)
	if source != "" {
		description += " " + name.Capitalise(source) + "."
	}
	return description
}

// formatVoteShareNeededToWin returns a label for the share of the votes that a
// winner needs under votingRule. It returns "" if the winner just needs more
// votes than the other candidates, because the rule's name already says so. For
// a built-in rule with no official source, it returns "suggested" instead of a
// share.
func formatVoteShareNeededToWin(f widget.Frame, votingRule meeting.NamedRule) string {
	switch {
	case votingRule.Rule.Source == "" && ballot.IsUnofficialPreset(votingRule.Rule.Rule):
		return f.T(text.RuleProposal)
	case votingRule.Rule.Threshold.Num == 0, !ballot.UsesMajority(votingRule.Rule.Rule):
		return ""
	case votingRule.Rule.Strict:
		return f.T(text.ShareOver, votingRule.Rule.Threshold)
	}
	return f.T(text.ShareFrom, votingRule.Rule.Threshold)
}

// savedRuleKey is the key that lists the built-in and saved voting rules.
const savedRuleKey = "ctrl+r"

// chooseVotingRuleAction returns the UI action that lets the user pick a built-in
// or saved voting rule for the election or award e.
func chooseVotingRuleAction(c *ui.Context, e *meeting.Election) ui.Action {
	return ui.DialogAction([]string{savedRuleKey}, text.NamedRulePick, canEditElectionFunc(c, e),
		func() dialog.Dialog { return votingRulePresetPicker(c, e) })
}

// votingRulePresetPicker returns a dialog in which the user chooses a
// ready-made voting rule for the election or award e. A message then lists the
// settings that changed.
func votingRulePresetPicker(c *ui.Context, e *meeting.Election) dialog.Dialog {
	return savedRulePicker(c, func(p meeting.NamedRule) (request.Request, string) {
		applied := p.On(e.NewElection)
		body := meeting.ElectionChanged{NewElection: applied}
		changes := e.Name + "\n\n" + strings.Join(describeElectionChanges(c, e.NewElection, applied), "\n")
		report := ui.OpenDialog{Dialog: dialog.NewMessage(c.T(text.NamedRuleApplied, p.Name), changes)}
		return ui.RecordOf(body).AndThen(report), c.RefusalText(body)
	})
}

// savedRulePicker returns a dialog that lists the built-in and saved voting rules. The function
// choose returns the result of choosing a rule, and any reason why it cannot be chosen.
func savedRulePicker(c *ui.Context, choose func(meeting.NamedRule) (request.Request, string)) dialog.Dialog {
	var opts []dialog.Option
	for _, p := range c.Meeting.Offered(c.NamedRules()) {
		result, refusal := choose(p)
		opts = append(opts, dialog.Option{
			Label:          p.Name,
			Detail:         formatVoteShareNeededToWin(c.Frame, p),
			Note:           describeVotingRuleAndSource(c.Frame, p),
			DisabledReason: refusal,
			Result:         result,
		})
	}
	return dialog.NewPick(c.T(text.NamedRulePick.Label), opts, nil)
}

// saveVotingRulePresetAction returns the action that saves the voting rule of the
// election or award e under a name, so that other elections and meetings can
// reuse it.
func saveVotingRulePresetAction(c *ui.Context, e *meeting.Election) ui.Action {
	return ui.DialogAction([]string{"ctrl+k"}, text.NamedRuleSave, nil, func() dialog.Dialog {
		field := dialog.Field{Label: text.NamedRuleName, Value: c.Meeting.Info.Organisation}
		return c.FieldForm(c.T(text.NamedRuleSave.Label), field, func(name string) (request.Request, error) {
			if name == "" {
				return nil, &meeting.Refusal{Why: meeting.ErrEmpty}
			}
			rule := e.Rule
			if ballot.DefinitionOf(rule.Rule).ShowsQuestionInRuleForm(ballot.AskSeats) {
				rule.Quota, rule.Marks = 0, 0 // these differ from one election to the next
			}
			return ui.SaveNamedRule{NamedRule: meeting.NamedRule{Name: name, Rule: rule, Ceiling: e.Ceiling}}, nil
		})
	})
}

// describeElectionChanges compares two versions of an election or award. It
// returns a line for each field of the election form that changed.
func describeElectionChanges(c *ui.Context, before, after meeting.NewElection) []string {
	var out []string
	fields := func(n meeting.NewElection) []dialog.Field {
		return append(ui.Fields(append(commonQuestions(c, n), countByQuestion(c, n.Rule))),
			ballotOptionFields(c, n.Rule.Rule)...)
	}
	for _, f := range ui.ChangedFields(fields(before), fields(after)) {
		out = append(out, c.T(text.ChangedLine, c.T(f.Label), cmp.Or(f.Old, "–"), cmp.Or(f.New, "–")))
	}
	return out
}

// outdatedRuleWarning returns a warning that the regulation behind
// publishedRule may no longer apply. The warning gives the regulation's year or
// source. It is "" if the regulation is not known to be outdated.
func outdatedRuleWarning(f widget.Frame, publishedRule meeting.NamedRule) string {
	if publishedRule.Outdated == "" {
		return ""
	}
	from := lang.Same(publishedRule.Rule.Source)
	if publishedRule.Year > 0 {
		from = text.RuleYear.With(publishedRule.Year)
	}
	return f.T(text.Outdated[publishedRule.Outdated], from)
}
