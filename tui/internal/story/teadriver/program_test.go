package teadriver_test

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	tea "charm.land/bubbletea/v2"

	"thuky/tui/internal/story/teadriver"
)

// logModel logs each key through a command, and also logs the lines in news.
type logModel struct {
	lines []string
	news  []string
}

func (d *logModel) Init() tea.Cmd { return d.readNews }

func (d *logModel) readNews() tea.Msg {
	if len(d.news) == 0 {
		panic(teadriver.ErrWouldBlock)
	}
	return d.news
}

func (d *logModel) Update(msg tea.Msg) (tea.Model, tea.Cmd) {
	switch msg := msg.(type) {
	case tea.KeyPressMsg:
		return d, tea.Batch(nil, func() tea.Msg { return "wrote " + msg.String() }, func() tea.Msg { return nil })
	case string:
		d.lines = append(d.lines, msg)
	case []string:
		d.lines, d.news = append(d.lines, msg...), nil
		return d, d.readNews
	}
	return d, nil
}

func (d *logModel) View() tea.View { return tea.NewView(strings.Join(d.lines, "\n")) }

func TestProgram_HoldsCommands(t *testing.T) {
	d := &logModel{}
	p := teadriver.Start(t, d, 40, 10)
	p.Press("a")
	p.Want("wrote a")
	p.HoldCommands()
	p.Type("bc")
	p.WantNot("wrote b")
	p.RunNextHeld()
	p.Want("wrote b")
	p.AllowNewCommands()
	p.Press("d")
	p.WantNot("wrote c")
	p.ReleaseCommands()
	p.Want("wrote a\nwrote b\nwrote d\nwrote c")
}

func TestProgram_RetriesBlockedCommands(t *testing.T) {
	d := &logModel{}
	p := teadriver.Start(t, d, 40, 10)
	for i := range 3 {
		d.news = []string{fmt.Sprint("news ", i)}
		p.Want(d.news...)
	}
}

func TestKey_RejectsUnsendableKeys(t *testing.T) {
	sent := func(name string) (ok bool) {
		defer func() { ok = recover() == nil }()
		return teadriver.Key(name).String() == name
	}
	for _, name := range []string{
		"a", "+", "ế", "f10", "enter", "space", "shift+tab", "ctrl+space", "ctrl+z", "ctrl+up", "shift+f5",
	} {
		if !sent(name) {
			t.Errorf("Key rejects %q", name)
		}
	}
	unsendable := []string{"", "ab", "ctrl+enter", "ctrl+i", "ctrl+1", "shift+enter", "shift+a"}
	if i := slices.IndexFunc(unsendable, sent); i >= 0 {
		t.Errorf("Key accepts %q", unsendable[i])
	}
}
