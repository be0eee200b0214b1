package voting_test

import (
	"testing"

	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/tui/internal/story"
	"thuky/tui/internal/story/storytest"
	"thuky/tui/internal/text"
)

// underHeading returns an annual meeting of twelve, whose running item has the given heading.
func underHeading(t *testing.T, heading string) *story.Story {
	t.Helper()
	return storytest.PasteAgenda(t, lang.English, "annual", "1. "+heading, "2. Kites").Begin(1).Open()
}

func TestPlannedMotion_IsSentenceWithoutPresenter(t *testing.T) {
	s := underHeading(t, "Approval of Contracts - Nick Quill")
	perform(s, "f4 {+} enter")
	r := s.Declare().M().Rounds[0]
	s.Assert(r.Subject == "That Contracts be approved" && r.State == meeting.Declared, "the motion is %+v", r)
}
