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

func TestRenderMarkdown_DrawsCodeAndWideTables(t *testing.T) {
	f := Frame{W: 26, Theme: theme.New(theme.Dark, true, theme.NoColour)}
	for page, want := range map[string]string{
		"```csv a.csv\n# *A*,B\n\n  1|2\n```\nDone.":       "a.csv:\n  # *A*,B\n\n    1|2\nDone.",
		"Run:\n```\nthuky count ballots.csv\n```":          "Run:\n  thuky count\n    ballots.csv",
		"| | A | B |\n|---|---|---|\n| Kites | 12 | `3` |": "         A   B\n  Kites  12  3",
		"| A | B | C |\n|---|---|---|\n| 1 | Red kites fly very high | 2 |\n| 3 |": "  A  B                   C\n" +
			"  1  Red kites fly very  2\n     high\n\n  3",
	} {
		lines := RenderMarkdown(f, page)
		for i, line := range lines {
			lines[i] = strings.TrimRight(ansi.Strip(line), " ")
		}
		if got := strings.Join(lines, "\n"); got != want {
			t.Errorf("got:\n%s\nwant:\n%s", got, want)
		}
	}
}

func TestMarkdownSections_IgnoresHeadingsInCode(t *testing.T) {
	sections := MarkdownSections("```\n## Typed\n```\n## Kites\nSee [wind](air.md).")
	if len(sections) != 2 || sections[1].Heading != "Kites" || sections[1].Text != "See wind.\n" {
		t.Errorf("the sections are %q", sections)
	}
}

func FuzzRenderMarkdown(f *testing.F) {
	for _, page := range []string{"|", "```", "> ```\n> a\n## B", "| a | b | c |\n|-|\n| `d e` |\n# F"} {
		f.Add(page)
	}
	frame := Frame{W: 40, Theme: theme.New(theme.Dark, true, theme.NoColour)}
	f.Fuzz(func(t *testing.T, page string) {
		lines := RenderMarkdown(frame, page)
		for _, s := range MarkdownSections(page)[1:] {
			if s.FirstLine(frame) >= len(lines) {
				t.Errorf("%q is below the page %q", s.Heading, lines)
			}
		}
	})
}
