package meeting

import (
	"slices"
	"time"
)

// Who votes follows the attendance, in the order of the record, until it is certain:
//
//   - hands are counted, and the hall is asked, among those present at that moment; done again, among those present then;
//   - in a roll call who was there when it opened is asked, and who leaves before its call is absent; who comes later counts from
//     its answer on, name by name, and whoever has answered stays;
//   - papers are of those they were handed to: who is present when they are issued, and who comes later and gets one. Who is
//     marked as absent after that was never there.
//
// Who has an interest in the item, or has resigned, is not among the members either.

// follow brings the open rounds up to the attendance.
func (m *Meeting) follow() {
	for _, r := range m.Rounds {
		switch {
		case !r.Follows || r.State != Open:
		case r.certain() && r.Method.Secret():
			r.admit(m, r.handed(m))
		case r.certain():
			r.seeOff(m)
		default:
			r.ask(m)
		}
	}
}

// handed are the voters of a ballot who were there when they got their papers.
func (r *Round) handed(m *Meeting) map[ID]bool {
	votes := map[ID]bool{}
	for _, id := range r.Electorate {
		votes[id] = slices.Contains([]Status{Present, Left}, m.Unit(id).Status)
	}
	return votes
}

// certain reports whether who votes does not change any more with who comes and goes.
func (r *Round) certain() bool {
	if r.Method.Secret() {
		return r.Issued != nil
	}
	return r.Method != RollCallVote && r.Counted()
}

// ask makes those present the voters; in a roll call those of them that were there when it opened, and whoever has answered.
func (r *Round) ask(m *Meeting) {
	votes, joined := map[ID]bool{}, r.outside
	r.Interested, r.outside = m.interestedIn(r.Item), nil
	for _, u := range m.Units {
		if u.Resigned != nil || r.Method == RollCallVote && slices.Contains(joined, u.ID) {
			r.outside = append(r.outside, u.ID)
		}
		votes[u.ID] = u.Status == Present && r.member(u.ID)
	}
	if r.Method == RollCallVote {
		for _, late := range r.posting {
			delete(votes, late)
		}
	}
	for _, v := range r.Votes {
		votes[v.Unit] = true
	}
	r.admit(m, votes)
}

// admit makes units the voters. There are never more votes in writing than units that have been absent all the time.
func (r *Round) admit(m *Meeting, votes map[ID]bool) {
	r.Electorate, r.Members = nil, 0
	for _, u := range m.Units {
		if votes[u.ID] || r.member(u.ID) {
			r.Members++
		}
		if votes[u.ID] {
			r.Electorate = append(r.Electorate, u.ID)
		}
	}
	if r.Method == RollCallVote {
		r.electors = r.inRoom()
	}
	r.Present, r.Written = len(r.Electorate), min(r.posted, len(r.away()))
	r.seeOff(m)
}

// member reports whether a unit counts among the members in the round, whether or not it votes.
func (r *Round) member(id ID) bool {
	return !slices.Contains(r.Interested, id) && !slices.Contains(r.outside, id)
}

// away are the units that were absent when the round opened and do not vote in the room: who may have sent its vote in writing.
func (r *Round) away() []ID {
	votes := r.inRoom()
	return slices.DeleteFunc(slices.Clone(r.posting), func(id ID) bool { return votes[id] || !r.member(id) })
}

func (r *Round) inRoom() map[ID]bool {
	votes := map[ID]bool{}
	for _, id := range r.Electorate {
		votes[id] = true
	}
	return votes
}

// seeOff notes which of the voters have left.
func (r *Round) seeOff(m *Meeting) {
	r.Left = nil
	for _, id := range r.Electorate {
		if m.Unit(id).Status != Present {
			r.Left = append(r.Left, id)
		}
	}
}

// Asked is an open round as it would be counted now. It differs from the round where somebody has come or left since
// hands were counted, or the hall was asked.
func (m *Meeting) Asked(r *Round) *Round {
	if !r.Follows || r.Method.Secret() {
		return r
	}
	now := *r
	now.ask(m)
	return &now
}

// Unserved are the units that came after the papers of an open ballot were issued, and have none.
func (m *Meeting) Unserved(r *Round) []*Unit {
	if !r.Follows || r.State != Open || !r.Method.Secret() || r.Issued == nil {
		return nil
	}
	if m.Present() == r.Present-len(r.Left) { // as mostly: a list of thousands is not gone through at each key
		return nil
	}
	has := r.served()
	return slices.DeleteFunc(slices.Clone(m.Units), func(u *Unit) bool {
		return u.Status != Present || has[u.ID] || slices.Contains(r.Interested, u.ID)
	})
}

// served are the units that have a paper, be it that all who were away have sent theirs in.
func (r *Round) served() map[ID]bool {
	has := r.inRoom()
	if away := r.away(); len(away) == r.Written {
		for _, id := range away {
			has[id] = true
		}
	}
	return has
}

// PaperHanded gives a unit a ballot paper that came after they were issued. It votes from then on, and one more is issued.
type PaperHanded struct {
	Round ID `json:"round"`
	Unit  ID `json:"unit"`
}

var _ = register[PaperHanded]()

// Kind is the body's name in the record.
func (PaperHanded) Kind() string { return "paper-handed/1" }

func (b PaperHanded) check(m *Meeting, _ time.Time) error {
	r, err := m.findOpen(b.Round)
	if err != nil {
		return err
	}
	u, err := m.findUnit(b.Unit)
	if err != nil {
		return err
	}
	return first(
		refuseIf(!r.Method.Secret() || !r.Follows, ErrWrongMethod),
		refuseIf(r.Issued == nil, ErrIssuedFirst),
		refuseIf(u.Status != Present, ErrUnitAway, u.Name),
		refuseIf(slices.Contains(r.Interested, b.Unit), ErrInterested, u.Name),
		refuseIf(r.served()[b.Unit], ErrHasPaper, u.Name),
	)
}

func (b PaperHanded) fits(m *Meeting) error {
	r, err := m.findPile(b.Round)
	if err != nil {
		return err
	}
	return first(whyNot(m.findUnit(b.Unit)), refuseIf(r.Issued == nil, ErrIssuedFirst))
}

func (b PaperHanded) apply(m *Meeting, _ Event) {
	for _, r := range m.OnSheet(m.Round(b.Round)) {
		votes := r.inRoom()
		votes[b.Unit] = true
		r.admit(m, votes)
		r.Issued = new(*r.Issued + 1)
	}
}
