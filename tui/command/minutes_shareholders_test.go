package command

import (
	"fmt"
	"regexp"
	"strings"
	"testing"
	"time"

	"thuky/data/fixture"
	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/meeting/paper"
	"thuky/tui/internal/story"
	"thuky/tui/internal/text"
)

// A company's annual meeting counts four matters on one card, one of them with and without
// an interested holder, and elects a director by shares.
func TestMinutes_ShareholdersMeeting(t *testing.T) {
	fixture.OutsideSample(t)
	t.Parallel()
	s := newMinuteTaker(t, lang.Vietnamese, time.Date(2031, time.April, 18, 8, 0, 0, 0, meeting.Zone))
	prepareShareholdersMeeting(s)

	s.waitUntil(8, 30)
	s.keys(toAgenda, "home", "enter", "enter") // no projector
	s.takeItem("A.")
	s.write("Bà Quang Thị Thu, Trưởng Ban kiểm soát, báo cáo: số cổ phần dự họp vượt mức 50%, Đại hội được tiến hành.")
	agree := func(item, question string) {
		if !strings.HasPrefix(s.savedMeeting().RunningItem().Heading(), item) {
			s.takeItem(item)
		}
		s.keys("f5", question, "f5", text.Methods[meeting.Consensus][s.lang])
		s.keys("ctrl+s", plus, "f4", "enter")
	}
	agree("B.", "Bầu Đoàn chủ tịch: ông Quang Văn Xuân, Chủ tịch HĐQT (Chủ tọa) và bà Quang Thị Hạ, Giám đốc")
	agree("C.", "Bầu Ban thư ký: bà Minh Thị Sớm (Trưởng ban), ông Minh Văn Trưa")
	agree("C.", "Bầu Ban kiểm phiếu: ông Minh Văn Chiều (Trưởng ban), bà Minh Thị Tối")
	agree("D.", "Thông qua chương trình (kèm theo)")
	s.takeItem("E.")
	s.paste("1. Ông Quang Văn Xuân đọc báo cáo của HĐQT; bà Quang Thị Thu đọc báo cáo của Ban kiểm soát; "+
		"bà Quang Thị Hạ đọc các tờ trình:", "   - (1) Báo cáo tài chính và chia lợi nhuận năm 2030;",
		"   - (2) Bán cổ phần cho thợ lâu năm;", "   - (3) Thay một thành viên HĐQT.",
		"2. **Câu hỏi 1** (cổ đông số 17): Khi nào xưởng thứ hai hoạt động? "+
			"**Trả lời** (Giám đốc): Trước Tết Trung thu năm nay.")

	s.waitUntil(10, 0)
	s.takeItem("1. Biểu quyết", "Ông Minh Văn Chiều công bố kết quả. Mỗi cổ phần là một phiếu.")
	countVotingCards(s)
	s.takeItem("2. Bầu cử")
	electDirector(s)
	s.takeItem("IV.")
	s.keys("space")
	s.paste(strings.Join(shareholdersResolutions, "\n\n"))
	s.takeItem("V.", "Ban thư ký đọc toàn văn biên bản.")
	s.waitUntil(11, 20)
	s.keys("f5", "Thông qua biên bản", "f5", text.Methods[meeting.Poll][s.lang])
	s.keys("ctrl+s", story.Sign("*"), "f4", "enter", "f8", "enter")
	arrangeShareholdersMinutes(s)
	s.checkMinutes("bien-ban-dai-hoi.md", shareholdersFacts)

	m := s.savedMeeting()
	s.assert(len(m.Decisions) == 10 && len(paper.Counts(m)) == 2, "the record has %d decisions", len(m.Decisions))
}

// arrangeShareholdersMinutes adds the company's code and moves the attendance under its
// heading. It also puts each decision into the secretary's words, under item IV.
func arrangeShareholdersMinutes(s *minuteTaker) {
	s.t.Helper()
	s.goToEntry("head/place")
	s.write("", "Mã số doanh nghiệp: 0000000010.")
	s.moveEntry("head/quorum", "I. THÀNH PHẦN")
	s.moveEntry(guestsEntry, "I. THÀNH PHẦN")
	// Her outline replaces the standard headings, and items B and C name the officers.
	for _, key := range []meeting.EntryKey{
		attendanceEntry, "head/participants", "head/chairs", "head/secretaries", "head/course",
	} {
		s.goToEntry(key)
		s.keys("ctrl+a", "ctrl+a", "delete")
	}
}

// countVotingCards puts four matters on one card, counts the cards and declares each result.
func countVotingCards(s *minuteTaker) {
	s.t.Helper()
	s.keys("esc")
	s.pickFromList("f2", text.MotionRuleName.Label[s.lang])
	s.goToField(text.BaseLabel)
	for i := 0; !regexp.MustCompile(`●[^○\n]*có mặt`).MatchString(s.term.Screen()); i++ {
		s.assert(i < 10, "the shares that are present are not offered")
		s.keys("right")
	}
	s.keys("ctrl+s") // the company's rules count every share that is present
	s.pickFromList("f2", "nhieu noi dung")
	s.paste("Hai báo cáo", "Tờ trình (1)", "Tờ trình (2)", "Tờ trình (3)")
	s.keys("ctrl+s", "enter", "ctrl+s")
	s.keys("2", "enter", "124", "ctrl+a", "enter", "3", "enter", "134", "ctrl+a", "enter")
	s.keys("4", "enter", "134", "enter", "5", "enter", "12", "enter")
	s.keys("6", "enter", "341", "down", "*")
	s.term.Want("Tờ trình (1): đánh cả hai ô")
	s.keys("enter", "ctrl+a", "7", "ctrl+s") // card 7 was not returned
	s.term.Want("42 tờ phiếu, 3.220.000 phiếu biểu quyết")
	s.keys("enter")
	s.keys("ctrl+r", "enter", "ctrl+y", "f4", "ctrl+y") // the first is declared although a card is missing
	s.keys("esc", "down", "enter", "ctrl+r", "ctrl+u")
	s.fillForm("800.000", "800.000")
	s.keys("f4", "ctrl+y", "f4", "ctrl+y")
}

// electDirector holds a ballot on one candidate, with boxes for and against.
func electDirector(s *minuteTaker) {
	s.t.Helper()
	s.keys("esc", toCandidates, plus)
	s.fillForm("Thành viên HĐQT", "1")
	s.pickFromList("f2", "cach ghi phieu")
	s.keys("left", "left", "ctrl+s", plus, "Bà Dạ Thị Quang", "enter", "ctrl+y", "enter", "esc")
	s.pickFromList("f2", "chot danh sach")
	s.keys(toVote, "home", "enter", "ctrl+s")
	s.keys("9", "enter", "-", "enter", "8", "enter", "ctrl+x", "rách", "enter", "ctrl+a", "7", "enter", "enter")
	s.keys("ctrl+r", "enter", "ctrl+y")
}

// prepareShareholdersMeeting creates the meeting, with its shareholders, officers and agenda.
// It then registers all the shareholders but the last two.
func prepareShareholdersMeeting(s *minuteTaker) {
	s.t.Helper()
	s.pickFromList("+", "co dong")
	s.keys("f4") // the sample agenda
	s.fillForm("Công ty Cổ phần Đèn Đom Đóm", "Họp Đại hội đồng cổ đông thường niên năm 2031", "", "2031",
		"8:30 18/04/2031", "Trụ sở, số 1 ngõ Lập Lòe, phường Phố Trăng", "Phố Trăng")
	s.keys("f4")
	s.pasteMembers(shareholderRows()...)
	s.keys(toPeople, "ctrl+a", "end", minus, "up", minus)
	s.keys("right", plus, "shift+tab", "ctrl+u", "tab", "tab")
	s.keys("Hội đồng quản trị (HĐQT), Ban kiểm soát và Ban Giám đốc", "ctrl+s", "right")
	for _, o := range []struct {
		role                    meeting.Role
		honorific, name, office string
	}{
		{meeting.Chair, "Ông", "Quang Văn Xuân", "Chủ tịch HĐQT"},
		{meeting.Chair, "Bà", "Quang Thị Hạ", "Giám đốc"},
		{meeting.Secretary, "Bà", "Minh Thị Sớm", "Trưởng ban"},
		{meeting.Secretary, "Ông", "Minh Văn Trưa", ""},
		{meeting.HeadTeller, "Ông", "Minh Văn Chiều", ""},
		{meeting.Teller, "Bà", "Minh Thị Tối", ""},
	} {
		s.keys(plus, "shift+tab", "shift+tab")
		label := s.savedMeeting().Info.Settings.Substitute(s.lang, text.Roles[o.role])
		for i := 0; !strings.Contains(s.term.Screen(), "● "+label+"  "); i++ {
			s.assert(i < len(text.Roles), "%q is not offered", label)
			s.keys("right")
		}
		s.keys("tab")
		s.fillForm(o.honorific, o.name, o.office)
	}
	s.keys(toAgenda)
	s.paste("I. THÀNH PHẦN", "II. DIỄN BIẾN", "A. Tư cách cổ đông", "B. Đoàn chủ tịch", "C. Ban thư ký, Ban kiểm phiếu",
		"D. Chương trình", "E. Báo cáo, thảo luận", "III. KẾT QUẢ KIỂM PHIẾU", "1. Biểu quyết", "2. Bầu cử",
		"IV. ĐẠI HỘI QUYẾT NGHỊ", "V. THÔNG QUA BIÊN BẢN")
	s.keys("home", "1", "ctrl+s") // the attendance is an item too
	s.pickFromList("f2", "sua thong tin")
	s.replaceField(text.MinutesNumber, "01/2031/BB-ĐHĐCĐ")
	s.keys("ctrl+s")
	s.pickFromList("f2", "xung ho")
	s.goToField(text.PlaceDateLine)
	s.keys("right", "ctrl+s")
}

// shareholdersResolutions words the decisions on the four matters and the election.
var shareholdersResolutions = []string{
	`1. Thông qua báo cáo của HĐQT, báo cáo của Ban kiểm soát và kế hoạch năm 2031:

| Chỉ tiêu | Kế hoạch (triệu đồng) | So với năm 2030 |
| --- | ---: | ---: |
| Doanh thu | 88.000 | Tăng 10% |
| Lợi nhuận sau thuế | 7.200 | Tăng 20% |`,
	`2. Thông qua báo cáo tài chính năm 2030 và việc chia 6.000 triệu đồng lợi nhuận sau thuế:

| Khoản | Triệu đồng |
| --- | ---: |
| Cổ tức bằng tiền | 4.000 |
| Để lại đầu tư | 2.000 |`,
	`3. Bán 100.000 cổ phần với giá ưu đãi cho thợ lâu năm, theo tờ trình (2).`,
	`4. Thay một thành viên HĐQT nhiệm kỳ 2029 - 2034:

**4.1.** Miễn nhiệm ông Quang Văn Đông.`,
	`**4.2.** Công nhận bà Dạ Thị Quang trúng cử (sinh năm 1991; kỹ sư điện; công tác tại Hợp tác xã Bấc Đèn).`,
}

const shareholdersFacts = `
…CÔNG TY CỔ PHẦN ĐÈN ĐOM ĐÓM…Số: 01/2031/BB-ĐHĐCĐ…Phố Trăng, ngày 18 tháng 4 năm 2031…
…BIÊN BẢN…Họp Đại hội đồng cổ đông thường niên năm 2031…
…08 giờ 30, ngày 18 tháng 4 năm 2031…số 1 ngõ Lập Lòe, phường Phố Trăng…0000000010…
# I. THÀNH PHẦN
…48/50 cổ đông…4.000.000 trên 5.000.000 cổ phần có quyền biểu quyết (80%)…
…Hội đồng quản trị (HĐQT), Ban kiểm soát và Ban Giám đốc…
# II. DIỄN BIẾN
## A. Tư cách cổ đông
Bà Quang Thị Thu, Trưởng Ban kiểm soát, báo cáo: số cổ phần dự họp vượt mức 50%, Đại hội được tiến hành.
## B. Đoàn chủ tịch
…Bầu Đoàn chủ tịch: ông Quang Văn Xuân, Chủ tịch HĐQT (Chủ tọa) và bà Quang Thị Hạ, Giám đốc.
## C. Ban thư ký, Ban kiểm phiếu
…Bầu Ban thư ký: bà Minh Thị Sớm…Ban kiểm phiếu: ông Minh Văn Chiều…bà Minh Thị Tối.
## D. Chương trình
…thông qua chương trình (kèm theo).
## E. Báo cáo, thảo luận
1. Ông Quang Văn Xuân đọc báo cáo của HĐQT…
…- (1) Báo cáo tài chính…- (2) Bán cổ phần…- (3) Thay một thành viên HĐQT.
2. **Câu hỏi 1** (cổ đông số 17)…**Trả lời** (Giám đốc): Trước Tết Trung thu năm nay.
# III. KẾT QUẢ KIỂM PHIẾU
## 1. Biểu quyết
…phát ra: 48 (4.000.000 phiếu biểu quyết); thu về: 47 (3.980.000 phiếu biểu quyết)…
| Nội dung | Hợp lệ | Không hợp lệ | Tán thành | Không tán thành | Không ý kiến | Kết quả |
| Hai báo cáo | 3.980.000 | 0 | 3.980.000 | 0 | 0 | Thông qua (99,5%) |
| Tờ trình (1) | 3.960.000 | 20.000 | 3.800.000 | 100.000 | 60.000 | Thông qua (95%) |
| Tờ trình (2) (nếu tính mọi phiếu) | 3.980.000 | 0 | 3.400.000 | 500.000 | 80.000 | Thông qua (85%) |
| Tờ trình (2) (trừ 800.000 …) | 3.180.000 | 0 | 2.600.000 | 500.000 | 80.000 | Thông qua (81,25%) |
| Tờ trình (3) | 3.980.000 | 0 | 3.900.000 | 0 | 80.000 | Thông qua (97,5%) |
## 2. Bầu cử
…phát ra: 48; thu về: 47; hợp lệ: 46; không hợp lệ: 01…phát ra 4.000.000…hợp lệ 3.940.000; không hợp lệ 40.000…
…Bà Dạ Thị Quang | 3.720.000 |…93%…
…Dạ Thị Quang trúng cử Thành viên HĐQT.
# IV. ĐẠI HỘI QUYẾT NGHỊ
1. Thông qua báo cáo của HĐQT…
…| Doanh thu | 88.000 | Tăng 10% |…| Cổ tức bằng tiền | 4.000 |…
…Bán 100.000 cổ phần với giá ưu đãi cho thợ lâu năm, theo tờ trình (2).
**4.1.** Miễn nhiệm ông Quang Văn Đông.
**4.2.** Công nhận bà Dạ Thị Quang trúng cử (sinh năm 1991; kỹ sư điện; công tác tại Hợp tác xã Bấc Đèn).
# V. THÔNG QUA BIÊN BẢN
…tán thành 4.000.000 (100%)…Danh sách đăng ký dự họp…11 giờ 20 cùng ngày…
…THƯ KÝ…Minh Thị Sớm…Quang Văn Xuân…
`

// shareholderRows returns a list of 50 shareholders with five million shares. The first 48
// have four million.
func shareholderRows() (rows []string) {
	thousands := []int{800, 500, 100, 60, 80, 20, 20, 40, 220, 640}
	for len(thousands) < 48 {
		thousands = append(thousands, 40)
	}
	for i, shares := range append(thousands, 500, 500) {
		rows = append(rows, fmt.Sprintf("Cổ đông số %02d | %d.000", i+1, shares))
	}
	return rows
}
