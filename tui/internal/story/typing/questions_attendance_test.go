package typing_test

import (
	"testing"

	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/tui/internal/screen/ui"
	"thuky/tui/internal/story"
	"thuky/tui/internal/story/storytest"
	"thuky/tui/internal/text"
)

const (
	oneAbsent  = "Vắng: Vũ Văn Na"
	sevenAway  = "Apologies: Alma Reed, Boris Quill, Cleo Vane, Dev Marsh, Eva Thorn, Finn Brook, Gus Pike"
	awardItem  = "2. Bình xét Cờ thi đua (1 đơn vị)"
	pledgeItem = "2. Ký kết giao ước thi đua"
)

// conferenceWithLine returns a conference at its first item, under which the line has been typed.
func conferenceWithLine(t *testing.T, second, line string) *story.Story {
	t.Helper()
	return typeUnderItem(storytest.PasteAgenda(t, lang.Vietnamese, "year-end", "1. Khai mạc", second), 1, line)
}

// beforeBallot returns a conference in which F4 next opens the ballot on an award.
func beforeBallot(t *testing.T) *story.Story {
	t.Helper()
	h := storytest.PasteAgenda(t, lang.Vietnamese, "year-end", "1. Khai mạc", awardItem).Begin(1, 2)
	award := h.M.ElectionsInUse()[0].ID
	teller := meeting.Officer{ID: "o", Role: meeting.HeadTeller, Person: meeting.Person{Name: "Đỗ Thị Sen"}}
	return h.Record(
		meeting.Nominated{Election: award, NewNominee: meeting.NewNominee{ID: "n1", Unit: story.MemberID(1)}},
		meeting.Nominated{Election: award, NewNominee: meeting.NewNominee{ID: "n2", Unit: story.MemberID(2)}},
		meeting.NominationsClosed{Election: award},
		meeting.OfficerAdded{Officer: teller},
	).Open()
}

func wantRollQuestion(s *story.Story) *story.Story {
	s.T.Helper()
	s.Want(text.AttendanceQuestion.Title[lang.English])
	return s
}

func TestRollQuestion_PrecedesBallotPapers(t *testing.T) {
	t.Parallel()
	for name, keys := range map[string][]string{
		"before the form": {oneAbsent, "enter", "f4"},
		"in the form":     {"f4", oneAbsent + " (ốm).", "enter", "f4"},
	} {
		for answer, want := range map[string]int{"ctrl+y": boardSize - 1, "ctrl+n": boardSize} {
			t.Run(name+" "+answer, func(t *testing.T) {
				s := wantRollQuestion(beforeBallot(t).Press(keys...))
				s.Assert(len(s.M().Rounds) == 0, "the vote has passed the question")

				if len(s.Press(answer).M().Rounds) == 0 {
					s.Press("f4")
				}
				s.Assert(len(s.M().Rounds) == 1, "the vote has not opened")
				issued := ui.OrZero(s.M().Rounds[0].Issued)
				s.Assert(issued == want, "%d ballot papers were issued, want %d", issued, want)
			})
		}
	}
}

func TestRollQuestion_PrecedesPledge(t *testing.T) {
	t.Parallel()
	for name, sign := range map[string]func(*story.Story){
		"F4":     func(s *story.Story) { s.Press("f4") },
		"Ctrl+A": func(s *story.Story) { s.Press("esc").Show(ui.DecisionsScreen).Press("ctrl+a") },
		"menu":   func(s *story.Story) { s.Choose(text.PledgeRest) },
	} {
		t.Run(name, func(t *testing.T) {
			s := conferenceWithLine(t, pledgeItem, oneAbsent).Press("f4", "f4", "Cùng thi đua.", "f4")
			sign(s)
			s.Assert(wantRollQuestion(s).M().Signed() == 0, "the pledge has passed the question")
			signed := s.Press("ctrl+y").M().Signed()
			s.Assert(signed == boardSize-1, "%d have signed", signed)
		})
	}
}

func TestRollQuestion_PrecedesApprovalOfLastMinutes(t *testing.T) {
	t.Parallel()
	for name, keys := range map[string][]string{"F4": {"f4"}, "Space": {"esc", "space", "enter"}} {
		t.Run(name, func(t *testing.T) {
			s := typeUnderItem(preparedBoard(t, "1. Welcome", "2. Minutes of the last meeting"), 1, sevenAway)
			wantRollQuestion(s.Press("f4").Press(keys...)).Press("ctrl+y")
			s.Assert(s.ItemText(1) == "" && s.App.Controls().Dialog() == nil, "five of twelve can approve the minutes")
			s.Want("No quorum")
		})
	}
}

func TestRollQuestion_PrecedesMotionAndKeepsItsWords(t *testing.T) {
	t.Parallel()
	s := typeUnderHeading(t, "Kites", sevenAway).Press("f5", "To mend the roof", "f4")
	wantRollQuestion(s).Press("ctrl+y", "f4").Want("To mend the roof", "No quorum")
	s.Assert(len(s.M().Rounds) == 0, "five of twelve have moved a motion")
}

func TestRollQuestion_PrecedesRefusalForLackOfQuorum(t *testing.T) {
	t.Parallel()
	board := preparedBoard(t, "1. Welcome", "2. Kites").Begin(1)
	board.Record(meeting.UnitsMarked{Units: storytest.MarkPresent(7).Units, Status: meeting.Absent})
	s := typeUnderItem(board, 2, "Present: Alma Reed, Gus Pike")

	wantRollQuestion(s.Press("f5")).Press("ctrl+y", "To mend the roof", "f4")
	s.Assert(len(s.M().Rounds) == 1, "the motion was not moved")
}
