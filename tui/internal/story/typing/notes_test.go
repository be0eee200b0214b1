package typing_test

import (
	"strings"
	"testing"

	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/meeting/name"
	"thuky/tui/internal/screen/ui"
	"thuky/tui/internal/story"
	"thuky/tui/internal/story/storytest"
	"thuky/tui/internal/text"
)

const sentence = "Zqx costs 3 times more - too much."

// duringSpeech returns a meeting in which a member is speaking.
func duringSpeech() []meeting.Body {
	speech := meeting.NewSpeech{ID: "s1", Unit: story.MemberID(1), Speaker: "Văn phòng Bộ", Seconds: 300}
	return append(story.Begun(5, 5), meeting.ItemBegun{Item: story.ItemID(3)},
		meeting.SpeechQueued{NewSpeech: speech}, meeting.SpeechBegun{Speech: "s1"})
}

// typeUnseen types the sentence, and fails if the screen then shows it.
func typeUnseen(s *story.Story) {
	s.T.Helper()
	for _, letter := range sentence {
		s.Type(string(letter))
		s.Assert(!storytest.HasMarker(s.Screen()), "the room can read the sentence")
	}
}

func TestTyping_DuringSpeechIsNoteOnIt(t *testing.T) {
	t.Parallel()
	for _, keys := range []string{
		"3 enter", "3 enter space", "5 enter", "6 enter", "3 enter f5 Mua f5 f4",
	} {
		s := story.OpenMirrored(t, duringSpeech()).Press(strings.Fields(keys)...)
		typeUnseen(s)
		s.Press("esc", "Ý hai.", "esc").Paste("Ý ba.")
		s.Press("esc")
		speeches := s.M().Speeches
		s.Assert(len(speeches) == 1 && speeches[0].Note == sentence+"\nÝ hai.\nÝ ba.",
			"after %q, the note is %q", keys, speeches[0].Note)
	}
}

func TestTyping_DuringSpeechLeavesNamesWithinReach(t *testing.T) {
	t.Parallel()
	s := story.Open(t, duringSpeech()).Show(ui.SpeakersScreen)
	s.WantText(text.SpeechNoteHint)
	s.Sign("+").Press("thanh tra", "enter", "f4", "esc").Show(ui.AttendanceScreen).
		Press("cong nghe", "enter", "space", "enter")
	m := s.M()
	s.Assert(len(m.Speeches) == 2 && m.Present() == 4 && m.Speeches[0].Note == "", "a name became a note")
}

func TestTyping_AfterMotionGoesIntoMinutes(t *testing.T) {
	t.Parallel()
	for _, keys := range []string{"f5 Mua f5 = enter", "f5 Mua f4 esc", "f5 Mua f4 5 f4 enter"} {
		s := story.OpenMirrored(t, append(story.Begun(5, 5), meeting.ItemBegun{Item: story.ItemID(3)}))
		s.Press(strings.Fields(keys)...)
		typeUnseen(s)
		s.Press("esc")
		s.Assert(s.ItemText(2) == sentence, "after %q, the minutes have %q", keys, s.ItemText(2))
	}
}

func TestTyping_DuringRollCallRecordsNoAnswer(t *testing.T) {
	t.Parallel()
	s := story.OpenMirrored(t, storytest.OpenMotionBy(meeting.RollCallVote)).Show(ui.VoteScreen).Press("end", "enter").
		Sign("+")
	typeUnseen(s)
	s.Press("enter").Sign("-")
	r := s.M().Rounds[0]
	for i, want := range []bool{true, true, false} {
		s.Assert(r.Answered(story.MemberID(i+1), 0) == want, "member %d has answered: %t", i+1, !want)
	}
	s.Assert(len(story.Find(s.M(), "Zqx")) > 0, "the sentence is not in the minutes")
}

func TestTyping_InPickerIsHiddenAndSurvivesEsc(t *testing.T) {
	t.Parallel()
	for _, screen := range []int{ui.AttendanceScreen, ui.SpeakersScreen, ui.NominationsScreen} {
		s := story.OpenMirrored(t, append(story.Begun(5, 5), meeting.ItemBegun{Item: story.ItemID(3)})).Show(screen)
		typeUnseen(s)
		s.Press("backspace", "esc")
		s.Assert(!storytest.HasMarker(s.Screen()), "the room can read the note")
		s.Assert(s.ItemText(2)+"." == sentence, "from screen %d, the minutes have %q", screen, s.ItemText(2))
	}
}

func TestTyping_MistypedNameIsDiscardedByEsc(t *testing.T) {
	t.Parallel()
	s := story.OpenIn(t, lang.English, story.Committee(5)).Show(ui.AttendanceScreen)
	s.WantNoEvents(func() { s.Press("zqx", "enter", "esc") })
	s.Assert(s.App.Controls().Dialog() == nil, "Esc does not close the picker")
}

func TestTyping_SpeechNoteIsSavedBeforeMotionOrCommand(t *testing.T) {
	t.Parallel()
	s := story.Open(t, duringSpeech()).Show(ui.SpeakersScreen).Press("Ý một.", "f5", "Mua ghế", "f5", "f4")
	s.Press("Ý hai.", "f2").Want(name.Capitalise(text.MenuName.Label[lang.Vietnamese]))
	m := s.M()
	s.Assert(m.Speeches[0].Note == "Ý một.\nÝ hai.", "the note is %q", m.Speeches[0].Note)
	s.Assert(len(m.Rounds) == 1 && m.Rounds[0].Subject == "Mua ghế", "F5 did not open the form for a motion")
}

func TestTyping_GoesToRunningItemAfterRedo(t *testing.T) {
	t.Parallel()
	s := story.Open(t, append(story.Begun(5, 5), storytest.SecondItemHidden, meeting.ItemBegun{Item: story.ItemID(2)}))
	s.Show(ui.AgendaScreen).Press("ctrl+z", "ctrl+y", sentence, "esc")
	s.Assert(s.ItemText(1) == sentence, "the running item reads %q", s.ItemText(1))
}

func TestMenu_WritesUnderRunningItemFromOtherScreen(t *testing.T) {
	t.Parallel()
	s := story.Open(t, append(story.Begun(5, 5), storytest.SecondItemHidden, meeting.ItemBegun{Item: story.ItemID(2)}))
	s.Show(ui.AgendaScreen).Press("home").Show(ui.AttendanceScreen).Find(text.ItemNote.Label[lang.Vietnamese])
	s.Press(sentence, "esc")
	s.Assert(s.ItemText(1) == sentence, "the running item reads %q", s.ItemText(1))
}
