// Package givenname lists common given names. They tell "Nick Reed" from "Roof Repair".
//
// Its tests are those of packages meeting and roster.
package givenname

import (
	_ "embed"
	"strings"
	"sync"
)

//go:embed names.txt
var list string

var names = sync.OnceValue(func() map[string]bool {
	set := map[string]bool{}
	for word := range strings.FieldsSeq(list) {
		set[word] = true
	}
	return set
})

// IsCommon reports whether word is a common given name. It ignores case, but not accents.
func IsCommon(word string) bool { return names()[strings.ToLower(word)] }
