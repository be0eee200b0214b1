package roster

import (
	_ "embed"
	"slices"
	"strings"
	"sync"
)

// Common given names tell "Nick Reed" from "Roof Repair".

//go:embed given_names.txt
var givenNameList string

var givenNames = sync.OnceValue(func() []string { return strings.Fields(givenNameList) })

// isCommonGivenName reports whether word is a common given name. It ignores case, but not accents.
func isCommonGivenName(word string) bool { return slices.Contains(givenNames(), strings.ToLower(word)) }
