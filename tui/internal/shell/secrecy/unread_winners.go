package secrecy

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
func (g *Guard) hasUnreadWinners() bool {
	isRunning := g.Screens.IsOpen() && g.Screens.Meeting().Phase() == meeting.Running
	return isRunning && len(g.Room.Reveal(g.Screens.Meeting()).Unread(g.Screens.Meeting())) > 0
}

// namesUnreadWinner reports whether s gives away a winner whom the slide has yet to show.
func (g *Guard) namesUnreadWinner(s string) bool {
	return g.hasUnreadWinners() && g.Room.Reveal(g.Screens.Meeting()).IsSpoiltBy(g.Screens.Meeting(), ansi.Strip(s))
}

// namesUnreadElection reports whether the title of a dialog names the election whose winners are
// unread. Its fields may then offer the winners, or the runner-up.
func (g *Guard) namesUnreadElection(title string) bool {
	subject := g.Screens.Meeting().Round(g.Room.Reveal(g.Screens.Meeting()).Vote).Subject
	return strings.Contains(normaliseWordsForSearch(title), normaliseWordsForSearch(subject))
}

// selectsUnreadResult reports whether the selected row or passage belongs to the election whose
// winners are unread, or to one that draws on them. The strip for the result itself names none of them.
func (g *Guard) selectsUnreadResult(c *ui.Context) bool {
	if !g.hasUnreadWinners() || g.Screens.Dialogs.Top() != nil || g.Screens.ShownVote(c.Meeting) != nil {
		return false
	}
	election := ui.OrZero(c.Meeting.Round(g.Room.Reveal(g.Screens.Meeting()).Vote)).Election
	inView := ui.OrZero(g.Screens.VoteInView(c).Election)
	return election != "" && (inView.ID == election || inView.From == election)
}

// withoutUnreadWinners returns s, or a neutral strip if s would give away a winner. Until the meeting
// has passed those winners, it hides every correction, which may make a winner of someone else.
func (g *Guard) withoutUnreadWinners(c *ui.Context, s widget.ControlStrip) widget.ControlStrip {
	if !g.hasUnreadWinners() {
		return s
	}
	texts := textsOfStrip(s)
	namesWinner := g.namesUnreadWinner(strings.Join(texts, " "))
	if g.Screens.Dialogs.Top() != nil { // its title may name another election, while a field has any member's name
		namesWinner = slices.ContainsFunc(texts, g.namesUnreadWinner) || g.namesUnreadElection(s.Title)
	}

	m := g.Screens.Meeting()
	isHidden := namesWinner || g.selectsUnreadResult(c)
	hidesCorrection := isHidden || !g.Room.Reveal(m).IsOvertaken(m)
	switch {
	case g.Screens.Correction != nil && hidesCorrection: // the notice may cover the row of keys
		return g.hiddenStrip(c, s, text.WinnersUnreadTitle, text.WithWayBack.With(text.WinnersUnreadHidden))
	case isHidden:
		return g.hiddenStrip(c, s, text.WinnersUnreadTitle, text.WinnersUnreadHidden)
	}
	return s
}
