package export

// mapSlice returns the result of applying convert to each element of list. The
// result is never nil.
func mapSlice[A, B any](list []A, convert func(A) B) []B {
	out := make([]B, len(list))
	for i, a := range list {
		out[i] = convert(a)
	}
	return out
}

// nonNilCopy returns a copy of list that is never nil, so that JSON encodes it
// as an array.
func nonNilCopy[A any](list []A) []A { return append([]A{}, list...) }
