package screen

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
	"thuky/tui/internal/widget"
)

// withQuota gives a rule another quota, and as many marks on a paper where the two were one number.
func withQuota(r meeting.Rule, quota int) meeting.Rule {
	r.Rule = r.WithQuota(quota)
	return r
}

// titleChanges say, a line each, how a title and its rule differ from what they were: as the form asks for them.
func titleChanges(c *Context, was, is meeting.NewTitle) []string {
	var out []string
	for _, f := range changedFields(asked(titleFields(c, was)), asked(titleFields(c, is))) {
		out = append(out, c.T(text.ChangedLine, c.T(f.label), cmp.Or(f.was, "–"), cmp.Or(f.is, "–")))
	}
	return out
}

var (
	bases = tally.Bases()
	no    = []bool{false, true}
)

// titleFields are the questions, in the order in which a rule is read aloud.
func titleFields(c *Context, n meeting.NewTitle) []titleField {
	blank := either(c, text.BlankCounts, text.BlankDoesNot)
	r := n.Rule
	const method, office, marking = 3, 14, 20 // their places
	papers := func(f titleField) titleField { // only they can be marked
		f.Asked = func(values []string) bool {
			return meeting.Methods()[find(choices(meeting.Methods(), words(c, text.Methods)), values[method])].Secret()
		}
		return f
	}
	boxes := func(f titleField) titleField { // a paper with names to strike out has none
		secret := papers(f).Asked
		f.Asked = func(values []string) bool { return secret(values) && values[marking] == c.T(text.MarkingBoxes) }
		return f
	}
	award := func(f titleField) titleField { // offices have no ceiling
		f.Asked = func(values []string) bool { return values[office] == c.T(text.Offices[meeting.Award]) }
		return f
	}
	return []titleField{
		line(text.TitleNameLabel, n.Name, "", func(n *meeting.NewTitle, s string) error { n.Name = s; return nil }),
		line(text.QuotaLabel, strconv.Itoa(r.Quota), c.T(text.QuotaHint), func(n *meeting.NewTitle, s string) error {
			return readNumber(s, &n.Rule.Quota)
		}),
		line(text.OfficialName, n.Official, c.T(text.OfficialHint), func(n *meeting.NewTitle, s string) error {
			n.Official = s
			return nil
		}),
		methodField(c, r),
		choice(text.BaseLabel, c.T(text.BaseHint), bases, r.Base, words(c, text.Bases),
			func(n *meeting.NewTitle, b tally.Base) { n.Rule.Base = b }),
		choice(text.StrictLabel, "", no, !r.Strict, either(c, text.MoreThan, text.AtLeast),
			func(n *meeting.NewTitle, least bool) { n.Rule.Strict = !least }),
		line(text.ThresholdLabel, r.Threshold.String(), c.T(text.ThresholdHint),
			func(n *meeting.NewTitle, s string) error {
				return readFraction(s, &n.Rule.Threshold)
			}),
		papers(line(
			text.MarksLabel, strconv.Itoa(r.Marks), c.T(text.MarksHint),
			func(n *meeting.NewTitle, s string) error { return readNumber(s, &n.Rule.Marks) },
		)),
		boxes(choice(text.BlankLabel, "", no, r.Blank == tally.BlankInvalid, blank,
			func(n *meeting.NewTitle, invalid bool) {
				n.Rule.Blank = map[bool]tally.Blank{false: tally.BlankValid, true: tally.BlankInvalid}[invalid]
			})),
		boxes(choice(text.BothLabel, "", no, r.Both == tally.BothName, either(c, text.BothSpoils, text.BothNoMark),
			func(n *meeting.NewTitle, name bool) {
				n.Rule.Both = map[bool]tally.Both{false: tally.BothPaper, true: tally.BothName}[name]
			})),
		choice(text.SealedLabel, "", no, r.Sealed, either(c, text.SealedNo, text.SealedYes),
			func(n *meeting.NewTitle, yes bool) { n.Rule.Sealed = yes }),
		choice(text.RecuseLabel, "", no, r.Recuse, either(c, text.RecuseNo, text.RecuseYes),
			func(n *meeting.NewTitle, yes bool) { n.Rule.Recuse = yes }),
		tieField(c, n),
		fromField(c, n),
		choice(text.OfficeLabel, "", offices, n.Office, words(c, text.Offices),
			func(n *meeting.NewTitle, o meeting.Office) { n.Office = o }),
		award(recipientsField(c, n)),
		award(line(text.CeilingLabel, ceilingText(n.Ceiling), c.T(text.CeilingHint),
			func(n *meeting.NewTitle, s string) error {
				if s == "" {
					n.Ceiling = meeting.Ceiling{}
					return nil
				}
				return readFraction(s, &n.Ceiling.Share)
			})),
		award(line(text.CeilingSource, n.Ceiling.Source, "", func(n *meeting.NewTitle, s string) error {
			if n.Ceiling != (meeting.Ceiling{}) {
				n.Ceiling.Source = s
			}
			return nil
		})),
		line(text.SourceLabel, r.Source, c.T(text.SourceHint), func(n *meeting.NewTitle, s string) error {
			n.Rule.Source = s
			return nil
		}),
		nobodyField(c, r),
		papers(markingField(c, r)),
	}
}

var offices = []meeting.Office{meeting.Award, meeting.HeadOffice, meeting.DeputyOffice}

// recipientsField asks who may get an award. Until that is stored it proposes what the name tells.
func recipientsField(c *Context, n meeting.NewTitle) titleField {
	all, called := []meeting.Recipients{meeting.Anybody, meeting.Individuals, meeting.Collectives}, words(c,
		text.Recipients)
	q := choice(text.RecipientsLabel, "", all, n.Recipients(), called,
		func(n *meeting.NewTitle, r meeting.Recipients) { n.For = r })
	if n.Name == "" {
		q.Follows = func(values []string) string { return called(meeting.RecipientsOf(values[0])) }
	}
	return q
}

// nobodyField asks what stands below the names of a ballot.
func nobodyField(c *Context, r meeting.Rule) titleField {
	called := func(n meeting.Nobody) string {
		if n == "" {
			return c.T(text.NobodyNone)
		}
		return c.T(n.Name())
	}
	return choice(text.NobodyLabel, c.T(text.NobodyHint), append([]meeting.Nobody{""}, meeting.Nobodies()...), r.Nobody,
		called,
		func(n *meeting.NewTitle, line meeting.Nobody) { n.Rule.Nobody = line })
}

func methodField(c *Context, r meeting.Rule) titleField {
	return choice(text.MethodLabel, "", meeting.Methods(), r.Method, words(c, text.Methods),
		func(n *meeting.NewTitle, m meeting.Method) { n.Rule.Method = m })
}

// markingField asks whether a paper has boxes.
func markingField(c *Context, r meeting.Rule) titleField {
	return choice(text.MarkingLabel, "", no, r.Strike, either(c, text.MarkingBoxes, text.MarkingStrike),
		func(n *meeting.NewTitle, strike bool) { n.Rule.Strike = strike })
}

// askAlone asks one thing of a title's rule. It has no key: F2 finds it by its name.
func (c *Context) askAlone(t *meeting.Title, name lang.Text, field func(*Context, meeting.Rule) titleField) Action {
	changed := t.NewTitle
	changed.Name += "."
	return open(nil, name, c.May(meeting.TitleChanged{NewTitle: changed}), func() dialog.Dialog {
		q := field(c, t.Rule)
		return c.form(t.Name, []dialog.Field{q.Field}, func(v []string) (meeting.Body, error) {
			b := meeting.TitleChanged{NewTitle: t.NewTitle}
			err := q.read(v[0], &b.NewTitle)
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
func tieField(c *Context, n meeting.NewTitle) titleField {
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
		return c.T(text.Of(r.Method, text.Ways[w]))
	}
	offered := slices.DeleteFunc(meeting.Ways(), func(w meeting.Way) bool {
		return w != now && !slices.Contains(c.M.WaysFor(n.Office), w)
	})
	return choice(text.Of(r.Method, text.TiesLabel), "", append([]meeting.Way{anyWay}, offered...), now, name,
		func(n *meeting.NewTitle, w meeting.Way) {
			n.Rule.Ties = nil
			if w != anyWay {
				n.Rule.Ties = []meeting.Way{w}
			}
		})
}

// fromField asks whose winners are the candidates: a title that stands before this one, or nobody's.
func fromField(c *Context, n meeting.NewTitle) titleField {
	sources := []meeting.ID{""}
	for _, t := range c.M.Titles {
		if t.ID == n.ID {
			break
		}
		sources = append(sources, t.ID)
	}
	name := func(id meeting.ID) string {
		if t := c.M.Title(id); t != nil {
			return t.Name
		}
		return c.T(text.FromNowhere)
	}
	return choice(text.FromLabel, c.T(text.FromHint), sources, n.From, name, func(n *meeting.NewTitle, id meeting.ID) {
		n.From = id
	})
}

// words names values by a table; either names false and true.
func words[T comparable](c *Context, table map[T]lang.Text) func(T) string {
	return func(v T) string { return c.T(table[v]) }
}

func either(c *Context, no, yes lang.Text) func(bool) string {
	return func(b bool) string { return c.T(map[bool]lang.Text{false: no, true: yes}[b]) }
}

// readFraction reads a fraction, or a whole percentage.
func readFraction(s string, into *tally.Fraction) error {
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
	n, err := number(s)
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
