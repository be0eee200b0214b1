package procedure_test

import (
	"testing"
	"time"

	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/tui"
	"thuky/tui/internal/screen/ui"
	"thuky/tui/internal/story"
	"thuky/tui/internal/story/storytest"
)

const overnight = 18 * time.Hour

func restartInEnglish(s *story.Story) { s.Restart(func(o *tui.Options) { o.Lang = lang.English }) }

// leftOpen returns a meeting at the second of its three items, and the time of its last step.
func leftOpen(t *testing.T, more ...meeting.Body) (*story.Story, time.Time) {
	h := storytest.PasteAgenda(t, lang.English, "board", "1. Roof", "2. Picnic", "3. Garden")
	h.Begin(1, 2).Record(more...)
	return h.Open(), h.M.Head().Occurred
}

func wantClosedAt(s *story.Story, want time.Time) {
	s.T.Helper()
	got := s.M().ClosedAt
	s.Assert(got.Sub(want).Abs() < time.Second, "the meeting closed at %v, want %v", got, want)
	s.Assert(s.App.Controls().Dialog() == nil, "a dialog is open")
}

func TestLateClose_OffersTimeOfLastStep(t *testing.T) {
	for name, c := range map[string]struct {
		gap         time.Duration
		key         string
		isBackdated bool
	}{
		"long item":            {55 * time.Minute, "enter", false},
		"lunch":                {2 * time.Hour, "enter", false},
		"lunch, other time":    {2 * time.Hour, "ctrl+e", true},
		"next day":             {overnight, "enter", true},
		"next day, other time": {overnight, "ctrl+e", false},
		"next month":           {30 * 24 * time.Hour, "f4", true},
	} {
		t.Run(name, func(t *testing.T) {
			s, want := leftOpen(t)
			s.Advance(c.gap)
			s.Press("f8", c.key)
			if !c.isBackdated {
				want = s.Now()
			}
			wantClosedAt(s, want)
		})
	}
}

func TestLateClose_ExplainsOfferedTimeBelowSlide(t *testing.T) {
	s, evening := leftOpen(t)
	s.Resize(80, 24)
	s.Advance(overnight)
	s.Press("f9", "f8").Want("The last step before a long gap was on", "Ctrl+E")
	s.WantNot("Until the minutes are signed")
	wantClosedAt(s.Press("enter"), evening)
}

func TestLateClose_IsUndoneAndRedoneByOneKey(t *testing.T) {
	for name, morning := range map[string]func(*story.Story){
		"at once":           func(*story.Story) {},
		"after typing":      func(s *story.Story) { s.Type("A date was found.") },
		"after a departure": func(s *story.Story) { s.GoTo(ui.AttendanceScreen).Press("end", "space", "enter") },
	} {
		t.Run(name, func(t *testing.T) {
			s, evening := leftOpen(t)
			s.Advance(overnight)
			morning(s)
			s.Press("f8", "enter")
			wantClosedAt(s, evening)
			typed, present := s.ItemText(1), s.M().Present()

			s.Press("ctrl+z").Want("meeting closed")
			s.Assert(s.M().Phase() == meeting.Running, "the meeting is still closed")
			s.Assert(s.ItemText(1) == typed && s.M().Present() == present, "more than the close was undone")
			wantClosedAt(s.Press("ctrl+y"), evening)

			restartInEnglish(s)
			s.Press("ctrl+z")
			s.Assert(s.M().Phase() == meeting.Running, "after a restart, the meeting is still closed")
			wantClosedAt(s.Press("f8", "enter"), evening)
		})
	}
}

func TestLateClose_EndsMotionThatWasLeftOpen(t *testing.T) {
	s, evening := leftOpen(t, meeting.RoundOpened{ID: "m", Question: "To adjourn", Rule: story.HandsRule()})
	s.Advance(overnight)
	wantClosedAt(s.Press("f8", "down", "enter", "enter"), evening)

	s.Press("ctrl+z")
	s.Assert(s.M().Phase() == meeting.Running, "the meeting is still closed")
}

func TestLateClose_LeavesSecondSittingOnItsDay(t *testing.T) {
	for name, resume := range map[string]func(*story.Story){
		"item":          func(s *story.Story) { s.Press("f4") },
		"typed heading": func(s *story.Story) { s.Type("A date was found.\n# Pond\nThe pond was weeded.\n") },
		"vote":          func(s *story.Story) { moveAndCount(s, "That a kite be bought", "12 0") },
	} {
		t.Run(name, func(t *testing.T) {
			s, _ := leftOpen(t)
			s.Advance(overnight)
			resume(s)
			s.Press("f8").WantNot("long gap")
			wantClosedAt(s.Press("enter"), s.Now())
		})
	}
}

func TestLateClose_LeavesResultAfterGapOnItsDay(t *testing.T) {
	for _, result := range []string{"9 3", "+"} {
		s, _ := leftOpen(t)
		s.Press("f5", "That a kite be bought", "f4")
		s.Advance(overnight)
		s.Press("f4", result, "f4").Declare()
		wantClosedAt(s.Press("f8", "enter"), s.Now())
	}
}

func TestLateClose_IsNotOfferedInWriteUp(t *testing.T) {
	s := story.OpenIn(t, lang.English, storytest.AsWriteUp(story.Committee(5)))
	s.Advance(overnight)
	s.Press("f8", "f4").Want("Close the meeting?")
	s.WantNot("long gap")
}

func TestLateClose_CorrectedTimeIsOnDayOfMeeting(t *testing.T) {
	s, evening := leftOpen(t)
	s.Advance(3*24*time.Hour + overnight)
	s.Press("f8", "ctrl+e")

	want := evening.Add(20 * time.Minute).Truncate(time.Minute)
	s.Press("ctrl+t", "enter", want.In(s.M().Info.Locale.Zone()).Format("15:04"), "enter")
	wantClosedAt(s, want)
}

func TestClockWarning_NamesCommandThatCorrectsRecord(t *testing.T) {
	s, _ := leftOpen(t)
	s.Advance(-overnight)
	restartInEnglish(s)
	s.Want("F2 › The clock was wrong")
}

func TestStartScreen_MentionsFnWhileEmpty(t *testing.T) {
	for _, l := range []lang.Lang{lang.Vietnamese, lang.English} {
		s := story.OpenIn(t, l, nil)
		s.Resize(80, 24)
		s.Want(" Fn ")
	}
}
