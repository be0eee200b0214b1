package fault

import (
	"errors"

	"thuky/meeting"
	"thuky/meeting/lang"
)

// VerifyError names the first event that does not hold. It wraps the cause.
type VerifyError struct {
	Path string // of the database or the archive; empty where there is none
	Line int    // of an archive; 0 in a database
	ID   string
	Seq  uint64
	Err  error
}

func (e *VerifyError) Error() string { return e.Sentence()[lang.English] }

// Unwrap gives the cause.
func (e *VerifyError) Unwrap() error { return e.Err }

// Sentence says it for a person.
func (e *VerifyError) Sentence() lang.Text {
	why, advice := lang.Text{"việc ghi ở đó không thể có", "what it says cannot have been"}, lang.Text{
		"đối chiếu với bản sao lưu", "compare it with a backup",
	}
	switch {
	case errors.Is(e.Err, meeting.ErrVerdict):
		why = lang.Text{
			"kết quả công bố không đúng với số phiếu", "the declared result is not what the ballot papers give",
		}
	case errors.Is(e.Err, meeting.ErrChain), errors.Is(e.Err, meeting.ErrEventForm):
		why = lang.Text{"các bản ghi không nối tiếp nhau", "the events do not follow one another"}
	case errors.Is(e.Err, meeting.ErrUnknownKind):
		why, advice = lang.Text{"do phiên bản mới hơn ghi", "a newer version wrote it"}, lang.Text{
			"dùng phiên bản mới", "use the newer version",
		}
	}
	record, at := lang.Same(e.ID), lang.Same("%d").With(e.Seq)
	if e.Path != "" {
		record = lang.Text{"%s trong %s", "%s in %s"}.With(e.ID, OneLine(e.Path))
	}
	if e.Line != 0 {
		at = lang.Text{"%d, dòng %d", "%d, line %d"}.With(e.Seq, e.Line)
	}
	return lang.Text{
		"Hồ sơ %s không còn đúng từ bản ghi số %s (%s): %s.",
		"The record of %s does not hold from event %s on (%s): %s.",
	}.With(record, at, why, advice)
}

// DoesNotHold reports whether err says of a record that it is not what was written, cannot have been, or is not what a
// paper was printed from.
func DoesNotHold(err error) bool {
	if errors.As(err, new(*VerifyError)) || errors.Is(err, ErrOtherRecord) {
		return true
	}
	if known, ok := errors.AsType[*Error](err); ok {
		return errors.Is(known.Kind, ErrDamaged) // not its cause: what is no archive at all is no record
	}
	return errors.Is(err, ErrDamaged)
}
