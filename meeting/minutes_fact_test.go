package meeting

import (
	"cmp"
	"reflect"
	"slices"
	"testing"

	"pgregory.net/rapid"
)

func init() {
	goldenRecords["every-typed-line"] = func(r *harness) {
		plumber := Fact{Text: "Lan gọi thợ trước 15/01", Owner: "Lan", Due: "2021-01-15"}
		plumber.Mentions = Mentions{Owner: true, Due: true}
		r.do(Created{defaultSetup()}, ItemBegun{"i1"}, DecisionMade{ID: "d1", Text: "Mua máy"})
		r.do(typeLine(DecisionKey("d2"), Fact{Text: "Thay vòi nước"}), typeLine(ActionKey("v1"), plumber),
			ActionDone{"v1", true})
		r.do(changeFact(DecisionKey("d1"), Fact{Text: "Mua hai máy"}), changeFact(DecisionKey("d2"), removed))
		r.undo()
		r.do(Closed{})
	}
	goldenRecords["every-mention"] = func(r *harness) {
		r.do(Created{defaultSetup()}, carryMentioning("f1", "Hà mua loa"), ItemBegun{"i1"}, Closed{})
	}
	sampleBodies = append(sampleBodies,
		func(*harness) Body { return typeLine(DecisionKey("d9"), Fact{Text: "Thay vòi nước"}) },
		func(*harness) Body { return carryMentioning("f9", "Hà mua loa") })
	outcomeTable = append(outcomeTable, "minutes-edited/2 +   + finishing", "follow-ups-carried/3 +")
	randomBodies["follow-ups-carried/3"] = func(d generator) Body { return carryMentioning(d.r.newID(), d.text()) }
	randomBodies["minutes-edited/2"] = func(d generator) Body {
		keys := []EntryKey{
			ActionKey(d.action()), DecisionKey(d.decision()), ActionKey(d.r.newID()), DecisionKey(d.r.newID()),
		}
		key, fact := keys[d.upTo(len(keys)-1)], Fact{Text: cmp.Or(d.text(), " ")}
		return []Body{typeLine(key, fact), changeFact(key, fact), changeFact(key, removed)}[d.upTo(2)]
	}
}

var removed = Fact{Removed: true}

func carryMentioning(id ID, text string) Body {
	action := NewAction{ID: id, Text: text, Owner: "Hà"}
	return FollowUpsCarried{[]CarriedFollowUp{{NewAction: action, Origin: "2019", Mentions: Mentions{Owner: true}}}}
}

// typeLine returns the edit that puts the line of a fact under the second item.
func typeLine(key EntryKey, f Fact) MinutesEdited {
	return MinutesEdited{
		Entries: []EntryEdit{{key, EntryWording{Lines: []string{"Ghi: " + f.Text}, Fact: f}}},
		Orders:  []SectionOrder{{ItemSection("i2"), []EntryKey{key}}},
	}
}

// changeFact returns the edit that corrects or removes a fact without a line.
func changeFact(key EntryKey, f Fact) MinutesEdited {
	return MinutesEdited{Entries: []EntryEdit{{key, EntryWording{Fact: f}}}}
}

func TestFact_OutlastsUndoAndRedo(t *testing.T) {
	r, key := newHarnessAt(t, "item"), ActionKey("v9")
	r.do(typeLine(key, Fact{Text: "Gọi thợ"}), ActionDone{"v9", true})
	r.undo()
	r.do(changeFact(key, removed))
	r.redo()
	r.do(typeLine(key, Fact{Text: "Gọi thợ ngay"}))
	if a := r.m.findAction("v9"); !a.Done || a.Text != "Gọi thợ ngay" || a.Item != "i2" {
		t.Errorf("the action that came back is %+v", a)
	}
	r.undo()
	r.undo() // the start of the item
	if a := r.m.findAction("v9"); a == nil || a.Done {
		t.Errorf("after two undos the action is %+v", a)
	}
	r.checkConsistent()
}

func TestFact_FollowsCorrectionInForm(t *testing.T) {
	r, key := newHarnessAt(t, "item"), DecisionKey("d9")
	r.do(typeLine(key, Fact{Text: "Chi 30"}), DecisionChanged{"d9", "Chi 35"})
	if got := r.m.Wording(key).Lines; !slices.Equal(got, []string{"Ghi: Chi 35"}) {
		t.Errorf("the line is %q", got)
	}
	r.do(DecisionStruck{"d9", "Nhầm"})
	if got := r.m.Wording(key).Lines; got != nil {
		t.Errorf("a cancelled decision has the line %q", got)
	}
}

func TestFact_CorrectionDoesNotReviveUndoneDecision(t *testing.T) {
	r := newHarnessAt(t, "item")
	r.do(DecisionMade{ID: "d9", Text: "Chi 30"}, typeLine(DecisionKey("d9"), Fact{Text: "Chi 35"}))
	r.undo()
	if d := r.m.Decision("d9"); d != nil {
		t.Errorf("the undone decision is %+v", d)
	}
	r.redo()
	if d := r.m.Decision("d9"); d.Text != "Chi 35" {
		t.Errorf("the redone decision is %+v", d)
	}
}

func TestFact_RefusesInvalidChanges(t *testing.T) {
	r := newHarnessAt(t, "decided")
	r.wantRefusal(changeFact(DecisionKey("r1"), removed), ErrDeclaredFinal)
	r.wantRefusal(changeFact(DecisionListEntryKey("r1"), Fact{Text: "Khác"}), ErrDeclaredFinal)
	r.wantRefusal(changeFact(VoteKey("r1"), Fact{Text: "Khác"}), ErrUnknown)
	r.wantRefusal(changeFact(DecisionKey("d1"), Fact{Text: "Khác", Owner: "Lan"}), ErrRange)
	r.wantRefusal(changeFact(DecisionKey("d1"), r.m.Fact(DecisionKey("d1"))), ErrNoChange)
	r.wantRefusal(typeLine(ActionKey("f1"), Fact{Text: "Khác"}), ErrTaken) // carried over
}

func TestPrintedNumber_FollowsPageWithoutGaps(t *testing.T) {
	r := newHarnessAt(t, "item")
	for _, id := range []ID{"a", "b", "c"} { // each goes below the others
		edit := typeLine(DecisionKey(id), Fact{Text: "Chi"})
		edit.Orders[0].Keys = append(slices.Clone(r.m.EntryOrderInSection(ItemSection("i2"))), DecisionKey(id))
		r.do(edit)
	}
	r.do(changeFact(DecisionKey("a"), removed),
		MinutesEdited{Orders: []SectionOrder{{ItemSection("i2"), []EntryKey{DecisionKey("c"), DecisionKey("b")}}}})
	var got [][2]int
	for _, d := range r.m.Decisions {
		got = append(got, [2]int{d.Number, r.m.PrintedNumber(d)})
	}
	if want := [][2]int{{1, 1}, {4, 2}, {3, 3}}; !slices.Equal(got, want) {
		t.Errorf("the numbers and printed numbers are %v, want %v", got, want)
	}
}

func TestFact_RebuildGivesSameState(t *testing.T) {
	t.Parallel()
	kinds := append(slices.Repeat([]string{"minutes-edited/2", "undone/1", "redone/1"}, 3),
		"directive-given/1", "directive-done/1", "directive-changed/1", "directive-struck/1", "task-given/1",
		"decision-made/1", "decision-changed/1", "decision-struck/1", "item-begun/1", "undone/2")
	rapid.Check(t, func(t *rapid.T) {
		d := newGenerator(t)
		for range 40 {
			_, _ = d.tryRandomEvent(kinds)
			again := *d.r.m
			again.rebuild(again.history.done)
			if !reflect.DeepEqual(withoutHistory(&again), withoutHistory(d.r.m)) {
				t.Fatalf("rebuilt:\n%s\nlive:\n%s", dumpJSON(&again), dumpJSON(d.r.m))
			}
		}
		d.r.checkConsistent()
	})
}

func TestClosed_MayPrecedeTypingOfDecision(t *testing.T) {
	r := newHarnessAt(t, "item")
	ended := r.m.Head().Occurred
	r.do(typeLine(DecisionKey("d9"), Fact{Text: "Thay vòi nước"}))
	if err := r.m.Check(Closed{Draft: true}, ended); err != nil || !r.m.Decision("d9").At.After(ended) {
		t.Errorf("closing at %v, before a decision was typed at %v: %v", ended, r.m.Decision("d9").At, err)
	}
}

func TestWording_BoxFollowsTickAndItsUndo(t *testing.T) {
	for text, ticked := range map[string]string{"Gọi thợ": "- [x] Gọi thợ", "[ ] Gọi thợ": "- [ ] Gọi thợ"} {
		r, key := newHarnessAt(t, "item"), ActionKey("v9")
		edit := typeLine(key, Fact{Text: text})
		edit.Entries[0].Lines = []string{"- [ ] Gọi thợ"}
		r.do(edit, ActionDone{"v9", true})
		if got := r.m.Wording(key).Lines[0]; got != ticked {
			t.Errorf("the line of %q is %q, want %q", text, got, ticked)
		}
		r.undo()
		if got := r.m.Wording(key).Lines[0]; got != "- [ ] Gọi thợ" {
			t.Errorf("after an undo, the line of %q is %q", text, got)
		}
		r.checkConsistent()
	}
}
