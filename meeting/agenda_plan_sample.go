package meeting

import (
	"slices"

	"thuky/meeting/lang"
)

// This file tracks whether the secretary has confirmed the seats of an election or award. For those that a
// standard meeting type gave, it marks [DefaultElections] for the item of the vote. For those that a revised
// heading contradicts, it marks [DefaultSeats].

// HasSeatsInDoubt reports whether a revised heading contradicts the seats of e, and the secretary has not confirmed
// or changed them since. Until she does, e has no vote and no ballot paper.
func (e *Election) HasSeatsInDoubt() bool { return e.hasSeatsInDoubt }

// EventToDoubtSeats returns the event payload after which [Election.HasSeatsInDoubt] is true.
func (e *Election) EventToDoubtSeats() DefaultsMarked {
	return DefaultsMarked{Proposed: []Default{DefaultSeats}, Of: e.ID}
}

// EventToKeepSeats returns the event payload after which [Election.HasSeatsInDoubt] is false.
func (e *Election) EventToKeepSeats() DefaultsMarked {
	return DefaultsMarked{Confirmed: []Default{DefaultSeats}, Of: e.ID}
}

var errSeatsInDoubt = newUserError("the seats are to be confirmed", lang.Text{
	"Tên mục đã sửa ghi chỉ tiêu khác cho %v. Hãy xác nhận chỉ tiêu trước.",
	"The revised heading has other seats for %v. Confirm their number first.",
})

func (e *Election) checkSeatsNotInDoubt() error {
	return refuseIf(e.hasSeatsInDoubt, errSeatsInDoubt, e.Name)
}

// HasSampleSeats reports whether only the meeting type gave e its seats, so that the secretary should
// confirm them before its vote. That is so for an award of the sample agenda, and after [Meeting.EventToProposeSeats].
func (m *Meeting) HasSampleSeats(e *Election) bool {
	if !m.keepsSeatsOfSample(e) || m.LastRound(e) != nil {
		return false
	}

	item := m.ItemForElection(e.ID)
	if marked := m.markedFooting(DefaultElections, item); item != "" && marked != TakenAsGiven {
		return marked == OnlyProposed
	}
	return item != "" && e.IsAward() && m.IsSample(e) && m.Footing(DefaultAgenda, item) == OnlyProposed
}

// keepsSeatsOfSample reports whether e came with a standard meeting type, and still has its seats. It returns
// false if they are [Meeting.ImpliedSeats], or have no limit.
func (m *Meeting) keepsSeatsOfSample(e *Election) bool {
	samples := m.initialSetup().Elections
	at := slices.IndexFunc(samples, func(n NewElection) bool { return n.ID == e.ID })
	if at < 0 || e.Rule.Quota == 0 || e.Rule.Quota != samples[at].Rule.Quota {
		return false
	}
	_, isImplied := m.ImpliedSeats(samples[at].Name)
	return !isImplied && m.IsSample(&Election{NewElection: samples[at]})
}

// EventToProposeSeats returns the event payload that leaves the seats of e to be confirmed, after an agenda
// has taken e without asking. ok is false if they are not those of a sample.
func (m *Meeting) EventToProposeSeats(e *Election) (_ DefaultsMarked, ok bool) {
	b := DefaultsMarked{Proposed: []Default{DefaultElections}, Of: m.ItemForElection(e.ID), With: true}
	return b, b.Of != "" && m.keepsSeatsOfSample(e)
}

// EventsToConfirmSeats returns the event payloads that settle the seats of e, for which
// [Meeting.HasSampleSeats] or [Election.HasSeatsInDoubt] is true.
func (m *Meeting) EventsToConfirmSeats(e *Election, seats int) (bodies []Body) {
	if seats != e.Rule.Quota {
		bodies = append(bodies, e.EventToSetSeats(seats))
	} else if e.hasSeatsInDoubt {
		bodies = append(bodies, e.EventToKeepSeats())
	}
	if m.HasSampleSeats(e) {
		item := m.ItemForElection(e.ID)
		bodies = append(bodies, DefaultsMarked{Confirmed: []Default{DefaultElections}, Of: item, With: bodies != nil})
	}
	return bodies
}

// EventToSetSeats returns the event payload that gives e the number of seats.
func (e *Election) EventToSetSeats(seats int) ElectionChanged {
	changed := ElectionChanged{e.NewElection}
	changed.Rule = e.Rule.WithSeats(seats)
	return changed
}
