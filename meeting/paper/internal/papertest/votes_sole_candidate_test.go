package papertest_test

import (
	"strings"
	"testing"

	"thuky/meeting"
	"thuky/meeting/paper"
	"thuky/meeting/paper/internal/papertest"
)

// soleCandidateElection returns a meeting with concise minutes, in which five members voted on one name.
func soleCandidateElection(t *testing.T, papers ...string) *papertest.Meeting {
	t.Helper()
	h := papertest.NewMeeting(t, func(s *meeting.Setup) {
		s.Elections[0].Name, s.Elections[0].Office = "Bí thư", meeting.DeputyOffice
		s.Elections[0].Rule.Quota, s.Elections[0].Rule.Marks = 1, 1
	})
	nomination := meeting.Nominated{Election: "flag", ID: "na", Name: "Lê Thị Na"}

	return h.Concise().CallRoll().
		At(8, 10, meeting.ItemBegun{Item: "vote"}, nomination, meeting.NominationsClosed{Election: "flag"}).
		EnterBallots(9, "r", papers...).Declare(9, 30, "r", "")
}

func TestSoleCandidate_HasSentenceOnlyInConciseMinutes(t *testing.T) {
	t.Parallel()
	h := soleCandidateElection(t, "1", "1", "1", "1", "0")
	h.WantMinutes("Lê Thị Na được 04 phiếu (80% trên 05 đơn vị).", "Lê Thị Na trúng cử Bí thư").WantNotInMinutes("STT")

	papertest.WantInDocument(t, paper.Counts(h.M)[0], "1 | Lê Thị Na | 04")
	h.UseStyle(meeting.FullRecord).WantMinutes("1 | Lê Thị Na | 4")
}

func TestSoleCandidate_LosingVotesAreNotReadAloud(t *testing.T) {
	t.Parallel()
	h := soleCandidateElection(t, "1", "0", "0", "0", "0")
	h.WantMinutes("Lê Thị Na được 01 phiếu").WantNotInMinutes("Na trúng cử")

	if got := papertest.DumpDocument(paper.Reading(h.M)[0]); strings.Contains(got, "được 01 phiếu") {
		t.Errorf("the minutes to read aloud have the loser's votes:\n%s", got)
	}
}
