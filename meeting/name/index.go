package name

import (
	"slices"
	"unicode"
)

// An Index finds the names that occur in a text, in a time that does not depend on their number. It
// compares them exactly. The zero value is an empty index.
type Index[T any] struct {
	values  map[string][]T
	longest int // in bytes
}

// NewIndex returns an empty index with room for n names.
func NewIndex[T any](n int) Index[T] { return Index[T]{values: make(map[string][]T, n)} }

// Add lists value under name, after any earlier values. It ignores an empty name.
func (x *Index[T]) Add(name string, value T) {
	if name == "" {
		return
	}
	if x.values == nil {
		x.values = map[string][]T{}
	}
	x.values[name], x.longest = append(x.values[name], value), max(x.longest, len(name))
}

// In returns the values of each name that text contains, in the order in which they end. A name does not count
// if it starts or ends between two letters, or with a space. If it occurs twice, so do its values.
func (x *Index[T]) In(text string) (found []T) {
	if text == "" || len(x.values) == 0 {
		return nil
	}

	starts := make([]int, 0, 16) // those from which a name may still reach the current place
	previous := ' '
	for at, r := range text + " " {
		if isWithinWord := unicode.IsLetter(previous) && unicode.IsLetter(r); !isWithinWord {
			starts = slices.DeleteFunc(starts, func(start int) bool { return at-start > x.longest })
			if previous != ' ' {
				for _, start := range starts {
					found = append(found, x.values[text[start:at]]...)
				}
			}
			if r != ' ' {
				starts = append(starts, at)
			}
		}
		previous = r
	}
	return found
}
