package paper

import (
	"strings"
	"testing"

	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/meeting/phrase"
)

// TestCouncilPhrases_MatchStandardPhrases fails if a standard phrase that
// announces a result is added or reworded without the council's version.
func TestCouncilPhrases_MatchStandardPhrases(t *testing.T) {
	for _, p := range phrase.Standard() {
		want := ""
		if before, after, ok := strings.Cut(p.Text[lang.Vietnamese], "Hội nghị {kết quả}"); ok {
			want = before + "Hội đồng thống nhất {kết quả}" + after
		}
		if got := councilPhrases[p.Key]; got != want {
			t.Errorf("%s: got %q, want %q", p.Key, got, want)
		}
	}
}

func TestMinutes_CustomPhraseDoesNotRepeatAwardNoun(t *testing.T) {
	for _, award := range []string{"Chiến sĩ thi đua", "danh hiệu Chiến sĩ thi đua"} {
		h := newTestMeeting(t, func(s *meeting.Setup) { s.Titles[0].Name = award }).
			at(7, 1, meeting.PhrasesSet{Phrases: phrase.Set{
				"votes.purpose":    "xét danh hiệu {danh hiệu}",
				"votes.result":     "xét danh hiệu {title} cho {số} {loại}",
				"proposal.subject": "Danh hiệu {danh hieu} năm {năm}",
			}}).
			voteAndClose("1100", "1100", "1100", "1100", "1100").
			wantMinutes("Bỏ phiếu kín xét danh hiệu Chiến sĩ thi đua", "Hội nghị xét danh hiệu Chiến sĩ thi đua cho 02")
		wantInDocument(t, Proposal(h.m)[0], "Danh hiệu Chiến sĩ thi đua năm 2024")
	}
}

func TestMinutes_CustomElectoratePhraseGetsTimeOfVote(t *testing.T) {
	for custom, want := range map[string]string{
		"Present: {present} out of {membership}.": "Present at 9.00 am: 5 out of 5.",
		"{present} of {membership} attended.":     "Vote at 9.00 am. 5 of 5 attended.",
	} {
		federationInSession(t).at(8, 30, meeting.PhrasesSet{Phrases: phrase.Set{"votes.electorate": custom}}).
			voteByHands(9, 0, "m", "That the fee be raised", 4, 1).wantMinutes(want)
	}
}

func TestMinutes_NamesMoversOfMotionsTakenTogether(t *testing.T) {
	for language, want := range map[meeting.Language][]string{
		meeting.Vietnam: {"(người đề xuất: Ann; người tán thành: Ben)", "(người đề xuất: Ann)", "(người tán thành: Ben)"},
		meeting.Britain: {"(proposed by Ann, seconded by Ben)", "(proposed by Ann)", "(seconded by Ben)"},
		meeting.America: {"(moved by Ann, seconded by Ben)", "(moved by Ann)", "(seconded by Ben)"},
	} {
		h := eventfulCouncil(t, language).at(9, 40, meeting.ItemBegun{Item: "rest"})
		for _, s := range []meeting.Submission{
			{ID: "s1", Question: "Buy a table", Motion: meeting.Motion{Mover: "Ann", Seconder: "Ben"}},
			{ID: "s2", Question: "Buy a chair", Motion: meeting.Motion{Mover: "Ann"}},
			{ID: "s3", Question: "Buy a lamp", Motion: meeting.Motion{Seconder: "Ben"}},
		} {
			s.Rule = meeting.MotionRule()
			h.at(9, 41, meeting.MotionSubmitted{Item: "rest", Submission: s})
		}
		h.at(9, 42, meeting.Put("all", h.m.Item("rest").Submissions...)).countHands(9, 43, "all", 7, 0, 0).
			wantMinutes(want...)
	}
}

func TestNews_ReportsResolutionsInProse(t *testing.T) {
	h := federationInSession(t).voteByHands(9, 0, "m", "That the fee be raised", 4, 1).at(9, 5,
		meeting.DecisionMade{ID: "d1", Text: "That the hall be painted"},
		meeting.DecisionMade{ID: "d2", Text: "RESOLVED: That the roof be mended"},
		meeting.DecisionMade{ID: "d3", Text: "RESOLVED:\n- to buy a table"})
	wantInOrder(t, News(h.m)[0],
		"The meeting resolved that the fee be raised.",
		"The meeting resolved that the hall be painted.",
		"The meeting resolved that the roof be mended.",
		"The meeting resolved:\n- to buy a table")
}
