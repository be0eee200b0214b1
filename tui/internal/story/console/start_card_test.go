package console_test

import (
	"strings"
	"testing"

	tea "charm.land/bubbletea/v2"

	"thuky/meeting/lang"
	"thuky/tui/internal/story"
	"thuky/tui/internal/story/storytest"
	"thuky/tui/internal/text"
)

func TestStartCard_DescribesEachRowAtEverySize(t *testing.T) {
	t.Parallel()
	for _, l := range []lang.Lang{lang.Vietnamese, lang.English} {
		s := story.OpenIn(t, l, nil)
		for _, size := range [][2]int{{60, 18}, {80, 24}, {140, 40}} {
			s.Resize(size[0], size[1])
			s.Press("pgdown", "home")
			for _, row := range []*text.Command{text.HomePage, text.HomeAdd, text.OpenFileName, text.HomeDemo} {
				s.Want(row.StartNote[l])
				s.Assert(strings.Count(s.Framed(), "╭") == 1, "there is not one card")
				s.Press("down")
			}
		}
	}
}

func TestStartCard_TakesClickAndGivesWayToDialog(t *testing.T) {
	t.Parallel()
	s := story.OpenIn(t, lang.English, nil)
	s.Resize(140, 50)
	storytest.ClickText(s, "such as an AGM")
	s.Want("Choose a meeting type", text.StartMotto[lang.English])
	s.WantNot("Try the demo")
}

func TestFooter_TakesSecondClickOnF4BelowDialog(t *testing.T) {
	t.Parallel()
	s := story.OpenIn(t, lang.English, nil)
	for _, want := range []string{"Choose a meeting type", "Your agenda"} {
		s.Wait(3)
		s.Send(tea.MouseClickMsg{X: 3, Y: 22, Button: tea.MouseLeft})
		s.Want(want)
	}
}
