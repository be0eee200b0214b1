package paper_test

import (
	"regexp"
	"slices"
	"strconv"
	"strings"
	"testing"

	"thuky/meeting"
	"thuky/meeting/paper"
	"thuky/meeting/paper/internal/papertest"
)

// meetingDuringRecount returns a meeting with one corrected ballot paper, and
// an unfinished second count that differs from the first.
func meetingDuringRecount(t *testing.T) *papertest.Meeting {
	t.Helper()
	h := papertest.MeetingReadyToVote(t).EnterBallots(9, "r", "1100", "1100", "1110", "....", "0011").
		At(9, 20, meeting.PaperCorrected{
			Round: "r", Paper: 5, Marks: papertest.MustParseMarks(t, "1001"), Reason: "đọc nhầm",
		},
			meeting.RecountBegun{Round: "r", Teller: "bà Lê D"})
	for _, p := range []string{"1100", "1000", "1110", "....", "1001", "1100"} {
		h.At(9, 21, meeting.PaperRecounted{Round: "r", Marks: h.ParseMarks(p)})
	}
	return h
}

// meetingAfterRecount returns meetingDuringRecount with all differences
// settled.
func meetingAfterRecount(t *testing.T) *papertest.Meeting {
	t.Helper()
	h := meetingDuringRecount(t).At(9, 22, meeting.RecountEnded{Round: "r"})
	return h.At(9, 23,
		meeting.DifferenceSettled{Round: "r", Paper: 2, Marks: h.ParseMarks("1000"), Reason: "xem lại phiếu"},
		meeting.DifferenceSettled{Round: "r", Paper: 6, Absent: true, Reason: "nhập thừa"})
}

func TestRecount_Differs(t *testing.T) {
	h := meetingDuringRecount(t).WantNotInMinutes("người kiểm")
	if got := paper.KindNamed("log").Build(h.M); len(got) != 0 {
		t.Fatalf("a log while the pile is counted again: %q", papertest.FileNames(got))
	}
	h = meetingAfterRecount(t).Declare(9, 30, "r", "").
		WantNotInMinutes("nhập sai", "Phiếu số").
		WantMinutes("Hai lần kiểm khác nhau ở 02 phiếu, đã thống nhất trước khi công bố.", "1 | Sở A | 3 |")
	papertest.WantInOrder(t, papertest.OnlyDocument(t, paper.Counts(h.M)),
		"Khi nhập phiếu, Tổ kiểm phiếu đã sửa 01 phiếu nhập sai: phiếu số 4 (đọc nhầm).",
		"Phiếu được kiểm lần thứ hai, độc lập với lần thứ nhất; người kiểm: bà Lê D. Hai lần kiểm khác nhau ở 02 phiếu, đã thống nhất trước khi công bố:",
		"- Phiếu số 5: Sở B: lần thứ nhất đồng ý, lần thứ hai không đồng ý, thống nhất là không đồng ý (lý do: xem lại phiếu);",
		"- Phiếu số 6: chỉ có ở lần thứ hai; thống nhất là không có phiếu này (lý do: nhập thừa).", "1 | Sở A | 3 |")
}

func TestRecount_Matches(t *testing.T) {
	h := papertest.MeetingReadyToVote(t).EnterBallots(9, "r", "1100", "1100").
		At(9, 20, meeting.RecountBegun{Round: "r", Teller: "bà Lê D"},
			meeting.PaperRecounted{Round: "r", Marks: papertest.MustParseMarks(t, "1100")},
			meeting.PaperRecounted{Round: "r", Marks: papertest.MustParseMarks(t, "1100")},
			meeting.RecountEnded{Round: "r"})
	h.Declare(9, 30, "r", "").WantMinutes("người kiểm: bà Lê D. Hai lần kiểm khớp nhau ở tất cả 02 phiếu.").
		WantNotInMinutes("khác nhau")
}

func TestLogs_Content(t *testing.T) {
	h := meetingAfterRecount(t).Declare(9, 30, "r", "")
	logs := paper.KindNamed("log").Build(h.M)
	if got := papertest.FileNames(logs); !slices.Equal(got, []string{"nhat-ky-nhap-phieu-co-thi-dua"}) {
		t.Fatalf("%q", got)
	}
	head := h.M.Head()
	papertest.WantInOrder(t, logs[0], "Tổ kiểm phiếu: Đại diện Sở E.", "Thể lệ:", "# Các phiếu đã nhập:",
		"1 | – | – | – | – | ", "2 | Đ | Đ | Đ | K | Không hợp lệ: đánh dấu quá số lượng", "3 | Đ | Đ | K | K | ",
		"4 | Đ | K | K | Đ | ", "5 | Đ | K | K | K | ",
		"# Phiếu nhập sai đã sửa:",
		"- Phiếu số 4: Sở A: trước ghi không đồng ý, sửa thành đồng ý; Sở C: trước ghi đồng ý, sửa thành không đồng ý (lý do: đọc nhầm).",
		"# Kiểm lần thứ hai:", "Phiếu số 5", "# Kết quả:",
		"thu về: 05; hợp lệ: 04 (trong đó không đánh dấu: 01); không hợp lệ: 01",
		"Cần trên 1/2 tổng số 05 đơn vị thành viên: 03 phiếu.\n- Sở A. Đồng ý: 03; không đồng ý: 0; không đánh dấu: 01. Được 03 (60%). Đạt.",
		"- Sở D. Đồng ý: 01", "Kết luận: Đề nghị tặng Cờ thi đua cho 01 đơn vị: Sở A. Có 02 đơn vị bằng phiếu",
		"gồm "+strconv.FormatUint(head.Seq, 10)+" sự kiện, mã đối chiếu "+head.Hash.Fingerprint()+".")
	d := logs[0]
	signedByTeller := len(d.Signatures) == 1 && d.Signatures[0].Office == "THÀNH VIÊN"
	if !signedByTeller || d.Letterhead.Number != "" || len(d.Receivers) != 0 {
		t.Errorf("%+v", d)
	}
}

// TestLogs_HaveNoTimes checks that a log has no time of day, which could
// identify a voter if there are few.
func TestLogs_HaveNoTimes(t *testing.T) {
	h := meetingAfterRecount(t).Declare(9, 30, "r", "").
		At(9, 45, meeting.RoundVoided{Round: "r", Reason: "phiếu in sai"})
	text := strings.Join(papertest.BodyLines(paper.KindNamed("log").Build(h.M)[0]), "\n")
	if found := regexp.MustCompile(`\d\s*(giờ|:\d\d|h)`).FindString(text); found != "" {
		t.Errorf("%q in\n%s", found, text)
	}
}

func TestLogs_OnePerRound(t *testing.T) {
	rule := meeting.MotionRule()
	rule.Method = meeting.SecretPapers
	h := papertest.MeetingReadyToVote(t).EnterBallots(9, "r1", "1100").
		At(9, 20, meeting.RoundVoided{Round: "r1", Reason: "phiếu in sai"}).
		EnterBallots(10, "r2", "1100", "1100", "1100", "1100", "1100").Declare(10, 30, "r2", "").
		At(10, 40, meeting.RoundOpened{ID: "m", Question: "Cờ thi đua?", Rule: &rule},
			meeting.PapersIssued{Round: "m", Issued: 1}).
		At(10, 41, meeting.PaperSealed{Round: "m", Marks: papertest.MustParseMarks(t, "1")}).Declare(10, 42, "m", "")
	logs := paper.KindNamed("log").Build(h.M)
	want := []string{
		"nhat-ky-nhap-phieu-co-thi-dua", "nhat-ky-nhap-phieu-co-thi-dua-lan-2", "nhat-ky-nhap-phieu-co-thi-dua-2",
	}
	if got := papertest.FileNames(logs); !slices.Equal(got, want) {
		t.Errorf("%q, want %q", got, want)
	}
	papertest.WantInOrder(t, logs[0], "# Kết quả:",
		"Lần bỏ phiếu này bị hủy trước khi công bố kết quả. Lý do: phiếu in sai.")
	papertest.WantInOrder(t, logs[2], "Kết luận: Hội nghị không thông qua.")
}

func TestCounts_Content(t *testing.T) {
	h := papertest.MeetingWithTie(t)
	if got := paper.Counts(papertest.NewMeeting(t).M); len(got) != 0 {
		t.Errorf("%q where nothing was counted", papertest.FileNames(got))
	}
	h.EnterBallots(10, "again", "10", "10", "10", "01", "01")
	if reports := paper.Counts(h.M); len(reports) != 1 || !reports[0].Draft {
		t.Fatalf("%+v", reports)
	}
	h.Declare(10, 30, "again", "")
	reports := paper.Counts(h.M)
	d := reports[0]
	if d.Draft || d.File != "bien-ban-kiem-phieu-co-thi-dua" || d.Subject[0] != "Đề nghị tặng Cờ\u00a0thi\u00a0đua" {
		t.Errorf("%+v", d)
	}
	papertest.WantInOrder(t, reports[0], "Thời gian bắt đầu: 09 giờ 00, ngày 05 tháng 12 năm 2024.",
		"Tổ kiểm phiếu: Đại diện Sở E.",
		"# Lần 1:", "Số đơn vị: triệu tập 05; có mặt 05; vắng mặt 0.", "Số lượng được chọn: 02.",
		"Danh sách theo thứ tự trên phiếu: Sở A; Sở B; Sở C; Sở D.",
		"Số phiếu phát ra: 05", "2 | Sở B | 3 | 2 | 0 | 60% | Bằng phiếu", "Kết luận (công bố lúc 09 giờ 30)",
		"# Lần 2:", "Bỏ phiếu lại cho 01 chỉ tiêu", "Kết quả chung",
		"Việc kiểm phiếu kết thúc vào 10 giờ 30, ngày 05 tháng 12 năm 2024./.")
	h = papertest.MeetingReadyToVote(t, papertest.WithMethod(meeting.ShowOfHands, false)).
		At(9, 0, meeting.RoundOpened{ID: "r", Election: "flag"}).
		At(9, 1, meeting.RoundVoided{Round: "r", Reason: "nhầm"})
	if got := paper.Counts(h.M); len(got) != 0 {
		t.Errorf("got %q for a show of hands, want none", papertest.FileNames(got))
	}
}

func TestCounts_EndBeforeLaterAnnouncement(t *testing.T) {
	h := papertest.MeetingReadyToVote(t).EnterBallots(9, "r", "1100", "1100", "1100", "1010", "0101")
	h.At(9, 20, meeting.ItemBegun{Item: "rest"}).Declare(9, 45, "r", "")
	papertest.WantInOrder(t, paper.Counts(h.M)[0], "công bố lúc 09 giờ 45", "Việc kiểm phiếu kết thúc vào 09 giờ 10")
}
