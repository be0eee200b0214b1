package command

import (
	"path/filepath"
	"slices"
	"testing"
	"time"

	"thuky/data/fixture"
	"thuky/meeting"
)

// openLettered chooses one of the files of the conference whose programme has lettered parts.
func (s *secretary) openLettered(file string) {
	s.t.Helper()
	s.press("ctrl+o")
	s.openFile(filepath.Join("..", "lettered", file))
}

// prepareFromLettered prepares the first year's conference. Only the pledge and the searches are typed.
func (s *secretary) prepareFromLettered() {
	s.press("enter", "enter")
	s.openLettered("chuong-trinh-2026.docx")
	s.press("n", "enter", "enter")   // the seats of both flags
	s.press("down", "down", "enter") // the second draws on the first
	s.press("f4")
	s.acceptDetails("Hội trường A, trụ sở Bộ Tư pháp")

	s.press("f4")
	s.openLettered("danh-sach-2026.xlsx")
	s.giveVoters()
	s.press("f4", "f4") // one name is doubtful
	s.addFromLines("toan", "mai thi lan", "luong quang")
	s.press("f4", "enter") // the form of address

	s.press("f4", "enter") // no item names the scores
	s.term.Type("binh xet")
	s.press("enter", "f4", "f4")
	s.typeText("Hoàn thành tốt nhiệm vụ được giao.")
	s.press("f4")
	s.addFromLines("toan") // this year's head
	s.term.Want("Chuẩn bị · đã đủ")
}

// wantKeysAtMost checks the number of command keys so far.
func (s *secretary) wantKeysAtMost(most int) {
	s.t.Helper()
	s.t.Logf("%d command keys", s.effort.keys)
	if s.effort.keys > most {
		s.t.Errorf("the preparation took %d command keys, want at most %d", s.effort.keys, most)
	}
}

func TestConference_PreparesFromLetteredParts(t *testing.T) {
	fixture.OutsideSample(t)
	t.Parallel()
	s := startWithoutMeeting(t)
	s.prepareFromLettered()
	s.wantKeysAtMost(44)

	m := s.savedMeeting()
	wantStart(t, m, "2026-12-31 14:30")
	wantGuestToSpeak(t, m, "Lương Quang Vinh")

	chair := meeting.Person{Honorific: "đồng chí", Name: "Vũ Đình Toàn", Office: "Trưởng Cụm"}
	if got := m.With(meeting.Chair)[0].Person; got != chair {
		t.Errorf("the chair is %+v", got)
	}

	var motions, presenters []string
	for _, it := range m.Items {
		motions, presenters = append(motions, m.PlannedMotions(it)...), append(presenters, it.Who)
	}
	if !slices.Equal(motions, []string{"Thông qua Báo cáo", "Bầu Tổ kiểm phiếu"}) {
		t.Errorf("the motions are %q", motions)
	}
	for _, want := range []string{"Đ/c Mai Thị Lan, Thư ký", "Vụ Thi đua - Khen thưởng"} {
		if !slices.Contains(presenters, want) {
			t.Errorf("%q is not among the presenters %q", want, presenters)
		}
	}
}

func TestSecondConference_TakesItsOwnRoomFromLetteredParts(t *testing.T) {
	fixture.OutsideSample(t)
	t.Parallel()
	s := startWithoutMeeting(t)
	s.prepareFromLettered()
	head := s.savedMeeting().Units[6].Sent()
	s.holdPreparedConference(meeting.HeadsAnnounced{ID: "heads", Year: 2027, Head: head})

	s.advanceClock(30 * 24 * time.Hour) // F4 no longer opens the unsigned minutes
	s.meetingID, s.effort.keys = "", 0
	s.startUI()
	s.press("f4")
	s.openLettered("chuong-trinh-2027.docx")
	s.press("f4")
	s.acceptDetails("Phòng họp số 2, trụ sở Bộ Tư pháp")

	s.press("f4", "f4", "f4") // the representatives, and then a teller
	s.typeText("Hồ Văn Đếm")
	s.press("enter", "f4")
	s.addFromLines("nguyet")
	s.press("f4", "f4", "f4") // last year's pledge
	s.term.Want("Chuẩn bị · đã đủ")
	s.wantKeysAtMost(18)

	m := s.savedMeeting()
	wantStart(t, m, "2027-12-29 14:30")
	wantGuestToSpeak(t, m, "Cao Thị Minh Nguyệt")
}
