package meeting

import (
	"cmp"
	"slices"
	"time"

	"thuky/meeting/name"
)

// This file decides which proxies and votes by post are in force at a given time.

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
