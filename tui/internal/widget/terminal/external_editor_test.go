package terminal

import (
	"os"
	"slices"
	"testing"

	tea "charm.land/bubbletea/v2"
)

func TestEditorCommand_SplitsArguments(t *testing.T) {
	t.Setenv("VISUAL", "")
	t.Setenv("EDITOR", "some-editor --wait")
	if got, want := editorCommand("a.txt").Args, []string{"some-editor", "--wait", "a.txt"}; !slices.Equal(got, want) {
		t.Errorf("Args = %q, want %q", got, want)
	}
}

func TestDiscardEditedFiles_DeletesUncollectedFile(t *testing.T) {
	folder := t.TempDir()
	t.Setenv("TMPDIR", folder)
	t.Setenv("TMP", folder)
	wantFiles := func(n int) {
		t.Helper()
		if files, err := os.ReadDir(folder); err != nil || len(files) != n {
			t.Fatalf("the temporary files are %v, want %d (%v)", files, n, err)
		}
	}
	EditExternally("Salaries", func(EditedFile, error) tea.Msg { return nil })() // no program runs the editor
	wantFiles(1)
	discardEditedFiles()
	wantFiles(0)
}
