package meeting

import (
	"time"

	"thuky/meeting/lang"
	"thuky/meeting/tally"
)

// QuorumFinding is the chair's statement on whether there is a quorum.
type QuorumFinding string

// The findings on a quorum. Without one, the quorum rule decides.
const (
	NoFinding     QuorumFinding = ""
	FoundQuorum   QuorumFinding = "quorum"
	FoundNoQuorum QuorumFinding = "no-quorum"
)

// HeadCount gives the attendance as totals, such as "40 of 55 members present",
// for a meeting whose member list is partial or empty. The totals cover all
// members with a vote, including those on the list. A total is 0 if nobody gave
// it.
type HeadCount struct {
	Members int  `json:"members,omitempty"`
	Present int  `json:"present,omitempty"`
	Sheet   bool `json:"sheet,omitempty"` // those present are as on a sign-in sheet

	// Group names the members whom the quorum counts, such as the committee. It
	// is empty if the quorum counts all members.
	Group        string `json:"group,omitempty"`
	GroupSize    int    `json:"group_size,omitempty"`
	GroupPresent int    `json:"group_present,omitempty"`

	Finding QuorumFinding `json:"finding,omitempty"` // overrides the quorum rule
}

// ReplacesRollCall reports whether h gives the attendance as a total or by
// reference to a sign-in sheet. Members then need not be marked present one by
// one.
func (h HeadCount) ReplacesRollCall() bool { return h.Present > 0 || h.Sheet }

// UnknownTotals returns which of two numbers the head count leaves unknown: the
// total membership, and the number present.
func (h HeadCount) UnknownTotals() UnknownFigures {
	return UnknownFigures{Members: h.ReplacesRollCall() && h.Members == 0, Present: h.Sheet && h.Present == 0}
}

// UnknownFigures says whether the total membership, the number present, or both
// were never entered. The program then knows only a lower bound, which must not
// be shown or used to calculate a majority.
type UnknownFigures struct {
	Members bool `json:"members,omitempty"`
	Present bool `json:"present,omitempty"`
}

// Any reports whether the total membership or the number present is unknown.
func (u UnknownFigures) Any() bool { return u.Members || u.Present }

// HasUnknownTotal reports whether the number of people that total refers to was
// never entered. For example, HasUnknownTotal(tally.Present) is true if the
// number of members present is unknown. A majority of an unknown number cannot
// be calculated.
func (u UnknownFigures) HasUnknownTotal(total tally.Base) bool {
	if total == tally.Members {
		return u.Members
	}
	return u.Present && (total == tally.Present || total == tally.Voters)
}

// TimedHeadCount is a head count and the time from which it applies.
type TimedHeadCount struct {
	At time.Time
	HeadCount
}

// HeadCount returns the latest head count, or the zero value if there is none.
func (m *Meeting) HeadCount() HeadCount { return m.lastHeadCount().HeadCount }

func (m *Meeting) lastHeadCount() TimedHeadCount {
	if len(m.HeadCounts) == 0 {
		return TimedHeadCount{}
	}
	return m.HeadCounts[len(m.HeadCounts)-1]
}

// headCountAt returns the head count that applied at the given time. The first
// count also applies to any earlier time.
func (m *Meeting) headCountAt(at time.Time) (count TimedHeadCount) {
	for i, c := range m.HeadCounts {
		if i == 0 || !c.At.After(at) {
			count = c
		}
	}
	return count
}

// AttendanceCounted is the event that records attendance as totals, such as "40
// of 55 members present". The totals apply until the next AttendanceCounted. An
// empty event clears them, so that attendance again comes from the member list
// alone.
type AttendanceCounted struct {
	HeadCount
}

var _ = registerEvent[AttendanceCounted]()

// Kind returns the name and version of the event in the record.
func (AttendanceCounted) Kind() string { return "attendance-counted/1" }

func (b AttendanceCounted) check(m *Meeting, at time.Time) error {
	listed, marked := m.countListedVoters(currentAttendanceOf, matchEveryMember)
	was, now := m.HeadCount().UnknownTotals(), b.UnknownTotals()
	forgetsMembers, forgetsPresent := now.Members && !was.Members, now.Present && !was.Present
	forgets := forgetsMembers || forgetsPresent
	exceeds := func(part, whole int) error { return refuseIf(whole > 0 && part > whole, ErrCountTooLow, whole, part) }
	return firstError(
		b.checkCanApplyOnLoad(m),
		refuseIf(b.HeadCount == m.HeadCount(), ErrNoChange),
		checkNotBefore(at, m.lastHeadCount().At),
		exceeds(max(listed, b.Present), b.Members),
		exceeds(marked, b.Present),
		exceeds(b.GroupPresent, b.GroupSize),
		refuseIf(b.Group == "" && b.GroupSize+b.GroupPresent > 0, ErrEmpty),
		refuseIf(forgets && len(m.OpenRounds()) > 0, ErrVoteUnderWay),
	)
}

func (b AttendanceCounted) checkCanApplyOnLoad(*Meeting) error {
	return firstError(
		checkOneOf(b.Finding, NoFinding, FoundQuorum, FoundNoQuorum),
		checkPeopleCount(b.Members, b.Present, b.GroupSize, b.GroupPresent),
	)
}

// apply records the new attendance totals. It normally keeps the earlier totals
// too, because they describe the time before this event.
//
// Earlier totals that were only preparation are discarded. All totals entered
// before the meeting begins count as preparation. So do totals that say nothing
// about who is present or about the quorum, with two exceptions. Those are kept
// if any vote has been opened, or if b reports "no quorum" after the roll call.
func (b AttendanceCounted) apply(m *Meeting, e Event) {
	foundLate := b.Finding == FoundNoQuorum && m.Came() > 0 && !m.RollCalled().IsZero()
	last := m.HeadCount()
	wasPreparation := !last.ReplacesRollCall() && last.GroupPresent == 0 && last.Finding == NoFinding
	switch isLater := len(m.Rounds) > 0 || foundLate; {
	case m.Phase() == Planned, wasPreparation && !isLater:
		m.HeadCounts = nil
	case len(m.HeadCounts) == 0: // the member list applied until now
		m.HeadCounts = []TimedHeadCount{{At: m.Began()}}
	}
	m.HeadCounts = append(m.HeadCounts, TimedHeadCount{e.Occurred, b.HeadCount})
	m.updateVoters()
}

// checkPeopleCount returns ErrRange if a number of people is negative or
// absurdly large.
func checkPeopleCount(numbers ...int) error {
	const most = 1_000_000
	for _, n := range numbers {
		if n < 0 || n > most {
			return refuse(ErrRange, n)
		}
	}
	return nil
}

// HasPartialMemberList reports whether some members are missing from the member
// list, as when 55 members were counted but only 10 are listed by name. Adding
// a missing member to the list during the meeting does not increase the total
// number of members.
func (m *Meeting) HasPartialMemberList() bool {
	listed, _ := m.countListedVoters(currentAttendanceOf, matchEveryMember)
	return m.HeadCount().UnknownTotals().Members || m.Turnout().Members > listed
}

// MemberListMayOmitAbsentees reports whether absent members may be missing from
// the member list. If so, the length of the list cannot be trusted as the total
// membership.
//
// This happens when a meeting is entered afterwards from notes. Notes usually
// name only the people who came or sent apologies.
//
// The result is false if the list includes someone who neither came nor sent
// apologies. It is also false if the members are organisations, or if the total
// membership or the list of members was entered.
func (m *Meeting) MemberListMayOmitAbsentees() bool {
	inNotes := m.Came() + m.Counted(Excused)
	onlyAttendeesAndApologies := m.Info.conventions().membersArePersons && inNotes == len(m.Units)
	return m.IsEnteredAfterMeeting() && onlyAttendeesAndApologies && m.HeadCount().Members == 0 && !m.listsMembership()
}

// needsHeadCount reports whether a running meeting has neither a member list
// nor a count or description of those present. One without an agenda needs none.
func (m *Meeting) needsHeadCount() bool {
	h := m.HeadCount()
	hasNone := len(m.Units) == 0 && !h.ReplacesRollCall() && !m.HasFreeTextAttendance()
	return m.Phase() == Running && hasNone && !m.hasOpenAgenda
}

// IsEnteredLaterWithoutAttendance reports whether the meeting is being entered
// after it took place, and nobody has been entered as present, by name or as a
// total. Nothing is then known about the quorum, even if some sent apologies.
func (m *Meeting) IsEnteredLaterWithoutAttendance() bool {
	return m.IsEnteredAfterMeeting() && m.lacksAttendance()
}

// lacksAttendance reports whether the record says nothing of who was present. If
// a whole membership is marked as away, it says that nobody was.
func (m *Meeting) lacksAttendance() bool {
	if m.Came() > 0 || m.typedCount.Present > 0 || m.HeadCount() != (HeadCount{}) {
		return false
	}
	isProposed := m.Footing(DefaultMembership, "") == OnlyProposed
	mayBePartial := isProposed || m.hasOpenAgenda || m.MemberListMayOmitAbsentees()
	return len(m.Units) == 0 || m.Counted(Unmarked) > 0 || mayBePartial
}

// These errors reject a change to the way in which people are counted.
var (
	ErrVoteUnderWay = newUserError("a vote is open", lang.Text{
		"Đang có cuộc biểu quyết. Hãy kết thúc hoặc hủy trước.", "A vote is open. Finish or abandon it first.",
	})
	ErrCountTooLow = newUserError("a total is less than its part", lang.Text{
		"Số %v nhỏ hơn %v người đã có tên hoặc đã đếm. Hãy kiểm tra lại.",
		"%v is fewer than the %v already named or counted. Check the numbers.",
	})
)
