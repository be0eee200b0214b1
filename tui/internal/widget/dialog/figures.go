package dialog

import (
	"strings"
)

// Figures describes a value that consists of several figures, such as the votes
// for, against and abstaining. Enter, Tab and the arrows move between them as they
// do between fields. The zero value describes ordinary text.
type Figures struct {
	Count int                   // how many figures the value can have
	Split func(string) []string // returns the figures in a value
}

// everyoneElse is the figure that stands for all remaining votes.
const everyoneElse = "*"

// figureAtCursor returns the figures of the focused field, followed by an empty
// one, and the index of the figure that has the cursor.
func (fm *Form) figureAtCursor() (figures []string, at int) {
	split, state := fm.fields[fm.focus].Figures.Split, fm.inputs[fm.focus].state()
	return append(split(state.value), ""), len(split(string([]rune(state.value)[:state.col])+"0")) - 1
}

// hasNextFigure reports whether the cursor is on a figure that has been typed, and
// that is not the last of its field.
func (fm *Form) hasNextFigure() bool {
	count := fm.fields[fm.focus].Figures.Count
	if count < 2 {
		return false
	}
	figures, at := fm.figureAtCursor()
	return at < count-1 && isFigure(figures[at])
}

// moveToFigure moves the cursor to the next (1) or previous (-1) figure of the
// focused field. It reports false if the focus should leave the field instead. In
// a form's only field, moving past an empty first figure fills in everyoneElse.
func (fm *Form) moveToFigure(by int) bool {
	if fm.fields[fm.focus].Figures.Count < 2 {
		return false
	}
	figures, at := fm.figureAtCursor()
	hasPrevious := at > 0 && isFigure(figures[0]) && (!fm.selected || len(fm.fields) == 1)
	switch {
	case by > 0 && fm.hasNextFigure(), by < 0 && hasPrevious:
		at += by
	case len(fm.fields) > 1:
		return false
	case by > 0 && fm.values()[fm.focus] == "":
		figures, at = []string{everyoneElse, ""}, 1
	default:
		return true
	}
	fm.inputs[fm.focus].restore(inputState{
		value: strings.Join(figures[:max(at+1, len(figures)-1)], " "),
		col:   len([]rune(strings.Join(figures[:at+1], " "))),
	})
	fm.selected, fm.isRefused = false, false
	return true
}

// advance moves to the next (1) or previous (-1) figure or field.
func (fm *Form) advance(by int) {
	if !fm.moveToFigure(by) {
		fm.moveFocus(by)
	}
}

// isFigure reports whether s is a figure, and not a word that the field also accepts.
func isFigure(s string) bool { return strings.ContainsAny(s, "0123456789"+everyoneElse) }
