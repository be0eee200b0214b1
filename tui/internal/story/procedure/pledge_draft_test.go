package procedure_test

import (
	"strings"
	"testing"

	"thuky/tui/internal/screen/ui"
	"thuky/tui/internal/story"
	"thuky/tui/internal/text"
)

func TestPledgeForm_KeepsTextAfterCrash(t *testing.T) {
	t.Parallel()
	const words = "Trồng thêm trăm cây."
	s := story.Open(t, story.Begun(5, 5)).Choose(text.PledgeWrite).Press(words)

	s.Restart()
	s.Choose(text.PledgeWrite).Press("f4")
	s.Assert(strings.Contains(s.M().Info.Pledge, words), "the pledge is %q", s.M().Info.Pledge)

	draft, err := s.Backend.Draft(story.MeetingID, ui.PledgeDraftKey)
	s.Assert(err == nil && len(draft) == 0, "the saved pledge is still a draft: %q, %v", draft, err)
}
