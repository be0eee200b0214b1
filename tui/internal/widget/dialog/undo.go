package dialog

import (
	"strings"

	tea "charm.land/bubbletea/v2"
)

// An undoHistory holds the earlier states of a field for Ctrl+Z and Ctrl+Y. One
// step is a word, a run of deletions or a paste.
type undoHistory struct {
	undo, redo []inputState
	lastEdit   editType
	isRetyped  bool // the last edit finished typing the initial value again
}

// An inputState is the text of an input and the position of its cursor.
type inputState struct {
	value    string
	row, col int
}

// cursorLine returns the line that contains the cursor.
func (m inputState) cursorLine() string { return strings.Split(m.value, "\n")[m.row] }

// withCursorLine returns the state with the cursor's line replaced by line and
// the cursor at its end.
func (m inputState) withCursorLine(line string) inputState {
	lines := strings.Split(m.value, "\n")
	lines[m.row] = line
	return inputState{strings.Join(lines, "\n"), m.row, len([]rune(line))}
}

// An editType classifies a change. Consecutive insertions or deletions are
// undone together.
type editType int

const (
	otherEdit editType = iota
	insertion
	deletion
)

// maxUndoSteps limits the undo history of a field or a grid.
const maxUndoSteps = 200

// record adds the field's previous state to the undo history after the key
// press or paste msg has changed the field.
func (h *undoHistory) record(before inputState, msg tea.Msg) {
	kind, startsWord := otherEdit, false
	if key, ok := msg.(tea.KeyPressMsg); ok {
		switch {
		case key.Text != "":
			kind, startsWord = insertion, key.Text == " "
		case key.Code == tea.KeyBackspace || key.Code == tea.KeyDelete:
			kind = deletion
		}
	}
	if kind == otherEdit || startsWord || kind != h.lastEdit {
		h.undo = append(h.undo, before)
		h.undo = h.undo[max(0, len(h.undo)-maxUndoSteps):]
	}
	h.lastEdit, h.redo = kind, nil
}

// undoFrom returns the state before the last change, and saves the current
// state for redo. It reports false if there is nothing to undo.
func (h *undoHistory) undoFrom(current inputState) (inputState, bool) {
	return h.restoreFrom(&h.undo, &h.redo, current)
}

// redoFrom returns the state that was last undone, and saves the current state
// for undo. It reports false if there is nothing to redo.
func (h *undoHistory) redoFrom(current inputState) (inputState, bool) {
	return h.restoreFrom(&h.redo, &h.undo, current)
}

// restoreFrom performs one undo or redo. It pops and returns the top of the
// source stack, and pushes the current state onto the destination stack. It
// reports false if the source stack is empty.
func (h *undoHistory) restoreFrom(from, to *[]inputState, current inputState) (inputState, bool) {
	n := len(*from)
	if n == 0 {
		return inputState{}, false
	}
	m := (*from)[n-1]
	*from, *to = (*from)[:n-1], append(*to, current)
	h.lastEdit = otherEdit
	return m, true
}
