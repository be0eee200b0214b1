package nominations

import (
	"slices"

	"thuky/meeting"
	"thuky/meeting/ballot"
	"thuky/meeting/tally"
	"thuky/tui/internal/dialog"
	"thuky/tui/internal/text"
	"thuky/tui/internal/ui"
)

// markingQuestion returns the question about the type of ballot paper, such as
// whether voters tick boxes or strike out names.
func markingQuestion(c *ui.Context, r meeting.Rule) TitleQuestion {
	return ui.ChoiceQuestion(text.MarkingLabel, "", ballot.Definitions(), ballot.DefinitionOf(r.Rule),
		func(d *ballot.Definition) string { return c.T(d.Name) },
		func(n *meeting.NewTitle, d *ballot.Definition) { n.Rule.Rule = d.ApplyIn(c.Locale.Lang(), n.Rule.Rule) })
}

// definitionNamed returns the type of ballot paper for an answer to markingQuestion.
func definitionNamed(c *ui.Context, answer string) *ballot.Definition {
	definitions := ballot.Definitions()
	names := ui.Labels(definitions, func(d *ballot.Definition) string { return c.T(d.Name) })
	return definitions[ui.ChoiceIndex(names, answer)]
}

// optionQuestions returns the questions that all types of ballot paper add to the
// form for the rule r. Each is shown only while its type is chosen. In the form
// they must directly follow markingQuestion, whose position is "marking".
func optionQuestions(c *ui.Context, r tally.Rule, marking int) (questions []TitleQuestion) {
	for _, d := range ballot.Definitions() {
		start, first := d.ApplyIn(c.Locale.Lang(), r), len(questions)
		for _, option := range d.Options {
			earlier, q := slices.Clone(questions[first:]), optionQuestion(c, option, start)
			q.ShowIf = func(values []string) bool {
				if values[marking] != c.T(d.Name) {
					return false
				}
				n := meeting.NewTitle{Rule: meeting.Rule{Rule: start}}
				n, _ = parseChangedAnswers(earlier, values, marking+1+first, n) // saving reports the error
				return option.Applies == nil || option.Applies(n.Rule.Rule)
			}
			questions = append(questions, q)
		}
	}
	return questions
}

// optionQuestion returns the question about an option, with its answer under the
// rule r.
func optionQuestion(c *ui.Context, option ballot.Option, r tally.Rule) TitleQuestion {
	set := func(n *meeting.NewTitle, answer string) error { return option.Set(&n.Rule.Rule, answer) }
	q := ui.ParsedQuestion(option.Label, option.Get(r), c.T(option.Hint), set)
	if option.Values == nil {
		return q
	}
	names := ui.Labels(option.Values, func(v ballot.OptionValue) string { return c.T(v.Name) })
	current := slices.IndexFunc(option.Values, func(v ballot.OptionValue) bool { return v.Value == option.Get(r) })
	q.Choices, q.Value = names, names[max(0, current)]
	q.Parse = func(answer string, n *meeting.NewTitle) error {
		return set(n, option.Values[ui.ChoiceIndex(names, answer)].Value)
	}
	return q
}

// ownOptionFields returns the fields of optionQuestions, without a value for those
// that do not apply to the rule r.
func ownOptionFields(c *ui.Context, r tally.Rule) []dialog.Field {
	fields := ui.Fields(paperQuestions(c, meeting.Rule{Rule: r}))
	values := ui.Labels(fields, func(f dialog.Field) string { return f.Value })
	for i, f := range fields {
		if f.ShowIf != nil && !f.ShowIf(values) {
			fields[i].Value = ""
		}
	}
	return fields[1:]
}

// paperQuestions returns the question about the type of ballot paper, followed by
// those about its options.
func paperQuestions(c *ui.Context, r meeting.Rule) []TitleQuestion {
	return append([]TitleQuestion{markingQuestion(c, r)}, optionQuestions(c, r.Rule, 0)...)
}

// parseChangedAnswers returns n with the answers to those questions that are shown
// and that the user has changed. The first question has the position "first" among
// the form's values.
//
// Parsing an unchanged answer could lose data: a rule may allow several ways to
// settle a tie, but the form shows only the first.
func parseChangedAnswers(
	questions []TitleQuestion, values []string, first int, n meeting.NewTitle,
) (meeting.NewTitle, error) {
	for i, q := range questions {
		answer := values[first+i]
		if answer == q.Value || (q.ShowIf != nil && !q.ShowIf(values)) {
			continue
		}
		if err := q.Parse(answer, &n); err != nil {
			return n, &dialog.FieldError{Field: first + i, Err: err}
		}
	}
	return n, nil
}

// markingAction returns the palette command that sets the type of ballot paper of t
// and its options.
func markingAction(c *ui.Context, t *meeting.Title) ui.Action {
	changed := t.NewTitle
	changed.Name += "."
	return ui.DialogAction(nil, text.MarkingSet, c.CheckFunc(meeting.TitleChanged{NewTitle: changed}),
		func() dialog.Dialog {
			questions := paperQuestions(c, t.Rule)
			return c.NewForm(t.Name, ui.Fields(questions), func(values []string) (meeting.Body, error) {
				n, err := parseChangedAnswers(questions, values, 0, t.NewTitle)
				return meeting.TitleChanged{NewTitle: n.FittedToBallotType()}, err
			})
		})
}
