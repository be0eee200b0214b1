package meeting

import (
	"cmp"
	"slices"

	"thuky/meeting/lang"
	"thuky/meeting/name"
	"thuky/meeting/tally"
)

// The code below decides which proxies and votes by post count in one vote.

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
	r.Written = r.writtenAtOpening
	if r.Written > 0 {
		r.Written = min(r.Written, max(0, len(r.possibleAbsenteeVoters())+r.unlisted-r.unnamedVoters))
	}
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

// The code below decides how many votes a proxy or vote by post carries.

// countVotesInProxyOrPostalVote returns how many votes the proxy or vote by
// post h carries. This is one for each absent member, unless votes depend on
// shares or the like.
func (m *Meeting) countVotesInProxyOrPostalVote(h Holding) Votes {
	u := m.findListedMember(h.Principal)
	switch {
	case !m.IsWeighted():
		return Votes(h.People)
	case u == nil:
		return 0
	case h.Part > 0:
		return m.Weighting.VotesFor(h.Part)
	}
	return m.Weighting.votesForMemberStake(u.Stake)
}

func (b HoldingGiven) withDerivedFields(m *Meeting) Body {
	if m.IsWeighted() {
		b.Votes = m.countVotesInProxyOrPostalVote(b.Holding)
	}
	return b
}

// absentMemberHasVotesLeftFor reports whether an absent member has enough votes
// left to cover their proxyOrPostalVote. alreadyGiven is how many of their
// votes they have already given to other proxies or cast by post.
func (m *Meeting) absentMemberHasVotesLeftFor(proxyOrPostalVote Holding, alreadyGiven Votes) bool {
	if alreadyGiven == 0 || proxyOrPostalVote.Principal == (Party{}) {
		return true
	}
	u := m.Unit(proxyOrPostalVote.Principal.Unit)
	return proxyOrPostalVote.Part > 0 && u != nil && alreadyGiven+proxyOrPostalVote.Votes <= m.VotesOf(u)
}

// checkGiverHasVotesLeft returns an error if the proxy or postal vote b would
// use votes that the absent member no longer has. existingProxies lists the
// proxies and postal votes that this member has already given.
func (b HoldingGiven) checkGiverHasVotesLeft(m *Meeting, existingProxies []*TimedHolding) error {
	who, u := m.ProxyGiverOrHolderName(b.Principal), m.findListedMember(b.Principal)
	if b.Part == 0 || u == nil {
		return refuseIf(len(existingProxies) > 0, ErrVoteGivenTwice, who)
	}
	free := m.Weighting.votesForMemberStake(u.Stake)
	for _, h := range existingProxies {
		sameHolder := h.Route == b.Route && name.Equal(m.ProxyGiverOrHolderName(h.Holder),
			m.ProxyGiverOrHolderName(b.Holder))
		if h.Part == 0 || sameHolder {
			return refuse(ErrVoteGivenTwice, who)
		}
		free -= h.Votes
	}
	tooFine := m.Weighting.Rounding == Unrounded && b.Part.decimals() > m.Weighting.Decimals
	return firstError(
		refuseIf(tooFine || b.Votes == 0, ErrVoteFraction, b.Part),
		refuseIf(b.Votes > free, ErrMoreThanOwned, who, m.Weighting.formatVotesInAllLanguages(max(0, free))),
	)
}

// checkVoteCountKnown returns an error if it is impossible to tell how many
// votes the new proxy or vote by post carries.
func (b HoldingGiven) checkVoteCountKnown(m *Meeting) error {
	if !m.IsWeighted() {
		return refuseIf(b.Votes != Votes(b.People) || b.Part != 0, ErrRange, b.Votes)
	}
	u, who := m.findListedMember(b.Principal), m.ProxyGiverOrHolderName(b.Principal)
	if u == nil {
		return firstError(refuseIf(who != "", ErrPrincipalUnknown, who), refuse(ErrPrincipalNeeded))
	}
	return firstError(
		refuseIf(m.Weighting.votesForMemberStake(u.Stake) == 0, ErrNoStake, who),
		refuseIf(b.Votes == 0, ErrVoteFraction, b.Part),
	)
}

// countEachProxyGiverOnce ensures that a member who split their votes between
// several proxies counts as one person. It sets the People field to 0 in all
// but the first of those proxies.
func countEachProxyGiverOnce(proxies []Holding) {
	seen := map[Party]bool{}
	for i, h := range proxies {
		if h.Part == 0 {
			continue
		}
		if seen[h.Principal] {
			proxies[i].People = 0
		}
		seen[h.Principal] = true
	}
}

// sumProxyOrPostalVotes returns the total number of votes in the given proxies and
// votes by post. routes selects which to count: proxies, votes by post or both.
func sumProxyOrPostalVotes(holdings []Holding, routes ...Route) (n Votes) {
	for _, h := range holdings {
		if slices.Contains(routes, h.Route) {
			n += h.Votes
		}
	}
	return n
}

// These errors reject a proxy or vote by post that does not match the votes
// that the absent member owns.
var (
	ErrMoreThanOwned = newUserError("more votes given than owned", lang.Text{
		"%v chỉ còn %v phiếu chưa ủy quyền. Hãy ghi số nhỏ hơn, hoặc rút một ủy quyền trước đó.",
		"%v has only %v vote(s) left to give. Enter fewer, or withdraw an earlier proxy.",
	})
	ErrPrincipalNeeded = newUserError("weighted votes need a listed principal", lang.Text{
		"Khi số phiếu của mỗi người khác nhau, phiếu ủy quyền và phiếu gửi về phải ghi theo tên trong danh sách.",
		"When votes are weighted, each proxy or vote by post must name its owner from the list.",
	})
	ErrNoStake = newUserError("the member's votes are not given", lang.Text{
		"Chưa có số phiếu của %v. Hãy ghi vào danh sách trước.", "%v has no votes yet. Enter them on the list first.",
	})
)

// Instruction says how an absent member wants their proxy or vote by post to be
// cast on a motion. It does not apply to an amendment or an election.
type Instruction struct {
	On   ID         `json:"on"`   // a submitted motion, or an agenda item for the motions under it
	Mark tally.Mark `json:"mark"` // tally.None withholds the votes
}

// instructionToProxyOn returns how the absent member told their proxy to vote on a
// motion or agenda item. It tries the given IDs in order and returns the first
// instruction found. It reports false if there is none, so that the proxy may
// choose.
func (h Holding) instructionToProxyOn(motionOrItemIDs ...ID) (mark tally.Mark, ok bool) {
	for _, id := range motionOrItemIDs {
		if i := slices.IndexFunc(h.Instructed, func(in Instruction) bool { return in.On == id }); i >= 0 {
			return h.Instructed[i].Mark, true
		}
	}
	return tally.None, false
}

// InstructionSubject is a motion or an agenda item on which an absent member
// can tell their proxy how to vote.
type InstructionSubject struct {
	ID   ID
	Text string // the wording of the motion, or the name of the item
}

// BusinessOpenToProxyInstructions returns the upcoming motions, in agenda
// order, so that an absent member can tell their proxy how to vote on each.
//
// An agenda item with no submitted motions is listed itself, in case a motion
// arises there. The exceptions are items that rarely lead to a motion, such as
// the roll call.
func (m *Meeting) BusinessOpenToProxyInstructions() (subjects []InstructionSubject) {
	for _, it := range filter(m.Items, m.Ahead) {
		for _, s := range m.Waiting(it) {
			subjects = append(subjects, InstructionSubject{s.ID, s.Question})
		}
		takesMotions := slices.Contains([]ItemType{Other, Report, Discussion, LastTime}, it.Type)
		if len(it.Submissions) == 0 && takesMotions {
			subjects = append(subjects, InstructionSubject{it.ID, it.Name})
		}
	}
	return subjects
}

// updateInstructions notes the voting instructions that absent members gave for
// the motion r. Each voting card gets the totals of the members it represents:
// how many votes must be for, against or abstain.
func (r *Round) updateInstructions(m *Meeting) {
	r.instructed = nil
	if !r.IsMotion() || r.Amends != "" || len(m.Holdings) == 0 {
		return
	}
	holdings, subjects := r.Holdings, m.proxyInstructionIDsForMotion(r)
	if !r.counter().takesHoldings() { // their instructions can still go against the result
		holdings = r.holdingsInForce(m, func(Holding) bool { return true })
	}
	r.instructed = instructionsOf(holdings, r.Together, subjects)
	for i := range r.Cards {
		c := &r.Cards[i]
		for _, h := range instructionsOf(c.Holdings, r.Together, subjects) {
			c.Instructed = c.Instructed.WithVotesAdded(h.side, h.Votes)
		}
	}
}

// instructionsOf returns the holdings that have one instruction for a vote. For
// the other arguments, see [Holding.proxyInstructionsForVote].
func instructionsOf(holdings []Holding, jointMotions []*Submission, subjects []ID) (instructed []instructedHolding) {
	for _, h := range holdings {
		if marks := h.proxyInstructionsForVote(jointMotions, subjects); len(marks) == 1 {
			instructed = append(instructed, instructedHolding{h, marks[0]})
		}
	}
	return instructed
}

// proxyInstructionsForVote returns how the absent member told their proxy to
// vote, such as "for" or "against", without duplicates.
//
// If one vote decides several motions, pass them as jointMotions, and each
// motion's instruction is looked up. If a motion has none, or jointMotions is
// empty, the instruction is looked up under fallbackSubjectIDs, such as the ID
// of the agenda item.
func (h Holding) proxyInstructionsForVote(jointMotions []*Submission, fallbackSubjectIDs []ID) (marks []tally.Mark) {
	add := func(keys ...ID) {
		if mark, ok := h.instructionToProxyOn(keys...); ok && !slices.Contains(marks, mark) {
			marks = append(marks, mark)
		}
	}
	if len(jointMotions) == 0 {
		add(fallbackSubjectIDs...)
	}
	for _, s := range jointMotions {
		add(append([]ID{s.ID}, fallbackSubjectIDs...)...)
	}
	return marks
}

// checkProxyVotesSameOnAllMotions returns an error if b opens one vote on several
// motions, and an absent member told their proxy to vote differently on them.
func (b RoundOpened) checkProxyVotesSameOnAllMotions(m *Meeting) error {
	if len(b.Together) == 0 {
		return nil
	}
	together := m.submittedMotionsByID(b.Together)
	for _, h := range b.applicableProxiesAndPostalVotes(m, *b.Rule) {
		if len(h.proxyInstructionsForVote(together, []ID{m.currentItemID()})) > 1 {
			return refuse(ErrInstructionsDiffer, m.ProxyGiverOrHolderName(h.Principal))
		}
	}
	return nil
}

// proxyInstructionIDsForMotion returns the IDs under which an absent member's
// voting instruction for the motion r may be stored. First come the IDs of
// motions submitted with the same wording under r's agenda item. The item's ID
// comes last.
//
// If the only motion with that wording was submitted under another item, the
// IDs of that motion and its item are returned instead.
func (m *Meeting) proxyInstructionIDsForMotion(r *Round) (ids []ID) {
	var elsewhere []ID // one ballot paper may carry the motions of several items
	for _, it := range m.Items {
		for _, s := range it.Submissions {
			switch {
			case !name.Equal(s.Question, r.AsMoved):
			case it.ID == r.Item:
				ids = append(ids, s.ID)
			default:
				elsewhere = append(elsewhere, s.ID, it.ID)
			}
		}
	}
	if ids == nil && len(elsewhere) == 2 {
		return elsewhere
	}
	return append(ids, r.Item)
}

// checkProxyInstructions validates the voting instructions that an absent
// member gave in h. Each instruction must say to vote for, vote against or
// withhold the vote. Each must refer to an existing agenda item or submitted
// motion, and no two may refer to the same one.
func (m *Meeting) checkProxyInstructions(h Holding) error {
	seen := map[ID]bool{}
	for _, in := range h.Instructed {
		isKnown := m.Item(in.On) != nil || len(m.submittedMotionsByID([]ID{in.On})) > 0
		err := firstError(
			refuseIf(!isKnown, ErrUnknown, in.On),
			refuseIf(seen[in.On], ErrTaken, in.On),
			refuseIf(in.Mark > tally.Disagree, ErrRange, in.Mark),
		)
		if err != nil {
			return err
		}
		seen[in.On] = true
	}
	return nil
}

// ErrInstructionsDiffer is returned for a joint vote on several motions if an
// absent member told their proxy to vote differently on them.
var ErrInstructionsDiffer = newUserError("the motions have different instructions", lang.Text{
	"%v dặn biểu quyết khác nhau về các nội dung này. Hãy biểu quyết từng nội dung.",
	"%v gave different instructions on these motions. Put them to the vote one by one.",
})
