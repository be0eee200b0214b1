package procedure_test

import (
	"fmt"
	"strings"
	"testing"
	"time"

	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/meeting/paper"
	"thuky/tui/internal/story"
	"thuky/tui/internal/story/storytest"
	"thuky/tui/internal/text"
)

// closedOfType returns a meeting of the given type that was held at [story.StartTime]. Its one item is
// about that year.
func closedOfType(kind meeting.Template) []meeting.Body {
	created := story.WithSetup(meetingOfType(kind, meeting.ConciseMinutes), func(s *meeting.Setup) {
		s.Info.Start, s.Elections = story.StartTime, nil
		s.Items = []meeting.NewItem{{ID: "accounts", Name: "Accounts for 2020", Type: meeting.Other}}
	})
	return append(openingEvents(created, false), meeting.Closed{Draft: true})
}

func TestNextYearlyMeeting_KeepsYearWithinTwoMonths(t *testing.T) {
	t.Parallel()
	for _, kind := range []meeting.Template{meeting.Templates()[0], standardType(meeting.Britain, "annual")} {
		for start, year := range map[string]int{
			"2020-12-25": 2020, "2021-02-17": 2020, "2021-02-19": 2021, "2021-12-17": 2021,
		} {
			s := story.OpenIn(t, lang.English, closedOfType(kind))
			storytest.CreateNext(s, lang.English, start)
			s.Assert(len(s.MeetingIDs()) == 2, "the meeting on %s counts as a duplicate", start)

			m := storytest.LastMeeting(s)
			if m.Info.Year != year {
				t.Errorf("the meeting on %s is for %d, want %d", start, m.Info.Year, year)
			}
			storytest.WantText(t, m.Info.Title, fmt.Sprint(year))
			storytest.WantText(t, m.Items[len(m.Items)-1].Name, fmt.Sprint(year))
		}
	}
}

func TestStartScreen_OffersUnsignedConferenceForTwoWeeks(t *testing.T) {
	t.Parallel()
	conference := closedOfType(meeting.Templates()[0])
	signed := append(closedOfType(meeting.Templates()[0]), paper.Sign(storytest.BuildMeeting(t, conference))...)
	monthly := story.WithSetup(closedOfType(meeting.Templates()[0]), func(s *meeting.Setup) {
		s.Info.Settings.Every = meeting.Monthly
	})

	for name, c := range map[string]struct {
		bodies []meeting.Body
		days   time.Duration
		opens  bool
	}{
		"same day": {conference, 0, true}, "after 13 days": {conference, 13, true},
		"after 15 days": {conference, 15, false}, "signed": {signed, 0, false}, "monthly": {monthly, 0, false},
		"English": {closedOfType(standardType(meeting.Britain, "annual")), 0, false},
	} {
		s := story.Open(t, c.bodies)
		s.Advance(c.days * 24 * time.Hour)
		s.Restart(story.StartAtHome)
		s.Assert(strings.Contains(s.Footer(), "F4  Lập") != c.opens, "%s: the footer is %q", name, s.Footer())
		if c.opens {
			s.Press("f4").Want("đã bế mạc")
		}
	}
}

func TestStartScreen_MenuSchedulesNextBeforeSigning(t *testing.T) {
	t.Parallel()
	s := story.Open(t, closedOfType(meeting.Templates()[0]), story.StartAtHome)
	s.Find(text.AfterName.Label[lang.Vietnamese])
	storytest.KeepAgenda(s, "2021-12-17").Press("f4")

	s.Restart(story.StartAtHome)
	s.Press("f4").Want("Chuẩn bị")
}
