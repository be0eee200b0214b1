package voting_test

import (
	"testing"

	"thuky/meeting"
	"thuky/meeting/tally"
	"thuky/tui/internal/screen/ui"
	"thuky/tui/internal/story"
)

func TestShowOfHands_VietnameseNamesNoBallotPapers(t *testing.T) {
	t.Parallel()
	g := gathering{language: meeting.Vietnam}
	s := g.elect(t, meeting.ShowOfHands, tally.Present, 2, 2)
	s.Want("Gõ số đồng ý, không đồng ý, không ý kiến")
	s.WantNot("có đánh dấu")

	s = g.elect(t, meeting.ShowOfHands, tally.Present, 1, 2)
	s.Press("7", "enter", "3", "enter", "f4", "enter").WantRoom("winners", "07 đồng ý")

	s = g.elect(t, meeting.ShowOfHands, tally.Present, 1, 2)
	s.Press("5", "enter", "5", "enter", "f4", "enter").WantRoom("tie", "Bằng nhau: Treasurer")
}

func TestTellersTotals_AskForOneFigureOfEachRival(t *testing.T) {
	t.Parallel()
	s := gathering{language: meeting.Britain}.elect(t, meeting.SecretTotals, tally.Marked, 1, 2)
	s.Press("enter", "enter", "enter").WantWrapped("Type the votes for this name.")
	s.WantNot("abstaining")
}

func TestSlide_SaysHowTieIsSettled(t *testing.T) {
	t.Parallel()
	s := gathering{language: meeting.Britain}.elect(t, meeting.ShowOfHands, tally.Present, 2, 3)
	s.Press("8", "enter", "6", "enter", "6", "enter", "f4", "enter", "enter", "enter")
	s.WantRoom("tie", "The tie is still to be settled")
	s.Backend.Record(t, story.MeetingID, s.Clock,
		meeting.RoundSettled{ID: "d", Round: "r1", Way: meeting.Lot, Chosen: []meeting.ID{"k1"}, Witnesses: "Person 7"})
	s.Restart()
	byLot := "A tie was settled by lot in favour of " + rivalNames[1]
	s.WantRoom("winner", byLot)
	s.Press("enter").WantRoom("winners", rivalNames[0], byLot)
}

func TestDecline_FormForAwardHasNoElectionWords(t *testing.T) {
	t.Parallel()
	s := story.Open(t, story.Counting(5, 5, 3, "aa-", "aa-", "aa-", "aa-", "a--")).
		Show(ui.VoteScreen).Press("enter", "ctrl+r", "enter", "enter")
	s.Find("tu choi, khong nhan")
	s.Press("tab").Want("Chỉ tiêu này", "chọn lại")
	s.WantNot("Vị trí", "bầu")
}
