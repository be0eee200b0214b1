package meeting

import (
	"cmp"
	"slices"
	"testing"

	"thuky/meeting/tally"
)

func init() {
	goldenRecords["every-rewording"] = func(r *harness) {
		r.carryMotion()
		r.do(Closed{Draft: true})
		r.reword("Bác bỏ r1")
		r.do(r.m.Sign())
		r.undo()
		r.do(r.m.Sign())
	}
	sampleBodies = append(sampleBodies, func(*harness) Body { return MinutesSigned{FullNotes: true} })
	outcomeTable = append(outcomeTable, "minutes-signed/2 NotAdjourned   + finishing")
	randomBodies["minutes-signed/2"] = func(generator) Body { return MinutesSigned{FullNotes: true} }
}

func (r *harness) carryMotion() {
	r.beginWithFourPresent().do(openMotion("r1", ShowOfHands))
	r.voteByHands("r1", 3, 1)
}

func (r *harness) reword(now string) {
	r.do(MotionCorrected{"r1", []TextCorrection{{r.m.Round("r1").Subject, now}}})
}

func TestHasSameWords_ForgivesOnlyCaseAccentsAndPunctuation(t *testing.T) {
	for pair, want := range map[[2]string]bool{
		{"thong qua bao cao", "Thông qua báo cáo."}:                true,
		{"Co-opt the members friend", "Coopt the member's friend"}: true,
		{"It is now approved", "It is not approved"}:               false,
		{"Pay 1.500", "Pay 1,500"}:                                 false,
		{"Pay 1.5", "Pay 15"}:                                      false,
		{"Pay £5", "Pay $5"}:                                       false,
		{"Change it by 5", "Change it by -5"}:                      false,
		{"Raise it by 5", "Raise it by 5%"}:                        false,
	} {
		if got := hasSameWords(pair[0], pair[1]); got != want {
			t.Errorf("hasSameWords(%q) = %v", pair, got)
		}
	}
}

func TestRewordings_AddUpSmallSteps(t *testing.T) {
	r := newHarness(t)
	r.beginWithFourPresent().holdElection(1, "", "1.. 1.. 1.. .1.")
	first := r.m.Unit("u1").Name
	for i, added := range []string{"x", "xy"} {
		r.revise(insertingBefore[ItemBegun](UnitChanged{NewUnit{ID: "u1", Name: first + added}}))
		want := []Rewording{{Was: first, Now: first + added, IsName: true, IsSpelling: i == 0}}
		if got := r.m.Rewordings(r.m.Round("e1")); !slices.Equal(got, want) {
			t.Errorf("the rewordings are %+v, want %+v", got, want)
		}
	}
}

func TestAlterations_ListWhatFollowedTheDeclaration(t *testing.T) {
	edit := func(w EntryWording) Body { return MinutesEdited{Entries: []EntryEdit{{VoteKey("r1"), w}}} }
	voteAgain := func(r *harness) { r.do(openMotion("r2", ShowOfHands)); r.voteByHands("r2", 3, 1) }
	for name, c := range map[string]struct {
		alter func(*harness)
		want  AlterationKind
	}{
		"another vote":   {voteAgain, ""},
		"spelling":       {func(r *harness) { r.reword("Thong qua r1") }, WordingAltered},
		"restored words": {func(r *harness) { r.reword("Bác bỏ"); r.reword("Thông qua r1") }, ""},
		"words between two declarations": {func(r *harness) {
			r.undo()
			r.reword("Bác bỏ")
			r.declare("r1")
		}, WordingAltered},
		"words in a correction": {func(r *harness) {
			opened := openMotion("r1", ShowOfHands)
			opened.Question = "Bác bỏ"
			r.revise(replacing(opened))
		}, WordingAltered},
		"number present": {func(r *harness) {
			r.revise(insertingBefore[RoundOpened](UnitsMarked{[]ID{"u5"}, Present}),
				replacing(TotalsEntered{"r1", tally.Totals{Returned: 5, Valid: 5, Names: []tally.Votes{{Agree: 5}}}}))
		}, NumberPresentAltered},
		"own words": {func(r *harness) { r.do(edit(EntryWording{Lines: []string{"Bác bỏ."}})) }, PutInOwnWords},
		"left out":  {func(r *harness) { r.do(edit(EntryWording{Omit: true})) }, LeftOutOfMinutes},
		"made confidential": {func(r *harness) {
			r.do(ConfidentialitySet{Item: r.m.Round("r1").Item, Confidential: true})
		}, MadeConfidential},
		"confidential from the start": {func(r *harness) {
			r.do(ItemBegun{"i3"}, ConfidentialitySet{Item: "i3", Confidential: true})
			voteAgain(r)
			r.do(Closed{Draft: true})
		}, ""},
		"vote after reopening": {func(r *harness) {
			r.do(Closed{Draft: true})
			r.revise(striking[Closed])
			voteAgain(r)
			r.do(Closed{Draft: true})
		}, AddedAfterReopening},
		"undone signing": {func(r *harness) { r.do(Closed{Draft: true}, MinutesSigned{}); r.undo() }, SigningUndone},
	} {
		t.Run(name, func(t *testing.T) {
			r := newHarness(t)
			r.carryMotion()
			c.alter(r)
			got := r.snapshot().Alterations()
			if len(got) > 1 || cmp.Or(got...).Kind != c.want {
				t.Errorf("the alterations are %+v, want %q", got, c.want)
			}
		})
	}
}

func TestAlterations_QuoteNothingThatWasConfidential(t *testing.T) {
	r := newHarness(t)
	r.carryMotion()
	item := r.m.Round("r1").Item
	r.do(ConfidentialitySet{Item: item, Confidential: true})
	r.reword("Bác bỏ")
	want := []Alteration{{Kind: WordingAltered, Vote: "r1"}, {Kind: MadeConfidential, Vote: "r1"}}
	if got := r.m.Alterations(); !slices.Equal(got, want) {
		t.Errorf("the alterations are %+v", got)
	}
	r.do(ConfidentialitySet{Item: item})
	if got := r.m.Alterations(); len(got) != 1 || got[0].Was != "" {
		t.Errorf("once the vote is public, the alterations are %+v", got)
	}
}
