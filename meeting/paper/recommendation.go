package paper

import (
	"slices"
	"strconv"
	"strings"

	"thuky/meeting"
	"thuky/meeting/lang"
)

// This file has the wording for a recommendation whose verb the secretary chose.
// Her verb takes precedence over the standard and the custom phrases for awards.

// vietnameseAwardVotePurpose returns the purpose of a vote on the award t in
// Vietnamese, such as "đề nghị công nhận …" (to propose recognising …). It
// returns "" if the secretary chose no verb for t, and in English, where the
// award's name is enough. A vote that rates its candidates always gets a purpose,
// in either language, so that it is never worded as an award.
func (w *writer) vietnameseAwardVotePurpose(t *meeting.Title) string {
	if t != nil && t.RatesEveryCandidate() {
		return w.purposeOfRatingVote(t)
	}
	if t.Verb() == "" || !w.isVietnamese() {
		return ""
	}
	return t.Verb() + " " + asClause(t.OnPaper())
}

// vietnameseRecommendation returns the words that say what is recommended for
// the given winners of the vote r, without their names. It returns "" in
// English, and for an award for which the secretary chose no verb, unless the
// vote rates its candidates.
func (w *writer) vietnameseRecommendation(r *meeting.Round, winners []string) string {
	t := w.m.Title(r.Title)
	purpose := w.vietnameseAwardVotePurpose(t)
	if purpose == "" {
		return ""
	}
	preposition := "đối với"
	if strings.HasSuffix(t.Verb(), "tặng") { // an award is given "to" its winner
		preposition = "cho"
	}
	return strings.Join([]string{
		purpose, preposition, w.formatCount(len(winners)), w.localise(w.winnersNoun(r, winners)),
	}, " ")
}

// englishRecommendation returns a sentence such as "The meeting recommends Member A
// for Life membership." manner is added before the full stop. It returns "" in
// Vietnamese, or if r has no verb of its own.
func (w *writer) englishRecommendation(r *meeting.Round, winners []string, manner string) string {
	t := w.m.Title(r.Title)
	if t.Verb() == "" || w.isVietnamese() {
		return ""
	}
	return w.styleForDecisions().localise(lang.Text{"Hội nghị %s %s: %s%s.", "The meeting %s %s for %s%s."},
		t.Verb(), w.joinNames(w.namesForSentence(winners)), asClause(t.OnPaper()), manner)
}

// awardProposalSubjectLine returns the subject line of a Vietnamese award
// proposal, which lists what is requested for each award in titles. It returns ""
// unless one of them rates its candidates, or has a verb that the secretary
// chose, such as "công nhận" (recognise).
func (w *writer) awardProposalSubjectLine(titles []*meeting.Title) string {
	if !slices.ContainsFunc(titles, func(t *meeting.Title) bool { return w.vietnameseAwardVotePurpose(t) != "" }) {
		return ""
	}
	var purposes []string
	for _, t := range titles {
		purposes = append(purposes, w.electionOrAwardPurpose(t))
	}
	subject, year := "Về việc "+joinSemicolons(purposes), " năm "+strconv.Itoa(w.m.Info.Year)
	return strings.TrimSuffix(subject, year) + year
}
