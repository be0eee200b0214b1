// Package text holds every word the screen says, in Vietnamese and in English, side by side.
package text

import (
	"fmt"
	"strconv"
	"strings"
	"time"
	"unicode"
	"unicode/utf8"

	"thuky/meeting/lang"
)

// Clock shows a stretch of time as a clock does: "05:09", "1:05:09".
func Clock(d time.Duration) string {
	d = max(0, d).Truncate(time.Second)
	h, m, s := int(d/time.Hour), int(d%time.Hour/time.Minute), int(d%time.Minute/time.Second)
	if h > 0 {
		return fmt.Sprintf("%d:%02d:%02d", h, m, s)
	}
	return fmt.Sprintf("%02d:%02d", m, s)
}

// Decimal shows a number with one decimal, after a comma in Vietnamese: "8,0".
func Decimal(l lang.Lang, v float64) string {
	s := strconv.FormatFloat(v, 'f', 1, 64)
	if l == lang.Vietnamese {
		return strings.Replace(s, ".", ",", 1)
	}
	return s
}

// Capital gives s with its first letter large: words are kept as they stand within a line.
func Capital(s string) string {
	r, n := utf8.DecodeRuneInString(s)
	if n == 0 {
		return s
	}
	return string(unicode.ToUpper(r)) + s[n:]
}
