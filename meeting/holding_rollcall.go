package meeting

import "slices"

// In a roll call, absent members who vote by proxy or post are called by name,
// like the voters in the room. The proxy holder answers, or the secretary reads
// out the vote that came by post. Once given, an answer counts whatever later
// happens to the member or the holder.

// RollCallVoters returns the members whom the roll call r asks: the voters in the
// room, and then those who vote by post or proxy.
func (r *Round) RollCallVoters() []ID {
	voters := slices.Clone(r.Electorate)
	for _, h := range r.Holdings {
		voters = append(voters, h.Principal.Unit)
	}
	return voters
}

// ProxyOrPostalMethodOf returns how an absent member takes part in the vote r:
// [ByProxy] or [ByPost]. It returns "" if the member uses neither method.
func (r *Round) ProxyOrPostalMethodOf(memberID ID) Route {
	if i := slices.IndexFunc(r.Holdings, func(h Holding) bool { return h.Principal.Unit == memberID }); i >= 0 {
		return r.Holdings[i].Route
	}
	return ""
}

// canAnswerForAbsentMember reports whether an absent member's vote can be
// entered now in the roll call r. The member must have a proxy or a vote by
// post that is still valid.
func (r *Round) canAnswerForAbsentMember(memberID ID) bool {
	return r.ProxyOrPostalMethodOf(memberID) != "" && !slices.Contains(r.departedPrincipals, memberID)
}

// proxyAndPostalVotesInRollCall returns the proxies and votes by post for which
// an answer has been recorded in the roll call r.
func (r *Round) proxyAndPostalVotesInRollCall() []Holding {
	return filter(r.Holdings, func(h Holding) bool { return r.Vote(h.Principal.Unit) != nil })
}

// holdingsInRollCall returns the proxies and postal votes that count in a roll
// call, each with the ID of its absent member. It may modify inForce.
//
// answered lists the proxies and postal votes that have already been counted.
// They still count if they are no longer in force. Their members are then
// returned in departed.
func (m *Meeting) holdingsInRollCall(inForce, answered []Holding) (holdings []Holding, departed []ID) {
	holdings = inForce
	for i, h := range holdings {
		holdings[i].Principal = Party{Unit: m.proxyOrPostalVoterID(h)}
	}
	for _, h := range answered {
		i := slices.IndexFunc(holdings, func(x Holding) bool { return x.Principal == h.Principal })
		if i >= 0 {
			holdings[i] = h // a later holding of the same principal did not give the answer
			continue
		}
		holdings, departed = append(holdings, h), append(departed, h.Principal.Unit)
	}
	return holdings, departed
}
