package meeting

import (
	"errors"
	"reflect"
	"slices"
	"testing"

	"pgregory.net/rapid"

	"thuky/meeting/slice"
)

// The harness applies one event at a time, and so takes no shortcuts.
func TestFold_ShortcutsNeverChangeState(t *testing.T) {
	t.Parallel()
	names := slice.Map(states, func(s state) string { return s.name })
	created := filter(names, func(name string) bool { return name != "empty" })
	typing := []string{"minutes-edited/2", "minutes-edited/2", "decision-made/1", "item-begun/1", "units-marked/1"}

	rapid.Check(t, func(t *rapid.T) {
		d := newGeneratorAt(t, created)
		for range 80 {
			kinds := [][]string{randomKinds(), randomKinds(), typing}[d.upTo(2)]
			if _, err := d.tryRandomEvent(kinds); err != nil || d.coinFlip() {
				continue
			}
			if last, err := d.r.m.LastAction(); err == nil {
				d.r.undoIfAllowed(last)
			}
		}

		d.r.checkConsistent()
		d.r.wantEveryStateOfRecord()
		if doubts := d.r.m.Doubts(); doubts != nil {
			t.Fatalf("the record has the doubts %v", doubts)
		}
	})
}

// undoIfAllowed undoes the user action that begins with s, unless the rules refuse that.
func (r *harness) undoIfAllowed(s *Step) {
	if b, err := r.m.EventToUndo(s); err == nil && r.m.Check(b, r.now) == nil {
		r.do(b)
	}
}

func TestReplay_DoesNotRebuildForSlip(t *testing.T) {
	t.Parallel()
	r := newHarnessAt(t, "item")
	slip := r.m.Head().Seq + 1
	r.do(DecisionMade{"slip", "Mua máy"}, Undone{slip}, DecisionMade{"kept", "Thuê máy"})

	var members []*Unit // a rebuild makes new ones
	r.m.Replay(func(before *Meeting, s Step) {
		if s.Event.Seq >= slip {
			members = append(members, before.Units[0])
		}
	})
	if len(slices.Compact(members)) != 1 {
		t.Error("the undo rebuilt the meeting")
	}
}

func TestFold_TakesNoShortcutAfterReopenedCount(t *testing.T) {
	t.Parallel()
	r := newHarnessAt(t, "decided")
	key := DecisionKey("typed")
	r.do(MinutesEdited{
		Entries: []EntryEdit{{Key: key, Lines: []string{"Mua máy"}, Fact: Fact{Text: "Mua máy"}}},
		Orders:  []SectionOrder{{ItemSection("i1"), []EntryKey{key}}},
	})
	r.do(CountReopened{Round: "r1", Reason: "đếm nhầm"}, ItemNoted{"i1", "một"})
	r.checkConsistent()

	r.undo()
	r.checkConsistent()
}

func TestFold_RejectsInvalidSlip(t *testing.T) {
	t.Parallel()
	r := newHarnessAt(t, "item")
	slip := r.forge(ItemNoted{"unknown", "một"}, r.now)
	raw, _ := EncodeBody(Undone{slip.Seq})
	undo := Event{At: slip.At, Occurred: slip.At, Seat: slip.Seat, Kind: Undone{}.Kind(), Body: raw}.Seal(slip)

	if _, err := Fold(append(r.events, slip, undo)); !errors.Is(err, ErrUnknown) {
		t.Errorf("the error is %v, want %v", err, ErrUnknown)
	}
}

func TestFold_KeepsSlipIfItsUndoIsInvalid(t *testing.T) {
	t.Parallel()
	r := newHarnessAt(t, "item")
	r.do(DecisionMade{"slip", "Mua máy"})

	got, err := Fold(append(r.events, r.forge(Undone{1}, r.now)))
	if err == nil || !reflect.DeepEqual(got, r.m) {
		t.Errorf("the error is %v, and the state is\n%s\nwant\n%s", err, dumpJSON(got), dumpJSON(r.m))
	}
}
