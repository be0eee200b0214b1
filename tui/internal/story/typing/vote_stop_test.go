package typing_test

import (
	"strings"
	"testing"
	"time"

	tea "charm.land/bubbletea/v2"

	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/meeting/tally"
	"thuky/tui/internal/screen/ui"
	"thuky/tui/internal/story"
	"thuky/tui/internal/story/storytest"
	"thuky/tui/internal/story/teadriver"
	"thuky/tui/internal/text"
	"thuky/tui/internal/widget/dialog"
)

// atVote starts the program in English, and presses F4 to show the open vote.
func atVote(t *testing.T, events []meeting.Body) *story.Story {
	t.Helper()
	return story.OpenIn(t, lang.English, events).Press("f4")
}

// atCount starts the program at the first of five ballot papers, on which three candidates stand for two seats.
func atCount(t *testing.T) *story.Story {
	t.Helper()
	return atVote(t, electionOfFive(meeting.SecretPapers, false, 2, ""))
}

// wantPapers fails the test unless the vote is open, and has n ballot papers.
func wantPapers(s *story.Story, n int) {
	s.T.Helper()
	r := s.M().Round("r1")
	s.Assert(r.State == meeting.Open && len(r.Papers) == n, "the vote is %v, with %d papers", r.State, len(r.Papers))
}

func TestStop_AbstentionAfterSentenceNamesNextMember(t *testing.T) {
	t.Parallel()
	s := atVote(t, electionOfFive(meeting.RollCallVote, false, 1, ""))
	s.Press("1", "enter", "Priya asked about the term.", "enter")
	s.WantNoEvents(func() { s.Press("space", "2", "enter", "f4") })
	s.Want("Answers are stopped (Priya Nair is next)")

	s.Press("The chair replied.", "enter").Want("Answers are stopped", "Written in item 4")
	s.Press("esc", "space", "2", "enter")
	s.WantRow("Priya Nair  ", "abstains")
	s.WantRow("Peter Ashdown  ", "✓ 2.")
	s.Assert(strings.HasSuffix(s.ItemText(3), "term.\nThe chair replied."), "the item has %q", s.ItemText(3))
}

func TestStop_NamesLastBallotPaperEvenOnMirroredScreen(t *testing.T) {
	t.Parallel()
	s := story.OpenMirrored(t, story.Counting(5, 5, 3, "a--", "a--")).Show(ui.VoteScreen)
	s.Press("enter", "2 người zqx ra ngoài.", "enter")
	s.WantText(text.LineStopAfter, 2, 5)
	s.WantNot("zqx")
}

func TestStop_FollowsRefusedAnswerThatBecameParagraph(t *testing.T) {
	t.Parallel()
	s := atVote(t, electionOfFive(meeting.RollCallVote, false, 1, "")).Press("no", "enter", "2", "enter")
	s.Assert(isStopped(s) && !s.M().Round("r1").Counted(), "the next member's answer was recorded")
}

func TestStop_FollowsUndoOfSentence(t *testing.T) {
	t.Parallel()
	speech := meeting.NewSpeech{ID: "s1", Unit: story.MemberID(2), Speaker: "Priya Nair"}
	speaking := []meeting.Body{meeting.SpeechQueued{NewSpeech: speech}, meeting.SpeechBegun{Speech: "s1"}}
	for _, more := range [][]meeting.Body{nil, speaking} {
		s := story.OpenIn(t, lang.English, motionOfFive(meeting.RollCallVote, false, more...)).Show(ui.VoteScreen)
		s.Press("end", "enter", "+", "enter", "+", "enter", "ctrl+z")
		s.Assert(!isStopped(s), "the undo of an answer stopped the answers")
		s.Press("Ruth spoke.", "enter", "ctrl+z").Want("Answers are stopped (Priya Nair is next)")
	}
}

func TestStop_SpaceAfterArrowInSentenceMarksNoPaper(t *testing.T) {
	t.Parallel()
	s := atCount(t).Press("The box was", "down", " opened.", "enter", "esc", "2", "enter")
	marks := s.M().Round("r1").Papers[0].Marks
	s.Assert(marks[0] != tally.Agree && marks[1] == tally.Agree && marks[2] != tally.Agree, "the marks are %v", marks)
}

func TestStop_DownInSentenceKeepsFirstLineOfGradedPaper(t *testing.T) {
	t.Parallel()
	events := electionOfFive(meeting.SecretPapers, false, 1, "graded")
	want := atVote(t, events).Press("121", "enter").M().Round("r1").Papers
	s := atVote(t, events).Press("The box was opened.", "down", "121", "enter")
	wantPapers(s, 1)
	got := s.M().Round("r1").Papers
	s.Assert(got[0].Marks[0] == want[0].Marks[0] && got[0].Marks[2] == want[0].Marks[2], "the paper is %v", got)
}

func TestStop_ReturnsAfterMenu(t *testing.T) {
	t.Parallel()
	for _, method := range []meeting.Method{meeting.RollCallVote, meeting.ShowOfHands} {
		s := atVote(t, motionOfFive(method, false)).Press("2 people left.", "enter")
		covered := len(s.App.Controls().Dialogs())
		s.Assert(isStopped(s), "%s: the answers go on", method)

		s.Press("f2", "esc")
		s.Assert(isStopped(s), "%s: the stop did not return after Esc", method)
		s.Find("turn the mouse off")
		s.Assert(isStopped(s) && len(s.App.Controls().Dialogs()) == covered, "%s: the place is lost", method)
		s.Assert(string(s.Backend.Settings["mouse"]) == "off", "%s: the command did not run", method)

		if method == meeting.ShowOfHands {
			s.Press("esc", "4 1", "f4").Want("Declare the result?")
		}
	}
}

func TestStop_EndsIfCommandLeadsElsewhere(t *testing.T) {
	t.Parallel()
	s := atVote(t, motionOfFive(meeting.RollCallVote, false)).Press("2 people left.", "enter")
	s.Find(text.ScreenGo.Label.With(text.MinutesName)[lang.English])
	s.Assert(!isStopped(s) && s.App.Controls().ShowsDocuments(), "the stop has returned")
}

func TestStop_NeverAppearsOnTellersDevice(t *testing.T) {
	t.Parallel()
	s := story.Open(t, story.Counting(5, 5, 3))
	teller := storytest.StartDevice(t, s.Backend, s.Clock, meeting.CountSeat)
	teller.Press("enter", "w", "backspace", "ctrl+x")
	teller.Assert(teller.App.Controls().Dialog() != nil && !isStopped(teller), "Ctrl+X did not act at once")
}

func TestSentence_BlankLineKeepsLaterBallotPapers(t *testing.T) {
	t.Parallel()
	s := atCount(t).Press("12", "enter", "The tellers opened the box.", "enter", "enter", "13", "enter", "23", "enter")
	wantPapers(s, 3)
}

func TestSentence_BlankLineAtAttendanceKeepsNextStep(t *testing.T) {
	t.Parallel()
	s := story.OpenIn(t, lang.English, story.Committee(5)[:2]) // nobody is marked
	storytest.PressNextUntil(s, "Mark all")
	s.Press("The secretary called the roll.", "enter", "enter", "f4", "f4", "The year went well.", "enter", "esc")
	s.Assert(strings.Contains(s.ItemText(1), "went well"), "the second item has %q", s.ItemText(1))
}

func TestSentence_FirstArrowAfterItMovesInForm(t *testing.T) {
	t.Parallel()
	focusAfter := func(keys ...string) int {
		s := atVote(t, electionOfFive(meeting.SecretTotals, false, 1, "")).Press("f4").Press(keys...)
		at, _ := dialog.FormIn(s.App.Controls().Dialog()).Focused()
		return at
	}
	if got, want := focusAfter("We waited.", "enter", "up"), focusAfter("up"); got != want || want == focusAfter() {
		t.Errorf("Up led to field %d, want %d", got, want)
	}
}

func TestSentence_EditingKeysLeaveCountAlone(t *testing.T) {
	t.Parallel()
	s := atCount(t).Press("12", "enter", "The seal is brokn", "ctrl+a")
	s.Want("The seal is brokn")
	s.WantNot("3 against")
	s.Press("delete", "The seal was broken.", "enter")
	s.Press("Thw", "home", "delete", "delete", "delete", "delete", "The box was empty.", "enter")
	s.Press("delete", "13", "enter")
	wantPapers(s, 2)
	s.Assert(s.ItemText(3) == "The seal was broken.\nThe box was empty.", "the item has %q", s.ItemText(3))
}

func TestSentence_FooterOffersKeysThatWorkAtOnce(t *testing.T) {
	t.Parallel()
	for _, isWeighted := range []bool{false, true} {
		s := atVote(t, motionOfFive(meeting.RollCallVote, isWeighted)).Press("enter", "enter", "Ruth spoke.", "enter")
		keys := "|" + strings.Join(s.App.Controls().Keys(), "|") + "|"
		hints := s.KeyHints()
		for _, want := range []string{" + Enter ", " - Enter ", " 2 Space Enter "} {
			s.Assert(strings.Contains(hints, want), "the footer lacks %q among %s", want, keys)
		}
		s.Assert(strings.Count(hints, "Enter") == 3 && strings.Count(hints, "Space") == 1, "it offers a doubtful key")
		s.Press("2 ", "enter").WantRow("Priya Nair", "abstain")
	}
}

func TestSentence_IsNotTakenForEmptyMotion(t *testing.T) {
	t.Parallel()
	s := story.Open(t, story.Created(3))
	s.Paste("1. Khai mạc\n2. Biểu quyết về Quy chế hoạt động\n3. Bế mạc")
	s.Press("ctrl+s")
	for presses := 0; !isAtMotionField(s); presses++ {
		s.Assert(presses < 25, "F4 never opens the motion")
		s.Press("f4")
	}

	s.Press("Chủ trì nói phòng họp lạnh.", "enter")
	s.Assert(strings.Contains(currentText(s.M()), "phòng họp lạnh."), "the sentence is not in the minutes")
	s.Press("Thông qua Quy chế mới.", "f4")
	rounds := s.M().Rounds
	s.Assert(len(rounds) == 1 && strings.HasPrefix(rounds[0].Subject, "Thông qua Quy chế mới"), "no motion was moved")
}

// isAtMotionField reports whether the field for the words of a motion has the focus.
func isAtMotionField(s *story.Story) bool {
	form := dialog.FormIn(s.App.Controls().Dialog())
	if form == nil {
		return false
	}
	_, field := form.Focused()
	return field.ID == text.MotionField
}

func TestLine_ShiftEnterRecordsBallotPaper(t *testing.T) {
	t.Parallel()
	s := atCount(t).Press("12")
	s.Send(tea.KeyPressMsg{Code: tea.KeyEnter, Mod: tea.ModShift})
	wantPapers(s.Press("3", "enter"), 2)
}

func TestLine_NomineeMayHaveUnit(t *testing.T) {
	t.Parallel()
	s := openFocus(t, "nominees").Press("Đặng Minh Mẫu, Phòng Kỹ thuật", "enter")
	nominees := s.M().Elections[0].Nominees
	s.Assert(len(nominees) == 1 && strings.HasPrefix(nominees[0].Name, "Đặng Minh Mẫu"), "the list is %v", nominees)
	s.Assert(s.ItemText(3) == "", "the item has %q", s.ItemText(3))
}

func TestPicker_CtrlASelectsText(t *testing.T) {
	t.Parallel()
	s := openFocus(t, "nominees").Press("Thw box", "ctrl+a", "cedar", "enter", "xx", "ctrl+a", "delete")
	typed, _ := s.App.Controls().Line()
	nominees := s.M().Elections[0].Nominees
	s.Assert(len(nominees) == 1 && nominees[0].Unit == story.MemberID(1), "the nominees are %+v", nominees)
	s.Assert(typed == "", "the line is %q", typed)
}

func TestMouse_DoubleClickPressesOneButton(t *testing.T) {
	t.Parallel()
	s := atVote(t, motionOfFive(meeting.ShowOfHands, false)).Press("4 1")
	storytest.ClickText(s, "[ F4")
	s.Advance(200 * time.Millisecond)
	s.Want("Declare the result?")

	at := storytest.PointerAt(s, "[ F4")
	at.X += 3
	s.WantNoEvents(func() { s.Send(tea.MouseClickMsg(at)) })
	s.Wait(1)
	s.Send(tea.MouseClickMsg(at))
	s.Assert(s.M().Round("r1").State == meeting.Declared, "a later click did not declare")
}

func TestStop_FollowsBurstOnWindowsConsole(t *testing.T) {
	s := storytest.OnWindowsConsole(t, motionOfFive(meeting.RollCallVote, false))
	press := func(keys ...string) {
		for _, key := range keys {
			s.Wait(1)
			s.Send(teadriver.Key(key))
			s.FireTimers()
		}
	}
	press("f4", "enter", "enter", "D")
	storytest.SendBurst(s, "\bĐ")
	press("i", ".", "enter", "enter", "-", "enter")
	s.Assert(isStopped(s) && len(s.M().Round("r1").Votes) == 1, "the answers went on")
}

func TestDelete_AbandonsCountOnlyFromListOfVotes(t *testing.T) {
	t.Parallel()
	s := atCount(t).Press("12", "enter", "delete")
	s.Assert(s.App.Controls().Dialog() == nil, "Delete opened a dialog in the count")
	s.Press("esc", "delete", "Wrong box", "f4")
	s.Assert(s.M().Round("r1").State == meeting.Void, "the vote was not abandoned")
}

func TestCount_OffersKeysForBlankPaperAfterSentence(t *testing.T) {
	t.Parallel()
	s := atCount(t).Press("12", "enter", "We lit.", "enter", "enter")
	s.Want("↓ Enter record")
	wantPapers(s.Press("down", "enter", "enter"), 2)
}

func TestLine_LeftGoesToStartOfSelection(t *testing.T) {
	t.Parallel()
	s := atCount(t).Press("lit it.", "ctrl+a", "left", "We ", "enter")
	s.Assert(s.ItemText(3) == "We lit it.", "the item has %q", s.ItemText(3))
}

func TestStop_UndoAfterSentenceKeepsMarks(t *testing.T) {
	t.Parallel()
	s := atCount(t).Press("down", "space", "The lights failed.", "enter", "ctrl+z")
	s.Want("Answers are stopped")

	s.Press("esc").WantRow("Priya Nair", "[✓]")
	wantPapers(s.Press("enter"), 1)
}

func TestStop_DoesNotFollowBulletInResult(t *testing.T) {
	t.Parallel()
	for _, bullet := range []string{"- ", "+ ", "* "} {
		s := atVote(t, motionOfFive(meeting.ShowOfHands, false)).Press(bullet+"The lights failed.", "enter")
		s.Assert(!isStopped(s), "%q stopped the answers", bullet)
		s.WantMinutes("The lights failed.")
	}
}
