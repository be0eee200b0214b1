package privacy_test

import (
	"strings"
	"testing"

	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/meeting/seeded"
	"thuky/tui/internal/screen/ui"
	"thuky/tui/internal/story"
	"thuky/tui/internal/story/storytest"
	"thuky/tui/internal/text"
)

func TestPrivateNote_LeavesInterruptedLineWhole(t *testing.T) {
	t.Parallel()
	for _, line := range seeded.Sample([]string{
		"The roof leaks.^", "The roof ^leaks.", "Tiles and/or slates^ fell.", "Reed said:^ no.", "- Tiles^\nSlates",
		"Agreed: to mend^ it.", "Action: Alma Reed^ to ring.", "# The ^drains", "Apologies: Dev^ Moss",
		"Agreed:\n- to mend^ it\nto pay", "| a^ | b |", "The staff file:^ lost.", "Option B:^ no.", "See www.kite.test.^",
	}) {
		minutes := func(note string) (printed, notes string) {
			s := storytest.TypeOnEmptyPage(t, lang.English, "Present: Alma Reed (chair), Boris Quill", "# Roof",
				strings.Replace(line, "^", note, 1), "Noted.").Press("esc")
			return storytest.PrintedMinutes(s), savedNotes(s)
		}
		want, _ := minutes("")
		if got, notes := minutes("// walrus\n"); got != want || !strings.Contains(notes, "// walrus") {
			t.Errorf("%q has the notes %s, and prints\n%s\nwant\n%s", line, notes, got, want)
		}
	}
}

func TestUndo_ReopensEmptyConfidentialItemUnasked(t *testing.T) {
	s := story.Open(t, story.Begun(5, 5)).Choose(text.ConfidentialName).Press("Nhân sự", "f4")
	s.Assert(!s.Press("ctrl+z").M().HasClosedSession(), "undo has stopped")
	s.Assert(s.Press("ctrl+y").M().HasClosedSession(), "redo has stopped")
}

func TestUndo_StopsTypingAfterLeavingConfidentialItem(t *testing.T) {
	begun := meeting.ItemBegun{Item: story.ItemID(2)}
	for _, last := range [][]meeting.Body{{storytest.SecondItemHidden, begun}, {begun, storytest.SecondItemHidden}} {
		s := storytest.OpenShowingWriting(t, append(story.Begun(5, 5), last...))
		s.Press("Sai", "ctrl+z", "ctrl+z", "ctrl+z", "zqx nợ", "enter").WantText(text.WritingIsPublic)
		s.Press("ctrl+y", "zqx nợ").WantNot("zqx")
		s.Press("esc")
		s.Assert(s.ItemText(1) == "zqx nợ" && !hasPublicMarker(s), "the item has %q", s.ItemText(1))
	}
}

func TestUndo_NamesCommandThatPublishes(t *testing.T) {
	for _, open := range projectors {
		s := open(t, story.Begun(5, 5)).Press("zqx nợ", "esc").Choose(text.ConfidentialName).Press("Nhân sự", "f4")
		s.Press("ctrl+z").WantMessage(text.UndoWouldPublish[lang.Vietnamese])
		s.Assert(!hasPublicMarker(s.Press("ctrl+y", "ctrl+y")), "the text is public")
	}
}

func TestNextStep_AsksBeforeLeavingEmptyConfidentialItem(t *testing.T) {
	for _, open := range projectors {
		doubleF4 := func() *story.Story {
			s := open(t, append(story.Begun(5, 5), meeting.ItemBegun{Item: story.ItemID(2)}))
			s.Choose(text.ConfidentialName).Press("Nhân sự", "f4", "f4").WantText(text.ClosedSessionEndAsk)
			return s
		}
		s := doubleF4().Press("f4", "enter", "zqx nợ", "enter", "esc")
		s.Assert(s.ItemText(1) == "zqx nợ" && !hasPublicMarker(s), "the item has %q", s.ItemText(1))
		s.Assert(!s.Press("f4").M().InClosedSession(), "F4 asks although the item has text")
		next := doubleF4().Press("esc", "zqx", "f4").M().RunningItem()
		s.Assert(next.ID == story.ItemID(3), "after Esc, F4 leads to %q", next.Name)
		s.Assert(!doubleF4().Press("ctrl+y").M().InClosedSession(), "Ctrl+Y does not leave")
	}
}

func TestWinners_StayUnrevealedDuringOtherWork(t *testing.T) {
	t.Parallel()
	for projector, open := range projectors {
		for _, keys := range [][]string{
			{"tab", "tab"},
			{"esc"},
			{"Vỗ tay.", "esc"},
			{"ctrl+z", "tab", "ctrl+y"},
			{"ctrl+k", "enter", "1", "enter", "esc"},
		} {
			s := open(t, storytest.ThreeWinners()).Show(ui.VoteScreen).Press("enter")
			s.Declare()
			winner := s.M().Rounds[0].Winners()[1]
			for _, key := range keys {
				picture, covers := s.Press(key).App.RoomPicture()
				s.Assert(covers || projector != "mirrored", "%q uncovers the console", keys)
				s.Assert(!strings.Contains(picture.String(), text.RoomCorrected[lang.Vietnamese]), "false note")
				if covers && s.M().Rounds[0].State == meeting.Declared {
					s.WantNot(winner)
				}
			}
			s.Restart()
			picture, _ := s.App.RoomPicture()
			s.Assert(!strings.Contains(picture.String(), winner), "after %q, a restart reveals a winner", keys)

			storytest.ForgetDialogs(s).Restart()
			s.Press("esc").WantRoom("announcing")
			s.Press("f4").WantRoom("winner")
		}
	}
}

func TestWinners_StayUnrevealedAfterBreak(t *testing.T) {
	s := story.OpenMirrored(t, storytest.ThreeWinners()).Show(ui.VoteScreen).Press("enter")
	s.Declare()
	s.Choose(text.SceneBreak).Press("f4").WantRoom("break")
	s.Choose(text.RoomShow).Press("enter").WantRoom("announcing")
	s.Press("f4", "f4", "f4", "f4", "tab").WantRoom("winners")
}

func TestWinners_StayUnrevealedAfterRestartInBreak(t *testing.T) {
	s := story.OpenMirrored(t, storytest.ThreeWinners()).Show(ui.VoteScreen).Press("enter")
	s.Declare()
	s.Choose(text.SceneBreak).Press("f4").WantRoom("break")
	s.Restart()
	s.Choose(text.RoomShow).Press("enter").WantRoom("announcing")
}

func TestShownWriting_LastsForPublicTextOfItem(t *testing.T) {
	s := story.OpenMirrored(t, story.SpeakersQueued()).Show(ui.SpeakersScreen).Press("f4", "enter", "Zebra", "ctrl+r")
	s.WantStrip("Zebra")
	s.Press("// walrus").WantNot("walrus")
	s.Press("enter", " hai").WantStrip("Zebra hai")
	s.Press("f4", "f4", "enter", "Okapi").WantStrip("Okapi")
	s.Press("f4", "esc").Show(ui.AgendaScreen).Press("Tapir").WantStrip("Tapir")
	s.Press("ctrl+f", "Lemur").WantNot("Lemur")
	s.Press("esc", "esc", "home", "down", "down", "space", "Ibex").WantStrip("Ibex")
	s.Press("ctrl+r", "esc", "Bison").WantNot("Bison")
	s.Press("ctrl+r").Choose(text.ConfidentialName).Press("Nhân sự", "f4", "Gecko").WantNot("Gecko", "Bison")

	s = story.OpenMirrored(t, story.Begun(5, 5)).Press("Zebra", "ctrl+r", "esc", "down", "enter", "Okapi")
	s.WantNot("Okapi")
	s.Press("esc", "home", "Tapir").WantNot("Tapir")
}
