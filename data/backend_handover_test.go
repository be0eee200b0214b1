package data

import (
	"archive/zip"
	"path/filepath"
	"slices"
	"testing"

	"thuky/data/backup"
	"thuky/data/demo"
	"thuky/meeting"
)

func TestHandOver_LeavesOutStruckVoteButKeepsEditedFiles(t *testing.T) {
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
