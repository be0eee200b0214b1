package markup

import "strings"

// RomanNumeral returns the numeral for n in lower case, such as "xiv". It returns "" for 0. n must not be negative.
func RomanNumeral(n int) string {
	var numeral strings.Builder
	values := []int{1000, 900, 500, 400, 100, 90, 50, 40, 10, 9, 5, 4, 1}
	for i, digits := range []string{"m", "cm", "d", "cd", "c", "xc", "l", "xl", "x", "ix", "v", "iv", "i"} {
		numeral.WriteString(strings.Repeat(digits, n/values[i]))
		n %= values[i]
	}
	return numeral.String()
}

// RomanNumerals returns the numerals from 1 to last. A reader keeps last low, so that a word such as "mix" is
// not taken for a number.
func RomanNumerals(last int) []string {
	numerals := make([]string, last)
	for i := range numerals {
		numerals[i] = RomanNumeral(i + 1)
	}
	return numerals
}
