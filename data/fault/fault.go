// Package fault has the errors of the record and its files: kinds to ask for, and for each the sentence that a person reads. A new
// one is a value in kinds.go. All of data may import it, so it knows none of the packages that return them.
package fault

import (
	"errors"
	"fmt"
	"strings"
	"unicode"

	"thuky/meeting/lang"
)

// kind is a fault with all that is told of it. Those that there are stand in kinds.go.
type kind struct {
	logged   string    // what Error says
	said     lang.Text // what a person is told
	variants []variant
	misuse   bool // it is the fault of what the command was given
}

func (k *kind) Error() string { return k.logged }

// kinds are all that have a sentence.
var kinds []*kind

// failure is a kind of fault that is not due to what a command was given, misuse one that is.
func failure(logged string, said lang.Text, variants ...variant) error {
	return listed(&kind{logged: logged, said: said, variants: variants})
}

func misuse(logged string, said lang.Text) error {
	return listed(&kind{logged: logged, said: said, misuse: true})
}

func listed(k *kind) error {
	kinds = append(kinds, k)
	return k
}

// variant is a sentence that is said instead of the usual one where it fits.
type variant struct {
	fits func(*Error) bool
	said lang.Text
}

// ofArchive is said of a line of an archive.
func ofArchive(said lang.Text) variant {
	return variant{func(e *Error) bool { return e.Line != 0 }, said}
}

// ofOutput is said of a file that is to be written, in which the database has no part.
func ofOutput(said lang.Text) variant { return variant{func(e *Error) bool { return e.Output }, said} }

// Error says what failed (Kind, one of the errors of kinds.go), where, and why.
type Error struct {
	Kind    error
	Path    string // of the database, backup or socket; empty where there is none
	Meeting string // its id; empty where no meeting is meant
	Seq     uint64 // of the event that does not hold; 0 where none is meant
	Line    int    // of an archive, from 1; 0 where none is meant
	Typed   string // what was typed in place of what was asked for, where no file is meant
	Output  bool   // Path is where a command was told to write: another place would do
	Cause   error  // may be nil
}

// Error is one line, in English, with all that is known; Sentence is what a person is told.
func (e *Error) Error() string {
	var b strings.Builder
	b.WriteString("data: ")
	b.WriteString(e.Kind.Error())
	if e.Path != "" {
		fmt.Fprintf(&b, ": %q", e.Path)
	}
	if e.Typed != "" {
		fmt.Fprintf(&b, ": %q", brief(e.Typed))
	}
	if e.Meeting != "" {
		fmt.Fprintf(&b, ": meeting %q", e.Meeting)
	}
	if e.Seq != 0 {
		fmt.Fprintf(&b, ", event %d", e.Seq)
	}
	if e.Line != 0 {
		fmt.Fprintf(&b, ": line %d", e.Line)
	}
	if e.Cause != nil {
		b.WriteString(": ")
		b.WriteString(OneLine(e.Cause.Error()))
	}
	return b.String()
}

// OneLine keeps what strangers wrote, and errors joined line by line, from moving the cursor of a terminal.
func OneLine(s string) string {
	return strings.Map(func(r rune) rune {
		switch {
		case r == '\n':
			return ';'
		case unicode.IsControl(r):
			return '?'
		}
		return r
	}, s)
}

// Unwrap gives the kind and the cause, so that errors.Is finds both.
func (e *Error) Unwrap() []error {
	if e.Cause == nil {
		return []error{e.Kind}
	}
	return []error{e.Kind, e.Cause}
}

// Damaged is an ErrDamaged about the file at path.
func Damaged(path, format string, args ...any) error {
	return &Error{Kind: ErrDamaged, Path: path, Cause: fmt.Errorf(format, args...)}
}

// Misused reports whether err is the fault of what the command was given: another file, or a mended one, would do.
func Misused(err error) bool {
	if known, ok := errors.AsType[*Error](err); ok {
		k, told := errors.AsType[*kind](known.Kind)
		return known.Line != 0 || told && k.misuse
	}
	if known, ok := errors.AsType[*VerifyError](err); ok {
		return known.Line != 0
	}
	return one(ErrNoDatabase, ErrNoMeeting, ErrSeveral, ErrAddress)(err) // which also come without an *Error
}

// Broken names the event that does not hold.
func Broken(path, id string, seq uint64, cause error) error {
	return &Error{Kind: ErrDamaged, Path: path, Meeting: id, Seq: seq, Cause: cause}
}

// NoMeetings is an ErrNoMeeting about a database without any.
func NoMeetings() error {
	return lang.Errorf(ErrNoMeeting, lang.Text{
		"Chưa có hội nghị nào trong cơ sở dữ liệu: lập bằng “thuky” hoặc chọn tệp khác bằng --db.",
		"There is no meeting in this database: make one with “thuky”, or name another database with --db.",
	})
}
