package live

import (
	"os"
	"testing"

	"thuky/data/fixture"
)

// TestMain gives the tests a folder for sockets.
func TestMain(m *testing.M) { os.Exit(runWithSocketDir(m)) }

func runWithSocketDir(m *testing.M) int {
	dir, err := os.MkdirTemp("", "th") // t.TempDir is too long for a socket path
	if err != nil {
		panic(err)
	}
	defer func() { _ = os.RemoveAll(dir) }()
	if err := os.Setenv("XDG_RUNTIME_DIR", dir); err != nil {
		panic(err)
	}
	return fixture.Run(m)
}

// runParallelWithSockets marks a test that mostly waits as parallel, and skips
// it if there are no Unix sockets.
func runParallelWithSockets(t *testing.T) {
	t.Helper()
	t.Parallel()
	skipWithoutSockets(t)
}
