package paper_test

import (
	"testing"

	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/meeting/paper"
	"thuky/meeting/paper/document"
	"thuky/meeting/paper/internal/papertest"
)

func TestDraftMark_CanBeAssigned(t *testing.T) {
	defer func(mark lang.Text) { paper.DraftMark = mark }(paper.DraftMark)
	paper.DraftMark = lang.Text{"BẢN NHÁP", "PROOF"}
	sheet := papertest.NewMeeting(t).CallRoll().At(8, 10, meeting.Nominated{
		Election: "flag", ID: "n-a", Unit: "a",
	}).FirstBallotDocument().Body[0].(document.Sheet)
	if got := papertest.PlainText(sheet.Paper[0]); got != "BẢN NHÁP" {
		t.Errorf("the ballot paper starts with %q", got)
	}
}
