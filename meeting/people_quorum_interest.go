package meeting

import "time"

// Members with an interest never count as present. Constitutions differ on whether they still count in the
// total, of which the quorum is a share. They are left out of it, unless the secretary says otherwise.

// QuorumTotal says whether members with an interest count in the total for the quorum. It is empty
// until the secretary has been asked.
type QuorumTotal string

// The choices of a total for the quorum.
const (
	AllMembers        QuorumTotal = "all"
	WithoutInterested QuorumTotal = "without-interested"
)

// QuorumTotalSet records the total for the quorum, for the whole meeting.
type QuorumTotalSet struct {
	Total QuorumTotal `json:"total"`
}

var _ = registerEvent[QuorumTotalSet]()

// Kind returns the name and version of the event in the record.
func (QuorumTotalSet) Kind() string { return "quorum-total-set/1" }

func (b QuorumTotalSet) check(m *Meeting, at time.Time) error {
	return firstError(m.checkRunning(at), b.checkCanApplyOnLoad(m), refuseIf(b.Total == m.quorumTotal, ErrNoChange))
}

func (b QuorumTotalSet) checkCanApplyOnLoad(*Meeting) error {
	return checkOneOf(b.Total, AllMembers, WithoutInterested)
}

func (b QuorumTotalSet) apply(m *Meeting, _ Event) { m.quorumTotal = b.Total }

// quorumOfAllIfDecisive returns the quorum with the interested members in its total. It reports whether
// that is lacking, although the other members alone have a quorum.
func (m *Meeting) quorumOfAllIfDecisive(when instant, item ID, interested []ID) (_ Quorum, isDecisive bool) {
	if len(interested) == 0 {
		return Quorum{}, false
	}
	ofAll := m.quorumOfTotal(AllMembers, when, item, interested)
	return ofAll, ofAll.IsKnownNotMet() && m.quorumOfTotal(WithoutInterested, when, item, interested).Met
}

// DoubtfulQuorumForVote reports whether the quorum for a vote now depends on a [QuorumTotal] that the
// secretary has not chosen. If so, it also returns the quorum of all members.
func (m *Meeting) DoubtfulQuorumForVote() (ofAll Quorum, isDoubtful bool) {
	if m.quorumTotal != "" {
		return Quorum{}, false
	}
	item := m.currentItemID()
	return m.quorumOfAllIfDecisive(rightNow, item, m.membersWithDeclaredInterest(item))
}

// DoubtfulQuorumInMinutes is like [Meeting.DoubtfulQuorumForVote] for the quorum that the minutes report
// after any declaration of an interest.
func (m *Meeting) DoubtfulQuorumInMinutes() (ofAll Quorum, isDoubtful bool) {
	if m.quorumTotal != "" || m.Info.conventions().staffMeeting || m.Footing(DefaultQuorum, "") == OnlyProposed {
		return Quorum{}, false
	}

	for _, i := range m.Interests {
		it := m.Item(i.Item)
		if it == nil || len(it.Spans) == 0 {
			continue
		}
		at := latestTime(i.At, it.Spans[0].From)
		if q, ok := m.quorumOfAllIfDecisive(instant{at: at}, it.ID, m.membersWithInterestAt(it.ID, at)); ok {
			return q, true
		}
	}
	return Quorum{}, false
}
