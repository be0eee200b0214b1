package command

import (
	"fmt"
	"io"
	"os"
	"path/filepath"
	"strings"
	"testing"
)

// BenchmarkNewWithAgenda creates a meeting from an agenda in which every item has a motion. Ten times the
// items should take at most 15 times as long.
func BenchmarkNewWithAgenda(b *testing.B) {
	for _, items := range []int{50, 500} {
		b.Run(fmt.Sprint("items=", items), func(b *testing.B) {
			var agenda strings.Builder
			for i := range items {
				fmt.Fprintf(&agenda, "%d. Approval of the budget for project %[1]d\n", i+1)
			}
			file := filepath.Join(b.TempDir(), "agenda.txt")
			if err := os.WriteFile(file, []byte(agenda.String()), 0o600); err != nil {
				b.Fatal(err)
			}

			for b.Loop() {
				db := filepath.Join(b.TempDir(), "a.db")
				args := []string{"--db", db, "--lang", "en", "new", "--kind", "board", "--agenda", file, "--yes"}
				if status := Run(args, io.Discard, io.Discard); status != exitOK {
					b.Fatalf("the status is %d", status)
				}
			}
		})
	}
}
