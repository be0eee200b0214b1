package screen

import (
	"testing"
	"time"

	"thuky/meeting"
	"thuky/meeting/paper"
)

// Where a paper lacks something, a key leads to it: once the meeting is over, only to what can still be written.
func TestAPaperLeadsToWhatItLacks(t *testing.T) {
	planned := &Context{M: &meeting.Meeting{Items: []*meeting.Item{{NewItem: meeting.NewItem{Part: meeting.Scores}}}}}
	over := &Context{M: &meeting.Meeting{Adjourned: time.Unix(2, 0)}}
	for _, k := range paper.Kinds() {
		if (Mend(planned, k.Lack) != nil) != (k.Lack != paper.Nothing) {
			t.Errorf("%s: before the end", k.Name)
		}
		if (Mend(over, k.Lack) != nil) != (k.Lack == paper.NoPledge || k.Lack == paper.NoDirective) {
			t.Errorf("%s: after the end", k.Name)
		}
	}
}
