package secrecy

import (
	tea "charm.land/bubbletea/v2"

	"thuky/meeting/lang"
	"thuky/tui/internal/text"
)

// PrivacyNotice returns the full-screen notice that hides confidential text,
// and whether it is shown now.
//
// On an assistant's device, it is shown while a confidential item is discussed.
// On a screen that is mirrored to the projector, it is shown as soon as the
// meeting has anything confidential. The secretary can dismiss it there with
// Ctrl+R. It also hides the preview of a file with private text, and winners
// who are being read out.
func (g *Guard) PrivacyNotice() (notice lang.Text, shown bool) {
	switch {
	case g.Room.HiddenPreview(g.Screens.Dialogs.All()) != nil && !g.Screens.IsConsoleCovered():
		return text.PreviewCurtain, true
	case g.Room.HidesSecrets() && !g.Screens.IsConsoleCovered() && g.hasUnreadWinners():
		return text.WinnersCurtain, true
	case !g.hasConfidentialItem() || g.Screens.IsConsoleCovered():
		return notice, false
	case g.Screens.IsDevice():
		return text.ConfidentialDevice, g.Screens.Meeting().InClosedSession()
	}
	hasSecrets := func() bool { return g.Screens.Meeting().InClosedSession() || len(g.current().openings()) > 0 }
	return text.ConfidentialCurtain, g.Room.HidesSecrets() && hasSecrets()
}

// IsNoticeInput reports whether msg goes to a full-screen notice that hides confidential
// text. The notice discards it, except that the secretary's Ctrl+R removes the notice until
// slides are next shown. On an assistant's device, Ctrl+Q still quits.
func (g *Guard) IsNoticeInput(msg tea.Msg) bool {
	if _, shown := g.PrivacyNotice(); !shown {
		return false
	}
	key, _ := msg.(tea.KeyPressMsg)
	if g.Screens.IsDevice() {
		return key.String() != "ctrl+q"
	}
	return key.Code != tea.KeyEscape || g.Room.HiddenPreview(g.Screens.Dialogs.All()) == nil
}

// BlankConfidentialLines empties, in place, each screen line that quotes
// confidential text. It does so only on an assistant's device. Such text may
// appear in a message about another device's entry, or in a form that was
// already open.
func (g *Guard) BlankConfidentialLines(lines []string) []string {
	for i, line := range lines {
		if g.Screens.IsDevice() && g.quotesConfidentialText(line) {
			lines[i] = ""
		}
	}
	return lines
}
