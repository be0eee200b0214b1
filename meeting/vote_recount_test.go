package meeting

import (
	"reflect"
	"slices"
	"testing"

	"pgregory.net/rapid"

	"thuky/meeting/tally"
)

// TestRecount_FreezesFirstCount also checks that no result can be declared
// during the second count.
func TestRecount_FreezesFirstCount(t *testing.T) {
	r := newHarnessAt(t, "entered")
	r.do(RecountBegun{Round: "r1", Teller: "Trần Thị B"})
	round := r.m.Round("r1")
	verdict := RoundDeclared{Round: "r1", Calculator: tally.Version}
	r.wantRefusal(RecountEnded{"r1"}, ErrNoCount)
	r.recountPapers("11.. 11.. 11..")
	if !round.Recounting() || round.Differences() != nil {
		t.Error("differences are shown before the second count has ended")
	}
	r.wantRefusal(verdict, ErrRecount)
	r.wantRefusal(PaperCorrected{Round: "r1", Paper: 1, Marks: parseMarks(t, "1..."), Reason: "đọc nhầm"}, ErrRecount)
	r.wantRefusal(PaperSealed{Round: "r1", Marks: parseMarks(t, "1...")}, ErrRecount)
	r.recountPapers("1..1")
	r.do(RecountEnded{"r1"})
	round = r.m.Round("r1")
	if round.Recounting() || len(round.Differences()) != 0 {
		t.Errorf("%+v", round.Differences())
	}
	r.wantRefusal(PaperCorrected{Round: "r1", Paper: 1, Marks: parseMarks(t, "1..."), Reason: "đọc nhầm"}, ErrRecount)
	r.wantRefusal(RecountBegun{Round: "r1", Teller: "Lê Văn C"}, ErrRecount)
	r.declare("r1")
	if len(r.m.Round("r1").Second.Papers) != 4 {
		t.Error("the second count was discarded")
	}
}

// TestDifferenceSettled_KeepsPreviousEntries settles in favour of the first
// count, the second, and neither.
func TestDifferenceSettled_KeepsPreviousEntries(t *testing.T) {
	r := newHarnessAt(t, "entered") // 11.. 11.. 11.. 1..1
	r.do(RecountBegun{Round: "r1", Teller: "Trần Thị B"})
	r.recountPapers("11.. 1.1. 1...")
	r.do(PaperRecounted{Round: "r1", Marks: parseMarks(t, "1..1"), Spoiled: "rách"}, RecountEnded{"r1"})
	var numbers []int
	for _, d := range r.m.Round("r1").Differences() {
		numbers = append(numbers, d.Number)
	}
	if !slices.Equal(numbers, []int{2, 3, 4}) {
		t.Fatalf("papers %v differ", numbers)
	}
	r.wantRefusal(RoundDeclared{Round: "r1", Calculator: tally.Version}, ErrDiffer)
	r.wantRefusal(DifferenceSettled{Round: "r1", Paper: 1, Marks: parseMarks(t, "1..."), Reason: "?"}, ErrRange)
	r.do(
		DifferenceSettled{Round: "r1", Paper: 2, Marks: parseMarks(t, "11.."), Reason: "xem phiếu"}, // first count
		DifferenceSettled{Round: "r1", Paper: 3, Marks: parseMarks(t, "1..."), Reason: "xem phiếu"}, // second count
		DifferenceSettled{Round: "r1", Paper: 4, Marks: parseMarks(t, "...1"), Reason: "xem phiếu"}, // neither
	)
	round := r.m.Round("r1")
	mend := func(text, spoiled string) []PaperCorrection {
		return []PaperCorrection{{Marks: parseMarks(t, text), Spoiled: spoiled, Reason: "xem phiếu"}}
	}
	for _, c := range []struct {
		got, want []Paper
	}{
		{
			round.Papers[1:],
			[]Paper{
				{Number: 2, Marks: parseMarks(t, "11..")},
				{Number: 3, Marks: parseMarks(t, "1..."), Corrections: mend("11..", "")},
				{Number: 4, Marks: parseMarks(t, "...1"), Corrections: mend("1..1", "")},
			},
		},
		{
			round.Second.Papers[1:],
			[]Paper{
				{Number: 2, Marks: parseMarks(t, "11.."), Corrections: mend("1.1.", "")},
				{Number: 3, Marks: parseMarks(t, "1...")},
				{Number: 4, Marks: parseMarks(t, "...1"), Corrections: mend("1..1", "rách")},
			},
		},
	} {
		if !reflect.DeepEqual(c.got, c.want) {
			t.Errorf("%+v, want %+v", c.got, c.want)
		}
	}
	// Already settled.
	r.wantRefusal(DifferenceSettled{Round: "r1", Paper: 2, Marks: parseMarks(t, "...."), Reason: "?"}, ErrRange)
	r.undo()
	got := r.m.Round("r1")
	if len(got.Differences()) != 1 || !slices.Equal(got.Papers[3].Marks, parseMarks(t, "1..1")) {
		t.Errorf("settling paper 4 was not undone: %+v", got.Papers[3])
	}
	r.redo()
	r.declare("r1")
	r.checkConsistent()
}

// TestDifferenceSettled_CountsOfDifferentLength checks that extra ballot papers
// are dropped from the end or adopted in order, so that no number is skipped.
func TestDifferenceSettled_CountsOfDifferentLength(t *testing.T) {
	longer := func(t *testing.T) *harness {
		t.Helper()
		r := newHarnessAt(t, "entered")
		r.do(RecountBegun{Round: "r1", Teller: "Trần Thị B"})
		r.recountPapers("11.. 11.. 11.. 1..1 .1.. ..1.")
		r.do(RecountEnded{"r1"})
		got := r.m.Round("r1").Differences()
		if len(got) != 2 || got[0].First != nil || got[0].Second == nil || got[1].Number != 6 {
			t.Fatalf("%+v", got)
		}
		return r
	}
	settle := func(n int, text string) DifferenceSettled {
		return DifferenceSettled{Round: "r1", Paper: n, Marks: parseMarks(t, text), Reason: "đếm lại"}
	}
	absent := func(n int) DifferenceSettled {
		return DifferenceSettled{Round: "r1", Paper: n, Absent: true, Reason: "đếm lại"}
	}
	t.Run("there are six", func(t *testing.T) {
		r := longer(t)
		r.wantRefusal(settle(6, "..1."), ErrStillNeeded)
		r.do(settle(5, ".1.."), settle(6, "..1."))
		wantCountsAgree(t, r.m.Round("r1"), 6)
	})
	t.Run("there are four", func(t *testing.T) {
		r := longer(t)
		r.wantRefusal(absent(5), ErrStillNeeded)
		r.do(absent(6), absent(5))
		wantCountsAgree(t, r.m.Round("r1"), 4)
		r.undo()
		r.undo()
		if got := r.m.Round("r1").Second.Papers; len(got) != 6 || !slices.Equal(got[5].Marks, parseMarks(t, "..1.")) {
			t.Errorf("%+v", got)
		}
	})
	t.Run("there are five", func(t *testing.T) {
		r := longer(t)
		r.do(settle(5, "...."))
		r.wantRefusal(absent(5), ErrRange)
		r.do(absent(6))
		wantCountsAgree(t, r.m.Round("r1"), 5)
	})
	t.Run("the first had too many", func(t *testing.T) {
		r := newHarnessAt(t, "entered")
		r.do(RecountBegun{Round: "r1", Teller: "Trần Thị B"})
		r.recountPapers("11.. 11.. 1.1.")
		r.do(RecountEnded{"r1"}, absent(4))
		r.wantRefusal(absent(3), ErrStillNeeded) // both have a third paper
		r.do(settle(3, "11.."))
		wantCountsAgree(t, r.m.Round("r1"), 3)
		if v := r.declare("r1"); v.Returned != 3 {
			t.Errorf("%+v", v)
		}
	})
}

// wantCountsAgree checks that both counts of r agree and have the given number
// of consecutively numbered ballot papers.
func wantCountsAgree(t testingT, r *Round, papers int) {
	t.Helper()
	if len(r.Differences()) != 0 || len(r.Papers) != papers || len(r.Second.Papers) != papers {
		t.Fatalf("%d and %d papers, %d differ", len(r.Papers), len(r.Second.Papers), len(r.Differences()))
	}
	for i := range r.Papers {
		if r.Papers[i].Number != i+1 || r.Second.Papers[i].Number != i+1 {
			t.Fatalf("paper %d is numbered %d and %d", i+1, r.Papers[i].Number, r.Second.Papers[i].Number)
		}
	}
}

func TestDifferences_NoneForEqualCounts(t *testing.T) {
	rapid.Check(t, func(t *rapid.T) {
		r := newHarnessAt(t, "issued")
		pile := drawPile(t, 1)
		r.enterPile(pile)
		r.do(RecountBegun{Round: "r1", Teller: "Trần Thị B"})
		for _, p := range pile {
			r.do(PaperRecounted{Round: "r1", Marks: p.Marks, Spoiled: p.Spoiled})
		}
		r.do(RecountEnded{"r1"})
		wantCountsAgree(t, r.m.Round("r1"), len(pile))
	})
}

// TestDifferenceSettled_MakesCountsAgree also checks that always settling in
// favour of one count gives the verdict of that count.
func TestDifferenceSettled_MakesCountsAgree(t *testing.T) {
	rapid.Check(t, func(t *rapid.T) {
		r := newHarnessAt(t, "issued")
		piles := [2][]Paper{drawPile(t, 1), drawPile(t, 1)}
		r.enterPile(piles[0])
		r.do(RecountBegun{Round: "r1", Teller: "Trần Thị B"})
		for _, p := range piles[1] {
			r.do(PaperRecounted{Round: "r1", Marks: p.Marks, Spoiled: p.Spoiled})
		}
		r.do(RecountEnded{"r1"})
		right := rapid.IntRange(0, 1).Draw(t, "right")
		for open := r.m.Round("r1").Differences(); len(open) > 0; open = r.m.Round("r1").Differences() {
			// Papers to be dropped come off the end first.
			d := open[len(open)-1]
			read := []*Paper{d.First, d.Second}[right]
			if read != nil {
				d = open[0]
				read = []*Paper{d.First, d.Second}[right]
			}
			b := DifferenceSettled{Round: "r1", Paper: d.Number, Absent: read == nil, Reason: "đếm lại"}
			if read != nil {
				b.Marks, b.Spoiled = read.Marks, read.Spoiled
			}
			r.do(b)
		}
		round := r.m.Round("r1")
		wantCountsAgree(t, round, len(piles[right]))
		got, err := round.Count()
		want, err2 := verdictOf(newHarnessAt(t, "issued"), piles[right])
		if err != nil || err2 != nil || !reflect.DeepEqual(got, want) {
			t.Fatalf("%+v, %v\nwant %+v, %v", got, err, want, err2)
		}
		r.checkConsistent()
	})
}

// TestReorderRecountToMatch_FindsMisreadPapersInAnyOrder checks that there are as many
// differences as misread papers, even if the order is unknown.
func TestReorderRecountToMatch_FindsMisreadPapersInAnyOrder(t *testing.T) {
	rapid.Check(t, func(t *rapid.T) {
		marks := rapid.SliceOfN(rapid.SampledFrom([]tally.Mark{tally.Agree, tally.None}), 3, 3)
		pile := rapid.SliceOfN(marks, 1, 12).Draw(t, "pile")
		first := paperPile(pile)
		order := rapid.Permutation(pile).Draw(t, "order")
		r := Round{
			Papers: first, Second: &SecondCount{Ended: true, Papers: reorderRecountToMatch(first, paperPile(order))},
		}
		if d := r.Differences(); len(d) > 0 {
			t.Fatalf("the same papers differ: %+v", d)
		}
		misread := slices.Clone(order)
		misread[0] = tally.Marks{tally.Disagree, tally.Disagree, tally.Disagree}
		r.Second.Papers = reorderRecountToMatch(first, paperPile(misread))
		if d := r.Differences(); len(d) != 1 {
			t.Fatalf("one was misread, %d differ", len(d))
		}
		r.Second.Papers = reorderRecountToMatch(first, paperPile(order[1:]))
		if d := r.Differences(); len(d) < 1 || len(d) > 2 {
			t.Fatalf("one is missing, %d differ", len(d))
		}
	})
}

// TestRecountEnded_AlignsOnlyCountsFromSeveralMachines checks that order
// matters if each count was entered on a single machine.
func TestRecountEnded_AlignsOnlyCountsFromSeveralMachines(t *testing.T) {
	for _, c := range []struct {
		first, second []string // the machine on which each paper is entered
		differ        int
	}{
		{[]string{"a", "a"}, []string{"a", "a"}, 2},
		{[]string{"a", "a"}, []string{"b", "b"}, 2},
		{[]string{"a", "b"}, []string{"b", "b"}, 0},
		{[]string{"a", "a"}, []string{"a", "b"}, 0},
	} {
		r := newHarnessAt(t, "issued")
		for i, paper := range []string{"1...", ".1.."} {
			r.useMachine(c.first[i])
			r.do(PaperSealed{Round: "r1", Marks: parseMarks(t, paper)})
		}
		r.do(RecountBegun{Round: "r1", Teller: "Trần Thị B"})
		for i, paper := range []string{".1..", "1..."} {
			r.useMachine(c.second[i])
			r.recountPapers(paper)
		}
		r.do(RecountEnded{"r1"})
		round := r.m.Round("r1")
		if d := round.Differences(); len(d) != c.differ || round.Apart != (c.first[0] != c.first[1]) {
			t.Errorf("counted at %v and at %v: %d papers differ, apart is %t", c.first, c.second, len(d), round.Apart)
		}
	}
}

func paperPile(marks [][]tally.Mark) (papers []Paper) {
	for i, m := range marks {
		papers = append(papers, Paper{Number: i + 1, Marks: m})
	}
	return papers
}

func TestDifferences_FindsPaperThatDiffersInOneRespect(t *testing.T) {
	yes, votes := tally.Marks{tally.Agree}, PaperVotes{Votes: 300}
	for name, second := range map[string]Reading{
		"its marks":    {tally.Marks{tally.Disagree}, "", votes},
		"being spoilt": {yes, "rách", votes},
		"its votes":    {yes, "", PaperVotes{Votes: 100}},
	} {
		t.Run(name, func(t *testing.T) {
			r := newHarness(t)
			beginShareholdersMeeting(r)
			r.do(openWeightedMotion("r1", SecretPapers), PapersIssued{"r1", 4, 950},
				PaperSealed{Round: "r1", Marks: yes, PaperVotes: votes}, RecountBegun{Round: "r1", Teller: "Bà Mẫu"})
			again := PaperRecounted{"r1", second.Marks, second.Spoiled, second.PaperVotes, nil}
			r.do(again, again, RecountEnded{"r1"},
				DifferenceSettled{Round: "r1", Paper: 2, Absent: true, Reason: "Nhập hai lần"})
			r.wantRefusal(RoundDeclared{Round: "r1", Calculator: tally.Version}, ErrDiffer)
			r.do(DifferenceSettled{Round: "r1", Paper: 1, Marks: yes, PaperVotes: votes, Reason: "Xem phiếu"})
			wantCountsAgree(t, r.m.Round("r1"), 1)
		})
	}
}

func TestRecountEnded_AlignsUnnumberedPapers(t *testing.T) {
	r := newHarnessAt(t, "entered")
	r.do(RecountBegun{Round: "r1", Teller: "Bà Mẫu", Loose: true})
	r.recountPapers("1..1 11.. 11.. 11..")
	r.do(RecountEnded{"r1"})
	wantCountsAgree(t, r.m.Round("r1"), 4)
}

func TestRevised_RetypesPaperInEachCountThatHasIt(t *testing.T) {
	r := newHarnessAt(t, "recounting") // the second count lacks paper 4
	r.do(RecountEnded{"r1"})
	r.revise(insertingBefore[RecountEnded](retyped(r, "r1", 1, "..11"), retyped(r, "r1", 4, "..11")))
	if d := r.m.Round("r1").Differences(); len(d) != 1 || d[0].Second != nil {
		t.Errorf("the differences are %+v", d)
	}
}

func TestPaperSealed_RemembersEarlierChangeOfMachine(t *testing.T) {
	r := newHarnessAt(t, "issued")
	r.enterPapers("r1", "1...")
	r.useMachine("laptop-2")
	r.enterPapers("r1", "1... 1...")
	if !r.m.Round("r1").Apart {
		t.Error("the papers count as one pile")
	}
}
