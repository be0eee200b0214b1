package teadriver_test

import (
	"strings"
	"testing"

	tea "charm.land/bubbletea/v2"
	"github.com/charmbracelet/x/ansi"
	"pgregory.net/rapid"

	_ "thuky/meeting/seeded"
	"thuky/tui/internal/story/teadriver"
)

// linesModel shows the lines that it is sent.
type linesModel struct{ lines []string }

func (m *linesModel) Init() tea.Cmd { return nil }

func (m *linesModel) Update(msg tea.Msg) (tea.Model, tea.Cmd) {
	if lines, ok := msg.([]string); ok {
		m.lines = lines
	}
	return m, nil
}

func (m *linesModel) View() tea.View {
	view := tea.NewView(strings.Join(m.lines, "\n"))
	view.AltScreen = true
	return view
}

// After any two frames, the terminal shows exactly the second. Tests that use
// no terminal rely on this.
func TestTerminal_ShowsLatestFrame(t *testing.T) {
	width, height := 30, 8
	term := teadriver.NewTerminal(t, width, height)
	term.Run(&linesModel{lines: []string{"first"}})
	term.Want("first")
	letters := []string{
		"a", " ", " ", "  ", "-", "ế", "Ờ", "e\u0302\u0301", "đ", "│", "═", "☐", "会", "\x1b[1;44m", "\x1b[m",
	}
	line := rapid.OneOf(
		rapid.Just(""),
		rapid.Just(strings.Repeat("─", 29)),
		rapid.Just("  Nguyễn Văn An        12"),
		rapid.Custom(func(t *rapid.T) string {
			return strings.Join(rapid.SliceOfN(rapid.SampledFrom(letters), 0, 14).Draw(t, "letters"), "") + "\x1b[m"
		}),
	)
	rapid.Check(t, func(t *rapid.T) {
		if rapid.Bool().Draw(t, "resize") {
			width, height = rapid.IntRange(29, 31).Draw(t, "width"), rapid.IntRange(7, 9).Draw(t, "height")
			term.Resize(width, height)
		}
		lines := rapid.SliceOfN(line, 1, 7).Draw(t, "lines")
		want := make([]string, height)
		for i, l := range lines {
			want[i] = strings.TrimRight(ansi.Strip(l), " ")
		}
		term.Send(lines)
		term.WaitUntil(func() bool { return term.Screen() == strings.Join(want, "\n") }, strings.Join(want, "\n"))
	})
}
