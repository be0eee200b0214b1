package randomtest

import (
	"slices"
	"strconv"

	"thuky/meeting"
	"thuky/tui/internal/text"
	"thuky/tui/internal/widget/dialog"
)

// This file has the moves that correct or reverse what was entered earlier.

// missedApproval returns the position of a ballot paper of v and a line of it to
// which an approval can be added, and reports whether it found one.
func (s *session) missedApproval(v *vote) (paper, line int, found bool) {
	isPlain := v.rule.method == meeting.SecretPapers && v.rule.paper.name == boxes().name
	if !isPlain || v.combined || v.hasPile || len(v.ballots) == 0 {
		return 0, 0, false
	}
	paper, line = s.IntN(len(v.ballots)), s.IntN(len(v.names))
	b := v.ballots[paper]
	isBlank := countOf(b.marks, noMark) == len(b.marks)
	return paper, line, !b.spoiled && !isBlank && b.marks[line] != inFavour
}

// addApproval adds an approval to the earlier ballot paper that is on screen.
func (s *session) addApproval(line int) {
	s.press(slices.Repeat([]string{"down"}, line)...)
	s.press("space", "enter")
	s.confirmIfAsked() // the paper has become invalid
}

func (v *vote) approve(paper, line int) {
	v.ballots[paper].marks = slices.Clone(v.ballots[paper].marks) // other ballots may share them
	v.ballots[paper].marks[line] = inFavour
}

// interruptedCount returns the vote whose ballot papers F4 would go on entering, if
// it has some already. It returns nil otherwise.
func (s *session) interruptedCount() *vote {
	pile := s.currentPile()
	if pile == nil || pile[0].rule.method != meeting.SecretPapers || s.speaker != "" {
		return nil
	}
	if v := pile[0]; len(v.ballots) > 0 && len(cardsLeft(v)) > 0 && !v.declared && v.lots == nil {
		return v
	}
	return nil
}

// correctPaper turns back to an earlier ballot paper of the count, and corrects it.
func (s *session) correctPaper() bool {
	v := s.interruptedCount()
	if v == nil {
		return false
	}
	paper, line, found := s.missedApproval(v)
	if !found {
		return false
	}
	s.showCount()
	s.press(slices.Repeat([]string{"pgup"}, len(v.ballots)-paper)...)
	if s.chance(25) { // she abandons the change
		s.write("%d", line+1)
		s.press(oneOf(s.dice, "esc", "ctrl+z"))
		return true
	}
	s.addApproval(line)
	if s.keeps() {
		v.approve(paper, line)
	}
	return true
}

// undoPapers undoes the last few ballot papers, if nothing was recorded since. From
// another screen, Ctrl+Z first returns to the count.
func (s *session) undoPapers() bool {
	v := s.interruptedCount()
	if v == nil || v.hasPile || s.papersInARow == 0 {
		return false
	}
	s.showCount()
	if s.chance(50) {
		events := s.Backend.EventCount()
		s.press("tab", "ctrl+z")
		s.require(s.Backend.EventCount() == events, workingKeys, "Ctrl+Z undoes a ballot paper that is not in view")
	}
	for range 1 + s.IntN(s.papersInARow) {
		s.pressToRecord("ctrl+z", meeting.Undone{})
		for _, v := range s.currentPile() {
			v.ballots = v.ballots[:len(v.ballots)-1]
		}
	}
	return true
}

// correctCount corrects a ballot paper of the declared result that is on screen. The program
// may be killed before she saves.
func (s *session) correctCount() bool {
	v := s.shownResult
	isBusy := len(s.piles) > 0 || s.speaker != ""
	if v == nil || v.uncounted || v.amends != nil || isBusy {
		return false
	}
	paper, line, found := s.missedApproval(v)
	if !found {
		return false
	}
	s.press("ctrl+k", "enter")
	s.set(text.CountCorrectPaper, strconv.Itoa(paper+1))
	s.press("enter")
	s.addApproval(line)
	if s.chance(15) {
		s.mayBeRefused = true // the notice of an unfinished correction is not a refusal
		s.restart()
		s.mayBeRefused = false
		s.require(isOpen[*dialog.Reader](s), workingKeys, "a restart does not mention the unfinished correction")
		s.press("enter")
		return true
	}
	s.press("enter")
	if isOpen[*dialog.Form](s) { // an invalid paper may stay invalid
		s.set(text.Reason, "Mistyped "+s.newMarker(private).word)
		s.pressToRecord("enter", meeting.Revised{})
	}
	s.superseded = append(s.superseded, new(*v))
	v.approve(paper, line)
	if e := v.election; e != nil {
		e.rounds = e.rounds[:len(e.rounds)-1]
		e.winners = filter(e.winners, func(name string) bool { return !slices.Contains(v.result.elected, name) })
	}
	v.result, v.checked, s.piles = v.count(), false, [][]*vote{{v}}
	s.conclude(v)
	return true
}

// voidResult declares the result that is on screen void.
func (s *session) voidResult() bool {
	v := s.shownResult
	if v == nil || v.uncounted || v.combined || len(s.piles) > 0 {
		return false
	}
	if v.election != nil && (len(v.election.rounds) > 1 || !v.election.settled) {
		return false
	}
	s.press("delete")
	s.set(text.Reason, "Wrong "+s.newMarker(private).word)
	s.save()
	v.void = true
	if e := v.election; e != nil {
		e.rounds, e.winners, e.settled = nil, nil, false
	}
	return true
}

// declineSeat records that a winner of the result on screen declines an office,
// whose seat then stays vacant.
func (s *session) declineSeat() bool {
	v := s.shownResult
	if v == nil || v.election == nil || !s.plan.fillsOffices {
		return false
	}
	e := v.election
	if !e.settled || len(e.rounds) > 1 || len(e.winners) == 0 {
		return false
	}
	winner := oneOf(s.dice, e.winners...)
	s.showNominees(e)
	s.selectRow(slices.IndexFunc(e.nominees, func(n *nominee) bool { return n.name == winner }))
	s.answer("-")
	s.set(text.DeclineThen, s.say(text.Successions[meeting.StaysOpen]))
	s.pressToRecord("ctrl+s", meeting.SeatDeclined{})
	e.winners = filter(e.winners, func(name string) bool { return name != winner })
	return true
}
