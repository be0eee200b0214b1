package procedure_test

import (
	"slices"
	"strings"
	"testing"
	"time"

	"thuky/data/fixture"
	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/meeting/name"
	"thuky/meeting/paper"
	"thuky/meeting/tally"
	"thuky/tui/internal/roomview"
	"thuky/tui/internal/screen/ui"
	"thuky/tui/internal/story"
	"thuky/tui/internal/story/storytest"
	"thuky/tui/internal/text"
)

// declareInterest records a conflict of interest for the member that query
// finds. It presses keys in the form before submitting it.
func declareInterest(s *story.Story, query string, keys ...string) {
	s.T.Helper()
	s.Find("recuse")
	s.Press(query, "enter").Press(keys...).Press("ctrl+s")
}

func TestInterest_ExcludesMemberFromVoteAndQuorum(t *testing.T) {
	t.Parallel()
	storytest.CheckMinutesByLanguage(t, func(s *story.Story) {
		declareInterest(s, "dan", "tab", "tab", "Ellis and Son")
		s.Show(ui.AttendanceScreen).WantRow("Dan Ellis", text.InterestStatus[lang.Vietnamese])
		s.WantText(text.QuorumLine, 5, 5)
		s.Press("f5", "That the contract be renewed", "ctrl+s")
		s.Want("không tính 1")
		roomText := roomview.Describe(lang.English, roomview.State{M: s.M(), Now: s.Now()}).String()
		s.Assert(strings.Contains(roomText, ": Dan Ellis"), "the room view shows %s", roomText)
		s.CountHands("3 2")
		n := s.M().Rounds[0].Verdict.Names[0]
		s.Assert(n.Passes && n.Base == 5 && n.None == 0, "the result is %+v", n)
		s.Show(ui.AgendaScreen).FinishItem().Show(ui.AttendanceScreen).
			WantText(text.QuorumLine, 6, 6) // the exclusion ends with the item
	}, map[meeting.Language][]string{
		meeting.Britain: {
			"Dan Ellis declared an interest (Ellis and Son) and did not vote on this item. A quorum remained: 5 of the other 5 members.",
		},
		meeting.America: {"Dan Ellis declared an interest (Ellis and Son) and did not vote on this item."},
		meeting.Vietnam: {
			"Dan Ellis báo cáo có lợi ích liên quan (Ellis and Son) và không tham gia biểu quyết nội dung này.",
			"Có mặt 05 trên 05 thành viên còn lại, đủ điều kiện tiến hành.",
		},
	})
}

func TestInterest_ProposesNoMember(t *testing.T) {
	s := story.Open(t, story.Committee(5)).Choose(text.InterestName)
	picker := s.App.Controls().Dialog()

	s.Press("f4", "enter")
	s.Assert(picker != nil && s.App.Controls().Dialog() == picker, "a member was chosen")
}

func TestInterest_CommandFoundBySynonyms(t *testing.T) {
	s := storytest.OpenBoardOfSix(t, meeting.Britain)
	for _, words := range []string{"recuse", "conflict", "interest", "xung đột lợi ích"} {
		s.Find(words)
		s.Want(name.Capitalise(text.InterestName.Label[lang.Vietnamese]), "Dan Ellis")
		s.Press("esc")
	}
}

func TestInterest_DeclaredDuringRollCall(t *testing.T) {
	rule := meeting.Rule{Method: meeting.RollCallVote, Rule: tally.Default(tally.Members)}
	s := story.Open(t,
		append(story.Committee(5), meeting.RoundOpened{ID: "r1", Question: "That it be renewed", Rule: &rule})).
		Show(ui.VoteScreen).Press("end", "enter").Sign("+")
	declareInterest(s, "ruth")
	s.WantError(meeting.ErrHasVoted, "Ruth Pemberton")
	s.Press("esc")
	declareInterest(s, "peter", "right")
	s.WantNot("Peter Ashdown  ")
	s.Sign("+").Sign("+").Sign("-")
	s.Declare()
	s.Assert(s.M().Rounds[0].State == meeting.Declared, "the result was not declared")
	n := s.M().Rounds[0].Verdict.Names[0]
	s.Assert(n.Passes && n.Base == 4 && n.None == 0, "the result is %+v", n)
	minutes := s.MinutesText()
	at := strings.Index(minutes, "Peter Ashdown declared an interest, left the room and took no part in this item.")
	s.Assert(at > 0 && at < strings.Index(minutes, "be renewed") && !strings.Contains(minutes, "No answer"),
		"the minutes are %s", minutes)
}

func TestInterest_WithdrawsBallotPaper(t *testing.T) {
	s := story.Open(t, story.Counting(5, 5, 3)).Show(ui.VoteScreen).Press("enter")
	declareInterest(s, "thanh tra")
	r := s.M().Rounds[0]
	s.Assert(*r.Issued == 4 && r.Members == 4 && r.Present == 4 && len(s.M().Unserved(r)) == 0, "the ballot is %+v", r)
	s.Press("ctrl+z")
	s.Assert(*s.M().Rounds[0].Issued == 5, "undo did not reissue the ballot paper")
	s.Press("ctrl+y")
	s.EnterPapers("1", "1", "1", "2")
	s.Declare()
	s.WantMinutes("Không tính Thanh tra Bộ do có lợi ích liên quan.")
}

func TestInterest_CanLoseQuorumForItem(t *testing.T) {
	s := story.Open(t, story.WithSetup(story.Committee(4), func(s *meeting.Setup) { s.Info.Settings.Least = 3 }))
	declareInterest(s, "ruth", "tab", "right") // for the next item
	declareInterest(s, "priya", "tab", "right")
	s.Assert(s.M().Quorum().Met, "the quorum is lost before that item")
	s.Show(ui.AgendaScreen).FinishItem().Press("enter", "f5", "That it be sold", "ctrl+s").
		WantText(lang.Same("cần 3; tổng số 3, có 2"))
	s.Press("esc", "esc")
	s.WantMinutes("No quorum remained: 2 of the other 3 members.")
}

func TestMembers_JoinAndResignDuringMeeting(t *testing.T) {
	t.Parallel()
	storytest.CheckMinutesByLanguage(t, func(s *story.Story) {
		s.Press("f5", "That Gwen Hall be co-opted", "ctrl+s").CountHands("6 0")
		s.Show(ui.AttendanceScreen).Sign("+").Press("Gwen Hall", "ctrl+s").WantText(text.QuorumLine, 7, 7)
		s.Press("f5", "That a van be bought", "ctrl+s").CountHands("4 3")
		s.WaitMinutes(10)
		s.Find("resign")
		s.Press("ben", "enter", "moving away", "ctrl+s").Show(ui.AttendanceScreen).WantText(text.QuorumLine, 6, 6)
		s.WantRow("Ben Brook", text.Passages[meeting.Resigned][lang.Vietnamese])
		s.Press("f5", "That the van be sold", "ctrl+s").CountHands("4 2")
		for i, members := range []int{6, 7, 6} {
			r := s.M().Rounds[i]
			s.Assert(r.Members == members && r.Present == members && r.Verdict.Names[0].Passes,
				"vote %d is %+v", i+1, r)
		}
		n := 0
		next, err := fixture.NextMeeting(s.M(), func() meeting.ID { n++; return story.MemberID(100 + n) })
		s.Assert(err == nil, "there is no next meeting: %v", err)
		var names []string
		for _, u := range next[0].(meeting.Created).Units {
			names = append(names, u.Name)
		}
		s.Assert(len(names) == 6 && names[5] == "Gwen Hall" && !slices.Contains(names, "Ben Brook"),
			"the next meeting has %v", names)
	}, map[meeting.Language][]string{
		meeting.Britain: {
			"(6 of 6 members; quorum 3)",
			"Joined during the meeting: Gwen Hall (a member from 2.10 pm).",
			"Gwen Hall became a member at 2.10 pm. With 7 members, the quorum was then 4.",
			"Ben Brook resigned at 2.20 pm. Reason: moving away.",
		},
		meeting.America: {"Gwen Hall (a member from 2:10 p.m.)", "Gwen Hall became a member at 2:10 p.m."},
		meeting.Vietnam: {
			"Có mặt 06 trên 06 thành viên", "Gwen Hall trở thành thành viên lúc 14 giờ 10",
			"Ben Brook thôi làm thành viên từ 14 giờ 20",
			"Từ đó có 07 thành viên, cần có mặt 04 để tiến hành.",
		},
	})
}

func TestMembers_AdmittedDuringBallotGetsPaper(t *testing.T) {
	s := story.Open(t, story.Counting(5, 5, 3)).
		Show(ui.AttendanceScreen).Sign("+").Press("Báo Pháp luật", "shift+tab", "shift+tab", "right", "right", "ctrl+s")
	s.Assert(s.M().Rounds[0].Members == 5 && s.M().Units[5].Joined.How == meeting.Admitted,
		"want the new member admitted but not yet in the ballot")
	s.Press("ctrl+n")
	r := s.M().Rounds[0]
	s.Assert(r.Members == 6 && r.Present == 6 && *r.Issued == 6, "the ballot is %+v", r)
}

func TestMembers_NamesakesGetQualifiers(t *testing.T) {
	t.Parallel()
	storytest.CheckMinutesByLanguage(t, func(s *story.Story) {
		s.Show(ui.AttendanceScreen).Sign("+").Press("Dan Ellis", "ctrl+s").WantError(meeting.ErrNamesake, "Dan Ellis")
		s.Press("esc", "esc").Sign("+").Press("Dan Ellis", "tab", "North Ward", "tab", "0912 345 678", "ctrl+s")
		s.Want("Dan Ellis (1)", "Dan Ellis (North Ward)")
		s.Press("ctrl+z").Assert(len(s.M().Units) == 6 && s.M().Units[3].Name == "Dan Ellis",
			"a single undo did not restore the members")
		s.Press("ctrl+y").Show(ui.NominationsScreen).Sign("+").Press("dan").WantRow("Dan Ellis (North Ward)", "345 678")
		s.Press("down", "down", "enter", "ctrl+s", "esc")
		s.Assert(s.M().Candidates(s.M().Elections[0])[0].Name == "Dan Ellis (North Ward)",
			"the wrong namesake was nominated")
		minutes := s.MinutesText()
		s.Assert(!strings.Contains(minutes, "345") && !strings.Contains(minutes, "Ward), North"),
			"the minutes are %s", minutes)
	}, map[meeting.Language][]string{
		meeting.Britain: {"Dan Ellis (1)", "Dan Ellis (North Ward) became a member"},
		meeting.Vietnam: {"Dan Ellis (North Ward) trở thành thành viên"},
	})
}

func TestMembers_PastedNamesakesGetQualifiers(t *testing.T) {
	s := story.Open(t, story.Committee(0)[:1])
	for _, list := range []string{
		"Name | Ward | Telephone\nAnn Lee | North | \nAnn Lee | South | \nBo Ray | East | 0912345678\nBo Ray | East | 0987654321",
		// The same people again, in a different order.
		"Name | Ward | Telephone\nBo Ray | East | 0987654321\nBo Ray | East | 0912345678\nAnn Lee | South | 0911111111",
	} {
		s.Find(s.M().Info.Settings.Substitute(lang.Vietnamese, text.MembersList.Label))
		s.Paste(list)
		s.Press("ctrl+s").ConfirmRows()
		var names []string
		for _, u := range s.M().Units[5:] {
			names = append(names, u.Name)
		}
		s.Assert(slices.Equal(names, []string{"Ann Lee (North)", "Ann Lee (South)", "Bo Ray (1)", "Bo Ray (2)"}),
			"the members are %q", names)
	}
	s.Assert(s.M().Units[6].Phone != "" && strings.HasSuffix(s.M().Units[7].Phone, "678"),
		"the telephones are mixed up")
}

// typeQuorum opens the meeting details and types rule into the quorum field. It
// does not submit the form.
func typeQuorum(s *story.Story, rule string) {
	s.T.Helper()
	s.Find("túc số địa điểm")
	s.FirstField()
	for range 12 {
		if strings.Contains(s.Screen(), "▸ "+text.NewQuorum[lang.Vietnamese]) {
			break
		}
		s.Press("tab")
	}
	s.Press("ctrl+u").Type(rule)
}

func TestQuorum_FixedNumberIgnoresNewMembers(t *testing.T) {
	t.Parallel()
	s := story.Open(t, story.Created(13))
	typeQuorum(s, "năm sáu")
	s.Press("ctrl+s").WantError(text.ErrQuorum, "năm sáu")
	s.Press("ctrl+u", "5")
	s.WantNot(text.QuorumWhy[lang.Vietnamese])
	s.Press("ctrl+s").Show(ui.AttendanceScreen).Press("+", "Báo Pháp luật", "ctrl+s").WantText(text.QuorumFixed, 5)
	s.WantMinutes("khi có mặt ít nhất 05 đơn vị: cần 05 trên 14 đơn vị.")
}

func TestQuorum_ChangeNeedsReasonAndIsMinuted(t *testing.T) {
	t.Parallel()
	storytest.CheckMinutesByLanguage(t, func(s *story.Story) {
		typeQuorum(s, "one fifth, at least 10")
		s.Press("ctrl+s").WantError(meeting.ErrReason)
		s.Press("rule 12", "ctrl+s").Show(ui.AttendanceScreen).WantText(text.QuorumNeeds, 10, "1/5, ít nhất 10")
		n := 0
		next, err := fixture.NextMeeting(s.M(), func() meeting.ID { n++; return story.MemberID(100 + n) })
		s.Assert(err == nil && next[0].(meeting.Created).Info.QuorumRule() == s.M().Info.QuorumRule(),
			"the next meeting has a different quorum (error: %v)", err)
		s.Press("ctrl+z").WantText(text.QuorumNeeds, 3, "1/2")
		typeQuorum(s, "một phần năm, ít nhất 10")
		s.Press("tab", "rule 12", "ctrl+s")
	}, map[meeting.Language][]string{
		meeting.Britain: {
			"(6 of 6 members; quorum 3)", "There was no quorum from 2.1",
			"the quorum was changed from “at least half of the members” to “at least 1/5 of the members and no fewer than 10”. Reason: rule 12.",
		},
		meeting.Vietnam: {"thành “từ 1/5 tổng số thành viên trở lên và không dưới 10 thành viên”. Lý do: rule 12."},
	})
}

// resignation returns an event in which the member with this number resigns.
func resignation(member int) meeting.Body {
	return meeting.MembershipChanged{Unit: story.MemberID(member), How: meeting.Resigned}
}

func TestResignation_AbsentMemberLeftOutOfRollCall(t *testing.T) {
	bodies := story.WithSetup(story.Committee(3), func(s *meeting.Setup) {
		s.Info.Quorum = tally.Fraction{Num: 2, Den: 3}
	})
	away := meeting.UnitsMarked{Units: []meeting.ID{story.MemberID(4), story.MemberID(5)}, Status: meeting.Excused}
	s := story.Open(t, append(bodies, away, resignation(5)))
	s.WaitMinutes(5)
	s.Show(ui.AgendaScreen).FinishItem().Press("enter").Assert(s.M().Quorum().Met, "there is no quorum")
	s.WantMinutes("(3 of 4 members; quorum 3)", "Joan Whitby resigned at")
}

func TestNews_CountsMembersAtRollCall(t *testing.T) {
	s := storytest.OpenBoardOfSix(t, meeting.Britain)
	s.Show(ui.AttendanceScreen).Press("delete", "ctrl+r", "ctrl+s").Sign("+").Press("Gwen Hall", "ctrl+s")
	storytest.WantOnceInDocument(t, paper.KindNamed("news").Build(s.M()), "6 of 6 members attended.")
}

func TestBlankCounts_ExcludeResignedAndInterestedMembers(t *testing.T) {
	s := story.Open(t,
		append(storytest.CouncilOfNine(), resignation(8),
			meeting.InterestDeclared{Unit: story.MemberID(7), Item: story.ItemID(4)}))
	storytest.WantOnceInDocument(t, paper.KindNamed("blank-count").Build(s.M()), "triệu tập 07",
		"tổng số 07 đơn vị thành viên: 06 phiếu")
	s.Press("f4", "ctrl+s")
	storytest.WantOnceInDocument(t, paper.KindNamed("blank-count").Build(s.M()), "triệu tập 07",
		"tổng số 07 đơn vị thành viên: 06 phiếu")
}

func TestCombinedPaper_ShowsVotersBetweenItems(t *testing.T) {
	declared := meeting.InterestDeclared{Unit: story.MemberID(7), Item: story.ItemID(4)}
	s := story.Open(t, append(storytest.CouncilOfNine(), declared, meeting.ItemFinished{Item: story.ItemID(4)}))
	s.Show(ui.VoteScreen).Press("enter").WantText(text.CombinedPaperVoters, 8, 7)
}

func TestPledge_ExcludesResignedMember(t *testing.T) {
	signed := meeting.PledgeSigned{Units: []meeting.ID{story.MemberID(1), story.MemberID(2)}}
	s := story.Open(t, append(story.Begun(3, 3), resignation(3), signed))
	s.WantMinutes("02 trên 02")
}

func TestInterest_DeclaredDuringShowOfHands(t *testing.T) {
	s := storytest.OpenBoardOfSix(t, meeting.Britain)
	s.Press("f5", "That the contract be renewed", "ctrl+s")
	declareInterest(s, "dan")
	s.Assert(len(s.M().Rounds[0].Interested) == 1, "nobody has an interest")
	s.Press("enter").CountHands("3 2")
	s.Assert(s.M().Rounds[0].Verdict.Names[0].Base == 5, "the vote is %+v", s.M().Rounds[0])
}

func TestMinutes_MergeQualifierAndJoiningNote(t *testing.T) {
	s := storytest.OpenBoardOfSix(t, meeting.Britain)
	s.Show(ui.AttendanceScreen).Sign("+").Press("Dan Ellis", "tab", "North Ward", "ctrl+s")
	s.Sign("+").Press("Eve Ford", "tab", "tab", "0912 345 678", "ctrl+s")
	s.WantMinutes("Dan Ellis (North Ward; a member from 2.10 pm)", "Eve Ford (2; a member from 2.10 pm)")
}

func TestInterest_QuorumCountsAllAfterRetiming(t *testing.T) {
	s := storytest.OpenBoardOfSix(t, meeting.Britain)
	declareInterest(s, "dan")
	declareInterest(s, "eve")
	m := s.M()
	m.Interests[1].At = m.Interests[0].At.Add(-time.Minute)
	storytest.WantOnceInDocument(t, []paper.Document{paper.Minutes(m)}, "4 of the other 4")
}

// An item may have several motions, and an interest often concerns only one of
// them.
func TestInterest_EndsWithinItem(t *testing.T) {
	storytest.CheckMinutesByLanguage(t, func(s *story.Story) {
		declareInterest(s, "Dan")
		s.Press("f5", "Ellis and Son", "ctrl+s")
		s.CountHands("3 2")
		s.WaitMinutes(5)
		declareInterest(s, "Dan", "left")
		s.Press("f5", "The picnic", "ctrl+s")
		s.CountHands("6 0")
		first, second := s.M().Rounds[0], s.M().Rounds[1]
		s.Assert(first.Members == 5 && second.Members == 6 && second.Present == 6,
			"the votes have %d and %d members", first.Members, second.Members)
	}, map[meeting.Language][]string{
		meeting.Vietnam: {
			"không tham gia biểu quyết việc sau đây. Có mặt 05 trên 05",
			"Dan Ellis tham gia biểu quyết trở lại từ 14 giờ 15.",
		},
		meeting.Britain: {
			"Dan Ellis declared an interest and did not vote on the following business.",
			"Dan Ellis took part again from 2.15 pm.",
		},
	})
}

func TestQuorum_FixedNumberAppearsOnce(t *testing.T) {
	t.Parallel()
	s := story.Open(t, story.Begun(5, 5))
	typeQuorum(s, "4")
	s.Press("tab", "rule 12", "ctrl+s").Show(ui.AttendanceScreen).WantText(text.QuorumFixed, 4)
	s.WantNot("4 (4)")
}

func TestMemberList_PreviewsClerkWithoutVote(t *testing.T) {
	t.Parallel()
	for keys, voters := range map[string]int{"3 f4": 3, "end x 4 f4": 4} {
		s := pasteFirstList(t, lang.English, "board",
			"Cllr Ada Reed, Chair", "Cllr Ben Holt", "Cllr Cy Marsh", "Mrs Di Frost, Clerk")
		s.Want("× no")
		m := s.Press(story.Keys(keys)...).M()

		got := m.QuorumAt(s.Now(), "").Members
		s.Assert(got == voters, "after %q, %d members count, want %d", keys, got, voters)
	}
}

func TestApologies_InSentenceMarkNobodyAbsent(t *testing.T) {
	t.Parallel()
	const reported, forNextTime = "Apologies were received from Cleo Vane and Dev Marsh.", "Apologies from Eva Thorn."
	s := storytest.PasteAgenda(t, lang.English, "board", "1. Welcome", "2. Hall Committee", "3. Date of next meeting").
		Begin(1, 2).Open()
	s.Paste("The committee met last week.\n" + reported + "\nIt agreed new charges.")
	s.Press("enter", "f4", "We meet again in a month.", "enter", forNextTime, "enter", "esc")

	s.WantMinutes(reported, forNextTime)
	s.Assert(s.M().Counted(meeting.Present) == 12, "%d members are present", s.M().Counted(meeting.Present))
}
