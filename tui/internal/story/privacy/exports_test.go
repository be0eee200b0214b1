package privacy_test

import (
	"errors"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	"thuky/data"
	"thuky/data/fixture"
	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/meeting/paper"
	"thuky/tui"
	"thuky/tui/internal/minutebook"
	"thuky/tui/internal/story"
	"thuky/tui/internal/story/storytest"
	"thuky/tui/internal/text"
)

// A folderBackend exports the minutes as Markdown to a real folder, whatever is selected.
type folderBackend struct {
	*story.Backend
	files data.Backend
}

func (b folderBackend) Export(m *meeting.Meeting, _, _ []string, progress func(int, int)) ([]string, error) {
	return b.files.Export(m, []string{"minutes"}, []string{"md"}, progress)
}

func (b folderBackend) MoveOutdatedExports(m *meeting.Meeting) (lang.Text, error) {
	return b.files.MoveOutdatedExports(m)
}

func (b folderBackend) MoveOutdatedBookExports(
	m *meeting.Meeting, book func() ([]*meeting.Meeting, []paper.Document),
) (lang.Text, error) {
	return b.files.MoveOutdatedBookExports(m, book)
}

func (b folderBackend) FindOutdatedExports(m *meeting.Meeting) error {
	return b.files.FindOutdatedExports(m)
}

// An exportedStory is an English meeting whose minutes are in a real folder.
type exportedStory struct {
	*story.Story
	backend folderBackend
	minutes string // the path of the export
}

// openExported opens a meeting with the given events, after an export of those before the last n.
func openExported(t *testing.T, events []meeting.Body, n uint64) exportedStory {
	t.Helper()
	s := story.OpenIn(t, lang.English, story.InEnglish(t, events))
	b := folderBackend{s.Backend, data.Backend{Out: t.TempDir()}}
	paths, err := b.Export(s.M().AsOf(s.M().Head().Seq-n), nil, nil, func(int, int) {})
	fixture.Must(t, err)

	exported := exportedStory{s, b, paths[0]}
	exported.start()
	return exported
}

func (s exportedStory) start() {
	s.Run(s.backend, tui.Options{Now: s.Now, Theme: "dark", Lang: lang.English, MeetingID: story.MeetingID})
}

func (s exportedStory) wantMinutesInFolder(want bool) {
	s.T.Helper()
	_, err := os.Stat(s.minutes)
	s.Assert((err == nil) == want, "the minutes are in the folder: %t", err == nil)
}

func (s exportedStory) hideItem() {
	s.T.Helper()
	s.Press("up").Find("closed session")
	s.Fill("Staffing", "Noted")
}

func TestExports_MoveWithConfidentialItemAndReturn(t *testing.T) {
	t.Parallel()
	s := openExported(t, storytest.ClosedSessionEvents(), 0)
	s.hideItem()
	s.Want("Moved 1 outdated file to “…-private” (minutes.md).")
	s.wantMinutesInFolder(false)

	s.Find("public again")
	s.Press("ctrl+y").Want("Moved 1 file back")
	s.wantMinutesInFolder(true)
}

// exportDraft exports the draft minutes, and returns their path.
func (s exportedStory) exportDraft() string {
	s.T.Helper()
	paths, err := s.backend.files.Export(s.M(), []string{"draft"}, []string{"md"}, func(int, int) {})
	fixture.Must(s.T, err)
	return paths[0]
}

func exists(path string) bool {
	_, err := os.Stat(path)
	return err == nil
}

func TestExports_NextExportMovesOutdatedDraftWithoutAnotherKey(t *testing.T) {
	t.Parallel()
	s := openExported(t, storytest.ClosedSessionEvents(), 0)
	s.Press("space", "Cy has a cough.", "esc", "f7", "enter", "esc")
	draft := s.exportDraft()
	s.Press("f7", "enter").Want("Documents exported", "Open the folder")
	s.WantNot("Moved")

	s.Press("esc", "space", "ctrl+f", "a cough.", "esc", "end", "shift+home", "backspace", "esc")
	s.Assert(exists(draft), "typing moved the draft")
	s.Press("f7", "enter").Want("Open the folder", "Moved 1 outdated file to “…-private” (minutes-draft.md).")
	s.Assert(!exists(draft), "the draft is still among the files to send")
}

func TestExports_SigningMovesDraftAndKeepsFinalCopy(t *testing.T) {
	t.Parallel()
	s := openExported(t, append(storytest.ClosedSessionEvents(), meeting.Closed{Draft: true}), 0)
	draft := s.exportDraft()
	s.Choose(text.SignName).Press("ctrl+y")
	s.Assert(!s.M().Signing.IsZero(), "the minutes are not signed")
	s.Assert(!exists(draft), "the draft is still among the files to send")
	s.wantMinutesInFolder(true)
}

func TestExports_MoveFromFoldersOfBookAndNextMeeting(t *testing.T) {
	t.Parallel()
	const action = "Find the float"
	given := meeting.ActionGiven{ID: "float", By: "Ada", Text: action}
	s := openExported(t, append(storytest.ClosedSessionEvents(), given, meeting.Closed{Draft: true}), 0)
	bodies, err := fixture.NextMeeting(s.M(), s.Backend.NewID)
	fixture.Must(t, err)
	next := &meeting.Meeting{}
	for _, b := range bodies {
		at := s.Now().Add(time.Hour)
		e, err := next.Decide(b, at, at, meeting.SecretarySeat)
		fixture.Must(t, errors.Join(err, next.Apply(e)))
		s.Backend.Records["next"] = append(s.Backend.Records["next"], e)
	}
	s.Backend.Order = append(s.Backend.Order, "next")
	s.start()

	paths, err := s.backend.files.Export(next, []string{"follow-ups"}, []string{"md"}, func(int, int) {})
	fixture.Must(t, err)
	tables := minutebook.NewShelf(s.Backend).Find(story.MeetingID).Book.Tables()
	more, err := s.backend.files.ExportDocument(tables, []string{"md"})
	fixture.Must(t, err)
	paths = append(paths, more...)
	wantInFolders := func(want bool) {
		t.Helper()
		for _, path := range paths {
			content, _ := os.ReadFile(path)
			s.Assert(strings.Contains(string(content), action) == want, "%s has the action: %t", path, !want)
		}
	}
	wantInFolders(true)

	s.SelectItem(4).Find("closed session")
	s.Fill("Staffing", "Noted")
	wantInFolders(false)

	s.Find("public again")
	s.Press("ctrl+y")
	wantInFolders(true)
}

func TestExports_OwnFilesAreNamedInFooterAndByNextExport(t *testing.T) {
	t.Parallel()
	s := openExported(t, storytest.ClosedSessionEvents(), 0)
	fixture.Write(t, filepath.Join(filepath.Dir(s.minutes), "letter.docx"), nil)
	s.hideItem()
	s.Want("confidential text: letter.docx")

	s.Press("f7", "enter").Want("Exported with a warning", "letter.docx")
	s.Press("esc", "f7", "enter").Want("Documents exported")
}

func TestExports_MirroredScreenNamesNoFile(t *testing.T) {
	t.Parallel()
	s := openExported(t, storytest.AfterClosedSession(), 0)
	fixture.Must(t, os.Remove(filepath.Join(filepath.Dir(s.minutes), ".thuky-papers.json")))
	fixture.Write(t, filepath.Join(filepath.Dir(s.minutes), storytest.SecretMarker+".docx"), nil)
	s.Backend.Settings["one-screen"] = []byte("on")
	s.start()
	s.KeepProjectorOn()
	storytest.PressWatched(s.Story, "f7 enter")
	s.Want("Check your exports")
}

func TestExports_MoveWithTextThatIsCutAndPasted(t *testing.T) {
	t.Parallel()
	s := openExported(t, storytest.AfterClosedSession(), 0)
	s.Press("space", "Cy took the float.", "esc", "f7", "enter", "esc")
	s.Press("space", "ctrl+f", "the float.", "esc", "end", "shift+home", "ctrl+x")
	s.wantMinutesInFolder(true)

	s.Press("ctrl+f", "zqx ghi", "esc", "end", " ", "ctrl+v", "esc")
	s.Assert(slices.Contains(s.M().ConfidentialTexts(), "zqx ghi Cy took the float."), "the text is not confidential")
	s.wantMinutesInFolder(false)
}

func TestExports_MoveWithTextThatIsCopiedAndThenDeleted(t *testing.T) {
	t.Parallel()
	s := openExported(t, storytest.AfterClosedSession(), 0)
	s.Press("space", "Ada said that Cy took the float.", "esc", "f7", "enter", "esc")
	s.Press("space", "ctrl+f", "zqx ghi", "esc", "end", " Cy took the float. He denied it.", "esc")
	s.wantMinutesInFolder(true)

	parts := s.M().ConfidentialParts()
	s.Press("space", "ctrl+f", "Ada said", "esc", "end", "shift+home", "backspace", "esc")
	s.Assert(slices.Equal(parts, s.M().ConfidentialParts()), "the confidential text has changed")
	s.wantMinutesInFolder(false)
}

func TestExports_OpeningOnlyNamesThem(t *testing.T) {
	t.Parallel()
	s := openExported(t, storytest.AfterClosedSession(), 3)
	s.Want("Outdated: minutes.md.")
	s.wantMinutesInFolder(true)
}

func TestExports_RehearsalMovesNothing(t *testing.T) {
	t.Parallel()
	s := openExported(t, story.Created(5), 0)
	_, err := s.backend.files.Export(s.M(), []string{"programme"}, []string{"md"}, func(int, int) {})
	fixture.Must(t, err)

	for _, isRehearsal := range []bool{true, false} {
		s.start()
		if isRehearsal {
			s.Choose(text.RehearseName)
		}
		s.SelectItem(1).Find("closed session") // the agenda names its presenter
		s.Fill("Staffing", "Noted")
		s.Want(text.ConfidentialMark[lang.English])
		_, err := os.Stat(filepath.Dir(s.minutes) + "-private")
		s.Assert((err != nil) == isRehearsal, "in a rehearsal: %t, the private folder: %v", isRehearsal, err)
	}
}

func TestHandover_AsksFirstAndQuotesNothing(t *testing.T) {
	t.Parallel()
	deleted, confidential, papers := "deleted or replaced", "confidential items", "secret ballot paper"
	s := story.OpenIn(t, lang.English, storytest.AfterClosedSession())
	s.Choose(text.HandOverName).Want(deleted, confidential)
	s.WantNot(papers)
	s.Press("enter", "f4").Want(deleted)
	s.Press("f7").Want("Draft minutes")
	s.Assert(len(s.Backend.Handovers) == 0, "the file was written")
	s.Press("esc").Choose(text.HandOverName).Press("ctrl+y").Want("Handover file")

	s = story.OpenIn(t, lang.English, story.Counting(5, 5, 2, "a-"))
	s.Choose(text.HandOverName).Want(deleted, papers)
	s.WantNot(confidential)

	s = story.OpenMirrored(t, storytest.AfterClosedSession()).Choose(text.HandOverName)
	storytest.PressWatched(s, "enter")
}
