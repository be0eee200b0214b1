package meeting

import "thuky/meeting/lang"

// CopyState describes how the copy of a meeting on a USB stick compares with
// the meeting record on this computer.
type CopyState int

// The states of a copy.
const (
	// CopyClear means that the stick is not known to hold anything that this computer lacks.
	CopyClear CopyState = iota
	// CopyMissing means that the stick held the meeting, but cannot be read now.
	CopyMissing
	// CopyUnchecked means that the stick is missing after this computer slept,
	// so another computer may have carried on from it.
	CopyUnchecked
	// CopyAhead means that another computer has added events to the copy.
	CopyAhead
	// CopyApart means that both computers have added events, so the records have diverged.
	CopyApart
)

// NeedsAnswer reports whether the secretary must decide what to do about the
// copy of the meeting on a USB stick before anything more is recorded.
func (s CopyState) NeedsAnswer() bool { return s >= CopyUnchecked }

// CopyStatus is the result of comparing a meeting record with its copy on a USB
// stick.
type CopyStatus struct {
	State       CopyState
	HasLocation bool // the meeting is copied to a stick at all
	// The other fields are set only for CopyAhead and CopyApart.
	Other  *Meeting // the meeting as the stick has it; it must not be changed
	Shared int      // the number of events that both records begin with
	Here   int      // the number of later events on this computer
	There  int      // the number of later events on the stick
}

// CopyError reports that an event was not recorded, because the secretary must
// first decide what to do about the copy of the meeting on a USB stick.
type CopyError struct{ Status CopyStatus }

func (e *CopyError) Error() string { return e.Sentence()[lang.English] }

// Sentence returns the message for an assistant of the secretary, whose entry
// on another device was not recorded.
func (*CopyError) Sentence() lang.Text {
	return lang.Text{
		"Chưa ghi, vì có thể máy khác đã họp tiếp từ USB. Hãy nhờ thư ký trả lời câu hỏi trên máy chính, rồi ghi lại.",
		"Not recorded, because another computer may have carried on from the USB stick. " +
			"Ask the secretary to answer the question on the main screen, then try again.",
	}
}

// An ImportedCopy reports how the copy of a record in a file compared with the local one.
// If each had events that the other lacked, they had diverged, and both are kept.
type ImportedCopy struct {
	Summary         // of the copy in the file, with the ID that it has here
	Here, There int // the number of events that only the local copy had, and only the file
}
