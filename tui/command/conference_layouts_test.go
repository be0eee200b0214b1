package command

import (
	"path/filepath"
	"strings"
	"sync/atomic"
	"testing"

	"thuky/data/fixture"
	"thuky/meeting"
)

// prepareFromFiles prepares the conference from the programme and the list in a folder of testdata,
// and a report. mend holds the keys for the programme's preview, and accept those for the list's.
func (s *secretary) prepareFromFiles(folder, mend, accept string) {
	s.press("enter", "enter", "ctrl+o")
	s.openFile(filepath.Join("..", folder, "chuong-trinh.docx"))
	s.press(strings.Fields(mend)...)
	s.press("f4")
	s.takeLetterhead()

	s.press("f4", "ctrl+o")
	s.openFile(filepath.Join("..", folder, "danh-sach.xlsx"))
	s.press(strings.Fields(accept)...)
	for _, person := range []string{"Dương Thị Ghi", "Hồ Văn Đếm", "Lý Văn Khách"} { // secretary, any teller, guest
		if strings.Contains(s.term.Screen(), "✓ Khách mời") {
			break
		}
		s.press("f4")
		s.typeText(person)
		s.press("f4")
	}
	s.finishPreparing()
}

func TestConference_PreparesFromOtherLayouts(t *testing.T) {
	fixture.OutsideSample(t)
	t.Parallel()
	const flags = "enter enter down down enter"
	for _, c := range []struct {
		folder, mend, accept, head string
		leads                      int
	}{
		{"timed", "f2 enter enter n " + flags, "7 f4", "Trần Văn Khải", 10},
		{"table", flags, "f4", "Hoàng Minh Đức", 11},
	} {
		t.Run(c.folder, func(t *testing.T) {
			s := &secretary{t: t, clock: &atomic.Int64{}, exportDir: t.TempDir()}
			s.setClock(13, 0)
			s.openDatabase(filepath.Join(t.TempDir(), "thuky.db"))
			s.startUI()
			s.prepareFromFiles(c.folder, c.mend, c.accept)
			s.term.Want("Chuẩn bị · đã đủ")

			m := s.savedMeeting()
			if len(m.Titles) != 2 || m.Titles[0].Rule.Quota != 4 || m.Titles[1].From != m.Titles[0].ID {
				t.Errorf("the awards are %+v", m.Titles)
			}
			if heads := m.ClusterHeads; heads == nil || heads.Head.Name != c.head || len(heads.Deputies) != 1 {
				t.Errorf("the heads are %+v", heads)
			}
			wantPlainTitles(t, m, c.leads)
		})
	}
}

// wantPlainTitles checks the number of presenters, and that no title has one or ends in punctuation.
func wantPlainTitles(t *testing.T, m *meeting.Meeting, leads int) {
	t.Helper()
	found := 0
	for _, it := range m.Items {
		if it.Who != "" {
			found++
		}
		if strings.Contains(it.Name, "Đ/c") || strings.TrimRight(it.Name, ".;:") != it.Name {
			t.Errorf("the title %q needs an edit", it.Name)
		}
	}

	if found != leads {
		t.Errorf("%d items have presenters, want %d", found, leads)
	}
}
