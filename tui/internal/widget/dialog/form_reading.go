package dialog

import (
	"slices"

	"thuky/tui/internal/parse/line"
)

// A fieldReading is the last reading that a form has asked for. Each frame needs it several times.
type fieldReading struct {
	Reading
	field  int
	typed  string
	values []string
}

// read returns the reading of typed in the field with the given index.
func (fm *Form) read(at int, typed string) Reading {
	read := fm.fields[at].Read
	if read == nil {
		return Reading{}
	}

	last, values := fm.lastReading, fm.values()
	if last.field != at || last.typed != typed || !slices.Equal(last.values, values) {
		r := read(typed, values)
		if r.Kind == NoFigure && isWordyFigure(typed) {
			r.Kind = WordyFigure
		}
		fm.lastReading = fieldReading{r, at, typed, values}
	}
	return fm.lastReading.Reading
}

// reading returns the reading of the focused field's value.
func (fm *Form) reading() Reading { return fm.read(fm.focus, fm.values()[fm.focus]) }

// lineRules returns the rules by which package line reads a line of the field with the given index.
func (fm *Form) lineRules(at int) line.Focus {
	is := func(kinds ...ReadingKind) func(string) bool {
		return func(typed string) bool { return slices.Contains(kinds, fm.read(at, typed).Kind) }
	}
	return line.Focus{
		Accepts: is(Answer, SureAnswer), IsSurelyAnswer: is(SureAnswer), Refuses: is(Faulty, WordyFigure),
		TakesWords: !is(NoFigure, WordyFigure)(fm.values()[at]),
	}
}

// isFaultyLine reports whether the field with the given index refuses the words of its value, and does not
// pass them to the minutes either.
func (fm *Form) isFaultyLine(at int) bool {
	value := fm.values()[at]
	switch kind := fm.read(at, value).Kind; kind {
	case Doubtful:
		return !fm.fields[at].Names.IsName
	case NoFigure:
		return line.Read(value, line.Focus{}) == line.Refused
	default:
		return kind == Faulty || kind == WordyFigure
	}
}
