package screen

import (
	"thuky/meeting/lang"
	"thuky/tui/internal/dialog"
)

// question is a field of a form about a thing, and where its answer goes.
type question[T any] struct {
	dialog.Field
	read func(value string, into *T) error
}

// line is answered in writing.
func line[T any](label lang.Text, value, hint string, set func(*T, string) error) question[T] {
	return question[T]{
		dialog.Field{Label: label, Value: value, Hint: hint}, func(s string, into *T) error { return set(into, s) },
	}
}

// word is a line that is taken as it stands.
func word[T any](label lang.Text, value, hint string, to func(*T) *string) question[T] {
	return line(label, value, hint, func(into *T, s string) error { *to(into) = s; return nil })
}

// choice is answered with one of several values.
func choice[T any, V comparable](
	label lang.Text, hint string, values []V, now V, name func(V) string, set func(*T, V),
) question[T] {
	names := choices(values, name)
	return question[T]{
		dialog.Field{Label: label, Choices: names, Value: name(now), Hint: hint},
		func(s string, into *T) error {
			set(into, values[find(names, s)])
			return nil
		},
	}
}

// tall gives a question a field of several lines.
func (q question[T]) tall(lines int) question[T] {
	q.Lines = lines
	return q
}

// asked are the fields alone, without what reads them.
func asked[T any](questions []question[T]) []dialog.Field {
	fields := make([]dialog.Field, len(questions))
	for i, q := range questions {
		fields[i] = q.Field
	}
	return fields
}

// answered takes the answers to all questions, and says which of them is wrong.
func answered[T any](questions []question[T], values []string, into T) (T, error) {
	for i, q := range questions {
		if q.Unasked {
			continue
		}
		if err := q.read(values[i], &into); err != nil {
			return into, &dialog.FieldError{Field: i, Err: err}
		}
	}
	return into, nil
}

func choices[T any](list []T, name func(T) string) []string {
	out := make([]string, len(list))
	for i, x := range list {
		out[i] = name(x)
	}
	return out
}

// find gives the place of a choice; the form only gives back what it was given.
func find(list []string, s string) int {
	for i, x := range list {
		if x == s {
			return i
		}
	}
	return 0
}
