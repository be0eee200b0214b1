package procedure_test

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/meeting/paper"
	"thuky/meeting/paper/document"
	"thuky/tui/internal/screen/ui"
	"thuky/tui/internal/story"
	"thuky/tui/internal/story/storytest"
	"thuky/tui/internal/text"
)

// smallMeeting returns the events of a meeting of the type k whose two members
// are present and whose first item is running.
func smallMeeting(k meeting.Template) []meeting.Body {
	n := 0
	setup := k.For("Fernhill Trust").Setup(2020, story.StartTime, func() meeting.ID {
		n++
		return meeting.ID(fmt.Sprint("t", n))
	})
	setup.Units = []meeting.NewUnit{{ID: "u1", Name: "Alma Reed"}, {ID: "u2", Name: "Boris Quill"}}
	return []meeting.Body{
		meeting.Created{Setup: setup},
		meeting.UnitsMarked{Units: []meeting.ID{"u1", "u2"}, Status: meeting.Present},
		meeting.ItemBegun{Item: setup.Items[0].ID},
	}
}

// openBritish opens a smallMeeting of the British meeting type with the given key.
func openBritish(t *testing.T, key string) *story.Story {
	t.Helper()
	return story.OpenIn(t, lang.English,
		smallMeeting(meeting.TemplateOf(key, meeting.TemplatesOf(meeting.Britain, nil))))
}

func TestNewMeeting_SaysThatTypingReplacesTitle(t *testing.T) {
	s := story.OpenIn(t, lang.English, nil, story.StartAtHome)
	s.Press("+", "board", "enter", "f4", "Fernhill Trust", "enter")
	s.WantRow("Title", "Meeting of the Board")
	s.Want(text.FormSelected[lang.English])
	s.Press("right", " 2")
	s.WantRow("Title", "Meeting of the Board 2")
}

func TestMotion_UncountedResultNamesNoMethod(t *testing.T) {
	s := openBritish(t, "board").Press("f5", "That the fee be raised", "ctrl+s", "+", "enter").Declare()
	minutes := fmt.Sprint(paper.Minutes(s.M()).Body)
	s.Assert(strings.Contains(minutes, "Carried.") && !strings.Contains(minutes, "hands"),
		"the minutes are %s", minutes)
}

func TestEditor_MakesResolutionOfTypedParagraph(t *testing.T) {
	const agreed = "Agreed that the fee stays at £10."
	for _, ending := range [][]string{nil, {"enter"}} {
		s := openBritish(t, "board").Show(ui.AgendaScreen).Press("The fee was discussed.", "enter")
		s.Press(agreed).Press(ending...)
		s.Assert(strings.Contains(s.KeyHints(), "Ctrl+K decision"), "the hints are %q", s.KeyHints())
		s.Press("ctrl+k")
		s.Want(text.ResolutionMade[lang.English])
		s.Press("Thanks were given.", "esc")
		decisions := s.M().Decisions
		s.Assert(len(decisions) == 1 && decisions[0].Text == agreed, "the decisions are %v", decisions)
		storytest.WantEntries(s, meeting.ItemSection(s.M().Items[0].ID),
			"The fee was discussed.", agreed, "Thanks were given.")
	}
}

func TestEditor_UndoTurnsResolutionBackIntoParagraph(t *testing.T) {
	s := story.Open(t, storytest.AtReport()).Press("Thống nhất mua máy.", "ctrl+k", "ctrl+z", "esc")
	s.Assert(len(s.M().Decisions) == 0, "the decision remains")
	storytest.WantEntries(s, storytest.ReportItem, "Thống nhất mua máy.")
}

func TestEditor_RecoveryNoticeLeavesKeyHints(t *testing.T) {
	s := story.Open(t, storytest.AtReport()).Press("The Treasurer reported a surplus for the year")
	s.Restart()
	s.Resize(80, 24)
	s.Want("khôi phục", "for the year")
	s.Assert(strings.Contains(s.KeyHints(), "Esc thôi"), "the hints are %q", s.KeyHints())
}

func TestAttendance_PointsToTotalMembership(t *testing.T) {
	s := openBritish(t, "board").Show(ui.AttendanceScreen)
	s.Want("Give a head count")
	s.Press("ctrl+k", "tab", "tab", "tab", "3", "ctrl+s")
	s.Assert(s.M().HeadCount().Members == 3, "the head count is %+v", s.M().HeadCount())
	s.WantNot("Give a head count")
}

func TestElection_IsRemovedWithDelete(t *testing.T) {
	for _, screen := range []string{"4", "5"} {
		s := openBritish(t, "agm").Sign(screen)
		before := len(s.M().Elections)
		if screen == "5" {
			s.WantForSelection("Remove")
		}
		s.Press("delete", "ctrl+y")
		s.Assert(len(s.M().Elections) == before-1, "screen %s: %d of %d elections remain", screen, len(s.M().Elections),
			before)
	}
}

// Only an agenda item keeps its heading if nothing was recorded under it.
func TestMinutes_OmitEmptyFixedSections(t *testing.T) {
	for _, language := range meeting.Languages() {
		for _, k := range meeting.TemplatesOf(language, nil) {
			m := story.Open(t, append(smallMeeting(k), meeting.Closed{Draft: true})).M()
			body := paper.Minutes(m).Body
			for i, block := range body {
				heading, isHeading := block.(document.Heading)
				isItem := func(it *meeting.Item) bool { return strings.Contains(heading.Text, it.Name) }
				if !isHeading || slices.ContainsFunc(m.Items, isItem) {
					continue
				}
				next, nextIsHeading := body[min(i+1, len(body)-1)].(document.Heading)
				if nextIsHeading && next.Level <= heading.Level {
					t.Errorf("%s: nothing is under %q", k.Key, heading.Text)
				}
			}
		}
	}
}
