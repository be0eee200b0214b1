package paper

import (
	"regexp"
	"strconv"
	"strings"
	"testing"

	"thuky/meeting"
	"thuky/meeting/tally"
)

// closedStaffMeeting returns a closed monthly staff meeting (họp giao ban) of
// six people.
func closedStaffMeeting(t *testing.T) *testMeeting {
	return newStaffMeeting(t).at(8, 45, meeting.ItemFinished{Item: "concluding"}, meeting.Closed{})
}

// newStaffMeeting returns the meeting of closedStaffMeeting during its last
// item.
func newStaffMeeting(t *testing.T) *testMeeting {
	t.Helper()
	h := newTestMeeting(t, func(s *meeting.Setup) {
		s.Info.Title, s.Info.Cluster = "Họp giao ban tháng 12", "Sở Ngoại vụ"
		s.Info.Head, s.Info.Deputy = "Thủ trưởng", "Phó Thủ trưởng"
		s.Info.Place, s.Info.Symbol = "Phòng họp tầng 2", "BB-SNgV"
		s.Info.Form = meeting.Form{Persons: true, Member: "thành viên", Called: "cuộc họp", Every: meeting.Monthly}
		s.Titles = nil
		s.Units = parsePersonMembers("ông Trần Văn An, Giám đốc", "bà Nguyễn Thị Hạnh, Trưởng phòng Tổ chức",
			"ông Lê Văn Bình, Trưởng phòng Kế hoạch",
			"bà Đỗ Thị Dung, Chánh Văn phòng", "ông Vũ Văn Em, Phó phòng Hợp tác", "bà Hồ Thị Giang")
		s.Officers = []meeting.Officer{
			{
				ID:     "chair",
				Role:   meeting.Chair,
				Person: meeting.Person{Honorific: "ông", Name: "Trần Văn An", Office: "Giám đốc"},
			},
			{ID: "secretary", Role: meeting.Secretary, Person: meeting.Person{Honorific: "bà", Name: "Hồ Thị Giang"}},
		}
		s.Items = []meeting.NewItem{
			{ID: "roll", Name: "Điểm danh", Part: meeting.RollCall, Who: "Thư ký"},
			{ID: "before", Name: "Kiểm điểm nhiệm vụ đã giao", Part: meeting.FollowUp, Who: "Thư ký"},
			{ID: "reports", Name: "Báo cáo công việc, khó khăn, đề xuất", Part: meeting.Report, Who: "Các thành viên"},
			{ID: "concluding", Name: "Kết luận, giao nhiệm vụ", Part: meeting.Directing, Who: "Chủ trì"},
		}
	})
	return h.at(7, 30, meeting.FollowUpsCarried{FollowUps: []meeting.CarriedFollowUp{{
		NewDirective: meeting.NewDirective{ID: "old", Text: "Rà soát hộ chiếu công vụ", Owner: "Văn phòng"},
		Origin:       "Họp giao ban tháng 11",
	}}}).
		at(8, 0, meeting.UnitsMarked{Units: []meeting.ID{"p1", "p2", "p4", "p6"}, Status: meeting.Present},
			meeting.UnitsMarked{Units: []meeting.ID{"p3"}, Status: meeting.Excused}).
		at(8, 1, meeting.ItemBegun{Item: "roll"}).
		at(8, 3, meeting.ItemBegun{Item: "before"}).
		at(8, 10, meeting.ItemBegun{Item: "reports"},
			meeting.UnitsMarked{Units: []meeting.ID{"p5"}, Status: meeting.Present}).
		at(8, 11, meeting.ItemNoted{
			Item: "reports", Note: "Sở Ngoại vụ, đơn vị chủ trì Hội nghị hợp tác, đã gửi giấy mời",
		}).
		at(8, 12,
			meeting.SpeechQueued{
				NewSpeech: meeting.NewSpeech{ID: "s1", Speaker: "Nguyễn Thị Hạnh", Unit: "p2", Topic: "tuyển dụng"},
			},
			meeting.SpeechBegun{Speech: "s1"}).
		at(8, 15, meeting.SpeechEnded{Speech: "s1"}).
		at(8, 30, meeting.ItemBegun{Item: "concluding"},
			meeting.DecisionMade{ID: "d1", Text: "Giữ lịch họp giao ban vào thứ Hai đầu tháng"}).
		at(8, 31, meeting.DirectiveGiven{
			NewDirective: meeting.NewDirective{
				ID: "v1", Text: "trình kế hoạch tuyển dụng", Owner: "Phòng Tổ chức", Due: "2024-12-20",
			},
		})
}

// TestMinutes_StaffMeetingConclusions checks that each decision appears once
// among the conclusions, with or without a vote.
func TestMinutes_StaffMeetingConclusions(t *testing.T) {
	h := newStaffMeeting(t)
	rule := meeting.MotionRule()
	h.at(8, 35, meeting.RoundOpened{ID: "r1", Question: "Họp vào sáng thứ Hai", Rule: &rule}).
		countHands(8, 36, "r1", 4, 1, 0)
	h.at(8, 45, meeting.ItemFinished{Item: "concluding"}, meeting.Closed{})
	h.wantMinutes("## 4. Kết luận, giao nhiệm vụ", "1. Giữ lịch",
		"2. Lúc 08 giờ 35, cuộc họp biểu quyết giơ tay: “Họp vào sáng thứ Hai”.", "Cuộc họp thông qua.", "Nhiệm vụ:").
		wantNotInMinutes("điều kiện", "được tiến hành khi", "uyết định", "giao nhiệm vụ:", "Thông qua: Họp")
}

// TestHeadSignature_ChairSignsUnderOwnOffice also checks that the chair and the
// secretary both have an honorific.
func TestHeadSignature_ChairSignsUnderOwnOffice(t *testing.T) {
	h := newStaffMeeting(t)
	info, chair := h.m.Info, h.m.Officers[0]
	info.Head, chair.Person.Honorific, chair.Person.Office = "Chánh Văn phòng", "", "Chánh Văn phòng"
	h.at(8, 40, meeting.OfficerChanged{Officer: chair})
	if s := FollowUps(h.m)[0].Signatures[1]; s.Office != "CHÁNH VĂN PHÒNG" || s.Name != "Trần Văn An" {
		t.Errorf("without a defined head, the signature is %+v", s)
	}
	h.at(8, 40, meeting.InfoChanged{Info: info})
	h.at(8, 41,
		meeting.SpeechQueued{
			NewSpeech: meeting.NewSpeech{ID: "s2", Speaker: "Hồ Thị Giang", Unit: "p6", Topic: "Công tác lưu trữ"},
		},
		meeting.SpeechBegun{Speech: "s2"})
	h.at(8, 44, meeting.SpeechEnded{Speech: "s2"})
	h.wantMinutes("Ông Trần Văn An, Chánh Văn phòng.", "(người ghi biên bản): Bà Hồ Thị Giang.", "về công tác lưu trữ")
	if s := FollowUps(h.m)[0].Signatures[1]; s.Office != "CHÁNH VĂN PHÒNG" || s.Name != "Trần Văn An" {
		t.Errorf("the list of tasks is signed by %+v", s)
	}
}

// parsePersonMembers returns members who are people, from strings such as "bà
// Nguyễn Thị Hạnh, Trưởng phòng".
func parsePersonMembers(descriptions ...string) []meeting.NewUnit {
	out := make([]meeting.NewUnit, len(descriptions))
	for i, s := range descriptions {
		person, office, _ := strings.Cut(s, ", ")
		honorific, fullName, _ := strings.Cut(person, " ")
		out[i] = meeting.NewUnit{
			ID:             meeting.ID("p" + string(rune('1'+i))),
			Name:           fullName,
			Representative: meeting.Person{Honorific: honorific, Office: office},
		}
	}
	return out
}

// closedCouncil returns a closed council (Hội đồng) that decided an award by
// secret ballot. A substitute attended for one member.
func closedCouncil(t *testing.T) *testMeeting {
	t.Helper()
	h := newTestMeeting(t, func(s *meeting.Setup) {
		s.Info.Title = "Phiên họp xét khen thưởng năm 2024"
		s.Info.Cluster = "Hội đồng Thi đua - Khen thưởng Sở Ngoại vụ"
		s.Info.Head, s.Info.Deputy = "Chủ tịch Hội đồng", "Phó Chủ tịch Hội đồng"
		s.Info.Symbol, s.Info.Form = "BB-HĐTĐKT", meeting.Form{Persons: true, Member: "ủy viên", Called: "phiên họp"}
		s.Units = parsePersonMembers("ông Trần Văn An, Chủ tịch Hội đồng", "bà Nguyễn Thị Hạnh, Trưởng phòng Tổ chức",
			"ông Lê Văn Bình, Chủ tịch Công đoàn", "bà Đỗ Thị Dung, Chánh Văn phòng",
			"ông Vũ Văn Em, Phó phòng Hợp tác")
		s.Officers = []meeting.Officer{
			{
				ID:     "chair",
				Role:   meeting.Chair,
				Person: meeting.Person{Honorific: "ông", Name: "Trần Văn An", Office: "Chủ tịch Hội đồng"},
			},
			{ID: "teller", Role: meeting.HeadTeller, Person: meeting.Person{Honorific: "bà", Name: "Đỗ Thị Dung"}},
		}
		s.Guests = []meeting.Guest{
			{ID: "g1", Person: meeting.Person{Honorific: "ông", Name: "Hồ Văn Khôi", Office: "Phó Giám đốc Sở"}},
		}
		s.Titles[0].Rule.Threshold, s.Titles[0].Rule.Strict = tally.Fraction{Num: 4, Den: 5}, false
	})
	h.at(7, 50, meeting.SubstituteNamed{
		Unit:      "p5",
		Person:    meeting.Person{Honorific: "bà", Name: "Mai Thị Lan", Office: "Phó phòng"},
		Authority: "12/GUQ",
	}).
		at(7, 55, meeting.UnitsMarked{Units: []meeting.ID{"p1", "p2", "p4", "p5"}, Status: meeting.Present},
			meeting.UnitsMarked{Units: []meeting.ID{"p3"}, Status: meeting.Excused}).
		at(8, 0, meeting.ItemBegun{Item: "roll"}).at(8, 5, meeting.ItemBegun{Item: "vote"})
	for _, n := range []meeting.NewNominee{{ID: "n1", Name: "Phòng Hợp tác"}, {ID: "n2", Unit: "p4"}} {
		h.at(8, 6, meeting.Nominated{Title: "flag", NewNominee: n})
	}
	return h.at(8, 7, meeting.NominationsClosed{Title: "flag"}).enterBallots(9, "r1", "11", "11", "10", "10").
		declare(9, 30, "r1", "").
		at(9, 40, meeting.ItemFinished{Item: "vote"}, meeting.Closed{})
}

func TestKinds_StaffMeetingGolden(t *testing.T) {
	checkGoldenText(t, "persons/staff", dumpAllDocuments(closedStaffMeeting(t).m))
}

func TestKinds_CouncilGolden(t *testing.T) {
	checkGoldenText(t, "persons/council", dumpAllDocuments(closedCouncil(t).m))
}

// dumpAllDocuments returns the text of every document of m.
func dumpAllDocuments(m *meeting.Meeting) string {
	var out []string
	for _, k := range Kinds() {
		for _, d := range k.Build(m) {
			out = append(out, dumpDocument(d))
		}
	}
	return strings.Join(out, "\n")
}

// TestMinutes_EnglishAttendanceOfPeople checks that attendees are named once,
// with their offices and the quorum.
func TestMinutes_EnglishAttendanceOfPeople(t *testing.T) {
	t.Parallel()
	club := closedClub(t, func(s *meeting.Setup) {
		s.Info.Form.Persons = true
		s.Officers[0].Person.Office, s.Officers[1].Person.Office = "Chair", "Secretary"
	})
	checkGolden(t, "persons/club-minutes", Minutes(club.m))
	checkGolden(t, "persons/club-attendance-sheet", SignIn(club.m)[0])
	checkGolden(t, "persons/board-minutes", Minutes(closedAmericanBoard(t, func(s *meeting.Setup) {
		s.Info.Form = meeting.Form{Persons: true, Member: "director"}
		for i, office := range []string{"President", "Secretary"} {
			s.Units[i].Representative.Office, s.Officers[i].Person.Office = office, office
		}
	}).m))
}

func TestMinutes_RefersToListForManyDelegates(t *testing.T) {
	h := newTestMeeting(t, func(s *meeting.Setup) {
		s.Info.Form = meeting.Form{Persons: true, Member: "đại biểu", Called: "đại hội"}
		s.Units = nil
		for n := range maxListedAttendees + 1 {
			s.Units = append(s.Units,
				meeting.NewUnit{ID: meeting.ID(strconv.Itoa(n)), Name: "Đại biểu " + strconv.Itoa(n)})
		}
	})
	for _, u := range h.m.Units {
		h.at(8, 0, meeting.UnitsMarked{Units: []meeting.ID{u.ID}, Status: meeting.Present})
	}
	h.wantMinutes("Có mặt 51 trên 51 đại biểu: có danh sách kèm theo.").wantNotInMinutes("Đại biểu 7")
}

func TestMinutes_CommitteeMemberIsNotNextYearsDeputy(t *testing.T) {
	agreed := meeting.Rule{Method: meeting.Consensus, Rule: tally.Default(tally.Present)}
	agreed.Quota = 1
	h := newTestMeeting(t, func(s *meeting.Setup) {
		s.Info.Form = meeting.Form{Persons: true, Member: "đại biểu", Called: "đại hội"}
		s.Info.Head, s.Info.Deputy = "Chủ tịch", "Phó Chủ tịch"
		s.Units = parsePersonMembers("bà Lê An, Hội viên", "ông Đỗ Bình, Hội viên", "bà Hồ Chi, Hội viên")
		s.Titles = []meeting.NewTitle{
			{ID: "head", Name: "Chủ tịch", Office: meeting.HeadOffice, Rule: agreed},
			{ID: "committee", Name: "Ban Chấp hành", Office: meeting.DeputyOffice, Rule: agreed},
		}
	})
	h.at(8, 0, meeting.UnitsMarked{Units: []meeting.ID{"p1", "p2", "p3"}, Status: meeting.Present},
		meeting.ItemBegun{Item: "vote"})
	for i, title := range []meeting.ID{"head", "committee"} {
		round := "r-" + title
		h.at(8, 5,
			meeting.Nominated{Title: title, NewNominee: meeting.NewNominee{ID: "n-" + title, Unit: h.m.Units[i].ID}},
			meeting.NominationsClosed{Title: title},
			meeting.RoundOpened{ID: round, Title: title}, meeting.ConsensusAsked{Round: round, Agreed: true}).
			declare(8, 6, round, "")
	}
	h.wantMinutes("bầu", "Lê An", "Đỗ Bình").wantNotInMinutes("Phó Chủ tịch", "năm 2025")
}

// conferenceTermPattern matches terms that suit only a conference of
// organisations.
var conferenceTermPattern = regexp.MustCompile(`(?i)đơn vị|cụm|đại diện|hội nghị`)

// TestKinds_MeetingsOfPeopleAvoidConferenceTerms checks every document after
// every event, ignoring text that the user typed.
func TestKinds_MeetingsOfPeopleAvoidConferenceTerms(t *testing.T) {
	t.Parallel()
	const typed = "Sở Ngoại vụ, đơn vị chủ trì Hội nghị hợp tác, đã gửi giấy mời"
	for _, newMeeting := range []func(*testing.T) *testMeeting{closedStaffMeeting, closedCouncil} {
		documents := 0
		check := func(m *meeting.Meeting, _ meeting.Step) {
			for _, k := range Kinds() {
				for _, d := range k.Build(m) {
					documents++
					for _, line := range strings.Split(strings.ReplaceAll(dumpDocument(d), typed, ""), "\n") {
						if conferenceTermPattern.MatchString(line) {
							t.Errorf("%s: %s", k.Name, line)
						}
					}
				}
			}
		}
		m := newMeeting(t).m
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
	h := newStaffMeeting(t)
	h.at(8, 32, meeting.ItemNoted{Item: "concluding", Note: "Giám đốc ghi nhận cố gắng của các phòng"})
	h.at(8, 40,
		meeting.ItemInserted{
			NewItem: meeting.NewItem{ID: "closing", Name: "Thông qua kết luận, kết thúc", Part: meeting.Closing},
		},
		meeting.ItemBegun{Item: "closing"})
	h.at(8, 41, meeting.DecisionMade{ID: "d2", Text: "Gửi thông báo kết luận trong tuần"},
		meeting.ItemNoted{Item: "closing", Note: "Thư ký đọc lại kết luận, các thành viên nhất trí"})
	h.at(8, 45, meeting.ItemFinished{Item: "closing"}, meeting.Closed{})
	h.wantMinutes("## 3. Báo cáo", "## 4. Kết luận, giao nhiệm vụ\nGiám đốc ghi nhận", "1. Giữ lịch",
		"2. Gửi thông báo", "Nhiệm vụ:", "## 4a. Thông qua kết luận, kết thúc", "Thư ký đọc lại kết luận",
		"Cuộc họp kết thúc").
		wantNotInMinutes("chưa tiến hành")
	text := strings.Join(bodyLines(Minutes(h.m)), "\n")
	if strings.Count(text, "Kết luận, giao nhiệm vụ") != 1 || strings.Count(text, "Giữ lịch") != 1 {
		t.Errorf("want the heading and the decision once each:\n%s", text)
	}
}

// TestMinutes_CorrectedNameAppearsEverywhere covers the chair, the secretary, a
// teller and a speaker.
func TestMinutes_CorrectedNameAppearsEverywhere(t *testing.T) {
	h := newStaffMeeting(t)
	h.at(8, 40, meeting.OfficerAdded{
		Officer: meeting.Officer{ID: "teller", Role: meeting.Teller, Person: meeting.Person{Name: "Nguyễn Thị Hạnh"}},
	})
	for i, corrected := range []string{"Trần Văn Ân", "Nguyễn Thị Hằng", "", "", "", "Hồ Thị Giàng"} {
		if corrected != "" {
			u := h.m.Units[i].NewUnit
			u.Name = corrected
			h.at(8, 41, meeting.UnitChanged{NewUnit: u})
		}
	}
	h.wantMinutes("Chủ trì (chủ tọa): Ông Trần Văn Ân", "Thư ký (người ghi biên bản): Bà Hồ Thị Giàng",
		"Tổ kiểm phiếu: Bà Nguyễn Thị Hằng", "Bà Nguyễn Thị Hằng, Trưởng phòng Tổ chức, phát biểu").
		wantNotInMinutes("Trần Văn An", "Hạnh", "Giang")
	if s := Minutes(h.m).Signatures; s[0].Name != "Hồ Thị Giàng" || s[1].Name != "Trần Văn Ân" {
		t.Errorf("the minutes are signed by %+v", s)
	}
}
