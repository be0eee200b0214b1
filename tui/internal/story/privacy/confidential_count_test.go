package privacy_test

import (
	"slices"
	"strings"
	"testing"

	"thuky/meeting"
	"thuky/tui/internal/screen/ui"
	"thuky/tui/internal/story"
	"thuky/tui/internal/widget/dialog"
)

func TestClosedSession_MirroredCountEndsWithPaperMissing(t *testing.T) {
	t.Parallel()
	s := story.OpenMirrored(t, append(story.Counting(5, 5, 3, "aa-", "aa-", "aa-", "a--"),
		meeting.ConfidentialitySet{Item: story.ItemID(4), Confidential: true}))
	s.Show(ui.VoteScreen).Press("enter").Declare()
	r := s.M().Rounds[0]
	s.Assert(r.State == meeting.Declared && len(r.Papers) == 4, "the vote is %s with %d papers", r.State, len(r.Papers))
}

func TestClosedSession_OffersNoRevealOfWinners(t *testing.T) {
	t.Parallel()
	s := story.OpenMirrored(t, append(story.Counting(5, 5, 3, "aa-", "aa-", "aa-", "aa-", "aa-"),
		meeting.ConfidentialitySet{Item: story.ItemID(4), Confidential: true}))
	s.Press("f4", "enter")
	s.Assert(s.M().Rounds[0].State == meeting.Declared, "nothing was declared")
	step := s.App.Controls().NextStep()
	s.Assert(strings.Contains(step, "Cờ thi đua Chính phủ"), "F4 offers %q instead of the next vote", step)
	s.Assert(!slices.Contains(s.App.Controls().Keys(), "space"), "Space offers to show the result to the room")
}

func TestClosedSession_MirroredNextStepSettlesSeatsAtOnce(t *testing.T) {
	t.Parallel()
	s := story.OpenMirrored(t, append(story.Counting(5, 5, 3, "a--", "a--", "a--", "a--", "a--"),
		meeting.ConfidentialitySet{Item: story.ItemID(4), Confidential: true}))
	s.Press("f4", "enter", "esc", "f4")
	_, asks := s.App.Controls().Dialog().(*dialog.Pick)
	s.Assert(asks, "F4 %q does not ask how to settle the seats", s.App.Controls().NextStep())
}
