package data

import (
	"path/filepath"
	"testing"

	"thuky/data/fixture"
	"thuky/data/store"
)

var (
	makeChain   = fixture.Chain
	sameEvents  = fixture.Same
	must        = fixture.Must
	checkError  = fixture.Fails
	readFile    = fixture.Read
	writeFile   = fixture.Write
	appendAll   = fixture.AppendAll
	checkRecord = fixture.Holds
	openAt      = fixture.At(Open)
)

// newStore opens a new database that is closed at the end of the test.
func newStore(t testing.TB) *store.Store { return openAt(t, filepath.Join(t.TempDir(), "thuky.db")) }

const childVariable = fixture.ChildVariable

// children are the functions that the test binary can run as a child process.
var children = map[string]fixture.Child{}

func TestMain(m *testing.M) { fixture.Main(m, children) }
