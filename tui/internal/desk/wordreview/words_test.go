package wordreview_test

import (
	"strings"
	"testing"

	"thuky/tui/internal/desk/wordreview"
	"thuky/tui/internal/editor/worddiff"
	"thuky/tui/internal/widget"
)

func TestExcerpt_ShowsChangedWords(t *testing.T) {
	t.Parallel()
	const line, width = "The accounts are at https://example.org/accounts/100%/2026 for trustees to read.", 44
	for _, tc := range []struct{ old, words, want string }{
		{"trustees", "members", "… for [-trustees] [+members] to read."},
		{" for ", " only for ", "… [+only] for"},
		{"2026", "2027", "…6] [+https://example…7]"},
		{"are", "remain", "The accounts [-are] [+remain] at"},
	} {
		change := worddiff.Change{Before: line, After: strings.Replace(line, tc.old, tc.words, 1)}
		got := wordreview.Excerpt(change, width)
		if !strings.Contains(got, tc.want) || widget.Width(got) > width {
			t.Errorf("the row is %q, want %q in it", got, tc.want)
		}
	}
}
