package meeting

import (
	"slices"
	"sort"
	"time"
)

// An instant is a time for which the attendance is wanted.
type instant struct {
	at       time.Time
	isNow    bool      // the attendance is the current one, and at is endOfTime
	timeline *Timeline // if it is not nil, it saves asking every member
}

// rightNow is the instant of the current attendance.
var rightNow = instant{at: endOfTime, isNow: true}

// attendanceOf reports whether u is a member, and is present, at the instant.
func (when instant) attendanceOf(u *Unit) (isMember, isPresent bool) {
	if when.isNow {
		return u.Resigned == nil, u.Status == Present
	}

	for _, mv := range u.Stay() {
		if !mv.At.After(when.at) {
			isPresent = mv.Status == Present
		}
	}
	return u.wasMemberAt(when.at), isPresent
}

// countOf returns what u adds to the numbers of members and of members present at the instant.
func (when instant) countOf(u *Unit) (members, present int) {
	switch isMember, isPresent := when.attendanceOf(u); {
	case !isMember:
		return 0, 0
	case !isPresent:
		return 1, 0
	}
	return 1, 1
}

// countListedVoters returns how many of the listed members with a vote match a filter, and how many of those
// are present. A nil filter matches all.
func (m *Meeting) countListedVoters(when instant, match func(*Unit) bool) (members, present int) {
	if when.timeline != nil && match == nil {
		return when.timeline.countAt(when.at)
	}

	for _, u := range m.Units {
		if m.HasVote(u) && (match == nil || match(u)) {
			asMember, asPresent := when.countOf(u)
			members, present = members+asMember, present+asPresent
		}
	}
	return members, present
}

// membersWhoMayDiffer returns members, once each. They include every voter whose attendance differs between
// the instants a and b.
func (m *Meeting) membersWhoMayDiffer(a, b instant) (members []*Unit) {
	if b.timeline == nil {
		return m.Units
	}

	from, to := b.timeline.firstAfter(a.at), b.timeline.firstAfter(b.at)
	isListed := map[*Unit]bool{}
	for _, c := range b.timeline.changes[min(from, to):max(from, to)] {
		if !isListed[c.member] {
			members, isListed[c.member] = append(members, c.member), true
		}
	}
	return members
}

// A Timeline gives the quorum at many times, as the minutes need it for each vote and each arrival,
// without asking every member each time. It is valid until the meeting changes, and is not safe for concurrent use.
type Timeline struct {
	m       *Meeting
	queries int
	members int                // the voters who were members from the start
	changes []attendanceChange // in order of time
}

// directQueries is the number of queries that a Timeline passes to its meeting. Indexing costs about as much.
const directQueries = 4

// An attendanceChange is a voter's arrival, departure, joining or resignation.
type attendanceChange struct {
	at               time.Time
	member           *Unit
	members, present int // the numbers of voters after it
}

// Timeline returns the timeline of the attendance of m.
func (m *Meeting) Timeline() *Timeline { return &Timeline{m: m} }

// index lists the changes of attendance.
func (t *Timeline) index() {
	m := t.m
	t.changes = make([]attendanceChange, 0, len(m.Units))
	var times []time.Time
	for _, u := range filter(m.Units, m.HasVote) {
		members, present := 1, 0
		if u.Joined != nil {
			members = 0
		}
		t.members += members

		times = u.appendTimesOfChanges(times[:0])
		for _, at := range times { // each change holds only its own differences at first
			asMember, asPresent := instant{at: at}.countOf(u)
			t.changes = append(t.changes, attendanceChange{at, u, asMember - members, asPresent - present})
			members, present = asMember, asPresent
		}
	}

	slices.SortFunc(t.changes, func(a, b attendanceChange) int { return a.at.Compare(b.at) })
	members, present := t.members, 0
	for i := range t.changes {
		c := &t.changes[i]
		members, present = members+c.members, present+c.present
		c.members, c.present = members, present
	}
}

// appendTimesOfChanges appends to the empty list the times at which u came, left, joined or resigned, in order.
func (u *Unit) appendTimesOfChanges(list []time.Time) []time.Time {
	for _, mv := range u.Stay() {
		list = append(list, mv.At)
	}
	for _, change := range []*Membership{u.Joined, u.Resigned} {
		if change != nil {
			list = append(list, change.At)
		}
	}
	slices.SortFunc(list, time.Time.Compare)
	return list
}

// firstAfter returns the index of the first change that is later than at.
func (t *Timeline) firstAfter(at time.Time) int {
	return sort.Search(len(t.changes), func(i int) bool { return t.changes[i].at.After(at) })
}

// countAt returns the numbers of listed voters, and of those present, at the given time.
func (t *Timeline) countAt(at time.Time) (members, present int) {
	if next := t.firstAfter(at); next > 0 {
		return t.changes[next-1].members, t.changes[next-1].present
	}
	return t.members, 0
}

// QuorumAt is like [Meeting.QuorumAt].
func (t *Timeline) QuorumAt(at time.Time, item ID) Quorum {
	t.queries++
	if t.queries <= directQueries {
		return t.m.QuorumAt(at, item)
	}

	if t.changes == nil {
		t.index()
	}
	return t.m.quorumOnTimeline(t, at, item)
}
