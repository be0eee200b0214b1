package screen_test

import (
	"testing"
	"time"

	"thuky/meeting"
	"thuky/meeting/paper"
	"thuky/tui/internal/screen/minutes"
	"thuky/tui/internal/screen/ui"
)

// RequestToAddMissingContent leads to any content that a document lacks. After
// the meeting has closed, it leads only to content that can still be added.
func TestFixRequest_LeadsToMissingContent(t *testing.T) {
	planned := &ui.Context{
		Meeting: &meeting.Meeting{Items: []*meeting.Item{{Type: meeting.Scores}}},
	}
	closed := &ui.Context{Meeting: &meeting.Meeting{ClosedAt: time.Unix(2, 0)}}
	for _, k := range paper.Kinds() {
		want := k.Lack != paper.Nothing
		if got := minutes.RequestToAddMissingContent(planned, k.Lack) != nil; got != want {
			t.Errorf("%s before closing: has a fix = %v, want %v", k.Name, got, want)
		}
		want = k.Lack == paper.NoPledge || k.Lack == paper.NoAction
		if got := minutes.RequestToAddMissingContent(closed, k.Lack) != nil; got != want {
			t.Errorf("%s after closing: has a fix = %v, want %v", k.Name, got, want)
		}
	}
}
