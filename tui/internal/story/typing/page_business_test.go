package typing_test

import (
	"fmt"
	"strings"
	"testing"

	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/meeting/paper"
	"thuky/tui/internal/story"
	"thuky/tui/internal/story/storytest"
	"thuky/tui/internal/text"
)

// moveAndCount puts a motion to a show of hands, and declares the result of the figures.
func moveAndCount(s *story.Story, motion, figures string) {
	s.T.Helper()
	s.Press("f5", motion, "ctrl+s", figures, "enter", "f4", "enter")
	rounds := storytest.LastMeeting(s).Rounds
	s.Assert(len(rounds) > 0 && rounds[len(rounds)-1].State == meeting.Declared, "the result was not declared")
}

// pageWithClosedItem returns a page with the cursor in Staff, which is confidential. The
// last heading is Show.
func pageWithClosedItem(t *testing.T) *story.Story {
	t.Helper()
	s := pastePage(t, "# Staff", "The caretaker was heard.", "# Show")
	goToText(s, "caretaker")
	s.Find("closed session")
	return s.Press("staffing", "ctrl+s")
}

func TestPage_PutsMotionUnderCursor(t *testing.T) {
	t.Parallel()
	s := pageWithClosedItem(t)
	s.WantNoEvents(func() {
		s.Press("f5").Want("“Staff”, which is confidential")
		s.Press("esc")
	})
	moveAndCount(s, "That he be dismissed", "3 1 0")
	wantPrinted(t, s, 0, "dismissed")
	wantPrinted(t, s, 1, "closed session")
	s.Press("ctrl+end", "f5").Want("“Show” in public, and ends the confidential part")
}

func TestPage_UndoesBusinessAtCursorInOneStep(t *testing.T) {
	t.Parallel()
	s := pageWithClosedItem(t).Press("esc")
	s.Find(text.MemberResign.Label[lang.English])
	s.Press("Dev", "enter").Want("“Staff”")
	s.Press("a quarrel", "enter")
	wantPrinted(t, s, 0, "quarrel")
	wantPrinted(t, s, 1, "Boris Quill")
	m := storytest.LastMeeting(s)
	s.Assert(m.Units[3].Resigned.Item == m.Items[0].ID, "the resignation is under another item")
	s.Press("ctrl+z").Want("Dev Stone")
	m = storytest.LastMeeting(s)
	s.Assert(m.Units[3].Resigned == nil && m.RunningItem().Name == "Show", "one undo reversed only a part")
	s.Assert(storytest.LastMeeting(s.Press("ctrl+y")).Units[3].Resigned != nil, "one redo restored only a part")
}

func TestPage_PutsElectionUnderCursor(t *testing.T) {
	t.Parallel()
	s := pageWithClosedItem(t)
	s.Find(text.ElectionAdd.Label[lang.English])
	s.Want("“Staff”")
	s.Press("Warden", "ctrl+s")
	s.Find(text.StateWinners.Label[lang.English])
	s.Want("“Staff”")
	s.Press("Una Vale", "ctrl+s", "ctrl+y").Want("by agreement")
	s.Press("down", "enter").Declare()
	m := storytest.LastMeeting(s)
	s.Assert(len(m.Rounds) == 1 && m.Rounds[0].Item == m.Items[0].ID, "the election is not under Staff")
	wantPrinted(t, s, 0, "Una Vale")
}

func TestPage_DeclaresInterestUnderCursor(t *testing.T) {
	t.Parallel()
	s := pastePage(t, "# Roof", "# Show")
	goToText(s, "Roof")
	s.Find(text.InterestName.Label[lang.English])
	s.Press("Dev", "enter", "ctrl+s")
	moveAndCount(s, "That we mend it", "3 0 0")
	m := storytest.LastMeeting(s)
	s.Assert(m.Rounds[0].Item == m.Items[0].ID && m.Rounds[0].Present == 3, "the vote is %+v", m.Rounds[0])
}

func TestPage_HidesConfidentialMotionFromProjector(t *testing.T) {
	t.Parallel()
	s := pageWithClosedItem(t)
	s.UseOneScreen()
	s.Choose(text.MotionOpen).Press("That he be dismissed").WantNot("dismissed")
	s.Press("ctrl+s").WantNot("dismissed")
	m := storytest.LastMeeting(s)
	s.Assert(len(m.Rounds) == 1 && len(m.Public().Rounds) == 0, "the motion is missing or public")
}

func TestPage_CountsVotesWithoutMemberList(t *testing.T) {
	t.Parallel()
	for _, c := range []struct {
		language lang.Lang
		head     string
		present  int // 0 if it is unknown
	}{
		{lang.English, "", 0},
		{lang.Vietnamese, "", 0},
		{lang.English, "Apologies: Cleo Marsh", 0},
		{lang.English, "Present: Alma Reed and 12 others", 0},
		{lang.English, "Present: 5 members", 5},
		{lang.Vietnamese, "Có mặt: 05/07 đồng chí", 5},
		{lang.Vietnamese, "Chủ trì: Lâm Việt\nThư ký: Đỗ Mai\nThành phần: Vũ Khoa, Tạ Nga, Hà Lộc", 0},
	} {
		s := takeMinutesNow(t, c.language)
		s.Paste(c.head + "\n# Fund\n# Show\n")
		goToText(s, "Fund")
		moveAndCount(s, "Printer", "3 1 1")
		r, printed := storytest.LastMeeting(s).Rounds[0], wholePage(t, s)
		s.Assert(r.Unknown.Present == (c.present == 0) && r.Present >= c.present, "%q: %d present", c.head, r.Present)
		s.Assert(strings.Index(printed, "Printer") < strings.Index(printed, "Show"), "%s", printed)
		wantPrinted(t, s, 1, "Printer")
		wantPrinted(t, s, 0, "sign-in", "ký tên", "quorum", "điều kiện", "……")
	}
}

func TestQuorum_IsNotJudgedFromOneApology(t *testing.T) {
	t.Parallel()
	created := story.WithSetup(storytest.MeetingOfPeople("Cleo Marsh")[:1], func(s *meeting.Setup) {
		s.Units = s.Units[:1]
	})
	bodies := append(storytest.AsWriteUp(created), meeting.ItemBegun{Item: story.ItemID(1)},
		meeting.UnitsMarked{Units: []meeting.ID{story.MemberID(1)}, Status: meeting.Excused},
		meeting.ItemBegun{Item: story.ItemID(3)})
	s := story.OpenIn(t, lang.English, bodies)
	s.WantNot("no quorum")
	s.Assert(s.M().Quorum().Undecided, "the quorum is %+v", s.M().Quorum())
}

func TestNextPage_TakesItemsWithTextAndHasNoTimes(t *testing.T) {
	t.Parallel()
	s := storytest.HoldNextPage(t)
	agenda := fmt.Sprint(paper.KindNamed("programme").Build(storytest.LastMeeting(s)))
	s.Assert(strings.Count(agenda, "pm") <= 2, "the agenda has times that nobody gave: %s", agenda)
	typeOverLine(s, "held on", "held on 3 March 2020")
	s.Press("Agreed: to buy a board.", "enter", "f8").Want("Close the meeting?")
	wantPrinted(t, s.Press("enter", "enter"), 1, "Spring tidy", "to buy a board")
}

func TestPage_ResolutionsDoNotCountPartOfThosePresent(t *testing.T) {
	t.Parallel()
	s := takeMinutesNow(t, lang.English)
	s.Paste("Present: Alma Reed, Boris Quill and several others\n# Fund\nAgreed: to buy a printer.\n")
	s.Press("esc")
	printed := fmt.Sprint(paper.KindNamed("conclusions").Build(storytest.LastMeeting(s)))
	s.Assert(strings.Contains(printed, "printer") && !strings.Contains(printed, "2 members"), "%s", printed)
}
