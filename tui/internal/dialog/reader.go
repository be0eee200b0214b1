package dialog

import (
	"fmt"
	"slices"

	"thuky/tui/internal/request"

	tea "charm.land/bubbletea/v2"

	"thuky/tui/internal/text"
	"thuky/tui/internal/widget"
)

// Reader shows pages to read: help, a message.
type Reader struct {
	pages []Page
	at    int
	from  int

	astray bool // a letter or a digit came last: the Enter after it was not meant to close this
}

// Page is something to read, whose lines are built for the room there is.
type Page struct {
	Title string
	Build func(widget.Frame) []string
}

// NewReader shows one page.
func NewReader(title string, build func(widget.Frame) []string) *Reader {
	return &Reader{pages: []Page{{title, build}}}
}

// Then adds pages that follow.
func (r *Reader) Then(pages ...Page) *Reader {
	r.pages = append(r.pages, pages...)
	return r
}

// NewMessage shows a short text.
func NewMessage(title, message string) *Reader {
	return NewReader(title, func(f widget.Frame) []string {
		return widget.StyleLines(f.Theme.Text, widget.Wrap(message, f.W))
	})
}

// Update scrolls, and turns to the other pages; Esc and Enter close. Other keys do not: the next mark of a fast hand must not close a warning unread.
func (r *Reader) Update(f widget.Frame, msg tea.Msg) (bool, request.Request) {
	key, ok := msg.(tea.KeyPressMsg)
	if !ok {
		return false, nil
	}
	astray := r.astray
	r.astray = key.Text != "" && key.Code != tea.KeySpace
	switch key.String() {
	case "esc", "enter", "f1":
		return key.Code != tea.KeyEnter || !astray, nil
	case "tab", "right":
		r.turn(1)
	case "shift+tab", "left":
		r.turn(-1)
	}
	r.scroll(f, key.String())
	return false, nil
}

func (r *Reader) turn(by int) {
	if n := len(r.pages); n > 1 {
		r.at, r.from = (r.at+by+n)%n, 0
	}
}

func (r *Reader) scroll(f widget.Frame, key string) {
	lines, room := r.lines(boxed(f, readerWidth, f.H))
	last := len(lines) - room
	switch key {
	case "up":
		r.from--
	case "down":
		r.from++
	case "pgup":
		r.from -= room
	case "pgdown", "space":
		r.from += room
	case "home":
		r.from = 0
	case "end":
		r.from = last
	}
	r.from = max(0, min(r.from, last))
}

const readerWidth = 92

// lines are those of the page, and for how many of them there is room.
func (r *Reader) lines(f widget.Frame) (lines []string, room int) {
	lines = r.pages[r.at].Build(f.WithSize(f.W-4, f.H-2))
	if len(lines) <= f.H-2 {
		return lines, len(lines)
	}
	return lines, max(1, f.H-3)
}

// View draws the lines from where it was scrolled to.
func (r *Reader) View(f widget.Frame) (string, *tea.Cursor) {
	f = boxed(f, readerWidth, f.H)
	lines, room := r.lines(f)
	from, title := min(r.from, len(lines)-room), r.pages[r.at].Title // the window may have grown
	if r.at > 0 {
		title += fmt.Sprintf(" (%d/%d)", r.at, len(r.pages)-1)
	}
	shown := slices.Clone(lines[from : from+room])
	if room < len(lines) {
		shown = append(shown,
			widget.DividerRight(f.WithSize(f.W-4, 1), "↑↓ "+f.T(text.LinesOf, from+1, from+room, len(lines))))
	}
	return widget.Box(f.WithSize(f.W, len(shown)+2), title, shown), nil
}

// Keys close it, and turn its pages: the last one is what is wanted in a hurry.
func (r *Reader) Keys() (next Key, all []Key) {
	next = Key{"enter", text.KeyClose}
	switch all = []Key{next, Close}; {
	case len(r.pages) > 1 && r.at == 0:
		return next, append(all, Key{"right", text.HandbookName}, Key{"left", text.KeyTrouble})
	case len(r.pages) > 1:
		return next, append(all, Key{"←→", text.KeyPages})
	}
	return next, all
}
