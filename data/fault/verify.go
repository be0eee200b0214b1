package fault

import (
	"errors"

	"thuky/meeting"
	"thuky/meeting/lang"
)

// VerifyError identifies the first invalid event of a meeting record. It wraps
// the cause.
type VerifyError struct {
	Path string // the database or archive; may be empty
	Line int    // line of an archive; 0 for a database
	ID   string // the meeting's ID
	Seq  uint64 // sequence number of the event
	Err  error
}

func (e *VerifyError) Error() string { return e.Sentence()[lang.English] }

// Unwrap returns the underlying error.
func (e *VerifyError) Unwrap() error { return e.Err }

// Sentence returns the error message for the user, in each language.
func (e *VerifyError) Sentence() lang.Text {
	reason := lang.Text{"việc ghi ở đó không thể có", "what it says cannot have been"}
	advice := lang.Text{"đối chiếu với bản sao lưu", "compare it with a backup"}
	switch {
	case errors.Is(e.Err, meeting.ErrVerdict):
		reason = lang.Text{
			"kết quả công bố không đúng với số phiếu", "the declared result is not what the ballot papers give",
		}
	case errors.Is(e.Err, meeting.ErrChain), errors.Is(e.Err, meeting.ErrEventForm):
		reason = lang.Text{"các bản ghi không nối tiếp nhau", "the events do not follow one another"}
	case errors.Is(e.Err, meeting.ErrUnknownKind):
		reason = lang.Text{"do phiên bản mới hơn ghi", "a newer version wrote it"}
		advice = lang.Text{"dùng phiên bản mới", "use the newer version"}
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
	}.With(record, at, reason, advice)
}

// DoesNotHold reports whether err means that a meeting record is invalid: it is
// damaged, it has an impossible event, or it is not the record that a document
// was printed from.
func DoesNotHold(err error) bool {
	if errors.As(err, new(*VerifyError)) || errors.Is(err, ErrOtherRecord) {
		return true
	}
	if detailed, ok := errors.AsType[*Error](err); ok {
		// Ignore the cause: a file that is not an archive is not a damaged record.
		return errors.Is(detailed.Kind, ErrDamaged)
	}
	return errors.Is(err, ErrDamaged)
}
