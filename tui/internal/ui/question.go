package ui

import (
	"thuky/meeting/lang"
	"thuky/tui/internal/dialog"
)

// Question is a form field together with the function that stores its answer in
// a T.
type Question[T any] struct {
	dialog.Field
	// Parse validates value and stores it in into.
	Parse func(value string, into *T) error
}

// ParsedQuestion returns a question with a typed answer, which set parses and
// stores.
func ParsedQuestion[T any](label lang.Text, value, hint string, set func(*T, string) error) Question[T] {
	return Question[T]{
		dialog.Field{Label: label, Value: value, Hint: hint}, func(s string, into *T) error { return set(into, s) },
	}
}

// TextQuestion returns a question whose answer is stored unchanged in the
// string that field points to.
func TextQuestion[T any](label lang.Text, value, hint string, field func(*T) *string) Question[T] {
	return ParsedQuestion(label, value, hint, func(into *T, s string) error { *field(into) = s; return nil })
}

// ChoiceQuestion returns a question that offers values, labelled by name, with
// current selected. set stores the chosen value.
func ChoiceQuestion[T any, V comparable](
	label lang.Text, hint string, values []V, current V, name func(V) string, set func(*T, V),
) Question[T] {
	names := Labels(values, name)
	return Question[T]{
		dialog.Field{Label: label, Choices: names, Value: name(current), Hint: hint},
		func(s string, into *T) error {
			set(into, values[ChoiceIndex(names, s)])
			return nil
		},
	}
}

// WithLines returns q with an input that is the given number of lines high.
func (q Question[T]) WithLines(lines int) Question[T] {
	q.Lines = lines
	return q
}

// Fields returns the form fields of questions.
func Fields[T any](questions []Question[T]) []dialog.Field {
	fields := make([]dialog.Field, len(questions))
	for i, q := range questions {
		fields[i] = q.Field
	}
	return fields
}

// ParseAnswers returns into with the answers in values applied. It skips hidden
// questions. An invalid answer yields a [dialog.FieldError].
func ParseAnswers[T any](questions []Question[T], values []string, into T) (T, error) {
	for i, q := range questions {
		if q.Hidden {
			continue
		}
		if err := q.Parse(values[i], &into); err != nil {
			return into, &dialog.FieldError{Field: i, Err: err}
		}
	}
	return into, nil
}

// Labels returns name(x) for each element x of list.
func Labels[T any](list []T, name func(T) string) []string {
	out := make([]string, len(list))
	for i, x := range list {
		out[i] = name(x)
	}
	return out
}

// ChoiceIndex returns the index of s in list, or 0 if it is missing. A form
// only returns choices that it was given.
func ChoiceIndex(list []string, s string) int {
	for i, x := range list {
		if x == s {
			return i
		}
	}
	return 0
}

// FieldChange describes a form field whose value has changed.
type FieldChange struct {
	Label    lang.Text
	Old, New string
}

// ChangedFields compares two versions of a form's fields by position and
// returns those whose values differ.
func ChangedFields(before, after []dialog.Field) []FieldChange {
	var out []FieldChange
	for i, f := range after {
		if i < len(before) && before[i].Value != f.Value {
			out = append(out, FieldChange{f.Label, before[i].Value, f.Value})
		}
	}
	return out
}

// BoolChoices lists the values of a [ChoiceQuestion] with two answers.
var BoolChoices = []bool{false, true}

// LabelFunc returns a function that looks up the label of a value in table and
// translates it.
func LabelFunc[T comparable](c *Context, table map[T]lang.Text) func(T) string {
	return func(v T) string { return c.T(table[v]) }
}

// BoolLabelFunc returns a function that labels false as no and true as yes.
func BoolLabelFunc(c *Context, no, yes lang.Text) func(bool) string {
	return func(b bool) string { return c.T(map[bool]lang.Text{false: no, true: yes}[b]) }
}
