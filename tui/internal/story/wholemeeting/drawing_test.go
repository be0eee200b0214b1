package wholemeeting_test

import (
	"maps"
	"math/rand/v2"
	"regexp"
	"slices"
	"strconv"
	"testing"

	"thuky/meeting/seeded"
	"thuky/tui/internal/story"
	"thuky/tui/internal/story/storytest"
)

func TestDrawing_ChangesNoEventOfMeeting(t *testing.T) {
	for _, m := range seeded.Sample(samples) {
		t.Run(m.name, func(t *testing.T) {
			t.Parallel()
			wantSameEvents(t, func(draws bool) *story.Story {
				s := m.start(t, story.NewBackend(), m.arrive)
				s.DrawsAlways = draws
				for _, next := range m.steps(t) {
					s.take(next)
				}
				return s.Story
			})
		})
	}
}

func TestDrawing_ChangesNoEventOfRandomKeys(t *testing.T) {
	t.Parallel()
	states := storytest.StartingStates()
	for _, state := range slices.Sorted(maps.Keys(states)) {
		for seed := range story.Repeats(2, 40) {
			wantSameEvents(t, func(draws bool) *story.Story {
				p := storytest.NewFuzzer(t, rand.New(rand.NewPCG(seed, 7)), states[state])
				p.DrawsAlways = draws
				for n := 0; n < 150 && !p.Ended(); n++ {
					p.Wait(1)
					p.Send(p.RandomInput())
				}
				return p.Story
			})
		}
	}
}

// wantSameEvents fails the test unless hold records the same events whether or not it draws after each message.
func wantSameEvents(t *testing.T, hold func(draws bool) *story.Story) {
	t.Helper()
	drawn, undrawn := eventLines(hold(true).Backend), eventLines(hold(false).Backend)
	for i := range min(len(drawn), len(undrawn)) {
		if drawn[i] != undrawn[i] {
			t.Fatalf("drawing changed the event\n%s to\n%s", undrawn[i], drawn[i])
		}
	}
	if len(drawn) != len(undrawn) {
		t.Fatalf("drawing changed the number of events from %d to %d", len(undrawn), len(drawn))
	}
}

// newID matches an ID from [story.Backend.NewID].
var newID = regexp.MustCompile(`\bn\d+`)

// eventLines returns the type and payload of each event in b. It numbers the IDs in the order of their first
// use, because drawing may reserve one for a command that is never given.
func eventLines(b *story.Backend) (lines []string) {
	numbers := map[string]string{}
	renumber := func(id string) string {
		if numbers[id] == "" {
			numbers[id] = "#" + strconv.Itoa(len(numbers))
		}
		return numbers[id]
	}

	for _, id := range b.Order {
		for _, e := range b.Records[id] {
			lines = append(lines, e.Kind+" "+newID.ReplaceAllStringFunc(string(e.Body), renumber))
		}
	}
	return lines
}
