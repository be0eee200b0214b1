// Package roman writes Roman numerals in lower case. To read one, look it up in a [Series].
package roman

import "strings"

// Format returns the numeral for n, such as "xiv". It returns "" for 0. n must not be negative.
func Format(n int) string {
	var numeral strings.Builder
	values := []int{1000, 900, 500, 400, 100, 90, 50, 40, 10, 9, 5, 4, 1}
	for i, digits := range []string{"m", "cm", "d", "cd", "c", "xc", "l", "xl", "x", "ix", "v", "iv", "i"} {
		numeral.WriteString(strings.Repeat(digits, n/values[i]))
		n %= values[i]
	}
	return numeral.String()
}

// Series returns the numerals from 1 to last. A reader keeps last low, so that a word such as "mix" is
// not taken for a number.
func Series(last int) []string {
	numerals := make([]string, last)
	for i := range numerals {
		numerals[i] = Format(i + 1)
	}
	return numerals
}
