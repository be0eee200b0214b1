package paper_test

import (
	"slices"
	"strings"
	"testing"

	"thuky/meeting"
	"thuky/meeting/paper"
	"thuky/meeting/paper/internal/papertest"
)

func TestSet_DocumentsFollowTheMeeting(t *testing.T) {
	h := papertest.NewMeeting(t)
	// A type of document that is not listed here may join a set.
	watched := strings.Fields("invitation programme signin cards scores ballot tally runsheet minutes count draft")
	want := func(s paper.Set, kinds ...string) {
		t.Helper()
		got := slices.DeleteFunc(s.Documents(h.M), func(kind string) bool { return !slices.Contains(watched, kind) })
		if !slices.Equal(got, kinds) {
			t.Errorf("set %d has %q, want %q", s, got, kinds)
		}
	}
	want(paper.SetToPrepare, "invitation", "programme", "signin", "ballot", "runsheet")
	want(paper.SetToSend)
	h.CallRoll().Now(meeting.Closed{Draft: true})
	want(paper.SetToSign, "minutes")
	want(paper.SetToSend, "draft")
	h.Now(meeting.MinutesSigned{})
	want(paper.SetToSend, "minutes")
}

func TestSetToPrepare_HasPledgeAndNothingThatIsSkipped(t *testing.T) {
	h := papertest.NewMeeting(t)
	info := h.M.Info
	info.Pledge = "Các đơn vị thi đua hoàn thành nhiệm vụ."
	h.Now(meeting.InfoChanged{Info: info})
	for _, it := range []meeting.NewItem{
		{ID: "talk", Name: "Chấm điểm", Type: meeting.Scores},
		{ID: "rest", Name: "Ký giao ước", Type: meeting.Pledging},
	} {
		h.Now(meeting.ItemChanged{NewItem: it})
	}
	for item, kind := range map[meeting.ID]string{"rest": "pledge", "talk": "scores", "vote": "ballot"} {
		if !slices.Contains(paper.SetToPrepare.Documents(h.M), kind) {
			t.Errorf("the set lacks %q", kind)
		}
		h.Now(meeting.ItemSkipped{Item: item, Reason: "Hết giờ"})
		if slices.Contains(paper.SetToPrepare.Documents(h.M), kind) {
			t.Errorf("the set has %q, although its item is skipped", kind)
		}
	}
}
