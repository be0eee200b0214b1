package dialog

import (
	"strings"

	"charm.land/bubbles/v2/textarea"
	"charm.land/bubbles/v2/textinput"
	tea "charm.land/bubbletea/v2"
	"golang.org/x/text/unicode/norm"

	"thuky/meeting/name"
	"thuky/tui/internal/widget"
)

// input edits one value: a line, or several with word wrap. What is typed is kept in NFC at every step, since
// input methods send combining marks one by one.
type input interface {
	update(tea.Msg)
	value() string
	set(string)
	focus(bool)
	view(f widget.Frame) (lines []string, cursor *tea.Cursor)
	lines() int
	edge(by int) bool // the cursor is in the first line (-1), or in the last (1)
	now() moment
	restore(moment)
}

// cells keeps the columns of a spreadsheet apart in a text, where a tab would become a space.
var cells = strings.NewReplacer("\t", " | ")

type lineInput struct{ m textinput.Model }

func newLine(value string) *lineInput {
	m := textinput.New()
	m.Prompt = ""
	m.SetVirtualCursor(false)
	m.SetValue(value)
	m.CursorEnd()
	return &lineInput{m}
}

// whole is deferred where an input is edited: a fault in that leaves the value as it was.
func whole(in input, before moment) {
	if cause := recover(); cause != nil {
		in.restore(before)
		panic(cause)
	}
}

func (in *lineInput) update(msg tea.Msg) {
	defer whole(in, in.now())
	if p, ok := msg.(tea.PasteMsg); ok {
		msg = tea.PasteMsg{Content: pasteForLine(p.Content)}
	}
	in.m, _ = in.m.Update(msg)
	value := in.m.Value()
	if norm.NFC.IsNormalString(value) {
		return
	}
	// The cursor stands after as many letters as the text before it comes to once composed.
	before := []rune(value)[:in.m.Position()]
	at := len([]rune(norm.NFC.String(string(before))))
	in.m.SetValue(norm.NFC.String(value))
	in.m.SetCursor(at)
}

func (in *lineInput) value() string { return name.Normalize(in.m.Value()) }
func (in *lineInput) set(s string)  { in.m.SetValue(s); in.m.CursorEnd() }
func (in *lineInput) lines() int    { return 1 }

func (in *lineInput) focus(on bool) {
	if on {
		in.m.Focus()
	} else {
		in.m.Blur()
	}
}

func (in *lineInput) view(f widget.Frame) ([]string, *tea.Cursor) {
	m := in.m // which has no width, and all of its text in sight
	m.SetWidth(max(1, f.W-1))
	for _, at := range []int{len(m.Value()), 0, m.Position() + f.W/3, m.Position()} { // what follows the cursor is in sight too
		m.SetCursor(at)
	}
	s := m.Styles()
	s.Focused.Text, s.Blurred.Text = *f.Theme.Strong.Style, *f.Theme.Text.Style
	m.SetStyles(s)
	return []string{m.View()}, m.Cursor()
}

func (in *lineInput) edge(int) bool { return true }
func (in *lineInput) now() moment   { return moment{value: in.m.Value(), col: in.m.Position()} }

func (in *lineInput) restore(m moment) {
	in.m.SetValue(m.value)
	in.m.SetCursor(m.col)
}

// short is how many lines a text that has fewer may grow to, so that its first one stays in sight.
const short = 6

type areaInput struct {
	m      textarea.Model
	height int
	table  bool // see Field.Table
}

func newArea(value string, height int, table bool) *areaInput {
	m := textarea.New()
	m.Prompt, m.ShowLineNumbers = "", false
	m.CharLimit, m.MaxHeight = 0, 0 // no text is cut: the meeting says what is too long
	m.SetVirtualCursor(false)
	m.SetHeight(height)
	m.SetWidth(60)
	m.SetValue(value)
	m.MoveToEnd()
	return &areaInput{m, height, table}
}

func (in *areaInput) update(msg tea.Msg) {
	defer whole(in, in.now())
	if p, ok := msg.(tea.PasteMsg); ok {
		content := pasted(p.Content)
		if in.table {
			content = cells.Replace(content)
		}
		msg = tea.PasteMsg{Content: pasteForText(content)}
	}
	in.m, _ = in.m.Update(msg)
	in.m.EndSelection() // an empty one would outlive the line that it stands on
	value := in.m.Value()
	if norm.NFC.IsNormalString(value) {
		return
	}
	lines := strings.Split(value, "\n")
	row, col := in.m.Line(), in.m.Column()
	before := []rune(lines[row])[:col]
	at := len([]rune(norm.NFC.String(string(before))))
	in.restore(moment{norm.NFC.String(value), row, at})
}

func (in *areaInput) edge(by int) bool {
	info := in.m.LineInfo()
	if by < 0 {
		return in.m.Line() == 0 && info.RowOffset == 0
	}
	return in.m.Line() == in.m.LineCount()-1 && info.RowOffset == info.Height-1
}

func (in *areaInput) now() moment { return moment{in.m.Value(), in.m.Line(), in.m.Column()} }

func (in *areaInput) restore(m moment) {
	in.m.SetValue(m.value)
	in.m.MoveToBegin()
	for in.m.Line() < m.row {
		in.m.CursorDown()
	}
	in.m.SetCursorColumn(m.col)
}

func (in *areaInput) value() string { return strings.TrimSpace(name.NormalizeText(in.m.Value())) }
func (in *areaInput) set(s string)  { in.m.SetValue(s); in.m.MoveToEnd() }
func (in *areaInput) lines() int    { return in.height }

func (in *areaInput) focus(on bool) {
	if on {
		in.m.Focus()
	} else {
		in.m.Blur()
	}
}

// fit gives the text its room, by which it is wrapped: Up and Down go by what is seen.
func (in *areaInput) fit(f widget.Frame) {
	in.m.SetWidth(max(1, f.W))
	in.m.SetHeight(max(in.height, min(short, in.m.LineCount())))
}

func (in *areaInput) view(f widget.Frame) ([]string, *tea.Cursor) {
	in.fit(f)
	s := in.m.Styles()
	s.Focused.Text, s.Blurred.Text = *f.Theme.Strong.Style, *f.Theme.Text.Style
	s.Focused.CursorLine, s.Focused.Base = *f.Theme.Strong.Style, *f.Theme.Strong.Style
	s.Blurred.CursorLine, s.Blurred.Base = *f.Theme.Text.Style, *f.Theme.Text.Style
	s.Focused.EndOfBuffer, s.Blurred.EndOfBuffer = *f.Theme.Dim.Style, *f.Theme.Dim.Style
	in.m.SetStyles(s)
	return strings.Split(in.m.View(), "\n"), in.m.Cursor()
}
