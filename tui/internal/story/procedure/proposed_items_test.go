package procedure_test

import (
	"slices"
	"strings"
	"testing"

	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/tui/internal/story"
	"thuky/tui/internal/story/storytest"
	"thuky/tui/internal/text"
)

// closedBoard returns a closed board meeting. Of its five items, the first began, the
// second was renamed, the third and fourth were skipped, and the last was not touched.
func closedBoard(defaults ...meeting.Body) []meeting.Body {
	events := story.WithSetup(story.Committee(5), func(s *meeting.Setup) {
		s.Elections, s.Info.Settings.Every = nil, meeting.Monthly
		for i, name := range []string{"Welcome", "Reports", "Grants", "Premises", "Publicity"} {
			s.Items[i].Name, s.Items[i].Type = name, meeting.Other
		}
	})
	return append(slices.Insert(events, 1, defaults...),
		meeting.ItemChanged{ID: story.ItemID(2), Name: "Accounts", Type: meeting.Other},
		meeting.ItemSkipped{Item: story.ItemID(3)}, meeting.ItemSkipped{Item: story.ItemID(4), Reason: "no survey yet"},
		meeting.Closed{Draft: true})
}

func wantHeadingsPrinted(s *story.Story, minutes string, printed map[string]bool) {
	s.T.Helper()
	for heading, want := range printed {
		s.Assert(strings.Contains(minutes, heading) == want, "%q printed: %v, in:\n%s", heading, !want, minutes)
	}
}

func TestMinutes_OmitUnusedProposedItems(t *testing.T) {
	s := story.OpenIn(t, lang.English, closedBoard(meeting.Templates()[0].Defaults()))
	wantHeadingsPrinted(s, storytest.MinutesAsMarkdown(t, s.M()),
		map[string]bool{"Welcome": true, "Accounts": true, "Grants": false, "Premises": true, "Publicity": false})

	storytest.CreateNext(s, lang.English, "")
	next := storytest.LastMeeting(s)
	footing := func(i int) meeting.Footing { return next.Footing(meeting.DefaultAgenda, next.Items[i].ID) }
	s.Assert(footing(0) != meeting.OnlyProposed && footing(4) == meeting.OnlyProposed, "the wrong items are proposals")
}

func TestMinutes_KeepUnusedItemsThatWereNotProposals(t *testing.T) {
	s := story.OpenIn(t, lang.English, closedBoard())
	wantHeadingsPrinted(s, storytest.MinutesAsMarkdown(t, s.M()), map[string]bool{"Grants": true, "Publicity": true})
}

func TestMinutes_OmitUnusedHeadingsOfLastPage(t *testing.T) {
	s := storytest.HoldNextPage(t).Press("ctrl+r", "down", "down", "enter", "// ask Dev", "enter")
	s.Press("ctrl+r", "down", "Rents stay.", "f8")
	s.WantNot("not reached", "approv")
	s.Press("enter")
	wantHeadingsPrinted(s, storytest.MinutesAsMarkdown(t, storytest.LastMeeting(s)), map[string]bool{
		"Minutes of 18": false, "book the hall": true, "Water": false,
		"# Rents": true, "Spring tidy": false,
	})
	s.Resize(80, 60)
	s.Press("1", "ctrl+n").Want("// ask Dev")
}

func TestReviewDetails_DoesNotOpenOnQuorum(t *testing.T) {
	planned := story.WithSetup(story.Committee(0)[:1], func(s *meeting.Setup) { s.Elections = nil })
	s := story.OpenIn(t, lang.English, planned)
	storytest.OpenChecklistRow(s, text.PrepareLetterhead)
	s.Want("Quorum")
	s.Assert(!strings.Contains(s.LineWith("Quorum"), "▸"), "the form opens on the quorum")
	s.WantNot(story.Truncate(text.QuorumHint[lang.English], 30))
}
