package meeting

import (
	"cmp"
	"slices"
	"time"

	"thuky/meeting/lang"
	"thuky/meeting/name"
)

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
