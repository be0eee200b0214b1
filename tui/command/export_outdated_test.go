package command

import (
	"io"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"thuky/data"
	"thuky/data/demo"
	"thuky/data/export"
	"thuky/data/fixture"
	"thuky/meeting/paper/document"
	"thuky/tui/internal/minutebook"
)

func TestExport_MovesOnlyOutdatedTablesOfBook(t *testing.T) {
	t.Parallel()
	events, err := demo.Club.Planned()
	fixture.Must(t, err)
	db, out := newDatabase(t, events, 1), t.TempDir()
	store, err := data.Open(db)
	fixture.Must(t, err)
	current := minutebook.NewShelf(listedSource{store, []string{"m1"}}).Find("m1").Book.Tables()
	fixture.Must(t, store.Close())

	for _, isOutdated := range []bool{false, true} {
		tables := current
		if isOutdated {
			tables.Body = []document.Block{document.Text("Dismiss the caretaker.")}
		}
		folder := filepath.Join(out, export.DocumentFolder(tables))
		paths, err := export.Office{}.Document(tables, folder, []string{"md"})
		fixture.Must(t, err)

		var stderr strings.Builder
		args := []string{"export", "--lang", "en", "--paper", "agenda", "--format", "md", "--out", out, "--db", db}
		status := Run(args, io.Discard, &stderr)
		_, missing := os.Stat(paths[0])
		isTold := strings.Contains(stderr.String(), "Moved 1 outdated file")
		if status != exitOK || (missing != nil) != isOutdated || isTold != isOutdated {
			t.Errorf("outdated %t: status %d, %v, %s", isOutdated, status, missing, stderr.String())
		}
	}
}
