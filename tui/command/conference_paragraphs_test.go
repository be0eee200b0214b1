package command

import (
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"thuky/data/archive"
	"thuky/data/export"
	"thuky/data/fixture"
	"thuky/meeting"
	"thuky/meeting/name"
	"thuky/meeting/paper"
)

// openFile chooses one of the conference's own files in the open file picker.
func (s *secretary) openFile(name string) {
	s.t.Helper()
	path, err := filepath.Abs(filepath.Join("testdata", "paragraphs", name))
	fixture.Must(s.t, err)
	s.term.Paste(path)
	s.press("enter")
}

// takeLine fills the focused field from the line of the programme that the query finds.
func (s *secretary) takeLine(query string) {
	s.t.Helper()
	s.press("f6")
	s.term.Type(query)
	s.press("enter")
}

// acceptDetails saves the form for a new conference unchanged, and checks that it has the letterhead
// and the place of the programme.
func (s *secretary) acceptDetails(place string) {
	s.t.Helper()
	s.press("f4")
	ids, err := s.store.IDs()
	if err != nil || len(ids) == 0 {
		s.t.Fatalf("%q, %v\n%s", ids, err, s.term.Screen())
	}
	s.meetingID = slices.Max(ids)

	i := s.savedMeeting().Info
	superior := "Bộ Tư pháp"
	if !strings.Contains(place, superior) { // nothing in the programme spells it
		superior = "BỘ TƯ PHÁP"
	}
	got := []string{i.Organisation, i.Superior, i.City, i.Place}
	if want := []string{"Cụm thi đua số 1", superior, "Hà Nội", place}; !slices.Equal(got, want) {
		s.t.Errorf("the details are %q, want %q", got, want)
	}
}

// addFromLines takes the next step of the checklist for each query, and fills its form from the
// line that the query finds.
func (s *secretary) addFromLines(queries ...string) {
	s.t.Helper()
	for _, query := range queries {
		s.press("f4")
		s.takeLine(query)
		s.press("f4")
	}
}

// prepareFromParagraphs prepares the conference from its programme, its list and its report. Only
// the pledge and the searches are typed.
func (s *secretary) prepareFromParagraphs() {
	s.press("enter", "enter", "ctrl+o")
	s.openFile("chuong-trinh.docx")
	s.press("enter", "enter")        // the seats of both flags
	s.press("down", "down", "enter") // the second draws on the first
	s.press("down", "6", "left")     // the lines that start "Điều hành"; this one is for all of item 5
	s.press("f4")

	s.acceptDetails("Hội trường tầng 2, nhà N6, trụ sở Bộ Tư pháp")

	s.press("f4", "ctrl+o")
	s.openFile("danh-sach.xlsx")
	s.giveVoters()
	s.press("f4", "f4") // one name is doubtful
	s.addFromLines("thu ky", "du va chi dao")
	s.finishPreparing()
}

// finishPreparing enters the pledge and the report, and checks the number of keys so far.
func (s *secretary) finishPreparing() {
	s.press("f4", "enter")                                 // the form of address
	if strings.Contains(s.term.Screen(), "F4  Chưa xếp") { // no item names the scores
		s.press("f4", "enter")
		s.term.Type("binh xet")
		s.press("enter", "f4") // and back to Prepare
	}
	s.press("f4")
	s.typeText("Hoàn thành tốt nhiệm vụ được giao.")
	s.press("f4")
	for range 20 {
		if !strings.Contains(s.term.Screen(), "▸   Báo cáo") {
			s.press("up")
		}
	}
	s.press("enter")
	s.openFile("bao-cao.docx")
	s.press("esc")

	s.wantKeysAtMost(44)
}

func TestConference_PreparesFromParagraphs(t *testing.T) {
	t.Parallel()
	s := startWithoutMeeting(t)
	s.prepareFromParagraphs()

	m := s.savedMeeting()
	if len(m.Units) != 13 || len(m.Guests) != 1 || m.Guests[0].Person.Name != "Lý Văn Khách" ||
		m.With(meeting.Secretary)[0].Person.Name != "Dương Thị Ghi" {
		t.Errorf("%d members, guests %v, officers %v", len(m.Units), m.Guests, m.Officers)
	}
	if len(m.Elections) != 2 || m.Elections[0].Rule.Quota != 4 || m.Elections[1].Rule.Quota != 2 ||
		m.Elections[1].From != m.Elections[0].ID {
		t.Errorf("the awards are %+v", m.Elections)
	}
	wantPlainTitles(t, m, 9)
	wantStart(t, m, "2026-12-30 14:00")
	for i, it := range m.Items {
		if hasReport := i == 2; m.HasTypedText(it) != hasReport || it.Slot.Lines != nil {
			t.Errorf("%q has the text %q and the lines %q", it.Name, m.ItemText(it), it.Slot.Lines)
		}
	}
	if last := m.Items[len(m.Items)-1]; last.Type != meeting.Closing {
		t.Errorf("the last item is %+v", last.NewItem)
	}
	for _, d := range append(paper.KindNamed("programme").Build(m), paper.KindNamed("runsheet").Build(m)...) {
		if printed := export.Text(d); !strings.Contains(printed, "Phạm Thị Bốn") {
			t.Errorf("nobody presents the report in:\n%s", printed)
		}
	}
	script, planned := export.Text(paper.KindNamed("runsheet").Build(m)[0]), 0
	for _, it := range m.Items {
		for _, motion := range m.PlannedMotions(it) {
			planned++
			if !strings.Contains(name.Fold(script), name.Fold(motion)) {
				t.Errorf("the chair's script lacks %q:\n%s", motion, script)
			}
		}
	}
	if planned == 0 {
		t.Error("no motion is planned")
	}
	s.term.Want("Chuẩn bị · đã đủ")
}

// An earlier version stored the lines under each item as the start of its minutes.
func TestStoredMeeting_KeepsLinesOfProgrammeInItsMinutes(t *testing.T) {
	t.Parallel()
	stored, err := archive.ReadFile(filepath.Join("testdata", "paragraphs", "lines-as-notes.jsonl"))
	fixture.Must(t, err)
	m, err := meeting.Fold(stored.Events)
	fixture.Must(t, err)
	for _, it := range m.Items {
		step, err := m.Validate(meeting.ItemBegun{Item: it.ID}, m.Head().At, m.Head().At, meeting.SecretarySeat)
		fixture.Must(t, err)
		fixture.Must(t, m.ApplyValidated(step))
	}
	minutes, programme := export.Text(paper.Minutes(m)), export.Text(paper.KindNamed("programme").Build(m)[0])
	if n := strings.Count(minutes, "Thực hiện: "); n != 7 || !strings.Contains(programme, "16 giờ 45 - 17 giờ 00") {
		t.Errorf("the minutes have %d of her lines:\n%s\n%s", n, minutes, programme)
	}
	hasOffer := slices.ContainsFunc(m.Plan(), meeting.PlanRow.OffersElection)
	if len(m.Elections) != 1 || m.Elections[0].Rule.Quota != 1 || !hasOffer {
		t.Errorf("the awards are %+v, and the rows %v", m.Elections, m.Plan())
	}
}
