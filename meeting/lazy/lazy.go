// Package lazy compiles regular expressions when they are first used, so that a start of the program does not pay for all that it
// might do. It knows nothing else of the program.
package lazy

import (
	"regexp"
	"sync"
)

// Regexp is regexp.MustCompile for a package-level variable. A wrong pattern panics only where it is used: each needs a test that
// reaches it.
func Regexp(pattern string) func() *regexp.Regexp {
	return sync.OnceValue(func() *regexp.Regexp { return regexp.MustCompile(pattern) })
}
