package meeting

import (
	"slices"

	"thuky/meeting/lang"
)

// This file tracks whether the secretary has confirmed the seats of an election or award. For those that a
// standard meeting type gave, it marks [DefaultElections] for the item of the vote. For those that a revised
// heading contradicts, it marks [DefaultSeats].

// HasSeatsInDoubt reports whether a revised heading contradicts the seats of t, and the secretary has not confirmed
// or changed them since. Until she does, t has no vote and no ballot paper.
func (t *Election) HasSeatsInDoubt() bool { return t.hasSeatsInDoubt }

// EventToDoubtSeats returns the event payload after which [Election.HasSeatsInDoubt] is true.
func (t *Election) EventToDoubtSeats() DefaultsMarked {
	return DefaultsMarked{Proposed: []Default{DefaultSeats}, Of: t.ID}
}

// EventToKeepSeats returns the event payload after which [Election.HasSeatsInDoubt] is false.
func (t *Election) EventToKeepSeats() DefaultsMarked {
	return DefaultsMarked{Confirmed: []Default{DefaultSeats}, Of: t.ID}
}

var errSeatsInDoubt = newUserError("the seats are to be confirmed", lang.Text{
	"Tên mục đã sửa ghi chỉ tiêu khác cho %v. Hãy xác nhận chỉ tiêu trước.",
	"The revised heading has other seats for %v. Confirm their number first.",
})

func (t *Election) checkSeatsNotInDoubt() error {
	return refuseIf(t.hasSeatsInDoubt, errSeatsInDoubt, t.Name)
}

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
// [Meeting.HasSampleSeats] or [Election.HasSeatsInDoubt] is true.
func (m *Meeting) EventsToConfirmSeats(t *Election, seats int) (bodies []Body) {
	if seats != t.Rule.Quota {
		bodies = append(bodies, t.EventToSetSeats(seats))
	} else if t.hasSeatsInDoubt {
		bodies = append(bodies, t.EventToKeepSeats())
	}
	if m.HasSampleSeats(t) {
		item := m.ItemForElection(t.ID)
		bodies = append(bodies, DefaultsMarked{Confirmed: []Default{DefaultElections}, Of: item, With: bodies != nil})
	}
	return bodies
}

// EventToSetSeats returns the event payload that gives t the number of seats.
func (t *Election) EventToSetSeats(seats int) ElectionChanged {
	changed := ElectionChanged{t.NewElection}
	changed.Rule = t.Rule.WithSeats(seats)
	return changed
}
