package command

import (
	"strings"
	"testing"

	"thuky/meeting/lang"
	"thuky/meeting/name"
	"thuky/tui/internal/text"
)

func TestDevices_InvitedBrowserGetsAnnouncement(t *testing.T) {
	s := newSecretary(t, 14, 0)
	server := s.startSharing()
	s.openElection("9")
	s.term.Type(strings.Repeat("12\n", 9))
	if s.app.Controls().HasProjector() {
		t.Error("there is an audience before any browser has connected")
	}

	defer connectAudience(t, server.PageURL(), 1).cancel()
	s.press("f4", "enter")
	s.term.Want("F4  " + name.Capitalise(text.ReadNext.With(1)[lang.Vietnamese]))
}
