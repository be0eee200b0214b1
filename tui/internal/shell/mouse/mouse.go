// Package mouse tells clicks, double clicks and drags apart. The application finds their targets.
//
// Its tests are the stories that use the mouse, in tui/internal/story.
package mouse

import (
	"image"
	"time"

	"thuky/tui/internal/editor"
	"thuky/tui/internal/widget/dialog"
)

// doubleClickInterval is the time within which a second click on the same
// target selects a word. Outside the text of an editor, that click is ignored.
const doubleClickInterval = 500 * time.Millisecond

// A Mouse remembers the latest clicks. The zero value has seen none.
type Mouse struct {
	clickedAt time.Time
	target    string

	pressedAt time.Time     // the latest press of the left button, on any target
	dialog    dialog.Dialog // the top dialog before that press, or nil
	isButton  bool          // the press was on a button of that dialog

	isDragging bool        // the button went down in the text of an editor, and is still down
	cell       image.Point // where the pointer was when it last moved the editor's cursor
}

// Press notes a press of the left button while top, which may be nil, is the top dialog. It reports false
// for the second of a double click whose first pressed a button or changed that dialog. The target has
// then only just appeared, and the pointer may have slipped.
func (m *Mouse) Press(now time.Time, top dialog.Dialog, isButton bool) bool {
	if now.Sub(m.pressedAt).Abs() < doubleClickInterval && (m.isButton || m.dialog != top) {
		return false
	}
	m.pressedAt, m.dialog, m.isButton = now, top, isButton
	return true
}

// Repeats notes a click on target, and reports whether it completes a double click.
func (m *Mouse) Repeats(now time.Time, target string) bool {
	isDouble := m.target == target && now.Sub(m.clickedAt).Abs() < doubleClickInterval
	m.target, m.clickedAt = target, now
	return isDouble
}

// ClickInText returns the gesture for a click on a cell of an editor. A single click may start a drag.
func (m *Mouse) ClickInText(now time.Time, cell image.Point) editor.Gesture {
	m.cell, m.isDragging = cell, !m.Repeats(now, cell.String())
	if m.isDragging {
		return editor.Click
	}
	return editor.DoubleClick
}

// DragsTo notes that the pointer has moved to cell, and reports whether that extends a selection.
func (m *Mouse) DragsTo(cell image.Point) bool {
	if !m.isDragging || cell == m.cell {
		return false
	}
	m.cell, m.target, m.clickedAt = cell, "", time.Time{}
	return true
}

// Release ends any drag.
func (m *Mouse) Release() { m.isDragging = false }
