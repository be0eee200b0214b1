package votes_test

import (
	"slices"
	"strings"
	"testing"

	"thuky/meeting"
	"thuky/meeting/paper"
	"thuky/meeting/paper/internal/papertest"
	"thuky/meeting/paper/internal/prose"
	"thuky/meeting/paper/internal/votes"
	"thuky/meeting/tally"
)

func TestMinutes_ConciseStatesDifferentRuleUnderItsElection(t *testing.T) {
	m := papertest.ClosedClub(t).M
	elections := slices.DeleteFunc(slices.Clone(m.Rounds), func(r *meeting.Round) bool { return r.Title == "" })
	chair, committee := elections[0], elections[1]
	chair.Method, chair.Rule.Threshold = committee.Method, tally.Fraction{Num: 2, Den: 3}
	w := votes.NewWriter(prose.NewWriter(m), votes.Options{Concise: true, Minutes: minutesWithoutAnnexes{}})
	blocks := w.CaptureBlocks(func() { w.WriteConciseElection(committee) })
	if _, isHeading := blocks[0].(paper.Heading); !isHeading ||
		!strings.Contains(papertest.PlainText(blocks[1]), "most votes") {
		t.Errorf("the second election starts with %+v", blocks[:2])
	}
}

// minutesWithoutAnnexes keeps every list in the body of the minutes.
type minutesWithoutAnnexes struct{ votes.Minutes }

func (minutesWithoutAnnexes) ListNeedsAnnex(int) bool { return false }

func (minutesWithoutAnnexes) WriteCandidatesBeforeVote(*meeting.Round) {}
