package voting_test

import (
	"slices"
	"testing"

	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/meeting/paper"
	"thuky/tui/internal/story"
	"thuky/tui/internal/story/storytest"
	"thuky/tui/internal/text"
)

// oneFlag returns a meeting in which three members stand for one award.
func oneFlag(members, present int, method meeting.Method) []meeting.Body {
	return story.WithSetup(story.Nominated(members, present, 3), func(s *meeting.Setup) {
		s.Elections[0].Rule = s.Elections[0].Rule.WithSeats(1)
		s.Elections[0].Rule.Method = method
	})
}

func withConciseMinutes(bodies []meeting.Body) []meeting.Body {
	return slices.Insert(bodies, 1, meeting.Body(storytest.ConciseFromStart))
}

func TestCount_AcceptsFractionOfMembers(t *testing.T) {
	for method, start := range map[meeting.Method]string{meeting.ShowOfHands: "", meeting.SecretTotals: "{5}"} {
		s := story.Open(t, oneFlag(6, 5, method))
		perform(s, "f4 "+start+" f4 {4/6} enter {1/6} enter {0/6} f4 enter")
		m := s.M()
		s.Assert(m.Present() == 5 && len(m.Rounds[0].Winners()) == 1, "%d are present at %+v", m.Present(), m.Rounds[0])
	}
}

func TestCount_MarksNobodyPresentByItself(t *testing.T) {
	counted := meeting.AttendanceCounted{Present: 5, Members: 6}
	for _, bodies := range [][]meeting.Body{story.Begun(6, 5), append(story.Begun(6, 5), counted)} {
		s := story.Open(t, bodies)
		s.WantNoEvents(func() { perform(s, "f5 {Mua bàn} f5 {6/6} f4 f4 enter f4") })
		s.WantText(text.ExcessQuestion)
	}
}

func TestDeclaration_SaysIfQuorumIsLost(t *testing.T) {
	counted := story.Counting(5, 4, 3, "aa-", "aa-", "aa-", "aa-")
	story.Open(t, counted).Press("f4").WantNot(text.DeclareInquorate[lang.Vietnamese])

	left := append(counted, meeting.UnitsMarked{Units: []meeting.ID{story.MemberID(4)}, Status: meeting.Left})
	story.Open(t, left).Press("f4").WantText(text.DeclareInquorate)
	story.OpenMirrored(t, left).Press("f4").WantText(text.DeclareInquorate)
}

func TestInterest_CanBeDeclaredByProxy(t *testing.T) {
	s := story.OpenIn(t, lang.English, storytest.OwnersWithWholeProxy()).Choose(text.InterestName)
	perform(s, "{Owner 4} enter f4")
	wantPrinted(s, "declared an interest")
	s.Assert(slices.Contains(s.M().Interested(), story.MemberID(4)), "the owner still votes")
}

func TestAmericanMotion_ContinuesSentenceAfterTo(t *testing.T) {
	s := storytest.OpenBoardOfSix(t, meeting.America)
	perform(s, "f5 {to adopt the plan} enter {Ann} enter {Ben} enter {5 1} f4 enter")
	storytest.WantInBothMinutes(s, "moved to adopt the plan.")
}

// congressOfFive returns a Vietnamese meeting without tellers, in which three people stand for two seats.
func congressOfFive() []meeting.Body {
	people := storytest.MeetingOfPeople("An Thị Xuyến, Chánh Thanh tra", "Vũ Văn Bo", "Hà Thị Cúc")
	return storytest.WithCandidates(withConciseMinutes(people), story.Conference(5).Elections[:1], 3)
}

func TestVietnameseBallot_AsksForTellersAndPrintsOffices(t *testing.T) {
	s := story.Open(t, congressOfFive())
	perform(s, "f4 {Tạ Văn Mẫu} f4 f4 f4 {5} f4")
	s.EnterPapers("12", "12", "12", "13", "23")
	s.Declare()
	storytest.WantDocument(t, paper.Counts(s.M()), "Tạ Văn Mẫu", "Chức vụ", "Chánh Thanh tra")

	s = story.Open(t, congressOfFive()).Skip()
	s.Press("f4").WantText(text.IssuedLabel)
}

func TestCouncil_TableOfAwardsGivesOfficeOfNominee(t *testing.T) {
	bodies := story.WithSetup(withConciseMinutes(storytest.CouncilOfNine()), func(s *meeting.Setup) {
		s.Info.Settings.Persons, s.Info.Organisation = true, "Hội đồng Thi đua - Khen thưởng Trường Mây"
		s.Elections[1].Rule, s.Elections[2].Rule = s.Elections[0].Rule, s.Elections[0].Rule
	})
	s := story.Open(t, slices.Insert(bodies, len(bodies)-1, []meeting.Body{
		meeting.Nominated{Election: "c", ID: "guest", Name: "Lê Thị Mẫu"},
		meeting.NomineePositionSet{Election: "c", Nominee: "guest", Position: "Giáo viên"},
	}...))

	perform(s, "f4 left {8} f4 {8} enter {8} enter {8} f4 enter f4 {8} f4 enter f4 {8} enter {8} enter {8} f4 enter")
	wantInMinutes(s, "| Chức vụ | Danh hiệu, hình thức khen thưởng |", "| Lê Thị Mẫu | Giáo viên | Bằng khen |")
}

func TestVietnameseBallotOnMotion_AsksForTeller(t *testing.T) {
	s := story.Open(t, storytest.MeetingOfPeople())
	perform(s, "f5 {Mua bàn} f5 {bỏ phiếu} enter {5} enter {Tạ Văn Mẫu} f4")
	s.Assert(len(s.M().With(meeting.HeadTeller)) == 1, "there is no teller")
}
