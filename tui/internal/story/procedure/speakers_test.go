package procedure_test

import (
	"strings"
	"testing"

	"thuky/meeting"
	"thuky/tui/internal/screen/ui"
	"thuky/tui/internal/story"
	"thuky/tui/internal/text"
	"thuky/tui/internal/widget"
)

func TestSpeakers_AddReorderAndWithdraw(t *testing.T) {
	s := story.Open(t, story.Begun(5, 5)).Show(ui.SpeakersScreen).Sign("+").Press("hop tac", "tab")
	s.Fill(story.Keep, "Hội nhập quốc tế", "7,5")
	sp := s.M().Speeches[0]
	s.Assert(sp.Unit == story.MemberID(3) && sp.Seconds == 450 && sp.Topic == "Hội nhập quốc tế",
		"the speech is %+v", sp.NewSpeech)
	s.WantRow("Vụ Hợp tác quốc tế", "07:30")

	s.Sign("+")
	s.Type("Đại diện Sở Tư pháp") // neither a member nor a guest
	s.Press("ctrl+y")
	s.Assert(len(s.M().Speeches) == 2 && s.M().Speeches[1].Unit == "", "no guest speaker")
	s.Press("end", "ctrl+up")
	s.Assert(s.M().Speeches[0].Speaker == "Đại diện Sở Tư pháp", "the queue was not changed")
	s.Sign("-")
	s.Assert(s.M().Speeches[0].State() == meeting.SpeechDropped, "the speaker has not withdrawn")
	s.WantRefused("enter", meeting.ErrSpeechDone, "Đại diện Sở Tư pháp")
}

// The room must not see a clock running against a guest, such as a deputy
// minister. A speaker is recognised from the guest list, however the name was
// entered.
func TestSpeakers_RoomViewHidesClockForGuest(t *testing.T) {
	for name, keys := range map[string]func(s *story.Story){
		"found by the office": func(s *story.Story) { s.Type("thu truong"); s.Press("enter") },
		"typed": func(s *story.Story) {
			s.Press("Thứ trưởng Phan Chí Hiếu", "tab")
			s.Fill(story.Keep, "", "5")
		},
	} {
		bodies := story.GuestQueued()
		s, roomPicture := story.OpenWithRoom(t, bodies[:len(bodies)-1])
		s.Show(ui.SpeakersScreen).Sign("+")
		keys(s)
		s.WaitMinutes(3)
		s.Press("enter")
		s.Wait(99)
		s.Press("up")
		picture := roomPicture()
		named := strings.Contains(picture.String(), "Đồng chí\nPhan Chí Hiếu\nThứ trưởng Bộ Tư pháp")
		s.Assert(named && picture.Clock == "", "%s: the room view shows\n%s", name, picture)
		s.Want("• đang nói", "01:4") // the secretary sees the elapsed time
		s.UseOneScreen()             // but not once the room shares the screen
		s.Press("f9")
		s.Want("F1", "Phan Chí Hiếu")
		s.WantNot("01:4", "05:00")
		s.Show(ui.AgendaScreen)
		s.WantNot("01:4")
	}
}

func TestSpeechClock_CountsDownWarnsAndStopsAtZero(t *testing.T) {
	s := story.Open(t, story.SpeakersQueued()).Show(ui.SpeakersScreen).Press("enter")
	s.WantClock("05:00")
	s.WantText(text.ClockLeft)
	s.Wait(4*60 - 1)
	s.Press("down")
	s.WantClock("01:00")
	s.WantText(text.ClockWarn)
	s.Wait(60 + 33 - 1)
	s.Press("up")
	s.WantClock("00:00") // the large digits, which the room can see, hide the overtime
	s.WantText(text.ClockOver, "00:33")
	if digits := strings.Join(widget.BigDigits("00:33", 2), "\n"); strings.Contains(s.Screen(), digits) {
		t.Error("the overtime appears in large digits")
	}
	s.Press("enter")
	s.Assert(s.M().Speeches[0].Over, "the speech is not over")
	s.WantRow("✓", "Văn phòng Bộ", "05:34")
}

func TestSpeechClock_Pauses(t *testing.T) {
	s := story.Open(t, story.SpeakersQueued()).Show(ui.SpeakersScreen).Press("enter")
	s.Wait(99)
	s.Press("space") // at 100 seconds
	s.WantClock("03:20")
	s.WantText(text.ClockPaused)
	s.Wait(500)
	s.Press("down", "up")
	s.WantClock("03:20")
	s.Press("space")
	s.Wait(20)
	s.Press("down")
	s.WantClock("02:59")
	s.WantRefused("enter", meeting.ErrSpeaking, "Văn phòng Bộ") // the second speaker must wait
	s.Show(ui.AgendaScreen)
	s.Want("02:0") // other screens show the elapsed time, about 121 seconds, in the footer
}

func TestSpeakers_SavesNote(t *testing.T) {
	s := story.Open(t, story.SpeakersQueued()).Show(ui.SpeakersScreen).
		Press("enter", "ctrl+n", "Đề nghị nhân rộng mô hình.", "ctrl+s")
	s.Assert(s.M().Speeches[0].Note == "Đề nghị nhân rộng mô hình.", "the note is %q", s.M().Speeches[0].Note)
	s.Want("Đề nghị nhân rộng mô hình.")
	s.WantMinutes("phát biểu về “Phong trào chuyên đề”: Đề nghị nhân rộng mô hình.")
}

// The wrong speaker was recorded. Then it turns out that the speech did not
// take place at all.
func TestSpeakers_CorrectAndDropFinishedSpeech(t *testing.T) {
	s := story.Open(t, story.SpeakersQueued()).Show(ui.SpeakersScreen).Press("home", "enter")
	s.Wait(20)
	s.Press("enter", "home", "ctrl+e")
	s.Fill("Thanh tra Bộ", "kỷ luật")
	s.Assert(s.M().Speeches[0].Unit == story.MemberID(4), "the speech is %+v", s.M().Speeches[0])
	s.WantMinutes("Thanh tra Bộ phát biểu về “kỷ luật”.")
	s.Show(ui.SpeakersScreen).Press("home").Sign("-")
	s.Assert(s.M().Speeches[0].State() == meeting.SpeechDropped, "the speech was not dropped")
	s.Show(ui.MinutesScreen).Press("end")
	s.WantNot("phát biểu về kỷ luật")
}

func TestSpeakers_ParseTimeLimitInMinutes(t *testing.T) {
	for _, typed := range []string{"", "năm", "-1", "NaN", "1e9", "Inf"} {
		s := story.Open(t, story.SpeakersQueued()).Show(ui.SpeakersScreen).Press("ctrl+e")
		s.WantNoEvents(func() { s.Fill(story.Keep, story.Keep, typed) })
		s.Assert(strings.Contains(s.Screen(), "! "), "%q was accepted as a time limit", typed)
	}
	for typed, seconds := range map[string]int{"2,5": 150, "1.15": 69, "0": 0, "0,35": 21} {
		s := story.Open(t, story.SpeakersQueued()).Show(ui.SpeakersScreen).Press("ctrl+e")
		s.Fill(story.Keep, story.Keep, typed)
		s.Assert(s.M().Speeches[0].Seconds == seconds, "%s minutes are %d seconds", typed, s.M().Speeches[0].Seconds)
	}
}

func TestSpeakers_EndingSpeechSelectsNext(t *testing.T) {
	s := story.Open(t,
		append(story.SpeakersQueued(),
			meeting.SpeechQueued{ID: "s9", Speaker: "Đại diện Sở Nội vụ"}))
	s.Show(ui.SpeakersScreen).Press("home", "enter", "enter", "enter")
	s.Assert(s.M().Speaking() != nil && s.M().Speaking().ID != "s1",
		"the next speech did not begin: %+v", s.M().Speaking())
}

func TestSpeakers_RefusesToDropCurrentSpeaker(t *testing.T) {
	s := story.Open(t, story.SpeakersQueued()).Show(ui.SpeakersScreen).Press("enter")
	sp := s.M().Speaking()
	s.Sign("-")
	s.WantError(meeting.ErrSpeaking, sp.Speaker)
}

// After a restart the current speaker is selected, so Enter ends the speech.
func TestSpeakers_RestartSelectsCurrentSpeaker(t *testing.T) {
	s := story.Open(t, story.SpeakersQueued()).Show(ui.SpeakersScreen).Press("down", "enter")
	s.Assert(s.M().Speaking() != nil, "nobody is speaking")
	s.Restart()
	s.Show(ui.SpeakersScreen).Press("enter")
	s.Assert(s.M().Speaking() == nil, "the speech did not end")
}

// A guest may be invited by job title alone. The room view also shows the name
// that is entered when they speak.
func TestSpeakers_RoomViewNamesGuestInvitedByJobTitle(t *testing.T) {
	_, roomPicture := story.OpenWithRoom(t, append(story.Begun(5, 5),
		meeting.SpeechQueued{
			ID: "s1", Speaker: "đồng chí Phan Chí Hiếu, Lãnh đạo Bộ Tư pháp",
		},
		meeting.SpeechBegun{Speech: "s1"}))
	got := strings.Join(strings.Fields(roomPicture().String()), " ")
	if !strings.Contains(got, "Phan Chí Hiếu") || !strings.Contains(got, "Lãnh đạo Bộ Tư pháp") {
		t.Error(got)
	}
}

// Secretaries do not end the last speech when the chair moves on, so a speech
// ends with its item. A speech that began before an item continues when that
// item begins.
func TestSpeakers_SpeechEndsWithItem(t *testing.T) {
	s := story.Open(t, story.SpeakersQueued()).Show(ui.SpeakersScreen).Press("home", "enter").Show(ui.AgendaScreen).
		FinishItem()
	s.Assert(s.M().Speaking() == nil && s.M().RunningItem() == nil && s.M().Speeches[0].State() == meeting.SpeechOver,
		"the speech did not end: %+v", s.M().Speeches[0])
	s.Show(ui.SpeakersScreen).Press("end", "enter")
	s.Assert(s.M().Speaking() != nil, "the next speaker has not got the floor")
	s.Show(ui.AgendaScreen).Press("enter")
	s.Assert(s.M().Speaking() != nil && s.M().RunningItem() != nil, "beginning an item ended the speech")
}

func TestSpeaker_AmbiguousSearchIsMarked(t *testing.T) {
	t.Parallel()
	s := atDirections(t, "").Press("f4", "van", "enter", "Ưu tiên việc tồn đọng.", "enter")
	s.Want("“van”")
	s.Assert(s.ItemText(0) == "van\nƯu tiên việc tồn đọng.", "the minutes have %q", s.ItemText(0))

	s.Press("f4").Want("Mai Văn Khách")
	s.Press("delete", "khach", "enter", "f4", "down", "down", "enter", "ctrl+y")
	wantAssigners(s, "Mai Văn Khách")
}
