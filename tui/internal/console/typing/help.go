package typing

import (
	"strings"

	tea "charm.land/bubbletea/v2"

	"thuky/meeting/name"
	"thuky/tui/internal/console/keyhelp"
	"thuky/tui/internal/screen/ui"
	"thuky/tui/internal/widget/dialog"
	"thuky/tui/internal/widget/request"
)

// A StrayHelp repairs a sentence during which the secretary hit F1 unawares, in the editor or a field.
// The help takes the rest as a search until its full stop. That rest must then rejoin its start: as a
// paragraph of its own, it could split a word, or publish half of a confidential text.
//
// The zero value is ready to use.
type StrayHelp struct {
	previous string // the character before F1; "" unless the secretary has only typed since
	gap      string // a space after F1, which scrolled the help instead of starting the search
}

// Handle watches a key or a paste before the [Line] sees it. If msg ends the rest of a sentence in the
// help, Handle returns the request that closes the help and types that rest again. Otherwise it returns nil.
func (h *StrayHelp) Handle(c Context, msg tea.Msg) request.Request {
	key, _ := msg.(tea.KeyPressMsg)
	if dialog.TraitsOf(c.Top()).IsPrivateNote() || erases(key) || key.String() == keyhelp.HelpKey {
		return nil
	}
	if !dialog.TraitsOf(c.Top()).IsHelp {
		*h = StrayHelp{previous: key.Text}
		return nil
	}

	f := focusOf(c)
	if key.Text == " " && f.Text == "" {
		h.gap = " "
	}
	if key.Text != "" || key.Code == 0 { // a paste has no code
		return nil
	}

	previous, rest := h.previous, h.gap+f.RawText
	*h = StrayHelp{}
	if !c.IsOpen || !dialog.EndsInFullStop(rest) || !continuesSentence(previous, rest) {
		return nil
	}

	keys := KeysThatType(rest)
	if key.Code == tea.KeyEnter {
		keys = append(keys, key)
	}
	return request.Batch{ui.CloseDialog{Dialog: f.dialog}, Retype{keys}}
}

// continuesSentence reports whether rest belongs behind the character previous, which may be "".
func continuesSentence(previous, rest string) bool {
	// "Cy left." does not continue "It rained.", because no space would divide them.
	isNewSentence := previous != " " && !strings.HasPrefix(rest, " ") && name.IsCapitalised(rest)
	return previous != "" && !isNewSentence
}

// continueBehindHelp returns the request that closes the help, and adds msg to the line that waits behind it.
func (l *Line) continueBehindHelp(c Context, f focus, msg tea.Msg, typed string) request.Request {
	closeHelp := ui.CloseDialog{Dialog: f.dialog}
	if typed == ui.PrivateNoteKey { // after a Retype, the watcher of notes would take "1/" for a fraction
		return request.Batch{closeHelp, l.add(c, msg)}
	}
	return request.Batch{closeHelp, Retype{[]tea.Msg{msg}}}
}
