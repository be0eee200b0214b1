package command

import (
	"fmt"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	"thuky/data/export"
	"thuky/data/fixture"
	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/meeting/paper"
	"thuky/meeting/tally"
	"thuky/tui/internal/story/storytest"
	"thuky/tui/internal/text"
)

// A clusterYear is a secretary who holds a conference, a half-year review and the next conference, from
// programmes that have several bullets in one timed cell. She corrects no line of them.
type clusterYear struct{ *keyCounter }

func TestConference_RunsMirroredForWholeYear(t *testing.T) {
	fixture.OutsideSample(t)
	t.Parallel()
	y := clusterYear{&keyCounter{secretary: startWithoutMeeting(t)}}

	y.restartAt("2027-12-10 09:00")
	y.prepareFirstConference()
	y.reopenMirroredAt("2027-12-17 13:56")
	y.holdConference("Vương Đình Khoa", "Tăng Bích Ngọc", "quý II/2028")
	y.wantConference(2027, "2027-12-17 14:00")

	y.restartAt("2028-07-07 09:00")
	y.prepareReview()
	y.reopenMirroredAt("2028-07-14 08:26")
	y.holdReview()
	y.wantReview()

	y.restartAt("2029-01-05 09:00")
	y.prepareSecondConference()
	y.reopenMirroredAt("2029-01-12 13:56")
	y.holdConference("Ninh Thị Oanh", "Lại Đức Huy", "quý I/2029")
	y.wantConference(2028, "2029-01-12 14:00")
	y.wantChangesOfReview()
}

// restartAt opens the start screen at a time such as "2027-12-10 09:00".
func (y clusterYear) restartAt(when string) {
	at, err := time.ParseInLocation("2006-01-02 15:04", when, meeting.Zone)
	fixture.Must(y.t, err)

	y.clock.Store(at.Unix())
	y.meetingID, y.mirrored = "", false
	y.startUI()
}

// reopenMirroredAt restarts the program, and opens the prepared meeting on a mirrored screen.
func (y clusterYear) reopenMirroredAt(when string) {
	y.restartAt(when)
	ids, err := y.store.IDs()
	fixture.Must(y.t, err)
	for _, id := range ids {
		y.meetingID = id
		if y.savedMeeting().Phase() == meeting.Planned {
			break
		}
	}

	y.press("f4", toAgenda)
	y.mirror(lang.Vietnamese)

	y.effort = effort{}
	y.goOnUntilStripHas("Bắt đầu mục")
	if asked := y.effort.dialogs; len(asked) > 0 {
		y.t.Errorf("F4 asks again for %q", asked)
	}
}

// pick presses key to open the file picker, and chooses one of the cluster's files.
func (y clusterYear) pick(key, file string) {
	y.t.Helper()
	y.press(key)
	y.openFile(filepath.Join("..", "bulleted", file))
}

// moveTo presses key until the row or field with the given label is selected.
func (y clusterYear) moveTo(key, label string) {
	y.t.Helper()
	for presses := 0; !strings.Contains(storytest.Normalise(y.term.Screen()), "▸ "+label); presses++ {
		if presses > 20 {
			y.t.Fatalf("there is no %q\n%s", label, y.term.Screen())
		}
		y.press(key)
	}
}

// answer takes the next step, which must have the given label, and fills its form.
func (y clusterYear) answer(step lang.Text, values ...string) {
	y.t.Helper()
	y.term.Want(step[lang.Vietnamese])
	y.press("f4")
	y.fillForm(values...)
}

// acceptProgramme confirms the awards in the preview, and creates the conference with its proposed details.
func (y clusterYear) acceptProgramme() {
	y.press("enter", "enter")        // the seats of both flags
	y.press("down", "down", "enter") // the second draws on the first
	y.press("f4", "f4")
	y.term.Want("Chuẩn bị · còn")
}

// placeScores puts the scores under the first award, because no item names them.
func (y clusterYear) placeScores() {
	y.press("f4")
	y.pickFromList("enter", "binh xet")
	y.press("f4")
}

// attachReport annexes the report, which completes the checklist.
func (y clusterYear) attachReport(file string) {
	y.moveTo("up", "Báo cáo")
	y.pick("enter", file)
	y.press("esc")
	y.term.Want("Chuẩn bị · đã đủ")
}

func (y clusterYear) prepareFirstConference() {
	y.press("enter", "enter")
	y.pick("ctrl+o", "chuong-trinh-2027.docx")
	y.acceptProgramme()

	y.press("f4")
	y.pick("ctrl+o", "danh-sach-2027.xlsx")
	y.giveVoters()
	y.press("f4")
	y.answer(text.DueSecretary, "Dương Thị Ghi")
	y.answer(text.DueTellers, "Hồ Văn Đếm")
	y.answer(text.DueGuests, "Kiều Minh Đạo", "Thứ trưởng")
	y.press("f4", "enter") // the form of address

	y.answer(text.DuePledgeText, "Hoàn thành tốt nhiệm vụ năm 2028.")
	y.attachReport("bao-cao-2027.docx")
}

// prepareReview creates the review with another town, quorum and secretary, and without guests.
func (y clusterYear) prepareReview() {
	y.press("f4")
	y.pick("ctrl+o", "chuong-trinh-so-ket.docx")
	y.press("f4")
	for _, field := range [][2]string{{"Địa danh", "Sông Lam"}, {"Tỷ lệ", "3/4"}} {
		y.moveTo("tab", field[0])
		y.typeText(field[1])
	}
	y.press("f4")

	y.press("f4", "f4")                         // the representatives
	y.answer(text.DueSecretary, "Đỗ Thị Xuyến") // a new head inherits none
	y.answer(text.DueGuests)
}

func (y clusterYear) prepareSecondConference() {
	y.press("f4")
	y.pick("ctrl+o", "chuong-trinh-2028.docx")
	y.press("n") // past the offer to review the actions
	y.acceptProgramme()

	y.press("f4", "f4") // the representatives
	y.answer(text.DueTellers, "Hồ Văn Đếm")
	y.answer(text.DueGuests, "Kiều Minh Đạo", "Thứ trưởng")
	y.answer(text.DuePledgeText, "Hoàn thành tốt nhiệm vụ năm 2029.")

	y.moveTo("up", "Bảng điểm")
	y.press("enter")
	y.pick("ctrl+o", "danh-sach-2028.xlsx")
	y.press("f4", "f4")
	y.attachReport("bao-cao-2028.docx")
}

// holdConference announces the given head and deputy, notes a direction that is due in the given period,
// and signs the minutes.
func (y clusterYear) holdConference(head, deputy, period string) {
	y.goOnUntilItem("2")
	y.typeText("Cụm phó trình bày báo cáo.")
	y.goOnUntilStripHas("Biểu quyết")
	y.voteOnMotion("13")

	y.goOnUntilStripHas("Đề cử: ")
	for _, unit := range []string{"dan su", "ke hoach", "luat quoc te", "khen thuong", "cong nghe"} {
		y.nominate(unit, "")
	}
	for _, pile := range [][2]string{{"1234", "1235"}, {"12", "13"}} {
		y.goOnUntilStripHas("phát 13 phiếu")
		y.press("f4")
		y.enterPapers(append(slices.Repeat(pile[:1], 12), pile[1])...)
		y.declareResult()
	}

	y.goOnUntilStripHas("Công bố Trưởng, Phó năm sau")
	y.fillForm(head, deputy)
	y.directAndSign("Giao Vụ Thi đua - Khen thưởng rà soát tiêu chí chấm điểm", period)
}

func (y clusterYear) holdReview() {
	y.goOnUntilItem("4")
	y.typeText("Các đơn vị đề nghị tổ chức hội thao.")

	y.goOnUntilStripHas("Ai phát biểu?")
	y.typeText("khoa")
	y.directAndSign("Giao Văn phòng Bộ tổ chức hội thao", "tháng 10/2028")
}

// directAndSign types a direction, signs the minutes, and checks that the direction is due in period.
func (y clusterYear) directAndSign(task, period string) {
	y.goOnUntilDirections()
	y.typeText(task + ", hoàn thành trong " + period + ".")
	y.goOnUntilSigning()
	y.press("ctrl+y")

	if !slices.ContainsFunc(y.savedMeeting().Actions, func(a *meeting.Action) bool { return a.Due == period }) {
		y.t.Errorf("no action is due in %s", period)
	}
}

// signedMinutes returns the text of the signed minutes, and saves the given documents as artifacts.
func (y clusterYear) signedMinutes(documents ...string) string {
	y.t.Helper()
	m := y.savedMeeting()
	if m.Signing.IsZero() {
		y.t.Fatalf("the minutes are not signed:\n%s", y.term.Screen())
	}

	_, _, err := export.Office{}.Meeting(m, y.t.ArtifactDir(), documents, []string{"pdf"}, nil)
	fixture.Must(y.t, err)
	return storytest.Normalise(storytest.PlainText(paper.Minutes(m)))
}

// wantConference checks the minutes of the conference that reviews year.
func (y clusterYear) wantConference(year int, start string) {
	y.t.Helper()
	m := y.savedMeeting()
	wantStart(y.t, m, start)
	wantYearsInDocuments(y.t, m, fmt.Sprint(year), fmt.Sprint(year+1))

	storytest.WantText(y.t, y.signedMinutes("minutes", "proposal", "conclusions"), "!Giải lao", "!❖",
		fmt.Sprintf("(Có phụ lục kèm theo: Báo cáo tổng kết công tác thi đua, khen thưởng năm %d.)", year),
		"Cụm phó trình bày báo cáo.",
		"3. Thảo luận, thông qua Báo cáo Hội nghị nhất trí thông qua Báo cáo",
		"4. Bình xét, suy tôn 04 đơn vị đề nghị tặng Cờ thi đua ngành Tư pháp", "!Kết quả chấm điểm",
		"Vụ Thi đua - Khen thưởng. 5. Bình xét 02 đơn vị đề nghị tặng Cờ thi đua của Chính phủ Hội nghị bỏ phiếu kín",
		fmt.Sprintf("7. Ký kết giao ước thi đua năm %d Đại diện 13/13 đơn vị đã ký", year+1),
		"Đồng chí Kiều Minh Đạo phát biểu chỉ đạo:")
}

func (y clusterYear) wantReview() {
	y.t.Helper()
	wantStart(y.t, y.savedMeeting(), "2028-07-14 08:30")
	storytest.WantText(y.t, y.signedMinutes("minutes", "conclusions"), "!đã ký giao ước", "!Kiều Minh Đạo",
		"hoàn thành trong quý II/2028. 4. Thảo luận", "Đồng chí Vương Đình Khoa phát biểu kết luận:")
}

// wantChangesOfReview checks that the meeting has the town, quorum and secretary of the review.
func (y clusterYear) wantChangesOfReview() {
	y.t.Helper()
	m := y.savedMeeting()
	town, quorum, secretary := m.Info.City, m.Info.Quorum, m.With(meeting.Secretary)[0].Person.Name
	if town != "Sông Lam" || quorum != (tally.Fraction{Num: 3, Den: 4}) || secretary != "Đỗ Thị Xuyến" {
		y.t.Errorf("the town is %s, the quorum %v and the secretary %s", town, quorum, secretary)
	}
}
