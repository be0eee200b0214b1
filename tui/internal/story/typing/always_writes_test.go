package typing_test

import (
	"slices"
	"strings"
	"testing"

	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/meeting/name"
	"thuky/meeting/tally"
	"thuky/tui/internal/screen/ui"
	"thuky/tui/internal/story"
	"thuky/tui/internal/story/storytest"
	"thuky/tui/internal/text"
)

func TestNextStep_StartsEveryItemInItsMinutes(t *testing.T) {
	t.Parallel()
	for _, itemType := range []meeting.ItemType{
		meeting.Discussion, meeting.Nomination, meeting.Balloting, meeting.NewHeads, meeting.Pledging, meeting.Report,
	} {
		bodies := story.WithSetup(story.Begun(5, 5), func(s *meeting.Setup) { s.Items[1].Type = itemType })
		s := story.Open(t, append(bodies, storytest.TypedText(story.ItemID(2), "Phần chuẩn bị")))
		s.Press("f4", "2 bên đã ký.", "esc")
		s.Assert(s.ItemText(1) == "Phần chuẩn bị\n2 bên đã ký.", "an item of type %s has %q", itemType, s.ItemText(1))
	}
}

func TestList_WritesLettersAndFindsWithCtrlF(t *testing.T) {
	t.Parallel()
	s := story.Open(t, append(story.Begun(5, 5), meeting.DecisionMade{ID: "d1", Text: "Mua bàn"}))
	s.Resize(100, 24)
	s.Show(ui.DecisionsScreen).Want("Gõ biên bản")
	s.Press("Bàn đã cũ", "esc")
	s.Assert(s.ItemText(0) == "Bàn đã cũ", "the item has %q", s.ItemText(0))
	s.Press("ctrl+f").Want(name.Capitalise(text.FindRow.Label[lang.Vietnamese]))
}

func TestCount_GoesOnAfterSentence(t *testing.T) {
	t.Parallel()
	s := story.Open(t, story.Counting(5, 5, 3, "aa-")).Show(ui.VoteScreen) // the first digit resumes the count
	// A sentence that starts with a figure stops the answers until Esc.
	s.Press("2 boats need repair.", "enter", "esc").EnterPapers("13")
	s.Press("1 The count went on", "enter", "Agreed.", "enter", "esc").EnterPapers("2")
	papers := s.M().Rounds[0].Papers
	s.Assert(len(papers) == 3 && slices.Equal(papers[1].Marks, story.Marks("ada")) &&
		slices.Equal(papers[2].Marks, story.Marks("dad")), "the papers are %v", papers)
	want := "2 boats need repair.\n1 The count went on\nAgreed."
	s.Assert(s.ItemText(3) == want, "the item has %q", s.ItemText(3))
}

func TestCount_DoesNotMinuteSlip(t *testing.T) {
	t.Parallel()
	s := story.Open(t, story.Counting(5, 5, 3, "aa-")).Press("f4")
	s.WantNoEvents(func() { s.Press("w 1 2", "enter") })
	s.Assert(!s.App.Controls().IsInEditor(), "the slip opened the editor")
}

// countAnswers returns the number of cards or members that have answered in the first vote.
func countAnswers(m *meeting.Meeting) int {
	r := m.Rounds[0]
	if r.Method == meeting.Poll {
		return len(r.Cards) - r.CountCardsYetToVote(0)
	}
	return len(r.Called(0)) - r.UnansweredOn(0)
}

func TestAnswers_KeepTheirPlaceAroundSentence(t *testing.T) {
	t.Parallel()
	for _, method := range []meeting.Method{meeting.Poll, meeting.RollCallVote} {
		for _, line := range []string{"3 boats need repair.", "3 boats sank", "- Agreed.", "- 3 boats", "1. The roof"} {
			s := story.OpenIn(t, lang.English, storytest.OpenMotionBy(method)).Press("f4").Sign("+").Sign("-").
				Press(line, "enter")
			s.Assert(countAnswers(s.M()) == 2, "%s: after %q, %d have answered", method, line, countAnswers(s.M()))
			s.Assert(s.ItemText(0) == line, "%s: %q wrote %q", method, line, s.ItemText(0))
			s.Assert(isStopped(s) != strings.HasPrefix(line, "- "), "%s: only a figure must stop the answers", method)
			if isStopped(s) {
				s.Press("esc")
			}
			r := s.Sign("+").M().Rounds[0]
			resumed := r.Answered(story.MemberID(3), 0)
			if method == meeting.Poll {
				_, resumed = r.CardVotes(0, r.Cards[2])
			}
			s.Assert(resumed && countAnswers(s.M()) == 3, "%s: after %q, the count lost its place", method, line)
		}
	}
}

func TestStrip_HidesSentenceInBoxWhileSheCorrectsIt(t *testing.T) {
	t.Parallel()
	for _, keys := range [][]string{
		{"Ms Reed saw zqx", "left"}, {"Ms Reed saw zqx", "left", "x"}, {"MS REED SAW ZQX"},
	} {
		s := story.OpenMirrored(t, storytest.OpenNominations(0)).Press("f4").Press(keys...)
		s.Assert(!strings.Contains(strings.ToLower(s.Screen()), "reed"), "after %q, the room reads the sentence", keys)
	}
}

func TestNextStep_KeepsPledgeTextAfterSheHasWritten(t *testing.T) {
	t.Parallel()
	s := story.Open(t, story.WithSetup(story.Begun(5, 5), func(s *meeting.Setup) {
		s.Info.Pledge, s.Items[1].Type = "", meeting.Pledging
	})).Press("f4")
	offersText := func() bool {
		return strings.EqualFold(s.App.Controls().NextStep(), text.DuePledgeText[lang.Vietnamese])
	}
	s.Assert(offersText(), "F4 offers %q", s.App.Controls().NextStep())
	s.Press("Các đơn vị cam kết thi đua.", "esc")
	s.Assert(offersText() && s.M().Info.Pledge == "", "her sentence passed the row, or became the pledge")
}

func TestNomineePicker_TellsNameFromSentence(t *testing.T) {
	t.Parallel()
	for typed, want := range map[string]string{
		"Hội nghị đã nghỉ giải lao.":                     "Hội nghị đã nghỉ giải lao.",
		"- Hai người vắng":                               "- Hai người vắng",
		"hội nghị đã nghỉ\nSau đó hội nghị đã họp tiếp.": "hội nghị đã nghỉ\nSau đó hội nghị đã họp tiếp.",
		"//chủ tọa nói sai rồi.":                         "",
	} {
		s := story.Open(t, storytest.OpenNominations(0)).Press("f4")
		step := s.App.Controls().NextStep()
		for line := range strings.SplitSeq(typed, "\n") {
			s.Press(line, "enter")
		}
		s.Press("esc")
		got := s.M().ItemText(s.M().RunningItem())
		s.Assert(strings.TrimSuffix(got, "\n-") == want, "%q wrote %q", typed, got)
		s.Assert(want == "" || s.App.Controls().NextStep() == step, "F4 no longer offers %q", step)
	}
}

func TestDeclareQuestion_KeepsAnswerWhileSheWrites(t *testing.T) {
	t.Parallel()
	s := storytest.InCommittee(t, meeting.RoundOpened{ID: "r1", Question: "That we buy it", Rule: story.HandsRule()})
	s.Press("f4", "carried", "f4", "Ann asked for time", "enter")
	s.Assert(s.M().Rounds[0].State == meeting.Open, "the sentence declared the result")
	s.Press("f4", "enter")
	s.Assert(s.M().Rounds[0].State == meeting.Declared, "the answer was lost")
	storytest.WantInBothMinutes(s, "Ann asked for time")
}

func TestFieldForFigures_GivesUpSentenceWhoseFirstLetterWasReplaced(t *testing.T) {
	t.Parallel()
	s := story.Open(t, append(story.Nominated(5, 5, 3), meeting.RoundOpened{ID: "r1", Election: story.MinistryAward}))
	s.Press("f4", "D", "backspace", "Đã phát xong phiếu.", "enter", "esc")
	s.Assert(s.ItemText(3) == "Đã phát xong phiếu.", "the item has %q", s.ItemText(3))
}

func TestClosingQuestion_RefusesWordsAsDate(t *testing.T) {
	t.Parallel()
	s := storytest.InCommittee(t)
	s.Press("f8", "The chair thanked everyone", "enter", "enter", "enter")
	s.Assert(s.M().Phase() == meeting.Running, "the sentence closed the meeting")
	storytest.WantInBothMinutes(s, "The chair thanked everyone")
	s.WantNoEvents(func() { s.Press("soon", "enter") })
	s.Want("That is not a date")
}

func TestResult_StaysUpForRoomWhileSheWrites(t *testing.T) {
	t.Parallel()
	s, picture := story.OpenWithRoom(t, story.Counting(3, 3, 3, "aad", "aad", "aad"))
	s.Press("f4", "enter")
	before := picture().String()
	s.Press("2 đơn vị được chúc mừng.", "esc")
	s.Assert(s.M().Rounds[0].State == meeting.Declared && picture().String() == before, "the room sees %s", picture())
	s.Assert(s.ItemText(3) == "2 đơn vị được chúc mừng.", "the item has %q", s.ItemText(3))
}

func TestNextStep_KeepsMotionAfterSheHasWritten(t *testing.T) {
	t.Parallel()
	for _, name := range []string{
		"Bầu Đoàn Chủ tịch, cử Thư ký hội nghị", "Thông qua chương trình", "Thông qua quy chế chi tiêu",
	} {
		s := story.Open(t, story.WithSetup(story.Begun(5, 5), func(s *meeting.Setup) {
			s.Items[1].Name, s.Items[1].Type = name, meeting.Other
		})).Press("f4", "Hội nghị nhất trí 100%.", "enter", "f4")
		s.WantRow("Nội dung", name)
		s.Skip().Press("esc").Want("– Biểu quyết: " + story.Truncate(name, 12))
		s.Assert(len(s.M().Rounds) == 0, "Skip moved %q", name)
	}
}

func TestMotionForm_OffersProcedureThatF4HasPassed(t *testing.T) {
	t.Parallel()
	s := story.Open(t, story.WithSetup(story.Begun(5, 5), func(s *meeting.Setup) {
		s.Items[1].Name, s.Items[1].Type = "Thông qua chương trình", meeting.Other
	})).Press("f4", "Chủ tọa đọc dự thảo.", "f5", "f4")
	rounds := s.M().Rounds
	s.Assert(len(rounds) == 1 && rounds[0].Subject == "Thông qua chương trình", "F5 proposed nothing")
}

func TestStrip_RestsAndSaysWhereTypingGoes(t *testing.T) {
	t.Parallel()
	s := story.OpenMirrored(t, story.Begun(5, 5)).Press("f4", "Tổ báo cáo")
	s.WantStrip("Mục 2 › •••")
}

func TestUndo_ClearsMarksBeforeEarlierSentence(t *testing.T) {
	t.Parallel()
	s := story.Open(t, story.Counting(5, 5, 3)).Press("f4", "Tổ bắt đầu kiểm phiếu.", "enter")
	s.Press("1", "ctrl+z", "2", "enter")
	marks := s.M().Rounds[0].Papers[0].Marks
	s.Assert(marks[0] != tally.Agree && marks[1] == tally.Agree, "the ballot paper has %v", marks)
	s.WantMinutes("Tổ bắt đầu kiểm phiếu.")
}
