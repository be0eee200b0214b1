package randomtest

import (
	"slices"
	"strconv"
	"strings"

	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/tui/internal/text"
	"thuky/tui/internal/widget/dialog"
)

// A method is a way of holding a vote. Its function enters some or all of the
// votes of a pile.
type method struct {
	name    string
	applies func(rule) bool
	enter   func(*session, []*vote)
}

// methods returns the methods. The first that applies to a rule is used.
func methods() []method {
	is := func(m meeting.Method) func(rule) bool { return func(r rule) bool { return r.method == m } }
	return []method{
		{"papers", is(meeting.SecretPapers), (*session).enterPaper},
		{"totals", is(meeting.SecretTotals), (*session).enterTotals},
		{"consensus", is(meeting.Consensus), (*session).askConsent},
		{"poll", func(r rule) bool { return r.weighted }, (*session).enterPoll},
		{"roll call", is(meeting.RollCallVote), (*session).callRoll},
		{"hands", is(meeting.ShowOfHands), (*session).countHands},
	}
}

// open adds the votes that the last keys opened to the model. If the program asks for their item, because
// of text under a later one, it first chooses the running item.
func (s *session) open(pile ...*vote) {
	if isOpen[*dialog.Pick](s) && strings.Contains(s.Screen(), s.say(text.AskWhichItem)) {
		s.press("down", "down", "enter")
	}

	s.require(len(s.record.Rounds) == len(s.votes)+len(pile), honestF4,
		"the vote on %q has not opened", pile[0].subject)
	for _, v := range pile {
		round := s.record.Rounds[len(s.votes)]
		v.id, v.item, v.combined = round.ID, s.item, len(pile) > 1
		if v.election == nil {
			v.names = []string{v.subject}
		}
		got := meeting.Names(round.Candidates)
		s.require(slices.Equal(got, v.names), rightResults, "the vote is on %q, want %q", got, v.names)
		s.votes = append(s.votes, v)
	}
	s.expect(s.spareAttendance() >= 0, rightResults, "a vote opens without a quorum")
	s.piles, s.papersInARow = append(s.piles, pile), 0
}

// pileNamed returns the current pile, which the label of F4 must name.
func (s *session) pileNamed(heading string) []*vote {
	pile := s.currentPile()
	s.require(pile != nil, honestF4, "F4 continues the vote on %q, but none is open", heading)
	s.expect(pile[0].combined || strings.Contains(heading, pile[0].subject), honestF4,
		"F4 continues the vote on %q instead of %q", heading, pile[0].subject)
	return pile
}

func (s *session) issuePapers(args []string) {
	pile := s.pileNamed(args[0])
	openWithF4[*dialog.Form](s)
	v := pile[0]
	if v.election == nil && len(numbersIn(s.plan.lang, s.form().AllText())) == 0 { // a motion may start empty
		s.fixElectorate(v)
		s.write("%d", len(v.cards))
	}

	proposed := numbersIn(s.plan.lang, s.form().AllText())
	s.save()
	s.handOutPapers(pile, proposed)
}

// handOutPapers gives the voters their ballot papers for pile. proposed has the figures that the form issued.
func (s *session) handOutPapers(pile []*vote, proposed []int) {
	for _, v := range pile {
		s.fixElectorate(v)
	}
	v := pile[0]
	want := []int{len(v.cards)}
	if v.rule.weighted {
		want = append(want, v.voterVotes())
	}
	s.require(slices.Equal(proposed, want), rightResults, "the form proposes to issue %v, want %v", proposed, want)

	if s.chance(15) {
		v.missing = 1
	}
	v.inCardOrder = s.chance(30)
	s.readPrintedPaper(pile)
}

func (s *session) enterVotes(args []string) {
	pile := s.pileNamed(args[0])
	if s.endDebate(pile[0]) {
		return
	}
	all := methods()
	m := all[slices.IndexFunc(all, func(m method) bool { return m.applies(pile[0].rule) })]
	s.cover(m.name)
	m.enter(s, pile)
}

// showCount presses F4, which shows the current count and records nothing. If F4
// has asked for an entry in vain, the count is shown already.
func (s *session) showCount() {
	if _, asked := match(s.say(text.DueResultShort), s.controls().NextStep(), true); asked {
		return
	}
	events := s.Backend.EventCount()
	s.press("f4")
	s.require(s.Backend.EventCount() == events && s.dialog() == nil, honestF4, "F4 does more than show the count")
}

// randomAnswers returns an answer for each line of v. Earlier lines get more
// support, so that there are winners as well as ties.
func (s *session) randomAnswers(v *vote) []int {
	marks := make([]int, len(v.names))
	for i := range marks {
		marks[i] = oneOf(s.dice, against, against, noMark)
		if s.chance(70 - 10*i) {
			marks[i] = inFavour
		}
	}
	return marks
}

func (s *session) askConsent(pile []*vote) {
	v, agreed := pile[0], s.chance(75)
	s.showCount()
	s.pressToRecord(map[bool]string{true: "+", false: "-"}[agreed], meeting.ConsensusAsked{})
	v.uncounted, v.result.lines = true, []line{{passes: agreed}}
}

// wantExcessQueried saves more hands than there are voters, which must record nothing, and gives up.
func (s *session) wantExcessQueried() {
	events := s.Backend.EventCount()
	s.mayBeRefused = true
	s.press("ctrl+s")
	s.require(s.Backend.EventCount() == events && isOpen[*dialog.Form](s), workingKeys, "too many hands are recorded")
	s.closeDialogs()
	s.mayBeRefused = false
}

// countHands types the hands in any of the ways that give all three numbers.
func (s *session) countHands(pile []*vote) {
	v := pile[0]
	openWithF4[*dialog.Form](s)
	if v.election == nil { // the form may start at the motion's words
		s.focus(text.StatedWord)
	}
	s.press("ctrl+u") // the form may propose the last method
	s.fixElectorate(v)
	v.ballots = nil
	for _, c := range v.cards {
		v.ballots = append(v.ballots, ballot{card: c, marks: s.randomAnswers(v)})
	}
	if v.election == nil && s.chance(15) {
		s.write("%d 1 0", len(v.cards))
		s.wantExcessQueried()
		openWithF4[*dialog.Form](s)
		s.focus(text.StatedWord)
	}
	for i, l := range v.count().lines {
		if i > 0 {
			s.press(oneOf(s.dice, "enter", "tab", "down"))
		}
		switch {
		case l.none == 0 && s.chance(50):
			s.typeFigures("*", l.against)
		case v.present == len(v.cards) && s.chance(50) && (v.election == nil || l.none == 0):
			s.typeFigures(l.inFavour, l.against)
		default:
			s.typeFigures(l.inFavour, l.against, l.none)
		}
	}
	s.saveFigures(meeting.TotalsEntered{})
	if !s.keeps() {
		v.ballots = nil
	}
}

// typeFigure types a number, perhaps with a digit too many that she then erases.
func (s *session) typeFigure(figure any) {
	s.write("%v", figure)
	if s.chance(10) {
		s.press("7", "backspace")
	}
}

// typeFigures types the figures for one line of a vote.
func (s *session) typeFigures(figures ...any) {
	for i, figure := range figures {
		if i > 0 {
			s.press("space")
		}
		s.typeFigure(figure)
	}
}

// saveFigures saves the open form from its last field, which must record an event of
// the same type as want.
func (s *session) saveFigures(want meeting.Body) {
	key, events := oneOf(s.dice, "ctrl+s", "f4", "enter"), s.Backend.EventCount()
	s.press(key)
	if key == "enter" && isOpen[*dialog.Form](s) {
		if _, field := s.form().Focused(); field.Label == text.RivalAbstentions { // it is optional
			s.press(key)
		}
	}
	s.require(s.hasRecorded(events, want), workingKeys, "%s does not record %T", key, want)
}

var (
	answerKeys  = map[int]string{inFavour: "+", against: "-", noMark: "space"}
	answerDeeds = map[int]deed{inFavour: votedFor, against: votedNo, noMark: abstained}
)

// callRoll enters every answer, for one line after another.
func (s *session) callRoll(pile []*vote) {
	v := pile[0]
	s.showCount()
	s.press("home") // the roll call may have opened with nobody selected
	s.fixElectorate(v)
	for _, c := range v.cards {
		v.ballots = append(v.ballots, ballot{card: c, marks: s.randomAnswers(v)})
	}
	for i := range v.names {
		if i > 0 {
			s.press("right")
		}
		for _, b := range v.ballots {
			for s.answer(answerKeys[b.marks[i]]); !s.keeps(); {
				s.answer(answerKeys[b.marks[i]])
			}
			called := b.card.members[0]
			s.require(s.record.Round(v.id).Answered(s.record.Units[called.card-1].ID, i), rightResults,
				"the answer of %s is recorded for someone else", called.name)
			s.note(answerDeeds[b.marks[i]], called.name, v.subject)
		}
	}
}

// enterPoll enters the answer of each card, or the tellers' totals.
func (s *session) enterPoll(pile []*vote) {
	v := pile[0]
	s.fixElectorate(v)
	free := s.followInstructions(v)
	if len(free) == len(v.cards) && len(v.ballots) == 0 && v.rule.method == meeting.ShowOfHands && v.election == nil {
		if s.chance(50) {
			s.enterCloseTotals(v)
			return
		}
	}
	s.showCount()
	answers := make([]ballot, len(free))
	for n, c := range free {
		answers[n] = ballot{card: c, marks: s.randomAnswers(v)}
	}
	for i := range v.names {
		if i > 0 {
			s.press("right")
		}
		for _, n := range s.Perm(len(answers)) {
			s.enterCard(answers[n].card, answers[n].marks[i])
		}
	}
	v.ballots = append(v.ballots, answers...)
	for _, b := range v.ballots {
		for _, mark := range b.marks {
			s.note(answerDeeds[mark], b.card.holder.name, v.subject)
		}
	}
}

// followInstructions adds the votes that have instructions on v to its ballots.
// It returns the cards that have other votes, with only those.
func (s *session) followInstructions(v *vote) (free []card) {
	for _, c := range v.cards {
		for _, m := range c.members {
			if mark, instructed := m.instructions[v.subject]; instructed && m != c.holder {
				v.ballots = append(v.ballots, ballot{card: card{c.holder, []*member{m}, m.votes}, marks: []int{mark}})
				c.votes -= m.votes
				s.cover("instruction")
			}
		}
		if c.votes > 0 {
			free = append(free, c)
		}
	}
	return free
}

// enterCard enters the answer of one card in a poll, perhaps after a wrong one.
func (s *session) enterCard(c card, mark int) {
	if s.chance(10) {
		s.write("%d", c.holder.card)
		s.answer(answerKeys[(mark+2)%3-1])
	}
	s.typeFigure(c.holder.card)
	if mark == inFavour && s.plan.holdsEnter && s.chance(10) {
		s.holdEnter(1)
		return
	}
	events := s.Backend.EventCount()
	s.answer(answerKeys[mark])
	s.require(s.hasRecorded(events, meeting.CardVoted{}), workingKeys, "%s records no answer", answerKeys[mark])
}

// enterCloseTotals enters totals by which the motion v only just passes or fails.
func (s *session) enterCloseTotals(v *vote) {
	all := v.voterVotes()
	v.ballots = []ballot{{card: card{votes: all}, marks: []int{inFavour}}}
	votes := min(all, v.count().lines[0].needed-s.IntN(2))
	v.ballots = []ballot{
		{card: card{votes: votes}, marks: []int{inFavour}}, {card: card{votes: all - votes}, marks: []int{against}},
	}
	s.showCount()
	s.press("ctrl+k")
	s.typeFigures(votes, all-votes, 0)
	s.saveFigures(meeting.PollTotalled{})
}

// enterTotals lets the tellers count a secret ballot, and types their figures.
func (s *session) enterTotals(pile []*vote) {
	v := pile[0]
	v.ballots = nil
	for _, c := range v.cards[v.missing:] {
		v.ballots = append(v.ballots, ballot{card: c, marks: v.rule.paper.mark(s, v, c), spoiled: s.chance(8)})
	}
	r := v.count()
	openWithF4[*dialog.Form](s)
	s.set(text.ReturnedLabel, strconv.Itoa(r.returned))
	s.set(text.InvalidLabel, strconv.Itoa(r.returned-r.valid))
	if v.rule.weighted {
		s.set(text.ReturnedVotesLabel, strconv.Itoa(r.returnedVotes))
		s.set(text.InvalidVotesLabel, strconv.Itoa(r.returnedVotes-r.validVotes))
	}
	for i, l := range r.lines {
		label := text.VotesLabel
		if v.election != nil {
			label = lang.Same(v.names[i])
		}
		s.set(label, "")
		s.typeFigures(l.inFavour, l.against)
	}
	if v.election == nil || v.rule.seats != 1 {
		s.saveFigures(meeting.TotalsEntered{})
		return
	}
	events := s.Backend.EventCount()
	s.press("ctrl+s")
	if isOpen[*dialog.Form](s) {
		s.explainOtherPapers()
	}
	s.require(s.hasRecorded(events, meeting.TotalsEntered{}), workingKeys, "the totals are not recorded")
}

// explainOtherPapers answers the question about valid ballot papers that are for nobody. They were
// against, or else blank.
func (s *session) explainOtherPapers() {
	_, field := s.form().Focused()
	answer := s.say(text.UnexplainedAgainst)
	if !slices.Contains(field.Choice.Options, answer) {
		answer = s.say(text.UnexplainedBlank)
	}
	s.set(text.UnexplainedWere, answer)
	if s.focus(text.UnexplainedCount) {
		s.write("1")
	}
	s.press("ctrl+s")
}

func (s *session) declareResult(args []string) {
	v := find(s.pileNamed(args[0]), func(v *vote) bool { return !v.declared })
	s.expect(v.uncounted || len(v.ballots) > 0 || v.rule.weighted, honestF4, "F4 declares a vote that has no count")
	if v.cards == nil && !v.uncounted { // every vote has an instruction
		s.fixElectorate(v)
		s.followInstructions(v)
	}
	if s.dialog() == nil {
		openWithF4[*dialog.Confirm](s)
	}
	if !v.uncounted {
		v.result = v.count()
	}
	s.require(v.result.lot == nil, rightResults, "the count goes on without a lot among %q", v.result.lot)
	s.checkInstructionsObeyed(v)
	s.giveCastingVote(v)
	if s.controls().Buttons()[0].Description == text.ShareOfOpposed { // keep the rule
		s.pressToRecord("ctrl+u", meeting.MajorityChosen{})
	}
	s.pressToRecord(s.controls().Buttons()[0].Name, meeting.RoundDeclared{})
	s.conclude(v)
	if v.election != nil && s.chance(50) {
		s.dropWinners(v)
	}
}

// conclude adds the declared result of v to the model.
func (s *session) conclude(v *vote) {
	v.declared = true
	if !slices.ContainsFunc(s.currentPile(), func(v *vote) bool { return !v.declared }) {
		s.piles = s.piles[:len(s.piles)-1]
	}
	s.shownResult, s.papersInARow = v, 0
	if v.amends != nil && v.result.lines[0].passes {
		v.amends.subject, v.amends.names = v.amended, []string{v.amended}
	}
	e := v.election
	if e == nil {
		return
	}
	e.rounds, e.winners = append(e.rounds, v), append(e.winners, v.result.elected...)
	for _, name := range v.result.elected {
		s.note(won, name, e.name)
	}
	for _, l := range v.result.lines {
		if l.levels != nil {
			v.levels = append(v.levels, l.level)
		}
	}
	e.settled = v.result.open == 0 && !slices.Contains(v.levels, 0)
	if v.result.reopens {
		e.closed, e.invited = false, false
		s.cover("re-open nominations")
	}
}
