package countview

import (
	"strconv"
	"strings"

	"thuky/meeting/tally"
	"thuky/tui/internal/theme"
	"thuky/tui/internal/widget"
)

// A PaperEntry is the state of a ballot paper that is being entered: a mark for
// each candidate, and the cursor.
type PaperEntry struct {
	Marks  tally.Marks
	Cursor int  // index of the candidate under the cursor
	Typing bool // the candidate's number is being typed and may get more digits
}

// Widths in cells of the parts before a candidate's name.
const (
	cursorWidth    = 2 // "▸ "
	numberWidth    = 4 // "12. "
	markBoxWidth   = 4 // "[✓] "
	RowPrefixWidth = cursorWidth + numberWidth + markBoxWidth
)

// RowPrefix draws the cursor, number and mark box that precede candidate i. It
// also returns the style for the name: the selection style on the cursor row,
// and otherwise nameStyle.
func (e *PaperEntry) RowPrefix(f widget.Frame, i int, nameStyle theme.Style) (string, theme.Style) {
	number := widget.FitRight(strconv.Itoa(i+1)+".", numberWidth-1) + " "
	mark, style := e.markSymbol(f, i)
	if i == e.Cursor {
		nameStyle = f.Theme.Selected
		if e.Typing {
			return nameStyle.Render("▸ ") + f.Theme.Badge.Padded(0).Render(strings.TrimRight(number, ". ")+"_") +
				nameStyle.Render(" ["+mark+"] "), nameStyle
		}
		return nameStyle.Render("▸ " + number + "[" + mark + "] "), nameStyle
	}
	return nameStyle.Render("  "+number+"[") + style.Render(mark) + nameStyle.Render("] "), nameStyle
}

// markSymbol returns the symbol and style for the mark box of candidate i.
func (e *PaperEntry) markSymbol(f widget.Frame, i int) (string, theme.Style) {
	switch e.Marks[i] {
	case tally.Agree:
		return "✓", f.Theme.Good
	case tally.Disagree:
		return "–", f.Theme.Bad
	case tally.BothBoxes:
		return "✱", f.Theme.Warn
	}
	return " ", f.Theme.Text
}
