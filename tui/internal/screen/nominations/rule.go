package nominations

import (
	"cmp"
	"slices"
	"strconv"
	"strings"

	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/meeting/tally"
	"thuky/tui/internal/dialog"
	"thuky/tui/internal/text"
	"thuky/tui/internal/ui"
	"thuky/tui/internal/widget"
)

// WithQuota returns r with a new number of seats. The number of marks allowed
// on a ballot paper changes too if the two were equal.
func WithQuota(r meeting.Rule, quota int) meeting.Rule {
	r.Rule = r.WithQuota(quota)
	return r
}

// titleChanges say, a line each, how a title and its rule differ from what they were: as the form asks for them.
func titleChanges(c *ui.Context, was, is meeting.NewTitle) []string {
	var out []string
	for _, f := range ui.ChangedFields(ui.Fields(TitleQuestions(c, was)), ui.Fields(TitleQuestions(c, is))) {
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
	const method, office, marking = 3, 14, 20       // their places
	papers := func(f TitleQuestion) TitleQuestion { // only they can be marked
		f.Asked = func(values []string) bool {
			return meeting.Methods()[ui.ChoiceIndex(ui.Labels(meeting.Methods(), ui.LabelFunc(c, text.Methods)),
				values[method])].Secret()
		}
		return f
	}
	boxes := func(f TitleQuestion) TitleQuestion { // a paper with names to strike out has none
		secret := papers(f).Asked
		f.Asked = func(values []string) bool { return secret(values) && values[marking] == c.T(text.MarkingBoxes) }
		return f
	}
	award := func(f TitleQuestion) TitleQuestion { // offices have no ceiling
		f.Asked = func(values []string) bool { return values[office] == c.T(text.Offices[meeting.Award]) }
		return f
	}
	return []TitleQuestion{
		ui.ParsedQuestion(text.TitleNameLabel, n.Name, "", func(n *meeting.NewTitle, s string) error {
			n.Name = s
			return nil
		}),
		ui.ParsedQuestion(text.QuotaLabel, strconv.Itoa(r.Quota), c.T(text.QuotaHint),
			func(n *meeting.NewTitle, s string) error {
				return readNumber(s, &n.Rule.Quota)
			}),
		ui.ParsedQuestion(text.OfficialName, n.Official, c.T(text.OfficialHint),
			func(n *meeting.NewTitle, s string) error {
				n.Official = s
				return nil
			}),
		methodField(c, r),
		ui.ChoiceQuestion(text.BaseLabel, c.T(text.BaseHint), bases, r.Base, ui.LabelFunc(c, text.Bases),
			func(n *meeting.NewTitle, b tally.Base) { n.Rule.Base = b }),
		ui.ChoiceQuestion(text.StrictLabel, "", ui.BoolChoices, !r.Strict,
			ui.BoolLabelFunc(c, text.MoreThan, text.AtLeast),
			func(n *meeting.NewTitle, least bool) { n.Rule.Strict = !least }),
		ui.ParsedQuestion(text.ThresholdLabel, r.Threshold.String(), c.T(text.ThresholdHint),
			func(n *meeting.NewTitle, s string) error {
				return ParseFraction(s, &n.Rule.Threshold)
			}),
		papers(ui.ParsedQuestion(
			text.MarksLabel, strconv.Itoa(r.Marks), c.T(text.MarksHint),
			func(n *meeting.NewTitle, s string) error { return readNumber(s, &n.Rule.Marks) },
		)),
		boxes(ui.ChoiceQuestion(text.BlankLabel, "", ui.BoolChoices, r.Blank == tally.BlankInvalid, blank,
			func(n *meeting.NewTitle, invalid bool) {
				n.Rule.Blank = map[bool]tally.Blank{false: tally.BlankValid, true: tally.BlankInvalid}[invalid]
			})),
		boxes(ui.ChoiceQuestion(text.BothLabel, "", ui.BoolChoices, r.Both == tally.BothName,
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
		tieField(c, n),
		fromField(c, n),
		ui.ChoiceQuestion(text.OfficeLabel, "", offices, n.Office, ui.LabelFunc(c, text.Offices),
			func(n *meeting.NewTitle, o meeting.Office) { n.Office = o }),
		award(recipientsField(c, n)),
		award(ui.ParsedQuestion(text.CeilingLabel, ceilingText(n.Ceiling), c.T(text.CeilingHint),
			func(n *meeting.NewTitle, s string) error {
				if s == "" {
					n.Ceiling = meeting.Ceiling{}
					return nil
				}
				return ParseFraction(s, &n.Ceiling.Share)
			})),
		award(ui.ParsedQuestion(text.CeilingSource, n.Ceiling.Source, "", func(n *meeting.NewTitle, s string) error {
			if n.Ceiling != (meeting.Ceiling{}) {
				n.Ceiling.Source = s
			}
			return nil
		})),
		ui.ParsedQuestion(text.SourceLabel, r.Source, c.T(text.SourceHint), func(n *meeting.NewTitle, s string) error {
			n.Rule.Source = s
			return nil
		}),
		nobodyField(c, r),
		papers(markingField(c, r)),
	}
}

var offices = []meeting.Office{meeting.Award, meeting.HeadOffice, meeting.DeputyOffice}

// recipientsField asks who may get an award. Until that is stored it proposes what the name tells.
func recipientsField(c *ui.Context, n meeting.NewTitle) TitleQuestion {
	all, called := []meeting.Recipients{meeting.Anybody, meeting.Individuals, meeting.Collectives}, ui.LabelFunc(c,
		text.Recipients)
	q := ui.ChoiceQuestion(text.RecipientsLabel, "", all, n.Recipients(), called,
		func(n *meeting.NewTitle, r meeting.Recipients) { n.For = r })
	if n.Name == "" {
		q.Follows = func(values []string) string { return called(meeting.RecipientsOf(values[0])) }
	}
	return q
}

// nobodyField asks what stands below the names of a ballot.
func nobodyField(c *ui.Context, r meeting.Rule) TitleQuestion {
	called := func(n meeting.Nobody) string {
		if n == "" {
			return c.T(text.NobodyNone)
		}
		return c.T(n.Name())
	}
	return ui.ChoiceQuestion(text.NobodyLabel, c.T(text.NobodyHint),
		append([]meeting.Nobody{""}, meeting.Nobodies()...), r.Nobody,
		called,
		func(n *meeting.NewTitle, line meeting.Nobody) { n.Rule.Nobody = line })
}

func methodField(c *ui.Context, r meeting.Rule) TitleQuestion {
	return ui.ChoiceQuestion(text.MethodLabel, "", meeting.Methods(), r.Method, ui.LabelFunc(c, text.Methods),
		func(n *meeting.NewTitle, m meeting.Method) { n.Rule.Method = m })
}

// markingField asks whether a paper has boxes.
func markingField(c *ui.Context, r meeting.Rule) TitleQuestion {
	return ui.ChoiceQuestion(text.MarkingLabel, "", ui.BoolChoices, r.Strike,
		ui.BoolLabelFunc(c, text.MarkingBoxes, text.MarkingStrike),
		func(n *meeting.NewTitle, strike bool) { n.Rule.Strike = strike })
}

// askAlone asks one thing of a title's rule. It has no key: F2 finds it by its name.
func askAlone(
	c *ui.Context, t *meeting.Title, name lang.Text, field func(*ui.Context, meeting.Rule) TitleQuestion,
) ui.Action {
	changed := t.NewTitle
	changed.Name += "."
	return ui.DialogAction(nil, name, c.CheckFunc(meeting.TitleChanged{NewTitle: changed}), func() dialog.Dialog {
		q := field(c, t.Rule)
		return c.NewForm(t.Name, []dialog.Field{q.Field}, func(v []string) (meeting.Body, error) {
			b := meeting.TitleChanged{NewTitle: t.NewTitle}
			err := q.Parse(v[0], &b.NewTitle)
			return b, err
		})
	})
}

func ceilingText(c meeting.Ceiling) string {
	if c == (meeting.Ceiling{}) {
		return ""
	}
	return c.Share.String()
}

// tieField asks which way a tie is settled: one of them, or any.
func tieField(c *ui.Context, n meeting.NewTitle) TitleQuestion {
	r := n.Rule
	const anyWay = meeting.Way("")
	now := anyWay
	if len(r.Ties) > 0 {
		now = r.Ties[0]
	}
	name := func(w meeting.Way) string {
		if w == anyWay {
			return c.T(text.TiesAny)
		}
		return c.T(text.ForMethod(r.Method, text.Ways[w]))
	}
	offered := slices.DeleteFunc(meeting.Ways(), func(w meeting.Way) bool {
		return w != now && !slices.Contains(c.Meeting.WaysFor(n.Office), w)
	})
	return ui.ChoiceQuestion(text.ForMethod(r.Method, text.TiesLabel), "", append([]meeting.Way{anyWay}, offered...),
		now,
		name,
		func(n *meeting.NewTitle, w meeting.Way) {
			n.Rule.Ties = nil
			if w != anyWay {
				n.Rule.Ties = []meeting.Way{w}
			}
		})
}

// fromField asks whose winners are the candidates: a title that stands before this one, or nobody's.
func fromField(c *ui.Context, n meeting.NewTitle) TitleQuestion {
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
		func(n *meeting.NewTitle, id meeting.ID) {
			n.From = id
		})
}

// ParseFraction parses a fraction or a whole percentage and stores it in into.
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

func readNumber(s string, into *int) error {
	n, err := ui.ParseInt(s)
	*into = n
	return err
}

// ruleAge says how old the text of a rule is where it may hold no more; empty where nothing of the kind is known.
func ruleAge(f widget.Frame, p meeting.Profile) string {
	if p.Outdated == "" {
		return ""
	}
	from := lang.Same(p.Rule.Source)
	if p.Year > 0 {
		from = text.RuleYear.With(p.Year)
	}
	return f.T(text.Outdated[p.Outdated], from)
}
