package text

import (
	"strings"

	"thuky/meeting/markup"
)

// WithoutMarkup converts the formatted text of a motion, decision or action to
// plain text. Each paragraph, list item and table row stays on its own line,
// and list items keep their markers. As in the minutes, a one-line text is
// never treated as markup.
func WithoutMarkup(s string) string {
	if !strings.Contains(s, "\n") {
		return s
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

// PlainTextOnOneLine converts the formatted text s to plain text on a single line, for a
// title or a row of a list.
func PlainTextOnOneLine(s string) string { return strings.ReplaceAll(WithoutMarkup(s), "\n", " ") }
