package command

import (
	"strings"
	"testing"

	"thuky/data/fixture"
	"thuky/meeting"
	"thuky/tui/internal/story"
)

func TestNewAfter_CountsConfidentialBusiness(t *testing.T) {
	s := story.Open(t, append(story.Begun(5, 5), meeting.ItemBegun{Item: story.ItemID(4)},
		meeting.ConfidentialitySet{Item: story.ItemID(4), Confidential: true},
		meeting.ActionGiven{ID: "a1", Text: "zqx"}, meeting.Closed{}))
	record, err := s.Backend.Events(story.MeetingID)
	fixture.Must(t, err)
	var out strings.Builder
	db := newDatabase(t, record, 1)
	status := Run([]string{"new", "--after", "m1", "--yes", "--lang", "en", "--db", db}, &out, &out)
	const want = "not carried over (open actions: 1; other matters: 2)" // both elections are under item 4
	if got := out.String(); status != exitOK || !strings.Contains(got, want) || strings.Contains(got, "zqx") {
		t.Errorf("exit status %d: %s", status, got)
	}
}
