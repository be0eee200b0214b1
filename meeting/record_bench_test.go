package meeting

import (
	"slices"
	"strconv"
	"strings"
	"testing"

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

// BenchmarkRetime checks a correction of an early time in a long record, which
// revalidates every later event.
func BenchmarkRetime(b *testing.B) {
	r := longRecord(b, 10_000)
	retime := sampleBodies[len(sampleBodies)-1](r)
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
