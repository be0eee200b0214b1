package paper

import (
	"regexp"
	"strconv"
	"strings"
	"testing"

	"thuky/meeting"
	"thuky/meeting/tally"
)

// staff is a monthly họp giao ban of six persons, held by its own words.
func staff(t *testing.T) *hall {
	return concluding(t).at(8, 45, meeting.ItemFinished{Item: "concluding"}, meeting.Closed{})
}

// concluding is the same before it ends.
func concluding(t *testing.T) *hall {
	t.Helper()
	h := newHall(t, func(s *meeting.Setup) {
		s.Info.Title, s.Info.Cluster, s.Info.Head, s.Info.Deputy = "Họp giao ban tháng 12", "Sở Ngoại vụ", "Thủ trưởng", "Phó Thủ trưởng"
		s.Info.Place, s.Info.Symbol = "Phòng họp tầng 2", "BB-SNgV"
		s.Info.Form = meeting.Form{Persons: true, Member: "thành viên", Called: "cuộc họp", Every: meeting.Monthly}
		s.Titles = nil
		s.Units = people("ông Trần Văn An, Giám đốc", "bà Nguyễn Thị Hạnh, Trưởng phòng Tổ chức",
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

// TestAStaffConcludes on all that it agreed on, each thing in one place, whether or not hands were raised for it.
func TestAStaffConcludes(t *testing.T) {
	h := concluding(t)
	rule := meeting.MotionRule()
	h.at(8, 35, meeting.RoundOpened{ID: "r1", Question: "Họp vào sáng thứ Hai", Rule: &rule}).seen(8, 36, "r1", 4, 1, 0)
	h.at(8, 45, meeting.ItemFinished{Item: "concluding"}, meeting.Closed{})
	h.says("# Kết luận, giao nhiệm vụ:", "1. Giữ lịch",
		"2. Lúc 08 giờ 35, cuộc họp biểu quyết giơ tay: “Họp vào sáng thứ Hai”.", "Cuộc họp thông qua.", "Nhiệm vụ:").
		never("điều kiện", "được tiến hành khi", "uyết định", "## 4.", "Thông qua: Họp")
}

// TestWhoChairedSignsByHerOffice, and is called as the secretary is.
func TestWhoChairedSignsByHerOffice(t *testing.T) {
	h := concluding(t)
	info, chair := h.m.Info, h.m.Officers[0]
	info.Head, chair.Person.Honorific, chair.Person.Office = "Chánh Văn phòng", "", "Chánh Văn phòng"
	h.at(8, 40, meeting.OfficerChanged{Officer: chair})
	if s := FollowUps(h.m)[0].Signatures[1]; s.Office != "CHÁNH VĂN PHÒNG" || s.Name != "Trần Văn An" {
		t.Errorf("where nothing says who heads the body, it is signed by %+v", s)
	}
	h.at(8, 40, meeting.InfoChanged{Info: info})
	h.at(8, 41,
		meeting.SpeechQueued{
			NewSpeech: meeting.NewSpeech{ID: "s2", Speaker: "Hồ Thị Giang", Unit: "p6", Topic: "Công tác lưu trữ"},
		},
		meeting.SpeechBegun{Speech: "s2"})
	h.at(8, 44, meeting.SpeechEnded{Speech: "s2"})
	h.says("Ông Trần Văn An, Chánh Văn phòng.", "(người ghi biên bản): Bà Hồ Thị Giang.", "về công tác lưu trữ")
	if s := FollowUps(h.m)[0].Signatures[1]; s.Office != "CHÁNH VĂN PHÒNG" || s.Name != "Trần Văn An" {
		t.Errorf("the list of tasks is signed by %+v", s)
	}
}

// people are members who are persons, as one names them: "bà Nguyễn Thị Hạnh, Trưởng phòng".
func people(named ...string) []meeting.NewUnit {
	out := make([]meeting.NewUnit, len(named))
	for i, s := range named {
		who, office, _ := strings.Cut(s, ", ")
		honorific, called, _ := strings.Cut(who, " ")
		out[i] = meeting.NewUnit{
			ID:             meeting.ID("p" + string(rune('1'+i))),
			Name:           called,
			Representative: meeting.Person{Honorific: honorific, Office: office},
		}
	}
	return out
}

// council is a Hội đồng that votes on an award by secret ballot, somebody standing in for a member.
func council(t *testing.T) *hall {
	t.Helper()
	h := newHall(t, func(s *meeting.Setup) {
		s.Info.Title, s.Info.Cluster, s.Info.Head, s.Info.Deputy = "Phiên họp xét khen thưởng năm 2024", "Hội đồng Thi đua - Khen thưởng Sở Ngoại vụ", "Chủ tịch Hội đồng", "Phó Chủ tịch Hội đồng"
		s.Info.Symbol, s.Info.Form = "BB-HĐTĐKT", meeting.Form{Persons: true, Member: "ủy viên", Called: "phiên họp"}
		s.Units = people("ông Trần Văn An, Chủ tịch Hội đồng", "bà Nguyễn Thị Hạnh, Trưởng phòng Tổ chức",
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
	return h.at(8, 7, meeting.NominationsClosed{Title: "flag"}).ballot(9, "r1", "11", "11", "10", "10").
		declare(9, 30, "r1", "").
		at(9, 40, meeting.ItemFinished{Item: "vote"}, meeting.Closed{})
}

func TestThePapersOfAStaffMeeting(t *testing.T) { goldenText(t, "persons/staff", all(staff(t).m)) }

func TestThePapersOfACouncil(t *testing.T) { goldenText(t, "persons/council", all(council(t).m)) }

// all is what every paper of a meeting says.
func all(m *meeting.Meeting) string {
	var out []string
	for _, k := range Kinds() {
		for _, d := range k.Build(m) {
			out = append(out, whole(d))
		}
	}
	return strings.Join(out, "\n")
}

// TestWhoCameToAnEnglishMeeting is told once, with offices, and how many had to.
func TestWhoCameToAnEnglishMeeting(t *testing.T) {
	t.Parallel()
	club := heldClub(t, func(s *meeting.Setup) {
		s.Info.Form.Persons = true
		s.Officers[0].Person.Office, s.Officers[1].Person.Office = "Chair", "Secretary"
	})
	golden(t, "persons/club-minutes", Minutes(club.m))
	golden(t, "persons/club-attendance-sheet", SignIn(club.m)[0])
	golden(t, "persons/board-minutes", Minutes(heldBoard(t, func(s *meeting.Setup) {
		s.Info.Form = meeting.Form{Persons: true, Member: "director"}
		for i, office := range []string{"President", "Secretary"} {
			s.Units[i].Representative.Office, s.Officers[i].Person.Office = office, office
		}
	}).m))
}

// TestManyDelegatesAreOnTheirSheet and not in the minutes.
func TestManyDelegatesAreOnTheirSheet(t *testing.T) {
	h := newHall(t, func(s *meeting.Setup) {
		s.Info.Form = meeting.Form{Persons: true, Member: "đại biểu", Called: "đại hội"}
		s.Units = nil
		for n := range mostListed + 1 {
			s.Units = append(s.Units,
				meeting.NewUnit{ID: meeting.ID(strconv.Itoa(n)), Name: "Đại biểu " + strconv.Itoa(n)})
		}
	})
	for _, u := range h.m.Units {
		h.at(8, 0, meeting.UnitsMarked{Units: []meeting.ID{u.ID}, Status: meeting.Present})
	}
	h.says("Có mặt 51 trên 51 đại biểu: có danh sách kèm theo.").never("Đại biểu 7")
}

// TestACommitteeIsNoDeputy: who is elected to one by a congress does not head it next year, nor does a ballot paper say a year.
func TestACommitteeIsNoDeputy(t *testing.T) {
	agreed := meeting.Rule{Method: meeting.Consensus, Rule: tally.Default(tally.Present)}
	agreed.Quota = 1
	h := newHall(t, func(s *meeting.Setup) {
		s.Info.Form = meeting.Form{Persons: true, Member: "đại biểu", Called: "đại hội"}
		s.Info.Head, s.Info.Deputy = "Chủ tịch", "Phó Chủ tịch"
		s.Units = people("bà Lê An, Hội viên", "ông Đỗ Bình, Hội viên", "bà Hồ Chi, Hội viên")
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
	h.says("bầu", "Lê An", "Đỗ Bình").never("Phó Chủ tịch", "năm 2025")
}

// another is what speaks of a conference of units.
var another = regexp.MustCompile(`(?i)đơn vị|cụm|đại diện|hội nghị`)

// TestNoPaperOfPersonsSpeaksOfUnits, before the meeting, while it lasts or after it, but for what somebody typed.
func TestNoPaperOfPersonsSpeaksOfUnits(t *testing.T) {
	t.Parallel()
	const typed = "Sở Ngoại vụ, đơn vị chủ trì Hội nghị hợp tác, đã gửi giấy mời"
	for _, held := range []func(*testing.T) *hall{staff, council} {
		papers := 0
		look := func(m *meeting.Meeting, _ meeting.Step) {
			for _, k := range Kinds() {
				for _, d := range k.Build(m) {
					papers++
					for _, line := range strings.Split(strings.ReplaceAll(whole(d), typed, ""), "\n") {
						if another.MatchString(line) {
							t.Errorf("%s: %s", k.Name, line)
						}
					}
				}
			}
		}
		m := held(t).m
		m.Replay(func(before *meeting.Meeting, s meeting.Step) {
			if s.Event.Seq > 1 {
				look(before, s)
			}
		})
		look(m, meeting.Step{})
		if papers < 50 {
			t.Errorf("there are only %d papers", papers)
		}
	}
}

// TestConclusionsStandOnce, below the business, whenever they were entered; that they were read out comes after them.
func TestConclusionsStandOnce(t *testing.T) {
	h := concluding(t)
	h.at(8, 32, meeting.ItemNoted{Item: "concluding", Note: "Giám đốc ghi nhận cố gắng của các phòng"})
	h.at(8, 40,
		meeting.ItemInserted{
			NewItem: meeting.NewItem{ID: "closing", Name: "Thông qua kết luận, kết thúc", Part: meeting.Closing},
		},
		meeting.ItemBegun{Item: "closing"})
	h.at(8, 41, meeting.DecisionMade{ID: "d2", Text: "Gửi thông báo kết luận trong tuần"},
		meeting.ItemNoted{Item: "closing", Note: "Thư ký đọc lại kết luận, các thành viên nhất trí"})
	h.at(8, 45, meeting.ItemFinished{Item: "closing"}, meeting.Closed{})
	h.says("## Báo cáo", "# Kết luận, giao nhiệm vụ:\nGiám đốc ghi nhận", "1. Giữ lịch", "2. Gửi thông báo",
		"Nhiệm vụ:", "Thư ký đọc lại kết luận", "Cuộc họp kết thúc").
		never("## 4", "Thông qua kết luận, kết thúc", "chưa tiến hành")
	if text := strings.Join(lines(Minutes(h.m)), "\n"); strings.Count(text, "Kết luận, giao nhiệm vụ") != 1 || strings.Count(text, "Giữ lịch") != 1 {
		t.Errorf("something stands twice:\n%s", text)
	}
}

// TestACorrectedNameReachesEveryPlace where that person is named: as chair, secretary, teller and speaker.
func TestACorrectedNameReachesEveryPlace(t *testing.T) {
	h := concluding(t)
	h.at(8, 40, meeting.OfficerAdded{
		Officer: meeting.Officer{ID: "teller", Role: meeting.Teller, Person: meeting.Person{Name: "Nguyễn Thị Hạnh"}},
	})
	for i, called := range []string{"Trần Văn Ân", "Nguyễn Thị Hằng", "", "", "", "Hồ Thị Giàng"} {
		if u := h.m.Units[i].NewUnit; called != "" {
			u.Name = called
			h.at(8, 41, meeting.UnitChanged{NewUnit: u})
		}
	}
	h.says("Chủ trì (chủ tọa): Ông Trần Văn Ân", "Thư ký (người ghi biên bản): Bà Hồ Thị Giàng",
		"Tổ kiểm phiếu: Bà Nguyễn Thị Hằng", "Bà Nguyễn Thị Hằng phát biểu").
		never("Trần Văn An", "Hạnh", "Giang")
	if s := Minutes(h.m).Signatures; s[0].Name != "Hồ Thị Giàng" || s[1].Name != "Trần Văn Ân" {
		t.Errorf("the minutes are signed by %+v", s)
	}
}
