package export

import "thuky/meeting"

// QuorumVotesData holds the numbers of votes that exist, are present, are
// represented and are needed for a quorum. They are integers scaled by
// [meeting.Weighting.Decimals]: with 2 decimals, 6835 means 68.35 votes.
type QuorumVotesData struct {
	All         meeting.Votes `json:"all"`
	Present     meeting.Votes `json:"present"`
	Represented meeting.Votes `json:"represented"`
	Needed      meeting.Votes `json:"needed"` // 0 unless the quorum counts votes
}

// addMemberVoteWeights adds to d the rule by which the members of m have unequal
// numbers of votes, and each member's shares, votes and voting card. It adds
// nothing if each member has one vote.
func (d *Data) addMemberVoteWeights(m *meeting.Meeting) {
	if !m.IsWeighted() {
		return
	}
	v := m.Quorum().Votes
	d.Weighting, d.Quorum.Votes = m.Weighting, QuorumVotesData{v.All, v.Present, v.Represented, v.Needed}
	for i, u := range m.Units {
		d.Units[i].Stake, d.Units[i].Votes, d.Units[i].Card = u.Stake, m.VotesOf(u), u.Card
	}
}
