package meeting

import (
	"slices"
	"strings"
	"time"

	"thuky/meeting/lang"
	"thuky/meeting/name"
	"thuky/meeting/tally"
)

// Status is a member's attendance status, such as present or absent.
type Status string

// The attendance statuses.
const (
	Unmarked Status = ""
	Present  Status = "present"
	Excused  Status = "excused" // absent with apologies (vắng có lý do)
	Absent   Status = "absent"  // absent without apologies (vắng không lý do)
	Left     Status = "left"    // attended, but left before the end
)

// Move records when a member's attendance status changed.
type Move struct {
	At     time.Time
	Status Status
}

// Stay returns the member's arrivals and departures. The only change that can
// follow an arrival is a departure. If a member who arrived is later given
// another status, such as absent, the earlier changes were mistakes and Stay
// omits them.
func (u *Unit) Stay() []Move {
	for i, mv := range slices.Backward(u.Moves) {
		if mv.Status != Present && mv.Status != Left {
			return u.Moves[i+1:]
		}
	}
	return u.Moves
}

// Arrived returns the time at which the member first arrived, or zero if they
// have not.
func (u *Unit) Arrived() time.Time {
	return findFunc(u.Stay(), func(mv Move) bool { return mv.Status == Present }).At
}

// wasUnmarkedAt reports whether the member had no attendance status at the given
// time. A mark of absent or excused applies to earlier times too.
func (u *Unit) wasUnmarkedAt(at time.Time) bool {
	stay := u.Stay()
	if len(stay) == 0 {
		return u.Status == Unmarked
	}
	earlier := u.Moves[:len(u.Moves)-len(stay)]
	cameUnmarked := len(earlier) == 0 || earlier[len(earlier)-1].Status == Unmarked
	return cameUnmarked && u.Joined == nil && stay[0].At.After(at)
}

// Late reports whether the member arrived after the first roll call ended. A
// person who was present on becoming a member is not late.
func (m *Meeting) Late(u *Unit) bool {
	t, called := u.Arrived(), m.RollCalled()
	cameOnJoining := u.Joined != nil && !t.After(u.Joined.At)
	return !t.IsZero() && !called.IsZero() && t.After(called) && !cameOnJoining
}

// RollCalled returns the time at which the first roll call ended, or zero if it
// has not. Members marked present by then count as present from the start.
//
// The roll call starts once its agenda item, if any, has begun and a member has
// been marked. It ends when the meeting moves on to other business.
func (m *Meeting) RollCalled() time.Time {
	var begun time.Time
	for _, u := range m.Units {
		if at := u.firstMarkedAt(); !at.IsZero() && (begun.IsZero() || at.Before(begun)) {
			begun = at
		}
	}
	for _, it := range m.Items {
		neverReached := len(it.Spans) == 0 && !m.ClosedAt.IsZero()
		if it.Type != RollCall || it.Skipped || neverReached {
			continue
		}
		if len(it.Spans) == 0 {
			return time.Time{}
		}
		if from := it.Spans[0].From; from.After(begun) {
			begun = from
		}
		break
	}
	return m.nextActivityAfter(begun)
}

// firstMarkedAt returns the time at which the member's attendance was first
// marked, or zero if it has not been.
func (u *Unit) firstMarkedAt() time.Time {
	if len(u.Moves) == 0 {
		return time.Time{}
	}
	return u.Moves[0].At
}

// nextActivityAfter returns the earliest time, later than the given time, at
// which an agenda item began or ended, a speech began or a vote opened. It
// returns zero if there is none.
func (m *Meeting) nextActivityAfter(after time.Time) (next time.Time) {
	consider := func(at time.Time) {
		if at.After(after) && (next.IsZero() || at.Before(next)) {
			next = at
		}
	}
	for _, it := range m.Items {
		for _, s := range it.Spans {
			consider(s.From)
			consider(s.To)
		}
	}
	for _, s := range m.Speeches {
		for _, span := range s.Spans {
			consider(span.From)
		}
	}
	for _, r := range m.Rounds {
		consider(r.Opened)
	}
	return next
}

// Present returns the number of members who are present now.
func (m *Meeting) Present() int { return m.Counted(Present) }

// Came returns the number of members who have attended, including those who
// have left.
func (m *Meeting) Came() int { return m.Counted(Present) + m.Counted(Left) }

// Counted returns the number of members with status s.
func (m *Meeting) Counted(s Status) int {
	return countFunc(m.Units, func(u *Unit) bool { return u.Status == s })
}

// ExpectedMembers returns the unmarked members who are expected in person. It omits
// those who vote by proxy or by post, because marking them present would cancel
// that vote.
func (m *Meeting) ExpectedMembers() []*Unit {
	return m.unmarkedWithout(m.IsProxyOrPostalVoteUsable)
}

// UnaccountedMembers returns the unmarked members who are not represented by a
// proxy that is in force or has been counted. Unlike [Meeting.ExpectedMembers], it
// includes those who vote by post or whose holder has not come, because the minutes
// report them as not marked.
func (m *Meeting) UnaccountedMembers() []*Unit {
	counted := map[ID]bool{}
	for _, r := range m.Rounds {
		for _, h := range r.Holdings {
			counted[h.ID] = true
		}
	}
	return m.unmarkedWithout(func(h *TimedHolding) bool {
		return h.Route == ByProxy && (counted[h.ID] || m.ProxyOrPostalVoteState(h) == HoldingInForce)
	})
}

// unmarkedWithout returns the unmarked members who have given no proxy or vote by
// post that satisfies match.
func (m *Meeting) unmarkedWithout(match func(*TimedHolding) bool) []*Unit {
	gave := map[ID]bool{}
	for _, h := range filter(m.Holdings, match) {
		gave[m.proxyOrPostalVoterID(h.Holding)] = true
	}
	return filter(m.Units, func(u *Unit) bool { return u.Status == Unmarked && !gave[u.ID] })
}

// UnitsMarked sets the attendance status of one or more members.
type UnitsMarked struct {
	Units  []ID   `json:"units"`
	Status Status `json:"status"`
}

// SubstituteNamed records that a substitute attends for a member. A zero Person
// removes the substitute.
type SubstituteNamed struct {
	Unit      ID     `json:"unit"`
	Person    Person `json:"person"`
	Authority string `json:"authority"`
}

var (
	_ = registerEvent[UnitsMarked]()
	_ = registerEvent[SubstituteNamed]()
)

// Kind returns the name and version of the event in the record.
func (UnitsMarked) Kind() string { return "units-marked/1" }

func (b UnitsMarked) check(m *Meeting, at time.Time) error {
	if len(b.Units) == 0 {
		return refuse(ErrEmpty)
	}
	if err := checkOneOf(b.Status, Unmarked, Present, Excused, Absent, Left); err != nil {
		return err
	}

	seen := make(map[ID]bool, len(b.Units))
	for _, id := range b.Units {
		u, err := m.requireMember(id)
		if err != nil {
			return err
		}

		last := time.Time{}
		if n := len(u.Moves); n > 0 {
			last = u.Moves[n-1].At
		}
		err = firstError(
			refuseIf(seen[id], ErrTaken, id),
			refuseIf(u.Resigned != nil, ErrResigned, u.Name),
			refuseIf(u.Status == b.Status, ErrStatusTwice, u.Name),
			refuseIf(b.Status == Left && u.Status != Present, ErrUnitAway, u.Name),
			refuseIf(at.Before(last), ErrTimeOrder, last),
		)
		if err != nil {
			return err
		}
		seen[id] = true
	}
	return nil
}

func (b UnitsMarked) apply(m *Meeting, e Event) {
	for _, id := range b.Units {
		u := m.Unit(id)
		u.Status = b.Status
		u.Moves = append(u.Moves, Move{At: e.Occurred, Status: b.Status})
		m.resumeChair(u, e)
	}
	m.updateVoters()
}

// Kind returns the name and version of the event in the record.
func (SubstituteNamed) Kind() string { return "substitute-named/1" }

func (b SubstituteNamed) check(m *Meeting, _ time.Time) error {
	u, err := m.requireMember(b.Unit)
	if err != nil {
		return err
	}
	nobody := b.Person.IsZero() && (b.Person.Honorific != "" || b.Authority != "")
	return firstError(
		refuseIf(nobody, ErrEmpty),
		refuseIf(u.Substitute == b.Person && u.Authority == b.Authority, ErrNoChange),
	)
}

func (b SubstituteNamed) apply(m *Meeting, _ Event) {
	u := m.Unit(b.Unit)
	u.Substitute, u.Authority = b.Person, b.Authority
	m.indexPeopleOf(u)
}

// StayCorrected corrects a member's arrival and departure times, for example
// after several members were marked at once, or one was wrongly marked as
// having left. It does not change who is present now.
type StayCorrected struct {
	Unit ID        `json:"unit"`
	Came time.Time `json:"came"`          // in whole milliseconds, like Left
	Left time.Time `json:"left,omitzero"` // zero if the member is still present
}

var _ = registerEvent[StayCorrected]()

// Kind returns the name and version of the event in the record.
func (StayCorrected) Kind() string { return "stay-corrected/1" }

func (b StayCorrected) check(m *Meeting, at time.Time) error {
	u, err := m.requireMember(b.Unit)
	if err != nil {
		return err
	}
	for _, t := range []time.Time{b.Came, b.Left} {
		wholeMilliseconds := t.Equal(t.Truncate(time.Millisecond))
		if err := firstError(refuseIf(t.After(at), ErrFuture), refuseIf(!wholeMilliseconds, ErrTimeOrder)); err != nil {
			return err
		}
	}
	cameBeforeJoining := u.Joined != nil && b.Came.Before(u.Joined.At)
	leftAfterResigning := u.Resigned != nil && b.Left.After(u.Resigned.At)
	return firstError(
		refuseIf(m.IsEnteredAfterMeeting(), ErrWrittenUp),
		refuseIf(u.Status != Present && u.Status != Left, ErrUnitAway, u.Name),
		refuseIf(b.Came.IsZero() || (u.Status == Left) == b.Left.IsZero(), ErrTimeOrder),
		refuseIf(u.Status == Left && b.Left.Before(b.Came), ErrTimeOrder, b.Came),
		refuseIf(cameBeforeJoining || leftAfterResigning, ErrTimeOrder),
		refuseIf(sameStatusChanges(u.Moves, b.toStatusChanges()), ErrNoChange),
	)
}

func (b StayCorrected) apply(m *Meeting, _ Event) { m.Unit(b.Unit).Moves = b.toStatusChanges() }

func (b StayCorrected) toStatusChanges() []Move {
	moves := []Move{{b.Came.UTC(), Present}}
	if !b.Left.IsZero() {
		moves = append(moves, Move{b.Left.UTC(), Left})
	}
	return moves
}

func sameStatusChanges(a, b []Move) bool {
	return slices.EqualFunc(a, b, func(a, b Move) bool { return a.Status == b.Status && a.At.Equal(b.At) })
}

// Group is a category of attendees, such as "Staff" or "Members of the public".
// The minutes print its name as a heading in the attendance list, even if
// nobody is in the group.
type Group struct {
	Name    string `json:"name"`
	Unnamed int    `json:"unnamed,omitempty"` // the number who attended without being named
	Words   string `json:"words,omitempty"`   // who they were, such as "all pupils of class 6H"

	Role GroupRole `json:"role,omitempty"` // read it with RoleOrProposal
}

// GroupRole identifies the list in the minutes that a group of attendees stands for.
type GroupRole string

// The roles of a group.
const (
	OwnGroup     GroupRole = "own"     // only the people who were put in the group
	GuestsGroup  GroupRole = "guests"  // also the guests who are in no group
	ExcusedGroup GroupRole = "excused" // those who sent apologies
	AbsentGroup  GroupRole = "absent"  // those absent without an apology
	AwayGroup    GroupRole = "away"    // everybody who is absent
)

// GroupRoles returns every role of a group, the ordinary one first.
func GroupRoles() []GroupRole {
	return []GroupRole{OwnGroup, GuestsGroup, ExcusedGroup, AbsentGroup, AwayGroup}
}

// RoleOrProposal returns the stored role of g, or else a proposal from its name.
func (g Group) RoleOrProposal() GroupRole {
	if g.Role != "" {
		return g.Role
	}
	words := name.Search(g.Name)
	switch words {
	case "guests", "visitors", "khach", "khach moi":
		return GuestsGroup
	case "excused", "vang co ly do":
		return ExcusedGroup
	case "absent", "vang khong ly do":
		return AbsentGroup
	case "vang", "vang mat":
		return AwayGroup
	}
	if strings.HasPrefix(words, "apologies") {
		return ExcusedGroup
	}
	return OwnGroup
}

func (g Group) hasDescription() bool { return g.Words != "" }

// HasFreeTextAttendance reports whether the secretary described some attendees
// in free text, such as "about 20 residents", instead of listing them.
func (m *Meeting) HasFreeTextAttendance() bool {
	return slices.ContainsFunc(m.Groups, Group.hasDescription)
}

// GroupsSet is the event that sets the groups of attendees, such as "Staff",
// replacing any earlier list. Each group always has a heading in the attendance
// section of the minutes.
type GroupsSet struct {
	Groups []Group `json:"groups,omitempty"`
	Late   bool    `json:"late,omitempty"` // must be set exactly if Meeting.Finishing is true
}

var _ = registerEvent[GroupsSet]()

// Kind returns the name and version of the event in the record.
func (b GroupsSet) Kind() string {
	hasWords := slices.ContainsFunc(b.Groups, Group.hasDescription)
	hasRole := slices.ContainsFunc(b.Groups, func(g Group) bool { return g.Role != "" })
	return eventKindWithFeatures("groups-set/1",
		wordsFeature.asSliceIf(hasWords), lateFeature.asSliceIf(b.Late), designatedFeature.asSliceIf(hasRole))
}

func (b GroupsSet) check(m *Meeting, _ time.Time) error {
	seen := map[string]bool{}
	for _, g := range b.Groups {
		folded := name.Recorded(g.Name)
		err := firstError(
			checkNotBlank(g.Name), checkPeopleCount(g.Unnamed), refuseIf(seen[folded], ErrSameName, g.Name),
			checkOneOf(g.Role, append(GroupRoles(), "")...))
		if err != nil {
			return err
		}
		seen[folded] = true
	}
	return firstError(
		refuseIf(b.Late && !m.Finishing(), ErrRange, b.Late), refuseIf(slices.Equal(b.Groups, m.Groups), ErrNoChange))
}

func (b GroupsSet) apply(m *Meeting, _ Event) { m.Groups = b.Groups }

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
	listed, marked := m.countListedVoters(rightNow, nil)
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
	listed, _ := m.countListedVoters(rightNow, nil)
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

// NeedsHeadCount reports whether a running meeting has neither a member list
// nor a count or description of those present. One without an agenda needs none.
func (m *Meeting) NeedsHeadCount() bool {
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

// Turnout holds how many members have a vote and how many of them are present.
// It includes members who were counted but are not on the member list.
type Turnout struct {
	Members, Present int
	Unknown          UnknownFigures
}

// Turnout returns how many members have a vote now, and how many of them are
// present.
func (m *Meeting) Turnout() Turnout {
	return m.turnoutWithHeadCount(m.lastHeadCount(), rightNow)
}

// TurnoutIfVoteOpenedNow returns how many members could take part in a vote
// opened now, and how many of them are present. It leaves out members who have
// declared a conflict of interest in the current agenda item. It includes every
// other voting member, even if the quorum counts only one group of members.
func (m *Meeting) TurnoutIfVoteOpenedNow() Turnout {
	h := m.lastHeadCount()
	h.Group = ""
	q := m.calculateQuorumOfMembers(m.Info.QuorumRule(), h, rightNow,
		m.membersWithDeclaredInterest(m.currentItemID()))
	return Turnout{q.Members, q.Present, q.Unknown}
}

// TurnoutAt returns how many members had a vote at the given time, and how many
// of them were present.
func (m *Meeting) TurnoutAt(at time.Time) Turnout {
	return m.turnoutWithHeadCount(m.headCountAt(at), instant{at: at})
}

// endOfTime is later than any event. The state at that time is the current one.
var endOfTime = time.Date(9999, time.January, 1, 0, 0, 0, 0, time.UTC)

// turnoutWithHeadCount returns how many members have a vote, and how many of
// them are present. It combines the member list with h, a head count such as
// "40 of 55 present".
//
// The totals are adjusted for members who joined, resigned or left after the
// count. Someone who is only listed or marked present afterwards is assumed to
// have been counted already.
func (m *Meeting) turnoutWithHeadCount(h TimedHeadCount, when instant) Turnout {
	members, present := m.countListedVoters(when, nil)
	counted := instant{at: h.At, timeline: when.timeline}
	if h.Members > 0 {
		listedThen, _ := m.countListedVoters(counted, nil)
		members += max(0, h.Members-listedThen)
	}
	if h.Present > 0 {
		left := countFunc(m.membersWhoMayDiffer(counted, when), func(u *Unit) bool {
			_, wasPresent := counted.attendanceOf(u)
			_, isPresent := when.attendanceOf(u)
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
