package data

import (
	"archive/zip"
	"errors"
	"path/filepath"
	"slices"
	"testing"

	"thuky/data/archive"
	"thuky/data/backup"
	"thuky/data/demo"
	"thuky/data/fixture"
	"thuky/data/handover"
	"thuky/meeting"
)

func TestHandOver_LeavesOutStruckVoteButKeepsEditedFiles(t *testing.T) {
	fixture.OutsideSample(t)
	t.Parallel()
	events, err := demo.Finished()
	must(t, err)
	m, err := meeting.Fold(events)
	must(t, err)
	store := newStore(t)
	must(t, store.Import("demo", events[:1])) // the record no longer has the votes
	be := Backend{Keeper: backup.NewKeeper(store), Out: t.TempDir()}
	reports, err := be.Export(m, []string{"count"}, []string{"docx"}, func(int, int) {})
	must(t, err)
	edited, outdated := reports[0], reports[1]
	writeFile(t, edited, []byte("her own"))
	wantOnlyEditedPacked(t, be, edited, outdated)

	// The same holds for a secretary who received both files.
	received, record := filepath.Join(t.TempDir(), "a.thuky"), archive.Archive{ID: "demo", Events: events[:1]}
	must(t, errors.Join(handover.Write(received, record, filepath.Dir(edited), t.TempDir(), nil)))
	next := Backend{Keeper: backup.NewKeeper(newStore(t)), Out: t.TempDir()}
	_, err = next.TakeOver(received)
	must(t, err)
	wantOnlyEditedPacked(t, next, edited, outdated)
}

func wantOnlyEditedPacked(t *testing.T, be Backend, edited, outdated string) {
	t.Helper()
	file, err := be.HandOver("demo", func(int, int) {})
	must(t, err)

	z, err := zip.OpenReader(file)
	must(t, err)
	defer func() { must(t, z.Close()) }()
	for path, want := range map[string]bool{edited: true, outdated: false} {
		packed := slices.ContainsFunc(z.File, func(f *zip.File) bool { return f.Name == "papers/"+filepath.Base(path) })
		if packed != want || len(readFile(t, path)) == 0 {
			t.Errorf("%s: packed is %v", path, packed)
		}
	}
}
