package tui

import (
	_ "embed" // the program contains its handbook
	"strings"

	"thuky/meeting/lang"
	"thuky/meeting/lazy"
	"thuky/tui/internal/dialog"
	"thuky/tui/internal/text"
	"thuky/tui/internal/widget"
)

// The pages that F1 shows. They may use only the Markdown that
// [widget.RenderMarkdown] draws: no code blocks, and no tables with a third
// column.
var (
	//go:embed docs/huong-dan.md
	handbookVietnamese string
	//go:embed docs/handbook.md
	handbookEnglish string
	//go:embed docs/minutes.md
	minutesPage string
	//go:embed docs/keys.md
	keysPage string
	//go:embed docs/projector.md
	projectorPage string
	//go:embed docs/backups.md
	backupsPage string
	//go:embed docs/troubleshooting.md
	troubleshootingPage string
)

var handbookPicture = lazy.Regexp(`(?m)^!\[.*\s*`)

// handbookChapters returns the chapters of the handbook in language l. The
// first line of each is its heading. Troubleshooting comes last, because the
// left arrow in the help dialog wraps round to it.
func handbookChapters(l lang.Lang) []string {
	if l == lang.Vietnamese {
		return strings.Split(handbookVietnamese, "\n## ")
	}
	return append(strings.Split(handbookEnglish, "\n## "),
		minutesPage, keysPage, projectorPage, backupsPage, troubleshootingPage)
}

// handbookPages returns a dialog page for each chapter of the handbook in language
// l, without its pictures.
func handbookPages(l lang.Lang) []dialog.Page {
	var pages []dialog.Page
	for i, chapter := range handbookChapters(l) {
		heading, content, _ := strings.Cut(strings.TrimPrefix(chapter, "# "), "\n")
		if i > 0 {
			heading = text.HandbookName.In(l) + " · " + heading
		}
		pages = append(pages, dialog.Page{Title: heading, Build: func(f widget.Frame) []string {
			return widget.RenderMarkdown(f, strings.TrimSpace(handbookPicture().ReplaceAllString(content, "")))
		}})
	}
	return pages
}
