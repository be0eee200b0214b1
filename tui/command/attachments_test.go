package command

import (
	"fmt"
	"maps"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	"thuky/data/backup"
	"thuky/data/demo"
	"thuky/data/export"
	"thuky/data/fixture"
	"thuky/meeting"
)

// attachSample opens the list of attachments of a meeting that has none, and chooses the sample that query finds.
func (s *secretary) attachSample(id, query string) {
	s.t.Helper()
	writeDemoPapers(backup.NewKeeper(s.store), filepath.Dir(s.store.Path()), []string{id})
	s.pickFromList("f2", "tep dinh kem")
	s.term.Type(query)
	s.press("enter")
}

// openDemoAt opens a demo that has the given events, and exports to the test's artifacts.
func openDemoAt(t *testing.T, record demo.Record, events []meeting.Event) *secretary {
	t.Helper()
	s := newSecretary(t, 23, 0)
	fixture.Must(t, s.store.Put(string(record), events, true))
	s.clock.Store(events[len(events)-1].At.Add(time.Minute).Unix())
	s.meetingID, s.exportDir = string(record), t.ArtifactDir()
	s.startUI()
	return s
}

// exported returns the path of the one exported file with the given name.
func (s *secretary) exported(name string) string {
	s.t.Helper()
	paths, err := filepath.Glob(filepath.Join(s.exportDir, "*", name))
	if len(paths) != 1 {
		s.t.Fatalf("%s matches %q: %v\n%s", name, paths, err, s.term.Screen())
	}
	return paths[0]
}

func TestDemo_AttachesReportsAndExportsDossier(t *testing.T) {
	fixture.Slow(t, "it starts PDFium")
	events, err := demo.Finished()
	fixture.Must(t, err)
	s := openDemoAt(t, demo.ID, events)
	s.attachSample(demo.ID, "cac don vi")
	s.term.Want("Đính kèm 12 tệp")
	s.press("enter")
	s.term.Await("Đã đính kèm 12 tệp")
	s.pickFromList("f7", "ho so khen thuong")
	s.term.Await("ho-so-khen-thuong.pdf")

	m := s.savedMeeting()
	names := slices.Sorted(maps.Keys(fixture.Unzip(t, readFile(t, s.exported("ho-so-khen-thuong.zip")))))
	winners, own := m.Winners(m.Elections[0]), 6
	if len(names) != own+len(winners) {
		t.Fatalf("the dossier has %q", names)
	}
	for i, winner := range winners {
		want := fmt.Sprintf("%02d-bao-cao-thanh-tich-%s.pdf", own+i+1, export.Slug(winner.Name))
		if names[own+i] != want {
			t.Errorf("the dossier has %s, want %s", names[own+i], want)
		}
	}
	fixture.Output(t, "qpdf", "--check", s.exported("ho-so-khen-thuong.pdf"))
}

func TestDemo_ClubExportsPack(t *testing.T) {
	fixture.Slow(t, "it starts PDFium")
	events, err := demo.Club.Planned()
	fixture.Must(t, err)
	s := openDemoAt(t, demo.Club, events)
	s.attachSample(string(demo.Club), "treasurer")
	s.term.Type("treasurer")
	s.press("enter", "enter")
	s.term.Await("Đã đính kèm 1 tệp")
	s.pickFromList("f7", "tap tai lieu")
	s.term.Await("meeting-pack.pdf")

	pack := s.exported("meeting-pack.pdf")
	pages := strings.Split(string(fixture.Output(t, "pdftotext", pack, "-")), "\f")
	if len(pages) != 4 || !strings.Contains(pages[1], "Agenda") || !strings.Contains(pages[2], "Plant sale") {
		t.Errorf("the pack has %q", pages)
	}

	s.press("esc")
	s.pickFromList("f2", "tep dinh kem")
	s.press("down")
	s.pickFromList("enter", "bo tep")
	s.term.Await("Đã chuyển")
	if _, err := os.Stat(pack); err == nil {
		t.Error("the pack with the removed report is still in the folder to send")
	}
}
