package console_test

import (
	"slices"
	"strconv"
	"strings"
	"testing"

	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/meeting/seeded"
	"thuky/tui/internal/screen/ui"
	"thuky/tui/internal/story"
	"thuky/tui/internal/story/storytest"
)

// writtenEllipses removes the ellipses that are part of a text, such as a blank
// to fill in, so that those that remain mark a cut.
var writtenEllipses = strings.NewReplacer("……", "", "? …", "", "Dr…", "", ", …)", "")

// wantNoCutBesideSpace fails if the main pane cuts a text although it has many empty lines.
// It may keep a few lines free so that its rows do not jump.
func wantNoCutBesideSpace(s *story.Story) {
	s.T.Helper()
	const reservedLines = 4
	pane := s.MainPane()
	hasSpace := strings.Contains(pane, strings.Repeat("\n", reservedLines+1))
	s.Assert(!hasSpace || !strings.Contains(writtenEllipses.Replace(pane), "…"), "a line is cut")
}

func TestScreens_CutNothingWhileThereIsSpace(t *testing.T) {
	t.Parallel()
	for _, scenario := range seeded.Sample(story.ScreenScenarios()) {
		t.Run(scenario.Name, func(t *testing.T) {
			t.Parallel()
			for _, l := range []lang.Lang{lang.Vietnamese, lang.English} {
				s := scenario.Open(t, l)
				if !strings.Contains(s.Screen(), "╭") { // a dialog has the width of the main column
					wantNoCutBesideSpace(s)
					s.Resize(120, 40)
					wantNoCutBesideSpace(s)
					s.Resize(160, 45)
					wantNoCutBesideSpace(s)
				}
			}
		})
	}
}

func TestPoll_ShowsWholeNames(t *testing.T) {
	t.Parallel()
	bodies := storytest.MeetingOfFlatOwners(meeting.RoundDown)
	created := bodies[0].(meeting.Created)
	for i := range created.Units {
		created.Units[i].Name += ", bà Mẫu Thị Hồng Nhung"
	}
	bodies[0] = created
	s := story.Open(t, bodies)
	s.Press("f5", "Tăng phí dịch vụ").StartPlannedVote().Press("down", "enter")
	for _, width := range []int{80, 120, 160} {
		s.Resize(width, 30)
		s.WantRow("Chủ căn hộ 03, bà Mẫu Thị Hồng Nhung", "✓")
	}
}

func TestDecisions_RepeatsOnlyWordsThatTheRowCuts(t *testing.T) {
	t.Parallel()
	s := story.OpenIn(t, lang.English, append(story.Begun(5, 5),
		meeting.DecisionMade{ID: "d1", Text: "Mend the roof."},
		meeting.DecisionMade{ID: "d2", Text: "Paint " + strings.Repeat("the hall and ", 150) + "the gate."},
		meeting.ActionGiven{ID: "a1", Text: "Book the hall."}))
	wantOnce := func(words string) {
		t.Helper()
		for _, size := range [][2]int{{160, 45}, {80, 24}} {
			s.Resize(size[0], size[1])
			page := s.MainPane()
			isOnce := strings.Count(page, words) == 1 && !strings.Contains(page, "▌ "+words)
			s.Assert(isOnce, "%q does not appear exactly once at %v", words, size)
		}
	}
	s.Show(ui.DecisionsScreen).Press("home")
	wantOnce("Mend the roof.")
	s.Press("down").Want("▌ Paint the hall")
	s.Press("left")
	wantOnce("Book the hall.")
}

func TestAgenda_LeadGivesWayToTitles(t *testing.T) {
	t.Parallel()
	const title = "Report of the working group on the village hall"
	s := story.OpenIn(t, lang.English, story.WithSetup(story.Created(5), func(setup *meeting.Setup) {
		for id := range strings.FieldsSeq("a b c d e f") {
			item := meeting.NewItem{ID: meeting.ID(id), Name: title, Type: meeting.Report, Who: "Deputy Treasurer"}
			setup.Items = append(setup.Items, item)
		}
	}))
	s.Want(title)
	s.WantNot("Deputy Treasurer")
	s.Resize(100, 24)
	s.WantRow(title, "Deputy Treasurer")
}

func TestScoresGrid_NarrowsColumnsForNames(t *testing.T) {
	t.Parallel()
	s := story.Open(t, story.WithScores(story.Begun(13, 12)))
	s.Show(ui.ScoresScreen).Press("enter").Want("│   Vụ Pháp luật hình sự - hành chính")
}

func TestForm_WrapsValueWithoutFocus(t *testing.T) {
	t.Parallel()
	s := story.OpenIn(t, lang.English, story.Begun(5, 5))
	s.Sign("+").Press("Report of the working group on the roof, the gutters and the drains of the pavilion", "tab")
	s.Want("Report of the working group", "pavilion")
}

// openActions opens the list of actions, of which there is one for each text.
func openActions(t *testing.T, owner string, texts ...string) *story.Story {
	t.Helper()
	bodies := story.Begun(5, 5)
	for i, words := range texts {
		action := meeting.NewAction{ID: meeting.ID("a" + strconv.Itoa(i)), Text: words, Owner: owner}
		bodies = append(bodies, meeting.ActionGiven{NewAction: action})
	}
	return story.OpenIn(t, lang.English, bodies).Show(ui.DecisionsScreen).Press("left")
}

func TestActions_BreakNoOwnersName(t *testing.T) {
	t.Parallel()
	const surname = "Featherstonehaugh-Brown"
	s := openActions(t, "Alexandra "+surname, "Book the hall.", strings.Repeat("Paint the gate. ", 8)+"Soon.")
	for _, width := range []int{80, 120} {
		s.Resize(width, 30)
		s.Assert(strings.Count(s.MainPane(), surname) == 3, "the name is not whole in both rows and the detail")
	}
}

func TestActions_UseLinesBelowShortList(t *testing.T) {
	t.Parallel()
	s := openActions(t, "Ann", slices.Repeat([]string{strings.Repeat("Paint the gate. ", 4) + "Soon."}, 6)...)
	page, _, _ := strings.Cut(s.Screen(), s.NextStepLine())
	s.Assert(strings.Count(page, "Soon.") == 6, "a row is cut")
}

func TestActions_WarnOnlyOfWhatIsMissing(t *testing.T) {
	t.Parallel()
	s := openActions(t, "Ann", "Book the hall.")
	s.Want("! 1 with no due date")
	s.WantNot("no owner")
	openActions(t, "", "Book the hall.").Want("! 1 with no owner · 1 with no due date")
}

func TestMinutes_ListMissingDetailsOnce(t *testing.T) {
	t.Parallel()
	s := story.OpenIn(t, lang.English, story.WithSetup(story.Begun(5, 5), func(setup *meeting.Setup) {
		setup.Info.Place = ""
	})).Show(ui.MinutesScreen)
	for _, width := range []int{100, 160} {
		s.Resize(width, 30)
		s.Assert(strings.Count(s.Screen(), "no place") == 1, "the warning does not appear exactly once")
	}
}

func TestAgenda_FinishedHeadingHasNoDuration(t *testing.T) {
	t.Parallel()
	s := storytest.PlannedCommittee(t, "1. Reports\n   1.1 Accounts\n2. Roof\n")
	items := s.M().Items
	s.Backend.Record(t, story.MeetingID, s.Clock,
		meeting.ItemBegun{Item: items[0].ID}, meeting.ItemBegun{Item: items[1].ID})
	s.Restart()
	s.Show(ui.AgendaScreen).WantRow("1. Reports", "✓")
	s.Assert(!strings.Contains(s.LineWith("1. Reports"), " 0 "), "the heading has a duration")
}
