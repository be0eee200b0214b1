package voting_test

import (
	"strings"
	"testing"

	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/tui/internal/screen/ui"
	"thuky/tui/internal/story"
	"thuky/tui/internal/story/storytest"
)

// atLateMotion opens the form for a motion while the third item of h runs, and the cursor is on the second.
func atLateMotion(t *testing.T, h *storytest.Sitting) *story.Story {
	t.Helper()
	return openSitting(t, h.Begin(3)).GoTo(ui.AgendaScreen).SelectItem(1).Press("f5", "That a shed be built")
}

// wantUnderItem fails the test unless the latest vote belongs to the item with the given number.
func wantUnderItem(s *story.Story, item int) {
	s.T.Helper()
	s.Assert(lastRound(s).Item == s.M().Items[item-1].ID, "the motion is not under item %d", item)
}

func TestMotionItem_TypingReplacesWordsThatF7Proposes(t *testing.T) {
	s := openSitting(t, debateSitting(t, lang.English).Begin(3)).GoTo(ui.AgendaScreen).SelectItem(1)
	s.Press("f5", "f7").Want("Garden")
	r := lastRound(s.Press("That a shed be built", "f4"))
	s.Assert(r.Subject == "That a shed be built", "the motion is %q", r.Subject)
}

func TestMotionItem_IsRunningItemUnlessSwitched(t *testing.T) {
	s := atLateMotion(t, debateSitting(t, lang.English))
	s.Want("Under item 3. F7 moves it to “2. Garden”.")
	wantUnderItem(s.Press("f7", "f7", "f4"), 3)
}

func TestMotionItem_F7AppliesInterestsAndIsUndoneAtOnce(t *testing.T) {
	for _, keys := range [][]string{{"f4"}, {"f5", "+", "enter", "enter"}} {
		h := debateSitting(t, lang.English)
		h.Record(meeting.InterestDeclared{Unit: story.MemberID(1), Item: h.M.Items[1].ID, Nature: "builder"})
		s := atLateMotion(t, h).Press("f7").Press(keys...)
		wantUnderItem(s, 2)
		r := lastRound(s)
		s.Assert(r.Voters()-r.Recusals(r.Candidates[0]) == 11, "the builder may vote")

		s.Press("ctrl+z")
		if s.App.Controls().Dialog() != nil { // a declared result asks first
			s.Press("ctrl+y")
		}
		m := s.M()
		s.Assert(len(m.Rounds) == 0 && m.RunningItem().ID == m.Items[2].ID, "one undo did not restore item 3")
	}
}

func TestMotionItem_F4ReturnsToInterruptedItem(t *testing.T) {
	s := atLateMotion(t, debateSitting(t, lang.English)).Press("f7", "f5", "+", "enter").Declare()
	storytest.PressNextUntil(s, "Return to “3. Questions”")
	m := s.Press("f4").M()
	s.Assert(m.RunningItem().ID == m.Items[2].ID, "item 3 is not running")
}

func TestMotionItem_F7StartsNoClosedSession(t *testing.T) {
	h := debateSitting(t, lang.English)
	s := atLateMotion(t, h.Record(meeting.ConfidentialitySet{Item: h.M.Items[1].ID, Confidential: true}))
	s.WantNot("F7 moves")
	wantUnderItem(s.Press("f4"), 3)
}

func TestMotionWords_F6OffersAgendaLines(t *testing.T) {
	const recommendation = "Award the contract to Sloe Ltd for 4,000 pounds."
	s := openSitting(t, newSitting(t, lang.English, "Roof\nRecommendation: "+recommendation))
	s.Press("f5", "f6", "enter", "f5", "+", "enter").Declare()
	s.Assert(lastRound(s).Subject == recommendation, "the motion is %q", lastRound(s).Subject)
}

func TestMotionWords_F6OffersHeadingWithoutLabel(t *testing.T) {
	s := openSitting(t, newSitting(t, lang.Vietnamese, "Biểu quyết miễn nhiệm ông Đinh Văn Quất")).Press("f5", "f6")
	s.Assert(s.Listed()[0] == "Miễn nhiệm ông Đinh Văn Quất", "the offers are %q", s.Listed())
}

func TestMotionWords_OutliveTheirItem(t *testing.T) {
	s := openSitting(t, newSitting(t, lang.English, "Roof\nIt is proposed that the roof be mended"))
	s.Press("f5", "That").Find("Finish item")
	s.Assert(s.M().RunningItem() == nil, "the item is still running")
	s.Press("ctrl+u").Want("▸ Motion")
	s.Press("right", "f6").WantNot("internal error")
}

func TestMotionWords_F6KeepsTypedMotion(t *testing.T) {
	s := openSitting(t, debateSitting(t, lang.English)).Press("f5", "That a shed be built", "f6")
	s.Want("Roll call")
}

func TestMotionWords_RoomSeesNoConfidentialLine(t *testing.T) {
	h := newSitting(t, lang.English, "Staff\nRecommendation: Dismiss the zqx.")
	s := openSitting(t, h.Record(meeting.ConfidentialitySet{Item: h.M.Items[1].ID, Confidential: true}))
	s.UseOneScreen()
	storytest.PressWatched(s, "f5 f6 down up enter f4")
	s.Assert(storytest.HasMarker(lastRound(s).Subject), "the line was not offered")
}

func TestMotionForm_LeadsToAwardAndLeavesNoDraft(t *testing.T) {
	s := story.Open(t, storytest.AtReport())
	s.Resize(120, 40)
	s.Press("f5").Want("Shift+F5 thêm danh hiệu")
	s.Press("Tặng cờ", "shift+f5", "esc").Want("Tặng cờ")
	s.Press("shift+f5", "Giấy khen", "f4", "f5").WantNot("Tặng cờ")
}

func TestNotice_PutsLostMotionBeforeLaterDecision(t *testing.T) {
	s := story.Open(t, storytest.AtReport())
	s.Press("f5", "Trồng mười cây", "f5", "1 4", "enter").Declare()
	s.Press("f5", "Trồng năm cây", "f5", "5 0", "enter").Declare()

	_, afterLost, _ := strings.Cut(documentText(s.M(), "conclusions"), "mười cây")
	storytest.WantText(t, afterLost, "năm cây")
}

func TestResolution_IsRecognisedBesideMinutesInEitherOrder(t *testing.T) {
	for _, words := range []string{"nghị quyết và biên bản", "biên bản và nghị quyết"} {
		if got := meeting.MatterOf("Thông qua " + words + " Đại hội"); got != meeting.OwnResolution {
			t.Errorf("%q is about %q", words, got)
		}
	}
}

func TestAgreedHeads_WarnOfMissingQuorum(t *testing.T) {
	h := storytest.PasteAgenda(t, lang.Vietnamese, "year-end",
		"1. Khai mạc", "2. Giới thiệu Cụm trưởng, Cụm phó năm tới")
	h.Begin(1).Record(meeting.UnitsMarked{Units: storytest.MarkPresent(8).Units, Status: meeting.Left}).Begin(2)
	typeLines(atVotes(t, h), "sau").Press("dua", "f4").Want("Công bố kết quả?", "! Chưa đủ số để họp")
}
