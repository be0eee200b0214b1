package ui

import (
	"thuky/meeting"
	"thuky/tui/internal/widget/request"
)

// This file has the requests that matter only if several computers share the record.

// AfterRecovering is like [WithContext], but first records the text that other computers were
// typing when they stopped. [AfterFollowing] does so too, once the meeting has closed.
type AfterRecovering func(*Context) request.Request

// IsRequest implements [request.Request].
func (AfterRecovering) IsRequest() {}

// UnlessOverwriting is a request to handle Then, unless Bodies would replace a value that another
// computer has set since the answered form opened. The form then reopens with a warning, once.
// A [Record] has this check already, so it is needed only before a preview.
type UnlessOverwriting struct {
	Bodies []meeting.Body
	Then   request.Request
}

// IsRequest implements [request.Request].
func (UnlessOverwriting) IsRequest() {}
