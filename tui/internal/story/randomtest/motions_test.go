package randomtest

import (
	"fmt"
	"slices"
	"strings"

	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/meeting/tally"
	"thuky/tui/internal/screen/ui"
	"thuky/tui/internal/text"
	"thuky/tui/internal/widget/dialog"
)

// newMotionText returns the text of a new motion under the item with the given
// index.
func (s *session) newMotionText(item int) string {
	m := s.newMarker(public)
	m.item = item
	return lang.Text{"Mua ", "That we buy "}[s.plan.lang] + m.word
}

// mayPutMotion reports whether a new motion may interrupt the meeting now.
func (s *session) mayPutMotion() bool {
	pile := s.currentPile()
	countsPapers := len(s.piles) == 1 && pile[0].cards != nil && pile[0].rule.method == meeting.SecretPapers
	return pile == nil || countsPapers
}

// moveMotion puts a new motion with F5. Without a quorum, that must be refused.
func (s *session) moveMotion() bool {
	switch {
	case !s.mayPutMotion():
		return false
	case s.spareAttendance() < 0:
		s.stopEditing()
		s.wantRefused(meeting.ErrNoQuorum, func() { s.press("f5") })
		return true
	case s.chance(15):
		s.stateMotion()
		return true
	}
	v := s.typeMotion()
	v.rule = s.randomMotionRule()
	s.set(text.MajorityLabel,
		fmt.Sprintf("%s%d/%d", map[bool]string{true: ">", false: ">="}[v.rule.strict], v.rule.num, v.rule.den))
	s.choose(text.BaseLabel, slices.Index([]tally.Base{tally.Present, tally.Cast, tally.Members}, v.rule.base))
	if s.plan.weighted {
		s.set(text.CountByLabel,
			s.say(map[bool]lang.Text{true: text.CountByVotes, false: text.CountByHeads}[v.rule.weighted]))
	}
	if v.rule.method != meeting.ShowOfHands && s.chance(50) { // it has no debate
		s.set(text.StatedWord, s.methodName(v))
	}
	s.save()
	s.open(v)
	return true
}

// motionJustPut returns the typed motion that the last keys opened, or nil if there is none or its
// words must not change.
func (s *session) motionJustPut() *vote {
	pile := s.currentPile()
	if len(s.piles) != 1 || s.controls().Screen() != ui.VoteScreen {
		return nil
	}
	motion, trail := pile[0], s.record.Trail()
	_, justPut := trail[len(trail)-1].Body.(meeting.RoundOpened)
	isInstructed := func(m *member) bool { return len(m.instructions) > 0 }
	isTyped := markerPattern.MatchString(motion.subject)
	if !justPut || !isTyped || motion.combined || slices.ContainsFunc(s.members, isInstructed) {
		return nil
	}
	return motion
}

// amendMotion proposes an amendment to a motion that has just been put. The amendment is decided
// first.
func (s *session) amendMotion() bool {
	motion := s.motionJustPut()
	if motion == nil {
		return false
	}
	v := &vote{amends: motion, amended: motion.subject + " " + s.newMarker(public).word}
	s.press("ctrl+e")
	if s.chance(50) {
		s.set(text.AmendedText, v.amended)
	} else { // the motion keeps its words, as if the amendment changed a paper
		v.amended = motion.subject
		s.set(text.AmendmentLabel, s.newMotionText(s.item))
	}
	s.pressToRecord("ctrl+s", meeting.RoundOpened{})
	round := s.record.Rounds[len(s.record.Rounds)-1]
	v.subject, v.rule = round.Subject, proposedRule(round)
	s.open(v)
	return true
}

// typeMotion opens the form for a motion, and types its text and perhaps its
// mover and seconder.
func (s *session) typeMotion() *vote {
	s.stopEditing() // F5 is refused while the text is hidden
	s.press("f5")
	v := &vote{subject: s.newMotionText(s.item)}
	s.set(text.Question, v.subject)
	present := s.presentMembers()
	if !s.plan.unlisted && s.chance(70) {
		order := s.Perm(len(present))
		mover, seconder := present[order[0]].name, present[order[1]].name
		s.set(text.MovedBy, mover)
		s.set(text.SecondedBy, seconder)
		s.note(moved, mover, v.subject)
		s.note(seconded, seconder, v.subject)
	}
	return v
}

// stateMotion records the outcome of a new motion without a count.
func (s *session) stateMotion() {
	v := s.typeMotion()
	word := oneOf(s.dice, meeting.OutcomesWithoutVoteCounts()...)
	s.set(text.StatedWord, s.say(word.Name()))
	if word == meeting.WordCarried && s.chance(50) {
		s.set(text.StatedWord, "100%")
	}
	s.save()
	s.concludeUncounted(v, word != meeting.WordLost)
	s.cover("stated result")
}

// putProposedMotion puts a motion that was submitted, or that the agenda item
// proposes.
func (s *session) putProposedMotion(args []string) {
	s.putWithF4()
	v := find(s.submitted, func(v *vote) bool { return v.subject == args[0] })
	if v == nil {
		v = &vote{subject: args[0], rule: proposedRule(s.record.Rounds[len(s.record.Rounds)-1])}
	}
	s.submitted = filter(s.submitted, func(other *vote) bool { return other != v })
	s.open(v)
}

// putWithF4 opens the vote on the motion that F4 offers, without a mover.
func (s *session) putWithF4() {
	rounds := len(s.record.Rounds)
	s.pressF4()
	if isOpen[*dialog.Pick](s) { // one by one, or all in one vote
		s.press("enter")
	}
	if len(s.record.Rounds) == rounds && isOpen[*dialog.Form](s) {
		s.press("ctrl+s")
	}
}

// combineMotions puts any submitted motions that are due, and new ones, on one
// ballot paper.
func (s *session) combineMotions() bool {
	if len(s.piles) > 0 || s.spareAttendance() < 0 || (!s.plan.weighted && s.chance(60)) {
		return false
	}
	s.command(text.QuestionsOpen.Label)
	var pile []*vote
	for _, v := range s.submitted {
		if s.focus(lang.Same(v.subject)) { // it is due, and on the paper by default
			v.rule.method, pile = meeting.SecretPapers, append(pile, v)
		}
	}
	s.submitted = filter(s.submitted, func(v *vote) bool { return !slices.Contains(pile, v) })
	var typed []string
	for len(pile) < 2 {
		v := &vote{subject: s.newMotionText(s.item)}
		pile, typed = append(pile, v), append(typed, v.subject)
	}
	s.set(text.QuestionsTyped, strings.Join(typed, "\n"))
	s.press("ctrl+s")
	for i, v := range pile {
		if v.rule.paper == nil {
			v.rule = proposedRule(s.record.Rounds[len(s.record.Rounds)-len(pile)+i])
		}
	}
	s.open(pile...)
	return true
}

func (s *session) voteAgain(args []string) {
	if slices.ContainsFunc(s.elections, func(e *election) bool { return e.name == args[0] }) {
		s.openElection(args)
		return
	}
	void := find(s.votes, func(v *vote) bool { return v.subject == args[0] && v.void })
	s.require(void != nil, honestF4, "F4 repeats the vote on %q, which is not void", args[0])
	s.putWithF4()
	s.open(&vote{subject: void.subject, rule: void.rule})
	s.require(s.controls().Screen() == ui.VoteScreen, honestF4, "F4 does not show the repeated vote")
}

// methodName returns the words that choose the method of v in the field for a motion's result.
func (s *session) methodName(v *vote) string {
	if v.rule.method == meeting.ShowOfHands {
		return s.say(text.Methods[meeting.Poll])
	}
	return s.say(text.Methods[v.rule.method])
}

// endDebate starts the vote on v if it is being debated, and reports whether it did. A show of
// hands starts with its figures instead.
func (s *session) endDebate(v *vote) bool {
	isByHands := v.rule.method == meeting.ShowOfHands && !v.rule.weighted
	if isByHands || !s.record.Round(v.id).IsInDebate() {
		return false
	}
	openWithF4[*dialog.Form](s)
	s.set(text.StatedWord, s.methodName(v))
	s.pressToRecord("f4", meeting.MethodChosen{})
	return true
}
