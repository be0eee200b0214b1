package console_test

import (
	"reflect"
	"strings"
	"testing"

	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/meeting/paper"
	"thuky/meeting/paper/document"
	"thuky/meeting/seeded"
	"thuky/tui/internal/screen/ui"
	"thuky/tui/internal/story"
	"thuky/tui/internal/story/storytest"
)

func TestScreens_AreFramedAtEverySize(t *testing.T) {
	t.Parallel()
	for _, scenario := range seeded.Sample(story.ScreenScenarios()) {
		s := scenario.Open(t, lang.Vietnamese)
		for _, size := range [][2]int{{60, 18}, {80, 24}, {120, 18}, {140, 40}} {
			s.Resize(size[0], size[1])
			screen := s.Framed()
			from, to := strings.Index(screen, "\n╭"), strings.LastIndex(screen, "╯\n")
			s.Assert(from > 0 && to > from, "%s has no frame at %v", scenario.Name, size)
			for line := range strings.SplitSeq(screen[from+1:to]+"╯", "\n") {
				cells := []rune(line)
				s.Assert(len(cells) == size[0] && strings.ContainsRune("╮│╯", cells[size[0]-1]), "ragged: %s", line)
			}
		}
	}
}

// openEmphasised opens a wide window on a meeting whose texts have bold words.
func openEmphasised(t *testing.T) *story.Story {
	t.Helper()
	action := meeting.NewAction{ID: "a1", Text: "Book the **hall**.", Owner: story.MemberNames[0]}
	s := story.Open(t, append(story.Begun(5, 4),
		meeting.ActionGiven{NewAction: action},
		meeting.DecisionMade{ID: "d1", Text: "Mend the **roof**."}))
	s.Show(ui.AgendaScreen).Press("ctrl+n", "It **leaks** badly.", "esc").Resize(140, 40)
	return s
}

func TestLiveMinutes_AreForSecretaryOnly(t *testing.T) {
	t.Parallel()
	s := openEmphasised(t)
	for _, isShown := range []bool{true, false} {
		for _, width := range []int{80, 120, 170} {
			s.Resize(width, 40)
			s.Show(ui.AttendanceScreen)
			s.Assert(strings.Contains(s.Screen(), "leaks badly") == isShown, "shown: %v", !isShown)
		}
		s.UseOneScreen()
	}
}

func TestLiveMinutes_AreHiddenOnOtherDevices(t *testing.T) {
	t.Parallel()
	s := openEmphasised(t).Show(ui.AttendanceScreen)
	device := storytest.StartDevice(t, s.Backend, s.Clock, meeting.CountSeat)
	for _, width := range []int{80, 120, 170} {
		s.Resize(width, 40)
		s.Want("leaks badly")
		device.Resize(width, 40)
		device.WantNot("leaks badly")
	}
}

func TestLiveMinutes_FollowRecordAndUndo(t *testing.T) {
	t.Parallel()
	s := story.Open(t, story.Begun(5, 4))
	s.Resize(120, 30)
	s.Show(ui.AgendaScreen).Press("ctrl+n", "First", "enter", "Second", "enter", "Third", "enter", "Fourth", "esc")
	s.Show(ui.AttendanceScreen)
	s.Want("Third", "Fourth")
	s.WantNot("First")
	s.Resize(170, 30)
	s.Want("First", "Fourth")
	s.Show(ui.AgendaScreen).Press("ctrl+n", "ctrl+z", "esc").Show(ui.AttendanceScreen).WantNot("Fourth")
}

func TestEmphasis_IsMarkedOnlyInEditedLine(t *testing.T) {
	t.Parallel()
	for _, width := range []int{80, 140} {
		s := openEmphasised(t)
		s.Resize(width, 40)
		s.Show(ui.AgendaScreen).Press("ctrl+n", "end", "enter", "A **new** line", "enter", "More").Want("A new line")
		s.WantNot("**")
		for _, key := range story.Keys("esc 2 6 left 7 f3 up up down down down") {
			s.Press(key).WantNot("**")
		}
		s.Restart(story.StartAtHome)
		for range 4 {
			s.Press("tab").WantNot("**")
		}
	}
}

func TestPeople_PresentAreBrighterThanOthers(t *testing.T) {
	t.Parallel()
	s := story.Open(t, story.Begun(5, 4)).Show(ui.AttendanceScreen).Press("home")
	dim, _, _ := strings.Cut(s.App.Theme.Dim.Render("x"), "x")
	view := s.View().Content
	s.Assert(!strings.Contains(view, dim+"   4 ") && strings.Contains(view, dim+"   5 "), "the wrong row is dim")
}

func TestLiveMinutes_CatchUpAfterMarks(t *testing.T) {
	t.Parallel()
	events := append(story.Committee(1), meeting.ItemFinished{Item: story.ItemID(1)})
	s := story.OpenIn(t, lang.English, events).Show(ui.AttendanceScreen)
	s.Resize(120, 30)
	s.Want("There was no quorum")
	s.Press("ctrl+a").Wait(2)
	s.WantNot("There was no quorum")
}

func TestLiveMinutes_PrintAsTheMinutesDo(t *testing.T) {
	t.Parallel()
	printed := func(sections []paper.Section) (blocks []document.Block) {
		for _, section := range sections {
			for _, e := range section.Entries {
				if section.Item != nil {
					blocks = append(blocks, e.Printed...)
				}
			}
		}
		return blocks
	}
	for i, scenario := range seeded.Sample(story.ScreenScenarios()) {
		m := scenario.Open(t, []lang.Lang{lang.Vietnamese, lang.English}[i%2]).M()
		got, want := printed(paper.ItemSections(m)), printed(paper.MinutesSections(m))
		if !reflect.DeepEqual(got, want) {
			t.Errorf("%s: got %v, want %v", scenario.Name, got, want)
		}
	}
}

func TestPanes_ShowOpenMotion(t *testing.T) {
	t.Parallel()
	motion := meeting.RoundOpened{ID: "m1", Question: "Mua ghế đá", Rule: story.HandsRule()}
	s := story.Open(t, append(story.Begun(5, 5), motion)).Press("shift+tab")
	s.Resize(120, 30)
	s.Assert(strings.Contains(s.Sidebar(), "▶ Ghi biểu quyết: Mua ghế đá"), "the sidebar lacks the motion")
	page, _, _ := strings.Cut(s.Framed(), " F4 ")
	_, minutes, _ := strings.Cut(page, "╭─ Biên bản")
	s.Assert(strings.Contains(minutes, "ghế"), "the live minutes lack the motion")
}
