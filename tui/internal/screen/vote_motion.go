package screen

import (
	"cmp"
	"slices"
	"strings"

	tea "charm.land/bubbletea/v2"

	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/meeting/name"
	"thuky/meeting/paper"
	"thuky/meeting/tally"
	"thuky/tui/internal/dialog"
	"thuky/tui/internal/text"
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

// motion is the next one, by the rule that is usual here: the Chair has a casting vote where there was one before.
func (c *Context) motion() motion {
	rules := meeting.MotionRules(c.Locale.Lang())
	x := motion{RoundOpened: meeting.RoundOpened{ID: c.NewID(), Question: "?"}, rule: rules[0].Rule}
	if slices.ContainsFunc(c.M.Rounds, func(r *meeting.Round) bool { return r.Title == "" && slices.Contains(r.Ties, meeting.ChairWay) }) {
		x.rule = rules[1].Rule
	}
	if c.Form.Persons && slices.ContainsFunc(c.M.Titles, func(t *meeting.Title) bool { return t.Office != meeting.Award && t.Rule.Base == tally.Members }) {
		at := slices.IndexFunc(rules, func(p meeting.Profile) bool { return p.Rule.Base == tally.Members })
		x.rule = rules[max(0, at)].Rule // whoever is elected by all members has motions carried by them: a đại hội
	}
	return x
}

// MotionAction puts a motion to the vote: from any screen.
func MotionAction(c *Context) Action {
	x := c.motion()
	ask := open([]string{"f5"}, text.MotionOpen, c.May(x.body()), func() dialog.Dialog {
		if x.Question = ""; c.M.RunningItem() != nil {
			x.Question = c.proposed(c.M.RunningItem())
		}
		hint := c.T(text.QuestionHint, c.Own(text.QuestionExample))
		if slices.ContainsFunc(c.M.Rounds, amendable) { // it may be an amendment that is to be put
			hint = c.T(text.AmendmentKey)
		}
		return c.put(text.MotionOpen, c.motionQuestions(x, hint, c.movers(x.Motion)), x)
	})
	ask.Typed = true
	return ask
}

// motionQuestions ask for all that is said of a motion.
func (c *Context) motionQuestions(x motion, hint string, movers []question[motion]) []question[motion] {
	said := line(text.Question, x.Question, hint, c.readMotion)
	return slices.Concat([]question[motion]{said}, movers, c.majority(x, 1+len(movers)),
		[]question[motion]{c.matter(x)})
}

// matter asks what a motion is about where its words, the form's first, seem to be about procedure.
func (c *Context) matter(x motion) question[motion] {
	called := words(c, text.Matters)
	q := choice(text.MatterLabel, c.T(text.MatterHint), meeting.Matters(),
		cmp.Or(x.About, meeting.MatterOf(x.Question)), called,
		func(x *motion, m meeting.Matter) { x.About = m })
	q.Follows = func(values []string) string { return called(meeting.MatterOf(values[0])) }
	q.Asked = func(values []string) bool { return meeting.MatterOf(values[0]) != meeting.Business }
	return q
}

// putProposed puts the motion that an item is there for.
func (c *Context) putProposed(it *meeting.Item) tea.Msg {
	x := c.motion()
	x.Question = c.proposed(it)
	return c.putMoved(x)
}

// putMoved puts a motion that is worded, and asks only who moved it, where that is recorded and nobody has said so.
func (c *Context) putMoved(x motion) tea.Msg {
	if movers := c.movers(x.Motion); movers != nil && x.Mover == "" {
		return Open{c.put(lang.Same(x.Question), movers, x)}
	}
	return vote(x.body())
}

// motionDue is what waits to be put to the vote, in words.
func (c *Context) motionDue(due meeting.Due) string {
	switch {
	case due.Round != nil:
		return due.Round.Subject
	case due.Motion != nil:
		return due.Motion.Question
	}
	return cmp.Or(c.proposed(due.Item), due.Item.Name)
}

// putAgain puts a motion of which the result was declared void, as it was put.
func (c *Context) putAgain(r *meeting.Round) tea.Msg {
	x := c.motion()
	x.Question, x.Motion = r.Subject, meeting.Motion{Mover: r.Mover, Seconder: r.Seconder, About: r.About}
	x.rule.Method, x.rule.Rule = r.Method, r.Rule
	return vote(x.body())
}

// put asks about a motion, and opens the vote on it.
func (c *Context) put(title lang.Text, asks []question[motion], x motion) dialog.Dialog {
	return c.form(c.T(title), asked(asks), func(v []string) (meeting.Body, error) {
		put, err := answered(asks, v, x)
		return put.body(), err
	}, Go{Screen: VoteScreen, Round: x.ID, Count: true})
}

// readMotion takes the text of a motion. Who moved and who seconded it may follow behind “|”, where nobody asks for them; what names
// nobody of the meeting is part of the text.
func (c *Context) readMotion(x *motion, s string) error {
	const parts = 3
	said := append(columns().Split(s, parts), "", "")
	nobody := func(part string) bool { // a name, or whole words of one, with or without a form of address
		words := func(s string) string { return " " + name.Search(s) + " " }
		return part != "" && !slices.ContainsFunc(c.names(), func(known string) bool {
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
func (c *Context) movers(now meeting.Motion) []question[motion] {
	if c.Locale.Lang() != lang.English && !slices.ContainsFunc(c.M.Rounds, func(r *meeting.Round) bool { return r.Mover != "" || r.Seconder != "" }) {
		return nil
	}
	asks := c.moved(now)
	for i, ask := range asks {
		asks[i].read = func(s string, into *motion) error {
			if s == "" { // it may stand behind the text
				return nil
			}
			return ask.read(s, into)
		}
	}
	return asks
}

// moved are the questions who moves a motion and who seconds it, as far as that is known.
func (c *Context) moved(now meeting.Motion) []question[motion] {
	asks := []question[motion]{
		word(text.MovedBy, now.Mover, "", func(x *motion) *string { return &x.Mover }),
		word(text.SecondedBy, now.Seconder, "", func(x *motion) *string { return &x.Seconder }),
	}
	for i := range asks {
		asks[i].Field = c.member(asks[i].Field)
		asks[i].Aside = true
	}
	return asks
}

// majority asks how a motion is voted on, and by which rule: one on offer, or another. It stands behind so many other questions.
func (c *Context) majority(x motion, behind int) []question[motion] {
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
	rule := choice(text.MajorityLabel, "", places, now, func(i int) string { return c.majorityName(rules[i]) },
		func(x *motion, i int) {
			if x.other = i == len(rules)-1; !x.other {
				method := x.rule.Method
				x.rule = rules[i].Rule
				x.rule.Method = method
			}
		})
	other := func(q question[motion]) question[motion] {
		read := q.read
		q.read = func(s string, into *motion) error {
			if !into.other {
				return nil
			}
			return read(s, into)
		}
		q.Asked = func(values []string) bool { return values[behind+1] == c.T(text.MajorityOther) }
		return q
	}
	of := []tally.Base{tally.Present, tally.Cast, tally.Members, tally.Voters}
	return []question[motion]{
		choice(text.MethodLabel, "", methods, x.rule.Method, words(c, text.Methods),
			func(x *motion, m meeting.Method) { x.rule.Method = m }),
		rule,
		other(choice(text.BaseLabel, "", of, x.rule.Base, words(c, text.Bases), func(x *motion, b tally.Base) {
			x.rule.Base, x.rule.Ties = b, nil
		})),
		other(choice(text.StrictLabel, "", no, !x.rule.Strict, either(c, text.MoreThan, text.AtLeast),
			func(x *motion, least bool) { x.rule.Strict = !least })),
		other(line(text.ThresholdLabel, x.rule.Threshold.String(), c.T(text.ThresholdHint),
			func(x *motion, s string) error {
				return readFraction(s, &x.rule.Threshold)
			})),
	}
}

// majorityName is a rule for motions by its name, or by what it says.
func (c *Context) majorityName(p meeting.Profile) string {
	if p.Rule.Base == "" {
		return c.T(text.MajorityOther)
	}
	said := p.Name
	if said == "" || c.Lang != lang.English {
		said = text.RuleShort(c, p.Rule.Method, p.Rule.Rule)
	}
	if len(p.Rule.Ties) > 0 {
		return c.T(text.MajorityCasting, said)
	}
	return said
}

// amend puts an amendment to a motion before the meeting: the motion is worded as it would then read, and what that changes is
// what is voted on.
func (c *Context) amend(r *meeting.Round) Action {
	x := c.motion()
	x.rule.Method, x.Amends, x.Reads = r.Method, r.ID, "?"
	ask := open([]string{"ctrl+e"}, text.AmendmentOpen, c.May(x.body()), func() dialog.Dialog {
		reads := line(text.AmendedText, r.Subject, c.T(text.AmendedHint), func(x *motion, s string) error {
			x.Reads, x.Question = s, paper.Difference(c.Locale.Lang(), r.Subject, s)
			if s != "" && x.Question == "" {
				return &meeting.Refusal{Why: meeting.ErrNoChange}
			}
			return nil
		})
		return c.put(text.AmendmentOpen, append([]question[motion]{reads}, c.movers(x.Motion)...), x)
	})
	ask.Typed = true
	return ask
}

// edits is what can be changed of a motion: its text by an amendment, before it is voted on, and after that who moved it, as the
// minutes have it.
func (c *Context) edits(r *meeting.Round) []Action {
	switch {
	case r == nil || r.Title != "":
		return nil
	case amendable(r) && len(r.Together) > 0: // one is taken out to be amended
		return c.divide(r)
	case amendable(r):
		return append(c.divide(r), c.amend(r))
	}
	probe := meeting.MoversCorrected{Round: r.ID, Mover: r.Mover + "x", Seconder: r.Seconder}
	return []Action{open([]string{"ctrl+e"}, text.MoversEdit, c.May(probe), func() dialog.Dialog {
		asks := c.moved(r.Motion)
		return c.form(text.Capital(c.T(text.MoversEdit))+": "+r.Subject, asked(asks),
			func(v []string) (meeting.Body, error) {
				x, err := answered(asks, v, motion{})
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
func (c *Context) left(r *meeting.Round) dialog.Dialog {
	states := []meeting.RoundState{meeting.Dropped, meeting.PutOff, meeting.Void}
	names := choices(states, func(s meeting.RoundState) string { return c.T(text.MotionEnds[s]) })
	when := func(s int) func([]string) bool { return func(v []string) bool { return v[0] == names[s] } }
	return c.form(c.T(text.MotionEnd)+": "+r.Subject, []dialog.Field{
		{Label: text.MotionEnd, Choices: names, Value: names[0]},
		{Label: text.MotionUntil, Hint: c.T(text.MotionUntilHint), Asked: when(1)},
		{Label: text.Reason, Hint: c.T(text.Of(r.Method, text.VoidHint)), Asked: when(2)},
	}, func(v []string) (meeting.Body, error) {
		switch state := states[find(names, v[0])]; state {
		case meeting.Dropped:
			return meeting.MotionLeft{Round: r.ID, State: state}, nil
		case meeting.PutOff:
			return meeting.MotionLeft{Round: r.ID, State: state, Until: v[1]}, nil
		}
		return meeting.RoundVoided{Round: r.ID, Reason: v[2]}, nil
	})
}

// casting are the keys of the Chair's vote on a motion for which and against which as many have voted.
func (c *Context) casting(r *meeting.Round) []Action {
	if r.State != meeting.Open || !r.Casting() {
		return nil
	}
	return []Action{
		c.record([]string{"+"}, text.CastingFor, meeting.CastingVoteGiven{Round: r.ID, Agreed: true}),
		c.record([]string{"-"}, text.CastingAgainst, meeting.CastingVoteGiven{Round: r.ID}),
	}
}

// unopposed declares those elected who stand for an office, where there are no more of them than seats. A Vietnamese body votes
// even then.
func (c *Context) unopposed(t *meeting.Title) []Action {
	b := meeting.UnopposedDeclared{ID: c.NewID(), Title: t.ID}
	if c.Locale.Lang() == lang.Vietnamese || c.M.Check(b, c.Now) != nil {
		return nil
	}
	return []Action{{Keys: []string{"space"}, Name: text.UnopposedDeclare, Do: func() tea.Msg {
		declared := Record{Body: b, Then: Go{Screen: VoteScreen, Round: b.ID}}
		next, _ := c.M.NextRound(t) // there is one, or it would be refused
		if held := c.holders(t, next.Candidates...); held != "" {
			return Open{
				dialog.NewConfirm(c.Clock, c.T(text.DueElected, t.Name)+"?", []string{held}, c.T(text.Declare),
					declared),
			}
		}
		return declared
	}}}
}

// proposed is what an item asks the meeting to decide, with those who are to be elected as far as they are named.
func (c *Context) proposed(it *meeting.Item) string {
	asks := c.M.Proposed(it)
	if words := name.Search(asks) + " "; strings.HasPrefix(words, "bau ") {
		asks += c.elected(words)
	}
	return text.Capital(asks)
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
func (c *Context) elected(words string) string {
	var names []string
	for _, e := range electing {
		if !strings.Contains(words, e.words) {
			continue
		}
		for _, o := range c.M.With(e.roles...) {
			names = append(names, o.Person.Called())
		}
	}
	if len(names) == 0 {
		return ""
	}
	return " gồm " + strings.Join(names, ", ")
}
