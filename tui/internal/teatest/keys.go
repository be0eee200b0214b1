package teatest

import (
	"fmt"
	"strings"
	"unicode/utf8"

	tea "charm.land/bubbletea/v2"
)

// Keys are the keys that write nothing, by their names; space is one that people know by its name.
var Keys = map[string]rune{
	"enter":     tea.KeyEnter,
	"esc":       tea.KeyEscape,
	"tab":       tea.KeyTab,
	"space":     tea.KeySpace,
	"backspace": tea.KeyBackspace,
	"up":        tea.KeyUp,
	"down":      tea.KeyDown,
	"left":      tea.KeyLeft,
	"right":     tea.KeyRight,
	"home":      tea.KeyHome,
	"end":       tea.KeyEnd,
	"pgup":      tea.KeyPgUp,
	"pgdown":    tea.KeyPgDown,
	"delete":    tea.KeyDelete,
	"f1":        tea.KeyF1,
	"f2":        tea.KeyF2,
	"f3":        tea.KeyF3,
	"f4":        tea.KeyF4,
	"f5":        tea.KeyF5,
	"f6":        tea.KeyF6,
	"f7":        tea.KeyF7,
	"f8":        tea.KeyF8,
	"f9":        tea.KeyF9,
	"f10":       tea.KeyF10,
	"f12":       tea.KeyF12,
}

// Key is the message of the key that Bubble Tea calls by this name, such as "enter", "ctrl+z" or "+". It panics for one that a plain
// terminal cannot send: no program can rely on that.
func Key(name string) tea.KeyPressMsg {
	var key tea.KeyPressMsg
	rest := name
	for prefix, mod := range map[string]tea.KeyMod{"ctrl+": tea.ModCtrl, "shift+": tea.ModShift} {
		if after, ok := strings.CutPrefix(rest, prefix); ok && after != "" {
			key.Mod, rest = mod, after
			break
		}
	}
	code, named := Keys[rest]
	if !named {
		code, _ = utf8.DecodeRuneInString(rest)
	}
	key.Code = code
	sent := named || utf8.RuneCountInString(rest) == 1
	switch {
	case key.Mod == 0 && (!named || code == tea.KeySpace):
		key.Text = string(code)
	case key.Mod == tea.ModCtrl && !named: // Ctrl+I and Ctrl+M are Tab and Enter
		sent = sent && code >= 'a' && code <= 'z' && code != 'i' && code != 'm'
	case key.Mod != 0 && code < utf8.RuneSelf: // these have no room for a modifier
		sent = rest == "tab" && key.Mod == tea.ModShift || rest == "space" && key.Mod == tea.ModCtrl
	}
	if !sent {
		panic(fmt.Sprintf("a plain terminal cannot send %q", name))
	}
	return key
}

// letter is the key that a terminal sends as this character.
func letter(r rune) tea.KeyPressMsg {
	switch {
	case r == '\r' || r == '\n':
		return tea.KeyPressMsg{Code: tea.KeyEnter}
	case r == '\t':
		return tea.KeyPressMsg{Code: tea.KeyTab}
	case r == 0:
		return tea.KeyPressMsg{Code: tea.KeySpace, Mod: tea.ModCtrl}
	case r == '\x7f':
		return tea.KeyPressMsg{Code: tea.KeyBackspace}
	case r < ' ':
		return tea.KeyPressMsg{Code: r + 'a' - 1, Mod: tea.ModCtrl}
	}
	return tea.KeyPressMsg{Code: r, Text: string(r)}
}
