package meeting

import (
	"cmp"
	"slices"
)

// Replay uses the functions in this file to decide whether deleting a typed line
// removed an item or a member. Add only references that old records cannot have.

// hasBusinessUnder reports whether anything but a decision or an action was recorded
// under the agenda item.
func (m *Meeting) hasBusinessUnder(item ID) bool {
	changedMembership := func(u *Unit) bool {
		return (u.Joined != nil && u.Joined.Item == item) || (u.Resigned != nil && u.Resigned.Item == item)
	}
	tookNominations := func(t *Title) bool {
		return t.ClosedIn == item || slices.ContainsFunc(t.Course, func(c ListChange) bool { return c.Item == item })
	}
	return cmp.Or(
		slices.ContainsFunc(m.Units, changedMembership),
		slices.ContainsFunc(m.Titles, tookNominations),
		slices.ContainsFunc(m.Speeches, func(s *Speech) bool { return s.Item == item }),
		slices.ContainsFunc(m.Rounds, func(r *Round) bool { return r.refersToItem(item) }),
		slices.ContainsFunc(m.Interests, func(i *Interest) bool { return i.Item == item }),
		slices.ContainsFunc(m.QuorumChanges, func(c QuorumChange) bool { return c.Item == item }),
		slices.ContainsFunc(m.Handovers, func(h Handover) bool { return h.Item == item }),
		slices.ContainsFunc(m.Holdings, func(h *TimedHolding) bool { return h.refersToItem(item) }),
	)
}

// refersToItem reports whether the vote r, or a proxy in it, belongs to the agenda item.
func (r *Round) refersToItem(item ID) bool {
	return r.Item == item || slices.ContainsFunc(r.Holdings, func(h Holding) bool { return h.refersToItem(item) })
}

// refersToItem reports whether h is limited to the agenda item, or has instructions for it.
func (h Holding) refersToItem(item ID) bool {
	return h.Item == item || slices.ContainsFunc(h.Instructed, func(i Instruction) bool { return i.On == item })
}

// hasBusinessOf reports whether the record names the member outside the member list
// and the votes.
func (m *Meeting) hasBusinessOf(member ID) bool {
	nominates := func(c ListChange) bool {
		b, ok := c.Body.(Nominated)
		return ok && b.Unit == member
	}
	wasNominated := func(t *Title) bool {
		return slices.ContainsFunc(t.Course, nominates) ||
			slices.ContainsFunc(t.Nominees, func(n *Nominee) bool { return n.Unit == member })
	}
	isParty := func(h *TimedHolding) bool { return h.Principal.Unit == member || h.Holder.Unit == member }
	return cmp.Or(
		slices.ContainsFunc(m.Titles, wasNominated),
		slices.ContainsFunc(m.Holdings, isParty),
		slices.ContainsFunc(m.Speeches, func(s *Speech) bool { return s.Unit == member }),
		slices.ContainsFunc(m.Register, func(r *Registration) bool { return r.Unit == member }),
		slices.ContainsFunc(m.Interests, func(i *Interest) bool { return i.Unit == member }),
	)
}
