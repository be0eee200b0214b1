package papertest

import (
	"testing"

	"thuky/meeting"
)

// VoteAndClose holds a vote with the given ballot papers, and closes the
// meeting.
func (h *Meeting) VoteAndClose(papers ...string) *Meeting {
	return h.CallRoll().NominateFour().At(8, 30, meeting.ItemBegun{Item: "vote"}).EnterBallots(9, "r", papers...).
		Declare(9, 30, "r", "").
		At(9, 40, meeting.ItemFinished{Item: "vote"}, meeting.Closed{Draft: true})
}

// MeetingWithTie returns a meeting in which A has won, and B and C are tied for
// the second seat.
func MeetingWithTie(t *testing.T, change ...func(*meeting.Setup)) *Meeting {
	t.Helper()
	return MeetingReadyToVote(t, append(change, func(s *meeting.Setup) { s.Elections[0].Rule.Marks = 0 })...).
		EnterBallots(9, "r", "1111", "1110", "1110", "1000", "1000").Declare(9, 30, "r", "")
}

// MeetingReadyToVote returns a meeting whose nominations have closed and whose
// item "vote" is running.
func MeetingReadyToVote(t *testing.T, change ...func(*meeting.Setup)) *Meeting {
	t.Helper()
	return NewMeeting(t, change...).CallRoll().NominateFour().At(8, 30, meeting.ItemBegun{Item: "vote"})
}

// WithMethod returns an option that sets the first award's voting method. If
// recuse is set, members may not vote on themselves.
func WithMethod(method meeting.Method, recuse bool) func(*meeting.Setup) {
	return func(s *meeting.Setup) { s.Elections[0].Rule.Method, s.Elections[0].Rule.Recuse = method, recuse }
}

// CastVote records a member's answer in the round with the given ID.
func (h *Meeting) CastVote(id, unit meeting.ID, marks string) *Meeting {
	h.T.Helper()
	return h.At(9, 5, meeting.VoteCast{Round: id, Unit: unit, Marks: h.ParseMarks(marks)})
}
