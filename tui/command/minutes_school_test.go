package command

import (
	"testing"
	"time"

	"thuky/data/fixture"
	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/meeting/paper"
	"thuky/tui/internal/text"
)

// A school's subject group (tổ chuyên môn) has an outline of three levels, a table
// between two points, and a speech that is added after the close.
func TestMinutes_SubjectGroup(t *testing.T) {
	fixture.OutsideSample(t)
	t.Parallel()
	s := newMinuteTaker(t, lang.Vietnamese, time.Date(2031, time.January, 9, 14, 0, 0, 0, meeting.Zone))
	prepareSubjectGroup(s)

	s.waitUntil(14, 15)
	s.keys("esc", "end", "enter", "enter", "f4", "f4", "esc", toAgenda, "space") // no projector; all are present
	s.write("- **Nội dung chính:** Mỗi khối có một buổi học ngoài lớp.",
		"- **Việc của tổ:** Chọn địa điểm cho khối 6 và khối 7.")
	s.nextItem("Thông báo số 12", "- **Nội dung chính:** Kiểm kê đồ dùng dạy học trước kỳ nghỉ Tết.",
		"- **Việc của tổ:** Lập danh mục bản đồ cần thay.")
	s.nextItem("Chuyên môn", "- Đã chấm và trả hết bài cuối học kỳ I. Phân công học kỳ II như sau:")
	s.paste("STT\tGiáo viên\tMôn, khối\tKiêm nhiệm\tTiết/tuần\tGhi chú",
		"1\tHoa Thị Mai\tLịch sử 8, 9\tTổ trưởng\t15\t",
		"2\tHoa Văn Tùng\tĐịa lí 8, 9\tThư ký tổ\t17\t",
		"3\tHoa Thị Cúc\tLịch sử 6, 7\tChủ nhiệm 6A\t14\t",
		"4\tHoa Văn Trúc\tĐịa lí 6, 7\tGiữ phòng bản đồ\t17\tTừ tuần 20", "")
	s.write("- Hai nhóm môn đã dự giờ của nhau 06 tiết.")
	decide := func(decision string) { s.keys("f2", "them ket luan", "enter", decision, "ctrl+s") }
	s.nextItem("Thi đua")
	s.keys("esc", toCandidates, plus, "Tốt", "tab", "0", "ctrl+s")
	s.chooseVerb("xếp loại")
	s.nominate("mai", "tung", "cuc", "truc")
	s.stateWinners(text.NotStated)
	s.keys(toAgenda, "space")
	s.nextItem("Chuyên môn", "- Nộp kế hoạch dạy học trước ngày 16/01.")
	s.nextItem("Hoạt động khác", `- Dựng gian hàng "Chợ quê xưa" trong hội xuân của trường.`)

	s.waitUntil(15, 10)
	chooseSpeaker := func(query, key, label string) {
		s.keys(query, key, "shift+tab", "ctrl+u", label, "ctrl+s")
		s.keys("ctrl+y") // keep the name, although it is not as in the list
	}
	speak := func(query, label, note string) {
		s.keys("esc", toSpeakers, plus)
		chooseSpeaker(query, "tab", label)
		s.keys("enter", "ctrl+n", note, "ctrl+s", "enter")
	}
	s.nextItem("Buổi học ngoài lớp")
	s.keys("esc")
	speak("truc", "Thầy Hoa Văn Trúc (Địa lí)", "Nên ra bến đò cũ để học sinh tập đo dòng chảy.")
	speak("mai", "Cô Hoa Thị Mai (chủ trì)", "Đồng ý; giao thầy Trúc khảo sát bến đò trước ngày 20/01.")
	s.nextItem("Bản đồ treo tường")
	speak("tung", "Thầy Hoa Văn Tùng (Địa lí)", "Có 09 tấm đã rách, đề nghị nhà trường mua mới.")

	s.waitUntil(15, 40)
	s.nextItem("KẾT LUẬN")
	s.keys("esc", "space") // the editor now returns after each command
	decide("Chủ trì kết luận: tổ chức buổi học ở bến đò trong tháng 3; gửi đề nghị thay bản đồ ngay trong tuần.")
	s.keys("f5", "Thông qua phần đánh giá, phân công và kế hoạch nêu trên", "ctrl+s", "4", "f4", "enter", "up")
	s.reword("- **Biểu quyết:** 04/04 thành viên (100%) tán thành phần đánh giá, phân công và kế hoạch nêu trên.")
	s.waitUntil(15, 50)
	s.keys("f8", "enter")

	s.keys("ctrl+home", "ctrl+f", "Nên ra bến đò cũ", "esc")
	s.pickFromList("f2", text.LateSpeechAdd.Label[lang.Vietnamese])
	chooseSpeaker("cuc", "enter", "Cô Hoa Thị Cúc (Lịch sử)")
	s.keys("Khối 6 còn nhỏ, mỗi lớp cần thêm hai phụ huynh đi cùng.", "ctrl+s")
	s.keys("ctrl+home", "ctrl+f", "Khối 6 còn nhỏ", "esc", "ctrl+up")
	s.makeListItem(meeting.SpeechKey(s.savedMeeting().Speeches[2].ID)) // the only speech on its topic
	s.makeListItem(meeting.DecisionKey(s.savedMeeting().Decisions[1].ID))
	s.goToEntry(endTimeEntry)
	s.write("", "Thư ký đọc lại biên bản, không ai đề nghị sửa. "+
		"Biên bản có 02 bản: tổ giữ 01 bản, nộp Hiệu trưởng 01 bản./.")
	s.checkMinutes("bien-ban-cuoc-hop.md", subjectGroupFacts)

	m := s.savedMeeting()
	s.assert(len(m.Speeches) == 4, "the record has %d speeches", len(m.Speeches))
	s.assert(len(m.Rounds) == 2 && m.Rounds[1].Verdict.Names[0].Agree == 4, "the votes are %+v", m.Rounds)
	s.assert(m.Rounds[0].Stated != nil && len(m.Winners(m.Elections[0])) == 4, "the grade is %+v", m.Rounds[0])
	s.assert(len(paper.Proposal(m))+len(paper.KindNamed("list").Build(m)) == 0,
		"the grade is proposed to a higher body")
	s.assert(len(m.Decisions) == 3, "the record has %d decisions, want two results and a conclusion", len(m.Decisions))
}

// prepareSubjectGroup creates the meeting, with its teachers, agenda and house style.
func prepareSubjectGroup(s *minuteTaker) {
	s.t.Helper()
	s.pickFromList("+", "giao ban thang")
	s.keys("f4") // the sample agenda
	s.fillForm("Tổ Sử - Địa", "Họp tổ chuyên môn tháng 01 năm 2031 (chuẩn bị học kỳ II)", "Trường THCS Cầu Vồng",
		"14:15 09/01/2031", "Phòng bản đồ của trường", "Bến Mây")
	s.keys("f4")
	s.paste("Cô Hoa Thị Mai, Tổ trưởng", "Thầy Hoa Văn Tùng, giáo viên Địa lí", "Cô Hoa Thị Cúc", "Thầy Hoa Văn Trúc")
	s.keys("f4", "f4", "mai", "f4", "f4", "tung", "f4", toAgenda) // the chair and the secretary
	s.paste("I. PHỔ BIẾN VĂN BẢN",
		"1. Kế hoạch số 11/KH-CV ngày 03/01/2031 của nhà trường về học kỳ II",
		"2. Thông báo số 12/TB-CV ngày 06/01/2031 của nhà trường về kiểm kê",
		"II. NHÌN LẠI THÁNG 12", "1. Chuyên môn", "2. Thi đua",
		"III. CÔNG VIỆC THÁNG 01", "1. Chuyên môn", "2. Hoạt động khác",
		"IV. THẢO LUẬN", "1. Buổi học ngoài lớp", "2. Bản đồ treo tường", "V. KẾT LUẬN, BIỂU QUYẾT")
	s.keys("ctrl+s", "f2", "thong tin", "enter")
	s.goToField(text.MinutesNumber)
	s.fillForm("05", "BB-TSĐ")
	s.pickFromList("f2", "xung ho")
	s.goToField(text.PlaceDateLine)
	s.keys("right", "ctrl+s")
	s.pickFromList("f2", "ai ky")
	s.keys("left", "ctrl+s") // all members sign the minutes
}

const subjectGroupFacts = `
…TRƯỜNG THCS CẦU VỒNG…TỔ SỬ - ĐỊA…CỘNG HÒA XÃ HỘI CHỦ NGHĨA VIỆT NAM…Số: 05/BB-TSĐ…
…Bến Mây, ngày 09 tháng 01 năm 2031…
…BIÊN BẢN…Họp tổ chuyên môn tháng 01 năm 2031 (chuẩn bị học kỳ II)…
…14 giờ 15…ngày 09 tháng 01 năm 2031…bản đồ của trường…
…Hoa Thị Mai…Hoa Văn Tùng…Hoa Thị Cúc…Hoa Văn Trúc…
# I. PHỔ BIẾN VĂN BẢN
## 1. Kế hoạch số 11/KH-CV ngày 03/01/2031 của nhà trường về học kỳ II
- **Nội dung chính:** Mỗi khối có một buổi học ngoài lớp.
- **Việc của tổ:** Chọn địa điểm cho khối 6 và khối 7.
## 2. Thông báo số 12/TB-CV ngày 06/01/2031 của nhà trường về kiểm kê
- **Nội dung chính:** Kiểm kê đồ dùng dạy học trước kỳ nghỉ Tết.
- **Việc của tổ:** Lập danh mục bản đồ cần thay.
# II. NHÌN LẠI THÁNG 12
## 1. Chuyên môn
- Đã chấm và trả hết bài cuối học kỳ I. Phân công học kỳ II như sau:
| STT | Giáo viên | Môn, khối | Kiêm nhiệm | Tiết/tuần | Ghi chú |
| 1 | Hoa Thị Mai | Lịch sử 8, 9 | Tổ trưởng | 15 | |
| 2 | Hoa Văn Tùng | Địa lí 8, 9 | Thư ký tổ | 17 | |
| 3 | Hoa Thị Cúc | Lịch sử 6, 7 | Chủ nhiệm 6A | 14 | |
| 4 | Hoa Văn Trúc | Địa lí 6, 7 | Giữ phòng bản đồ | 17 | Từ tuần 20 |
- Hai nhóm môn đã dự giờ của nhau 06 tiết.
## 2. Thi đua
…xếp loại Tốt đối với 04 …Hoa Thị Mai…Hoa Văn Tùng…Hoa Thị Cúc…Hoa Văn Trúc…
# III. CÔNG VIỆC THÁNG 01
## 1. Chuyên môn
- Nộp kế hoạch dạy học trước ngày 16/01.
## 2. Hoạt động khác
- Dựng gian hàng …Chợ quê xưa… trong hội xuân của trường.
# IV. THẢO LUẬN
## 1. Buổi học ngoài lớp
- …Thầy Hoa Văn Trúc (Địa lí)…Nên ra bến đò cũ để học sinh tập đo dòng chảy.
- …Cô Hoa Thị Cúc (Lịch sử)…Khối 6 còn nhỏ, mỗi lớp cần thêm hai phụ huynh đi cùng.
- …Cô Hoa Thị Mai (chủ trì)…Đồng ý; giao thầy Trúc khảo sát bến đò trước ngày 20/01.
## 2. Bản đồ treo tường
- …Thầy Hoa Văn Tùng (Địa lí)…Có 09 tấm đã rách, đề nghị nhà trường mua mới.
# V. KẾT LUẬN, BIỂU QUYẾT
- Chủ trì kết luận: tổ chức buổi học ở bến đò trong tháng 3; gửi đề nghị thay bản đồ ngay trong tuần.
- **Biểu quyết:** 04/04 thành viên (100%) tán thành phần đánh giá, phân công và kế hoạch nêu trên.
…kết thúc…15 giờ 50…
Thư ký đọc lại biên bản, không ai đề nghị sửa. Biên bản có 02 bản: tổ giữ 01 bản, nộp Hiệu trưởng 01 bản./.
…THƯ KÝ…Hoa Văn Tùng…Hoa Thị Mai…Hoa Thị Cúc…Hoa Văn Trúc…
`
