package lang

import "errors"

// Error is an error with a message for the user in every language. The message
// is one sentence that says what went wrong, where, and what to do.
type Error struct {
	Kind  error // sentinel for errors.Is; nil if callers need not distinguish the error
	Text  Text  // message for the user, including its full stop
	Cause error // underlying error, or nil
}

// Errorf returns an Error of the given kind. It formats the message in every
// language with the given arguments.
func Errorf(kind error, text Text, args ...any) *Error {
	return &Error{Kind: kind, Text: text.With(args...)}
}

// Error returns the message in English.
func (e *Error) Error() string { return e.Text[English] }

// Unwrap returns e.Kind and e.Cause, omitting either if it is nil.
func (e *Error) Unwrap() []error {
	var errs []error
	for _, err := range []error{e.Kind, e.Cause} {
		if err != nil {
			errs = append(errs, err)
		}
	}
	return errs
}

// Sentence returns the message in every language.
func (e *Error) Sentence() Text { return e.Text }

// Sentence returns the user-facing message of the first error in err's tree
// that has a Sentence method. It reports false if there is no such error.
func Sentence(err error) (Text, bool) {
	type userError interface {
		error
		Sentence() Text
	}
	if found, ok := errors.AsType[userError](err); ok {
		return found.Sentence(), true
	}
	return Text{}, false
}
