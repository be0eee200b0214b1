package editor

import (
	"strings"

	"thuky/meeting"
	"thuky/meeting/markup"
	"thuky/meeting/name"
)

// The heading of an item that was planned or added in a form is generated, with its
// number. Typing in its name opens it like a rewording, and the caller then records the
// new name with [Buffer.RenamedItem] and [Buffer.CloseRenamedHeadings].

// preparedItem returns the item whose generated heading is r, and the number that r had
// in front of the name. The item is nil for any other row.
func (b *Buffer) preparedItem(r row) (_ *meeting.Item, number string) {
	if r.read == nil || !r.isHeading() || r.omit || len(r.read.GeneratedLines) != 1 {
		return nil, ""
	}
	it := b.loadedItem(r.section)
	if it == nil || it.Untitled {
		return nil, ""
	}
	number = b.itemNumber(r.section)
	printed := withoutEmphasis(r.read.GeneratedLines[0])
	if strings.HasPrefix(printed, number) {
		return it, number
	}
	// The minutes print another number than the agenda, or none.
	if number, _, found := strings.CutLast(printed, it.Name); found {
		return it, number
	}
	return nil, ""
}

// openPreparedHeading makes the cursor's row editable, if it is the generated heading
// of an item and the cursor is in its name. That alone changes nothing in the minutes.
func (b *Buffer) openPreparedHeading() {
	from, to := b.selection()
	r := b.cursorRow()
	if r.origin != generated || from.row != to.row || to.col == 0 {
		return
	}
	if it, number := b.preparedItem(r); it != nil && from.col >= len(number) {
		e := *r.entry
		e.origin, e.renames = reworded, true
		b.rows[to.row].entry = &e
	}
}

// typedItemName returns the item whose heading was opened for renaming at index, and the
// name that it now has there. The item is nil unless the heading is still one line, with
// its number and a name. Anything else is an ordinary rewording.
func (b *Buffer) typedItemName(index int) (_ *meeting.Item, typed string) {
	r := b.rows[index]
	if !r.renames || r.origin != reworded {
		return nil, ""
	}
	it, number := b.preparedItem(r)
	from, to := b.rowRangeOfEntry(index)
	typed, hasNumber := strings.CutPrefix(r.text, number)
	typed = name.Normalize(markup.Text(markup.ParseInline(typed)))
	switch {
	case it == nil || to-from > 1 || !hasNumber || typed == "":
		return nil, ""
	case r.text == withoutEmphasis(r.read.GeneratedLines[0]):
		return it, it.Name
	}
	return it, typed
}

// RenamedItem returns the event payload that gives an item of m the name that the
// secretary has typed in its heading. ok is false if m has all such names.
func (b *Buffer) RenamedItem(m *meeting.Meeting) (_ meeting.ItemChanged, ok bool) {
	for i := range b.rows {
		if loaded, typed := b.typedItemName(i); loaded != nil && typed != loaded.Name {
			if it := m.Item(loaded.ID); it != nil && it.Name != typed {
				change := meeting.ItemChanged{NewItem: it.NewItem}
				change.Name = typed
				return change, true
			}
		}
	}
	return meeting.ItemChanged{}, false
}

// CloseRenamedHeadings makes the headings whose new names m has recorded read-only again,
// so that saving does not store them as rewordings too.
func (b *Buffer) CloseRenamedHeadings(m *meeting.Meeting) {
	for i := range b.rows {
		loaded, typed := b.typedItemName(i)
		if loaded == nil || m.Item(loaded.ID) == nil || (typed != loaded.Name && typed != m.Item(loaded.ID).Name) {
			continue
		}
		e := *b.rows[i].entry
		e.origin, e.renames = generated, false
		b.rows[i].entry = &e
	}
}
