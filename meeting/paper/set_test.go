package paper_test

import (
	"slices"
	"testing"

	"thuky/meeting"
	"thuky/meeting/paper"
	"thuky/meeting/paper/internal/papertest"
)

func TestSet_DocumentsFollowTheMeeting(t *testing.T) {
	h := papertest.NewMeeting(t)
	want := func(s paper.Set, kinds ...string) {
		t.Helper()
		if got := s.Documents(h.M); !slices.Equal(got, kinds) {
			t.Errorf("set %d has %q, want %q", s, got, kinds)
		}
	}
	want(paper.SetToPrepare, "invitation", "programme", "signin", "scores", "ballot", "runsheet")
	want(paper.SetToSend)
	h.CallRoll().Now(meeting.Closed{Draft: true})
	want(paper.SetToSign, "minutes")
	want(paper.SetToSend, "draft")
	h.Now(meeting.MinutesSigned{})
	want(paper.SetToSend, "minutes")
}
