package paper

import (
	"slices"
	"strings"
	"testing"

	"thuky/meeting"
	"thuky/meeting/tally"
)

// meetingReadyToVote returns a meeting whose nominations have closed and whose
// item "vote" is running.
func meetingReadyToVote(t *testing.T, change ...func(*meeting.Setup)) *testMeeting {
	t.Helper()
	return newTestMeeting(t, change...).callRoll().nominateFour().at(8, 30, meeting.ItemBegun{Item: "vote"})
}

func TestMinutes_SecretBallotFromNomineesToResult(t *testing.T) {
	h := meetingReadyToVote(t).enterBallots(9, "r", "1100", "1100", "1010", "1110", "....")
	h.wantMinutes("### Bỏ phiếu kín đề nghị tặng Cờ thi đua", "Cờ thi đua: có 04 đơn vị được giới thiệu:",
		"- Sở B (Sở E đề cử);",
		"Bắt đầu lúc 09 giờ 00.", "có mặt khi bỏ phiếu: 05. Tổ kiểm phiếu đang kiểm phiếu.").
		wantNotInMinutes("hợp lệ: 0", "Kết luận", "| 3 |")
	h.declare(9, 30, "r", "").wantMinutes(
		"Tổng số đơn vị thành viên: 05; có mặt khi bỏ phiếu: 05. Số phiếu phát ra: 05; thu về: 05; hợp lệ: 04 (trong đó không đánh dấu: 01); "+
			"không hợp lệ: 01 (đánh dấu quá số lượng: 01).",
		"Cần trên 1/2 tổng số 05 đơn vị thành viên: 03 phiếu.",
		"1 | Sở A | 3 | 0 | 1 | 60% | Đạt", "2 | Sở B | 2 | 1 | 1 | 40% | Không đạt",
		"Kết luận (công bố lúc 09 giờ 30): Hội nghị đề nghị tặng Cờ thi đua cho 01 đơn vị: "+
			"Sở A (03 phiếu, 60%). Còn 01 chỉ tiêu chưa có đơn vị nào đạt.",
		"1. Đề nghị tặng Cờ thi đua cho 01 đơn vị: Sở A. Còn 01 chỉ tiêu chưa có đơn vị nào đạt.")
}

func TestMinutes_TieAndRunOff(t *testing.T) {
	h := meetingReadyToVote(t, func(s *meeting.Setup) { s.Titles[0].Rule.Marks = 0 }).
		enterBallots(9, "r", "1111", "1110", "1110", "1000", "1000").declare(9, 30, "r", "").
		wantMinutes("2 | Sở B | 3 | 2 | 0 | 60% | Bằng phiếu",
			"Sở A (05 phiếu, 100%). Có 02 đơn vị bằng phiếu (cùng được 03 phiếu) cho 01 chỉ tiêu: Sở B; Sở C.")
	h.enterBallots(10, "again", "10", "10", "10", "01", "01").declare(10, 30, "again", "").
		wantMinutes("### Bỏ phiếu kín đề nghị tặng Cờ thi đua, lần 2",
			"Bỏ phiếu lại cho 01 chỉ tiêu, giữa 02 đơn vị bằng phiếu ở lần 1: Sở B; Sở C.", "lấy không quá 01",
			"1 | Sở B | 3 | 2 | 0 | 60% | Đạt",
			"Kết quả chung: Hội nghị đề nghị tặng Cờ thi đua cho 02 đơn vị: Sở A; Sở B.",
			"1. Đề nghị tặng Cờ thi đua cho 02 đơn vị: Sở A; Sở B.").wantNotInMinutes("\n2. ")
	h.at(10, 40, meeting.RoundVoided{Round: "again", Reason: "phiếu in sai"}).
		wantMinutes("1. Đề nghị tặng Cờ thi đua cho 01 đơn vị: Sở A. Có 02 đơn vị bằng phiếu")
}

func TestMinutes_OldRecordsHaveDecisionPerRound(t *testing.T) {
	declare := func(h *testMeeting, hour int, id meeting.ID) {
		b, err := h.m.Declare(h.m.Round(id), "")
		if err != nil {
			t.Fatal(err)
		}
		b.Decision = ""
		h.at(hour, 30, b)
	}
	h := meetingReadyToVote(t, func(s *meeting.Setup) { s.Titles[0].Rule.Marks, s.Titles[0].Rule.Quota = 0, 3 }).
		enterBallots(9, "r", "1000", "1000", "1000", "1000", "1000")
	declare(h, 9, "r")
	h.enterBallots(10, "again", "110", "110", "110", "000", "000")
	declare(h, 10, "again")
	h.wantMinutes("\n1. Đề nghị tặng Cờ thi đua cho 01 đơn vị: Sở A. Còn 02 chỉ tiêu",
		"\n2. Đề nghị tặng Cờ thi đua cho 02 đơn vị: Sở B; Sở C.")
	h = meetingReadyToVote(t, func(s *meeting.Setup) { s.Titles[0].Rule.Marks = 0 }).
		enterBallots(9, "r", "1111", "1110", "1110", "1000", "1000")
	declare(h, 9, "r")
	h.at(9, 40, meeting.RoundSettled{
		ID: "s", Round: "r", Way: meeting.ChairWay, Chosen: []meeting.ID{"n-c"}, Reason: "theo quy chế",
	}).
		wantMinutes("\n1. Đề nghị tặng Cờ thi đua cho 01 đơn vị: Sở A.",
			"\n2. Đề nghị tặng Cờ thi đua cho 01 đơn vị, theo kết luận của chủ tọa")
}

func TestMinutes_NoWinner(t *testing.T) {
	meetingReadyToVote(t).enterBallots(9, "r", "0000", "0000", "0000", "0000", "1000").declare(9, 30, "r", "").
		wantMinutes("Chưa chọn được đơn vị nào để đề nghị tặng Cờ thi đua. Còn 02 chỉ tiêu chưa có đơn vị nào đạt.",
			"\n1. Chưa chọn được").
		enterBallots(10, "again", "1100", "1100", "1100", "1100", "1000").declare(10, 30, "again", "").
		wantMinutes("\n1. Đề nghị tặng Cờ thi đua cho 02 đơn vị: Sở A; Sở B.\n").
		wantNotInMinutes("\n1. Chưa chọn được", "\n2. ")
}

func TestMinutes_MorePassThanSeats(t *testing.T) {
	meetingReadyToVote(t, func(s *meeting.Setup) { s.Titles[0].Rule.Marks = 0 }).
		enterBallots(9, "r", "1110", "1110", "1110", "1100", "1000").declare(9, 30, "r", "").
		wantMinutes("3 | Sở C | 3 | 2 | 0 | 60% | Đạt, ngoài số lượng",
			"cho 02 đơn vị, theo số phiếu từ cao xuống thấp: Sở A (05 phiếu, 100%); Sở B (04 phiếu, 80%).")
}

func TestMinutes_VoidRounds(t *testing.T) {
	h := meetingReadyToVote(t).enterBallots(9, "r1", "1100", "1100", "1100", "1100", "1100").
		at(9, 20, meeting.RoundVoided{Round: "r1", Reason: "phiếu in sai"}).
		wantMinutes("Lần bỏ phiếu này bị hủy trước khi công bố kết quả (lúc 09 giờ 20). Lý do: phiếu in sai.").
		wantNotInMinutes("Kết luận", "Cần trên")
	h.enterBallots(10, "r2", "1100", "1100", "1100", "1100", "1100").declare(10, 30, "r2", "").
		at(10, 40, meeting.RoundVoided{Round: "r2", Reason: "sai danh sách."}).
		wantMinutes("lần 2", "Lần này thay lần 1 đã bị hủy.", "1 | Sở A | 5 | 0 | 0 | 100% | Đạt",
			"Kết quả lần này bị hủy (lúc 10 giờ 40). Lý do: sai danh sách.",
			"1. Đề nghị tặng Cờ thi đua cho 02 đơn vị: Sở A; Sở B. (Không còn hiệu lực. Lý do: sai danh sách.)").
		wantNotInMinutes("Kết luận")
}

func TestMinutes_CorrectedPapersAndDiscrepancies(t *testing.T) {
	h := meetingReadyToVote(t).enterBallots(9, "r", "1100", "1100", "1100", "1100", "0011")
	h.at(9, 20, meeting.PapersIssued{Round: "r", Issued: 6},
		meeting.PaperMended{Round: "r", Paper: 5, Marks: h.parseMarks("1001"), Reason: "đọc nhầm"}).
		declare(9, 30, "r", "kiểm lại hai lần").
		wantMinutes(
			"Số liệu chưa khớp: số phiếu phát ra nhiều hơn số đơn vị thành viên; số phiếu phát ra nhiều hơn số đơn vị tham gia bỏ phiếu. Chủ tọa cho công bố kết quả, lý do: kiểm lại hai lần.").
		wantNotInMinutes("nhập sai")
	wantInOrder(t, onlyDocument(t, Logs(h.m)), "Phiếu nhập sai đã sửa", "(lý do: đọc nhầm)")
}

// TestMinutes_EachVoteHasItsOwnBase checks that a member who left does not
// count in later votes.
func TestMinutes_EachVoteHasItsOwnBase(t *testing.T) {
	motion := func(h *testMeeting, hour int, id meeting.ID, agree, disagree int, question string) {
		rule := meeting.MotionRule()
		h.at(hour, 0, meeting.RoundOpened{ID: id, Question: question, Rule: &rule},
			meeting.TotalsEntered{Round: id, Totals: tally.Totals{
				Returned: agree + disagree,
				Valid:    agree + disagree,
				Names:    []tally.Votes{{Agree: agree, Disagree: disagree}},
			}}).declare(hour, 1, id, "")
	}
	h := newTestMeeting(t).callRoll()
	motion(h, 9, "m1", 3, 2, "Thông qua chương trình")
	h.at(9, 30, meeting.UnitsMarked{Units: []meeting.ID{"e"}, Status: meeting.Left})
	motion(h, 10, "m2", 2, 2, "Nghỉ sớm")
	h.wantMinutes(
		"“Thông qua chương trình”. Tổng số đơn vị thành viên: 05; có mặt khi biểu quyết: 05. Đồng ý: 03; không đồng ý: 02; không ý kiến: 0. "+
			"Cần trên 1/2 tổng số 05 đơn vị có mặt: 03 ý kiến đồng ý. Được 03 (60%). Hội nghị thông qua.",
		"có mặt khi biểu quyết: 04.",
		"Cần trên 1/2 tổng số 04 đơn vị có mặt: 03 ý kiến đồng ý. Được 02 (50%). Hội nghị không thông qua.",
		"1. Thông qua chương trình.", "2. Không thông qua: Nghỉ sớm.")
	h.at(11, 0, meeting.RoundVoided{Round: "m1", Reason: "đếm sai"}).
		wantMinutes("Kết quả lần này bị hủy (lúc 11 giờ 00). Lý do: đếm sai.",
			"1. Thông qua chương trình. (Không còn hiệu lực.")
}

func TestMinutes_NominationsUnderTheirItem(t *testing.T) {
	h := newTestMeeting(t, func(s *meeting.Setup) {
		s.Items[1].Part = meeting.Nomination
		flag := s.Titles[0]
		flag.ID, flag.Name, flag.Official, flag.From = "state", "Cờ Chính phủ", "Cờ thi đua của Chính phủ", "flag"
		s.Titles = append(s.Titles, flag)
	}).callRoll().at(8, 8, meeting.ItemBegun{Item: "talk"}).
		at(8, 9, meeting.Nominated{Title: "flag", NewNominee: meeting.NewNominee{ID: "n-e", Unit: "e", By: "sở E"}},
			meeting.NomineeRuled{Title: "flag", Nominee: "n-e", Standing: meeting.Withdrawn}).
		nominateFour()
	h.at(8, 30, meeting.ItemBegun{Item: "vote"}).enterBallots(9, "r", "1100", "1100", "1100", "1100", "1100").
		declare(9, 30, "r", "").
		at(9, 40,
			meeting.NomineeRuled{
				Title: "state", Nominee: "n-b", Standing: meeting.Ineligible, Reason: "chưa đủ hai năm",
			},
			meeting.NominationsClosed{Title: "state"}, meeting.RoundOpened{ID: "s", Title: "state"})
	h.wantMinutes("## 2. Thảo luận", "Cờ thi đua: có 05 đơn vị được giới thiệu:", "- Sở E (tự đăng ký), xin rút;",
		"- Sở A;",
		"- Sở B (Sở E đề cử);", "- Sở D.", "Hội nghị chốt danh sách gồm 04 đơn vị.",
		"## 3. Bỏ phiếu", "### Bỏ phiếu kín đề nghị tặng Cờ thi đua của Chính phủ",
		"Danh sách bỏ phiếu gồm các đơn vị đã được chọn để đề nghị tặng Cờ thi đua.",
		"- Sở B, không đủ điều kiện (lý do: chưa đủ hai năm).")
}

// TestMinutes_NomineeWithoutNominator checks that a nominee with no recorded
// nominator is not called self-nominated.
func TestMinutes_NomineeWithoutNominator(t *testing.T) {
	newFederation(t).at(8, 0, meeting.ItemBegun{Item: "names"},
		meeting.Nominated{Title: "flag", NewNominee: meeting.NewNominee{ID: "n-a", Unit: "a", By: "Region A"}},
		meeting.Nominated{Title: "flag", NewNominee: meeting.NewNominee{ID: "n-b", Unit: "b", By: "Region E"}},
		meeting.Nominated{Title: "flag", NewNominee: meeting.NewNominee{ID: "n-c", Unit: "c"}}).
		wantMinutes("Region A (self-nominated), Region B (nominated by Region E) and Region C.")
}

// TestMinutes_CitesRuleSourceWhileInForce also checks that an organisation's
// own rules are always cited.
func TestMinutes_CitesRuleSourceWhileInForce(t *testing.T) {
	for source, cited := range map[string]bool{
		"Nghị định 98/2023/NĐ-CP, Điều 30": true,
		"Nghị định 91/2017/NĐ-CP, Điều 45": false, // no longer in force at this meeting in 2024
		"Quy chế của Cụm":                  true,
	} {
		h := newTestMeeting(t, func(s *meeting.Setup) { s.Titles[0].Rule.Source = source }).callRoll().nominateFour().
			enterBallots(9, "r", "1100")
		if cited {
			h.wantMinutes("Căn cứ: " + source + ".")
		} else {
			h.wantNotInMinutes("Căn cứ")
		}
	}
}

func TestMinutes_PostponedMotionIsNotIntroducedAgain(t *testing.T) {
	newTestMeeting(t, func(s *meeting.Setup) { s.Items[1].Name = "Nội dung đã hoãn: “Mua 02 máy tính”" }).callRoll().
		at(8, 10, meeting.ItemBegun{Item: "talk"}).moveMotion(8, 11, "m1", "Mua 02 máy tính", meeting.Motion{}).
		moveMotion(8, 12, "m2", "thay “02 máy tính” bằng “03 máy tính”",
			meeting.Motion{Amends: "m1", Reads: "Mua 03 máy tính"}).
		countHands(8, 13, "m2", 4, 1, 0).
		countHands(8, 14, "m1", 5, 0, 0).
		wantMinutes("## 2. Nội dung đã hoãn: “Mua 02 máy tính”", "Hội nghị xem xét tiếp nội dung đã hoãn.",
			"về đề nghị sửa đổi: thay", "“Mua 03 máy tính”").
		wantNotInMinutes("Nội dung đưa ra")
}

// withMethod returns an option that sets the first award's voting method. If
// recuse is set, members may not vote on themselves.
func withMethod(method meeting.Method, recuse bool) func(*meeting.Setup) {
	return func(s *meeting.Setup) { s.Titles[0].Rule.Method, s.Titles[0].Rule.Recuse = method, recuse }
}

func (h *testMeeting) castVote(id, unit meeting.ID, marks string) *testMeeting {
	h.t.Helper()
	return h.at(9, 5, meeting.VoteCast{Round: id, Unit: unit, Marks: h.parseMarks(marks)})
}

func TestMinutes_ShowOfHandsWithRecusal(t *testing.T) {
	h := meetingReadyToVote(t, withMethod(meeting.ShowOfHands, true))
	h.at(9, 0, meeting.RoundOpened{ID: "r", Title: "flag"}, meeting.TotalsEntered{Round: "r", Totals: tally.Totals{
		Returned: 5, Valid: 5, Names: []tally.Votes{
			{Agree: 4, Recused: 1, Computed: tally.Agree},
			{Agree: 3, Disagree: 1, Recused: 1},
			{Agree: 1, Disagree: 3, Recused: 1, Computed: tally.Disagree},
			{Disagree: 3, None: 1, Recused: 1},
		},
	}}).declare(9, 30, "r", "").
		wantMinutes("### Biểu quyết giơ tay đề nghị tặng Cờ thi đua",
			"được chọn khi số đồng ý đạt trên 1/2 tổng số đơn vị thành viên; lấy không quá 02 chỉ tiêu theo thứ tự số tán thành từ cao xuống thấp; đơn vị không biểu quyết về chính đơn vị mình.",
			"Cần trên 1/2 tổng số 04 đơn vị thành viên (không tính 01 đơn vị không biểu quyết về chính đơn vị mình): 03 ý kiến đồng ý.",
			"1 | Sở A | 4 (*) | 0 | 0 | 1 | 100% | Đạt", "3 | Sở C | 1 | 3 (*) | 0 | 1 | 25% | Không đạt",
			"(*) Số đồng ý là số còn lại, không đếm riêng.", "(*) Số không đồng ý là số còn lại").
		wantNotInMinutes("phát ra", "không đánh dấu", "Riêng")
}

// TestMinutes_OnlyHandsInFavourCounted checks that uncounted votes have no
// number or percentage.
func TestMinutes_OnlyHandsInFavourCounted(t *testing.T) {
	cast := func(s *meeting.Setup) { s.Titles[0].Rule.Base = tally.Cast }
	h := meetingReadyToVote(t, withMethod(meeting.ShowOfHands, false), cast)
	h.at(9, 0, meeting.RoundOpened{ID: "r", Title: "flag"}, meeting.TotalsEntered{Round: "r", Totals: tally.Totals{
		Returned: 5,
		Valid:    5,
		Names: []tally.Votes{
			{Agree: 4, Uncounted: 1}, {Agree: 3, Disagree: 1, None: 1}, {Uncounted: 5}, {Agree: 1, Disagree: 4},
		},
	}}).declare(9, 30, "r", "").
		wantMinutes("1 | Sở A | 4 | – | – | 1 | – | – |  | Đạt", "2 | Sở B | 3 | 1 | 1 | 0 | 4 | 3 | 75% | Đạt",
			"3 | Sở C | 0 | – | – | 5 | – | – |  | Không đạt")
}

func TestMinutes_RollCallByMember(t *testing.T) {
	h := newTestMeeting(t, withMethod(meeting.RollCallVote, true)).callRoll().
		at(8, 10, meeting.Nominated{Title: "flag", NewNominee: meeting.NewNominee{ID: "n-a", Unit: "a"}},
			meeting.Nominated{Title: "flag", NewNominee: meeting.NewNominee{ID: "n-f", Name: "Phòng F"}},
			meeting.NominationsClosed{Title: "flag"}).
		at(8, 30, meeting.ItemBegun{Item: "vote"}).at(9, 0, meeting.RoundOpened{ID: "r", Title: "flag"})
	h.castVote("r", "a", ".1").castVote("r", "b", "10").castVote("r", "b", "11").castVote("r", "c", "11").
		castVote("r", "d", "1.").
		declare(9, 30, "r", "").
		wantMinutes("### Biểu quyết gọi tên đề nghị tặng Cờ thi đua", "Ý kiến của từng đơn vị khi được gọi tên:",
			"1 | Sở A | Không biểu quyết | Đồng ý | ",
			"2 | Sở B | Đồng ý | Đồng ý | Đổi ý kiến 01 lần; ghi ý kiến cuối cùng",
			"4 | Sở D | Đồng ý | Không ý kiến | ",
			"5 | Sở E | Không trả lời | Không trả lời | Không trả lời thì tính là không ý kiến",
			"Cần trên 1/2 tổng số 05 đơn vị thành viên: 03 ý kiến đồng ý.",
			"Riêng Sở A: cần trên 1/2 tổng số 04 đơn vị thành viên (không tính 01 đơn vị không biểu quyết về chính đơn vị mình): 03 ý kiến đồng ý.",
			"1 | Sở A | 3 | 0 | 1 | 1 | 4 | 3 | 75% | Đạt", "2 | Phòng F | 3 | 0 | 2 | 0 | 5 | 3 | 60% | Đạt",
			"cho 02 tập thể, theo số tán thành từ cao xuống thấp: Sở A (03 ý kiến đồng ý, 75%); Phòng F (03 ý kiến đồng ý, 60%).")
}

func TestMinutes_RollCallOnMotion(t *testing.T) {
	rule := meeting.MotionRule()
	rule.Method = meeting.RollCallVote
	h := newTestMeeting(t).callRoll().
		at(9, 0, meeting.RoundOpened{ID: "m", Question: "Thông qua quy chế", Rule: &rule}).
		wantMinutes("Hội nghị đang biểu quyết.")
	for _, u := range []meeting.ID{"a", "b", "c"} {
		h.castVote("m", u, "1")
	}
	h.castVote("m", "d", "0").castVote("m", "e", ".").declare(9, 10, "m", "").
		wantMinutes("Lúc 09 giờ 00, Hội nghị biểu quyết gọi tên: “Thông qua quy chế”.",
			"Đồng ý: 03; không đồng ý: 01; không ý kiến: 01.",
			"Hội nghị thông qua.", "3 | Sở C | Đồng ý", "4 | Sở D | Không đồng ý", "5 | Sở E | Không ý kiến",
			"1. Thông qua quy chế.")
}

// TestMinutes_RollCallTablesAreNamedAfterMotions checks that tables with equal
// answers can be told apart when they are exported alone.
func TestMinutes_RollCallTablesAreNamedAfterMotions(t *testing.T) {
	rule := meeting.MotionRule()
	rule.Method = meeting.RollCallVote
	h := newTestMeeting(t).callRoll()
	for i, motion := range []string{"thông qua quy chế.", "Nghỉ sớm"} {
		id := []meeting.ID{"m1", "m2"}[i]
		h.at(9, 10*i, meeting.RoundOpened{ID: id, Question: motion, Rule: &rule})
		for _, u := range h.m.Units {
			h.at(9, 10*i+1, meeting.VoteCast{Round: id, Unit: u.ID, Marks: h.parseMarks("1")})
		}
		h.declare(9, 10*i+2, id, "")
	}
	var names []string
	for _, b := range Minutes(h.m).Body {
		if table, ok := b.(Table); ok && table.Name != "" {
			names = append(names, table.Name)
		}
	}
	if !slices.Equal(names, []string{"Thông qua quy chế", "Nghỉ sớm"}) {
		t.Errorf("%q", names)
	}
}

// TestMinutes_RollCallOnManyCandidates checks that the columns are numbered and
// split over several tables.
func TestMinutes_RollCallOnManyCandidates(t *testing.T) {
	h := newTestMeeting(t, withMethod(meeting.RollCallVote, false)).callRoll()
	for i := range 12 {
		h.at(8, 10, meeting.Nominated{
			Title: "flag",
			NewNominee: meeting.NewNominee{
				ID: meeting.ID("n" + string(rune('a'+i))), Name: "Lê " + string(rune('A'+i)),
			},
		})
	}
	h.at(8, 11, meeting.NominationsClosed{Title: "flag"}, meeting.ItemBegun{Item: "vote"},
		meeting.RoundOpened{ID: "r", Title: "flag"})
	h.castVote("r", "a", "11..........").castVote("r", "b", "110000000000").castVote("r", "b", "111111111111").
		castVote("r", "c", "111111111111").
		declare(9, 30, "r", "").
		wantMinutes("Ký hiệu: Đ là đồng ý", "Các cột theo số thứ tự trong danh sách: (1) Lê A; (2) Lê B;", "(12) Lê L.",
			"1 | Sở A | Đ | Đ | – | – | – | – | – | – | – | –\n", "1 | Sở A | – | – | \n",
			"2 | Sở B | Đ | Đ | Đổi ý kiến 01 lần")
	for _, b := range Minutes(h.m).Body {
		if table, ok := b.(Table); ok && len(table.Columns) > 13 {
			t.Errorf("%d columns side by side", len(table.Columns))
		}
	}
}

func TestMinutes_ConsensusHasNoFigures(t *testing.T) {
	decided := func(agreed bool) *testMeeting {
		h := newTestMeeting(t, withMethod(meeting.Consensus, false)).callRoll().at(8, 10,
			meeting.Nominated{Title: "flag", NewNominee: meeting.NewNominee{ID: "n-a", Unit: "a"}},
			meeting.NominationsClosed{Title: "flag"}).
			at(8, 30, meeting.ItemBegun{Item: "vote"}).at(9, 0, meeting.RoundOpened{ID: "r", Title: "flag"}).
			wantMinutes("Hội nghị đang biểu quyết.")
		return h.at(9, 1, meeting.ConsensusAsked{Round: "r", Agreed: agreed}).declare(9, 2, "r", "").
			wantNotInMinutes("phiếu, ", "Cần ", "Không đạt", "0%")
	}
	decided(true).wantMinutes("### Lấy ý kiến nhất trí đề nghị tặng Cờ thi đua",
		"Thể lệ: chủ trì hỏi ý kiến chung của Hội nghị, không đếm số.",
		"Chủ trì hỏi: Hội nghị có nhất trí đề nghị tặng Cờ thi đua cho 01 đơn vị: Sở A? Hội nghị nhất trí.",
		"Hội nghị nhất trí đề nghị tặng Cờ thi đua cho 01 đơn vị: Sở A.",
		"1. Đề nghị tặng Cờ thi đua cho 01 đơn vị: Sở A.")
	decided(false).wantMinutes("Hội nghị không nhất trí.",
		"Chưa chọn được đơn vị nào để đề nghị tặng Cờ thi đua. Còn 02 chỉ tiêu.")
}

func TestMinutes_ConsensusOnMotion(t *testing.T) {
	rule := meeting.MotionRule()
	rule.Method = meeting.Consensus
	h := newTestMeeting(t).callRoll()
	for i, agreed := range []bool{true, false} {
		id := meeting.ID("m" + string(rune('1'+i)))
		h.at(9, i, meeting.RoundOpened{ID: id, Question: "Nghỉ giải lao", Rule: &rule},
			meeting.ConsensusAsked{Round: id, Agreed: agreed}).
			declare(9, i, id, "")
	}
	h.wantMinutes(
		"Lúc 09 giờ 00, chủ trì hỏi ý kiến Hội nghị: “Nghỉ giải lao”. Tổng số đơn vị thành viên: 05; có mặt khi lấy ý kiến: 05. Hội nghị nhất trí.",
		"Lúc 09 giờ 01", "Hội nghị không nhất trí.", "1. Thông qua: Nghỉ giải lao.",
		"2. Không thông qua: Nghỉ giải lao.").
		wantNotInMinutes("Đồng ý:", "Cần ")
	h.at(9, 30, meeting.RoundVoided{Round: "m1", Reason: "hỏi nhầm"}).
		wantMinutes("Kết quả lần này bị hủy (lúc 09 giờ 30). Lý do: hỏi nhầm.")
}

func TestMinutes_HandsCalculatedAsRemainder(t *testing.T) {
	rule := meeting.MotionRule()
	newTestMeeting(t).callRoll().at(9, 0, meeting.RoundOpened{ID: "m", Question: "Nghỉ", Rule: &rule},
		meeting.TotalsEntered{Round: "m", Totals: tally.Totals{
			Returned: 5, Valid: 5, Names: []tally.Votes{{Agree: 4, Disagree: 1, Computed: tally.Agree}},
		}}).declare(9, 1, "m", "").
		wantMinutes(
			"Đồng ý: 04; không đồng ý: 01; không ý kiến: 0. Số đồng ý là số còn lại, không đếm riêng. Cần trên 1/2 tổng số 05")
}

func TestMinutes_MoreHandsThanMembers(t *testing.T) {
	rule := meeting.MotionRule()
	newTestMeeting(t).callRoll().at(9, 0, meeting.RoundOpened{ID: "m", Question: "Nghỉ", Rule: &rule},
		meeting.TotalsEntered{Round: "m", Totals: tally.Totals{
			Returned: 6, Valid: 6, Names: []tally.Votes{{Agree: 6}},
		}}).declare(9, 1, "m", "đại biểu giơ tay nhầm").
		wantMinutes(
			"Số liệu chưa khớp: số ý kiến ghi nhận nhiều hơn số đơn vị thành viên; số ý kiến ghi nhận nhiều hơn số đơn vị tham gia biểu quyết. Chủ tọa cho công bố kết quả, lý do: đại biểu giơ tay nhầm.").
		wantNotInMinutes("số phiếu thu về")
}

// TestMinutes_ShowOfHandsNeverMentionsPapers covers the wording of a tie and
// the award list.
func TestMinutes_ShowOfHandsNeverMentionsPapers(t *testing.T) {
	h := meetingReadyToVote(t, withMethod(meeting.ShowOfHands, false))
	h.at(9, 0, meeting.RoundOpened{ID: "r", Title: "flag"}, meeting.TotalsEntered{Round: "r", Totals: tally.Totals{
		Returned: 5,
		Valid:    5,
		Names:    []tally.Votes{{Agree: 5}, {Agree: 3, Disagree: 2}, {Agree: 3, Disagree: 2}, {Disagree: 5}},
	}}).declare(9, 30, "r", "").
		at(9, 40, meeting.RoundSettled{
			ID: "s", Round: "r", Way: meeting.ChairWay, Chosen: []meeting.ID{"n-c"}, Reason: "theo quy chế",
		})
	h.wantMinutes("Cần trên 1/2 tổng số 05 đơn vị thành viên: 03 ý kiến đồng ý.", "Không được chọn",
		"Được chọn, theo kết luận của chủ tọa", "Có 02 đơn vị bằng nhau (cùng được 03 ý kiến đồng ý)",
		"Giải quyết trường hợp bằng nhau", "theo kết luận của chủ tọa giữa những đơn vị bằng nhau: Sở C.").
		wantNotInMinutes("bằng phiếu", "số phiếu", "03 phiếu")
	list := onlyDocument(t, AwardList(h.m))
	wantInOrder(t, list, "2 | Sở C | Cờ thi đua | 3 | 60% | Bằng nhau, theo kết luận của chủ tọa")
	if text := dumpDocument(list); strings.Contains(text, "phiếu") || !strings.Contains(text, "Số tán thành") {
		t.Error(text)
	}
}

func TestMinutes_UsesCustomVotePhrases(t *testing.T) {
	h := meetingWithTie(t).at(9, 35, meeting.PhrasesSet{Phrases: map[string]string{
		"votes.electorate":    "Có mặt {có mặt} trên {thành viên} đơn vị tại thời điểm {cách biểu quyết}.",
		"votes.papers":        "Phát ra {phát ra}, thu về {thu về}, hợp lệ {hợp lệ}, không hợp lệ {không hợp lệ}.",
		"votes.settled-score": "{kết quả} (xét điểm cao hơn giữa các {loại} {bằng phiếu}): {tên}; lý do: {lý do}.",
	}}).
		at(9, 40, meeting.RoundSettled{
			ID: "s", Round: "r", Way: meeting.HigherScore, Chosen: []meeting.ID{"n-c"}, Reason: "theo quy chế",
		})
	h.wantMinutes("Có mặt 05 trên 05 đơn vị tại thời điểm bỏ phiếu. Phát ra 05, thu về 05, hợp lệ 05, không hợp lệ 0.",
		"Đề nghị tặng Cờ thi đua cho 01 đơn vị (xét điểm cao hơn giữa các đơn vị bằng phiếu): Sở C; lý do: theo quy chế.")
}

func markLeft(members ...meeting.ID) meeting.UnitsMarked {
	return meeting.UnitsMarked{Units: members, Status: meeting.Left}
}

func TestMinutes_ShowOfHandsExcludesMemberWhoLeft(t *testing.T) {
	rule := meeting.MotionRule()
	newTestMeeting(t).callRoll().at(9, 0, meeting.RoundOpened{ID: "m", Question: "Nghỉ", Rule: &rule}).
		at(9, 1, markLeft("e")).
		at(9, 2, meeting.TotalsEntered{
			Round: "m", Totals: tally.Totals{Returned: 4, Valid: 4, Names: []tally.Votes{{Agree: 2, Disagree: 2}}},
		}).
		at(9, 3, markLeft("d")).declare(9, 4, "m", "").
		wantMinutes("Ra về lúc 09 giờ 01", "Từ 09 giờ 01 có mặt 04 đơn vị. Từ 09 giờ 03 có mặt 03 đơn vị.",
			"có mặt khi biểu quyết: 04. Đã rời phòng họp: Sở E. Đồng ý: 02; không đồng ý: 02",
			"Cần trên 1/2 tổng số 04 đơn vị", "Hội nghị không thông qua.")
}

// TestMinutes_RollCallShowsDepartedMemberAsAbsent checks that a member who left
// before a name was called is not counted as abstaining.
func TestMinutes_RollCallShowsDepartedMemberAsAbsent(t *testing.T) {
	h := newTestMeeting(t, withMethod(meeting.RollCallVote, false)).callRoll().
		at(8, 10, meeting.Nominated{Title: "flag", NewNominee: meeting.NewNominee{ID: "n-a", Unit: "a"}},
			meeting.Nominated{Title: "flag", NewNominee: meeting.NewNominee{ID: "n-b", Unit: "b"}},
			meeting.NominationsClosed{Title: "flag"}).
		at(8, 30, meeting.ItemBegun{Item: "vote"}).at(9, 0, meeting.RoundOpened{ID: "r", Title: "flag"})
	for _, u := range []meeting.ID{"a", "b", "c", "d"} {
		h.at(9, 5, meeting.AnswerGiven{Round: "r", Unit: u, Candidate: "n-a", Mark: tally.Agree})
	}
	h.at(9, 6, markLeft("d", "e"))
	for _, u := range []meeting.ID{"a", "b", "c"} {
		h.at(9, 7, meeting.AnswerGiven{Round: "r", Unit: u, Candidate: "n-b", Mark: tally.Disagree})
	}
	h.declare(9, 30, "r", "").wantMinutes("có mặt khi biểu quyết: 04", "3 | Sở C | Đồng ý | Không đồng ý",
		"4 | Sở D | Đồng ý | Vắng | Chỉ có mặt khi gọi một số tên").
		wantNotInMinutes("Sở E | Không", "Không trả lời")
}

func TestMinutes_RollCallIncludesLateMemberOnlyIfCalled(t *testing.T) {
	rule := meeting.MotionRule()
	rule.Method = meeting.RollCallVote
	came := meeting.UnitsMarked{Units: []meeting.ID{"e"}, Status: meeting.Present}
	for _, called := range []bool{false, true} {
		h := newTestMeeting(t).callRoll().at(8, 50, markLeft("e")).
			at(9, 0, meeting.RoundOpened{ID: "m", Question: "Nghỉ", Rule: &rule}).
			at(9, 1, came)
		for _, u := range []meeting.ID{"a", "b", "c"} {
			h.at(9, 5, meeting.AnswerGiven{Round: "m", Unit: u, Candidate: "m", Mark: tally.Agree})
		}
		if !called {
			h.declare(9, 30, "m", "").wantMinutes("có mặt khi biểu quyết: 04. Không được gọi tên: Sở E.",
				"không ý kiến: 01",
				"4 | Sở D | Không trả lời").
				wantNotInMinutes("5 | Sở E | Không")
			continue
		}
		h.at(9, 6, meeting.AnswerGiven{Round: "m", Unit: "e", Candidate: "m", Mark: tally.Disagree})
		h.declare(9, 30, "m", "").wantMinutes(
			"có mặt khi biểu quyết: 05. Đồng ý: 03; không đồng ý: 01; không ý kiến: 01",
			"5 | Sở E | Không đồng ý")
	}
}

func TestMinutes_RecusedMemberHasNoMissingAnswer(t *testing.T) {
	h := newTestMeeting(t, withMethod(meeting.RollCallVote, true)).callRoll().
		at(8, 10, meeting.Nominated{Title: "flag", NewNominee: meeting.NewNominee{ID: "n-a", Unit: "a"}},
			meeting.Nominated{Title: "flag", NewNominee: meeting.NewNominee{ID: "n-b", Unit: "b"}},
			meeting.NominationsClosed{Title: "flag"}).
		at(8, 30, meeting.ItemBegun{Item: "vote"}).at(9, 0, meeting.RoundOpened{ID: "r", Title: "flag"})
	for _, u := range []meeting.ID{"a", "b", "c", "d", "e"} {
		for _, candidate := range []meeting.ID{"a", "b"} {
			if u != candidate {
				h.at(9, 5, meeting.AnswerGiven{Round: "r", Unit: u, Candidate: "n-" + candidate, Mark: tally.Agree})
			}
		}
	}
	h.at(9, 6, markLeft("b")).declare(9, 30, "r", "").wantMinutes("1 | Sở A | Không biểu quyết").
		wantNotInMinutes("Không trả lời", "Chỉ có mặt khi gọi")
}

// TestMinutes_MissingBallotPaper checks that the minutes name who had left,
// without saying whose ballot paper is missing.
func TestMinutes_MissingBallotPaper(t *testing.T) {
	h := meetingReadyToVote(t).at(9, 0, meeting.RoundOpened{ID: "r", Title: "flag"},
		meeting.PapersIssued{Round: "r", Issued: 5}).
		at(9, 1, markLeft("e"))
	for range 4 {
		h.at(9, 5, meeting.PaperSealed{Round: "r", Marks: h.parseMarks("11..")})
	}
	const want = "Số phiếu phát ra: 05; thu về: 04; hợp lệ: 04; không hợp lệ: 0. Theo điểm danh, " +
		"ra về trước khi có kết quả: Sở E."
	h.declare(9, 30, "r", "").wantMinutes("có mặt khi bỏ phiếu: 05.", want).wantNotInMinutes("Số liệu chưa khớp")
	wantInOrder(t, onlyDocument(t, Counts(h.m)), want)
}
