package meeting

import (
	"slices"
	"time"

	"thuky/meeting/name"
)

// Turnout holds how many members have a vote and how many of them are present.
// It includes members who were counted but are not on the member list.
type Turnout struct {
	Members, Present int
	Unknown          UnknownFigures
}

// Turnout returns how many members have a vote now, and how many of them are
// present.
func (m *Meeting) Turnout() Turnout {
	return m.turnoutWithHeadCount(m.lastHeadCount(), currentAttendanceOf)
}

// TurnoutIfVoteOpenedNow returns how many members could take part in a vote
// opened now, and how many of them are present. It leaves out members who have
// declared a conflict of interest in the current agenda item. It includes every
// other voting member, even if the quorum counts only one group of members.
func (m *Meeting) TurnoutIfVoteOpenedNow() Turnout {
	h := m.lastHeadCount()
	h.Group = ""
	q := m.calculateQuorumOfMembers(m.Info.QuorumRule(), h, currentAttendanceOf,
		m.membersWithDeclaredInterest(m.currentItemID()))
	return Turnout{q.Members, q.Present, q.Unknown}
}

// TurnoutAt returns how many members had a vote at the given time, and how many
// of them were present.
func (m *Meeting) TurnoutAt(at time.Time) Turnout {
	return m.turnoutWithHeadCount(m.headCountAt(at), attendanceLookupAt(at))
}

// endOfTime is later than any event. The state at that time is the current one.
var endOfTime = time.Date(9999, time.January, 1, 0, 0, 0, 0, time.UTC)

// An attendanceFunc reports whether u is a member, and is present, at some
// moment.
type attendanceFunc func(u *Unit) (isMember, isPresent bool)

func currentAttendanceOf(u *Unit) (isMember, isPresent bool) {
	return u.Resigned == nil, u.Status == Present
}

// attendanceLookupAt returns a function that reports whether someone was a
// member, and was present, at the given time.
func attendanceLookupAt(at time.Time) attendanceFunc {
	return func(u *Unit) (isMember, isPresent bool) {
		for _, mv := range u.Stay() {
			if !mv.At.After(at) {
				isPresent = mv.Status == Present
			}
		}
		return u.wasMemberAt(at), isPresent
	}
}

// countListedVoters returns how many of the listed members with a vote match a
// filter, and how many of those are present.
func (m *Meeting) countListedVoters(attendanceOf attendanceFunc, match func(*Unit) bool) (members, present int) {
	for _, u := range m.Units {
		isMember, isPresent := attendanceOf(u)
		if !isMember || !m.HasVote(u) || !match(u) {
			continue
		}
		members++
		if isPresent {
			present++
		}
	}
	return members, present
}

func matchEveryMember(*Unit) bool { return true }

// turnoutWithHeadCount returns how many members have a vote, and how many of
// them are present. It combines the member list with h, a head count such as
// "40 of 55 present".
//
// The totals are adjusted for members who joined, resigned or left after the
// count. Someone who is only listed or marked present afterwards is assumed to
// have been counted already.
func (m *Meeting) turnoutWithHeadCount(h TimedHeadCount, attendanceOf attendanceFunc) Turnout {
	members, present := m.countListedVoters(attendanceOf, matchEveryMember)
	if h.Members > 0 {
		listedThen, _ := m.countListedVoters(attendanceLookupAt(h.At), matchEveryMember)
		members += max(0, h.Members-listedThen)
	}
	if h.Present > 0 {
		left := countFunc(m.Units, func(u *Unit) bool {
			_, wasPresent := attendanceLookupAt(h.At)(u)
			_, isPresent := attendanceOf(u)
			return wasPresent && !isPresent && m.HasVote(u)
		})
		present = max(present, h.Present-left)
	}
	t := Turnout{max(members, present), present, h.UnknownTotals()}
	if m.printsAsTyped && !h.ReplacesRollCall() {
		return m.turnoutOfPage(t, h.Members > 0)
	}
	return t
}

// turnoutOfPage completes t, the turnout by the member list, from the lines of a page.
// The number present is unknown unless they count or name everyone who may vote.
func (m *Meeting) turnoutOfPage(t Turnout, knowsMembers bool) Turnout {
	typed := m.typedCount
	isInformal := m.Info.QuorumRule().IsNone() || m.listsOnlyTypedPeople()
	switch {
	case typed.Present > 0 && typed.Present >= t.Present && !typed.Partial:
		t.Present = max(t.Present, typed.Present-m.Counted(Left))
	case m.Came() == 0, typed.Partial, isInformal && m.hasUnlistedOfficer():
		t.Unknown.Present = true
	default:
		return t
	}
	t.Members, t.Unknown.Members = max(t.Members, t.Present, typed.Members), !knowsMembers && typed.Members == 0
	return t
}

// hasUnlistedOfficer reports whether a chair or a secretary is not on the member list.
// Nobody has then said whether they vote.
func (m *Meeting) hasUnlistedOfficer() bool {
	return slices.ContainsFunc(m.With(Chair, Secretary), func(o Officer) bool {
		return m.nameCounts[name.Recorded(o.Person.Name)] == 0
	})
}

// listsOnlyTypedPeople reports whether the members of a page are only those whom its
// lines happen to name, so that the size of the membership is unknown.
func (m *Meeting) listsOnlyTypedPeople() bool {
	isFromForm := func(u *Unit) bool { return u.Joined == nil && (u.written == nil || !u.written.added) }
	return m.printsAsTyped && m.typedCount.Members == 0 && !slices.ContainsFunc(m.Units, isFromForm)
}
