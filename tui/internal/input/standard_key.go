package input

import (
	"unicode"

	tea "charm.land/bubbletea/v2"
)

// shiftedKeys maps the keys that macOS Terminal sends for Shift with a function key to that key.
var shiftedKeys = map[rune]rune{tea.KeyF13: tea.KeyF5, tea.KeyF15: tea.KeyF7}

// keypadTwins maps each key of the keypad to the same key on the main keyboard.
var keypadTwins = map[rune]rune{
	tea.KeyKp0: '0', tea.KeyKp1: '1', tea.KeyKp2: '2', tea.KeyKp3: '3', tea.KeyKp4: '4',
	tea.KeyKp5: '5', tea.KeyKp6: '6', tea.KeyKp7: '7', tea.KeyKp8: '8', tea.KeyKp9: '9',
	tea.KeyKpPlus: '+', tea.KeyKpMinus: '-', tea.KeyKpMultiply: '*', tea.KeyKpDivide: '/',
	tea.KeyKpEqual: '=', tea.KeyKpDecimal: '.', tea.KeyKpComma: ',', tea.KeyKpSep: ',',

	tea.KeyKpUp: tea.KeyUp, tea.KeyKpDown: tea.KeyDown, tea.KeyKpLeft: tea.KeyLeft, tea.KeyKpRight: tea.KeyRight,
	tea.KeyKpPgUp: tea.KeyPgUp, tea.KeyKpPgDown: tea.KeyPgDown, tea.KeyKpHome: tea.KeyHome, tea.KeyKpEnd: tea.KeyEnd,
	tea.KeyKpInsert: tea.KeyInsert, tea.KeyKpDelete: tea.KeyDelete, tea.KeyKpEnter: tea.KeyEnter,
}

// StandardKey returns key in the one form that the rest of the program knows, whichever terminal
// sent it. It ignores the lock keys, and makes these replacements:
//
//   - A key of the keypad becomes its twin on the main keyboard.
//   - Shift+Backspace and Ctrl+H become Backspace. Shift is often still down when an input method
//     replaces a capital.
//   - F13 and F15 become Shift+F5 and Shift+F7.
func StandardKey(key tea.KeyPressMsg) tea.KeyPressMsg {
	key.Mod &^= tea.ModCapsLock | tea.ModNumLock | tea.ModScrollLock

	if twin, ok := keypadTwins[key.Code]; ok {
		key.Code, key.BaseCode = twin, 0
		if key.Text == "" && key.Mod&^tea.ModShift == 0 && unicode.IsPrint(twin) {
			key.Text = string(twin)
		}
	}
	if code, ok := shiftedKeys[key.Code]; ok {
		key.Code, key.Mod = code, key.Mod|tea.ModShift
	}

	if name := key.String(); name == "shift+backspace" || name == "ctrl+h" {
		return tea.KeyPressMsg{Code: tea.KeyBackspace}
	}
	return key
}
