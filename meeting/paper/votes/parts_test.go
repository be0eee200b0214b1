package votes

import (
	"slices"
	"testing"

	"thuky/meeting/paper/prose"
)

func TestParts_OfConciseDocumentsAreInClosedList(t *testing.T) {
	closed := []prose.Passage{
		prose.Attendance, prose.Motion, prose.NamedVotes, prose.ElectionHeading, prose.Nominations, prose.Rule,
		prose.Ballot, prose.Tie, prose.Result, prose.Note, prose.TellersReport,
	}
	for name, parts := range map[string][]part{
		"motionParts": motionParts, "electionOpening": electionOpening, "electionParts": electionParts,
	} {
		for i, p := range parts {
			if p.styles&concise != 0 && !slices.Contains(closed, p.passage) {
				t.Errorf("%s[%d] has the type %d, which only the full record may print", name, i, p.passage)
			}
		}
	}
}
