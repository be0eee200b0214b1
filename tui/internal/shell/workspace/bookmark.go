package workspace

import "thuky/tui/internal/screen/ui"

// A Bookmark is a screen to which the secretary can return. The screens keep their own cursors.
type Bookmark struct {
	screen, tab int
	editing     editingState
}

// Bookmark returns the current screen, for [Workspace.ReturnTo].
func (w *Workspace) Bookmark() Bookmark {
	b := Bookmark{screen: w.Index, editing: w.editing}
	if _, hasTabs := w.Current().(ui.Tabbed); hasTabs && w.EditorScreen() == nil {
		b.tab = w.Current().Page(w.Context()).Tab
	}
	return b
}

// ReturnTo shows the screen of b again. If that screen had interrupted the editor, it still does.
func (w *Workspace) ReturnTo(b Bookmark) {
	w.Index, w.editing.home, w.editing.interruption = b.screen, b.editing.home, b.editing.interruption
	w.editing.hadDialog = false
	ui.SelectTab(w.Current(), b.tab)
}
