// Package seeded has the properties of a test package draw the same cases every time, so that a run that failed fails again
// and a change is not blamed for an old fault, and few enough to be quick. Importing it is enough; -rapid.seed=0 draws new ones,
// -rapid.checks more. Memory is collected seldom: tests throw away whole meetings after each key.
//
// It is for tests alone, and knows nothing of what they test.
package seeded

import (
	"errors"
	"flag"
	"runtime/debug"

	_ "pgregory.net/rapid" // defines the flags
)

// Long turns on the long versions of the tests: more cases at random, and what is drawn at every size.
var Long = flag.Bool("long", false, "run the long versions of the tests")

func init() {
	debug.SetGCPercent(400)
	if err := errors.Join(flag.Set("rapid.seed", "1"), flag.Set("rapid.checks", "40")); err != nil {
		panic(err)
	}
}
