package tui

import (
	"slices"
	"strings"

	tea "charm.land/bubbletea/v2"

	"thuky/meeting/name"
	"thuky/tui/internal/screen/nextstep"
	"thuky/tui/internal/screen/ui"
	"thuky/tui/internal/text"
	"thuky/tui/internal/widget/dialog"
	"thuky/tui/internal/widget/request"
)

// openPalette opens the command palette, which lists the actions of all screens
// by name. A search also matches synonyms, and names in the other language. A
// disabled action appears only in a search, with its reason.
//
// On other screens the user cannot see the agenda's cursor, so the agenda's actions
// apply to the running item. Otherwise a note on a closed session could go under a
// public item.
func (a *App) openPalette() tea.Cmd {
	if a.inMeeting() && !a.screens.shows(ui.AgendaScreen) && a.ledger.M.RunningItem() != nil {
		a.screens.agenda.SelectCurrent(a.ledger.M)
	}
	var opts []dialog.Option
	seen := map[string]bool{}
	var add func(screen int, actions []ui.Action)
	add = func(screen int, actions []ui.Action) {
		for _, act := range actions {
			if act.Variants != nil {
				add(screen, act.Variants)
				continue
			}
			label := text.Capitalise(a.t(act.Name))
			if act.Row != "" {
				label += ": " + name.Normalize(act.Row)
			}
			if act.HideFromHelp || seen[label] {
				continue
			}
			seen[label] = true
			o := dialog.Option{Label: label, Demoted: actsImmediately(act), Verb: a.undoOrRedoVerb(act)}
			if !o.Demoted {
				synonyms := text.Synonyms[act.Name]
				o.Keywords, o.Translations = strings.Join(synonyms[:], ", "), text.AllNames(act.Name)
			}
			if len(act.Keys) > 0 {
				o.Detail = keyName(act.Keys[0])
			}
			if screen >= 0 && screen != a.screens.index {
				o.Detail = a.t(ui.ScreenNames[screen]) + " · " + o.Detail
			}
			if err := act.Err(); err != nil {
				o.DisabledReason, o.Unlisted = text.Explain(a.opts.Lang, err), true
			}
			o.Result = request.Run(func() tea.Cmd { return a.runOnScreen(screen, act) })
			opts = append(opts, o)
		}
	}
	a.listCommands(add)
	a.dialogs.Open(dialog.NewPick(text.Capitalise(a.t(text.PaletteName)), opts, nil))
	return nil
}

// listCommands calls add with the actions of each screen. The screen is -1 for actions
// that need none.
func (a *App) listCommands(add func(screen int, actions []ui.Action)) {
	if !a.inMeeting() {
		add(-1, a.homeActions())
		return
	}
	c := a.screenContext()
	add(a.screens.index, a.screens.current().Actions(c)) // the current tab comes first
	add(a.screens.index, ui.AllActions(a.screens.current(), c))
	add(-1, a.globalActions(c))
	for i, s := range a.screens.all {
		if i != a.screens.index && ui.OffersScreen(a.ledger.M, i) {
			add(i, ui.AllActions(s, c))
		}
	}
}

// actsImmediately reports whether act changes the record or ends something as
// soon as it is chosen. The palette finds such an action only by its name and
// lists it last, so that Enter does not run it by accident.
func actsImmediately(act ui.Action) bool {
	return act.RecordsAtOnce || slices.ContainsFunc(act.Keys, func(k string) bool {
		return slices.Contains([]string{nextstep.Keys[0], "ctrl+z", "ctrl+y", "ctrl+w", "delete", "-"}, k)
	})
}

// undoOrRedoVerb returns the word "undo" or "redo" if act does either, and
// otherwise "". The rest of such an action's name quotes another command.
func (a *App) undoOrRedoVerb(act ui.Action) string {
	switch {
	case slices.Contains(act.Keys, "ctrl+z"):
		return a.t(text.UndoName)
	case slices.Contains(act.Keys, "ctrl+y"):
		return a.t(text.RedoName)
	}
	return ""
}

// runOnScreen switches to the screen at index and runs act. It does not switch
// if index is negative or a ballot paper is being marked.
func (a *App) runOnScreen(index int, act ui.Action) tea.Cmd {
	if index >= 0 && !a.isMarkingPaper(a.screenContext()) {
		a.leaveEditorTemporarily(interruptedByCommand, func() { a.screens.index = index })
	}
	return a.handle(act.Do())
}
