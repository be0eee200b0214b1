package workspace

import (
	"thuky/meeting"
	"thuky/meeting/due"
	"thuky/tui/internal/screen/ui"
)

// editingState says how the minutes editor came to be shown or left.
type editingState struct {
	home         int          // the screen on which the editor was last shown
	interruption interruption // why another screen is shown while the editor is in edit mode
	hadDialog    bool         // a dialog was open at the last call of ReturnToEditorAfterInterruption
	listOpenedAt uint64       // the last event when the speakers or candidates appeared; 0 elsewhere
	opener       *int         // the screen to return to after edit mode; nil to stay
	isUnused     bool         // F4 started the editing, and no key has reached the editor since
}

// interruption is the reason why the program took the user from the minutes editor to
// another screen, such as to hold a vote on a motion.
type interruption int

const (
	notInterrupted       interruption = iota
	interruptedByStep                 // a step, such as a motion, continues on another screen
	interruptedByCommand              // a command of another screen was chosen in the menu
)

// leaveEditorTemporarily calls switchScreen to show another screen, for example
// to hold a vote. If this takes the user out of the minutes editor, it
// remembers reason. The workspace can then return to the editor when that
// interruption is over.
func (w *Workspace) leaveEditorTemporarily(reason interruption, switchScreen func()) {
	wasEditing := w.editing.interruption != notInterrupted || w.ShowsEditor()
	switchScreen()
	if wasEditing && w.Editor.IsEditing() && w.EditorScreen() == nil {
		w.editing.interruption = reason
	}
}

// ReturnToScreenBeforeEditor goes back to the screen from which the editor was
// opened, once edit mode has ended.
func (w *Workspace) ReturnToScreenBeforeEditor() {
	opener := w.editing.opener
	if opener == nil || w.Editor.IsEditing() {
		return
	}
	w.editing.opener = nil
	if w.EditorScreen() != nil {
		w.Index = *opener
	}
}

// ReturnToEditorAfterInterruption switches back to the minutes editor once the
// user has finished the task that took them to another screen. The task is
// finished when its dialog closes, or when the motion is decided. A page also
// returns after an election.
//
// Cancelling the form for counting a show of hands also switches back, so that
// the user can type up the discussion. nextDue returns the step that F4 has reached.
func (w *Workspace) ReturnToEditorAfterInterruption(nextDue func(*ui.Context) due.Step) {
	if t := w.Dialogs.Traits(); t.IsPrivateNote() || t.IsMenu || !w.IsOpen() { // neither is part of the task
		return
	}

	hadDialog, isInterrupted := w.editing.hadDialog, w.editing.interruption != notInterrupted
	w.editing.hadDialog = isInterrupted && w.Dialogs.Top() != nil
	switch {
	case !isInterrupted || w.editing.hadDialog || !w.isInterruptionOver(hadDialog, nextDue):
	case w.ShownVote(w.Meeting()).IsInDebate() && w.Editor.IsEditing():
		w.showEditorAtPlaceForTyping()
	default:
		w.Switch(w.editing.home, "")
	}
}

// isInterruptionOver reports whether the task on the current screen is finished. No
// dialog is open, and hadDialog says whether one has just closed.
func (w *Workspace) isInterruptionOver(hadDialog bool, nextDue func(*ui.Context) due.Step) bool {
	switch r := w.ShownVote(w.Meeting()); {
	case r == nil:
		ranCommand := w.editing.interruption == interruptedByCommand && !w.Shows(ui.VoteScreen)
		return ranCommand || (hadDialog && w.IsPageHome() && !w.showsListOfNames())
	case r.IsMotion():
		uncounted := r.Method == meeting.ShowOfHands && r.Totals == nil && r.Consensus == nil
		return r.State != meeting.Open || (uncounted && hadDialog)
	case r.State == meeting.Open || !w.IsPageHome():
		return false
	}
	step := nextDue(w.Context()) // an election may leave a tie or a seat to settle
	return step.Round == nil && step.Election == nil
}
