package nominations

import (
	"cmp"
	"slices"
	"strconv"
	"strings"

	"thuky/meeting"
	"thuky/meeting/ballot"
	"thuky/meeting/lang"
	"thuky/meeting/tally"
	"thuky/tui/internal/dialog"
	"thuky/tui/internal/text"
	"thuky/tui/internal/ui"
	"thuky/tui/internal/widget"
)

// WithQuota returns the voting rule r with a new number of seats. If r allowed
// exactly one mark per seat on a ballot paper, the result does too.
func WithQuota(r meeting.Rule, quota int) meeting.Rule {
	r.Rule = r.WithQuota(quota)
	return r
}

// describeTitleChanges compares two versions of an election or award. It
// returns a line for each field of the election form that changed.
func describeTitleChanges(c *ui.Context, before, after meeting.NewTitle) []string {
	var out []string
	for _, f := range ui.ChangedFields(ui.Fields(TitleQuestions(c, before)), ui.Fields(TitleQuestions(c, after))) {
		out = append(out, c.T(text.ChangedLine, c.T(f.Label), cmp.Or(f.Old, "–"), cmp.Or(f.New, "–")))
	}
	return out
}

var bases = tally.Bases()

// TitleQuestions returns the questions about an election or award and its
// voting rule, in the order in which a rule is read aloud.
func TitleQuestions(c *ui.Context, n meeting.NewTitle) []TitleQuestion {
	blank := ui.BoolLabelFunc(c, text.BlankCounts, text.BlankDoesNot)
	r := n.Rule
	// The positions in the result of the questions that others depend on.
	const methodIndex, officeIndex, markingIndex = 3, 14, 20
	// Questions about marking apply only to a vote with ballot papers.
	ifSecret := func(f TitleQuestion) TitleQuestion {
		f.ShowIf = func(values []string) bool {
			labels := ui.Labels(meeting.Methods(), ui.LabelFunc(c, text.Methods))
			return meeting.Methods()[ui.ChoiceIndex(labels, values[methodIndex])].Secret()
		}
		return f
	}
	// Questions about boxes apply only to the plain type of ballot paper.
	ifBoxes := func(f TitleQuestion) TitleQuestion {
		secret := ifSecret(f).ShowIf
		f.ShowIf = func(values []string) bool {
			return secret(values) && values[markingIndex] == c.T(ballot.Plain().Name)
		}
		return f
	}
	// Only awards have a type of recipient and a ceiling.
	ifAward := func(f TitleQuestion) TitleQuestion {
		f.ShowIf = func(values []string) bool { return values[officeIndex] == c.T(text.Offices[meeting.Award]) }
		return f
	}
	return []TitleQuestion{
		ui.ParsedQuestion(text.TitleNameLabel, n.Name, "", func(n *meeting.NewTitle, s string) error {
			n.Name = s
			return nil
		}),
		ui.ParsedQuestion(text.QuotaLabel, strconv.Itoa(r.Quota), c.T(text.QuotaHint),
			func(n *meeting.NewTitle, s string) error { return parseIntInto(s, &n.Rule.Quota) }),
		ui.ParsedQuestion(text.OfficialName, n.Official, c.T(text.OfficialHint),
			func(n *meeting.NewTitle, s string) error {
				n.Official = s
				return nil
			}),
		methodQuestion(c, r),
		ui.ChoiceQuestion(text.BaseLabel, c.T(text.BaseHint), bases, r.Base, ui.LabelFunc(c, text.Bases),
			func(n *meeting.NewTitle, b tally.Base) { n.Rule.Base = b }),
		ui.ChoiceQuestion(text.StrictLabel, "", ui.BoolChoices, !r.Strict,
			ui.BoolLabelFunc(c, text.MoreThan, text.AtLeast),
			func(n *meeting.NewTitle, least bool) { n.Rule.Strict = !least }),
		ui.ParsedQuestion(text.ThresholdLabel, r.Threshold.String(), c.T(text.ThresholdHint),
			func(n *meeting.NewTitle, s string) error { return ParseFraction(s, &n.Rule.Threshold) }),
		ifSecret(ui.ParsedQuestion(
			text.MarksLabel, strconv.Itoa(r.Marks), c.T(text.MarksHint),
			func(n *meeting.NewTitle, s string) error { return parseIntInto(s, &n.Rule.Marks) },
		)),
		ifBoxes(ui.ChoiceQuestion(text.BlankLabel, "", ui.BoolChoices, r.Blank == tally.BlankInvalid, blank,
			func(n *meeting.NewTitle, invalid bool) {
				n.Rule.Blank = map[bool]tally.Blank{false: tally.BlankValid, true: tally.BlankInvalid}[invalid]
			})),
		ifBoxes(ui.ChoiceQuestion(text.BothLabel, "", ui.BoolChoices, r.Both == tally.BothName,
			ui.BoolLabelFunc(c, text.BothSpoils, text.BothNoMark),
			func(n *meeting.NewTitle, name bool) {
				n.Rule.Both = map[bool]tally.Both{false: tally.BothPaper, true: tally.BothName}[name]
			})),
		ui.ChoiceQuestion(text.SealedLabel, "", ui.BoolChoices, r.Sealed,
			ui.BoolLabelFunc(c, text.SealedNo, text.SealedYes),
			func(n *meeting.NewTitle, yes bool) { n.Rule.Sealed = yes }),
		ui.ChoiceQuestion(text.RecuseLabel, "", ui.BoolChoices, r.Recuse,
			ui.BoolLabelFunc(c, text.RecuseNo, text.RecuseYes),
			func(n *meeting.NewTitle, yes bool) { n.Rule.Recuse = yes }),
		tieBreakQuestion(c, n),
		candidateSourceQuestion(c, n),
		ui.ChoiceQuestion(text.OfficeLabel, "", offices, n.Office, ui.LabelFunc(c, text.Offices),
			func(n *meeting.NewTitle, o meeting.Office) { n.Office = o }),
		ifAward(recipientsQuestion(c, n)),
		ifAward(ui.ParsedQuestion(text.CeilingLabel, formatCeiling(n.Ceiling), c.T(text.CeilingHint),
			func(n *meeting.NewTitle, s string) error {
				if s == "" {
					n.Ceiling = meeting.Ceiling{}
					return nil
				}
				return ParseFraction(s, &n.Ceiling.Share)
			})),
		ifAward(ui.ParsedQuestion(text.CeilingSource, n.Ceiling.Source, "", func(n *meeting.NewTitle, s string) error {
			if n.Ceiling != (meeting.Ceiling{}) {
				n.Ceiling.Source = s
			}
			return nil
		})),
		ui.ParsedQuestion(text.SourceLabel, r.Source, c.T(text.SourceHint), func(n *meeting.NewTitle, s string) error {
			n.Rule.Source = s
			return nil
		}),
		noneOfTheseQuestion(c, r),
		ifSecret(markingQuestion(c, r)),
	}
}

var offices = []meeting.Office{meeting.Award, meeting.HeadOffice, meeting.DeputyOffice}

// recipientsQuestion returns the question about who may receive an award. For a
// new award, the default is guessed from the name as it is typed.
func recipientsQuestion(c *ui.Context, n meeting.NewTitle) TitleQuestion {
	choices := []meeting.Recipients{meeting.Anybody, meeting.Individuals, meeting.Collectives}
	label := ui.LabelFunc(c, text.Recipients)
	q := ui.ChoiceQuestion(text.RecipientsLabel, "", choices, n.Recipients(), label,
		func(n *meeting.NewTitle, r meeting.Recipients) { n.For = r })
	if n.Name == "" {
		q.DeriveValue = func(values []string) string { return label(meeting.RecipientsOf(values[0])) }
	}
	return q
}

// noneOfTheseQuestion returns the question about which "none of these" option,
// if any, is printed below the candidates on the ballot paper.
func noneOfTheseQuestion(c *ui.Context, r meeting.Rule) TitleQuestion {
	label := func(n meeting.Nobody) string {
		if n == "" {
			return c.T(text.NobodyNone)
		}
		return c.T(n.Name())
	}
	choices := append([]meeting.Nobody{""}, meeting.Nobodies()...)
	return ui.ChoiceQuestion(text.NobodyLabel, c.T(text.NobodyHint), choices, r.Nobody, label,
		func(n *meeting.NewTitle, line meeting.Nobody) { n.Rule.Nobody = line })
}

// methodQuestion returns the question about the voting method.
func methodQuestion(c *ui.Context, r meeting.Rule) TitleQuestion {
	return ui.ChoiceQuestion(text.MethodLabel, "", meeting.Methods(), r.Method, ui.LabelFunc(c, text.Methods),
		func(n *meeting.NewTitle, m meeting.Method) { n.Rule.Method = m })
}

// markingQuestion returns the question about the type of ballot paper, such as
// whether voters tick boxes or strike out names.
func markingQuestion(c *ui.Context, r meeting.Rule) TitleQuestion {
	return ui.ChoiceQuestion(text.MarkingLabel, "", ballot.Definitions(), ballot.DefinitionOf(r.Rule),
		func(d *ballot.Definition) string { return c.T(d.Name) },
		func(n *meeting.NewTitle, d *ballot.Definition) { n.Rule.Rule = d.Apply(n.Rule.Rule) })
}

// singleQuestionAction returns a command palette action that edits one setting
// of the voting rule of t, in a form with only that question.
func singleQuestionAction(
	c *ui.Context, t *meeting.Title, name lang.Text, question func(*ui.Context, meeting.Rule) TitleQuestion,
) ui.Action {
	changed := t.NewTitle
	changed.Name += "."
	return ui.DialogAction(nil, name, c.CheckFunc(meeting.TitleChanged{NewTitle: changed}), func() dialog.Dialog {
		q := question(c, t.Rule)
		return c.NewForm(t.Name, []dialog.Field{q.Field}, func(v []string) (meeting.Body, error) {
			b := meeting.TitleChanged{NewTitle: t.NewTitle}
			err := q.Parse(v[0], &b.NewTitle)
			return b, err
		})
	})
}

// formatCeiling formats an award's recommended limit on winners, which is a
// share of the candidates or members. It returns "" if there is no limit.
func formatCeiling(c meeting.Ceiling) string {
	if c == (meeting.Ceiling{}) {
		return ""
	}
	return c.Share.String()
}

// tieBreakQuestion returns the form question about how a tie is settled. The
// user can require one method, such as drawing lots, or allow any.
func tieBreakQuestion(c *ui.Context, n meeting.NewTitle) TitleQuestion {
	r := n.Rule
	const anyWay = meeting.Way("")
	current := anyWay
	if len(r.Ties) > 0 {
		current = r.Ties[0]
	}
	name := func(w meeting.Way) string {
		if w == anyWay {
			return c.T(text.TiesAny)
		}
		return c.T(text.ForMethod(r.Method, text.Ways[w]))
	}
	offered := slices.DeleteFunc(meeting.Ways(), func(w meeting.Way) bool {
		return w != current && !slices.Contains(c.Meeting.WaysFor(n.Office), w)
	})
	choices := append([]meeting.Way{anyWay}, offered...)
	return ui.ChoiceQuestion(text.ForMethod(r.Method, text.TiesLabel), "", choices, current, name,
		func(n *meeting.NewTitle, w meeting.Way) {
			n.Rule.Ties = nil
			if w != anyWay {
				n.Rule.Ties = []meeting.Way{w}
			}
		})
}

// candidateSourceQuestion returns the form question about whether the
// candidates for n are the winners of another election, and of which. Only
// elections listed before n are offered.
func candidateSourceQuestion(c *ui.Context, n meeting.NewTitle) TitleQuestion {
	sources := []meeting.ID{""}
	for _, t := range c.Meeting.Titles {
		if t.ID == n.ID {
			break
		}
		sources = append(sources, t.ID)
	}
	name := func(id meeting.ID) string {
		if t := c.Meeting.Title(id); t != nil {
			return t.Name
		}
		return c.T(text.FromNowhere)
	}
	return ui.ChoiceQuestion(text.FromLabel, c.T(text.FromHint), sources, n.From, name,
		func(n *meeting.NewTitle, id meeting.ID) { n.From = id })
}

// ParseFraction parses a fraction or a whole percentage, such as "2/3" or
// "75%", and stores the result through the pointer.
func ParseFraction(s string, into *tally.Fraction) error {
	if percent, ok := strings.CutSuffix(s, "%"); ok {
		s = strings.TrimSpace(percent) + "/100"
	}
	f, err := tally.ParseFraction(s)
	if err != nil {
		return &meeting.Refusal{Why: text.ErrFraction, Details: []any{s}}
	}
	*into = f
	return nil
}

// parseIntInto parses a whole number and stores it through the pointer. On
// error, it stores 0.
func parseIntInto(s string, into *int) error {
	n, err := ui.ParseInt(s)
	*into = n
	return err
}

// outdatedRuleWarning returns a warning that the regulation behind p may no
// longer apply, with its year or source. It returns "" if the regulation is not
// known to be outdated.
func outdatedRuleWarning(f widget.Frame, p meeting.Profile) string {
	if p.Outdated == "" {
		return ""
	}
	from := lang.Same(p.Rule.Source)
	if p.Year > 0 {
		from = text.RuleYear.With(p.Year)
	}
	return f.T(text.Outdated[p.Outdated], from)
}
