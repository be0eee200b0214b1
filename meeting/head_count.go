package meeting

import (
	"slices"
	"time"

	"thuky/meeting/lang"
	"thuky/meeting/name"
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

// UnknownTotals returns which of two numbers the head count leaves unknown: the total
// membership, and the number present.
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

// Includes reports whether the total that base names, such as the number of
// members present, is unknown. A majority of that total cannot then be
// calculated.
func (u UnknownFigures) Includes(base tally.Base) bool {
	if base == tally.Members {
		return u.Members
	}
	return u.Present && (base == tally.Present || base == tally.Voters)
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

// VotingTurnout returns the numbers of members who could take part in a vote
// that is opened now. It excludes members who have declared an interest in the
// current agenda item, but counts all others even if the quorum counts only a
// group.
func (m *Meeting) VotingTurnout() Turnout {
	h := m.lastHeadCount()
	h.Group = ""
	q := m.calculateQuorumOfMembers(m.Info.QuorumRule(), h, currentAttendanceOf,
		m.membersWithDeclaredInterest(m.currentItemID()))
	return Turnout{q.Members, q.Present, q.Unknown}
}

// TurnoutAt returns how many members had a vote at the given time, and how many
// of them were present.
func (m *Meeting) TurnoutAt(at time.Time) Turnout {
	return m.turnoutWithHeadCount(m.headCountAt(at), attendanceFuncAt(at))
}

// An attendanceFunc reports whether u is a member, and is present, at some
// moment.
type attendanceFunc func(u *Unit) (isMember, isPresent bool)

func currentAttendanceOf(u *Unit) (isMember, isPresent bool) {
	return u.Resigned == nil, u.Status == Present
}

// attendanceFuncAt returns a function that reports whether someone was a member, and
// was present, at the given time.
func attendanceFuncAt(at time.Time) attendanceFunc {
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

func anyMember(*Unit) bool { return true }

// turnoutWithHeadCount returns how many members have a vote and how many are
// present. It combines the member list with the totals in h, such as "40 of 55
// present". It adjusts those totals for members who joined, resigned or left
// after the count. A member who is listed or marked present later is assumed to
// have been counted already.
func (m *Meeting) turnoutWithHeadCount(h TimedHeadCount, attendanceOf attendanceFunc) Turnout {
	members, present := m.countListedVoters(attendanceOf, anyMember)
	if h.Members > 0 {
		listedThen, _ := m.countListedVoters(attendanceFuncAt(h.At), anyMember)
		members += max(0, h.Members-listedThen)
	}
	if h.Present > 0 {
		left := countFunc(m.Units, func(u *Unit) bool {
			_, wasPresent := attendanceFuncAt(h.At)(u)
			_, isPresent := attendanceOf(u)
			return wasPresent && !isPresent && m.HasVote(u)
		})
		present = max(present, h.Present-left)
	}
	return Turnout{max(members, present), present, h.UnknownTotals()}
}

// calculateQuorumOfMembers returns how many members are needed and present for
// a quorum, counting people rather than votes. It uses both the member list and
// the totals in h. It leaves out conflictedMembers, who have declared a
// conflict of interest.
func (m *Meeting) calculateQuorumOfMembers(
	rule QuorumRule, h TimedHeadCount, attendanceOf attendanceFunc, conflictedMembers []ID,
) Quorum {
	counts := anyMember
	var t Turnout
	if h.Group == "" {
		t = m.turnoutWithHeadCount(h, attendanceOf)
	} else {
		counts = func(u *Unit) bool {
			group := m.participation[u.ID].Group
			return group != "" && name.Recorded(group) == name.Recorded(h.Group)
		}
		members, present := m.countListedVoters(attendanceOf, counts)
		t = Turnout{Members: max(members, h.GroupSize, h.GroupPresent), Present: max(present, h.GroupPresent)}
		t.Unknown.Members = h.GroupSize == 0 && members < max(1, h.GroupPresent)
		t.Unknown.Present = h.GroupPresent == 0 && members == 0
	}
	barred, barredHere := 0, 0
	if len(conflictedMembers) > 0 {
		barred, barredHere = m.countListedVoters(attendanceOf, func(u *Unit) bool {
			return slices.Contains(conflictedMembers, u.ID) && counts(u)
		})
	}
	q := rule.Of(t.Members-barred, t.Present-barredHere)
	q.Group, q.Unknown, q.Stated = h.Group, t.Unknown, h.Finding != NoFinding
	switch {
	case q.Stated:
		q.Met, q.Needed, q.Undecided = h.Finding == FoundQuorum, 0, false
	case t.Unknown.Present, t.Unknown.Members && rule.Share.Num > 0:
		q.Met, q.Needed, q.Undecided = false, 0, true
	}
	return q
}

// IsKnownNotMet reports whether the quorum is known not to be met. No vote can be
// opened then.
func (q Quorum) IsKnownNotMet() bool { return !q.Met && !q.Undecided }

// IsSimpleCountOfMembers reports whether q simply compares the members present with the total
// membership. It is false if the chair stated the quorum, a number is unknown,
// or the quorum counts a group, proxies or weighted votes.
func (q Quorum) IsSimpleCountOfMembers() bool {
	countsHeads := q.Basis == InPerson && !q.InVotes
	followsRule := !q.Stated && !q.Undecided
	return countsHeads && followsRule && q.Group == "" && !q.Unknown.Any()
}

// Err returns an error that explains why no vote can be opened if the quorum is
// known not to be met. Otherwise it returns nil.
func (q Quorum) Err() error {
	switch {
	case !q.IsKnownNotMet():
		return nil
	case q.IsSimpleCountOfMembers() && q.Members == 0:
		return refuse(ErrNoAttendance)
	case q.IsSimpleCountOfMembers():
		return refuse(ErrNoQuorum, q.Needed, q.Members, q.Present)
	case q.Stated:
		return refuse(ErrFoundNoQuorum)
	case q.Votes.Counted() < q.Votes.Needed:
		return q.Votes.tooFewVotesError()
	case q.Represented > 0:
		return refuse(ErrTooFewRepresented, q.Needed, q.Present, q.Represented)
	}
	return refuse(ErrTooFewCounted, q.Needed, q.Present)
}

// AttendanceCounted records the attendance as totals, such as "40 of 55 members
// present". They apply until the next such event. After the zero value,
// attendance comes from the member list alone again.
type AttendanceCounted struct {
	HeadCount
}

var _ = registerEvent[AttendanceCounted]()

// Kind returns the name and version of the event in the record.
func (AttendanceCounted) Kind() string { return "attendance-counted/1" }

func (b AttendanceCounted) check(m *Meeting, at time.Time) error {
	listed, marked := m.countListedVoters(currentAttendanceOf, anyMember)
	was, now := m.HeadCount().UnknownTotals(), b.UnknownTotals()
	forgetsMembers, forgetsPresent := now.Members && !was.Members, now.Present && !was.Present
	forgets := forgetsMembers || forgetsPresent
	exceeds := func(part, whole int) error { return refuseIf(whole > 0 && part > whole, ErrCountTooLow, whole, part) }
	return firstError(
		b.checkReplay(m),
		refuseIf(b.HeadCount == m.HeadCount(), ErrNoChange),
		checkNotBefore(at, m.lastHeadCount().At),
		exceeds(max(listed, b.Present), b.Members),
		exceeds(marked, b.Present),
		exceeds(b.GroupPresent, b.GroupSize),
		refuseIf(b.Group == "" && b.GroupSize+b.GroupPresent > 0, ErrEmpty),
		refuseIf(forgets && len(m.OpenRounds()) > 0, ErrVoteUnderWay),
	)
}

func (b AttendanceCounted) checkReplay(*Meeting) error {
	return firstError(
		checkOneOf(b.Finding, NoFinding, FoundQuorum, FoundNoQuorum),
		checkPeopleCount(b.Members, b.Present, b.GroupSize, b.GroupPresent),
	)
}

// apply records the new attendance totals. It discards the earlier totals if
// the meeting has not begun. It also discards them if they did not say who was
// present, unless a vote has been opened or the quorum is found lacking after
// the roll call.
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

// HasPartialMemberList reports whether some members are missing from the member list.
// Adding one of them during the meeting only names an existing member, and does
// not increase the membership.
func (m *Meeting) HasPartialMemberList() bool {
	listed, _ := m.countListedVoters(currentAttendanceOf, anyMember)
	return m.HeadCount().UnknownTotals().Members || m.Turnout().Members > listed
}

// MemberListMayOmitAbsentees reports whether the member list may be missing absent
// members, so that its length cannot be trusted as the total membership. Notes
// that are typed up after a meeting usually name only those who came or sent
// apologies. It is therefore true if the meeting is entered afterwards, lists
// only such individuals and gives no total.
func (m *Meeting) MemberListMayOmitAbsentees() bool {
	inNotes := m.Came() + m.Counted(Excused)
	onlyAttendeesAndApologies := m.Info.conventions().membersArePersons && inNotes == len(m.Units)
	return m.IsWrittenUp() && onlyAttendeesAndApologies && m.HeadCount().Members == 0
}

// needsHeadCount reports whether a running meeting has neither a member list
// nor a count or description of those present.
func (m *Meeting) needsHeadCount() bool {
	h := m.HeadCount()
	return m.Phase() == Running && len(m.Units) == 0 && !h.ReplacesRollCall() && !m.HasAttendanceInWords()
}

// IsWrittenUpWithoutAttendance reports whether the meeting is being entered
// after it took place, and no attendance has been entered by name or as a
// total. Nothing is then known about the quorum.
func (m *Meeting) IsWrittenUpWithoutAttendance() bool {
	return m.IsWrittenUp() && m.Counted(Unmarked) == len(m.Units) && m.HeadCount() == HeadCount{}
}

// updateUnlistedMemberCounts stores in the vote r how many members, and how many voters
// present, were counted but are not named as such on the member list. A roll
// call leaves out those voters, because it can ask only people with a name.
func (r *Round) updateUnlistedMemberCounts(m *Meeting) {
	t := m.Turnout()
	listed, marked := m.countListedVoters(currentAttendanceOf, anyMember)
	r.unlisted, r.unnamedVoters, r.Unknown = t.Members-listed, t.Present-marked, t.Unknown
	if r.Method == RollCallVote && r.unnamedVoters > 0 {
		r.unnamedVoters, r.Unknown.Present = 0, true
	}
}

// checkAttendanceKnownForRule returns an error if too little is known about the
// attendance to hold a vote under the given rule. For example, a majority of
// those present needs the number present.
func (m *Meeting) checkAttendanceKnownForRule(rule *Rule) error {
	if rule == nil || rule.Method == Consensus || len(m.HeadCounts) == 0 {
		return nil
	}
	trial := Round{Method: rule.Method}
	trial.updateUnlistedMemberCounts(m)
	_, marked := m.countListedVoters(currentAttendanceOf, anyMember)
	return firstError(
		refuseIf(rule.Method == RollCallVote && marked == 0, ErrNoNamesToCall),
		refuseIf(trial.Unknown.Includes(rule.Base), ErrBaseUnknown),
	)
}

// IsShowOfHandsWithUnknownTurnout reports whether r is a show of hands at which nobody counted
// the members present. Its result then cannot say how many did not vote.
func (r *Round) IsShowOfHandsWithUnknownTurnout() bool {
	return r.Method == ShowOfHands && r.Unknown.Present
}

// countHandsWithUnknownTurnout returns the result of a show of hands at which
// nobody counted the members present. If the rule is simply that the most votes
// win, it omits the percentages, which would be shares of the unknown number.
func (r *Round) countHandsWithUnknownTurnout(t tally.Totals) (tally.Verdict, error) {
	for i, n := range t.Names {
		t.Names[i].Gone = max(0, t.Valid-n.Agree-n.Disagree-n.None-n.Recused)
	}
	v, err := tally.OfTotals(r.Subject, r.Rule, r.voterCounts(), Names(r.Candidates), t)
	if r.Rule.Threshold.Num == 0 {
		for i := range v.Names {
			v.Names[i].Percent = ""
		}
	}
	return v, err
}

// clearUnknownAttendanceTotals returns h, the attendance at the vote r, with
// nil for each total that nobody counted. A roll call keeps its numbers of
// members present and voters.
func (r *Round) clearUnknownAttendanceTotals(h tally.Heads) tally.Heads {
	if r.Unknown.Members {
		h.Members = nil
	}
	if r.Unknown.Present && r.Method != RollCallVote {
		h.Present, h.Voters = nil, nil
	}
	return h
}

// These errors reject an event that does not fit the way in which people take
// part or are counted.
var (
	ErrNoVote = newUserError("has no vote",
		lang.Text{"%v không có quyền biểu quyết.", "%v has no vote."})
	ErrAlreadyVoted = newUserError("has taken part in a vote", lang.Text{
		"%v đã tham gia biểu quyết. Hãy hủy kết quả đó trước.",
		"%v has already taken part in a vote. Void that result first.",
	})
	ErrVoteUnderWay = newUserError("a vote is open", lang.Text{
		"Đang có cuộc biểu quyết. Hãy kết thúc hoặc hủy trước.", "A vote is open. Finish or cancel it first.",
	})
	ErrCountTooLow = newUserError("a total is less than its part", lang.Text{
		"Số %v nhỏ hơn %v người đã có tên hoặc đã đếm. Hãy kiểm tra lại.",
		"%v is fewer than the %v already named or counted. Check the numbers.",
	})
	ErrFoundNoQuorum = newUserError("found to have no quorum", lang.Text{
		"Đã ghi là chưa đủ điều kiện tiến hành. Nếu nay đã đủ, hãy đếm lại số có mặt.",
		"You recorded that there is no quorum. If there is one now, change the head count.",
	})
	ErrNoAttendance = newUserError("nobody is recorded as present", lang.Text{
		"Chưa ghi ai có mặt. Hãy điểm danh hoặc nhập số có mặt trước.",
		"Nobody is recorded as present. Take the attendance or enter a head count first.",
	})
	ErrTooFewCounted = newUserError("too few counted for a quorum", lang.Text{
		"Chưa đủ điều kiện tiến hành: cần %v, có mặt %v.", "No quorum: %v needed, %v present.",
	})
	ErrNoNamesToCall = newUserError("a roll call needs names", lang.Text{
		"Gọi tên thì cần có tên. Hãy thêm và điểm danh người biểu quyết, hoặc chọn cách khác.",
		"A roll call needs names. Add the voters and mark them present, or choose another method.",
	})
	ErrBaseUnknown = newUserError("the base of the majority is unknown", lang.Text{
		"Chưa biết tổng số để tính tỷ lệ này. Hãy nhập số đếm ở màn hình điểm danh, hoặc tính theo số phiếu.",
		"This majority needs a total that you have not given. Add it to the head count, or use the votes cast.",
	})
)
