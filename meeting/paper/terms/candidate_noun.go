package terms

import (
	"slices"
	"strings"

	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/meeting/paper/prose"
)

// NomineeNoun returns the noun, such as "individuals" or "collectives", for the
// nominees for the election or award e.
func (w *Writer) NomineeNoun(e *meeting.Election) lang.Text {
	candidates := make([]meeting.Candidate, len(e.Nominees))
	for i, n := range e.Nominees {
		candidates[i] = meeting.Candidate{Name: w.M.NomineeName(n), Unit: n.Unit}
	}
	return w.ChooseCandidateNoun(e, candidates...)
}

// ChooseCandidateNoun returns the noun for the given candidates in the election
// or award e, such as "cá nhân" (individuals) or "tập thể" (organisations). It
// returns a neutral noun if the record does not say which they are.
func (w *Writer) ChooseCandidateNoun(e *meeting.Election, candidates ...meeting.Candidate) lang.Text {
	allMembers := !slices.ContainsFunc(candidates, func(c meeting.Candidate) bool { return c.Unit == "" })
	noMembers := !slices.ContainsFunc(candidates, func(c meeting.Candidate) bool { return c.Unit != "" })
	switch recipients := e.Recipients(); {
	case e.IsChoice():
		return prose.OptionsNoun
	case w.MeetingType.IsCongress && e.Office != meeting.Award && (e.Rule.Weighted || w.IsCompany()):
		return prose.IndividualsNoun // shareholders do not call each other comrades
	case w.MeetingType.IsCongress && w.Settings.Persons && e.Office != meeting.Award:
		return w.PeopleNoun(candidates)
	case recipients == meeting.Individuals:
		return prose.IndividualsNoun
	case allMembers && !w.Settings.Persons:
		return prose.MembersNoun
	case recipients == meeting.Collectives && (noMembers || !w.Settings.Persons):
		return prose.CollectivesNoun
	case w.Settings.Persons && (e.Office != meeting.Award || allMembers), noMembers && !w.Settings.Persons:
		return prose.IndividualsNoun
	}
	return prose.NeutralNoun
}

// PeopleNoun returns the noun for candidates who are people. They are "đồng chí" if the documents
// address any of them so, and otherwise "người".
func (w *Writer) PeopleNoun(candidates []meeting.Candidate) lang.Text {
	isComrade := func(c meeting.Candidate) bool {
		return strings.HasPrefix(w.ShortNameForSentence(c.Name), "đồng chí ")
	}
	if slices.ContainsFunc(candidates, isComrade) {
		return prose.ComradesNoun
	}
	return prose.PeopleNoun
}

// CandidateNames returns the names of the candidates in the vote r, in ballot
// order. For a motion, it returns a single generic label.
func (w *Writer) CandidateNames(r *meeting.Round) []string {
	if r.IsMotion() {
		return []string{w.localise(lang.Text{"Ý kiến", "The motion"})}
	}
	return meeting.Names(r.Candidates)
}

// CandidateNounForVote returns the noun, such as "individuals" or "members",
// that describes the candidates in the vote r.
func (w *Writer) CandidateNounForVote(r *meeting.Round) lang.Text {
	if e := w.M.Election(r.Election); e != nil {
		return w.NomineeNoun(e)
	}
	return prose.MembersNoun
}

// CandidateColumn returns the general title for a column of the candidates of e.
func CandidateColumn(e *meeting.Election) lang.Text {
	if e.IsChoice() {
		return prose.OptionColumn
	}
	return prose.CandidateColumn
}
