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
	received, record := filepath.Join(t.TempDir(), "a.thuky"), archive.Archive{ID: "demo", Events: events[:1]}
	must(t, errors.Join(handover.Write(received, record, handover.Attached{}, filepath.Dir(edited), t.TempDir(), nil)))
	wantOnlyEditedPacked(t, be, edited, outdated)

	// The same holds for a secretary who received both files, in a folder that she had already.
	next := Backend{Keeper: backup.NewKeeper(newStore(t)), Out: t.TempDir()}
	_, err = next.Export(m.AsOf(1), []string{"programme"}, []string{"md"}, func(int, int) {})
	must(t, err)
	_, err = next.TakeOver(received)
	must(t, err)
	wantOnlyEditedPacked(t, next, edited, outdated)
}

func TestTakeOver_OlderFileReturnsNoConfidentialText(t *testing.T) {
	t.Parallel()
	events, err := demo.Finished()
	must(t, err)
	m, err := meeting.Fold(events[:1])
	must(t, err)
	events = events[:1:1]
	for _, b := range []meeting.Body{
		meeting.ItemInserted{ID: "complaint", Name: "Complaint", Type: meeting.Other},
		meeting.ConfidentialitySet{Item: "complaint", Confidential: true},
	} {
		e, err := m.Decide(b, m.Head().At, m.Head().At, meeting.SecretarySeat)
		must(t, errors.Join(err, m.Apply(e)))
		events = append(events, e)
	}

	documents, received := t.TempDir(), filepath.Join(t.TempDir(), "a.thuky")
	writeFile(t, filepath.Join(documents, "minutes.pdf"), []byte("the complaint"))
	must(t, errors.Join(handover.Write(received, archive.Archive{ID: "demo", Events: events[:2]},
		handover.Attached{}, documents, t.TempDir(), nil)))

	for local, isPublic := range map[int]bool{2: true, 3: false} {
		store := newStore(t)
		must(t, store.Import("demo", events[:local]))
		be := Backend{Keeper: backup.NewKeeper(store), Out: t.TempDir()}
		_, err = be.TakeOver(received)
		must(t, err)

		found, _ := filepath.Glob(filepath.Join(be.Out, "*", "minutes.pdf"))
		if len(found) != 1 || (filepath.Dir(found[0]) == be.meetingFolder(m)) != isPublic {
			t.Errorf("with %d events here, the minutes are at %q", local, found)
		}
	}
}

func wantOnlyEditedPacked(t *testing.T, be Backend, edited, outdated string) {
	t.Helper()
	file, warning := be.HandOver("demo", func(int, int) {}) // it names the file that moved
	if file == "" {
		t.Fatal(warning)
	}

	z, err := zip.OpenReader(file)
	must(t, err)
	defer func() { must(t, z.Close()) }()
	for path, want := range map[string]bool{edited: true, outdated: false} {
		packed := slices.ContainsFunc(z.File, func(f *zip.File) bool { return f.Name == "papers/"+filepath.Base(path) })
		kept, _ := filepath.Glob(filepath.Join(be.Out, "*", filepath.Base(path)))
		if packed != want || len(kept) != 1 {
			t.Errorf("%s: packed is %v, and it is at %q", path, packed, kept)
		}
	}
}
