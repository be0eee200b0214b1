package dialog

import "slices"

// A MenuGroup is a row of a menu that leads to a list of options.
type MenuGroup struct {
	Label   string
	Summary string // the subjects of the group's options
	Options []int  // indexes of the menu's options, in display order
}

// A menu holds what a [Pick] lists while its filter is empty.
type menu struct {
	firstPage []int              // indexes of the picker's options
	groups    map[int]*MenuGroup // by the index of the option that opens each
	open      *MenuGroup         // nil on the first page
	openedAt  int                // the row of that group on the first page
}

// NewMenu returns a picker that opens on the options with the indexes in first,
// followed by the groups. Enter opens a group, and Esc leaves it. Typing searches all
// of the options, wherever the user is.
func NewMenu(title string, options []Option, first []int, groups []MenuGroup) *Pick {
	m := &menu{firstPage: slices.Clone(first), groups: map[int]*MenuGroup{}}
	options = slices.Clip(options)
	for i, g := range groups {
		m.groups[len(options)] = &groups[i]
		m.firstPage = append(m.firstPage, len(options))
		options = append(options, Option{Label: g.Label + " ›", PrivateDetail: g.Summary})
	}
	p := NewPick(title, options, nil)
	p.menu = m
	p.applyFilter()
	return p
}

// rows returns the indexes of the options on the current page of m.
func (m *menu) rows() []int {
	if m.open != nil {
		return m.open.Options
	}
	return m.firstPage
}

// Listed returns the options that p now lists, in display order.
func (p *Pick) Listed() []Option {
	listed := make([]Option, len(p.shown))
	for row, i := range p.shown {
		listed[row] = p.options[i]
	}
	return listed
}

// groupAt returns the group that the option at index i opens, or nil if it opens none.
func (p *Pick) groupAt(i int) *MenuGroup {
	if p.menu == nil {
		return nil
	}
	return p.menu.groups[i]
}

// showsGroup reports whether p lists one group of a menu.
func (p *Pick) showsGroup() bool {
	return p.menu != nil && p.menu.open != nil && p.filter.value() == ""
}

// enterGroup opens the group of the option at index i, and reports whether it has one.
func (p *Pick) enterGroup(i int) bool {
	g := p.groupAt(i)
	if g == nil {
		return false
	}
	p.menu.open, p.menu.openedAt, p.moved = g, p.cursor, false
	p.applyFilter()
	return true
}

// leaveGroup returns to the first page of the menu, and reports whether a group was shown.
func (p *Pick) leaveGroup() bool {
	if !p.showsGroup() {
		return false
	}
	p.menu.open = nil
	p.applyFilter()
	p.cursor = p.menu.openedAt
	return true
}

// currentTitle returns the title of p, followed by the name of the group that it shows.
func (p *Pick) currentTitle() string {
	if p.showsGroup() {
		return p.title + " › " + p.menu.open.Label
	}
	return p.title
}

// preferredRows returns the number of options for which p makes space. Typing does not reduce it.
func (p *Pick) preferredRows() (rows int) {
	if p.menu != nil {
		return max(len(p.menu.firstPage), len(p.menu.rows()))
	}
	for i := range p.options {
		if !p.options[i].Unlisted {
			rows++
		}
	}
	return max(rows, len(p.shown))
}

// IsMenu reports whether p was made by [NewMenu].
func (p *Pick) IsMenu() bool { return p.menu != nil }
