package randomtest

import (
	"slices"

	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/tui/internal/screen/ui"
	"thuky/tui/internal/text"
	"thuky/tui/internal/widget/dialog"
)

// A move is something that the secretary does although F4 does not offer it. Its
// function reports whether the move was possible, and presses no key otherwise.
type move struct {
	name   string
	weight int // how likely the move is, compared with the others
	make   func(*session) bool
}

func moves() []move {
	return []move{
		{"restart", 4, func(s *session) bool { s.restart(); return true }},
		{"arrival", 2, (*session).admitMember},
		{"departure", 2, (*session).dismissMember},
		{"proxy", 4, (*session).addProxy},
		{"vote by post", 1, (*session).addPostalVote},
		{"second proxy", 2, (*session).repeatProxy},
		{"interest", 2, (*session).declareInterest},
		{"motion", 3, (*session).moveMotion},
		{"amendment", 12, (*session).amendMotion},
		{"final words", 6, (*session).rewordMotion},
		{"other words", 1, (*session).endInOtherWords},
		{"reversal", 1, (*session).reverseDecision},
		{"second count", 30, (*session).countAgain},
		{"combined motions", 2, (*session).combineMotions},
		{"void result", 2, (*session).voidResult},
		{"correct paper", 6, (*session).correctPaper},
		{"undo papers", 4, (*session).undoPapers},
		{"correct count", 12, (*session).correctCount},
		{"declined seat", 3, (*session).declineSeat},
		{"withdrawal", 3, (*session).withdrawNominee},
		{"reopen nominations", 3, (*session).reopenNominations},
		{"print ballot papers", 4, (*session).printBallots},
		{"change level", 6, (*session).changeLevel},
		{"speaker", 2, (*session).queueSpeaker},
		{"sentence during speech", 12, (*session).typeDuringSpeech},
		{"note", 2, (*session).typeNote},
		{"show text", 2, (*session).showText},
		{"type line", 4, (*session).typeLine},
		{"paste lines", 2, (*session).pasteLines},
		{"edit line", 2, lineMove((*session).editLine)},
		{"delete line", 2, lineMove((*session).deleteLine)},
		{"shift line", 2, lineMove((*session).shiftLine)},
		{"cut and paste line", 2, lineMove((*session).cutAndPasteLine)},
		{"second computer", 4, (*session).shareEditing},
		{"closed session", 2, (*session).closeSession},
		{"public again", 1, (*session).publishItem},
	}
}

// interrupt makes a random move, and reports whether that was possible.
func (s *session) interrupt() bool {
	if !s.rollCalled {
		return false
	}
	var weighted []move
	for _, m := range moves() {
		weighted = append(weighted, slices.Repeat([]move{m}, m.weight)...)
	}
	m := oneOf(s.dice, weighted...)
	made := m.make(s)
	if made {
		s.papersInARow = 0
		s.cover(m.name)
	}
	return made
}

// mark records the attendance of m.
func (s *session) mark(m *member, status meeting.Status) {
	s.goTo(ui.AttendanceScreen)
	s.selectRow(m.card - 1)
	s.press("enter")
	s.pick(s.say(text.Statuses[status]))
	if s.rollCalled && !s.keeps() {
		return
	}
	m.status = status
	switch {
	case status == meeting.Left:
		s.note(left, m.name, "")
	case s.rollCalled:
		s.note(arrived, m.name, "")
		fallthrough
	default:
		m.came, m.holder, m.byPost = true, nil, false
	}
	s.rollCalled = s.rollCalled || len(s.unmarkedMembers()) == 0
}

// mayChangeVoters reports whether the model knows the effect of a change in
// attendance. The cards of a poll and the names of a roll call are fixed when
// the vote opens, but other votes follow the attendance until they are counted.
func (s *session) mayChangeVoters() bool {
	return !s.plan.unlisted && !slices.ContainsFunc(s.piles, func(pile []*vote) bool {
		r := pile[0].rule
		return !r.method.Secret() && (r.weighted || r.method == meeting.RollCallVote)
	})
}

func (s *session) admitMember() bool {
	away := s.membersWho(func(m *member) bool { return !m.isPresent() })
	if len(away) == 0 || !s.mayChangeVoters() {
		return false
	}
	s.mark(oneOf(s.dice, away...), meeting.Present)
	return true
}

// dismissMember records a departure. It may end the quorum, unless a vote is open.
func (s *session) dismissMember() bool {
	m := oneOf(s.dice, s.presentMembers()...)
	m.status = meeting.Left
	endsQuorum := s.spareAttendance() < 0
	m.status = meeting.Present
	endsTooMuch := s.spareAttendance() < 0 || (endsQuorum && len(s.piles) > 0)
	if !s.mayChangeVoters() || endsTooMuch || len(s.presentMembers()) <= 2 {
		return false
	}
	s.mark(m, meeting.Left)
	return true
}

// openProxyForm opens the form for a proxy or vote by post from a random member
// who matches. It returns that member, or nil if the form was not opened.
func (s *session) openProxyForm(match func(*member) bool) *member {
	away := s.membersWho(func(m *member) bool { return !m.isPresent() && !m.interested && match(m) })
	if len(away) == 0 || len(s.piles) > 0 {
		return nil
	}
	principal := oneOf(s.dice, away...)
	s.command(text.HoldingsName.Label)
	if isOpen[*dialog.Pick](s) {
		s.pick(s.say(text.HoldingAdd))
	}
	s.set(text.PrincipalLabel, principal.name)
	return principal
}

func (s *session) addPostalVote() bool {
	m := s.openProxyForm((*member).isUnrepresented)
	if m == nil {
		return false
	}
	s.set(text.RouteLabel, s.say(text.Routes[meeting.ByPost]))
	s.save()
	m.byPost = s.keeps()
	return true
}

// repeatProxy tries to record a proxy for a member who has given one already.
func (s *session) repeatProxy() bool {
	if s.plan.weighted || s.openProxyForm(func(m *member) bool { return !m.isUnrepresented() }) == nil {
		return false
	}
	s.set(text.HolderLabel, oneOf(s.dice, s.presentMembers()...).name)
	s.wantRefused(meeting.ErrVoteGivenTwice, func() { s.press("ctrl+s") })
	return true
}

// addProxy records a proxy. In a weighted meeting, the proxy may have
// instructions on the motions that were submitted.
func (s *session) addProxy() bool {
	principal, holder := s.openProxyForm((*member).isUnrepresented), oneOf(s.dice, s.presentMembers()...)
	if principal == nil {
		return false
	}
	s.set(text.HolderLabel, holder.name)
	s.set(text.InstructionsLabel, s.newMarker(unprinted).word)
	instructions := map[string]int{}
	if s.plan.weighted && len(s.submitted) > 0 {
		s.set(text.InstructedLabel, s.say(text.PrincipalChooses))
		for _, v := range s.submitted {
			instructions[v.subject] = oneOf(s.dice, inFavour, against, against)
			s.set(lang.Same(v.subject), s.say(map[int]lang.Text{
				inFavour: text.InstructedFor, against: text.InstructedAgainst,
			}[instructions[v.subject]]))
		}
	}
	s.save()
	if s.keeps() {
		principal.holder, principal.instructions = holder, instructions
		s.note(gaveProxy, principal.name, holder.name)
	}
	return true
}

// declareInterest records an interest in the running item. The member stays in
// the room.
func (s *session) declareInterest() bool {
	m := oneOf(s.dice, s.presentMembers()...)
	if s.plan.unlisted || m.interested || len(s.piles) > 0 || s.spareAttendance() < 1 {
		return false
	}
	s.selectItem(s.item) // or the form asks for the item
	s.command(text.InterestName.Label)
	s.pick(m.name)
	nature := s.newMarker(private)
	s.set(text.InterestNature, nature.word)
	s.save()
	if s.keeps() {
		m.interested = true
		s.note(declared, m.name, "")
	}
	return true
}

func (s *session) queueSpeaker() bool {
	if s.speaker != "" || s.plan.unlisted || len(s.piles) > 0 {
		return false
	}
	s.speaker = oneOf(s.dice, s.presentMembers()...).name
	s.goTo(ui.SpeakersScreen)
	s.answer("+")
	s.pick(s.speaker)
	s.closeDialogs()
	for s.record.Speaking() == nil {
		s.takeNextStep()
	}
	return true
}

func (s *session) inviteSpeaker(args []string) {
	s.expect(args[0] == s.speaker, honestF4, "F4 invites %s instead of %s", args[0], s.speaker)
	events := s.Backend.EventCount()
	openWithF4[*dialog.Pick](s)
	s.press("enter")
	s.require(s.hasRecorded(events, meeting.SpeechBegun{}), honestF4, "Enter does not confirm the speaker")
	s.note(spoke, s.speaker, "")
}

// typeDuringSpeech types a sentence on the screen of the speakers, perhaps after
// a motion. The sentence is a note on the speech.
func (s *session) typeDuringSpeech() bool {
	if s.speaker == "" || len(s.piles) > 0 {
		return false
	}
	s.goTo(ui.SpeakersScreen)
	if s.spareAttendance() >= 0 && s.chance(30) {
		s.stateMotion()
	}
	s.typeSpeechNote()
	return true
}

func (s *session) typeSpeechNote() {
	note := s.newMarker(written)
	s.write("%s.", note.word)
	s.closeDialogs()
	s.wantSaved(note)
	s.note(spoke, s.speaker, note.word)
}

func (s *session) endSpeech([]string) {
	if s.chance(70) {
		s.goTo(ui.SpeakersScreen)
		s.typeSpeechNote()
	}
	s.recordWithF4(meeting.SpeechEnded{})
	s.speaker = ""
}

// typeNote types a sentence into the minutes of the running item.
func (s *session) typeNote() bool {
	if s.speaker != "" {
		return false
	}
	s.selectItem(s.item)
	note := s.newMarker(written)
	s.write("%s.", note.word)
	if s.chance(20) {
		s.restart()
		s.selectItem(s.item)
		s.press("space")
	}
	s.press("esc")
	s.wantSaved(note)
	return true
}

// showText shows the running item, or another text, and turns some of its pages.
func (s *session) showText() bool {
	if s.plan.projector == noProjector {
		return false
	}
	s.command(text.RoomShow.Label)
	s.pick(s.App.Controls().Frame().T(text.ShowText))
	for range s.IntN(3) {
		s.press("down")
	}
	s.press("enter")
	for picture, _ := s.App.RoomPicture(); picture.IsText() && s.chance(85); picture, _ = s.App.RoomPicture() {
		s.press("pgdown")
	}
	return true
}

// closeSession makes the running item confidential, with the words that the
// manual gives. It may do the same for the next item.
func (s *session) closeSession() bool {
	if s.confidential[s.item] {
		return false
	}
	for item := s.item; item < len(s.plan.items) && (item == s.item || s.chance(30)); item++ {
		s.selectItem(item)
		s.command(text.ClosedSessionName)
		s.set(text.GroundLabel, "Personal data")
		s.save()
		s.confidential[item] = true
	}
	return true
}

func (s *session) publishItem() bool {
	if !s.confidential[s.item] || s.chance(50) {
		return false
	}
	s.selectItem(s.item)
	s.command(text.ConfidentialEnd.Label)
	s.require(isOpen[*dialog.Confirm](s), keptSecrets, "an item becomes public without a question")
	delete(s.confidential, s.item)
	s.press(dialog.YesKey)
	return true
}
