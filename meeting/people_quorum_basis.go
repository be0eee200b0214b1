package meeting

import (
	"slices"
	"time"

	"thuky/meeting/lang"
	"thuky/meeting/tally"
)

// QuorumBasis says who counts towards the quorum.
type QuorumBasis string

// The choices of who counts towards the quorum.
const (
	InPerson    QuorumBasis = ""           // the members present
	WithProxies QuorumBasis = "proxy"      // those present, and those represented by a proxy
	WithPost    QuorumBasis = "proxy-post" // also those who vote by post

	// VotesCast judges the quorum separately for each counted vote, by the
	// number of votes cast. The meeting as a whole needs no quorum.
	VotesCast QuorumBasis = "votes-cast"
)

// QuorumBases returns every choice of who counts towards the quorum, the
// default first.
func QuorumBases() []QuorumBasis { return []QuorumBasis{InPerson, WithProxies, WithPost, VotesCast} }

// applyQuorumRuleForAbsentMembers returns q with absent members added, if the
// meeting's settings let their proxies or postal votes count towards the
// quorum. A proxy or postal vote counts only if it is valid at the given time
// and for the given agenda item. The q passed in must count only the members in
// the room.
//
// If the quorum depends on the number of votes cast, nobody is added and the
// result is marked as undecided.
func (m *Meeting) applyQuorumRuleForAbsentMembers(q Quorum, at time.Time, item ID) Quorum {
	q.Basis = m.QuorumBasis
	switch {
	case q.Basis == InPerson, q.Stated:
		return q
	case q.Basis == VotesCast:
		q.Met, q.Needed, q.Votes.Needed, q.Undecided = false, 0, 0, true
		return q
	}
	held := m.proxiesAndPostalVotesForItem(item, at, m.TurnoutAt(at))
	if q.Group != "" {
		held = filter(held, func(h Holding) bool {
			u := m.findListedMember(h.Principal)
			return u != nil && m.isInGroup(u, q.Group)
		})
	}
	if !q.Unknown.Members { // q may leave out members who have an interest or are outside the group
		held = trimAbsenteeVotesToHeadCount(held, People(q.Members-q.Present))
	}
	routes := []Route{ByProxy}
	if q.Basis == WithPost {
		routes = append(routes, ByPost)
	}
	q.Represented = countAbsentMembersVotingBy(held, routes...)
	if m.IsWeighted() {
		q.Votes.Represented = sumProxyOrPostalVotes(held, routes...)
	}
	q.Met = !q.Undecided && q.MetBy(q.Present+int(q.Represented))
	return q
}

// CastQuorum compares the votes cast in one vote with the number needed for a
// quorum. It is used if the quorum counts votes cast instead of members
// present.
type CastQuorum struct {
	Cast    Votes
	AtLeast bool  // Cast is a lower bound, because not every hand was counted
	Needed  Votes // 0 if the votes are weighted and the quorum counts members

	// MembersNeeded is the minimum number of members who must cast the votes. It
	// is 0 unless the votes are weighted, because Needed otherwise includes it.
	MembersNeeded People
}

// QuorumOfVotesCast returns how many votes were cast in the vote r, and how
// many the quorum needs. The argument v is the result of that vote. In a secret
// vote, every returned ballot paper counts. In a vote that is not secret, such
// as a show of hands, only votes for and against count.
//
// ok is false if the meeting does not base its quorum on votes cast. It is also
// false if the chair ruled on the quorum, or if a necessary total is unknown.
func (m *Meeting) QuorumOfVotesCast(r *Round, v tally.Verdict) (q CastQuorum, ok bool) {
	if m.QuorumBasis != VotesCast || r.Uncounted() || len(v.Names) == 0 {
		return q, false
	}
	rule := m.QuorumRuleAt(r.Opened)
	lacksTotal := r.Unknown.Members && rule.Share.Num > 0
	if lacksTotal || rule.IsNone() || m.headCountAt(r.Opened).Finding != NoFinding {
		return q, false
	}

	q.Needed = Votes(rule.Of(r.Members, 0).Needed)
	valid, returned := Votes(v.Valid), Votes(v.Returned)
	if v.Votes != nil {
		valid, returned = v.Votes.Valid, v.Votes.Returned
	}
	switch {
	case v.Votes == nil || r.Weighting.Measure == OneVoteEach:
	case r.Weighting.QuorumInVotes:
		q.Needed, q.MembersNeeded = rule.votesNeeded(r.InVotes.Members), People(rule.Least)
	default:
		q.Needed, q.MembersNeeded = 0, People(q.Needed)
	}

	if r.Method.Secret() {
		q.Cast = returned
		return q, true
	}

	var inFavour Votes
	for _, n := range v.Names {
		inFavour += Votes(n.Agree)
		q.Cast, q.AtLeast = max(q.Cast, Votes(n.Agree+n.Disagree)), q.AtLeast || n.Uncounted > 0
	}
	if seats := Votes(r.Rule.Quota); seats > 0 { // a voter supports no more candidates than there are seats
		q.Cast = max(q.Cast, min((inFavour+seats-1)/seats, valid))
	}
	q.AtLeast = q.AtLeast || len(v.Names) > 1
	return q, true
}

// checkEnoughVotesCast returns an error if too few votes were cast in the vote
// r to make a quorum, or if too few members cast them. v is the result of r. It
// returns nil if the quorum does not depend on the votes cast.
func (m *Meeting) checkEnoughVotesCast(r *Round, v tally.Verdict) error {
	q, ok := m.QuorumOfVotesCast(r, v)
	switch {
	case !ok:
		return nil
	case q.Cast >= q.Needed:
		return m.checkEnoughMembersVoted(r, v, q.MembersNeeded)
	case r.Rule.Weighted:
		return refuse(ErrTooFewVotes,
			r.Weighting.formatVotesInAllLanguages(q.Needed), r.Weighting.formatVotesInAllLanguages(q.Cast))
	}
	return refuse(ErrTooFewVotes, q.Needed, q.Cast)
}

// checkEnoughMembersVoted returns an error if fewer members than needed voted in
// the weighted vote r, whose result is v.
func (m *Meeting) checkEnoughMembersVoted(r *Round, v tally.Verdict, needed People) error {
	if needed == 0 {
		return nil
	}
	voted := m.maxMembersWhoVoted(r, v)
	return refuseIf(voted < needed, ErrTooFewMembersVoted, needed, voted)
}

// QuorumBasisSet records who counts towards the quorum, for the whole meeting.
type QuorumBasisSet struct {
	Basis QuorumBasis `json:"basis"`
}

var _ = registerEvent[QuorumBasisSet]()

// Kind returns the name and version of the event in the record.
func (QuorumBasisSet) Kind() string { return "quorum-basis-set/1" }

func (b QuorumBasisSet) check(m *Meeting, _ time.Time) error {
	// A change must not take the quorum away from a result that stands.
	narrows := b.Basis == VotesCast || slices.Index(QuorumBases(), b.Basis) < slices.Index(QuorumBases(), m.QuorumBasis)
	hasResult := slices.ContainsFunc(m.Rounds, func(r *Round) bool {
		return r.State == Declared && (b.Basis != VotesCast || !r.Uncounted())
	})
	return firstError(
		b.checkCanApplyOnLoad(m),
		refuseIf(b.Basis == m.QuorumBasis, ErrNoChange),
		refuseIf(narrows && hasResult, ErrBasisInUse),
	)
}

func (b QuorumBasisSet) checkCanApplyOnLoad(*Meeting) error {
	return checkOneOf(b.Basis, QuorumBases()...)
}

func (b QuorumBasisSet) apply(m *Meeting, _ Event) { m.QuorumBasis = b.Basis }

// These errors concern a quorum that counts more than the members present.
var (
	ErrTooFewVotes = newUserError("too few votes cast for a quorum", lang.Text{
		"Chưa đủ điều kiện họp: cần %v phiếu, mới có %v. Hãy nhập đủ số phiếu, hoặc hủy lần biểu quyết này.",
		"No quorum: %v votes needed, %v cast. Enter every vote, or abandon this vote.",
	})
	ErrTooFewMembersVoted = newUserError("too few members voted for a quorum", lang.Text{
		"Chưa đủ điều kiện họp: cần %v đơn vị biểu quyết, mới có %v. Hãy nhập đủ số phiếu, hoặc hủy lần biểu quyết này.",
		"No quorum: %v members must vote, but only %v did. Enter every vote, or abandon this vote.",
	})
	ErrTooFewRepresented = newUserError("too few present or represented for a quorum", lang.Text{
		"Chưa đủ điều kiện tiến hành: cần %v, có mặt %v, tính thêm %v vắng mặt.",
		"No quorum: %v needed, %v present and %v represented.",
	})
	ErrBasisInUse = newUserError("a result rests on the basis of the quorum", lang.Text{
		"Đã có kết quả theo cách tính điều kiện họp hiện tại. Hãy hủy kết quả đó trước.",
		"A result depends on how the quorum is counted now. Void that result first.",
	})
)
