package ui

import "thuky/tui/internal/roomview"

// ShowText is a request to show a text of the public minutes in the room view, as pages
// that the secretary turns.
type ShowText struct{ Scene roomview.Scene }

// IsRequest implements [request.Request].
func (ShowText) IsRequest() {}
