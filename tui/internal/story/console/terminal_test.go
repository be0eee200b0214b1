package console_test

import (
	"slices"
	"testing"

	tea "charm.land/bubbletea/v2"

	"thuky/tui"
	"thuky/tui/internal/roomview"
	"thuky/tui/internal/roomview/render"
	"thuky/tui/internal/story"
	"thuky/tui/internal/story/teadriver"
)

// onTerminal runs app on a virtual terminal, and waits until it has drawn last,
// the end of its first screen.
func onTerminal(t *testing.T, app tea.Model, last string) *teadriver.Terminal {
	t.Helper()
	x := teadriver.NewTerminal(t, 80, 24)
	x.Run(app)
	x.Want(last)
	return x
}

// A system broadcast would otherwise stay on the projector until that part of
// the screen changes.
func TestTerminal_RepaintsOverBroadcast(t *testing.T) {
	s := story.Open(t, story.Created(5))
	window := render.NewWindow(func(bool) (roomview.FeedItem, error) { select {} },
		render.WindowOptions{Now: s.Now})
	for _, x := range []struct {
		app                 tea.Model
		last, open, repaint string
	}{
		{s.App, "F2 bảng lệnh", "", "\x1b[21~"},                                        // a screen, and F10
		{story.Open(t, story.Begun(5, 5)).App, "F2 bảng lệnh", "\x1b[15~", "\x1b[21~"}, // a dialog
		{window, "vừa.", "", " "},                                                      // the end of its advice
	} {
		const broadcast = "The system will reboot at 14:00"
		term := onTerminal(t, x.app, x.last)
		term.Type(x.open)
		if x.open != "" {
			term.Want("╭─ Biểu quyết một nội dung")
		}
		before := term.Screen()
		_, _ = term.Write([]byte("\r\n" + broadcast))
		term.Want(broadcast)
		term.Type(x.repaint)
		term.WaitUntil(func() bool { return term.Screen() == before }, "this:\n"+before)
	}
}

// A window that grows during a scroll keeps its old scrolling region, which
// would leave its last lines empty.
func TestTerminal_RepaintsAfterGrowing(t *testing.T) {
	term := onTerminal(t, story.Open(t, story.Created(5)).App, "F2 bảng lệnh")
	term.Resize(80, 50)
	term.Type("\x1bOP") // F1: all lines are full
	term.Want("Trợ giúp")
	before := term.Screen()
	for what, repaint := range map[string]func(){
		"its new size": func() { term.Resize(80, 50) },
		"F10":          func() { term.Type("\x1b[21~") },
	} {
		_, _ = term.Write([]byte("\x1b[1;24r\x1b[2J"))
		repaint()
		term.WaitUntil(func() bool { return term.Screen() == before }, what+" to repaint the screen")
	}
}

// The program is ended during text input, with a theme that changes the
// terminal's colours.
func TestTerminal_IsRestoredOnExit(t *testing.T) {
	term := onTerminal(t, story.Open(t, story.Begun(5, 5), func(o *tui.Options) { o.Theme = "light" }).App,
		"F2 bảng lệnh")
	term.Type("\x1b[15~") // F5
	term.Want("╭─ Biểu quyết một nội dung")
	term.Type("Thông qua")
	term.Want("Thông qua")
	if slices.Contains(term.ChangedSettings(), "no cursor") {
		t.Error("the cursor is hidden during input")
	}
	term.Send(tea.QuitMsg{})
	if err := term.WaitForExit(); err != nil {
		t.Error(err)
	}
	if left := term.ChangedSettings(); len(left) > 0 {
		t.Errorf("these settings were not restored: %q", left)
	}
}
