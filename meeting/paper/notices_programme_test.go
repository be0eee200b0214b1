package paper_test

import (
	"slices"
	"strings"
	"testing"

	"thuky/meeting"
	"thuky/meeting/paper"
	"thuky/meeting/paper/internal/papertest"
)

func TestProgramme_ListsHeadingsOfMeetingWithoutAgenda(t *testing.T) {
	h := papertest.NewMeeting(t, func(s *meeting.Setup) { s.Items = nil })
	h.Now(meeting.AgendaLeftOpen{Item: "start"}, meeting.ItemBegun{Item: "start"})
	placeholder := h.M.Items[0].Name
	if len(paper.KindNamed("programme").Build(h.M))+len(paper.KindNamed("runsheet").Build(h.M)) > 0 {
		t.Error("there is an agenda before any item has a name")
	}
	h.Now(meeting.ItemInserted{ID: "roof", Name: "Hall roof", Type: meeting.Other})
	papertest.WantInOrder(t, papertest.OnlyDocument(t, paper.KindNamed("programme").Build(h.M)), "Hall roof")
	for _, d := range slices.Concat(paper.KindNamed("programme").Build(h.M), paper.KindNamed("runsheet").Build(h.M),
		paper.KindNamed("invitation").Build(h.M)) {
		if text := papertest.DumpDocument(d); strings.Contains(text, placeholder) {
			t.Errorf("the untitled item is listed:\n%s", text)
		}
	}
}
