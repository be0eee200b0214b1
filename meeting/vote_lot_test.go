package meeting

import (
	"fmt"
	"testing"

	"thuky/meeting/ballot"
	"thuky/meeting/tally"
	"thuky/meeting/tally/ranked"
)

func exclusionLot(round ID, drawn string, among ...string) LotDrawn {
	draw := ballot.Draw{Purpose: string(ranked.Exclusion), Among: among}
	return LotDrawn{
		Round: round, Lot: ballot.Lot{Draw: draw, Drawn: drawn}, By: "Lê Văn Mẫu", Witnesses: "Tổ kiểm phiếu",
	}
}

// enterRankedPapers opens an instant run-off among A, B and C, and enters four
// ballot papers. B and C are tied for exclusion.
func (r *harness) enterRankedPapers() *harness {
	rule := secretBallotRule(1, 2, true, tally.Valid)
	rule.Quota, rule.Paper = 1, ranked.Paper
	r.beginWithFourPresent().do(TitleAdded{NewTitle{ID: "office", Name: "Thủ quỹ", Rule: rule, Office: DeputyOffice}})
	for i, name := range []string{"A", "B", "C"} {
		r.do(Nominated{"office", NewNominee{ID: ID(fmt.Sprint("k", i+1)), Name: name}})
	}
	r.do(NominationsClosed{"office"}, RoundOpened{ID: "e1", Title: "office"}, PapersIssued{Round: "e1", Issued: 4})
	r.enterPapers("e1", "[1].. [1].[2] [2][1]. ..[1]")
	return r
}

func recordRankedCount(r *harness) {
	r.enterRankedPapers().do(exclusionLot("e1", "B", "B", "C"))
	r.declare("e1")
	r.do(Closed{})
}

func TestLotDrawn_ComesBeforeDeclaration(t *testing.T) {
	r := newHarness(t).enterRankedPapers()
	early, _ := r.m.Declare(r.m.Round("e1"), "")
	r.wantRefusal(early, ErrLotFirst)

	lot := exclusionLot("e1", "B", "B", "C")
	r.wantRefusal(exclusionLot("e1", "A", "A", "B"), ErrNoTie)
	r.wantRefusal(exclusionLot("e1", "A", "B", "C"), ErrUnknown)
	r.wantRefusal(LotDrawn{Round: "e1", Lot: lot.Lot, By: lot.By}, ErrWitness)
	r.wantRefusal(LotDrawn{Round: "e1", Lot: lot.Lot, Witnesses: lot.Witnesses}, ErrEmpty)
	r.do(lot)
	r.wantRefusal(exclusionLot("e1", "C", "B", "C"), ErrNoTie) // a lot is drawn once
	r.declare("e1")
	r.wantWinners(r.m.Title("office"), "k1")
	if round := r.m.Round("e1"); !round.ResultDependsOnLot(round.Lots[0]) {
		t.Error("the result does not use the lot")
	}
	r.checkConsistent()
}

func TestLotDrawn_IsIgnoredAfterCorrectionRemovesTie(t *testing.T) {
	r := newHarness(t).enterRankedPapers()
	r.do(exclusionLot("e1", "B", "B", "C"))
	r.do(PaperMended{Round: "e1", Paper: 4, Marks: parseMarks(t, "[1].."), Reason: "đọc nhầm"})
	r.declare("e1")
	if round := r.m.Round("e1"); round.ResultDependsOnLot(round.Lots[0]) {
		t.Error("the result uses a lot for a tie that no longer exists")
	}
}

func TestSeatDeclined_RankedCountHasNoRunnerUp(t *testing.T) {
	r := newHarness(t).enterRankedPapers()
	r.do(exclusionLot("e1", "B", "B", "C"))
	r.declare("e1")
	r.wantRefusal(SeatDeclined{Round: "e1", Nominee: "k1", Then: NextInVotes}, ErrNobodyNext)
}
