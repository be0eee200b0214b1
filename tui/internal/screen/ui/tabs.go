package ui

import (
	"strconv"

	"thuky/meeting/lang"
	"thuky/tui/internal/text"
	"thuky/tui/internal/widget"
	"thuky/tui/internal/widget/request"
)

// Tabs tracks which tab of a screen is selected. The left and right arrows
// switch tabs.
type Tabs struct {
	Index int // the selected tab, counted from 0
}

// MoveActions returns the actions that select the previous and the next tab.
// They skip tabs whose name is empty.
func (s *Tabs) MoveActions(names []lang.Text) []Action {
	step := func(key string, name *text.Command, by int) Action {
		return Action{Keys: []string{key}, Command: name, HideFromHelp: true, Do: func() request.Request {
			for range names {
				s.Index = (s.Index + by + len(names)) % len(names)
				if names[s.Index] != (lang.Text{}) {
					break
				}
			}
			return nil
		}}
	}
	return []Action{step("left", text.SectionBack, -1), step("right", text.SectionOn, 1)}
}

// Tabbed is implemented by screens that have a fixed set of tabs.
type Tabbed interface {
	// SelectTab shows the tab with the given index, counted from 0.
	SelectTab(index int)
	// AllActions returns the actions of every tab, for the menu.
	AllActions(*Context) []Action
}

// SelectTab shows the tab of s with the given index, counted from 0. It does
// nothing if s is not [Tabbed].
func SelectTab(s Screen, index int) {
	if tabbed, ok := s.(Tabbed); ok {
		tabbed.SelectTab(index)
	}
}

// MergeActions concatenates the actions of each tab. Running one of the
// returned actions first selects its tab.
func (s *Tabs) MergeActions(tabs ...[]Action) []Action {
	var out []Action
	for i, actions := range tabs {
		for _, act := range actions {
			do := act.Do
			act.Do = func() request.Request { s.Index = i; return do() }
			out = append(out, act)
		}
	}
	return out
}

// AllActions returns the actions of every tab of s if it is [Tabbed], and
// otherwise s.Actions.
func AllActions(s Screen, c *Context) []Action {
	if tabbed, ok := s.(Tabbed); ok {
		return tabbed.AllActions(c)
	}
	return s.Actions(c)
}

// Page returns an empty page with the named tabs. A positive count appears in
// brackets after the name of its tab.
func (s *Tabs) Page(c *Context, names []lang.Text, count ...int) widget.Page {
	p := widget.Page{Tab: s.Index}
	for i, name := range names {
		tab := c.T(name)
		if tab != "" && i < len(count) && count[i] > 0 {
			tab += " (" + strconv.Itoa(count[i]) + ")"
		}
		p.Tabs = append(p.Tabs, tab)
	}
	return p
}
