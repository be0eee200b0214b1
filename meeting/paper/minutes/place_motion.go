package minutes

import (
	"cmp"
	"slices"

	"thuky/meeting"
)

// MoveMotionResultBelowDebate returns an edit to the minutes that moves the result
// of a motion or an amendment below the debate on it. It does the same for an election, and the
// text that was typed during its count.
//
// At first, one passage holds the motion, its amendments and its result, and the secretary
// types the debate below them. The edit splits off whatever preceded her text, so that the
// minutes read: motion, debate, amendment, debate, result. The returned bool is false if
// no text, speech, handover of the chair or interest follows the passage in its section.
// An election leaves its candidates and the passage of [meeting.BallotKey] where it opened.
//
// If an election is declared at its Result row, the edit instead moves the result to that row's item.
func MoveMotionResultBelowDebate(m *meeting.Meeting, round meeting.ID) (_ meeting.MinutesEdited, split bool) {
	r := m.Round(round)
	switch {
	case r == nil:
		return meeting.MinutesEdited{}, false
	case isLeftAtBallot(m, r):
		return moveToResultRow(m, r), true
	case !r.IsMotion():
		return placeElection(m, r)
	}

	motion := cmp.Or(m.Round(r.Amends), r)
	earlier := unplacedPartsBefore(m, motion, r)
	hasOwnResult := func(amendment *meeting.Round) bool { return m.SectionOf(meeting.VoteKey(amendment.ID)) != "" }
	if len(earlier) == 0 && !slices.ContainsFunc(m.AmendmentsTo(motion), hasOwnResult) {
		return meeting.MinutesEdited{}, false
	}
	return placeAroundDebate(m, motion, earlier, nil)
}

// MoveAmendmentResultBelowDebate is like [MoveMotionResultBelowDebate] for an amendment that has
// just ended. The minutes then read: amendment, debate, the amendment's result.
func MoveAmendmentResultBelowDebate(m *meeting.Meeting, round meeting.ID) (_ meeting.MinutesEdited, split bool) {
	r, proposal := m.Round(round), meeting.MotionKey(round)
	if r == nil || r.Amends == "" {
		return meeting.MinutesEdited{}, false
	}
	motion := m.Round(r.Amends)
	above := unplacedPartsBefore(m, motion, r)
	if m.SectionOf(proposal) == "" { // it stays in place if an earlier result was undone
		above = append(above, proposal)
	}
	return placeAroundDebate(m, motion, above, []meeting.EntryKey{meeting.VoteKey(round)})
}

// placeAroundDebate returns an edit that puts new passages above and below the text that follows
// the vote on motion, and moves that vote to the end. It reports false if no debate follows.
func placeAroundDebate(
	m *meeting.Meeting, motion *meeting.Round, above, below []meeting.EntryKey,
) (meeting.MinutesEdited, bool) {
	vote := meeting.VoteKey(motion.ID)
	section := cmp.Or(m.SectionOf(vote), meeting.ItemSection(m.VotedUnder(motion)))
	goesBelow := func(key meeting.EntryKey) bool { return slices.Contains(below, key) }
	keys := slices.DeleteFunc(orderSoFar(m, section), goesBelow)
	at, debateEnd := slices.Index(keys, vote), endOfDebate(m, keys)
	if at < 0 || debateEnd <= at {
		return meeting.MinutesEdited{}, false
	}
	keys = slices.Concat(keys[:at], above, keys[at+1:debateEnd], below, keys[at:at+1], keys[debateEnd:])
	return newOrder(section, keys), true
}

// unplacedPartsBefore returns the keys for the motion's text and for its amendments before the
// vote r, except those that already have passages of their own.
func unplacedPartsBefore(m *meeting.Meeting, motion, r *meeting.Round) []meeting.EntryKey {
	keys := []meeting.EntryKey{meeting.MotionKey(motion.ID)}
	for _, amendment := range m.AmendmentsTo(motion) {
		if amendment == r {
			break
		}
		keys = append(keys, meeting.MotionKey(amendment.ID))
	}
	return unplaced(m, keys...)
}
