package countview

import (
	"strconv"
	"strings"

	"thuky/meeting/ballot"
	"thuky/meeting/tally"
	"thuky/tui/internal/widget"
	"thuky/tui/internal/widget/theme"
)

// A PaperEntry is the state of a ballot paper that is being entered: a mark for
// each candidate, and the cursor.
type PaperEntry struct {
	Marks   tally.Marks
	Choices []ballot.Choice // the marks that the type of ballot paper allows
	Amounts []string        // replaces the marks on a cumulative paper; otherwise nil
	Cursor  int             // index of the candidate under the cursor
	Typing  bool            // the candidate's number is being typed and may get more digits
}

// Widths in cells of the parts before a candidate's name.
const (
	cursorWidth   = 2 // "▸ "
	numberWidth   = 4 // "12. "
	bracketsWidth = 3 // "[] "
)

// PrefixWidth returns the width in cells of the prefix that RowPrefix draws.
func (e *PaperEntry) PrefixWidth() int {
	return cursorWidth + numberWidth + bracketsWidth + e.symbolWidth()
}

// symbolWidth returns the width in cells of the widest mark.
func (e *PaperEntry) symbolWidth() int {
	width := 1
	for _, choice := range e.Choices {
		width = max(width, widget.Width(choice.Symbol))
	}
	for _, amount := range e.Amounts {
		width = max(width, widget.Width(amount))
	}
	return width
}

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
	box := f.Theme.Dim.Render("[") + style.Bold(true).Render(mark) + f.Theme.Dim.Render("] ")
	return "  " + f.Theme.Key.Underline(false).Render(number) + box, nameStyle
}

// markSymbol returns the symbol and style for the mark box of candidate i.
func (e *PaperEntry) markSymbol(f widget.Frame, i int) (string, theme.Style) {
	if e.Amounts != nil {
		return widget.FitRight(e.Amounts[i], e.symbolWidth()), f.Theme.Good
	}
	choice := ballot.FindChoice(e.Choices, e.Marks[i])
	symbol := widget.FitRight(choice.Symbol, e.symbolWidth())
	switch choice.Tone {
	case ballot.Favourable:
		return symbol, f.Theme.Good
	case ballot.Unfavourable:
		return symbol, f.Theme.Bad
	case ballot.Doubtful:
		return symbol, f.Theme.Warn
	default:
		return symbol, f.Theme.Text
	}
}
