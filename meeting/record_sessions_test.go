package meeting

import (
	"errors"
	"maps"
	"slices"
	"strings"
	"testing"
	"time"

	"pgregory.net/rapid"

	"thuky/meeting/seeded"
)

func (d generator) minutes(most int) time.Duration { return time.Duration(d.upTo(most)) * time.Minute }

// newGenerator returns a generator for a meeting in a random state from states,
// other than "empty".
func newGenerator(t *rapid.T) generator {
	names := make([]string, 0, len(states))
	for _, s := range states[1:] {
		names = append(names, s.name)
	}
	return newGeneratorAt(t, names)
}

// newGeneratorAt returns a generator for a meeting in one of the named states.
func newGeneratorAt(t *rapid.T, names []string) generator {
	r := newHarnessAt(t, rapid.SampledFrom(names).Draw(t, "state"))
	r.t = t
	return generator{t, r}
}

// tryRandomEvent tries to record a random event of one of the given types,
// sometimes backdated. It returns the payload and the error, if the event was
// rejected. It rarely closes the meeting.
func (d generator) tryRandomEvent(kinds []string) (Body, error) {
	b := randomBodies[rapid.SampledFrom(kinds).Draw(d.t, "kind")](d)
	if _, ok := b.(Closed); ok && d.upTo(4) > 0 {
		b = ItemBegun{d.item()}
	}
	d.r.now = d.r.now.Add(d.minutes(2))
	occurred := d.r.now
	if d.upTo(3) == 0 {
		occurred = occurred.Add(-d.minutes(9))
	}
	e, err := d.r.m.Decide(b, d.r.now, occurred, d.r.seat)
	if err == nil {
		if err := d.r.m.Apply(e); err != nil {
			d.t.Fatalf("Decide allows %s, Apply does not: %v", b.Kind(), err)
		}
		d.r.events = append(d.r.events, e)
		return b, nil
	}
	if refusal := new(Refusal); !errors.As(err, &refusal) {
		d.t.Fatalf("%s is refused without a reason: %v", b.Kind(), err)
	}
	_, cannot := EncodeBody(b)
	_, kept := b.(replayChecker) // see TestCheckReplay_AcceptedEventsAreSafe
	// A rule that was added later refuses a new event, but not a stored one.
	later, hasLaterRules := b.(laterRulesChecker)
	breaksOnlyLaterRule := hasLaterRules && d.r.m.checkOriginalRules(b, occurred) == nil &&
		later.checkLaterRules(d.r.m) != nil
	if cannot == nil && !kept && !breaksOnlyLaterRule && d.r.m.Apply(d.r.forge(b, occurred)) == nil {
		d.t.Fatalf("Decide refuses %s, Apply does not: %v", b.Kind(), err)
	}
	return b, err
}

// randomKinds returns the event types that randomBodies can draw, in order. If a type lacks its
// entry, only TestRandomBodies_CoverEveryKind fails.
func randomKinds() []string { return slices.Sorted(maps.Keys(randomBodies)) }

// userActionKinds returns the event types that start a user action, except for
// set-up, undo and redo. An edit of the minutes is not a user action.
func userActionKinds() []string {
	return slices.DeleteFunc(randomKinds(), func(k string) bool {
		undoOrRedo := strings.HasPrefix(k, "undone/") || k == "redone/1"
		isUndoneWithPreviousEvent := slices.Contains([]string{
			"roster-taken/2", "registered/2", "mentions-carried/1", "events-joined/1", "signed-text-stored/1",
		}, k)
		isOutsideUndo := strings.HasPrefix(k, "minutes-edited/") || k == "carried-revised/1" || k == "action-ticked/1"
		return undoOrRedo || isUndoneWithPreviousEvent || isOutsideUndo
	})
}

func TestRandomBodies_CoverEveryKind(t *testing.T) {
	for _, kind := range Kinds() {
		if randomBodies[kind] == nil && !strings.HasPrefix(kind, "created/") {
			t.Errorf("add randomBodies[%q] in record_random_test.go: a function that returns a random payload", kind)
		}
	}
}

// TestMeeting_StaysConsistentUnderRandomEvents applies any events in any order.
// Nothing may panic, a rejected event must change nothing, and an accepted one
// must apply. The meeting must always equal a replay of its record, and no
// recorded payload may be modified.
func TestMeeting_StaysConsistentUnderRandomEvents(t *testing.T) {
	t.Parallel()
	kinds := randomKinds()
	rapid.Check(t, func(t *rapid.T) {
		d := newGenerator(t)
		for range 40 {
			before := *d.r.m
			_, err := d.tryRandomEvent(kinds)
			if err != nil && before.history.last.Seq != d.r.m.history.last.Seq {
				t.Fatal("a refused event is in the record")
			}
			if d.upTo(9) == 0 {
				d.r.checkConsistent() // after a refusal too
			}
		}
		d.r.checkConsistent()
	})
}

// TestUndo_RestoresPreviousState undoes and redoes each event straight after
// recording it.
func TestUndo_RestoresPreviousState(t *testing.T) {
	t.Parallel()
	kinds := userActionKinds()
	rapid.Check(t, func(t *rapid.T) {
		d := newGenerator(t)
		for range 20 {
			before := d.r.snapshot()
			b, err := d.tryRandomEvent(kinds)
			if err != nil {
				continue
			}
			after := d.r.snapshot()
			last, err := d.r.m.LastAction()
			if err != nil {
				if _, ok := b.(RoundDeclared); !ok && d.r.m.ClosedAt.IsZero() {
					t.Fatalf("%s cannot be undone: %v", b.Kind(), err)
				}
				continue
			}
			if last.Event.Seq != d.r.m.Head().Seq {
				t.Fatalf("Ctrl+Z would undo event %d, not %s", last.Event.Seq, b.Kind())
			}
			d.r.undo()
			wantSameState(t, d.r.m, before)
			d.r.redo()
			wantSameState(t, d.r.m, after)
		}
	})
}

func TestUndo_AllThenRedoAll(t *testing.T) {
	t.Parallel()
	kinds := userActionKinds()
	rapid.Check(t, func(t *rapid.T) {
		d := newGenerator(t)
		passed := []*Meeting{d.r.snapshot()}
		for range 30 {
			b, err := d.tryRandomEvent(kinds)
			_, declares := b.(RoundDeclared)
			opensPage := d.r.m.hasOpenAgenda && len(d.r.m.history.done)-1 == d.r.m.openingIndex()
			if (declares || opensPage) && err == nil {
				passed = nil // undo stops here
			}
			if err == nil {
				passed = append(passed, d.r.snapshot())
			}
		}
		if !d.r.m.ClosedAt.IsZero() {
			d.t.Skip("a closed meeting has nothing to undo")
		}
		for i := len(passed) - 2; i >= 0; i-- {
			d.r.undo()
			wantSameState(t, d.r.m, passed[i])
		}
		for _, want := range passed[1:] {
			d.r.redo()
			wantSameState(t, d.r.m, want)
		}
		d.r.checkConsistent()
	})
}

func TestContinue_MatchesDecidingOneByOne(t *testing.T) {
	kinds := randomKinds()
	rapid.Check(t, func(t *rapid.T) {
		d := newGenerator(t)
		held, at := slices.Clone(d.r.events), d.r.now
		var bodies []Body
		var want []Event
		for range 8 {
			b := randomBodies[rapid.SampledFrom(kinds).Draw(d.t, "kind")](d)
			e, err := d.r.m.Decide(b, at, at, SecretarySeat)
			if err != nil {
				_, together := Continue(held, append(slices.Clone(bodies), b), at, SecretarySeat)
				if together == nil || together.Error() != err.Error() {
					t.Fatalf("%s is refused with %v alone, with %v together", b.Kind(), err, together)
				}
				continue
			}
			if err := d.r.m.Apply(e); err != nil {
				t.Fatal(err)
			}
			bodies, want = append(bodies, b), append(want, e)
		}
		got, err := Continue(held, bodies, at, SecretarySeat)
		if err != nil || !slices.EqualFunc(got, want, func(a, b Event) bool { return a.Hash == b.Hash }) {
			t.Fatalf("%d events together, %d one by one: %v", len(got), len(want), err)
		}
	})
}

// BuildPapers builds every document for a meeting. It is set in documents_test.go.
var BuildPapers func(*Meeting)

// TestCheckReplay_AcceptedEventsAreSafe replays random events that bypass the
// rules and only pass checkCanApplyOnLoad. The resulting meeting must be safe
// to query, print, undo and replay. Every event that the rules allow must also
// replay.
func TestCheckReplay_AcceptedEventsAreSafe(t *testing.T) {
	t.Parallel()
	all := randomKinds()
	votes := slices.DeleteFunc(slices.Clone(all), func(kind string) bool {
		b, _ := decoders[kind]([]byte("{}"))
		_, ok := b.(replayChecker)
		return !ok
	})
	read := 0
	rapid.Check(t, func(t *rapid.T) {
		d := newGenerator(t)
		for range 60 {
			kind := rapid.SampledFrom([][]string{all, votes, votes, votes}[d.upTo(3)]).Draw(t, "kind")
			b := randomBodies[kind](d)
			if _, err := EncodeBody(b); err != nil {
				continue
			}
			forged, refused := d.r.forge(b, d.r.now), d.r.m.Check(b, d.r.now)
			err := d.r.m.Apply(forged)
			if err != nil && refused == nil { // the rules judged the event with its derived fields
				forged = d.r.forge(d.r.m.withDerivedFields(b), d.r.now)
				err = d.r.m.Apply(forged)
			}
			switch {
			case err != nil && refused == nil:
				t.Fatalf("%s is allowed, but does not replay: %v", b.Kind(), err)
			case err != nil:
				continue
			case refused != nil:
				read++
			}
			d.r.events = append(d.r.events, forged)
			callVoteQueries(d.r.m)
		}
		d.r.checkConsistent()
		BuildPapers(d.r.m)
	})
	if seeded.Exhaustive() && read == 0 {
		t.Error("no event that the rules reject was replayed, so the test proves nothing")
	}
}

// TestTake_RejectsStaleStep checks that a request is decided again on top of
// what another machine recorded in the meantime.
func TestTake_RejectsStaleStep(t *testing.T) {
	r, asked := newHarnessAt(t, "closed"), RoundOpened{ID: "r1", Election: "flag"}
	first, err := r.m.Validate(asked, r.now, r.now, "secretary/laptop-1")
	if err != nil {
		t.Fatal(err)
	}
	r.useMachine("laptop-2")
	r.do(UnitChanged{NewUnit{ID: "u1", Name: "Báo Pháp luật"}})
	if err := r.m.ApplyValidated(first); !errors.Is(err, ErrChain) {
		t.Fatalf("Take of the stale step: %v, want ErrChain", err)
	}
	r.useMachine("laptop-1")
	r.do(asked)
	if got := r.m.Round("r1").Candidates[0].Name; got != "Báo Pháp luật" {
		t.Errorf("the ballot paper has the old name %s", got)
	}
	r.checkConsistent()
}

// TestCheckSequence_ToleratesEventsOfEarlierRules checks that retiming and undo
// still work in a record with a vote that was opened without a quorum.
func TestCheckSequence_ToleratesEventsOfEarlierRules(t *testing.T) {
	r := newHarnessAt(t, "closed")
	r.useMachine("laptop-1")
	r.do(ItemNoted{"i1", "một"}, UnitsMarked{[]ID{"u1"}, Left})
	noted := r.m.Trail()[len(r.m.Trail())-2].Event
	r.useMachine("laptop-2")
	opened := RoundOpened{ID: "r1", Election: "flag"}
	if err := r.m.Check(opened, r.now); !errors.Is(err, ErrNoQuorum) {
		t.Fatalf("Check: %v, want ErrNoQuorum", err)
	}
	e := r.forge(opened.withDerivedFields(r.m), r.now)
	if err := r.m.Apply(e); err != nil {
		t.Fatal(err)
	}
	r.events = append(r.events, e)
	r.do(Retimed{noted.Seq, noted.Occurred.Add(-time.Second)}, UndoneAlone{noted.Seq + 1})
	if !r.m.Quorum().Met || r.m.Round("r1") == nil {
		t.Error("the departure was not undone, or the vote is gone")
	}
	r.checkConsistent()
}
