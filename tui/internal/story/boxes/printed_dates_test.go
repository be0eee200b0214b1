package boxes_test

import (
	"regexp"
	"testing"
	"time"

	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/meeting/paper/prose"
	"thuky/tui/internal/parse/dates"
	"thuky/tui/internal/screen/ui"
	"thuky/tui/internal/story"
	"thuky/tui/internal/story/storytest"
	"thuky/tui/internal/text"
)

var nextDates = []meeting.NextDate{
	{Date: "2021-02-03"},
	{Date: "2021-03-10", Time: "19:30"},
	{Date: "2021-05-02", Time: "09:05"},
	{Date: "2021-09-30", Time: "12:00"},
	{Date: "2021-11-11", Time: "00:15"},
}

// nextDatePattern finds the date of the next meeting. It leaves out a full stop, unless that ends "p.m.".
var nextDatePattern = regexp.MustCompile(`(?m)(?:will be held on|Lần họp tiếp theo:?(?: vào)?) (.*?(?:\.m\.)?)\.?$`)

// printedNextDate returns next as the minutes of the edition e print it.
func printedNextDate(t *testing.T, e edition, next meeting.NextDate) string {
	t.Helper()
	h := e.sitting(t)
	h.Record(meeting.NextDateSet{NextDate: next})
	return h.printed(nextDatePattern)
}

func TestNextDate_ReadsWhatMinutesPrint(t *testing.T) {
	t.Parallel()
	for box, open := range map[string]func(*story.Story){
		"closing": func(s *story.Story) { s.Press("f8") },
		"command": func(s *story.Story) { s.Choose(text.NextDateName) },
	} {
		t.Run(box, func(t *testing.T) {
			inEveryEdition(t, nextDates, func(t *testing.T, e edition, want meeting.NextDate) {
				typed, s := printedNextDate(t, e, want), e.sitting(t).open()
				open(s)
				typeLines(s, typed)
				s.Assert(s.M().NextDate == want, "%q gives %+v", typed, s.M().NextDate)
			})
		})
	}
}

func TestStart_ReadsWhatMinutesPrint(t *testing.T) {
	t.Parallel()
	inEveryEdition(t, nextDates, func(t *testing.T, e edition, date meeting.NextDate) {
		typed := printedNextDate(t, e, date)
		s := e.sitting(t).open().Choose(text.InfoName).Answer(text.NewStart, typed).Press("f4")
		want, _ := date.Start(story.StartTime.In(meeting.Zone))
		s.Assert(s.M().Info.Start.Equal(want), "%q gives %v", typed, s.M().Info.Start)
	})
}

// duePattern finds the due date of an action.
var duePattern = regexp.MustCompile(`(?:due: |[Hh]ạn:? |trước )(.*?2021)`)

func TestDueDate_ReadsWhatMinutesPrint(t *testing.T) {
	t.Parallel()
	inEveryEdition(t, []string{"2021-02-03", "2021-09-30"}, func(t *testing.T, e edition, want string) {
		h := e.sitting(t)
		h.Record(meeting.ActionGiven{ID: "action", Text: "Xyz", Due: want})
		typed := h.printed(duePattern)

		s := e.sitting(t).open().Choose(text.ActionAdd).Press("Xyz").Answer(text.ActionDue, typed).Press("f4")
		s.Assert(s.M().Actions[0].Due == want, "%q gives %q", typed, s.M().Actions[0].Due)
	})
}

// clockPattern finds the time of day in a printed date.
var clockPattern = regexp.MustCompile(`\d\d giờ \d\d|\d+[.:]\d\d [ap]\.?m\.?|12 noon`)

// Every other box for a date or a time uses one of these parsers.
func TestDateParsers_ReadWhatMinutesPrint(t *testing.T) {
	t.Parallel()
	type parser func(meeting.Locale, string, time.Time) (time.Time, error)
	inEveryEdition(t, nextDates[1:], func(t *testing.T, e edition, date meeting.NextDate) {
		locale, whole := e.sitting(t).M.Info.Locale, printedNextDate(t, e, date)
		want, _ := date.Start(story.StartTime.In(locale.Zone()))
		near, clock := want.Add(5*time.Minute), clockPattern.FindString(whole)
		for _, parse := range []parser{dates.ParseTimeNear, dates.ParseCorrectedTime, dates.ParseDateTimeNear} {
			for _, typed := range []string{whole, clock, clock + " on " + prose.Day(locale, want)} {
				if got, err := parse(locale, typed, near); err != nil || !got.Equal(want) {
					t.Errorf("%q gives %v, %v", typed, got, err)
				}
			}
		}

		day := prose.Day(locale, want)
		if got, err := dates.ParseDate(locale, day, near); got != date.Date {
			t.Errorf("%q gives %q, %v", day, got, err)
		}
		if got := ui.FindStart(locale, whole, near); got.Date != date.Date || got.Time != date.Time {
			t.Errorf("the line %q gives %+v", whole, got)
		}
	})
}

func TestNewMeeting_CompletesDateWithTimeOfAgenda(t *testing.T) {
	t.Parallel()
	s := story.OpenIn(t, lang.English, nil)
	s.Press("+", "enter").Paste("Kite Club\nTime: 7.30 pm\n1. Minutes of 5 May\n2. Drains\n3. Close")
	storytest.FocusField(s.Press("f4"), text.NewStart[lang.English])
	s.Want("the time is 19:30")

	storytest.FocusField(s.Press("6 April 2021"), "Organisation")
	s.Press("Kite Club", "f4")
	info := storytest.LastMeeting(s).Info
	s.Assert(text.FormatDateTime(info.Locale, info.Start) == "6 Apr 2021, 19:30", "it starts at %v", info.Start)
}
