package meeting

import "slices"

// SharesParentsVote reports whether the secretary has left a sub-item to the motion of an item
// above it. That lapses if the motion is removed, or if the sub-item gets business of its own.
func (m *Meeting) SharesParentsVote(it *Item) bool { return m.decidingParent(it) != nil }

// WasTakenWithParent reports whether a sub-item need not begin, because the motion that it shares
// with an item above it has been carried.
func (m *Meeting) WasTakenWithParent(it *Item) bool {
	parent := m.decidingParent(it)
	return parent != nil && it.State() == ItemPending && m.isConsentGiven(parent)
}

// isConsentGiven reports whether the motions that decide the sub-items of parent were carried.
func (m *Meeting) isConsentGiven(parent *Item) bool {
	for _, words := range m.consentMotions(parent) {
		carries := func(r *Round) bool { return r.Carried() && m.putsMotion(r, parent, words) }
		if !slices.ContainsFunc(m.Rounds, carries) {
			return false
		}
	}
	return true
}

// consentMotions returns the words of the motion that parent's own name gives, if that is planned.
// Otherwise it returns those of all its planned motions, because any may be the reworded one.
func (m *Meeting) consentMotions(parent *Item) (motions []string) {
	for _, row := range m.storedMotions(parent) {
		motions = append(motions, row.MotionWords())
	}
	for _, s := range parent.Submissions {
		motions = append(motions, s.Question)
	}

	if own := parent.AsMotion(); slices.Contains(motions, own) {
		return []string{own}
	}
	return motions
}

// decidesSubItems reports whether any sub-item shares the vote of parent.
func (m *Meeting) decidesSubItems(parent *Item) bool {
	return slices.ContainsFunc(m.Items, func(it *Item) bool { return m.decidingParent(it) == parent })
}

// decidingParent returns the item whose motion decides the sub-item it, or nil if there is none.
func (m *Meeting) decidingParent(it *Item) *Item {
	if !it.Slot.WithParent || len(it.Submissions)+len(m.BusinessUnder(it)) > 0 {
		return nil
	}

	parent := m.Parent(it)
	for parent != nil && len(parent.Submissions)+len(m.storedMotions(parent)) == 0 {
		parent = m.Parent(parent)
	}
	return parent
}
