package typing_test

import (
	"testing"

	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/tui"
	"thuky/tui/internal/story"
	"thuky/tui/internal/story/storytest"
	"thuky/tui/internal/text"
)

func inEnglish(o *tui.Options) { o.Lang = lang.English }

// mirrored returns s on a small mirrored screen.
func mirrored(s *story.Story) *story.Story {
	s.UseOneScreen()
	s.Resize(68, 18)
	return s
}

// closedBeforeTheRoom returns a mirrored conference that has closed after an address.
func closedBeforeTheRoom(t *testing.T) *story.Story {
	t.Helper()
	s := mirrored(duringAddress(t))
	s.Assert(s.Press("f4").App.Controls().Dialog() == nil, "the room sees a question")
	s.Assert(s.Press("f8", "enter").M().Finishing(), "the meeting has not closed")
	wantOpen(s, meeting.ActionDoubt)
	return s
}

func TestActionQuestion_WaitsUntilProjectorIsOff(t *testing.T) {
	t.Parallel()
	for name, step := range map[string]func(*story.Story){
		"F4":       func(s *story.Story) { s.Press("f4") },
		"export":   func(s *story.Story) { s.Press("f7") },
		"signing":  func(s *story.Story) { s.Press("f8") },
		"handover": func(s *story.Story) { s.Choose(text.HandOverName) },
	} {
		t.Run(name, func(t *testing.T) {
			s := closedBeforeTheRoom(t)
			s.Restart(inEnglish)
			step(s.Press("esc")) // the projector is still on
			s.Press("enter", "f4").Want(text.ProjectorOffAsk[lang.English])
			s.WantNot("Biểu dương")
			s.Assert(len(s.Backend.Exported) == 0 && s.M().Signing.IsZero(), "the step has passed the question")

			s.Press("ctrl+y").Want(praise)
			wantActions(s.Press("ctrl+e", "space", "enter"), direction, reminder)
			wantOpen(s)
		})
	}
}

func TestActionQuestion_HoldsBackExportOfMirroredMeeting(t *testing.T) {
	t.Parallel()
	s := mirrored(duringAddress(t)).Press("f4", "f9", "f7", "enter")
	s.Want(text.ProjectorOffAsk[lang.English])
	s.Press("esc")
	s.Assert(len(s.Backend.Exported) == 0, "the export has passed the question")
}

func TestActionQuestion_HoldsBackTablesOfMinuteBook(t *testing.T) {
	t.Parallel()
	s := closedBeforeTheRoom(t).Press("f9", "ctrl+y")
	s.Restart(inEnglish, story.StartAtHome)
	s.Press("f7", "enter").Want("has a question for you")
}

func TestActionQuestion_LateAnswerReachesNextMeeting(t *testing.T) {
	t.Parallel()
	s := closedBeforeTheRoom(t).Press("f9", "ctrl+y")
	s.Resize(120, 50)
	storytest.KeepAgenda(s.Choose(text.AfterName), "").Press("f4")
	ids := s.MeetingIDs()
	s.Assert(len(ids) == 2, "the next meeting was not created")

	s.Restart(inEnglish, func(o *tui.Options) { o.MeetingID = story.MeetingID })
	wantActions(s.Press("f4", "ctrl+y"), praise, direction, reminder)

	for _, id := range ids {
		if id != story.MeetingID {
			s.Restart(func(o *tui.Options) { o.MeetingID = id })
			carried := len(s.Backend.Replay(t, id).Carried())
			s.Assert(carried == 3, "the next meeting has %d actions", carried)
		}
	}
}

func TestRollQuestion_NamesNobodyOnMirroredScreen(t *testing.T) {
	t.Parallel()
	s := mirrored(beforeBallot(t).Press(oneAbsent+" (nằm viện)", "enter")).Press("f4")
	s.WantStrip(text.AttendanceQuestion.Title[lang.English])
	s.Want("1 more as absent")
	s.WantNot("Vắng:", "nằm viện")
	s.Assert(s.Press("ctrl+y").M().Present() == boardSize-1, "the answer changes nothing")
}

func TestDateQuestion_WaitsUntilProjectorIsOff(t *testing.T) {
	t.Parallel()
	s := mirrored(belowTitle(t, "Về việc tổ chức lễ kỷ niệm ngày 20/11/2020")).Press("f8", "enter")
	s.Assert(storytest.LastMeeting(s).Finishing(), "the meeting has not closed")
	wantOpen(s, meeting.DateDoubt)
}
