package dialog

import (
	"slices"
	"strings"

	"charm.land/bubbles/v2/textarea"
	"charm.land/bubbles/v2/textinput"
	tea "charm.land/bubbletea/v2"
	"github.com/charmbracelet/x/ansi"
	"golang.org/x/text/unicode/norm"

	"thuky/meeting/name"
	"thuky/tui/internal/widget"
	"thuky/tui/internal/widget/theme"
)

// An input edits one value, either on one line or in a text area with word
// wrap. It normalises its text to NFC after every key, because input methods
// send combining marks separately.
type input interface {
	update(tea.Msg)
	value() string
	setValue(string)
	setFocus(bool)
	view(f widget.Frame) (lines []string, cursor *tea.Cursor)
	height() int
	atEdge(by int) bool // whether the cursor is on the first (-1) or last (1) line
	state() inputState
	restore(inputState)
}

// tabsToBars keeps the cells of a pasted spreadsheet row apart. A text area
// would turn each tab into a space.
var tabsToBars = strings.NewReplacer("\t", " | ")

// lineInput is an input of one line.
type lineInput struct{ m textinput.Model }

func newLineInput(value string) *lineInput {
	m := textinput.New()
	m.Prompt = ""
	m.SetVirtualCursor(false)
	m.SetValue(value)
	m.CursorEnd()
	return &lineInput{m}
}

// restoreOnPanic resets an input to its earlier state if an edit panics, and
// then panics again. It must be deferred.
func restoreOnPanic(in input, before inputState) {
	if cause := recover(); cause != nil {
		in.restore(before)
		panic(cause)
	}
}

func (in *lineInput) update(msg tea.Msg) {
	defer restoreOnPanic(in, in.state())
	if p, ok := msg.(tea.PasteMsg); ok {
		msg = tea.PasteMsg{Content: pasteForLine(p.Content)}
	}
	in.m, _ = in.m.Update(msg)
	value := in.m.Value()
	if norm.NFC.IsNormalString(value) {
		return
	}
	// Keep the cursor after the same text, which may have fewer runes in NFC.
	before := []rune(value)[:in.m.Position()]
	at := len([]rune(norm.NFC.String(string(before))))
	in.m.SetValue(norm.NFC.String(value))
	in.m.SetCursor(at)
}

func (in *lineInput) value() string     { return name.Normalize(in.m.Value()) }
func (in *lineInput) setValue(s string) { in.m.SetValue(s); in.m.CursorEnd() }
func (in *lineInput) height() int       { return 1 }

func (in *lineInput) setFocus(on bool) {
	if on {
		in.m.Focus()
	} else {
		in.m.Blur()
	}
}

func (in *lineInput) view(f widget.Frame) ([]string, *tea.Cursor) {
	m := in.m // Set the width on a copy, so that the original never scrolls.
	m.SetWidth(max(1, f.W-1))
	// Moving the cursor scrolls the copy. This order also reveals some of the
	// text after the cursor.
	for _, at := range []int{len(m.Value()), 0, m.Position() + f.W/3, m.Position()} {
		m.SetCursor(at)
	}
	s := m.Styles()
	s.Focused.Text, s.Blurred.Text = *f.Theme.Strong.Style, *f.Theme.Text.Style
	m.SetStyles(s)
	return []string{m.View()}, m.Cursor()
}

func (in *lineInput) atEdge(int) bool   { return true }
func (in *lineInput) state() inputState { return inputState{value: in.m.Value(), col: in.m.Position()} }

func (in *lineInput) restore(m inputState) {
	in.m.SetValue(m.value)
	in.m.SetCursor(m.col)
}

// maxAutoHeight is the maximum number of lines to which a text area grows
// automatically as text is typed. Growing keeps the first line visible.
const maxAutoHeight = 6

// areaInput is an input of several lines with word wrap.
type areaInput struct {
	m         textarea.Model
	minHeight int
	table     bool // see Field.Tabular

	derived areaResults // every change to m resets it
}

// areaResults holds the value and the picture of a text area. Each takes a pass over all its lines, which
// may be a list of 500 members, and a frame asks for both several times.
type areaResults struct {
	raw, value string // before and after cleaning; empty if they are not known

	width  int
	theme  *theme.Theme // nil if nothing has been drawn
	lines  []string
	cursor *tea.Cursor
}

func newAreaInput(value string, height int, table bool) *areaInput {
	m := textarea.New()
	m.Prompt, m.ShowLineNumbers = "", false
	m.CharLimit, m.MaxHeight = 0, 0 // Never truncate; the meeting rejects text that is too long.
	m.SetVirtualCursor(false)
	m.SetHeight(height)
	m.SetWidth(60)
	m.SetValue(value)
	return &areaInput{m: m, minHeight: height, table: table}
}

func (in *areaInput) update(msg tea.Msg) {
	defer restoreOnPanic(in, in.state())
	in.derived = areaResults{}
	if p, ok := msg.(tea.PasteMsg); ok {
		content := cleanPaste(p.Content)
		if in.table {
			content = tabsToBars.Replace(content)
		}
		msg = tea.PasteMsg{Content: pasteForText(content)}
	}
	in.m, _ = in.m.Update(msg)
	in.m.EndSelection() // An empty selection would outlive the deletion of its line.
	value := in.raw()
	if norm.NFC.IsNormalString(value) {
		return
	}
	lines := strings.Split(value, "\n")
	row, col := in.m.Line(), in.m.Column()
	before := []rune(lines[row])[:col]
	at := len([]rune(norm.NFC.String(string(before))))
	in.restore(inputState{norm.NFC.String(value), row, at})
}

func (in *areaInput) atEdge(by int) bool {
	info := in.m.LineInfo()
	if by < 0 {
		return in.m.Line() == 0 && info.RowOffset == 0
	}
	return in.m.Line() == in.m.LineCount()-1 && info.RowOffset == info.Height-1
}

func (in *areaInput) state() inputState { return inputState{in.raw(), in.m.Line(), in.m.Column()} }

// raw returns the text exactly as it was typed.
func (in *areaInput) raw() string {
	if in.derived.raw == "" {
		in.derived.raw = in.m.Value()
	}
	return in.derived.raw
}

func (in *areaInput) restore(m inputState) {
	in.derived = areaResults{}
	in.m.SetValue(m.value)
	in.m.MoveToBegin()
	for in.m.Line() < m.row {
		in.m.CursorDown()
	}
	in.m.SetCursorColumn(m.col)
}

func (in *areaInput) value() string {
	if in.derived.value == "" {
		in.derived.value = strings.TrimSpace(name.NormalizeText(in.raw()))
	}
	return in.derived.value
}

func (in *areaInput) setValue(s string) {
	in.derived = areaResults{}
	in.m.Reset()
	in.m.InsertString(s) // SetValue would wrap every line before the width is known
}

func (in *areaInput) height() int { return in.minHeight }

func (in *areaInput) setFocus(on bool) {
	in.derived = areaResults{}
	if on {
		in.m.Focus()
	} else {
		in.m.Blur()
	}
}

// resize fits the text area to f. Up and Down move by wrapped lines, so the
// size must be set before they are handled.
func (in *areaInput) resize(f widget.Frame) {
	in.derived.theme = nil
	in.m.SetWidth(max(1, f.W))
	in.m.SetHeight(max(in.minHeight, min(maxAutoHeight, in.m.LineCount())))
}

func (in *areaInput) view(f widget.Frame) ([]string, *tea.Cursor) {
	d := &in.derived
	if d.width != f.W || d.theme != f.Theme {
		d.lines, d.cursor = in.draw(f)
		d.width, d.theme = f.W, f.Theme
	}

	if d.cursor == nil {
		return slices.Clone(d.lines), nil
	}
	return slices.Clone(d.lines), new(*d.cursor)
}

func (in *areaInput) draw(f widget.Frame) ([]string, *tea.Cursor) {
	in.resize(f)
	s := in.m.Styles()
	s.Focused.Text, s.Blurred.Text = *f.Theme.Strong.Style, *f.Theme.Text.Style
	s.Focused.CursorLine, s.Focused.Base = *f.Theme.Strong.Style, *f.Theme.Strong.Style
	s.Blurred.CursorLine, s.Blurred.Base = *f.Theme.Text.Style, *f.Theme.Text.Style
	s.Focused.EndOfBuffer, s.Blurred.EndOfBuffer = *f.Theme.Dim.Style, *f.Theme.Dim.Style
	in.m.SetStyles(s)

	// The area can scroll only over lines that it has drawn.
	picture, offset := in.m.View(), in.m.ScrollYOffset()
	in.resize(f)
	if in.m.ScrollYOffset() != offset {
		picture = in.m.View()
	}

	lines, cursor := strings.Split(picture, "\n"), in.m.Cursor()
	return withoutUnusedLines(lines, cursor), cursor
}

// withoutUnusedLines removes the blank lines at the end of a text area, up to any cursor. Two lines
// always stay, which show that the field takes several.
func withoutUnusedLines(lines []string, cursor *tea.Cursor) []string {
	least := 2
	if cursor != nil {
		least = max(least, cursor.Y+1)
	}
	for len(lines) > least && strings.TrimSpace(ansi.Strip(lines[len(lines)-1])) == "" {
		lines = lines[:len(lines)-1]
	}
	return lines
}
