package dialog

import (
	"math/rand/v2"
	"reflect"
	"slices"
	"strings"
	"testing"

	tea "charm.land/bubbletea/v2"
	"golang.org/x/text/unicode/norm"
	"pgregory.net/rapid"

	"thuky/meeting/name"
	"thuky/meeting/seeded"
	"thuky/tui/internal/widget"
	"thuky/tui/internal/widget/theme"
)

// keyPresses returns one key press for each rune of s, as a terminal sends
// typed text.
func keyPresses(s string) []tea.Msg {
	var out []tea.Msg
	for _, r := range s {
		out = append(out, tea.KeyPressMsg{Code: r, Text: string(r)})
	}
	return out
}

var backspace = tea.KeyPressMsg{Code: tea.KeyBackspace}

// telexKeyPresses returns the keys that Unikey and similar input methods send
// for s. Each syllable arrives without diacritics. Then come backspaces up to
// the first letter that changes, and the rest of the syllable with diacritics.
func telexKeyPresses(s string) []tea.Msg {
	var out []tea.Msg
	for i, syllable := range strings.Split(norm.NFC.String(s), " ") {
		if i > 0 {
			out = append(out, keyPresses(" ")...)
		}
		plain := []rune(name.Fold(syllable))
		letters := []rune(syllable)
		if len(plain) != len(letters) {
			out = append(out, keyPresses(syllable)...)
			continue
		}
		out = append(out, keyPresses(string(plain))...)
		first := 0
		for first < len(letters) && letters[first] == plain[first] {
			first++
		}
		for range len(letters) - first {
			out = append(out, backspace)
		}
		out = append(out, keyPresses(string(letters[first:]))...)
	}
	return out
}

// inputMethods returns the messages by which s can reach a terminal program,
// keyed by input method.
func inputMethods(s string) map[string][]tea.Msg {
	return map[string][]tea.Msg{
		"NFC":       keyPresses(norm.NFC.String(s)),
		"NFD":       keyPresses(norm.NFD.String(s)),
		"telex":     telexKeyPresses(s),
		"paste":     {tea.PasteMsg{Content: s}},
		"paste NFD": {tea.PasteMsg{Content: norm.NFD.String(s)}},
		"clusters":  clusterKeyPresses(s),
	}
}

// clusterKeyPresses returns one key press for each letter of s together with
// its combining marks, as some terminals send them.
func clusterKeyPresses(s string) []tea.Msg {
	var out []tea.Msg
	var it norm.Iter
	it.InitString(norm.NFD, s)
	for !it.Done() {
		text := string(it.Next())
		out = append(out, tea.KeyPressMsg{Code: []rune(text)[0], Text: text})
	}
	return out
}

var sentences = []string{
	"Nguyễn Thị Ngọc Ánh", "Vụ Các vấn đề chung về xây dựng pháp luật", "thủy điện Hòa Bình", "ĐƯỜNG Ờ Ợ", "quá ướt",
	"M̃ẫu Q̣uản tr̂̃ị",
}

func TestLineInput_SameValueFromEveryInputMethod(t *testing.T) {
	for _, s := range sentences {
		for method, msgs := range inputMethods(s) {
			in := newLineInput("")
			in.setFocus(true)
			for _, msg := range msgs {
				in.update(msg)
				if !norm.NFC.IsNormalString(in.m.Value()) {
					t.Fatalf("%s: the intermediate value %q is not in NFC", method, in.m.Value())
				}
			}
			if want := norm.NFC.String(s); in.value() != want || in.m.Position() != len([]rune(want)) {
				t.Errorf("%s: %q with the cursor at %d, want %q", method, in.value(), in.m.Position(), want)
			}
		}
	}
}

func TestAreaInput_SameValueFromEveryInputMethod(t *testing.T) {
	for _, s := range sentences {
		for method, msgs := range inputMethods(s) {
			in := newAreaInput("Dòng trên\n", 5, false)
			in.setFocus(true)
			for _, msg := range msgs {
				in.update(msg)
			}
			want := norm.NFC.String(s)
			if in.value() != "Dòng trên\n"+want || in.m.Line() != 1 || in.m.Column() != len([]rune(want)) {
				t.Errorf("%s: %q with the cursor at %d, %d, want %q",
					method, in.value(), in.m.Line(), in.m.Column(), want)
			}
		}
	}
}

func TestInput_InsertsAtCursor(t *testing.T) {
	for method, msgs := range inputMethods("Thị Ngọc") {
		for _, in := range []input{newLineInput("Nguyễn Ánh"), newAreaInput("Nguyễn Ánh", 3, false)} {
			in.setFocus(true)
			for range len([]rune("Ánh")) {
				in.update(tea.KeyPressMsg{Code: tea.KeyLeft})
			}
			for _, msg := range append(msgs, keyPresses(" ")...) {
				in.update(msg)
			}
			in.update(backspace)
			in.update(keyPresses("!")[0])
			if got := in.value(); got != "Nguyễn Thị Ngọc!Ánh" {
				t.Errorf("%s in a %T: %q", method, in, got)
			}
		}
	}
}

func TestInput_MultilinePaste(t *testing.T) {
	for _, breaks := range []string{"\n", "\r", "\r\n"} {
		pasted := tea.PasteMsg{Content: "  Văn phòng Bộ " + breaks + "Thanh tra Bộ\tông An" + breaks}
		line, area, table := newLineInput(""), newAreaInput("", 4, false), newAreaInput("", 4, true)
		for _, in := range []input{line, area, table} {
			in.setFocus(true)
			in.update(pasted)
		}
		if got := line.value(); got != "Văn phòng Bộ Thanh tra Bộ ông An" {
			t.Errorf("a line has %q", got)
		}
		if got := area.value(); got != "Văn phòng Bộ\nThanh tra Bộ ông An" {
			t.Errorf("a text has %q", got)
		}
		if got := table.value(); got != "Văn phòng Bộ\nThanh tra Bộ | ông An" {
			t.Errorf("a table has %q", got)
		}
	}
}

// Word puts a tab between a list marker and its text, and uses bullets from its
// own symbol fonts.
func TestAreaInput_PasteOfWordList(t *testing.T) {
	in := newAreaInput("", 4, false)
	in.setFocus(true)
	in.update(tea.PasteMsg{Content: "\uf0b7\tHoàn thành\r1.\tGiao Vụ An\r\ta)\tbáo cáo"})
	if got := in.value(); got != "• Hoàn thành\n1. Giao Vụ An\na) báo cáo" {
		t.Errorf("%q", got)
	}
}

func TestInput_StripsControlSequences(t *testing.T) {
	for _, in := range []input{newLineInput(""), newAreaInput("", 4, false)} {
		in.setFocus(true)
		in.update(tea.PasteMsg{Content: "a\x1b[31mđỏ\x1b]0;t\x07\u202ebidi\x00"})
		if got := in.value(); got != "ađỏbidi" {
			t.Errorf("a %T has %q", in, got)
		}
	}
}

// A text of 200 lines is kept whole, whether it is pasted or is the initial
// value.
func TestAreaInput_KeepsLongText(t *testing.T) {
	var lines []string
	for range 200 {
		lines = append(lines, "Các đơn vị nhất trí.")
	}
	long := strings.Join(lines, "\n")
	pasted := newAreaInput("", 8, false)
	pasted.setFocus(true)
	pasted.update(tea.PasteMsg{Content: long})
	for name, in := range map[string]input{"pasted": pasted, "opened": newAreaInput(long, 8, false)} {
		if n := strings.Count(in.value(), "\n") + 1; n != 200 {
			t.Errorf("%s: %d lines are left", name, n)
		}
	}
	pasted.update(tea.KeyPressMsg{Code: tea.KeyEnter})
	pasted.update(keyPresses("!")[0])
	if !strings.HasSuffix(pasted.value(), "\n!") {
		t.Error("no further line can be typed")
	}
}

// After any sequence of keys, the value is in NFC and the cursor is within it.
func TestInput_StaysNormalisedUnderRandomKeys(t *testing.T) {
	keys := []tea.KeyPressMsg{
		backspace,
		{Code: tea.KeyLeft},
		{Code: tea.KeyRight},
		{Code: tea.KeyHome},
		{Code: tea.KeyEnd},
		{Code: tea.KeyDelete},
		{Code: tea.KeyUp},
		{Code: tea.KeyDown},
		{Code: tea.KeyEnter},
	}
	letters := []rune("aâeêoơuưdđ \u0301\u0300\u0309\u0303\u0323\u0302\u031b\u0306")
	rapid.Check(t, func(t *rapid.T) {
		line, area := newLineInput(""), newAreaInput("", 4, false)
		line.setFocus(true)
		area.setFocus(true)
		for range rapid.IntRange(0, 30).Draw(t, "n") {
			var key tea.KeyPressMsg
			if rapid.Bool().Draw(t, "letter") {
				r := rapid.SampledFrom(letters).Draw(t, "r")
				key = tea.KeyPressMsg{Code: r, Text: string(r)}
			} else {
				key = rapid.SampledFrom(keys).Draw(t, "key")
			}
			if key.Code != tea.KeyEnter {
				line.update(key)
			}
			area.update(key)
			if v := line.m.Value(); !norm.NFC.IsNormalString(v) || line.m.Position() > len([]rune(v)) {
				t.Fatalf("the line is %q, the cursor at %d", v, line.m.Position())
			}
			v, row, col := area.m.Value(), area.m.Line(), area.m.Column()
			rows := strings.Split(v, "\n")
			if !norm.NFC.IsNormalString(v) || row >= len(rows) || col > len([]rune(rows[row])) {
				t.Fatalf("the text is %q with the cursor at %d, %d", v, row, col)
			}
		}
	})
}

// An empty selection must not survive the deletion of the line on which it
// began.
func TestAreaInput_ClearsEmptySelection(t *testing.T) {
	in := newAreaInput("", 4, false)
	in.setFocus(true)
	for _, msg := range append(keyPresses("ab"),
		keyPress(tea.KeyEnter), tea.KeyPressMsg{Code: tea.KeyDown, Mod: tea.ModShift}, backspace,
		tea.KeyPressMsg{Code: tea.KeyRight, Mod: tea.ModShift}, keyPresses("c")[0]) {
		in.update(msg)
	}
	if got := in.value(); got != "abc" {
		t.Errorf("the text area has %q", got)
	}
}

func TestLineInput_DeleteWordForwardInLastWord(t *testing.T) {
	for _, del := range []tea.KeyPressMsg{{Code: tea.KeyDelete, Mod: tea.ModCtrl}, {Code: 'd', Mod: tea.ModAlt}} {
		in := newLineInput("Văn phòng")
		in.setFocus(true)
		in.update(keyPress(tea.KeyLeft))
		in.update(del)
		if got := in.value(); got != "Văn phòn" {
			t.Errorf("%s leaves %q", del, got)
		}
	}
}

// randomKey returns a letter, a navigation or deletion key, or a combination
// with Shift, Ctrl or Alt.
func randomKey(rng *rand.Rand) tea.KeyPressMsg {
	letters, commands := []rune("ab đ\u0302"), []rune("abcdefhklnptuvwyz")
	moves := []rune{
		tea.KeyLeft, tea.KeyRight, tea.KeyUp, tea.KeyDown, tea.KeyHome, tea.KeyEnd, tea.KeyPgUp, tea.KeyPgDown,
		tea.KeyBackspace, tea.KeyDelete, tea.KeyEnter,
	}
	mods := []tea.KeyMod{tea.ModShift, tea.ModCtrl, tea.ModAlt, tea.ModCtrl | tea.ModShift}
	letter, move, mod := letters[rng.IntN(len(letters))], moves[rng.IntN(len(moves))], mods[rng.IntN(len(mods))]
	switch rng.IntN(10) {
	case 0, 1, 2:
		return tea.KeyPressMsg{Code: letter, Text: string(letter)}
	case 3, 4, 5:
		return tea.KeyPressMsg{Code: move}
	case 6, 7, 8:
		return tea.KeyPressMsg{Code: move, Mod: mod}
	}
	return tea.KeyPressMsg{Code: commands[rng.IntN(len(commands))], Mod: mod}
}

// No sequence of keys makes an input panic or moves its cursor outside the
// text.
func TestInput_RandomKeysNeverPanic(t *testing.T) {
	t.Parallel()
	const keys = 25
	seeds := uint64(200)
	if *seeded.Long {
		seeds = 5000
	}
	for seed := range seeded.SampleSize(seeds) {
		rng := rand.New(rand.NewPCG(seed, 0))
		for _, in := range []input{newLineInput("Văn phòng"), newAreaInput("", 3, false)} {
			in.setFocus(true)
			var trail []string
			press := func() {
				defer func() {
					if cause := recover(); cause != nil {
						t.Fatalf("seed %d: %v after %q", seed, cause, trail)
					}
				}()
				pressed := randomKey(rng)
				trail = append(trail, pressed.String())
				in.update(pressed)
			}
			for range keys {
				press()
				at := in.state()
				if rows := strings.Split(at.value, "\n"); at.row >= len(rows) || at.col > len([]rune(rows[at.row])) {
					t.Fatalf("after %q the cursor is at %d, %d of %q", trail, at.row, at.col, at.value)
				}
			}
			in.view(frame)
		}
	}
}

func TestAreaInput_NeverShowsStaleText(t *testing.T) {
	dark, light := theme.New(theme.Dark, true, theme.TrueColour), theme.New(theme.Light, false, theme.TrueColour)
	frames := []widget.Frame{{W: 30, Theme: dark}, {W: 12, Theme: dark}, {W: 30, Theme: light}}
	list := strings.Repeat("Ann Alder of the north ward\n", 12)
	changes := []func(*areaInput){
		func(*areaInput) {},
		func(in *areaInput) { in.update(tea.KeyPressMsg{Code: 'a', Text: "a"}) },
		func(in *areaInput) { in.update(backspace) },
		func(in *areaInput) { in.update(tea.KeyPressMsg{Code: tea.KeyUp}) },
		func(in *areaInput) { in.update(tea.PasteMsg{Content: list}) },
		func(in *areaInput) { in.setValue(list) },
		func(in *areaInput) { in.restore(inputState{value: "Ben Birch", col: 3}) },
		func(in *areaInput) { in.setFocus(!in.m.Focused()) },
		func(in *areaInput) { in.resize(frames[1]) },
	}

	rapid.Check(t, func(t *rapid.T) {
		in := newAreaInput("", 4, false)
		in.setFocus(true)
		for range 30 {
			rapid.SampledFrom(changes).Draw(t, "change")(in)
			f := rapid.SampledFrom(frames).Draw(t, "frame")
			value := in.value()
			lines, cursor := in.view(f)
			if raw := in.state().value; raw != in.m.Value() {
				t.Fatalf("the state has %q, want %q", raw, in.m.Value())
			}

			in.derived = areaResults{}
			wantLines, wantCursor := in.view(f)
			if value != in.value() || !slices.Equal(lines, wantLines) || !reflect.DeepEqual(cursor, wantCursor) {
				t.Fatalf("%q is shown as %q at %v, want %q as %q at %v", value, lines, cursor, in.value(), wantLines,
					wantCursor)
			}
		}
	})
}
