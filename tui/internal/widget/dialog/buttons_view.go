package dialog

import (
	"slices"
	"strings"

	tea "charm.land/bubbletea/v2"

	"thuky/meeting/name"
	"thuky/tui/internal/widget"
)

// ButtonTarget starts the click target of a button. The name of its key follows.
const ButtonTarget = "button "

// Draw returns the lines of the box of d, which ends in the given buttons, and its cursor.
func Draw(f widget.Frame, d Dialog, buttons []Key) ([]string, *tea.Cursor) {
	rows := DrawButtons(widget.Inside(f), buttons)
	box, cursor := d.View(f.WithSize(f.W, f.H-len(rows)))
	lines := strings.Split(box, "\n")

	const linesForList = 6
	_, endsInBlank := d.(*Confirm)
	if !endsInBlank && rows != nil && len(lines)+len(rows) < f.H-linesForList {
		rows = slices.Insert(rows, 0, "")
	}

	foot := strings.Split(widget.Box(f.WithSize(f.W, len(rows)+2), "", rows), "\n")
	return slices.Insert(lines, len(lines)-1, foot[1:len(foot)-1]...), cursor
}

// DrawButtons returns the buttons in a row of at most f.W cells, or in several if they do not fit.
func DrawButtons(f widget.Frame, buttons []Key) (rows []string) {
	const gap = "  "
	for _, b := range buttons {
		drawn := f.Clickable(ButtonTarget+b.Name, drawButton(f, b))
		if last := len(rows) - 1; last >= 0 && widget.Width(rows[last]+gap+drawn) <= f.W {
			rows[last] += gap + drawn
		} else {
			rows = append(rows, drawn)
		}
	}
	return rows
}

// drawButton returns the button b in at most f.W cells.
func drawButton(f widget.Frame, b Key) string {
	key := b.Label()
	label := " " + widget.Truncate(name.Capitalise(f.T(b.Description)), max(1, f.W-len(key)-len("[   ]")))
	if b.Name == DefaultKey {
		return f.Theme.Key.Reverse(true).Render("[ " + key + label + " ]")
	}
	return f.Theme.Dim.Render("[ ") + f.Theme.Key.Render(key) + f.Theme.Text.Render(label) + f.Theme.Dim.Render(" ]")
}

// Label returns the name of k as a button shows it, such as "Ctrl+Y".
func (k Key) Label() string {
	if letter, ok := strings.CutPrefix(k.Name, "ctrl+"); ok {
		return "Ctrl+" + strings.ToUpper(letter)
	}
	return name.Capitalise(strings.Replace(k.Name, "delete", "del", 1))
}
