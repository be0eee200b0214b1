package command

import (
	"path/filepath"
	"slices"
	"strings"
	"sync/atomic"
	"testing"

	"thuky/data/fixture"
	"thuky/meeting"
	"thuky/meeting/name"
	"thuky/meeting/paper"
	"thuky/tui/internal/story/storytest"
)

// A conferenceFiles is a folder of testdata with a programme and a list, and the facts that they give.
type conferenceFiles struct {
	folder       string
	mend, accept string // the keys for the programme's preview, and for the list's

	start, place, head, guest, reporter string
	closer                              string // empty if the last item names only a post
	leads                               int
}

// prepareFromFiles prepares the conference from its programme, its list and a report. Only the
// secretary's own name, the pledge and the searches are typed.
func (s *secretary) prepareFromFiles(c conferenceFiles) {
	s.press("enter", "enter", "ctrl+o")
	s.openFile(filepath.Join("..", c.folder, "chuong-trinh.docx"))
	s.press(strings.Fields(c.mend)...)
	s.press("f4")
	s.acceptDetails(c.place)

	s.press("f4", "ctrl+o")
	s.openFile(filepath.Join("..", c.folder, "danh-sach.xlsx"))
	s.giveVoters()
	s.press(strings.Fields(c.accept)...)
	for _, person := range []string{"Dương Thị Ghi", "Hồ Văn Đếm"} { // the secretary, and any teller
		if !strings.Contains(s.term.Screen(), "F4  Ghi khách mời") {
			s.press("f4")
			s.typeText(person)
			s.press("f4")
		}
	}
	s.addFromLines(name.Search(c.guest))
	s.finishPreparing()
}

// startWithoutMeeting opens the start screen on an empty database.
func startWithoutMeeting(t *testing.T) *secretary {
	t.Helper()
	s := &secretary{t: t, clock: &atomic.Int64{}, exportDir: t.TempDir()}
	s.setClock(13, 0)
	s.openDatabase(filepath.Join(t.TempDir(), "thuky.db"))
	s.startUI()
	return s
}

func TestConference_PreparesFromOtherLayouts(t *testing.T) {
	fixture.OutsideSample(t)
	t.Parallel()
	const flags = "enter enter down down enter"
	for _, c := range []conferenceFiles{
		{
			folder: "timed", mend: "f2 enter enter n " + flags, accept: "right 7 f4", start: "2026-12-31 14:00",
			place: "Hội trường tầng 3, nhà N6, trụ sở Bộ", head: "Trần Văn Khải", guest: "Hoàng Đình Lâm", leads: 10,
			reporter: "Đỗ Minh Châu", closer: "Trần Văn Khải",
		},
		{
			folder: "table", mend: flags, accept: "f4", start: "2026-12-30 14:00",
			place: "Hội trường Đa năng, trụ sở Bộ Tư pháp", head: "Hoàng Minh Đức", guest: "Trịnh Quang Khải", leads: 11,
			reporter: "Ngô Thị Hải Yến",
		},
	} {
		t.Run(c.folder, func(t *testing.T) {
			s := startWithoutMeeting(t)
			s.prepareFromFiles(c)
			s.term.Want("Chuẩn bị · đã đủ")

			m := s.savedMeeting()
			if len(m.Elections) != 2 || m.Elections[0].Rule.Quota != 4 || m.Elections[1].From != m.Elections[0].ID {
				t.Errorf("the awards are %+v", m.Elections)
			}
			if heads := m.ClusterHeads; heads == nil || heads.Head.Name != c.head || len(heads.Deputies) != 1 {
				t.Errorf("the heads are %+v", heads)
			}
			if chairs := m.With(meeting.Chair); len(chairs) != 1 || chairs[0].Person.Name != c.head {
				t.Errorf("the chairs are %+v", chairs)
			}
			wantPlainTitles(t, m, c.leads)
			wantStart(t, m, c.start)
			wantGuestToSpeak(t, m, c.guest)
			wantNamesInDocuments(t, m, c)
			wantBreaksOnlyInProgramme(t, s.savedMeeting())
		})
	}
}

// wantStart checks the start of m, which is written as "2006-01-02 15:04".
func wantStart(t *testing.T, m *meeting.Meeting, want string) {
	t.Helper()
	if got := m.Info.Start.In(m.Info.Locale.Zone()).Format("2006-01-02 15:04"); got != want {
		t.Errorf("the meeting starts at %s, want %s", got, want)
	}
}

// wantGuestToSpeak checks that the only guest is a deputy minister with the given name, who is
// the proposed speaker of the item for directions and not of the closing item.
func wantGuestToSpeak(t *testing.T, m *meeting.Meeting, guest string) {
	t.Helper()
	if len(m.Guests) != 1 || m.Guests[0].Person.Name != guest {
		t.Fatalf("the guests are %+v", m.Guests)
	}
	if office := m.Guests[0].Person.Office; !strings.HasPrefix(office, "Thứ trưởng") {
		t.Errorf("the guest's office is %q", office)
	}

	var items []meeting.ItemType
	for _, it := range m.Items {
		if paper.PresenterOf(m, it).Name == guest {
			items = append(items, it.Type)
		}
	}
	if !slices.Equal(items, []meeting.ItemType{meeting.Directing}) {
		t.Errorf("the guest presents items of the types %q", items)
	}
}

// wantNamesInDocuments holds the meeting m. It checks the names of the awards, and of those who open,
// report and close.
func wantNamesInDocuments(t *testing.T, m *meeting.Meeting, c conferenceFiles) {
	t.Helper()
	for _, award := range m.Elections {
		if !strings.HasPrefix(award.Name, "Cờ thi đua") || strings.ContainsAny(award.Name, "“”()") {
			t.Errorf("an award is named %q", award.Name)
		}
	}
	if closer := paper.PresenterOf(m, m.Items[len(m.Items)-1]); closer.Name != c.closer {
		t.Errorf("the last item's presenter is %+v", closer)
	}

	storytest.EventsToTakeAgenda(m)
	minutes := storytest.PlainText(paper.Minutes(m))
	for _, presenter := range []string{c.head, c.reporter} {
		storytest.WantText(t, minutes, "Phụ trách nội dung: Đồng chí "+presenter)
	}
}

// wantBreaksOnlyInProgramme checks that the invitation has the welcome at its time and the break,
// and that the minutes have neither.
func wantBreaksOnlyInProgramme(t *testing.T, m *meeting.Meeting) {
	t.Helper()
	invitation := storytest.PlainText(paper.KindNamed("invitation").Build(m)[0])
	storytest.EventsToTakeAgenda(m)
	minutes := storytest.PlainText(paper.Minutes(m))

	for _, words := range []string{"13 giờ 30", "Đón tiếp đại biểu", "Nghỉ giải lao"} {
		if !strings.Contains(invitation, words) || strings.Contains(minutes, words) {
			t.Errorf("%q belongs only in the first of:\n%s\n%s", words, invitation, minutes)
		}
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
