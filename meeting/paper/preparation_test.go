package paper_test

import (
	"fmt"
	"strings"
	"testing"

	"thuky/meeting"
	"thuky/meeting/paper"
	"thuky/meeting/paper/document"
	"thuky/meeting/paper/internal/papertest"
)

func pointsPtr(p meeting.Points) *meeting.Points { return &p }

// meetingWithScores returns a meeting with criteria and scores. Sở B and Sở C
// are tied, and Sở E has no score.
func meetingWithScores(t *testing.T, more ...meeting.Criterion) *papertest.Meeting {
	t.Helper()
	criteria := append([]meeting.Criterion{
		{ID: "c1", Name: "Nhiệm vụ chính trị", Max: 70_00},
		{ID: "c2", Name: "Xây dựng Đảng", Max: 30_00},
		{ID: "c3", Name: "Sáng kiến", Kind: meeting.Bonus, Max: 5_00},
		{ID: "c4", Name: "Báo cáo chậm", Kind: meeting.Penalty},
	}, more...)
	var b meeting.ScoresEntered
	add := func(unit, criterion meeting.ID, stage meeting.Stage, p meeting.Points) {
		b.Scores = append(b.Scores, meeting.Score{Unit: unit, Criterion: criterion, Stage: stage, Points: pointsPtr(p)})
	}
	for i, u := range []meeting.ID{"a", "b", "c", "d"} {
		add(u, "c1", meeting.SelfScored, 70_00)
		add(u, "c2", meeting.SelfScored, 29_50)
		add(u, "c1", meeting.CrossChecked, []meeting.Points{69_25, 68_00, 68_00, 50_00}[i])
	}
	add("a", "c3", meeting.SelfScored, 2_00)
	add("d", "c4", meeting.CrossChecked, 1_50)
	return meetingWithAllDetails(t).At(7, 1, meeting.CriteriaSet{Criteria: criteria}, b)
}

func TestScores_FilledIn(t *testing.T) {
	papertest.CheckGolden(t, "scores-filled",
		papertest.OnlyDocument(t, paper.KindNamed("scores").Build(meetingWithScores(t).M)))

	// With one self-assessed criterion, there is no second table and no mention
	// of checked scores.
	h := meetingWithAllDetails(t).At(7, 1,
		meeting.CriteriaSet{Criteria: []meeting.Criterion{{ID: "c1", Name: "Điểm chung"}}})
	if text := papertest.DumpDocument(papertest.OnlyDocument(t,
		paper.KindNamed("scores").Build(h.M))); !strings.Contains(text, "]^^") {
		t.Errorf("the blank table has no space for handwriting:\n%s", text)
	}
	h.At(7, 2, meeting.ScoresEntered{
		Scores: []meeting.Score{{Unit: "b", Criterion: "c1", Stage: meeting.SelfScored, Points: pointsPtr(95_25)}},
	})
	d := papertest.OnlyDocument(t, paper.KindNamed("scores").Build(h.M))
	papertest.WantInOrder(t, d, "1 | Sở A |  | ", "2 | Sở B | 95,25 | 1")
	if len(d.Body) != 1 {
		t.Errorf("%d blocks", len(d.Body))
	}
}

func TestScores_ManyCriteria(t *testing.T) {
	var more []meeting.Criterion
	for i := range 9 {
		more = append(more, meeting.Criterion{
			ID: meeting.ID(fmt.Sprint("m", i)), Name: fmt.Sprint("Tiêu chí thêm ", i), Kind: meeting.Bonus,
		})
	}
	h := meetingWithScores(t, more...)
	text := papertest.DumpDocument(papertest.OnlyDocument(t, paper.KindNamed("scores").Build(h.M)))
	if strings.Contains(text, "Tiêu chí thêm") {
		t.Errorf("a column for a criterion by which nobody has a score:\n%s", text)
	}
	for _, c := range h.M.Criteria {
		h.At(7, 2, meeting.ScoresEntered{
			Scores: []meeting.Score{{Unit: "a", Criterion: c.ID, Stage: meeting.SelfScored, Points: pointsPtr(1_00)}},
		})
	}
	text = papertest.DumpDocument(papertest.OnlyDocument(t, paper.KindNamed("scores").Build(h.M)))
	for _, want := range []string{
		"Điểm tự chấm theo từng tiêu chí, các cột theo số thứ tự của tiêu chí: (1) Nhiệm vụ chính trị (tối đa 70); (2) ",
		"(13) Tiêu chí thêm 8 (thưởng).",
		"Điểm tự chấm theo từng tiêu chí (1 - 10)\n[ STT | Đơn vị | (1) | (2) | ",
		"Điểm tự chấm theo từng tiêu chí (11 - 13)\n[ STT | Đơn vị | (11) | (12) | (13) ]",
	} {
		if !strings.Contains(text, want) {
			t.Errorf("%q is missing from\n%s", want, text)
		}
	}
}

func TestAwardList_ShowsScores(t *testing.T) {
	h := meetingWithScores(t)
	h.VoteAndClose("1010", "1010", "1010", "1010", "....")
	papertest.WantInOrder(t, papertest.OnlyDocument(t, paper.KindNamed("list").Build(h.M)),
		"1 | Sở A | Cờ thi đua | 4 | 80% | 100,75",
		"2 | Sở C | Cờ thi đua | 4 | 80% | 97,5")
}

func TestMinutes_RanksScoresUnderTheirItem(t *testing.T) {
	points := meeting.ScoresEntered{Scores: []meeting.Score{
		{Unit: "a", Criterion: "c1", Stage: meeting.SelfScored, Points: pointsPtr(95_25)},
		{Unit: "b", Criterion: "c1", Stage: meeting.SelfScored, Points: pointsPtr(97_00)},
		{Unit: "c", Criterion: "c1", Stage: meeting.SelfScored, Points: pointsPtr(95_25)},
	}}
	h := papertest.NewMeeting(t, func(s *meeting.Setup) {
		s.Items[1].Type, s.Items[1].Name = meeting.Scores, "Thông qua bảng điểm"
	}).
		At(7, 1, meeting.CriteriaSet{Criteria: []meeting.Criterion{{ID: "c1", Name: "Điểm chung"}}}, points).CallRoll().
		WantNotInMinutes("chấm điểm")
	h.At(8, 10, meeting.ItemBegun{Item: "talk"}).
		WantMinutes("## 2. Thông qua bảng điểm", "Điểm tự chấm của 03 đơn vị, từ cao xuống thấp:",
			"- Hạng 1: Sở B, 97 điểm", "- Hạng 2 (đồng hạng): Sở A, 95,25 điểm",
			"- Hạng 2 (đồng hạng): Sở C, 95,25 điểm",
			"Chưa có điểm: Sở D")

	own := meeting.Score{Unit: "d", Criterion: "c1", Stage: meeting.SelfScored, Points: pointsPtr(90_00)}
	headings := meeting.ScoreHeadings{Own: "Điểm tự xét"}
	h.At(8, 11, meeting.ScoresEntered{Scores: []meeting.Score{own}, Headings: headings}).
		WantMinutes("Điểm tự xét của 04 đơn vị")

	own.Stage = meeting.CrossChecked
	h.At(8, 12, meeting.ScoresEntered{Scores: []meeting.Score{own}}).WantMinutes("Kết quả chấm điểm của 04 đơn vị")
}

// meetingWithEarlierActions returns a meeting with actions carried over from
// earlier meetings.
func meetingWithEarlierActions(t *testing.T) *papertest.Meeting {
	t.Helper()
	give := func(id, by, text, owner, due string) meeting.NewAction {
		return meeting.NewAction{ID: meeting.ID(id), By: by, Text: text, Owner: owner, Due: due}
	}
	return meetingWithAllDetails(t, func(s *meeting.Setup) {
		s.Items[1].Type, s.Items[1].Name, s.Items[3].Type = meeting.FollowUp, "Việc năm trước", meeting.Pledging
	}).At(7, 1, meeting.FollowUpsCarried{FollowUps: []meeting.CarriedFollowUp{
		{
			NewAction: give("f1", "đồng chí Đỗ M", "đổi mới nội dung.", "các đơn vị", "2024-03-31"),
			Origin:    "Hội nghị tổng kết năm 2023",
		},
		{
			NewAction: give("f2", "", "Xây 02 nhà tình nghĩa", "Sở A", "Quý II năm 2024"),
			Origin:    "Hội nghị tổng kết năm 2023",
			Done:      true,
			Pledge:    true,
		},
		{NewAction: give("f3", "Trưởng Cụm", "Mở lớp", "", ""), Origin: "Hội nghị tổng kết năm 2022"},
	}}, meeting.ActionDone{Action: "f1", Done: true},
		meeting.PledgeGiven{NewAction: give("f4", "", "Tiết kiệm 10%", "các đơn vị", "2025-11-05")})
}

func TestMinutes_ReviewsEarlierActions(t *testing.T) {
	h := meetingWithEarlierActions(t).CallRoll()
	papertest.CheckGolden(t, "follow-ups", papertest.OnlyDocument(t, paper.KindNamed("follow-ups").Build(h.M)))
	h.WantNotInMinutes("Việc thực hiện", "Tiết kiệm").At(8, 10, meeting.ItemBegun{Item: "talk"}).
		At(8, 20, meeting.ActionGiven{ID: "v1", Text: "Giữ kỷ luật"},
			meeting.ItemBegun{Item: "rest"}).
		At(8, 30, meeting.PledgeSigned{Units: []meeting.ID{"a"}}, meeting.Closed{Draft: true}).
		WantMinutes("## 2. Việc năm trước",
			"Việc thực hiện 02 ý kiến chỉ đạo, nội dung giao ước của Hội nghị tổng kết năm 2023: đã thực hiện 02, chưa hoàn thành 0.",
			"- Các đơn vị: đổi mới nội dung (thời hạn: ngày 31 tháng 3 năm 2024; đã thực hiện);",
			"- Sở A: Xây 02 nhà tình nghĩa (thời hạn: Quý II năm 2024; đã thực hiện).",
			"Nhiệm vụ đã giao tại Hội nghị tổng kết năm 2022:",
			"- Mở lớp.",
			"Ý kiến chỉ đạo:", "- Giữ kỷ luật.",
			"## 3. Việc khác", "Nội dung giao ước thi đua năm 2025:",
			"- Các đơn vị: Tiết kiệm 10% (thời hạn: ngày 05 tháng 11 năm 2025).", "Đại diện 01 trên 05")
	papertest.WantInOrder(t, papertest.OnlyDocument(t, paper.KindNamed("follow-ups").Build(h.M)),
		"3 | Giữ kỷ luật |  |  |  | Đang theo dõi")
}

// TestMinutes_EarlierActionsAndPledgeWithoutItems checks that earlier actions
// are omitted if no item reviews them, and that a signed pledge still lists its
// commitments.
func TestMinutes_EarlierActionsAndPledgeWithoutItems(t *testing.T) {
	papertest.NewMeeting(t).At(7, 1, meeting.FollowUpsCarried{FollowUps: []meeting.CarriedFollowUp{
		{ID: "f1", Text: "Mở lớp", Origin: "Hội nghị năm 2023"},
	}}, meeting.PledgeGiven{ID: "f2", Text: "Xây nhà"}).CallRoll().
		WantNotInMinutes("Mở lớp", "Xây nhà").
		At(8, 10, meeting.PledgeSigned{Units: []meeting.ID{"a"}}).
		WantMinutes("Nội dung khác", "Nội dung giao ước thi đua năm 2025:", "- Xây nhà.", "Đại diện 01 trên 05").
		WantNotInMinutes("Mở lớp")
}

func TestMinutes_RegistrationTotals(t *testing.T) {
	register := func(h *papertest.Meeting, election meeting.ID, names ...string) {
		var b meeting.Registered
		for i, s := range names {
			b.Registrations = append(b.Registrations,
				meeting.NewRegistration{ID: meeting.ID(fmt.Sprintf("%s-%d", election, i)), Election: election, Name: s})
		}
		h.At(7, 1, b)
	}
	many := make([]string, 72)
	for i := range many {
		many[i] = fmt.Sprint("Tập thể ", i)
	}
	withItem := func(s *meeting.Setup) {
		s.Items[1].Type, s.Items[1].Name = meeting.Nomination, "Đề cử"
		s.Elections = append(s.Elections, s.Elections[0])
		s.Elections[1].ID, s.Elections[1].Name, s.Elections[1].From = "state", "Cờ Chính phủ", "flag"
	}
	h := papertest.NewMeeting(t, withItem)
	register(h, "flag", many...)
	h.At(7, 2, meeting.Registered{
		Registrations: []meeting.NewRegistration{
			{ID: "u1", Election: "state", Unit: "a"}, {ID: "u2", Election: "state", Unit: "b"},
		},
	})
	for i := range 22 {
		reason := "Chưa đủ hồ sơ."
		if i%4 == 0 {
			reason = "chậm báo cáo"
		}
		h.At(7, 3, meeting.RegistrationRuled{
			Registration: meeting.ID(fmt.Sprint("flag-", i)), Struck: true, Reason: reason,
		})
	}
	h.CallRoll().WantNotInMinutes("đăng ký").At(8, 10, meeting.ItemBegun{Item: "talk"}).NominateFour().
		WantMinutes("## 2. Đề cử",
			"Cờ thi đua: có 72 tập thể đăng ký; 22 tập thể không đủ điều kiện (lý do: Chưa đủ hồ sơ: 16; chậm báo cáo: 06); còn 50 tập thể.",
			"- Chưa đủ hồ sơ: Tập thể 1; Tập thể 2; Tập thể 3; Tập thể 5;",
			"- Chậm báo cáo: Tập thể 0; Tập thể 4; Tập thể 8; Tập thể 12; Tập thể 16; Tập thể 20.",
			"Cờ thi đua: có 04 đơn vị được giới thiệu:",
			"Cờ Chính phủ: có 02 đơn vị đăng ký, đều đủ điều kiện.",
			"Tính chung 02 danh hiệu: có 74 lượt đăng ký; 22 lượt không đủ điều kiện; còn 52 lượt.")

	// Without a nominations item, the totals appear before the vote.
	h = papertest.NewMeeting(t)
	register(h, "flag", "Lê A", "Lê B")
	h.At(7, 1, meeting.Registered{
		Registrations: []meeting.NewRegistration{{ID: "u1", Election: "flag", Unit: "a", Name: "Phòng Tổ chức"}},
	})
	h.At(7, 2, meeting.RegistrationRuled{Registration: "flag-0", Struck: true, Reason: "Chưa đủ hồ sơ"})
	papertest.CheckGolden(t, "register", papertest.OnlyDocument(t, paper.KindNamed("register").Build(h.M)))
	h.CallRoll().WantNotInMinutes("đăng ký; ").NominateFour().
		At(8, 30, meeting.ItemBegun{Item: "vote"}).EnterBallots(9, "r", "1100").
		WantMinutes("## 3. Bỏ phiếu",
			"Cờ thi đua: có 03 tập thể đăng ký; 01 tập thể không đủ điều kiện (lý do: Chưa đủ hồ sơ); "+
				"còn 02 tập thể.",
			"- Chưa đủ hồ sơ: Lê A.", "được giới thiệu:")
}

func TestScores_PrintsCurrentHeadsName(t *testing.T) {
	head := func(h *papertest.Meeting) document.Signature {
		return papertest.OnlyDocument(t, paper.KindNamed("scores").Build(h.M)).Signatures[1]
	}
	h := papertest.NewMeeting(t)
	if s := head(h); s.Office != "TRƯỞNG CỤM" || s.Name != "" {
		t.Errorf("%+v", s)
	}
	h.At(8, 0, meeting.ClusterHeadsNamed{
		Head: meeting.Person{Honorific: "bà", Name: "Lê A", Office: "Giám đốc Sở A"},
	})
	if s := head(h); s.Name != "Lê A" {
		t.Errorf("%+v", s)
	}
}
