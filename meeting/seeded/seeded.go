// Package seeded makes property tests deterministic and fast. Importing it
// fixes the seed of the rapid library, so that failures can be reproduced and a
// change is not blamed for an old bug, and lowers the number of cases. Pass
// -rapid.seed=0 for new cases and -rapid.checks for more of them.
//
// A sweep is a test that repeats one check for many screens, commands or random
// seeds. By default it tries only a [Sample] of them; see [Exhaustive].
//
// The package also defines the -long flag ([Long]) and makes garbage collection
// less frequent, because tests discard whole meetings after each key press.
//
// Only tests may import it. It imports no other package of this module.
package seeded

import (
	"errors"
	"flag"
	"os"
	"runtime/debug"
	"slices"

	_ "pgregory.net/rapid" // defines the flags
)

// Long is the -long flag. It enables the slow versions of tests, which try more
// random cases and render screens at every size.
var Long = flag.Bool("long", false, "run the long versions of the tests")

// SlowVariable names the environment variable that enables slow tests. Any value
// makes sweeps exhaustive. Any value but "sweeps" also enables the tests that
// call fixture.Slow.
const SlowVariable = "THUKY_SLOW_TESTS"

// Exhaustive reports whether sweeps try all of their cases, as they do in CI. It
// is true if -long or [SlowVariable] is set.
func Exhaustive() bool { return *Long || os.Getenv(SlowVariable) != "" }

// sampleStride is the distance between the cases of a sample. It is prime, so
// that a sample does not fall in step with cases that alternate.
const sampleStride = 11

// InSample reports whether a sweep tries its case with the index i. It always
// tries the first.
func InSample(i int) bool { return i%sampleStride == 0 || Exhaustive() }

// Sample returns the cases for which [InSample] is true.
func Sample[T any](cases []T) (sample []T) {
	for i, c := range cases {
		if InSample(i) {
			sample = append(sample, c)
		}
	}
	return sample
}

// SampleSize returns the length of a [Sample] of n cases.
func SampleSize[N int | uint64](n N) N {
	if Exhaustive() {
		return n
	}
	return (n + sampleStride - 1) / sampleStride
}

func init() {
	debug.SetGCPercent(400)
	checks := "8"
	if Exhaustive() || slices.Contains(os.Args, "-long") { // the flags are not parsed yet
		checks = "40"
	}
	if err := errors.Join(flag.Set("rapid.seed", "1"), flag.Set("rapid.checks", checks)); err != nil {
		panic(err)
	}
}
