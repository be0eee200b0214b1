package privacy_test

import (
	"strings"
	"testing"

	"thuky/meeting/lang"
	"thuky/tui/internal/screen/ui"
	"thuky/tui/internal/story"
	"thuky/tui/internal/story/storytest"
	"thuky/tui/internal/text"
)

// placesForCutNote opens a meeting at each type of place in which a private note can be typed.
var placesForCutNote = map[string]func(*testing.T) *story.Story{
	"agenda":   func(t *testing.T) *story.Story { return story.Open(t, storytest.AtReport()) },
	"mirrored": func(t *testing.T) *story.Story { return story.OpenMirrored(t, storytest.AtReport()) },
	"count": func(t *testing.T) *story.Story {
		return story.Open(t, story.Counting(5, 5, 3)).Show(ui.VoteScreen).Press("enter")
	},
	"own line": func(t *testing.T) *story.Story {
		return storytest.OpenEditorIn(t, lang.Vietnamese).Press("Mái dột.", "enter")
	},
	"within a sentence": func(t *testing.T) *story.Story {
		return storytest.OpenEditorIn(t, lang.Vietnamese).Press("Mái dột ")
	},
	"motion": func(t *testing.T) *story.Story {
		return storytest.OpenEditorIn(t, lang.Vietnamese).Press("Mái dột.", "enter", "f5", "Mua ngói ")
	},
	"speech": func(t *testing.T) *story.Story {
		s := story.Open(t, story.SpeakersQueued()).Show(ui.SpeakersScreen)
		return s.Press("enter", "ctrl+n", "Tán thành", "enter")
	},
}

func TestRestart_AsksAboutPrivateNoteThatWasCutShort(t *testing.T) {
	t.Parallel()
	notice := text.PrivateNoteAsk[lang.Vietnamese]
	for place, open := range placesForCutNote {
		t.Run(place, func(t *testing.T) {
			t.Parallel()
			s := open(t).Press("// quokka ")
			storytest.ForgetDialogs(s).Restart()
			s.Want(notice, "F4")
			s.Assert(!strings.Contains(s.Footer(), "quokka"), "the footer quotes the note")

			s.Press("wombat", "enter").Want(notice) // typed blind
			s.Restart()
			s.Press("esc", "Cửa hỏng.", "enter").Restart()
			s.WantNot(notice)

			kept := string(s.Backend.Drafts[story.MeetingID+"/"+ui.PrivateNotesDraftKey])
			storytest.WantText(t, kept, "quokka", "wombat")
			storytest.WantText(t, storytest.RecordText(s), "Cửa hỏng.", "!quokka", "!wombat")
		})
	}
}

func TestRestart_ReopenedDialogLacksPrivateNote(t *testing.T) {
	t.Parallel()
	for place, open := range placesForCutNote {
		t.Run(place, func(t *testing.T) {
			t.Parallel()
			s := open(t).Press("// quokka ")
			s.Restart()
			s.Press("Cửa hỏng.", "enter", "f4", "esc", "esc").Restart()
			storytest.WantText(t, storytest.RecordText(s), "!quokka")
		})
	}
}

func TestRestart_HidesTypingThatWasRevealed(t *testing.T) {
	t.Parallel()
	s := story.OpenMirrored(t, storytest.AtReport()).Press("f5", "Mua bàn", "f4", "f4", "quokka xin để lại", "ctrl+r")
	s.Want("quokka")
	s.Restart()
	s.WantNot("quokka")
}

func TestRestart_DoesNotRetypeLineThatBecameNote(t *testing.T) {
	t.Parallel()
	s := story.Open(t, story.SpeakersQueued()).Press("f8", "quokka is wrong", "home", "//", "enter")
	s.Restart()
	s.Press("space", "enter")
	storytest.WantText(t, storytest.RecordText(s), "!quokka")
}

func TestRestart_SaysNothingOfPrivateNoteThatEnterEnded(t *testing.T) {
	t.Parallel()
	for place, open := range placesForCutNote {
		t.Run(place, func(t *testing.T) {
			t.Parallel()
			s := open(t).Press("// quokka", "enter")
			s.Restart()
			s.WantNot(text.PrivateNoteAsk[lang.Vietnamese])
			s.Assert(!strings.Contains(s.Footer(), "quokka"), "the footer quotes the note")
		})
	}
}

func TestRestart_AsksAboutPrivateNoteBehindMenu(t *testing.T) {
	t.Parallel()
	s := story.Open(t, storytest.AtReport()).Press("// quokka", "f2")
	s.Restart()
	s.WantText(text.PrivateNoteAsk)
}

func TestRestart_ContinuesPrivateNoteOnRequest(t *testing.T) {
	t.Parallel()
	s := story.Open(t, storytest.AtReport()).Press("// quokka")
	s.Restart()
	s.Press("f4", "wombat", "enter", "Cửa hỏng.", "enter", "esc")
	storytest.WantText(t, storytest.RecordText(s), "Cửa hỏng.", "!quokka", "!wombat")
}
