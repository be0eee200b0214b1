package dialog

import (
	"slices"
	"strings"

	tea "charm.land/bubbletea/v2"

	"thuky/meeting/lang"
	"thuky/meeting/name"
	"thuky/tui/internal/text"
	"thuky/tui/internal/widget"
	"thuky/tui/internal/widget/request"
)

// If the [Reading] of a field's line has a question, the keys that end the line ask that question.
// An answer fills in the form, and saves it.

// A formQuestion is the question that a form is asking. It lapses when its line changes.
type formQuestion struct {
	field int
	typed string
	row   int // the selected choice, or noRow
}

const noRow = -1

// focusedLine returns the line of the focused field, and its reading.
func (fm *Form) focusedLine() (string, Reading) {
	typed := fm.values()[fm.focus]
	if fm.hasNameOnEachLine() {
		typed = name.Normalize(fm.inputs[fm.focus].state().cursorLine())
		if fm.isKnownAsName(typed) {
			return typed, Reading{Kind: SureAnswer}
		}
	}
	return typed, fm.read(fm.focus, typed)
}

// asked returns the reading whose question the form is asking, and reports whether there is one.
func (fm *Form) asked() (_ Reading, ok bool) {
	if fm.question.typed == "" || fm.question.field != fm.focus {
		return Reading{}, false
	}
	typed, r := fm.focusedLine()
	return r, typed == fm.question.typed && r.Question != ""
}

// selectedChoice returns the answer that the secretary has selected, and reports whether there is one.
func (fm *Form) selectedChoice() (_ Option, ok bool) {
	r, isAsked := fm.asked()
	if !isAsked || fm.question.row == noRow {
		return Option{}, false
	}
	return r.Choices[fm.question.row], true
}

// UsesForQuestion reports whether the named key asks about the line of the focused field, or acts on
// the question that is being asked.
func (fm *Form) UsesForQuestion(key string) bool {
	asked, isAsked := fm.asked()
	switch {
	case key == "up", key == "down":
		return isAsked && asked.MustChoose
	case key == YesKey:
		return isAsked && asked.Choices != nil
	case !endsLine(key):
		return false
	}
	_, r := fm.focusedLine()
	return r.Question != ""
}

// endsLine reports whether the named key offers the line of a field as an answer.
func endsLine(key string) bool {
	return key == "enter" || key == submitKey || slices.Contains(DefaultKeys, key)
}

// HasSelectedAnswer reports whether the form is asking a question, and an answer is selected.
func (fm *Form) HasSelectedAnswer() bool {
	_, ok := fm.selectedChoice()
	return ok
}

// TakesAsRemark reports whether the named key would answer that the line is only a remark. The form
// cannot write the minutes, so the caller must.
func (fm *Form) TakesAsRemark(key string) bool {
	choice, ok := fm.selectedChoice()
	return ok && choice.Fills.Value == "" && (endsLine(key) || key == YesKey)
}

// pressQuestionKey handles a key for which [Form.UsesForQuestion] is true.
func (fm *Form) pressQuestionKey(key string) (done bool, _ request.Request) {
	r, isAsked := fm.asked()
	choice, _ := fm.selectedChoice()
	fm.failure, fm.cancelPending = formError{}, false

	switch {
	case !isAsked:
		fm.ask()
		return false, nil
	case key == "down":
		fm.question.row = min(fm.question.row+1, len(r.Choices)-1)
		return false, nil
	case key == "up" && fm.question.row == noRow:
		fm.question.row = len(r.Choices) - 1
		return false, nil
	case key == "up":
		fm.question.row = max(fm.question.row-1, 0)
		return false, nil
	case key == YesKey && !r.MustChoose:
		choice = r.Choices[0]
	}

	if choice.Fills.Value == "" {
		return false, nil
	}
	fm.question = formQuestion{}
	fm.take(fm.focus, choice.Fills)
	return fm.trySubmit()
}

// ask starts the question about the line of the focused field.
func (fm *Form) ask() {
	typed, _ := fm.focusedLine()
	fm.question = formQuestion{field: fm.focus, typed: typed, row: noRow}
	fm.selected, fm.isRefused = false, true // a further figure must not join the last one
}

// askAboutAnyLine returns to a field that the secretary has left with a line in question, and asks. It
// reports whether there is one.
func (fm *Form) askAboutAnyLine() bool {
	for i, value := range fm.values() {
		fd := fm.fields[i]
		if fm.shows(fd) && !fd.Names.IsName && value != fd.Value && fm.read(i, value).Question != "" {
			fm.focusField(i)
			fm.ask()
			return true
		}
	}
	return false
}

// forgetQuestion ends the question if msg does not belong to it.
func (fm *Form) forgetQuestion(msg tea.Msg) {
	if _, isKey := msg.(tea.KeyPressMsg); isKey || insertsText(msg) {
		fm.question = formQuestion{}
	}
}

// questionKeys returns the keys that answer the question of r.
func (fm *Form) questionKeys(r Reading) []Key {
	if !r.MustChoose && r.Yes == (lang.Text{}) {
		return []Key{CancelKey}
	}
	if !r.MustChoose {
		return []Key{{Name: YesKey, Description: r.Yes}, CancelKey}
	}
	keys := []Key{{Name: "↑↓", Description: text.KeyChoose}, CancelKey}
	if choice, ok := fm.selectedChoice(); ok {
		keys = slices.Insert(keys, 1, Key{Name: "enter", Description: lang.Same(choice.Label)})
	}
	return keys
}

// questionLines returns the question of r, and any answers from which the secretary must choose.
func (fm *Form) questionLines(f widget.Frame, r Reading) []string {
	if !r.MustChoose {
		return widget.StyleLines(f.Theme.Warn, widget.Wrap(r.Question, f.W-4))
	}

	lines := []string{f.Theme.Warn.Render(r.Question) + " " + f.Theme.Text.Render(f.T(text.ChooseAnswer))}
	for i, choice := range r.Choices {
		row := "  " + f.Theme.Text.Render(choice.Label)
		if i == fm.question.row {
			row = f.Theme.Key.Render("▸ ") + f.Theme.Strong.Render(choice.Label)
		}
		if choice.Fills.Value == "" {
			row += f.Theme.Dim.Render(" (Ctrl+N)")
		}
		lines = append(lines, row)
	}
	return lines
}

// addQuestionToControlStrip adds the question of r to s. It quotes nothing, because the audience sees s.
func (fm *Form) addQuestionToControlStrip(f widget.Frame, s *widget.ControlStrip, r Reading) {
	if !r.MustChoose {
		s.Message = []widget.Span{widget.Warning.Span(r.Question)}
		return
	}

	labels := make([]string, len(r.Choices))
	for i, choice := range r.Choices {
		labels[i] = choice.Label
		if i == fm.question.row {
			labels[i] = "[" + choice.Label + "]"
		}
	}

	// The message covers the foot of the slide. A second row would cover the end of the motion.
	s.Title, s.TitleIsQuestion, s.Position = r.Question+" "+f.T(text.ChooseAnswer), true, ""

	row := strings.Join(labels, " · ")
	if widget.Width(row) > f.W-2 {
		row = strings.Join(labels, ", ")
	}
	s.Line, s.Message = "", []widget.Span{widget.Warning.Span(row)}
}
