package nominations

import (
	"reflect"
	"slices"

	"thuky/meeting"
	"thuky/tui/internal/dialog"
	"thuky/tui/internal/text"
	"thuky/tui/internal/ui"
)

// TitleQuestion is a question about an election or award.
type TitleQuestion = ui.Question[meeting.NewTitle]

// titleForm edits a title with its rule, or makes a new one.
func titleForm(c *ui.Context, t *meeting.Title) dialog.Dialog {
	name := text.TitleEdit
	n := meeting.NewTitle{ID: c.NewID(), Rule: c.Meeting.ElectionRule().Rule}
	n.Rule.Quota, n.Rule.Marks, n.Office = 1, 1, c.Meeting.Info.OfficeOf("", 0)
	if t != nil {
		n = t.NewTitle
	} else {
		name, n.Shared = text.TitleAdd, len(c.Meeting.Titles) > 0 && !slices.ContainsFunc(c.Meeting.Titles,
			func(o *meeting.Title) bool { return !o.Shared })
	}
	questions := folded(c, n, TitleQuestions(c, n))
	return c.NewForm(c.T(name), ui.Fields(questions), func(values []string) (meeting.Body, error) {
		answer := n
		for i, f := range questions {
			if values[i] == f.Value || f.Asked != nil && !f.Asked(values) { // several ways of a tie stay several while nobody chooses one
				continue
			}
			if err := f.Parse(values[i], &answer); err != nil {
				return nil, err
			}
		}
		if answer.Rule.Marks == n.Rule.Marks { // nobody has set them apart
			answer.Rule.Marks = WithQuota(n.Rule, answer.Rule.Quota).Marks
		}
		answer.Rule = answer.Rule.Contested()
		if t == nil {
			if answer.Office == n.Office { // the name tells
				answer.Office = c.Meeting.Info.OfficeOf(answer.Name, answer.Rule.Quota)
			}
			return meeting.TitleAdded{NewTitle: answer.WithRecipients()}, nil
		}
		return meeting.TitleChanged{NewTitle: answer}, nil
	})
}

// folded has a title asked for by its name, its seats and a rule; all else about it is asked only where that is chosen in the place
// of a rule.
func folded(c *ui.Context, n meeting.NewTitle, questions []TitleQuestion) []TitleQuestion {
	const rule = 2 // its place
	bare := n.Rule.Rule
	bare.Quota = 0 // which is asked for beside it
	tip := c.T(text.RuleDetailsTip)
	rules, names, notes := []meeting.Profile{{}}, []string{text.FormatRuleShort(c, n.Rule.Method, bare)}, []string{tip}
	for _, p := range c.Meeting.Offered(c.Profiles()) {
		if reflect.DeepEqual(p.On(n).Rule, n.Rule) {
			names[0], notes[0] = ruleName(c.Frame, p), ruleNote(c.Frame, p)+" "+tip
			continue
		}
		rules, names, notes = append(rules, p), append(names, ruleName(c.Frame, p)), append(notes, ruleNote(c.Frame, p))
	}
	details := c.T(text.RuleDetails)
	names, notes = append(names, details), append(notes, tip)
	for i := range questions[rule:] {
		q := &questions[rule+i]
		asked := q.Asked
		q.Asked = func(values []string) bool {
			return values[rule] == details && (asked == nil || asked(slices.Delete(slices.Clone(values), rule, rule+1)))
		}
	}
	field := dialog.Field{Label: text.RuleN, Choices: names, Value: names[0], Notes: notes}
	return slices.Insert(questions, rule,
		TitleQuestion{Field: field, Parse: func(s string, into *meeting.NewTitle) error {
			if s == details {
				return nil
			}
			seats := into.Rule.Quota
			*into = rules[slices.Index(names, s)].On(*into)
			if seats != n.Rule.Quota {
				into.Rule = WithQuota(into.Rule, seats)
			}
			return nil
		}})
}
