package privacy_test

import (
	"testing"

	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/meeting/name"
	"thuky/tui/internal/screen/ui"
	"thuky/tui/internal/story"
	"thuky/tui/internal/text"
)

func TestMenu_FindsCommandsOfHiddenTabs(t *testing.T) {
	for _, want := range []lang.Text{
		text.GuestAdd.Label, text.OfficerName.Label.With(text.Roles[meeting.Chair]), text.PledgeSign.Label,
		text.PledgeRest.Label,
		text.ActionAdd.Label, text.DecisionAdd.Label, text.HeadsAnnounce.Label,
		text.RowEdit.Label, text.SpeechAdd.Label, text.ElectionAdd.Label, text.NominationsClose.Label,
		text.SkipOrPostpone.Label, text.MotionOpen.Label,
		text.AmendName.Label,
	} {
		s := story.Open(t, story.Begun(5, 5)).Press("f2")
		s.Type(want[lang.Vietnamese])
		s.Want(name.Capitalise(want[lang.Vietnamese]))
	}
}

func TestStartScreen_HintsOnlyWorkingKeys(t *testing.T) {
	for _, key := range []string{"f1", "f2", "ctrl+l", "enter"} {
		s := story.Open(t, nil)
		before := s.Screen()
		s.Assert(s.Press(key).Screen() != before, "%s changes nothing", key)
		s.WantNot("không có tác dụng ở đây", "does nothing here")
	}
}

func TestFailedSave_ReopensFormWithText(t *testing.T) {
	s := story.Open(t, story.Created(5)).Press("space", "Cả buổi chiều ghi được chừng này.")
	s.Backend.Fail(story.Failure{Err: story.ErrDisk})
	s.Press("ctrl+s")
	s.WantText(text.SaveFailed)
	s.Backend.Fail()
	s.Press("esc")
	s.Want("Cả buổi chiều ghi được chừng này.")
	s.Press("ctrl+s")
	s.Assert(s.ItemText(0) == "Cả buổi chiều ghi được chừng này.", "the note is %q", s.ItemText(0))
}

func TestStartScreen_ShowsDemoLabelInFull(t *testing.T) {
	s := story.Open(t, nil).Press("end")
	s.WantText(text.HomeDemo.Label)
	s.Press("ctrl+l")
	s.Want(text.HomeDemo.Label[lang.English])
}

func TestOfficers_ShowJobTitleInFull(t *testing.T) {
	s := story.Open(t, story.Created(5)).Show(ui.AttendanceScreen).Press("left")
	s.Want("Đại diện Vụ Pháp luật quốc tế")
}
