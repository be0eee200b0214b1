package meeting

import "slices"

// A standard meeting type gives its elections and awards some seats. This file tracks whether the
// secretary has confirmed them. It marks [DefaultElections] for the item of the vote.

// HasSampleSeats reports whether only the meeting type gave t its seats, so that the secretary should
// confirm them before its vote. That is so for an award of the sample agenda, and after [Meeting.EventToProposeSeats].
func (m *Meeting) HasSampleSeats(t *Election) bool {
	if !m.keepsSeatsOfSample(t) || m.LastRound(t) != nil {
		return false
	}

	item := m.ItemForElection(t.ID)
	if marked := m.markedFooting(DefaultElections, item); item != "" && marked != TakenAsGiven {
		return marked == OnlyProposed
	}
	return item != "" && t.IsAward() && m.IsSample(t) && m.Footing(DefaultAgenda, item) == OnlyProposed
}

// keepsSeatsOfSample reports whether t came with a standard meeting type, and still has its seats. It returns
// false if they are [Meeting.ImpliedSeats], or have no limit.
func (m *Meeting) keepsSeatsOfSample(t *Election) bool {
	samples := m.initialSetup().Elections
	at := slices.IndexFunc(samples, func(n NewElection) bool { return n.ID == t.ID })
	if at < 0 || t.Rule.Quota == 0 || t.Rule.Quota != samples[at].Rule.Quota {
		return false
	}
	_, isImplied := m.ImpliedSeats(samples[at].Name)
	return !isImplied && m.IsSample(&Election{NewElection: samples[at]})
}

// EventToProposeSeats returns the event payload that leaves the seats of t to be confirmed, after an agenda
// has taken t without asking. ok is false if they are not those of a sample.
func (m *Meeting) EventToProposeSeats(t *Election) (_ DefaultsMarked, ok bool) {
	b := DefaultsMarked{Proposed: []Default{DefaultElections}, Of: m.ItemForElection(t.ID), With: true}
	return b, b.Of != "" && m.keepsSeatsOfSample(t)
}

// EventsToConfirmSeats returns the event payloads that settle the seats of t, for which
// [Meeting.HasSampleSeats] is true.
func (m *Meeting) EventsToConfirmSeats(t *Election, seats int) []Body {
	confirmed := DefaultsMarked{Confirmed: []Default{DefaultElections}, Of: m.ItemForElection(t.ID)}
	if seats == t.Rule.Quota {
		return []Body{confirmed}
	}
	confirmed.With = true
	return []Body{t.EventToSetSeats(seats), confirmed}
}

// EventToSetSeats returns the event payload that gives t the number of seats.
func (t *Election) EventToSetSeats(seats int) ElectionChanged {
	changed := ElectionChanged{t.NewElection}
	changed.Rule = t.Rule.WithSeats(seats)
	return changed
}
