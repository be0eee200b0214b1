package export_test

import (
	"bytes"
	"path/filepath"
	"strings"
	"testing"

	"golang.org/x/sys/windows"

	"thuky/data/fixture"
)

// openAsWord opens a file as Word does, so that others can read it but not move or replace it.
func openAsWord(t *testing.T, path string) windows.Handle {
	t.Helper()
	name, err := windows.UTF16PtrFromString(path)
	fixture.Must(t, err)
	const access = windows.GENERIC_READ | windows.GENERIC_WRITE
	word, err := windows.CreateFile(name, access, windows.FILE_SHARE_READ, nil, windows.OPEN_EXISTING, 0, 0)
	fixture.Must(t, err)
	return word
}

func TestMeeting_NamesOutdatedFileThatWordHasOpen(t *testing.T) {
	t.Parallel()
	for documents, want := range map[string]struct{ warning, files string }{
		"programme": {"Outdated, and could not be moved: minutes-draft.docx.", "agenda.docx"},
		"draft":     {"minutes-draft.docx is open in another program", "agenda.docx minutes-draft-2.docx"},
	} {
		c := newComplaint(t)
		c.export("draft", "docx")
		draft := c.files(c.public())["minutes-draft.docx"]
		word := openAsWord(t, filepath.Join(c.public(), "minutes-draft.docx"))

		c.typeUnder("complaint", "t1", "A matter arose.")
		c.export(documents, "docx")
		if len(c.warnings) != 1 || !strings.Contains(c.warnings[0], want.warning) {
			t.Errorf("the export of %s says %q", documents, c.warnings)
		}
		c.wantFiles(c.private(), "")

		fixture.Must(t, windows.CloseHandle(word))
		c.export("programme", "docx")
		c.wantFiles(c.public(), want.files)
		if !bytes.Equal(c.files(c.private())["minutes-draft.docx"], draft) {
			t.Error("the file has changed")
		}
	}
}
