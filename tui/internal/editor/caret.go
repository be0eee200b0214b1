package editor

import (
	"strings"
	"unicode"
	"unicode/utf8"

	"thuky/meeting"
	"thuky/meeting/markup"
)

// A Caret is a place of the cursor that outlasts a restart. It counts from the end of a section, so it
// stays the same while the secretary types, and when a save gives her lines other keys. Its JSON is stored.
type Caret struct {
	Section    meeting.SectionID `json:"section"`
	LinesBelow int               `json:"below,omitempty"` // the saved lines that follow in the section
	BytesAfter int               `json:"after,omitempty"` // in the cursor's line, without any final spaces

	// IsOnNewLine is true if the cursor's line has no words that print. Marker is its bullet or number, if any.
	IsOnNewLine bool          `json:"newLine,omitempty"`
	Marker      markup.Marker `json:"marker,omitempty"`
	// FollowsSpace is true if the cursor follows a space at the end of its line, which the record does not keep.
	FollowsSpace bool `json:"space,omitempty"`
}

// isSavedLine reports whether r would be there again if the minutes were saved and loaded.
func (r row) isSavedLine() bool { return !r.private && strings.TrimSpace(r.textToSave()) != "" }

// Caret returns the place of the cursor. In a private note, that is a new line after the note.
func (b *Buffer) Caret() Caret {
	r := b.cursorRow()
	c := Caret{Section: r.section, IsOnNewLine: !r.isSavedLine()}

	_, end := b.rowRangeOfSection(b.cursor.row)
	for _, below := range b.rows[b.cursor.row+1 : end] {
		if below.isSavedLine() {
			c.LinesBelow++
		}
	}

	words := strings.TrimRight(r.text, " ")
	switch {
	case r.private:
	case c.IsOnNewLine:
		c.Marker = markup.Marker(words)
	default:
		c.BytesAfter, c.FollowsSpace = max(0, len(words)-b.cursor.col), b.cursor.col > len(words)
	}
	return c
}

// GoToCaret moves the cursor to c, or as near as the text allows. It adds any blank line, list marker or
// final space that c needs. These are not saved, and so do not count as an edit.
func (b *Buffer) GoToCaret(c Caret) {
	b.GoToSection(c.Section)
	at, found := b.savedLineFromEnd(c.Section, c.LinesBelow)
	if !found {
		return
	}

	b.placeCursor(b.endOfRow(at))
	if c.IsOnNewLine {
		b.goToNewLine(c.Marker)
		return
	}

	r := &b.rows[at]
	words := strings.TrimRight(r.text, " ")
	switch col := len(words) - c.BytesAfter; {
	case c.FollowsSpace && r.origin != generated:
		r.text = words + " "
		b.placeCursor(b.endOfRow(at))
	case col >= 0 && col < len(words) && utf8.RuneStart(words[col]):
		b.placeCursor(position{at, col})
	}
}

// savedLineFromEnd returns the index of the saved line of a section that has the given number of them
// below it, and reports whether there is one.
func (b *Buffer) savedLineFromEnd(section meeting.SectionID, below int) (index int, found bool) {
	start := b.firstRowOfSection(section)
	if start < 0 {
		return 0, false
	}

	_, end := b.rowRangeOfSection(start)
	for i := end - 1; i >= start; i-- {
		if !b.rows[i].isSavedLine() {
			continue
		}
		if below == 0 {
			return i, true
		}
		below--
	}
	return 0, false
}

// goToNewLine moves the cursor to a blank line below its own, and starts that with marker, if it is not empty.
func (b *Buffer) goToNewLine(marker markup.Marker) {
	next := b.cursor.row + 1
	for ; b.isInSection(next, b.cursorRow().section) && b.rows[next].private; next++ { // the notes came first
		b.placeCursor(b.endOfRow(next))
	}
	if b.isInSection(next, b.cursorRow().section) && b.rows[next].isBlankText() && !b.rows[next].private {
		b.placeCursor(position{row: next})
	}
	b.GoToBlankLine()

	if r := &b.rows[b.cursor.row]; marker != "" && r.isBlankText() {
		r.text, r.marker, r.offered = string(marker)+" ", marker, true
		b.placeCursor(b.endOfRow(b.cursor.row))
	}
}

// IsTypingFact reports whether the cursor's line is an action or a decision, or will be once it is finished.
func (b *Buffer) IsTypingFact() bool { return b.kindOfRow(b.cursor.row).IsFact() }

// WouldRunOn reports whether typed starts a new sentence that would run into the end of the cursor's line,
// as "Ben" would after "it was" or "Cy left."
func (b *Buffer) WouldRunOn(typed string) bool {
	line := b.cursorRow().text
	first, _ := utf8.DecodeRuneInString(typed)
	last, _ := utf8.DecodeLastRuneInString(line)
	endsWord := unicode.IsLower(last) || unicode.IsDigit(last) || strings.ContainsRune(".!?", last)
	return b.cursor.col == len(line) && endsWord && unicode.IsUpper(first)
}
