package randomtest

import (
	"slices"
	"strconv"
	"strings"

	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/tui/internal/screen/ui"
	"thuky/tui/internal/text"
	"thuky/tui/internal/widget/dialog"
)

// A step is a label of F4, with the function that presses the key, checks that
// it did what the label says, and answers. The function receives the names and
// numbers in the label.
type step struct {
	label lang.Text
	take  func(s *session, args []string)
}

// steps returns the steps that the secretary takes. She skips any others. The
// first row that matches a label applies.
func steps() []step {
	return []step{
		{text.DueItem, (*session).beginItem},
		{text.DueHeadCount, (*session).countHeads},
		{text.DueAll, (*session).markAllPresent},
		{text.DoorStep, (*session).registerAtDoor},
		{text.DueMarkRest, (*session).markRest},
		{text.DueAttendance, (*session).showAttendance},
		{text.DueQuorum, (*session).restoreQuorum},
		{text.DueSpeech, (*session).inviteSpeaker},
		{text.DueSpeechEnd, (*session).endSpeech},
		{text.DueMotion, (*session).putProposedMotion},
		{text.DueMore, (*session).takeNominations},
		{text.DueNominate, (*session).takeNominations},
		{text.DueList, (*session).closeNominations},
		{text.DueElected, (*session).declareUnopposed},
		{text.DueCombinedPaper, (*session).openCombinedElections},
		{text.DueAgain, (*session).voteAgain},
		{text.DueVote, (*session).openElection},
		{text.DueOpenVote, (*session).openElectionByHands},
		{text.DueIssue, (*session).issuePapers},
		{text.DueCount, (*session).enterVotes},
		{text.DueVotes, (*session).enterVotes},
		{text.LotDue, (*session).drawLot},
		{text.DueResult, (*session).declareResult},
		{text.DueResultShort, (*session).declareResult},
		{text.DueSeats, (*session).settleSeats},
		{text.DueTie, (*session).settleSeats},
		{text.DueLevels, (*session).decideLevels},
		{text.DueClose, (*session).closeMeeting},
	}
}

// takeNextStep takes the step that F4 offers.
func (s *session) takeNextStep() {
	label := s.controls().NextStep()
	for _, step := range steps() {
		if args, ok := match(s.say(step.label), label, true); ok {
			step.take(s, args)
			return
		}
	}
	s.skipStep()
}

// openElectionByHands opens the named election. In Vietnamese, the step that asks for a new motion has the
// same form, and is skipped.
func (s *session) openElectionByHands(args []string) {
	if strings.EqualFold(s.controls().NextStep(), s.say(text.MotionOpen.Label)) {
		s.skipStep()
		return
	}
	s.openElection(args)
}

// skipStep presses F4 and leaves whatever it opens.
func (s *session) skipStep() {
	label, events := s.controls().NextStep(), s.Backend.EventCount()
	s.pressF4()
	if s.controls().CanSkip() {
		s.press(dialog.SkipKey)
	}
	s.closeDialogs()
	isPledge := s.hasRecorded(events, meeting.PledgeSigned{})
	s.require(s.Backend.EventCount() == events || isPledge, honestF4, "the step %q records an event unasked", label)
}

// pressF4 presses F4, which must have some effect.
func (s *session) pressF4() {
	label, before, events := s.controls().NextStep(), s.Screen(), s.Backend.EventCount()
	s.press("f4")
	hasMovedOn := s.controls().NextStep() != label // its slide may have been shown already
	s.expect(s.Backend.EventCount() > events || s.Screen() != before || hasMovedOn, honestF4,
		"F4 %q does nothing", label)
}

// openWithF4 presses F4, which must open a dialog of the type D. The first press
// may instead show the screen to which the step belongs.
func openWithF4[D dialog.Dialog](s *session) {
	label, events := s.controls().NextStep(), s.Backend.EventCount()
	for presses := 0; s.dialog() == nil && presses < 2; presses++ {
		s.pressF4()
	}
	s.require(isOpen[D](s) && s.Backend.EventCount() == events, honestF4, "F4 %q does not open its dialog", label)
}

// recordWithF4 presses F4 and confirms, which must record an event of the same
// type as want.
func (s *session) recordWithF4(want meeting.Body) {
	label, events := s.controls().NextStep(), s.Backend.EventCount()
	s.pressF4()
	s.confirmIfAsked()
	s.require(s.hasRecorded(events, want), honestF4, "F4 %q does not record %T", label, want)
}

// wantNumber checks a number in the label of F4.
func (s *session) wantNumber(shown string, want int) {
	s.expect(shown == strconv.Itoa(want), honestF4, "F4 %q should have the number %d", s.controls().NextStep(), want)
}

func (s *session) beginItem(args []string) {
	s.require(s.item+1 < len(s.plan.items) && args[1] == s.plan.items[s.item+1].Name, honestF4,
		"F4 offers the item %q out of turn", args[1])
	s.expect(len(s.piles) == 0, honestF4, "F4 leaves an open vote")
	if s.item >= 0 && s.plan.items[s.item].Type == meeting.Nomination {
		for _, e := range s.elections {
			s.expect(e.invited, honestF4, "F4 leaves the item for nominations without asking for any for %s", e.name)
		}
	}
	s.recordWithF4(meeting.ItemBegun{})
	s.require(s.record.RunningItem().Name == args[1], honestF4, "F4 begins %q", s.record.RunningItem().Name)
	if !s.keeps() {
		return
	}
	s.item++
	for _, m := range s.members {
		m.interested = false
	}
}

func (s *session) countHeads([]string) {
	openWithF4[*dialog.Form](s)
	s.write("%d", len(s.members))
	s.save()
	for _, m := range s.members {
		m.status, m.came = meeting.Present, true
	}
	s.rollCalled = true
}

func (s *session) showAttendance([]string) {
	s.pressF4()
	s.require(s.controls().Screen() == ui.AttendanceScreen, honestF4, "F4 does not show the attendance")
}

func (s *session) unmarkedMembers() []*member {
	return s.membersWho(func(m *member) bool { return m.status == meeting.Unmarked })
}

func (s *session) markAllPresent(args []string) {
	s.wantNumber(args[0], len(s.members))
	if s.chance(75) {
		for _, m := range s.earlyMembers() {
			s.mark(m, meeting.Present)
		}
		return
	}
	s.recordWithF4(meeting.UnitsMarked{})
	s.finishRollCall(meeting.Present)
}

// earlyMembers returns the members who come in time. Up to three do not.
func (s *session) earlyMembers() (early []*member) {
	for _, i := range s.Perm(len(s.members))[s.IntN(4):] {
		early = append(early, s.members[i])
	}
	return early
}

func (s *session) registerAtDoor([]string) {
	openWithF4[*dialog.Pick](s)
	for _, m := range s.earlyMembers() {
		s.pick(m.name)
		m.status, m.came = meeting.Present, true
	}
	s.rollCalled = len(s.unmarkedMembers()) == 0
}

func (s *session) markRest(args []string) {
	s.wantNumber(args[0], len(s.unmarkedMembers()))
	openWithF4[*dialog.Pick](s)
	s.pick(s.say(text.MarkRestAbsent, len(s.unmarkedMembers())))
	s.finishRollCall(meeting.Absent)
	if s.chance(60) { // most proxies are handed in at the start
		s.addProxy()
	}
}

// finishRollCall notes that the unmarked members now have the given status.
func (s *session) finishRollCall(status meeting.Status) {
	for _, m := range s.unmarkedMembers() {
		m.status, m.came = status, status == meeting.Present
	}
	s.rollCalled = true
}

func (s *session) restoreQuorum([]string) {
	s.require(s.spareAttendance() < 0, honestF4, "F4 reports no quorum, but there is one")
	s.admitMember()
}

func (s *session) closeMeeting([]string) {
	if s.mayDecideMotion() && s.chance(15) {
		s.closeDuringDebate()
		return
	}
	if s.plan.holdsEnter {
		s.press("f2")
		s.send(input{pasted: s.say(text.CloseMeetingName.Label)})
		s.holdEnter(0)
	} else {
		openWithF4[*dialog.Confirm](s)
	}
	s.pressToRecord("enter", meeting.Closed{})
	s.closed = true
}

func (s *session) checkElectionsFinished() {
	for _, e := range s.elections {
		s.expect(e.settled, honestF4, "F4 has passed over the election %s", e.name)
	}
	s.expect(len(s.submitted) == 0, honestF4, "F4 has passed over a submitted motion")
	s.expect(!slices.ContainsFunc(s.votes, func(v *vote) bool { return !v.declared }), honestF4,
		"F4 has passed over an open vote")
}
