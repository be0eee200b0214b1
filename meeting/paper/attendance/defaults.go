package attendance

import (
	"time"

	"thuky/meeting"
)

// This file returns the quorum and the turnout without the defaults that are
// only proposals. See meeting.Footing.

// IsOnlyProposed reports whether documents must leave out the default d of the
// whole meeting.
func (w *Writer) IsOnlyProposed(d meeting.Default) bool {
	return w.M.Footing(d, "") == meeting.OnlyProposed
}

// MayStateQuorumFigure reports whether documents may give the number that makes a
// quorum. A vote that relied on a proposed rule shows only that there was a quorum.
func (w *Writer) MayStateQuorumFigure() bool {
	footing := w.M.Footing(meeting.DefaultQuorum, "")
	return footing == meeting.TakenAsGiven || footing == meeting.Confirmed
}

// QuorumAt is like [meeting.Meeting.QuorumAt], but the result is undecided if it
// depends on a rule or a total that is only proposed, or if there is neither a list of members nor a count.
func (w *Writer) QuorumAt(at time.Time, item meeting.ID) meeting.Quorum {
	q := w.Timeline.QuorumAt(at, item)
	lacksTotal := q.Group == "" && w.IsOnlyProposed(meeting.DefaultMembership)
	q.Unknown.Members = q.Unknown.Members || lacksTotal
	// Members whom the list lacks would only make a shortfall greater.
	needsTotal := lacksTotal && q.Met && w.M.QuorumRuleAt(at).Share.Num > 0
	isUncounted := len(w.M.Units) == 0 && q.Members == 0
	if !q.Stated && (needsTotal || isUncounted || w.IsOnlyProposed(meeting.DefaultQuorum)) {
		q.Met, q.Needed, q.Undecided = false, 0, true
	}
	return q
}

// UnknownAt returns which totals documents must leave out when they report the
// attendance at the vote r.
func (w *Writer) UnknownAt(r *meeting.Round) meeting.UnknownFigures {
	unknown := r.Unknown
	unknown.Members = unknown.Members || (w.IsOnlyProposed(meeting.DefaultMembership) && !w.M.HasListedTotal())
	return unknown
}
