package meeting

// IsItemEmpty reports whether the agenda item has no typed text and no business of any type.
// Its sub-items do not count.
func (m *Meeting) IsItemEmpty(it *Item) bool {
	return !m.HasTypedText(it) && !m.hasAnythingRecorded(it)
}
