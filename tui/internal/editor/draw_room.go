package editor

import (
	"slices"

	"thuky/tui/internal/parse/label"
	"thuky/tui/internal/text"
	"thuky/tui/internal/widget"
)

// DrawForRoom returns at most f.H lines around the cursor, for an audience that may
// read what the secretary writes. One of them contains [widget.CursorMark].
//
// The lines come only from the cursor's section. They lack the words of generated passages
// and of the entries for which isConfidential is true. A private note looks like those
// while it has the cursor, and otherwise takes no line.
func (b *Buffer) DrawForRoom(f widget.Frame, isConfidential func(EntryInfo) bool) []string {
	v := roomView{view{b.newLayout(min(f.W, b.width)), f}, isConfidential}
	section, cursorRow := b.cursorRow().section, b.cursor.row
	lines, at := v.drawRow(cursorRow)
	for i := cursorRow - 1; at < f.H && b.isInSection(i, section); i-- {
		above, _ := v.drawRow(i)
		lines, at = slices.Concat(above, lines), at+len(above)
	}
	for i := cursorRow + 1; len(lines) < at+f.H && b.isInSection(i, section); i++ {
		below, _ := v.drawRow(i)
		lines = append(lines, below...)
	}
	end := min(len(lines), max(at+2, f.H)) // one line stays visible below the cursor
	return lines[max(0, end-f.H):end]
}

// A roomView draws the rows of a Buffer that the audience may read.
type roomView struct {
	view
	isConfidential func(EntryInfo) bool
}

// drawRow returns the lines of the row at index. If the row has the cursor, it also
// returns the index of the cursor's line. A hidden entry takes one line in all.
func (v roomView) drawRow(index int) (lines []string, cursorLine int) {
	r, hasCursor := v.rows[index], index == v.cursor.row
	isPrivate := r.private || label.IsPrivate(r.text)
	if isPrivate && !hasCursor {
		return nil, 0
	}
	isHers := r.origin != generated && (!r.omit || hasCursor)
	if (isHers || r.isHeading()) && !isPrivate && !v.isConfidential(r.describe()) {
		for i := range v.wrappedLinesOfRow(index) {
			lines = append(lines, v.drawLine(screenLine{index, i}, hasCursor))
		}
		at, _ := v.screenPositionOf(v.cursor)
		return lines, at.line
	}
	margin, hint := v.leftMargin(screenLine{row: index}), v.hint(v.f.T(text.WritingHiddenPassage))
	switch first, _ := v.rowRangeOfEntry(index); {
	case hasCursor:
		return []string{margin + widget.CursorMark + hint}, 0
	case index == first && r.entry != v.cursorRow().entry:
		return []string{margin + hint}, 0
	}
	return nil, 0
}
