package teadriver

import (
	"fmt"
	"strings"
	"unicode/utf8"

	tea "charm.land/bubbletea/v2"
)

// NamedKeys maps key names to key codes, for the keys that type no text and for
// the space bar.
var NamedKeys = map[string]rune{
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
	"f13":       tea.KeyF13,
	"f15":       tea.KeyF15,
}

// Key returns the message for the key with the given Bubble Tea name, such as
// "enter", "ctrl+z" or "+". It panics if a basic terminal cannot send the key,
// because no program should rely on such a key.
func Key(name string) tea.KeyPressMsg {
	var key tea.KeyPressMsg
	rest := name
	for prefix, mod := range map[string]tea.KeyMod{"ctrl+": tea.ModCtrl, "shift+": tea.ModShift} {
		if after, ok := strings.CutPrefix(rest, prefix); ok && after != "" {
			key.Mod, rest = mod, after
			break
		}
	}

	code, named := NamedKeys[rest]
	if !named {
		code, _ = utf8.DecodeRuneInString(rest)
	}
	key.Code = code

	sendable := named || utf8.RuneCountInString(rest) == 1
	switch {
	case key.Mod == 0 && (!named || code == tea.KeySpace):
		key.Text = string(code)
	case key.Mod == tea.ModCtrl && !named:
		isLetter := code >= 'a' && code <= 'z'
		sendable = sendable && isLetter && code != 'i' && code != 'm' // Ctrl+I and Ctrl+M are Tab and Enter
	case key.Mod != 0 && code < utf8.RuneSelf: // an ASCII code cannot carry a modifier
		shiftTab := rest == "tab" && key.Mod == tea.ModShift
		ctrlSpace := rest == "space" && key.Mod == tea.ModCtrl
		sendable = shiftTab || ctrlSpace
	}

	if !sendable {
		panic(fmt.Sprintf("a plain terminal cannot send %q", name))
	}
	return key
}

// keyForRune returns the key press that a terminal sends as the character r.
func keyForRune(r rune) tea.KeyPressMsg {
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
