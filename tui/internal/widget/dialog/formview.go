package dialog

import (
	"cmp"
	"strings"

	tea "charm.land/bubbletea/v2"
	"github.com/charmbracelet/x/ansi"

	"thuky/meeting/lang"
	"thuky/tui/internal/text"
	"thuky/tui/internal/widget"
)

const formWidth = 92

// View implements [Dialog]. It draws the labels on the left and marks the
// focused field.
func (fm *Form) View(f widget.Frame) (string, *tea.Cursor) {
	f = dialogFrame(f, formWidth, f.H)
	var header []string
	footer := fm.footerLines(f)
	if warning := fm.currentWarning(); warning != "" {
		footer = append(widget.StyleLines(f.Theme.Warn, widget.Wrap("! "+warning, f.W-4)), footer...)
	}
	if fm.subject != "" {
		const maxSubjectLines = 4
		header = append(widget.StyleLines(f.Theme.Strong, widget.FirstLines(fm.subject, f.W-4, maxSubjectLines)), "")
	}
	const frameHeight = 3 // the border and the status line
	p := fm.drawFields(f, f.H-frameHeight-len(header)-len(footer))
	p.title, p.header, p.footer = fm.currentTitle(), header, footer
	return p.draw(f)
}

// selectionNotice returns a warning that typing will replace the focused
// field's value, or "" if it will not. The warning is needed because the
// highlight on the value may not be visible.
func (fm *Form) selectionNotice(f widget.Frame) string {
	if !fm.typingReplacesValue() {
		return ""
	}
	return f.Theme.Text.Render(widget.Fit(f.T(text.FormSelected), f.W-4))
}

// labelPadding is the width of the focus mark before a label plus the gap after
// it.
const labelPadding = 4

// layOutLabels returns the label of each field, truncated to fit, the width of
// the label column, and the frame that remains for the values.
func (fm *Form) layOutLabels(f widget.Frame) (names []string, labelWidth int, inner widget.Frame) {
	f = f.WithSize(f.W-4, f.H)
	names = make([]string, len(fm.fields))
	for i, fd := range fm.fields {
		if fd.Hidden {
			continue
		}
		names[i] = f.T(fd.Label)
		labelWidth = max(labelWidth, widget.Width(names[i]))
	}
	labelWidth = min(labelWidth, f.W/2)
	return widget.TruncateDistinct(names, labelWidth), labelWidth, f.WithSize(f.W-labelWidth-labelPadding, f.H)
}

// drawFields draws the visible fields for a box f.W cells wide, and notes the
// lines of the focused field so that they stay in view. The other fields wrap their
// values as far as the given number of lines allows.
func (fm *Form) drawFields(f widget.Frame, height int) scrollBox {
	const maxValueLines = 3
	for valueLines := maxValueLines; ; valueLines-- {
		if p := fm.drawFieldsWrapped(f, valueLines); len(p.lines) <= height || valueLines == 1 {
			return p
		}
	}
}

// drawFieldsWrapped is like drawFields, but gives at most valueLines to each value
// that does not have the focus.
func (fm *Form) drawFieldsWrapped(f widget.Frame, valueLines int) scrollBox {
	p := scrollBox{status: fm.selectionNotice(f)}
	names, labelWidth, inner := fm.layOutLabels(f)
	for i, fd := range fm.fields {
		if fd.Hidden {
			continue
		}
		if !fm.shows(fd) {
			p.lines = append(p.lines, f.Theme.Key.Render("↓ ")+f.Theme.Dim.Render(f.T(text.FormMore)))
			break
		}
		mark, style := " ", f.Theme.Dim
		if i == fm.focus {
			mark, style, p.focusStart = "▸", f.Theme.Key, len(p.lines)
		}
		value, cur := fm.drawValue(inner, i, valueLines)
		for j, v := range value {
			name := ""
			if j == 0 {
				name = names[i]
			}
			if in := fm.inputs[i]; in != nil && (in.height() > 1 || j == len(value)-1) {
				v = padWithDots(inner, v)
			}
			p.lines = append(p.lines, style.Render(mark+" "+widget.Fit(name, labelWidth))+"  "+v)
			mark = " "
		}
		if i != fm.focus {
			continue
		}
		if cur != nil {
			c := *cur
			c.X, c.Y = c.X+labelWidth+labelPadding, c.Y+p.focusStart
			p.cursor = &c
		}
		for _, h := range fm.hintLines(inner, fd) {
			p.lines = append(p.lines, strings.Repeat(" ", labelWidth+labelPadding)+h)
		}
		p.focusEnd = len(p.lines)
	}
	return p
}

// hintLines returns the lines under the focused field fd: the names that match,
// the full text of a value that does not fit, or else the field's hint.
func (fm *Form) hintLines(f widget.Frame, fd Field) []string {
	const maxPreviewLines = 2
	if preview := fm.ambiguityPreview(f.WithSize(maxPreviewLines*f.W, f.H)); preview != "" {
		return widget.StyleLines(f.Theme.Warn, widget.FirstLines(preview, f.W, maxPreviewLines))
	}
	if full := fm.suggestion(); full != "" {
		key, how := "→", f.T(text.OfferKey)
		if fm.suggestionIsAutomatic() {
			key, how = "Enter", ""
		}
		full += f.Theme.Dim.Render(how)
		return []string{f.Theme.Key.Render(key) + " " + f.Theme.Text.Render(widget.Fit(full, f.W-1-widget.Width(key)))}
	}
	// Show an overlong value in full so that it can be checked before saving.
	if in := fm.inputs[fm.focus]; in != nil && in.height() == 1 && widget.Width(in.value()) >= f.W {
		const maxValueLines = 10
		return widget.StyleLines(f.Theme.Text, widget.FirstLines(in.value(), f.W, maxValueLines))
	}
	hint := fd.Hint
	if fd.ChoiceNotes != nil {
		hint = fd.ChoiceNotes[fm.chosen[fm.focus]]
	}
	hint = cmp.Or(fm.interpretation(), hint)
	if fd.NotPrinted != (lang.Text{}) {
		hint = strings.TrimSpace(hint + " " + f.T(fd.NotPrinted))
	}
	if hint == "" {
		return nil
	}
	return widget.StyleLines(f.Theme.Dim, widget.Wrap(hint, f.W))
}

// drawValue draws the text or current choice of the field with index i.
// Without the focus, a one-line value may wrap over maxLines.
func (fm *Form) drawValue(f widget.Frame, i, maxLines int) ([]string, *tea.Cursor) {
	if in := fm.inputToDraw(f, i); in != nil {
		if in.height() > 1 && i == fm.focus && fm.selected {
			highlighted := *f.Theme
			highlighted.Strong, f.Theme = highlighted.Selected, &highlighted
		}
		lines, cursor := in.view(f)
		editing := i == fm.focus && !fm.typingReplacesValue()
		if in.height() > 1 || editing {
			return lines, cursor
		}
		if i != fm.focus && maxLines > 1 && widget.Width(in.value()) >= f.W {
			return widget.StyleLines(f.Theme.Text, widget.FirstLines(in.value(), f.W-1, maxLines)), nil
		}
		// A value that is not being edited is shown from its start.
		value, style := ansi.Truncate(in.value(), f.W-1, "…"), f.Theme.Text
		if i == fm.focus {
			style = f.Theme.Selected
		}
		if cursor != nil {
			cursor.X = widget.Width(value)
		}
		return []string{style.Render(value)}, cursor
	}
	const arrows = " ◂ ▸" // never truncated
	chosen, width := fm.fields[i].Choices[fm.chosen[i]], f.W-widget.Width(arrows)
	lines, style, arrowStyle := widget.Wrap(chosen, width), f.Theme.Strong, f.Theme.Key
	if i != fm.focus { // the focused choice is always shown in full
		style, arrowStyle = f.Theme.Text, f.Theme.Rule
		if len(lines) > maxLines {
			lines = []string{truncateMiddle(chosen, width)}
		}
	}
	lines = widget.StyleLines(style, lines)
	lines[0] += arrowStyle.Render(arrows)
	return lines, nil
}

// truncateMiddle shortens s to w cells by replacing its middle with an
// ellipsis, because choices may differ at either end.
func truncateMiddle(s string, w int) string {
	width := widget.Width(s)
	if width <= w {
		return s
	}
	head := w / 2
	return ansi.Truncate(s, head, "") + ansi.TruncateLeft(s, width-(w-head-1), "…")
}

// padWithDots fills the rest of a field's line with dots, as on a printed form,
// to show where the user can type.
func padWithDots(f widget.Frame, line string) string {
	w := widget.Width(strings.TrimRight(ansi.Strip(line), " "))
	if w > 0 {
		w++
	}
	return ansi.Truncate(line+" ", min(w, f.W), "") + f.Theme.Rule.Render(strings.Repeat(".", max(0, f.W-w)))
}

// wrapWithPrefix wraps s to w cells. It puts prefix before the first line and
// indents the others to match.
func wrapWithPrefix(prefix, s string, w int) []string {
	lines := widget.Wrap(s, w-len([]rune(prefix)))
	for i := range lines {
		lines[i] = prefix + lines[i]
		prefix = strings.Repeat(" ", len([]rune(prefix)))
	}
	return lines
}

// footerLines returns the form's error and the prompt to press Esc again, if
// either applies.
func (fm *Form) footerLines(f widget.Frame) []string {
	var footer []string
	if fm.failure.message != "" {
		footer = append(footer, widget.StyleLines(f.Theme.Bad, wrapWithPrefix("! ", fm.failure.format(f), f.W-4))...)
	}
	if fm.cancelPending {
		footer = append(footer, f.Theme.Warn.Render(f.T(text.FormLeave)))
	}
	return footer
}
