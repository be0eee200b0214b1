package command

import (
	"testing"

	"thuky/data/fixture"
	"thuky/data/place"
	"thuky/meeting/lang"
	"thuky/tui/internal/widget/theme"
)

// The main program and the room view's window save to the same file.
func TestRendererOptions_ChoiceSurvivesOtherPreferences(t *testing.T) {
	fixture.UseHome(t)
	var main, window program
	fixture.Must(t, main.savePreferences(lang.English, ""))
	fixture.Must(t, window.rendererOptions("").SaveBlockLetters(true))
	if saved := place.ReadPreferences(); saved.Lang != "en" {
		t.Errorf("the window has lost the language: %+v", saved)
	}
	fixture.Must(t, main.savePreferences(lang.English, theme.Light))
	if !new(program).rendererOptions("").BlockLetters {
		t.Error("the main program has lost the choice of letters")
	}
}
