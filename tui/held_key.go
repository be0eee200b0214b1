package tui

import (
	"time"

	tea "charm.land/bubbletea/v2"

	"thuky/tui/internal/widget/dialog"
	"thuky/tui/internal/widget/request"
)

// A terminal reports no release of a key. A held key arrives once, again after a
// delay of about half a second, and from then on at short intervals. When that
// second press arrives, it looks just like a deliberate one. Only the third gives
// it away, so the second is made to wait for as long as the third would take.

// maxRepeatDelay is the longest time after which a held key is expected to repeat
// first. The usual delays are from 250 to 750 ms.
const maxRepeatDelay = 900 * time.Millisecond

// A timedKey is a key press with the time at which it arrived.
type timedKey struct {
	key tea.KeyPressMsg
	at  time.Time
}

// A holdDetector keeps back a press that may be the first repeat of a held key.
// The zero value has seen no key.
type holdDetector struct {
	last    string    // the last key to arrive
	lastAt  time.Time // when it arrived
	waiting []timedKey
	held    bool // the last key is known to be held down
	arrived int  // counts the keys; identifies the pause after each
}

// arrive notes a key press, and returns the presses to handle now. They may
// include earlier ones that were waiting. If decisive is false, key is never kept
// back. Otherwise, the caller must call release unless another key arrives within
// maxRepeatInterval.
func (h *holdDetector) arrive(key tea.KeyPressMsg, decisive bool, now time.Time) []timedKey {
	again, pause := key.String() == h.last, now.Sub(h.lastAt).Abs()
	h.last, h.lastAt = key.String(), now
	h.arrived++
	// A busy computer delivers the repeats unevenly.
	follows := again && pause < reactionTime
	switch {
	case follows && len(h.waiting) > 0 && pause < minRepeatInterval: // buffered, so still in doubt
		h.waiting = append(h.waiting, timedKey{key, now})
		return nil
	case follows && (h.held || len(h.waiting) > 0):
		h.waiting, h.held = nil, true
		return nil
	}
	ready := h.release()
	h.held = false
	if again && decisive && pause >= maxRepeatInterval && pause < maxRepeatDelay {
		h.waiting = []timedKey{{key, now}}
		return ready
	}
	return append(ready, timedKey{key, now})
}

// release returns the presses that are waiting, and forgets them.
func (h *holdDetector) release() []timedKey {
	ready := h.waiting
	h.waiting = nil
	return ready
}

// receiveUnlessHeld handles a key press, unless it repeats a held key that could
// confirm or record something.
func (a *App) receiveUnlessHeld(key tea.KeyPressMsg) tea.Cmd {
	hold, now := &a.keyboard.hold, a.clock.system()
	cmd := a.collectKeys(hold.arrive(key, a.opts.After != nil && a.isDecisive(key), now), now)
	if len(hold.waiting) == 0 {
		return cmd
	}
	number := hold.arrived
	return tea.Batch(cmd, a.sendAfter(maxRepeatInterval, func(time.Time) tea.Msg {
		return request.Run(func() tea.Cmd {
			if number != hold.arrived {
				return nil
			}
			return a.releaseWaitingKeys()
		})
	}))
}

// releaseWaitingKeys handles the presses that were kept back as possible repeats.
func (a *App) releaseWaitingKeys() tea.Cmd {
	return a.collectKeys(a.keyboard.hold.release(), a.clock.system())
}

// collectKeys passes key presses to collectKey in order. now is the system time.
func (a *App) collectKeys(presses []timedKey, now time.Time) tea.Cmd {
	cmds := make([]tea.Cmd, len(presses))
	for i, press := range presses {
		a.keyboard.waited = now.Sub(press.at)
		cmds[i] = a.collectKey(press.key)
	}
	a.keyboard.waited = 0
	return tea.Batch(cmds...)
}

// pressedAt returns the time at which the current key was pressed. The filters for
// accidental keys use it, or a double press that was kept back would seem deliberate.
func (a *App) pressedAt() time.Time { return a.clock.now().Add(-a.keyboard.waited) }

// isDecisive reports whether a press of key could confirm or record something.
// Enter can, except where it starts a line of the minutes or a note. Another key
// can if it has just done so.
func (a *App) isDecisive(key tea.KeyPressMsg) bool {
	if key.String() != "enter" {
		return a.keyboard.current.recorded && a.keyboard.current.key == key.String()
	}
	_, inNote := a.dialogs.Top().(dialog.TextDialog)
	return !inNote && !a.isEditingMinutes()
}
