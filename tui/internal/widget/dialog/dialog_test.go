package dialog

import (
	"errors"
	"slices"
	"strings"
	"testing"

	tea "charm.land/bubbletea/v2"
	"github.com/charmbracelet/x/ansi"

	"thuky/meeting/lang"
	"thuky/tui/internal/text"
	"thuky/tui/internal/widget"
	"thuky/tui/internal/widget/request"
	"thuky/tui/internal/widget/theme"
)

var frame = widget.Frame{W: 80, H: 24, Theme: theme.New(theme.Dark, true, theme.TrueColour)}

// plainView returns the view of d without styles.
func plainView(d Dialog) string {
	box, _ := d.View(frame)
	return ansi.Strip(box)
}

func keyPress(code rune) tea.KeyPressMsg { return tea.KeyPressMsg{Code: code} }

func ctrlKey(letter rune) tea.KeyPressMsg { return tea.KeyPressMsg{Code: letter, Mod: tea.ModCtrl} }

// testAnswer is a request that carries any value that a test wants a dialog to
// return.
type testAnswer struct{ value any }

func (testAnswer) IsRequest() {}

// unwrap returns the value of a testAnswer, and any other request unchanged.
func unwrap(r request.Request) any {
	if answer, ok := r.(testAnswer); ok {
		return answer.value
	}
	return r
}

// sendAll sends msgs to d and returns the results of the last update.
func sendAll(d Dialog, msgs ...tea.Msg) (done bool, out any) {
	var last request.Request
	for _, msg := range msgs {
		done, last = d.Update(frame, msg)
	}
	return done, unwrap(last)
}

// acceptAnything is a submit function that never fails.
func acceptAnything([]string) (request.Request, error) { return nil, nil }

var errName = errors.New("no name")

// newPersonForm returns a form with a name, a choice, a text area and an
// office. The focus is on the name.
func newPersonForm() *Form {
	fields := []Field{
		{Label: text.PersonName, Value: "Thư ký"},
		{Label: text.Role, Value: "hai", Choice: Choice{Options: []string{"một", "hai", "ba"}}, Hint: "một trong ba"},
		{Label: text.Note, TextBox: TextBox{Lines: 3}},
		{Label: text.Office},
	}
	fm := NewForm("Cán bộ", fields, error.Error, func(v []string) (request.Request, error) {
		if v[0] == "" {
			return nil, errName
		}
		return testAnswer{v}, nil
	})
	sendAll(fm, keyPress(tea.KeyUp), keyPress(tea.KeyUp)) // The focus starts in the first empty field.
	return fm
}

func TestForm_FillsFieldsInOrder(t *testing.T) {
	fm := newPersonForm()
	sendAll(fm, append([]tea.Msg{keyPress(tea.KeyEnd)}, keyPresses(" đoàn ")...)...)
	sendAll(fm, enter, right, right, tab)            // wraps to the first choice
	sendAll(fm, append(keyPresses("a"), enter)...)   // adds a line
	sendAll(fm, append(keyPresses("b"), up, tab)...) // Up stays in the text area.
	done, out := sendAll(fm, append(keyPresses("Phó"), keyPress(tea.KeyEnter))...)
	got, _ := out.([]string)
	if !done || !slices.Equal(got, []string{"Thư ký đoàn", "một", "a\nb", "Phó"}) {
		t.Errorf("done = %t, result = %q", done, out)
	}
}

func TestForm_SubmitsFromAnyFieldAndShowsError(t *testing.T) {
	fm := newPersonForm()
	sendAll(fm, ctrlKey('u'))
	if done, _ := sendAll(fm, ctrlKey('s')); done || !strings.Contains(plainView(fm), "! no name") {
		t.Fatalf("the invalid form was submitted or shows no error:\n%s", plainView(fm))
	}
	sendAll(fm, keyPresses("Thư ký")...)
	if done, out := sendAll(fm, ctrlKey('s')); !done || out == nil {
		t.Errorf("done = %t, result = %v", done, out)
	}
}

func TestForm_CancellingChangesNeedsEscTwice(t *testing.T) {
	if done, _ := sendAll(newPersonForm(), keyPress(tea.KeyEscape)); !done {
		t.Error("Esc did not close an unchanged form")
	}
	fm := newPersonForm()
	sendAll(fm, keyPresses("!")...)
	if done, _ := sendAll(fm, escape); done || !strings.Contains(plainView(fm), text.FormLeave[lang.Vietnamese]) {
		t.Fatal("the first Esc closed a changed form or showed no prompt")
	}
	if done, _ := sendAll(fm, keyPresses("!")[0], keyPress(tea.KeyEscape)); done {
		t.Error("Esc closed the form although another key followed the first Esc")
	}
	if done, out := sendAll(fm, keyPress(tea.KeyEscape)); !done || out != nil {
		t.Errorf("done = %t, result = %v", done, out)
	}
}

func TestForm_CursorFollowsTypedText(t *testing.T) {
	fm := newPersonForm()
	for _, msgs := range [][]tea.Msg{nil, {keyPress(tea.KeyTab), keyPress(tea.KeyTab)}, {keyPress(tea.KeyTab)}} {
		sendAll(fm, msgs...)
		sendAll(fm, keyPresses("Ngọc")...)
		box, cursor := fm.View(frame)
		if cursor == nil {
			t.Fatal("there is no cursor")
		}
		line := strings.Split(ansi.Strip(box), "\n")[cursor.Y]
		if before := ansi.Truncate(line, cursor.X, ""); !strings.HasSuffix(before, "Ngọc") {
			t.Errorf("the text before the cursor is %q", before)
		}
	}
}

func TestForm_FocusedFieldStaysVisible(t *testing.T) {
	low := frame
	low.H = 9
	fm := newPersonForm()
	for range 9 {
		sendAll(fm, keyPress(tea.KeyTab))
		box, cursor := fm.View(low)
		lines := strings.Split(ansi.Strip(box), "\n")
		if len(lines) > low.H || !strings.Contains(box, "▸") {
			t.Errorf("%d lines:\n%s", len(lines), ansi.Strip(box))
		}
		if cursor != nil && (cursor.Y < 1 || cursor.Y >= len(lines)-1) {
			t.Errorf("the cursor is at line %d of %d", cursor.Y, len(lines))
		}
	}
}

func newMemberPick() *Pick {
	return NewPick("Đơn vị", []Option{
		{Label: "Văn phòng Bộ", Result: testAnswer{"vp"}},
		{Label: "Thanh tra Bộ", Result: testAnswer{"tt"}},
		{Label: "Vụ Tổ chức cán bộ", Result: testAnswer{"tc"}, DisabledReason: "đã có"},
	}, func(s string) request.Request { return testAnswer{"new: " + s} })
}

func TestPick_FiltersAndChooses(t *testing.T) {
	for keys, want := range map[string]string{
		"thanh": "tt", "TRA BO": "tt", "phòng": "vp",
		"ngoài": "new: ngoài", "Hòa An": "new: Hòa An", "An Bộ": "new: An Bộ",
	} {
		if done, out := sendAll(newMemberPick(), append(keyPresses(keys), enter)...); !done || out != want {
			t.Errorf("%q chooses %v", keys, out)
		}
	}
	p := newMemberPick()
	done, _ := sendAll(p, toEnd, keyPress(tea.KeyPgDown), enter)
	if done || !strings.Contains(plainView(p), "! đã có") {
		t.Errorf("the disabled option was chosen or shows no reason:\n%s", plainView(p))
	}
	if done, out := sendAll(p, keyPress(tea.KeyPgUp), up, down, enter); !done || out != "tt" {
		t.Errorf("the arrows choose %v", out)
	}
	if done, out := sendAll(newMemberPick(), keyPresses("x")[0], keyPress(tea.KeyEscape)); !done || out != nil {
		t.Errorf("Esc chooses %v", out)
	}
	strict := NewPick("Đơn vị", []Option{{Label: "Văn phòng Bộ", Result: testAnswer{"vp"}}}, nil)
	if done, _ := sendAll(strict, append(keyPresses("xyz"), keyPress(tea.KeyEnter))...); done {
		t.Error("free text was accepted without a freeText function")
	}
}

func TestReader_ScrollingStopsAtEnd(t *testing.T) {
	r := NewReader("Trợ giúp", func(widget.Frame) []string {
		var out []string
		for i := range 50 {
			out = append(out, "dòng "+string(rune('A'+i%26)))
		}
		return append(out, "hết")
	})
	if strings.Contains(plainView(r), "hết") {
		t.Fatal("the last line is visible before scrolling")
	}
	sendAll(r, keyPress(tea.KeyEnd))
	end := plainView(r)
	if !strings.Contains(end, "hết") {
		t.Fatalf("the last line is not visible after End:\n%s", end)
	}
	sendAll(r, keyPress(tea.KeyDown), keyPress(tea.KeyPgDown), keyPress(tea.KeySpace))
	if plainView(r) != end {
		t.Error("the reader scrolled past the end")
	}
	sendAll(r, keyPress(tea.KeyUp))
	if plainView(r) == end {
		t.Error("Up did not scroll back from the end")
	}
	if done, _ := sendAll(r, keyPress(tea.KeyHome), keyPress(tea.KeyEscape)); !done {
		t.Error("Esc did not close the reader")
	}
}

// Long labels that differ only at the end must not be truncated to the same
// text.
func TestForm_TruncatedLabelsStayDistinct(t *testing.T) {
	label := func(s string) lang.Text {
		long := "Ban Quản lý khu vực đồng bằng sông Cửu Long và các tỉnh duyên hải số " + s
		return lang.Text{long, long}
	}
	form := NewForm("Nhập số liệu", []Field{{Label: label("1")}, {Label: label("2")}}, nil, acceptAnything)
	drawn := plainView(form)
	for _, want := range []string{"số 1 ", "số 2 "} {
		if !strings.Contains(drawn, want) {
			t.Errorf("%q is missing from\n%s", want, drawn)
		}
	}
}

func TestForm_CtrlASelectsWholeValue(t *testing.T) {
	table := Field{Value: "Chair | An\nClerk", TextBox: TextBox{Lines: 4, Tabular: true}}
	for _, field := range []Field{{Value: "Chair"}, table} {
		form := NewForm("Signers", []Field{field}, error.Error, acceptAnything)
		sendAll(form, keyPress(tea.KeyLeft), ctrlKey('a'), tea.KeyPressMsg{Code: 'x', Text: "x"})
		if got := form.AllText(); got != "x" {
			t.Errorf("typing over %q gave %q", field.Value, got)
		}
		sendAll(form, ctrlKey('z'))
		if got := form.AllText(); got != field.Value {
			t.Errorf("undoing gave %q, want %q", got, field.Value)
		}
	}
}

// tmux sends each "\r\n" of a paste as "\r\r".
func TestForm_KeepsTablePastedThroughTmux(t *testing.T) {
	paste := func(lineBreak string) string {
		form := NewForm("Motion", []Field{{TextBox: TextBox{Markup: true}}}, error.Error, acceptAnything)
		sendAll(form, tea.PasteMsg{Content: "Item\tCost" + lineBreak + "Shed\t400" + lineBreak + "Gate\t90"})
		return form.AllText()
	}
	if got, want := paste("\r\r"), paste("\n"); got != want {
		t.Errorf("the field has %q, want %q", got, want)
	}
}
