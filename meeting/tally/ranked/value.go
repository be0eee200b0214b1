package ranked

import (
	"fmt"
	"math/bits"
	"strconv"
	"strings"
)

// Value is a number of votes with five decimals, which is the precision that the
// Scottish rules prescribe. It is never negative. Its JSON form is a number,
// such as 7.69228.
type Value int64

// One is the value of one whole vote.
const One Value = 100_000

// decimals is the number of zeros in One.
const decimals = 5

// integerPart returns v without its fraction of a vote.
func (v Value) integerPart() int64 { return int64(v / One) }

// String returns v with a decimal point and without trailing zeros, such as "12"
// or "7.69228".
func (v Value) String() string {
	whole := strconv.FormatInt(v.integerPart(), 10)
	if v%One == 0 {
		return whole
	}
	return whole + strings.TrimRight(fmt.Sprintf(".%0*d", decimals, int64(v%One)), "0")
}

// MarshalJSON encodes v as a decimal JSON number, such as 12 or 12.5.
func (v Value) MarshalJSON() ([]byte, error) { return []byte(v.String()), nil }

// UnmarshalJSON decodes a number with at most five decimals.
func (v *Value) UnmarshalJSON(data []byte) error {
	whole, fraction, _ := strings.Cut(string(data), ".")
	padding := strings.Repeat("0", max(0, decimals-len(fraction)))
	n, err := strconv.ParseUint(whole+fraction+padding, 10, 63)
	if err != nil || len(fraction) > decimals {
		return fmt.Errorf("ranked: %s is not a number of votes", data)
	}
	*v = Value(n)
	return nil
}

// timesFraction returns v × part ÷ whole, truncated to five decimals. The part must not
// exceed the whole, which must be positive.
func (v Value) timesFraction(part, whole Value) Value {
	hi, lo := bits.Mul64(uint64(v), uint64(part))
	quotient, _ := bits.Div64(hi, lo, uint64(whole))
	return Value(quotient)
}
