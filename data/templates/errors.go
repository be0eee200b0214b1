package templates

import (
	"errors"

	"thuky/meeting/lang"
)

// ErrInput is wrapped by every error in the content of a template file. The
// user must correct the file.
var ErrInput = errors.New("templates: the file is not in its form")

// Errors about one key of a template file. Package phrase defines the errors
// for the text of a phrase.
var (
	ErrUnknownKey = errors.New("no such key")
	ErrMissing    = errors.New("must be given")
	ErrForm       = errors.New("another kind of value is wanted")
	ErrChoice     = errors.New("none of the words there may be")
	ErrRange      = errors.New("out of range")
	ErrTwice      = errors.New("given twice")
	ErrRule       = errors.New("nothing can be voted by such a rule")
)

// inputError returns an error that wraps [ErrInput] and cause, with the path
// and line number in its message. Lines count from 1, and 0 means the whole
// file.
func inputError(path string, line int, cause error) error {
	message, ok := lang.Sentence(cause)
	if !ok {
		message = lang.Same(cause.Error())
	}
	e := lang.Errorf(ErrInput, lang.Same("%s: %s"), path, message)
	if line > 0 {
		e.Text = lang.Text{"%s, dòng %d: %s", "%s, line %d: %s"}.With(path, line, message)
	}
	e.Cause = cause
	return e
}

var (
	errTooLong = lang.Errorf(nil, lang.Text{
		"tệp lớn hơn 128 KiB. Hãy kiểm tra xem có đúng tệp không.",
		"the file is larger than 128 KiB. Check that it is the right file.",
	})
	errNotUTF8 = lang.Errorf(nil,
		lang.Text{
			"tệp không dùng bảng mã UTF-8. Hãy lưu lại tệp theo UTF-8.", "the file is not UTF-8. Save it as UTF-8.",
		})
)
