package meeting

import (
	"cmp"
	"slices"
	"time"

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
		isMember, isPresent := attendanceLookupAt(at)(u)
		cameSince := slices.ContainsFunc(u.Stay(), func(mv Move) bool {
			return mv.Status == Present && mv.At.After(h.Given) && !mv.At.After(at)
		})
		if isPresent || cameSince || !isMember || !m.HasVote(u) {
			return HoldingLapsed
		}
	}
	if u := m.findListedMember(h.Holder); u != nil {
		_, isPresent := attendanceLookupAt(at)(u)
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
