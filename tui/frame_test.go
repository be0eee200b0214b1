package tui_test

import (
	"strings"
	"testing"
	"time"

	"github.com/charmbracelet/x/ansi"

	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/tui"
	"thuky/tui/internal/story"
	"thuky/tui/internal/text"
)

// On every screen and in every dialog: F4 is named, in the only violet field; the four keys have their places, and no name of a key is
// cut; and there is more on offer than Esc.
func TestTheFootSaysWhatCanBeDone(t *testing.T) {
	t.Parallel()
	for _, v := range story.Sights() {
		for _, l := range []lang.Lang{lang.Vietnamese, lang.English} {
			s := v.See(t, l)
			violet, _, _ := strings.Cut(s.App.Theme.NextKey.Render("F4"), "F4")
			if len(strings.TrimSpace(s.Next())) < len("F4  Ghi") || strings.Count(s.App.View().Content, violet) > 1 {
				t.Errorf("%s, %s: what comes next is %q", v.Name, l, s.Next())
			}
			first, second, _ := strings.Cut(s.Keys(), "\n")
			for i, key := range []string{" Enter ", " Space ", " + ", " - "} {
				if before, _, named := strings.Cut(first, key); named && ansi.StringWidth(before) != 19*i || strings.Contains(second, key) {
					t.Errorf("%s, %s:%sis out of its place:\n%s", v.Name, l, key, s.Keys())
				}
			}
			if strings.TrimSpace(first) == "" || strings.Contains(strings.NewReplacer(s.App.Shortened(), "", "a…z", "").Replace(s.Keys()), "…") {
				t.Errorf("%s, %s: the keys are\n%s", v.Name, l, s.Keys())
			}
		}
	}
}

// Every short name has room in its place at 80 columns, behind the longest of the four keys.
func TestAShortNameIsShort(t *testing.T) {
	for long, short := range text.ShortLabels {
		for l, words := range short {
			if ansi.StringWidth(words) > 15 || len(words) > len(long[l]) {
				t.Errorf("%q is short for %q", words, long[l])
			}
		}
	}
}

func TestALongMotionIsReadToItsEnd(t *testing.T) {
	motion := strings.Repeat("Đề nghị sửa mái nhà kho trước mùa mưa năm tới. ", 14) + "Báo cáo lại vào kỳ sau."
	s := story.On(t,
		append(story.Begun(5, 5), meeting.RoundOpened{ID: "m1", Question: motion, Rule: story.HandsRule()}))
	s.Press("5", "end", "enter", "3")
	s.Want("▌ Đề nghị sửa mái nhà kho trước mùa mưa năm tới.", "PgDn 1/2", "3_")
	s.WantNot("▌ Báo cáo lại")
	s.Press("pgdown").Want("▌ Báo cáo lại vào kỳ sau.", "PgDn 2/2", "3_")
	s.Press("pgdown").Want("PgDn 1/2")
	s.Resize(120, 40)
	s.Want("▌ Báo cáo lại vào kỳ sau.")
	s.WantNot("PgDn")
}

// The name is large where the meetings leave room for that, on a console too. One key leads to the demo, and one to a new meeting.
func TestTheStartScreenLeadsANewcomer(t *testing.T) {
	s := story.On(t, nil)
	s.Want("▌", "F4  "+text.HomeDemo[lang.Vietnamese])
	s.App.WindowsConsole = true
	s.That(strings.Contains(s.Screen(), "█") && !strings.ContainsAny(s.Screen(), "▘▖▝▞▛▗▚▙▐▜▟"),
		"a console has not these letters")
	s.Press("+").Says(text.MeetingTypePick)
	s.Press("esc", "f4")
	s.That(s.Ended() && s.App.Next() == tui.OpenDemo, "the demo does not follow")
}

func TestTodaysMeetingComesFirstWithWhatItLacks(t *testing.T) {
	s := story.On(t, story.Years())
	s.Desk.Held(t, "2020-som", s.Watch, story.With(story.Created(5), func(made *meeting.Setup) {
		made.Info.Title, made.Info.Start = "Họp hôm nay", s.Now().Add(35*time.Minute)
	})...)
	s.Desk.Held(t, "2020-toi", s.Watch,
		story.With(story.Created(5), func(made *meeting.Setup) { made.Info.Start = s.Now().Add(5 * time.Hour) })...)
	s.Restart(story.Unnamed)
	s.Row("▸", "Họp hôm nay", "hôm nay, 14:", "sau 35 phút")
	s.Want("! Chưa ghi: thư ký", "F4  Mở: Họp hôm nay")
	s.Press("f4").Want("Chưa khai mạc", "F4  Ghi thư ký")
}

func TestSheSeesWhatTheRoomSees(t *testing.T) {
	s := story.On(t, story.Nominated(5, 5, 3)).Press("1")
	pane := "╭─ " + text.RoomPane[lang.Vietnamese]
	for size, shown := range map[[2]int]bool{{109, 40}: false, {120, 29}: false, {110, 30}: true, {200, 50}: true} {
		s.Resize(size[0], size[1])
		s.That(strings.Contains(s.Screen(), pane) == shown, "at %v the corner is shown: %v", size, !shown)
	}
	s.Resize(120, 33)
	picture, _ := s.App.Picture()
	_, corner, _ := strings.Cut(s.Screen(), pane)
	s.That(strings.Contains(corner, picture.Rows[2].Name), "the corner does not have %v", picture.Rows)
	s.Find("mot man hinh")
	s.WantNot(pane)
}

func TestAFewLettersFindANameAtTheRollCall(t *testing.T) {
	s := story.On(t, story.Created(13)).Press("enter", "2")
	s.Type("phia nam")
	s.Press("enter").Row("▸", "Cục Công tác phía Nam")
	s.Press("space")
	s.That(s.M().Present() == 1 && s.M().Unit(story.Unit(11)).Status == meeting.Present, "%d are present",
		s.M().Present())
}

// The boxes of a vote are gone through as a form's fields are, and what is wrong with them is seen beside the longest motion.
func TestHandsAreTypedInTheirBoxes(t *testing.T) {
	long := meeting.RoundOpened{
		ID:       "m1",
		Question: strings.Repeat("Đề nghị sửa mái nhà kho trước mùa mưa. ", 20) + "Hết.",
		Rule:     story.HandsRule(),
	}
	s := story.On(t, append(story.Begun(13, 13), long)).Press("5", "end", "enter", "enter", "enter")
	s.Explains(text.ErrNoVotes)
	s.Press("12", "down").Row("▸", "Không đồng ý")
	s.Press("5", "enter").Want("! Tổng cộng 17", "PgDn 1/3")
	s.Press("up").Row("▸", "Đồng ý", "12")
	s.Press("tab", "backspace", "1", "enter")
	s.Row("Không đồng ý", "1")
	s.Press("space", "ctrl+u", "down", "2", "enter") // anew, and of the minority alone
	votes := s.M().Round("m1").Totals.Names[0]
	s.That(votes.Agree == 11 && votes.Disagree == 2, "the hands are %+v", votes)
	s.Press("f4").Want("Được 11", "Cần trên")
}

// The first row of a list is nobody's choice, and a name that is asked about is kept by Enter alone.
func TestWhatComesNextChoosesNothingUnsaid(t *testing.T) {
	s := story.On(t, story.Begun(5, 5))
	for _, keys := range [][]string{{"2", "enter"}, {"4", "+", "Nguyễn Văn Lạ"}} {
		s.Unchanged(func() { s.Press(keys...).Press("f4", "f4", "f4") })
		s.Press("esc")
	}
	s.Press("+", "thanh tra", "f4", "f4")
	s.That(len(s.M().Titles[0].Nominees) == 1, "who was looked for is not nominated")
}
