package randomtest

import (
	"slices"
	"strings"

	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/tui/internal/text"
	"thuky/tui/internal/widget/dialog"
)

// mayDecideMotion reports whether a new motion may be put and ended now.
func (s *session) mayDecideMotion() bool { return len(s.piles) == 0 && s.spareAttendance() >= 0 }

// concludeUncounted adds v to the model, which the last keys moved and ended without a count.
func (s *session) concludeUncounted(v *vote, passes bool) {
	s.confirmIfAsked()
	s.open(v)
	v.rule, v.uncounted, v.result.lines = rule{paper: boxes()}, true, []line{{passes: passes}}
	s.conclude(v)
}

// concludeUndecided is like concludeUncounted for a motion that has no decision.
func (s *session) concludeUndecided(v *vote) {
	s.concludeUncounted(v, false)
	v.undecided, v.checked, s.shownResult = true, true, nil
}

// endInOtherWords records a new motion, and the secretary's own words for what became of it.
func (s *session) endInOtherWords() bool {
	if !s.mayDecideMotion() {
		return false
	}
	v, outcome := s.typeMotion(), s.IntN(3)
	v.ending = s.newMotionText(s.item)
	s.set(text.StatedWord, s.say(text.OtherWords))
	s.set(text.WhatHappened, v.ending)
	s.choose(text.MotionEnd, []int{3, 1, 2}[outcome]) // not chosen, carried, lost, no decision
	s.save()
	if outcome == 0 {
		s.concludeUndecided(v)
	} else {
		s.concludeUncounted(v, outcome == 1)
	}
	return true
}

// rewordMotion changes the words of a motion that has just been put.
func (s *session) rewordMotion() bool {
	v := s.motionJustPut()
	if v == nil || v.amends != nil || !s.record.Round(v.id).IsInDebate() {
		return false
	}
	openWithF4[*dialog.Form](s)
	s.set(text.StatedWord, "")
	v.subject += " " + s.newMarker(public).word
	v.names = []string{v.subject}
	s.set(text.FinalWords, v.subject)
	s.pressToRecord("ctrl+s", meeting.MotionReworded{})
	return true
}

// reverseDecision carries a motion, and then a second that reconsiders or rescinds it.
func (s *session) reverseDecision() bool {
	if !s.mayDecideMotion() {
		return false
	}
	carry := func() *vote {
		v := s.typeMotion()
		s.set(text.StatedWord, "+")
		s.save()
		s.concludeUncounted(v, true)
		return v
	}
	first, how := carry(), oneOf(s.dice, meeting.Reconsidered, meeting.Rescinded)
	carry()
	s.command(text.ReverseName.Label)
	s.pick(first.subject)
	s.pick(text.ReversedByLast.In(s.plan.lang, how.Name()))
	first.reversed, first.ending = true, s.say(how.Name())
	return true
}

// giveCastingVote sometimes answers the question before declaring the tied motion v with the
// chair's casting vote, and then opens that question again.
func (s *session) giveCastingVote(v *vote) {
	isOpenCount := v.election == nil && !v.uncounted && !v.rule.method.Secret()
	if !isOpenCount || !isTied(v.result.lines[0]) || s.chance(30) {
		return
	}
	if s.record.CheckChairCanDecide(s.record.Round(v.id)) != nil {
		return
	}

	s.pressToRecord("+", meeting.CastingVoteGiven{})
	v.hasCastingVote = true
	v.result = v.count()
	s.cover("casting vote")
	openWithF4[*dialog.Confirm](s)
}

// isTied reports whether one more vote would break a tie on l, and carry it.
func isTied(l line) bool { return l.inFavour == l.against && l.inFavour+1 == l.needed }

// count returns the result of v, with any casting vote in favour.
func (v *vote) count() result {
	r := v.countBallots()
	if v.hasCastingVote && isTied(r.lines[0]) {
		r.lines[0].passes = true
	}
	return r
}

// closeDuringDebate moves a motion, and closes the meeting without its result.
func (s *session) closeDuringDebate() {
	v := s.typeMotion()
	v.ending = lang.Text{"Không có kết quả nào được ghi", "No result was recorded"}[s.plan.lang]
	s.save()
	s.press("f8")
	s.pick(s.say(text.UnfinishedClose))
	s.pressToRecord("enter", meeting.Closed{})
	s.concludeUndecided(v)
	s.closed = true
}

// checkEndings checks that both forms of the minutes say how each unusual motion ended, and that no
// extract certifies a motion that does not stand.
func (s *session) checkEndings() {
	for _, v := range filter(s.votes, func(v *vote) bool { return v.ending != "" && !s.isConfidential(v) }) {
		for _, d := range s.documents {
			_, after, hasMotion := strings.Cut(d.text, v.subject)
			switch {
			case slices.Contains([]string{"minutes", "full-record"}, d.kind):
				s.expect(strings.Contains(after, v.ending), trueActs,
					"%s lacks %q after %q", d.kind, v.ending, v.subject)
			case d.kind == "extract" || d.kind == "conclusions":
				s.expect(!hasMotion || (!v.reversed && !v.undecided), trueActs, "%s has %q", d.kind, v.subject)
			}
		}
	}
}
