package tui

import (
	"strings"
	"testing"
	"time"

	"thuky/tui/internal/request"

	tea "charm.land/bubbletea/v2"

	"thuky/meeting/lang"
	"thuky/tui/internal/dialog"
	"thuky/tui/internal/exporter"
	"thuky/tui/internal/terminal"
	"thuky/tui/internal/text"
	"thuky/tui/internal/widget"
)

// frail is a dialog that keeps what is typed, and has a fault at "!" and, once that was typed, at Esc.
type frail struct {
	typed  string
	broken bool
}

func (f *frail) Update(_ widget.Frame, msg tea.Msg) (bool, request.Request) {
	key, _ := msg.(tea.KeyPressMsg)
	if f.broken = f.broken || key.Text == "!"; f.broken && key.Text != "b" {
		panic("in a dialog")
	}
	f.typed += key.Text
	return false, nil
}

func (f *frail) View(widget.Frame) (string, *tea.Cursor) { return f.typed, nil }

func (f *frail) Keys() (next dialog.Key, all []dialog.Key) { return dialog.Close, nil }

// A fault in a dialog is told over it, and takes neither the program nor what was typed.
func TestAFaultInADialogCostsNoText(t *testing.T) {
	d := &frail{}
	a := &App{Terminal: terminal.New("dark"), papers: &exporter.Export{}}
	a.clock.day = time.Now
	a.dialogs.Open(d)
	a.W, a.H = 80, 24
	enter := func(keys ...tea.KeyPressMsg) {
		for _, key := range keys {
			a.input(key)
		}
	}
	told := func(over int) {
		t.Helper()
		open := a.dialogs.All()
		if len(open) != over+1 {
			t.Fatalf("%d dialogs are open, not %d", len(open), over+1)
		}
		if box, _ := open[over].View(a.frame()); !strings.Contains(box, "in a dialog") || !strings.Contains(box, text.Failed[lang.Vietnamese]) {
			t.Errorf("the fault is not told:\n%s", box)
		}
	}
	enter(tea.KeyPressMsg{Code: 'a', Text: "a"}, tea.KeyPressMsg{Code: '!', Text: "!"})
	told(1)
	enter(tea.KeyPressMsg{Code: tea.KeyEnter}, tea.KeyPressMsg{Code: 'b', Text: "b"})
	if d.typed != "ab" {
		t.Errorf("it has %q", d.typed)
	}
	enter(tea.KeyPressMsg{Code: tea.KeyEscape})
	told(0)
}

// What cannot be drawn is said, and the keys still lead elsewhere.
func TestAFaultInDrawingIsSaid(t *testing.T) {
	a := &App{Terminal: terminal.New("dark")} // without the list of meetings that it would draw
	a.W, a.H = 80, 24
	if got := a.View().Content; !strings.Contains(got, "nil pointer") {
		t.Errorf("it shows\n%s", got)
	}
}
