package nominations

import (
	"slices"

	"thuky/meeting"
	"thuky/meeting/ballot"
	"thuky/meeting/slice"
	"thuky/meeting/tally"
	"thuky/tui/internal/screen/ui"
	"thuky/tui/internal/text"
	"thuky/tui/internal/widget/dialog"
)

// ballotTypeQuestion returns the question about the type of ballot paper, such as
// whether voters tick boxes or strike out names.
func ballotTypeQuestion(c *ui.Context, r meeting.Rule) ElectionQuestion {
	return ui.ChoiceQuestion(text.MarkingLabel, "", ballot.Definitions(), ballot.DefinitionOf(r.Rule),
		func(d *ballot.Definition) string { return c.T(d.Name) },
		func(n *meeting.NewElection, d *ballot.Definition) {
			n.Rule.Rule = d.ConvertRuleToThisBallotType(c.Locale.Lang(), n.Rule.Rule)
		}).WithID(text.MarkingField)
}

// ballotTypeNamed returns the type of ballot paper whose translated name the
// user chose in a form.
func ballotTypeNamed(c *ui.Context, answer string) *ballot.Definition {
	definitions := ballot.Definitions()
	names := slice.Map(definitions, func(d *ballot.Definition) string { return c.T(d.Name) })
	return definitions[ui.ChoiceIndex(names, answer)]
}

// ballotOptionQuestions returns the form questions for the options of every
// type of ballot paper, filled in from the voting rule r. Each is shown only
// while its type is the answer to ballotType.
func ballotOptionQuestions(c *ui.Context, r tally.Rule, ballotType ElectionQuestion) (questions []ElectionQuestion) {
	for _, d := range ballot.Definitions() {
		start, first := d.ConvertRuleToThisBallotType(c.Locale.Lang(), r), len(questions)
		for _, option := range d.Options {
			earlier, q := slices.Clone(questions[first:]), ballotOptionQuestion(c, option, start)
			q.ShowIf = func(values []string) bool {
				if ballotType.Text(values) != c.T(d.Name) {
					return false
				}
				n := meeting.NewElection{Rule: meeting.Rule{Rule: start}}
				n, _ = parseChangedAnswers(earlier, values, n) // saving reports the error
				return option.Applies == nil || option.Applies(n.Rule.Rule)
			}
			questions = append(questions, q)
		}
	}
	return questions
}

// ballotOptionQuestion returns the form question for one option of a type of
// ballot paper, filled in with the option's value in the rule r.
func ballotOptionQuestion(c *ui.Context, option ballot.Option, r tally.Rule) ElectionQuestion {
	set := func(n *meeting.NewElection, answer string) error { return option.Set(&n.Rule.Rule, answer) }
	q := ui.ParsedQuestion(option.Label, option.Get(r), c.T(option.Hint), set)
	if option.Values == nil {
		return q
	}
	names := slice.Map(option.Values, func(v ballot.OptionValue) string { return c.T(v.Name) })
	current := slices.IndexFunc(option.Values, func(v ballot.OptionValue) bool { return v.Value == option.Get(r) })
	q.Choice.Options, q.Value = names, names[max(0, current)]
	q.Parse = func(answer string, n *meeting.NewElection) error {
		return set(n, option.Values[ui.ChoiceIndex(names, answer)].Value)
	}
	return q
}

// ballotOptionFields returns form fields for the options of all types of ballot
// paper. Each field is filled in from the voting rule r. A field is left empty
// if its option does not apply to r.
func ballotOptionFields(c *ui.Context, r tally.Rule) []dialog.Field {
	fields := ui.FormFields(ballotTypeAndOptionQuestions(c, meeting.Rule{Rule: r}))
	values := slice.Map(fields, func(f dialog.Field) string { return f.Value })
	for i, f := range fields {
		if f.ShowIf != nil && !f.ShowIf(values) {
			fields[i].Value = ""
		}
	}
	return fields[1:]
}

// ballotTypeAndOptionQuestions returns the question about the type of ballot paper, followed by
// those about its options.
func ballotTypeAndOptionQuestions(c *ui.Context, r meeting.Rule) []ElectionQuestion {
	ballotType := ballotTypeQuestion(c, r)
	return append([]ElectionQuestion{ballotType}, ballotOptionQuestions(c, r.Rule, ballotType)...)
}
