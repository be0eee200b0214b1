package minutes

import (
	"testing"
	"time"

	"thuky/meeting"
	"thuky/meeting/paper"
	"thuky/tui/internal/ui"
)

// Where a paper lacks something, a key leads to it: once the meeting is over, only to what can still be written.
func TestAPaperLeadsToWhatItLacks(t *testing.T) {
	planned := &ui.Context{
		Meeting: &meeting.Meeting{Items: []*meeting.Item{{NewItem: meeting.NewItem{Part: meeting.Scores}}}},
	}
	over := &ui.Context{Meeting: &meeting.Meeting{Adjourned: time.Unix(2, 0)}}
	for _, k := range paper.Kinds() {
		if (FixRequest(planned, k.Lack) != nil) != (k.Lack != paper.Nothing) {
			t.Errorf("%s: before the end", k.Name)
		}
		if (FixRequest(over, k.Lack) != nil) != (k.Lack == paper.NoPledge || k.Lack == paper.NoDirective) {
			t.Errorf("%s: after the end", k.Name)
		}
	}
}
