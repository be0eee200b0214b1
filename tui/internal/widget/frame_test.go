package widget_test

import (
	"testing"

	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/tui/internal/text"
	"thuky/tui/internal/widget"
)

// A meeting's own terms apply only in the meeting's language. In the other
// language the frame uses the program's default terms.
func TestFrame_UsesMeetingTerms(t *testing.T) {
	council := &meeting.Meeting{
		Info: meeting.Info{Settings: meeting.Settings{Persons: true, Member: "ủy viên", Called: "phiên họp"}},
	}
	board := &meeting.Meeting{
		Info: meeting.Info{
			Locale:   meeting.Locale{Language: meeting.Britain},
			Settings: meeting.Settings{Persons: true, Member: "director"},
		},
	}
	for _, c := range []struct {
		m    *meeting.Meeting
		l    lang.Lang
		want string
	}{
		{council, lang.Vietnamese, "Ủy viên"},
		{council, lang.English, "Members"},
		{board, lang.English, "Directors"},
		{board, lang.Vietnamese, "Thành viên"},
		{&meeting.Meeting{}, lang.Vietnamese, "Đơn vị"},
	} {
		f := widget.Frame{Lang: c.l}.ForMeeting(c.m)
		if got := f.T(text.UnitsSection); got != c.want {
			t.Errorf("in %s: %s, want %s", c.l, got, c.want)
		}
	}
	got := widget.Frame{Lang: lang.English}.ForMeeting(council).InMeetingLanguage(text.QuestionExample)
	if got != "Thông qua chương trình phiên họp." {
		t.Errorf("in the meeting's language: %q", got)
	}
}
