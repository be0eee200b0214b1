package voting_test

import (
	"fmt"
	"strings"
	"testing"

	"thuky/meeting"
	"thuky/meeting/paper"
	"thuky/tui"
	"thuky/tui/internal/story"
)

// This file has the helpers that the tests of all types of ballot paper share.

// issued returns the events that open the vote and issue n ballot papers.
func issued(n int) []meeting.Body {
	return []meeting.Body{
		meeting.RoundOpened{ID: "r1", Election: story.MinistryAward}, meeting.PapersIssued{Round: "r1", Issued: n},
	}
}

// wantInDocuments fails the test unless the documents contain each text. Table
// rows appear as "[cell cell …]".
func wantInDocuments(t *testing.T, documents []paper.Document, texts ...string) {
	t.Helper()
	all := fmt.Sprint(documents)
	for _, want := range texts {
		if !strings.Contains(all, want) {
			t.Errorf("the documents lack %q\n%s", want, all)
		}
	}
}

// openDevice starts a device with the given role on the meeting of s.
func openDevice(s *story.Story, role string) *story.Story {
	station := tui.Device{Role: role, Name: "Lan", ReconnectCode: "12345678"}
	device := &story.Story{T: s.T, Backend: s.Backend, Clock: s.Clock}
	device.Run(tui.NewDeviceBackend(s.Backend, station),
		tui.Options{MeetingID: story.MeetingID, Device: &station, Now: s.Now, Theme: "dark"})
	return device
}
