package sheetview

import (
	"strings"

	"thuky/meeting/lang"
	"thuky/tui/internal/text"
	"thuky/tui/internal/widget"
	"thuky/tui/internal/widget/theme"
)

// Roles is the common part of the previews in which each line has a role, and a key changes
// the role of the selected lines. The zero value selects the first line.
type Roles struct {
	Cursor int
	anchor int // the other end of the selection

	// IsSelecting is true while the arrow keys extend the selection without Shift, which some
	// terminals do not report.
	IsSelecting bool
}

// SelectKey starts and stops [Roles.IsSelecting].
const SelectKey = "v"

// Selection returns the indexes of the first and last selected lines.
func (r *Roles) Selection() (first, last int) {
	return min(r.Cursor, r.anchor), max(r.Cursor, r.anchor)
}

// Selects reports whether the line with the given index is selected.
func (r *Roles) Selects(index int) bool {
	first, last := r.Selection()
	return index >= first && index <= last
}

// MoveTo selects only the line with the given index.
func (r *Roles) MoveTo(index int) { *r = Roles{Cursor: index, anchor: index} }

// Navigate applies a key that moves the cursor among n lines or extends the selection.
// The key "n" goes to the next line for which isDoubt is true, and wraps around.
func (r *Roles) Navigate(key string, n int, isDoubt func(index int) bool) {
	switch move, extends := strings.CutPrefix(key, "shift+"); {
	case key == "n":
		for step := range n {
			if at := (r.Cursor + 1 + step) % n; isDoubt(at) {
				r.MoveTo(at)
				return
			}
		}
	case strings.EqualFold(key, SelectKey):
		r.IsSelecting = !r.IsSelecting
	case key == "ctrl+a":
		r.anchor, r.Cursor = n-1, 0
	case extends, r.IsSelecting:
		r.Cursor = Move(move, r.Cursor, n)
	default:
		r.MoveTo(Move(move, r.Cursor, n))
	}
}

// A RoleLine describes one line of such a preview.
type RoleLine struct {
	Number int
	Role   lang.Text
	Text   string
	Faint  bool   // the line is not printed
	Doubt  string // why the user should check it; may be empty
	Remark string // shown if there is no doubt; may be empty
}

// Sheet returns a sheet of n rows that fills f, with columns for the role and the text.
func (r *Roles) Sheet(f widget.Frame, n int) Sheet {
	const roleWidth = 12
	return Sheet{
		Widths: []int{roleWidth, Inner(f).W - Margin - roleWidth - Gap}, Len: n, Cursor: r.Cursor,
		Labels: []Cell{{f.T(text.AgendaRoleColumn), f.Theme.Key}, {f.T(text.AgendaTextColumn), f.Theme.Key}},
	}
}

// AddColumn appends a column to a sheet of roles, and takes its width from the text.
func (s *Sheet) AddColumn(f widget.Frame, label lang.Text, width int) {
	s.Widths[1] -= width + Gap
	s.Widths, s.Labels = append(s.Widths, width), append(s.Labels, Cell{f.T(label), f.Theme.Key})
}

// Cells returns the role and the text of line, which has the given index.
func (r *Roles) Cells(f widget.Frame, index int, line RoleLine) []Cell {
	role, style, mark := f.Theme.Key, f.Theme.Text, "  "
	if line.Faint {
		role, style = f.Theme.Dim, f.Theme.Dim
	}
	if line.Doubt != "" {
		role, mark = f.Theme.Warn, "? "
	}
	if r.Selects(index) {
		role, style = f.Theme.Selected, style.Underline(true)
	}
	return []Cell{{mark + f.T(line.Role), role}, {line.Text, style}}
}

// A Summary describes all the lines of a preview.
type Summary struct {
	Counts  string
	Warning string      // may be empty
	Err     error       // why the preview cannot be accepted; may be nil
	Hints   []lang.Text // the keys that change a role
}

// Footer returns the lines below the rows of a preview that fills f. They quote line, which
// has the cursor, and then give the summary.
func (r *Roles) Footer(f widget.Frame, line RoleLine, s Summary) (footer []string) {
	f = Inner(f)
	add := func(style theme.Style, words string, maxLines int) {
		if words != "" {
			footer = append(footer, widget.StyleLines(style, widget.FirstLines(words, f.W, maxLines))...)
		}
	}

	about, prefix := f.T(text.AgendaLine, line.Number, line.Text), text.AgendaLineIs
	if first, last := r.Selection(); last > first {
		about, prefix = f.T(text.AgendaSelected, last-first+1), text.AgendaLinesAre
	}
	add(f.Theme.Text, about, 2)
	switch {
	case r.IsSelecting:
		add(f.Theme.Strong, f.T(text.AgendaSelecting), 1)
	case line.Doubt != "":
		add(f.Theme.Warn, "? "+line.Doubt, 2)
	default:
		add(f.Theme.Dim, line.Remark, 1)
	}
	const steadyHeight = 3 // so that the rows stay in place as the cursor moves
	footer = append(footer, make([]string, max(0, steadyHeight-len(footer)))...)

	add(f.Theme.Strong, s.Counts, 2)
	add(f.Theme.Warn, s.Warning, 2)
	if s.Err != nil {
		add(f.Theme.Bad, "! "+text.Explain(f, s.Err), 3)
	}

	var hints []string
	for _, hint := range s.Hints {
		hints = append(hints, f.T(hint))
	}
	return append(footer, KeyHints(f, f.T(prefix), hints)...)
}
