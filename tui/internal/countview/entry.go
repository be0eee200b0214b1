package countview

import (
	"strconv"
	"strings"

	"thuky/meeting/tally"
	"thuky/tui/internal/theme"
	"thuky/tui/internal/widget"
)

// Entry is where a hand stands on a paper that is being entered: its marks, one a name, and the name under the cursor.
type Entry struct {
	Marks  tally.Marks
	Cursor int
	Typing bool // the number of that name, which may go on
}

// How many cells stand before a name.
const (
	handCursor = 2 // "▸ "
	handNumber = 4 // "12. "
	handBox    = 4 // "[✓] "
	EntryWidth = handCursor + handNumber + handBox
)

// Head draws what stands before the name of candidate i, and the style in which that follows: its own, or that of the row
// under the cursor.
func (e *Entry) Head(f widget.Frame, i int, own theme.Style) (string, theme.Style) {
	number := widget.FitRight(strconv.Itoa(i+1)+".", handNumber-1) + " "
	mark, style := e.mark(f, i)
	if i == e.Cursor {
		own = f.Theme.Selected
		if e.Typing {
			return own.Render("▸ ") + f.Theme.Badge.Padded(0).Render(strings.TrimRight(number, ". ")+"_") +
				own.Render(" ["+mark+"] "), own
		}
		return own.Render("▸ " + number + "[" + mark + "] "), own
	}
	return own.Render("  "+number+"[") + style.Render(mark) + own.Render("] "), own
}

// mark is what stands in the box beside a name, and its colour.
func (e *Entry) mark(f widget.Frame, i int) (string, theme.Style) {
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
