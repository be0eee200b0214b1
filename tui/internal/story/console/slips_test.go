package console_test

import (
	"strings"
	"testing"

	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/tui/internal/screen/ui"
	"thuky/tui/internal/story"
	"thuky/tui/internal/story/storytest"
	"thuky/tui/internal/text"
)

func TestBallotPaper_SurvivesDoubledKeys(t *testing.T) {
	record := func(keys ...string) string {
		s := story.Open(t, story.Counting(7, 7, 6)).Show(ui.VoteScreen).Press("enter")
		return storytest.RecordText(s.Press(keys...).Press("enter"))
	}
	want := record("13")
	for _, keys := range [][]string{
		{"113"},
		{"1313"},
		{"11", "backspace", "3"},
		{"132", "backspace"},
		{"123", "up", "space"},
		{"f2", "esc", "esc", "13"},
		{"1", "esc", "3"},
		{"esc", "tab", story.Show(ui.AttendanceScreen), story.Show(ui.VoteScreen), "13"},
	} {
		if got := record(keys...); got != want {
			t.Errorf("%q records\n%s\nwant\n%s", keys, got, want)
		}
	}
}

func TestPoll_KeepsDigitsAfterEsc(t *testing.T) {
	record := func(keys ...string) string {
		s := story.Open(t, storytest.OpenMotionBy(meeting.Poll)).Show(ui.VoteScreen).Press("end", "enter")
		return storytest.RecordText(s.Press(keys...))
	}
	if got, want := record("esc", "2", "enter"), record("2", "enter"); got != want {
		t.Errorf("the record is\n%s\nwant\n%s", got, want)
	}
}

func TestBallotPaper_AnnouncesEarlierMarks(t *testing.T) {
	count := story.Counting(5, 5, 3)
	for _, s := range []*story.Story{story.Open(t, count), story.OpenMirrored(t, count)} {
		s.Show(ui.VoteScreen).Press("enter", "1").WantNot(text.PaperResumed[lang.Vietnamese])
		s.Restart()
		s.WantText(text.PaperResumed)
		s.Press("13", "enter").WantNot(text.PaperResumed[lang.Vietnamese])
		s.Assert(strings.Contains(storytest.RecordText(s), `"marks":"101"`), "the record is %s",
			storytest.RecordText(s))
		s.Press("pgup").WantText(text.PaperRetype)
		s.Press("2").WantNot(text.PaperRetype[lang.Vietnamese])
	}
}

func TestShortHold_CastsOneCard(t *testing.T) {
	s := story.Open(t, storytest.OpenMotionBy(meeting.Poll)).WithTimers().Show(ui.VoteScreen).Press("end", "enter", "2")
	n := countEvents(s, func() { s.Tap("enter", 300, 500, 33) })
	s.Assert(n == 1, "%d cards were cast", n)
	n = countEvents(s, func() { s.Tap("enter", 300, 120, 210, 30, 120) }) // one tap is delivered late
	s.Assert(n == 5, "%d of 5 taps count", n)
}

func TestHeldUndo_UndoesOneEventOrOnlyTyping(t *testing.T) {
	s := story.Open(t, story.Counting(5, 5, 3, "aa-", "a-a", "aa-")).WithTimers().Show(ui.VoteScreen).Press("enter")
	s.Hold("ctrl+z", 500)
	s.Assert(len(s.M().Rounds[0].Papers) == 2, "%d ballot papers remain", len(s.M().Rounds[0].Papers))
	for _, typed := range []string{"Zebra", "Zebra hai ba bốn năm"} {
		s = story.Open(t, story.Begun(5, 5)).WithTimers().Press(typed)
		s.WantNoEvents(func() { s.Hold("ctrl+z", 500) })
		s.WantNot("Zebra")
	}
}

func TestHeldKey_TypesDeletesAndMoves(t *testing.T) {
	for _, opener := range []string{"space", "f5"} {
		s := story.Open(t, story.Begun(5, 5)).WithTimers().Press(opener, "Ghi ")
		s.Hold("x", 500)
		s.Tap("backspace", 0, 500, 33, 33)
		s.Tap("left", 0, 500, 33)
		s.Press("y").Want("Ghi " + strings.Repeat("x", 25) + "yxxx")
	}
}

func TestRoomKey_CountsTapsButNotRepeats(t *testing.T) {
	s := story.Open(t, story.Begun(5, 5)).WithTimers()
	covers := func() bool { _, covers := s.App.RoomPicture(); return covers }
	s.Hold("f9", 500)
	s.Assert(covers(), "a held F9 has switched back")
	s.Tap("f9", 500, 400)
	s.Restart()
	s.Assert(covers(), "the second tap is lost, or is not saved")
}

func TestClearRehearsal_NeedsYesKeyAndReportsLosses(t *testing.T) {
	s := story.Open(t, story.Counting(5, 5, 3, "aa-"))
	s.WantNoEvents(func() { s.Choose(text.ClearRehearsal).Press("enter", "f4") })
	s.WantText(text.RehearsalFigures, 5, 0, 1, 0)
	s.Press("ctrl+y").WantMessage(text.RehearsalFigures.In(lang.Vietnamese, 5, 0, 1, 0))
	s.Assert(len(s.M().Rounds) == 0, "the vote remains")
	s.Assert(len(s.Press("ctrl+z").M().Rounds) == 1, "undo does not restore the vote")
}

func TestLoneQ_IsWrittenOnlyIfTextFollows(t *testing.T) {
	for _, keys := range [][]string{{"ctrl+q", "esc"}, {"enter"}, {"esc"}, {"tab"}} {
		s := story.Open(t, append(story.Begun(5, 5), meeting.Closed{Draft: true})).Show(ui.MinutesScreen)
		s.WantNoEvents(func() {
			s.Press("q", "enter").WantText(text.HowToQuit)
			s.Press(keys...).Restart()
		})
	}
	s := story.Open(t, story.Begun(5, 5)).Press("quý I", "esc")
	s.Assert(s.ItemText(0) == "quý I", "the text is %q", s.ItemText(0))
}

func TestLoneQ_StaysOutOfOpenMinutes(t *testing.T) {
	for place, s := range map[string]*story.Story{
		"list":   story.Open(t, story.Begun(5, 5)),
		"editor": story.Open(t, story.Begun(5, 5)).Press("space"),
	} {
		s.Press("q", "enter").WantText(text.HowToQuit)
		s.Press("It rained.", "enter", "q", "ctrl+q", "esc").Restart()
		s.Assert(s.ItemText(0) == "It rained.", "after q in the %s, the text is %q", place, s.ItemText(0))
	}

	s := story.Open(t, story.Begun(5, 5)).Press("q", "ctrl+q", "esc")
	s.Restart()
	s.Press("It rained.", "esc")
	s.Assert(s.ItemText(0) == "It rained.", "after a restart, the text is %q", s.ItemText(0))
}

func TestLoneQ_IsDroppedByCommandKeys(t *testing.T) {
	for _, key := range []string{"f1", "f2", "ctrl+p", "f8"} {
		s := story.Open(t, story.Begun(5, 5)).Press("space", "It rained.", "enter", "q", key, "esc", "esc")
		s.Assert(s.ItemText(0) == "It rained.", "after q and %s, the text is %q", key, s.ItemText(0))
	}
}

func TestLoneQ_LeavesOtherLinesInEditor(t *testing.T) {
	lines := []string{"Q", "qq", "q.", "q1", "q and a", "Iraq", "Plan q", "quý I", "a"}
	s := story.Open(t, story.Begun(5, 5)).Press("space")
	for _, line := range lines {
		s.Press(line, "enter")
	}
	s.Press("esc")
	s.Assert(s.ItemText(0) == strings.Join(lines, "\n"), "the text is %q", s.ItemText(0))
}

func TestQuit_IsOfferedInEditorsAndHelp(t *testing.T) {
	for _, keys := range [][]string{story.Keys("1 Ghi"), story.Keys("1 Ghi ctrl+f"), story.Keys("3 enter Ghi")} {
		s := story.Open(t, story.SpeakersQueued()).Press(keys...)
		s.Press("ctrl+c").WantText(text.QuitQuestion)
		s.Press("Zebra").Want("Zebra") // typing on dismisses the question
	}
	story.Open(t, story.Begun(5, 5)).Press("f1").Want("Ctrl+Q")
}

func TestSecondScreen_StepsEndInOwnWindow(t *testing.T) {
	story.Open(t, story.Begun(5, 5)).SetUpProjector(text.ProjectorSecond).Want("4. Bấm vào cửa sổ này")
}
