package meeting

import (
	"slices"
	"strconv"
	"strings"
	"testing"

	"pgregory.net/rapid"
)

// newOutlineHarness returns a planned meeting whose agenda was pasted. Each item's
// ID is its name in lower case.
func newOutlineHarness(t *testing.T, agenda string) *harness {
	r := newHarnessAt(t, "planned")
	lines := ParseAgenda(strings.Split(agenda, "|"))
	var items []NewItem
	for _, line := range lines {
		items = append(items, NewItem{ID: ID(strings.ToLower(line.Name)), Name: line.Name, Type: ItemTypeOf(line.Name)})
	}
	r.do(r.m.AgendaReplacementPayloads(items, lines)...)
	return r
}

// wantOutline checks the headings of the items, which are separated by bars and
// have a ">" for each level below the first.
func (r *harness) wantOutline(want string) {
	r.t.Helper()
	var got []string
	for _, it := range r.m.Items {
		got = append(got, strings.Repeat(">", it.Level-1)+it.Heading())
	}
	if strings.Join(got, "|") != want {
		r.t.Fatalf("the outline is\n%s, want\n%s", strings.Join(got, "|"), want)
	}
}

func TestParseAgenda_LevelsAndLabels(t *testing.T) {
	for pasted, want := range map[string]string{
		"A|B||C":                           "1. A|2. B|3. C",
		"0. A|1. B|3. C":                   "0. A|1. B|3. C",
		"3. A|3.1 B|3.1.1 C|3.2 D|4. E":    "3. A|>3.1 B|>>3.1.1 C|>3.2 D|4. E",
		"I. A|1. B|a) C|- D|II. E":         "I. A|>1. B|>>a) C|>>1.2 D|II. E",
		"4.\tA|A.\tB|·\tC|5.\tD":           "4. A|>A. B|>>A.1 C|5. D",
		"- A|  - B|    - C|- D":            "1. A|>1.1 B|>>1.1.1 C|2. D",
		"A|\tB|\t\tC|\tD|E":                "1. A|>1.1 B|>>1.1.1 C|>1.2 D|2. E",
		"  A|  B":                          "1. A|2. B",
		"A|a) B|b) C|D":                    "1. A|>a) B|>b) C|2. D",
		"A|B|1. C|- D|2. E|F":              "A|B|1. C|>1.1 D|2. E|3. F",
		"1. A|h) B|i) C|2. D":              "1. A|>h) B|>i) C|2. D",
		"0. A|B|2. C|D|3. E":               "0. A|1. B|2. C|2a. D|3. E",
		"2. A|  1. B|    a) C|  2. D|3. E": "2. A|>1. B|>>a) C|>2. D|3. E",
		"1. A|\t1. B|\t\t1. C|\t2. D":      "1. A|>1. B|>>1. C|>2. D",
		"2. A|- 1. B|+ 1. C|3. D":          "2. A|>1. B|>>1. C|3. D",
		"1. A|2. B|3. C|IV. D|V. E|6. F":   "1. A|2. B|3. C|IV. D|V. E|6. F",
		"1. A|I. B|II. C|2. D|a) E|III. F": "1. A|>I. B|>II. C|2. D|>a) E|III. F",
		"I. A|1. B|2. C|3. D|IV. E":        "I. A|>1. B|>2. C|>3. D|IV. E",
		"1. A|  IV. B|2. C|U. D|V. E":      "1. A|>IV. B|2. C|>U. D|>V. E",
		"VIII. A|  IX. B|   X. C":          "VIII. A|IX. B|X. C",
	} {
		t.Run(pasted, func(t *testing.T) {
			newOutlineHarness(t, pasted).wantOutline(want)
		})
	}
}

func TestAgendaLine_RoundTrips(t *testing.T) {
	for _, pasted := range []string{"A|- B|+ C|- D|E", "I. A|1. B|- C|2. D|II. E|1. F", "A|a) B|C"} {
		r := newOutlineHarness(t, pasted)
		var items []NewItem
		var lines []string
		for _, it := range r.m.Items {
			items, lines = append(items, it.NewItem), append(lines, it.AgendaLine().String())
		}
		if bodies := r.m.AgendaReplacementPayloads(items, ParseAgenda(lines)); len(bodies) > 0 {
			t.Errorf("%q changes the agenda: %v", lines, bodies)
		}
	}
}

func FuzzParseAgenda(f *testing.F) {
	f.Add("1. A\n\ta) B\n  - C\n·\tD\nE\t5\n| F |")
	f.Fuzz(func(t *testing.T, pasted string) {
		lines, level := strings.Split(pasted, "\n"), 0
		items := ParseAgenda(lines)
		for _, item := range items {
			if item.Level < 1 || item.Level > min(level+1, MaxItemLevel) || !strings.Contains(pasted, item.Name) {
				t.Fatalf("%+v follows level %d", item, level)
			}
			level = item.Level
		}
		kept := slices.DeleteFunc(lines, func(s string) bool { return strings.TrimSpace(s) == "" })
		if len(kept) != len(items) {
			t.Fatalf("%d lines give %d items", len(kept), len(items))
		}
	})
}

func TestPlanAgenda_IsOneUndoStep(t *testing.T) {
	r := newOutlineHarness(t, "I. A|1. B")
	r.undo()
	r.wantOutline("1. Điểm danh|2. Báo cáo|3. Thảo luận|4. Bế mạc")
}

func TestOutline_ChangesBeforeMeeting(t *testing.T) {
	r := newOutlineHarness(t, "A|B|- C|- D|E")
	item := func(id ID) *Item { return r.m.Item(id) }
	r.do(r.m.EventToMoveItemUp(item("b")))
	r.wantOutline("1. B|>1.1 C|>1.2 D|2. A|3. E")
	r.do(r.m.EventToMoveItemDown(item("c")))
	r.do(r.m.InsertItemAfter(item("c"), NewItem{ID: "f", Name: "F", Type: Other})...)
	r.wantOutline("1. B|>1.1 D|>1.2 C|>1.3 F|2. A|3. E")
	r.do(r.m.IndentItem(item("c")))
	r.do(r.m.RelabelItem(item("b"), " IV. "))
	r.wantOutline("IV. B|>IV.1 D|>>IV.1.1 C|>IV.2 F|2. A|3. E")
	r.wantRefusal(r.m.IndentItem(item("b")), ErrItemLevel)
	r.wantRefusal(r.m.IndentItem(item("d")), ErrItemLevel)
	r.wantRefusal(r.m.OutdentItem(item("a")), ErrItemLevel)
	r.wantRefusal(r.m.EventToMoveItemUp(item("d")), ErrNoChange)
	r.wantRefusal(r.m.EventToMoveItemDown(item("f")), ErrNoChange)
	r.wantRefusal(ItemMoved{"b", "c"}, ErrNoChange)
	r.wantRefusal(r.m.RelabelItem(item("a"), strings.Repeat("x", MaxLabel+1)), ErrItemLabel)
	stale := r.m.OutdentItem(item("f"))
	r.do(ItemInserted{ID: "g", Name: "G", Type: Other, Before: "d"})
	r.wantRefusal(stale, ErrAgendaChanged)
	r.do(ItemRemoved{"b"})
	r.wantOutline("1. G|2. D|>2.1 C|3. F|4. A|5. E")
	unnumbered := r.m.RelabelItem(item("c"), "a)")
	unnumbered.Unnumbered = true
	r.do(unnumbered)
	r.wantOutline("G|D|>a) C|F|A|E")
}

func TestOutline_KeepsNumbersDuringMeeting(t *testing.T) {
	r := newOutlineHarness(t, "A|B|- C|- D|E")
	r.do(ItemBegun{"a"}, r.m.EventToMoveItemDown(r.m.Item("b")))
	for _, add := range [][2]ID{{"c", "f"}, {"d", "g"}, {"a", "h"}} {
		r.do(r.m.InsertItemAfter(r.m.Item(add[0]),
			NewItem{ID: add[1], Name: strings.ToUpper(string(add[1])), Type: Other})...)
	}
	r.wantOutline("1. A|1a. H|3. E|2. B|>2.1 C|>2.1a F|>2.2 D|>2.3 G")
	if got := r.m.Item("e").Number; got != "5" {
		t.Errorf("Number is %s, want the position 5", got)
	}
}

func TestItemReference_NamesSubItemUnambiguously(t *testing.T) {
	r := newOutlineHarness(t, "A|1. B|a) C|2. D|2.1 E")
	var got []string
	for _, it := range r.m.Items {
		got = append(got, r.m.ItemNumberOrQuotedName(it))
	}
	if want := []string{"“A”", "1", "1(a)", "2", "2.1"}; !slices.Equal(got, want) {
		t.Errorf("got %q, want %q", got, want)
	}
}

func TestNextItem_PassesOverGroupsAndOmittedItems(t *testing.T) {
	r := newOutlineHarness(t, "Reports|- A|- B|Elections|- C|D|E|- F|G")
	r.do(ItemSkipped{"e", ""}, reword(HeadingKey(ItemSection("d")), EntryWording{Omit: true}))
	var begun []ID
	for it := r.m.NextItem(); it != nil; it = r.m.NextItem() {
		r.do(ItemBegun{it.ID})
		begun = append(begun, it.ID)
	}
	if want := []ID{"a", "b", "elections", "c", "g"}; !slices.Equal(begun, want) {
		t.Errorf("began %s, want %s", begun, want)
	}
	r.wantRefusal(ItemSkipped{"reports", ""}, ErrSubItemBegun)
	r.do(ItemBegun{"f"})
	if r.m.Item("e").Skipped {
		t.Error("an item is skipped although its sub-item began")
	}
}

func TestNextMeeting_CarriesOutline(t *testing.T) {
	r := newOutlineHarness(t, "0. Opening|a) A|b) B|1. Reports|- C|+ D")
	r.do(ItemBegun{"a"})
	bodies, err := nextMeeting(r.m, r.newID)
	if err != nil {
		t.Fatal(err)
	}
	next := newHarness(t)
	next.do(bodies...)
	next.wantOutline("0. Opening|>a) A|>b) B|1. Reports|>1.1 C|>>1.1.1 D")
}

func TestOutline_StaysValidUnderRandomEvents(t *testing.T) {
	t.Parallel()
	kinds := []string{
		"outline-set/1", "outline-set/1", "outline-set/1", "item-inserted/1", "item-inserted/1", "item-moved/1",
		"item-moved/1", "item-removed/1", "agenda-planned/1", "item-skipped/1", "undone/1", "undone/2", "redone/1",
	}
	rapid.Check(t, func(t *rapid.T) {
		d := newGeneratorAt(t, []string{"planned", "item"})
		for range 50 {
			_, _ = d.tryRandomEvent(kinds)
			m, level, counted := d.r.m, 0, map[string]bool{}
			for _, it := range m.Items {
				place := strconv.Itoa(slices.Index(m.Items, m.Parent(it))) + " " + it.outlineNumber
				if it.Level < 1 || it.Level > min(level+1, MaxItemLevel) || (it.outlineNumber != "" && counted[place]) {
					t.Fatalf("%s is invalid in %v", it.Heading(), m.CurrentOutlinePayload())
				}
				level, counted[place] = it.Level, true
			}
		}
		if _, err := nextMeeting(d.r.m, d.r.newID); err != nil && d.r.m.Phase() != Planned {
			t.Fatal(err)
		}
		d.r.checkConsistent()
	})
}
