package procedure_test

import (
	"slices"
	"strings"
	"testing"

	"thuky/meeting"
	"thuky/meeting/paper"
	"thuky/meeting/tally"
	"thuky/tui/internal/story"
	"thuky/tui/internal/story/storytest"
)

// heldBoard returns the minutes of a board of five whose first item, the roll call, has ended. The
// given number of members came, and prepare may change the set-up.
func heldBoard(t *testing.T, present int, prepare func(*meeting.Setup)) string {
	t.Helper()
	bodies := story.WithSetup(story.Committee(present), func(s *meeting.Setup) {
		s.Info.Quorum, s.Officers = tally.Fraction{Num: 1, Den: 2}, nil
		s.Items[0].Name, s.Items[0].Type = "Apologies", meeting.RollCall
		prepare(s)
	})
	m := storytest.BuildMeeting(t, append(bodies, meeting.ItemBegun{Item: story.ItemID(2)}))
	return storytest.PlainText(paper.Minutes(m))
}

func TestEnglishMinutes_StateQuorumOnceUnlessLacking(t *testing.T) {
	for _, language := range []meeting.Language{meeting.Britain, meeting.America} {
		in := func(s *meeting.Setup) { s.Info.Locale.Language = language }
		if minutes := heldBoard(t, 4, in); strings.Count(strings.ToLower(minutes), "quorum") != 1 {
			t.Errorf("the quorum is not stated once:\n%s", minutes)
		}
		storytest.WantText(t, heldBoard(t, 2, in), "no quorum")
	}

	storytest.WantText(t, heldBoard(t, 4, func(*meeting.Setup) {}), "; quorum 3)", "!attended")
	withItem := heldBoard(t, 4, func(s *meeting.Setup) { s.Items[0].Name = "Quorum" })
	storytest.WantText(t, withItem, "A quorum was present")
}

func TestEnglishMinutes_CallOnlyOfficeHolderSecretary(t *testing.T) {
	others := []string{"Secretary", "Hon. Secretary", "Secretary/Treasurer", "Trustee, Company Secretary"}
	for _, office := range append(others, "", "Social Secretary", "Treasurer") {
		minutes := heldBoard(t, 5, func(s *meeting.Setup) {
			s.Info.Locale.Language, s.Units[1].Representative.Office = meeting.America, office
			taker := meeting.Person{Name: "Di Frost", Office: "Administrator"}
			s.Officers = []meeting.Officer{{ID: "taker", Role: meeting.Secretary, Person: taker}}
		})

		if slices.Contains(others, office) {
			storytest.WantText(t, minutes, "Minutes taken by: Di Frost, Administrator", "Minute taker")
		} else {
			storytest.WantText(t, minutes, "Secretary: Di Frost, Administrator")
		}
	}
}
