package projector_test

import (
	"strings"
	"testing"

	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/tui/internal/screen/ui"
	"thuky/tui/internal/story"
	"thuky/tui/internal/story/storytest"
	"thuky/tui/internal/text"
	"thuky/tui/internal/widget"
)

func TestProjectorQuestion_LetsRoomSeeWritingOnlyIfChosen(t *testing.T) {
	t.Parallel()
	s := storytest.OpenUnasked(t, "on").Press("enter", "enter", "Lời khai mạc")
	s.WantNot("Lời khai mạc")
	s.WantHiddenWords(3)

	s = storytest.OpenUnasked(t, "on").Press("enter", "down", "enter", "Lời khai mạc")
	s.Want("Lời khai mạc")
	s.WantRoomOnTop("title")
	s.Assert(string(s.Backend.Settings["one-screen"]) == "on", "the projector is not saved as mirrored")
	s.Restart()
	s.Show(ui.AgendaScreen).Press("Dòng sau").Want("Dòng sau")
	s.Find(text.WritingHide.Label[lang.Vietnamese])
	s.WantNot("Lời khai mạc", "Dòng sau")
}

func TestOneScreen_AsksWhetherRoomMaySeeWriting(t *testing.T) {
	t.Parallel()
	ask := func() *story.Story {
		s := story.Open(t, story.Begun(5, 5))
		return s.Choose(text.ProjectorChoose).Press("down", "down")
	}
	s := ask().Press("enter").Show(ui.AgendaScreen).Press("Lời khai mạc")
	s.WantRoomOnTop("roll")
	s.WantNot("Lời khai mạc")

	s = ask().Press("down", "enter").Show(ui.AgendaScreen).Press("Lời khai mạc")
	s.WantRoomOnTop("roll")
	s.Want("Lời khai mạc")

	_, covers := ask().Press("esc").App.RoomPicture()
	s.Assert(!covers, "Esc has set up the projector")
}

func TestWriting_ShowsCurrentLine(t *testing.T) {
	t.Parallel()
	s := storytest.OpenShowingWriting(t, story.Begun(5, 5))
	s.Show(ui.AgendaScreen).Press("Một", "enter", "Hai", "enter", "Ba", "enter", "Bốn", "enter", "Năm", "enter", "Sáu")
	s.WantStrip("Sáu")
	s.WantNot("Một")
	s.Assert(len(s.App.Controls().Slide()) == s.App.H-3, "the slide has %d rows", len(s.App.Controls().Slide()))
	s.Press("up", "up", "up", "up", "up", "end").Want("Một")
	s.WantNot("Sáu")
	cursor := s.View().Cursor
	line := strings.TrimRight(strings.Split(s.Screen(), "\n")[cursor.Y], " ")
	s.Assert(strings.HasSuffix(line, "Một") && cursor.X == widget.Width(line),
		"the cursor is at %d of %q", cursor.X, line)
	s.Press("esc").WantNot("Một")
}

func TestWriting_NeverShowsPrivateNotes(t *testing.T) {
	t.Parallel()
	s := storytest.OpenShowingWriting(t, story.SpeakersQueued()).Show(ui.AgendaScreen).Press("Công khai", "enter")
	for _, letter := range "// zqx" {
		s.Type(string(letter))
		s.WantNot("zq")
	}
	storytest.PressWatched(s, "enter up left left enter down")
	s.Paste("Dán\n- // zqx dán")
	s.WantNot(storytest.SecretMarker)
	s.Press("up").Want("Dán")

	s.Press("esc").Show(ui.SpeakersScreen).Press("enter", "Ý kiến").Want("Ý kiến")
	s.Press("enter", "// zqx").WantNot(storytest.SecretMarker)
	s.Assert(s.App.Controls().Dialog() != nil, "the note of the speech is not open")
}

func TestWriting_NeverShowsConfidentialItem(t *testing.T) {
	t.Parallel()
	s := storytest.OpenShowingWriting(t, storytest.AfterClosedSession()).Show(ui.AgendaScreen).Press("Công khai")
	s.Want("Công khai")
	storytest.PressWatched(s, strings.Repeat("up ", 40)+strings.Repeat("down ", 60))

	closed := append(storytest.ClosedSessionEvents(),
		meeting.ConfidentialitySet{Item: story.ItemID(4), Confidential: true})
	storytest.OpenShowingWriting(t, closed).Show(ui.AgendaScreen).Press("Chuyện kín").WantNot("Chuyện kín")
}

func TestWriting_HidesGeneratedPassages(t *testing.T) {
	t.Parallel()
	s := storytest.OpenShowingWriting(t, story.Begun(5, 5))
	s.Show(ui.AgendaScreen).Press("Mở đầu", "ctrl+home", "down", "down", "down").WantText(text.WritingHiddenPassage)
}
