package papertest_test

import (
	"slices"
	"strings"
	"testing"

	"thuky/meeting"
	"thuky/meeting/paper"
	"thuky/meeting/paper/internal/papertest"
	"thuky/meeting/tally"
)

func TestMinutes_FewerCandidatesThanSeats(t *testing.T) {
	papertest.MeetingReadyToVote(t, func(s *meeting.Setup) {
		s.Elections[0].Rule.Quota, s.Elections[0].Rule.Marks = 5, 0
	}).
		EnterBallots(9, "r", "1111", "1111", "1111", "1111", "1111").Declare(9, 30, "r", "").
		WantMinutes("Đề nghị tặng Cờ thi đua cho 04 đơn vị", "Còn 01 chỉ tiêu.")
}

func TestMinutes_TieBreaks(t *testing.T) {
	settle := func(way meeting.Way, chosen ...meeting.ID) meeting.RoundSettled {
		return meeting.RoundSettled{
			ID: "s", Round: "r", Way: way, Chosen: chosen, Reason: "theo quy chế.", Witnesses: "",
		}
	}
	lot := settle(meeting.Lot, "n-c")
	lot.Witnesses = "bà Lê A, bà Lê D"
	const chosen = "Đề nghị tặng Cờ thi đua cho 01 đơn vị, "
	for _, c := range []struct {
		body meeting.RoundSettled
		want string
		sum  string
	}{
		{
			settle(meeting.HigherScore, "n-b"),
			chosen + "lấy điểm cao hơn giữa những đơn vị bằng phiếu: Sở B. Lý do: theo quy chế.", "Sở A; Sở B.",
		},
		{
			lot,
			chosen + "bốc thăm giữa những đơn vị bằng phiếu, có sự chứng kiến của bà Lê A, bà Lê D: Sở C. " +
				"Lý do: theo quy chế.",
			"Sở A; Sở C.",
		},
		{
			settle(meeting.ChairWay, "n-c"),
			chosen + "theo kết luận của chủ tọa giữa những đơn vị bằng phiếu: Sở C. Lý do: theo quy chế.",
			"Sở A; Sở C.",
		},
		{
			settle(meeting.ChairVote, "n-c"),
			chosen + "theo phiếu của chủ tọa giữa những đơn vị bằng phiếu: Sở C. Lý do: theo quy chế.", "Sở A; Sở C.",
		},
		{
			settle(meeting.Council),
			"Chuyển Hội đồng Thi đua - Khen thưởng xem xét 01 chỉ tiêu đề nghị tặng Cờ thi đua, giữa những đơn vị bằng phiếu: Sở B; Sở C. Lý do: theo quy chế.",
			"",
		},
		{settle(meeting.LeaveOpen), "Để trống 01 chỉ tiêu đề nghị tặng Cờ thi đua. Lý do: theo quy chế.", ""},
	} {
		h := papertest.MeetingWithTie(t).At(9, 40, c.body).
			WantMinutes("Có 02 đơn vị bằng phiếu (cùng được 03 phiếu) cho 01 chỉ tiêu: Sở B; Sở C.",
				"Giải quyết trường hợp bằng phiếu (lúc 09 giờ 40): "+c.want)
		papertest.WantInOrder(t, papertest.OnlyDocument(t, paper.KindNamed("log").Build(h.M)),
			"Giải quyết trường hợp bằng phiếu: "+
				c.want)
		const overall = "ghị tặng Cờ thi đua cho 02 đơn vị: "
		if c.sum != "" { // one decision names all the winners
			h.WantMinutes("Kết quả chung: Hội nghị đề n"+overall+c.sum, "# Các quyết định",
				"1. Đề n"+overall+c.sum+"\n")
		} else {
			h.WantMinutes("1. Đề nghị tặng Cờ thi đua cho 01 đơn vị: Sở A. " + c.want).WantNotInMinutes("Kết quả chung")
		}
		h.WantNotInMinutes("\n2. ").At(10, 0, meeting.RoundVoided{Round: "r", Reason: "sai danh sách"}).
			WantMinutes("Kết quả lần này bị hủy", "1. Đề nghị tặng", " (Không còn hiệu lực. Lý do: sai danh sách.)").
			WantNotInMinutes("Giải quyết")
	}
}

func TestMinutes_HeadsBreakTieAfterTwoBallots(t *testing.T) {
	papertest.MeetingWithTie(t).EnterBallots(10, "again", "11", "11", "11", "11", "00").Declare(10, 30, "again", "").
		At(10, 40, meeting.RoundSettled{
			ID: "s", Round: "again", Way: meeting.HeadsWay, Chosen: []meeting.ID{"n-b"}, Reason: "đã thống nhất",
		}).
		WantMinutes(
			"Đề nghị tặng Cờ thi đua cho 01 đơn vị, do Trưởng Cụm và Phó Trưởng Cụm quyết định giữa những đơn vị bằng phiếu: Sở B. Lý do: đã thống nhất.")
}

func TestMinutes_OmitsUnfinishedReason(t *testing.T) {
	papertest.MeetingWithTie(t).At(9, 40, meeting.RoundSettled{
		ID: "s", Round: "r", Way: meeting.HigherScore, Chosen: []meeting.ID{"n-b"}, Reason: "Điểm: .",
	}).
		WantMinutes("lấy điểm cao hơn giữa những đơn vị bằng phiếu: Sở B.\n").
		At(10, 0, meeting.RoundVoided{Round: "r", Reason: "."}).
		WantMinutes("Kết quả lần này bị hủy (lúc 10 giờ 00).\n").
		WantNotInMinutes("Lý do: Điểm", "Lý do: .")
}

func TestCounts_EndTimeIgnoresLaterSettlement(t *testing.T) {
	h := papertest.MeetingWithTie(t).At(9, 40,
		meeting.RoundSettled{ID: "s", Round: "r", Way: meeting.LeaveOpen, Reason: "chưa thống nhất"})
	papertest.WantInOrder(t, paper.Counts(h.M)[0], "Giải quyết trường hợp bằng phiếu (lúc 09 giờ 40)",
		"Việc kiểm phiếu kết thúc vào 09 giờ 30, ngày 05 tháng 12 năm 2024, trước khi giải quyết số còn lại./.")
}

func TestMinutes_RuleListsTieBreaks(t *testing.T) {
	papertest.MeetingWithTie(t, func(s *meeting.Setup) {
		s.Elections[0].Rule.Ties = []meeting.Way{meeting.RunOff, meeting.Lot, meeting.Council}
	}).
		WantMinutes(
			"Khi bằng phiếu: bỏ phiếu lại giữa những tên bằng phiếu; bốc thăm; chuyển Hội đồng Thi đua - Khen thưởng xem xét.")
}

func TestMinutes_SeatsLeftOpen(t *testing.T) {
	h := papertest.MeetingReadyToVote(t).EnterBallots(9, "r", "1100", "1010", "1001", "0000", "0000").
		Declare(9, 30, "r", "").
		WantMinutes(
			"Có 03 đơn vị bằng phiếu (cùng được 01 phiếu) cho 01 chỉ tiêu: Sở B; Sở C; Sở D. Số đồng ý này chưa đủ theo thể lệ.")
	h.EnterBallots(10, "again", "100", "010", "001", "000", "000").
		WantMinutes("lần 2", "Bỏ phiếu lại cho 01 chỉ tiêu, giữa 03 đơn vị bằng phiếu ở lần 1: Sở B; Sở C; Sở D.",
			"Tổ kiểm phiếu đang kiểm phiếu.").
		At(10, 20, meeting.RoundVoided{Round: "again", Reason: "thiếu phiếu"})
	h.EnterBallots(11, "third", "100", "010", "001", "000", "000").Declare(11, 30, "third", "").
		At(11, 40, meeting.RoundSettled{
			ID: "s", Round: "third", Way: meeting.LeaveOpen, Reason: "không đơn vị nào đạt",
		}).
		WantMinutes("lần 2", "Bỏ phiếu lại", "bị hủy trước khi công bố", "lần 3",
			"Bỏ phiếu lại cho 01 chỉ tiêu, giữa 03 đơn vị bằng phiếu ở lần 1: Sở B; Sở C; Sở D.",
			"Lần này thay lần 2 đã bị hủy.",
			"bằng phiếu (lúc 11 giờ 40): Để trống 01 chỉ tiêu đề nghị tặng Cờ thi đua. Lý do: không đơn vị nào đạt.",
			"Kết quả chung: Hội nghị đề nghị tặng Cờ thi đua cho 01 đơn vị: Sở A.")
}

// TestMinutes_OmitsCeilingWarning checks that no signed document says that the
// winners exceed a recommended share. Only the screen does.
func TestMinutes_OmitsCeilingWarning(t *testing.T) {
	h := papertest.MeetingReadyToVote(t, func(s *meeting.Setup) {
		s.Elections[0].Ceiling = meeting.Ceiling{Share: tally.Fraction{Num: 1, Den: 5}, Source: "quy định của Bộ."}
	}).EnterBallots(9, "r", "1100", "1100", "1100", "1100", "1100").Declare(9, 30, "r", "")
	if _, _, above := h.M.AboveCeiling(h.M.Elections[0], 0); !above {
		t.Fatal("not above the ceiling")
	}
	h.WantMinutes("cho 02 đơn vị").WantNotInMinutes("Lưu ý", "20%")
	if text := papertest.DumpDocument(papertest.OnlyDocument(t, paper.Counts(h.M))); strings.Contains(text, "Lưu ý") {
		t.Error(text)
	}
}

// TestMinutes_ElectionOfHeads checks that Title.Office, and not the name,
// decides which office is filled.
func TestMinutes_ElectionOfHeads(t *testing.T) {
	h := papertest.NewMeeting(t, func(s *meeting.Setup) {
		head := s.Elections[0]
		head.Name, head.Office, head.Rule.Quota, head.Rule.Marks = "Người đứng đầu", meeting.HeadOffice, 1, 1
		deputy := head
		deputy.ID, deputy.Name, deputy.Office = "deputy", "Người giúp việc", meeting.DeputyOffice
		s.Elections = []meeting.NewElection{head, deputy}
	}).CallRoll().At(8, 10, meeting.ItemBegun{Item: "vote"},
		meeting.Nominated{Election: "flag", ID: "n", Name: "ông Vũ F", By: "Sở A"},
		meeting.NominationsClosed{Election: "flag"},
		meeting.Nominated{Election: "deputy", ID: "o", Name: "bà Vũ G"},
		meeting.NominationsClosed{Election: "deputy"})
	h.EnterBallots(9, "r", "1", "1", "1", "0", ".").Declare(9, 30, "r", "").
		WantMinutes("### Bỏ phiếu kín bầu Người đứng đầu", "có 01 cá nhân được giới thiệu",
			"được bầu khi số phiếu đồng ý",
			"Hội nghị bầu 01 cá nhân giữ nhiệm vụ Người đứng đầu: ông Vũ F (03 phiếu, 60%).",
			"1. Bầu 01 cá nhân giữ nhiệm vụ Người đứng đầu: ông Vũ F.").WantNotInMinutes("đề nghị tặng")
	h.At(10, 0, meeting.RoundOpened{ID: "dep", Election: "deputy"}, meeting.PapersIssued{Round: "dep", Issued: 5})
	for range 5 {
		h.At(10, 5, meeting.PaperSealed{Round: "dep", Marks: h.ParseMarks("0")})
	}
	h.Declare(10, 10, "dep", "").At(10, 20,
		meeting.RoundSettled{ID: "s", Round: "dep", Way: meeting.LeaveOpen, Reason: "chờ chỉ định"}).
		WantMinutes("Chưa bầu được Người giúp việc. Còn 01 vị trí chưa có cá nhân nào đạt.",
			"Để trống 01 vị trí Người giúp việc. Lý do: chờ chỉ định.",
			"2. Chưa bầu được Người giúp việc. Để trống").WantNotInMinutes("đề nghị tặng", "Trưởng Cụm năm")
	h.At(10, 30, meeting.RoundVoided{Round: "dep", Reason: "phiếu in sai"},
		meeting.RoundOpened{ID: "dep2", Election: "deputy"}, meeting.PapersIssued{Round: "dep2", Issued: 5})
	for range 5 {
		h.At(10, 35, meeting.PaperSealed{Round: "dep2", Marks: h.ParseMarks("1")})
	}
	h.Declare(10, 40, "dep2", "").WantMinutes("Thể lệ như lần 1.",
		"Trưởng Cụm năm 2025: Ông Vũ F. Người giúp việc: Bà Vũ G.")
}

func TestMinutes_WrittenBallots(t *testing.T) {
	h := papertest.MeetingReadyToVote(t).At(8, 40, meeting.UnitsMarked{Units: []meeting.ID{"e"}, Status: meeting.Left})
	h.At(9, 0, meeting.RoundOpened{ID: "r", Election: "flag", Written: 1}, meeting.PapersIssued{Round: "r", Issued: 5})
	for range 5 {
		h.At(9, 10, meeting.PaperSealed{Round: "r", Marks: h.ParseMarks("1100")})
	}
	h.Declare(9, 30, "r", "").
		WantMinutes(
			"Tổng số đơn vị thành viên: 05; có mặt khi bỏ phiếu: 04; vắng mặt, gửi phiếu bằng văn bản: 01; tham gia bỏ phiếu: 05.",
			"Số phiếu phát ra: 05")
	if reports := paper.Counts(h.M); !slices.ContainsFunc(papertest.BodyLines(reports[0]), func(s string) bool {
		return s == "Số đơn vị: triệu tập 05; có mặt 04; vắng mặt 01, trong đó gửi phiếu bằng văn bản 01. "+
			"Đã rời phòng họp: Sở E."
	}) {
		t.Error(papertest.BodyLines(reports[0]))
	}
}
