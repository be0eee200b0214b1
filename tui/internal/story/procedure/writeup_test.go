package procedure_test

import (
	"maps"
	"math/rand/v2"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"testing"
	"time"
	_ "time/tzdata" // Windows has no zone database

	"thuky/meeting"
	"thuky/meeting/seeded"
	"thuky/tui"
	"thuky/tui/internal/screen/ui"
	"thuky/tui/internal/story"
	"thuky/tui/internal/story/storytest"
	"thuky/tui/internal/text"
)

// openYearsLater starts the program on a planned meeting, in 2077.
func openYearsLater(t *testing.T, bodies []meeting.Body) *story.Story {
	t.Helper()
	s := story.Open(t, bodies)
	restartLater(s, time.Date(2077, time.July, 7, 7, 7, 0, 0, meeting.Zone).Sub(s.Now()))
	return s
}

// restartLater starts the program again after the given time. The secretary has
// not been asked about a projector in this meeting.
func restartLater(s *story.Story, after time.Duration) {
	s.T.Helper()
	s.Backend.Drafts[story.MeetingID+"/introduced"] = []byte("0 1 2 3 4 5 6 7")
	s.Advance(after)
	s.Restart()
}

func TestWriteUp_CanBeDeclined(t *testing.T) {
	t.Parallel()
	s := story.Open(t, story.Created(5))
	restartLater(s, 24*time.Hour)
	s.WantNoEvents(func() {
		s.Press("enter")
		s.WantText(text.WriteUpYes)
		s.Press("esc")
	})
	s.Press("enter", "down", "enter")
	s.WantText(text.ProjectorAsk)
	s.Press("enter")
	s.Assert(!s.M().IsEnteredAfterMeeting() && s.M().Phase() == meeting.Running, "the meeting is not held now")
	s.WantMinutes("ngày 19 tháng 12 năm 2020")
}

func TestWriteUp_TakesTimesAcrossRestartAndUndo(t *testing.T) {
	t.Parallel()
	s := openYearsLater(t, story.Created(5))
	s.Press("enter", "enter")
	s.WantText(text.WriteUpOpened)
	s.Fill("19h30")
	s.Show(ui.AttendanceScreen).Press("space", "space", "space", "space").Show(ui.AgendaScreen)
	s.SelectItem(1).Press("enter")

	restartLater(s, 72*time.Hour)
	s.Show(ui.AttendanceScreen).Press("end", "space")
	s.WantText(text.WriteUpTimeTip)
	s.Press("ctrl+t", "enter")
	s.Fill("19:00")
	s.WantError(meeting.ErrTimeOrder)
	s.Fill("19:50")
	s.WantMinutes("19 giờ 30, ngày 18 tháng 12 năm 2020", "Từ 19 giờ 50 có mặt 05 đơn vị.")
	s.Press("ctrl+z")
	s.WantMinutes("Sau đó có mặt 05 đơn vị.")

	s.Press("f8", "enter", "enter")
	s.WantText(text.WriteUpClosed)
	s.Fill("0:15")
	s.WantMinutes("kết thúc vào 00 giờ 15, ngày 19 tháng 12 năm 2020")
	s.Press("f3", "down")
	s.Want("00:15 ngày 19/12/2020", "10/07/2077")
	s.Press("down")
	s.Want("nhập lúc 07:", "10/07/2077")
}

func TestWriteUp_StaysMirroredUntilStopped(t *testing.T) {
	t.Parallel()
	s := story.OpenMirrored(t, story.Created(5))
	restartLater(s, 72*time.Hour)
	s.Press("enter", "enter", "enter")
	s.Assert(s.App.Controls().HasProjector(), "the write-up has ended the mirroring")
	s.SetUpProjector(text.ProjectorNone)
	_, covers := s.App.RoomPicture()
	s.Assert(s.M().Phase() == meeting.Running && !covers, "the room view covers the write-up")
	s.Want("ghi lại · 18/12/2020")
}

// No screen or slide of a write-up shows a time that was not given, a timer, the
// chair's script or the day of entry, whatever has been entered or undone.
func TestWriteUp_ScreensShowOnlyGivenTimes(t *testing.T) {
	t.Parallel()
	forbidden := regexp.MustCompile(`\d:\d\d|\d giờ \d|2077|07/07|▌ (Kính mời|Mời|Đề nghị|Xin)`)
	states := storytest.StartingStates()
	for _, name := range seeded.Sample(slices.Sorted(maps.Keys(states))) {
		bodies := states[name]
		if name == "none" || name == "years" {
			continue
		}
		start := meeting.EventToMarkEnteredAfterMeeting(bodies[0].(meeting.Created).Info)
		for seed := range story.Repeats(1, 10) {
			s := openYearsLater(t, slices.Insert(slices.Clone(bodies), 1, meeting.Body(start)))
			random := rand.New(rand.NewPCG(seed, uint64(len(bodies))))
			keys := []string{"f4", "f4", "f4", "enter", "enter", "space", "down", "esc", "-", "ctrl+z", "ctrl+y"}
			for i := range 40 {
				s.Wait(random.IntN(600))
				if i%10 == 0 {
					s.Restart()
				}
				s.Press(keys[random.IntN(len(keys))])
				if len(s.App.Controls().Dialogs()) == 0 {
					s.Press(strconv.Itoa(1 + random.IntN(7)))
				}
				if !s.M().IsEnteredAfterMeeting() { // the write-up itself was undone
					break
				}
				if s.App.Controls().NextStep() == "" { // after signing, F4 has led to the book
					break
				}
				picture, _ := s.App.RoomPicture()
				shown := strings.Join(append(s.LinesAtSize(120, 60), picture.Clock, picture.Footer.Time), "\n")
				s.Assert(!forbidden.MatchString(shown), "%s shows %q in\n%s", name, forbidden.FindString(shown), shown)
			}
		}
	}
}

func TestWriteUp_ShowsEntryTimeAfterClocksChange(t *testing.T) {
	t.Parallel()
	london, err := time.LoadLocation("Europe/London")
	if err != nil {
		t.Fatal(err)
	}
	august := story.WithSetup(story.Created(5), func(s *meeting.Setup) {
		s.Info.Start, s.Info.Locale = meeting.StartIn(s.Info.Start.AddDate(0, -4, 0), meeting.Britain, london)
	})
	s := story.Open(t, august)
	s.Restart(func(o *tui.Options) { o.Now = func() time.Time { return s.Now().In(london) } })
	s.Press("enter", "enter")
	s.Fill("19:00")
	s.Press("f3", "down")
	s.Want("18 Aug 2020, 19:00", "18 Dec 2020, 07:00")
}

func TestWriteUp_CountsDueDateFromMeeting(t *testing.T) {
	t.Parallel()
	start := meeting.EventToMarkEnteredAfterMeeting(story.Conference(5).Info)
	s := openYearsLater(t, slices.Insert(story.Begun(5, 5), 1, meeting.Body(start)))
	s.Show(ui.AgendaScreen).Press("space", "ctrl+d")
	s.Fill("Gửi báo cáo", "Thanh tra Bộ", story.Keep, "15/1")
	actions := s.M().Actions
	s.Assert(len(actions) == 1 && actions[0].Due == "2021-01-15", "the actions are %+v", actions)
}

func TestWriteUp_IsOfferedForNewMeetingWithPastDate(t *testing.T) {
	t.Parallel()
	for _, accepts := range []bool{true, false} {
		s := story.Open(t, nil, func(o *tui.Options) { o.NewMeeting = true }) // as "thuky new" starts
		s.Type("giao ban")
		s.Press("enter", "f4")
		s.Fill("Sở Thử Nghiệm", story.Keep, story.Keep, "12/08/2020")
		s.WantText(text.WriteUpYes)
		if !accepts {
			s.Press("down")
		}
		s.Press("enter")
		m := s.Backend.Replay(t, s.MeetingIDs()[0])
		s.Assert(m.IsEnteredAfterMeeting() == accepts && m.Phase() == meeting.Planned, "written up: %t",
			m.IsEnteredAfterMeeting())
	}
}
