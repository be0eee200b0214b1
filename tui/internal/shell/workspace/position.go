package workspace

import (
	"encoding/json"
	"strconv"
	"strings"

	"thuky/meeting"
	"thuky/tui/internal/editor"
	"thuky/tui/internal/screen/ui"
	"thuky/tui/internal/screen/vote"
)

// A position is stored as two lines. The first has the number of the screen and the vote that is shown. The
// second, which earlier versions did not write, has the cursors as JSON.

// cursors holds the cursor positions that determine the target of the next key.
type cursors struct {
	Election meeting.ID         `json:"election,omitempty"`
	Row      *listRow           `json:"row,omitempty"` // nil unless a list has the focus
	RollCall vote.RollCallPlace `json:"rollCall,omitzero"`
	Editing  *savedEditor       `json:"editing,omitempty"` // nil unless the editor is in edit mode
}

// A listRow is the selected row of a screen.
type listRow struct {
	Tab   int        `json:"tab,omitempty"`
	Index int        `json:"index,omitempty"`
	ID    meeting.ID `json:"id,omitempty"` // of its subject, if it has one
}

// A savedEditor is the editor's cursor, and the stored part of an editingState.
type savedEditor struct {
	Caret        editor.Caret `json:"caret,omitzero"`
	Home         int          `json:"home,omitempty"`
	Interruption interruption `json:"interruption,omitempty"`
	Opener       *int         `json:"opener,omitempty"`
	IsUnused     bool         `json:"unused,omitempty"`
}

// Position returns the current screen and its cursors, for [Workspace.Restore].
func (w *Workspace) Position() string {
	c := w.Context()
	saved := cursors{Election: w.election, RollCall: w.Vote.RollCallPlace(c.Meeting)}
	if w.showsList() && w.Dialogs.Top() == nil {
		saved.Row = new(w.selectedRow(c))
	}
	if w.Editor.IsEditing() {
		e := w.editing
		saved.Editing = &savedEditor{w.Editor.Caret(c), e.home, e.interruption, e.opener, e.isUnused}
	}

	encoded, _ := json.Marshal(saved) // strings and numbers cannot fail
	return strconv.Itoa(w.Index) + " " + w.Vote.Position() + "\n" + string(encoded)
}

// Restore returns to a saved position, if this device has that screen, and reloads intros. It reports
// false if that screen or its selected row is no longer there.
func (w *Workspace) Restore(position, intros string) (isExact bool) {
	w.intros = strings.Fields(intros)

	firstLine, encoded, _ := strings.Cut(position, "\n")
	screen, inVote, _ := strings.Cut(firstLine, " ")
	n, err := strconv.Atoi(screen)
	if err != nil || !w.isScreen(n) {
		return false
	}

	w.Index = n
	w.Checklist.ForgetShown()
	w.Vote.RestorePosition(inVote)

	var saved cursors
	if json.Unmarshal([]byte(encoded), &saved) != nil {
		return false
	}
	return w.restoreCursors(saved)
}

func (w *Workspace) isScreen(n int) bool { return n >= 0 && n < len(w.All) && w.hasScreen(n) }

// restoreCursors moves the cursors, and reports false if the selected row is no longer there.
func (w *Workspace) restoreCursors(saved cursors) bool {
	c := w.Context()
	w.Vote.RestoreRollCallPlace(c, saved.RollCall)
	w.restoreEditor(c, saved.Editing)
	w.Refresh()

	if c.Meeting.Election(saved.Election) != nil {
		w.election = saved.Election
		w.Nominations.SelectElection(c.Meeting, saved.Election)
		w.Nominations.Refresh(c)
	}
	return saved.Row == nil || (w.showsList() && w.selectRow(*saved.Row))
}

// restoreEditor puts the editor in edit mode, or out of it if saved is nil. Once the meeting has closed, it
// does so only if text was being typed.
func (w *Workspace) restoreEditor(c *ui.Context, saved *savedEditor) {
	w.Editor.StopEditing()
	w.editing = editingState{}

	isFinished := c.Meeting.Phase() == meeting.Ended && c.Draft(ui.MinutesDraftKey) == ""
	if saved == nil || isFinished || w.CheckMinutesWritable(c) != nil || !w.isScreen(saved.Home) {
		return
	}

	w.Editor.ResumeAt(c, saved.Caret)
	w.editing = editingState{home: saved.Home, interruption: saved.Interruption, isUnused: saved.IsUnused}
	if saved.Opener != nil && w.isScreen(*saved.Opener) {
		w.editing.opener = saved.Opener
	}
}

// showsList reports whether the current screen shows a list, and not a vote or a text.
func (w *Workspace) showsList() bool {
	showsText := w.ShowsEditor() || w.Shows(ui.MinutesScreen)
	return w.Correction == nil && !showsText && w.ShownVote(w.Meeting()) == nil
}

func (w *Workspace) selectedRow(c *ui.Context) listRow {
	w.Current().Refresh(c) // a key may just have selected a shorter list
	page := w.Current().Page(c)
	return listRow{Tab: page.Tab, Index: page.List.Cursor, ID: ui.SubjectOf(c, w.Current()).ID}
}

// selectRow selects row on the current screen. If another subject has taken its place, selectRow
// leaves the cursor where it was, and reports false.
func (w *Workspace) selectRow(row listRow) bool {
	ui.SelectTab(w.Current(), row.Tab)
	distance := row.Index - w.selectedRow(w.Context()).Index
	w.moveCursor(distance)

	if w.selectedRow(w.Context()) != row {
		w.moveCursor(-distance)
		return false
	}
	return true
}

// moveCursor moves down the list of the current screen by some rows, or up if their number is negative.
func (w *Workspace) moveCursor(rows int) {
	key := "down"
	if rows < 0 {
		key, rows = "up", -rows
	}

	c := w.Context()
	if move, found := ui.FindAction(w.Current().Actions(c), key); found {
		for range min(rows, w.Current().Page(c).List.Len) {
			move.Do()
		}
	}
	w.Refresh()
}
