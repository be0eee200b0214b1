package papertest

import (
	"strings"
	"testing"

	"thuky/meeting"
	"thuky/meeting/tally"
)

// NewCongress returns a congress of five delegates and one who joins late. It
// has two chairs, and has elected two of three candidates to its committee. The
// vote on its resolution is open.
func NewCongress(t *testing.T, meetingNoun string) *Meeting {
	t.Helper()
	h := NewMeeting(t, func(s *meeting.Setup) {
		s.Info.Title = "Đại hội Công đoàn Công ty Mẫu lần thứ V, nhiệm kỳ 2024 - 2029"
		s.Info.Organisation, s.Info.Symbol = "Công đoàn Công ty Mẫu", "BB-ĐH"
		s.Info.Settings, s.Guests = meeting.Settings{Persons: true, Member: "đại biểu", Called: meetingNoun}, nil
		s.Units = ParsePersonMembers("ông Trần Văn An, Quản đốc", "bà Nguyễn Thị Hạnh, Kế toán",
			"ông Lê Văn Bình, Thợ in",
			"bà Đỗ Thị Dung", "ông Vũ Văn Em")
		s.Officers = []meeting.Officer{
			{ID: "chair", Role: meeting.Chair, Person: meeting.Person{Name: "Trần Văn An"}},
			{ID: "second", Role: meeting.Chair, Person: meeting.Person{Name: "Nguyễn Thị Hạnh"}},
			{ID: "secretary", Role: meeting.Secretary, Person: meeting.Person{Name: "Đỗ Thị Dung"}},
			{ID: "teller", Role: meeting.HeadTeller, Person: meeting.Person{Name: "Vũ Văn Em"}},
		}
		s.Elections = s.Elections[:1]
		s.Elections[0].Name, s.Elections[0].Official, s.Elections[0].Office = "Ban Chấp hành", "", meeting.DeputyOffice
		s.Elections[0].Rule.Quota, s.Elections[0].Rule.Marks = 2, 2
	})

	h.At(7, 55, meeting.UnitsMarked{Units: []meeting.ID{"p1", "p2", "p3", "p4", "p5"}, Status: meeting.Present}).
		At(8, 0, meeting.ItemBegun{Item: "roll"}).At(8, 5, meeting.ItemBegun{Item: "vote"})

	rule := meeting.MotionRule()
	move := func(minute int, id meeting.ID, question string, agree, against int) {
		h.At(8, minute, meeting.RoundOpened{ID: id, Question: question, Rule: &rule}).
			CountHands(8, minute+1, id, agree, against, 0)
	}
	move(6, "m1", "Bầu Đoàn Chủ tịch gồm Trần Văn An, Nguyễn Thị Hạnh", 5, 0)
	move(8, "m2", "Thông qua Báo cáo của Ban Chấp hành khóa IV", 5, 0)
	move(10, "m3", "Tăng đoàn phí", 1, 4)

	h.At(8, 20, meeting.MembershipChanged{
		Unit: "p6", Name: "Hồ Thị Giang", Status: meeting.Present, How: meeting.CoOpted,
	})
	for _, n := range []meeting.ID{"p1", "p2", "p3"} {
		h.At(8, 30, meeting.Nominated{Election: "flag", ID: "n" + n, Unit: n})
	}
	h.At(8, 31, meeting.NominationsClosed{Election: "flag"}).
		EnterBallots(9, "r1", "110", "110", "110", "110", "101", "011").
		Declare(9, 30, "r1", "")

	h.At(9, 35, meeting.RoundOpened{ID: "m4", Question: "Thông qua Nghị quyết Đại hội", Rule: &rule})
	return h
}

// ClosedStaffMeeting returns a closed monthly staff meeting (họp giao ban) of
// six people.
func ClosedStaffMeeting(t *testing.T) *Meeting {
	return NewStaffMeeting(t).At(8, 45, meeting.ItemFinished{Item: "concluding"}, meeting.Closed{Draft: true})
}

// NewStaffMeeting returns the meeting of ClosedStaffMeeting during its last
// item.
func NewStaffMeeting(t *testing.T) *Meeting {
	t.Helper()
	h := NewMeeting(t, func(s *meeting.Setup) {
		s.Info.Title, s.Info.Organisation = "Họp giao ban tháng 12", "Sở Ngoại vụ"
		s.Info.Head, s.Info.Deputy = "Thủ trưởng", "Phó Thủ trưởng"
		s.Info.Place, s.Info.Symbol = "Phòng họp tầng 2", "BB-SNgV"
		s.Info.Settings = meeting.Settings{
			Persons: true, Member: "thành viên", Called: "cuộc họp", Every: meeting.Monthly,
		}
		s.Elections = nil
		s.Units = ParsePersonMembers("ông Trần Văn An, Giám đốc", "bà Nguyễn Thị Hạnh, Trưởng phòng Tổ chức",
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
			{ID: "roll", Name: "Điểm danh", Type: meeting.RollCall, Who: "Thư ký"},
			{ID: "before", Name: "Kiểm điểm nhiệm vụ đã giao", Type: meeting.FollowUp, Who: "Thư ký"},
			{ID: "reports", Name: "Báo cáo công việc, khó khăn, đề xuất", Type: meeting.Report, Who: "Các thành viên"},
			{ID: "concluding", Name: "Kết luận, giao nhiệm vụ", Type: meeting.Directing, Who: "Chủ trì"},
		}
	})

	return h.At(7, 30, meeting.FollowUpsCarried{FollowUps: []meeting.CarriedFollowUp{{
		ID: "old", Text: "Rà soát hộ chiếu công vụ", Owner: "Văn phòng",
		Origin: "Họp giao ban tháng 11",
	}}}).
		At(8, 0, meeting.UnitsMarked{Units: []meeting.ID{"p1", "p2", "p4", "p6"}, Status: meeting.Present},
			meeting.UnitsMarked{Units: []meeting.ID{"p3"}, Status: meeting.Excused}).
		At(8, 1, meeting.ItemBegun{Item: "roll"}).
		At(8, 3, meeting.ItemBegun{Item: "before"}).
		At(8, 10, meeting.ItemBegun{Item: "reports"},
			meeting.UnitsMarked{Units: []meeting.ID{"p5"}, Status: meeting.Present}).
		At(8, 11, meeting.ItemNoted{
			Item: "reports", Note: "Sở Ngoại vụ, đơn vị chủ trì Hội nghị hợp tác, đã gửi giấy mời",
		}).
		At(8, 12,
			meeting.SpeechQueued{
				ID: "s1", Speaker: "Nguyễn Thị Hạnh", Unit: "p2", Topic: "tuyển dụng",
			},
			meeting.SpeechBegun{Speech: "s1"}).
		At(8, 15, meeting.SpeechEnded{Speech: "s1"}).
		At(8, 30, meeting.ItemBegun{Item: "concluding"},
			meeting.DecisionMade{ID: "d1", Text: "Giữ lịch họp giao ban vào thứ Hai đầu tháng"}).
		At(8, 31, meeting.ActionGiven{
			ID: "v1", Text: "trình kế hoạch tuyển dụng", Owner: "Phòng Tổ chức", Due: "2024-12-20",
		})
}

// ParsePersonMembers returns members who are people, from strings such as "bà
// Nguyễn Thị Hạnh, Trưởng phòng".
func ParsePersonMembers(descriptions ...string) []meeting.NewUnit {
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

// ClosedCouncil returns a closed council (Hội đồng) that decided an award by
// secret ballot. A substitute attended for one member.
func ClosedCouncil(t *testing.T) *Meeting {
	t.Helper()
	h := NewMeeting(t, func(s *meeting.Setup) {
		s.Info.Title = "Phiên họp xét khen thưởng năm 2024"
		s.Info.Organisation = "Hội đồng Thi đua - Khen thưởng Sở Ngoại vụ"
		s.Info.Head, s.Info.Deputy = "Chủ tịch Hội đồng", "Phó Chủ tịch Hội đồng"
		s.Info.Symbol, s.Info.Settings = "BB-HĐTĐKT", meeting.Settings{
			Persons: true, Member: "ủy viên", Called: "phiên họp",
		}
		s.Units = ParsePersonMembers("ông Trần Văn An, Chủ tịch Hội đồng", "bà Nguyễn Thị Hạnh, Trưởng phòng Tổ chức",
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
		s.Elections[0].Rule.Threshold, s.Elections[0].Rule.Strict = tally.Fraction{Num: 4, Den: 5}, false
	})

	h.At(7, 50, meeting.SubstituteNamed{
		Unit:      "p5",
		Person:    meeting.Person{Honorific: "bà", Name: "Mai Thị Lan", Office: "Phó phòng"},
		Authority: "12/GUQ",
	}).
		At(7, 55, meeting.UnitsMarked{Units: []meeting.ID{"p1", "p2", "p4", "p5"}, Status: meeting.Present},
			meeting.UnitsMarked{Units: []meeting.ID{"p3"}, Status: meeting.Excused}).
		At(8, 0, meeting.ItemBegun{Item: "roll"}).At(8, 5, meeting.ItemBegun{Item: "vote"})

	for _, n := range []meeting.NewNominee{{ID: "n1", Name: "Phòng Hợp tác"}, {ID: "n2", Unit: "p4"}} {
		h.At(8, 6, meeting.Nominated{Election: "flag", NewNominee: n})
	}
	return h.At(8, 7, meeting.NominationsClosed{Election: "flag"}).EnterBallots(9, "r1", "11", "11", "10", "10").
		Declare(9, 30, "r1", "").
		At(9, 40, meeting.ItemFinished{Item: "vote"}, meeting.Closed{Draft: true})
}
