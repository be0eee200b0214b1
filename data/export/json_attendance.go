package export

import (
	"time"

	"thuky/meeting"
)

// HeadCountData describes a head count and the time from which it applies.
type HeadCountData struct {
	At time.Time `json:"at,omitzero"`
	meeting.HeadCount
}

// addParticipation adds the ways of taking part, the groups and the head counts
// of m to d.
func (d *Data) addParticipation(m *meeting.Meeting) {
	add := func(id meeting.ID) {
		if p := m.Participation(id); p != (meeting.Participation{}) {
			d.Participation = append(d.Participation, meeting.PersonParticipation{ID: id, Participation: p})
		}
	}
	for _, u := range m.Units {
		add(u.ID)
	}
	for _, g := range m.Guests {
		add(g.ID)
	}
	d.Groups = m.Groups
	for _, c := range m.HeadCounts {
		d.HeadCounts = append(d.HeadCounts, HeadCountData{c.At.UTC(), c.HeadCount})
	}
}

func toQuorumData(q meeting.Quorum) QuorumData {
	return QuorumData{
		Members: zeroIf(q.Unknown.Members, q.Members), Present: zeroIf(q.Unknown.Present, q.Present),
		Needed: q.Needed, Met: q.Met, Group: q.Group, Unknown: q.Unknown, Stated: q.Stated, Undecided: q.Undecided,
	}
}

// zeroIf returns n, or 0 if n is unknown.
func zeroIf(unknown bool, n int) int {
	if unknown {
		return 0
	}
	return n
}
