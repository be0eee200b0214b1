package walktest_test

import (
	"thuky/meeting"
	"thuky/tui/internal/screen/ui"
	"thuky/tui/internal/story"
	"thuky/tui/internal/story/storytest"
	"thuky/tui/internal/text"
)

// choiceErrands returns the errands for a choice between options, and for a nominee who may be a ballot's own line.
func choiceErrands() []scenario {
	listed := story.WithSetup(storytest.OpenNominations(2), func(s *meeting.Setup) {
		s.Elections = s.Elections[:1]
		s.Elections[0].For = meeting.Options
	})
	return []scenario{
		errand("nominations.ChoiceForm", atItem(meeting.Other), giving(text.ChoiceAdd)),
		errand("nominations.OptionsForm", listed, showing(ui.NominationsScreen, story.Sign("+"))),
		errand("nominations.optionForm", listed, showing(ui.NominationsScreen, "ctrl+e", "enter")),
		errand("dialog.NameQuestion", storytest.OpenNominations(2),
			showing(ui.NominationsScreen, story.Sign("+")), pressing("una de Voss", "enter")),
		errand("names.retype", storytest.OpenNominations(2), showing(ui.NominationsScreen, story.Sign("+")),
			pressing("una de Voss", "enter", "down", "down", "down", "down", "enter")),
		errand("nominations.askAboutBallotLine", storytest.OpenNominations(2),
			showing(ui.NominationsScreen, story.Sign("+")), pasting("Lê Văn Gió", "Không chọn ai"), pressing("f4")),
	}
}
