package tui

import (
	_ "embed" // the handbook is in the program
	"strings"

	"thuky/meeting/lang"
	"thuky/meeting/lazy"
	"thuky/tui/internal/dialog"
	"thuky/tui/internal/text"
	"thuky/tui/internal/widget"
)

//go:embed huong-dan.md
var handbookVietnamese string

//go:embed README.md
var handbookEnglish string

var handbookPicture = lazy.Regexp(`(?m)^!\[.*\s*`)

// handbook is the secretary's handbook in a language, a page a part. What the English one says of how the screen is built
// is left out, and so are pictures.
func handbook(l lang.Lang) []dialog.Page {
	said, _, _ := strings.Cut(lang.Text{handbookVietnamese, handbookEnglish}[l], "\n## How the screen is built")
	title, said, _ := strings.Cut(strings.TrimPrefix(said, "# "), "\n")
	var pages []dialog.Page
	for i, part := range strings.Split(said, "\n## ") {
		head := title
		if i > 0 {
			head, part, _ = strings.Cut(part, "\n")
			head = text.HandbookName.In(l) + " · " + head
		}
		pages = append(pages, dialog.Page{Title: head, Build: func(f widget.Frame) []string {
			return widget.Markdown(f, strings.TrimSpace(handbookPicture().ReplaceAllString(part, "")))
		}})
	}
	return pages
}
