package sheet

import (
	"strconv"
	"strings"

	"thuky/data/export/internal/layout"
)

// A printedNumber is a number parsed from a document, such as "1.234,5", "-2,5"
// or "92,31%" in Vietnamese, and "1,234.5", "-2.5" or "92.31%" in English.
type printedNumber struct {
	plain    string // for strconv.ParseFloat: "1234.5", or "92.31e-2" for 92.31%
	decimals int    // digits after the decimal separator
	grouped  bool   // has thousands separators
	percent  bool
	padded   bool // a count below ten with a leading zero, as Vietnamese documents write it
}

// maxDigits is the precision of a spreadsheet. Longer strings of digits are
// treated as text.
const maxDigits = 15

// ParseNumber parses s with the decimal and thousands separators of the
// document's country.
func ParseNumber(t *layout.Typography, s string) (f printedNumber, ok bool) {
	if t.DecimalSeparator == "." {
		return parseCommaDecimal(swapSeparators.Replace(s))
	}
	if len(s) == 2 && s[0] == '0' && onlyDigits(s) {
		return printedNumber{plain: s, padded: true}, true
	}
	return parseCommaDecimal(s)
}

var swapSeparators = strings.NewReplacer(",", ".", ".", ",")

// parseCommaDecimal parses a number with a decimal comma and optional dots
// between thousands. It rejects a leading zero, as in "005", which marks a code
// and not a quantity.
func parseCommaDecimal(s string) (f printedNumber, ok bool) {
	body, percent := strings.CutSuffix(s, "%")
	body = strings.Replace(body, "−", "-", 1)
	digits, negative := strings.CutPrefix(body, "-")
	whole, fraction, comma := strings.Cut(digits, ",")

	groups := strings.Split(whole, ".")
	for i, g := range groups {
		badLaterGroup := i > 0 && len(g) != 3
		badFirstGroup := i == 0 && len(groups) > 1 && len(g) > 3
		if !onlyDigits(g) || badLaterGroup || badFirstGroup {
			return printedNumber{}, false
		}
	}

	plain := strings.Join(groups, "")
	badFraction := comma && !onlyDigits(fraction)
	leadingZero := len(plain) > 1 && plain[0] == '0'
	if badFraction || leadingZero || len(plain)+len(fraction) > maxDigits {
		return printedNumber{}, false
	}

	f = printedNumber{plain: plain, decimals: len(fraction), grouped: len(groups) > 1, percent: percent}
	if comma {
		f.plain += "." + fraction
	}
	if negative {
		f.plain = "-" + f.plain
	}
	if percent {
		f.plain += "e-2"
	}
	return f, true
}

func onlyDigits(s string) bool {
	return s != "" && strings.Trim(s, "0123456789") == ""
}

// Value returns f as a spreadsheet stores it. A percentage becomes a fraction.
func (f printedNumber) Value() float64 {
	v, err := strconv.ParseFloat(f.plain, 64)
	if err != nil {
		panic(err) // the syntax was checked, and maxDigits digits cannot overflow
	}
	return v
}
