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

// An emulation cluster's secretary writes up a conference that decided everything
// by agreement: a rating, two awards and next year's heads.
func TestMinutes_EmulationCluster(t *testing.T) {
	fixture.OutsideSample(t)
	t.Parallel()
	s := newMinuteTaker(t, lang.Vietnamese, time.Date(2031, time.December, 2, 9, 0, 0, 0, meeting.Zone))
	prepareCluster(s)

	s.keys(toAgenda, "home", "enter", "8:00", "enter", toPeople, "left", "left", "ctrl+a", toAgenda, "space")
	s.write("Lần lượt 07 đơn vị trình bày kết quả công tác Hội năm 2031 và bảng tự chấm điểm theo giao ước thi đua.")
	s.takeItem("2.", "Các đơn vị trao đổi kinh nghiệm xây dựng tổ hợp tác và đối chiếu điểm tự chấm.")
	decide := func(name, seats, verb string, support lang.Text, winners ...string) {
		s.keys("esc", toCandidates, "ctrl+o")
		s.fillForm(name, seats)
		if verb != "" {
			s.chooseVerb(verb)
		}
		s.nominate(winners...)
		s.stateWinners(support)
	}
	const proposes = "đề nghị Ban Thường vụ Hội Nông dân tỉnh "
	decide("Hoàn thành tốt nhiệm vụ năm 2031", "0", proposes+"công nhận", text.ByAgreement, clusterCommunes...)
	decide("Cờ thi đua", "1", proposes+"tặng", text.ByAgreement, "Gò Trăng")
	decide("Bằng khen", "2", proposes+"tặng", text.ByAgreement, "Bến Sao", "Đầm Mây")
	s.takeItem("3.")
	decide("Cụm trưởng", "1", "", text.Assents[meeting.Unanimous], "Bãi Gió")
	decide("Cụm phó", "1", "", text.Assents[meeting.Unanimous], "Bến Sao")
	s.takeItem("4.", "Hội Nông dân xã Đồi Sim trao cờ luân lưu cho Hội Nông dân xã Bãi Gió.")
	s.keys("f8", "enter", "10:45", "enter")
	s.checkMinutes("bien-ban-hoi-nghi.md", clusterFacts)

	m := s.savedMeeting()
	minutes, proposal := export.Text(paper.Minutes(m)), export.Text(paper.Proposal(m)[0])
	s.assert(!inventedDetails.MatchString(minutes), "the minutes have a method or a count:\n%s", minutes)
	s.assert(!strings.Contains(minutes, "Kết luận"), "the minutes repeat the decisions:\n%s", minutes)
	s.assert(len(m.Decisions) == 5 && len(paper.Counts(m)) == 0, "the record has %d decisions", len(m.Decisions))
	s.assert(strings.Contains(proposal, "công nhận Hoàn thành tốt nhiệm vụ năm 2031 đối với 07 thành viên:"),
		"the proposal is:\n%s", proposal)
}

var clusterCommunes = []string{"Đồi Sim", "Bến Sao", "Gò Trăng", "Suối Mơ Màng", "Bãi Gió", "Đầm Mây", "Rừng Đom Đóm"}

// prepareCluster creates the conference, with its members, officers, agenda and
// letterhead.
func prepareCluster(s *minuteTaker) {
	s.t.Helper()
	s.pickFromList("+", "hoi nghi chung")
	s.keys("f4") // the sample agenda
	s.fillForm("Cụm thi đua số 7", "Hội nghị tổng kết phong trào thi đua năm 2031", "Hội Nông dân tỉnh Mây Ngàn",
		"2031", "21/11/2031", "Nhà văn hóa xã Đồi Sim", "Đồi Sim")
	s.term.Want(text.WriteUpYes[lang.Vietnamese])
	s.keys("enter", "f4")
	var members []string
	for _, commune := range clusterCommunes {
		members = append(members, "Hội Nông dân xã "+commune)
	}
	s.pasteMembers(members...)
	s.keys(toPeople, "right", "right", plus, "shift+tab")
	s.fillForm("Ông", "Nông Văn Lúa", "Chủ tịch Hội Nông dân xã Đồi Sim, đơn vị Cụm trưởng năm 2031")
	s.keys(plus, "shift+tab")
	s.fillForm("Bà", "Điền Thị Ngô", "Phó Chủ tịch Hội Nông dân xã Đồi Sim")
	s.keys(toAgenda)
	s.paste("1. Báo cáo của các đơn vị", "2. Thảo luận, bình xét", "3. Bầu Cụm trưởng, Cụm phó năm 2032",
		"4. Bàn giao nhiệm vụ Cụm trưởng")
	s.keys("ctrl+s")
	s.pickFromList("f2", "sua thong tin")
	s.replaceField(text.MinutesNumber, "04")
	s.replaceField(text.NewSymbol, "BB-CTĐ7")
	s.replaceField(text.NewReceivers, "Hội Nông dân tỉnh (để báo cáo)\nCác đơn vị trong Cụm\nLưu: Hồ sơ Cụm")
	s.keys("ctrl+s")
	s.pickFromList("f2", "xung ho")
	s.goToField(text.PlaceDateLine)
	s.keys("right", "ctrl+s")
}

const clusterFacts = `
…HỘI NÔNG DÂN TỈNH MÂY NGÀN…CỤM THI ĐUA SỐ 7…CỘNG HÒA XÃ HỘI CHỦ NGHĨA VIỆT NAM…Số: 04/BB-CTĐ7…
…Đồi Sim, ngày 21 tháng 11 năm 2031…
…BIÊN BẢN…Hội nghị tổng kết phong trào thi đua năm 2031…
…08 giờ 00, ngày 21 tháng 11 năm 2031…Nhà văn hóa xã Đồi Sim…
…07/07…Nông Văn Lúa…Điền Thị Ngô…
# 1. Báo cáo của các đơn vị
Lần lượt 07 đơn vị trình bày kết quả công tác Hội năm 2031 và bảng tự chấm điểm theo giao ước thi đua.
# 2. Thảo luận, bình xét
Các đơn vị trao đổi kinh nghiệm xây dựng tổ hợp tác và đối chiếu điểm tự chấm.
…a) …thống nhất đề nghị Ban Thường vụ Hội Nông dân tỉnh ` +
	`công nhận Hoàn thành tốt nhiệm vụ năm 2031 đối với 07 thành viên…
…b) …thống nhất đề nghị Ban Thường vụ Hội Nông dân tỉnh tặng Cờ thi đua đối với 01 thành viên: Hội Nông dân xã Gò Trăng.
…c) …tặng Bằng khen đối với 02 thành viên: Hội Nông dân xã Bến Sao…Hội Nông dân xã Đầm Mây.
# 3. Bầu Cụm trưởng, Cụm phó năm 2032
Hội nghị nhất trí bầu …Cụm trưởng…: Hội Nông dân xã Bãi Gió.
Hội nghị nhất trí bầu …Cụm phó…: Hội Nông dân xã Bến Sao.
# 4. Bàn giao nhiệm vụ Cụm trưởng
Hội Nông dân xã Đồi Sim trao cờ luân lưu cho Hội Nông dân xã Bãi Gió.
…kết thúc vào 10 giờ 45…
…THƯ KÝ…Điền Thị Ngô…Nông Văn Lúa…
…Hội Nông dân tỉnh (để báo cáo)…Các đơn vị trong Cụm…Lưu: Hồ sơ Cụm…
`
