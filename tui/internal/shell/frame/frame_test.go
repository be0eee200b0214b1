package frame_test

import (
	"strings"
	"testing"

	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/tui/internal/console/projector"
	"thuky/tui/internal/screen/ui"
	"thuky/tui/internal/shell/frame"
	"thuky/tui/internal/shell/secrecy"
	"thuky/tui/internal/shell/shelltest"
	"thuky/tui/internal/text"
	"thuky/tui/internal/widget"
	"thuky/tui/internal/widget/theme"
)

// newSnapshot returns a snapshot of a meeting at its first item, in which F4 would mend the roof.
func newSnapshot(t *testing.T) *frame.Snapshot {
	t.Helper()
	d := shelltest.Open(shelltest.Meeting(t, meeting.ItemBegun{Item: "roof"}), nil)
	named := func(name string) func(*ui.Context) ui.Action {
		return func(*ui.Context) ui.Action { return ui.Action{Keys: []string{"ctrl+z"}, Name: lang.Same(name)} }
	}
	return &frame.Snapshot{
		Frame: d.Frame(), Terminal: &d.Terminal, Screens: d.Workspace, Room: d.Room, Cache: &frame.Cache{},
		Dialogs: d.Dialogs, Status: d.Status,
		Secrets: &secrecy.Guard{Screens: d.Workspace, Room: d.Room, Line: shelltest.NoLine},
		Now:     shelltest.Now, Storage: frame.Storage{IsStickInStep: true},
		Line: shelltest.NoLine, NextStep: named("Mend the roof"), Undo: named("undo"),
		RoomContext:   func() projector.Context { return projector.Context{Meeting: d.Meeting(), Now: shelltest.Now} },
		Connected:     func(*ui.Context) string { return "" },
		SystemWarning: func() (theme.Style, string) { return theme.Style{}, "" },
	}
}

func rowsOf(s *frame.Snapshot) []string { return strings.Split(widget.Strip(s.Draw().Content), "\n") }

func TestDraw_PutsItemAboveAndNextStepBelow(t *testing.T) {
	rows := rowsOf(newSnapshot(t))
	if len(rows) != 24 || !strings.Contains(rows[0], "The roof") || !strings.Contains(rows[22], "Mend the roof") {
		t.Errorf("it draws\n%s", strings.Join(rows, "\n"))
	}
}

func TestDraw_NeverSaysSavedAfterFailure(t *testing.T) {
	s := newSnapshot(t)
	s.Storage.HasFailed = true
	header := rowsOf(s)[0]
	if !strings.Contains(header, s.T(text.SaveFailed)) || strings.Contains(header, s.T(text.AllSaved)) {
		t.Errorf("the header is %q", header)
	}
}
