package console_test

import (
	"strings"
	"testing"

	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/meeting/seeded"
	"thuky/tui/internal/story"
	"thuky/tui/internal/story/kit"
)

// splitColumns returns the text on each side of the rule between the panes of screen.
func splitColumns(screen string) (left, right string) {
	for line := range strings.SplitSeq(screen, "\n") {
		before, after, _ := strings.Cut(line, "│")
		left, right = left+before+"\n", right+after+"\n"
	}
	return left, right
}

func TestScreens_AreFramedAtEverySize(t *testing.T) {
	t.Parallel()
	for _, scenario := range seeded.Sample(story.ScreenScenarios()) {
		s := scenario.Open(t, lang.Vietnamese)
		for _, size := range [][2]int{{60, 18}, {80, 24}, {110, 18}, {140, 40}} {
			s.Resize(size[0], size[1])
			screen := s.Framed()
			from, to := strings.Index(screen, "\n╭"), strings.LastIndex(screen, "╯\n")
			s.Assert(from > 0 && to > from, "%s has no frame at %v", scenario.Name, size)
			for line := range strings.SplitSeq(screen[from+1:to]+"╯", "\n") {
				cells := []rune(line)
				s.Assert(len(cells) == size[0] && strings.ContainsRune("╮│╯", cells[size[0]-1]), "ragged: %s", line)
			}
		}
	}
}

// openEmphasised opens a wide window on a meeting whose texts have bold words.
func openEmphasised(t *testing.T) *story.Story {
	t.Helper()
	action := meeting.NewDirective{ID: "a1", Text: "Book the **hall**.", Owner: story.MemberNames[0]}
	s := story.Open(t, append(story.Begun(5, 4),
		meeting.DirectiveGiven{NewDirective: action},
		meeting.DecisionMade{ID: "d1", Text: "Mend the **roof**."}))
	s.Press("1", "ctrl+n", "It **leaks** badly.", "esc").Resize(140, 40)
	return s
}

func TestPreviews_DescribeSelectionToSecretaryOnly(t *testing.T) {
	t.Parallel()
	s := openEmphasised(t)
	for _, isShown := range []bool{true, false} {
		for screen, words := range map[string]string{"1": "leaks badly", "2": "[ ] Book the hall", "6": "leaks badly"} {
			_, side := splitColumns(s.Press(screen, "home").Screen())
			s.Assert(strings.Contains(side, words) == isShown, "%q is shown: %v", words, !isShown)
		}
		s.UseOneScreen()
		s.Resize(140, 40)
	}
}

func TestPreview_FollowsClicksAndEvents(t *testing.T) {
	t.Parallel()
	s := openEmphasised(t).Press("2", "home")
	s.Want("[ ] Book the hall")
	kit.ClickText(s, story.MemberNames[2])
	s.WantNot("[ ] Book the hall")
	s.Press("home").Want("[ ] Book the hall")
	s.Press("6", "left", "space", "2").WantNot("[ ] Book the hall")
}

func TestEmphasis_IsMarkedOnlyInEditedLine(t *testing.T) {
	t.Parallel()
	for _, width := range []int{80, 140} {
		s := openEmphasised(t)
		s.Resize(width, 40)
		s.Press("1", "ctrl+n", "end", "enter", "A **new** line", "enter", "More").Want("A new line")
		s.WantNot("**")
		for _, key := range []string{"esc", "2", "6", "left", "7", "f3", "up", "up", "down", "down", "down"} {
			s.Press(key).WantNot("**")
		}
		s.Restart(story.StartAtHome)
		for range 4 {
			s.Press("tab").WantNot("**")
		}
	}
}

func TestPeople_PresentAreBrighterThanOthers(t *testing.T) {
	t.Parallel()
	s := story.Open(t, story.Begun(5, 4)).Press("2", "home")
	dim, _, _ := strings.Cut(s.App.Theme.Dim.Render("x"), "x")
	view := s.View().Content
	s.Assert(!strings.Contains(view, dim+"   4 ") && strings.Contains(view, dim+"   5 "), "the wrong row is dim")
}
