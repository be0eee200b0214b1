package home

import (
	"cmp"

	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/tui/internal/screen/newmeeting"
	"thuky/tui/internal/screen/ui"
	"thuky/tui/internal/text"
	"thuky/tui/internal/widget"
	"thuky/tui/internal/widget/request"
)

// The keys that take minutes now and open notes, wherever the cursor is in the list.
const pageKey, notesKey = "ctrl+n", "ctrl+o"

// pageRow is the position of the cursor on "Take minutes now", which is above the list.
const pageRow = -1

// takeMinutesLine returns the line that offers to take minutes now, or to open notes.
func (l *List) takeMinutesLine(c *ui.Context) widget.Passage {
	mark := "+ "
	if l.cursor == pageRow {
		mark = "▸ "
	}
	page, notes := c.T(text.HomePageRow), c.T(text.HomeNotesRow)
	line := widget.NewPassage(widget.Strong.Span(mark + ui.JoinParts(page, notes)))
	line.Links = []widget.Link{{Text: page, Key: pageKey}, {Text: notes, Key: notesKey}}
	return line
}

// takeMinutesNow returns the request that opens an empty page for a meeting that
// starts now, in the language of the screen.
func (l *List) takeMinutesNow(c *ui.Context) request.Request {
	create := newmeeting.Page(c, l.pageLanguage(c))
	create.AllowsClick = true
	return create
}

// pageLanguage returns the language of a new page, which is that of the screen.
func (l *List) pageLanguage(c *ui.Context) meeting.Language {
	language := meeting.LanguageIn(c.Lang, c.Now)
	if c.Lang == lang.English {
		return cmp.Or(l.English, language)
	}
	return language
}
