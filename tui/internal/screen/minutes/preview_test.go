package minutes

import (
	"strings"
	"testing"

	"github.com/charmbracelet/x/ansi"

	"thuky/meeting/lang"
	"thuky/meeting/paper"
	"thuky/tui/internal/theme"
	"thuky/tui/internal/widget"
)

// A paper is seen as it will be printed, in its own language whatever that of the console.
func TestAPaperIsSeenInItsOwnLanguage(t *testing.T) {
	d := paper.Document{
		Draft:   true,
		Heading: "MINUTES",
		Letterhead: paper.Letterhead{
			Superior: "PARENT", Agency: "CLUB", Number: "No. 5", PlaceDate: "York, 3 March 2026",
		},
		Receivers: []string{"Members;", "File"},
	}
	for l, want := range map[lang.Lang]struct {
		says []string
		not  string
	}{
		lang.English: {
			[]string{
				"PARENT", "CLUB", "No. 5", "York, 3 March 2026", "", "DRAFT", "MINUTES", "", "", "", "Copies to:",
				"Members", "File",
			},
			"CỘNG HÒA",
		},
		lang.Vietnamese: {[]string{"DỰ THẢO", "MINUTES", "", "", "", "Nơi nhận:", "- Members;", "- File."}, "Copies"},
	} {
		d.Lang = l
		for _, console := range []lang.Lang{lang.Vietnamese, lang.English} {
			lines := page(widget.Frame{
				W: 80, H: 24, Theme: theme.New(theme.Dark, true, theme.TrueColour), Lang: console,
			},
				d)
			for i, line := range lines {
				lines[i] = strings.TrimSpace(ansi.Strip(line))
			}
			seen := strings.Join(lines, "\n")
			if !strings.HasSuffix(seen, strings.Join(want.says, "\n")) || strings.Contains(seen, want.not) {
				t.Errorf("%v on a console in %v:\n%s", l, console, seen)
			}
		}
	}
}
