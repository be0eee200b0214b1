package console_test

import (
	"testing"

	"thuky/meeting/lang"
	"thuky/tui/internal/screen/ui"
	"thuky/tui/internal/story"
	"thuky/tui/internal/story/storytest"
)

func TestForm_ClickChoosesOption(t *testing.T) {
	s := story.OpenIn(t, lang.English, story.InEnglish(t, story.Begun(5, 5))).Show(ui.AgendaScreen).Sign("+")
	storytest.FocusField(s, "Type")
	s.Want("● Other")
	for _, option := range []string{"Report", "Discussion", "Other"} {
		storytest.ClickText(s, "○ "+option)
		s.Want("● " + option)
	}
}
