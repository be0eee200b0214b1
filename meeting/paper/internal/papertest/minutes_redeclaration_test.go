package papertest_test

import (
	"slices"
	"testing"

	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/meeting/paper"
	"thuky/meeting/paper/internal/papertest"
	"thuky/meeting/tally"
)

// declareTwoWinners returns a meeting that declared A and B the winners at 9.30. C is
// one vote behind B.
func declareTwoWinners(t *testing.T) *papertest.Meeting {
	t.Helper()
	return papertest.MeetingReadyToVote(t, func(s *meeting.Setup) { s.Elections[0].Rule.Marks = 0 }).
		EnterBallots(9, "r", "1110", "1110", "1110", "1100", "1000").Declare(9, 30, "r", "")
}

// correctFourthPaper gives the fourth ballot paper other marks, and ends the correction
// at 9.50.
func correctFourthPaper(h *papertest.Meeting, marks string) {
	h.T.Helper()
	h.At(9, 45, meeting.CountReopened{Round: "r", Reason: "misread"},
		meeting.PaperCorrected{Round: "r", Paper: 4, Marks: h.ParseMarks(marks), Reason: "misread"})
	h.Declare(9, 50, "r", "")
}

func TestCountCorrection_TellersReportDatesResultThatItPrints(t *testing.T) {
	for marks, label := range map[string]string{"1010": "Kết luận (công bố lúc 09 giờ 50):", "0100": "Kết luận:"} {
		h := declareTwoWinners(t)
		correctFourthPaper(h, marks)
		papertest.WantInDocument(t, paper.Counts(h.M)[0], label, "kết thúc vào 09 giờ 50")
		h.WantNotInMinutes("công bố lúc 09 giờ 30")
	}
}

func TestCountCorrection_GivesNoPlaceInPile(t *testing.T) {
	corrected := func() *papertest.Meeting {
		h := declareTwoWinners(t).At(9, 40, meeting.ItemFinished{Item: "vote"}, meeting.Closed{Draft: true})
		correctFourthPaper(h, "1101")
		return h.WantMinutes("đã được sửa").WantNotInMinutes("phiếu số")
	}

	withText, withoutText := corrected(), corrected()
	withText.Now(paper.Sign(withText.M)...).WantNotInMinutes("phiếu số")
	withoutText.Now(withoutText.M.Sign()).WantMinutes("đã được sửa").WantNotInMinutes("phiếu số")
}

func TestCountCorrection_TieAfterCloseLeavesSeatUnfilled(t *testing.T) {
	h := declareTwoWinners(t).At(9, 40, meeting.ItemFinished{Item: "vote"}, meeting.Closed{Draft: true})
	correctFourthPaper(h, "1000")
	const unfilled = "01 chỉ tiêu còn để trống"
	papertest.WantInDocument(t, paper.Counts(h.M)[0], unfilled, "kết thúc vào 09 giờ 30")
	h.WantMinutes(unfilled).Concise().WantMinutes(unfilled)
}

func TestCountCorrection_IsDisclosedInExtractOfRewordedVote(t *testing.T) {
	inBothLanguages(t, func(h *papertest.Meeting, l lang.Lang) {
		h.Vote("m", lang.Text{"Mua máy in", "That a printer be bought"}[l], 4, 1)
		h.Reword(meeting.VoteKey("m"), lang.Text{"Hội nghị đồng ý mua máy in.", "The meeting agreed to a printer."}[l])
		correctHands(h)
		papertest.WantInDocument(t, paper.KindNamed("extract").Build(h.M)[0], "misread")
	})
}

func TestMinutes_OmitCorrectionsThatCancelOut(t *testing.T) {
	isTotals := func(e meeting.Entry) bool { _, ok := e.Body.(meeting.TotalsEntered); return ok }
	for interim, wantNotes := range map[int]int{3: 0, 1: 2} { // with one vote, the motion was lost in between
		h := papertest.NewMeeting(t).CallRoll().Vote("m", "Mua máy", 4, 1)
		for _, agree := range []int{interim, 4} {
			revision := h.M.NewRevision()
			totals := &revision.Entries[slices.IndexFunc(revision.Entries, isTotals)]
			totals.Body = papertest.TotalsEvent("m", tally.Votes{Agree: agree, Disagree: 5 - agree})
			b, _, err := h.M.Revise(revision)
			if err != nil {
				t.Fatal(err)
			}
			b.Reason = "Hands misread"
			h.Now(b)
		}
		if notes, logged := countDisclosures(h), len(h.M.ResultChanges()); notes != wantNotes || logged != 2 {
			t.Errorf("by way of %d votes: %d notes and %d logged changes", interim, notes, logged)
		}
	}
}
