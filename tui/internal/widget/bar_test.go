package widget

import (
	"testing"

	"thuky/tui/internal/widget/theme"
)

func TestBar_BlocksAndPassMarkWithoutColour(t *testing.T) {
	f := Frame{Theme: theme.New(theme.Dark, true, theme.NoColour)}
	for want, bar := range map[string]Bar{
		"■■ ■■ ··│··": {Votes: 2, Need: 3, Total: 4},
		"■■ ■■ ■■ ■│": {Votes: 4, Need: 4, Total: 4},
		"·· ·· ·· ··": {Total: 4},
		"■■■··│·····": {Votes: 25, Need: 51, Total: 100},
		"■··········": {Votes: 1, Total: 5000},
	} {
		if got := Strip(bar.Draw(f, 11)); got != want {
			t.Errorf("%+v is drawn as %q, not %q", bar, got, want)
		}
	}
}

func TestBar_HasEqualBlocksUnlessTheyWasteASixth(t *testing.T) {
	f := Frame{Theme: theme.New(theme.Dark, true, theme.NoColour)}
	for width, want := range map[int]string{
		11: "■■ ■■ ■■ ■■", 13: "■■ ■■ ■■ ■■  ", 14: "■■ ■■■ ■■■ ■■■",
	} {
		if got := (Bar{Votes: 4, Total: 4}).Draw(f, width); got != want {
			t.Errorf("in %d cells, the bar is %q, want %q", width, got, want)
		}
	}
}
