package screen_test

import (
	"strings"
	"testing"

	"github.com/charmbracelet/x/ansi"

	"thuky/meeting/lang"
	"thuky/meeting/paper"
	"thuky/meeting/paper/document"
	"thuky/tui/internal/screen/minutes"
	"thuky/tui/internal/widget"
	"thuky/tui/internal/widget/theme"
)

// A preview uses the document's language, whatever the language of the UI.
func TestRenderDocument_UsesDocumentLanguage(t *testing.T) {
	d := paper.Document{
		Draft:   true,
		Heading: "MINUTES",
		Letterhead: document.Letterhead{
			Superior: "PARENT", Agency: "CLUB", Number: "No. 5", PlaceDate: "York, 3 March 2026",
		},
		Receivers: []string{"Members;", "File"},
	}
	for l, want := range map[lang.Lang]struct {
		suffix []string
		absent string
	}{
		lang.English: {
			[]string{
				"PARENT", "CLUB", "No. 5", "York, 3 March 2026", "", "DRAFT", "MINUTES", "", "", "Copies to:",
				"Members", "File",
			},
			"CỘNG HÒA",
		},
		lang.Vietnamese: {[]string{"DỰ THẢO", "MINUTES", "", "", "Nơi nhận:", "- Members;", "- File."}, "Copies"},
	} {
		d.Lang = l
		for _, uiLang := range []lang.Lang{lang.Vietnamese, lang.English} {
			frame := widget.Frame{W: 80, H: 24, Theme: theme.New(theme.Dark, true, theme.TrueColour), Lang: uiLang}
			lines, _ := minutes.RenderDocument(frame, d)
			for i, line := range lines {
				lines[i] = strings.TrimSpace(ansi.Strip(line))
			}
			got := strings.Join(lines, "\n")
			if !strings.HasSuffix(got, strings.Join(want.suffix, "\n")) || strings.Contains(got, want.absent) {
				t.Errorf("document in %v, UI in %v: want suffix %q and no %q, got:\n%s",
					l, uiLang, want.suffix, want.absent, got)
			}
		}
	}
}

func TestRenderDocument_SetsBodyLikePDF(t *testing.T) {
	d := paper.Document{Heading: "M", Body: []document.Block{
		document.Heading{Level: 2, Text: "1. Roof"},
		document.Paragraph{
			Runs: []document.Run{{Text: "The roof of the hall "}, {Text: "leaks very badly", Bold: true}},
		},
		document.Dash("Slates are missing above the door"),
		document.Item{Runs: []document.Run{{Text: "Lead"}}, Marker: "a)", Level: 2},
		document.Paragraph{Runs: []document.Run{{Text: "Agreed: to mend it."}}, Role: document.DecisionRole},
	}}
	frame := widget.Frame{W: 30, H: 24, Theme: theme.New(theme.Dark, true, theme.TrueColour)}
	for l, want := range map[lang.Lang]string{
		lang.English: "\n1. Roof\n\nThe roof of the hall leaks\nvery badly\n\n" +
			"•   Slates are missing above\n    the door\n    a)  Lead\n\n│ Agreed: to mend it.\n",
		lang.Vietnamese: "\n    1. Roof\n\n    The roof of the hall leaks\nvery badly\n\n" +
			"    - Slates are missing above\nthe door\n        a) Lead\n\n    Agreed: to mend it.\n",
	} {
		d.Lang = l
		lines, _ := minutes.RenderDocument(frame, d)
		got := strings.Join(lines[1:], "\n")
		if ansi.Strip(got) != want {
			t.Errorf("in %v, got:\n%s\nwant:\n%s", l, ansi.Strip(got), want)
		}
		for _, words := range []string{"leaks", "very badly"} {
			if !strings.Contains(got, frame.Theme.Text.Bold(true).Render(words)) {
				t.Errorf("in %v, %q is not bold: %q", l, words, got)
			}
		}
	}
}
