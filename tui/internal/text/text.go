package text

import (
	"fmt"
	"strconv"
	"strings"
	"time"

	"thuky/meeting/lang"
	"thuky/meeting/markup"
)

// FormatDuration formats d like a timer, as in "05:09" or "1:05:09". A negative
// duration is shown as zero.
func FormatDuration(d time.Duration) string {
	d = max(0, d).Truncate(time.Second)
	h, m, s := int(d/time.Hour), int(d%time.Hour/time.Minute), int(d%time.Minute/time.Second)
	if h > 0 {
		return fmt.Sprintf("%d:%02d:%02d", h, m, s)
	}
	return fmt.Sprintf("%02d:%02d", m, s)
}

// FormatDecimal formats v with one decimal place. Vietnamese uses a decimal
// comma, as in "8,0".
func FormatDecimal(l lang.Lang, v float64) string {
	s := strconv.FormatFloat(v, 'f', 1, 64)
	if l == lang.Vietnamese {
		return strings.Replace(s, ".", ",", 1)
	}
	return s
}

// WithoutMarkup converts the formatted text of a motion, decision or action to
// plain text. Each paragraph, list item and table row stays on its own line,
// and list items keep their markers. A one-line text is never a list item or a
// heading, and loses only its emphasis.
func WithoutMarkup(s string) string {
	if !strings.Contains(s, "\n") {
		return WithoutEmphasis(s)
	}
	var lines []string
	for _, block := range markup.Parse(strings.Split(s, "\n")) {
		if block.Table == nil {
			lines = append(lines, strings.TrimSpace(block.Marker+" "+markup.Text(block.Spans)))
			continue
		}
		for _, row := range append([][]string{block.Table.Header}, block.Table.Rows...) {
			if row != nil {
				lines = append(lines, strings.Join(row, " · "))
			}
		}
	}
	return strings.Join(lines, "\n")
}

// WithoutEmphasis returns s without the asterisks that mark bold and italic words, and
// without the marks of merged cells.
func WithoutEmphasis(s string) string {
	s = markup.WithoutMergeMarks(s)
	if !strings.Contains(s, "*") {
		return s
	}
	lines := strings.Split(s, "\n")
	for i, line := range lines {
		lines[i] = markup.Text(markup.ParseInline(line))
	}
	return strings.Join(lines, "\n")
}

// PlainTextOnOneLine converts the formatted text s to plain text on a single line, for a
// title or a row of a list.
func PlainTextOnOneLine(s string) string { return strings.ReplaceAll(WithoutMarkup(s), "\n", " ") }
