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
	reason := lang.Text{"nội dung bản ghi không hợp lệ", "the event is impossible at that point"}
	advice := lang.Text{"Hãy đối chiếu với bản sao lưu.", "Compare it with a backup."}
	switch {
	case errors.Is(e.Err, meeting.ErrVerdict):
		reason = lang.Text{
			"kết quả công bố không khớp với số phiếu", "the declared result does not match the ballot papers",
		}
	case errors.Is(e.Err, meeting.ErrChain), errors.Is(e.Err, meeting.ErrEventForm):
		reason = lang.Text{"các bản ghi không nối tiếp nhau", "the chain of events is broken"}
	case errors.Is(e.Err, meeting.ErrUnknownKind):
		reason = lang.Text{"bản ghi do phiên bản mới hơn tạo ra", "a newer version of thuky wrote it"}
		advice = lang.Text{"Hãy cập nhật thuky.", "Update thuky."}
	}
	record, at := lang.Same(e.ID), lang.Same("%d").With(e.Seq)
	if e.Path != "" {
		record = lang.Text{"%s trong %s", "%s in %s"}.With(e.ID, OneLine(e.Path))
	}
	if e.Line != 0 {
		at = lang.Text{"%d, dòng %d", "%d, line %d"}.With(e.Seq, e.Line)
	}
	return lang.Text{
		"Hồ sơ %s không hợp lệ từ bản ghi số %s: %s. %s", "The record of %s is invalid from event %s: %s. %s",
	}.With(record, at, reason, advice)
}

// IsInvalidRecord reports whether err means that a meeting record is invalid: it is
// damaged, it has an impossible event, or it is not the record that a document
// was printed from.
func IsInvalidRecord(err error) bool {
	if errors.As(err, new(*VerifyError)) || errors.Is(err, ErrOtherRecord) {
		return true
	}
	if detailed, ok := errors.AsType[*Error](err); ok {
		// Ignore the cause: a file that is not an archive is not a damaged record.
		return errors.Is(detailed.Kind, ErrDamaged)
	}
	return errors.Is(err, ErrDamaged)
}
