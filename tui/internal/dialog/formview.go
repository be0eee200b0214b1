package dialog

import (
	"cmp"
	"strings"

	tea "charm.land/bubbletea/v2"
	"github.com/charmbracelet/x/ansi"

	"thuky/tui/internal/text"
	"thuky/tui/internal/widget"
)

const formWidth = 92

// View draws the labels at the left where there is room, the field with the focus marked.
func (fm *Form) View(f widget.Frame) (string, *tea.Cursor) {
	f = boxed(f, formWidth, f.H)
	p := fm.body(f)
	p.title, p.foot = fm.title, fm.foot(f)
	if fm.subject != "" {
		const most = 4 // lines
		p.head = append(widget.StyleLines(f.Theme.Strong, widget.FirstLines(fm.subject, f.W-4, most)), "")
	}
	return p.draw(f)
}

// selected says what becomes of a value that is selected: a colour alone may not be seen.
func (fm *Form) selected(f widget.Frame) string {
	if !fm.marked() {
		return ""
	}
	return f.Theme.Text.Render(widget.Fit(f.T(text.FormSelected), f.W-4))
}

// gap is the mark before a label, and what parts it from its value.
const gap = 4

// labels are those of the fields, as wide as the column they stand in, and the room beside it.
func (fm *Form) labels(f widget.Frame) (names []string, label int, inner widget.Frame) {
	f = f.WithSize(f.W-4, f.H)
	names = make([]string, len(fm.fields))
	for i, fd := range fm.fields {
		if fd.Unasked {
			continue
		}
		names[i] = f.T(fd.Label)
		label = max(label, widget.Width(names[i]))
	}
	label = min(label, f.W/2)
	return widget.TruncateDistinct(names, label), label, f.WithSize(f.W-label-gap, f.H)
}

// body draws the fields for a box of f.W cells: the one with the focus is in sight.
func (fm *Form) body(f widget.Frame) page {
	p := page{over: fm.selected(f)}
	names, label, inner := fm.labels(f)
	for i, fd := range fm.fields {
		if fd.Unasked {
			continue
		}
		mark, style := " ", f.Theme.Dim
		if i == fm.focus {
			mark, style, p.at = "▸", f.Theme.Key, len(p.lines)
		}
		value, cur := fm.field(inner, i)
		for j, v := range value {
			name := ""
			if j == 0 {
				name = names[i]
			}
			p.lines = append(p.lines, style.Render(mark+" "+widget.Fit(name, label))+"  "+leader(inner, v))
			mark = " "
		}
		if i != fm.focus {
			continue
		}
		if cur != nil {
			c := *cur
			c.X, c.Y = c.X+label+gap, c.Y+p.at
			p.cursor = &c
		}
		for _, h := range fm.hint(inner, fd) {
			p.lines = append(p.lines, strings.Repeat(" ", label+gap)+h)
		}
		p.end = len(p.lines)
	}
	return p
}

// hint is what stands under the field with the focus: the name that may be meant, or what the field asks for.
func (fm *Form) hint(f widget.Frame, fd Field) []string {
	if full := fm.offered(); full != "" {
		key, how := "→", f.T(text.OfferKey)
		if fm.meant() {
			key, how = "Enter", ""
		}
		full += f.Theme.Dim.Render(how)
		return []string{f.Theme.Key.Render(key) + " " + f.Theme.Text.Render(widget.Fit(full, f.W-1-widget.Width(key)))}
	}
	if in := fm.inputs[fm.focus]; in != nil && in.lines() == 1 && widget.Width(in.value()) >= f.W { // it is read over before it is saved
		const most = 10
		return widget.StyleLines(f.Theme.Text, widget.FirstLines(in.value(), f.W, most))
	}
	said := fd.Hint
	if fd.Notes != nil {
		said = fd.Notes[fm.chosen[fm.focus]]
	}
	if said = cmp.Or(fm.heard(), said); said == "" {
		return nil
	}
	return widget.StyleLines(f.Theme.Dim, widget.Wrap(said, f.W))
}

func (fm *Form) field(f widget.Frame, i int) ([]string, *tea.Cursor) {
	if in := fm.inputs[i]; in != nil {
		if in.lines() > 1 && i == fm.focus && fm.fresh {
			look := *f.Theme
			look.Strong, f.Theme = look.Selected, &look
		}
		lines, cursor := in.view(f)
		if in.lines() > 1 || i == fm.focus && !fm.marked() {
			return lines, cursor
		}
		value, style := ansi.Truncate(in.value(), f.W-1, "…"), f.Theme.Text // what is not being edited is read from its beginning
		if i == fm.focus {
			style = f.Theme.Selected
		}
		if cursor != nil {
			cursor.X = widget.Width(value)
		}
		return []string{style.Render(value)}, cursor
	}
	const arrows = " ◂ ▸" // which stay in sight
	chosen, room := fm.fields[i].Choices[fm.chosen[i]], f.W-widget.Width(arrows)
	if i != fm.focus {
		return []string{f.Theme.Text.Render(ends(chosen, room)) + f.Theme.Rule.Render(arrows)}, nil
	}
	lines := widget.StyleLines(f.Theme.Strong, widget.Wrap(chosen, room)) // what one chooses is read to its end
	lines[0] += f.Theme.Key.Render(arrows)
	return lines, nil
}

// ends is a text of which the middle gives way where it has more than w cells: what tells choices apart may stand at either end.
func ends(s string, w int) string {
	long := widget.Width(s)
	if long <= w {
		return s
	}
	head := w / 2
	return ansi.Truncate(s, head, "") + ansi.TruncateLeft(s, long-(w-head-1), "…")
}

// leader fills the rest of a field's line with dots, as a printed form does: where something can be written is seen.
func leader(f widget.Frame, line string) string {
	text := strings.TrimRight(ansi.Strip(line), " ")
	if strings.HasSuffix(text, " ▸") {
		return line
	}
	w := widget.Width(text)
	if w > 0 {
		w++
	}
	return ansi.Truncate(line+" ", min(w, f.W), "") + f.Theme.Rule.Render(strings.Repeat(".", max(0, f.W-w)))
}

// marked wraps a text into lines of w cells, a mark before the first.
func marked(mark, s string, w int) []string {
	lines := widget.Wrap(s, w-len([]rune(mark)))
	for i := range lines {
		lines[i] = mark + lines[i]
		mark = strings.Repeat(" ", len([]rune(mark)))
	}
	return lines
}

// foot says what went wrong.
func (fm *Form) foot(f widget.Frame) []string {
	var foot []string
	if fm.why.said != "" {
		foot = append(foot, widget.StyleLines(f.Theme.Bad, marked("! ", fm.why.in(f), f.W-4))...)
	}
	if fm.leaving {
		foot = append(foot, f.Theme.Warn.Render(f.T(text.FormLeave)))
	}
	return foot
}
