package tui

import (
	"slices"
	"strings"

	"thuky/meeting"
	"thuky/tui/internal/console/keyhelp"
	"thuky/tui/internal/console/menu"
	"thuky/tui/internal/parse/line"
	"thuky/tui/internal/roomview"
	"thuky/tui/internal/screen/ui"
	"thuky/tui/internal/widget"
	"thuky/tui/internal/widget/dialog"
)

// Controls describes what the program offers the secretary, in full: the screen
// may truncate the same texts, or hide them from the room. Tests that choose
// their keys as they go read it.
type Controls struct{ app *App }

// Controls returns a view of the program's controls. The view follows later
// changes.
func (a *App) Controls() Controls { return Controls{a} }

// Dialog returns the dialog that receives keys, or nil if none is open.
func (c Controls) Dialog() dialog.Dialog { return c.app.dialogs.Top() }

// Buttons returns the buttons of the open dialog, or nil if there is none.
func (c Controls) Buttons() []dialog.Key { return c.app.display.Buttons() }

// CanSkip reports whether a dialog with a Skip button is open.
func (c Controls) CanSkip() bool { return c.Dialog() != nil && c.app.dialogs.CanSkip(c.Dialog()) }

// Screen returns the index of the current screen.
func (c Controls) Screen() int { return c.app.screens.Index }

// TakesDigitsAsText reports whether a digit would be written, instead of showing a screen.
func (c Controls) TakesDigitsAsText() bool {
	return c.app.screens.IsEditingMinutes()
}

// TakesMinutes reports whether a line that is no answer would be written in the minutes.
func (c Controls) TakesMinutes() bool {
	return c.app.screens.IsOpen() && c.app.screens.IsTakingMinutes()
}

// Gathered returns the characters that have gathered outside any field, and wait for Enter.
func (c Controls) Gathered() string { return c.app.line.Gathered() }

// Line returns the secretary's line, which may be the text of a field, and how Enter would read it. It
// returns "" if there is none, as in an editor or a field for prose.
func (c Controls) Line() (string, line.Reading) { return c.app.lineView(c.app.screenContext()).Typed() }

// Selection returns the ID of the item, election or vote that is selected on the
// current screen, or "" if there is none.
func (c Controls) Selection() meeting.ID {
	if screen, ok := c.app.screens.Current().(ui.Selector); ok {
		return screen.Selection(c.app.screenContext())
	}
	return ""
}

// Selected returns the IDs of the vote, the election and the item that the current screen shows
// as selected. It leaves out any that it does not show.
func (c Controls) Selected() []meeting.ID {
	ctx := c.app.screenContext()
	inView := c.app.screens.VoteInView(ctx)
	ids := []meeting.ID{ui.OrZero(inView.Vote).ID, ui.OrZero(inView.Election).ID}
	if c.app.screens.Shows(ui.AgendaScreen) {
		// These differ after a confidential item, which takes new business until the next item starts.
		ids = append(ids, ui.OrZero(c.app.screens.SelectedItem(ctx)).ID, c.app.screens.SelectedAgendaItemID(ctx))
	}
	return slices.DeleteFunc(ids, func(id meeting.ID) bool { return id == "" })
}

// Frame returns the size, language and terms of the secretary's screen.
func (c Controls) Frame() widget.Frame { return c.app.consoleFrame() }

// NextStep returns the label that F4 has while no dialog is open, or "" if no
// meeting is open.
func (c Controls) NextStep() string {
	if !c.app.screens.IsOpen() {
		return ""
	}
	return c.app.t(c.app.nextStepAction(c.app.screenContext()).Label())
}

// NextStepLeaves reports whether F4 leaves the running item, instead of performing one of its rows.
func (c Controls) NextStepLeaves() bool {
	return c.app.nextStepAction(c.app.screenContext()).Step.Leaves()
}

// Steps returns the rows of the running item.
func (c Controls) Steps() []ui.Step { return c.app.screenContext().Steps() }

// Keys returns the keys that the footer offers if it is wide enough, as Bubble
// Tea names them. It includes the keys of the commands that it names after F2.
func (c Controls) Keys() (keys []string) {
	for _, h := range c.app.display.FooterHints() {
		if h.Key != "" {
			keys = append(keys, h.Key)
		}
	}
	return keys
}

// Refusal returns the error on the status line, or "" if there is none.
func (c Controls) Refusal() string {
	if !c.app.status.IsError {
		return ""
	}
	return c.app.status.Text
}

// Message returns the message or error on the status line, or "" if there is none.
func (c Controls) Message() string { return c.app.status.Text }

// A MenuEntry describes a command of the menu.
type MenuEntry = menu.Entry

// Menu returns the commands that the menu now has, in the order of its groups.
func (c Controls) Menu() []MenuEntry { return c.app.currentMenu().Entries() }

// IsTaught reports whether key now does what the help teaches, or enters a count.
func (c Controls) IsTaught(key string) bool {
	if c.Dialog() != nil {
		return keyhelp.IsTaughtInDialog(key)
	}
	ctx := c.app.screenContext()
	var act ui.Action
	if c.app.screens.IsOpen() {
		act, _ = ui.FindAction(c.app.screens.Current().Actions(ctx), key)
	} else {
		act, _ = ui.FindAction(c.app.homeActions(), key)
	}
	act.Keys = []string{key}
	return ui.IsLetter(key) || c.app.display.KeyContext().OfferedKey(act) != ""
}

// ConflictingKeys returns the keys that have one action on the current screen
// and another globally.
func (c Controls) ConflictingKeys() []string {
	if c.app.ledger.M == nil {
		return nil
	}
	ctx := c.app.screenContext()
	var keys []string
	for _, everywhere := range c.app.globalActions(ctx) {
		for _, here := range c.app.screens.Current().Actions(ctx) {
			for _, key := range here.Keys {
				if here.Label() != everywhere.Label() && slices.Contains(everywhere.Keys, key) {
					keys = append(keys, key)
				}
			}
		}
	}
	return keys
}

// Dialogs returns the open dialogs, with the top one last.
func (c Controls) Dialogs() []dialog.Dialog { return c.app.dialogs.All() }

// RoomState returns what the secretary chose for the room view, and whether
// that view covers the console.
func (c Controls) RoomState() (seen roomview.Choice, covers bool) {
	return c.app.room.Choice(), c.app.screens.IsConsoleCovered()
}

// KeyName returns the label for a key combination.
func (Controls) KeyName(key string) string { return keyhelp.Name(key) }

// HasProjector reports whether an audience sees the room view.
func (c Controls) HasProjector() bool { return c.app.room.IsInUse(c.app.ledger.M) }

// Slide returns the rows of the current slide that the strip's message does not
// cover, drawn without the rest of the screen.
func (c Controls) Slide() []string {
	slide := c.app.display.Slide()
	return strings.Split(c.app.NewView(widget.FitBlock(slide.Lines, c.app.W, len(slide.Lines)), nil).Content, "\n")
}

// IsInEditor reports whether keys go to the text of the minutes or of a note.
func (c Controls) IsInEditor() bool {
	if !c.app.screens.IsOpen() {
		return false
	}
	in := c.app.secrets.UnredactedStrip(c.app.screenContext()).Input
	return in != nil && in.DrawEditor != nil
}

// ShowsDocuments reports whether the screen that previews documents is selected.
func (c Controls) ShowsDocuments() bool { return c.app.screens.Shows(ui.MinutesScreen) }

// SlideHeight returns the number of rows for which the slide is laid out.
func (c Controls) SlideHeight() int { return c.app.H - widget.StripHeight }

// HidesTyping reports whether the control strip hides the text that the secretary types.
func (c Controls) HidesTyping() bool { return c.app.secrets.HidesTyping() }
