package command

import (
	"path/filepath"
	"strings"
	"sync/atomic"
	"testing"

	"thuky/data/export"
	"thuky/data/fixture"
	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/meeting/paper"
	"thuky/tui/internal/story"
	"thuky/tui/internal/text"
)

const clusterMembers = `Văn phòng Bộ
Vụ Pháp luật hình sự - hành chính
Vụ Pháp luật dân sự - kinh tế | ông Nguyễn Văn Giáp, Vụ trưởng
Vụ Tổ chức cán bộ | ông Lê Văn Bính, Phó Vụ trưởng
Vụ Các vấn đề chung về xây dựng pháp luật
Cục Kế hoạch - Tài chính | ông Phan Anh Tuấn, Cục trưởng
Vụ Pháp luật quốc tế | ông Bạch Quốc An, Vụ trưởng
Cục Công tác phía Nam | ông Hoàng Văn Mậu, Phó Cục trưởng
Vụ Hợp tác quốc tế
Thanh tra Bộ | bà Phạm Thị Đinh, Phó Chánh Thanh tra
Cục Công nghệ thông tin | ông Vũ Văn Kỷ, Phó Cục trưởng
Vụ Thi đua - Khen thưởng
Văn phòng Đảng - Đoàn thể | bà Đỗ Thị Canh, Phó Chánh Văn phòng`

const clusterAgenda = `Báo cáo tổng kết năm 2020
Thảo luận
Bình xét, suy tôn danh hiệu thi đua năm 2020
Công bố Quyết định cử Trưởng Cụm, Phó Trưởng Cụm năm 2021
Ký kết giao ước thi đua năm 2021
Ý kiến chỉ đạo của Lãnh đạo Bộ`

const clusterReport = `Đồng chí Nguyễn Văn Giáp, Vụ trưởng Vụ Pháp luật dân sự - kinh tế, Trưởng Cụm, ` +
	`trình bày báo cáo với các nội dung chính sau:
a) Kết quả đạt được
- Các khâu từ phát động, đăng ký thi đua đến hướng dẫn, kiểm tra, đánh giá được thực hiện kịp thời, ` +
	`bài bản và đồng bộ hơn; việc đăng ký thi đua bảo đảm dân chủ, công khai.
- Đội ngũ công chức làm công tác thi đua, khen thưởng được kiện toàn kịp thời và được bồi dưỡng nghiệp vụ.
- Bình xét thi đua gắn chặt hơn với đánh giá cán bộ, công chức, người lao động ở từng đơn vị, ` +
	`nhờ đó việc suy tôn các danh hiệu đạt đồng thuận cao.
b) Tồn tại, hạn chế
- Phong trào thi đua chưa đồng đều giữa các đơn vị.
- Một số đơn vị chưa quan tâm tổ chức thi đua theo chuyên đề.
- Điển hình tiên tiến chưa được phát hiện, nhân rộng kịp thời.`

var clusterDirections = []string{
	"Tiếp tục nâng cao nhận thức về vị trí, vai trò và tầm quan trọng của công tác thi đua, khen thưởng.",
	"Đổi mới nội dung, hình thức thi đua theo hướng có trọng tâm, trọng điểm, bám sát nhiệm vụ chính trị của Bộ, " +
		"ngành và của từng đơn vị.",
	"Quán triệt, triển khai có hiệu quả các phong trào thi đua; chú trọng phát hiện, xây dựng, bồi dưỡng điển hình " +
		"và nhân tố mới.",
	"Đổi mới, nâng cao chất lượng công tác khen thưởng, bảo đảm thực chất.",
	"Kiện toàn Hội đồng Thi đua - Khen thưởng, Hội đồng sáng kiến và phân công công việc cho cán bộ làm công tác " +
		"thi đua, khen thưởng của đơn vị.",
}

// The test holds a conference by keys, from an empty database. Its minutes must
// read as a clerk would write them, although the secretary rewords, moves and
// omits nothing.
func TestConference_ConciseMinutesNeedNoRewording(t *testing.T) {
	fixture.OutsideSample(t)
	t.Parallel()
	s := &secretary{t: t, clock: &atomic.Int64{}, exportDir: t.TempDir()}
	s.setClock(13, 0)
	s.openDatabase(filepath.Join(t.TempDir(), "thuky.db"))
	s.startUI()
	s.prepareClusterConference()
	s.holdClusterDiscussion()
	s.holdClusterBallots()
	s.closeClusterConference()

	m := s.savedMeeting()
	for _, key := range m.EditedEntryKeys() {
		isTyped := key.IsTypedText() || m.IsTypedLine(key)
		if wording := m.Wording(key); !isTyped && (len(wording.Lines) > 0 || wording.Omit) {
			t.Errorf("%s is reworded or omitted", key)
		}
	}
	s.press("f7", "enter")
	checkGoldenMinutes(t, "cluster", docxText(t, s.exportedMinutesPath("docx")))
	if lists, _ := filepath.Glob(filepath.Join(s.exportDir, "*", "danh-sach-dai-bieu.docx")); len(lists) != 1 {
		t.Error("the list of delegates, which the minutes attach, was not exported with them")
	}
	if pages := len(export.Pages(paper.Minutes(m))); pages > 4 {
		t.Errorf("the minutes take %d pages", pages)
	}
}

// prepareClusterConference creates the conference on the start screen, and enters
// its members, people, agenda and awards.
func (s *secretary) prepareClusterConference() {
	s.press("enter", "enter", "f4")
	s.fillForm("Cụm thi đua số 1",
		"Hội nghị tổng kết công tác thi đua, khen thưởng năm 2020 và ký kết giao ước thi đua năm 2021",
		"Bộ Tư pháp", "2020", "14:00 18/12/2020", "Hội trường trụ sở Bộ Tư pháp", "Hà Nội")
	ids, err := s.store.IDs()
	if err != nil || len(ids) != 1 {
		s.t.Fatalf("%q, %v\n%s", ids, err, s.term.Screen())
	}
	s.meetingID = ids[0]
	s.press("f4")
	s.term.Paste(clusterMembers)
	s.press("ctrl+s")
	s.giveVoters()
	s.press("f4")

	s.press(toPeople, "right", plus, "shift+tab")
	s.fillForm("đồng chí", "Phan Chí Hiếu", "Thứ trưởng Bộ Tư pháp")
	s.press("right", plus, "shift+tab")
	s.fillForm("ông", "Nguyễn Văn Giáp", "Vụ trưởng Vụ Pháp luật dân sự - kinh tế, Trưởng Cụm năm 2020")
	s.press(plus, "shift+tab")
	s.fillForm("bà", "Trần Thị Ất", "Chuyên viên Vụ Pháp luật dân sự - kinh tế")
	s.press("enter", "ctrl+s") // confirm the name, which is on no list
	for _, teller := range []string{"Phạm Thị Đinh", "Vũ Văn Kỷ", "Đỗ Thị Canh"} {
		s.press(plus)
		s.fillForm(teller)
	}
	s.press(toCandidates)
	s.press("ctrl+e")
	s.fillForm("Cờ thi đua ngành Tư pháp", "4")
	s.press("ctrl+o")
	s.typeText("Cờ thi đua của Chính phủ")
	s.press("tab")
	s.typeText("2")
	s.pressTimes(4, "tab")
	s.press("right", "ctrl+s") // the candidates are the winners of the first award
	s.press(toAgenda)
	s.term.Paste(clusterAgenda) // the awards are now her own, so they stay
	s.press("ctrl+s", toCandidates, "right")
	s.pickFromList("f2", "the thuc")
	s.press("right", "right", "tab", "tab", "right", "ctrl+s") // "đồng chí", and the place and date
	s.pickFromList("f2", "sua thong tin")
	s.replaceField(text.NewSymbol, "BB-CTĐ1")
	s.replaceField(text.NewReceivers, "Thứ trưởng Phan Chí Hiếu (để báo cáo)\nCác đơn vị trong Cụm\nLưu: VT, hồ sơ Cụm")
	s.press("ctrl+s")
}

// replaceField moves down the open form to the field with the given label, and
// pastes value over its contents.
func (s *secretary) replaceField(label lang.Text, value string) {
	s.t.Helper()
	focused := "▸ " + label[lang.Vietnamese]
	for i := 0; i < 30 && !strings.Contains(s.term.Screen(), focused); i++ {
		s.press("tab")
	}
	s.term.Want(focused)
	s.pressTimes(40, "backspace")
	s.term.Paste(value)
}

// holdClusterDiscussion opens the conference, and records the report, three
// speeches and two motions.
func (s *secretary) holdClusterDiscussion() {
	s.setClock(14, 0)
	s.press(toPeople, "right", "ctrl+a")
	s.press(toAgenda, "home", "enter")
	s.press("enter") // no projector
	s.carryByHands("Thông qua chương trình làm việc")
	s.press("esc", toAgenda, "home", "space")
	s.term.Paste(clusterReport)

	s.setClock(14, 30)
	s.beginItem("Thảo luận")
	s.press(toSpeakers)
	for _, speech := range [][2]string{
		{"to chuc can bo", "Đề nghị các đơn vị bình xét thi đua cùng đợt với đánh giá công chức cuối năm."},
		{"thanh tra", "Đề nghị mỗi đơn vị có kế hoạch xây dựng điển hình ngay từ đầu năm."},
		{"phia nam", "Đề nghị Cụm có thêm hoạt động chung theo hình thức trực tuyến."},
	} {
		s.addSpeaker(speech[0], "")
		s.press("end", "enter")
		s.writeNote("ctrl+n", speech[1])
		s.press("enter")
	}
	s.press(toAgenda, "space")
	s.typeText("Chủ trì tiếp thu các ý kiến.")
	s.press("esc")
	s.carryByHands("Thông qua báo cáo tổng kết và bảng chấm điểm thi đua năm 2020")
}

// carryByHands puts question to a show of hands that all 13 members carry.
func (s *secretary) carryByHands(question string) {
	s.press("f5")
	s.typeText(question)
	s.press("f5")
	s.typeText("13")
	s.press("f4", "enter")
}

// holdClusterBallots records the votes on both flags. The first needs a run-off.
func (s *secretary) holdClusterBallots() {
	s.setClock(15, 0)
	s.beginItem("Bình xét")
	s.press("f5")
	s.typeText("Bầu Tổ kiểm phiếu")
	s.press("f5")
	s.typeText(text.Methods[meeting.Consensus][lang.Vietnamese])
	s.press("ctrl+s", plus)
	s.press("enter", "enter")
	s.press(toCandidates, "home")
	for _, nominee := range []string{
		"phap luat quoc te", "ke hoach", "dan su", "khen thuong", "to chuc can bo", "van phong bo",
	} {
		s.nominate(nominee, "")
	}
	s.press("space", "space", "space") // close the list, reopen it and close it again
	s.press(toVote, "home", "enter")
	s.issuePapers("13")
	s.enterPapers("1234", "1234", "1234", "1234", "1234", "1235", "1235", "1235", "1235", "1235", "1245", "1345",
		"1236")
	s.declareResult()
	s.press("f4") // ask how to settle the tie
	s.press("enter")
	s.issuePapers("13")
	s.enterPapers("1", "1", "1", "1", "1", "1", "1", "1", "2", "2", "2", "2", "2")
	s.declareResult()

	s.press(toCandidates, "right", "space", toVote, "f4")
	s.issuePapers("13")
	s.enterPapers("13", "13", "13", "13", "13", "13", "13", "13", "12", "12", "14", "23", "123")
	s.declareResult()
}

// closeClusterConference records the new heads, the pledge and the Deputy
// Minister's directions, and closes the conference.
func (s *secretary) closeClusterConference() {
	s.setClock(16, 0)
	s.beginItem("Công bố Quyết định")
	s.press(toDecisions, "ctrl+o")
	s.typeText("Bạch Quốc An")
	s.press("tab")
	s.typeText("Phan Anh Tuấn")
	s.press("ctrl+s")

	s.beginItem("Ký kết giao ước")
	s.press(toDecisions, "right", "ctrl+a", "ctrl+e")
	s.typeText("Các đơn vị cùng giao ước hoàn thành tốt nhiệm vụ năm 2021.")
	s.press("ctrl+s")

	s.beginItem("Ý kiến chỉ đạo")
	s.press(toSpeakers)
	s.addSpeaker("phan chi hieu", "")
	s.press("end", "enter")
	s.writeNote("ctrl+n", "Chúc mừng kết quả của Cụm trong năm 2020.")
	s.press("enter", toDecisions, "right")
	for _, direction := range clusterDirections {
		s.press(plus)
		s.fillForm(direction)
	}
	s.press(toAgenda)
	s.press(story.KeysToItem(s.savedMeeting(), len(s.savedMeeting().Items)-1)...)
	s.pickFromList("f2", text.ItemFinish.Label[lang.Vietnamese]) // before the chair concludes
	s.setClock(16, 30)
	s.press(toDecisions, "right", plus)
	s.fillForm("Giao Trưởng Cụm năm 2020 hoàn thiện hồ sơ, gửi Vụ Thi đua - Khen thưởng tổng hợp, " +
		"trình Hội đồng Thi đua - Khen thưởng ngành Tư pháp")
	s.carryByHands("Thông qua biên bản Hội nghị")
	s.pickFromList("f2", "tai lieu kem theo")
	s.fillForm("bảng chấm điểm")
	s.setClock(16, 45)
	s.press("f8", "ctrl+n", "enter") // the congratulations are no action
	if m := s.savedMeeting(); m.Phase() != meeting.Ended {
		s.t.Fatalf("the meeting is %s\n%s", m.Phase(), s.term.Screen())
	}
}
