package widget

import (
	"strings"
	"testing"

	"github.com/charmbracelet/x/ansi"

	"thuky/tui/internal/widget/theme"
)

func TestRenderMarkdown_WrapsQuotationBehindBar(t *testing.T) {
	f := Frame{Theme: theme.New(theme.Dark, true, theme.NoColour)}
	f.W = 24
	page := "The minutes say:\n> Secret ballot\n> for 2 seats, with five papers.\n>\n> **Cleo was elected.**\nA > B."
	want := `The minutes say:
  │ Secret ballot for 2
  │ seats, with five
  │ papers.
  │
  │ Cleo was elected.
A > B.`

	got := ansi.Strip(strings.Join(RenderMarkdown(f, page), "\n"))
	got = strings.ReplaceAll(got, " \n", "\n")
	if got != want {
		t.Errorf("got:\n%s\nwant:\n%s", got, want)
	}
}
