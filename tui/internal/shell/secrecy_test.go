package shell_test

import (
	"testing"

	"thuky/meeting"
	"thuky/tui/internal/shell/secrecy"
	"thuky/tui/internal/shell/workspace"
)

// newGuard returns a guard for a meeting that has left the confidential item "staff", in which something was decided.
func newGuard(t *testing.T, device *workspace.Device) *secrecy.Guard {
	t.Helper()
	d := openDesk(newMeeting(t, meeting.ItemBegun{Item: "staff"},
		meeting.ConfidentialitySet{Item: "staff", Confidential: true},
		meeting.ActionGiven{ID: "d1", Text: secret},
		meeting.ItemBegun{Item: "roof"}), device)
	return &secrecy.Guard{Screens: d.Workspace, Room: d.Room, Line: noLine}
}

const secret = "Dismiss the caretaker before Easter"

func TestQuotesSecret_FindsShortenedQuotation(t *testing.T) {
	g := newGuard(t, nil)
	for message, want := range map[string]bool{"Undid: DISMISS the caretaker bef…": true, "Mend the roof": false} {
		if got := g.QuotesSecret(message); got != want {
			t.Errorf("QuotesSecret(%q) = %t", message, got)
		}
	}
}

func TestVisibleMeeting_IsPublicOnAssistantsDevice(t *testing.T) {
	for device, want := range map[*workspace.Device]int{nil: 1, {Role: meeting.NotesSeat}: 0} {
		if got := newGuard(t, device).Screens.VisibleMeeting().Actions; len(got) != want {
			t.Errorf("the station %v sees %v", device, got)
		}
	}
}
