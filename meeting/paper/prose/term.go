package prose

import (
	"slices"

	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/meeting/name"
)

// partyNouns lists the words for a meeting and those who take part. Any other word of a result
// may be its outcome, so only these can be terms there.
var partyNouns = []string{
	"hội nghị", "đại hội", "cuộc họp", "phiên họp", "hội đồng", "đơn vị", "thành viên", "đại biểu", "đồng chí",
	"chủ tọa", "chủ trì", "đoàn chủ tịch", "thư ký", "tổ trưởng", "trưởng ban", "tổ kiểm phiếu", "ban kiểm phiếu",
	"meeting", "member", "members", "chair", "secretary", "teller", "tellers", "head teller",
}

// NamesParty reports whether words mean the meeting, a member or an officer, in the
// program's words or in the organisation's terms.
func (s Formatter) NamesParty(words string) bool {
	isSame := func(noun string) bool { return name.Equal(noun, words) }
	isTerm := func(t meeting.Term) bool { return isSame(t.New) }
	f := s.Settings
	own := []string{f.Called, f.MeetingNoun, f.DecidingBody, f.Member, s.head, s.deputy}
	if f.Member != "" {
		own = append(own, f.Member+"s")
	}
	return slices.ContainsFunc(own, isSame) || slices.ContainsFunc(partyNouns, isSame) ||
		slices.ContainsFunc(s.terms.parties, isTerm)
}

// HeadTitle returns the title of the organisation's head, with its terms applied.
func (s Formatter) HeadTitle() string { return s.WithTerms(s.head) }

// DeputyTitle returns the title of the head's deputy, with the organisation's terms applied.
func (s Formatter) DeputyTitle() string { return s.WithTerms(s.deputy) }

// ForResults returns the Formatter for the report of a vote. It applies only the terms for which
// NamesParty is true.
func (s Formatter) ForResults() Formatter {
	s.isInResult = true
	return s
}

// WithTerms returns template, which has only the program's own words, with the
// organisation's terms applied.
func (s Formatter) WithTerms(template string) string {
	if s.isInResult {
		return s.terms.inResults.apply(template)
	}
	return s.terms.anywhere.apply(template)
}

// wordArguments returns args with the terms of the meeting's type and of the organisation
// in each text of the program. Any argument may be part of a result. A text that is the
// same in every language may be the secretary's, and stays as it is.
func (s Formatter) wordArguments(args []any) []any {
	args = s.Settings.Worded(s.Lang(), args)
	if len(s.terms.parties) == 0 {
		return args
	}

	args = slices.Clone(args)
	for i, arg := range args {
		if t, ok := arg.(lang.Text); ok && t != lang.Same(t[s.Lang()]) {
			t[s.Lang()] = s.terms.inResults.apply(t[s.Lang()])
			args[i] = t
		}
	}
	return args
}

// ownTerms holds the terms of an organisation. The zero value changes nothing.
type ownTerms struct {
	parties             []meeting.Term // the terms for which NamesParty is true
	anywhere, inResults termReplacer
	plurals             termReplacer // see formsAfterNumbers
}

// prepareTerms returns the terms of a house style, ready for use.
func (s Formatter) prepareTerms(terms []meeting.Term) ownTerms {
	terms = mergeLaterTerms(terms)
	parties := slices.DeleteFunc(slices.Clone(terms), func(t meeting.Term) bool { return !s.NamesParty(t.Old) })
	counted, plurals := formsAfterNumbers(parties)
	return ownTerms{
		parties:   parties,
		plurals:   plurals,
		anywhere:  newTermReplacer(slices.Concat(terms, counted)...),
		inResults: newTermReplacer(slices.Concat(parties, counted)...),
	}
}

// mergeLaterTerms returns terms that need only one pass. The secretary chose each term while
// the documents had the earlier ones, so its old words may include their new words.
func mergeLaterTerms(terms []meeting.Term) (merged []meeting.Term) {
	for _, later := range terms {
		standard := later // as it would read without the earlier terms
		for i, earlier := range merged {
			if !name.Equal(later.Old, earlier.New) {
				standard.Old = termReplacer{{Old: earlier.New, New: earlier.Old}}.apply(standard.Old)
			}
			merged[i].New = newTermReplacer(later).apply(earlier.New)
		}

		merged = append(merged, later)
		if standard != later {
			merged = append(merged, standard)
		}
	}
	return merged
}
