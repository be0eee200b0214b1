package editor

import (
	"slices"
	"strings"

	"thuky/meeting"
	"thuky/meeting/paper"
	"thuky/meeting/paper/minutes"
	"thuky/tui/internal/parse/label"
	"thuky/tui/internal/parse/numbering"
)

// headingMark starts the line that is the heading of an agenda item.
const headingMark = "# "

// GuardHeadings sets the function that says why an item must keep its heading. An
// edit that would merge such an item into another is refused with that error.
func (b *Buffer) GuardHeadings(check func(item meeting.ID) error) { b.checkRemovable = check }

// hasWrittenHeading reports whether s is an agenda item whose heading is edited like
// typed text. The heading of any other section is generated.
func hasWrittenHeading(s paper.Section) bool {
	if s.Item == nil || !s.Item.Written {
		return false
	}
	return len(s.Entries) == 0 || (len(s.Entries[0].Lines) == 0 && !s.Entries[0].Omit)
}

// withoutWrittenHeading returns the entries of s, except for a written heading.
func withoutWrittenHeading(s paper.Section) []minutes.Entry {
	if hasWrittenHeading(s) && len(s.Entries) > 0 {
		return s.Entries[1:]
	}
	return s.Entries
}

// writtenName returns the heading of the item, with any number that was typed, or "" if it has none.
func writtenName(it *meeting.Item) string {
	if it.Untitled {
		return ""
	}
	return strings.TrimSpace(it.Label + " " + it.Name)
}

// writtenHeadingRows returns the row of the written heading of s, if it has one.
func writtenHeadingRows(s paper.Section) []row {
	if !hasWrittenHeading(s) || s.Item.Untitled {
		return nil
	}
	return []row{{entry: newEntryForHeading(s.ID, s.ID), text: headingMark + writtenName(s.Item)}}
}

// newEntryForHeading returns the entry for the written heading of the section own.
// It is in the section current, until [Buffer.regroupItems] splits that.
func newEntryForHeading(own, current meeting.SectionID) *entry {
	return &entry{key: meeting.HeadingKey(own), section: current, heads: own}
}

// isNewHeading reports whether e is a written heading that has no section yet.
func (e *entry) isNewHeading() bool { return e.heads != "" && e.heads != e.section }

// canBeHeading reports whether text can still be the line of a written heading. Its
// name may be missing while the secretary retypes it.
func canBeHeading(text string) bool {
	return strings.HasPrefix(text+" ", headingMark) && len(text) <= meeting.MaxText
}

// isWrittenItem reports whether the section is an item that exists only while its
// heading does.
func (b *Buffer) isWrittenItem(section meeting.SectionID) bool {
	at, known := b.readAt[section]
	return section.AgendaItemID() != "" && (!known || hasWrittenHeading(b.read[at]))
}

// isUntitled reports whether the row at index is in a written item with no heading.
func (b *Buffer) isUntitled(index int) bool {
	from, _ := b.rowRangeOfSection(index)
	return !b.rows[from].isHeading() && b.isWrittenItem(b.rows[from].section)
}

// regroupItems restores the rule that each written heading starts its own section, and
// that text belongs to the heading above it. Call it after an edit. It returns an
// error if the edit deleted a heading that must stay.
func (b *Buffer) regroupItems() error {
	for i := 1; i < len(b.rows); i++ {
		r := &b.rows[i]
		if r.heads != "" && !r.isNewHeading() { // the heading is in place
			continue
		}

		startsSection := b.rows[i-1].section != r.section
		if startsSection && (r.isNewHeading() || !r.isHeading()) && b.isWrittenItem(r.section) {
			if err := b.closeUpItemAt(i); err != nil {
				return err
			}
		}
		if b.rows[i].isNewHeading() {
			b.startItemAt(i)
		}
	}
	b.dissolvePreamble()
	return nil
}

// closeUpItemAt handles a written item that starts at index with something other than
// its heading. The rows above that heading, or all of them if it is gone, join the
// section above. The first item becomes untitled instead.
func (b *Buffer) closeUpItemAt(index int) error {
	section, above := b.rows[index].section, b.rows[index-1].section
	_, end := b.rowRangeOfSection(index)
	if at := slices.IndexFunc(b.rows[index:end], func(r row) bool { return r.heads == section }); at >= 0 {
		b.moveToSection(index, index+at, above)
		b.endSectionWithText(index + at)
		return nil
	}
	if above.AgendaItemID() == "" {
		return nil
	}
	if err := b.checkRemovable(section.AgendaItemID()); err == nil {
		b.moveToSection(index, end, above)
	} else if b.hadHeading(section) {
		return err
	}
	return nil
}

// hadHeading reports whether the section was loaded with a written heading.
func (b *Buffer) hadHeading(section meeting.SectionID) bool {
	return writtenHeadingRows(b.loadedSection(section)) != nil
}

// startItemAt starts the section of the new heading at index. In an item, it takes all
// the rows below it. From any other section, it takes only typed rows, and goes to the
// nearest place for an item.
func (b *Buffer) startItemAt(index int) {
	section, own := b.rows[index].section, b.rows[index].heads
	_, end := b.rowRangeOfSection(index)
	target := end
	if section.AgendaItemID() == "" {
		if at := slices.IndexFunc(b.rows[index:end], func(r row) bool { return r.origin != typed }); at >= 0 {
			end = index + at
		}
		if section != meeting.HeadSection {
			target = b.endOfItems()
		}
	}
	hadOthers := b.isInSection(index-1, section) || b.isInSection(end, section)
	b.moveToSection(index, end, own)
	if !hadOthers { // the section must not vanish
		b.insertBlankRow(index, section)
		index, end = index+1, end+1
		if target >= index {
			target++
		}
	}
	b.relocateRows(index, end, target)
	for _, s := range []meeting.SectionID{section, own} {
		_, end = b.rowRangeOfSection(b.firstRowOfSection(s))
		b.endSectionWithText(end)
	}
}

// endOfItems returns the index of the row after the last item, or after the head of
// the minutes if there is no item.
func (b *Buffer) endOfItems() int {
	for i, r := range slices.Backward(b.rows) {
		if r.section.AgendaItemID() != "" || r.section == meeting.HeadSection {
			return i + 1
		}
	}
	return 0
}

// relocateRows moves a range of rows in front of the row at index target. The cursor
// stays in its row.
func (b *Buffer) relocateRows(from, to, target int) {
	if target < from { // it is the same as moving the rows between down
		from, to, target = target, from, to
	}
	copy(b.rows[from:], slices.Concat(b.rows[to:target], b.rows[from:to]))
	for _, p := range []*position{&b.cursor, &b.anchor} {
		switch {
		case p.row >= from && p.row < to:
			p.row += target - to
		case p.row >= to && p.row < target:
			p.row -= to - from
		}
	}
}

// moveToSection assigns a range of rows to a section. The range must not split an
// entry.
func (b *Buffer) moveToSection(from, to int, section meeting.SectionID) {
	var old, moved *entry
	for i := from; i < to; i++ {
		if b.rows[i].entry != old {
			old, moved = b.rows[i].entry, new(*b.rows[i].entry)
			moved.section = section
		}
		b.rows[i].entry = moved
	}
}

// endSectionWithText inserts a blank line at index, where a section ends, unless that
// section ends with ordinary text.
func (b *Buffer) endSectionWithText(index int) {
	if last := b.rows[index-1]; !last.isText() {
		b.insertBlankRow(index, last.section)
	}
}

// insertBlankRow inserts a blank line of the section at index. The cursor stays in its
// row.
func (b *Buffer) insertBlankRow(index int, section meeting.SectionID) {
	b.rows = slices.Insert(b.rows, index, row{entry: b.newEntryForTypedText(section)})
	for _, p := range []*position{&b.cursor, &b.anchor} {
		if p.row >= index {
			p.row++
		}
	}
}

// dissolvePreamble moves the text above the first heading to the head of the minutes,
// which removes the untitled item. That item stays if it has any business.
func (b *Buffer) dissolvePreamble() {
	_, from := b.rowRangeOfSection(b.titleRow())
	if from == len(b.rows) || !b.isUntitled(from) {
		return
	}
	_, to := b.rowRangeOfSection(from)
	hasBusiness := slices.ContainsFunc(b.rows[from:to], func(r row) bool { return r.origin != typed || r.isFact() })
	if to == len(b.rows) || b.rows[to].heads == "" || hasBusiness {
		return
	}
	if b.checkRemovable(b.rows[from].section.AgendaItemID()) == nil {
		b.moveToSection(from, to, meeting.HeadSection)
	}
}

// headingEdits returns the changes that give the loaded agenda the Buffer's headings.
// Removals come last, so that a meeting always has an item.
func (b *Buffer) headingEdits() (edits []meeting.HeadingEdit) {
	if b.hasLoadedHeadings() {
		return nil
	}

	remains := make([]bool, len(b.read))
	var above meeting.ID
	for i, r := range b.rows {
		item := r.section.AgendaItemID()
		if item == "" || b.isInSection(i-1, r.section) {
			continue
		}

		var s paper.Section
		at, known := b.readAt[r.section]
		if known {
			s, remains[at] = b.read[at], true
		}
		if hasWrittenHeading(s) && r.text == headingMark+writtenName(s.Item) {
			above = item
			continue
		}

		edit := meeting.HeadingEdit{Item: item}
		if line := label.Read(r.text); r.heads != "" && line.Kind == label.Item {
			edit.Name = line.Words
		}
		switch isRetyping := r.heads != "" && edit.Name == ""; {
		case !known && (r.heads != "" || !r.isHeading()):
			edit.After = above
			edits = append(edits, withOwnNumber(edit, ""))
		case !hasWrittenHeading(s) || isRetyping:
		case edit.Name != writtenName(s.Item):
			edits = append(edits, withOwnNumber(edit, s.Item.Label))
		}
		above = item
	}

	for at, s := range b.read {
		if !remains[at] && hasWrittenHeading(s) {
			edits = append(edits, meeting.HeadingEdit{Item: s.Item.ID, Removed: true})
		}
	}
	return edits
}

// withOwnNumber moves the number that starts the name in edit, if any, to its label. The
// item has had oldLabel until now, which a form may have given any shape.
func withOwnNumber(edit meeting.HeadingEdit, oldLabel string) meeting.HeadingEdit {
	if name, kept := strings.CutPrefix(edit.Name, oldLabel+" "); kept {
		edit.Label, edit.Name = oldLabel, name
	} else {
		edit.Label, edit.Name = numbering.CutHeading(edit.Name)
	}
	edit.Relabels = edit.Label != oldLabel
	return edit
}

// withHeadings returns sections as they would be after the edits. New items have no
// entries.
func withHeadings(sections []paper.Section, edits []meeting.HeadingEdit) []paper.Section {
	sections = slices.Clone(sections)
	index := func(item meeting.ID) int {
		return slices.IndexFunc(sections, func(s paper.Section) bool { return s.Item != nil && s.Item.ID == item })
	}
	for _, e := range edits {
		it := &meeting.Item{ID: e.Item, Name: e.Name, Written: true, Untitled: e.Name == ""}
		it.Label = e.Label
		switch at := index(e.Item); {
		case at < 0 && !e.Removed:
			added := paper.Section{ID: meeting.ItemSection(e.Item), Item: it}
			head := slices.IndexFunc(sections, func(s paper.Section) bool { return s.ID != letterheadSection })
			sections = slices.Insert(sections, max(head, index(e.After))+1, added)
		case at < 0:
		case e.Removed:
			sections = slices.Delete(sections, at, at+1)
		default:
			sections[at].Item = it
		}
	}
	return sections
}

// entryForHeading returns the entry for the finished row r, which reads as line, if it
// is the heading of a new item. Otherwise it returns nil.
func (b *Buffer) entryForHeading(r row, line label.Line) *entry {
	if line.Kind != label.Item || line.Words == "" || !r.canHaveLabel() || !canBeHeading(r.text) {
		return nil
	}
	return newEntryForHeading(meeting.ItemSection(b.newID()), r.section)
}

// IsOnWrittenHeading reports whether the cursor's line is the written heading of an item.
func (b *Buffer) IsOnWrittenHeading() bool { return b.cursorRow().heads != "" }

// offerHeadingNumber continues the secretary's own numbers on a heading that she has just
// started. If she types a number after the offered one, hers replaces it. Call it after
// she types a space.
func (b *Buffer) offerHeadingNumber() {
	r := &b.rows[b.cursor.row]
	words, isHeading := strings.CutPrefix(r.text, headingMark)
	if !isHeading || !r.canHaveLabel() || b.cursor.col < len(r.text) {
		return
	}
	switch next, typed := b.nextHeadingNumber(), strings.Fields(words); {
	case next == "":
	case words == "":
		r.text += next + " "
	case len(typed) == 2 && typed[0] == next && numbering.IsHeadingNumber(typed[1]):
		r.text = headingMark + typed[1] + " "
	}
	b.placeCursor(b.endOfRow(b.cursor.row))
}

// nextHeadingNumber returns the number that follows those of the written headings above
// the cursor. It returns "" if the nearest has none.
func (b *Buffer) nextHeadingNumber() string {
	var numbers []string
	for _, r := range b.rows[:b.cursor.row] {
		if r.heads == "" {
			continue
		}
		number, _ := numbering.CutHeading(label.Read(r.text).Words)
		numbers = append(numbers, number)
		if number == "" {
			numbers = nil
		}
	}
	return numbering.NextHeading(b.language, numbers)
}

// selectOnlyHeadingWords takes the mark or the generated number of a heading out of a
// selection within that line, so that replacing the words keeps the item.
// It leaves the mark if replacement, the text about to be typed, brings its own.
func (b *Buffer) selectOnlyHeadingWords(replacement string) {
	from, to := b.selection()
	r := b.rows[from.row]
	if to == (position{row: from.row + 1}) && from.col < len(r.text) {
		to = b.endOfRow(from.row)
	}
	it, prefix := b.preparedItem(r)
	if r.heads != "" && !strings.HasPrefix(replacement, "#") {
		prefix = headingMark
	} else if it == nil || r.origin != generated {
		return
	}
	if from != to && from.row == to.row && to.col > len(prefix) {
		b.anchor, b.cursor = position{from.row, max(from.col, len(prefix))}, to
	}
}
