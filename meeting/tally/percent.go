package tally

import (
	"encoding/json"
	"fmt"
	"math/big"
	"strings"

	"thuky/meeting/lang"
)

// Share is a percentage formatted for display, such as "69,23". It is empty,
// and null in JSON, if there is no total to divide by. It is never used to
// decide a vote.
type Share string

// Trimmed returns s without a zero at the end of its decimals: "87,5" for
// "87,50". Screens and documents show this form, so that it matches a whole
// percentage such as "75".
func (s Share) Trimmed() string {
	if !strings.Contains(string(s), ",") {
		return string(s)
	}
	return strings.TrimSuffix(string(s), "0")
}

// Format returns s as screens and documents show it in the language l, such as
// "69,23%" or "87.5%". It returns "" if s is empty.
func (s Share) Format(l lang.Lang) string {
	if s == "" {
		return ""
	}
	return lang.Decimal(s.Trimmed())[l] + "%"
}

// MarshalJSON encodes s as a JSON string, or as null if s is empty.
func (s Share) MarshalJSON() ([]byte, error) {
	if s == "" {
		return []byte("null"), nil
	}
	return json.Marshal(string(s))
}

// Percent formats the percentage 100*part/base for display. It rounds half up
// to two decimals, uses a decimal comma and omits the decimals of a whole
// number. It never rounds to "0" or "100". It reports false if base <= 0 or
// part < 0. The result may exceed 100, as happens if the numbers of ballot
// papers are inconsistent.
//
// This is the rounding of stored and machine-read results. For a figure that
// people compare with a threshold, use [ShareOf].
func Percent(part, base int) (string, bool) {
	share := ShareOf(Weight(part), Weight(base))
	return string(share), share != ""
}

// ShareOf returns part as a percentage of base, or "" if base <= 0 or part < 0. It
// rounds as [Percent] does, except that it never rounds onto or across the
// threshold of any of the given rules. So 74.997% is "74,99" under a rule of three
// quarters, and 50.001% is "50,01" under a rule of one half. Only the Threshold and
// Strict fields of the rules matter.
func ShareOf(part, base Weight, rules ...Rule) Share {
	if base <= 0 || part < 0 {
		return ""
	}
	exact := Fraction{Num: int64(part), Den: int64(base)}
	shown := product(exact.Num, shareSteps) // in steps, rounded half up
	shown.Quo(shown.Add(shown, big.NewInt(exact.Den/2)), big.NewInt(exact.Den))
	for _, r := range rules {
		r.keepOnSameSide(shown, exact)
	}
	for _, bound := range []int64{0, 1} { // nobody and everybody
		Rule{Threshold: Fraction{Num: bound, Den: 1}}.keepOnSameSide(shown, exact)
	}
	whole, hundredths := shown.QuoRem(shown, big.NewInt(100), new(big.Int))
	return Share(strings.TrimSuffix(fmt.Sprintf("%s,%02d", whole.String(), hundredths.Int64()), ",00"))
}

// product returns a*b, which may not fit in 64 bits.
func product(a, b int64) *big.Int {
	p := big.NewInt(a)
	return p.Mul(p, big.NewInt(b))
}

// shareSteps is the number of steps in a whole: a percentage has two decimals.
const shareSteps = 10_000

// keepOnSameSide moves shown, the rounded value of exact, by one step if it does not
// compare with the threshold of r as exact does.
func (r Rule) keepOnSameSide(shown *big.Int, exact Fraction) {
	if r.Threshold.Den <= 0 {
		return
	}
	threshold := r.Threshold
	want := product(exact.Num, threshold.Den).Cmp(product(threshold.Num, exact.Den))
	got := new(big.Int).Mul(shown, big.NewInt(threshold.Den)).Cmp(product(threshold.Num, shareSteps))
	if want == 0 && got != 0 { // two decimals cannot show a share such as 2/3, so show whether it suffices
		want = 1
		if r.Strict {
			want = -1
		}
	}
	if got != want {
		shown.Add(shown, big.NewInt(int64(want)))
	}
}

// ShareUnder returns n.Percent as it is shown to people: never rounded onto or across
// the threshold of the vote's rule r. It is empty if n.Percent is.
func (n NameResult) ShareUnder(r Rule) Share {
	if n.Percent == "" {
		return ""
	}
	return ShareOf(Weight(n.Agree), Weight(n.Base), r)
}
