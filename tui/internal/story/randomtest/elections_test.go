package randomtest

import (
	"slices"

	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/tui/internal/screen/ui"
	"thuky/tui/internal/text"
	"thuky/tui/internal/widget/dialog"
)

// electionNamed returns the election that the label of F4 names.
func (s *session) electionNamed(name string) *election {
	e := find(s.elections, func(e *election) bool { return e.name == name })
	s.require(e != nil, honestF4, "F4 names the unknown election %q", name)
	return e
}

// showNominees shows the nominations of e.
func (s *session) showNominees(e *election) {
	s.goTo(ui.NominationsScreen)
	for presses := 0; s.controls().Selection() != e.id; presses++ {
		s.require(presses < len(s.elections), workingKeys, "→ does not reach the election %s", e.name)
		s.press("right")
	}
}

// takeNominations fills the list, and leaves the picker with Esc or F4. She may
// then close the nominations herself.
func (s *session) takeNominations(args []string) {
	e := s.electionNamed(args[0])
	s.expect(!e.closed, honestF4, "F4 asks for nominations for %s, which are closed", e.name)
	openWithF4[*dialog.Pick](s)
	if s.keyTrials.chance(10) {
		s.tryPastingNames()
	}
	if !e.invited {
		wanted := max(2, e.rule.seats+1+s.IntN(3))
		if s.chance(6) && !e.shared && !e.rule.reopen {
			wanted = max(1, e.rule.seats) // no contest
		}
		if missing := 10 - s.combinedLines(); e.shared && missing > wanted && missing <= 6 {
			wanted = missing // the keys change at ten lines, which would otherwise be rare
		}
		for n := 0; (n == 0 || len(e.nextCandidates()) < wanted) && s.nominate(e); n++ {
		}
	}
	e.invited = true
	if s.chance(50) {
		s.press("f4")
		s.expect(s.dialog() == nil, honestF4, "F4 does not end the nominations")
		e.closed = s.record.Election(e.id).Closed
	}
	s.closeDialogs()
	if !e.closed && s.chance(50) && s.withdrawNominee() { // the list is open too briefly for a random move
		s.cover("withdrawal")
	}
	if !e.closed && s.chance(40) {
		s.showNominees(e)
		s.pressToRecord("space", meeting.NominationsClosed{})
		e.closed = true
	}
}

// combinedLines returns the number of names on the combined ballot paper so far.
func (s *session) combinedLines() (lines int) {
	for _, e := range filter(s.elections, func(e *election) bool { return e.shared }) {
		lines += len(e.standing())
	}
	return lines
}

// nominate adds a member to the list of e in the open picker, and reports whether
// any was left to add.
func (s *session) nominate(e *election) bool {
	free := s.membersWho(func(m *member) bool {
		return !slices.ContainsFunc(e.nominees, func(n *nominee) bool { return n.name == m.name })
	})
	if len(free) == 0 {
		return false
	}
	n := &nominee{name: oneOf(s.dice, free...).name, round: len(e.rounds)}
	s.paste(n.name)
	if !s.plan.unlisted && s.chance(70) {
		n.by = oneOf(s.dice, s.presentMembers()...).name
		s.press("tab")
		s.write("%s", n.by)
	}
	s.pressToRecord("enter", meeting.Nominated{})
	if n.by != "" && s.plan.lang == lang.English { // the field for the seconder follows
		s.press("enter")
	}
	e.nominees = append(e.nominees, n)
	s.note(nominated, n.by, n.name)
	return true
}

func (s *session) closeNominations(args []string) {
	e := s.electionNamed(args[0])
	s.expect(e.invited, honestF4, "F4 closes the nominations for %s without asking for any", e.name)
	s.wantNumber(args[1], len(e.standing()))
	s.recordWithF4(meeting.NominationsClosed{})
	e.closed, e.invited = s.keeps(), true
}

// awaitingElection returns a random election that has nominees and no vote yet,
// and that matches. It returns nil if there is none.
func (s *session) awaitingElection(match func(*election) bool) *election {
	awaiting := filter(s.elections, func(e *election) bool {
		voted := slices.ContainsFunc(s.votes, func(v *vote) bool { return v.election == e })
		return e.invited && !voted && match(e)
	})
	if len(awaiting) == 0 {
		return nil
	}
	return oneOf(s.dice, awaiting...)
}

func (s *session) withdrawNominee() bool {
	e := s.awaitingElection(func(e *election) bool {
		return !e.closed && len(e.standing()) > max(2, e.rule.seats+1)
	})
	if e == nil {
		return false
	}
	n := oneOf(s.dice, filter(e.nominees, func(n *nominee) bool { return !n.withdrawn })...)
	s.showNominees(e)
	s.selectRow(slices.Index(e.nominees, n))
	s.answer("-")
	s.set(text.Reason, s.newMarker(private).word)
	s.save()
	if s.keeps() {
		n.withdrawn = true
		s.note(withdrew, n.name, e.name)
	}
	return true
}

// reopenNominations adds a late nominee to a closed list, and closes it again.
func (s *session) reopenNominations() bool {
	e := s.awaitingElection(func(e *election) bool { return e.closed && len(e.nominees) < 5 })
	if e == nil {
		return false
	}
	s.showNominees(e)
	s.wantRefused(meeting.ErrNominationsClosed, func() { s.answer("+") })
	s.pressToRecord("space", meeting.NominationsReopened{})
	s.answer("+")
	s.nominate(e)
	s.closeDialogs()
	s.pressToRecord("space", meeting.NominationsClosed{})
	return true
}

// dropWinners takes the winners of the result on screen off the lists that have
// not been voted on, if each list keeps a contest.
func (s *session) dropWinners(v *vote) {
	if !slices.Contains(s.controls().Keys(), "ctrl+d") || len(s.piles) > 0 {
		return
	}
	var dropped []*nominee
	for _, e := range s.elections {
		if e == v.election || e.settled || e.rule.paper.name == gradedPaper().name {
			continue
		}
		winners := filter(e.nominees, func(n *nominee) bool {
			return !n.withdrawn && slices.Contains(v.election.winners, n.name)
		})
		if len(e.rounds) > 0 || len(e.standing())-len(winners) <= max(1, e.rule.seats) {
			return
		}
		dropped = append(dropped, winners...)
	}
	s.pressToRecord("ctrl+d", meeting.WinnersDropped{})
	for _, n := range dropped {
		n.withdrawn = true
	}
}

// nextRound returns the next vote in e.
func (s *session) nextRound(e *election) *vote {
	s.expect(e.closed && !e.settled, honestF4, "F4 offers a vote on %s that is not due", e.name)
	v := &vote{subject: e.name, election: e, rule: e.rule, names: e.nextCandidates()}
	v.rule.seats -= len(e.winners)
	if e.rule.reopen {
		v.names = append(v.names, meeting.Reopen.Name()[s.plan.lang])
	}
	return v
}

func (s *session) declareUnopposed(args []string) {
	v := s.nextRound(s.electionNamed(args[0]))
	s.expect(len(v.names) <= v.rule.seats, honestF4, "F4 declares %q unopposed for %d seats", v.names, v.rule.seats)
	s.recordWithF4(meeting.UnopposedDeclared{})
	s.open(v)
	v.uncounted, v.result.elected = true, v.names
	s.conclude(v)
}

func (s *session) openElection(args []string) {
	v := s.nextRound(s.electionNamed(args[0]))
	contested := v.rule.seats > 0 && len(v.names) > v.rule.seats
	if contested && !v.rule.reopen && s.chance(8) {
		s.stateWinners(v)
		return
	}
	s.pressF4()
	s.answerOpeningForm(v)
}

func (s *session) openCombinedElections(args []string) {
	var pile []*vote
	for _, e := range s.elections {
		if e.shared {
			pile = append(pile, s.nextRound(e))
		}
	}
	s.wantNumber(args[0], len(pile))
	s.pressF4()
	s.answerOpeningForm(pile...)
	s.cover("combined elections")
}

// answerOpeningForm opens the votes in pile, and saves their form if there is one. It chooses
// at random how much of the count the room sees, and whether the ballot papers are issued later.
func (s *session) answerOpeningForm(pile ...*vote) {
	s.confirmIfAsked()
	if !isOpen[*dialog.Form](s) {
		s.open(pile...)
		return
	}

	var proposed []int
	if s.focus(text.IssuedLabel) && s.chance(30) {
		s.press("ctrl+u")
	}
	for _, label := range []lang.Text{text.IssuedLabel, text.IssuedVotesLabel} {
		if s.focus(label) {
			proposed = append(proposed, numbersIn(s.plan.lang, s.focusedValue())...)
		}
	}
	if s.focus(text.CountVisibilityLabel) {
		s.choose(text.CountVisibilityLabel, s.IntN(3))
	}
	s.press("ctrl+s")
	s.confirmIfAsked()

	s.open(pile...)
	if proposed != nil {
		s.handOutPapers(pile, proposed)
	}
}

// stateWinners records who won v, without a count.
func (s *session) stateWinners(v *vote) {
	s.showNominees(v.election)
	s.answer("=")
	for i, name := range v.names {
		if missing := v.rule.seats - len(v.result.elected); s.IntN(len(v.names)-i) < missing {
			s.press("space")
			v.result.elected = append(v.result.elected, name)
		}
		s.press("down")
	}
	s.press("enter", "down", "enter")
	s.confirmIfAsked() // nominations in closed session become public
	s.open(v)
	v.uncounted = true
	s.conclude(v)
}

// settleSeats holds a further round, draws lots or leaves the seats vacant.
func (s *session) settleSeats(args []string) {
	e := s.electionNamed(args[0])
	s.require(len(e.rounds) > 0 && !e.settled, honestF4, "F4 settles the seats of %s, which has none open", e.name)
	last := e.rounds[len(e.rounds)-1]
	s.pressF4()
	s.require(isOpen[*dialog.Pick](s), honestF4, "F4 does not ask how to settle the seats")
	way := meeting.LeaveOpen
	switch {
	case len(e.rounds) < 3 && s.chance(60):
		s.press("enter")
		s.answerOpeningForm(s.nextRound(e))
		return
	case len(last.result.tied) > 0:
		way = meeting.Lot
	}
	s.pick(s.say(text.AdaptToVotingMethod(last.rule.method, text.Ways[way])))
	if way == meeting.Lot {
		for seat, i := range s.Perm(len(last.result.tied))[:last.result.open] {
			s.set(text.SettleSeat.With(seat+1), last.result.tied[i])
			e.winners = append(e.winners, last.result.tied[i])
			s.note(won, last.result.tied[i], e.name)
		}
		s.set(text.SettleWitness, officerNames[s.plan.lang][2])
	}
	s.set(text.Reason, "As agreed "+s.newMarker(public).word)
	s.save()
	s.confirmIfAsked()
	e.settled = true
}

// drawLot records a lot in a ranked count.
func (s *session) drawLot([]string) {
	v := s.currentPile()[0]
	among := v.count().lot
	s.require(among != nil, rightResults, "the count of %s needs no lot", v.subject)
	if s.dialog() == nil {
		openWithF4[*dialog.Form](s)
	}
	_, field := s.form().Focused()
	s.require(slices.Equal(field.Choice.Options[1:], among), rightResults,
		"the lot is among %q, want %q", field.Choice.Options, among)
	drawn := oneOf(s.dice, among...)
	s.set(text.LotName, drawn)
	s.set(text.LotBy, officerNames[s.plan.lang][0])
	s.set(text.SettleWitness, officerNames[s.plan.lang][2])
	s.save()
	v.lots = append(v.lots, drawn)
}

// decideLevels gives a level to each name that the votes left without one.
func (s *session) decideLevels(args []string) {
	e := s.electionNamed(args[0])
	v := e.rounds[0]
	s.require(slices.Contains(v.levels, 0), honestF4, "F4 asks for the levels of %s, which are decided", e.name)
	openWithF4[*dialog.Form](s)
	for i, level := range v.levels {
		if level == 0 {
			s.setLevel(v, i, 1+s.IntN(len(levelNames)))
		}
	}
	s.saveLevels()
	e.settled = true
}

// changeLevel changes a level in the graded result that is on screen.
func (s *session) changeLevel() bool {
	v := s.shownResult
	if v == nil || v.levels == nil || v.void || !v.election.settled {
		return false
	}
	i := s.IntN(len(v.names))
	s.selectRow(i)
	s.press("space")
	s.setLevel(v, i, v.levels[i]%len(levelNames)+1)
	s.saveLevels()
	return true
}

func (s *session) setLevel(v *vote, line, level int) {
	s.set(lang.Same(v.names[line]), levelNames[level-1])
	v.levels[line] = level
}

func (s *session) saveLevels() {
	s.set(text.Reason, "As agreed "+s.newMarker(private).word)
	s.save()
}
