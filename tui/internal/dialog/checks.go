package dialog

import (
	"slices"

	"thuky/tui/internal/request"

	tea "charm.land/bubbletea/v2"

	"thuky/meeting/lang"
	"thuky/tui/internal/text"
	"thuky/tui/internal/widget"
)

// Group is a set of things of which some are chosen: at least one.
type Group struct {
	Name  lang.Text
	Items []string          // their labels
	On    []bool            // as many: which are chosen
	Notes []string          // as many, or none: a remark on each, said while the cursor is on it
	Mends []request.Request // as many, or none: what → does about that
}

// Checks asks which things of several groups are wanted.
type Checks struct {
	title  string
	groups []Group
	at     int // counts through all groups
	out    func([]Group) request.Request
	why    lang.Text
}

// NewChecks makes the question; out is what the groups as chosen mean.
func NewChecks(title string, groups []Group, out func([]Group) request.Request) *Checks {
	return &Checks{title: title, groups: groups, out: out}
}

// place is the group and the item under the cursor.
func (c *Checks) place() (group, item int) {
	at := c.at
	for g := range c.groups {
		if n := len(c.groups[g].Items); at < n {
			return g, at
		} else {
			at -= n
		}
	}
	return 0, 0
}

// mend is what can be done about what the remark under the cursor says.
func (c *Checks) mend() request.Request {
	if g, i := c.place(); i < len(c.groups[g].Mends) {
		return c.groups[g].Mends[i]
	}
	return nil
}

func (c *Checks) count() int {
	n := 0
	for _, g := range c.groups {
		n += len(g.Items)
	}
	return n
}

// Update moves and ticks; Enter takes what is ticked, where there is something in every group.
func (c *Checks) Update(f widget.Frame, msg tea.Msg) (bool, request.Request) {
	key, ok := msg.(tea.KeyPressMsg)
	if !ok || c.count() == 0 {
		return ok, nil
	}
	c.why = lang.Text{}
	move := func(by int) { c.at = min(max(0, c.at+by), c.count()-1) }
	g, i := c.place()
	switch key.String() {
	case "esc":
		return true, nil
	case "up":
		move(-1)
	case "down":
		move(1)
	case "pgup", "home":
		move(-c.count())
	case "pgdown", "end":
		move(c.count())
	case "space", "+", "-":
		c.groups[g].On[i] = !c.groups[g].On[i]
	case "ctrl+a":
		all := !slices.Contains(c.groups[g].On, false)
		for j := range c.groups[g].On {
			c.groups[g].On[j] = !all
		}
	case "right":
		if mend := c.mend(); mend != nil {
			return true, mend
		}
	case "enter":
		for _, g := range c.groups {
			if !slices.Contains(g.On, true) {
				c.why = text.ChecksNone
				return false, nil
			}
		}
		return true, c.out(c.groups)
	}
	return false, nil
}

// View draws the groups one below the other; the cursor stays in sight.
func (c *Checks) View(f widget.Frame) (string, *tea.Cursor) {
	f = boxed(f, 76, f.H)
	var lines []string
	at, n, note := 0, 0, ""
	for _, g := range c.groups {
		if len(lines) > 0 {
			lines = append(lines, "")
		}
		lines = append(lines, f.Theme.Title.Render(f.T(g.Name)))
		for i, label := range widget.TruncateDistinct(g.Items, f.W-4-6) {
			box, marker, style := "[ ] ", "  ", f.Theme.Text
			if g.On[i] {
				box = "[✓] "
			}
			if n == c.at {
				marker, style, at = "▸ ", f.Theme.Selected, len(lines)
				if i < len(g.Notes) {
					note = g.Notes[i]
				}
			}
			lines = append(lines, style.Render(widget.Fit(marker+box+label, f.W-4)))
			n++
		}
	}
	if c.mend() != nil {
		note = f.T(text.ChecksCorrect) + " · " + note
	}
	foot := []string{f.Theme.Warn.Render(widget.Fit(note, f.W-4))}
	if c.why != (lang.Text{}) {
		foot[0] = f.Theme.Bad.Render("! " + f.T(c.why))
	}
	room := max(1, f.H-2-len(foot))
	if len(lines) > room {
		from := min(max(0, at-room/2), len(lines)-room)
		lines = lines[from : from+room]
	}
	lines = append(lines, foot...)
	return widget.Box(f.WithSize(f.W, len(lines)+2), c.title, lines), nil
}

// Keys tick, and go on.
func (c *Checks) Keys() (next Key, all []Key) {
	next = Key{"enter", text.KeyOn}
	return next, []Key{next, {"space", text.KeyTick}, Cancel, {"ctrl+a", text.KeyGroup}, Move}
}
