// Package slice has the one function for slices that the standard library lacks and every layer needs.
package slice

// Map returns the result of f for each element of s. The result is never nil, so that JSON encodes it as an array.
func Map[T, U any](s []T, f func(T) U) []U {
	out := make([]U, len(s))
	for i, x := range s {
		out[i] = f(x)
	}
	return out
}
