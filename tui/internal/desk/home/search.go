package home

import (
	"cmp"
	"slices"
	"strings"
	"unicode/utf8"

	tea "charm.land/bubbletea/v2"

	"thuky/meeting/name"
	"thuky/tui/internal/screen/ui"
	"thuky/tui/internal/text"
	"thuky/tui/internal/widget/dialog"
	"thuky/tui/internal/widget/request"
)

// Type passes a key press or a paste to the search, and reports whether it was used. A letter
// or a digit starts a search.
func (l *List) Type(msg tea.Msg) bool {
	key, _ := msg.(tea.KeyPressMsg)
	paste, isPaste := msg.(tea.PasteMsg)
	starts := len(l.Meetings) > 0 && name.Search(key.Text) != ""
	edits := key.Text != "" || (isPaste && !strings.ContainsAny(paste.Content, "\r\n")) ||
		slices.Contains([]string{"backspace", "ctrl+backspace", "ctrl+u", "ctrl+w"}, key.String())
	switch {
	case l.input == nil && starts:
		l.input = dialog.NewSearchInput()
	case l.input == nil || !edits:
		return false
	}
	l.input.Update(msg)
	l.query = name.Search(l.input.Value())
	l.applyQuery()
	return true
}

// HasSearch reports whether the search line is open.
func (l *List) HasSearch() bool { return l.input != nil }

// applyQuery fills the panes afresh, and selects the best match. Among equal matches, a
// person is the likeliest answer, then a decision, then an action.
func (l *List) applyQuery() {
	l.panes, l.focus, l.scroll = [paneCount]pane{}, meetingsPane, 0
	l.refresh()
	best := name.Scattered
	for i, p := range l.panes {
		if l.query != "" && len(p.rows) > 0 && p.rows[0].rank <= best {
			l.focus, best = i, max(p.rows[0].rank, phraseRank)
		}
	}
}

// SearchAll starts a search of every book, or widens the current search.
func (l *List) SearchAll() {
	l.input, l.searchesAll = cmp.Or(l.input, dialog.NewSearchInput()), true
	l.applyQuery()
}

// searchActions returns the actions that widen and end a search.
func (l *List) searchActions(c *ui.Context) []ui.Action {
	all := action(text.SearchName, l.SearchAll, "ctrl+f")
	all.Rare = l.input == nil || len(l.books) == len(l.library.Books)
	closed := ui.Action{
		Command: text.SearchClosed, Do: func() request.Request { return l.OnceRead(l.includeClosedItems) },
	}
	if c.VisibleToRoom {
		closed.Do = func() request.Request {
			title, lines := name.Capitalise(c.T(text.SearchClosed.Label)), []string{c.T(text.SearchClosedSeen)}
			confirm := dialog.NewConfirm(title, lines, title, l.OnceRead(l.includeClosedItems))
			return ui.OpenDialog{Dialog: confirm.Guarded()}
		}
	}
	if len(l.Meetings) == 0 {
		all.DisabledReason = ui.FixedReason(text.ErrNoMeetings)
		closed.DisabledReason = all.DisabledReason
	}
	if l.input == nil {
		return []ui.Action{all, closed}
	}
	return []ui.Action{action(text.SearchClear, l.endSearch, "esc"), all, closed}
}

func (l *List) endSearch() {
	l.input, l.query, l.searchesAll, l.confidential = nil, "", false, nil
	l.applyQuery()
}

// includeClosedItems returns a request that widens the search to confidential text, until
// the search ends.
func (l *List) includeClosedItems(*ui.Context) request.Request {
	if !l.isRead {
		return nil
	}
	l.input = cmp.Or(l.input, dialog.NewSearchInput())
	library, input := l.library, l.input
	return request.Await(func() tea.Msg {
		confidential := library.WithConfidential()
		return request.Call(func() {
			if l.library == library && l.input == input {
				l.confidential = confidential
				l.applyQuery()
			}
		})
	})
}

// excerpt returns s from shortly before its first word that matches the query, if that
// word is not within the given number of characters.
func excerpt(s, query string, length int) string {
	const context = 2 // words
	wanted, _, _ := strings.Cut(query, " ")
	words, passed := strings.Fields(s), 0
	for i, word := range words {
		passed += utf8.RuneCountInString(word) + 1
		if !strings.Contains(name.Search(word), wanted) {
			continue
		}
		if passed > length && i > context {
			return "…" + strings.Join(words[i-context:], " ")
		}
		break
	}
	return s
}
