package tui

import (
	"slices"
	"strings"

	"github.com/charmbracelet/x/ansi"

	"thuky/meeting"
	"thuky/tui/internal/screen/ui"
	"thuky/tui/internal/text"
	"thuky/tui/internal/widget"
)

// The slide shows an election's winners one by one. Until it has shown them all, the room must not
// read them in the control strip, or on a console that the projector mirrors.

// hasUnreadWinners reports whether the room has yet to see a winner of the running meeting.
func (a *App) hasUnreadWinners() bool {
	isRunning := a.inMeeting() && a.ledger.M.Phase() == meeting.Running
	return isRunning && len(a.room.Reveal(a.ledger.M).Unread(a.ledger.M)) > 0
}

// namesUnreadWinner reports whether s gives away a winner whom the slide has yet to show.
func (a *App) namesUnreadWinner(s string) bool {
	return a.hasUnreadWinners() && a.room.Reveal(a.ledger.M).IsSpoiltBy(a.ledger.M, ansi.Strip(s))
}

// namesUnreadElection reports whether the title of a dialog names the election whose winners are
// unread. Its fields may then offer the winners, or the runner-up.
func (a *App) namesUnreadElection(title string) bool {
	subject := a.ledger.M.Round(a.room.Reveal(a.ledger.M).Vote).Subject
	return strings.Contains(normaliseWordsForSearch(title), normaliseWordsForSearch(subject))
}

// selectsUnreadResult reports whether the selected row or passage belongs to the election whose
// winners are unread, or to one that draws on them. The strip for the result itself names none of them.
func (a *App) selectsUnreadResult(c *ui.Context) bool {
	if !a.hasUnreadWinners() || a.dialogs.Top() != nil || a.screens.shownVote(c.Meeting) != nil {
		return false
	}
	election := ui.OrZero(c.Meeting.Round(a.room.Reveal(a.ledger.M).Vote)).Title
	inView := ui.OrZero(a.voteInView(c).election)
	return election != "" && (inView.ID == election || inView.From == election)
}

// withoutUnreadWinners returns s, or a neutral strip if s would give away a winner.
func (a *App) withoutUnreadWinners(c *ui.Context, s widget.ControlStrip) widget.ControlStrip {
	if !a.hasUnreadWinners() {
		return s
	}
	texts := textsOfStrip(s)
	namesWinner := a.namesUnreadWinner(strings.Join(texts, " "))
	if a.dialogs.Top() != nil { // its title may name another election, while a field has any member's name
		namesWinner = slices.ContainsFunc(texts, a.namesUnreadWinner) || a.namesUnreadElection(s.Title)
	}
	if !namesWinner && !a.selectsUnreadResult(c) {
		return s
	}
	return a.hiddenStrip(c, s, text.WinnersUnreadTitle, text.WinnersUnreadHidden)
}
