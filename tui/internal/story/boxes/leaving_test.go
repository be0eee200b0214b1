package boxes_test

import (
	"testing"

	"thuky/meeting/lang"
	"thuky/tui/internal/screen/ui"
	"thuky/tui/internal/story"
	"thuky/tui/internal/story/storytest"
	"thuky/tui/internal/text"
)

// waysToLeave holds the ways out of a box other than its own keys.
var waysToLeave = []func(*story.Story){
	func(s *story.Story) { s.Press("f6") },
	func(s *story.Story) { s.Choose(text.ItemBegin).Press("down", "down", "enter") },
	func(s *story.Story) {
		s.Find("close the meeting")
		s.Press("enter")
		if len(s.M().OpenRounds()) > 0 { // the menu refuses, and still covers the box
			s.Press("esc")
		}
	},
	func(s *story.Story) { s.Press("ctrl+q", "esc") },
	func(s *story.Story) { kill(s.Press("ctrl+q", "enter")) },
}

func TestWaiting_NomineeHoldsMeetingAtItsElection(t *testing.T) {
	t.Parallel()
	for i, leave := range waysToLeave[:3] {
		s := typeLines(atNomineePicker(t, "club"), "Ilse van der Meer", "flora")
		leave(s)
		s.Want(text.NameMustAnswer[lang.English])

		m := s.M()
		s.Assert(m.RunningItem() == m.Items[1] && len(m.Rounds) == 0, "way %d has moved on", i)
		s.Press("f4", "ctrl+y")
		s.Assert(len(nominees(s.M())) == 2, "after way %d, the nominees are %s", i, storedNominees(s))
	}
}

func TestWaiting_NomineeOfNewPostReturnsAfterKill(t *testing.T) {
	t.Parallel()
	s := newSitting(t, "club", debateItem).open().Press(ui.ElectionKey, "Treasurer", "f4")
	kill(typeLines(s, "Ilse van der Meer"))
	s.Want("? “Ilse van der Meer”")
	wantNominees(s.Press("f4", "ctrl+y"), "Ilse van der Meer")
	wantTypedLines(s)
}

func TestPaper_QuittingWritesNoRefusedNames(t *testing.T) {
	t.Parallel()
	for _, answer := range []string{"esc", "enter"} {
		s := typeLines(atPaper(t), "Vụ PLQT, Văn phòng Bộ").Press("ctrl+q", answer)
		kill(s)
		s.Want("Vụ PLQT, Văn phòng Bộ")
		s.Assert(s.ItemText(3) == "", "after %s, the minutes have %q", answer, s.ItemText(3))
	}
}

func TestPaper_FooterPromisesOnlyRemarkBehindRefusedNames(t *testing.T) {
	t.Parallel()
	s := typeLines(atPaper(t), "Vụ PLQT, Văn phòng Bộ").Press("Xin giữ trật tự")
	storytest.WantText(t, s.Footer(), "Enter ghi", "!"+text.LineWriteRefused[lang.Vietnamese])
	storytest.WantText(t, s.Press("enter").ItemText(3), "Xin giữ trật tự", "!PLQT")
}
