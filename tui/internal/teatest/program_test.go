package teatest_test

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	tea "charm.land/bubbletea/v2"

	"thuky/tui/internal/teatest"
)

// diary writes down each key in a command, then shows it, and hears news.
type diary struct {
	lines []string
	news  []string
}

func (d *diary) Init() tea.Cmd { return d.hear }

func (d *diary) hear() tea.Msg {
	if len(d.news) == 0 {
		panic(teatest.ErrNoNews)
	}
	return d.news
}

func (d *diary) Update(msg tea.Msg) (tea.Model, tea.Cmd) {
	switch msg := msg.(type) {
	case tea.KeyPressMsg:
		return d, tea.Batch(nil, func() tea.Msg { return "wrote " + msg.String() }, func() tea.Msg { return nil })
	case string:
		d.lines = append(d.lines, msg)
	case []string:
		d.lines, d.news = append(d.lines, msg...), nil
		return d, d.hear
	}
	return d, nil
}

func (d *diary) View() tea.View { return tea.NewView(strings.Join(d.lines, "\n")) }

func TestCommandsAreHeldBack(t *testing.T) {
	d := &diary{}
	p := teatest.Start(t, d, 40, 10)
	p.Press("a")
	p.Want("wrote a")
	p.Hold()
	p.Type("bc")
	p.WantNot("wrote b")
	p.Step()
	p.Want("wrote b")
	p.HoldNoMore()
	p.Press("d")
	p.WantNot("wrote c")
	p.Release()
	p.Want("wrote a\nwrote b\nwrote d\nwrote c")
}

func TestNewsAreThereAtTheNextLook(t *testing.T) {
	d := &diary{}
	p := teatest.Start(t, d, 40, 10)
	for i := range 3 {
		d.news = []string{fmt.Sprint("news ", i)}
		p.Want(d.news...)
	}
}

func TestNoKeyIsPressedThatATerminalCannotSend(t *testing.T) {
	sent := func(name string) (ok bool) {
		defer func() { ok = recover() == nil }()
		return teatest.Key(name).String() == name
	}
	for _, name := range []string{
		"a", "+", "ế", "f10", "enter", "space", "shift+tab", "ctrl+space", "ctrl+z", "ctrl+up", "shift+f5",
	} {
		if !sent(name) {
			t.Errorf("%s is not sent", name)
		}
	}
	if i := slices.IndexFunc([]string{"", "ab", "ctrl+enter", "ctrl+i", "ctrl+1", "shift+enter", "shift+a"}, sent); i >= 0 {
		t.Errorf("number %d is sent", i)
	}
}
