package vote

import (
	"cmp"
	"slices"
	"strings"

	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/meeting/name"
	"thuky/meeting/paper"
	"thuky/meeting/tally"
	"thuky/tui/internal/dialog"
	"thuky/tui/internal/request"
	"thuky/tui/internal/screen/nominations"
	"thuky/tui/internal/screen/people"
	"thuky/tui/internal/text"
	"thuky/tui/internal/ui"
)

// motion is one that is being put to the vote.
type motion struct {
	meeting.RoundOpened
	rule  meeting.Rule
	other bool // the rule is none of those on offer
}

func (x motion) body() meeting.RoundOpened {
	x.Rule = &x.rule
	if x.Amends == "" {
		x.About = cmp.Or(x.About, meeting.MatterOf(x.Question))
	}
	return x.RoundOpened
}

// newMotion is the next one, by the rule that is usual here: the Chair has a casting vote where there was one before.
func newMotion(c *ui.Context) motion {
	rules := meeting.MotionRules(c.Locale.Lang())
	x := motion{RoundOpened: meeting.RoundOpened{ID: c.NewID(), Question: "?"}, rule: rules[0].Rule}
	if slices.ContainsFunc(c.Meeting.Rounds, func(r *meeting.Round) bool { return r.Title == "" && slices.Contains(r.Ties, meeting.ChairWay) }) {
		x.rule = rules[1].Rule
	}
	if c.Form.Persons && slices.ContainsFunc(c.Meeting.Titles, func(t *meeting.Title) bool { return t.Office != meeting.Award && t.Rule.Base == tally.Members }) {
		at := slices.IndexFunc(rules, func(p meeting.Profile) bool { return p.Rule.Base == tally.Members })
		x.rule = rules[max(0, at)].Rule // whoever is elected by all members has motions carried by them: a đại hội
	}
	return x
}

// MotionAction returns the action that puts a motion to the vote. It is
// available on every screen.
func MotionAction(c *ui.Context) ui.Action {
	x := newMotion(c)
	ask := ui.DialogAction([]string{"f5"}, text.MotionOpen, c.CheckFunc(x.body()), func() dialog.Dialog {
		if x.Question = ""; c.Meeting.RunningItem() != nil {
			x.Question = ItemMotionText(c, c.Meeting.RunningItem())
		}
		hint := c.T(text.QuestionHint, c.InMeetingLanguage(text.QuestionExample))
		if slices.ContainsFunc(c.Meeting.Rounds, amendable) { // it may be an amendment that is to be put
			hint = c.T(text.AmendmentKey)
		}
		return put(c, text.MotionOpen, motionQuestions(c, x, hint, movers(c, x.Motion)), x)
	})
	ask.TakesText = true
	return ask
}

// motionQuestions ask for all that is said of a motion.
func motionQuestions(c *ui.Context, x motion, hint string, movers []ui.Question[motion]) []ui.Question[motion] {
	said := ui.ParsedQuestion(text.Question, x.Question, hint, func(x *motion, s string) error {
		return readMotion(c, x, s)
	})
	return slices.Concat([]ui.Question[motion]{said}, movers, majority(c, x, 1+len(movers)),
		[]ui.Question[motion]{matter(c, x)})
}

// matter asks what a motion is about where its words, the form's first, seem to be about procedure.
func matter(c *ui.Context, x motion) ui.Question[motion] {
	called := ui.LabelFunc(c, text.Matters)
	q := ui.ChoiceQuestion(text.MatterLabel, c.T(text.MatterHint), meeting.Matters(),
		cmp.Or(x.About, meeting.MatterOf(x.Question)), called,
		func(x *motion, m meeting.Matter) { x.About = m })
	q.Follows = func(values []string) string { return called(meeting.MatterOf(values[0])) }
	q.Asked = func(values []string) bool { return meeting.MatterOf(values[0]) != meeting.Business }
	return q
}

// PutItemMotion returns a request that puts the motion proposed by the agenda
// item it to the vote.
func PutItemMotion(c *ui.Context, it *meeting.Item) request.Request {
	x := newMotion(c)
	x.Question = ItemMotionText(c, it)
	return putMoved(c, x)
}

// putMoved puts a motion that is worded, and asks only who moved it, where that is recorded and nobody has said so.
func putMoved(c *ui.Context, x motion) request.Request {
	if movers := movers(c, x.Motion); movers != nil && x.Mover == "" {
		return ui.OpenDialog{Dialog: put(c, lang.Same(x.Question), movers, x)}
	}
	return openMotionVote(x.body())
}

// DueMotionText returns the text of the motion that due asks to put to the
// vote.
func DueMotionText(c *ui.Context, due meeting.Due) string {
	switch {
	case due.Round != nil:
		return due.Round.Subject
	case due.Motion != nil:
		return due.Motion.Question
	}
	return cmp.Or(ItemMotionText(c, due.Item), due.Item.Name)
}

// PutAgain returns a request that repeats the vote r, whose result was declared
// void, with the same motion and rule.
func PutAgain(c *ui.Context, r *meeting.Round) request.Request {
	x := newMotion(c)
	x.Question, x.Motion = r.Subject, meeting.Motion{Mover: r.Mover, Seconder: r.Seconder, About: r.About}
	x.rule.Method, x.rule.Rule = r.Method, r.Rule
	return openMotionVote(x.body())
}

// put asks about a motion, and opens the vote on it.
func put(c *ui.Context, title lang.Text, asks []ui.Question[motion], x motion) dialog.Dialog {
	return c.NewForm(c.T(title), ui.Fields(asks), func(v []string) (meeting.Body, error) {
		put, err := ui.ParseAnswers(asks, v, x)
		return put.body(), err
	}, ui.GoTo{Screen: ui.VoteScreen, Round: x.ID, EnterHands: true})
}

// readMotion takes the text of a motion. Who moved and who seconded it may follow behind “|”, where nobody asks for them; what names
// nobody of the meeting is part of the text.
func readMotion(c *ui.Context, x *motion, s string) error {
	const parts = 3
	said := append(ui.ColumnSeparator().Split(s, parts), "", "")
	nobody := func(part string) bool { // a name, or whole words of one, with or without a form of address
		words := func(s string) string { return " " + name.Search(s) + " " }
		return part != "" && !slices.ContainsFunc(people.KnownNames(c), func(known string) bool {
			return strings.Contains(words(known), words(part)) || strings.Contains(words(part), words(known))
		})
	}
	if slices.ContainsFunc(said[1:], nobody) {
		said = []string{s, "", ""}
	}
	x.Question, x.Mover, x.Seconder = said[0], said[1], said[2]
	return nil
}

// movers ask who moves a motion and who seconds it: in English, and where somebody has said so before.
func movers(c *ui.Context, now meeting.Motion) []ui.Question[motion] {
	if c.Locale.Lang() != lang.English && !slices.ContainsFunc(c.Meeting.Rounds, func(r *meeting.Round) bool { return r.Mover != "" || r.Seconder != "" }) {
		return nil
	}
	asks := moved(c, now)
	for i, ask := range asks {
		asks[i].Parse = func(s string, into *motion) error {
			if s == "" { // it may stand behind the text
				return nil
			}
			return ask.Parse(s, into)
		}
	}
	return asks
}

// moved are the questions who moves a motion and who seconds it, as far as that is known.
func moved(c *ui.Context, now meeting.Motion) []ui.Question[motion] {
	asks := []ui.Question[motion]{
		ui.TextQuestion(text.MovedBy, now.Mover, "", func(x *motion) *string { return &x.Mover }),
		ui.TextQuestion(text.SecondedBy, now.Seconder, "", func(x *motion) *string { return &x.Seconder }),
	}
	for i := range asks {
		asks[i].Field = people.PresentMemberField(c, asks[i].Field)
		asks[i].Aside = true
	}
	return asks
}

// majority asks how a motion is voted on, and by which rule: one on offer, or another. It stands behind so many other questions.
func majority(c *ui.Context, x motion, behind int) []ui.Question[motion] {
	rules := append(meeting.MotionRules(c.Locale.Lang()), meeting.Profile{}) // the last stands for another
	places := make([]int, len(rules))
	now := 0
	for i, p := range rules {
		places[i] = i
		if slices.Equal(p.Rule.Ties, x.rule.Ties) && p.Rule.Rule == x.rule.Rule {
			now = i
		}
	}
	methods := []meeting.Method{meeting.ShowOfHands, meeting.RollCallVote, meeting.Consensus}
	rule := ui.ChoiceQuestion(text.MajorityLabel, "", places, now,
		func(i int) string { return majorityName(c, rules[i]) },
		func(x *motion, i int) {
			if x.other = i == len(rules)-1; !x.other {
				method := x.rule.Method
				x.rule = rules[i].Rule
				x.rule.Method = method
			}
		})
	other := func(q ui.Question[motion]) ui.Question[motion] {
		read := q.Parse
		q.Parse = func(s string, into *motion) error {
			if !into.other {
				return nil
			}
			return read(s, into)
		}
		q.Asked = func(values []string) bool { return values[behind+1] == c.T(text.MajorityOther) }
		return q
	}
	of := []tally.Base{tally.Present, tally.Cast, tally.Members, tally.Voters}
	return []ui.Question[motion]{
		ui.ChoiceQuestion(text.MethodLabel, "", methods, x.rule.Method, ui.LabelFunc(c, text.Methods),
			func(x *motion, m meeting.Method) { x.rule.Method = m }),
		rule,
		other(ui.ChoiceQuestion(text.BaseLabel, "", of, x.rule.Base, ui.LabelFunc(c, text.Bases),
			func(x *motion, b tally.Base) {
				x.rule.Base, x.rule.Ties = b, nil
			})),
		other(ui.ChoiceQuestion(text.StrictLabel, "", ui.BoolChoices, !x.rule.Strict,
			ui.BoolLabelFunc(c, text.MoreThan, text.AtLeast),
			func(x *motion, least bool) { x.rule.Strict = !least })),
		other(ui.ParsedQuestion(text.ThresholdLabel, x.rule.Threshold.String(), c.T(text.ThresholdHint),
			func(x *motion, s string) error {
				return nominations.ParseFraction(s, &x.rule.Threshold)
			})),
	}
}

// majorityName is a rule for motions by its name, or by what it says.
func majorityName(c *ui.Context, p meeting.Profile) string {
	if p.Rule.Base == "" {
		return c.T(text.MajorityOther)
	}
	said := p.Name
	if said == "" || c.Lang != lang.English {
		said = text.FormatRuleShort(c, p.Rule.Method, p.Rule.Rule)
	}
	if len(p.Rule.Ties) > 0 {
		return c.T(text.MajorityCasting, said)
	}
	return said
}

// amend puts an amendment to a motion before the meeting: the motion is worded as it would then read, and what that changes is
// what is voted on.
func amend(c *ui.Context, r *meeting.Round) ui.Action {
	x := newMotion(c)
	x.rule.Method, x.Amends, x.Reads = r.Method, r.ID, "?"
	ask := ui.DialogAction([]string{"ctrl+e"}, text.AmendmentOpen, c.CheckFunc(x.body()), func() dialog.Dialog {
		reads := ui.ParsedQuestion(text.AmendedText, r.Subject, c.T(text.AmendedHint), func(x *motion, s string) error {
			x.Reads, x.Question = s, paper.Difference(c.Locale.Lang(), r.Subject, s)
			if s != "" && x.Question == "" {
				return &meeting.Refusal{Why: meeting.ErrNoChange}
			}
			return nil
		})
		return put(c, text.AmendmentOpen, append([]ui.Question[motion]{reads}, movers(c, x.Motion)...), x)
	})
	ask.TakesText = true
	return ask
}

// edits is what can be changed of a motion: its text by an amendment, before it is voted on, and after that who moved it, as the
// minutes have it.
func edits(c *ui.Context, r *meeting.Round) []ui.Action {
	switch {
	case r == nil || r.Title != "":
		return nil
	case amendable(r) && len(r.Together) > 0: // one is taken out to be amended
		return divide(c, r)
	case amendable(r):
		return append(divide(c, r), amend(c, r))
	}
	probe := meeting.MoversCorrected{Round: r.ID, Mover: r.Mover + "x", Seconder: r.Seconder}
	return []ui.Action{ui.DialogAction([]string{"ctrl+e"}, text.MoversEdit, c.CheckFunc(probe), func() dialog.Dialog {
		asks := moved(c, r.Motion)
		return c.NewForm(text.Capitalise(c.T(text.MoversEdit))+": "+r.Subject, ui.Fields(asks),
			func(v []string) (meeting.Body, error) {
				x, err := ui.ParseAnswers(asks, v, motion{})
				return meeting.MoversCorrected{Round: r.ID, Mover: x.Mover, Seconder: x.Seconder}, err
			})
	})}
}

// amendable reports whether a motion is before the meeting, and may be amended.
func amendable(r *meeting.Round) bool {
	return r != nil && r.Title == "" && r.Amends == "" && r.State == meeting.Open && !r.Counted()
}

// left asks what becomes of a motion that is not voted on: the mover withdraws it, it is put off, or the vote is called off for a
// reason.
func left(c *ui.Context, r *meeting.Round) dialog.Dialog {
	states := []meeting.RoundState{meeting.Dropped, meeting.PutOff, meeting.Void}
	names := ui.Labels(states, func(s meeting.RoundState) string { return c.T(text.MotionEnds[s]) })
	when := func(s int) func([]string) bool { return func(v []string) bool { return v[0] == names[s] } }
	return c.NewForm(c.T(text.MotionEnd)+": "+r.Subject, []dialog.Field{
		{Label: text.MotionEnd, Choices: names, Value: names[0]},
		{Label: text.MotionUntil, Hint: c.T(text.MotionUntilHint), Asked: when(1)},
		{Label: text.Reason, Hint: c.T(text.ForMethod(r.Method, text.VoidHint)), Asked: when(2)},
	}, func(v []string) (meeting.Body, error) {
		switch state := states[ui.ChoiceIndex(names, v[0])]; state {
		case meeting.Dropped:
			return meeting.MotionLeft{Round: r.ID, State: state}, nil
		case meeting.PutOff:
			return meeting.MotionLeft{Round: r.ID, State: state, Until: v[1]}, nil
		}
		return meeting.RoundVoided{Round: r.ID, Reason: v[2]}, nil
	})
}

// casting are the keys of the Chair's vote on a motion for which and against which as many have voted.
func casting(c *ui.Context, r *meeting.Round) []ui.Action {
	if r.State != meeting.Open || !r.Casting() {
		return nil
	}
	return []ui.Action{
		c.RecordAction([]string{"+"}, text.CastingFor, meeting.CastingVoteGiven{Round: r.ID, Agreed: true}),
		c.RecordAction([]string{"-"}, text.CastingAgainst, meeting.CastingVoteGiven{Round: r.ID}),
	}
}

// UnopposedActions returns the action that declares the candidates for t
// elected when there are no more of them than seats. It returns nil if that is
// not allowed, and for Vietnamese meetings, which vote even then.
func UnopposedActions(c *ui.Context, t *meeting.Title) []ui.Action {
	b := meeting.UnopposedDeclared{ID: c.NewID(), Title: t.ID}
	if c.Locale.Lang() == lang.Vietnamese || c.Meeting.Check(b, c.Now) != nil {
		return nil
	}
	return []ui.Action{{Keys: []string{"space"}, Name: text.UnopposedDeclare, Do: func() request.Request {
		declared := ui.Record{Body: b, Then: ui.GoTo{Screen: ui.VoteScreen, Round: b.ID}}
		next, _ := c.Meeting.NextRound(t) // there is one, or it would be refused
		if held := nominations.OfficeHolderWarning(c, t, next.Candidates...); held != "" {
			return ui.OpenDialog{
				Dialog: dialog.NewConfirm(c.Clock, c.T(text.DueElected, t.Name)+"?", []string{held}, c.T(text.Declare),
					declared),
			}
		}
		return declared
	}}}
}

// ItemMotionText returns the motion that the agenda item it proposes, including
// the names of any persons that it elects.
func ItemMotionText(c *ui.Context, it *meeting.Item) string {
	asks := c.Meeting.Proposed(it)
	if words := name.Search(asks) + " "; strings.HasPrefix(words, "bau ") {
		asks += elected(c, words)
	}
	return text.Capitalise(asks)
}

// electing are the words by which an item elects those who run the meeting. Whoever else is elected is not known before.
var electing = []struct {
	words string
	roles []meeting.Role
}{
	{" doan chu tich ", []meeting.Role{meeting.Chair}},
	{" chu tri ", []meeting.Role{meeting.Chair}},
	{" chu toa ", []meeting.Role{meeting.Chair}},
	{" thu ky ", []meeting.Role{meeting.Secretary}},
	{" ban tham tra ", []meeting.Role{meeting.Credentials}},
	{" ban bau cu ", []meeting.Role{meeting.HeadTeller, meeting.Teller}},
	{" kiem phieu ", []meeting.Role{meeting.HeadTeller, meeting.Teller}},
}

// elected are those who are named as what such words elect: "gồm ông An, bà Bình".
func elected(c *ui.Context, words string) string {
	var names []string
	for _, e := range electing {
		if !strings.Contains(words, e.words) {
			continue
		}
		for _, o := range c.Meeting.With(e.roles...) {
			names = append(names, o.Person.Called())
		}
	}
	if len(names) == 0 {
		return ""
	}
	return " gồm " + strings.Join(names, ", ")
}
