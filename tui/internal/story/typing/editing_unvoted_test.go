package typing_test

import (
	"fmt"
	"strings"
	"testing"

	"thuky/meeting"
	"thuky/meeting/paper"
	"thuky/tui/internal/screen/minutes"
	"thuky/tui/internal/story"
)

// waitingMotion submits a motion for the third item of an editingCase.
func waitingMotion() meeting.MotionSubmitted {
	s := meeting.Submission{ID: "w", Question: "Zeta kites 70", Rule: *story.HandsRule()}
	return meeting.MotionSubmitted{Item: story.ItemID(3), Submission: s}
}

func TestReplaceAll_ReachesWaitingMotion(t *testing.T) {
	t.Parallel()
	forEditingCases(t, 4, func(c editingCase) {
		want := func(words string) {
			got := c.M().Item(story.ItemID(3)).Submissions[0].Question
			c.Assert(got == words, "the motion is %q, want %q", got, words)
		}
		c.record(waitingMotion())
		c.previewReplacement()

		c.Press("enter")
		want("Zeta Two kites 70")
		c.Press("ctrl+z")
		want("Zeta kites 70")
	})
}

func TestReplaceAll_CountsUnvotedMotionAfterClosing(t *testing.T) {
	t.Parallel()
	c := newEditingCase(t, englishCase)
	c.record(waitingMotion(), meeting.Closed{Draft: true})

	c.edit("kites").Press("ctrl+f", "kites", "tab", "flags", "ctrl+a")
	c.Want("Other matches that stay: 1.")
}

func TestEditedResults_CompareUnvotedMotion(t *testing.T) {
	t.Parallel()
	forEditingCases(t, 8, func(c editingCase) {
		c.record(waitingMotion(), meeting.Closed{Draft: true})
		m := c.with(c.randomEdit("unvoted/w"))

		compares := map[string]bool{"minutes": !c.isConfidential, paper.ConfidentialKind: c.isConfidential}
		for kind, want := range compares {
			got := fmt.Sprint(minutes.EditedResults(c.lang, m, []string{kind}))
			c.Assert(strings.Contains(got, "kites 70") == want, "the export of %s says %s", kind, got)
		}
	})
}
