package voting_test

import (
	"slices"
	"testing"

	"thuky/meeting"
	"thuky/meeting/paper"
	"thuky/meeting/paper/document"
	"thuky/tui/internal/screen/ui"
	"thuky/tui/internal/story"
	"thuky/tui/internal/story/storytest"
	"thuky/tui/internal/text"
)

// ofPersons returns a Vietnamese meeting of five individuals, who are all present.
func ofPersons() []meeting.Body {
	return story.WithSetup(story.Begun(5, 5), func(s *meeting.Setup) { s.Info.Settings.Persons = true })
}

func TestDetails_OrganisationMayBeEmpty(t *testing.T) {
	t.Parallel()
	s := story.Open(t, story.WithSetup(story.Committee(5), func(s *meeting.Setup) {
		s.Info.Letterhead = meeting.Letterhead{}
	}))
	s.Find(text.InfoName.Label[0])
	s.Fill(story.Keep, "")
	d := paper.Minutes(s.M())
	hasOnlyTimeAndPlace := len(d.Subject) == 2 && d.Subject[1] == "Place: Hội trường"
	s.Assert(d.Letterhead == document.Letterhead{} && hasOnlyTimeAndPlace, "the top is %+v, %q", d.Letterhead,
		d.Subject)
}

func TestDetails_QuorumMayBeEmpty(t *testing.T) {
	t.Parallel()
	s := story.Open(t, storytest.AsWriteUp(story.Committee(1)))
	s.Assert(s.M().Quorum().IsKnownNotMet(), "one member is a quorum")
	s.Find(text.InfoName.Label[0])
	storytest.FocusField(s, text.NewQuorum[0])
	s.Press("ctrl+u", "ctrl+s", "f5", "That we adjourn", "ctrl+s")
	s.WantMinutes("That we adjourn")
	storytest.WantNotInMinutes(s, "uorum")
}

func TestHouseStyle_PlainHeading(t *testing.T) {
	t.Parallel()
	s := story.Open(t, story.WithSetup(ofPersons(), func(s *meeting.Setup) {
		s.Info = s.Info.WithOrganisation("")
		s.Info.Letterhead = meeting.Letterhead{Symbol: "BB", Receiver: []string{"Lưu: VT"}}
	}))
	s.Find("the thuc")
	storytest.Choose(s, "Thể thức", "đơn giản")
	s.Press("ctrl+s")
	d := paper.Minutes(s.M())
	s.Assert(d.Plain && d.Letterhead == document.Letterhead{} && d.Receivers == nil, "the minutes have %+v, %q",
		d.Letterhead, d.Receivers)
}

func TestWriteUp_StatesNoTotalThatNobodyGave(t *testing.T) {
	t.Parallel()
	apology := meeting.UnitsMarked{Units: []meeting.ID{story.MemberID(5)}, Status: meeting.Excused}
	s := story.Open(t, storytest.AsWriteUp(append(story.Committee(4), apology)))
	s.WantMinutes("Present (4)")
	storytest.WantNotInMinutes(s, "of 5", "uorum")

	total := meeting.AttendanceCounted{Members: 6}
	story.Open(t, storytest.AsWriteUp(append(story.Committee(4), apology, total))).WantMinutes("4 of 6 members")
}

func TestMotion_WithoutAttendanceSaysWhatToDo(t *testing.T) {
	t.Parallel()
	bodies := story.WithSetup(story.Created(5), func(s *meeting.Setup) { s.Units, s.Info.Settings.Persons = nil, true })
	s := story.Open(t, append(bodies, meeting.ItemBegun{Item: story.ItemID(1)}))
	s.WantRefused("f5", meeting.ErrNoAttendance)
	s.Press("esc").WantMinutes("Có mặt: ……")
	storytest.WantNotInMinutes(s, "không có ai", "điều kiện", "/0", "trên 0")
}

func TestHands_PresentButNotVoting(t *testing.T) {
	t.Parallel()
	for want, bodies := range map[string][]meeting.Body{
		"01 có mặt nhưng không biểu quyết":               story.Begun(5, 5),
		"4 for, none against, 1 present but not voting.": story.Committee(5),
	} {
		s := story.Open(t, bodies).Press("f5", "That we buy a kettle", "ctrl+s")
		s.Press("4 0 0", "f4").WantWrapped("Cộng lại là 4 trong số 5 có mặt.")
		s.Press("enter")
		s.WantMinutes(want)
		storytest.WantNotInMinutes(s, "abstaining", "unanimously")
	}
}

func TestStated_SaysMethodIfGiven(t *testing.T) {
	t.Parallel()
	for want, bodies := range map[string][]meeting.Body{
		"Hội nghị giơ tay biểu quyết thông qua: Quỹ mới.": story.Begun(5, 5),
		"RESOLVED: Quỹ mới. Carried by a show of hands.":  story.Committee(5),
	} {
		s := story.Open(t, bodies).Press("f5", "Quỹ mới", "f5", "+", "tab", "tab", "right", "ctrl+s").Declare()
		s.WantMinutes(want)
	}
}

func TestStated_MotionIsPostponedOrWithdrawn(t *testing.T) {
	t.Parallel()
	s := story.Open(t, story.Committee(5)).Press("f5", "That we buy a kettle", "f5")
	storytest.Choose(s, "Kết quả", "hoãn")
	s.Press("ctrl+s").Declare().Press("f5", "That we buy a pot", "ctrl+s").Sign("=")
	storytest.Choose(s, "Kết quả", "rút")
	s.Press("ctrl+s").Declare()
	s.WantMinutes("Postponed.", "Withdrawn.")
	storytest.WantNotInMinutes(s, "Adjourned.", "hands")
}

func TestElectionForm_AsksElectionOrAward(t *testing.T) {
	t.Parallel()
	s := story.Open(t, ofPersons()).Show(ui.NominationsScreen).Press("ctrl+o", "Kế toán")
	storytest.Choose(s, "Loại", "chức danh khác")
	s.Press("ctrl+s", "ctrl+o", "Phó ban", "ctrl+s", "ctrl+o", "Giấy khen", "ctrl+s")
	elections := s.M().Elections
	for i, want := range []meeting.Office{meeting.DeputyOffice, meeting.DeputyOffice, meeting.Award} {
		got := elections[len(elections)-3+i]
		s.Assert(got.Office == want, "%s has the type %q, want %q", got.Name, got.Office, want)
	}
}

func TestNextDate_MayBeInWords(t *testing.T) {
	t.Parallel()
	s := story.Open(t, story.Committee(5))
	s.Find("ngay hop lan sau")
	s.WantNoEvents(func() { s.Fill("31/2 8h30") })
	s.Fill("in 2 months")
	s.WantMinutes("Next meeting: in 2 months.")
}

// withoutMembers returns a British committee that has begun and has no member list.
func withoutMembers() []meeting.Body {
	return story.WithSetup(withNobodyMarked(), func(s *meeting.Setup) { s.Units = nil })
}

// withNobodyMarked returns a British committee that has begun without a roll call.
func withNobodyMarked() []meeting.Body {
	return slices.DeleteFunc(story.Committee(1), func(b meeting.Body) bool {
		_, marks := b.(meeting.UnitsMarked)
		return marks
	})
}

func TestWriteUp_ResultNeedsNoAttendance(t *testing.T) {
	t.Parallel()
	for _, bodies := range [][]meeting.Body{withoutMembers(), withNobodyMarked()} {
		s := story.Open(t, storytest.AsWriteUp(bodies))
		s.Press("f5", "That we adjourn", "ctrl+s")
		s.WantMinutes("That we adjourn")
		storytest.WantNotInMinutes(s, "uorum")
	}
}

func TestGroups_AcceptWordsUntilSigning(t *testing.T) {
	t.Parallel()
	s := story.Open(t, append(withoutMembers(), meeting.Closed{Draft: true}))
	s.Find(text.GroupsName.Label[0])
	s.Press("Present: all pupils of class 6H", "enter", "Absent: none", "ctrl+s")
	s.WantMinutes("Present: all pupils of class 6H.")
	s.WantMinutes("Absent: none.")
	storytest.WantNotInMinutes(s, "Present: …")
}
