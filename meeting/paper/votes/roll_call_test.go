package votes

import (
	"testing"

	"thuky/meeting"
	"thuky/meeting/paper/document"
	"thuky/meeting/paper/prose"
)

func TestWriteRollCallTable_FirstColumnFitsItsTitle(t *testing.T) {
	for names := 1; names <= 10; names++ {
		m := &meeting.Meeting{Units: []*meeting.Unit{{}, {}}}
		m.Units[0].ID, m.Units[1].ID = "a", "b"
		r := meeting.Round{
			Election:   "flag",
			Method:     meeting.RollCallVote,
			Electorate: []meeting.ID{"a", "b"},
			Candidates: make([]meeting.Candidate, names),
		}
		w := NewWriter(prose.NewWriter(m), Options{})
		w.writeRollCallTable(&r)
		table, totalWidth := w.Body[len(w.Body)-1].(document.Table), 0
		for _, c := range table.Columns {
			totalWidth += c.Width
		}
		if 13*table.Columns[0].Width < totalWidth { // the title needs 12 mm of the 160
			t.Errorf("with %d names the first column has %d of %d", names, table.Columns[0].Width, totalWidth)
		}
	}
}
