package privacy_test

import (
	"errors"
	"fmt"
	"maps"
	"math/rand/v2"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	"thuky/data"
	"thuky/data/export"
	"thuky/data/fixture"
	"thuky/meeting"
	"thuky/meeting/paper"
	"thuky/tui/internal/story"
)

// A folderRun is an exportRun that also corrects, restores backups and edits files. It compares its public
// folder with a new export, and never reads a manifest.
type folderRun struct {
	*exportRun
	backup      uint64          // the number of events in the last backup
	edited      map[string]bool // the contents of the files that the secretary has edited
	corrections int
}

// correct changes the text of a random decision or action as a correction, if there is one.
func (r *folderRun) correct() {
	revision := r.m.NewRevision()
	for _, i := range r.random.Perm(len(revision.Entries)) {
		switch b := revision.Entries[i].Body.(type) {
		case meeting.DecisionMade:
			b.Text += " as corrected"
			revision.Entries[i].Body = b
		case meeting.ActionGiven:
			b.Text += " as corrected"
			revision.Entries[i].Body = b
		default:
			continue
		}

		revised, _, err := r.m.Revise(revision)
		revised.Reason = "Mistyped"
		if err == nil && r.record(revised) {
			r.corrections++
		}
		return
	}
}

// restore returns to the last backup. The texts so far are no longer tracked, but keep their markers.
func (r *folderRun) restore() {
	r.m = r.m.AsOf(r.backup)
	for i, x := range r.texts {
		r.texts[i] = &markedText{marker: x.marker}
	}
}

// editFile adds a line of the secretary's own to a random file.
func (r *folderRun) editFile() {
	paths := slices.Sorted(maps.Keys(r.filesIn(r.folder)))
	if len(paths) == 0 {
		return
	}

	path := pickOne(r.closedSessionRun, paths)
	before := string(fixture.Read(r.t, path))
	delete(r.edited, before)
	after := before + "\nHer own line " + string(r.newID())
	fixture.Write(r.t, path, []byte(after))
	r.edited[after] = true
}

// filesIn returns the contents of the visible files in the folders that match a pattern, by path.
func (r *folderRun) filesIn(folders string) map[string]string {
	files := map[string]string{}
	if folders == "" {
		return files
	}

	paths, err := filepath.Glob(filepath.Join(folders, "[a-z]*"))
	fixture.Must(r.t, err)
	for _, path := range paths {
		files[path] = string(fixture.Read(r.t, path))
	}
	return files
}

var calendarVersionPattern = regexp.MustCompile(`(?m)^(DTSTAMP|SEQUENCE):.*$`)

// saying returns what a file says, without the marks of the event at which it was exported.
func (r *folderRun) saying(path, content string) string {
	if filepath.Ext(path) == ".docx" {
		return fixture.Unzip(r.t, []byte(content))["word/document.xml"]
	}
	return calendarVersionPattern.ReplaceAllString(content, "")
}

// exportSome exports a few documents, and returns the paths that it wrote.
func (r *folderRun) exportSome() []string {
	documents := []string{pickOne(r.closedSessionRun, []string{"minutes", "draft"}), "programme"}
	for range 4 {
		documents = append(documents, pickOne(r.closedSessionRun, export.Papers()))
	}
	format := pickOne(r.closedSessionRun, []string{"html", "csv", "json", "docx"})
	paths, err := r.backend.Export(r.m, documents, []string{"md", format}, func(int, int) {})
	if _, hasFailed := errors.AsType[*export.FileError](err); hasFailed {
		r.t.Fatal(err)
	}

	r.folder = filepath.Dir(paths[0])
	return paths
}

func (r *folderRun) move() []string {
	_, _ = r.backend.MoveOutdatedExports(r.m) // the warning names her files
	return nil
}

// checkAfter calls step, which returns the paths that it wrote, and then checks both folders.
func (r *folderRun) checkAfter(step func() (written []string)) {
	r.t.Helper()
	before := r.filesIn(filepath.Join(r.backend.Out, "*"))
	written := step()
	after := slices.Collect(maps.Values(r.filesIn(filepath.Join(r.backend.Out, "*"))))
	for path, content := range before {
		if !slices.Contains(after, content) && !slices.Contains(written, path) {
			r.t.Fatalf("%s is lost or changed", path)
		}
	}

	public := r.filesIn(r.folder)
	for content := range r.edited {
		if !slices.Contains(slices.Collect(maps.Values(public)), content) {
			r.t.Fatalf("a file that she edited has left the folder: %.200s", content)
		}
	}
	maps.DeleteFunc(public, func(_, content string) bool { return r.edited[content] })
	r.wantCurrent(public)
}

// wantCurrent checks that each of the files says the same as a new export of it.
func (r *folderRun) wantCurrent(files map[string]string) {
	r.t.Helper()
	formats := []string{"md"}
	for path := range files {
		if format := strings.TrimPrefix(filepath.Ext(path), "."); format != "ics" {
			formats = append(formats, format)
		}
	}
	paths, _, err := export.Office{Spreadsheet: true}.Meeting(r.m, r.t.TempDir(), export.Papers(), formats, nil)
	fixture.Must(r.t, err)

	for path, content := range files {
		fresh, err := os.ReadFile(filepath.Join(filepath.Dir(paths[0]), filepath.Base(path)))
		if err != nil || r.saying(path, content) != r.saying(path, string(fresh)) {
			r.t.Fatalf("%s differs from a new export (%v)", filepath.Base(path), err)
		}
	}
}

// After each export, signing and change of what is confidential, every unedited file in the public folder
// says what a new export would. No file is lost, unless the export replaces it, and none of hers leaves.
func TestExports_RandomMeetingsLeaveOnlyCurrentFiles(t *testing.T) {
	t.Parallel()
	for seed := range story.Repeats(12, 60) {
		t.Run(fmt.Sprint("seed=", seed), func(t *testing.T) {
			t.Parallel()
			run := &closedSessionRun{t: t, random: rand.New(rand.NewPCG(seed, 9)), m: &meeting.Meeting{}}
			r := &folderRun{
				exportRun: &exportRun{run, data.Backend{Out: t.TempDir()}, "", map[string]bool{}},
				edited:    map[string]bool{},
			}
			r.record([][]meeting.Body{story.Begun(5, 5), story.Committee(5)}[seed%2]...)
			r.record(meeting.DecisionMade{ID: "first", Text: "Buy kites"})
			r.fixed = r.m.Head().Seq

			actions := append(r.actions(), r.typeText, r.typeText, r.deleteText, r.deleteText, r.cutAndPaste,
				r.correct, r.correct, r.editFile, r.editFile)
			milestones := map[int]func(){7: r.correct, 15: func() { r.backup = r.m.Head().Seq }, 30: r.restore}
			for i := range 45 {
				parts := r.m.ConfidentialParts()
				pickOne(run, actions)()
				if !slices.Equal(parts, r.m.ConfidentialParts()) {
					r.checkAfter(r.move)
				}
				if milestones[i] != nil {
					milestones[i]()
				}
				if i%9 == 4 || i == 29 {
					r.checkAfter(r.exportSome)
				}
			}

			for _, open := range r.m.OpenRounds() { // an undo may have reopened it
				r.record(meeting.RoundVoided{Round: open.ID, Reason: "No time"})
			}
			r.record(meeting.Closed{Draft: true})
			r.checkAfter(r.exportSome)
			if !r.record(paper.Sign(r.m)...) || r.corrections == 0 {
				t.Fatalf("the minutes were not signed, or there were %d corrections", r.corrections)
			}
			r.checkAfter(r.move)
			r.checkAfter(r.exportSome)
		})
	}
}
