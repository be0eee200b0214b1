package meeting

import (
	"fmt"
	"regexp"
	"slices"
	"strings"
	"testing"
	"time"

	"pgregory.net/rapid"

	"thuky/meeting/tally"
)

// TestQuorum_NumberNeeded starts with the conference of 2020, at which two
// thirds of 13 members made 9.
func TestQuorum_NumberNeeded(t *testing.T) {
	for _, c := range []struct{ members, num, den, needed int }{
		{13, 2, 3, 9},
		{5, 2, 3, 4},
		{6, 2, 3, 4},
		{12, 2, 3, 8},
		{1, 2, 3, 1},
		{13, 1, 2, 7},
		{13, 1, 1, 13},
	} {
		s := defaultSetup()
		s.Info.Quorum = tally.Fraction{Num: int64(c.num), Den: int64(c.den)}
		s.Units = nil
		var all []ID
		for i := range c.members {
			all = append(all, ID(fmt.Sprint("u", i)))
			s.Units = append(s.Units, NewUnit{ID: all[i], Name: fmt.Sprint("Đơn vị ", i)})
		}
		r := newHarness(t)
		r.do(Created{s})
		if short := all[:c.needed-1]; len(short) > 0 {
			r.do(UnitsMarked{short, Present})
		}
		if q := r.m.Quorum(); q != (Quorum{Members: c.members, Present: c.needed - 1, Needed: c.needed, Met: false}) {
			t.Errorf("%d/%d of %d: %+v, want %d needed", c.num, c.den, c.members, q, c.needed)
		}
		r.do(UnitsMarked{all[c.needed-1 : c.needed], Present})
		if !r.m.Quorum().Met {
			t.Errorf("%d/%d of %d: %d are not enough", c.num, c.den, c.members, c.needed)
		}
	}
}

// TestLate_UsesTimeOfOccurrence checks that arrivals and departures count from
// when they happened, not from when they were entered.
func TestLate_UsesTimeOfOccurrence(t *testing.T) {
	r := newHarnessAt(t, "item") // begun at 13:30 with u1 to u4
	late, early := r.m.Unit("u5"), r.m.Unit("u1")
	if r.m.Late(early) || !late.Arrived().IsZero() || r.m.Late(late) {
		t.Error("u1 was on time and u5 has not arrived, so neither should be late")
	}
	r.now = clock(14, 10)
	r.doBackdated(UnitsMarked{[]ID{"u5"}, Present}, clock(14, 5))
	r.doBackdated(UnitsMarked{[]ID{"u1"}, Left}, clock(14, 8))
	late, early = r.m.Unit("u5"), r.m.Unit("u1")
	if !r.m.Late(late) || !late.Arrived().Equal(clock(14, 5)) {
		t.Errorf("arrived at %v", late.Arrived())
	}
	last := early.Moves[len(early.Moves)-1]
	if early.Status != Left || !last.At.Equal(clock(14, 8)) || early.Arrived().IsZero() {
		t.Errorf("%+v", early)
	}
	if r.m.Present() != 4 || r.m.Counted(Left) != 1 || r.m.Counted(Absent) != 0 {
		t.Errorf("%d present", r.m.Present())
	}
	r.doAt(14, 30, UnitsMarked{[]ID{"u1"}, Present})
	if u := r.m.Unit("u1"); r.m.Late(u) {
		t.Error("a member who left and came back counts as late")
	}
}

func TestLate_NotDuringRollCall(t *testing.T) {
	r := newHarness(t)
	r.do(Created{defaultSetup()})
	late := func(want bool) {
		t.Helper()
		if u := r.m.Unit("u1"); r.m.Late(u) != want {
			t.Errorf("late: %t", !want)
		}
	}
	r.doAt(13, 30, ItemBegun{"i1"})
	r.doAt(13, 35, UnitsMarked{[]ID{"u1"}, Present})
	late(false)
	r.doAt(13, 40, ItemFinished{"i1"})
	late(false)
	r.undo()
	r.undo()
	r.doAt(13, 43, UnitsMarked{[]ID{"u2"}, Present}, ItemBegun{"i2"}, UnitsMarked{[]ID{"u1"}, Present})
	late(true)
	r.do(ItemChanged{NewItem{ID: "i1", Name: "Ổn định", Type: Other, Minutes: 5}}) // an agenda without a roll call
	late(true)
	r.do(ItemChanged{NewItem{ID: "i3", Name: "Điểm danh", Type: RollCall}}) // the roll call is still to come
	late(false)
}

// TestLate_OnlyAfterFirstRollCall checks that the first marking of attendance
// counts as the roll call, whenever it happens.
func TestLate_OnlyAfterFirstRollCall(t *testing.T) {
	r := newHarness(t)
	r.do(Created{defaultSetup()})
	r.doAt(13, 30, ItemBegun{"i1"}, ItemFinished{"i1"}) // the roll call item passes with nobody marked
	r.doAt(13, 40, ItemBegun{"i2"})
	r.doAt(13, 50, UnitsMarked{[]ID{"u1"}, Present})
	r.doAt(14, 10, UnitsMarked{[]ID{"u2"}, Present})
	r.doAt(14, 20, ItemFinished{"i2"}, ItemBegun{"i3"})
	r.doAt(14, 30, UnitsMarked{[]ID{"u3"}, Present})
	var late []ID
	for _, u := range r.m.Units {
		if r.m.Late(u) {
			late = append(late, u.ID)
		}
	}
	if fmt.Sprint(late) != "[u3]" {
		t.Errorf("the late members are %v, want [u3]", late)
	}
}

// TestLate_AfterVoteDuringRollCall checks that a vote ends the roll call, even
// while its item is running.
func TestLate_AfterVoteDuringRollCall(t *testing.T) {
	r := newHarness(t)
	r.do(Created{defaultSetup()})
	r.doAt(13, 30, ItemBegun{"i1"})
	r.doAt(13, 35, UnitsMarked{[]ID{"u1", "u2", "u3", "u4"}, Present})
	motion := MotionRule()
	r.doAt(13, 40, RoundOpened{ID: "r1", Question: "Thông qua chương trình", Rule: &motion})
	r.doAt(13, 45, UnitsMarked{[]ID{"u5"}, Present})
	if !r.m.Late(r.m.Unit("u5")) || r.m.Late(r.m.Unit("u4")) {
		t.Errorf("the roll call was over at %v", r.m.RollCalled())
	}
}

// TestArrived_IgnoresMistakenMark marks a member present, corrects that to
// absent, and then records their real arrival.
func TestArrived_IgnoresMistakenMark(t *testing.T) {
	r := newHarnessAt(t, "planned")
	r.do(UnitsMarked{[]ID{"u5"}, Present}, UnitsMarked{[]ID{"u5"}, Absent})
	r.doAt(13, 30, ItemBegun{"i1"})
	r.doAt(13, 40, ItemFinished{"i1"})
	if !r.m.Unit("u5").Arrived().IsZero() {
		t.Error("the mistaken mark counts as an arrival")
	}
	r.doAt(14, 0, UnitsMarked{[]ID{"u5"}, Present})
	if u := r.m.Unit("u5"); !r.m.Late(u) || !u.Arrived().Equal(clock(14, 0)) {
		t.Errorf("arrived at %v", u.Arrived())
	}
}

// TestAttendee_PrefersSubstitute also checks that the attendee signs the
// pledge.
func TestAttendee_PrefersSubstitute(t *testing.T) {
	r := newHarnessAt(t, "item")
	deputy := Person{Honorific: "bà", Name: "Nguyễn Thị C", Office: "Phó Vụ trưởng"}
	r.do(SubstituteNamed{"u2", deputy, "Giấy uỷ quyền số 05"}, PledgeSigned{[]ID{"u2"}, ""},
		PledgeSigned{[]ID{"u3"}, "Vụ trưởng"})
	u := r.m.Unit("u2")
	signedByDeputy := u.Attendee() == deputy && u.SignedBy == "bà Nguyễn Thị C"
	if !signedByDeputy || deputy.String() != "bà Nguyễn Thị C, Phó Vụ trưởng" {
		t.Errorf("%+v", u)
	}
	r.do(SubstituteNamed{Unit: "u2"})
	u = r.m.Unit("u2")
	if u.Attendee() != u.Representative || u.Authority != "" || u.Attendee().String() != "Đại diện Vụ Tổ chức cán bộ" {
		t.Errorf("%+v", u)
	}
	if r.m.Signed() != 3 || r.m.Unit("u3").SignedBy != "Vụ trưởng" {
		t.Errorf("%d have signed", r.m.Signed())
	}
	r.do(PledgeStruck{"u2", "Ghi nhầm"})
	if r.m.Signed() != 2 {
		t.Errorf("%d have signed", r.m.Signed())
	}
}

// TestGuestsAndOfficers_Order checks that guests are in protocol order, and
// officers in the order of the requested roles.
func TestGuestsAndOfficers_Order(t *testing.T) {
	r := newHarnessAt(t, "planned")
	r.do(GuestAdded{Guest{"g3", Person{Name: "Phan Chí Hiếu"}}, "g1"}, GuestMoved{"g1", ""}, GuestRemoved{"g2"})
	if got := fmt.Sprint(idsOf(r.m.Guests)); got != "[g3 g1]" {
		t.Error(got)
	}
	r.do(OfficerAdded{Officer{"o3", Secretary, Person{Name: "B"}}},
		OfficerAdded{Officer{"o4", Chair, Person{Name: "A"}}})
	var roles string
	for _, o := range r.m.With(Secretary, Chair) {
		roles += string(o.ID) + " "
	}
	if roles != "o3 o1 o4 " {
		t.Error(roles)
	}
}

func TestQuorum_ShareOfZeroIsNoRule(t *testing.T) {
	s, motion := defaultSetup(), MotionRule()
	s.Info.Quorum = tally.Fraction{Den: 1}
	open := RoundOpened{ID: "r1", Question: "Họp hằng quý", Rule: &motion}
	r := newHarness(t)
	r.do(Created{s}, ItemBegun{"i1"})
	r.wantRefusal(open, ErrNoAttendance) // at least one member must still be present
	r.do(UnitsMarked{[]ID{"u1"}, Present}, open)
	if q := r.m.Quorum(); !q.Undecided {
		t.Errorf("the quorum is %+v", q)
	}
}

// DumpMinutes returns the minutes as text. It is set in documents_test.go.
var DumpMinutes func(*Meeting) string

// DumpEntry is like DumpMinutes for one entry, which may not exist.
var DumpEntry func(*Meeting, EntryKey) string

// A randomAttendance is a meeting in which the ways of taking attendance are
// mixed at random.
type randomAttendance struct {
	generator
	moments []moment // one for each random event that has not been undone
}

// A moment holds the figures that the screen showed just after an event.
type moment struct {
	at       time.Time
	item     ID
	quorum   Quorum
	corrects bool // the event is meant to change earlier figures too
}

// TestAttendance_InvariantsUnderRandomMixes mixes head counts, groups, latecomers,
// interests, proxies, votes by post, weights and votes, with undo.
func TestAttendance_InvariantsUnderRandomMixes(t *testing.T) {
	rapid.Check(t, func(t *rapid.T) {
		a := newRandomAttendance(t)
		t.Repeat(map[string]func(*rapid.T){"step": func(*rapid.T) { a.step() }, "": func(*rapid.T) { a.check() }})
		a.checkMinutes()
		a.r.checkConsistent()
	})
}

// newRandomAttendance begins a meeting of five listed members, two of whom are
// present.
func newRandomAttendance(t *rapid.T) *randomAttendance {
	a := &randomAttendance{generator: generator{t, newHarness(t)}}
	setup := defaultSetup()
	setup.Info.Quorum = tally.Fraction{Num: 1, Den: 3}
	setup.Items[0].Type = Other // so that the head of the minutes reports the quorum
	a.r.do(Created{setup})
	if a.upTo(2) == 2 {
		b := VotesWeighted{Measure: Shares, QuorumInVotes: a.coinFlip()}
		for i, u := range a.r.m.Units {
			b.Stakes = append(b.Stakes, MemberStake{u.ID, Stake(2+i) * WholeStake})
		}
		a.r.do(b)
		t.Logf("%#v", b)
	}
	a.r.do(ItemBegun{"i1"}, UnitsMarked{[]ID{"u1", "u2"}, Present})
	return a
}

// step undoes the last event, or records the first valid one of a few random
// events.
func (a *randomAttendance) step() {
	if _, err := a.r.m.LastAction(); err == nil && len(a.moments) > 0 && a.upTo(11) == 11 {
		a.t.Log("undo")
		a.r.undo()
		a.moments = a.moments[:len(a.moments)-1]
		return
	}
	for range 5 {
		if b := a.event(); a.r.m.Check(b, a.r.now) == nil {
			a.record(b)
			return
		}
	}
}

// record records b, and notes the figures that the screen then shows.
func (a *randomAttendance) record(b Body) {
	m, at := a.r.m, a.r.now
	corrects := a.correctsPast(b)
	a.r.do(b)
	a.t.Logf("%s %s %s", at.Format("15:04"), b.Kind(), a.r.events[len(a.r.events)-1].Body)
	a.moments = append(a.moments, moment{at, m.currentItemID(), m.Voting(), corrects})
}

// oneOf16 returns a number from 0 to 15. Unlike upTo, it does not favour small
// numbers.
func (a *randomAttendance) oneOf16() (n int) {
	for bit := range 4 {
		if a.coinFlip() {
			n |= 1 << bit
		}
	}
	return n
}

// event returns a random payload, which may be invalid.
func (a *randomAttendance) event() Body {
	m := a.r.m
	switch a.oneOf16() {
	case 0, 1:
		return UnitsMarked{[]ID{a.unit()}, []Status{Present, Left, Present, Left, Absent, Unmarked}[a.upTo(5)]}
	case 2, 3:
		return HoldingGiven{Holding: a.holding()}
	case 4:
		return HoldingWithdrawn{a.pickID(idsOf(m.Holdings))}
	case 5:
		return ProxyHolderPresenceMarked{Name: "Bà Mẫu", Present: !m.IsProxyHolderPresent("Bà Mẫu")}
	case 6:
		return InterestDeclared{Unit: a.unit(), Item: m.currentItemID(), Over: a.upTo(2) == 2}
	case 7:
		return AttendanceCounted{rapid.SampledFrom([]HeadCount{
			{Members: 9},
			{Members: 9, Present: 6},
			{Members: 7, Present: 4},
			{Present: 5},
			{Sheet: true},
			{Group: "Ban"},
			{Group: "Ban", GroupSize: 3, GroupPresent: 2},
			{},
		}).Draw(a.t, "count")}
	case 8:
		return setParticipation(a.unit(), []Participation{{Group: "Ban"}, {NoVote: true}, {}}[a.upTo(2)])
	case 9:
		return QuorumBasisSet{[]QuorumBasis{WithPost, WithProxies, InPerson}[a.upTo(2)]}
	case 10:
		id := a.r.newID()
		return []Body{
			UnitAdded{NewUnit{ID: id, Name: "Ông Mẫu"}},
			MembershipChanged{Unit: id, How: Admitted, Name: "Hội viên " + string(id), Status: Present},
			MembershipChanged{Unit: a.unit(), How: Resigned},
		}[a.upTo(2)]
	case 11:
		return ItemBegun{a.item()}
	}
	return a.voteEvent()
}

// holding returns a proxy or vote by post from a listed, named or counted member.
func (a *randomAttendance) holding() Holding {
	h := Holding{ID: a.r.newID(), Route: ByPost, People: 1, Votes: 1, Item: a.idOrEmpty(a.item())}
	h.Principal = []Party{{Unit: a.unit()}, {Name: "Ông Mẫu"}, {}}[max(0, a.upTo(4)-2)]
	if a.upTo(2) > 0 {
		h.Route, h.Holder = ByProxy, []Party{{Unit: a.unit()}, {Name: "Bà Mẫu"}}[a.upTo(1)]
	}
	if a.r.m.IsWeighted() && a.coinFlip() {
		h.Part = WholeStake
	}
	return h
}

// voteEvent returns a payload that opens a vote, or advances the open one.
func (a *randomAttendance) voteEvent() Body {
	open := a.r.m.OpenRounds()
	if len(open) == 0 {
		b := openMotion(a.r.newID(), []Method{ShowOfHands, SecretPapers, RollCallVote}[a.upTo(2)])
		b.Rule.Weighted = a.r.m.IsWeighted() && a.coinFlip()
		return b
	}
	r := open[0]
	switch {
	case a.upTo(7) == 7:
		return RoundVoided{r.ID, "nhầm"}
	case r.Counted() && a.coinFlip():
		return a.declaration()
	case r.Method == RollCallVote:
		return VoteCast{r.ID, a.unit(), tally.Marks{tally.Agree}}
	case r.Method.Secret() && r.Issued == nil:
		b := PapersIssued{Round: r.ID, Issued: r.Voters()}
		if r.Rule.Weighted {
			b.Issued, b.Votes = len(r.Cards), r.InVotes.Voters
		}
		return b
	case r.Method.Secret() && a.coinFlip():
		return PaperHanded{r.ID, a.unit()}
	}
	return TotalsEntered{r.ID, votesForAndAgainst(r.Voters(), 0)}
}

// correctsPast reports whether b, which is about to be recorded, is meant to
// change the figures for earlier times.
func (a *randomAttendance) correctsPast(b Body) bool {
	m := a.r.m
	switch b := b.(type) {
	case UnitsMarked: // the member never came
		return b.Status != Present && b.Status != Left
	case HoldingGiven: // it counts from the start
		return len(m.OpenRounds()) == len(m.Rounds)
	case HoldingWithdrawn: // it leaves no trace unless a vote has ended with it
		return !slices.ContainsFunc(m.Rounds, func(r *Round) bool {
			return r.State != Open && indexByID(r.Holdings, b.Holding) >= 0
		})
	case AttendanceCounted: // it completes the roll call
		return len(m.Rounds) == 0
	case ParticipationSet, QuorumBasisSet, UnitAdded: // these describe the whole meeting
		return true
	}
	return false
}

// check checks the conditions that hold after every event.
func (a *randomAttendance) check() {
	a.checkTotals()
	a.checkPastQuorums()
	for _, r := range a.r.m.Rounds {
		a.checkCountedOnce(r)
	}
	for _, r := range a.r.m.OpenRounds() {
		a.checkEntitled(r)
	}
}

// checkTotals checks that no figure on the screen is negative or above the
// membership.
func (a *randomAttendance) checkTotals() {
	m := a.r.m
	q, t := m.Voting(), m.TurnoutIfVoteOpenedNow()
	tooMany := !q.Unknown.Members && q.Present+int(q.Represented) > q.Members
	if min(q.Present, int(q.Represented)) < 0 || tooMany || q.Votes.CountedTowardsQuorum() > q.Votes.All {
		a.t.Fatalf("the quorum is %+v", q)
	}
	absentVoters := int(m.CountAbsentMembersVotingBy(ByProxy) + m.CountAbsentMembersVotingBy(ByPost))
	if t.Present < 0 || (!t.Unknown.Members && t.Present+absentVoters > t.Members) {
		a.t.Fatalf("%d absent members vote besides %+v", absentVoters, t)
	}
}

// checkPastQuorums checks that the quorum at each moment since the last
// correction is still the one that was shown then.
func (a *randomAttendance) checkPastQuorums() {
	for _, then := range slices.Backward(a.moments) {
		if q := a.r.m.QuorumAt(then.at, then.item); q != then.quorum {
			a.t.Fatalf("the quorum at %s was\n%+v, but is now\n%+v", then.at.Format("15:04"), then.quorum, q)
		}
		if then.corrects {
			return
		}
	}
}

// checkCountedOnce checks that the vote r counts no member, and no vote, twice.
func (a *randomAttendance) checkCountedOnce(r *Round) {
	m, seen := a.r.m, r.electorateSet()
	for _, h := range r.Holdings {
		if id := m.proxyOrPostalVoterID(h); id != "" && h.People > 0 {
			if seen[id] {
				a.t.Fatalf("%s votes twice in %s: %v, %+v", id, r.ID, r.Electorate, r.Holdings)
			}
			seen[id] = true
		}
	}
	if min(r.unnamedVoters, r.Written, r.Proxies) < 0 || r.Voters() > r.Members {
		a.t.Fatalf("%s has %d present, %d by post and %d by proxy of %d", r.ID, r.Present, r.Written, r.Proxies,
			r.Members)
	}
	if r.Rule.Weighted && r.InVotes.Voters > r.InVotes.Members {
		a.t.Fatalf("%s has the votes %+v", r.ID, r.InVotes)
	}
}

// checkEntitled checks that only members with a vote and without an interest
// vote in the open vote r. Until its voters are fixed, they must be those on
// the screen.
func (a *randomAttendance) checkEntitled(r *Round) {
	m, voters := a.r.m, slices.Clone(r.Electorate)
	for _, h := range r.Holdings {
		voters = append(voters, m.proxyOrPostalVoterID(h))
	}
	var inRoom []ID
	for _, u := range m.Units {
		entitled := m.HasVote(u) && m.Interest(r.Item, u.ID) == nil
		if !entitled && slices.Contains(voters, u.ID) {
			a.t.Fatalf("%s votes in %s without being entitled", u.ID, r.ID)
		}
		if entitled && u.Status == Present {
			inRoom = append(inRoom, u.ID)
		}
	}
	if r.isVoterListFixed() || r.Method == RollCallVote || r.Item != m.currentItemID() {
		return
	}
	t := m.TurnoutIfVoteOpenedNow()
	got := []any{r.Electorate, r.Present, r.Written, r.Proxies}
	want := []any{inRoom, t.Present, m.CountAbsentMembersVotingBy(ByPost), m.CountAbsentMembersVotingBy(ByProxy)}
	if fmt.Sprint(got) != fmt.Sprint(want) || (!t.Unknown.Members && r.Members != t.Members) {
		a.t.Fatalf("%s has the voters %v of %d; want %v of %d", r.ID, got, r.Members, want, t.Members)
	}
}

var quorumStatement = regexp.MustCompile(`(?i)(không |chưa )?đủ điều kiện tiến hành`)

// checkMinutes checks that the minutes' last statement on the quorum agrees
// with the screen, and that they give the figures of each declared vote.
func (a *randomAttendance) checkMinutes() {
	m := a.r.m
	minutes, q := DumpMinutes(m), m.QuorumAt(a.r.now, "")
	head, _, _ := strings.Cut(minutes, "theo diễn biến")
	for i := 1; i < len(m.HeadCounts); i++ { // recounts appear under their items
		head += DumpEntry(m, EntryKey(fmt.Sprint("head-count/", i)))
	}
	if found := quorumStatement.FindAllStringSubmatch(head, -1); len(found) > 0 && !q.Undecided {
		if last := found[len(found)-1]; (last[1] == "") != q.Met {
			a.t.Fatalf("the quorum is %+v, but the minutes end with %q:\n%s", q, last[0], head)
		}
	}

	figures := strings.NewReplacer("bỏ phiếu", "biểu quyết", " có quyền biểu quyết;", ";").Replace(minutes)
	for _, r := range m.Rounds {
		want := fmt.Sprintf("thành viên: %02d; có mặt khi biểu quyết: %02d", r.Members+len(r.Interested), r.Present)
		hasHeads := r.State == Declared && !r.Unknown.Any() && !r.Rule.Weighted && r.Present > 0
		if hasHeads && !strings.Contains(figures, want) {
			a.t.Fatalf("the minutes of %s lack %q:\n%s", r.ID, want, minutes)
		}
	}
}
