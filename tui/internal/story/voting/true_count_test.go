package voting_test

import (
	"slices"
	"strings"
	"testing"

	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/meeting/paper"
	"thuky/meeting/tally"
	"thuky/tui/internal/screen/ui"
	"thuky/tui/internal/story"
	"thuky/tui/internal/story/storytest"
	"thuky/tui/internal/text"
)

// oneFlag returns a meeting in which three members stand for one award.
func oneFlag(members, present int, method meeting.Method) []meeting.Body {
	return story.WithSetup(story.Nominated(members, present, 3), func(s *meeting.Setup) {
		s.Titles[0].Rule = s.Titles[0].Rule.WithSeats(1)
		s.Titles[0].Rule.Method = method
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
	counted := meeting.AttendanceCounted{HeadCount: meeting.HeadCount{Present: 5, Members: 6}}
	for _, bodies := range [][]meeting.Body{story.Begun(6, 5), append(story.Begun(6, 5), counted)} {
		s := story.Open(t, bodies)
		s.WantNoEvents(func() { perform(s, "f5 {Mua bàn} f5 {6/6} f4 f4 enter f4") })
		s.WantText(text.ExcessQuestion)
	}
}

func TestStartForm_CountsWrittenVotes(t *testing.T) {
	s := story.Open(t, oneFlag(5, 4, meeting.SecretPapers)).Press("f4")
	s.Answer(text.WrittenLabel, "1").WantText(text.IssuedHint, 5)
	s.Answer(text.IssuedLabel, "4").WantText(text.IssuedHint, 5)

	s.Press("f4").EnterPapers("1", "1", "2", "3")
	s.Press("f4").WantWrapped(text.DeclareWritten.In(lang.Vietnamese, 5, 1, 4))
}

func TestCastingVote_AsksWhoPresidesIfChairTakesNoPart(t *testing.T) {
	for _, out := range []meeting.Body{
		meeting.InterestDeclared{Unit: story.MemberID(1), Item: story.ItemID(1), Leaves: true},
		meeting.InterestDeclared{Unit: story.MemberID(1), Item: story.ItemID(1)},
		meeting.UnitsMarked{Units: []meeting.ID{story.MemberID(1)}, Status: meeting.Left},
	} {
		s := story.OpenIn(t, lang.English, story.WithSetup(append(story.Committee(5), out), func(s *meeting.Setup) {
			s.Officers[0].Person = meeting.Person{Name: "Ruth Pemberton"}
		}))
		perform(s, "f5 {That the lease be signed} f5 {2 2} f4")
		s.WantNoEvents(func() { perform(s, "+ {Ruth Pemberton} f4") })

		perform(s, "ctrl+u {Priya Nair} enter enter ctrl+y")
		wantPrinted(s, "Priya Nair took the chair", "casting vote")
	}
}

func TestTie_ChairWhoHasLeftDoesNotRule(t *testing.T) {
	left := meeting.UnitsMarked{Units: []meeting.ID{story.MemberID(5)}, Status: meeting.Left}
	s := story.Open(t, story.WithSetup(append(oneFlag(5, 5, meeting.ShowOfHands), left), func(s *meeting.Setup) {
		s.Officers[0].Person = s.Units[4].Representative
	}))
	perform(s.Skip(), "f4 f4 {2} enter {2} enter {0} f4 enter f4")
	s.ChooseRow(text.Capitalise(text.Ways[meeting.ChairWay][lang.Vietnamese]))
	s.WantText(text.ChairWho)
	perform(s, "{Lê Thị Mẫu} enter enter")
	s.WantText(text.SettleSeat, 1)
}

func TestTie_BelowPassMarkNeedsEvenSplit(t *testing.T) {
	for hands, isEven := range map[string]bool{"{1}": false, "{4}": false, "{5}": true} {
		s := story.Open(t, oneFlag(10, 10, meeting.ShowOfHands))
		perform(s, "f4 f4 "+hands+" enter "+hands+" enter {0} f4 enter")
		m := s.M()
		ways := m.NextChoices(m.Titles[0]).Ways
		s.Assert(len(ways) > 0 && slices.Contains(ways, meeting.Lot) == isEven, "%s each allows %v", hands, ways)
	}
}

func TestDeclaration_SaysIfQuorumIsLost(t *testing.T) {
	counted := story.Counting(5, 4, 3, "aa-", "aa-", "aa-", "aa-")
	story.Open(t, counted).Press("f4").WantNot(text.DeclareInquorate[lang.Vietnamese])

	left := append(counted, meeting.UnitsMarked{Units: []meeting.ID{story.MemberID(4)}, Status: meeting.Left})
	story.Open(t, left).Press("f4").WantText(text.DeclareInquorate)
	story.OpenMirrored(t, left).Press("f4").WantText(text.DeclareInquorate)
}

func TestStartForm_RepeatedBallotStartsLikeFirst(t *testing.T) {
	s := story.Open(t, story.Tied(t))
	perform(s, "f4 enter f4 enter enter {5} enter")
	r := s.M().Rounds[1]
	s.Assert(r.Again == "" && r.Issued != nil && *r.Issued == 5, "the round is %+v", r)
	s.Assert(s.App.Controls().Dialog() == nil, "the ballot papers issued are asked again")
}

func TestInterest_CanBeDeclaredByProxy(t *testing.T) {
	s := story.OpenIn(t, lang.English, storytest.OwnersWithWholeProxy()).Choose(text.InterestName)
	perform(s, "{Owner 4} enter f4")
	wantPrinted(s, "declared an interest")
	s.Assert(slices.Contains(s.M().Interested(), story.MemberID(4)), "the owner still votes")
}

func TestResult_KeepsRefusedWords(t *testing.T) {
	for _, moved := range []string{"f5", "f4 f4"} {
		s := inClub(t, "f5 {That the field be mown} "+moved+" {passed by acclamation} f4")
		s.Want("What was decided?")
		perform(s, "f6 right f4 enter")
		s.Assert(s.M().Rounds[0].Carried(), "the motion is not carried")
		wantPrinted(s, "Passed by acclamation")
	}
}

func TestResult_ListsOtherResults(t *testing.T) {
	s := inClub(t, "f5 {That the field be mown} f5 f6 esc f6")
	s.ChooseRow("Not put")
	perform(s, "f4 enter")
	s.Assert(s.M().Rounds[0].State == meeting.NotPut, "the motion is %s", s.M().Rounds[0].State)
}

func TestResult_PrintsTypedPercentage(t *testing.T) {
	s := story.Open(t, story.Begun(5, 5))
	perform(s, "f5 {Thông qua chương trình} f5 {100%} f4 enter")
	storytest.WantInBothMinutes(s, "nhất trí 100% thông qua chương trình")
	storytest.WantInBothMinutes(inClub(t, "f5 {That we adjourn} f5 {100%} f4 enter"), "unanimously (100%)")
}

func TestResult_PrintsPercentageTypedAfterFraction(t *testing.T) {
	for script, want := range map[string]string{
		"{5/5 (100%)}":                           "(05/05 đơn vị tán thành, tỷ lệ 100%)",
		"{4/5 = 80%}":                            "(04/05 đơn vị tán thành, tỷ lệ 80%)",
		"{5/5}":                                  "(05/05 đơn vị tán thành)",
		"{5/5 (100%)} f4 esc space":              "(05/05 đơn vị tán thành, tỷ lệ 100%)",
		"{5/5 (100%)} f4 esc space ctrl+u {4 1}": "(04/05 đơn vị tán thành, 01 không tán thành)",
	} {
		s := story.Open(t, append(story.Begun(5, 5), storytest.ConciseStyle))
		perform(s, "f5 {Thông qua chương trình} f5 "+script+" f4 enter")
		wantInMinutes(s, want)
	}
	wantInMinutes(inClub(t, "f5 {That we adjourn} f5 {18/20 (90%)} f4 enter"), "not counted; 90% voted for it.")
}

func TestResult_LeavesOutPercentageThatDiffersFromCount(t *testing.T) {
	for _, typed := range []string{"4/5 (100%)", "4/6 (66,7%)"} {
		s := story.Open(t, append(story.Begun(6, 5), storytest.ConciseStyle))
		perform(s, "f5 {Thông qua chương trình} f5 {"+typed+"}")
		s.Want("không khớp với 4/5, nên sẽ không được in.")
		perform(s, "f4 enter")
		wantInMinutes(s, "(04/05 đơn vị tán thành)")
	}
}

func TestAmericanMotion_ContinuesSentenceAfterTo(t *testing.T) {
	s := storytest.OpenBoardOfSix(t, meeting.America)
	perform(s, "f5 {to adopt the plan} enter {Ann} enter {Ben} enter {5 1} f4 enter")
	storytest.WantInBothMinutes(s, "moved to adopt the plan.")
}

func TestWithdrawal_IsMinutedBeforeLot(t *testing.T) {
	s := story.Open(t, story.WithSetup(withConciseMinutes(oneFlag(6, 6, meeting.ShowOfHands)), func(s *meeting.Setup) {
		s.Titles[0].Rule.Threshold = tally.Fraction{Den: 1}
	}))
	perform(s, "f4 f4 {2} enter {2} enter {2} f4 enter")
	round := s.M().Rounds[0].ID
	s.Backend.Record(t, story.MeetingID, s.Clock,
		meeting.CandidateWithdrew{Round: round, Candidate: "x1"},
		meeting.RoundSettled{ID: "d", Round: round, Way: meeting.Lot, Chosen: []meeting.ID{"x2"}, Witnesses: "Tạ Mẫu"})

	for _, d := range append(paper.UnabridgedMinutes(s.M()), paper.Minutes(s.M())) {
		_, after, _ := strings.Cut(storytest.MarkdownText(t, d), "xin rút")
		s.Assert(strings.Contains(after, "Tạ Mẫu") && !strings.Contains(after, "xin rút"), "then comes %q", after)
	}
}

// congressOfFive returns a Vietnamese meeting without tellers, in which three people stand for two seats.
func congressOfFive() []meeting.Body {
	people := storytest.MeetingOfPeople("An Thị Xuyến, Chánh Thanh tra", "Vũ Văn Bo", "Hà Thị Cúc")
	return storytest.WithCandidates(withConciseMinutes(people), story.Conference(5).Titles[:1], 3)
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
		s.Info.Form.Persons, s.Info.Cluster = true, "Hội đồng Thi đua - Khen thưởng Trường Mây"
		s.Titles[1].Rule, s.Titles[2].Rule = s.Titles[0].Rule, s.Titles[0].Rule
	})
	s := story.Open(t, slices.Insert(bodies, len(bodies)-1, []meeting.Body{
		meeting.Nominated{Title: "c", NewNominee: meeting.NewNominee{ID: "guest", Name: "Lê Thị Mẫu"}},
		meeting.NomineePositionSet{Title: "c", Nominee: "guest", Position: "Giáo viên"},
	}...))

	perform(s, "f4 left {8} f4 {8} enter {8} enter {8} f4 enter f4 {8} f4 enter f4 {8} enter {8} enter {8} f4 enter")
	wantInMinutes(s, "| Chức vụ | Danh hiệu, hình thức khen thưởng |", "| Lê Thị Mẫu | Giáo viên | Bằng khen |")
}

func TestVietnameseBallotOnMotion_AsksForTeller(t *testing.T) {
	s := story.Open(t, storytest.MeetingOfPeople())
	perform(s, "f5 {Mua bàn} f5 {bỏ phiếu} enter {5} enter {Tạ Văn Mẫu} f4")
	s.Assert(len(s.M().With(meeting.HeadTeller)) == 1, "there is no teller")
}

func TestCandidates_SortByGivenName(t *testing.T) {
	s := story.Open(t, congressOfFive()).Show(ui.NominationsScreen).Choose(text.NomineesSort)
	printed := storytest.MarkdownText(t, paper.Ballots(s.M())[0])
	var at []int
	for _, name := range []string{"Vũ Văn Bo", "Hà Thị Cúc", "An Thị Xuyến"} {
		at = append(at, strings.Index(printed, name))
	}
	s.Assert(at[0] > 0 && slices.IsSorted(at), "the ballot paper is %s", printed)
}

func TestCandidates_MoveOnlyBetweenRounds(t *testing.T) {
	s := story.Open(t, story.Tied(t)).GoTo(ui.NominationsScreen)
	s.WantNoEvents(func() { s.Press("home", "ctrl+down") })

	s.Press("f4", "enter").GoTo(ui.NominationsScreen).Press("home", "ctrl+down")
	perform(s, "f4 enter f4")
	rounds := s.M().Rounds
	s.Assert(rounds[0].Candidates[0].ID == "x1" && rounds[1].Candidates[0].ID == "x2", "the order is wrong")
}

func TestCandidates_FromAnotherAwardKeepTheirOrder(t *testing.T) {
	s := story.Open(t, story.Counting(3, 3, 3, "aa-", "aa-", "a--")).Press("f4", "enter")
	s.GoTo(ui.NominationsScreen).Press("right", "home", "ctrl+down")
	perform(s, "f5 {Mua bàn} f5 {3} f4 enter") // every result refreshes the list
	s.Assert(s.M().Titles[1].Nominees[0].ID == "x2", "the order is lost")
}

func TestCandidates_MoveWarnsOfPrintedPapers(t *testing.T) {
	s := story.OpenIn(t, lang.English, twoClosedLists())
	printBallotPapers(s)
	s.Show(ui.NominationsScreen).Press("home", "ctrl+down").Want(reprintWarning)
}
