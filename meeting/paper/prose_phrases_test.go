package paper_test

import (
	"testing"

	"thuky/meeting"
	"thuky/meeting/paper"
	"thuky/meeting/paper/internal/papertest"
	"thuky/meeting/phrase"
)

func TestMinutes_CustomElectoratePhraseGetsTimeOfVote(t *testing.T) {
	for custom, want := range map[string]string{
		"Present: {present} out of {membership}.": "Present at 9.00 am: 5 out of 5.",
		"{present} of {membership} attended.":     "Vote at 9.00 am. 5 of 5 attended.",
	} {
		papertest.FederationInSession(t).At(8, 30, meeting.PhrasesSet{Phrases: phrase.Set{"votes.electorate": custom}}).
			VoteByHands(9, 0, "m", "That the fee be raised", 4, 1).WantMinutes(want)
	}
}

func TestMinutes_NamesMoversOfMotionsTakenTogether(t *testing.T) {
	for language, want := range map[meeting.Language][]string{
		meeting.Vietnam: {"(người đề xuất: Ann; người tán thành: Ben)", "(người đề xuất: Ann)", "(người tán thành: Ben)"},
		meeting.Britain: {"(proposed by Ann, seconded by Ben)", "(proposed by Ann)", "(seconded by Ben)"},
		meeting.America: {"(moved by Ann, seconded by Ben)", "(moved by Ann)", "(seconded by Ben)"},
	} {
		h := papertest.EventfulCouncil(t, language).At(9, 40, meeting.ItemBegun{Item: "rest"})
		for _, s := range []meeting.Submission{
			{ID: "s1", Question: "Buy a table", Mover: "Ann", Seconder: "Ben"},
			{ID: "s2", Question: "Buy a chair", Mover: "Ann"},
			{ID: "s3", Question: "Buy a lamp", Seconder: "Ben"},
		} {
			s.Rule = meeting.MotionRule()
			h.At(9, 41, meeting.MotionSubmitted{Item: "rest", Submission: s})
		}
		h.At(9, 42, meeting.Put("all", h.M.Item("rest").Submissions...)).CountHands(9, 43, "all", 7, 0, 0).
			WantMinutes(want...)
	}
}

func TestNews_ReportsResolutionsInProse(t *testing.T) {
	h := papertest.FederationInSession(t).VoteByHands(9, 0, "m", "That the fee be raised", 4, 1).At(9, 5,
		meeting.DecisionMade{ID: "d1", Text: "That the hall be painted"},
		meeting.DecisionMade{ID: "d2", Text: "RESOLVED: That the roof be mended"},
		meeting.DecisionMade{ID: "d3", Text: "RESOLVED:\n- to buy a table"})
	papertest.WantInOrder(t, paper.KindNamed("news").Build(h.M)[0],
		"The meeting resolved: That the fee be raised.",
		"– That the hall be painted.", "– RESOLVED: That the roof be mended.", "– RESOLVED:\n- to buy a table")
}
