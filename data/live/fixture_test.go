package live

import (
	"path/filepath"
	"testing"

	"thuky/data/fixture"
	"thuky/data/store"
)

var (
	makeChain     = fixture.Chain
	must          = fixture.Must
	checkError    = fixture.Fails
	appendAll     = fixture.AppendAll
	checkRecord   = fixture.Holds
	skipOnWindows = fixture.OnlyUnix
	openAt        = fixture.At(store.Open)
)

// newStore opens a new database that is closed at the end of the test.
func newStore(t testing.TB) *store.Store { return openAt(t, filepath.Join(t.TempDir(), "thuky.db")) }
