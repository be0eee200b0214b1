package export_test

import (
	"bytes"
	"path/filepath"
	"strings"
	"testing"

	"golang.org/x/sys/windows"

	"thuky/data/fixture"
)

func TestMoveConfidential_NamesFileThatWordHasOpen(t *testing.T) {
	t.Parallel()
	c := newComplaint(t)
	c.export("draft", "docx md")
	draft := c.files(c.public())["minutes-draft.docx"]
	name, err := windows.UTF16PtrFromString(filepath.Join(c.public(), "minutes-draft.docx"))
	fixture.Must(t, err)
	const access = windows.GENERIC_READ | windows.GENERIC_WRITE
	word, err := windows.CreateFile(name, access, windows.FILE_SHARE_READ, nil, windows.OPEN_EXISTING, 0, 0)
	fixture.Must(t, err)

	const warning = "Still with confidential text: minutes-draft.docx."
	c.setConfidential("complaint", true)
	c.wantSaid(c.move(), warning)
	c.export("programme", "md")
	c.wantSaid(strings.Join(c.warnings, " "), warning)
	c.wantFiles(c.private(), "minutes-draft.md")

	fixture.Must(t, windows.CloseHandle(word))
	c.export("programme", "md")
	c.wantFiles(c.public(), "agenda.md")
	if !bytes.Equal(c.files(c.private())["minutes-draft.docx"], draft) {
		t.Error("the file has changed")
	}
}
