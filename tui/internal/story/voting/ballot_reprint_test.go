package voting_test

import (
	"slices"
	"testing"

	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/tui"
	"thuky/tui/internal/screen/ui"
	"thuky/tui/internal/story"
	"thuky/tui/internal/story/storytest"
)

const (
	reprintNotice  = "The numbers or names on the ballot paper for Vice-Chair have changed."
	reprintWarning = "reprint ballot papers"
)

// twoClosedLists returns a meeting in which the first two members stand for chair, and
// the first three for vice-chair. The election of the chair is due.
func twoClosedLists() []meeting.Body {
	bodies := storytest.CommitteeElection(2)
	for i, id := range []meeting.ID{"y1", "y2", "y3"} {
		nominee := meeting.NewNominee{ID: id, Unit: story.MemberID(i + 1)}
		bodies = append(bodies, meeting.Nominated{Election: story.GovernmentAward, NewNominee: nominee})
	}
	return append(bodies, meeting.NominationsClosed{Election: story.GovernmentAward},
		meeting.ItemBegun{Item: story.ItemID(3)})
}

// dropChairFromOtherList elects the first candidate as chair, and drops them from the
// list for vice-chair.
func dropChairFromOtherList(t *testing.T) *story.Story {
	t.Helper()
	s := story.OpenIn(t, lang.English, twoClosedLists())
	s.IssuePapers("5")
	s.EnterPapers("1", "1", "1", "2", "2")
	s.Declare()
	s.WantNot(reprintWarning)
	return s.Press("ctrl+d")
}

// printBallotPapers exports the documents that are printed before a meeting.
func printBallotPapers(s *story.Story) {
	s.Press("f7", "print before", "enter", "esc")
	s.Assert(slices.Contains(s.Backend.ExportArgs, "ballot"), "exported %v", s.Backend.ExportArgs)
}

func restartInEnglish(s *story.Story) { s.Restart(func(o *tui.Options) { o.Lang = lang.English }) }

func TestReprint_WarnsUntilCountBegins(t *testing.T) {
	s := dropChairFromOtherList(t)
	s.Want(reprintNotice, reprintWarning)
	s.WaitMinutes(1)
	s.Skip()                                                // who presides
	s.Press("f4", "f4", "f3", "f4").WantNot(reprintNotice)  // past the motion on the tellers
	s.Press("f4", "f4").Want(reprintNotice, reprintWarning) // the vote has opened
	s.Press("f4", "f4")
	s.EnterPapers("1")
	s.WantNot(reprintWarning)
}

func TestReprint_SurvivesRestartUntilPapersArePrinted(t *testing.T) {
	s := dropChairFromOtherList(t)
	restartInEnglish(s)
	s.Want(reprintNotice, reprintWarning)
	printBallotPapers(s)
	s.WantNot(reprintNotice, reprintWarning)
	restartInEnglish(s)
	s.WantNot(reprintNotice, reprintWarning)
	s.Press("ctrl+z").Want(reprintNotice, reprintWarning)
}

func TestReprint_KeepsWarningIfExportFails(t *testing.T) {
	s := dropChairFromOtherList(t)
	s.Backend.ExportErr = meeting.ErrEmpty
	printBallotPapers(s)
	s.Want(reprintWarning)
}

func TestReprint_ComparesReopenedListAcrossRestart(t *testing.T) {
	s := story.OpenIn(t, lang.English, twoClosedLists()).Show(ui.NominationsScreen).Press("right", "space", "space")
	s.WantNot(reprintWarning) // the list closed unchanged
	s.Press("space", "home", "delete").WantNot(reprintWarning)
	restartInEnglish(s)
	s.Show(ui.NominationsScreen).Press("space").Want(reprintNotice)
}

func TestReprint_WarnsIfPrintedDraftChanges(t *testing.T) {
	bodies := twoClosedLists()
	s := story.OpenIn(t, lang.English, bodies[:len(bodies)-2])
	printBallotPapers(s)
	s.Show(ui.NominationsScreen).Press("right", "home", "delete", "space").Want(reprintNotice)
}

func TestReprint_NamesNoElectionToAudience(t *testing.T) {
	s := story.OpenMirrored(t, story.Nominated(5, 5, 3)).Show(ui.NominationsScreen).
		Press("space", "home", "delete", "space")
	s.Want("Mẫu phiếu đã đổi. Nếu đã in, nhấn F7 để xuất lại.")
}
