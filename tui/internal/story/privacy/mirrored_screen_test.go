package privacy_test

import (
	"testing"

	"thuky/meeting/lang"
	"thuky/tui/internal/story"
	"thuky/tui/internal/story/storytest"
	"thuky/tui/internal/text"
)

func TestMirroring_AppliesToMeetingThatNeverChoseIt(t *testing.T) {
	s := storytest.TypeOnEmptyPage(t, lang.English, "# Roof", "The roof leaks.", "// walrus", "")
	s.Want("walrus")
	s.Backend.Settings["one-screen"] = []byte("on") // as chosen in another meeting
	s.Restart(story.StartAtHome)
	s.WantNot("walrus")
	s.Press("f9").WantNot("walrus")
}

func TestMirroring_HidesPreviewOfNotes(t *testing.T) {
	s := story.OpenIn(t, lang.English, nil)
	s.Backend.Settings["one-screen"] = []byte("on")
	s.Restart(story.StartAtHome)
	s.Paste("Date: 3 March 2020\n# Staff (confidential)\nThe pelican was late.\n// walrus\n")
	s.Press("enter").WantText(text.PreviewHiddenTitle)
	s.WantNot("pelican", "walrus")
	s.Press("ctrl+r").Want("pelican")
	s.WantNot("walrus")
	s.Press("esc", "enter").WantNot("pelican")
	s.Press("esc").WantText(text.NotesTitle)
}

func TestMirroringQuestion_WarnsOfInputMethods(t *testing.T) {
	s := storytest.InCommittee(t)
	s.Find(text.ProjectorChoose.Label[lang.English])
	s.Press("down", "down")
	s.Want("safer")
	s.Press("down").Want("safer")
}
