package command

import (
	"path/filepath"
	"slices"
	"strconv"
	"testing"

	"thuky/data/fixture"
	"thuky/tui/internal/story/storytest"
	"thuky/tui/internal/text"
)

// A mergingCluster holds two conferences. Between them, the secretary changes, two members merge
// and a third is renamed.
type mergingCluster struct{ clusterYear }

func TestConference_FollowsMergerAfterHandover(t *testing.T) {
	fixture.OutsideSample(t)
	t.Parallel()
	c := mergingCluster{clusterYear{&keyCounter{secretary: startWithoutMeeting(t)}}}

	c.restartAt("2027-12-10 09:00")
	c.prepareBeforeMerger()
	c.reopenMirroredAt("2027-12-17 13:56")
	c.voteAndAnnounceHeads(13, "Hà Quang Vinh", "Quách Thị Yến")
	c.directAndSign("Giao Cục Công nghệ thông tin xây dựng phần mềm chấm điểm", "quý II/2028")
	storytest.WantText(t, c.signedMinutes("minutes"), "Đại diện 13/13 đơn vị đã ký")

	c.handOverAt("2028-12-08 09:00")
	c.prepareAfterMerger()
	c.reopenMirroredAt("2028-12-15 13:56")
	c.voteAndAnnounceHeads(12, "Phùng Minh Trí", "Đào Thị Ngân")
	c.directAndSign("Giao Văn phòng Bộ tổ chức hội thao", "quý I/2029")
	storytest.WantText(t, c.signedMinutes("minutes"), "Đại diện 12/12 đơn vị đã ký",
		"Cục Chuyển đổi số: Giao Cục Công nghệ thông tin xây dựng",
		"Vụ Tổ chức và Thi đua", "!Vụ Tổ chức cán bộ", "!Quách Thị Yến")

	m := c.savedMeeting()
	renamed := m.UnitYear("Cục Chuyển đổi số")
	if len(m.Units) != 12 || m.Units[10] != renamed.Unit || len(renamed.Actions) != 1 {
		t.Errorf("there are %d members, and the renamed one has %+v", len(m.Units), renamed)
	}
}

// open chooses one of the cluster's files for the open dialog or screen.
func (c mergingCluster) open(file string) {
	c.t.Helper()
	c.press("ctrl+o")
	c.openFile(filepath.Join("..", "merger", file))
}

func (c mergingCluster) prepareBeforeMerger() {
	c.press("enter", "enter")
	c.open("chuong-trinh-2027.docx")
	c.acceptProgramme()

	c.press("f4")
	c.open("danh-sach-2027.xlsx")
	c.giveVoters()
	c.press("f4")
	c.answer(text.DueSecretary, "Dương Thị Ghi")
	c.answer(text.DueTellers, "Hồ Văn Đếm")
	c.answer(text.DueGuests, "Đinh Trọng Nhân", "Thứ trưởng")
	c.press("f4", "enter") // the form of address

	c.placeScores()
	c.answer(text.DuePledgeText, "Hoàn thành tốt nhiệm vụ năm 2028.")
	c.attachReport(filepath.Join("..", "merger", "bao-cao-2027.docx"))
}

// handOverAt writes the minute book to a file, and opens that file on an empty database.
func (c mergingCluster) handOverAt(when string) {
	c.exportDir = c.t.TempDir()
	c.restartAt(when)
	c.pickFromList("f2", "ban giao")
	c.press("ctrl+y")
	files, err := filepath.Glob(filepath.Join(c.exportDir, "*.thuky"))
	if err != nil || len(files) != 1 {
		c.t.Fatalf("the handover files are %q, %v\n%s", files, err, c.term.Screen())
	}

	c.openDatabase(filepath.Join(c.t.TempDir(), "successor.db"))
	c.restartAt(when)
	c.pickFromList("f2", "mo tep")
	c.term.Paste(files[0])
	c.press("enter")
	c.term.Want("Đã nhận sổ biên bản")
	c.restartAt(when)
}

func (c mergingCluster) prepareAfterMerger() {
	c.press("f4")
	c.open("chuong-trinh-2028.docx")
	c.press("space", "f4", "f4") // with an item that reviews the actions

	c.moveTo("down", "○ Bảng điểm")
	c.press("enter")
	c.open("danh-sach-2028.xlsx")
	c.term.Want("Vụ Tổ chức cán bộ; Cục Công nghệ thông tin")
	c.press("f4", "down", "enter", "down", "enter") // each has the representative of a new row
	c.typeText("xoa")
	c.press("enter")
	c.term.Golden("answered")
	c.giveVoters()
	c.press("f4", "f4")

	c.answer(text.DueSecretary, "Đỗ Thị Xuyến")
	c.answer(text.DueTellers, "Hồ Văn Đếm")
	c.answer(text.DueGuests, "Đinh Trọng Nhân", "Thứ trưởng")
	c.answer(text.DuePledgeText, "Hoàn thành tốt nhiệm vụ năm 2029.")
	c.attachReport(filepath.Join("..", "merger", "bao-cao-2028.docx"))
}

// voteAndAnnounceHeads awards both flags with the given number of ballot papers, and announces next year's heads.
func (c mergingCluster) voteAndAnnounceHeads(voters int, head, deputy string) {
	c.goOnUntilStripHas("Đề cử: ")
	for _, member := range []string{"dan su", "ke hoach", "luat quoc te", "phia nam", "thanh tra"} {
		c.nominate(member, "")
	}
	for _, marks := range []string{"1234", "12"} {
		c.goOnUntilStripHas("phát " + strconv.Itoa(voters) + " phiếu")
		c.press("f4")
		c.enterPapers(slices.Repeat([]string{marks}, voters)...)
		c.declareResult()
	}

	c.goOnUntilStripHas("Công bố Trưởng, Phó năm sau")
	c.fillForm(head, deputy)
}
