package voting_test

import (
	"fmt"
	"strings"
	"testing"

	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/meeting/paper"
	"thuky/tui/internal/screen/ui"
	"thuky/tui/internal/story"
	"thuky/tui/internal/story/storytest"
	"thuky/tui/internal/text"
)

func TestStartForm_RemembersChoicesButNotPapersIssued(t *testing.T) {
	s := inClub(t, "f4 {alma} enter {boris} enter f4 f4 left enter {19} tab right f4 "+
		"{12} enter {6} enter {1} f4 enter f4 f4 f4 {cleo} enter f4 f4 f4", "Chair", "Clerk")
	r := s.M().Rounds[1]
	s.Assert(r.Method == meeting.SecretTotals && r.Nobody == meeting.Reopen && *r.Issued == 20, "the vote is %+v", r)
}

func TestStartForm_IsOneUndo(t *testing.T) {
	s := story.Open(t, story.Nominated(5, 5, 3))
	s.Show(ui.AgendaScreen).Choose(text.RoundOpen)
	perform(s, "left enter {5} enter")
	s.Assert(*s.M().Rounds[0].Issued == 5, "the ballot papers were not issued")
	m := s.Press("esc", "ctrl+z").M()
	isRestored := len(m.Rounds) == 0 && m.Elections[0].Rule.Method == meeting.SecretPapers && m.Elections[0].Closed
	s.Assert(isRestored, "one undo left %+v", m.Elections[0])
}

func TestStartForm_SavesChoicesForExportAndReturns(t *testing.T) {
	s := inClub(t, "f4 {alma} enter {boris} enter f4 f4 enter {19} tab right f7", "Chair")
	storytest.WantOnceInDocument(t, paper.Ballots(s.M())[:1], "Re-open nominations")
	s.Assert(len(s.M().Rounds) == 0, "the export opened the vote")
	s.Assert(*s.Press("f4").M().Rounds[0].Issued == 19, "the form lost its input")
}

func TestStartForm_TakesTotalsForEachPartOfCombinedPaper(t *testing.T) {
	const totals = "{8} enter {7} enter {3} f4 ctrl+t enter f4 {8} f4 enter f4 {5} enter {4} f4 enter"
	for _, start := range []string{"f4 left enter {8} f4 ", "f4 enter {8} f4 f2 {nhap so tong} enter "} {
		s := story.Open(t, storytest.CouncilOfNine())
		perform(s, start+totals)
		for i, want := range []int{1, 0, 1} {
			r := s.M().Rounds[i]
			s.Assert(r.State == meeting.Declared && len(r.Winners()) == want, "%s has %v", r.Subject, r.Winners())
		}
		storytest.WantOnceInDocument(t, []paper.Document{paper.Minutes(s.M())}, "chung trên một phiếu", "phát ra: 08")
		perform(s, "esc home enter ctrl+k enter tab tab tab tab {6} f4 enter {Gõ nhầm} enter")
		s.Assert(s.M().Rounds[0].Totals.Names[0].Agree == 6, "the first part was not corrected")
	}
}

func TestMirroredQuestion_NamesInvalidPapersAndTieUnlessHidden(t *testing.T) {
	for _, sealed := range []bool{false, true} {
		counted := story.Counting(7, 7, 3, "aa-", "a-a", "-aa", "aa-", "a-a", "-aa", "aaa")
		s := story.OpenMirrored(t, story.WithSetup(counted,
			func(s *meeting.Setup) { s.Elections[0].Rule.Sealed = sealed }))
		s.Press("f4").WantText(text.DeclareQuestion)
		for _, fact := range []string{"Phiếu không hợp lệ: 1 trên 7", "bằng phiếu"} {
			s.Assert(strings.Contains(s.Screen(), fact) != sealed, "sealed is %v, with %q", sealed, fact)
		}
	}
}

func TestElectionForm_ReadsMajority(t *testing.T) {
	for typed, needed := range map[string]int{
		"2/3": 8, ">2/3": 9, "trên 2/3": 9, "75%": 9, "qua nua": 7, ">=1/2": 6, "1/2": 0, "50%": 0, "<2/3": 0,
	} {
		s := story.Open(t, story.Begun(12, 12))
		perform(s, "4 ctrl+e tab {3} tab {"+typed+"}")
		if needed == 0 {
			s.WantNoEvents(func() { s.Press("f4") })
			continue
		}
		s.WantWrapped(fmt.Sprintf("%d trong số 12", needed))
		got := s.Press("f4").M().Elections[0].Rule.Needed(12)
		s.Assert(got == needed, "%q needs %d votes, want %d", typed, got, needed)
	}
}

func TestHeadsForm_RecordsAgreement(t *testing.T) {
	s := story.OpenMirrored(t, story.Begun(5, 5))
	s.WantNoEvents(func() { perform(s, "6 ctrl+o {ông Lê Văn Na} enter {bà Vũ Thị Bo} enter right f4") })
	s.Press("enter")
	storytest.WantOnceInDocument(t, []paper.Document{paper.Minutes(s.M())},
		"thống nhất ông Lê Văn Na làm Trưởng Cụm")
	wantNotPrinted(s, "công bố")
	s.Assert(s.Press("ctrl+z").M().Heads == nil, "one undo left the heads")
}

func TestVoteForms_TakeTelexWhenMirroredAndInWriteUp(t *testing.T) {
	for name, s := range map[string]*story.Story{
		"mirrored": story.OpenMirrored(t, story.Nominated(6, 6, 3)),
		"write-up": story.Open(t, storytest.AsWriteUp(story.Nominated(6, 6, 3))),
	} {
		s.Show(ui.NominationsScreen).Choose(text.ElectionEdit)
		perform(s, "tab tab {tre} backspace {ên 2/3} f4")
		s.Choose(text.RoundOpen)
		if name == "mirrored" {
			perform(s, "left enter {6} f4")
		} else { // a write-up first offers to name the winners
			perform(s, "right enter {6} f4 {6}")
			storytest.FocusField(s, story.MemberNames[0])
		}
		perform(s, "{5} enter {4} enter {1} f4 enter")
		r := s.M().Rounds[0]
		s.Assert(r.State == meeting.Declared && len(r.Winners()) == 1, "%s: the winners are %v", name, r.Winners())

		perform(s, "f5 {Mua tu} backspace {ủ} f5 {tho} backspace {ông qua} enter enter")
		s.Assert(s.M().Rounds[1].Carried(), "%s: the motion is not carried", name)

		perform(s, "esc 6 ctrl+o {ông Le} backspace {ê Văn Na} enter {bà Vũ Thị Bo} enter left f4")
		if s.App.Controls().Dialog() != nil { // the room is about to see the names
			s.Press("enter")
		}
		wantPrinted(s, "trên 2/3", "Mua tủ", "ông Lê Văn Na làm Trưởng Cụm")
	}
}

func TestStartForm_CountsWrittenVotes(t *testing.T) {
	s := story.Open(t, oneFlag(5, 4, meeting.SecretPapers)).Press("f4")
	s.Answer(text.WrittenLabel, "1").WantText(text.IssuedHint, 5)
	s.Answer(text.IssuedLabel, "4").WantText(text.IssuedHint, 5)

	s.Press("f4").EnterPapers("1", "1", "2", "3")
	s.Press("f4").WantWrapped(text.DeclareWritten.In(lang.Vietnamese, 5, 1, 4))
}

func TestStartForm_RepeatedBallotStartsLikeFirst(t *testing.T) {
	s := story.Open(t, story.Tied(t))
	perform(s, "f4 enter f4 enter enter {5} enter")
	r := s.M().Rounds[1]
	s.Assert(r.Again == "" && r.Issued != nil && *r.Issued == 5, "the round is %+v", r)
	s.Assert(s.App.Controls().Dialog() == nil, "the ballot papers issued are asked again")
}
