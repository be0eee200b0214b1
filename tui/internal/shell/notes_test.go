package shell_test

import (
	"slices"
	"testing"

	tea "charm.land/bubbletea/v2"

	"thuky/meeting"
	"thuky/tui/internal/screen/ui"
	"thuky/tui/internal/shell/notes"
	"thuky/tui/internal/shell/secrecy"
	"thuky/tui/internal/widget/request"
)

// newWatcher returns a watcher on a list, while the secretary's line has the given characters.
func newWatcher(t *testing.T, gathered string) *notes.Watcher {
	t.Helper()
	d := openDesk(newMeeting(t, meeting.ItemBegun{Item: "roof"}), nil)
	return &notes.Watcher{
		Screens: d.Workspace, Room: d.Room, Line: noLine,
		Secrets:        &secrecy.Guard{Screens: d.Workspace, Room: d.Room, Line: noLine},
		Gathered:       func(*ui.Context) string { return gathered },
		IsSlashPending: func() bool { return gathered == "/" },
	}
}

func TestRoute_OpensNoteOnlyAtItsStart(t *testing.T) {
	slash := tea.KeyPressMsg{Code: '/', Text: "/"}
	for _, c := range []struct {
		gathered string
		input    tea.Msg
		opens    bool
	}{
		{"", slash, false},
		{"/", slash, true},
		{"see https:/", slash, false},
		{"", tea.PasteMsg{Content: "// ask Ann"}, true},
		{"", tea.KeyPressMsg{Code: 'a', Text: "a"}, false},
	} {
		if got := opensDialog(newWatcher(t, c.gathered).Route(c.input)); got != c.opens {
			t.Errorf("after %q, %v opens a note: %t", c.gathered, c.input, got)
		}
	}
}

func opensDialog(req request.Request) bool {
	batch, _ := req.(request.Batch)
	_, opens := req.(ui.BuildDialog)
	return opens || slices.ContainsFunc(batch, opensDialog)
}
