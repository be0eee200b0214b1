package dialog

import (
	"slices"

	"github.com/charmbracelet/x/ansi"

	"thuky/meeting/slice"
	"thuky/tui/internal/text"
	"thuky/tui/internal/widget"
)

// This file shows the [TextBox.Guesses] of a form, and lets Right take them.

// FixedGuesses returns the [TextBox.Guesses] that always gives values. It returns nil if there are none.
func FixedGuesses(values []string) func([]string) []Offer {
	if len(values) == 0 {
		return nil
	}

	guesses := slice.Map(values, func(value string) Offer { return Offer{Line: value, Value: value} })
	return func([]string) []Offer { return guesses }
}

// nextGuess returns the guess that Right would put into the field with index at, or the zero Offer if
// there is none. Straight after one guess, that is the next, and the first follows the last.
func (fm *Form) nextGuess(at int) Offer {
	box := fm.fields[at].TextBox
	if box.Guesses == nil {
		return Offer{}
	}

	values := fm.values()
	value, guesses := values[at], box.Guesses(values)
	isBeingEdited := at == fm.focus && value != "" && !fm.selected && !fm.hasTakenGuess()
	switch {
	case len(guesses) == 0, isBeingEdited:
		return Offer{}
	case value == "", value == box.Incomplete:
		return guesses[0]
	case at == fm.focus && value == fm.takenGuess.Value && len(guesses) > 1:
		taken := slices.IndexFunc(guesses, func(o Offer) bool { return o.Line == fm.takenGuess.Line })
		return guesses[(taken+1)%len(guesses)]
	}
	return Offer{}
}

// takeGuess puts the next guess into the focused field, in place of any earlier one. It leaves
// alone any other field that the secretary has changed.
func (fm *Form) takeGuess() {
	guess := fm.nextGuess(fm.focus)
	taken := Offer{Line: guess.Line, Value: guess.Value, Others: map[text.FieldID]string{}}
	for i, fd := range fm.fields {
		if _, wasGuessed := fm.takenGuess.Others[fd.ID]; wasGuessed {
			fm.inputs[i].setValue(fd.Value)
		}
		if value, ok := guess.Others[fd.ID]; ok && fm.values()[i] == fd.Value {
			taken.Others[fd.ID] = value
		}
	}

	fm.take(fm.focus, taken)
	fm.takenGuess = taken
}

// withGuess returns lines, the drawn value of the field with index at, with any first guess dimmed after it.
func (fm *Form) withGuess(f widget.Frame, at int, lines []string) []string {
	guess := fm.nextGuess(at)
	if guess.Value == "" || (at == fm.focus && fm.hasTakenGuess()) {
		return lines
	}

	width := min(f.W, widget.Width(fm.values()[at])+1)
	drawn := widget.Fit(ansi.Truncate(lines[0], width, ""), width)
	words := widget.Truncate(guess.Line, max(1, f.W-width-widget.Width("→ ")))
	return append([]string{drawn + f.Theme.Key.Render("→") + " " + f.Theme.Dim.Render(words)}, lines[1:]...)
}

// hasTakenGuess reports whether the focused field holds the guess that Right has just put there.
func (fm *Form) hasTakenGuess() bool {
	return fm.takenGuess.Value != "" && fm.takenGuess.Value == fm.values()[fm.focus]
}

// guessHint returns the sentence that says what Right would put into the focused field, or "".
func (fm *Form) guessHint(f widget.Frame) string {
	switch guess := fm.nextGuess(fm.focus); {
	case guess.Value == "":
		return ""
	case fm.hasTakenGuess():
		return f.T(text.NextGuessHint, guess.Line)
	default:
		return f.T(text.GuessHint, guess.Line)
	}
}

// guessLines returns the guessHint as the lines of a form that is drawn in f.
func (fm *Form) guessLines(f widget.Frame) []string {
	const maxLines = 2
	hint := fm.guessHint(f)
	if hint == "" {
		return nil
	}
	return widget.StyleLines(f.Theme.Text, widget.FirstLines(hint, widget.Inside(f).W, maxLines))
}
