// Package givenname lists common given names. They tell "Nick Reed" from "Roof Repair".
//
// Its tests are those of packages meeting and roster.
package givenname

import (
	_ "embed"
	"slices"
	"strings"
	"sync"
)

//go:embed names.txt
var list string

var names = sync.OnceValue(func() []string { return strings.Fields(list) })

// IsCommon reports whether word is a common given name. It ignores case, but not accents.
func IsCommon(word string) bool { return slices.Contains(names(), strings.ToLower(word)) }
