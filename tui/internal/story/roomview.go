package story

import (
	"encoding/json"
	"slices"
	"strings"
	"testing"

	"thuky/meeting"
	"thuky/tui"
	"thuky/tui/internal/roomview"
	"thuky/tui/internal/roomview/render"
	"thuky/tui/internal/text"
	"thuky/tui/internal/widget"
	"thuky/tui/internal/widget/dialog"
)

// RoomRecorder is a fake [tui.RoomPublisher] that records the updates which the
// program sends to a separate room view window.
type RoomRecorder struct {
	Views []roomview.ViewState // the updates so far, oldest first
	Open  bool                 // whether to report that a window is open
}

// Show decodes view and adds it to Views.
func (r *RoomRecorder) Show(_ string, view json.RawMessage) error {
	var v roomview.ViewState
	if err := json.Unmarshal(view, &v); err != nil {
		return err
	}
	r.Views = append(r.Views, v)
	return nil
}

// Watched reports whether the simulated window for the audience is open, which
// is the value of r.Open.
func (r *RoomRecorder) Watched(string) bool { return r.Open }

// OpenWithRoom is like [Open], but also simulates a separate room view window.
// The roomPicture function returns what that window currently shows.
func OpenWithRoom(t *testing.T, bodies []meeting.Body) (s *Story, roomPicture func() roomview.Picture) {
	t.Helper()
	recorder := &RoomRecorder{Open: true}
	s = Open(t, bodies, func(o *tui.Options) { o.RoomPublisher = recorder })
	return s, func() roomview.Picture {
		t.Helper()
		s.Screen() // wait for pending commands
		window := render.NewWindow(nil, render.WindowOptions{Theme: "dark", Now: s.Now})
		events, _ := s.Backend.Events(MeetingID)
		for _, e := range events {
			window.Update(roomview.FeedItem{Event: e})
		}
		for _, v := range recorder.Views { // replay the updates in order
			raw, err := json.Marshal(v)
			if err != nil {
				t.Fatal(err)
			}
			window.Update(roomview.FeedItem{View: raw})
		}
		return window.Picture()
	}
}

// WantRoom fails the test unless the room view is in the given state and shows
// all of the given lines, complete and in order.
func (s *Story) WantRoom(state string, lines ...string) {
	s.T.Helper()
	p, _ := s.App.RoomPicture()
	rest := strings.Split(p.String(), "\n")
	for _, line := range lines {
		at := slices.IndexFunc(rest, func(shown string) bool { // a winner's votes follow the name
			return shown == line || (state == "winners" && strings.HasPrefix(shown, line+" "))
		})
		s.Assert(at >= 0, "the room view lacks the line %q:\n%s", line, p)
		rest = rest[at+1:]
	}
	s.Assert(p.State == state, "the room view is in state %s, want %s:\n%s", p.State, state, p)
}

// WantRoomOnTop is like WantRoom, but also requires the room view to cover the
// secretary's screen in this terminal.
func (s *Story) WantRoomOnTop(state string, lines ...string) {
	s.T.Helper()
	s.WantRoom(state, lines...)
	s.WantNot("F1 ")
	_, covers := s.App.RoomPicture()
	s.Assert(covers, "the room view does not cover the secretary's screen")
}

// OpenMirrored is like [Open], but starts as if a projector mirrored the
// secretary's terminal. If the meeting has closed, it answers that the projector is still on.
func OpenMirrored(t testing.TB, bodies []meeting.Body, options ...func(*tui.Options)) *Story {
	t.Helper()
	s := &Story{T: t, Backend: NewBackend(), Clock: &Clock{}}
	s.Backend.AddMeetings(t, s.Clock, bodies...)
	s.Backend.Settings["one-screen"] = []byte("on")
	s.Restart(options...)
	return s.KeepProjectorOn()
}

// KeepProjectorOn answers that the projector is still on, if the program asks. It returns s.
func (s *Story) KeepProjectorOn() *Story {
	s.T.Helper()
	controls := s.App.Controls()
	question, asks := controls.Dialog().(*dialog.Confirm)
	if f := controls.Frame(); asks && question.ToControlStrip(f).Title == f.T(text.ProjectorOffAsk) {
		s.Program.Press("esc")
	}
	return s
}

// UseOneScreen tells the program that a projector mirrors the secretary's terminal, and
// that the audience may not read her writing.
func (s *Story) UseOneScreen() {
	s.T.Helper()
	s.SetUpProjector(text.ProjectorMirror)
}

// WantStrip fails the test unless the terminal shows the room view, and the
// three rows below the slide contain all of the given texts.
func (s *Story) WantStrip(texts ...string) {
	s.T.Helper()
	_, covers := s.App.RoomPicture()
	s.Assert(covers, "the room view does not cover the secretary's screen")
	for _, want := range texts {
		s.Assert(strings.Contains(s.Strip(), want), "the strip does not show %q", want)
	}
}

// Strip returns the last three rows of the screen, which are the control strip
// of the room view. It returns only one row if the strip is at rest.
func (s *Story) Strip() string {
	rows := widget.StripHeight
	if _, covers := s.App.RoomPicture(); covers && len(s.App.Controls().Slide()) == s.App.H-1 {
		rows = 1
	}
	return strings.Join(s.lastLines(rows), "\n")
}

// WantHiddenWords fails the test unless the strip replaces a line of n hidden words with
// their number or a dot for each. n must be from 1 to 8.
func (s *Story) WantHiddenWords(n int) {
	s.T.Helper()
	hasCount := strings.Contains(s.Strip(), s.App.Controls().Frame().T(text.StripHidden, n))
	s.Assert(hasCount || strings.Count(s.Strip(), "•") == n, "the strip does not show %d hidden words", n)
}
