package procedure_test

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/tui/internal/screen/ui"
	"thuky/tui/internal/story"
	"thuky/tui/internal/story/storytest"
)

const pastedOutline = "1. Welcome\n2. Reports\n   a. Chair\n   b. Treasurer\n" +
	"3. Planning\n   3.1 Barn\n   3.2 Oak\n4. Close\n"

// wantOutline fails the test unless the agenda has the given headings, each with
// a ">" for every level above it.
func wantOutline(s *story.Story, want string) {
	s.T.Helper()
	var headings []string
	for _, it := range s.M().Items {
		headings = append(headings, strings.Repeat(">", it.Level-1)+it.Heading())
	}
	got := strings.Join(headings, "; ")
	s.Assert(got == want, "the outline is\n%s, want\n%s", got, want)
}

func TestOutline_PasteKeepsLevelsAndLabels(t *testing.T) {
	for pasted, want := range map[string]string{
		pastedOutline: "1. Welcome; 2. Reports; >a. Chair; >b. Treasurer; 3. Planning; >3.1 Barn; >3.2 Oak; 4. Close",

		"I. Call to Order\nII. Roll Call\n":             "I. Call to Order; II. Roll Call",
		"0.\tWelcome\tChair\n1.\tReports\n":             "0. Welcome; 1. Reports",
		"- Welcome\n- Reports\n  - Chair\n    - Hall":   "1. Welcome; 2. Reports; >2.1 Chair; >>2.1.1 Hall",
		"Welcome\nReports\n\tChair\nClose":              "1. Welcome; 2. Reports; >2.1 Chair; 3. Close",
		"5\tA. Welcome\tChair\n15\t1) Hedges\tClerk\n":  "A. Welcome; >1) Hedges",
		"2. Reports\n  1. Chair\n    a) Hall\n3. Close": "2. Reports; >1. Chair; >>a) Hall; 3. Close",
	} {
		wantOutline(storytest.PlannedCommittee(t, pasted), want)
	}
}

func TestOutline_PasteIsDrawnAndUndoneAsOne(t *testing.T) {
	s := storytest.PlannedCommittee(t, pastedOutline)
	column := func(name string) int { before, _, _ := strings.Cut(s.LineWith(name), name); return len(before) }
	s.Assert(column("3.1 Barn") == column("Planning")+2, "the sub-item is not indented")
	s.WantRow("Planning", "3. Planning")
	s.Assert(s.M().Items[1].Minutes+s.M().Items[2].Minutes == 0, "an item has a duration that nobody gave")
	s.Press("ctrl+z")
	s.Assert(len(s.M().Items) == 5 && !s.M().HasCustomAgendaNumbering(), "one undo did not restore the agenda")
}

func TestOutline_LabelsCanBePastedBetweenBars(t *testing.T) {
	s := storytest.PlannedCommittee(t, "Welcome\nClose\n10 | 0. Prayer\n5 | IV. Planning | Clerk\n3.1 Barn")
	labels := ""
	for _, it := range s.M().Items {
		labels += fmt.Sprintf("%s|%s|%d ", it.Label, it.Name, it.Minutes)
	}
	s.Assert(labels == "|Welcome|0 |Close|0 0.|Prayer|10 IV.|Planning|5 3.1|Barn|0 ", "the items are %s", labels)
}

// Lines of text cannot express every outline, but must not change it for that
// reason.
func TestOutline_PasteKeepsWhatItCannotExpress(t *testing.T) {
	s := storytest.PlannedCommittee(t, "1. Welcome\n2. Reports\n3. Close").Press("down", "ctrl+right", "down", "ctrl+e")
	s.Fill(story.Keep, story.Keep, story.Keep, "Part B")
	const same = "0 | 1. Welcome |\n0 | 2. Reports |\n0 | Part B Close |"
	s.Paste(same)
	s.WantNoEvents(func() { s.Press("ctrl+s") })
	s.Paste(same + " Chair")
	s.Press("ctrl+s")
	wantOutline(s, "1. Welcome; >2. Reports; Part B Close")
	s.Assert(s.M().Items[2].Name == "Close" && s.M().Items[2].Who == "Chair", "the item is %+v", s.M().Items[2])
}

func TestOutline_KeysIndentMoveAndInsert(t *testing.T) {
	s := storytest.PlannedCommittee(t, "Welcome\nReports\nChair\nHall\nClose").Press("ctrl+right")
	s.Want("a sub-item needs")
	s.Press("down", "down", "shift+right", "down", "ctrl+right", "ctrl+right")
	wantOutline(s, "1. Welcome; 2. Reports; >2.1 Chair; >>2.1.1 Hall; 3. Close")
	s.Press("shift+left", "ctrl+up")
	wantOutline(s, "1. Welcome; 2. Reports; >2.1 Hall; >2.2 Chair; 3. Close")
	s.Press("ctrl+up")
	s.Want("moves only within its item")
	s.Press("up", "ctrl+up", "+")
	s.Fill("Apologies")
	s.Press("up", "up", "up") // from the new item back to Reports
	s.Find("sub-item")
	s.Fill("Clerk", story.Keep, story.Keep, "c)")
	wantOutline(s, "1. Reports; >1.1 Hall; >1.2 Chair; >c) Clerk; 2. Apologies; 3. Welcome; 4. Close")
	s.Press("ctrl+z", "down", "down", "+")
	s.Fill("Treasurer")
	wantOutline(s, "1. Reports; >1.1 Hall; >1.2 Chair; >1.3 Treasurer; 2. Apologies; 3. Welcome; 4. Close")
	s.WantNoEvents(func() { s.Press("right") })
	s.Want("Ruth Pemberton") // Right still switches screens
}

func TestOutline_RelabelsAndSwitchesNumberingOff(t *testing.T) {
	s := storytest.PlannedCommittee(t, "Welcome\nReports").Press("ctrl+e")
	s.Fill("Prayer", story.Keep, story.Keep, strings.Repeat("x", meeting.MaxLabel+1))
	s.Want("The label is too long")
	s.Fill("0.")
	wantOutline(s, "0. Prayer; 1. Reports")
	s.Press("ctrl+z")
	wantOutline(s, "1. Welcome; 2. Reports")
	s.Press("ctrl+y")
	s.Press("f2", "numbering off", "enter", "right", "ctrl+s")
	wantOutline(s, "0. Prayer; Reports")
	s.Press("f2", "clear the labels", "enter", "right", "enter")
	wantOutline(s, "Prayer; Reports")
	s.Press("f2", "numbering on", "enter", "right", "enter")
	wantOutline(s, "1. Prayer; 2. Reports")
}

// outlined returns a running meeting whose items 3 and 4 are sub-items of item 2.
func outlined(unnumbered bool) []meeting.Body {
	outline := meeting.OutlineSet{Unnumbered: unnumbered}
	for i, level := range []int{1, 1, 2, 2, 1} {
		outline.Items = append(outline.Items, meeting.OutlineItem{Item: story.ItemID(i + 1), Level: level})
	}
	return slices.Insert(story.Committee(5), 1, meeting.Body(outline))
}

func TestOutline_SubItemsAreNamedEverywhere(t *testing.T) {
	s := story.OpenIn(t, lang.English, outlined(false))
	s.Want("Start item 2.1: Thảo luận")
	s.Press("f4", "esc")
	s.Want("Item 2.1 / 3", "▶ 2.1 · Thảo luận")
	s.Find("interest")
	s.Press("down", "enter")
	s.Want("2. Báo cáo tổng kết › 2.1 Thảo luận")
	s.Press("esc", "f8")
	s.Want("2 items") // the heading is not waiting
	s.Press("esc", "f9")
	s.WantRoom("item", "Báo cáo tổng kết", "Thảo luận")
}

func TestOutline_UnnumberedItemsHaveOnlyNames(t *testing.T) {
	s := story.OpenIn(t, lang.English, outlined(true))
	s.Want("Start item: Thảo luận")
	s.Press("f4", "1")
	s.Want("▶ Thảo luận")
	s.WantNot("Item ")
	s.Press("f9")
	s.WantRoom("item", "Báo cáo tổng kết", "Thảo luận")
}

func TestOutline_LeavesItemOutOfMinutes(t *testing.T) {
	s := story.Open(t, story.Begun(5, 5)).Show(ui.AgendaScreen).Press("down")
	s.WantNoEvents(func() { s.Press("delete", "esc") })
	s.Press("delete", "enter")
	s.WantRow("Báo cáo tổng kết", "✗")
	s.Want("Bắt đầu mục 3")
	s.Press("delete")
	s.Want("Bắt đầu mục 2")

	s.Press("enter", "down", "enter", "f8", "enter")
	s.WantMinutes("Báo cáo tổng kết")
	s.Show(ui.AgendaScreen).Press("home", "down", "delete", "enter")
	s.Assert(!strings.Contains(s.MinutesText(), "Báo cáo tổng kết"), "the minutes still have the item")
}

func TestOutline_RemovalSaysWhatBecomesOfText(t *testing.T) {
	s := story.OpenIn(t, lang.English, append(story.Committee(5)[:1:1],
		storytest.TypedText(story.ItemID(1), "Apologies came by post."),
		meeting.ItemNoted{Item: story.ItemID(2), Note: "An old note."}))
	s.Press("delete")
	s.Want("Its text stays")
	s.WantNot("with its note")
	s.Press("ctrl+y")
	texts := s.M().TypedTextsInSection(meeting.OtherSection)
	s.Assert(len(texts) == 1 && texts[0].Lines[0] == "Apologies came by post.", "other business has %v", texts)

	s.Paste("1. Welcome\n  a) Guests\n")
	s.WantNoEvents(func() { s.Press("ctrl+s") })
	s.Want("will be removed with its note")
	s.Press("ctrl+y")
	wantOutline(s, "1. Welcome; >a) Guests")
	s.Find("the agenda")
	s.WantNoEvents(func() { s.Press("ctrl+s") }) // no draft of the paste is left
}

func TestAgenda_NewItemsKeepTheirOrder(t *testing.T) {
	s := storytest.PlannedCommittee(t, "1. Welcome\n2. Close").Press("home", "+")
	s.Want("Duration")
	s.Press("Roof", "ctrl+s", "+", "Lift", "ctrl+s", "+", "Bins", "ctrl+s")
	for i, want := range []string{"Welcome", "Roof", "Lift", "Bins", "Close"} {
		got := s.M().Items[i].Name
		s.Assert(got == want, "item %d is %q, want %q", i+1, got, want)
	}
}
