package tui

import (
	"embed"
	"strings"

	"thuky/meeting/lang"
	"thuky/meeting/lazy"
	"thuky/tui/internal/dialog"
	"thuky/tui/internal/text"
	"thuky/tui/internal/widget"
)

// manual holds the pages that F1 shows. They may use only the Markdown that
// [widget.RenderMarkdown] draws: no code blocks, and no tables with a third
// column.
//
//go:embed docs/huong-dan.md docs/handbook.md docs/preparing.md docs/attendance.md docs/proxies.md docs/motions.md
//go:embed docs/elections.md docs/minutes.md docs/confidential.md docs/after-the-meeting.md docs/keys.md
//go:embed docs/projector.md docs/backups.md docs/troubleshooting.md
var manual embed.FS

// englishTopics lists the pages that follow the English handbook in F1.
// Troubleshooting comes last, because the left arrow in the help dialog wraps
// round to it.
var englishTopics = []string{
	"preparing", "attendance", "proxies", "motions", "elections", "minutes", "confidential", "after-the-meeting",
	"keys", "projector", "backups", "troubleshooting",
}

// manualPage returns the text of an embedded page, or "" if there is none.
func manualPage(name string) string {
	page, _ := manual.ReadFile("docs/" + name + ".md")
	return string(page)
}

var handbookPicture = lazy.Regexp(`(?m)^!\[.*\s*`)

// handbookChapters returns the chapters of the handbook in language l. The
// first line of each is its heading.
func handbookChapters(l lang.Lang) []string {
	if l == lang.Vietnamese {
		return strings.Split(manualPage("huong-dan"), "\n## ")
	}
	chapters := strings.Split(manualPage("handbook"), "\n## ")
	for _, topic := range englishTopics {
		chapters = append(chapters, manualPage(topic))
	}
	return chapters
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
