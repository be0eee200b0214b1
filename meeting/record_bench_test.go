package meeting

import (
	"maps"
	"reflect"
	"slices"
	"strconv"
	"strings"
	"testing"
	"time"

	"pgregory.net/rapid"

	"thuky/meeting/seeded"
	"thuky/meeting/tally"
)

// longRecord returns a meeting with the given number of events, most of which
// enter ballot papers in one vote.
func longRecord(b *testing.B, events int) *harness {
	b.Helper()
	r := newHarnessAt(b, "opened")
	r.do(PapersIssued{Round: "r1", Issued: 1_000_000})
	for len(r.events) < events {
		paper := PaperSealed{Round: "r1", Marks: tally.Marks{tally.Agree, tally.Disagree, tally.None, tally.Agree}}
		e := r.forge(paper, r.now)
		if err := r.m.Apply(e); err != nil {
			b.Fatal(err)
		}
		r.events = append(r.events, e)
	}
	return r
}

func BenchmarkApply(b *testing.B) {
	r := longRecord(b, 1000)
	for b.Loop() {
		e, err := r.m.Decide(PaperSealed{Round: "r1", Marks: tally.Marks{1, 2, 0, 1}}, r.now, r.now, "secretary")
		if err != nil {
			b.Fatal(err)
		}
		if err := r.m.Apply(e); err != nil {
			b.Fatal(err)
		}
	}
}

func BenchmarkFold100000(b *testing.B) {
	r := longRecord(b, 100_000)
	for b.Loop() {
		if _, err := Fold(r.events); err != nil {
			b.Fatal(err)
		}
	}
}

// BenchmarkUndo undoes and redoes the last ballot paper.
func BenchmarkUndo(b *testing.B) {
	for _, events := range []int{10_000, 100_000} {
		b.Run(strconv.Itoa(events), func(b *testing.B) {
			r := longRecord(b, events)
			for b.Loop() {
				r.undo()
				r.redo()
			}
		})
	}
}

// autosavedRecord returns a meeting in which texts of 300 words were saved the
// given number of times, followed by a decision.
func autosavedRecord(b *testing.B, saves int) *harness {
	b.Helper()
	r := newHarnessAt(b, "item")
	paragraph := strings.Repeat("Hội nghị nghe báo cáo ", 10)
	for i := range saves {
		lines := slices.Repeat([]string{paragraph + strconv.Itoa(i)}, 6)
		r.do(writeText(ID("t"+strconv.Itoa(i%50)), ItemSection("i2"), lines...))
	}
	r.do(DecisionMade{"d9", "Mua máy"})
	return r
}

// BenchmarkAutosaves replays a record, and undoes and redoes its last action. The
// record without autosaves is the baseline.
func BenchmarkAutosaves(b *testing.B) {
	for _, saves := range []int{0, 3000} {
		b.Run("fold/"+strconv.Itoa(saves), func(b *testing.B) {
			r := autosavedRecord(b, saves)
			for b.Loop() {
				r.snapshot()
			}
		})
		b.Run("undo/"+strconv.Itoa(saves), func(b *testing.B) {
			r := autosavedRecord(b, saves)
			for b.Loop() {
				r.undo()
				r.redo()
			}
		})
	}
}

// BenchmarkFoldEditsOfOnePassage replays a record in which one passage was saved many times.
// The time for each edit should be the same at both sizes.
func BenchmarkFoldEditsOfOnePassage(b *testing.B) {
	for _, edits := range []int{5000, 25_000} {
		b.Run(strconv.Itoa(edits), func(b *testing.B) {
			r := recordWithEditsOfOnePassage(b, edits)
			for b.Loop() {
				r.snapshot()
			}
			b.ReportMetric(float64(b.Elapsed().Nanoseconds())/float64(b.N*edits), "ns/edit")
		})
	}
}

// BenchmarkRetime checks a correction of an early time in a long record, which
// revalidates every later event.
func BenchmarkRetime(b *testing.B) {
	r := longRecord(b, 10_000)
	last := r.events[len(r.events)-1]
	retime := Retimed{last.Seq, last.Occurred.Add(-time.Second)}
	for b.Loop() {
		if err := r.m.Check(retime, r.now); err != nil {
			b.Fatal(err)
		}
	}
}

// BenchmarkSetup5000 sets up a meeting with 5,000 members.
func BenchmarkSetup5000(b *testing.B) {
	s := defaultSetup()
	for i := range 5000 {
		s.Units = append(s.Units, NewUnit{ID: ID("d" + strconv.Itoa(i)), Name: "Đại biểu " + strconv.Itoa(i)})
	}
	for b.Loop() {
		newHarness(b).do(Created{s})
	}
}

func TestNameIndex_MatchesMembers(t *testing.T) {
	kinds := []string{
		"unit-added/1", "unit-changed/1", "unit-removed/1", "roster-taken/1", "membership-changed/1",
		"member-unlisted/1", "undone/1", "redone/1",
	}
	rapid.Check(t, func(t *rapid.T) {
		d := newGeneratorAt(t, []string{"planned", "called"})
		for range 40 {
			_, _ = d.tryRandomEvent(kinds) // A refused event must leave the index valid too.
			want := map[string]int{}
			for _, u := range d.r.m.Units {
				want[u.foldedName]++
			}
			if !maps.Equal(d.r.m.nameCounts, want) {
				t.Fatalf("the index is %v, want %v", d.r.m.nameCounts, want)
			}
		}
	})
}

// An answer skips the update of the voters. That is only correct if the update
// would change nothing.
func TestUpdateVotersAfterAnswer_MatchesFullUpdate(t *testing.T) {
	kinds := []string{
		"vote-cast/1", "vote-cast/1", "answer-given/1", "answer-given/1", "units-marked/1", "interest-declared/1",
		"membership-changed/1", "item-begun/1", "round-opened/3", "undone/1", "redone/1",
	}
	rapid.Check(t, func(t *rapid.T) {
		d := newGeneratorAt(t, []string{"called"})
		for range 60 {
			body, err := d.tryRandomEvent(kinds)
			answered := body.Kind() == VoteCast{}.Kind() || body.Kind() == AnswerGiven{}.Kind()
			if err != nil || !answered {
				continue
			}
			updated := d.r.cloneMeeting()
			updated.updateVoters()
			wantSameState(t, d.r.m, updated)
			for _, r := range d.r.m.Rounds {
				for _, u := range d.r.m.Units {
					if r.Vote(u.ID) != pointerByID(r.Votes, u.ID) {
						t.Fatalf("the index has the wrong vote for %s", u.ID)
					}
				}
			}
		}
	})
}

func TestNextMeeting_SplitsMembersWhoExceedOneEvent(t *testing.T) {
	if !seeded.Exhaustive() {
		t.Skip("its input is huge; set", seeded.SlowVariable)
	}
	t.Parallel()
	const members, perEvent = 600, 100
	office := strings.Repeat("x", MaxEventSize/500)
	r := newHarness(t)
	r.do(Created{defaultSetup()})
	var list []RosterUnit
	for i := range members {
		number := strconv.Itoa(i)
		member := RosterUnit{ID: ID("m" + number), Name: "Member " + number, Representative: Person{Office: office}}
		if i%10 > 0 {
			member.Phone = "0900" + number
		}
		list = append(list, member)
	}
	for part := range slices.Chunk(list, perEvent) {
		r.do(RosterImported{Units: part})
	}
	r.do(ItemBegun{"i1"})

	bodies, err := nextMeeting(r.m, r.newID)
	if err != nil {
		t.Fatal(err)
	}
	next := newHarness(t)
	next.do(bodies...)
	same := func(a, b *Unit) bool {
		return a.Name == b.Name && a.Phone == b.Phone && a.Representative == b.Representative
	}
	if !slices.EqualFunc(next.m.Units, r.m.Units, same) {
		t.Errorf("the next meeting has %d members, want the same %d in order", len(next.m.Units), len(r.m.Units))
	}
}

func TestIndexes_NeverDifferFromSearch(t *testing.T) {
	kinds := slices.Sorted(maps.Keys(randomBodies))
	rapid.Check(t, func(t *rapid.T) {
		d := newGeneratorAt(t, []string{"planned", "called"})
		for range 80 {
			_, _ = d.tryRandomEvent(kinds)
			isAway := func(u *Unit) bool { return u.Status != Present }
			for _, view := range []*Meeting{d.r.m, d.r.m.Public(), d.r.m.Prepared(), d.r.m.LeavingOut(isAway)} {
				checkIndexes(t, view, d.r.m)
			}
		}
	})
}

// checkIndexes looks up the members, items and wordings of whole in view, and compares each result with a search.
func checkIndexes(t *rapid.T, view, whole *Meeting) {
	for _, u := range view.Units {
		for _, n := range []string{u.Name, u.Representative.Name, u.Substitute.Name} {
			if n != "" && !slices.Contains(view.membersNamedIn("bà "+n+", kế toán"), u) {
				t.Fatalf("%q does not find %+v", n, u)
			}
		}
	}
	for _, u := range whole.Units {
		if found := view.membersNamedIn(u.Name); slices.ContainsFunc(found, func(x *Unit) bool {
			return !slices.Contains(view.Units, x)
		}) {
			t.Fatalf("%q finds somebody whom the view lacks", u.Name)
		}
	}
	for _, it := range whole.Items {
		if got, want := view.Item(it.ID), findByID(view.Items, it.ID); got != want {
			t.Fatalf("item %s is %+v, want %+v", it.ID, got, want)
		}
	}

	versions := map[EntryKey][]Version{}
	for _, s := range view.Trail() {
		edit, _ := s.Body.(MinutesEdited)
		for _, e := range edit.Entries {
			versions[e.Key] = append(versions[e.Key], Version{s.Event, e})
		}
	}
	for key, want := range versions {
		if got := view.WordingHistory(key); !reflect.DeepEqual(got, want) {
			t.Fatalf("the history of %s is %+v, want %+v", key, got, want)
		}
	}
}
