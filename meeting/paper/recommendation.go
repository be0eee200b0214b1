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

// recommendationPurpose returns the verb and name of t, such as "đề nghị công nhận
// Hoàn thành tốt nhiệm vụ". It returns "" if t has no verb of its own, and in
// English, where the name alone gives the purpose. A vote that rates its candidates
// always has a purpose, so that it is never worded as an award.
func (w *writer) recommendationPurpose(t *meeting.Title) string {
	if t != nil && t.Rates() {
		return w.ratingPurpose(t)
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
	purpose := w.recommendationPurpose(t)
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

// recommendationsSubject returns the subject of a Vietnamese proposal in which some
// of the titles have their own verbs. Otherwise it returns "".
func (w *writer) recommendationsSubject(titles []*meeting.Title) string {
	if !slices.ContainsFunc(titles, func(t *meeting.Title) bool { return w.recommendationPurpose(t) != "" }) {
		return ""
	}
	var purposes []string
	for _, t := range titles {
		purposes = append(purposes, w.electionOrAwardPurpose(t))
	}
	subject, year := "Về việc "+joinSemicolons(purposes), " năm "+strconv.Itoa(w.m.Info.Year)
	return strings.TrimSuffix(subject, year) + year
}
