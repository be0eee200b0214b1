package archive

import (
	"testing"

	"thuky/data/fixture"
)

var (
	makeChain  = fixture.Chain
	must       = fixture.Must
	checkError = fixture.Fails
	readFile   = fixture.Read
	writeFile  = fixture.Write
	diskFull   = fixture.DiskFull
)

const childVariable = fixture.ChildVariable

// children are the functions that the test binary can run as a child process.
var children = map[string]fixture.Child{}

func TestMain(m *testing.M) { fixture.Main(m, children) }
