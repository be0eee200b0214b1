package tui

import (
	"strconv"

	tea "charm.land/bubbletea/v2"

	"thuky/tui/dialog"
	"thuky/tui/ledger"
)

// What is kept beside the record, so that the next start goes on from it: half-typed texts, half-marked papers, and what was shown.

// placeKey is under which it is kept where the screen stood.
const placeKey = "place"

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
	if chosen := a.privacy.Save(); chosen != a.ledger.Drafts[choiceKey] {
		return a.aside(choiceKey, chosen)
	}
	if seen := a.intro.save(); seen != a.ledger.Drafts[seenKey] {
		return a.aside(seenKey, seen)
	}
	if left := a.proposal.unsaidWords(); left != a.ledger.Drafts[unsaidKey] {
		return a.aside(unsaidKey, left)
	}
	if a.host.known && a.host.address != a.ledger.Drafts[hostKey] {
		return a.aside(hostKey, a.host.address)
	}
	if a.host.listening { // who was sent away needs a new code
		if guests := a.opts.Remote.Kept(); guests != a.ledger.Drafts[guestsKey] {
			return a.aside(guestsKey, guests)
		}
	}
	place := strconv.Itoa(a.at) + " " + a.vote.Place()
	if place == a.ledger.Drafts[placeKey] {
		return nil
	}
	return a.aside(placeKey, place)
}

// aside saves a draft whose loss would be bearable. What could not be saved is not tried again as it is.
func (a *App) aside(key, value string) tea.Cmd {
	if a.refused == (ledger.Draft{Key: key, Value: value}) {
		return nil
	}
	return a.send(save{Write: a.ledger.Keep(key, value), aside: true})
}
