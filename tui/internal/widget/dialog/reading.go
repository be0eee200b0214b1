package dialog

import (
	"strings"
	"unicode"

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
	// Prompt, if not empty, asks for that selection. It replaces the hints that take every choice for a name.
	Prompt string

	// IsAttempt is true if the line is meant as an answer, even if the box cannot take it as it is. In a
	// picker, that means that it is nothing but names.
	IsAttempt bool
	// IsTentative is true if the line is an answer only if the secretary confirms it before typing on.
	IsTentative bool
	// TakenBy, if not empty, names a key that takes the line as an answer, even if it is a sentence.
	TakenBy string
	// BelongsTo, if set, is the label of another field of the form. Ending the line moves it there.
	BelongsTo lang.Text
}

// A ReadingKind classifies a line as an answer or not. Package line classifies any other line by
// its shape.
type ReadingKind int

// The kinds of reading. A box that returns Kept for one line must do so for all.
const (
	Kept        ReadingKind = iota // the box has no line, so nothing that is typed in it goes to the minutes
	Prose                          // like Kept, but if F4 opened the box empty, Enter minutes a sentence
	Answer                         // unless it is a sentence
	SureAnswer                     // even if it ends with a full stop
	Unread                         // no answer; a few words may be a misspelt one, and stay
	NoFigure                       // no answer; words cannot be one, so even a few are a remark
	WordyFigure                    // a form's reading of a NoFigure line such as "21 in person", which stays
	Faulty                         // a wrong answer, which stays however long it is
	Doubtful                       // an answer or a remark, so that Enter only asks which
)

// ReadFigure is the [ReadFunc] of a field for a number or a time.
func ReadFigure(typed string, _ []string) Reading {
	if line.HasWord(typed) {
		return Reading{Kind: NoFigure}
	}
	return Reading{Kind: Answer}
}

// isWordyFigure reports whether typed, which a field for figures cannot read, is meant as its answer. Words that
// follow a figure are, unless they finish a sentence.
func isWordyFigure(typed string) bool {
	startsWithFigure := strings.IndexFunc(typed, unicode.IsDigit) == 0
	return startsWithFigure && strings.Contains(typed, " ") && line.HasWord(typed) && !line.IsSentence(typed)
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
