package tui

import (
	"maps"
	"strconv"

	tea "charm.land/bubbletea/v2"

	"thuky/tui/internal/ledger"
	"thuky/tui/internal/screen/home"
	"thuky/tui/internal/widget/dialog"
)

// positionDraftKey is the key of the draft that stores where the user is: the
// current screen, and the position within the voting screen.
const positionDraftKey = "place"

// viewDraftKeys are the keys of the drafts that hold display state, in the
// order in which they are saved.
var viewDraftKeys = []string{
	roomChoiceDraftKey, introsDraftKey, pendingTopicsDraftKey, HostDraftKey, GuestsDraftKey, positionDraftKey,
	printedBallotsDraftKey, home.ProjectorDraftKey,
}

// autosave saves one draft that has changed, so that it can be restored when
// the program next starts. Drafts of typed text take priority over drafts of
// the display state, such as the current screen. It is called again after each
// save, until nothing is left to save.
func (a *App) autosave() tea.Cmd {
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
	if d, ok := a.dialogs.Top().(dialog.Drafter); ok {
		if key, text := d.InputToAutosave(); key != "" && text != a.ledger.Drafts[key] {
			return a.autosaveDraft(key, text)
		}
	}
	current := map[string]string{
		roomChoiceDraftKey:     a.room.Encode(),
		introsDraftKey:         a.intro.encode(),
		home.ProjectorDraftKey: string(a.intro.projector),
		pendingTopicsDraftKey:  a.nextStep.encodePendingTopics(),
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

// autosaveDraft saves unfinished input or display state under the given key.
// Losing such a draft is tolerable, so a value that has already failed to save
// is not tried again.
func (a *App) autosaveDraft(key, value string) tea.Cmd {
	if a.saves.hasFailed(ledger.Draft{Key: key, Value: value}) {
		return nil
	}
	return a.startSave(pendingSave{Write: a.ledger.PrepareDraft(key, value), automatic: true})
}
