package dialog

import (
	"slices"

	"thuky/meeting/lang"
	"thuky/tui/internal/parse/line"
)

// A ReadFunc reads the line of a field or a picker. values holds the values of all the fields of a form, and
// is nil for a picker. The function must have no effects.
type ReadFunc func(typed string, values []string) Reading

// A Reading is the interpretation of the line in a field or picker: an answer, an error with
// advice, or a question with choices. The zero value means that the field or picker keeps any
// typed text.
type Reading struct {
	Kind ReadingKind
	// Meaning, if not empty, says how the line is understood. It replaces the hint of a field.
	Meaning string

	// Choices are the ways to store the line, likeliest first.
	Choices []Option
	// Question is the question that Enter asks, and Yes labels the [YesKey] that answers it. A
	// [Doubtful] line has a question. In a form, an answer that seems incomplete may have one too.
	Question string
	Yes      lang.Text
	// MustChoose is true if no key takes the first of Choices until the secretary has selected it.
	MustChoose bool

	// IsTentative is true if the line is an answer only if the secretary confirms it before typing on.
	IsTentative bool
	// TakenBy, if not empty, names a key that takes the line as an answer, even if it is a sentence.
	TakenBy string
}

// A ReadingKind classifies a line as an answer or not. Package line classifies any other line by
// its shape.
type ReadingKind int

// The kinds of reading. A box that returns Kept for one line must do so for all.
const (
	Kept       ReadingKind = iota // the box has no line, so nothing that is typed in it goes to the minutes
	Prose                         // like Kept, but if F4 opened the box empty, Enter minutes a sentence
	Answer                        // unless it is a sentence
	SureAnswer                    // even if it ends with a full stop
	Unread                        // no answer; a few words may be a misspelt one, and stay
	NoFigure                      // no answer; words cannot be one, so even a few are a remark
	Faulty                        // a wrong answer, which stays however long it is
	Doubtful                      // an answer or a remark, so that Enter only asks which
)

// ReadFigure is the [ReadFunc] of a field for a number or a time.
func ReadFigure(typed string, _ []string) Reading {
	if line.HasWord(typed) {
		return Reading{Kind: NoFigure}
	}
	return Reading{Kind: Answer}
}

// AnswerIf returns the reading of a line that is an answer if isAnswer is true, and otherwise unread.
func AnswerIf(isAnswer bool) Reading {
	if isAnswer {
		return Reading{Kind: Answer}
	}
	return Reading{Kind: Unread}
}

// Explained returns a ReadFunc that keeps any line, and sets its Meaning to the result of explain.
func Explained(explain func(typed string) string) ReadFunc { return ReadFunc(nil).WithMeaning(explain) }

// WithMeaning returns a function that is like read, which may be nil, but takes the meaning from explain.
func (read ReadFunc) WithMeaning(explain func(typed string) string) ReadFunc {
	return func(typed string, values []string) Reading {
		r := read.Of(typed, values)
		r.Meaning = explain(typed)
		return r
	}
}

// WithMeaningOfForm is like [ReadFunc.WithMeaning], for a meaning that depends on other fields.
func (read ReadFunc) WithMeaningOfForm(explain func(values []string) string) ReadFunc {
	return func(typed string, values []string) Reading {
		r := read.Of(typed, values)
		r.Meaning = explain(values)
		return r
	}
}

// ForFigures returns a function that is like read, for a field whose usual answer is a figure. Words that
// it cannot read are then no misspelt answer.
func (read ReadFunc) ForFigures() ReadFunc {
	return func(typed string, values []string) Reading {
		r := read(typed, values)
		if r.Kind == Unread {
			r.Kind = NoFigure
		}
		return r
	}
}

// Of returns the reading of typed. If read is nil, that is the zero Reading.
func (read ReadFunc) Of(typed string, values []string) Reading {
	if read == nil {
		return Reading{}
	}
	return read(typed, values)
}

// MeaningOf returns the meaning of typed, which must not depend on other fields.
func (read ReadFunc) MeaningOf(typed string) string { return read.Of(typed, nil).Meaning }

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
		fm.lastReading = fieldReading{read(typed, values), at, typed, values}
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
		Accepts: is(Answer, SureAnswer), IsSurelyAnswer: is(SureAnswer), Refuses: is(Faulty),
		TakesWords: fm.read(at, fm.values()[at]).Kind != NoFigure,
	}
}

// isFaultyLine reports whether the field with the given index refuses the words of its value, and does not
// pass them to the minutes either.
func (fm *Form) isFaultyLine(at int) bool {
	value := fm.values()[at]
	kind := fm.read(at, value).Kind
	if kind == Doubtful {
		return !fm.fields[at].Names.IsName
	}
	return kind == Faulty || (kind == NoFigure && line.Read(value, line.Focus{}) == line.Refused)
}
