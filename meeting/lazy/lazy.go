// Package lazy provides [Regexp], which compiles a regular expression on first
// use so that unused patterns do not slow down start-up. It imports only the
// standard library.
//
// It has no tests of its own. Those of the packages that declare patterns cover it.
package lazy

import (
	"regexp"
	"sync"
)

// Regexp returns a function that compiles pattern on its first call and caches
// the result. Use it instead of regexp.MustCompile for package-level variables.
// An invalid pattern panics only when the function is called, so every pattern
// needs a test that uses it.
func Regexp(pattern string) func() *regexp.Regexp {
	return sync.OnceValue(func() *regexp.Regexp { return regexp.MustCompile(pattern) })
}
