package typing_test

import (
	"strings"
	"testing"

	"thuky/meeting"
	"thuky/tui/internal/story"
	"thuky/tui/internal/story/storytest"
)

func TestMinutes_RecordChangeOfChair(t *testing.T) {
	storytest.CheckMinutesByLanguage(t, func(s *story.Story) {
		s.Find("chuyen quyen dieu hanh")
		s.Press("Ben Brook", "ctrl+s")
		s.Assert(s.M().Presiding() == "Ben Brook", "%q presides", s.M().Presiding())
	}, map[meeting.Language][]string{
		meeting.Vietnam: {"; sau đó là Ben Brook.", "Ben Brook điều hành từ"},
		meeting.Britain: {"; then Ben Brook.", "Ben Brook took the chair at"},
	})
}

func TestMinutes_ListAttachments(t *testing.T) {
	storytest.CheckMinutesByLanguage(t, func(s *story.Story) {
		s.Find("tai lieu kem theo")
		s.Press("Accounts 2020", "ctrl+s")
	}, map[meeting.Language][]string{
		meeting.Vietnam: {"Tài liệu kèm theo: Accounts 2020."}, meeting.Britain: {"Attached: Accounts 2020."},
	})
}

func TestMinutes_AbsentUnnamedSettingCanBeUndone(t *testing.T) {
	s := storytest.OpenBoardOfSix(t, meeting.Britain)
	s.Find("neu ten nguoi vang")
	s.Press("right", "ctrl+s")
	s.Assert(s.M().Info.Settings.AbsentUnnamed && strings.HasSuffix(s.M().Head().Kind, "/6"),
		"recorded as %s", s.M().Head().Kind)
	s.Press("ctrl+z", "enter")
	s.Assert(!s.M().Info.Settings.AbsentUnnamed, "the setting was not undone")
}
