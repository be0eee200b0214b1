package voting_test

import (
	"strings"
	"testing"

	"thuky/meeting"
	"thuky/tui/internal/story"
)

func TestNextStep_SettlesTieOutsideAgendaOrder(t *testing.T) {
	t.Parallel()
	bodies := story.Tied(t)
	for i, b := range bodies {
		if b, ok := b.(meeting.ItemBegun); ok && b.Item == story.ItemID(4) {
			bodies[i] = meeting.ItemBegun{Item: story.ItemID(2)} // the report, not the item for voting
		}
	}
	s := story.Open(t, bodies).Press("5", "enter")
	s.Declare()
	s.Assert(strings.Contains(s.NextStepLine(), "Xử lý chỉ tiêu còn lại"), "the next step is %q", s.NextStepLine())
}
