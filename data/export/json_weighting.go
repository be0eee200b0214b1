package export

import "thuky/meeting"

// QuorumVotesData holds the figures of the quorum as numbers of votes, on the scale
// that the weighting's decimals give.
type QuorumVotesData struct {
	All         meeting.Votes `json:"all"`
	Present     meeting.Votes `json:"present"`
	Represented meeting.Votes `json:"represented"`
	Needed      meeting.Votes `json:"needed"` // 0 unless the quorum counts votes
}

// addWeighting adds the weighting of m and each member's votes and card to d. It
// adds nothing if each member has one vote.
func (d *Data) addWeighting(m *meeting.Meeting) {
	if !m.IsWeighted() {
		return
	}
	v := m.Quorum().Votes
	d.Weighting, d.Quorum.Votes = m.Weighting, QuorumVotesData{v.All, v.Present, v.Represented, v.Needed}
	for i, u := range m.Units {
		d.Units[i].Stake, d.Units[i].Votes, d.Units[i].Card = u.Stake, m.VotesOf(u), u.Card
	}
}
