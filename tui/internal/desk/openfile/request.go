package openfile

import (
	"thuky/tui/internal/screen/ui"
	"thuky/tui/internal/widget/dialog"
	"thuky/tui/internal/widget/request"
)

// WithContext is a request to call the function with the current Context, and to handle
// its result.
type WithContext func(Context) request.Request

// LeaveMeeting is a request to leave the open meeting, and to handle Then on the start screen.
type LeaveMeeting struct{ Then request.Request }

// IncludeReport is a request to show the minutes editor, and to preview the file at Path there.
type IncludeReport struct{ Path string }

// IsRequest implements [request.Request].
func (WithContext) IsRequest() {}

// IsRequest implements [request.Request].
func (LeaveMeeting) IsRequest() {}

// IsRequest implements [request.Request].
func (IncludeReport) IsRequest() {}

// reply returns a Reply that runs do if the meeting of c and the dialog below are
// still open. below may be nil.
func reply(c Context, below dialog.Dialog, do WithContext) ui.Reply {
	return ui.Reply{MeetingID: c.MeetingID, Dialog: below, Do: func(*ui.Context) request.Request { return do }}
}
