package screen

import (
	"cmp"
	"slices"
	"strings"
	"time"

	tea "charm.land/bubbletea/v2"

	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/tui/internal/dialog"
	"thuky/tui/internal/roomview"
	"thuky/tui/internal/text"
	"thuky/tui/internal/widget"
)

// NextKeys do what naturally comes next, on every screen: the second where F-keys take another finger.
var NextKeys = []string{"f4", "ctrl+b"}

// Next says in her words what naturally comes next, and does it, up to where only she knows what to type.
func Next(c *Context, due meeting.Due, at int, vote *Vote) Action {
	if name := c.nextName(); name != nil {
		return Action{Keys: NextKeys, Name: capital(name.Name), Do: name.Do}
	}
	words, do := c.duty(due, at, vote)
	return Action{Keys: NextKeys, Name: words, Do: do}
}

// Reads reports whether the hall has not seen all yet who have won.
func Reads(c *Context) bool { return c.nextName() != nil }

// nextName has the hall see the next of them; nil where there is none.
func (c *Context) nextName() *Action {
	r := c.M.Round(c.Choice.Scene.ID)
	if r == nil || c.read(r) == 0 || c.Choice.Shown(c.M) != (roomview.Scene{Kind: roomview.Result, ID: r.ID}) {
		return nil
	}
	if next := c.reading(r)[0]; slices.Contains(next.Keys, "enter") {
		return &next
	}
	return nil
}

func capital(w lang.Text) lang.Text {
	for l := range w {
		w[l] = text.Capital(w[l])
	}
	return w
}

// early is how long before its hour nobody opens a meeting but by mistake.
const early = 6 * time.Hour

// duty is what each duty is called, and what its key does. Where that is done on a screen of its own, the key first goes there.
func (c *Context) duty(due meeting.Due, at int, vote *Vote) (lang.Text, func() tea.Msg) {
	build := func(form func() dialog.Dialog) func() tea.Msg { return func() tea.Msg { return Build(form) } }
	say := func(body meeting.Body, then ...tea.Msg) func() tea.Msg {
		return func() tea.Msg { return Record{Body: body, Then: then} }
	}
	officer := func(r meeting.Role) func() tea.Msg { return build(func() dialog.Dialog { return c.newOfficerForm(r) }) }
	switch due.Duty {
	case meeting.SetUp:
		return text.DueSetUp[due.Topic], c.setUp(due.Topic)
	case meeting.NamePlace:
		return text.DuePlace, build(c.placeForm)
	case meeting.NameChair:
		return text.DueChair, officer(meeting.Chair)
	case meeting.NameSecretary:
		return text.DueSecretary, officer(meeting.Secretary)
	case meeting.NameTellers:
		if due.Another {
			return text.DueMoreTellers, officer(meeting.Teller)
		}
		return text.DueTellers, officer(meeting.HeadTeller)
	case meeting.NameAddressee:
		return text.DueAddressee, build(c.addresseeForm)
	case meeting.NameCredentials:
		return text.DueCredentials, officer(meeting.Credentials)
	case meeting.ReplaceTeller:
		words := text.DueTeller
		if due.Title != nil {
			words = text.DueStanding
		}
		return c.Filled(words, due.Officer.Person.Called()),
			build(func() dialog.Dialog { return c.successorForm(due.Officer) })
	case meeting.WritePledge:
		return text.DuePledgeText, build(c.pledgeForm)
	case meeting.PlanItem:
		return text.DuePlan, func() tea.Msg { return Go{Screen: AgendaScreen, Press: "+"} }
	case meeting.PrintPapers:
		return text.DuePapers, func() tea.Msg { return Export{} }
	case meeting.PrintNotice:
		return text.DueNotice, build(c.NoticeForm)
	case meeting.PrintMinutes:
		return text.DueMinutes, func() tea.Msg { return Export{} }
	case meeting.BeginItem:
		begin := c.withTodaysOffset(Record{
			Body: meeting.ItemBegun{Item: due.Item.ID}, Then: []tea.Msg{FollowAgenda{}, recordedOn[due.Item.Part]},
		})
		do := func() tea.Msg { return begin }
		if start := c.M.Info.Start; c.M.Phase() == meeting.Planned && start.Sub(c.Now) > early {
			do = func() tea.Msg {
				line := c.T(text.OpenEarly, text.Date(c.Lang, c.Locale, start), c.Hour(start))
				return Open{
					Dialog: dialog.NewConfirm(c.Clock, text.Capital(c.T(text.MeetingOpen))+"?", []string{line},
						c.T(text.MeetingOpen), begin),
				}
			}
		}
		return c.Filled(text.DueItem, due.Item.Number, due.Item.Name), do
	case meeting.MarkAttendance:
		if at != AttendanceScreen {
			return text.DueAttendance, func() tea.Msg { return recordedOn[meeting.RollCall] }
		}
		if rest := c.unmarked(); len(rest) < len(c.M.Units) {
			return text.DueMarkRest.With(len(rest)), build(func() dialog.Dialog { return c.markRestPicker(rest) })
		}
		return text.DueAll.With(len(c.M.Units)),
			say(meeting.UnitsMarked{Units: ids(c.M.Units), Status: meeting.Present}, recordedOn[meeting.RollCall])
	case meeting.NoteItem:
		return text.DueNote, build(func() dialog.Dialog { return (&Agenda{}).note(c, due.Item) })
	case meeting.MeetQuorum:
		q := c.M.Quorum()
		why := text.Explain(c,
			&meeting.Refusal{Why: meeting.ErrNoQuorum, Details: []any{q.Needed, q.Members, q.Present}})
		return text.DueQuorum, build(func() dialog.Dialog {
			return dialog.NewPick(why, []dialog.Option{
				{
					Label: c.T(text.CountAgain),
					Out:   Show{Scene: roomview.Scene{Kind: roomview.Roll}, Then: recordedOn[meeting.RollCall]},
				},
				{Label: text.Capital(c.T(text.AdjournName)), Out: AdjournAction(c).Do()},
			}, nil)
		})
	case meeting.DeclareElected:
		return c.Filled(text.DueElected, due.Title.Name), func() tea.Msg { return c.unopposed(due.Title)[0].Do() }
	case meeting.PutMotion:
		if due.Round != nil {
			return c.Filled(text.DueAgain, due.Round.Subject), func() tea.Msg { return c.putAgain(due.Round) }
		}
		if due.Motion != nil {
			return c.Filled(text.DueMotion, due.Motion.Question), func() tea.Msg {
				return c.putWaiting(due.Item, due.Motion)
			}
		}
		if c.proposed(due.Item) == "" {
			return capital(text.MotionOpen), MotionAction(c).Do
		}
		return c.Filled(text.DueMotion, c.proposed(due.Item)), func() tea.Msg { return c.putProposed(due.Item) }
	case meeting.NoteSpeech:
		return c.Filled(text.DueSpeechNote, due.Speech.Speaker),
			build(func() dialog.Dialog { return (&Speakers{}).note(c, due.Speech) })
	case meeting.EndSpeech:
		return c.Filled(text.DueSpeechEnd, due.Speech.Speaker),
			say(meeting.SpeechEnded{Speech: due.Speech.ID}, Go{Screen: SpeakersScreen})
	case meeting.InviteSpeaker:
		return c.Filled(text.DueSpeech, due.Speech.Speaker),
			say(meeting.SpeechBegun{Speech: due.Speech.ID}, Go{Screen: SpeakersScreen})
	case meeting.HonourGuest:
		guests := c.M.GuestsFor(due.Item)
		return c.Filled(text.DueGuest, guests[0].Person.Called()),
			build(func() dialog.Dialog { return c.pickGuest(due.Item, guests) })
	case meeting.QueueSpeaker:
		return text.DueSpeaker, func() tea.Msg {
			return []tea.Msg{
				Go{Screen: SpeakersScreen}, Build(func() dialog.Dialog { return (&Speakers{}).pickSpeaker(c) }),
			}
		}
	case meeting.NoteDirective:
		return text.DueDirective, build(func() dialog.Dialog { return newDirectiveForm(c) })
	case meeting.Nominate:
		words := text.DueNominate
		if len(due.Title.Nominees) > 0 {
			words = text.DueMore
		}
		pick := Build(func() dialog.Dialog { return (&Nominations{}).pick(c, due.Title, GoOn{}) })
		return c.Filled(words, due.Title.Name), func() tea.Msg {
			return []tea.Msg{Go{Screen: NominationsScreen, Title: due.Title.ID}, pick}
		}
	case meeting.CloseList:
		n := len(c.M.Candidates(due.Title))
		closed := say(meeting.NominationsClosed{Title: due.Title.ID},
			Go{Screen: NominationsScreen, Title: due.Title.ID}, FollowLists{})
		return c.Filled(text.DueList, due.Title.Name, n), closed
	case meeting.OpenVote, meeting.SettleSeats:
		if due.Round != nil {
			return c.Filled(text.DueSeats, due.Title.Name), func() tea.Msg { return vote.enter(at, due.Round) }
		}
		words := text.DueVote
		if slices.ContainsFunc(c.M.Rounds, func(r *meeting.Round) bool { return r.Title == due.Title.ID }) { // its result was declared void
			words = text.DueAgain
		}
		words = c.Filled(words, due.Title.Name)
		if sheet := c.M.SheetOf(due.Title); sheet != nil {
			words = text.DueSheet.With(len(sheet))
		}
		body := meeting.RoundOpened{ID: c.NewID(), Title: due.Title.ID}
		begin := c.openBallot(due.Title, body, c.Sight)
		if due.Title.Rule.Method.Secret() {
			begin = Build(func() dialog.Dialog { return c.openForm(due.Title, body, false) })
		}
		if !due.Title.Closed { // its names are those that another vote has chosen
			return words, say(meeting.NominationsClosed{Title: due.Title.ID}, begin)
		}
		return words, func() tea.Msg { return begin }
	case meeting.IssuePapers, meeting.CountVotes, meeting.CompareCounts, meeting.DeclareResult:
		return c.counting(due, at, vote)
	case meeting.NameHeads:
		return text.DueHeads, build(func() dialog.Dialog { return headsForm(c) })
	case meeting.SignPledge:
		units := c.M.Unsigned()
		sign := Record{Body: meeting.PledgeSigned{Units: ids(units)}, Then: recordedOn[meeting.Pledging]}
		if it := c.M.RunningItem(); it != nil && it.Part == meeting.Pledging {
			return text.DuePledge.With(len(units)), func() tea.Msg { return sign }
		}
		return c.missed(text.DueUnsigned, text.PledgeRest, units, sign)
	case meeting.MarkAbsent:
		units := c.unmarked()
		return c.missed(text.DueAbsent, text.Statuses[meeting.Absent], units,
			Record{Body: meeting.UnitsMarked{Units: ids(units), Status: meeting.Absent}})
	case meeting.SignMinutes:
		return text.DueSign, AdjournAction(c).Do
	case meeting.HandOver:
		return text.DueHandOver, AdjournAction(c).Do
	}
	return text.DueClose, AdjournAction(c).Do
}

// setUp has something of a new meeting entered, or looked at as it is proposed.
func (c *Context) setUp(topic meeting.Topic) func() tea.Msg {
	there, form := Go{Screen: AgendaScreen}, func() dialog.Dialog { return c.AgendaForm() }
	switch topic {
	case meeting.AskMembers:
		there, form = Go{Screen: AttendanceScreen, Part: 1}, c.listForm
	case meeting.AskPeople:
		there, form = Go{Screen: AttendanceScreen, Part: 2}, c.guestForm
	case meeting.AskPapers:
		form = func() dialog.Dialog { return c.infoForm(ofPapers...) }
	case meeting.AskBallots: // each has a form of its own
		return func() tea.Msg { return Go{Screen: NominationsScreen} }
	case meeting.AskAgenda:
	}
	return func() tea.Msg { return []tea.Msg{there, Build(form)} }
}

// unsaid names what nobody has said yet of a meeting that has not begun, as far as it is seen on the agenda; empty where all is said.
func (c *Context) unsaid() string {
	dues := slices.DeleteFunc(c.M.Dues(c.Unsaid...), func(due meeting.Due) bool {
		return !due.Prepares() || due.Duty == meeting.NamePlace // the place was asked for as it was made
	})
	if len(dues) == 0 || c.Public || c.M.Phase() != meeting.Planned {
		return ""
	}
	return Unprepared(c.Frame, dues)
}

// Unprepared names duties that prepare a meeting, in few words.
func Unprepared(f widget.Frame, dues []meeting.Due) string {
	var what []string
	for _, due := range dues {
		what = append(what, f.T(text.Unsaid[cmp.Or(string(due.Topic), string(due.Duty))]))
	}
	return f.T(text.NotSaid, strings.Join(what, ", "))
}

// counting leads through an open round: each step is what Enter does there.
func (c *Context) counting(due meeting.Due, at int, vote *Vote) (lang.Text, func() tea.Msg) {
	duty, pile := due.Duty, c.M.Pile(due.Round)
	if duty == meeting.DeclareResult && vote.halfMarked(c, due.Round) != nil {
		duty = meeting.CountVotes
	}
	words := map[meeting.Duty]lang.Text{
		meeting.IssuePapers:   text.DueIssue,
		meeting.CountVotes:    text.DueCount,
		meeting.CompareCounts: text.DueCompare,
		meeting.DeclareResult: text.DueResult,
	}[duty]
	if duty == meeting.CountVotes && !due.Round.Method.Secret() {
		words = text.DueVotes
	}
	about := pile
	if duty == meeting.DeclareResult { // title by title
		about = due.Round
	}
	return c.Filled(words, roomview.Heading(c.Frame, about)), func() tea.Msg {
		var ask Action
		switch duty {
		case meeting.IssuePapers:
			ask = vote.issue(c, due.Round)
		case meeting.DeclareResult:
			ask = vote.declare(c, due.Round)
		}
		if ask.Do != nil && ask.Refused() == nil {
			return []tea.Msg{Go{Screen: VoteScreen, Round: due.Round.ID}, ask.Do()}
		}
		return vote.enter(at, pile)
	}
}

// enter leads to a round, and there does what Enter does, unless that is a vote, which somebody has to read or to hear first.
func (v *Vote) enter(at int, r *meeting.Round) tea.Msg {
	there := Go{Screen: VoteScreen, Round: r.ID}
	if at != VoteScreen || !v.shows(r) {
		return there
	}
	press := func(c *Context) tea.Msg {
		if how := v.how(c, r); how != "" {
			return Tell{how}
		}
		actions := v.Actions(c)
		act, found := ByKey(actions, "enter")
		if !found { // nobody is left to be called
			act = actions[0]
		}
		if why := act.Refused(); why != nil {
			return why
		}
		return act.Do()
	}
	if v.changed(r) { // what was marked on an earlier paper would be lost
		return press
	}
	return []tea.Msg{there, press}
}

// how says how the next vote is entered; empty where none is waited for.
func (v *Vote) how(c *Context, r *meeting.Round) string {
	switch {
	case r.State != meeting.Open:
	case r.Method == meeting.Consensus && r.Consensus == nil:
		return c.T(text.AskWait)
	case r.Method == meeting.RollCallVote:
		if units := v.called(c, r); slices.ContainsFunc(units, v.roll.waits(r)) {
			return c.T(text.RollWait, units[v.roll.at].Name)
		}
	case v.Marking(c):
		switch p := v.inHand(c, r); {
		case !untouched(p), allIn(r, p), recounted(r, p):
		case r.Rule.Strike && len(p.Marks) > len(digits):
			return c.T(text.StrikeNumbers, p.Number)
		case r.Rule.Strike:
			return c.T(text.StrikeMark, p.Number)
		case len(p.Marks) > len(digits):
			return c.T(text.PaperNumbers, p.Number)
		default:
			return c.T(text.PaperMark, p.Number)
		}
	}
	return ""
}

// missed asks about something that some have not done, and that is late now: it may be so.
func (c *Context) missed(what, yes lang.Text, units []*meeting.Unit, done Record) (lang.Text, func() tea.Msg) {
	what = what.With(len(units))
	return what, func() tea.Msg {
		var names []string
		for _, u := range units {
			names = append(names, u.Name)
		}
		return Open{Dialog: dialog.NewConfirm(c.Clock, c.T(what), names, c.T(yes), done)}
	}
}

// markRestPicker asks how to mark the members whose attendance is not recorded.
// If others were marked present one by one, the rest may not have come, so the
// cursor starts on the option that records nothing.
func (c *Context) markRestPicker(rest []*meeting.Unit) dialog.Dialog {
	names := joined(rest, func(u *meeting.Unit) string { return u.Name })
	mark := func(label lang.Text, status meeting.Status) dialog.Option {
		marked := Record{Body: meeting.UnitsMarked{Units: ids(rest), Status: status}}
		return dialog.Option{Label: c.T(label, len(rest)), Note: names, Out: marked}
	}
	options := []dialog.Option{
		mark(text.MarkRestPresent, meeting.Present),
		mark(text.MarkRestAbsent, meeting.Absent),
		{Label: c.T(text.MarkRestLater), Note: names, Out: PassOver{}},
	}
	picker := dialog.NewPick(c.T(text.MarkRestTitle, len(rest)), options, nil)
	if c.M.Came() > 0 {
		picker.StartAt(len(options) - 1)
	}
	return picker
}

// unmarked are those of whom nobody has said whether they are here.
func (c *Context) unmarked() (units []*meeting.Unit) {
	for _, u := range c.M.Units {
		if u.Status == meeting.Unmarked {
			units = append(units, u)
		}
	}
	return units
}

func ids(units []*meeting.Unit) (out []meeting.ID) {
	for _, u := range units {
		out = append(out, u.ID)
	}
	return out
}

// recordedOn is where what an item is about is recorded; of the others that is the agenda.
var recordedOn = map[meeting.Part]Go{
	meeting.RollCall:   {Screen: AttendanceScreen, Part: 1},
	meeting.Discussion: {Screen: SpeakersScreen},
	meeting.Nomination: {Screen: NominationsScreen},
	meeting.Balloting:  {Screen: VoteScreen},
	meeting.NewHeads:   {Screen: DecisionsScreen, Part: 1},
	meeting.Pledging:   {Screen: DecisionsScreen, Part: 2},
	meeting.Directing:  {Screen: DecisionsScreen, Part: 3},
}
