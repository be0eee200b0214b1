package projector_test

import (
	"strings"
	"testing"

	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/tui/internal/story"
	"thuky/tui/internal/story/storytest"
)

func TestCount_VoteAgainstMovesNoNameOrBar(t *testing.T) {
	h := storytest.ElectionAgenda(t, lang.English).Begin(1, 2)
	election := h.Election(1).ID
	h.Record(meeting.Nominated{Election: election, ID: "n1", Unit: story.MemberID(2)},
		meeting.NominationsClosed{Election: election})
	h.Record(meeting.RoundOpened{ID: "r1", Election: election}.By(h.M, meeting.SecretPapers),
		meeting.PapersIssued{Round: "r1", Issued: 12})
	before := h.Record(meeting.PaperSealed{Round: "r1", Marks: story.Marks("a")}).Open().Press("f9")
	after := h.Record(meeting.PaperSealed{Round: "r1", Marks: story.Marks("d")}).Open().Press("f9")

	leftHalf := func(s *story.Story, w, h int) (half string) {
		s.Resize(w, h)
		for _, row := range strings.Split(s.Screen(), "\n")[:h-5] { // above the number of papers
			half += strings.TrimRight(story.Truncate(row, w/2), " ") + "\n"
		}
		return half
	}
	for _, size := range [][2]int{{80, 24}, {120, 32}, {140, 40}} {
		want := leftHalf(before, size[0], size[1])
		after.Assert(leftHalf(after, size[0], size[1]) == want, "the slide was\n%s", want)
		after.Want("1 against")
	}
}
