package ui

import (
	"strings"
	"time"

	"thuky/meeting/slice"
	"thuky/tui/internal/text"
	"thuky/tui/internal/widget"
)

// FormatDuration formats d in minutes, or in hours and minutes if it is an hour
// or more.
func FormatDuration(f widget.Frame, d time.Duration) string {
	h, m := int(d/time.Hour), int(d%time.Hour/time.Minute)
	if h == 0 {
		return f.T(text.Minutes, m)
	}
	return f.T(text.HoursMinutes, h, m)
}

// JoinNames formats each element of list and joins the results with commas.
func JoinNames[T any](list []T, format func(T) string) string {
	return strings.Join(slice.Map(list, format), ", ")
}

// JoinParts joins the non-empty strings with " · ".
func JoinParts(parts ...string) string {
	var out []string
	for _, s := range parts {
		if s != "" {
			out = append(out, s)
		}
	}
	return strings.Join(out, " · ")
}

// OrZero returns *p, or the zero value if p is nil.
func OrZero[T any](p *T) T {
	if p == nil {
		p = new(T)
	}
	return *p
}

// NonBlankLines splits s into trimmed lines and drops the empty ones.
func NonBlankLines(s string) []string {
	var out []string
	for line := range strings.SplitSeq(s, "\n") {
		if trimmed := strings.TrimSpace(line); trimmed != "" {
			out = append(out, trimmed)
		}
	}
	return out
}
