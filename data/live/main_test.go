package live

import (
	"testing"

	"thuky/data/fixture"
)

func TestMain(m *testing.M) { fixture.Main(m, nil) }

// runParallelWithSockets marks a test that mostly waits as parallel, and skips
// it if there are no Unix sockets.
func runParallelWithSockets(t *testing.T) {
	t.Helper()
	t.Parallel()
	skipWithoutSockets(t)
}
