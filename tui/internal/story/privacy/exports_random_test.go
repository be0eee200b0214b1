package privacy_test

import (
	"fmt"
	"maps"
	"math/rand/v2"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"thuky/data"
	"thuky/data/backup"
	"thuky/data/export"
	"thuky/data/fixture"
	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/meeting/paper"
	"thuky/meeting/paper/minutes"
	"thuky/meeting/slice"
	"thuky/tui/internal/screen/ui"
	"thuky/tui/internal/story"
)

// privateNoteMarker is in a private note of every exportRun.
const privateNoteMarker = "zqnote"

// An exportRun is a closedSessionRun that also deletes and pastes text, and exports to a real folder.
type exportRun struct {
	*closedSessionRun
	backend data.Backend
	folder  string          // the public one; "" before the first export
	deleted map[string]bool // the deleted markers; true if one was confidential then
}

// removeTypedText removes a random marker's passage if that was typed and is still there. It returns the
// marker's text, or nil.
func (r *exportRun) removeTypedText() *markedText {
	if len(r.texts) == 0 {
		return nil
	}
	read, x := paper.MinutesSections(r.m), pickOne(r.closedSessionRun, r.texts)
	from, e := minutes.FindEntry(read, x.entry)
	if e == nil || !x.entry.IsTypedText() || !slices.Equal(e.Lines, []string{x.marker}) {
		return nil
	}

	s := from.State()
	s.Entries = slices.DeleteFunc(s.Entries, func(other minutes.EntryState) bool { return other.Key == x.entry })
	if !r.edit(read, s) {
		return nil
	}
	return x
}

func (r *exportRun) deleteText() {
	if x := r.removeTypedText(); x != nil {
		r.deleted[x.marker] = x.isInConfidentialItem(r.m)
		x.item, x.isPromised = "", false
	}
}

// cutAndPaste moves typed text to any item as a new passage.
func (r *exportRun) cutAndPaste() {
	x := r.removeTypedText()
	if x == nil {
		return
	}

	read := paper.MinutesSections(r.m)
	s := pickOne(r.closedSessionRun, read).State()
	x.entry, x.item, x.isPromised = meeting.TypedTextKey(r.newID()), s.ID.AgendaItemID(), false
	s.Entries = append(s.Entries, minutes.EntryState{Key: x.entry, Lines: []string{x.marker}})
	r.edit(read, s)
}

// export writes a few documents, and checks that they have no deleted text.
func (r *exportRun) export() {
	documents := []string{pickOne(r.closedSessionRun, []string{"minutes", "draft"}), paper.ConfidentialKind}
	for range 3 {
		documents = append(documents, pickOne(r.closedSessionRun, export.Papers()))
	}
	format := pickOne(r.closedSessionRun, []string{"md", "html", "csv", "json", "docx"})
	paths, err := r.backend.Export(r.m, append(documents, "programme"), []string{"md", format}, func(int, int) {})
	r.mustBeNotice(err)

	r.folder = filepath.Dir(paths[0])
	for _, path := range paths {
		for marker := range r.deleted {
			if filepath.Dir(path) == r.folder && strings.Contains(r.read(path), marker) {
				r.t.Fatalf("the new %s has the deleted %s", path, marker)
			}
		}
	}
}

// mustBeNotice fails the test unless err is nil, or only says which files were moved.
func (r *exportRun) mustBeNotice(err error) {
	r.t.Helper()
	if _, isNotice := err.(interface{ Notice() bool }); err != nil && !isNotice {
		r.t.Fatal(err)
	}
}

func (r *exportRun) read(path string) string {
	content := fixture.Read(r.t, path)
	if filepath.Ext(path) == ".docx" {
		return strings.ToLower(fmt.Sprint(fixture.Unzip(r.t, content)))
	}
	return strings.ToLower(string(content))
}

// contents returns the sorted contents of the exported files in both folders.
func (r *exportRun) contents() []string {
	paths, err := filepath.Glob(filepath.Join(r.backend.Out, "*", "[a-z]*"))
	fixture.Must(r.t, err)
	return slices.Sorted(slices.Values(slice.Map(paths, func(p string) string { return string(fixture.Read(r.t, p)) })))
}

// change takes an action, and then moves the files if the screens would.
func (r *exportRun) change(action func()) {
	parts := r.m.ConfidentialParts()
	action()
	if slices.Equal(parts, r.m.ConfidentialParts()) {
		return
	}

	before := r.contents()
	if _, warning := r.backend.MoveOutdatedExports(r.m); warning != nil || !slices.Equal(before, r.contents()) {
		r.t.Fatalf("a file was lost, changed or left: %v", warning)
	}
}

// checkFolder checks every file in the public folder, even a hidden one.
func (r *exportRun) checkFolder() {
	r.t.Helper()
	secrets := maps.Clone(r.deleted)
	secrets[privateNoteMarker] = true

	entries, _ := os.ReadDir(r.folder)
	for _, e := range entries {
		content := r.read(filepath.Join(r.folder, e.Name()))
		r.check(e.Name(), content)
		for marker, isSecret := range secrets {
			if isSecret && strings.Contains(content, marker) {
				r.t.Fatalf("%s has %s", e.Name(), marker)
			}
		}
	}
}

// handOver checks that the handover file is beside the public folder, and has the minutes.
func (r *exportRun) handOver() {
	events := slice.Map(r.m.Trail(), func(s meeting.Step) meeting.Event { return s.Event })
	fixture.Must(r.t, r.backend.Import(story.MeetingID, events))
	path, err := r.backend.HandOver(story.MeetingID, func(int, int) {})
	if path == "" {
		r.t.Fatal(err)
	}

	l := r.m.Info.Locale.Lang()
	minutes := "papers/" + paper.FileName("minutes")[l] + ".pdf"
	if filepath.Dir(path) != r.folder+(lang.Text{"-noi-bo", "-private"})[l] {
		r.t.Errorf("the handover file is %s", path)
	}
	if fixture.Unzip(r.t, fixture.Read(r.t, path))[minutes] == "" {
		r.t.Errorf("the handover file lacks %s", minutes)
	}
}

// The public folder never has a private note, confidential text, text that was deleted from a
// confidential item, or text that was deleted before its export.
func TestExports_RandomActionsLeaveFolderSafeToSend(t *testing.T) {
	t.Parallel()
	for seed := range story.Repeats(12, 60) {
		t.Run(fmt.Sprint("seed=", seed), func(t *testing.T) {
			t.Parallel()
			store := fixture.At(data.Open)(t, filepath.Join(t.TempDir(), "thuky.db"))
			random := rand.New(rand.NewPCG(seed, 8))
			r := &exportRun{
				closedSessionRun: &closedSessionRun{t: t, random: random, m: &meeting.Meeting{}},
				backend:          data.Backend{Keeper: backup.NewKeeper(store), Out: t.TempDir()},
				deleted:          map[string]bool{},
			}
			r.record([][]meeting.Body{story.Begun(5, 5), story.Committee(5)}[seed%2]...)
			r.fixed = r.m.Head().Seq
			fixture.Must(t, store.Import(story.MeetingID, []meeting.Event{r.m.Trail()[0].Event}))
			fixture.Must(t, store.SaveDraft(story.MeetingID, ui.PrivateNotesDraftKey, []byte(privateNoteMarker)))

			actions := append(r.actions(), r.typeText, r.typeText, r.typeText, r.deleteText, r.deleteText,
				r.cutAndPaste, r.cutAndPaste, r.cutAndPaste)
			for i := range 60 {
				r.change(pickOne(r.closedSessionRun, actions))
				if i%10 == 5 {
					r.export()
				}
				r.checkFolder()
			}

			r.record(meeting.Closed{Draft: true})
			r.export()
			if seed%16 == 0 {
				r.handOver()
			}
			r.checkFolder()
		})
	}
}
