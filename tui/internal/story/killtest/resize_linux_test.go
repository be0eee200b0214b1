package killtest

import (
	"context"
	"testing"

	tea "charm.land/bubbletea/v2"
	"golang.org/x/sys/unix"

	term "thuky/tui/internal/widget/terminal"
	"thuky/tui/internal/widget/theme"
)

// A shrinkingModel resizes its terminal while it starts, and quits as soon as it
// learns the new size.
type shrinkingModel struct {
	term.Terminal
	shrink func()
}

func (m *shrinkingModel) Init() tea.Cmd  { m.shrink(); return nil }
func (m *shrinkingModel) View() tea.View { return tea.NewView("") }

func (m *shrinkingModel) Update(msg tea.Msg) (tea.Model, tea.Cmd) {
	cmd, _ := m.HandleTerminalMsg(msg)
	if m.H == height/2 {
		return m, tea.Quit
	}
	return m, cmd
}

// Bubble Tea reads the size before it calls Init, and listens for changes only
// afterwards.
func TestResize_IsNoticedDuringStart(t *testing.T) {
	t.Parallel()
	pty, tty := openPTY(t)
	t.Cleanup(func() { _, _ = tty.Close(), pty.Close() })
	m := &shrinkingModel{Terminal: term.New(theme.Dark), shrink: func() {
		must(t, unix.IoctlSetWinsize(int(pty.Fd()), unix.TIOCSWINSZ, &unix.Winsize{Row: height / 2, Col: width}))
	}}
	ctx, cancel := context.WithTimeout(t.Context(), timeout)
	defer cancel()
	if _, err := term.NewProgram(m, tea.WithContext(ctx), tea.WithInput(nil), tea.WithOutput(tty)).Run(); err != nil {
		t.Errorf("the program still has %d rows: %v", m.H, err)
	}
}
