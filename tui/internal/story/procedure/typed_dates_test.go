package procedure_test

import (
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

func TestClosing_DoesNotAskForDateTypedUnderItsItem(t *testing.T) {
	t.Parallel()
	for _, c := range []struct {
		l             lang.Lang
		heading, line string
		want          meeting.NextDate
		asks          bool
	}{
		{lang.English, "Date of next meeting", "Wednesday 10 March at 7.30pm in the hall.", nextOn("19:30"), false},
		{lang.English, "Dates of future meetings", "7pm on 10 March\n14 April", nextOn("19:00"), false},
		{lang.English, "Next meeting", "It was agreed to meet on 10 March.", meeting.NextDate{}, false},
		{lang.English, "Next meeting", "Agreed: 10 March", meeting.NextDate{}, false},
		{lang.English, "Other business", "The next meeting is on 10 March.", meeting.NextDate{}, false},
		{lang.English, "Date of next meeting", "Wednesday does not suit the Treasurer.", meeting.NextDate{}, true},
		{lang.English, "Next meeting", "To be agreed. Reports are due by 20 February.", meeting.NextDate{}, true},
		{lang.English, "Next meeting", "9 February or 16 February, to be confirmed.", meeting.NextDate{}, true},
		{lang.English, "Next meeting", "Not fixed. Ada is away until 22 March.", meeting.NextDate{}, true},
		{lang.English, "Summer fair", "10 March at 2pm.", meeting.NextDate{}, true},
		{lang.Vietnamese, "Thời gian họp lần sau", "14 giờ ngày 10/3/2021 tại nhà văn hóa.", nextOn("14:00"), false},
		{lang.Vietnamese, "Cuộc họp tiếp theo", "Dự kiến họp ngày 10/3/2021.", meeting.NextDate{}, false},
	} {
		t.Run(c.line, func(t *testing.T) {
			s := annualMeeting(t, c.l, lang.Same(c.heading)).Open()
			s.Type(c.line + "\n")
			s.Press("f8")
			s.Assert(s.M().NextDate == c.want, "%q gives %+v", c.line, s.M().NextDate)
			asks := strings.Contains(s.Screen(), text.NextDateAsk[lang.English])
			s.Assert(asks == c.asks, "after %q, whether closing asks is not %t", c.line, c.asks)

			s.Press("enter")
			s.Assert(s.M().Finishing(), "the meeting is not closed")
			storytest.WantText(t, storytest.PlainText(paper.Minutes(s.M())), "!will be held", "!Lần họp tiếp theo")
		})
	}
}

// nextOn returns the given time on the first 10 March after the stories' meetings.
func nextOn(clock string) meeting.NextDate { return meeting.NextDate{Date: "2021-03-10", Time: clock} }

func TestSummons_DayOfSigningIsNotTheMeetings(t *testing.T) {
	t.Parallel()
	const (
		english    = "The next meeting of the council takes place in Mill Hall on 20 January 2021 at 7.15pm"
		summoned   = "You are summoned to a meeting of the council, to be held in Mill Hall on 20 January 2021 at 7pm."
		vietnamese = "Kính mời các đồng chí dự họp lúc 14 giờ ngày 20/1/2021."
		held, none = "2021-01-20", ""
	)
	for head, want := range map[string]string{
		english + "\nIvy Stone, Clerk    13 January 2021":                  held,
		english + "\nI. Stone\nDate: 13 January 2021":                      held,
		"Council Meeting\n13th January 2021\n" + summoned:                  held,
		"Council Meeting\nIvy Stone, Clerk, 13 January 2021\n" + summoned:  held,
		"Council Meeting\nSigned: Ivy Stone, Clerk, 13 January 2021":       none,
		"Council Meeting\nIvy Stone, Town Clerk\nDate: 13 January 2021":    none,
		"Council Meeting\nClerk: Ivy Stone\nDate: 20 January 2021":         held,
		"Council Meeting\n20 January 2021\nIvy Stone, Clerk 13 Jan 2021":   held,
		"Council Meeting\n20 January 2021\nNext meeting: 9 March 2021 7pm": held,
		"Họp Ban chấp hành\nHuế, ngày 13 tháng 1 năm 2021\n" + vietnamese:  held,
		"Họp Ban chấp hành\nThư ký Lê Thị Mẫu, ngày 13/1/2021":             none,
	} {
		t.Run(head, func(t *testing.T) {
			language := meeting.Britain
			if strings.HasPrefix(head, "Họp") {
				language = meeting.Vietnam
			}
			planned := story.WithSetup(story.Created(3), func(s *meeting.Setup) {
				s.Info.Locale = meeting.LocaleAt(language, story.StartTime.In(meeting.Zone))
			})

			s := story.OpenIn(t, lang.English, planned).Show(ui.AgendaScreen)
			s.Paste(head + "\n1. Roof\n2. Gate\n3. Shed")
			s.Press("home", "f4", "f4")
			day := s.M().Info.Start.In(meeting.Zone).Format("2006-01-02")
			isUnchanged := s.M().Info.Start.Equal(story.StartTime)
			s.Assert(day == want || (want == none && isUnchanged), "the meeting is on %s", day)
		})
	}
}
