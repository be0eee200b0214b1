package input

import (
	"unicode/utf8"

	tea "charm.land/bubbletea/v2"
	"golang.org/x/text/unicode/norm"
)

// maxComposed is more code points than an input method deletes at once.
const maxComposed = 32

// A composer remembers the code points that were typed last. An input method that
// sends accents as combining marks, such as UniKey with its decomposed table, sends
// one Backspace for each code point. Text inputs compose a letter with its marks,
// so that they would delete too much. The zero value has seen no key.
type composer struct {
	typed     []rune
	restoring bool // the next key is the result of letterToRestore, which typed already has
}

// reset forgets the typed code points. Call it when they may no longer be in front of
// the cursor, as after a click or a paste.
func (c *composer) reset() { c.typed = nil }

// letterToRestore notes a key press. If key is a Backspace that deletes a
// combining mark, it returns the letter without that mark, which the caller must
// type after the Backspace. Otherwise it returns 0.
func (c *composer) letterToRestore(key tea.KeyPressMsg) rune {
	switch {
	case c.restoring:
		c.restoring = false
	case key.Text != "":
		c.typed = append(c.typed, []rune(key.Text)...)
		c.typed = c.typed[max(0, len(c.typed)-maxComposed):]
	case key.String() == "backspace" && len(c.typed) > 0:
		before := norm.NFC.String(string(c.typed))
		c.typed = c.typed[:len(c.typed)-1]
		after := norm.NFC.String(string(c.typed))
		if utf8.RuneCountInString(after) == utf8.RuneCountInString(before) {
			letter, _ := utf8.DecodeLastRuneInString(after)
			return letter
		}
	default:
		c.reset()
	}
	return 0
}
