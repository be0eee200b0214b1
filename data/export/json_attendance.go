package export

import (
	"time"

	"thuky/meeting"
)

// HeadCountData is the JSON form of a count of the people present, with the
// time from which it applies.
type HeadCountData struct {
	At time.Time `json:"at,omitzero"`
	meeting.HeadCount
}

// HoldingData is the JSON form of an absent member's votes that were given to a
// proxy or sent by post. It omits the voting instructions, which would reveal
// how the member voted.
type HoldingData struct {
	ID        meeting.ID           `json:"id"`
	Route     meeting.Route        `json:"route"`
	Principal meeting.Party        `json:"principal,omitzero"`
	People    meeting.People       `json:"people"`
	Votes     meeting.Votes        `json:"votes"`
	Part      meeting.Stake        `json:"part,omitempty"`
	Holder    meeting.Party        `json:"holder,omitzero"`
	Item      meeting.ID           `json:"item,omitempty"`
	Round     meeting.ID           `json:"round,omitempty"`
	State     meeting.HoldingState `json:"state"`
}

// addAttendanceAndProxies copies attendance details from m to d: how each person took
// part, the groups, the counts of people present, and the proxies and postal
// votes.
func (d *Data) addAttendanceAndProxies(m *meeting.Meeting) {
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
	for _, h := range m.Holdings {
		d.Holdings = append(d.Holdings, HoldingData{
			ID: h.ID, Route: h.Route, Principal: h.Principal, People: h.People, Votes: h.Votes, Holder: h.Holder,
			Part: h.Part, Item: h.Item, Round: h.Round, State: m.ProxyOrPostalVoteState(h),
		})
	}
	d.Groups = m.Groups
	for _, c := range m.HeadCounts {
		d.HeadCounts = append(d.HeadCounts, HeadCountData{c.At.UTC(), c.HeadCount})
	}
}

func toQuorumData(q meeting.Quorum) QuorumData {
	return QuorumData{
		Members: zeroIfUnknown(q.Unknown.Members, q.Members), Present: zeroIfUnknown(q.Unknown.Present, q.Present),
		Needed: q.Needed, Met: q.Met, Group: q.Group, Unknown: q.Unknown, Stated: q.Stated, Undecided: q.Undecided,
		Basis: q.Basis, Represented: q.Represented,
	}
}

// zeroIfUnknown returns 0 if unknown is true, and otherwise n.
func zeroIfUnknown(unknown bool, n int) int {
	if unknown {
		return 0
	}
	return n
}
