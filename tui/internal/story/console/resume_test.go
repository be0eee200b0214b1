package console_test

import (
	"bytes"
	"slices"
	"testing"

	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/tui/internal/console/typing"
	"thuky/tui/internal/screen/ui"
	"thuky/tui/internal/story"
	"thuky/tui/internal/text"
)

func TestRestart_RestoresScreenAndItem(t *testing.T) {
	s := story.Open(t, story.Begun(5, 5))
	for screen, word := range map[int]lang.Text{
		ui.AttendanceScreen: text.UnitsSection, ui.NominationsScreen: text.NomineesNone,
		ui.DecisionsScreen: text.PledgeSection, ui.MinutesScreen: text.MinutesDraft,
	} {
		s.Show(screen)
		s.Restart()
		s.WantText(word)
		s.Want("▶ 1 · Ổn định")
	}
	s.Show(ui.AgendaScreen).Press("down", "down", "enter")
	s.Restart()
	s.Want("▶  3 Thảo luận")
	s.WantNot("▸") // the cursor is on the running item
}

func TestRestart_RestoresHalfMarkedPaper(t *testing.T) {
	s := story.Open(t, story.Counting(5, 5, 4, "aa--", "a-a-")).Show(ui.VoteScreen).Press("enter", "1", "down", ".")
	s.Restart()
	s.WantText(text.PaperNext, 3)
	s.WantRow("Văn phòng Bộ", "[✓]")
	s.WantRow("Vụ Tổ chức cán bộ", "▸", "[ ]")
	s.WantRow("Vụ Hợp tác quốc tế", "[–]")
	s.Press("3", "enter")
	s.WantText(text.PaperNext, 4)
	s.WantRow("Văn phòng Bộ", "[ ]")
	s.Restart()
	s.WantText(text.PaperNext, 4)
	s.WantRow("Văn phòng Bộ", "[ ]")
}

// A kill may come after the marks have reached the draft of their paper, and before the line's is deleted.
func TestRestart_DoesNotAddMarksTwice(t *testing.T) {
	s := story.Open(t, story.Counting(5, 5, 4)).Show(ui.VoteScreen).Press("enter", "+")
	s.Backend.Fail(story.Failure{}, story.Failure{Err: story.ErrDisk})
	s.Press("down")
	s.Assert(len(s.Backend.Drafts[story.MeetingID+"/"+typing.DraftKey]) > 0, "the line's draft is deleted")
	s.Backend.Fail()
	s.Restart()
	marks := s.Press("enter").M().Rounds[0].Papers[0].Marks
	s.Assert(slices.Equal(marks, story.Marks("addd")), "the paper has %v", marks)
}

// The save that counts a ballot paper also deletes its draft. If an earlier
// version left that draft behind, its marks must not appear on the next paper.
func TestRestart_IgnoresDraftOfCountedPaper(t *testing.T) {
	s := story.Open(t, story.Counting(5, 5, 4)).Show(ui.VoteScreen).Press("enter", "1", "2", "up")
	marked, err := s.Backend.Draft(story.MeetingID, "paper/r1")
	s.Assert(len(marked) > 0 && err == nil, "the marks are not saved")
	s.Backend.Fail(story.Failure{}, story.Failure{Err: story.ErrDisk}) // a second save would be refused
	s.Press("enter")
	s.WantText(text.PaperNext, 2)
	s.WantNot(text.SaveFailed[lang.Vietnamese])
	left, err := s.Backend.Draft(story.MeetingID, "paper/r1")
	s.Assert(left == nil && err == nil, "the draft %q outlived its ballot paper", left)

	s.Backend.Fail()
	if err := s.Backend.SaveDraft(story.MeetingID, "paper/r1", marked); err != nil {
		t.Fatal(err)
	}
	s.Restart()
	s.Assert(len(s.M().Rounds[0].Papers) == 1, "the paper is lost")
	s.WantText(text.PaperNext, 2)
	s.WantRow("Văn phòng Bộ", "[ ]")
	s.WantRow("Vụ Tổ chức cán bộ", "[ ]")
}

// The draft lasts until the note is saved, which may happen despite an error.
func TestFailedSave_KeepsNoteAsDraft(t *testing.T) {
	s := story.Open(t, story.Begun(5, 5))
	saved := story.MeetingID + "/" + ui.MinutesDraftKey
	s.Show(ui.AgendaScreen).Press("space", "Đại biểu đến muộn")
	s.Backend.Fail(story.Failure{Err: story.ErrDisk})
	s.Press("ctrl+s")
	s.WantText(text.SaveFailed)
	s.Assert(bytes.Contains(s.Backend.Drafts[saved], []byte("Đại biểu đến muộn")), "the draft is %q",
		s.Backend.Drafts[saved])
	s.Backend.Fail()
	s.Restart()
	s.Want("Đại biểu đến muộn")
	s.Press("ctrl+s")
	s.Assert(s.ItemText(0) == "Đại biểu đến muộn" && len(s.Backend.Drafts[saved]) == 0,
		"the note is %q, the draft %q",
		s.ItemText(0), s.Backend.Drafts[saved])

	s.Press("space", ", hai đơn vị")
	s.Backend.Fail(story.Failure{Err: story.ErrDisk, Written: true})
	s.Press("ctrl+s")
	s.Assert(s.ItemText(0) == "Đại biểu đến muộn, hai đơn vị" && len(s.Backend.Drafts[saved]) == 0,
		"the note is %q, the draft %q", s.ItemText(0), s.Backend.Drafts[saved])
}

// Leaving an earlier ballot paper discards its unsaved marks, and returns to
// the current paper with its own.
func TestEarlierPaper_DiscardsUnsavedMarks(t *testing.T) {
	for name, leave := range map[string]func(s *story.Story){
		"key":    func(s *story.Story) { s.Press("pgdown", "pgdown") },
		"esc":    func(s *story.Story) { s.Press("esc") },
		"undo":   func(s *story.Story) { s.Press("ctrl+z") },
		"screen": func(s *story.Story) { s.Press("tab").Show(ui.VoteScreen) },
		"kill":   func(s *story.Story) { s.Restart() },
	} {
		t.Run(name, func(t *testing.T) {
			s := story.Open(t, story.Counting(5, 5, 4, "aa--", "a-a-")).Show(ui.VoteScreen)
			s.Press("enter", "2", "pgup", "pgup", "4")
			s.WantText(text.PaperAgain, 1)
			s.WantRow("Thanh tra Bộ", "[✓]")
			leave(s)
			s.WantText(text.PaperNext, 3)
			s.WantRow("Vụ Tổ chức cán bộ", "[✓]")
			s.WantRow("Thanh tra Bộ", "[–]")
			s.Press("pgup", "pgup")
			s.WantRow("Thanh tra Bộ", "[ ]")
		})
	}
}

func TestRestart_KeepsDraftsOfTwoVotesApart(t *testing.T) {
	bodies := story.Counting(5, 5, 4, "aa--")
	third := story.Conference(5).Elections[0]
	third.ID, third.Name = "t-bang-khen", "Bằng khen"
	s := story.Open(t, append(bodies,
		meeting.ElectionAdded{NewElection: third},
		meeting.Nominated{Election: third.ID, ID: "y1", Unit: story.MemberID(5)},
		meeting.NominationsClosed{Election: third.ID},
		meeting.RoundOpened{ID: "r2", Election: third.ID}, meeting.PapersIssued{Round: "r2", Issued: 5}))
	s.Show(ui.VoteScreen).Press("enter", "2", "esc", "end", "enter")
	s.WantRow("Cục Công nghệ thông tin", "[ ]")
	s.Press("1")
	s.Restart()
	s.WantRow("Cục Công nghệ thông tin", "[✓]")
	s.Press("esc", "home", "enter")
	s.WantRow("Vụ Tổ chức cán bộ", "[✓]")
	s.WantRow("Văn phòng Bộ", "[–]")
}

func TestRestart_DoesNotShowUndoneVote(t *testing.T) {
	s := story.Open(t, story.Nominated(5, 5, 3)).Show(ui.VoteScreen).Press("enter")
	s.Press("ctrl+s")
	s.Press("ctrl+z")
	s.WantText(text.VotesHead)
	s.Restart()
	s.WantText(text.VotesHead)
}

func TestRestart_DuringSaveLosesOnlyUnsavedKeys(t *testing.T) {
	s := story.Open(t, story.Created(5)).Show(ui.AttendanceScreen).Press("space")
	s.HoldCommands()
	s.Press("space", "space")
	s.Restart()
	s.Want("1 / 5 có mặt")
}

func TestAgenda_NoteDraftSurvivesRestart(t *testing.T) {
	s := story.Open(t, story.Begun(5, 5)).Press("space", "Trưởng Cụm báo cáo kết quả")
	s.Restart()
	s.Want("Trưởng Cụm báo cáo kết quả")
	s.Press(", nêu ba hạn chế", "ctrl+s")
	s.Assert(s.ItemText(0) == "Trưởng Cụm báo cáo kết quả, nêu ba hạn chế", "the note is %q", s.ItemText(0))
}
