package procedure_test

import (
	"fmt"
	"strings"
	"testing"

	"thuky/data/fixture"
	"thuky/meeting"
	"thuky/meeting/paper"
	"thuky/tui/internal/story"
	"thuky/tui/internal/story/storytest"
	"thuky/tui/internal/text"
)

// withClerk returns a British committee whose only officer is a secretary with the
// position of clerk.
func withClerk() []meeting.Body {
	return story.WithSetup(story.Committee(5), func(s *meeting.Setup) {
		clerk := meeting.Person{Name: "Eve Eggcup", Office: "Clerk"}
		s.Officers = []meeting.Officer{{ID: "clerk", Role: meeting.Secretary, Person: clerk}}
	})
}

// wantSignatures checks the titles and names in the signature blocks of the minutes.
func wantSignatures(s *story.Story, want string) {
	s.T.Helper()
	var blocks []string
	for _, b := range paper.Minutes(s.M()).Signatures {
		blocks = append(blocks, b.Office+": "+b.Name)
	}
	got := strings.Join(blocks, "; ")
	s.Assert(got == want, "the minutes are signed by %q, want %q", got, want)
}

func TestSigners_OwnListHasAnyTitlesOrNobody(t *testing.T) {
	t.Parallel()
	s := story.Open(t, withClerk())
	openList := func() { s.Find("ai ky") }
	openList()
	storytest.Choose(s, "Biên bản Hội nghị", "tự ghi")
	s.Want("Clerk | Eve Eggcup")
	s.Press("tab", "ctrl+end", "enter", "| Lil Lantern", "ctrl+s")
	s.WantError(text.ErrSignerTitle, "| Lil Lantern")
	s.Press("home", "Witness ", "end", "enter", "Staff representative", "ctrl+s")
	wantSignatures(s, "Clerk: Eve Eggcup; Witness: Lil Lantern; Staff representative: ")

	n := 0
	next, err := fixture.NextMeeting(s.M(), func() meeting.ID { n++; return meeting.ID(fmt.Sprint("x", n)) })
	s.Assert(err == nil && strings.Contains(fmt.Sprintf("%+v", next), "{Title:Clerk Name: Role:secretary}"),
		"the next meeting does not take the clerk from its own officers: %v", err)

	s.Press("ctrl+z")
	openList()
	storytest.Choose(s, "Biên bản Hội nghị", "tự ghi")
	s.Press("tab", "ctrl+end", "ctrl+u", "ctrl+s")
	wantSignatures(s, "")
}

func TestSigners_ClosedMeetingHasNoBlankChair(t *testing.T) {
	t.Parallel()
	wantSignatures(story.Open(t, withClerk()), "Chair: ")
	wantSignatures(story.Open(t, append(withClerk(), meeting.Closed{Draft: true})), "Clerk: Eve Eggcup")
}

func TestSigners_OfferNoTellerWithoutTellers(t *testing.T) {
	t.Parallel()
	s := story.Open(t, withClerk())
	s.Find(text.SignersName.Label[0])
	for range meeting.SignerChoices() {
		line := storytest.FocusField(s, paper.Title("minutes")[0])
		s.Assert(!strings.Contains(line, text.SignerChoices[meeting.HeadTellerAndChairSign][0]), "it offers %q", line)
		s.Press("right")
	}
}
