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
	"thuky/meeting"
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
		t.Errorf("written is %v", paths)
	}
	for _, p := range paths {
		if info, err := os.Stat(p); err != nil || info.Size() == 0 {
			t.Errorf("%s: %v", p, err)
		}
	}
}

// What is handed over is taken with all that lies beside it, and once more without a word; the signed minutes are there too.
func TestAMeetingIsHandedOver(t *testing.T) {
	t.Parallel()
	events, err := demo.Finished()
	must(t, err)
	m, err := meeting.Fold(events)
	must(t, err)
	here, there := newStore(t), newStore(t)
	must(t, here.Import("demo-2020", events))
	scan := filepath.Join(t.TempDir(), "Quét 1.PDF")
	write(t, scan, []byte("đã ký"))
	from := Backend{Keeper: backup.Keep(here), Out: t.TempDir()}
	kept, err := from.KeepSigned(m, scan)
	must(t, err)
	rules := func(of []meeting.Profile) []byte { raw, err := json.Marshal(of); must(t, err); return raw }
	must(t, here.SaveSetting(meeting.ProfilesKey, rules(meeting.Profiles()[:2])))
	must(t, there.SaveSetting(meeting.ProfilesKey, rules(meeting.Profiles()[1:2])))
	file, err := from.HandOver("demo-2020", func(int, int) {})
	must(t, err)

	to := Backend{Keeper: backup.Keep(there), Out: t.TempDir()}
	for range 2 {
		id, err := to.TakeOver(file)
		if err != nil || id != "demo-2020" {
			t.Fatalf("taken was %q, %v", id, err)
		}
	}
	folder := filepath.Join(to.Out, export.MeetingFolder(m))
	if got := string(read(t, filepath.Join(folder, kept.File))); got != "đã ký" || len(kept.Sum) != 64 {
		t.Errorf("%+v is %q", kept, got)
	}
	if rules, err := there.Setting(meeting.ProfilesKey); err != nil || strings.Count(strings.ToLower(string(rules)), `"name":`) != 2 {
		t.Errorf("the rules kept are %s, %v", rules, err)
	}
	if _, err := os.Stat(filepath.Join(folder, "bien-ban-hoi-nghi.pdf")); err != nil {
		t.Error(err)
	}
	more, err := meeting.Continue(events,
		[]meeting.Body{meeting.Amended{Amendment: meeting.Amendment{Text: "a", Reason: "b", By: "c"}}}, time.Now(),
		"secretary")
	must(t, err)
	must(t, there.Append("demo-2020", more[0]))
	if id, err := to.TakeOver(file); err != nil || id != "demo-2020" { // all of it is there, and more
		t.Errorf("taken again was %q, %v", id, err)
	}
	must(t, os.Truncate(file, 1000))
	if _, err := to.TakeOver(file); err == nil {
		t.Error("a half of the file is taken")
	}
}
