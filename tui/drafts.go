package tui

import (
	"maps"
	"strconv"

	tea "charm.land/bubbletea/v2"

	"thuky/tui/internal/dialog"
	"thuky/tui/internal/ledger"
)

// What is kept beside the record, so that the next start goes on from it: half-typed texts, half-marked papers, and what was shown.

// placeKey is under which it is kept where the screen stood.
const placeKey = "place"

// asideKeys are those of what is shown, in the order in which they are saved.
var asideKeys = []string{choiceKey, seenKey, unsaidKey, HostKey, GuestsKey, placeKey}

// saveAside saves beside the record what has changed of it: a note being typed, then what is shown, so that the next
// start shows it again.
func (a *App) saveAside() tea.Cmd {
	if a.saving != nil || a.ledger.M == nil {
		return nil
	}
	if key := a.dialogs.Left(); a.ledger.Drafts[key] != "" {
		return a.aside(key, "")
	}
	if d, ok := a.dialogs.Top().(dialog.Drafted); ok {
		if key, text := d.Draft(); key != "" && text != a.ledger.Drafts[key] {
			return a.aside(key, text)
		}
	}
	kept := map[string]string{
		choiceKey: a.privacy.Encode(), seenKey: a.intro.save(), unsaidKey: a.proposal.unsaidWords(),
		placeKey: strconv.Itoa(a.at) + " " + a.vote.Position(),
	}
	maps.Copy(kept, a.opts.Devices.Kept())
	for _, key := range asideKeys {
		if value, known := kept[key]; known && value != a.ledger.Drafts[key] {
			return a.aside(key, value)
		}
	}
	return nil
}

// aside saves a draft whose loss would be bearable. What could not be saved is not tried again as it is.
func (a *App) aside(key, value string) tea.Cmd {
	if a.refused == (ledger.Draft{Key: key, Value: value}) {
		return nil
	}
	return a.send(save{Write: a.ledger.PrepareDraft(key, value), aside: true})
}
