//go:build !linux && !darwin && !freebsd

package walktest_test

import "time"

var programStart = time.Now()

// threadTime returns the time since the program started, in place of the thread's processor time.
// Windows counts processor time in steps of 16 ms, which is longer than most keys take.
func threadTime() time.Duration { return time.Since(programStart) }
