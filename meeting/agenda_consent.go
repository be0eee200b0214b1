package meeting

// SharesParentsVote reports whether the secretary has left a sub-item to the motion of an item
// above it. That lapses if the motion is removed, or if the sub-item gets business of its own.
func (m *Meeting) SharesParentsVote(it *Item) bool { return m.decidingParent(it) != nil }

// WasTakenWithParent reports whether a sub-item need not begin, because the vote that it shares
// with an item above it has been declared.
func (m *Meeting) WasTakenWithParent(it *Item) bool {
	parent := m.decidingParent(it)
	return parent != nil && it.State() == ItemPending && m.countDecidedMotions(parent) > 0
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
