package paper_test

import (
	"slices"
	"strconv"
	"strings"
	"testing"

	"thuky/meeting"
	"thuky/meeting/due"
	"thuky/meeting/paper"
	"thuky/meeting/paper/internal/papertest"
	"thuky/meeting/paper/notices"
	"thuky/meeting/phrase"
)

// yearEndConference returns a conference with the standard agenda, a chair and a guest.
func yearEndConference(t *testing.T) *papertest.Meeting {
	t.Helper()
	return papertest.NewMeeting(t, func(s *meeting.Setup) {
		last := 0
		newID := func() meeting.ID { last++; return meeting.ID("i" + strconv.Itoa(last)) }
		s.Items = meeting.TemplateOf("year-end", meeting.Templates()).Setup(2024, s.Info.Start, newID).Items
		s.Info.Pledge = "Thi đua tốt."
		s.Guests = []meeting.Guest{
			{ID: "guest", Person: meeting.Person{Honorific: "ông", Name: "Lê Văn Na", Office: "Thứ trưởng"}},
		}
		s.Officers = []meeting.Officer{{ID: "chair", Role: meeting.Chair, Person: s.Units[0].Representative}}
	})
}

func TestRunSheet_ScriptsYearEndConference(t *testing.T) {
	papertest.CheckGolden(t, "runsheet-year-end", paper.KindNamed("runsheet").Build(yearEndConference(t).M)[0])
}

func TestPledge_HasOpeningClosingAndOffices(t *testing.T) {
	papertest.CheckGolden(t, "pledge-year-end", paper.KindNamed("pledge").Build(yearEndConference(t).M)[0])
	h := papertest.NewFederation(t, func(s *meeting.Setup) { s.Info.Pledge = "We will share our reports." })
	papertest.CheckGolden(t, "english/pledge-with-opening", paper.KindNamed("pledge").Build(h.M)[0])
}

func TestCue_ChairNeverInvitesChair(t *testing.T) {
	m := yearEndConference(t).M
	for _, who := range []string{"Chủ trì", "Trưởng Cụm", "Lê A"} {
		for _, itemType := range []meeting.ItemType{meeting.Report, meeting.NewHeads, meeting.Directing} {
			m.Items[0].Who, m.Items[0].Type = who, itemType
			if cue := notices.Cue(m, due.Step{Item: m.Items[0]}); strings.Contains(cue, "mời") {
				t.Errorf("%s by %s: %s", itemType, who, cue)
			}
		}
	}
}

func TestConference_OwnWordingAndSignersWin(t *testing.T) {
	h := yearEndConference(t)
	h.Now(meeting.PhrasesSet{Phrases: phrase.Set{
		"pledge.opening": "Chúng tôi hứa:", "pledge.closing": "Xin ký.", "chair.pledging": "Mời ký.",
	}}, meeting.HouseStyleSet{HouseStyle: h.M.HouseStyle.WithSigners("pledge", meeting.SecretarySigns)})
	papertest.WantInOrder(t, paper.KindNamed("pledge").Build(h.M)[0], "Chúng tôi hứa:", "Thi đua tốt.", "Xin ký.")
	if s := paper.KindNamed("pledge").Build(h.M)[0].Signatures; len(s) != 6 || s[5].Office != "THƯ KÝ" {
		t.Errorf("signed by %+v, want five members and the secretary", s)
	}
	papertest.WantInOrder(t, paper.KindNamed("runsheet").Build(h.M)[0], ")\nMời ký.\n## ")
}

func TestDelegates_ListGuestFirst(t *testing.T) {
	h := yearEndConference(t).Concise().Now(meeting.UnitsMarked{Units: []meeting.ID{"a"}, Status: meeting.Present})
	papertest.WantInOrder(t, paper.KindNamed("delegates").Build(h.M)[0], "Lê Văn Na | Thứ trưởng", "1 | Sở A")
}

func TestMinutes_TellNominationsInOrder(t *testing.T) {
	h := papertest.NewMeeting(t, func(s *meeting.Setup) { s.Items[1].Type = meeting.Nomination }).Concise().CallRoll()
	h.At(8, 6, meeting.ItemBegun{Item: "talk"}).VoteByHands(8, 7, "m", "Chọn hai đơn vị", 5, 0).NominateFour().
		At(8, 12, meeting.NominationsReopened{Election: "flag"},
			meeting.NomineeRuled{Election: "flag", Nominee: "n-d", Standing: meeting.Withdrawn},
			meeting.NominationsClosed{Election: "flag"})
	h.WantMinutes("Chọn hai đơn vị", "có 04 đơn vị được giới thiệu: Sở A", "Sở D xin rút.",
		"chốt danh sách gồm 03 đơn vị.")
	h.Now(meeting.PhrasesSet{Phrases: phrase.Set{"minutes.nominated": "{danh hiệu}: phiếu gồm {số} {loại}:"}}).
		WantMinutes("phiếu gồm 03 đơn vị", "Sở C. Sở D xin rút.")
}

// closedAfterRecount returns a meeting whose second item has an action, a vote, a second
// head count and another action.
func closedAfterRecount(t *testing.T) *papertest.Meeting {
	t.Helper()
	count := func(present int) meeting.Body {
		return meeting.AttendanceCounted{Members: 45, Present: present}
	}
	h := papertest.NewMeeting(t).Concise().At(7, 50, count(40)).CallRoll().At(8, 10, meeting.ItemBegun{Item: "talk"})
	return h.Assign("first", "Hỏi giá", "Sở A").VoteByHands(8, 20, "m", "Mua ấm", 40, 0).At(8, 30, count(31)).
		Assign("second", "Đun nước", "Sở B").At(9, 0, meeting.ItemFinished{Item: "talk"}, meeting.Closed{Draft: true})
}

func TestMinutes_KeepOrderOfBusinessThroughSigning(t *testing.T) {
	order := []string{"Thảo luận", "Hỏi giá", "Mua ấm", "đếm lại", "Đun nước"}
	closedAfterRecount(t).WantMinutes(order...).Now(meeting.MinutesSigned{}).WantMinutes(order...)
}

func TestMinutes_ElectionEndsWithAllElected(t *testing.T) {
	h := papertest.MeetingWithTie(t, func(s *meeting.Setup) {
		s.Elections[0].Name, s.Elections[0].Office = "Ban Chấp hành", meeting.OtherOffice
	}).Concise().At(10, 0, meeting.RoundOpened{ID: "again", Election: "flag", Reason: "Bằng phiếu"},
		meeting.PapersIssued{Round: "again", Issued: 5})
	for range 5 {
		h.Now(meeting.PaperSealed{Round: "again", Marks: h.ParseMarks("10")})
	}
	h.Declare(10, 30, "again", "").WantMinutes("### ", "bằng phiếu", "lần 2", "Trúng cử Ban Chấp hành: Sở A; Sở B.").
		WantNotInMinutes("Thể lệ", "KẾT LUẬN")
}

func TestMinutes_CountThoseWhoMissedVoteIfNoRollWasCalled(t *testing.T) {
	mark := func(units ...meeting.ID) meeting.Body {
		return meeting.UnitsMarked{Units: units, Status: meeting.Present}
	}
	h := papertest.NewMeeting(t).Concise().At(8, 0, mark("a", "b", "c", "d"), meeting.ItemBegun{Item: "talk"})
	h.VoteByHands(8, 10, "m", "Mua ấm", 4, 0).At(8, 30, mark("e"))
	h.WantMinutes("Có 01 đơn vị dự họp nhưng không dự đủ")
	h.At(8, 40, meeting.UnitsMarked{Units: []meeting.ID{"a"}, Status: meeting.Left}).
		VoteByHands(8, 50, "n", "Mua chén", 4, 0).WantMinutes("Có 02 đơn vị dự họp nhưng không dự đủ")
}

func TestReading_NamesBaseThatIsNotBallotPapers(t *testing.T) {
	m := papertest.ClosedCouncil(t).M
	for _, r := range m.Rounds {
		r.Verdict.Returned--
	}
	papertest.WantInOrder(t, paper.Reading(m)[0], " phiếu trên tổng số 05 ủy viên")
}

func TestReading_LeavesOutAnnexes(t *testing.T) {
	h := papertest.NewMeeting(t).CallRoll().Write(meeting.AnnexSection, "Báo cáo tài chính", "Thu đủ.")
	if text := papertest.DumpDocument(paper.Reading(h.M)[0]); strings.Contains(text, "tài chính") {
		t.Error(text)
	}
}

func TestDelegates_OfficeOmitsMemberNameIfItCan(t *testing.T) {
	for rank, keepsName := range map[string]bool{
		"Giám đốc": false, "Vụ trưởng": false, "Chánh": true, "Phó Trưởng": true, "Bí thư, Chánh": true,
	} {
		h := papertest.NewMeeting(t, func(s *meeting.Setup) { s.Units[0].Representative.Office = rank + " Sở A" })
		text := papertest.DumpDocument(paper.KindNamed("delegates").Build(h.Concise().CallRoll().M)[0])
		if !strings.Contains(text, rank) || strings.Contains(text, rank+" Sở A") != keepsName {
			t.Error(text)
		}
	}
}

func TestRunSheet_LowersUnnamedTellerWithinSentence(t *testing.T) {
	h := yearEndConference(t)
	teller := meeting.Officer{ID: "teller", Role: meeting.Teller, Person: meeting.Person{Office: "Đại diện Sở E"}}
	h.M.Officers = append(h.M.Officers, teller, teller) // a single teller is not put to the vote
	papertest.WantInOrder(t, paper.KindNamed("runsheet").Build(h.M)[0], "dự kiến gồm", "đại diện Sở E")
}

func TestConclusions_LeaveMissedVotesToTheMinutes(t *testing.T) {
	h := papertest.NewMeeting(t).At(8, 0,
		meeting.UnitsMarked{Units: []meeting.ID{"a", "b", "c", "d"}, Status: meeting.Present},
		meeting.ItemBegun{Item: "talk"}).VoteByHands(8, 10, "m", "Mua ấm", 4, 0)
	h.At(8, 30, meeting.UnitsMarked{Units: []meeting.ID{"e"}, Status: meeting.Present})

	text := papertest.DumpDocument(paper.KindNamed("conclusions").Build(h.M)[0])
	if !strings.Contains(text, "Mua ấm") || strings.Contains(text, "không dự đủ") {
		t.Errorf("the notice is:\n%s", text)
	}
}

func TestConclusions_NameAssignerOnceForAdjacentActions(t *testing.T) {
	h := papertest.NewMeeting(t).CallRoll().At(8, 10, meeting.ItemBegun{Item: "talk"}).
		Assign("x", "Hỏi giá", "Sở A").Assign("y", "Mua ấm", "Sở B").Assign("z", "Đun nước", "Sở C")
	h.M.Actions[1].By, h.M.Actions[2].By = "Thứ trưởng", "Thứ trưởng"
	papertest.WantInOrder(t, paper.KindNamed("conclusions").Build(h.M)[0], "Sở B | Thứ trưởng giao", "Sở C | Như trên")
}

func TestMinutes_CarryVietnameseMotionAsAmended(t *testing.T) {
	h := papertest.NewMeeting(t).Concise().CallRoll().At(8, 10, meeting.ItemBegun{Item: "talk"}).
		MoveMotion(8, 11, "m", "Mua ấm", meeting.Motion{}).
		MoveMotion(8, 12, "n", "Thêm chén", meeting.Motion{Amends: "m", Reads: "Mua ấm và chén"})
	h.CountHands(8, 13, "n", 4, 1, 0).CountHands(8, 14, "m", 5, 0, 0).WantMinutes("thông qua sau khi sửa đổi")
}

func TestRunSheet_PutsReportToVoteWithoutScores(t *testing.T) {
	h := yearEndConference(t)
	h.Now(h.M.EventsDroppingScoreTable(h.M.ItemAdoptingMissingScores())...)
	papertest.WantInOrder(t, paper.KindNamed("runsheet").Build(h.M)[0],
		"Đề nghị Hội nghị thông qua báo cáo tổng kết năm 2024.", "giơ tay")
}

func TestMinutes_ReferOnlyRemainingCandidatesToCouncil(t *testing.T) {
	h := papertest.MeetingWithTie(t)
	r := h.M.Rounds[len(h.M.Rounds)-1]
	gone := r.Candidates[slices.Index(meeting.Names(r.Candidates), r.Verdict.Tied[0])]
	h.At(10, 0, meeting.CandidateWithdrew{Round: r.ID, Candidate: gone.ID},
		meeting.RoundSettled{ID: "referral", Round: r.ID, Way: meeting.Council, Reason: "Hết giờ"})
	lines := papertest.BodyLines(paper.Minutes(h.M))
	at := slices.IndexFunc(lines, func(line string) bool { return strings.Contains(line, "ết giờ") })
	if at < 0 || strings.Contains(lines[at], gone.Name) || !strings.Contains(lines[at], r.Verdict.Tied[1]) {
		t.Errorf("%s withdrew, but the minutes are %q", gone.Name, lines)
	}
}

func TestMinutes_RestateQuorumWithNewNumberOfMembers(t *testing.T) {
	count := func(members, present int) meeting.Body {
		return meeting.AttendanceCounted{Members: members, Present: present}
	}
	h := papertest.NewMeeting(t).At(7, 50, count(45, 40)).CallRoll().At(8, 10, meeting.ItemBegun{Item: "talk"})
	h.At(8, 20, count(45, 10)).At(8, 30, count(46, 10)).
		WantMinutes("40/45", "2. Thảo luận", "08 giờ 30", "10/46", "chưa đủ điều kiện")
}

func TestPledge_BreaksUnitNameOnlyBetweenWords(t *testing.T) {
	h := papertest.NewMeeting(t, func(s *meeting.Setup) {
		s.Info.Pledge, s.Units[0].Name = "Cùng thi đua.", "Vụ Tổ chức cán bộ"
	})
	if got := paper.KindNamed("pledge").Build(h.M)[0].Signatures[0].Office; got != "VỤ TỔ\u00a0CHỨC CÁN\u00a0BỘ" {
		t.Errorf("the unit signs as %q", got)
	}
}
