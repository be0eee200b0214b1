package terminal

import (
	"slices"
	"testing"
)

func TestEditorCommand_SplitsArguments(t *testing.T) {
	t.Setenv("VISUAL", "")
	t.Setenv("EDITOR", "some-editor --wait")
	if got, want := editorCommand("a.txt").Args, []string{"some-editor", "--wait", "a.txt"}; !slices.Equal(got, want) {
		t.Errorf("Args = %q, want %q", got, want)
	}
}
