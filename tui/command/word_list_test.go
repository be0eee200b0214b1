package command

import (
	"path/filepath"
	"strings"
	"testing"

	"thuky/data"
	"thuky/data/fixture"
	"thuky/meeting"
	"thuky/tui/internal/editor/spelling"
	"thuky/tui/internal/story"
)

func TestReadWordList_PrefersEarlierFolders(t *testing.T) {
	t.Parallel()
	own, system := t.TempDir(), t.TempDir()
	want := func(l meeting.Language, wantWords, wantPath string) {
		t.Helper()
		if words, path := readWordList([]string{own, system}, l); words != wantWords || path != wantPath {
			t.Errorf("the list for %s is %q at %s, want %q at %s", l, words, path, wantWords, wantPath)
		}
	}
	for _, list := range []struct{ path, words string }{
		{filepath.Join(system, "british-english"), "colour"}, {filepath.Join(own, "british-english.txt"), "grey"},
	} {
		fixture.Write(t, list.path, []byte(list.words))
		want(meeting.Britain, list.words, list.path)
	}
	want(meeting.America, "", filepath.Join(own, "american-english"))
}

func TestExport_CountsUnknownWordsOnStandardError(t *testing.T) {
	s := story.Open(t, story.Begun(5, 5)).Press("space", "Về ngiệp vụ và hoatj động", "esc")
	record, err := s.Backend.Events(story.MeetingID)
	fixture.Must(t, err)
	db := newDatabase(t, record, 1)
	want := func(document, count string) {
		t.Helper()
		var out, errOut strings.Builder
		status := Run([]string{
			"export", "--lang", "en", "--db", db, "--out", t.TempDir(), "--format", "md", "--paper", document,
		}, &out, &errOut)
		_, rest, _ := strings.Cut(errOut.String(), "Unknown words in the minutes: ")
		got, _, _ := strings.Cut(rest, ".")
		if status != exitOK || got != count || strings.Count(out.String(), "\n") != 1 {
			t.Errorf("%s: status %d, output %q, errors %q; want %q", document, status, &out, &errOut, count)
		}
	}
	want("minutes", "2")
	want("agenda", "")
	store, err := data.Open(db)
	fixture.Must(t, err)
	fixture.Must(t, store.SaveSetting(spelling.AddedWordsSetting, []byte("hoatj")))
	fixture.Must(t, store.Close())
	want("minutes", "1")
}
