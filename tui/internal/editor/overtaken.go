package editor

import (
	"slices"
	"strings"

	"thuky/meeting/markup"
	"thuky/tui/internal/parse/label"
)

// A paragraph is overtaken if an event adds a passage below it while the secretary is still typing it.
// The paragraph stays whole, and her next one goes below that passage.

// StayInSentence reports whether the cursor stays in its text, below which a passage has just been
// added. If so, the next paragraph will start below that passage. Only a result draws the cursor from
// a sentence that seems finished, because "approx." seems so too.
func (b *Buffer) StayInSentence(isResult bool) bool {
	if b.IsOnBlankLine() || (isResult && b.followsFinishedSentence()) {
		return false
	}
	b.overtaken = b.cursorRow().key
	return true
}

// followsFinishedSentence reports whether the cursor is at the end of a printed line, where a further
// word would start a new sentence. That is so after "Cy spoke.", but not after "Cy thanked Mr."
func (b *Buffer) followsFinishedSentence() bool {
	r := b.cursorRow()
	words := strings.TrimRight(r.text, " ")
	if r.private || b.cursor.col < len(words) {
		return false
	}

	continued := words + " A"
	sentenceStart, _ := label.Widen(continued, len(continued)-1, len(continued))
	return sentenceStart > len(words)
}

// leaveOvertakenText moves the cursor from the end of an overtaken paragraph to the end of its section,
// and reports whether it did. It neither passes the secretary's text nor leaves a list or table.
func (b *Buffer) leaveOvertakenText() bool {
	isAtEnd := b.cursor == b.endOfRow(b.cursor.row) && !b.HasSelection()
	if b.overtaken != b.cursorRow().key || !isAtEnd || continuesOnNextLine(b.cursorRow().text) {
		return false
	}

	_, end := b.rowRangeOfSection(b.cursor.row)
	below := b.rows[b.cursor.row+1 : end]
	isPrintedText := func(r row) bool { return r.origin == typed && !r.private && !r.isBlankText() }
	if len(below) == 0 || slices.ContainsFunc(below, isPrintedText) {
		return false
	}

	b.placeCursor(b.endOfRow(end - 1))
	b.GoToBlankLine()
	return true
}

// continuesOnNextLine reports whether line is part of a table or list, or opens a list. A label such as
// "Actions:" covers only the entries directly below it.
func continuesOnNextLine(line string) bool {
	return markup.IsTableRow(line) || markup.Scan(line).Kind == markup.ListItem || label.OpensList(line)
}
