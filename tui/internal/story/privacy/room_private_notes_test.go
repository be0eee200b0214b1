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

func TestWriting_PrivateNotesLookAlike(t *testing.T) {
	t.Parallel()
	short, long := storytest.OpenShowingWriting(t, story.Begun(5, 5)),
		storytest.OpenShowingWriting(t, story.Begun(5, 5))
	short.Show(ui.AgendaScreen).Press("Công khai", "enter", "// a")
	long.Show(ui.AgendaScreen).Press("Công khai", "enter", "// một ghi chú dài hơn nhiều")
	for range 2 { // in the control strip, then on the working screen
		long.WantText(text.WritingHiddenPassage)
		long.WantNot("//", text.TagPrivate[lang.Vietnamese])
		long.Assert(long.Screen() == short.Screen(), "a short note looks different:\n%s", short.Screen())
		long.Assert(long.View().Cursor.Position == short.View().Cursor.Position, "the cursor shows the length")
		short.Press("f9")
		long.Press("f9")
	}
}

func TestWriting_FinishedPrivateNoteLeavesNoTrace(t *testing.T) {
	t.Parallel()
	s := storytest.OpenShowingWriting(t, story.Begun(5, 5)).Show(ui.AgendaScreen).
		Press("Trước", "enter", "// zqx", "enter", "Sau")
	without := storytest.OpenShowingWriting(t, story.Begun(5, 5)).Show(ui.AgendaScreen).Press("Trước", "enter", "Sau")
	s.Want("Sau")
	s.Assert(s.Screen() == without.Screen(), "without the note, the screen is\n%s", without.Screen())
	s.Press("esc", "f8").WantText(text.UnfinishedNeedsF9)
	s.WantNot(text.TagPrivate[lang.Vietnamese])
	s.Press("f9").WantText(text.FactCounts, 0, 0)
	s.WantNot(text.TagPrivate[lang.Vietnamese])
}

func TestHiddenNote_EndsWithEnterFromAnyPosition(t *testing.T) {
	t.Parallel()
	for editor, open := range map[string][]string{
		"minutes": {story.Show(ui.AgendaScreen), "space"},
		"speech":  {story.Show(ui.SpeakersScreen), "ctrl+n"},
	} {
		for move, enter := range map[string]string{
			"up": "enter", "home": "enter", "ctrl+left": "enter", "shift+left": "enter", "left": "ctrl+j",
		} {
			t.Run(editor+"/"+move, func(t *testing.T) {
				t.Parallel()
				s := story.OpenMirrored(t, story.SpeakersQueued()).Press(open...).Press("// hỏi lại zqx")
				if move == "up" {
					s.Press("enter", "Trước", "ctrl+r") // the cursor of a hidden text stays still
				}
				s.Press(move).WantStrip(text.PrivateNoteStrip[lang.Vietnamese])
				s.Press(enter, "Công khai", "esc")
				record := storytest.RecordText(s)
				s.Assert(strings.Contains(record, "Công khai"), "the text after the note is not recorded")
				s.Assert(!strings.Contains(record, "zqx"), "the note is recorded")
				s.Assert(strings.Contains(savedNotes(s), `"// hỏi lại zqx"`), "the notes are %s", savedNotes(s))
			})
		}
	}
}

func TestNextStep_SavesMirroredNoteWithoutShowingIt(t *testing.T) {
	s := story.Open(t, story.Begun(5, 5))
	s.UseOneScreen()
	s.Press("space", "bí mật", "f4")
	s.WantNot("bí mật")
	s.Assert(s.ItemText(0) == "bí mật", "the note is %q", s.ItemText(0))

	for _, keys := range [][]string{{"esc", "space", "f4"}, {"esc", story.Show(ui.MinutesScreen), "f4"}, {"f3", "f4"}} {
		s.Press(keys...)
		s.WantNot("bí mật", "Bí mật")
	}
}

func TestNextStep_SavesNoteUnderRoomViewWithoutShowingIt(t *testing.T) {
	s := story.Open(t, story.Begun(5, 5)).Press("f9", "space", "bí mật", "f4")
	s.WantNot("bí mật")
	s.Assert(s.ItemText(0) == "bí mật", "the note is %q", s.ItemText(0))
}
