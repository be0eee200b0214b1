package minutes

import (
	"slices"
	"time"

	"thuky/meeting"
)

// lackedQuorumSince reports whether too few were counted both at the given time and at the close.
func (w *writer) lackedQuorumSince(at time.Time) bool {
	wasLacking := func(at time.Time) bool { return w.attendance.QuorumAt(at, "").WasFoundLacking() }
	return w.M.Phase() == meeting.Ended && !w.MeetingType.IsStaffMeeting && wasLacking(at) && wasLacking(w.M.ClosedAt)
}

// lackedQuorumSinceItem is like lackedQuorumSince for the end of an item, or for the close if it never began.
func (w *writer) lackedQuorumSinceItem(it *meeting.Item) bool {
	if len(it.Spans) == 0 {
		return w.lackedQuorumSince(w.M.ClosedAt)
	}
	return w.lackedQuorumSince(it.Spans[len(it.Spans)-1].To)
}

// isEmptyForLackOfQuorum reports whether an item that needs a decision began, and ended without a
// quorum, a vote or any text. Its heading alone would suggest that it was agreed.
func (w *writer) isEmptyForLackOfQuorum(it *meeting.Item) bool {
	wasHeld := len(it.Spans) > 0 && !it.Skipped && !it.Written
	if !wasHeld || !w.needsDecision(it) {
		return false
	}
	return !slices.ContainsFunc(w.M.ItemWithSubItems(it), w.mayHaveOutcome) && w.lackedQuorumSinceItem(it)
}

// needsDecision reports whether an item is for the last minutes, or still has a motion or an election to hold.
func (w *writer) needsDecision(it *meeting.Item) bool {
	awaitsVote := func(e *meeting.Election) bool {
		return w.M.LastRound(e) == nil && !w.M.IsPostponed(e) && w.M.ItemForElection(e.ID) == it.ID
	}
	return it.Type == meeting.LastTime || w.M.Proposed(it) != "" || slices.ContainsFunc(w.M.Elections, awaitsVote)
}

// mayHaveOutcome reports whether an item has a decision or text, or is confidential and may hide them.
func (w *writer) mayHaveOutcome(it *meeting.Item) bool {
	isUnder := func(d *meeting.Decision) bool { return d.Item == it.ID || w.M.DecidedUnder(d) == it.ID }
	return w.M.HasTypedText(it) || w.M.WasDiscussedInPrivate(it.ID) || slices.ContainsFunc(w.M.Decisions, isUnder)
}

// lackedQuorumForResolution reports whether a congress had no quorum for the planned vote on its resolution.
func (w *writer) lackedQuorumForResolution() bool {
	return slices.ContainsFunc(w.M.Items, func(it *meeting.Item) bool {
		return meeting.MatterOf(w.M.Proposed(it)) == meeting.OwnResolution && w.lackedQuorumSinceItem(it)
	})
}
