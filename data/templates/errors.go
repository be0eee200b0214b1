package templates

import (
	"errors"

	"thuky/meeting/lang"
)

// ErrInput is every error of what stands in a file of a template: the user mends the file.
var ErrInput = errors.New("templates: the file is not in its form")

// What can be wrong with a key of a file. Of a phrase it is meeting/phrase that tells.
var (
	ErrUnknownKey = errors.New("no such key")
	ErrMissing    = errors.New("must be given")
	ErrForm       = errors.New("another kind of value is wanted")
	ErrChoice     = errors.New("none of the words there may be")
	ErrRange      = errors.New("out of range")
	ErrTwice      = errors.New("given twice")
	ErrRule       = errors.New("nothing can be voted by such a rule")
)

// inFile says where in a file something is wrong: on a line from 1 or, for 0, with the file as a whole. It wraps ErrInput,
// and what is wrong.
func inFile(path string, line int, wrong error) error {
	said, ok := lang.Sentence(wrong)
	if !ok {
		said = lang.Same(wrong.Error())
	}
	e := lang.Errorf(ErrInput, lang.Same("%s: %s"), path, said)
	if line > 0 {
		e.Text = lang.Text{"%s, dòng %d: %s", "%s, line %d: %s"}.With(path, line, said)
	}
	e.Cause = wrong
	return e
}

var (
	errTooLong = lang.Errorf(nil, lang.Text{
		"tệp dài quá 128 KiB: kiểm tra xem có đúng tệp không.",
		"the file is longer than 128 KiB: check that it is the right one.",
	})
	errNotUTF8 = lang.Errorf(nil,
		lang.Text{"không phải là UTF-8: lưu lại tệp theo UTF-8.", "not UTF-8: save the file as UTF-8."})
)
