package correct

import (
	"maps"

	"thuky/tui/internal/screen/ui"
	"thuky/tui/internal/widget/request"
)

// Checkpoint returns a request that restores the count that is being corrected, and its
// unfinished ballot paper, to their present state.
func (s *Session) Checkpoint(*ui.Context) request.Request {
	votes, inputs := *s.votes, maps.Clone(s.inputs)
	return request.Call(func() { *s.votes, s.inputs = votes, inputs })
}
