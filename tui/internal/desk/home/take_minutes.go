package home

import (
	"cmp"
	"slices"

	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/meeting/name"
	"thuky/tui/internal/desk/newmeeting"
	"thuky/tui/internal/minutebook"
	"thuky/tui/internal/screen/ui"
	"thuky/tui/internal/text"
	"thuky/tui/internal/widget/dialog"
	"thuky/tui/internal/widget/request"
)

// pageKey is the shortcut that takes minutes now, wherever the cursor is in the list.
const pageKey = "ctrl+n"

// takeMinutesNow returns the request that opens a page for a meeting that starts now. If
// there are meetings, it first asks which the page continues.
func (l *List) takeMinutesNow(c *ui.Context) request.Request {
	blank := newmeeting.Page(c, l.pageLanguage(c))
	blank.AllowsClick = true

	var options []dialog.Option
	for _, b := range l.booksToContinue() {
		if l.InDemo && len(b.Held()) == 0 { // a sample that the user has not tried
			continue
		}
		for _, s := range l.sorted {
			if m := l.library.Meeting(s.ID); m.Book == b && isUnfinished(s) {
				options = append(options, dialog.Option{
					Label: ui.JoinParts(b.Name, name.Normalize(m.Title)), Note: c.T(text.PagePlanned),
					Detail: ui.JoinParts(c.T(text.States[string(m.State)]), text.FormatDate(m.Locale, m.Start)),
					Result: OpenMeeting{ID: m.ID, OnPage: true},
				})
			}
		}
		for _, sequel := range newmeeting.Sequels(b) {
			start := func(c *ui.Context) request.Request { return startSequel(c, sequel) }
			options = append(options, dialog.Option{
				Label: sequel.Label(c), Detail: c.T(text.PageNew), Note: sequel.Describe(c),
				Result: ui.WithContext(start),
			})
		}
	}

	if options == nil {
		return blank
	}
	options = append(options, dialog.Option{Label: c.T(text.PageBlank), Result: blank})
	return ui.OpenDialog{Dialog: dialog.NewPick(c.T(text.PageContinues), options, nil)}
}

// startSequel returns the request that creates the meeting s and opens its page.
func startSequel(c *ui.Context, s newmeeting.Sequel) request.Request {
	create, err := s.StartNow(c, NextMeetingCreated{OnPage: true})
	if err != nil {
		return request.Error{Err: err}
	}
	return create
}

// booksToContinue returns every book, starting with the one that is shown. It returns nil
// if the records could not be read.
func (l *List) booksToContinue() []*minutebook.Book {
	current := l.currentBook()
	if current == nil || !l.isRead {
		return nil
	}
	others := slices.DeleteFunc(slices.Clone(l.library.Books), func(b *minutebook.Book) bool { return b == current })
	return append([]*minutebook.Book{current}, others...)
}

// pageLanguage returns the language of a new page, which is that of the screen.
func (l *List) pageLanguage(c *ui.Context) meeting.Language {
	language := meeting.LanguageIn(c.Lang, c.Now)
	if c.Lang == lang.English {
		return cmp.Or(l.English, language)
	}
	return language
}
