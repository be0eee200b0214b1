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
//go:embed docs/vi/*.md docs/getting-started/handbook.md docs/meetings/*.md docs/reference/keys.md
//go:embed docs/voting/motions.md docs/voting/elections.md
var manual embed.FS

// handbookFiles lists the pages that F1 shows in each language, starting with
// the ten steps. Troubleshooting comes last, because the left arrow in the help
// dialog wraps round to it.
var handbookFiles = [...][]string{
	lang.Vietnamese: {
		"vi/huong-dan", "vi/xem-thu", "vi/chuan-bi", "vi/diem-danh", "vi/bieu-quyet", "vi/bo-phieu", "vi/xep-loai",
		"vi/co-phan", "vi/bien-ban", "vi/gop-y", "vi/sau-hoi-nghi", "vi/may-chieu", "vi/may-khac", "vi/cai-dat",
		"vi/sao-luu", "vi/cac-phim", "vi/su-co",
	},
	lang.English: {
		"getting-started/handbook", "meetings/preparing", "meetings/attendance", "meetings/proxies", "voting/motions",
		"voting/elections", "meetings/minutes", "meetings/corrections", "meetings/confidential",
		"meetings/after-the-meeting", "reference/keys", "meetings/projector", "meetings/backups",
		"meetings/troubleshooting",
	},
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
	files := handbookFiles[l]
	chapters := strings.Split(manualPage(files[0]), "\n## ")
	for _, file := range files[1:] {
		chapters = append(chapters, manualPage(file))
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
