// Package seeded makes property tests deterministic and fast. Importing it
// fixes the seed of the rapid library, so that failures can be reproduced and a
// change is not blamed for an old bug, and lowers the number of cases. Pass
// -rapid.seed=0 for new cases and -rapid.checks for more of them.
//
// The package also defines the -long flag ([Long]) and makes garbage collection
// less frequent, because tests discard whole meetings after each key press.
//
// Only tests may import it. It imports no other package of this module.
package seeded

import (
	"errors"
	"flag"
	"runtime/debug"

	_ "pgregory.net/rapid" // defines the flags
)

// Long is the -long flag. It enables the slow versions of tests, which try more
// random cases and render screens at every size.
var Long = flag.Bool("long", false, "run the long versions of the tests")

func init() {
	debug.SetGCPercent(400)
	if err := errors.Join(flag.Set("rapid.seed", "1"), flag.Set("rapid.checks", "40")); err != nil {
		panic(err)
	}
}
