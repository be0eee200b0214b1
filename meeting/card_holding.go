package meeting

import (
	"cmp"
	"slices"
	"time"

	"thuky/meeting/lang"
	"thuky/meeting/name"
	"thuky/meeting/tally"
)

// People is a number of members. Each counts as one, however many votes they
// have.
type People int

// Votes is a number of votes. It differs from a number of [People] if members
// have several votes each, such as one per share.
type Votes = tally.Weight

// Route is how an absent member votes: by proxy or by post.
type Route string

// The ways in which an absent member can vote.
const (
	ByProxy Route = "proxy" // someone at the meeting casts the votes
	ByPost  Route = "post"  // the member sent the votes in writing
)

// Holding is a proxy or a vote by post, by which one or more absent members
// vote. Such a member is called the principal, and is never counted as present.
// The person who votes for them is called the holder.
type Holding struct {
	ID    ID    `json:"id"`
	Route Route `json:"route"`

	// Principal is zero if the principals were only counted.
	Principal Party  `json:"principal,omitzero"`
	People    People `json:"people"` // the number of principals; 1 if Principal is set
	Votes     Votes  `json:"votes"`  // the votes of all the principals together; derived if votes are weighted

	// Part is how many of the absent member's shares, or the like, are given.
	// It is 0 for all of them. In a Round or Card, only a member's first part
	// has a non-zero People, so that the member is counted once.
	Part Stake `json:"part,omitempty"`

	// Holder casts the votes of a proxy. It is zero if nobody gave the name.
	Holder       Party  `json:"holder,omitzero"`
	Instructions string `json:"instructions,omitempty"` // as the principal worded them; no document prints them

	Instructed []Instruction `json:"instructed,omitempty"` // the instructions that are counted; see Card

	// Item or Round limits the holding to the votes under one agenda item, or to
	// one vote. If both are empty, it applies to the whole meeting.
	Item  ID `json:"item,omitempty"`
	Round ID `json:"round,omitempty"`
}

func (h Holding) id() ID { return h.ID }

// Party identifies a person in a proxy or vote by post: either the absent
// member or the person who votes for them. At most one of its fields is set.
type Party struct {
	Unit ID     `json:"unit,omitempty"` // a member on the list
	Name string `json:"name,omitempty"` // anyone else
}

// ProxyGiverOrHolderName returns the name of p, the giver or holder of a proxy.
// It returns "" if p is zero.
func (m *Meeting) ProxyGiverOrHolderName(p Party) string {
	if u := m.Unit(p.Unit); u != nil {
		return u.Name
	}
	return p.Name
}

// findListedMember looks up person, the giver or holder of a proxy, on the member
// list. It returns nil if they are not listed. It matches by name as well as by
// ID, because they may have been added to the list after the proxy was
// recorded.
func (m *Meeting) findListedMember(person Party) *Unit {
	if person.Name == "" || m.nameCounts[name.Recorded(person.Name)] == 0 {
		return m.Unit(person.Unit)
	}
	return findFunc(m.Units, func(u *Unit) bool { return name.Equal(u.Name, person.Name) })
}

// TimedHolding is a proxy or vote by post, with the period for which it was
// given.
type TimedHolding struct {
	Holding
	Given     time.Time
	Withdrawn time.Time // zero unless it was withdrawn after a vote had used it

	fromStart bool // it was entered before any vote ended, and so applies to the roll call too
}

// MemberWhoGaveProxyOrPostalVote returns the member who gave the proxy or vote
// by post h, or nil if the member list does not name them.
func (m *Meeting) MemberWhoGaveProxyOrPostalVote(h Holding) *Unit {
	return m.findListedMember(h.Principal)
}

// countAbsentMembersVotingBy returns how many absent members vote through the given
// proxies and votes by post. routes selects which to count: proxies, votes by
// post or both.
func countAbsentMembersVotingBy(holdings []Holding, routes ...Route) (n People) {
	for _, h := range holdings {
		if slices.Contains(routes, h.Route) {
			n += h.People
		}
	}
	return n
}

// proxyOrPostalVoterID returns the ID of the member who gave a proxy or voted by
// post. It returns "" if that member is not on the member list.
func (m *Meeting) proxyOrPostalVoterID(proxyOrPostalVote Holding) ID {
	if u := m.findListedMember(proxyOrPostalVote.Principal); u != nil {
		return u.ID
	}
	return ""
}

// isInvolvedInProxyOrPostalVote reports whether a member has given or holds a
// proxy, or has voted by post.
func (m *Meeting) isInvolvedInProxyOrPostalVote(memberID ID) bool {
	return slices.ContainsFunc(m.Holdings, func(h *TimedHolding) bool {
		return h.Principal.Unit == memberID || h.Holder.Unit == memberID
	})
}

// The code below decides which proxies and votes by post are in force at a given time.

// HoldingState is the status of a proxy or vote by post: either usable, or the
// reason why it is not.
type HoldingState string

// The states of a proxy or vote by post.
const (
	HoldingInForce HoldingState = "in-force"
	HolderAbsent   HoldingState = "holder-absent" // it is in force again when the holder is present
	HoldingLapsed  HoldingState = "lapsed"        // the principal has arrived, or no longer has a vote
	HoldingRevoked HoldingState = "withdrawn"
)

// ProxyOrPostalVoteState returns whether the proxy or vote by post h is now in
// force, lapsed, withdrawn or waiting for its holder.
func (m *Meeting) ProxyOrPostalVoteState(h *TimedHolding) HoldingState {
	return m.proxyOrPostalVoteStateAt(h, endOfTime)
}

// proxyOrPostalVoteStateAt returns the state of the proxy or vote by post h at
// the given time. It does not check that h had been given by then.
func (m *Meeting) proxyOrPostalVoteStateAt(h *TimedHolding, at time.Time) HoldingState {
	if !h.Withdrawn.IsZero() && !h.Withdrawn.After(at) {
		return HoldingRevoked
	}
	if u := m.findListedMember(h.Principal); u != nil {
		isMember, isPresent := instant{at: at}.attendanceOf(u)
		cameSince := slices.ContainsFunc(u.Stay(), func(mv Move) bool {
			return mv.Status == Present && mv.At.After(h.Given) && !mv.At.After(at)
		})
		if isPresent || cameSince || !isMember || !m.HasVote(u) {
			return HoldingLapsed
		}
	}
	if u := m.findListedMember(h.Holder); u != nil {
		_, isPresent := instant{at: at}.attendanceOf(u)
		inHeadCount := u.wasUnmarkedAt(at) && m.headCountAt(at).ReplacesRollCall()
		if !isPresent && !inHeadCount {
			return HolderAbsent
		}
	} else if !m.wasProxyHolderPresent(h.Holder.Name, at) {
		return HolderAbsent
	}
	return HoldingInForce
}

// WasProxyOrPostalVoteInForce reports whether the proxy or postal vote h was
// valid at the given time. If h was entered before the meeting's first vote
// ended, it is treated as given at the start of the meeting.
func (m *Meeting) WasProxyOrPostalVoteInForce(h *TimedHolding, at time.Time) bool {
	return (h.fromStart || !h.Given.After(at)) && m.proxyOrPostalVoteStateAt(h, at) == HoldingInForce
}

// ProxyGiverArrivalTime returns the time at which the proxy or vote by post h
// lapsed because the member who gave it arrived. It returns the zero time if
// they have not arrived, or if h had been withdrawn by then.
func (m *Meeting) ProxyGiverArrivalTime(h *TimedHolding) time.Time {
	u := m.MemberWhoGaveProxyOrPostalVote(h.Holding)
	if u == nil {
		return time.Time{}
	}
	at := findFunc(u.Stay(), func(mv Move) bool { return mv.Status == Present && !mv.At.Before(h.Given) }).At
	if m.proxyOrPostalVoteStateAt(h, at) != HoldingLapsed {
		return time.Time{}
	}
	return at
}

// ProxyOrPostalVoteChangeTimes returns, in no particular order, the times at
// which a proxy or vote by post was given or withdrawn, or its holder arrived
// or left.
func (m *Meeting) ProxyOrPostalVoteChangeTimes() (times []time.Time) {
	for _, h := range m.Holdings {
		moves := m.holderMoves[name.Recorded(h.Holder.Name)]
		if u := m.findListedMember(h.Holder); u != nil {
			moves = u.Stay()
		}
		for _, mv := range moves {
			times = append(times, mv.At)
		}
		times = append(times, h.Given, h.Withdrawn)
	}
	return slices.DeleteFunc(times, time.Time.IsZero)
}

// IsProxyOrPostalVoteUsable reports whether h, a proxy or a postal vote, can be
// counted in future votes. It ignores whether the person who holds the proxy is
// present now.
func (m *Meeting) IsProxyOrPostalVoteUsable(h *TimedHolding) bool {
	state := m.ProxyOrPostalVoteState(h)
	return (state == HoldingInForce || state == HolderAbsent) && !m.isProxyOrPostalVoteExpired(h.Holding)
}

// isProxyOrPostalVoteExpired reports whether the proxy or vote by post h was
// given for a single vote that has ended.
func (m *Meeting) isProxyOrPostalVoteExpired(h Holding) bool {
	r := m.Round(h.Round)
	return r != nil && !r.isInProgress()
}

// proxiesAndPostalVotesForItem returns the proxies and votes by post that were
// in force for an agenda item at the given time. It omits those given for a
// single vote, and those of members who have declared an interest in the item.
func (m *Meeting) proxiesAndPostalVotesForItem(item ID, at time.Time, t Turnout) []Holding {
	interested := m.membersWithInterestAt(item, at)
	return m.proxiesAndPostalVotesInForce(at, t, func(h Holding) bool {
		return h.Round == "" && cmp.Or(h.Item, item) == item && !slices.Contains(interested, m.proxyOrPostalVoterID(h))
	})
}

// proxiesAndPostalVotesInForce returns the proxies and votes by post that were
// valid at the given time and for which match returns true.
//
// Some proxies do not say which member gave them, and that member may have
// arrived since. So the result never covers more members than are absent
// according to t. This limit is skipped if the total membership is unknown.
func (m *Meeting) proxiesAndPostalVotesInForce(at time.Time, t Turnout, match func(Holding) bool) []Holding {
	var held []Holding
	given := map[Party]Votes{} // correcting the attendance can revive a holding that a later one replaced
	for _, h := range slices.Backward(m.Holdings) {
		applies := match(h.Holding) && m.WasProxyOrPostalVoteInForce(h, at)
		if applies && m.absentMemberHasVotesLeftFor(h.Holding, given[h.Principal]) {
			held = append(held, h.Holding)
			given[h.Principal] += h.Votes
		}
	}
	slices.Reverse(held)
	countEachProxyGiverOnce(held)
	if t.Unknown.Members {
		return held
	}
	return trimAbsenteeVotesToHeadCount(held, People(t.Members-t.Present))
}

// trimAbsenteeVotesToHeadCount reduces absentVotes, a list of proxies and
// postal votes, until it represents at most absentCount members. One entry may
// represent several members, so an entry may be reduced instead of removed.
//
// Entries that name no member are reduced before entries that name one. In each
// group, the newest go first. The function modifies absentVotes and returns the
// remaining entries.
func trimAbsenteeVotesToHeadCount(absentVotes []Holding, absentCount People) []Holding {
	excess := countAbsentMembersVotingBy(absentVotes, ByPost, ByProxy) - absentCount
	for _, named := range []bool{false, true} {
		for i := len(absentVotes) - 1; i >= 0 && excess > 0; i-- {
			if h := &absentVotes[i]; (h.Principal != Party{}) == named && h.People > 0 {
				cut := min(excess, h.People)
				h.People, h.Votes, excess = h.People-cut, h.Votes/Votes(h.People)*Votes(h.People-cut), excess-cut
			}
		}
	}
	return slices.DeleteFunc(absentVotes, func(h Holding) bool { return h.Votes == 0 })
}

// CountAbsentMembersVotingBy returns how many absent members would vote by the
// given method if a vote opened now. The method is [ByProxy] or [ByPost].
func (m *Meeting) CountAbsentMembersVotingBy(proxyOrPost Route) People {
	return countAbsentMembersVotingBy(m.currentProxiesAndPostalVotes(m.currentItemID()), proxyOrPost)
}

// currentProxiesAndPostalVotes returns the proxies and votes by post that are in
// force now for the votes under an agenda item.
func (m *Meeting) currentProxiesAndPostalVotes(item ID) []Holding {
	return m.proxiesAndPostalVotesForItem(item, endOfTime, m.TurnoutIfVoteOpenedNow())
}

// HoldingGiven is the event that records how absent members will vote: by post,
// or through a proxy (someone who votes for them).
type HoldingGiven struct {
	Holding
	With bool `json:"with,omitempty"` // undone with the previous event, which opened the vote
}

// HoldingWithdrawn is the event that cancels a proxy or vote by post. It does
// not change votes that have already been counted.
type HoldingWithdrawn struct {
	Holding ID `json:"holding"`
}

var (
	_ = registerEvent[HoldingGiven]("holding-given/2")
	_ = registerEvent[HoldingWithdrawn]()
)

// Kind returns the name and version of the event in the record. The version is
// 2 if the proxy or postal vote covers only some of the member's votes, or has
// voting instructions that affect the count.
func (b HoldingGiven) Kind() string {
	return versionedKind("holding-given", b.Part != 0 || len(b.Instructed) > 0)
}

func (b HoldingGiven) isUndoneWithPreviousEvent() bool { return b.With }

func (b HoldingGiven) check(m *Meeting, _ time.Time) error {
	if err := firstError(b.checkVoteCountKnown(m), b.checkCanApplyOnLoad(m)); err != nil {
		return err
	}
	if r := m.Round(b.Round); r != nil && (r.State != Open || r.isVoterListFixed()) {
		return refuse(ErrVotedOn, r.Subject)
	}
	rivals := filter(m.Holdings, func(h *TimedHolding) bool {
		state := m.ProxyOrPostalVoteState(h)
		return state != HoldingRevoked && state != HoldingLapsed && m.proxiesOrPostalVotesOverlap(h.Holding, b.Holding)
	})
	return firstError(
		b.checkGiverHasVoteToGive(m, rivals),
		b.checkProxiesDoNotExceedAbsentees(m, rivals),
		b.checkOpenVotesAcceptProxyOrPostal(m),
	)
}

// checkOpenVotesAcceptProxyOrPostal returns an error if the new proxy or vote
// by post applies to an open vote whose rule cannot count it.
func (b HoldingGiven) checkOpenVotesAcceptProxyOrPostal(m *Meeting) error {
	for _, r := range m.votesInProgress() {
		takesVotes := !r.isVoterListFixed() && (r.counter().takesHoldings() || r.ID == b.Round)
		err := m.checkRuleAllowsProxyOrPostalVote(Rule{Method: r.Method, Recuse: r.Recuse}, b.Holding)
		if err != nil && takesVotes && r.acceptsProxyOrPostalVote(b.Holding) {
			return err
		}
	}
	return nil
}

// proxiesOrPostalVotesOverlap reports whether two proxies or votes by post
// could count in the same vote.
func (m *Meeting) proxiesOrPostalVotesOverlap(a, b Holding) bool {
	if a.Round != "" && b.Round != "" {
		return a.Round == b.Round
	}
	itemOf := func(h Holding) ID {
		if r := m.Round(h.Round); r != nil {
			return r.Item
		}
		return h.Item
	}
	x, y := itemOf(a), itemOf(b)
	return !m.isProxyOrPostalVoteExpired(a) && !m.isProxyOrPostalVoteExpired(b) && cmp.Or(x, y) == cmp.Or(y, x)
}

// checkGiverHasVoteToGive returns an error if the member who gives the proxy or
// postal vote b has no vote to give. overlapping lists the other proxies and
// postal votes that could count in the same round of voting.
func (b HoldingGiven) checkGiverHasVoteToGive(m *Meeting, overlapping []*TimedHolding) error {
	who := m.ProxyGiverOrHolderName(b.Principal)
	if who == "" {
		return nil
	}
	isPrincipal := func(p Party) bool { return name.Equal(m.ProxyGiverOrHolderName(p), who) }
	others := filter(overlapping, func(h *TimedHolding) bool { return isPrincipal(h.Principal) })
	err := firstError(b.checkGiverHasVotesLeft(m, others), refuseIf(isPrincipal(b.Holder), ErrOwnProxy, who))
	u := m.findListedMember(b.Principal)
	if u == nil {
		return firstError(err, refuseIf(len(m.Units) > 0 && !m.HasPartialMemberList(), ErrPrincipalUnknown, who))
	}
	return firstError(err,
		refuseIf(u.Resigned != nil, ErrResigned, who),
		refuseIf(!m.HasVote(u), ErrNoVote, who),
		refuseIf(u.Status == Present, ErrPrincipalPresent, who),
	)
}

// checkProxiesDoNotExceedAbsentees returns an error if b would make proxies and
// postal votes represent more members than are absent. b is a new proxy or
// postal vote. overlapping lists the existing ones that could count in the same
// vote.
func (b HoldingGiven) checkProxiesDoNotExceedAbsentees(m *Meeting, overlapping []*TimedHolding) error {
	t := m.Turnout()
	if t.Unknown.Members || t.Members == 0 || m.IsWeighted() { // weighted votes all have named principals
		return nil
	}
	free, byItem := People(t.Members-t.Present), map[ID]People{}
	var most People // holdings for different items do not add up
	for _, h := range overlapping {
		if h.Item == "" {
			free -= h.People
			continue
		}
		byItem[h.Item] += h.People
		most = max(most, byItem[h.Item])
	}
	return refuseIf(b.People > free-most, ErrTooManyHoldings, max(0, free-most))
}

func (b HoldingGiven) checkCanApplyOnLoad(m *Meeting) error {
	for _, p := range []Party{b.Principal, b.Holder} {
		if p.Unit != "" && (p.Name != "" || m.Unit(p.Unit) == nil) {
			return refuse(ErrUnknown, p.Unit)
		}
	}
	return firstError(
		m.checkNewID(b.ID),
		refuseIf(findByID(m.Holdings, b.ID) != nil, ErrTaken, b.ID),
		checkOneOf(b.Route, ByProxy, ByPost),
		checkPeopleCount(int(b.People)),
		refuseIf(b.People < 1 || (b.People > 1 && b.Principal != Party{}), ErrRange, b.People),
		refuseIf(b.Votes < 1 || b.Votes > Votes(MaxStake), ErrRange, b.Votes),
		refuseIf(b.Part < 0 || (b.Part > 0 && b.Principal.Unit == ""), ErrRange, b.Part),
		m.checkProxyInstructions(b.Holding),
		refuseIf(b.Route == ByPost && b.Holder != Party{}, ErrRange, b.Route),
		refuseIf(b.Item != "" && (b.Round != "" || m.Item(b.Item) == nil), ErrUnknown, b.Item),
		refuseIf(b.Round != "" && m.Round(b.Round) == nil, ErrUnknown, b.Round),
	)
}

func (b HoldingGiven) apply(m *Meeting, e Event) {
	fromStart := len(m.votesInProgress()) == len(m.Rounds)
	m.Holdings = append(m.Holdings, &TimedHolding{Holding: b.Holding, Given: e.Occurred, fromStart: fromStart})
	m.assignCardNumber(b.Holding)
	m.updateVoters()
}

// Kind returns the name and version of the event in the record.
func (HoldingWithdrawn) Kind() string { return "holding-withdrawn/1" }

func (b HoldingWithdrawn) check(m *Meeting, _ time.Time) error {
	h, err := requireByID(m.Holdings, b.Holding)
	if err != nil {
		return err
	}
	return refuseIf(!h.Withdrawn.IsZero(), ErrNoChange)
}

// apply ends the proxy or vote by post. If no vote has used it, apply deletes
// it, so that a mistake leaves no trace in the minutes.
func (b HoldingWithdrawn) apply(m *Meeting, e Event) {
	findByID(m.Holdings, b.Holding).Withdrawn = e.Occurred
	m.updateVoters()
	if !slices.ContainsFunc(m.Rounds, func(r *Round) bool { return indexByID(r.Holdings, b.Holding) >= 0 }) {
		m.Holdings = removeByID(m.Holdings, b.Holding)
	}
}

// These errors reject an event that does not fit the votes by post or proxy.
var (
	ErrVoteGivenTwice = newUserError("the vote has already been given", lang.Text{
		"%v đã ủy quyền hoặc gửi phiếu rồi. Muốn thay thì hãy rút lần trước.",
		"%v is already voting by post or proxy. To change that, withdraw the earlier entry.",
	})
	ErrHasHolding = newUserError("the member is party to a holding", lang.Text{
		"%v có phiếu ủy quyền hoặc phiếu gửi về. Hãy rút phiếu đó trước.",
		"%v has a proxy or a vote by post. Withdraw it first.",
	})
	ErrOwnProxy = newUserError("the principal is the holder", lang.Text{
		"%v không thể ủy quyền cho chính mình. Hãy ghi tên người khác.",
		"%v cannot hold their own proxy. Name someone else.",
	})
	ErrPrincipalPresent = newUserError("the principal is present", lang.Text{
		"%v đang có mặt nên tự biểu quyết. Nếu không đúng, hãy sửa điểm danh.",
		"%v is present and votes in person. If that is wrong, correct the attendance.",
	})
	ErrPrincipalUnknown = newUserError("the principal is not a member", lang.Text{
		"%v không có trong danh sách. Hãy kiểm tra lại tên.", "%v is not on the list. Check the name.",
	})
	ErrTooManyHoldings = newUserError("more holdings than absent members", lang.Text{
		"Số vắng mặt chưa ủy quyền hoặc gửi phiếu chỉ còn %v. Hãy kiểm tra con số này và tổng số.",
		"The number absent without a postal vote or proxy is only %v. Check this number and the total membership.",
	})
)

// ProxyHolderPresenceMarked records whether a non-member is in the room to vote
// as proxy for an absent member. Such a person counts as present until marked
// absent.
type ProxyHolderPresenceMarked struct {
	Name    string `json:"name"`
	Present bool   `json:"present"`
	With    bool   `json:"with,omitempty"` // undone with the previous event, which gave the proxy
}

var _ = registerEvent[ProxyHolderPresenceMarked]()

// Kind returns the name and version of the event in the record.
func (ProxyHolderPresenceMarked) Kind() string { return "holder-marked/1" }

func (b ProxyHolderPresenceMarked) isUndoneWithPreviousEvent() bool { return b.With }

func (b ProxyHolderPresenceMarked) check(m *Meeting, _ time.Time) error {
	holds := slices.ContainsFunc(m.Holdings, func(h *TimedHolding) bool { return name.Equal(h.Holder.Name, b.Name) })
	return firstError(
		b.checkCanApplyOnLoad(m),
		refuseIf(!holds || m.findListedMember(Party{Name: b.Name}) != nil, ErrUnknown, b.Name),
		refuseIf(m.IsProxyHolderPresent(b.Name) == b.Present, ErrNoChange),
	)
}

func (b ProxyHolderPresenceMarked) checkCanApplyOnLoad(*Meeting) error { return checkNotBlank(b.Name) }

func (b ProxyHolderPresenceMarked) apply(m *Meeting, e Event) {
	if m.holderMoves == nil {
		m.holderMoves = map[string][]Move{}
	}
	move, key := Move{e.Occurred, Left}, name.Recorded(b.Name)
	if b.Present {
		move.Status = Present
	}
	m.holderMoves[key] = append(m.holderMoves[key], move)
	m.updateVoters()
}

// IsProxyHolderPresent reports whether the proxy holder with the given name,
// who is not on the member list, is in the room.
func (m *Meeting) IsProxyHolderPresent(holder string) bool {
	return m.wasProxyHolderPresent(holder, endOfTime)
}

// wasProxyHolderPresent reports whether the proxy holder with the given name, who
// is not on the member list, was in the room at the given time.
func (m *Meeting) wasProxyHolderPresent(holder string, at time.Time) bool {
	if len(m.holderMoves) == 0 || holder == "" {
		return true
	}
	for _, mv := range slices.Backward(m.holderMoves[name.Recorded(holder)]) {
		if !mv.At.After(at) {
			return mv.Status == Present
		}
	}
	return true
}

// InstructionCheck compares the count of a motion with the instructions that
// absent members gave for it. It is zero if there were none.
type InstructionCheck struct {
	// Instructed is the sum of the instructions. It counts members if the vote
	// counts heads, and votes otherwise. Weighting formats it.
	Instructed Split
	Weighting  Weighting

	// Departures lists the entries that go against their instructions. In a
	// secret vote they show how someone voted, and must not be published.
	Departures []Departure

	// Unmet is true if the figures as a whole cannot include the instructed
	// votes. For a result without figures, it is true if any of those votes go
	// against the result.
	Unmet bool

	Amended bool // the motion has been amended since an instruction was given
}

// Departure is the entry of a voting card, or a member's answer in a roll call,
// that goes against its instructions.
type Departure struct {
	Card             CardNumber // 0 in a roll call
	Member           ID         // the absent member, in a roll call
	Instructed, Cast Split
}

// instructedHolding is a proxy or vote by post with its instruction on one motion.
type instructedHolding struct {
	Holding
	side tally.Mark
}

// CheckInstructions compares the entries made so far in the vote r with the
// instructions of absent members, however r is counted. r must be a single vote,
// not the result of [Meeting.Pile].
func (m *Meeting) CheckInstructions(r *Round) (check InstructionCheck) {
	if len(r.instructed) == 0 || !r.Counted() {
		return check
	}
	countsVotes := r.Rule.Weighted || r.Uncounted()
	if countsVotes {
		check.Weighting = r.Weighting
	}
	for _, h := range r.instructed {
		votes := h.Votes
		if !countsVotes {
			votes = Votes(h.People)
		}
		check.Instructed = check.Instructed.WithVotesAdded(h.side, votes)
	}
	check.Departures = r.counter().departures(r)
	check.Unmet, check.Amended = r.failsInstructions(check.Instructed), m.isAmendedSinceInstructions(r)
	return check
}

// failsInstructions reports whether the result of the motion r is at odds with
// the sum of its instructions; see InstructionCheck.Unmet.
func (r *Round) failsInstructions(instructed Split) bool {
	v, err := r.counter().count(r)
	if err != nil {
		return false
	}
	n, unanimous := v.Names[0], r.Stated != nil && r.Stated.Assent == Unanimous
	switch {
	case r.Uncounted() && n.Passes:
		return instructed.Against > 0 || (unanimous && instructed.Abstain > 0)
	case r.Uncounted():
		return instructed.For > 0 || (unanimous && instructed.Abstain > 0)
	}
	cast, available := Split{Votes(n.Agree), Votes(n.Disagree), Votes(n.None)}, Votes(r.Voters())
	if r.Rule.Weighted {
		available = r.InVotes.Voters
	}
	// The hands that were not counted may include those against.
	cast.Against = max(cast.Against, min(instructed.Against, cast.Against+Votes(n.Uncounted)))
	return !Card{Votes: max(available, cast.Sum()), Instructed: instructed}.FollowsInstructions(cast)
}

// isAmendedSinceInstructions reports whether an amendment to the motion r was
// carried after an instruction on r had been given.
func (m *Meeting) isAmendedSinceInstructions(r *Round) bool {
	return slices.ContainsFunc(m.AmendmentsTo(r), func(amendment *Round) bool {
		return amendment.Carried() && slices.ContainsFunc(r.instructed, func(h instructedHolding) bool {
			given := findByID(m.Holdings, h.ID)
			return given != nil && !given.Given.After(amendment.Ended)
		})
	})
}

// departure returns a list with the entry of the card c if the votes cast go
// against its instructions, and nil otherwise.
func (c Card) departure(member ID, cast Split) []Departure {
	if c.Instructed.Sum() == 0 || c.FollowsInstructions(cast) {
		return nil
	}
	return []Departure{{c.Number, member, c.Instructed, cast}}
}

func (paperCounter) departures(r *Round) (departures []Departure) {
	for _, p := range r.Papers {
		card := r.Card(p.Card)
		if card == nil {
			continue
		}
		var cast Split
		if r.Invalid(p) == "" {
			cast = cast.WithVotesAdded(r.Whole(p).Marks[0], p.Votes)
		}
		departures = append(departures, card.departure("", cast)...)
	}
	return departures
}

func (pollCounter) departures(r *Round) (departures []Departure) {
	for _, card := range r.Cards {
		if cast, entered := r.CardVotes(0, card); entered {
			departures = append(departures, card.departure("", cast)...)
		}
	}
	return departures
}

func (rollCallCounter) departures(r *Round) (departures []Departure) {
	for _, h := range r.instructed {
		var cast Split
		if r.Answered(h.Principal.Unit, 0) {
			cast = cast.WithVotesAdded(r.Vote(h.Principal.Unit).Marks[0], 1)
		}
		answer := Card{Votes: 1, Instructed: Split{}.WithVotesAdded(h.side, 1)}
		departures = append(departures, answer.departure(h.Principal.Unit, cast)...)
	}
	return departures
}

// untraceable is embedded by a counter whose entries do not say who cast a vote.
type untraceable struct{}

func (untraceable) departures(*Round) []Departure { return nil }
