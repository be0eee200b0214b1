package editor

import (
	"cmp"
	"fmt"
	"strings"

	"thuky/tui/internal/widget"
)

// A Gesture is something that the user does with the mouse.
type Gesture int

// The gestures.
const (
	Click       Gesture = iota // places the cursor
	Drag                       // extends the selection
	DoubleClick                // selects the word at which the first click placed the cursor
	WheelUp
	WheelDown
)

// wheelLines is the number of lines that one step of the wheel scrolls.
const wheelLines = 3

// lineTarget is the format of the click target of a screen line.
const lineTarget = "text %d %d"

// A Pointer is a gesture at a place in the text. [Buffer.Update] accepts it as a message.
type Pointer struct {
	Gesture Gesture
	Inside  bool // the place is within the area of the text

	line   screenLine // the nearest visible line
	x      int        // from the right edge of the margin
	beyond int        // -1 if the place is above the area, 1 if below, otherwise 0
}

// PointerAt returns a click in column x of line y of screen, which must have been
// drawn with [widget.Frame.MarkClicks]. found is false if screen shows no Buffer.
func PointerAt(screen []string, x, y int) (p Pointer, found bool) {
	for i, line := range screen {
		if found && i > y {
			break
		}
		for _, target := range widget.ClickTargets(line) {
			var at screenLine
			if _, err := fmt.Sscanf(target.Name, lineTarget, &at.row, &at.line); err == nil {
				p = Pointer{line: at, x: x - target.From - gutterWidth, beyond: cmp.Compare(y, i)}
				p.Inside, found = y == i && target.Covers(x), true
			}
		}
	}
	return p, found
}

// clickable returns line, which belongs to the screen line at, as a click target of the
// full width. It returns line unchanged unless the frame asks for click targets.
func (v view) clickable(at screenLine, line string) string {
	if !v.f.MarkClicks {
		return line
	}
	return v.f.Clickable(fmt.Sprintf(lineTarget, at.row, at.line), widget.Fit(line, v.f.W))
}

// handlePointer performs the gesture p. The text then stays where it is on the screen,
// unless p drags the selection out of the visible lines.
func (b *Buffer) handlePointer(f widget.Frame, p Pointer) {
	v := view{b.newLayout(b.width), f.WithSize(b.width, b.height)}
	switch p.Gesture {
	case WheelUp:
		b.top = v.screenLineAtOffset(v.firstVisibleLine(), -wheelLines)
	case WheelDown:
		v.scrollDown(wheelLines)
	case DoubleClick:
		b.selectWordAtCursor()
	case Click, Drag:
		b.moveCursor(func(*Buffer) position { return v.positionOfPointer(p) }, p.Gesture == Drag)
	}
	b.holdsView = p.Gesture != Drag || p.beyond == 0
}

// positionOfPointer returns the position in the text to which p points. The margin
// beside a row's first line stands for the start of the row, before any hidden markup.
func (v view) positionOfPointer(p Pointer) position {
	at := v.screenLineAtOffset(v.nearestLine(p.line), p.beyond)
	if p.x < 0 && at.line == 0 {
		return position{row: at.row}
	}
	return v.positionAt(at, p.x)
}

// scrollDown scrolls by the given number of lines, or until the end of the text is visible.
func (v view) scrollDown(lines int) {
	v.top, v.holdsView = v.firstVisibleLine(), true
	for ; lines > 0 && v.heightFrom(v.top, v.f.H) >= v.f.H; lines-- {
		v.top = v.screenLineAtOffset(v.top, 1)
	}
}

// heightFrom returns the number of lines on the screen from at to the end of the text.
// It stops counting once it reaches limit.
func (v view) heightFrom(at screenLine, limit int) (height int) {
	end := v.endOfVisibleRows()
	for at := range v.linesFrom(at) {
		if at.row >= end {
			break
		}
		above, below := v.labelsAndWarningsForLine(at)
		height += len(above) + 1 + len(below)
		if height >= limit {
			break
		}
	}
	return height
}

// selectWordAtCursor selects the word that the cursor is in or beside, if any.
func (b *Buffer) selectWordAtCursor() {
	line, at := b.cursorRow().text, b.cursor
	start := len(strings.TrimRightFunc(line[:at.col], isWordRune))
	end := len(line) - len(strings.TrimLeftFunc(line[at.col:], isWordRune))
	b.placeCursor(position{at.row, end})
	b.anchor, b.selecting = position{at.row, start}, true
}
