package dialog

import (
	"cmp"
	"slices"
	"strings"

	"thuky/tui/internal/text"
	"thuky/tui/internal/widget"
)

// A StripDialog is a [Dialog] that can be used in the control strip of the room
// view, where the audience reads it.
type StripDialog interface {
	// Strip returns the content of the strip, for rows of f.W cells.
	Strip(f widget.Frame) widget.Strip
}

// Strip returns the content of the control strip for d. Unless d is a
// [StripDialog], the user must leave the room view to see it.
func Strip(d Dialog, f widget.Frame) widget.Strip {
	if d, ok := d.(StripDialog); ok {
		return d.Strip(f)
	}
	return documentStrip(f)
}

// documentStrip returns the strip of a dialog that the audience must not see.
// Even its title is left out.
func documentStrip(f widget.Frame) widget.Strip {
	return widget.DocumentStrip(f, f.T(text.StripDocument))
}

// stripInput returns in as the input of a strip.
func stripInput(label string, in input) *widget.StripInput {
	state := in.state()
	return &widget.StripInput{Label: label, Text: state.value, Row: state.row, Col: state.col}
}

// addRemark puts remark at the end of the second row of s. If it does not fit
// there, it becomes part of the message.
func addRemark(f widget.Frame, s *widget.Strip, remark widget.Span) {
	if widget.Width(widget.JoinCells(s.Line, remark.Text)) > s.LineWidth(f) {
		s.Message = append(s.Message, remark)
		return
	}
	s.Line = widget.JoinCells(s.Line, f.RenderTone(remark.Tone, remark.Text))
}

// Strip shows the focused field and any error.
func (fm *Form) Strip(f widget.Frame) widget.Strip {
	s := widget.Strip{Title: fm.title, Position: fm.position()}
	if fm.subject != "" {
		s.Title += ": " + fm.subject
	}
	field := fm.fields[fm.focus]
	if in := fm.inputs[fm.focus]; in != nil {
		s.Input = stripInput(f.T(field.Label), in)
		s.Input.Selected, s.Input.Private = fm.typingReplacesValue(), field.Private
		fm.addInputRemark(f, &s)
	} else {
		fm.addChoice(f, &s)
	}
	if fm.Failed() {
		message := fm.failure.format(f)
		if fm.hasPrivateField() {
			message = withoutQuotations(message)
		}
		s.Message = append(s.Message, widget.Bad.Span("! "+message))
	}
	if fm.cancelPending {
		s.Message = append(s.Message, widget.Warning.Span(f.T(text.FormLeave)))
	}
	return s
}

// position returns the number of the focused field among the visible ones.
func (fm *Form) position() string {
	countVisible := func(fields []Field) int {
		return len(slices.DeleteFunc(slices.Clone(fields), func(fd Field) bool { return fd.Hidden }))
	}
	return widget.FormatPosition(countVisible(fm.fields[:fm.focus]), countVisible(fm.fields))
}

// addInputRemark adds a suggested name or the interpretation of the focused
// value to s, unless that would reveal private text. Otherwise it adds the
// field's hint until the user starts to type.
func (fm *Form) addInputRemark(f widget.Frame, s *widget.Strip) {
	field := fm.fields[fm.focus]
	switch {
	case !field.Private && fm.suggestionIsAutomatic():
		addRemark(f, s, widget.Plain.Span("Enter "+fm.suggestion()))
	case !field.Private && fm.suggestion() != "":
		addRemark(f, s, widget.Plain.Span("→ "+fm.suggestion()))
	case !field.Private && fm.interpretation() != "":
		addRemark(f, s, widget.Plain.Span(fm.interpretation()))
	case s.Input.Text == "" || s.Input.Selected:
		s.Line = f.RenderTone(widget.Faint, field.Hint)
	}
}

// addChoice adds the current choice of the focused field to s.
func (fm *Form) addChoice(f widget.Frame, s *widget.Strip) {
	field, chosen := fm.fields[fm.focus], fm.chosen[fm.focus]
	label, choice, hint := widget.Truncate(f.T(field.Label), f.W/2), field.Choices[chosen], field.Hint
	if field.ChoiceNotes != nil {
		hint = field.ChoiceNotes[chosen]
	}
	s.Line = f.RenderTone(widget.Plain, label) + f.Theme.Key.Render(" ◂ ") + f.RenderTone(widget.Strong, choice) +
		f.Theme.Key.Render(" ▸")
	if widget.Width(s.Line) > f.W {
		s.Message = append(s.Message, widget.Strong.Span(choice))
	}
	s.Line = widget.JoinCells(s.Line, f.RenderTone(widget.Faint, hint))
}

// hasPrivateField reports whether an error of the form could quote private text.
func (fm *Form) hasPrivateField() bool {
	return slices.ContainsFunc(fm.fields, func(fd Field) bool { return fd.Private && !fd.Hidden })
}

// withoutQuotations returns message with an ellipsis in place of everything
// between quotation marks, which is where errors repeat what the user typed.
func withoutQuotations(message string) string {
	var out strings.Builder
	depth := 0
	for _, r := range message {
		switch {
		case r == '“' && depth == 0:
			out.WriteString("“…”")
			depth++
		case r == '“':
			depth++
		case depth == 0:
			out.WriteRune(r)
		case r == '”':
			depth--
		}
	}
	return out.String()
}

// Strip shows the filter, the selected match, and as many other matches as fit.
// A list of members shows no name until the user types or moves, because the
// audience would take the first name for a suggestion.
func (p *Pick) Strip(f widget.Frame) widget.Strip {
	if p.private {
		return documentStrip(f)
	}
	s := widget.Strip{Title: p.title, TitleIsQuestion: p.freeText == nil, Input: stripInput("", p.filter)}
	s.Input.Private = p.privateText
	untouched := p.filter.value() == "" && !p.moved
	switch {
	case p.warnIfNotMember && untouched && p.errText == "":
		s.Line = f.RenderTone(widget.Faint, f.T(text.PickType))
	case len(p.shown) == 0 && p.errText == "":
		addRemark(f, &s, p.remark(f))
	default:
		p.addMatches(f, &s)
		s.Message = append(s.Message, p.remark(f))
	}
	return s
}

// addMatches adds the selected option to s, then those after it, and then those
// before it, each marked with an arrow. If the selected option does not fit, the
// message repeats it in full.
func (p *Pick) addMatches(f widget.Frame, s *widget.Strip) {
	if len(p.shown) == 0 {
		return
	}
	label := func(i int) string {
		if p.privateText && i >= p.optionCount { // the typed text, offered as an option
			return withoutQuotations(p.options[i].Label)
		}
		return p.options[i].Label
	}
	selected, width := p.shown[p.cursor], s.LineWidth(f)
	s.Position, s.Line = widget.FormatPosition(p.cursor, len(p.shown)), f.Theme.Strong.Render("["+label(selected)+"]")
	if widget.Width(s.Line) > width {
		s.Message = append(s.Message, widget.Strong.Span(label(selected)))
	}
	if detail := p.options[selected].Detail; detail != "" {
		s.Line += " " + f.RenderTone(widget.Plain, detail)
	}
	for at := p.cursor + 1; at < len(p.shown) && widget.Width(s.Line) < width; at++ {
		s.Line += f.Theme.Dim.Render(" · " + label(p.shown[at]))
	}
	for at := p.cursor - 1; at >= 0 && widget.Width(s.Line) < width; at-- {
		s.Line += f.Theme.Dim.Render("  ↑ " + label(p.shown[at]))
	}
}

// Strip shows the question, with its explanation as the message. It leaves out
// the preamble.
func (c *Confirm) Strip(f widget.Frame) widget.Strip {
	s := widget.Strip{Title: c.title, TitleIsQuestion: true}
	for _, line := range c.publicLines {
		s.Message = append(s.Message, widget.Plain.Span(line))
	}
	prompt := widget.Plain.Span(f.T(text.ConfirmLed, c.yesLabel))
	if reminder := c.reminder(f); reminder != "" {
		prompt = widget.Warning.Span(reminder)
	}
	addRemark(f, &s, prompt)
	return s
}

// Strip shows the checkbox under the cursor and its note.
func (c *Checks) Strip(f widget.Frame) widget.Strip {
	s := widget.Strip{Title: c.title, Position: widget.FormatPosition(c.cursor, c.itemCount())}
	if c.itemCount() == 0 {
		return s
	}
	g, i := c.cursorPosition()
	s.Title += " · " + f.T(c.groups[g].Name)
	s.Line = f.Theme.Key.Render("▸ ") + f.Theme.Strong.Render(c.groups[g].checkbox(i)+c.groups[g].Items[i])
	addRemark(f, &s, c.remark(f))
	return s
}

// Strip shows the cell under the cursor, and the sum of its row.
func (g *Grid) Strip(f widget.Frame) widget.Strip {
	column, value := g.spec.Cols[g.col].Name, g.cells[g.row][g.col]
	s := widget.Strip{
		Title:    g.title + " · " + g.spec.Rows[g.row].Name,
		Position: widget.FormatPosition(g.row, len(g.spec.Rows)),
		Input:    &widget.StripInput{Label: column, Text: value, Selected: true},
	}
	if g.editor != nil {
		s.Input = stripInput(column, g.editor)
	}
	if g.spec.Sum != nil {
		s.Line = f.RenderTone(widget.Plain, f.T(g.spec.SumHeading)+" "+cmp.Or(g.spec.Sum(g.row, g.cells[g.row]), "·"))
	}
	if g.errText != "" {
		s.Message = append(s.Message, widget.Bad.Span("! "+g.errText))
	}
	if g.cancelPending {
		s.Message = append(s.Message, widget.Warning.Span(f.T(text.FormLeave)))
	}
	return s
}

// Strip shows the text of a reader from [NewMessage]. Any other reader is a
// document.
func (r *Reader) Strip(f widget.Frame) widget.Strip {
	if r.message == "" {
		return documentStrip(f)
	}
	return widget.Strip{
		Title:           r.pages[0].Title,
		TitleIsQuestion: true,
		Line:            f.RenderTone(widget.Plain, f.T(text.StripGoOn)),
		Message:         []widget.Span{widget.Plain.Span(r.message)},
	}
}

// Strip shows the notice.
func (w *Working) Strip(f widget.Frame) widget.Strip {
	return widget.Strip{Title: w.title, Line: f.RenderTone(widget.Warning, w.message)}
}
