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
