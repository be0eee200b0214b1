package tui

import (
	"testing"
	"time"

	"thuky/meeting/lang"
	"thuky/tui/internal/screen/ui"
)

// countAccepted presses key after each of pauses, and returns how many presses
// were accepted.
func countAccepted(key string, inDialog bool, pauses ...time.Duration) (accepted int) {
	var k keyboard
	now := time.Date(2026, time.March, 3, 8, 0, 0, 0, time.UTC)
	for _, pause := range pauses {
		now = now.Add(pause)
		if !k.filterRepeat(key, inDialog, now) && !k.filterHastyStep(key, nil, now) {
			accepted++
		}
	}
	return accepted
}

// repeatPause returns n copies of pause.
func repeatPause(pause time.Duration, n int) []time.Duration {
	all := make([]time.Duration, n)
	for i := range all {
		all[i] = pause
	}
	return all
}

func TestFilterRepeat_TellsHeldKeyFromTaps(t *testing.T) {
	held := append([]time.Duration{0, 500 * time.Millisecond}, repeatPause(33*time.Millisecond, 60)...)
	for _, c := range []struct {
		name     string
		key      string
		inDialog bool
		pauses   []time.Duration
		taken    int
	}{
		{"F4 held for two and a half seconds", "f4", false, held, 1},
		{"F4 twice a second, for three seconds", "f4", false, repeatPause(500*time.Millisecond, 6), 3},
		{"F4 tapped eight times a second, for three seconds", "f4", false, repeatPause(125*time.Millisecond, 24), 4},
		{"F4 once a second", "f4", false, repeatPause(time.Second, 5), 5},
		{"Enter held on a screen", "enter", false, repeatPause(33*time.Millisecond, 30), 1},
		{"Enter held in a text of several lines", "enter", true, repeatPause(33*time.Millisecond, 30), 30},
		{"Enter five times a second", "enter", false, repeatPause(200*time.Millisecond, 10), 10},
		{"Esc held in a form", "esc", true, repeatPause(33*time.Millisecond, 30), 1},
		{"an arrow held", "down", false, repeatPause(33*time.Millisecond, 30), 30},
	} {
		if got := countAccepted(c.key, c.inDialog, c.pauses...); got != c.taken {
			t.Errorf("%s: %d presses were accepted, want %d", c.name, got, c.taken)
		}
	}
}

// A key records something only if the user had time to see what it would do.
func TestFilterDoublePress_IgnoresUnseenAction(t *testing.T) {
	begin := ui.Action{Name: lang.Text{"bắt đầu", "begin"}, RecordsAtOnce: true}
	end := ui.Action{Name: lang.Text{"kết thúc", "end"}, RecordsAtOnce: true}
	show := ui.Action{Name: lang.Text{"xem", "show"}}
	for _, c := range []struct {
		name          string
		first, second ui.Action
		pause, disk   time.Duration
		ignored       bool
	}{
		{"pressed twice", begin, end, 200 * time.Millisecond, 0, true},
		{"pressed again after a look", begin, end, 400 * time.Millisecond, 0, false},
		{"pressed again while the disk was slow", begin, end, 700 * time.Millisecond, 600 * time.Millisecond, true},
		{"the same once more, as at a roll call", begin, begin, 150 * time.Millisecond, 0, false},
		{"something that decides nothing", begin, show, 150 * time.Millisecond, 0, false},
		{"held down", begin, begin, 33 * time.Millisecond, 0, true},
	} {
		var k keyboard
		now := time.Date(2026, time.March, 3, 8, 0, 0, 0, time.UTC)
		press := func(act ui.Action) bool {
			k.filterRepeat("space", false, now)
			k.filterDialogOpener("space", nil, now)
			return k.filterDoublePress(act, now)
		}
		if press(c.first) {
			t.Errorf("%s: the first press was ignored", c.name)
		}
		k.markSaved(now.Add(c.disk))
		now = now.Add(c.pause)
		if got := press(c.second); got != c.ignored {
			t.Errorf("%s: second press ignored = %v", c.name, got)
		}
	}
}
