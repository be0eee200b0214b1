package tui

import (
	"strings"
	"testing"

	tea "charm.land/bubbletea/v2"

	"thuky/meeting/lang"
	"thuky/tui/internal/text"
	"thuky/tui/internal/widget"
	"thuky/tui/internal/widget/dialog"
	"thuky/tui/internal/widget/request"
)

// panickingDialog collects typed text. It panics on "!", and after that on
// every key but "b".
type panickingDialog struct {
	typed  string
	broken bool
}

func (f *panickingDialog) Update(_ widget.Frame, msg tea.Msg) (bool, request.Request) {
	key, _ := msg.(tea.KeyPressMsg)
	f.broken = f.broken || key.Text == "!"
	if f.broken && key.Text != "b" {
		panic("in a dialog")
	}
	f.typed += key.Text
	return false, nil
}

func (f *panickingDialog) View(widget.Frame) (string, *tea.Cursor) { return f.typed, nil }

func (*panickingDialog) Traits() dialog.Traits         { return dialog.Traits{} }
func (*panickingDialog) Line(bool) (dialog.Line, bool) { return dialog.Line{}, false }
func (*panickingDialog) Describe() dialog.Content      { return dialog.Content{} }

func (f *panickingDialog) Keys() (next dialog.Key, all []dialog.Key) { return dialog.CloseKey, nil }

func TestDialogPanic_IsReportedAndKeepsText(t *testing.T) {
	d := &panickingDialog{}
	a := bareApp()
	a.dialogs.Open(d)
	enter := func(keys ...tea.KeyPressMsg) {
		for _, key := range keys {
			a.routeGuarded(key)
		}
	}
	checkReported := func(below int) {
		t.Helper()
		open := a.dialogs.All()
		if len(open) != below+1 {
			t.Fatalf("%d dialogs are open, not %d", len(open), below+1)
		}
		box, _ := open[below].View(a.consoleFrame())
		if !strings.Contains(box, "in a dialog") || !strings.Contains(box, text.Failed[lang.Vietnamese]) {
			t.Errorf("the panic is not reported:\n%s", box)
		}
	}
	enter(tea.KeyPressMsg{Code: 'a', Text: "a"}, tea.KeyPressMsg{Code: '!', Text: "!"})
	checkReported(1)
	enter(tea.KeyPressMsg{Code: tea.KeyEnter}, tea.KeyPressMsg{Code: 'b', Text: "b"})
	if d.typed != "ab" {
		t.Errorf("the dialog has %q", d.typed)
	}
	enter(tea.KeyPressMsg{Code: tea.KeyEscape})
	checkReported(0)
}

func TestViewPanic_IsReported(t *testing.T) {
	a := bareApp()
	if got := a.View().Content; !strings.Contains(got, "nil pointer") {
		t.Errorf("it shows\n%s", got)
	}
}
