package randomtest

import (
	"cmp"
	"fmt"
	"math/rand/v2"
	"strings"
	"sync"
	"testing"
	"time"

	"thuky/data/fixture"
	"thuky/tui"
	"thuky/tui/internal/story"
	"thuky/tui/internal/story/storytest"
)

func TestMixedMeetings_GiveSameEventsAtAnySpeed(t *testing.T) {
	fixture.OutsideSample(t)
	count := cmp.Or(*meetingCount, story.Repeats(8, 300))
	for seed := cmp.Or(*onlySeed, 1); count > 0; seed++ {
		// A replay makes its own IDs, so another computer's events would not continue its record.
		if newSession(t, seed, &sync.Map{}).plan.shared {
			continue
		}
		count--
		t.Run(fmt.Sprint("seed=", seed), func(t *testing.T) {
			t.Parallel()
			s := newSession(t, seed, &sync.Map{})
			backend, clock := s.keyTrials.backend, s.keyTrials.clock
			s.holdMeeting()
			for _, slowSaves := range []bool{false, true} {
				twin := &story.Story{T: t, Backend: backend.Clone(), Clock: new(clock)}
				s.replay(hurriedTypist{twin, dice{rand.New(rand.NewPCG(seed, 2))}, slowSaves})
				got, want := strings.Split(storytest.RecordText(twin), "\n"),
					strings.Split(storytest.RecordText(s.Story), "\n")
				for i := range min(len(got), len(want)) { // each ends with an empty line
					if got[i] != want[i] {
						t.Fatalf("with slow saves %v, event %d is\n%s\nwant\n%s\nkeys: %s",
							slowSaves, i+1, got[i], want[i], s.trail)
					}
				}
			}
		})
	}
}

// A hurriedTypist repeats the keys of a session without looking at the screen.
type hurriedTypist struct {
	*story.Story
	dice
	slowSaves bool // a save or a read often lasts for several keys
}

// replay has h send all inputs of the session.
func (s *session) replay(h hurriedTypist) {
	for _, inputs := range append(s.runs[1:], s.keyTrials.inputs) {
		s.start(h.Story, h.ClockTimers, h.takeTimeToSave)
		for i, in := range inputs {
			if i > 0 && inputs[i-1].isRepeat() && !in.isRepeat() { // only a pause shows that a key was let go
				h.Pause(time.Second / 4)
			}
			// The minutes omit a speech of under a second, and typing faster does not shorten a speech.
			if i > 0 && in.duringSpeech && !inputs[i-1].duringSpeech && !in.isRepeat() {
				h.ReleaseCommands()
				h.Pause(time.Second)
			}
			h.send(in)
		}
		h.ReleaseCommands()
		h.Pause(time.Second)
	}
}

// takeTimeToSave makes each saved event move the program's clock by a millisecond, as on a real disk.
// Keys that waited for a slow save would otherwise all record their events at one instant.
func (h hurriedTypist) takeTimeToSave(o *tui.Options) {
	now := o.Now
	o.Now = func() time.Time { return now().Add(time.Duration(h.Backend.EventCount()) * time.Millisecond) }
}

// isRepeat reports whether in is a repeat of a held key.
func (in input) isRepeat() bool { return in.key != "" && in.after < time.Second }

func (h hurriedTypist) send(in input) {
	switch {
	case in.isRepeat():
		h.Pause(in.after)
		h.Program.Press(in.key)
	case in.key != "":
		h.hesitate()
		h.Program.Press(in.key)
	case in.pasted != "":
		h.hesitate()
		h.Paste(in.pasted)
	}
	for _, r := range in.typed {
		h.hesitate()
		h.Type(string(r))
	}
}

// hesitate lets 0.12 to 2 seconds pass. Most pauses are short.
func (h hurriedTypist) hesitate() {
	pause := time.Duration(120+h.IntN(oneOf(h.dice, 1, 150, 150, 1881))) * time.Millisecond
	h.Pause(pause)
	if h.slowSaves && (pause > time.Second || h.chance(15)) {
		h.ReleaseCommands()
		h.HoldCommands()
	}
}
