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
	"thuky/tui/internal/screen/questions"
	"thuky/tui/internal/story/storytest"
	"thuky/tui/internal/text"
	"thuky/tui/internal/widget/dialog"
)

// openMerged chooses one of the files of the conference whose programme has merged cells.
func (s *secretary) openMerged(file string) {
	s.t.Helper()
	s.press("ctrl+o")
	s.openFile(filepath.Join("..", "merged", file))
}

// restartAtHomeOn opens the start screen at 14:20 on the given day.
func (s *secretary) restartAtHomeOn(year int, month time.Month, day int) {
	s.clock.Store(time.Date(year, month, day, 14, 20, 0, 0, meeting.Zone).Unix())
	s.meetingID, s.mirrored = "", false
	s.startUI()
}

// goOnUntilStripHas presses F4 until the control strip has words.
func (s *secretary) goOnUntilStripHas(words string) {
	s.t.Helper()
	s.goOnUntil(words, func() bool { return strings.Contains(strings.Join(s.strip(), "\n"), words) })
}

// goOnUntilSigning presses F4 until the question whether the minutes are signed. The projector is off by then.
func (s *secretary) goOnUntilSigning() {
	s.t.Helper()
	const question = "Xác nhận biên bản đã ký?"
	s.goOnUntil(question, func() bool { return strings.Contains(s.term.Screen(), question) })
}

// goOnUntilItem presses F4 until the item with the given number is running.
func (s *secretary) goOnUntilItem(number string) {
	s.t.Helper()
	s.goOnUntil("item "+number, func() bool {
		it := s.savedMeeting().RunningItem()
		return it != nil && text.ItemNumber(s.savedMeeting(), it) == number
	})
}

// goOnUntilDirections presses F4 until typed text would become a direction.
func (s *secretary) goOnUntilDirections() {
	s.t.Helper()
	s.goOnUntil("the directions", func() bool {
		m := s.savedMeeting()
		return s.app.Controls().Dialog() == nil && m.RunningItem() != nil && m.AwaitsDirections(m.RunningItem())
	})
}

// goOnUntil presses F4 until isThere reports true. goal names that place in a failure.
func (s *secretary) goOnUntil(goal string, isThere func() bool) {
	s.t.Helper()
	var seen []string
	for !isThere() {
		seen = append(seen, s.strip()...)
		if len(seen) > 60 {
			s.t.Fatalf("F4 never leads to %q:\n%s", goal, strings.Join(seen, "\n"))
		}
		s.advanceClock(2 * time.Minute)
		_, asks := s.app.Controls().Dialog().(*dialog.Confirm)
		if asks && questions.Open(s.savedMeeting(), questions.Closing) != nil {
			s.press("ctrl+y") // each direction is an action
			continue
		}
		s.press("f4")
	}
}

// prepareFirstFromMerged prepares the conference that reviews 2026.
func (s *secretary) prepareFirstFromMerged() {
	s.press("enter", "enter")
	s.openMerged("chuong-trinh-2026.docx")
	s.press("n", "n", "enter", "enter") // the seats of both flags
	s.press("down", "down", "enter")    // the second draws on the first
	s.press("f4")
	s.acceptDetails("Hội trường B, nhà N1, trụ sở Bộ Tư pháp")

	s.press("f4")
	s.openMerged("danh-sach-2026.xlsx")
	s.giveVoters()
	s.press("f4")
	s.addFromLines("thu trang", "du va chi dao")
	s.press("f4", "enter") // the form of address

	s.press("f4", "enter") // no item names the scores
	s.term.Type("binh xet")
	s.press("enter", "f4", "f4")
	s.typeText("Hoàn thành tốt nhiệm vụ năm 2027.")
	s.press("f4")
	s.term.Want("Chuẩn bị · đã đủ")
}

// prepareSecondFromMerged prepares the conference that reviews 2027, as the next meeting.
func (s *secretary) prepareSecondFromMerged() {
	s.press("f4")
	s.openMerged("chuong-trinh-2027.docx")
	s.press("f4")
	s.acceptDetails("Phòng họp số 3, nhà N2, trụ sở Bộ Tư pháp")

	s.press("f4", "f4") // the representatives
	s.addFromLines("thu trang", "du va chi dao")
	s.press("f4")
	s.openMerged("danh-sach-2027.xlsx")
	s.press("f4", "f4")
	s.press("f4", "f4") // last year's pledge
}

// holdMergedConference holds the prepared conference on a mirrored screen, and signs its minutes.
// head and deputy are announced for the next year.
func (s *secretary) holdMergedConference(report, head, deputy string) {
	h := &keyCounter{secretary: s}
	s.goOnUntilItem("4")
	s.typeText("Hội nghị đã nghe báo cáo.")
	s.press("enter")
	s.openMerged(report)
	s.press("esc")
	s.goOnUntilStripHas("Biểu quyết")
	h.voteOnMotion("13")

	s.goOnUntilStripHas("Thêm Tổ trưởng kiểm phiếu")
	s.typeText("nhung")
	s.press("enter")
	s.goOnUntilStripHas("Biểu quyết")
	h.voteOnMotion("13")

	s.goOnUntilStripHas("Đề cử: ")
	for _, unit := range []string{"dan su", "ke hoach", "luat quoc te", "khen thuong", "cong nghe"} {
		h.nominate(unit, "")
	}
	for _, pile := range [][2]string{{"1234", "1235"}, {"12", "13"}} {
		s.goOnUntilStripHas("phát 13 phiếu")
		s.press("f4")
		s.enterPapers(append(slices.Repeat(pile[:1], 12), pile[1])...)
		h.declareResult()
	}

	s.goOnUntilStripHas("Công bố Trưởng, Phó năm sau")
	h.fillForm(head, deputy)
	s.goOnUntilDirections()
	s.typeText("Nhân rộng các điển hình tiên tiến.")
	s.goOnUntilSigning()
	s.press("ctrl+y")
}

// wantSignedConference checks the documents of the conference that reviews year, and saves the minutes
// and the proposal as artifacts.
func (s *secretary) wantSignedConference(year int, reporter string) {
	s.t.Helper()
	m := s.savedMeeting()
	if m.Signing.IsZero() {
		s.t.Fatalf("the minutes are not signed:\n%s", s.term.Screen())
	}
	_, _, err := export.Office{}.Meeting(m, s.t.ArtifactDir(), []string{"minutes", "proposal"}, []string{"pdf"}, nil)
	fixture.Must(s.t, err)

	wantYearsInDocuments(s.t, m, fmt.Sprint(year), fmt.Sprint(year+1))
	storytest.WantText(s.t, storytest.PlainText(paper.Minutes(m)), reporter+", Phó Trưởng Cụm",
		fmt.Sprint("13/13 đơn vị đã ký giao ước thi đua năm ", year+1))
	storytest.WantText(s.t, storytest.PlainText(paper.Proposal(m)[0]), fmt.Sprint("Chính phủ năm ", year))
}

func TestConference_RunsMirroredForTwoYearsFromMergedCells(t *testing.T) {
	fixture.OutsideSample(t)
	t.Parallel()
	s := startWithoutMeeting(t)

	s.restartAtHomeOn(2027, time.January, 1)
	s.prepareFirstFromMerged()
	s.mirror(lang.Vietnamese)
	s.holdMergedConference("bao-cao-2026.docx", "Tô Minh Khang", "Âu Đức Tài")
	s.wantSignedConference(2026, "Phùng Thị Hạnh")

	s.restartAtHomeOn(2027, time.December, 17)
	s.prepareSecondFromMerged()
	s.mirror(lang.Vietnamese) // it was turned off for last year's signing
	s.holdMergedConference("bao-cao-2027.docx", "Hứa Thanh Bình", "Thái Thị Nga")
	s.wantSignedConference(2027, "Âu Đức Tài")
}
