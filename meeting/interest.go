package meeting

import (
	"slices"
	"time"
)

// InterestDeclared records that a member has a conflict of interest in an
// agenda item and takes no part in it. During that item they are left out of
// both the number of members and the number present.
//
// A second event for the same member and item corrects the declaration. If its
// Over field is true, it ends the declaration instead, because the item has
// moved on to other business.
type InterestDeclared struct {
	Unit   ID     `json:"unit"`
	Item   ID     `json:"item"`
	Leaves bool   `json:"leaves,omitempty"` // the member leaves the room, rather than staying without a vote
	Nature string `json:"nature,omitempty"` // a description of the interest
	Over   bool   `json:"over,omitempty"`   // the member takes part again
}

// Interest is a member's declared conflict of interest, and the period for
// which it applies.
type Interest struct {
	InterestDeclared
	At    time.Time
	Until time.Time // zero if it applies until the item ends
}

var _ = registerEvent[InterestDeclared]()

// Kind returns the name and version of the event in the record.
func (InterestDeclared) Kind() string { return "interest-declared/1" }

func (b InterestDeclared) check(m *Meeting, at time.Time) error {
	if err := firstError(m.checkRunning(at), b.checkCanApplyOnLoad(m)); err != nil {
		return err
	}
	u, it := m.Unit(b.Unit), m.Item(b.Item)
	if existing := m.Interest(b.Item, b.Unit); existing != nil || b.Over {
		return refuseIf(existing == nil || existing.InterestDeclared == b, ErrNoChange)
	}
	for _, r := range m.votesInProgress() {
		err := firstError(
			refuseIf(r.counter().hasVoted(m, r, u), ErrHasVoted, u.Name),
			errorOf(m.requireEditableBallotCount(r.ID)),
		)
		if r.Item == b.Item && err != nil {
			return err
		}
	}
	isRepresented := slices.ContainsFunc(m.Holdings, func(h *TimedHolding) bool {
		return m.proxyOrPostalVoterID(h.Holding) == u.ID && m.ProxyOrPostalVoteState(h) == HoldingInForce
	})
	return firstError(refuseIf(u.Status != Present && !isRepresented, ErrUnitAway, u.Name),
		refuseIf(!m.Ahead(it), ErrItemDone))
}

// checkCanApplyOnLoad returns an error if a stored declaration of a conflict of
// interest cannot be applied. That includes a declaration made before the
// meeting begins, because its member or agenda item could still be removed
// then.
func (b InterestDeclared) checkCanApplyOnLoad(m *Meeting) error {
	return firstError(
		refuseIf(m.Phase() == Planned, ErrNotHeld),
		errorOf(m.requireMember(b.Unit)),
		errorOf(requireByID(m.Items, b.Item)),
		refuseIf(b.Over && m.Interest(b.Item, b.Unit) == nil, ErrNoChange),
	)
}

func (b InterestDeclared) apply(m *Meeting, e Event) {
	switch existing := m.Interest(b.Item, b.Unit); {
	case b.Over:
		existing.Until = e.Occurred
		m.updateVoters()
		return
	case existing != nil:
		existing.InterestDeclared = b
		return
	}
	m.Interests = append(m.Interests, &Interest{InterestDeclared: b, At: e.Occurred})
	for _, r := range m.votesInProgress() {
		if r.Item == b.Item && r.Follows && r.isVoterListFixed() {
			r.counter().removeFixedVoter(m, r, b.Unit)
		}
	}
	m.updateVoters()
}

// Ahead reports whether a vote can still be held under the agenda item. That is
// so if it is the current item or has not begun.
func (m *Meeting) Ahead(it *Item) bool {
	return it.ID == m.currentItemID() || it.State() == ItemPending
}

// Interest returns the conflict of interest that a member has declared in an
// agenda item, or nil if there is none or it has ended.
func (m *Meeting) Interest(item, unit ID) *Interest {
	return findFunc(m.Interests, func(i *Interest) bool { return i.Item == item && i.Unit == unit && i.Until.IsZero() })
}

// Interested returns the members who are excluded from the current business
// because they declared a conflict of interest. The exclusion ends with the
// agenda item, with one exception. A vote that opens before the next item
// begins still belongs to the finished item, and so still excludes them.
func (m *Meeting) Interested() []ID {
	idle := func() bool { return m.RunningItem() == nil && len(m.OpenRounds()) == 0 }
	if len(m.Interests) == 0 || idle() {
		return nil
	}
	return m.membersWithDeclaredInterest(m.currentItemID())
}

// membersWithInterestAt returns the members who, at the given time, had a
// declared conflict of interest in an agenda item.
func (m *Meeting) membersWithInterestAt(item ID, at time.Time) (units []ID) {
	for _, i := range m.Interests {
		active := !i.At.After(at) && (i.Until.IsZero() || i.Until.After(at))
		if i.Item == item && active {
			units = append(units, i.Unit)
		}
	}
	return units
}

// membersWithDeclaredInterest returns the current members whose declared
// conflict of interest in an agenda item has not ended.
func (m *Meeting) membersWithDeclaredInterest(item ID) (units []ID) {
	for _, i := range m.Interests {
		if i.Item == item && i.Until.IsZero() && m.Unit(i.Unit).Resigned == nil {
			units = append(units, i.Unit)
		}
	}
	return units
}
