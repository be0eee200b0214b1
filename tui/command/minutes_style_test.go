package command

import (
	"flag"
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"testing"
	"time"

	"thuky/data"
	"thuky/data/backup"
	"thuky/data/demo"
	"thuky/data/export"
	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/meeting/paper"
)

func TestDemo_HasConciseMinutes(t *testing.T) {
	t.Parallel()
	s := &secretary{t: t}
	s.openDatabase(filepath.Join(t.TempDir(), "thuky.db"))
	for _, record := range []demo.Record{demo.ID, demo.Of("year-end", lang.English), demo.Club} {
		if err := (demoOptions{finished: true}).importDemo(backup.NewKeeper(s.store), record); err != nil {
			t.Fatal(err)
		}
		s.meetingID = string(record)
		minutes := paper.Minutes(s.savedMeeting())
		checkGoldenMinutes(t, string(record), export.Text(minutes))
		if pages := len(export.Pages(minutes)); pages > 4 || (record == demo.Club && pages > 1) {
			t.Errorf("the minutes of %s take %d pages", record, pages)
		}
	}
}

func TestDemo_ProposalIsReadyToSend(t *testing.T) {
	t.Parallel()
	s := &secretary{t: t, meetingID: demo.ID}
	s.openDatabase(filepath.Join(t.TempDir(), "thuky.db"))
	if err := (demoOptions{finished: true}).importDemo(backup.NewKeeper(s.store), demo.ID); err != nil {
		t.Fatal(err)
	}
	m := s.savedMeeting()
	proposal := export.Text(paper.Proposal(m)[0])
	for _, want := range []string{"Căn cứ Luật Thi đua", "Nghị định số 91/2017", "trình Bộ trưởng:", "Nguyễn Văn Mẫu"} {
		if !strings.Contains(proposal, want) {
			t.Errorf("%q is missing from\n%s", want, proposal)
		}
	}
	otherAddress := regexp.MustCompile(`(?i)(?:^|\PL)(?:ông|bà) `)
	for _, k := range paper.Kinds() {
		for _, d := range k.Build(m) {
			if text := export.Text(d); otherAddress.MatchString(text) {
				t.Errorf("%s does not always say “đồng chí”:\n%s", k.Name, text)
			}
		}
	}
}

func TestNew_MeetingHasConciseMinutes(t *testing.T) {
	t.Parallel()
	s := &secretary{t: t}
	s.openDatabase(filepath.Join(t.TempDir(), "thuky.db"))
	backend, now := data.Backend{Keeper: backup.NewKeeper(s.store)}, time.Date(2026, 3, 2, 9, 0, 0, 0, time.UTC)
	b, err := backend.Begin("", "", nil, now)
	if err == nil {
		err = backend.Record(b, now)
	}
	if err != nil {
		t.Fatal(err)
	}
	s.meetingID = b.ID
	if got := s.savedMeeting().MinutesStyle(); got != meeting.ConciseMinutes {
		t.Errorf("the style is %q", got)
	}
}

// checkGoldenMinutes compares got with the file testdata/name-minutes.txt.
func checkGoldenMinutes(t *testing.T, name, got string) {
	t.Helper()
	path := filepath.Join("testdata", name+"-minutes.txt")
	if flag.Lookup("update").Value.String() == "true" { // package golden defines the flag
		if err := os.WriteFile(path, []byte(got), 0o644); err != nil {
			t.Fatal(err)
		}
	}
	if want := strings.ReplaceAll(string(readFile(t, path)), "\r\n", "\n"); got != want {
		t.Errorf("the minutes differ from %s:\n%s", path, got)
	}
}
