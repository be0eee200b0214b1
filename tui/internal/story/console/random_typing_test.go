package console_test

import (
	"fmt"
	"maps"
	"math/rand/v2"
	"slices"
	"strconv"
	"testing"

	"thuky/data/fixture"
	"thuky/meeting/seeded"
	"thuky/tui/internal/story"
	"thuky/tui/internal/story/storytest"
)

func TestRandomKeys_NeverQuitOrLoseData(t *testing.T) {
	t.Parallel()
	keys, every := fixture.Times(6, 50), fixture.Times(7, 1)
	all := storytest.StartingStates()
	for at, name := range slices.Sorted(maps.Keys(all)) {
		for i, way := range storytest.NewFuzzer(t, nil, all[name]).DialogOpeners() {
			if (i+at)%every != 0 || !seeded.InSample(i+at) {
				continue
			}
			t.Run(name+"/"+strconv.Itoa(i), func(t *testing.T) {
				p := storytest.NewFuzzer(t, rand.New(rand.NewPCG(uint64(at), uint64(i))), all[name])
				for _, msg := range way {
					p.SendAndCheck(msg)
				}
				for range keys {
					p.SendAndCheck(p.RandomInput())
				}
			})
		}
	}
}

// Drawing after every key must end on the same screen as drawing only once.
func TestView_HasNoSideEffects(t *testing.T) {
	t.Parallel()
	states := storytest.StartingStates()
	for _, name := range seeded.Sample(slices.Sorted(maps.Keys(states))) {
		bodies := states[name]
		for seed := range story.Repeats(1, 15) {
			start := func() *storytest.Fuzzer { return storytest.NewFuzzer(t, rand.New(rand.NewPCG(7, seed)), bodies) }
			often, once := start(), start()
			for range 200 {
				msg := often.RandomInput()
				for _, p := range []*storytest.Fuzzer{often, once} {
					p.Wait(1)
					if !p.Ended() {
						p.Send(msg)
					}
				}
				often.Trail = append(often.Trail, fmt.Sprint(msg))
				often.View()
			}
			if saw, sees := often.View().Content, once.View().Content; saw != sees {
				t.Fatalf("%s %d: after %q it is\n%s\nnot\n%s", name, seed, often.Trail, saw, sees)
			}
		}
	}
}
