package votes_test

import (
	"testing"

	"thuky/meeting"
	"thuky/meeting/paper"
	"thuky/meeting/paper/internal/papertest"
	"thuky/meeting/paper/internal/prose"
	"thuky/meeting/paper/internal/votes"
)

func TestWriteRollCallTable_FirstColumnFitsItsTitle(t *testing.T) {
	for names := 1; names <= 10; names++ {
		h := papertest.NewMeeting(t)
		r := meeting.Round{
			Title:      "flag",
			Method:     meeting.RollCallVote,
			Electorate: []meeting.ID{"a", "b"},
			Candidates: make([]meeting.Candidate, names),
		}
		w := votes.NewWriter(prose.NewWriter(h.M), votes.Options{})
		w.WriteRollCallTable(&r)
		table, totalWidth := w.Body[len(w.Body)-1].(paper.Table), 0
		for _, c := range table.Columns {
			totalWidth += c.Width
		}
		if 13*table.Columns[0].Width < totalWidth { // the title needs 12 mm of the 160
			t.Errorf("with %d names the first column has %d of %d", names, table.Columns[0].Width, totalWidth)
		}
	}
}
