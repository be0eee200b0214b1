package screen_test

import (
	"strings"
	"testing"

	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/tui/internal/story"
)

// writtenEllipses removes the ellipses that are part of a text, such as a blank
// to fill in, so that those that remain mark a cut.
var writtenEllipses = strings.NewReplacer("……", "", "– …", "", "? …", "", "Dr…", "", ", …)", "")

// wantNoCutBesideSpace fails if the page between the header and the footer cuts
// a text although it ends with empty lines. A page may keep a few lines free so
// that its rows do not jump.
func wantNoCutBesideSpace(s *story.Story) {
	s.T.Helper()
	const headerLines, footerLines, reservedLines = 2, 2, 4
	lines := strings.Split(strings.TrimSuffix(s.Screen(), "\n"), "\n")
	page := lines[headerLines : len(lines)-footerLines]
	hasSpace := strings.Trim(strings.Join(page[len(page)-reservedLines:], ""), " │") == ""
	for _, line := range page {
		s.Assert(!hasSpace || !strings.Contains(writtenEllipses.Replace(line), "…"), "this line is cut: %s", line)
	}
}

func TestScreens_CutNothingWhileThereIsSpace(t *testing.T) {
	t.Parallel()
	for _, scenario := range story.ScreenScenarios() {
		t.Run(scenario.Name, func(t *testing.T) {
			t.Parallel()
			for _, l := range []lang.Lang{lang.Vietnamese, lang.English} {
				s := scenario.Open(t, l)
				if !strings.Contains(s.Screen(), "╭") { // a dialog that fills the width cannot grow
					wantNoCutBesideSpace(s)
					s.Resize(120, 40)
					wantNoCutBesideSpace(s)
				}
				s.Resize(160, 45)
				wantNoCutBesideSpace(s)
			}
		})
	}
}

func TestPoll_ShowsWholeNames(t *testing.T) {
	t.Parallel()
	bodies := meetingOfFlatOwners(meeting.RoundDown)
	created := bodies[0].(meeting.Created)
	for i := range created.Units {
		created.Units[i].Name += ", bà Mẫu Thị Hồng Nhung"
	}
	bodies[0] = created
	s := story.Open(t, bodies)
	s.Press("f5", "Tăng phí dịch vụ", "ctrl+s", "enter")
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
		meeting.DirectiveGiven{NewDirective: meeting.NewDirective{ID: "a1", Text: "Book the hall."}}))
	wantOnce := func(words string) {
		t.Helper()
		for _, size := range [][2]int{{160, 45}, {80, 24}} {
			s.Resize(size[0], size[1])
			page, _, _ := strings.Cut(s.Screen(), " F4 ")
			s.Assert(strings.Count(page, words) == 1, "%q does not appear exactly once at %v", words, size)
		}
	}
	s.Press("6", "home")
	wantOnce("Mend the roof.")
	s.Press("down").Want("▌ Paint the hall")
	s.Press("left")
	wantOnce("Book the hall.")
}

func TestAgenda_LeadGivesWayToTitles(t *testing.T) {
	t.Parallel()
	const title = "Report of the working group on the village hall"
	s := story.OpenIn(t, lang.English, story.WithSetup(story.Created(5), func(setup *meeting.Setup) {
		for _, id := range strings.Fields("a b c d e f") {
			item := meeting.NewItem{ID: meeting.ID(id), Name: title, Part: meeting.Report, Who: "Deputy Treasurer"}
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
	s.Press("8", "enter").Want("│   Vụ Pháp luật hình sự - hành chính")
}

func TestForm_WrapsValueWithoutFocus(t *testing.T) {
	t.Parallel()
	s := story.OpenIn(t, lang.English, story.Begun(5, 5))
	s.Press("+", "Report of the working group on the roof, the gutters and the drains of the pavilion", "tab")
	s.Want("Report of the working group", "pavilion")
}
