package dialog

import (
	"encoding/json"
	"slices"
	"strings"

	tea "charm.land/bubbletea/v2"

	"thuky/meeting/lang"
	"thuky/meeting/markup"
	"thuky/meeting/slice"
	"thuky/tui/internal/text"
	"thuky/tui/internal/widget"
	"thuky/tui/internal/widget/request"
)

// A GridSpec defines the rows, columns, values and validation of a [Grid].
type GridSpec struct {
	Rows, Cols []GridHeader
	Cells      [][]string // the initial values, by row and then column
	SumHeading lang.Text  // heading of the column of sums; unused if Sum is nil
	Sum        func(row int, cells []string) string
	Check      func(row, col int, value string) error // validates a cell; never called for an empty value
	Submit     func(cells [][]string) (request.Request, error)
	Explain    func(error) string

	// Import may take over a paste into an unchanged grid, which then closes. It returns nil
	// to leave the paste to the grid. Import may be nil.
	Import func(pasted string) request.Request
}

// A GridHeader names a row or a column of a [GridSpec].
type GridHeader struct {
	Key       string // unique; identifies the row or column in a draft
	Name      string
	ShortName string // for a column, a heading that is about as short as its values
}

// Grid is a dialog that edits a table of values like a spreadsheet. Typing
// replaces a value, Tab moves right, and Enter moves down to the column in
// which the row was started. A block copied from a spreadsheet is pasted at the
// cursor. All cells are submitted together.
type Grid struct {
	origin
	title         string
	spec          GridSpec
	cells         [][]string
	row, col      int
	startCol      int        // the column in which the current run of Tab presses started
	editor        *lineInput // nil unless a cell is being edited
	undo          [][][]string
	redo          [][][]string
	errText       string
	cancelPending bool
	draftKey      string
}

// NewGrid returns a grid whose changes the application saves as a draft under
// draftKey. saved is the draft of an earlier, unfinished grid, which is
// restored if it is valid.
func NewGrid(title string, spec GridSpec, draftKey, saved string) *Grid {
	g := &Grid{origin: newOrigin(), title: title, spec: spec, cells: cloneCells(spec.Cells), draftKey: draftKey}
	var changes map[string]map[string]string
	if saved == "" || json.Unmarshal([]byte(saved), &changes) != nil {
		return g
	}
	for i, r := range spec.Rows {
		for j, c := range spec.Cols {
			if value, ok := changes[r.Key][c.Key]; ok {
				g.cells[i][j] = value
			}
		}
	}
	return g
}

// StartAt puts the cursor in the row with the given key, if there is one. It returns g.
func (g *Grid) StartAt(key string) *Grid {
	g.row = max(0, slices.IndexFunc(g.spec.Rows, func(r GridHeader) bool { return r.Key == key }))
	return g
}

func cloneCells(cells [][]string) [][]string {
	return slice.Map(cells, func(row []string) []string { return append([]string(nil), row...) })
}

// Traits implements [Dialog].
func (*Grid) Traits() Traits { return Traits{Typing: Fields, TakesRows: true} }

// Line implements [Dialog]. Every character goes to a cell.
func (*Grid) Line(bool) (Line, bool) { return Line{}, false }

// Describe implements [Dialog].
func (g *Grid) Describe() Content {
	draft := g.draft()
	return Content{Title: g.title, Typed: draft, DraftKey: g.draftKey, Draft: draft}
}

// draft returns a JSON object of the changed cells by row key and column key, including a valid
// value that is still being typed. It returns "" if nothing has changed.
func (g *Grid) draft() string {
	changes := map[string]map[string]string{}
	for i, r := range g.spec.Rows {
		for j, c := range g.spec.Cols {
			value := g.cells[i][j]
			if g.editor != nil && i == g.row && j == g.col {
				if typed := g.editor.value(); typed != "" && g.check(i, j, typed) == nil {
					value = typed
				}
			}
			if value == g.spec.Cells[i][j] {
				continue
			}
			if changes[r.Key] == nil {
				changes[r.Key] = map[string]string{}
			}
			changes[r.Key][c.Key] = value
		}
	}
	if len(changes) == 0 {
		return ""
	}
	encoded, _ := json.Marshal(changes) // Maps of strings always encode.
	return string(encoded)
}

// Update implements [Dialog]. Cancelling a changed grid takes two presses of
// Esc.
func (g *Grid) Update(f widget.Frame, msg tea.Msg) (bool, request.Request) {
	g.errText = ""
	cancelPending := g.cancelPending
	g.cancelPending = false

	if paste, ok := msg.(tea.PasteMsg); ok {
		if g.draft() == "" && g.spec.Import != nil {
			if result := g.spec.Import(paste.Content); result != nil {
				return true, result
			}
		}
		if err := g.paste(paste.Content); err != nil {
			return false, PasteRejected{err}
		}
		return false, nil
	}

	key, ok := msg.(tea.KeyPressMsg)
	if !ok {
		return false, nil
	}
	if g.editor != nil {
		if done := g.handleEditKey(key); !done {
			return false, nil
		}
	}

	switch k := key.String(); k {
	case "esc":
		if cancelPending || g.draft() == "" {
			return true, nil
		}
		g.cancelPending = true
	case "ctrl+s":
		result, err := g.spec.Submit(cloneCells(g.cells))
		if err != nil {
			g.errText = g.spec.Explain(err)
			return false, nil
		}
		return true, result
	case "ctrl+z":
		g.restoreFrom(&g.undo, &g.redo)
	case "ctrl+y":
		g.restoreFrom(&g.redo, &g.undo)
	case "delete", "backspace", "ctrl+u":
		g.setCells(map[[2]int]string{{g.row, g.col}: ""})
	case "f2":
		g.startEdit(g.cells[g.row][g.col])
	default:
		g.moveOrStartEdit(f, key)
	}
	return false, nil
}

// moveOrStartEdit moves the cursor for a navigation key. A printable key starts
// to edit the cell instead.
func (g *Grid) moveOrStartEdit(f widget.Frame, key tea.KeyPressMsg) {
	row, col := g.row, g.col
	switch key.String() {
	case "up":
		row--
	case "down", "enter":
		row++
	case "left", "shift+tab":
		col--
	case "right", "tab":
		col++
	case "home":
		col = 0
	case "end":
		col = len(g.spec.Cols) - 1
	case "pgup":
		row -= max(1, f.H-10)
	case "pgdown":
		row += max(1, f.H-10)
	default:
		if key.Text != "" {
			g.startEdit("")
			g.editor.update(key)
		}
		return
	}

	alongRow := key.String() == "tab"
	switch {
	case key.String() == "enter" && g.startCol < g.col:
		col = g.startCol
	case key.String() == "enter" && row == len(g.spec.Rows) && col+1 < len(g.spec.Cols):
		row, col = 0, col+1 // Wrap to the top of the next column.
	case alongRow && col == len(g.spec.Cols) && row+1 < len(g.spec.Rows):
		row, col, alongRow = row+1, 0, false
	}

	g.row = min(max(0, row), len(g.spec.Rows)-1)
	g.col = min(max(0, col), len(g.spec.Cols)-1)
	if !alongRow {
		g.startCol = g.col
	}
}

// click moves the cursor to a cell, unless the value being typed is invalid.
func (g *Grid) click(row, col int) {
	g.errText, g.cancelPending = "", false
	if g.editor == nil || g.handleEditKey(tea.KeyPressMsg{Code: tea.KeyEnter}) {
		g.row, g.col, g.startCol = row, col, col
	}
}

func (g *Grid) startEdit(value string) {
	g.editor = newLineInput(value)
	g.editor.setFocus(true)
}

// handleEditKey passes a key press to the cell editor, whose cursor stays at
// the end of the value. If the key leaves the cell or saves the grid, and the
// value is valid, it stores the value and returns true. The caller must then
// still perform the move or the save.
func (g *Grid) handleEditKey(key tea.KeyPressMsg) (done bool) {
	switch key.String() {
	case "esc":
		g.editor = nil
		return false
	case "enter", "tab", "shift+tab", "up", "down", "left", "right", "home", "end", "pgup", "pgdown", "ctrl+s":
	default:
		g.editor.update(key)
		g.editor.m.CursorEnd()
		return false
	}
	value := g.editor.value()
	if value != "" {
		if err := g.check(g.row, g.col, value); err != nil {
			g.errText = g.spec.Explain(err)
			return false
		}
	}
	g.editor = nil
	g.setCells(map[[2]int]string{{g.row, g.col}: value})
	return true
}

// check validates the value of a cell. It refuses a private note without quoting it.
func (g *Grid) check(row, col int, value string) error {
	if markup.HasNote(value) {
		return ErrNoPrivateNotes
	}
	return g.spec.Check(row, col, value)
}

// setCells changes cells, given by row and column, as a single undo step.
func (g *Grid) setCells(values map[[2]int]string) {
	before := cloneCells(g.cells)
	changed := false
	for at, value := range values {
		cell := &g.cells[at[0]][at[1]]
		changed = changed || *cell != value
		*cell = value
	}
	if changed {
		g.undo, g.redo = append(g.undo, before), nil
		g.undo = g.undo[max(0, len(g.undo)-maxUndoSteps):]
	}
}

// restoreFrom performs one undo or redo. It pushes the current cells onto the
// destination stack and replaces them with the top of the source stack. It does
// nothing if the source stack is empty.
func (g *Grid) restoreFrom(from, to *[][][]string) {
	n := len(*from)
	if n == 0 {
		return
	}
	*to = append(*to, g.cells)
	g.cells, *from = (*from)[n-1], (*from)[:n-1]
}

// paste writes a block of tab-separated rows into the grid at the cursor. It
// changes no cell if the block does not fit or has an invalid value. A single
// value goes to the cell editor if that is open.
func (g *Grid) paste(content string) error {
	if g.editor != nil && !strings.ContainsAny(content, "\t\r\n") {
		g.editor.update(tea.PasteMsg{Content: content})
		return nil
	}
	g.editor = nil // A block replaces the value being typed.
	values := map[[2]int]string{}
	lines := strings.Split(strings.TrimRight(lineBreakReplacer.Replace(content), "\n"), "\n")
	for i, line := range lines {
		for j, value := range strings.Split(line, "\t") {
			row, col := g.row+i, g.col+j
			value = strings.TrimSpace(value)
			switch {
			case row >= len(g.spec.Rows) || col >= len(g.spec.Cols):
				return text.ErrOutside
			case value != "":
				if err := g.check(row, col, value); err != nil {
					return err
				}
			}
			values[[2]int{row, col}] = value
		}
	}
	g.setCells(values)
	return nil
}
