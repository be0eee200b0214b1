package paper_test

import (
	"regexp"
	"strings"
	"testing"

	"thuky/meeting"
	"thuky/meeting/paper"
	"thuky/meeting/paper/internal/papertest"
	"thuky/meeting/tally"
)

// TestMinutes_StaffMeetingConclusions checks that each decision appears once
// among the conclusions, with or without a vote.
func TestMinutes_StaffMeetingConclusions(t *testing.T) {
	h := papertest.NewStaffMeeting(t)
	rule := meeting.MotionRule()
	h.At(8, 35, meeting.RoundOpened{ID: "r1", Question: "Họp vào sáng thứ Hai", Rule: &rule}).
		CountHands(8, 36, "r1", 4, 1, 0)
	h.At(8, 45, meeting.ItemFinished{Item: "concluding"}, meeting.Closed{Draft: true})
	h.WantMinutes("## 4. Kết luận, giao nhiệm vụ", "1. Giữ lịch",
		"2. Lúc 08 giờ 35, cuộc họp biểu quyết giơ tay: “Họp vào sáng thứ Hai”.", "Cuộc họp thông qua.", "Nhiệm vụ:").
		WantNotInMinutes("điều kiện", "được tiến hành khi", "uyết định", "giao nhiệm vụ:", "Thông qua: Họp")
}

// TestHeadSignature_ChairSignsUnderOwnOffice also checks that the chair and the
// secretary both have an honorific.
func TestHeadSignature_ChairSignsUnderOwnOffice(t *testing.T) {
	h := papertest.NewStaffMeeting(t)
	info, chair := h.M.Info, h.M.Officers[0]
	info.Head, chair.Person.Honorific, chair.Person.Office = "Chánh Văn phòng", "", "Chánh Văn phòng"
	h.At(8, 40, meeting.OfficerChanged{Officer: chair})
	if s := paper.KindNamed("follow-ups").Build(h.M)[0].Signatures[1]; s.Office != "CHÁNH VĂN PHÒNG" ||
		s.Name != "Trần Văn An" {
		t.Errorf("without a defined head, the signature is %+v", s)
	}
	h.At(8, 40, meeting.InfoChanged{Info: info})
	h.At(8, 41,
		meeting.SpeechQueued{
			ID: "s2", Speaker: "Hồ Thị Giang", Unit: "p6", Topic: "Công tác lưu trữ",
		},
		meeting.SpeechBegun{Speech: "s2"})
	h.At(8, 44, meeting.SpeechEnded{Speech: "s2"})
	h.WantMinutes("Ông Trần Văn An, Chánh Văn phòng.", "(người ghi biên bản): Bà Hồ Thị Giang.",
		"“Công tác lưu trữ”")
	if s := paper.KindNamed("follow-ups").Build(h.M)[0].Signatures[1]; s.Office != "CHÁNH VĂN PHÒNG" ||
		s.Name != "Trần Văn An" {
		t.Errorf("the list of tasks is signed by %+v", s)
	}
}

func TestKinds_StaffMeetingGolden(t *testing.T) {
	papertest.CheckGoldenText(t, "persons/staff", dumpAllDocuments(papertest.ClosedStaffMeeting(t).M))
}

func TestKinds_CouncilGolden(t *testing.T) {
	papertest.CheckGoldenText(t, "persons/council", dumpAllDocuments(papertest.ClosedCouncil(t).M))
}

// dumpAllDocuments returns the text of every document of m.
func dumpAllDocuments(m *meeting.Meeting) string {
	var out []string
	for _, k := range paper.Kinds() {
		for _, d := range k.Build(m) {
			out = append(out, papertest.DumpDocument(d))
		}
	}
	return strings.Join(out, "\n")
}

// TestMinutes_EnglishAttendanceOfPeople checks that attendees are named once,
// with their offices and the quorum.
func TestMinutes_EnglishAttendanceOfPeople(t *testing.T) {
	t.Parallel()
	club := papertest.ClosedClub(t, func(s *meeting.Setup) {
		s.Info.Settings.Persons = true
		s.Officers[0].Person.Office, s.Officers[1].Person.Office = "Chair", "Secretary"
	})
	papertest.CheckGolden(t, "persons/club-minutes", paper.Minutes(club.M))
	papertest.CheckGolden(t, "persons/club-attendance-sheet", paper.KindNamed("signin").Build(club.M)[0])
	papertest.CheckGolden(t, "persons/board-minutes",
		paper.Minutes(papertest.ClosedAmericanBoard(t, func(s *meeting.Setup) {
			s.Info.Settings = meeting.Settings{Persons: true, Member: "director"}
			for i, office := range []string{"President", "Secretary"} {
				s.Units[i].Representative.Office, s.Officers[i].Person.Office = office, office
			}
		}).M))
}

func TestMinutes_CommitteeMemberIsNotNextYearsDeputy(t *testing.T) {
	agreed := meeting.Rule{Method: meeting.Consensus, Rule: tally.Default(tally.Present)}
	agreed.Quota = 1
	h := papertest.NewMeeting(t, func(s *meeting.Setup) {
		s.Info.Settings = meeting.Settings{Persons: true, Member: "đại biểu", Called: "đại hội"}
		s.Info.Head, s.Info.Deputy = "Chủ tịch", "Phó Chủ tịch"
		s.Units = papertest.ParsePersonMembers("bà Lê An, Hội viên", "ông Đỗ Bình, Hội viên", "bà Hồ Chi, Hội viên")
		s.Elections = []meeting.NewElection{
			{ID: "head", Name: "Chủ tịch", Office: meeting.HeadOffice, Rule: agreed},
			{ID: "committee", Name: "Ban Chấp hành", Office: meeting.DeputyOffice, Rule: agreed},
		}
	})
	h.At(8, 0, meeting.UnitsMarked{Units: []meeting.ID{"p1", "p2", "p3"}, Status: meeting.Present},
		meeting.ItemBegun{Item: "vote"})
	for i, election := range []meeting.ID{"head", "committee"} {
		round := "r-" + election
		h.At(8, 5,
			meeting.Nominated{
				Election: election, ID: "n-" + election, Unit: h.M.Units[i].ID,
			},
			meeting.NominationsClosed{Election: election},
			meeting.RoundOpened{ID: round, Election: election}, meeting.ConsensusAsked{Round: round, Agreed: true}).
			Declare(8, 6, round, "")
	}
	h.WantMinutes("bầu", "Lê An", "Đỗ Bình").WantNotInMinutes("Phó Chủ tịch", "năm 2025")
}

// conferenceTermPattern matches terms that suit only a conference of
// organisations.
var conferenceTermPattern = regexp.MustCompile(`(?i)đơn vị|cụm|đại diện|hội nghị`)

// TestKinds_MeetingsOfPeopleAvoidConferenceTerms checks every document after
// every event, ignoring text that the user typed.
func TestKinds_MeetingsOfPeopleAvoidConferenceTerms(t *testing.T) {
	t.Parallel()
	const typed = "Sở Ngoại vụ, đơn vị chủ trì Hội nghị hợp tác, đã gửi giấy mời"
	for _, newMeeting := range []func(*testing.T) *papertest.Meeting{
		papertest.ClosedStaffMeeting, papertest.ClosedCouncil,
	} {
		documents := 0
		check := func(m *meeting.Meeting, _ meeting.Step) {
			for _, k := range paper.Kinds() {
				for _, d := range k.Build(m) {
					documents++
					for line := range strings.SplitSeq(strings.ReplaceAll(papertest.DumpDocument(d), typed, ""), "\n") {
						if conferenceTermPattern.MatchString(line) {
							t.Errorf("%s: %s", k.Name, line)
						}
					}
				}
			}
		}
		m := newMeeting(t).M
		m.Replay(func(before *meeting.Meeting, s meeting.Step) {
			if s.Event.Seq > 1 {
				check(before, s)
			}
		})
		check(m, meeting.Step{})
		if documents < 50 {
			t.Errorf("there are only %d papers", documents)
		}
	}
}

// TestMinutes_ConclusionsAppearOnce checks that the conclusions follow the
// business, whenever they were recorded, and precede the note that they were
// read out.
func TestMinutes_ConclusionsAppearOnce(t *testing.T) {
	h := papertest.NewStaffMeeting(t)
	h.At(8, 32, meeting.ItemNoted{Item: "concluding", Note: "Giám đốc ghi nhận cố gắng của các phòng"})
	h.At(8, 40,
		meeting.ItemInserted{
			ID: "closing", Name: "Thông qua kết luận, kết thúc", Type: meeting.Closing,
		},
		meeting.ItemBegun{Item: "closing"})
	h.At(8, 41, meeting.DecisionMade{ID: "d2", Text: "Gửi thông báo kết luận trong tuần"},
		meeting.ItemNoted{Item: "closing", Note: "Thư ký đọc lại kết luận, các thành viên nhất trí"})
	h.At(8, 45, meeting.ItemFinished{Item: "closing"}, meeting.Closed{Draft: true})
	h.WantMinutes("## 3. Báo cáo", "## 4. Kết luận, giao nhiệm vụ\nGiám đốc ghi nhận", "1. Giữ lịch",
		"2. Gửi thông báo", "Nhiệm vụ:", "## 4a. Thông qua kết luận, kết thúc", "Thư ký đọc lại kết luận",
		"Cuộc họp kết thúc").
		WantNotInMinutes("chưa tiến hành")
	text := strings.Join(papertest.BodyLines(paper.Minutes(h.M)), "\n")
	if strings.Count(text, "Kết luận, giao nhiệm vụ") != 1 || strings.Count(text, "Giữ lịch") != 1 {
		t.Errorf("want the heading and the decision once each:\n%s", text)
	}
}

// TestMinutes_CorrectedNameAppearsEverywhere covers the chair, the secretary, a
// teller and a speaker.
func TestMinutes_CorrectedNameAppearsEverywhere(t *testing.T) {
	h := papertest.NewStaffMeeting(t)
	h.At(8, 40, meeting.OfficerAdded{
		ID: "teller", Role: meeting.Teller, Person: meeting.Person{Name: "Nguyễn Thị Hạnh"},
	})
	for i, corrected := range []string{"Trần Văn Ân", "Nguyễn Thị Hằng", "", "", "", "Hồ Thị Giàng"} {
		if corrected != "" {
			u := h.M.Units[i].NewUnit
			u.Name = corrected
			h.At(8, 41, meeting.UnitChanged{NewUnit: u})
		}
	}
	h.WantMinutes("Chủ trì (chủ tọa): Ông Trần Văn Ân", "Thư ký (người ghi biên bản): Bà Hồ Thị Giàng",
		"Tổ kiểm phiếu: Bà Nguyễn Thị Hằng", "Bà Nguyễn Thị Hằng, Trưởng phòng Tổ chức, phát biểu").
		WantNotInMinutes("Trần Văn An", "Hạnh", "Giang")
	if s := paper.Minutes(h.M).Signatures; s[0].Name != "Hồ Thị Giàng" || s[1].Name != "Trần Văn Ân" {
		t.Errorf("the minutes are signed by %+v", s)
	}
}
