package console_test

import (
	"errors"
	"slices"
	"testing"

	"thuky/meeting"
	"thuky/tui"
	"thuky/tui/internal/screen/ui"
	"thuky/tui/internal/story"
	"thuky/tui/internal/story/storytest"
	"thuky/tui/internal/text"
)

const roomPageAddress = "http://127.0.0.1:7881/0123456789"

// A fakeRoomPage records the argument of each call to Serve. It listens
// nowhere.
type fakeRoomPage struct {
	calls []string
	err   error // if set, Serve fails
}

func (p *fakeRoomPage) Serve(previous string) (string, error) {
	p.calls = append(p.calls, previous)
	if p.err != nil {
		return "", p.err
	}
	return roomPageAddress, nil
}

func (p *fakeRoomPage) install(o *tui.Options) { o.RoomPage = p }

func TestProjectorQuestion_AskedOncePerMeeting(t *testing.T) {
	s := storytest.OpenUnasked(t, "")
	s.WantNoEvents(func() { s.Press("enter") })
	s.WantText(text.ProjectorAsk)
	s.WantNoEvents(func() { s.Press("esc", "enter") }) // leaving the question is no answer
	s.Press("down", "down", "enter")
	s.Assert(s.M().Phase() == meeting.Running, "the meeting has not begun")
	s.Assert(string(s.Backend.Settings["one-screen"]) == "on", "the answer is not saved")
	s.Press("ctrl+z")
	s.Assert(s.M().Phase() == meeting.Planned, "the first item was not undone")
	s.Restart()
	s.Show(ui.AgendaScreen).Press("enter")
	s.Assert(s.M().Phase() == meeting.Running, "the question is asked again")
}

// Older versions stored "on" and "off".
func TestProjectorQuestion_PreselectsLastAnswer(t *testing.T) {
	for stored, want := range map[string]string{"": "off", "off": "off", "second": "second", "on": "on", "?": "off"} {
		s := storytest.OpenUnasked(t, stored, (&fakeRoomPage{}).install)
		s.Assert(s.App.Controls().HasProjector() == (want != "off"),
			"the stored answer %q does not apply at the start", stored)
		s.WantNoEvents(func() { s.Press("enter") })
		s.Press("enter")
		got := string(s.Backend.Settings["one-screen"])
		s.Assert(got == want && s.M().Phase() == meeting.Running, "after %q, Enter answers %q", stored, got)
		s.Assert((len(s.Backend.Opened) == 1) == (want == "second"), "after %q, opened %q", stored, s.Backend.Opened)
	}
}

func TestProjectorQuestion_NotAskedIfRoomWindowIsOpen(t *testing.T) {
	s := storytest.OpenUnasked(t, "", func(o *tui.Options) { o.RoomPublisher = &story.RoomRecorder{Open: true} })
	s.Press("enter")
	s.Assert(s.M().Phase() == meeting.Running && s.App.Controls().HasProjector(),
		"the window does not count as a projector")
}

func TestSecondScreen_OpensBrowserAndResumesAfterRestart(t *testing.T) {
	page := &fakeRoomPage{}
	s := story.Open(t, story.Begun(5, 5), page.install)
	s.Assert(len(page.calls) == 0, "the page is served unasked")
	s.WantNoEvents(func() { s.SetUpProjector(text.ProjectorSecond) })
	s.Want(roomPageAddress, "Win+P", "Bấm đúp")
	s.Restart(page.install)
	s.WantNot(roomPageAddress)
	s.Assert(slices.Equal(page.calls, []string{"", roomPageAddress}), "Serve was called with %q", page.calls)
	s.Assert(slices.Equal(s.Backend.Opened, []string{roomPageAddress}), "opened %q", s.Backend.Opened)

	s.SetUpProjector(text.ProjectorNone)
	s.Restart(page.install)
	s.Assert(len(page.calls) == 2 && !s.App.Controls().HasProjector(), "the page is served without a projector")
}

func TestSecondScreen_ExplainsFailures(t *testing.T) {
	s := story.Open(t, story.Begun(5, 5))
	s.SetUpProjector(text.ProjectorSecond)
	s.Want("thuky room")

	s = story.Open(t, story.Begun(5, 5), (&fakeRoomPage{}).install)
	s.Backend.OpenErr = errors.New("no browser")
	s.SetUpProjector(text.ProjectorSecond)
	s.Want("Không mở được trình duyệt", roomPageAddress)

	s = story.Open(t, story.Begun(5, 5), (&fakeRoomPage{err: errors.New("no free port")}).install)
	s.SetUpProjector(text.ProjectorSecond)
	s.Want("no free port")
	s.Assert(len(s.Backend.Opened) == 0, "opened %q", s.Backend.Opened)
}
