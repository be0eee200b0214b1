package home

import (
	"cmp"
	"slices"
	"strconv"
	"strings"
	"time"

	"thuky/meeting/name"
	"thuky/meeting/search"
	"thuky/tui/internal/minutebook"
	"thuky/tui/internal/screen/ui"
	"thuky/tui/internal/widget/dialog"
)

// The panes of the book, from the top.
const (
	meetingsPane = iota
	actionsPane
	decisionsPane
	peoplePane
	paneCount
)

// view is the part of the library that the start screen shows, and the place in it.
type view struct {
	anchor   string // the ID of a meeting in the chosen book
	showsAll bool   // the user chose every organisation

	input        *dialog.SearchInput // nil unless the user is searching
	query        string              // name.Search of the input
	searchesAll  bool                // the search covers every organisation
	confidential *minutebook.Library // replaces the library while the search includes closed items

	books  []*minutebook.Book // those that the panes list
	panes  [paneCount]pane
	focus  int
	scroll int // see widget.Panes.Scroll
	drawn  drawnPreview

	tickedFrom map[rowKey]string // the urgency that each action had before it was ticked in this view
}

// A pane is the rows of one list.
type pane struct {
	rows   []row
	cursor int
}

// A row is a meeting, or else the one passage, action or person that is set.
type row struct {
	meeting *minutebook.Meeting // the one that Enter opens
	passage *minutebook.Passage
	action  *minutebook.Action
	person  *minutebook.Person
	rank    int // how well it matches the query; lower is better
}

// A rowKey identifies a row from one reading of the library to the next.
type rowKey struct {
	meeting string
	found   search.Finding
}

// found returns what to show of the row's meeting when it opens.
func (r row) found() search.Finding {
	switch {
	case r.passage != nil:
		return r.passage.Finding
	case r.action != nil:
		return search.Finding{Kind: search.FoundAction, ID: r.action.ID}
	case r.person != nil:
		return search.Finding{Kind: search.FoundUnit, ID: r.person.Latest().ID}
	}
	return search.Finding{}
}

func (r row) key() rowKey { return rowKey{r.meeting.ID, r.found()} }

func (p *pane) moveTo(index int) { p.cursor = max(0, min(index, len(p.rows)-1)) }

// selectKey moves the cursor to the row with the given key, if there is one.
func (p *pane) selectKey(key rowKey) {
	if at := slices.IndexFunc(p.rows, func(r row) bool { return r.key() == key }); at >= 0 {
		p.cursor = at
	}
}

// setRows replaces the rows with those of the given ones that match, best first. The cursor
// stays on its row if that remains. It reuses the slice.
func (p *pane) setRows(rows []row) {
	old := *p
	p.rows = slices.DeleteFunc(rows, func(r row) bool { return r.rank < 0 || r.rank > name.Scattered })
	slices.SortStableFunc(p.rows, func(a, b row) int { return max(a.rank, phraseRank) - max(b.rank, phraseRank) })
	p.moveTo(old.cursor)
	if len(old.rows) > 0 {
		p.selectKey(old.rows[old.cursor].key())
	}
}

// phraseRank is the weakest [name.Rank] of a text that has the query as a phrase. All such
// matches are equally good, and so stay in order of time.
const phraseRank = 2

// selected returns the row under the cursor, or the zero row if its pane is empty.
func (v *view) selected() row {
	if p := v.panes[v.focus]; len(p.rows) > 0 {
		return p.rows[p.cursor]
	}
	return row{}
}

// currentBook returns the public book of the selected row, or else the chosen one. It
// returns nil if there is no book.
func (l *List) currentBook() *minutebook.Book {
	if m := l.selected().meeting; m != nil && m.Book != nil {
		return l.library.Meeting(m.ID).Book
	}
	return l.chosenBook(l.library)
}

// chosenBook returns the book that the user chose, or else that of the most pressing
// meeting. It returns nil if there is no book.
func (l *List) chosenBook(library *minutebook.Library) *minutebook.Book {
	if m := library.Meeting(l.anchor); m != nil && m.Book != nil {
		return m.Book
	}
	for _, s := range l.sorted {
		if b := library.Meeting(s.ID).Book; b != nil {
			return b
		}
	}
	return nil
}

// refresh fills the panes. A search that finds nothing in the chosen book covers them all.
func (l *List) refresh() {
	library := cmp.Or(l.confidential, l.library)
	if chosen := l.chosenBook(library); chosen != nil && !l.showsAll && !l.searchesAll {
		l.fill(library, []*minutebook.Book{chosen})
		if len(library.Books) == 1 || slices.ContainsFunc(l.panes[:], func(p pane) bool { return len(p.rows) > 0 }) {
			return
		}
	}
	l.fill(library, library.Books)
}

func (l *List) fill(library *minutebook.Library, books []*minutebook.Book) {
	var actions, decisions, people []row
	for _, b := range books {
		actions, decisions = slices.Grow(actions, len(b.Actions)), slices.Grow(decisions, len(b.Decisions))
		for _, a := range slices.Backward(b.Actions) {
			actions = append(actions, row{meeting: a.From, action: a, rank: a.Rank(l.query)})
		}
		for _, p := range slices.Backward(b.Decisions) {
			decisions = append(decisions, row{meeting: p.In, passage: p, rank: p.Rank(l.query)})
		}
		for _, p := range b.People {
			people = append(people, row{meeting: p.Latest().In, person: p, rank: p.Rank(l.query)})
		}
	}
	slices.SortStableFunc(actions, func(a, b row) int { return strings.Compare(l.urgency(a), l.urgency(b)) })
	l.books = books
	for i, rows := range [paneCount][]row{l.meetingRows(library), actions, decisions, people} {
		l.panes[i].setRows(rows)
	}
}

// urgency returns a key that sorts open actions by their dates, before those that are done.
// An action that was ticked in this view keeps its key, so that no row moves under the cursor.
func (v *view) urgency(r row) string {
	switch a := r.action; {
	case v.tickedFrom != nil && v.tickedFrom[r.key()] != "":
		return v.tickedFrom[r.key()]
	case a.Done:
		return "z"
	case len(a.Due) != len(time.DateOnly) || a.Due > "9":
		return "y"
	}
	return r.action.Due
}

// pinSelectedAction keeps the selected action in its row while this view lasts.
func (v *view) pinSelectedAction() {
	if v.tickedFrom == nil {
		v.tickedFrom = map[rowKey]string{}
	}
	v.tickedFrom[v.selected().key()] = v.urgency(v.selected())
}

// meetingRows returns the meetings of the listed books, and any that are damaged. In a
// search, each is followed by its passages that match.
func (l *List) meetingRows(library *minutebook.Library) []row {
	most := len(l.sorted)
	for _, s := range l.sorted {
		most += len(library.Meeting(s.ID).Passages)
	}
	rows := make([]row, 0, most) // growing it would cost megabytes for each key
	for _, s := range l.sorted {
		m := library.Meeting(s.ID)
		switch {
		case m.Book != nil && !slices.Contains(l.books, m.Book):
		case l.query == "":
			rows = append(rows, row{meeting: m})
		default:
			about := name.Search(m.Title + " " + m.Locale.Date(m.Start) + " " + strconv.Itoa(m.Year))
			rows = append(rows, row{meeting: m, rank: name.RankSearched(about, l.query)})
			for _, p := range m.Passages {
				if rank := p.Rank(l.query); rank >= 0 {
					rows = append(rows, row{meeting: m, passage: p, rank: rank})
				}
			}
		}
	}
	return rows
}

// chooseBook shows the book with the given index, or all books if it is their number.
func (l *List) chooseBook(index int) {
	l.showsAll, l.searchesAll = index >= len(l.library.Books), false
	if !l.showsAll {
		l.anchor = l.library.Books[index].Meetings[0].ID
	}
	l.applyQuery()
}

// stayInBookWithout keeps the shown book chosen after one of its meetings is deleted.
func (l *List) stayInBookWithout(deleted string) {
	for _, m := range ui.OrZero(l.currentBook()).Meetings {
		if m.ID != deleted {
			l.anchor = m.ID
		}
	}
}

// bookIndex returns the argument of chooseBook that shows the present books.
func (l *List) bookIndex() int {
	if l.showsAll || l.searchesAll {
		return len(l.library.Books)
	}
	return slices.Index(l.library.Books, l.chosenBook(l.library))
}
