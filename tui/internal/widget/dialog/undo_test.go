package dialog

import (
	"testing"

	tea "charm.land/bubbletea/v2"
)

// Undo removes one word, run of deletions or paste at a time.
func TestForm_UndoWithinField(t *testing.T) {
	for _, lines := range []int{1, 4} {
		fm := NewForm("", []Field{{Value: "Vụ", TextBox: TextBox{Lines: lines}}, {Value: "khác"}}, nil, acceptAnything)
		press := func(msgs ...tea.Msg) {
			for _, m := range msgs {
				fm.Update(frame, m)
			}
		}
		undo, redo := tea.KeyPressMsg{Code: 'z', Mod: tea.ModCtrl}, tea.KeyPressMsg{Code: 'y', Mod: tea.ModCtrl}
		wantValue := func(want string) {
			t.Helper()
			if got := fm.values()[0]; got != want {
				t.Fatalf("the field contains %q, want %q", got, want)
			}
		}
		press(tea.KeyPressMsg{Code: tea.KeyEnd}) // clears the selection
		press(keyPresses(" Pháp luật")...)
		press(backspace, backspace, tea.PasteMsg{Content: "t quốc tế"})
		wantValue("Vụ Pháp lut quốc tế")
		press(undo)
		wantValue("Vụ Pháp lu")
		press(undo)
		wantValue("Vụ Pháp luật")
		press(undo)
		wantValue("Vụ Pháp")
		press(undo, undo, undo, undo)
		wantValue("Vụ")
		press(redo)
		wantValue("Vụ Pháp")
		press(keyPresses("!")...)
		press(redo) // A new edit clears the redo stack.
		wantValue("Vụ Pháp!")
		press(tea.KeyPressMsg{Code: tea.KeyTab}, undo) // The other field has nothing to undo.
		wantValue("Vụ Pháp!")
	}
}

// Up and Down move between the lines of a text area and leave it only from its
// first or last line.
func TestForm_ArrowsLeaveTextAreaAtEdges(t *testing.T) {
	fm := NewForm("", []Field{{Value: "một\nhai", TextBox: TextBox{Lines: 4}}, {Value: "ba"}}, nil, acceptAnything)
	for i, step := range []struct {
		key   rune
		focus int
	}{{tea.KeyUp, 0}, {tea.KeyDown, 0}, {tea.KeyDown, 1}, {tea.KeyUp, 0}, {tea.KeyUp, 0}, {tea.KeyUp, 1}} {
		fm.Update(frame, tea.KeyPressMsg{Code: step.key})
		if fm.focus != step.focus {
			t.Fatalf("step %d: the focus is on field %d", i, fm.focus)
		}
	}
}

func TestForm_CtrlUOnEmptyLineClearsFieldUntilUndone(t *testing.T) {
	fm := NewForm("", []Field{{Value: "Chair\nTreasurer\n", TextBox: TextBox{Lines: 4}}}, nil, acceptAnything)
	fm.Update(frame, tea.KeyPressMsg{Code: 'u', Mod: tea.ModCtrl})
	if got := fm.values()[0]; got != "" {
		t.Errorf("Ctrl+U left %q", got)
	}

	fm.Update(frame, tea.KeyPressMsg{Code: 'z', Mod: tea.ModCtrl})
	if got := fm.values()[0]; got != "Chair\nTreasurer" {
		t.Errorf("undo restored %q", got)
	}
}
