package papertest_test

import (
	"slices"
	"strings"
	"testing"

	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/meeting/paper"
	"thuky/meeting/paper/internal/papertest"
	"thuky/meeting/paper/minutes"
	"thuky/meeting/tally"
)

// correctHands corrects the show of hands on the motion "m" to five votes for it.
func correctHands(h *papertest.Meeting) {
	h.T.Helper()
	h.Now(meeting.CountReopened{Round: "m", Reason: "misread"}).CountHands(0, h.Minute()+1, "m", 5, 0, 0)
}

// countDisclosures returns how often the minutes give the reason of correctHands.
func countDisclosures(h *papertest.Meeting) int {
	return strings.Count(strings.Join(papertest.BodyLines(paper.Minutes(h.M)), "\n"), "misread")
}

func TestCountCorrection_IsDisclosedOnceDespiteRewording(t *testing.T) {
	inBothLanguages(t, func(h *papertest.Meeting, l lang.Lang) {
		key := meeting.VoteKey("m")
		h.Vote("m", lang.Text{"Mua máy in", "That a printer be bought"}[l], 4, 1)
		h.Reword(key, lang.Text{"Hội nghị đồng ý mua máy in.", "The meeting agreed to buy a printer."}[l])
		correctHands(h)
		if n := countDisclosures(h); n != 1 {
			t.Errorf("an earlier rewording: %d disclosures", n)
		}
		added := lang.Text{"Không có ý kiến khác.", "There was no debate."}[l]
		h.Reword(key, append(slices.Clone(h.Entry(key).GeneratedLines), added)...)
		h.Now(minutes.KeepSecretaryWording(h.Entry(key)))
		if n := countDisclosures(h); n != 1 {
			t.Errorf("a rewording that includes the correction: %d disclosures", n)
		}
	})
}

func TestCountCorrection_OfRewordedConfidentialVoteStaysConfidential(t *testing.T) {
	inBothLanguages(t, func(h *papertest.Meeting, l lang.Lang) {
		item := h.M.Items[1].ID
		h.Now(meeting.ConfidentialitySet{Item: item, Confidential: true}, meeting.ItemBegun{Item: item})
		h.Vote("m", lang.Text{"Mua máy in", "That a printer be bought"}[l], 4, 1)
		h.Reword(meeting.VoteKey("m"), lang.Text{"Hội nghị đồng ý.", "The meeting agreed."}[l])
		correctHands(h)
		h.WantNotInMinutes("misread")
		at := slices.IndexFunc(paper.Kinds(), func(k paper.Kind) bool { return k.Name == paper.ConfidentialKind })
		papertest.WantInDocument(t, paper.Kinds()[at].Build(h.M)[0], "misread")
	})
}

func TestCountCorrection_BelongsToShowOfHandsThatPollReplaced(t *testing.T) {
	inBothLanguages(t, func(h *papertest.Meeting, l lang.Lang) {
		h.Vote("m", lang.Text{"Mua máy in", "That a printer be bought"}[l], 4, 1)
		correctHands(h)
		h.Now(meeting.PollDemanded{Round: "m"},
			meeting.RemainingVotesAssigned{Round: "m", Candidate: "m", Side: tally.Disagree})
		h.Declare(0, h.Minute()+1, "m", "")
		h.WantMinutes(lang.Text{
			"số liệu biểu quyết giơ tay đã được sửa", "the count of the show of hands was corrected",
		}[l])
	})
}
