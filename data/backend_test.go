package data

import (
	"encoding/json"
	"errors"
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
	"thuky/meeting/lang"
)

// No computer prints a private-use character, whatever fonts it has.
func TestBackendExport_WritesPDFWithPlaceholder(t *testing.T) {
	events, err := demo.Finished()
	must(t, err)
	m, err := meeting.Fold(events)
	must(t, err)
	m.Items[0].Note = "Điểm danh \ue000"
	out := t.TempDir()
	var steps []int
	paths, err := Backend{Out: out}.Export(m, []string{"minutes", "pledge"}, []string{"pdf"}, func(done, _ int) {
		steps = append(steps, done)
	})
	if !errors.As(err, new(*export.GlyphError)) || !slices.Equal(steps, []int{0, 1}) {
		t.Errorf("%v, %v", err, steps)
	}
	if len(paths) != 2 || !strings.Contains(filepath.Base(paths[0]), "bien-ban") {
		t.Errorf("exported %v", paths)
	}
	for _, p := range paths {
		if info, err := os.Stat(p); err != nil || info.Size() == 0 {
			t.Errorf("%s: %v", p, err)
		}
	}
}

func TestBackendExport_DamagedLogoIsOnlyWarning(t *testing.T) {
	events, err := demo.Finished()
	must(t, err)
	m, err := meeting.Fold(events)
	must(t, err)
	be := Backend{Keeper: backup.NewKeeper(newStore(t)), Out: t.TempDir()}
	writeFile(t, filepath.Join(be.databaseDir(), "logo.png"), []byte("not a picture"))
	paths, err := be.Export(m, []string{"pledge"}, []string{"html"}, func(int, int) {})
	warning, ok := err.(interface{ Warning() bool })
	if len(paths) != 1 || !ok || !warning.Warning() {
		t.Errorf("got %v, %v; want one file and a warning", paths, err)
	}
	if sentence, _ := lang.Sentence(err); !strings.Contains(sentence[lang.English], "logo.png") {
		t.Errorf("the warning %q does not name the logo", sentence[lang.English])
	}
}

// A handover brings the record, documents, rules and signed minutes. Importing
// it a second time is not an error.
func TestHandOver_RoundTrip(t *testing.T) {
	fixture.OutsideSample(t)
	t.Parallel()
	events, err := demo.Finished()
	must(t, err)
	m, err := meeting.Fold(events)
	must(t, err)
	sender, recipient := newStore(t), newStore(t)
	must(t, sender.Import("demo-2020", events))
	from := Backend{Keeper: backup.NewKeeper(sender), Out: t.TempDir()}
	keepScanAsEarlierRelease(t, from, "demo-2020")
	events, err = from.Events("demo-2020")
	must(t, err)
	rules := func(rules []meeting.NamedRule) []byte { raw, err := json.Marshal(rules); must(t, err); return raw }
	must(t, sender.SaveSetting(meeting.NamedRulesKey, rules(meeting.StandardNamedRules()[:2])))
	must(t, recipient.SaveSetting(meeting.NamedRulesKey, rules(meeting.StandardNamedRules()[1:2])))
	file, err := from.HandOver("demo-2020", func(int, int) {})
	must(t, err)

	to := Backend{Keeper: backup.NewKeeper(recipient), Out: t.TempDir()}
	for range 2 {
		id, err := to.TakeOver(file)
		if err != nil || id != "demo-2020" {
			t.Fatalf("TakeOver returned %q, %v", id, err)
		}
	}
	if got := scanOf(t, to, "demo-2020"); got != "signed" {
		t.Errorf("the scan is %q", got)
	}
	merged, err := recipient.Setting(meeting.NamedRulesKey)
	if err != nil || strings.Count(strings.ToLower(string(merged)), `"name":`) != 2 {
		t.Errorf("the saved rules are %s, %v", merged, err)
	}
	if _, err := os.Stat(filepath.Join(to.meetingFolder(m), "bien-ban-hoi-nghi.pdf")); err != nil {
		t.Error(err)
	}
	more, err := meeting.Continue(events,
		[]meeting.Body{
			meeting.FormallyCorrected{Text: "a", Reason: "b", By: "c"},
		}, time.Now(),
		"secretary")
	must(t, err)
	must(t, recipient.Append("demo-2020", more[0]))
	if id, err := to.TakeOver(file); err != nil || id != "demo-2020" { // the file is now an older copy
		t.Errorf("TakeOver of an older copy returned %q, %v", id, err)
	}
	must(t, os.Truncate(file, 1000))
	if _, err := to.TakeOver(file); err == nil {
		t.Error("a truncated file was accepted")
	}
}

func TestBackend_FindsAndReadsTextFiles(t *testing.T) {
	home := fixture.UseHome(t)
	t.Chdir(t.TempDir())
	must(t, os.MkdirAll(filepath.Join(home, "Downloads"), 0o700))
	report := filepath.Join(home, "Downloads", "báo cáo.MD")
	for _, name := range []string{"báo cáo.MD", "~$báo cáo.docx", "list.csv"} {
		must(t, os.WriteFile(filepath.Join(home, "Downloads", name), []byte("## Report\n![](a.png)\n"), 0o600))
	}
	be := Backend{Keeper: backup.NewKeeper(newStore(t))}
	if got := be.TextFiles(); !slices.Equal(got, []string{report}) {
		t.Errorf("TextFiles = %q", got)
	}
	lines, dropped, err := be.ReadText(`"` + report + `" `)
	must(t, err)
	const want = "Left out: 1 picture. See paragraph 2 of the file."
	if !slices.Equal(lines, []string{"# Report"}) || dropped[lang.English] != want {
		t.Errorf("ReadText = %q, %q", lines, dropped)
	}
}

func TestBackendExport_KeepsOneDatedFolder(t *testing.T) {
	t.Parallel()
	events, err := demo.Finished()
	must(t, err)
	m, err := meeting.Fold(events)
	must(t, err)
	be, papers, formats := Backend{Out: t.TempDir()}, []string{"pledge"}, []string{"md"}
	first, err := be.Export(m, papers, formats, func(int, int) {})
	must(t, err)
	if folder := filepath.Base(filepath.Dir(first[0])); !strings.HasPrefix(folder, m.Info.Start.Format("2006-01-02-")) {
		t.Errorf("the folder is %q", folder)
	}
	m.Info.Title, m.Info.Start = "Another title", m.Info.Start.AddDate(0, 0, 1)
	again, err := be.Export(m, papers, formats, func(int, int) {})
	must(t, err)
	byCommand, _, err := export.Office{}.Meeting(m, be.Out, papers, formats, nil)
	must(t, err)
	if !slices.Equal(first, again) || !slices.Equal(first, byCommand) {
		t.Errorf("exported to %q, %q and %q", first, again, byCommand)
	}
}
