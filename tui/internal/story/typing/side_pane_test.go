package typing_test

import (
	"fmt"
	"strings"
	"testing"

	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/tui/internal/screen/ui"
	"thuky/tui/internal/story"
	"thuky/tui/internal/story/storytest"
)

// openPane opens the editor of a committee with two open actions and two of its five
// members present, in a window of the given size.
func openPane(t *testing.T, width, height int) *story.Story {
	t.Helper()
	carried := storytest.CarriedActions("book the hall", "renew the insurance")
	s := story.OpenIn(t, lang.English, append(story.Committee(2), carried))
	s.Resize(width, height)
	return s.Show(ui.AgendaScreen).Press("ctrl+n")
}

func TestPane_ListsAgendaActionsAndPeopleInWideWindow(t *testing.T) {
	s := openPane(t, 160, 45)
	s.Want("Agenda", "Actions · 2 open", "[ ] Priya Nair: book the hall", "People · 2 of 5 present",
		"[✓] Ruth Pemberton", "[ ] Joan Whitby")
	s.Resize(80, 24)
	s.WantNot("book the hall")
}

func TestPane_TicksAndJumpsAtAnyWidth(t *testing.T) {
	for _, size := range [][2]int{{160, 45}, {120, 24}, {80, 24}} {
		s := openPane(t, size[0], size[1])
		s.Press("ctrl+r", "tab", "down", "space")
		s.Want("▸ [✓] Priya Nair: renew", "Actions · 1 open")
		s.Assert(!s.M().Actions[0].Done && s.M().Actions[1].Done, "the wrong action is done")
		s.Press("ctrl+z")
		s.Want("Actions · 2 open")

		s.Press("end", "space", "up").Sign("-")
		units := s.M().Units
		s.Assert(units[4].Status == meeting.Present && units[3].Status == meeting.Excused, "the marks are missing")

		s.Press("home", "down", "down", "enter")
		s.Type("The roof leaks.")
		s.Press("esc")
		s.Assert(s.ItemText(2) == "The roof leaks.", "the third item has %q", s.ItemText(2))
	}
}

func TestPane_SendsTypedTextToMinutes(t *testing.T) {
	s := openPane(t, 160, 45)
	s.Press("ctrl+r", "down")
	s.Type("No report - again")
	s.Press("esc")
	s.Assert(s.ItemText(1) == "No report - again", "the second item has %q", s.ItemText(1))
}

func TestPane_KeepsSelectedRowOfLongListVisible(t *testing.T) {
	var texts []string
	for i := range 60 {
		texts = append(texts, fmt.Sprintf("task %d.", i))
	}
	s := story.OpenIn(t, lang.English, append(story.Committee(2), storytest.CarriedActions(texts...)))
	s.Resize(120, 24)
	s.Show(ui.AgendaScreen).Press("ctrl+n", "ctrl+r", "tab")
	for _, words := range texts {
		s.Want("▸ [ ] Priya Nair: "+words, "Agenda", "People")
		s.WantNot("PgDn")
		s.Press("down")
	}
}

func TestPane_ShowsRoomNothingConfidentialOrPrivate(t *testing.T) {
	events := append(storytest.AfterClosedSession(), storytest.CarriedActions("mua ghế"))
	s := story.OpenMirrored(t, events)
	s.Resize(160, 45)
	s.Show(ui.AgendaScreen).Press("ctrl+n", "f9")
	s.Press("ctrl+r", "ctrl+r") // the first lifts the notice that hides the console
	s.Press("up").WantRow("▸", "4 ")
	s.Press("home")
	for range 20 {
		s.Assert(!storytest.HasMarker(s.Sidebar()), "the sidebar shows a secret")
		s.Press("down")
	}
	s.Press("shift+tab")
	s.Want("▸ [ ] Priya Nair: mua ghế")
	s.Press("f9")
	s.WantStrip("Priya Nair")
	s.WantNot("mua ghế")
}

func TestNextStep_StopsAtOpenActions(t *testing.T) {
	review := meeting.ItemInserted{ID: "r", Name: "Matters arising", Type: meeting.FollowUp}
	events := append(story.Committee(5), storytest.CarriedActions("book the hall"), review,
		meeting.ItemBegun{Item: "r"})
	for _, keys := range [][]string{{story.Show(ui.AgendaScreen)}, {story.Show(ui.AgendaScreen), "ctrl+n"}} {
		s := story.OpenIn(t, lang.English, events).Press(keys...)
		s.Want("Review 1 open action")
		s.Press("f4")
		s.Assert(!strings.Contains(s.NextStepLine(), "Review 1"), "F4 still offers %s", s.NextStepLine())
		s.Press("space")
		s.Assert(s.M().Actions[0].Done, "after %v, the action is still open", keys)
	}
}

func TestNextStep_OffersNoOldActionsWithoutReviewItem(t *testing.T) {
	events := story.WithSetup(story.Committee(5), func(s *meeting.Setup) {
		s.Items, s.Elections, s.Info.Pledge = s.Items[:1], nil, ""
	})
	s := story.OpenIn(t, lang.English, append(events, storytest.CarriedActions("book the hall")))
	s.WantNot("Review 1 open action")
	s.Want("F4  Close the meeting")
}

func TestPane_WrapsLongRows(t *testing.T) {
	carried := storytest.CarriedActions("ask three builders to quote for the pavilion")
	s := story.OpenIn(t, lang.English, append(story.Committee(2), carried))
	s.Resize(120, 33)
	s.Show(ui.AgendaScreen).Press("ctrl+n").Want("[ ] Priya Nair: ask three builders", "to quote for the pavilion")
}

func TestPane_ShowsLongRowInFullIfThereIsSpace(t *testing.T) {
	carried := storytest.CarriedActions(strings.Repeat("ask the roofer for a quote and ", 5) + "report by Michaelmas")
	s := story.OpenIn(t, lang.English, append(story.Committee(2), carried))
	s.Resize(120, 45)
	s.Show(ui.AgendaScreen).Press("ctrl+n").Want("Actions · 1 open", "Michaelmas")
}
