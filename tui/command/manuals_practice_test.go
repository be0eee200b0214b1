package command

import (
	"os"
	"strings"
	"testing"

	"thuky/data"
	"thuky/data/backup"
	"thuky/data/demo"
	"thuky/data/fixture"
)

// A missing database gets a warning if it has backups, so the tutorial's advice must remove those too.
func TestTutorial_DeletedPracticeLeavesNoWarning(t *testing.T) {
	page := strings.Join(strings.Fields(string(readFile(t, "../docs/getting-started/tutorial.md"))), " ")
	quotedAfter := func(words string) string {
		_, rest, found := strings.Cut(page, words)
		if !found {
			t.Fatalf("the tutorial does not say %q", words)
		}
		quoted, _, _ := strings.Cut(rest, "`")
		return quoted
	}
	path, folder := quotedAfter("--db "), quotedAfter("delete the folder `")

	events, err := demo.Finished()
	fixture.Must(t, err)
	for deleted, wantWarnings := range map[string]int{folder: 0, path: 1} {
		t.Chdir(t.TempDir())
		lesson, err := data.Open(path)
		fixture.Must(t, err)
		fixture.Must(t, lesson.Import("m", events[:1]))
		fixture.Must(t, backup.NewKeeper(lesson).Backup("opening"))
		fixture.Must(t, lesson.Close())

		root, err := os.OpenRoot(".")
		fixture.Must(t, err)
		fixture.Must(t, root.RemoveAll(deleted))
		fixture.Must(t, root.Close())

		next, err := data.Open(path)
		fixture.Must(t, err)
		if warnings := next.Warnings(); len(warnings) != wantWarnings {
			t.Errorf("after deleting %s, the warnings are %v", deleted, warnings)
		}
		fixture.Must(t, next.Close())
	}
}
