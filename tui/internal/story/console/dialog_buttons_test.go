package console_test

import (
	"strconv"
	"strings"
	"testing"

	tea "charm.land/bubbletea/v2"

	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/tui/internal/roomview"
	"thuky/tui/internal/screen/ui"
	"thuky/tui/internal/story"
	"thuky/tui/internal/story/storytest"
	"thuky/tui/internal/text"
)

// createBoard creates a board meeting with the given agenda, and shows its checklist.
func createBoard(t *testing.T, agenda string) *story.Story {
	t.Helper()
	s := story.OpenIn(t, lang.English, nil).Press("+", "board", "enter")
	s.Paste(agenda)
	storytest.PressNextUntil(s, "Use this agenda")
	return s.Press("f4", "Kite Club", "f4")
}

const boardMembers = "Ada Reed, Chair\nBen Holt, Secretary\nCy Marsh"

// boardAt holds a board meeting whose second item has the given title, until F4 offers the step.
func boardAt(t *testing.T, item, step string) *story.Story {
	t.Helper()
	s := createBoard(t, "1. Welcome\n2. "+item+"\n3. Field report").Press("f4")
	s.Paste(boardMembers)
	s.Press("f4").ConfirmRows()
	storytest.PressNextUntil(s, step)
	return s
}

func TestApproval_IsOfferedAgainAfterEscOrUndo(t *testing.T) {
	s := boardAt(t, "Minutes of the last meeting", "Record approval")
	for _, keys := range [][]string{{"f3"}, {"f4"}, {"ctrl+e", "ctrl+a", "They were signed.", "f4"}} {
		s.Press("f4", "esc").Want("F4  Record approval")
		s.Press("f4").Press(keys...).WantNot("F4  Record approval")
		s.Press("ctrl+z").Want("F4  Record approval")
	}
}

func TestChecklist_OffersRowAgainAfterEscOrUndo(t *testing.T) {
	s := createBoard(t, "1. Welcome\n2. Roof")
	for _, keys := range [][]string{{"f3"}, {"f4"}, {"Ada Reed", "f3", "f3"}, {"Ada Reed", "f4"}} {
		s.Press("f4", "esc").Want("F4  Add the members")
		s.Press("f4").Press(keys...).WantNot("F4  Add the members", "[ Esc")
		s.Press("ctrl+z").Want("F4  Add the members")
	}
}

func TestSkip_IsInPreviewOfStepButNotInLaterDialogs(t *testing.T) {
	s := createBoard(t, "1. Welcome\n2. Roof").Press("f4")
	s.Press("ctrl+o", "enter")
	s.Want("[ F4 Import ]  [ F3 Skip ]")
	s.WantNoEvents(func() { s.Skip().WantNot("F4  Add the members", "[ Esc") })

	s.Press("f4", "esc").Choose(text.GuestAdd).WantNot("Skip ]")
}

func TestSkip_LeavesOutMotionThatClosingOnlyNames(t *testing.T) {
	s := boardAt(t, "Approval of Invoices", "Put the motion")
	s.Press("f4").Want("[ F4 Open the debate ]  [ F3 Skip ]  [ Esc Cancel ]")
	s.WantNoEvents(func() { s.Skip() })

	s.Press("f4", "f4").Want("Close the meeting?", "Not put to the vote: That Invoices be approved")
	s.WantNot("Finish these first", "no result")
}

func TestSentence_AtAttendanceMarksNobody(t *testing.T) {
	s := boardAt(t, "Roof", "Mark all 3").Press("Cy Marsh sent apologies")
	s.Want("F4  Write in the minutes")
	s.Assert(storytest.LastMeeting(s.Press("f4")).Present() == 0, "F4 has marked the members")
}

func TestMouse_HoldsSmallestMeeting(t *testing.T) {
	s := story.OpenIn(t, lang.English, nil)
	s.OnKey = func(key tea.KeyPressMsg) { s.Assert(key.Text != "", "%s is not text", key) }
	click := func(labels ...string) {
		t.Helper()
		for _, label := range labels {
			storytest.ClickText(s, label)
		}
	}
	clickUntil := func(label string) {
		t.Helper()
		for clicks := 0; !strings.Contains(s.Footer(), label); clicks++ {
			s.Assert(clicks < 10, "no click leads to %q", label)
			click("F4 ")
		}
	}

	click("+ ", "Board", "[ F4")
	s.Paste("1. Welcome\n2. That the roof be mended")
	clickUntil("Use this agenda")
	click("[ F4")
	s.Type("Kite Club")
	click("Place")
	s.Type("Old Barn")
	click("[ F4", "F4  Add the members")
	s.Paste(boardMembers)
	click("[ F4")
	s.Type(strconv.Itoa(strings.Count(boardMembers, "\n") + 1))

	clickUntil("Open the debate")
	s.Type("2 1")
	clickUntil("Export the minutes")
	click("F4  Export", "[ F4")

	m := storytest.LastMeeting(s)
	s.Assert(m.Info.Organisation == "Kite Club" && m.Info.Place == "Old Barn", "the details are %+v", m.Info)
	s.Assert(m.Phase() == meeting.Ended && m.Rounds[0].Carried(), "the meeting is unfinished")
	s.Assert(len(s.Backend.Exported) == 1, "the minutes were not exported")
}

func TestMouse_TicksBoxAndReachesCell(t *testing.T) {
	s := story.Open(t, story.Nominated(5, 5, 3)).Show(ui.NominationsScreen).Sign("=")
	storytest.ClickText(s, "[ ] "+story.MemberNames[1])
	s.Want("▸ [✓] " + story.MemberNames[1])

	s = story.Open(t, story.WithScores(story.Begun(5, 5))).Show(ui.ScoresScreen).Press("enter", "17", "down")
	storytest.ClickText(s, " 17")
	s.Press("16", "down").WantNot(" 17")
}

func TestStrip_OffersUndoAfterStep(t *testing.T) {
	story.OpenMirrored(t, story.Begun(5, 5)).Press("f4").WantStrip("Ctrl+Z")
	story.OpenMirrored(t, story.Created(5)).Press("enter", "f4").WantStrip("Ctrl+Z")
}

func TestRoomView_ArrowsLeadToNothingHidden(t *testing.T) {
	s := story.OpenMirrored(t, story.Begun(5, 5))
	for screen := range ui.MinutesScreen {
		s.Show(screen)
		for arrow := range strings.FieldsSeq("left left left right") {
			content := strings.Split(s.Press(arrow).Strip(), "\n")[1]
			s.Assert(!strings.Contains(content, "F9"), "%s leads out of sight from screen %d", arrow, screen+1)
		}
	}
}

func TestSourceOfAward_FormProposesLikelyAnswer(t *testing.T) {
	s := story.Open(t, nil).Press("+", "enter")
	s.Paste("1. Khai mạc\n2. Bỏ phiếu kín chọn 03 đơn vị đề nghị tặng Cờ thi đua Ngành\n" +
		"3. Bỏ phiếu kín chọn 02 trong số 03 đơn vị nêu trên đề nghị tặng Cờ thi đua Chính phủ")
	s.Press("ctrl+s", "Cụm Mây", "f4")
	for presses := 0; !strings.Contains(s.Screen(), text.FromLabel[lang.Vietnamese]); presses++ {
		s.Assert(presses < 30, "F4 never asks for the source")
		s.Press("f4")
	}

	s.Want("trong số đạt Cờ thi đua Ngành", "[ F4 Ghi ]  [ F3 Bỏ qua ]")
	s.Press("down", "left").Want("đề cử riêng", "Nếu lấy từ một danh hiệu khác")
}

func TestSourceOfAward_SaysWhyEarlierAwardIsMissing(t *testing.T) {
	s := story.Open(t, nil).Press("+", "enter")
	s.Paste("1. Khai mạc\n2. Bỏ phiếu kín chọn 03 đơn vị đề nghị tặng Cờ thi đua Ngành\n" +
		"3. Bỏ phiếu kín chọn 02 đơn vị đề nghị tặng Cờ thi đua Chính phủ")
	s.Press("end", "enter").Want("danh sách lấy từ đâu?", "Muốn chọn trong số đạt")
}

func TestAttendance_IsOfferedAgainAfterUndoneSkip(t *testing.T) {
	s := story.Open(t, story.Begun(5, 4)).Show(ui.AttendanceScreen)
	c := s.App.Controls()
	step := c.NextStep()

	s.WantNoEvents(func() {
		s.Press("f4", "f4").Assert(c.NextStep() != step, "the step was not skipped")
		s.Press("ctrl+z").Assert(c.NextStep() == step, "the next step is %q", c.NextStep())
	})
}

func TestRoomView_ShowsOpenActionsUnderReviewItem(t *testing.T) {
	events := story.WithSetup(story.Committee(5), func(s *meeting.Setup) {
		s.Items, s.Elections, s.Info.Pledge = s.Items[:1], nil, ""
		s.Items[0].Type = meeting.FollowUp
	})
	s := story.OpenMirrored(t, append(events, storytest.CarriedActions("book the hall")))

	s.Press("f4").WantRoomOnTop("tasks", "1 book the hall Priya Nair")
	s.Assert(s.Press("space").M().Actions[0].Done, "the action is still open")
	s.WantRoomOnTop("tasks")

	choice, _ := s.Press("f4", "f4").App.Controls().RoomState()
	s.Assert(choice.VisibleScene(s.M()).Kind != roomview.Actions, "the actions stay after the close")
}

func TestButtons_WorkOnTellersDevice(t *testing.T) {
	desk := story.Open(t, story.Counting(5, 5, 3))
	s := storytest.StartDevice(t, desk.Backend, desk.Clock, meeting.CountSeat)
	s.WantNoEvents(func() { s.Press("ctrl+x", "rách", "f3").Want("[ F4 Chọn ]  [ Esc Quay lại ]") })
	s.Assert(len(s.Press("f4").M().Rounds[0].Papers) == 1, "F4 has not recorded the ballot paper")
}

func TestButtons_WorkInCorrection(t *testing.T) {
	s := story.OpenIn(t, lang.English, story.Committee(5)).Press("f5", "That it be sold", "f5", "4 1", "f4", "f4")
	s.Press("ctrl+k", "f4", "3 2", "f4").Want("What will change", "[ F4 ", "[ Esc ")
	s.WantNoEvents(func() { s.Press("esc", "esc", "f4", "enter").Want("[ Ctrl+Y Discard the correction ]") })
}

func TestButtons_ClickGivesCastingVote(t *testing.T) {
	s := boardAt(t, "That the roof be mended", "Open the debate").Press("1 1 1", "f4")
	storytest.ClickText(s, "[ + ")
	s.Assert(storytest.LastMeeting(s).Rounds[0].Cast != nil, "the chair has not voted")
}
