package terms

import (
	"slices"

	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/meeting/lazy"
	"thuky/meeting/paper/internal/prose"
)

// NomineeNoun returns the noun, such as "individuals" or "collectives", for the
// nominees for the election or award t.
func (w *Writer) NomineeNoun(t *meeting.Title) lang.Text {
	candidates := make([]meeting.Candidate, len(t.Nominees))
	for i, n := range t.Nominees {
		candidates[i] = meeting.Candidate{Name: n.Name, Unit: n.Unit}
	}
	return w.ChooseCandidateNoun(t, candidates...)
}

// ChooseCandidateNoun returns the noun for the given candidates in the election
// or award t, such as "cá nhân" (individuals) or "tập thể" (organisations). It
// calls the candidates organisations only if the meeting record identifies them
// as such. Being nominated for an award meant for organisations is not enough.
func (w *Writer) ChooseCandidateNoun(t *meeting.Title, candidates ...meeting.Candidate) lang.Text {
	noun := w.guessNounForCandidates(t, candidates)
	if noun != prose.CollectivesNoun && noun != prose.MixedNoun {
		return noun
	}
	switch others := slices.DeleteFunc(slices.Clone(candidates), w.isKnownPerson); {
	case slices.ContainsFunc(others, func(c meeting.Candidate) bool { return !isKnownOrganisation(c) }):
		return prose.NeutralNoun
	case len(others) == len(candidates):
		return noun
	case len(others) == 0:
		return prose.IndividualsNoun
	}
	return prose.MixedNoun
}

// guessNounForCandidates guesses the noun, such as "individuals" or "members", for
// the candidates in the election or award t. It returns a neutral noun if they
// could be either people or organisations, such as non-members who are nominated
// for an award.
func (w *Writer) guessNounForCandidates(t *meeting.Title, candidates []meeting.Candidate) lang.Text {
	allMembers := !slices.ContainsFunc(candidates, func(c meeting.Candidate) bool { return c.Unit == "" })
	noMembers := !slices.ContainsFunc(candidates, func(c meeting.Candidate) bool { return c.Unit != "" })
	switch recipients := t.Recipients(); {
	case w.MeetingType.IsCongress && t.Office != meeting.Award && t.Rule.Weighted:
		return prose.IndividualsNoun // shareholders do not call each other comrades
	case w.MeetingType.IsCongress && w.Settings.Persons && t.Office != meeting.Award:
		return prose.ComradesNoun
	case recipients == meeting.Individuals:
		return prose.IndividualsNoun
	case allMembers && !w.Settings.Persons:
		return prose.MembersNoun
	case recipients == meeting.Collectives && (noMembers || !w.Settings.Persons):
		return prose.CollectivesNoun
	case w.Settings.Persons && (t.Office != meeting.Award || allMembers), noMembers && !w.Settings.Persons:
		return prose.IndividualsNoun
	}
	return prose.MixedNoun
}

// isKnownPerson reports whether c is certainly a person and not an organisation.
// That is so for a member of a meeting whose members are people, and for a name
// that was typed with an honorific.
func (w *Writer) isKnownPerson(c meeting.Candidate) bool {
	if c.Unit != "" {
		return w.Settings.Persons
	}
	return prose.FormOfAddressPattern().MatchString(c.Name)
}

// isKnownOrganisation reports whether the candidate c is a member of the
// meeting, or has a name that starts with a type of organisation, such as "Công
// ty" (company). The caller must already have ruled out that c is a person.
func isKnownOrganisation(c meeting.Candidate) bool {
	return c.Unit != "" || organisationNamePattern().MatchString(c.Name)
}

// organisationNamePattern matches a name that starts with a type of organisation.
// It leaves out Đoàn, which is also a family name. It accepts Trường and Khoa,
// which are also given names, only before a further two words.
var organisationNamePattern = lazy.Regexp(`^(?i:(?:tập thể|phòng|văn phòng|ban|vụ|cục|chi cục|tổng cục|sở|bộ môn|` +
	`tổ|đội|trạm|trung tâm|viện|học viện|bệnh viện|chi bộ|đảng bộ|chi đoàn|công đoàn|chi nhánh|công ty|` +
	`hợp tác xã|ủy ban|uỷ ban|ubnd) |(?:trường|khoa) \S+ \S)`)

// CandidateNames returns the names of the candidates in the vote r, in ballot
// order. For a motion, it returns a single generic label.
func (w *Writer) CandidateNames(r *meeting.Round) []string {
	if r.Title == "" {
		return []string{w.Localise(lang.Text{"Ý kiến", "The motion"})}
	}
	return meeting.Names(r.Candidates)
}

// CandidateNounForVote returns the noun, such as "individuals" or "members",
// that describes the candidates in the vote r.
func (w *Writer) CandidateNounForVote(r *meeting.Round) lang.Text {
	if t := w.M.Title(r.Title); t != nil {
		return w.NomineeNoun(t)
	}
	return prose.MembersNoun
}
