package data

import (
	"slices"
	"strings"
	"testing"

	"thuky/data/demo"
	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/meeting/paper/awards"
	"thuky/meeting/paper/document"
)

func TestSummary_MarksRunningMeeting(t *testing.T) {
	events, err := demo.Finished()
	must(t, err)
	closed := slices.IndexFunc(events, func(e meeting.Event) bool { return strings.HasPrefix(e.Kind, "adjourned/") })
	m, err := meeting.Fold(events[:closed])
	must(t, err)
	table := awards.Summary(lang.English, awards.ProposedBy(demo.ID, m)).Body[0].(document.Table)
	if row := table.Rows[0]; !slices.Contains(row, "Demo; Meeting still running") {
		t.Errorf("the first row is %q", row)
	}
}
