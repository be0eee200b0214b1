package procedure_test

import (
	"strings"
	"testing"

	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/tui/internal/story"
	"thuky/tui/internal/story/storytest"
	"thuky/tui/internal/text"
)

func TestNextAgenda_ItemLeavesWithItsParts(t *testing.T) {
	t.Parallel()
	const agenda = "1. Membership\n2. New shed\nPaper B, for decision\n2.1 Quotes\nPaper C\n2.2 Paint\n" +
		"3. Outing\nPaper D\n3.1 Coach\n4. Library"
	for name, c := range map[string]struct {
		keys []string
		want string
	}{
		"item": {[]string{"down", "0"}, "1. Membership; 2. Outing; Paper D; 2.1 Coach; 3. Library"},
		"sub-item": {
			[]string{"down", "down", "down", "0"},
			"1. Membership; 2. New shed; Paper B, for decision; 2.1 Paint; 3. Outing; Paper D; 3.1 Coach; 4. Library",
		},
		"item that returns": {
			[]string{"down", "0", "+"},
			"1. Membership; 2. New shed; Paper B, for decision; 3. Outing; Paper D; 3.1 Coach; 4. Library",
		},
	} {
		t.Run(name, func(t *testing.T) {
			first := storytest.PlannedCommittee(t, agenda).M()
			var bodies []meeting.Body
			for _, step := range first.InForce() {
				bodies = append(bodies, step.Body)
			}
			bodies = append(bodies, meeting.ItemBegun{Item: first.Items[0].ID}, meeting.Closed{Draft: true})

			s := story.OpenIn(t, lang.English, bodies)
			s.Find(text.AfterName.Label[lang.English])
			s.Press("f4", "home").Press(c.keys...).Press("f4", "ctrl+u", "10:00 2/2/2030", "ctrl+s")

			var got []string
			for _, it := range storytest.LastMeeting(s).Items {
				got = append(append(got, it.Heading()), it.Slot.Lines...)
			}
			s.Assert(strings.Join(got, "; ") == c.want, "the agenda is %q", strings.Join(got, "; "))
		})
	}
}
