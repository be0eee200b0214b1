package ui

import (
	"thuky/tui/internal/dialog"
	"thuky/tui/internal/request"
	"thuky/tui/internal/text"
)

// ConfirmPublishing returns a request that asks before it handles move, which
// takes text or sub-items out of a confidential item.
func (c *Context) ConfirmPublishing(move request.Request) request.Request {
	lines := []string{c.T(text.MoveOutLine)}
	return OpenDialog{dialog.NewConfirm(c.Clock, c.T(text.MoveOutAsk), lines, c.T(text.ConfidentialEndYes), move)}
}
