package name

import (
	"cmp"
	"strings"
	"sync"

	"golang.org/x/text/collate"
	"golang.org/x/text/language"
)

// collators is a pool of Vietnamese collators. A collate.Collator has an
// internal buffer and is not safe for concurrent use, so each comparison takes
// its own from the pool.
var collators = sync.Pool{New: func() any { return collate.New(language.Vietnamese) }}

// Compare orders personal names in the Vietnamese way: by given name (the last
// word), then middle names, then family name (the first word), each in
// Vietnamese alphabetical order. It returns -1, 0 or +1, and 0 only if the
// names are equal after [Clean]. It is safe for concurrent use.
func Compare(a, b string) int {
	a, b = Clean(a), Clean(b)
	x, y := splitPersonName(a), splitPersonName(b)
	c := collators.Get().(*collate.Collator)
	defer collators.Put(c)
	return cmp.Or(
		c.CompareString(x.given, y.given),
		c.CompareString(x.middle, y.middle),
		c.CompareString(x.family, y.family),
		cmp.Compare(a, b),
	)
}

// Alphabetical compares two phrases, such as the names of organisations or
// awards, in Vietnamese alphabetical order from the first word. It returns -1,
// 0 or +1 and is safe for concurrent use.
func Alphabetical(a, b string) int {
	a, b = Clean(a), Clean(b)
	c := collators.Get().(*collate.Collator)
	defer collators.Put(c)
	return cmp.Or(c.CompareString(a, b), cmp.Compare(a, b))
}

// nameParts is a personal name split into its components.
type nameParts struct{ family, middle, given string }

// splitPersonName splits s, which is written family name first and given name
// last. A single word is treated as the given name.
func splitPersonName(s string) nameParts {
	words := strings.Fields(s)
	switch n := len(words); n {
	case 0:
		return nameParts{}
	case 1:
		return nameParts{given: words[0]}
	default:
		return nameParts{family: words[0], middle: strings.Join(words[1:n-1], " "), given: words[n-1]}
	}
}
