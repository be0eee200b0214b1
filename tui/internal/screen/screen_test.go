package screen_test

import (
	"testing"

	"thuky/tui/internal/story"
)

func TestScreens(t *testing.T) { story.CheckGoldens(t, story.ScreenScenarios()) }
