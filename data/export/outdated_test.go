package export_test

import (
	"bytes"
	"encoding/json"
	"fmt"
	"io/fs"
	"maps"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"testing/fstest"
	"time"

	"thuky/data/demo"
	"thuky/data/export"
	"thuky/data/fixture"
	"thuky/data/internal/exportdir"
	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/meeting/paper"
	"thuky/meeting/paper/document"
	"thuky/meeting/paper/minutes"
)

const accusation = "Cy was accused of taking the float."

// A complaint is a meeting whose item "complaint" has the accusation and an action, with its exports.
type complaint struct {
	t        *testing.T
	m        *meeting.Meeting
	dir      string
	warnings []string      // of the last export
	delay    time.Duration // is added to the time of the next event
}

func newComplaint(t *testing.T) *complaint {
	t.Helper()
	return newComplaintIn(t, lang.English, "Complaint")
}

// newComplaintIn is like newComplaint, with the given language and heading.
func newComplaintIn(t *testing.T, l lang.Lang, heading string) *complaint {
	t.Helper()
	events, err := demo.Conference(l).Finished()
	fixture.Must(t, err)
	m, err := meeting.Fold(events[:1])
	fixture.Must(t, err)

	c := &complaint{t: t, m: m, dir: t.TempDir()}
	c.record(
		meeting.ItemInserted{ID: "complaint", Name: heading, Type: meeting.Other},
		meeting.ItemInserted{ID: "kites", Name: "Kites", Type: meeting.Other},
		meeting.ItemBegun{Item: "complaint"},
		meeting.ActionGiven{ID: "a1", By: "Ada", Text: "Ask about the float"},
		meeting.ItemBegun{Item: "kites"},
	)
	c.typeUnder("complaint", "t1", accusation)
	return c
}

// record records each payload an hour after the last event.
func (c *complaint) record(bodies ...meeting.Body) {
	c.t.Helper()
	for _, b := range bodies {
		at := c.m.Head().At.Add(time.Hour + c.delay)
		c.delay = 0
		e, err := c.m.Decide(b, at, at, meeting.SecretarySeat)
		fixture.Must(c.t, err)
		fixture.Must(c.t, c.m.Apply(e))
	}
}

// typeUnder makes a passage with the given lines the only typed one under an item. No lines delete it.
func (c *complaint) typeUnder(item, passage meeting.ID, lines ...string) {
	c.t.Helper()
	key, read := meeting.TypedTextKey(passage), paper.MinutesSections(c.m)
	s := read[slices.IndexFunc(read, func(s paper.Section) bool { return s.ID.AgendaItemID() == item })].State()
	s.Entries = slices.DeleteFunc(s.Entries, func(e minutes.EntryState) bool { return e.Key.IsTypedText() })
	if lines != nil {
		s.Entries = append(s.Entries, minutes.EntryState{Key: key, Lines: lines})
	}
	b, _ := paper.DiffMinutes(read, []paper.SectionState{s})
	c.record(b)
}

func (c *complaint) setConfidential(item meeting.ID, confidential bool) {
	c.t.Helper()
	c.record(meeting.ConfidentialitySet{Item: item, Confidential: confidential})
}

func (c *complaint) export(documents, formats string) []string {
	c.t.Helper()
	c.warnings = nil
	office := export.Office{OnWarning: func(err error) { c.warnings = append(c.warnings, err.Error()) }}
	paths, _, err := office.Meeting(c.m, c.dir, strings.Fields(documents), strings.Fields(formats), nil)
	fixture.Must(c.t, err)
	return paths
}

// move calls MoveOutdated, and returns all that it says.
func (c *complaint) move() string {
	moved, warning := export.MoveOutdated(c.m, c.dir)
	if warning != nil {
		return warning.Error() + " " + moved[lang.English]
	}
	return moved[lang.English]
}

func (c *complaint) public() string  { return filepath.Join(c.dir, export.MeetingFolder(c.m)) }
func (c *complaint) private() string { return exportdir.Private(c.public(), c.m) }

// files returns the contents of the visible files in a folder, by name.
func (c *complaint) files(folder string) map[string][]byte {
	files := map[string][]byte{}
	entries, _ := os.ReadDir(folder)
	for _, e := range entries {
		if !strings.HasPrefix(e.Name(), ".") {
			files[e.Name()] = fixture.Read(c.t, filepath.Join(folder, e.Name()))
		}
	}
	return files
}

func (c *complaint) wantFiles(folder, names string) {
	c.t.Helper()
	if got := slices.Sorted(maps.Keys(c.files(folder))); !slices.Equal(got, strings.Fields(names)) {
		c.t.Errorf("%s has %q, want %q", filepath.Base(folder), got, names)
	}
}

func (c *complaint) wantSaid(said string, parts ...string) {
	c.t.Helper()
	for _, part := range parts {
		if !strings.Contains(said, part) {
			c.t.Errorf("%q lacks %q", said, part)
		}
	}
}

func TestMeeting_MovesDraftWithRemovedWords(t *testing.T) {
	t.Parallel()
	for l, said := range map[lang.Lang]string{
		lang.English:    "Moved 2 outdated files to “…-private” (minutes-draft.docx, minutes-draft.md).",
		lang.Vietnamese: "Moved 2 outdated files to “…-noi-bo” (bien-ban-hoi-nghi-du-thao.docx, ",
	} {
		c := newComplaintIn(t, l, "Complaint")
		c.export("draft", "docx md")
		drafts := c.files(c.public())
		c.export("follow-ups", "md")

		c.typeUnder("complaint", "t1", "A matter arose.")
		c.export("minutes", "md")
		c.wantSaid(strings.Join(c.warnings, " "), said)
		c.wantFiles(c.public(), (lang.Text{
			"bien-ban-hoi-nghi.md theo-doi-y-kien-chi-dao.md", "action-list.md minutes.md",
		})[l])
		if !maps.EqualFunc(drafts, c.files(c.private()), bytes.Equal) {
			t.Error("the drafts are not in the private folder as they were")
		}
	}
}

func TestMeeting_UnchangedMeetingMovesNothing(t *testing.T) {
	t.Parallel()
	for _, l := range []lang.Lang{lang.English, lang.Vietnamese} {
		events, err := demo.Conference(l).Finished()
		fixture.Must(t, err)
		c := &complaint{t: t, dir: t.TempDir()}
		for _, documents := range []string{strings.Join(export.Papers(), " "), "minutes count"} {
			c.m, err = meeting.Fold(events)
			fixture.Must(t, err)
			c.export(documents, "md json")
		}

		if _, err := os.Stat(c.private()); err == nil || c.warnings != nil || len(c.files(c.public())) < 15 {
			t.Errorf("the export says %q, and the private folder has %d files", c.warnings, len(c.files(c.private())))
		}
	}
}

// restoreAndHide returns to the state of an earlier backup, and makes the complaint confidential. The
// record then has the given number of events.
func (c *complaint) restoreAndHide(backup, events uint64) {
	c.m = c.m.AsOf(backup)
	c.setConfidential("complaint", true)
	for c.m.Head().Seq < events {
		c.typeUnder("kites", "t3", fmt.Sprint(c.m.Head().Seq, " kites flew."))
	}
}

func TestMoveOutdated_MovesExportFromBeforeRestoredBackup(t *testing.T) {
	t.Parallel()
	for _, isEarlierRelease := range []bool{false, true} {
		for events := range uint64(3) { // fewer than at the export, as many, and more
			c := newComplaint(t)
			backup := c.m.Head().Seq
			c.typeUnder("kites", "t2", "The hall was cold.")
			c.typeUnder("kites", "t2", "The tea was late.")
			c.export("draft", "md")
			if isEarlierRelease {
				c.useEarlierManifest()
			}

			c.delay = 24 * time.Hour
			c.restoreAndHide(backup, backup+1+events)
			c.move()
			c.wantFiles(c.public(), "")
			c.wantFiles(c.private(), "minutes-draft.md")
		}
	}
}

// useEarlierManifest gives the files of the public folder an event in place of their content, and the
// time that they would have if they had just been exported.
func (c *complaint) useEarlierManifest() {
	c.t.Helper()
	manifest := exportdir.ReadManifest(c.public())
	for file := range c.files(c.public()) {
		delete(manifest, exportdir.ContentPrefix+file)
		manifest[exportdir.EventPrefix+file] = fmt.Sprint(c.m.Head().Seq)
		fixture.Must(c.t, os.Chtimes(filepath.Join(c.public(), file), time.Time{}, c.m.Head().At.Add(time.Minute)))
	}
	fixture.Must(c.t, manifest.Write(c.public()))
}

func TestMoveOutdated_JudgesFilesOfEarlierRelease(t *testing.T) {
	t.Parallel()
	c := newComplaint(t)
	c.export("draft follow-ups invitation signin", "md csv json")
	c.useEarlierManifest()
	if said := c.move(); said != "" {
		t.Errorf("with no change: %s", said)
	}

	c.useEarlierManifest()
	c.typeUnder("complaint", "t1", "A matter arose.")
	c.move()
	c.wantFiles(c.private(), "minutes-draft.md thuky-data.json")
}

func TestMeeting_KeepsOriginalOfMinutesSignedWithoutText(t *testing.T) {
	t.Parallel()
	for _, isEarlierRelease := range []bool{false, true} {
		c := newComplaint(t)
		c.record(meeting.Closed{Draft: true})
		c.export("minutes draft", "md")
		if isEarlierRelease {
			c.useEarlierManifest()
		}

		c.record(meeting.MinutesSigned{})
		c.export("minutes", "md")
		c.export("programme", "md")
		c.wantFiles(c.public(), "agenda.md minutes-reprint.md minutes.md")
	}
}

func TestFilesInManifest_IncludesFilesInOneDrive(t *testing.T) {
	t.Parallel()
	entries, err := fstest.MapFS{
		"minutes.docx": {}, "online.pdf": {Mode: fs.ModeIrregular}, "own.pdf": {Mode: fs.ModeIrregular},
		"folder.pdf": {Mode: fs.ModeIrregular | fs.ModeDir}, "pipe.pdf": {Mode: fs.ModeNamedPipe},
	}.ReadDir(".")
	manifest := exportdir.Manifest{"minutes.docx": "1", "online.pdf": "2", "folder.pdf": "3", "pipe.pdf": "4"}

	got, want := export.FilesInManifest(entries, manifest), []string{"minutes.docx", "online.pdf"}
	if err != nil || !slices.Equal(got, want) {
		t.Errorf("got %q, %v; want %q", got, err, want)
	}
}

func TestDocument_MovesItsOutdatedFormats(t *testing.T) {
	t.Parallel()
	c := &complaint{t: t, dir: filepath.Join(t.TempDir(), "book")}
	for format, text := range map[string]string{"md": accusation, "html": "Nothing is open."} {
		d := paper.Document{File: "book", Lang: lang.English, Body: []document.Block{document.Text(text)}}
		_, err := export.Office{}.Document(d, c.dir, []string{format})
		fixture.Must(t, err)
		c.wantFiles(c.dir, "book."+format)
	}
	if len(c.files(c.dir+"-private")) != 1 {
		t.Error("the first file is lost")
	}
}

func TestMoveOutdated_KeepsNoticeWithUnrecordedAnswerUntilItChanges(t *testing.T) {
	t.Parallel()
	c := newComplaintIn(t, lang.Vietnamese, "Kết luận")
	c.record(meeting.ActionStruck{Action: "a1"}, meeting.DecisionMade{ID: "d", Text: "Mua diều"})
	stored := c.m
	c.m = minutes.WithNoticeAnswered(stored, true)
	notice := c.export("conclusions", "md")[0]
	c.wantSaid(string(fixture.Read(t, notice)), accusation)

	c.m = stored
	c.move()
	c.wantFiles(c.public(), filepath.Base(notice))

	c.setConfidential("complaint", true)
	c.move()
	c.wantFiles(c.public(), "")
}

func TestMoveOutdated_MovesOnlyChangedFilesAndReturnsThem(t *testing.T) {
	t.Parallel()
	c := newComplaint(t)
	c.export("draft follow-ups programme signin invitation", "docx csv")
	before := c.files(c.public())

	c.setConfidential("complaint", true)
	c.wantSaid(c.move(), "Moved 3 outdated files", "-private")
	c.wantFiles(c.private(), "action-list.csv action-list.docx minutes-draft.docx")
	after := c.files(c.public())
	maps.Copy(after, c.files(c.private()))
	if !maps.EqualFunc(before, after, bytes.Equal) {
		t.Error("a file was lost or changed")
	}

	c.setConfidential("complaint", false)
	c.wantSaid(c.move(), "Moved 3 files back")
	if _, err := os.Stat(c.private()); err == nil || !maps.EqualFunc(before, c.files(c.public()), bytes.Equal) {
		t.Error("the folders are not as they were")
	}
}

func TestMoveOutdated_FindsTextThatHasChangedSince(t *testing.T) {
	t.Parallel()
	for name, change := range map[string]func(*complaint){
		"reworded": func(c *complaint) {
			c.typeUnder("complaint", "t1", "A matter arose.")
			c.setConfidential("complaint", true)
		},
		"deleted": func(c *complaint) {
			c.typeUnder("complaint", "t1")
			c.setConfidential("complaint", true)
		},
		"pasted in part": func(c *complaint) {
			c.setConfidential("kites", true)
			c.typeUnder("complaint", "t1", "Cy was there.")
			c.typeUnder("kites", "t2", "In May he was accused of taking the float, and denied it.")
		},
	} {
		t.Run(name, func(t *testing.T) {
			c := newComplaint(t)
			c.export("draft", "md")
			change(c)
			c.move()
			c.wantFiles(c.private(), "minutes-draft.md")
		})
	}
}

func TestMoveOutdated_DoesNotReturnFileWithTextDeletedInPrivate(t *testing.T) {
	t.Parallel()
	c := newComplaint(t)
	c.export("draft follow-ups", "md")
	c.setConfidential("complaint", true)
	c.move()

	c.typeUnder("complaint", "t1")
	c.move()
	c.setConfidential("complaint", false)
	c.move()
	c.wantFiles(c.public(), "action-list.md")
}

func TestMoveOutdated_ReplacesNoFileInEitherFolder(t *testing.T) {
	t.Parallel()
	c := newComplaint(t)
	c.export("draft", "md")
	older := c.files(c.public())
	c.setConfidential("complaint", true)
	c.move()
	c.export("draft", "md")

	c.setConfidential("kites", true)
	c.move()
	c.wantFiles(c.private(), "minutes-draft-2.md minutes-draft.md")

	c.setConfidential("kites", false)
	c.setConfidential("complaint", false)
	c.move()
	if !maps.EqualFunc(older, c.files(c.public()), bytes.Equal) {
		t.Error("the older draft has not returned")
	}

	own := filepath.Join(c.public(), "minutes-draft.md")
	fixture.Write(t, own, []byte("Her own"))
	c.setConfidential("complaint", true)
	c.move()
	if string(fixture.Read(t, own)) != "Her own" {
		t.Error("her file was replaced")
	}
}

func TestMoveOutdated_NamesOwnFilesUntilNextExport(t *testing.T) {
	t.Parallel()
	c := newComplaint(t)
	c.export("draft", "md html")
	for _, file := range []string{"minutes-draft.md", "letter.docx"} {
		fixture.Write(t, filepath.Join(c.public(), file), []byte(accusation))
	}

	c.setConfidential("complaint", true)
	c.wantSaid(c.move(), "Check your own files for confidential text: letter.docx, minutes-draft.md.")
	c.export("programme", "md")
	c.wantSaid(strings.Join(c.warnings, " "), "letter.docx, minutes-draft.md")
	c.wantFiles(c.public(), "agenda.md letter.docx minutes-draft.md")

	c.typeUnder("complaint", "t1", accusation, "He denied it.")
	c.export("programme", "md")
	if c.warnings != nil {
		t.Errorf("the second export says %q", c.warnings)
	}
}

func TestMoveOutdated_NamesFileThatCannotBeMoved(t *testing.T) {
	t.Parallel()
	c := newComplaint(t)
	c.export("draft", "md")
	fixture.Write(t, c.private(), nil) // a file has the name of the folder

	c.setConfidential("complaint", true)
	c.wantSaid(c.move(), "Outdated, and could not be moved: minutes-draft.md")
	fixture.Must(t, os.Remove(c.private()))
	c.export("programme", "md")
	c.wantFiles(c.public(), "agenda.md")
}

func TestMoveOutdated_MovesFileWithSecretOfEarlierMeeting(t *testing.T) {
	t.Parallel()
	c := newComplaint(t)
	c.export("programme signin", "md")
	c.record(meeting.CarriedRevised{Withheld: []meeting.ID{c.m.Items[1].ID}})
	c.move()
	c.wantFiles(c.private(), "agenda.md")
}

func TestMeeting_WritesConfidentialFilesBesideFolder(t *testing.T) {
	t.Parallel()
	c := newComplaint(t)
	c.setConfidential("complaint", true)
	paths := c.export("confidential", "md")
	if filepath.Dir(paths[0]) != c.private() {
		t.Errorf("the paths are %q", paths)
	}

	c.export("minutes confidential", "md json")
	c.wantFiles(c.public(), "minutes.md thuky-data.json")
	c.wantFiles(c.private(), "confidential-minutes.md thuky-data-confidential.json")
}

// An earlier program wrote the confidential minutes among the others, and only checksums to the manifest.
func TestMeeting_MovesFilesOfEarlierProgram(t *testing.T) {
	t.Parallel()
	c := newComplaint(t)
	exportDated := func(documents string) {
		for _, path := range c.export(documents, "md") {
			fixture.Must(t, os.Chtimes(path, time.Time{}, c.m.Head().At.Add(time.Minute)))
		}
	}
	exportDated("draft")
	withText, manifest := c.files(c.public()), exportdir.ReadManifest(c.public())
	exportedAt := c.m.Head().At.Add(time.Minute)
	c.setConfidential("complaint", true)
	exportDated("minutes confidential")

	maps.Copy(manifest, exportdir.ReadManifest(c.public()))
	maps.Copy(manifest, exportdir.ReadManifest(c.private()))
	maps.DeleteFunc(manifest, func(key, _ string) bool { return strings.Contains(key, ":") })
	raw, err := json.Marshal(manifest)
	fixture.Must(t, err)
	fixture.Write(t, filepath.Join(c.public(), exportdir.ManifestName), raw)
	maps.Copy(withText, c.files(c.private()))
	for name, content := range withText {
		fixture.Write(t, filepath.Join(c.public(), name), content)
		fixture.Must(t, os.Chtimes(filepath.Join(c.public(), name), time.Time{}, exportedAt))
	}
	fixture.Must(t, os.RemoveAll(c.private()))

	c.typeUnder("complaint", "t1", accusation, "He denied it.")
	c.export("programme", "md")
	c.wantFiles(c.public(), "agenda.md minutes.md")
	c.wantSaid(strings.Join(c.warnings, " "), "Moved 2 outdated files")
}
