package store

import (
	"path/filepath"
	"testing"

	"thuky/data/fixture"
)

var (
	makeChain     = fixture.Chain
	sameEvents    = fixture.Same
	must          = fixture.Must
	checkError    = fixture.Fails
	readFile      = fixture.Read
	writeFile     = fixture.Write
	corruptEvent  = fixture.Spoil
	appendAll     = fixture.AppendAll
	checkRecord   = fixture.Holds
	iterations    = fixture.Times
	diskFull      = fixture.DiskFull
	skipOnWindows = fixture.OnlyUnix
	openAt        = fixture.At(Open)
)

type bytesAt = fixture.Bytes

// newStore opens a new database that is closed at the end of the test.
func newStore(t testing.TB) *Store { return openAt(t, filepath.Join(t.TempDir(), "thuky.db")) }

const childVariable = fixture.ChildVariable

// children are the functions that the test binary can run as a child process.
var children = map[string]fixture.Child{}

func TestMain(m *testing.M) { fixture.Main(m, children) }
