package editor

import (
	"slices"

	tea "charm.land/bubbletea/v2"
)

// Checkpoint returns a function that puts the Buffer back in its present state,
// including its selection and undo history. Use it to try out an edit.
func (b *Buffer) Checkpoint() (rollBack func()) {
	saved := *b
	saved.rows = slices.Clone(b.rows)
	saved.history.undo, saved.history.redo = slices.Clone(b.history.undo), slices.Clone(b.history.redo)
	return func() { *b = saved }
}

// IsPlainTyping reports whether msg only types or erases a character within the
// cursor's line, and so cannot bring in text from elsewhere.
func (b *Buffer) IsPlainTyping(msg tea.Msg) bool {
	key, _ := msg.(tea.KeyPressMsg)
	erases := key.String() == "backspace" && b.cursor.col > 0
	return !b.HasSelection() && (isPrintable(key.Text) || erases)
}
