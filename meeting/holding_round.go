package meeting

import (
	"cmp"
	"slices"

	"thuky/meeting/lang"
	"thuky/meeting/tally"
)

// This file decides which proxies and votes by post count in one vote. For a roll
// call, see also holding_rollcall.go.

// acceptsProxyOrPostalVote reports whether the proxy or postal vote h applies
// to the vote r. A postal vote on a motion does not apply to amendments,
// because it was sent before they were proposed.
func (r *Round) acceptsProxyOrPostalVote(h Holding) bool {
	if h.Round != "" {
		return h.Round == r.ID || h.Round == r.Sheet
	}
	return cmp.Or(h.Item, r.Item) == r.Item && (h.Route != ByPost || r.Amends == "")
}

// countableHoldings returns the proxies and votes by post that count in the vote
// r. Update r's list of voters in the room before calling it.
func (r *Round) countableHoldings(m *Meeting) []Holding {
	rule := Rule{Method: r.Method, Recuse: r.Recuse}
	return r.holdingsInForce(m, func(h Holding) bool { return m.checkRuleAllowsProxyOrPostalVote(rule, h) == nil })
}

// holdingsInForce returns the proxies and votes by post that apply to the vote r
// and for which match returns true.
func (r *Round) holdingsInForce(m *Meeting, match func(Holding) bool) []Holding {
	if len(m.Holdings) == 0 {
		return nil
	}
	t, inRoom := Turnout{r.Members, r.Present + r.writtenAtOpening, r.Unknown}, r.electorateSet()
	return m.proxiesAndPostalVotesInForce(endOfTime, t, func(h Holding) bool {
		principal := m.proxyOrPostalVoterID(h)
		hasVoteToGive := !inRoom[principal] && !slices.Contains(r.Interested, principal)
		return hasVoteToGive && r.acceptsProxyOrPostalVote(h) && match(h)
	})
}

// setHoldings sets the proxies and votes by post that count in the vote r, and
// updates its totals and cards.
func (r *Round) setHoldings(m *Meeting, holdings []Holding) {
	r.Holdings = holdings
	r.updateAbsentVoterCounts()
	r.updateCardsAndVoteTotals(m)
}

// updateAbsentVoterCounts stores in r how many members vote by post and how
// many by proxy.
//
// When the vote opened, the secretary may also have entered a number of votes
// received in writing. These are added to the postal count, but at most one for
// each member who has been absent throughout the vote.
func (r *Round) updateAbsentVoterCounts() {
	absent := max(0, len(r.possibleAbsenteeVoters())+r.unlisted-r.unnamedVoters)
	r.Written = min(r.writtenAtOpening, absent)
	r.Written += int(countAbsentMembersVotingBy(r.Holdings, ByPost))
	r.Proxies = int(countAbsentMembersVotingBy(r.Holdings, ByProxy))
	r.Members = max(r.Members, r.Voters()) // an unknown total is a lower bound
	r.includeAbsentVotersInMajority()
}

// includeAbsentVotersInMajority adjusts the majority that the vote r needs. If
// r has proxies or postal votes, a majority of those present becomes a majority
// of all voters. Without this change, a few votes in the room could pass a
// motion that most voters opposed. The change is undone once r has no proxies
// or postal votes left.
func (r *Round) includeAbsentVotersInMajority() {
	switch {
	case len(r.Holdings) > 0 && r.Rule.Base == tally.Present:
		r.Rule.Base, r.baseWidened = tally.Voters, true
	case len(r.Holdings) == 0 && r.baseWidened:
		r.Rule.Base, r.baseWidened = tally.Present, false
	}
}

// RuleAsOpened returns the original voting rule of r. It usually equals r.Rule.
// However, proxies or postal votes can change r.Rule from "a majority of those
// present" to "a majority of all voters". The result does not have that change.
func (r *Round) RuleAsOpened() tally.Rule {
	rule := r.Rule
	if r.baseWidened {
		rule.Base = tally.Present
	}
	return rule
}

// applicableProxiesAndPostalVotes returns the proxies and postal votes that
// count in the vote that b opens under the given rule.
func (b RoundOpened) applicableProxiesAndPostalVotes(m *Meeting, rule Rule) []Holding {
	if len(m.Holdings) == 0 || !rule.counter().takesHoldings() {
		return nil
	}
	r := &Round{ID: b.ID, Item: m.currentItemID(), Motion: b.Motion}
	return filter(m.currentProxiesAndPostalVotes(r.Item), r.acceptsProxyOrPostalVote)
}

// CountAbsentMembersVotingBy returns how many absent members take part by
// proxy, or by post, in the vote that the event b opens. proxyOrPost selects
// which of the two to count. beforeVote must be the meeting as it was before b.
func (b RoundOpened) CountAbsentMembersVotingBy(beforeVote *Meeting, proxyOrPost Route) People {
	rule := b.WithRuleAndCandidates(beforeVote).Rule
	if rule == nil {
		return 0
	}
	return countAbsentMembersVotingBy(b.applicableProxiesAndPostalVotes(beforeVote, *rule), proxyOrPost)
}

// checkRuleCountsAbsentVotes checks that the new vote b can include absent
// members who vote by proxy or by post. It returns an error if rule does not
// allow one of their votes. It returns nil for a decision by consensus, because
// no votes are counted.
func (b RoundOpened) checkRuleCountsAbsentVotes(m *Meeting, rule Rule) error {
	for _, h := range b.applicableProxiesAndPostalVotes(m, rule) {
		if err := m.checkRuleAllowsProxyOrPostalVote(rule, h); err != nil {
			return err
		}
	}
	return nil
}

// checkRuleAllowsProxyOrPostalVote returns an error unless a vote under the given
// rule can count the proxy or vote by post h.
func (m *Meeting) checkRuleAllowsProxyOrPostalVote(rule Rule, h Holding) error {
	return firstError(refuseIf(rule.Recuse, ErrHoldingsWithRecusal), rule.counter().checkHolding(m, h))
}

// These errors reject a vote whose rule cannot count a proxy or vote by post.
var (
	ErrHoldingsLeftOut = newUserError("a roll call cannot count holdings without a listed principal", lang.Text{
		"Gọi tên chỉ tính được phiếu ủy quyền và phiếu gửi về của người có tên trong danh sách. Hãy ghi các phiếu ấy theo tên, hoặc chọn giơ tay hay bỏ phiếu kín.",
		"A roll call counts a vote by post or proxy only if the list names its owner. Enter those votes by name, or choose a show of hands or a secret ballot.",
	})
	ErrHoldingsWithRecusal = newUserError("a rule with recusal cannot count holdings", lang.Text{
		"Thể lệ không cho tự biểu quyết về mình thì không tính được phiếu ủy quyền và phiếu gửi về. Hãy sửa thể lệ.",
		"A rule that bars votes on oneself cannot count votes by post or proxy. Change the voting rule.",
	})
	ErrPartInRollCall = newUserError("a roll call cannot count part of a member's votes", lang.Text{
		"Gọi tên không tính được ủy quyền một phần số phiếu. Hãy chọn cách biểu quyết khác.",
		"A roll call cannot count a proxy for part of someone's votes. Choose another method.",
	})
)
