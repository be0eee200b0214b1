package terms

import (
	"strings"

	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/meeting/paper/prose"
)

// This file has the wording for an award whose verb the secretary chose, and for a
// vote that grades its candidates. It takes precedence over the standard and the
// custom phrases for awards.

// PurposeOfGradedOrRewordedAward returns the purpose of the vote on the award e
// as a phrase, if the usual wording does not fit. Otherwise it returns "".
//
// The usual wording does not fit a vote that grades every candidate and has no
// winners. Nor does it fit a Vietnamese document if the secretary chose her own
// verb for the award, such as "đề nghị công nhận" (to propose recognising).
func (w *Writer) PurposeOfGradedOrRewordedAward(e *meeting.Election) string {
	if e != nil && e.GivesEveryCandidateAGrade() {
		return w.purposeOfRatingVote(e)
	}
	if e.IsChoice() && e.VerbForAwardResult() == "" && w.IsVietnamese() {
		return "chọn " + prose.WithoutRepeat("chọn", prose.AsClause(e.OnPaper()))
	}
	if e.VerbForAwardResult() == "" || !w.IsVietnamese() {
		return ""
	}
	return e.VerbForAwardResult() + " " + prose.AsClause(e.OnPaper())
}

// VietnameseAwardRecommendationPhrase returns a Vietnamese phrase for what the
// vote r recommends, and for how many winners. An example is "đề nghị công nhận
// … đối với 02 cá nhân" (propose recognising … for 2 individuals).
//
// A vote that grades its candidates gets such a phrase. So does an award in a
// Vietnamese document, if the secretary chose a verb such as "recognise" for
// it. For other votes the result is "", and the standard wording applies.
func (w *Writer) VietnameseAwardRecommendationPhrase(r *meeting.Round, winners []string) string {
	e := w.M.Election(r.Election)
	purpose := w.PurposeOfGradedOrRewordedAward(e)
	if purpose == "" || e.IsChoice() {
		return purpose
	}
	return w.localise(lang.Text{"%s đối với %s %s", "%s for %s %s"},
		purpose, w.FormatCount(len(winners)), w.WinnersNoun(r, winners))
}

// purposeOfRatingVote returns a phrase for the purpose of the vote to grade the
// candidates of e. In English, the phrase is just the name of e. In
// Vietnamese, the secretary's chosen verb, if any, comes first, as in "đề nghị
// xếp loại đảng viên" (to propose grades for Party members).
func (w *Writer) purposeOfRatingVote(e *meeting.Election) string {
	subject := prose.AsClause(e.OnPaper())
	if !w.IsVietnamese() {
		return subject
	}
	// The verb and the name may overlap, as in "đề nghị xếp loại" and "Xếp loại đảng viên".
	verb := e.VerbForAwardResult()
	return strings.TrimSpace(verb + " " + prose.WithoutRepeat(verb, subject))
}
