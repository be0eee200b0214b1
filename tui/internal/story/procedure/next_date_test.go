package procedure_test

import (
	"fmt"
	"testing"

	"thuky/data/fixture"
	"thuky/meeting"
	"thuky/tui/internal/parse/dates"
	"thuky/tui/internal/story"
	"thuky/tui/internal/text"
)

// halfYearly returns a running conference that is asked for the date of the next one.
func halfYearly() []meeting.Body {
	return story.WithSetup(story.Begun(5, 5), func(s *meeting.Setup) { s.Info.Settings.Every = meeting.HalfYearly })
}

func TestClosing_AsksForDateOfNextMeeting(t *testing.T) {
	s := story.Open(t, halfYearly()).Press("f8")
	s.Want("Lần sau họp ngày nào?")
	s.WantNoEvents(func() { s.Press("1/12/2020", "enter") })
	s.WantError(dates.ErrNextDateTooEarly, "1/12/2020")
	s.Press("ctrl+u", "10/12 8h30", "enter")
	s.Want("Lần họp sau: Thứ Sáu, ngày 10 tháng 12 năm 2021, 08:30.")
	s.Assert(s.M().Phase() == meeting.Running, "the date alone closed the meeting")
	s.Press("enter")
	s.Assert(s.M().Finishing(), "the meeting is not closed")
	s.WantMinutes("Lần họp tiếp theo: 08 giờ 30, ngày 10 tháng 12 năm 2021.")

	n := 0
	bodies, err := fixture.NextMeeting(s.M(), func() meeting.ID { n++; return meeting.ID(fmt.Sprint("x", n)) })
	s.Assert(err == nil, "no next meeting: %v", err)
	next := bodies[0].(meeting.Created).Info
	start := text.FormatDateTime(next.Locale, next.Start)
	s.Assert(start == "08:30 ngày 10/12/2021" && next.Year == 2021,
		"the meeting for %d starts at %s", next.Year, start)
}

func TestClosing_StrayDigitDoesNotClose(t *testing.T) {
	s := story.Open(t, story.Begun(5, 5))
	s.WantNoEvents(func() { s.Press("f8", "6", "enter", "enter") })
}

func TestClosing_DateOfNextMeetingIsOptional(t *testing.T) {
	s := story.Open(t, halfYearly()).Press("f8", "enter")
	s.Assert(s.M().Finishing() && s.M().NextDate == meeting.NextDate{}, "the next date is %+v", s.M().NextDate)
	s.Find("ngay hop lan sau")
	s.Fill("30/6")
	s.WantMinutes("Lần họp tiếp theo: ngày 30 tháng 6 năm 2021.")
}
