package console_test

import (
	"strings"
	"testing"
	"time"

	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/meeting/name"
	"thuky/meeting/seeded"
	"thuky/tui"
	"thuky/tui/internal/screen/ui"
	"thuky/tui/internal/story"
	"thuky/tui/internal/story/storytest"
	"thuky/tui/internal/text"
)

func TestHeader_ShowsRunningItemInsteadOfTitle(t *testing.T) {
	s := story.Open(t, story.Created(5))
	firstLine := func() string { return strings.Split(s.Screen(), "\n")[0] }
	title := s.M().Info.Title
	s.Assert(strings.Contains(firstLine(), story.Truncate(title, 30)), "a planned meeting has no title")
	s.Press("enter")
	s.Assert(strings.Contains(firstLine(), "▶ 1 · Ổn định tổ chức, điểm danh  00:00 / 10:00"), "the item is missing")
	s.WantNot(story.Truncate(title, 30))
}

func TestHeader_AlwaysDescribesRoomView(t *testing.T) {
	t.Parallel()
	for _, v := range seeded.Sample(story.ScreenScenarios()) {
		s := story.Open(t, v.Events).UseSecondScreen().Press(v.Keys...)
		for _, size := range [][2]int{{60, 24}, {80, 24}, {120, 36}} {
			header := strings.Join(s.LinesAtSize(size[0], size[1])[:4], "\n")
			s.Assert(strings.Count(header, "F9: ") == 1, "%s does not say what the room sees", v.Name)
		}
	}
}

// Every warning stays visible in the smallest usual window, all at once, and
// beside a message or a dialog.
func TestHeader_LosesNoWarning(t *testing.T) {
	for _, l := range []lang.Lang{lang.Vietnamese, lang.English} {
		s := story.OpenIn(t, l, append(story.Counting(5, 5, 3),
			meeting.UnitsMarked{Units: []meeting.ID{story.MemberID(1), story.MemberID(2)}, Status: meeting.Left}))
		s.UseSecondScreen(func(o *tui.Options) {
			o.Lang, o.BackupBehindSince = l, func() time.Time { return story.StartTime }
		})
		s.Advance(2 * time.Hour)
		always := []string{
			text.StatusQuorum.In(l, 3, 5), text.StatusRounds.In(l, 1), strings.TrimSpace(text.Late.In(l, "")),
			story.Truncate(text.StandbyBehind[l], 30), "▶ 4", " / 30:00", "F9",
		}
		for _, key := range []string{story.Show(ui.AgendaScreen), "ctrl+w", "f2"} {
			s.Press(key).Want(append(always, text.StickBehindBadge[l])...)
		}
		s.Backend.Fail(story.Failure{Err: story.ErrDisk})
		s.Press("esc").Show(ui.AgendaScreen).Press("space", "Note", "ctrl+s", "esc").
			Want(append(always, text.SaveFailed[l])...)
	}
}

func TestHeader_ShowsHelpersRoleAndReturnCode(t *testing.T) {
	secretary := story.Open(t, story.Counting(5, 5, 3))
	for _, role := range []string{meeting.CountSeat, meeting.TellerSeat, meeting.NotesSeat} {
		s := storytest.StartDevice(t, secretary.Backend, secretary.Clock, role)
		for _, width := range []int{60, 80, 120} {
			s.Resize(width, 24)
			s.Want(name.Capitalise(text.DeviceRoles[role][lang.Vietnamese]) + " · Lan")
			s.WantText(text.DeviceReturn, "12345678")
		}
	}
}

func TestTabs_HiddenUnlessUsedOrOpen(t *testing.T) {
	s := story.OpenIn(t, lang.English, story.WithSetup(story.Created(5), func(setup *meeting.Setup) {
		setup.Elections, setup.Items = nil, setup.Items[:2]
	}))
	wantTabs := func(want string) {
		t.Helper()
		got := strings.Join(strings.Fields(strings.Split(s.Screen(), "\n")[1]), " ")
		s.Assert(got == want, "the tabs are %q, not %q", got, want)
	}
	const usual = "Prepare Agenda People Vote Decisions Minutes"
	wantTabs(usual)
	s.Press("tab", "tab").WantText(lang.Same(story.Truncate(text.VotesNone[lang.English], 20)))
	s.Show(ui.NominationsScreen)
	wantTabs("Prepare Agenda People Candidates Vote Decisions Minutes")
	s.Find("screen: scores")
	wantTabs(usual + " Scores")
	s.Show(ui.SpeakersScreen).Sign("+").Press("Ann", "enter", "enter", "ctrl+s").Show(ui.AgendaScreen)
	wantTabs("Prepare Agenda People Speakers Vote Decisions Minutes")
}

func TestTabs_HaveRulesWhenCrowded(t *testing.T) {
	s := story.Open(t, story.WithScores(story.Begun(5, 5)))
	s.Resize(60, 18)
	s.Want("Chương trình│Điểm danh│", " …")
	s.Show(ui.ScoresScreen).Want("… ", "│Biên bản│Điểm")
	s.Resize(76, 24)
	s.Want("Chương trình│Điểm danh│Phát biểu│Đề cử│Bỏ phiếu│Quyết định│Biên bản│Điểm")
	s.Resize(120, 30)
	s.Want("Chương trình   Điểm danh")
}

func TestMenu_FindsCommandByFormerName(t *testing.T) {
	t.Parallel()
	story.Open(t, story.Created(5)).Press("f2", "man hinh nghi trinh").Want("Màn hình: Chương trình")
}
