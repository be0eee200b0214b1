package command

import (
	"strings"
	"testing"
	"time"

	"thuky/data/export"
	"thuky/data/fixture"
	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/meeting/paper"
	"thuky/tui/internal/story/storytest"
)

// A Party cell's congress (đại hội chi bộ) elects its committee and its Bí thư by striking out
// names, and adopts a resolution. One member is a probationer, and has no vote.
func TestMinutes_PartyCellCongress(t *testing.T) {
	fixture.OutsideSample(t)
	t.Parallel()
	s := newMinuteTaker(t, lang.Vietnamese, time.Date(2031, time.June, 27, 14, 0, 0, 0, meeting.Zone))
	preparePartyCongress(s)

	s.goOnUntil("Bắt đầu mục 3")
	s.write("Nhiệm kỳ qua, Chi bộ kết nạp 02 đảng viên.")
	s.goOnUntil("╭─ Đề cử: Chi ủy")
	s.keys("van ty", "enter", "suu", "enter", "dan", "enter", "mao", "enter")
	s.goOnUntil("F4  Ghi Ban kiểm phiếu")
	s.keys("f4", "Trúc Văn Ngọ")
	s.goOnUntil("F4  Kiểm phiếu: Chi ủy")
	s.enterPapers("4", "4", "4", "4", "4", "3")

	s.goOnUntil("╭─ Đề cử: Bí thư")
	s.keys("van ty", "enter")
	s.goOnUntil("F4  Kiểm phiếu: Bí thư")
	s.pressTimes(2*6, "enter") // a paper on which no name is struck out must be confirmed

	s.goOnUntil("▸ Kết quả")
	s.keys("6 0 0")
	s.goOnUntil("Xác nhận biên bản đã ký?")
	s.keys("ctrl+y")

	m := s.savedMeeting()
	s.assert(!m.Signing.IsZero(), "the minutes are not signed")
	_, _, err := export.Office{}.Meeting(m, t.ArtifactDir(), []string{"minutes", "resolution"}, []string{"pdf"}, nil)
	fixture.Must(t, err)

	storytest.WantText(t, storytest.Normalise(storytest.PlainText(paper.Minutes(m))),
		"ĐẢNG CỘNG SẢN VIỆT NAM", "Khách mời: Đồng chí Trúc Thị Hợi", "trong đó 06 có quyền biểu quyết",
		"Đoàn Chủ tịch: Đồng chí Trúc Văn Tý", "Ban kiểm phiếu: ",
		"Chi bộ kết nạp 02 đảng viên.", "Trúc Văn Tý trúng cử Bí thư.",
		"thông qua Nghị quyết Đại hội (06/06 đảng viên tán thành)", "!Chủ trì", "!Chủ tọa", "!Hội nghị")
	storytest.WantText(t, storytest.Normalise(storytest.PlainText(paper.KindNamed("resolution").Build(m)[0])),
		"NGHỊ QUYẾT", "Chi ủy", "Trúc Văn Dần", "!Trúc Thị Mão")
	s.assert(m.Elections[0].Rule.Strike && m.Elections[1].Rule.Strike, "the ballot papers have boxes")
}

// preparePartyCongress creates the congress from its programme, and enters its members and its guest.
func preparePartyCongress(s *minuteTaker) {
	s.t.Helper()
	s.pickFromList("+", "dai hoi chi bo")
	s.paste("Đại hội Chi bộ Trường Mây lần thứ V, nhiệm kỳ 2031 - 2033", "1. Chào cờ, khai mạc",
		"2. Báo cáo tổng kết nhiệm kỳ", "3. Bầu Chi ủy (03 đồng chí)", "4. Bầu Bí thư",
		"5. Thông qua Nghị quyết Đại hội", "6. Bế mạc")
	s.goOnUntil("Ngày giờ họp")
	s.keys("right", "tab", "tab", "Đảng bộ Xã Gió", "tab", "tab", "tab", "Phòng họp", "tab", "Xã Gió")

	s.goOnUntil("▸ Các đảng viên")
	s.paste("Trúc Văn Tý (Bí thư)", "Trúc Thị Sửu (Thư ký)", "Trúc Văn Dần", "Trúc Thị Mão", "Trúc Thị Thìn",
		"Trúc Văn Ngọ", "Trúc Thị Dậu (dự bị)")
	s.goOnUntil("Dự bị: Nhóm này")
	s.keys("khong", "enter", "6")

	s.goOnUntil("Thêm khách mời")
	s.keys("Trúc Thị Hợi", "tab", "Phó Bí thư Đảng ủy xã")
}

// goOnUntil presses F4 until the screen shows the given words.
func (s *minuteTaker) goOnUntil(words string) {
	s.t.Helper()
	const mostSteps = 25
	for step := 0; !strings.Contains(s.term.Screen(), words); step++ {
		s.assert(step < mostSteps, "F4 does not lead to %q", words)
		s.advanceClock(2 * time.Minute)
		s.keys("f4")
	}
}
