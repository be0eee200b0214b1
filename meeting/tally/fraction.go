package tally

import (
	"fmt"
	"strconv"
	"strings"
)

// maxDigits is the maximum number of digits in the numerator or denominator of
// a Fraction.
const maxDigits = 9

// Fraction is an exact ratio that is above 0 and at most 1, or is exactly 0/1.
// It is never reduced: "70/100" stays as written.
type Fraction struct{ Num, Den int64 }

// ParseFraction parses "digits/digits", with one to nine ASCII digits on each
// side. An error wraps ErrFraction.
func ParseFraction(s string) (Fraction, error) {
	num, den, _ := strings.Cut(s, "/")
	if !isDigits(num) || !isDigits(den) {
		return Fraction{}, fmt.Errorf("%w: %q", ErrFraction, s)
	}
	// Parsing cannot fail, because each side has at most nine digits.
	n, _ := strconv.ParseInt(num, 10, 64)
	d, _ := strconv.ParseInt(den, 10, 64)
	f := Fraction{n, d}
	nonCanonicalZero := n == 0 && s != "0/1"
	if !f.isValid() || nonCanonicalZero {
		return Fraction{}, fmt.Errorf("%w: %q", ErrFraction, s)
	}
	return f, nil
}

// String formats f as "Num/Den", the form that ParseFraction accepts.
func (f Fraction) String() string {
	return strconv.FormatInt(f.Num, 10) + "/" + strconv.FormatInt(f.Den, 10)
}

// Equal reports whether f and g are the same ratio, as 4/5 and 80/100 are. The
// zero Fraction equals 0/1.
func (f Fraction) Equal(g Fraction) bool {
	return (f.Num == 0) == (g.Num == 0) && f.Num*g.Den == g.Num*f.Den
}

// MarshalText encodes f as by String. It returns an error that wraps
// ErrFraction if ParseFraction would reject the result.
func (f Fraction) MarshalText() ([]byte, error) {
	if !f.isValid() {
		return nil, fmt.Errorf("%w: %q", ErrFraction, f)
	}
	return []byte(f.String()), nil
}

// UnmarshalText sets f to the result of ParseFraction.
func (f *Fraction) UnmarshalText(text []byte) (err error) {
	*f, err = ParseFraction(string(text))
	return err
}

func (f Fraction) isValid() bool {
	const limit = 1_000_000_000 // the smallest ten-digit number
	inRange := 0 < f.Num && f.Num <= f.Den && f.Den < limit
	return inRange || f == Fraction{0, 1}
}

// isDigits reports whether s consists of one to maxDigits ASCII digits.
func isDigits(s string) bool {
	if s == "" || len(s) > maxDigits {
		return false
	}
	return strings.Trim(s, "0123456789") == ""
}
