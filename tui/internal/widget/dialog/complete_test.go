package dialog

import (
	"strings"
	"testing"

	tea "charm.land/bubbletea/v2"
	"github.com/charmbracelet/x/ansi"

	"thuky/tui/internal/parse/who"
)

// A few letters without diacritics suggest a known name, but only Right accepts
// it.
func TestForm_CompletesKnownNames(t *testing.T) {
	known := []string{"Văn phòng Bộ", "Vụ Pháp luật quốc tế", "Văn phòng Đảng - Đoàn thể"}
	fm := NewForm("", []Field{{Names: Names{Known: who.List{Others: known}}}, {}}, nil, acceptAnything)
	right := tea.KeyPressMsg{Code: tea.KeyRight}
	press := func(msgs ...tea.Msg) {
		for _, m := range msgs {
			fm.Update(frame, m)
		}
	}
	press(keyPresses("v")...)
	if got := fm.suggestion(); got != "" {
		t.Errorf("one letter suggests %q, want no suggestion", got)
	}
	press(keyPresses("an phong d")...)
	box, _ := fm.View(frame)
	if got := fm.suggestion(); got != known[2] || !strings.Contains(ansi.Strip(box), "→ "+known[2]) {
		t.Errorf("the suggestion is %q\n%s", got, ansi.Strip(box))
	}
	if got := fm.values()[0]; got != "van phong d" {
		t.Errorf("the value is %q before the suggestion is accepted", got)
	}
	press(right)
	if got := fm.values()[0]; got != known[2] || fm.suggestion() != "" {
		t.Errorf("after Right the value is %q and the suggestion %q", got, fm.suggestion())
	}
	press(tea.KeyPressMsg{Code: 'z', Mod: tea.ModCtrl})
	if got := fm.values()[0]; got != "van phong d" {
		t.Errorf("after undo the value is %q", got)
	}
	press(tea.KeyPressMsg{Code: tea.KeyLeft}, right) // Inside the text, Right only moves the cursor.
	if got := fm.values()[0]; got != "van phong d" {
		t.Errorf("moving the cursor changed the value to %q", got)
	}
	press(keyPresses("zzz")...)
	if got := fm.suggestion(); got != "" {
		t.Errorf("an unknown name suggests %q", got)
	}
}

// A name that contains a comma or "và" is matched as one name, even if only
// part of it is typed.
func TestNameMatcher_NameContainingSeparator(t *testing.T) {
	known := []string{"Sở Văn hóa, Thể thao và Du lịch", "Sở Lao động - Thương binh và Xã hội", "Sở Y tế"}
	matcher := newNameMatcher(Field{Names: Names{Known: who.List{Expected: known}, IsList: true}})
	for query, want := range map[string]string{
		"sở văn hóa, thể thao":                        known[0],
		"lao động - thương binh và xã hội và sở y tế": known[1] + " và " + known[2],
		"y tế, văn hóa":                               known[2] + ", " + known[0],
	} {
		if got := matcher.match(query); got.completed != want {
			t.Errorf("%q matches %q", query, got.completed)
		}
	}
}
