package vote

import (
	"slices"

	"thuky/meeting"
)

// rollCallNumbers holds the number of each member in a roll call. A departure or an arrival changes no
// other number, because the secretary may type "7-" without looking at the screen. The numbers follow from the
// record and the calling order alone, so a restart changes none either.
type rollCallNumbers struct {
	of  map[meeting.ID]int
	seq uint64 // the last event that has been read
}

// numberMembers numbers the members who could answer when the roll call r began, and then each
// later arrival.
func (ro *rollCallCursor) numberMembers(m *meeting.Meeting, r *meeting.Round) {
	if ro.numbers.of == nil {
		ro.numbers.of = map[meeting.ID]int{}
	}

	for _, then := range statesOfRollCall(m, r.ID, ro.numbers.seq) {
		for _, u := range ro.members(then, then.Round(r.ID)) {
			if ro.numbers.of[u.ID] == 0 {
				ro.numbers.of[u.ID] = len(ro.numbers.of) + 1
			}
		}
	}
	ro.numbers.seq = m.Head().Seq
}

// statesOfRollCall returns each state of m since the event after in which the given roll call may have had
// other voters, oldest first. The last is m itself.
func statesOfRollCall(m *meeting.Meeting, round meeting.ID, after uint64) []*meeting.Meeting {
	states := []*meeting.Meeting{m}
	for _, s := range slices.Backward(m.Trail()[min(after, m.Head().Seq):]) {
		switch s.Body.(type) {
		case meeting.AnswerGiven, meeting.MinutesEdited:
			continue
		}
		if s.Event.Seq == after+1 && after > 0 { // the state before it has been read
			break
		}

		before := m.AsOf(s.Event.Seq - 1)
		if r := before.Round(round); r == nil || r.Method != meeting.RollCallVote || r.State != meeting.Open {
			break
		}
		states = append(states, before)
	}

	slices.Reverse(states)
	return states
}
