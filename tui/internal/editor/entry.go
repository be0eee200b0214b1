package editor

import (
	"slices"
	"strings"

	"thuky/meeting"
	"thuky/meeting/paper"
)

// A CursorEntry describes the entry (passage) of the minutes that the cursor is
// in.
type CursorEntry struct {
	Key     meeting.EntryKey
	Section meeting.SectionID
	// Recorded is the entry as the record has it. It is nil for typed text.
	Recorded *paper.Entry
	Reworded bool // the secretary's words replace the generated ones
	Omitted  bool
}

// CursorEntry describes the entry (a passage of the minutes) that has the
// cursor: its key, its section, and whether it is generated, reworded or
// omitted.
func (b *Buffer) CursorEntry() CursorEntry {
	e := b.cursorRow().entry
	described := CursorEntry{Key: e.key, Section: e.section, Reworded: e.origin == reworded, Omitted: e.omit}
	if e.origin != typed {
		described.Recorded = e.read
	}
	return described
}

// IsReadOnly reports whether the entry was generated from the meeting record
// and has not been reworded. Such text cannot be edited directly.
func (e CursorEntry) IsReadOnly() bool { return e.Recorded != nil && !e.Reworded }

// EntryLines returns the lines of the entry that has the cursor.
func (b *Buffer) EntryLines() []string {
	from, to := b.entryRange(b.cursor.row)
	return rowTexts(b.rows[from:to])
}

// SetEntryLines replaces the text of the minutes entry under the cursor, unless
// that entry is read-only. There must be at least one new line.
func (b *Buffer) SetEntryLines(lines []string) {
	if e := b.cursorRow().entry; e.origin != generated {
		b.replaceCursorEntryRows(rowsFromLines(e, lines))
	}
}

// currentParagraphRow returns the index of the cursor's row, or of the row above if the
// cursor is on the blank line or empty list item that Enter has just added.
func (b *Buffer) currentParagraphRow() int {
	at, r := b.cursor.row, b.cursorRow()
	isNew := r.origin == typed && strings.TrimSpace(r.text) == string(r.marker)
	if isNew && at > 0 && b.rows[at-1].canJoinWith(b.rows[at]) {
		return at - 1
	}
	return at
}

// TypedParagraph returns the paragraph that has the cursor, or the one above if
// the cursor's is blank. It returns "" unless the secretary typed that paragraph.
func (b *Buffer) TypedParagraph() string {
	if r := b.rows[b.currentParagraphRow()]; r.origin == typed {
		return strings.TrimSpace(r.text)
	}
	return ""
}

// DeleteTypedParagraph deletes the paragraph that has the cursor, or the one
// above if the cursor's is blank. It does nothing unless the secretary typed
// that paragraph.
func (b *Buffer) DeleteTypedParagraph() {
	if at := b.currentParagraphRow(); b.rows[at].origin == typed {
		b.replaceRows(at, b.cursor.row+1, []row{{entry: b.rows[at].entry}})
	}
}

// replaceCursorEntryRows replaces the rows of the entry that has the cursor.
func (b *Buffer) replaceCursorEntryRows(rows []row) {
	from, to := b.entryRange(b.cursor.row)
	b.replaceRows(from, to, rows)
}

// canReword reports whether the secretary may start rewriting the minutes entry
// e in her own words. She may if the program generated it, unless it reports a
// vote that is still open.
func (e *entry) canReword() bool { return e.origin == generated && !e.read.Locked }

// editableCopyOfGeneratedText returns an editable copy of the text that the program generated
// for the minutes entry e, with one row for each line.
func editableCopyOfGeneratedText(e *entry) []row {
	own := *e
	own.origin = reworded
	return rowsFromLines(&own, e.read.GeneratedLines)
}

// MakeCursorEntryEditable lets the user edit the entry under the cursor, if it is read-only text
// that the program generated. It does nothing on any other entry, or on the
// entry of a vote that is still open.
func (b *Buffer) MakeCursorEntryEditable() {
	if e := b.cursorRow().entry; e.canReword() {
		b.replaceCursorEntryRows(editableCopyOfGeneratedText(e))
	}
}

// SetOmitted sets whether the entry under the cursor is left out of the printed
// minutes. It applies to entries that come from the meeting record.
func (b *Buffer) SetOmitted(omit bool) {
	e := *b.cursorRow().entry
	e.omit = omit
	b.replaceCursorEntryRows(rowsFromLines(&e, b.EntryLines()))
}

// RestoreGeneratedText discards the secretary's rewording of the entry under the cursor,
// and restores the text that is generated from the meeting record.
func (b *Buffer) RestoreGeneratedText() {
	e := b.cursorRow().entry
	rows := entryRows(e.section, paper.EntryState{Key: e.key}, e.read)
	if len(rows) == 0 { // the record no longer has the entry
		rows = []row{{entry: e}}
	}
	b.replaceCursorEntryRows(rows)
}

// InsertLines inserts the given lines below the cursor's line, each as a
// paragraph. There must be at least one line.
func (b *Buffer) InsertLines(lines []string) {
	b.editWithUndo(separate, func() {
		b.placeCursor(b.cursor)
		if b.cursorRow().origin != typed {
			b.openLineBelowEntry()
		}
		from, to := b.cursor.row+1, b.cursor.row+1
		if b.cursorRow().isBlankText() {
			from--
		}
		b.rows = slices.Replace(b.rows, from, to, rowsFromLines(b.cursorRow().entry, lines)...)
		b.placeCursor(b.endOfRow(from + len(lines) - 1))
	})
}

// AddAnnex adds an annex to the minutes, after any others. There must be at
// least one line, and the first is the title.
func (b *Buffer) AddAnnex(lines []string) {
	start, end := b.sectionRange(b.firstRowOfSection(meeting.AnnexSection))
	from := end
	if end-start == 1 && b.rows[start].isBlankText() {
		from = start
	}
	b.replaceRows(from, end, rowsFromLines(b.newTypedEntry(meeting.AnnexSection), lines))
	b.placeCursor(b.endOfRow(from))
	b.top = screenLine{row: from}
}
