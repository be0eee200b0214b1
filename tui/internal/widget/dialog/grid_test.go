package dialog

import (
	"errors"
	"slices"
	"strconv"
	"strings"
	"testing"

	tea "charm.land/bubbletea/v2"
	"github.com/charmbracelet/x/ansi"

	"thuky/meeting/lang"
	"thuky/tui/internal/text"
	"thuky/tui/internal/widget"
	"thuky/tui/internal/widget/request"
)

var errTooMuch = errors.New("at most 99")

// newTestGrid returns a 3 × 3 grid that accepts numbers up to 99 and submits
// its cells. saved is a draft to restore.
func newTestGrid(saved string) *Grid {
	axis := func(names ...string) (out []GridHeader) {
		for _, n := range names {
			out = append(out, GridHeader{Key: n, Name: n, ShortName: n})
		}
		return out
	}
	return NewGrid("Điểm", GridSpec{
		Rows: axis("một", "hai", "ba"), Cols: axis("a", "b", "c"),
		Cells: [][]string{{"11", "12", ""}, {"21", "", ""}, {"", "", "33"}},
		Check: func(_, _ int, value string) error {
			if n, err := strconv.Atoi(value); err != nil || n > 99 {
				return errTooMuch
			}
			return nil
		},
		Submit:  func(cells [][]string) (request.Request, error) { return testAnswer{cells}, nil },
		Explain: func(err error) string { return text.Explain(lang.Vietnamese, err) },
	}, "bảng", saved)
}

// wantCursor fails the test unless the cursor is at row and col and no cell is
// being edited.
func (g *Grid) wantCursor(t *testing.T, row, col int) {
	t.Helper()
	if g.row != row || g.col != col || g.editor != nil {
		t.Fatalf("the cursor is on %d, %d, typing %v; want %d, %d", g.row, g.col, g.editor != nil, row, col)
	}
}

// wantRows fails the test unless the first rows of the grid are as given. A row
// is written like "11 12 ·", with a dot for an empty cell.
func (g *Grid) wantRows(t *testing.T, rows ...string) {
	t.Helper()
	for i, want := range rows {
		shown := slices.Clone(g.cells[i])
		for j := range shown {
			if shown[j] == "" {
				shown[j] = "·"
			}
		}
		if got := strings.Join(shown, " "); got != want {
			t.Fatalf("row %d is %q, not %q", i, got, want)
		}
	}
}

var (
	enter, tab            = keyPress(tea.KeyEnter), keyPress(tea.KeyTab)
	backTab               = tea.KeyPressMsg{Code: tea.KeyTab, Mod: tea.ModShift}
	left, right, up, down = keyPress(tea.KeyLeft), keyPress(tea.KeyRight), keyPress(tea.KeyUp), keyPress(tea.KeyDown)
	toHome, toEnd         = keyPress(tea.KeyHome), keyPress(tea.KeyEnd)
	f2, escape            = keyPress(tea.KeyF2), keyPress(tea.KeyEscape)
)

func TestGrid_Navigation(t *testing.T) {
	g := newTestGrid("")
	for i, step := range []struct {
		key      tea.KeyPressMsg
		row, col int
	}{
		{up, 0, 0},
		{left, 0, 0},
		{down, 1, 0},
		{right, 1, 1},
		{toEnd, 1, 2},
		{right, 1, 2},
		{tab, 2, 0},
		{backTab, 2, 0},
		{tab, 2, 1},
		{toHome, 2, 0},
		{down, 2, 0},
		{enter, 0, 1},
		{enter, 1, 1},
		{keyPress(tea.KeyPgDown), 2, 1},
		{enter, 0, 2},
		{keyPress(tea.KeyPgDown), 2, 2},
		{enter, 2, 2},
		{tab, 2, 2},
		{keyPress(tea.KeyPgUp), 0, 2},
		{left, 0, 1},
	} {
		sendAll(g, step.key)
		if g.row != step.row || g.col != step.col {
			t.Fatalf("step %d, %s: the cursor is on %d, %d", i, step.key, g.row, g.col)
		}
	}
	if draft := g.Describe().Draft; draft != "" {
		t.Errorf("navigation changed cells: %s", draft)
	}
}

// Enter returns to the column in which the run of Tab presses started. An arrow
// key starts a new run.
func TestGrid_EnterReturnsToStartColumn(t *testing.T) {
	g := newTestGrid("")
	for range 3 { // Enter two values in each row.
		sendAll(g, keyPresses("5")...)
		sendAll(g, tab)
		sendAll(g, keyPresses("6")...)
		sendAll(g, enter)
	}
	g.wantRows(t, "5 6 ·", "5 6 ·", "5 6 33")
	g.wantCursor(t, 2, 0)
	sendAll(g, up, up, right, tab, enter)
	g.wantCursor(t, 1, 1)
	sendAll(g, tab, left, right, enter)
	g.wantCursor(t, 2, 2)
	sendAll(g, up, tab, tab, enter) // Tab wraps to the next row, which then starts in column 0.
	g.wantCursor(t, 2, 0)
}

func TestGrid_MovingCommitsEdit(t *testing.T) {
	for _, step := range []struct {
		key      tea.KeyPressMsg
		row, col int
	}{
		{left, 1, 0},
		{right, 1, 2},
		{toHome, 1, 0},
		{toEnd, 1, 2},
		{up, 0, 1},
		{down, 2, 1},
		{enter, 2, 1},
		{tab, 1, 2},
		{backTab, 1, 0},
		{keyPress(tea.KeyPgUp), 0, 1},
		{keyPress(tea.KeyPgDown), 2, 1},
	} {
		g := newTestGrid("")
		sendAll(g, down, right)
		sendAll(g, keyPresses("57")...)
		sendAll(g, step.key)
		g.wantCursor(t, step.row, step.col)
		g.wantRows(t, "11 12 ·", "21 57 ·", "· · 33")
	}
}

// An invalid value stays in the editor, and the cursor does not move.
func TestGrid_RejectsInvalidValue(t *testing.T) {
	g := newTestGrid("")
	sendAll(g, keyPresses("100")...)
	for _, k := range []tea.KeyPressMsg{right, toEnd, enter, ctrlKey('s')} {
		done, _ := sendAll(g, k)
		stillEditing := g.editor != nil && g.editor.value() == "100" && g.col == 0
		if done || !stillEditing || !strings.Contains(plainView(g), errTooMuch.Error()) {
			t.Fatalf("%s accepted the invalid value\n%s", k, plainView(g))
		}
	}
	sendAll(g, backspace, enter)
	g.wantRows(t, "10 12 ·")
	g.wantCursor(t, 1, 0)
	sendAll(g, keyPresses("5")...)
	sendAll(g, escape) // cancels only the edit
	g.wantRows(t, "10 12 ·", "21 · ·")
}

func TestGrid_CursorStaysAtEndOfValue(t *testing.T) {
	g := newTestGrid("")
	sendAll(g, right, f2)
	_, before := g.View(frame)
	sendAll(g, ctrlKey('a'), ctrlKey('b'), tea.KeyPressMsg{Code: tea.KeyLeft, Mod: tea.ModCtrl},
		tea.KeyPressMsg{Code: 'b', Mod: tea.ModAlt})
	sendAll(g, backspace)
	sendAll(g, keyPresses("9")...)
	box, after := g.View(frame)
	line := []rune(strings.Split(ansi.Strip(box), "\n")[after.Y])
	if before == nil || before.X != after.X || string(line[after.X-2:after.X]) != "19" {
		t.Errorf("the cursor is at %d, then at %d\n%s", before.X, after.X, ansi.Strip(box))
	}
	sendAll(g, enter)
	g.wantRows(t, "11 19 ·") // F2 edits the existing value.
	sendAll(g, toHome, up)
	sendAll(g, keyPresses("7")...) // Typing replaces it.
	sendAll(g, enter)
	g.wantRows(t, "7 19 ·")
}

func TestGrid_PasteIsAtomic(t *testing.T) {
	g := newTestGrid("")
	sendAll(g, down, right, tea.PasteMsg{Content: "1\t 2 \r\n3\t\r\n"})
	g.wantRows(t, "11 12 ·", "21 1 2", "· 3 ·")
	for _, large := range []string{"4\t5\t6", "4\n5\n6", "4\t5\t\n"} {
		_, out := g.Update(widget.Frame{}, tea.PasteMsg{Content: large})
		g.wantRows(t, "11 12 ·", "21 1 2", "· 3 ·")
		if out != (PasteRejected{text.ErrOutside}) {
			t.Errorf("pasting %q returned %v, want a rejection", large, out)
		}
	}
	sendAll(g, tea.PasteMsg{Content: "4\t100"})
	g.wantRows(t, "11 12 ·", "21 1 2", "· 3 ·")
	sendAll(g, ctrlKey('z')) // The block is one undo step.
	g.wantRows(t, "11 12 ·", "21 · ·", "· · 33")
	sendAll(g, keyPresses("4")...)
	sendAll(g, tea.PasteMsg{Content: "2"}, enter) // goes into the open editor
	g.wantRows(t, "11 12 ·", "21 42 ·")
}

func TestGrid_UndoAndRedo(t *testing.T) {
	g := newTestGrid("")
	sendAll(g, keyPress(tea.KeyDelete), down, backspace, down, right, right, ctrlKey('u'))
	g.wantRows(t, "· 12 ·", "· · ·", "· · ·")
	sendAll(g, keyPress(tea.KeyDelete)) // The cell is already empty, so this adds no undo step.
	sendAll(g, ctrlKey('z'))
	g.wantRows(t, "· 12 ·", "· · ·", "· · 33")
	sendAll(g, ctrlKey('z'), ctrlKey('z'), ctrlKey('z'))
	g.wantRows(t, "11 12 ·", "21 · ·", "· · 33")
	sendAll(g, ctrlKey('y'), ctrlKey('y'), ctrlKey('y'), ctrlKey('y'))
	g.wantRows(t, "· 12 ·", "· · ·", "· · ·")
	sendAll(g, ctrlKey('z'))
	sendAll(g, keyPresses("5")...)
	sendAll(g, enter, ctrlKey('y')) // A new edit clears the redo stack.
	g.wantRows(t, "· 12 ·", "· · ·", "· · 5")
	if done, out := sendAll(g, ctrlKey('s')); !done || out.([][]string)[2][2] != "5" {
		t.Errorf("the grid submitted %v", out)
	}
}

// The draft includes a value that is still being typed, provided that it is
// valid.
func TestGrid_SavesAndRestoresDraft(t *testing.T) {
	g := newTestGrid("")
	sendAll(g, keyPress(tea.KeyDelete), right)
	sendAll(g, keyPresses("57")...)
	name, draft := g.Describe().DraftKey, g.Describe().Draft
	if name != "bảng" || draft != `{"một":{"a":"","b":"57"}}` {
		t.Fatalf("the draft is %s: %s", name, draft)
	}
	newTestGrid(draft).wantRows(t, "· 57 ·", "21 · ·")
	sendAll(g, keyPresses("0")...) // 570 is invalid.
	if half := g.Describe().Draft; half != `{"một":{"a":""}}` {
		t.Errorf("with an invalid value in the editor, the draft is %s", half)
	}
	again := newTestGrid(draft)
	sendAll(again, keyPresses("11")...)
	sendAll(again, right)
	sendAll(again, keyPresses("12")...)
	if same := again.Describe().Draft; same != "" {
		t.Errorf("no cell has changed, but the draft is %s", same)
	}
	for _, broken := range []string{"{", `{"ai":{"a":"1"}}`, `{"một":{"z":"1"}}`} {
		newTestGrid(broken).wantRows(t, "11 12 ·", "21 · ·", "· · 33")
	}
	if done, _ := sendAll(newTestGrid(draft), escape); done {
		t.Error("one Esc closed a changed grid")
	}
	if done, out := sendAll(newTestGrid(draft), escape, escape); !done || out != nil {
		t.Error("two presses of Esc did not cancel the grid")
	}
}

func TestGrid_RefusesAndHidesPrivateNote(t *testing.T) {
	g, f := newTestGrid(""), frame
	if err := g.paste("1\t// rude"); !errors.Is(err, ErrNoPrivateNotes) {
		t.Errorf("the paste gives %v", err)
	}
	f.HidesNotes = true
	g.Update(f, tea.KeyPressMsg{Code: '/', Text: "// rude"})
	g.Update(f, tea.KeyPressMsg{Code: tea.KeyEnter})
	if view, _ := g.View(f); strings.Contains(view, "rude") || !strings.Contains(view, hiddenNote) {
		t.Errorf("the grid shows\n%s", view)
	}
}
