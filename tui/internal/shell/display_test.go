package shell_test

import (
	"strings"
	"testing"

	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/tui/internal/screen/ui"
	"thuky/tui/internal/shell/display"
	"thuky/tui/internal/shell/secrecy"
	"thuky/tui/internal/text"
	"thuky/tui/internal/widget"
)

// drawnRows draws a meeting at its first item, in which F4 would mend the roof.
func drawnRows(t *testing.T, storage display.Storage) []string {
	t.Helper()
	d := openDesk(newMeeting(t, meeting.ItemBegun{Item: "roof"}), nil)
	facts := display.Facts{
		Now: eventTime, Storage: storage, NextStep: ui.Action{Command: text.AdHoc(lang.Same("Mend the roof"))},
	}
	facts.Undo = func() ui.Action { return ui.Action{DisabledReason: ui.FixedReason(meeting.ErrNothingToUndo)} }
	facts.RoomContext.Meeting = d.Meeting()
	screen := display.Display{
		Terminal: &d.Terminal, Screens: d.Workspace, Room: d.Room, Dialogs: d.Dialogs, Status: d.Status,
		Secrets:   &secrecy.Guard{Screens: d.Workspace, Room: d.Room, Line: noLine},
		ReadFacts: func(*ui.Context) display.Facts { return facts },
	}

	view, _ := screen.Draw()
	return strings.Split(widget.Strip(view.Content), "\n")
}

func TestDraw_PutsItemAboveAndNextStepBelow(t *testing.T) {
	rows := drawnRows(t, display.Storage{IsStickInStep: true})
	if len(rows) != 24 || !strings.Contains(rows[0], "The roof") || !strings.Contains(rows[22], "Mend the roof") {
		t.Errorf("it draws\n%s", strings.Join(rows, "\n"))
	}
}

func TestDraw_NeverSaysSavedAfterFailure(t *testing.T) {
	header, l := drawnRows(t, display.Storage{IsStickInStep: true, HasFailed: true})[0], lang.English
	if !strings.Contains(header, text.SaveFailed.In(l)) || strings.Contains(header, text.AllSaved.In(l)) {
		t.Errorf("the header is %q", header)
	}
}
