package terminal

import (
	"strings"
	"time"

	tea "charm.land/bubbletea/v2"
)

// A Burst collects keys that arrive without a pause, to recognise a paste on a
// console that sends pastes as key presses. The zero value is empty.
type Burst struct {
	keys  []tea.KeyPressMsg
	count int // keys ever added; identifies the pause after each

	text         strings.Builder // typed by keys
	hasLetter    bool            // text has a character other than a separator
	hasBreak     bool            // a tab or line break follows that character
	hasLineBreak bool            // one such separator is a line break
	pastingRows  bool            // another character follows that separator
}

const (
	// pause is shorter than a person takes between a value, Tab and the next
	// value.
	pause = 30 * time.Millisecond
	// pauseInPaste ends a paste. It allows for the gaps of a busy computer.
	pauseInPaste = 250 * time.Millisecond
	// pasteLength is more keys than a person or an input method sends at once.
	pasteLength = 64
)

// Pending reports whether the burst is holding back any keys.
func (b *Burst) Pending() bool { return len(b.keys) > 0 }

// HasLineBreak reports whether a line break follows a character of the burst.
func (b *Burst) HasLineBreak() bool { return b.hasLineBreak }

// Accepts reports whether key can be the next key of a paste. A tab or a line
// break can begin one only if takesRows is true.
func (b *Burst) Accepts(key tea.KeyPressMsg, takesRows bool) bool {
	_, separator := separators[key.String()]
	if key.Text != "" {
		return true
	}
	return separator && (takesRows || b.Pending())
}

// Add buffers a key press for which Accepts returned true. It returns a delay
// and a sequence number: after that delay, the caller must pass the number to
// End. If takesRows is true, a tab or line break between characters makes the
// burst count as a paste, however short it is.
func (b *Burst) Add(key tea.KeyPressMsg, takesRows bool) (wait time.Duration, number int) {
	b.keys = append(b.keys, key)
	b.count++
	if key.Text != "" {
		b.text.WriteString(key.Text)
		b.hasLetter = true
		if takesRows && b.hasBreak {
			b.pastingRows = true
		}
	} else {
		b.text.WriteByte(separators[key.String()])
		b.hasBreak = b.hasLetter
		b.hasLineBreak = b.hasLineBreak || (b.hasLetter && key.String() != "tab")
	}
	if b.isPaste() {
		return pauseInPaste, b.count
	}
	return pause, b.count
}

// separators maps the name of each key that a pasted tab or line break arrives
// as to the character that was pasted.
var separators = map[string]byte{"tab": '\t', "enter": '\r', "ctrl+j": '\n'}

// isPaste reports whether the keys so far are a paste.
func (b *Burst) isPaste() bool {
	return b.hasLetter && (b.pastingRows || len(b.keys) >= pasteLength)
}

// End returns the result of Flush, unless more keys have arrived since the call
// to Add that returned the given number. In that case it returns nil.
func (b *Burst) End(number int) []tea.Msg {
	if number != b.count {
		return nil
	}
	return b.Flush()
}

// Flush empties the burst and returns its contents, as one paste or as the
// original keys.
func (b *Burst) Flush() []tea.Msg {
	var msgs []tea.Msg
	if b.isPaste() {
		msgs = append(msgs, tea.PasteMsg{Content: b.text.String()})
	} else {
		for _, key := range b.keys {
			msgs = append(msgs, key)
		}
	}
	*b = Burst{count: b.count}
	return msgs
}
