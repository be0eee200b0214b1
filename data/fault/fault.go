// Package fault defines the errors for meeting records and the files that hold
// them, with a message for the user in each language.
//
// An [Error] combines a sentinel such as [ErrDamaged] with the path, meeting
// and cause. [Opening], [Reading], [Saving] and [Writing] convert errors from
// the operating system and bbolt. A [VerifyError] identifies the first invalid
// event of a record. [Misused] and [IsInvalidRecord] classify errors. To add a
// sentinel, declare it with its message in kinds.go.
//
// Every package under data may import this one. It therefore imports only the
// meeting packages and data/regular.
package fault

import (
	"errors"
	"fmt"
	"strings"
	"unicode"

	"thuky/meeting/lang"
)

// A sentinel is an error value with a message for the user. The sentinels are
// declared in kinds.go.
type sentinel struct {
	logText  string    // returned by Error
	message  lang.Text // the default message for the user
	variants []variant
	misuse   bool // caused by the command's arguments; see Misused
}

func (k *sentinel) Error() string { return k.logText }

// sentinels lists every sentinel, for tests.
var sentinels []*sentinel

// newSentinel declares a sentinel error for a problem that the user's arguments
// did not cause, such as a full disk.
func newSentinel(logText string, message lang.Text, variants ...variant) error {
	return registerSentinel(&sentinel{logText: logText, message: message, variants: variants})
}

// newUsageSentinel declares a sentinel error for a problem that the user can fix by
// changing a command's arguments.
func newUsageSentinel(logText string, message lang.Text) error {
	return registerSentinel(&sentinel{logText: logText, message: message, misuse: true})
}

func registerSentinel(k *sentinel) error {
	sentinels = append(sentinels, k)
	return k
}

// A variant is an alternative message for a sentinel error, with the condition
// under which it replaces the default message.
type variant struct {
	applies func(*Error) bool
	message lang.Text
}

// messageForArchive returns an alternative message for a sentinel error. It is
// used if the error refers to a line of an archive file.
func messageForArchive(message lang.Text) variant {
	return variant{func(e *Error) bool { return e.Line != 0 }, message}
}

// messageForOutputFile returns an alternative message for a sentinel error. It
// is used if the error refers to a command's output file rather than the
// database.
func messageForOutputFile(message lang.Text) variant {
	return variant{func(e *Error) bool { return e.Output }, message}
}

// Error describes a failure, its location and its cause. Fields that do not
// apply are zero.
type Error struct {
	Kind    error  // one of this package's sentinels, such as ErrDamaged
	Path    string // the database, backup, socket or other file
	Meeting string // the meeting's ID
	Seq     uint64 // sequence number of the invalid event
	Line    int    // line of an archive, from 1
	Typed   string // the invalid input, if it is not a file name
	Output  bool   // Path is a command's output, so the user can choose another
	Cause   error  // may be nil
}

// Error returns every detail of e on one line, in English. Use [Error.Sentence]
// for a message to the user.
func (e *Error) Error() string {
	var b strings.Builder
	b.WriteString("data: ")
	b.WriteString(e.Kind.Error())
	if e.Path != "" {
		fmt.Fprintf(&b, ": %q", e.Path)
	}
	if e.Typed != "" {
		fmt.Fprintf(&b, ": %q", abbreviateName(e.Typed))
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

// OneLine replaces each newline in s with ';' and every other control character
// with '?'. This stops untrusted text and joined errors from moving a
// terminal's cursor.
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

// Unwrap returns Kind and Cause, so that errors.Is matches both.
func (e *Error) Unwrap() []error {
	if e.Cause == nil {
		return []error{e.Kind}
	}
	return []error{e.Kind, e.Cause}
}

// Damaged returns an [ErrDamaged] error for the file at path, with a formatted
// cause.
func Damaged(path, format string, args ...any) error {
	return &Error{Kind: ErrDamaged, Path: path, Cause: fmt.Errorf(format, args...)}
}

// Misused reports whether err was caused by a command's arguments, so that the
// user can fix it by choosing another file or correcting the file.
func Misused(err error) bool {
	if detailed, ok := errors.AsType[*Error](err); ok {
		k, isSentinel := errors.AsType[*sentinel](detailed.Kind)
		isMisuse := isSentinel && k.misuse
		return detailed.Line != 0 || isMisuse
	}
	if detailed, ok := errors.AsType[*VerifyError](err); ok {
		return detailed.Line != 0
	}
	// These are also returned without an *Error around them.
	return matchesAny(ErrNoDatabase, ErrNoMeeting, ErrSeveral, ErrAddress)(err)
}

// Broken returns an [ErrDamaged] error for event seq of the meeting id in the
// file at path.
func Broken(path, id string, seq uint64, cause error) error {
	return &Error{Kind: ErrDamaged, Path: path, Meeting: id, Seq: seq, Cause: cause}
}

// NoMeetings returns an [ErrNoMeeting] error for a database that has no
// meetings at all.
func NoMeetings() error {
	return lang.Errorf(ErrNoMeeting, lang.Text{
		"Cơ sở dữ liệu chưa có hội nghị nào. Hãy chạy “thuky” để lập, hoặc chọn tệp khác bằng --db.",
		"This database has no meetings. Run “thuky” to create one, or choose another database with --db.",
	})
}
