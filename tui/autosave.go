package tui

import (
	"maps"
	"slices"
	"strconv"
	"time"

	tea "charm.land/bubbletea/v2"

	"thuky/tui/internal/console/typing"
	"thuky/tui/internal/desk/home"
	"thuky/tui/internal/ledger"
	"thuky/tui/internal/screen/ui"
	"thuky/tui/internal/text"
	"thuky/tui/internal/widget/dialog"
)

// positionDraftKey is the key of the draft that stores where the user is: the
// current screen, and the position within the voting screen.
const positionDraftKey = "place"

// viewDraftKeys are the keys of the drafts that hold display state, in the
// order in which they are saved.
var viewDraftKeys = []string{
	roomChoiceDraftKey, introsDraftKey, HostDraftKey, GuestsDraftKey, positionDraftKey,
	printedBallotsDraftKey, home.ProjectorDraftKey, ui.CorrectionDraftKey,
}

// autosave saves one draft that has changed, so that it can be restored when
// the program next starts. Drafts of typed text take priority over drafts of
// the display state, such as the current screen. It is called again after each
// save, until nothing is left to save.
func (a *App) autosave() tea.Cmd {
	a.forgetSettledDraftFailure()
	if a.saves.inProgress() || a.ledger.M == nil {
		return nil
	}
	cmd := a.autosaveMinutes()
	if a.saves.inProgress() {
		return cmd
	}
	if key := a.dialogs.TakeCancelledDraftKey(); a.ledger.Drafts[key] != "" {
		return a.autosaveDraft(key, "")
	}
	if d, found := a.changedDialogDraft(); found {
		return a.autosaveDraft(d.Key, d.Value)
	}
	if d, isHeld := a.ledger.HeldDraft(); isHeld { // until it is saved, the line's draft has its marks
		return a.autosaveDraft(d.Key, d.Value)
	}
	if typed := a.lineDraft(); typed != a.ledger.Drafts[typing.DraftKey] {
		if cmd := a.autosaveDraft(typing.DraftKey, typed); cmd != nil {
			return cmd
		}
	}
	room := a.room.Saved()
	current := map[string]string{
		roomChoiceDraftKey:     room.View,
		introsDraftKey:         a.intro.encode(room.WasAsked),
		home.ProjectorDraftKey: room.Answer,
		ui.CorrectionDraftKey:  a.screens.correction.Marker(),
		printedBallotsDraftKey: a.printedBallots.Encode(),
		positionDraftKey:       strconv.Itoa(a.screens.index) + " " + a.screens.vote.Position(),
	}
	maps.Copy(current, a.opts.Devices.Drafts())
	for _, key := range viewDraftKeys {
		if value, known := current[key]; known && value != a.ledger.Drafts[key] {
			return a.autosaveDraft(key, value)
		}
	}
	return nil
}

// forgetSettledDraftFailure ends the warning that a draft failed to save, if no draft is left unsaved.
func (a *App) forgetSettledDraftFailure() {
	if a.saves.draftFailure != "" && !a.hasUnsavedDraft() {
		a.saves.draftFailure = ""
	}
}

// autosaveDraft saves unfinished input or display state under the given key.
// It leaves a value that has already failed to save to [App.retryDrafts].
func (a *App) autosaveDraft(key, value string) tea.Cmd {
	if a.saves.hasFailed(ledger.Draft{Key: key, Value: value}) {
		return nil
	}
	return a.startSave(pendingSave{Write: a.ledger.PrepareDraft(key, value), automatic: true})
}

// changedDialogDraft returns the input of the topmost dialog that has a draft, and
// reports whether that input differs from the saved draft.
func (a *App) changedDialogDraft() (_ ledger.Draft, found bool) {
	for _, open := range slices.Backward(a.dialogs.All()) {
		if d, ok := open.(dialog.Drafter); ok && !a.screens.correction.Owns(open) {
			key, value := d.InputToAutosave()
			return ledger.Draft{Key: key, Value: value}, key != "" && value != a.ledger.Drafts[key]
		}
	}
	return ledger.Draft{}, false
}

// hasUnsavedDraft reports whether the minutes, the private notes, a dialog, the line or a
// ballot paper have input that is not on disk.
func (a *App) hasUnsavedDraft() bool {
	if !a.inMeeting() {
		return false
	}
	notes, loaded := a.minutes.EncodePrivateNotes()
	inNotes := loaded && notes != a.ledger.Drafts[ui.PrivateNotesDraftKey]
	inMinutes := a.minutes.EncodeUnsavedEdits(a.clock.now()) != a.ledger.Drafts[ui.MinutesDraftKey]
	_, inDialog := a.changedDialogDraft()
	_, onPaper := a.ledger.HeldDraft()
	inLine := onPaper || a.lineDraft() != a.ledger.Drafts[typing.DraftKey]
	return inNotes || inMinutes || inDialog || inLine
}

// retryDelay is the pause before a failed draft is saved again. Keys wait during
// each attempt, and a failing disk may be slow.
const retryDelay = 3 * time.Second

// retryDrafts tries again to save typed text that has failed to save.
func (a *App) retryDrafts() tea.Cmd {
	if a.saves.draftFailure == "" || a.saves.inProgress() || a.opts.Now().Sub(a.saves.failedAt).Abs() < retryDelay {
		return nil
	}
	a.status.retract(a.t(text.SaveFailed) + ": " + a.saves.draftFailure) // another failure shows it again
	clear(a.saves.failedDrafts)
	return a.autosave()
}

// lineDraft returns the secretary's line as it should be saved.
func (a *App) lineDraft() string {
	if !a.inMeeting() || a.screens.correction != nil {
		return ""
	}
	return a.line.Draft(a.lineContext(a.screenContext()))
}
