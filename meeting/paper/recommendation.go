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

// vietnameseAwardVotePurpose returns the secretary's own verb for the award t,
// followed by the award's name: "đề nghị công nhận …" (to propose recognising
// …). It returns "" if she chose no verb, and in English, where the name is
// enough.
//
// If t grades every candidate, it returns a purpose in either language, so that
// the vote is never worded as an award.
func (w *writer) vietnameseAwardVotePurpose(t *meeting.Title) string {
	if t != nil && t.RatesEveryCandidate() {
		return w.purposeOfRatingVote(t)
	}
	if t.Verb() == "" || !w.isVietnamese() {
		return ""
	}
	return t.Verb() + " " + asClause(t.OnPaper())
}

// vietnameseAwardRecommendationPhrase returns a Vietnamese phrase that says what the vote
// r recommends and for how many winners. An example is "đề nghị công nhận … đối
// với 02 cá nhân" (propose recognising … for 2 individuals). It returns "" if
// the standard wording applies: r does not grade its candidates, and either the
// document is English or the secretary chose no verb for the award.
func (w *writer) vietnameseAwardRecommendationPhrase(r *meeting.Round, winners []string) string {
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

// englishAwardRecommendationSentence returns a sentence such as "The meeting recommends
// Member A for Life membership." The verb is the one that the secretary chose
// for the award in the vote r. manner, such as " unanimously", goes before the
// full stop. It returns "" in Vietnamese, or if she chose no verb.
func (w *writer) englishAwardRecommendationSentence(r *meeting.Round, winners []string, manner string) string {
	t := w.m.Title(r.Title)
	if t.Verb() == "" || w.isVietnamese() {
		return ""
	}
	return w.styleForDecisions().localise(lang.Text{"Hội nghị %s %s: %s%s.", "The meeting %s %s for %s%s."},
		t.Verb(), w.joinNames(w.namesForSentence(winners)), asClause(t.OnPaper()), manner)
}

// awardProposalSubjectLine returns a Vietnamese subject line, "Về việc …"
// (Regarding …), that lists what is requested for each award in titles. It
// returns "" if the standard subject line will do. That is so unless an award
// grades its candidates or has the secretary's own verb, such as "công nhận"
// (recognise).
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
