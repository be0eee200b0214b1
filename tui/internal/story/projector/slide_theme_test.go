package projector_test

import (
	"strings"
	"testing"

	tea "charm.land/bubbletea/v2"
	"github.com/charmbracelet/colorprofile"

	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/tui"
	"thuky/tui/internal/story"
	"thuky/tui/internal/widget/theme"
)

// hasRedBackground reports whether the terminal shows the red of the ceremony
// theme.
func hasRedBackground(s *story.Story) bool { return strings.Contains(s.App.View().Content, "48;5;88") }

func TestSlideTheme_DefaultFollowsLanguageAndLegibility(t *testing.T) {
	for _, c := range []struct {
		language      lang.Lang
		console, want theme.Name
	}{
		{lang.Vietnamese, theme.Auto, theme.Ceremony},
		{lang.Vietnamese, theme.Dark, theme.Ceremony},
		{lang.Vietnamese, theme.Light, theme.Light},
		{lang.Vietnamese, theme.Contrast, theme.Contrast},
		{lang.English, theme.Auto, theme.Dark},
	} {
		window := &story.RoomRecorder{}
		s := story.Scenario{Events: story.Begun(5, 5)}.Open(t, c.language, func(o *tui.Options) {
			o.Theme, o.RoomPublisher = c.console, window
		})
		s.Assert(!hasRedBackground(s), "%+v: the working view is red", c)
		s.Press("f9")
		sent := window.Views[len(window.Views)-1].Theme
		s.Assert(sent == c.want && hasRedBackground(s) == (c.want == theme.Ceremony), "%+v: the slide is %s", c, sent)
	}
}

func TestSlideTheme_ChoiceIsSaved(t *testing.T) {
	s := story.Open(t, story.Begun(5, 5))
	s.Find("mau trang chieu")
	s.Press("sang", "enter")
	s.Restart()
	p, _ := s.App.RoomPicture()
	s.Assert(p.Colours == theme.Light && s.App.ThemeName == theme.Dark, "the slide is %s", p.Colours)
}

func TestSlideTheme_NeedsMoreThanSixteenColours(t *testing.T) {
	s := story.Open(t, story.Begun(5, 5)).Press("f9")
	s.Send(tea.ColorProfileMsg{Profile: colorprofile.ANSI256})
	s.Assert(hasRedBackground(s), "the slide is not red in 256 colours")
	s.Send(tea.ColorProfileMsg{Profile: colorprofile.ANSI})
	s.Assert(!hasRedBackground(s), "the slide is red in 16 colours")
}

func TestSlideTheme_EnglishConferenceIsRed(t *testing.T) {
	pledge := meeting.ItemInserted{ID: "pledge", Name: "Pledge", Type: meeting.Pledging}
	s := story.Open(t, append(story.InEnglish(t, story.Begun(5, 5)), pledge)).Press("f9")
	s.Assert(hasRedBackground(s), "the slide is not red")
}
