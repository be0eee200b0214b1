package command

import (
	"path/filepath"
	"slices"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"thuky/data"
	"thuky/data/archive"
	"thuky/data/fixture"
	"thuky/meeting"
	"thuky/tui/internal/story/storytest"
)

// holdPreparedConference records the whole conference on its day, with more before the close.
func (s *secretary) holdPreparedConference(more ...meeting.Body) {
	s.t.Helper()
	s.clock.Store(s.savedMeeting().Info.Start.Unix())
	teller := meeting.Officer{ID: "teller", Role: meeting.HeadTeller, Person: s.savedMeeting().Units[5].Sent()}
	m := s.savedMeeting()
	storytest.TryToRecord(m, meeting.OfficerAdded{Officer: teller})
	storytest.EventsToTakeAgenda(m)
	storytest.TryToRecord(m, append(more, meeting.Closed{Draft: true})...)

	saved := s.savedMeeting()
	for _, held := range m.Trail()[len(saved.Trail()):] {
		step, err := saved.Validate(held.Body, s.now(), s.now(), meeting.SecretarySeat)
		fixture.Must(s.t, err)
		fixture.Must(s.t, saved.ApplyValidated(step))
		fixture.Must(s.t, s.store.Append(s.meetingID, step.Event))
	}
}

// prepareSecondConference prepares the next conference from its new programme and list. It has another guest.
func (s *secretary) prepareSecondConference() {
	lines, _, err := data.Backend{}.ReadAgenda(filepath.Join("testdata", "paragraphs", "chuong-trinh.docx"))
	fixture.Must(s.t, err)
	nextYear := strings.NewReplacer("2027", "2028", "2026", "2027", "04 đơn vị", "03 đơn vị",
		"Lý Văn Khách", "Mai Thị Mới", "Nguyễn Văn Mẫu, Chánh Văn phòng Bộ", "Trần Văn Hai",
		"Nguyễn Văn Mẫu", "Trần Văn Hai")

	s.press("f4")
	s.term.Paste(nextYear.Replace(strings.Join(lines, "\n")))
	s.pressTimes(4, "down")
	s.press("6") // the lines that start "Điều hành" name presenters
	s.press("f4", "f4")
	s.term.Want("[ ] đồng chí Lý Văn Khách")

	s.press("f4", "f4", "f4") // the representatives, and then the new head's secretary
	s.term.Type("Đỗ Thị Chép")
	s.press("f4", "f4") // the guest
	s.takeLine("du va chi dao")
	s.press("f4", "f4", "ctrl+o") // this year's scores
	s.openFile("danh-sach.xlsx")
	s.press("f4", "f4")
	s.press("f4", "f4", "f4") // last year's pledge
	s.term.Want("Chuẩn bị · đã đủ")
}

func TestSecondConference_IsPreparedInThirtyFiveKeysAndSignedUnedited(t *testing.T) {
	t.Parallel()
	fixture.Slow(t, "it holds two conferences")
	s := &secretary{t: t, clock: &atomic.Int64{}, exportDir: t.TempDir()}
	s.setClock(13, 0)
	s.openDatabase(filepath.Join(t.TempDir(), "thuky.db"))
	s.startUI()
	s.prepareFromParagraphs()
	head := s.savedMeeting().Units[1].Sent()
	s.holdPreparedConference(meeting.HeadsAnnounced{ID: "heads", Year: 2027, Head: head},
		meeting.ActionGiven{ID: "task", Text: "Gửi hồ sơ"})

	s.advanceClock(30 * 24 * time.Hour) // F4 no longer opens the unsigned minutes
	s.meetingID, s.effort.keys = "", 0
	s.startUI()
	s.prepareSecondConference()
	t.Logf("%d command keys", s.effort.keys)
	if s.effort.keys > 35 {
		t.Errorf("the preparation took %d command keys", s.effort.keys)
	}

	ids, err := s.store.IDs()
	fixture.Must(t, err)
	s.meetingID = slices.Max(ids)
	s.holdPreparedConference()
	storytest.WantFinalDocuments(t, s.savedMeeting(),
		[]string{"Đỗ Thị Chép", "Cờ thi đua Chính phủ", "Hoàn thành tốt", "Mai Thị Mới", "được chọn: 03"},
		"Dương Thị Ghi", "Lý Văn Khách", "hưa hoàn thành", "4.1 Điều hành")
}

// An earlier version copied the guests, the presenters and the pledge without asking.
func TestStoredMeeting_KeepsWhatItWasScheduledWith(t *testing.T) {
	t.Parallel()
	stored, err := archive.ReadFile(filepath.Join("testdata", "scheduled-with-guests.jsonl"))
	fixture.Must(t, err)
	m, err := meeting.Fold(stored.Events)
	fixture.Must(t, err)

	hasPeople := len(m.Guests) > 0 && m.Items[0].Who != ""
	if !hasPeople || m.Info.Pledge == "" || len(m.Carried()) == 0 {
		t.Errorf("the meeting has %v, %v and %+v", m.Guests, m.Carried(), m.Info)
	}
}
