package meeting

import (
	"slices"

	"thuky/meeting/lang"
	"thuky/meeting/tally"
)

// QuorumVotes holds the totals of a [Quorum] as numbers of votes instead of
// people. The two differ if members have several votes each, such as one per
// share.
type QuorumVotes struct {
	All         Votes // the votes of all members, including any known total that the list lacks
	Present     Votes // the votes of the members present
	Represented Votes // the votes of absent members that count on the quorum's basis
	Needed      Votes // 0 unless the quorum counts votes

	decimals int        // the scale of these numbers; see Weighting.Decimals
	rule     QuorumRule // the rule that applied
}

// CountedTowardsQuorum returns the number of votes that count towards the
// quorum: v.Present plus v.Represented.
func (v QuorumVotes) CountedTowardsQuorum() Votes { return v.Present + v.Represented }

// Shares returns the percentages of the members and of the votes that count towards
// the quorum, in a meeting with weighted votes. The one that decides the quorum is
// never rounded onto or across its threshold.
func (q Quorum) Shares() (members, votes tally.Share) {
	forMembers, forVotes := q.Votes.rule.tallyRule(), tally.Rule{}
	if q.InVotes {
		forMembers, forVotes = forVotes, forMembers
	}
	return tally.ShareOf(Votes(q.Present)+Votes(q.Represented), Votes(q.Members), forMembers),
		tally.ShareOf(q.Votes.CountedTowardsQuorum(), q.Votes.All, forVotes)
}

// applyVoteWeightsToQuorum returns q with two totals filled in: the votes of
// all members, and the votes of those present. It is for meetings in which
// members have unequal votes, as with shares.
//
// If the quorum is measured in votes, it also decides whether q is met. Enough
// votes must be present, and so must the rule's minimum number of members.
func (m *Meeting) applyVoteWeightsToQuorum(
	q Quorum, rule QuorumRule, attendanceOf attendanceFunc, conflictedMembers []ID,
) Quorum {
	q.Votes.decimals, q.Votes.rule = m.Weighting.Decimals, rule
	if q.Group == "" {
		q.Votes.All = m.votesOfUnlistedMembers()
	}
	for _, u := range m.Units {
		isMember, isPresent := attendanceOf(u)
		inGroup := q.Group == "" || m.isInGroup(u, q.Group)
		if !isMember || !inGroup || slices.Contains(conflictedMembers, u.ID) {
			continue
		}
		votes := m.VotesOf(u)
		q.Votes.All += votes
		if isPresent {
			q.Votes.Present += votes
		}
	}
	if !m.Weighting.QuorumInVotes || q.Stated || rule.IsNone() {
		return q
	}
	q.InVotes, q.Undecided, q.Needed, q.Votes.Needed = true, false, rule.Least, rule.votesNeeded(q.Votes.All)
	q.Met = q.MetBy(q.Present)
	return q
}

// votesNeeded returns how many votes make a quorum under r, given the votes of
// all members. The result is at least 1.
func (r QuorumRule) votesNeeded(all Votes) Votes {
	// Dividing first avoids overflow, because the share has at most nine digits.
	num, den := Votes(r.Share.Num), Votes(max(1, r.Share.Den))
	rest := all % den * num
	needed := all/den*num + rest/den
	if r.Over || rest%den > 0 {
		needed++
	}
	return max(1, needed)
}

// tooFewVotesError returns the error that says that too few votes are present
// for a quorum.
func (v QuorumVotes) tooFewVotesError() error {
	w := Weighting{Decimals: v.decimals}
	return refuse(ErrTooFewVotesPresent, w.formatVotesInAllLanguages(v.Needed),
		w.formatVotesInAllLanguages(v.CountedTowardsQuorum()))
}

// ErrTooFewVotesPresent is returned if a quorum that counts votes is not met.
var ErrTooFewVotesPresent = newUserError("too few votes present for a quorum", lang.Text{
	"Chưa đủ điều kiện tiến hành: cần %v phiếu, mới có %v phiếu dự họp.", "No quorum: %v votes needed, %v present.",
})
