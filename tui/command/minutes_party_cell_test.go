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
	"thuky/tui/internal/text"
)

// A Party cell (chi bộ) grades four officers by secret ballot. They are in two
// groups, because the cell only proposes the grades of its leaders.
func TestMinutes_PartyCell(t *testing.T) {
	fixture.OutsideSample(t)
	t.Parallel()
	s := newMinuteTaker(t, lang.Vietnamese, time.Date(2031, time.June, 27, 15, 0, 0, 0, meeting.Zone))
	preparePartyCell(s)
	listOfficersForGrading(s)
	ballotPaper := export.Text(paper.Ballots(s.savedMeeting())[0])
	wantInOrder(t, ballotPaper, partyCellBallotFacts)

	s.waitUntil(15, 30)
	s.keys(toAgenda, "home", "enter", "enter", toPeople, "right", "home") // no projector
	s.pressTimes(9, "space")
	s.keys("enter", "ly do", "enter")
	s.takeItem("2.", "- Phát ra: 08 phiếu.", "Thu về: 08 phiếu, trong đó 07 phiếu hợp lệ, 01 phiếu không hợp lệ.")
	s.takeItem("3.")
	s.keys(toCandidates, "space") // close the list
	s.keys(toVote, "enter", "f4") // open the vote and issue the papers
	for marks := range strings.FieldsSeq("1122 2122 2123 2123 2123 2233 22.3") {
		s.keys(marks, "enter")
	}
	s.keys("!", "gach xoa", "enter")
	s.keys("f4", "enter")
	s.term.Want("II · Trúc Văn Dần", "II: Cán bộ do Chi bộ")
	s.keys("f9")
	s.term.Want("I · Trúc Văn Tý: Đề nghị mức Tốt", "II: Cán bộ do Chi bộ")
	s.keys("f9")
	s.waitUntil(16, 40)
	s.keys("f8", "enter")

	m := s.savedMeeting()
	report := export.Text(paper.Counts(m)[0]) + "\n"
	wantInOrder(t, report, partyCellReportFacts)
	s.assert(len(paper.Proposal(m))+len(paper.KindNamed("list").Build(m)) == 0, "a grade is proposed as an award")
	s.assert(len(m.Rounds) == 1 && len(m.Rounds[0].Papers) == 8, "the votes are %+v", m.Rounds)

	editPartyCellMinutes(s)
	s.checkMinutes("bien-ban-hoi-nghi.md", partyCellFacts)
}

// preparePartyCell creates the meeting, with its members, officers and agenda.
func preparePartyCell(s *minuteTaker) {
	s.t.Helper()
	s.pickFromList("+", "chi bo")
	s.keys("f4") // the sample agenda
	s.fillForm("Chi bộ Xưởng Khung tre", "Hội nghị Chi bộ xếp loại cán bộ quý II năm 2031", "Đảng bộ Công ty Diều Sáo",
		"2031", "15:30 27/06/2031", "Phòng sinh hoạt của Xưởng", "Đồng Gió")
	s.keys("f4")
	s.pasteMembers("Trúc Văn Tý, Bí thư, Quản đốc", "Trúc Thị Sửu, Phó Bí thư, Phó Quản đốc",
		"Trúc Văn Dần, Chi ủy viên, Trưởng ca", "Trúc Thị Mão, Đảng viên, Trưởng ca",
		"Trúc Thị Thìn, đảng viên, nhân viên thống kê", "Trúc Văn Ngọ, đảng viên, thợ vót nan",
		"Trúc Thị Mùi, đảng viên, thủ kho", "Trúc Văn Thân", "Trúc Thị Dậu", "Trúc Văn Tuất")
	s.keys("f4", "van ty", "f4", "f4", "thin", "f4", toPeople) // the chair and the secretary
	s.pickFromList("f2", "dang vien du bi")
	s.keys("dau", "enter", "tab", "right", "tab", "Đảng viên dự bị", "ctrl+s")
	s.keys("right", plus, "Trúc Thị Hợi", "tab", "Đảng ủy viên, Trưởng phòng Nhân sự Công ty", "ctrl+s")
	s.keys("right", plus, "van ngo", "ctrl+s", plus, "mui", "ctrl+s", toAgenda)
	s.paste("Tổ kiểm phiếu do Chi bộ cử", "Số phiếu", "Kết quả")
	s.keys("enter", "f4", "ctrl+s") // keep the proposed grading
	s.pickFromList("f2", "sua thong tin")
	s.replaceField(text.MinutesNumber, "06")
	s.replaceField(text.NewReceivers, "Đảng ủy Công ty\nLưu Chi bộ")
	s.keys("ctrl+s")
}

// listOfficersForGrading removes the limit on the top level from the meeting type's
// vote, and lists the four officers in two groups.
func listOfficersForGrading(s *minuteTaker) {
	s.t.Helper()
	s.keys(toCandidates, "ctrl+e")
	s.fillForm("Xếp loại cán bộ quý II năm 2031")
	s.pickFromList("f2", "cac muc")
	s.replaceField(lang.Text{"Giới hạn mức cao nhất"}, "0")
	s.keys("ctrl+s")
	s.nominate("van ty", "dan", "suu", "mao")
	s.keys("home")
	s.pickFromList("f2", "chia nhom")
	s.keys("Cán bộ do Đảng ủy Công ty xếp loại", "tab", "right", "ctrl+s", "down", "down", "space", "enter", "end")
	s.pickFromList("f2", "chia nhom")
	s.keys("Cán bộ do Chi bộ xếp loại", "ctrl+s", "down", "down", "space", "enter")
	s.term.Want("Cán bộ do Chi bộ xếp loại")
}

// editPartyCellMinutes turns the minutes into the cell's only record of the vote,
// which the head teller signs with the chair.
func editPartyCellMinutes(s *minuteTaker) {
	s.t.Helper()
	s.keys("ctrl+n", "ctrl+home")
	s.keys("ctrl+home", "end", " KIỂM PHIẾU")
	s.goToEntry("head/opening")
	s.write("", "Căn cứ Quy chế làm việc của Chi bộ nhiệm kỳ 2030 - 2035, Chi bộ Xưởng Khung tre họp để nhận xét và "+
		"lấy phiếu xếp loại 04 cán bộ trong quý II năm 2031.")
	s.goToEntry("head/opening")
	s.keys("ctrl+down")
	s.goToEntry(guestsEntry)
	s.keys("ctrl+down")
	s.goToEntry(attendanceEntry)
	s.keys("ctrl+home", "ctrl+f", "Có mặt", "esc", "home", "**3.1.** ")
	s.chooseForEntry(text.EntryKeepMine)
	s.goToEntry(guestsEntry)
	s.reword("**3.2.** Cùng dự: đồng chí Trúc Thị Hợi, Đảng ủy viên, Trưởng phòng Nhân sự Công ty.")
	s.chooseForEntry(text.EntryKeepMine)
	s.goToEntry("head/quorum")
	s.write("", "Chi bộ nghe từng cán bộ báo cáo việc đã làm trong quý, góp ý cho từng đồng chí, rồi bỏ phiếu kín "+
		"về mức xếp loại. Đảng viên dự bị không bỏ phiếu.")
	s.goToEntry("end/attachments")
	s.keys("ctrl+a", "ctrl+a", "delete")
	s.goToEntry(endTimeEntry)
	s.write("", "Biên bản lập thành 02 bản: 01 bản gửi Đảng ủy Công ty, 01 bản lưu tại Chi bộ.")
	s.pickFromList("f2", "ai ky")
	s.keys("left", "left", "ctrl+s")
}

const partyCellBallotFacts = `
…XẾP LOẠI CÁN BỘ QUÝ II NĂM 2031…Mỗi dòng chỉ đánh dấu X vào một ô.…
…Cán bộ do Đảng ủy Công ty xếp loại…Trúc Văn Tý, Bí thư, Quản đốc…Trúc Thị Sửu…
…Cán bộ do Chi bộ xếp loại…Trúc Văn Dần…Trúc Thị Mão…
`

const partyCellReportFacts = `
…ĐẢNG CỘNG SẢN VIỆT NAM…BIÊN BẢN KIỂM PHIẾU…
…triệu tập 09; có mặt 08; vắng mặt 01.
…Cán bộ do Đảng ủy Công ty xếp loại…Đề nghị mức Tốt…Cán bộ do Chi bộ xếp loại…
…TỔ TRƯỞNG…Trúc Văn Ngọ…CHỦ TRÌ HỘI NGHỊ…Trúc Văn Tý…
`

const partyCellFacts = `
…ĐẢNG BỘ CÔNG TY DIỀU SÁO…CHI BỘ XƯỞNG KHUNG TRE…ĐẢNG CỘNG SẢN VIỆT NAM…
| Số 06-BB/CB | *Đồng Gió, ngày 27 tháng 6 năm 2031* |
# BIÊN BẢN KIỂM PHIẾU
…Hội nghị Chi bộ xếp loại cán bộ quý II năm 2031…
Căn cứ Quy chế làm việc của Chi bộ nhiệm kỳ 2030 - 2035…
## I. THỜI GIAN, ĐỊA ĐIỂM, THÀNH PHẦN
**1. …15 giờ 30, ngày 27 tháng 6 năm 2031…**2. …Phòng sinh hoạt của Xưởng…**3. Thành phần…
…3.1.…Có mặt 09/10 đảng viên, trong đó 08 có quyền biểu quyết:…
**Vắng có lý do:** Đồng chí Trúc Văn Tuất.
**Đảng viên dự bị (không biểu quyết):** Đồng chí Trúc Thị Dậu.
**3.2.** Cùng dự: đồng chí Trúc Thị Hợi, Đảng ủy viên, Trưởng phòng Nhân sự Công ty.
**4. Chủ trì:** Đồng chí Trúc Văn Tý, Bí thư, Quản đốc.
**5. Thư ký:** Đồng chí Trúc Thị Thìn, đảng viên, nhân viên thống kê.
## II. NỘI DUNG
Chi bộ nghe từng cán bộ…Đảng viên dự bị không bỏ phiếu.
…Các đồng chí Trúc Văn Ngọ (Tổ trưởng); Trúc Thị Mùi.
# 2. Số phiếu
- Phát ra: 08 phiếu.
- Thu về: 08 phiếu, trong đó 07 phiếu hợp lệ, 01 phiếu không hợp lệ.
# 3. Kết quả
…Số phiếu phát ra: 08; thu về: 08; hợp lệ: 07; không hợp lệ: 01…
| STT | Họ và tên | Chức vụ | Xuất sắc | Tốt | Hoàn thành | Không hoàn thành | Không ghi mức | Xếp loại |
| **I** | **Cán bộ do Đảng ủy Công ty xếp loại** |…
| 1 | Trúc Văn Tý | Bí thư, Quản đốc | 01 | 06 | 0 | 0 | 0 | Đề nghị mức Tốt |
| 2 | Trúc Thị Sửu | Phó Bí thư, Phó Quản đốc | 05 | 02 | 0 | 0 | 0 | Đề nghị mức Xuất sắc |
| **II** | **Cán bộ do Chi bộ xếp loại** |…
| 3 | Trúc Văn Dần | Chi ủy viên, Trưởng ca | 0 | 05 | 01 | 0 | 01 | Tốt |
| 4 | Trúc Thị Mão | Đảng viên, Trưởng ca | 0 | 02 | 05 | 0 | 0 | Hoàn thành |
Hội nghị kết thúc vào 16 giờ 40 cùng ngày…
Biên bản lập thành 02 bản: 01 bản gửi Đảng ủy Công ty, 01 bản lưu tại Chi bộ…
| **T/M TỔ KIỂM PHIẾU**<br>TỔ TRƯỞNG | CHỦ TRÌ HỘI NGHỊ |
| **Trúc Văn Ngọ** | **Trúc Văn Tý** |
`
