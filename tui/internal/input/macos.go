package input

import tea "charm.land/bubbletea/v2"

// shiftedKeys maps the keys that macOS Terminal sends for Shift with a function key to that key.
var shiftedKeys = map[rune]rune{tea.KeyF13: tea.KeyF5, tea.KeyF15: tea.KeyF7}

// StandardKey returns Shift+F5 for F13, and Shift+F7 for F15. It returns any other key unchanged.
func StandardKey(key tea.KeyPressMsg) tea.KeyPressMsg {
	if code, ok := shiftedKeys[key.Code]; ok {
		key.Code, key.Mod = code, key.Mod|tea.ModShift
	}
	return key
}
