// Package terminal is the terminal under a program: what is known of it, the look that follows from that, and what makes up for
// the console of Windows 10. Run has a program shown on it, and gives it back as it was, whatever happens.
package terminal

import (
	"os"

	tea "charm.land/bubbletea/v2"
	"github.com/charmbracelet/x/ansi"

	"thuky/meeting/lang"
	"thuky/tui/internal/theme"
	"thuky/tui/internal/widget"
)

// The smallest window in which a meeting can be run.
const (
	MinWidth  = 60
	MinHeight = 18
)

// Terminal is what a program knows of the terminal it is drawn on, and the look that follows from it.
type Terminal struct {
	W, H    int
	Dark    bool // its background
	Depth   theme.Depth
	Look    theme.Name
	Theme   *theme.Theme
	Console bool // see isConsole

	textMode bool // it is the text console of Linux, whose fonts have as few signs
}

// New is a terminal of which nothing is known yet, with the theme that was chosen.
func New(look theme.Name) Terminal {
	t := Terminal{Dark: true, Console: isConsole(), textMode: os.Getenv("TERM") == "linux"}
	t.SetTheme(look)
	return t
}

// SetTheme has the terminal in another theme.
func (t *Terminal) SetTheme(look theme.Name) {
	t.Look = look
	t.paint()
}

// paint makes the look anew, for what is known of the terminal.
func (t *Terminal) paint() { t.Theme = theme.New(t.Look, t.Dark, t.Depth) }

// Hear takes what the terminal says of itself, and the key that has it painted anew; it reports whether that was all there was
// to msg.
func (t *Terminal) Hear(msg tea.Msg) (cmd tea.Cmd, done bool) {
	switch msg := msg.(type) {
	case tea.KeyPressMsg:
		switch msg.String() {
		case "f10":
			return Repaint, true // somebody else may have written on it: the system does, to all who are logged in
		case "ctrl+space":
			return nil, true // so says Windows' console of Shift, Ctrl and Alt alone: it has no meaning anywhere
		}
		return nil, false
	case tea.WindowSizeMsg:
		t.W, t.H = msg.Width, msg.Height
		return Repaint, true
	case tea.BackgroundColorMsg:
		t.Dark = msg.IsDark()
		t.paint()
	case tea.ColorProfileMsg:
		t.Depth = theme.DepthOf(msg.Profile)
		t.paint()
	default:
		return nil, false
	}
	return nil, true
}

// Repaint draws everything anew, on all lines: a picture that was drawn while the window grew may have left it scrolling no more
// lines than it had before.
func Repaint() tea.Msg {
	const allLines = ansi.SaveCursor + "\x1b[r" + ansi.RestoreCursor
	return tea.Sequence(tea.Raw(allLines), tea.ClearScreen)()
}

// In is the whole of the terminal, to be drawn on in a language.
func (t *Terminal) In(lang lang.Lang) widget.Frame {
	return widget.Frame{W: t.W, H: t.H, Theme: t.Theme, Lang: lang, Coarse: t.Console || t.textMode}
}

// ownShape is the shape that the user has chosen for the terminal's cursor. Bubble Tea has no name for it, but asks for just that
// where this one does not blink.
const ownShape tea.CursorShape = -1

// Show puts a picture on the terminal, alone.
func (t *Terminal) Show(content string, cursor *tea.Cursor) tea.View {
	if t.Console {
		content = consoleSigns.Replace(content)
	}
	v := tea.NewView(content)
	v.AltScreen = true
	if cursor != nil {
		own := *cursor
		own.Shape, own.Blink = ownShape, false
		v.Cursor = &own
	}
	v.WindowTitle = "thuky"
	v.BackgroundColor, v.ForegroundColor = t.Theme.Background, t.Theme.Foreground
	return v
}
