package terms

import (
	"slices"
	"strings"

	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/meeting/paper/prose"
)

// MayElectCommittee reports whether, in a Vietnamese document, the name of the
// election e may be that of a committee as well as of a post. The winners are
// then not said to "hold" it.
func (w *Writer) MayElectCommittee(e *meeting.Election) bool {
	if w.Settings.Persons {
		return w.IsVietnamese() && e.Rule.Quota != 1
	}
	return w.IsVietnamese() && e.Office != meeting.HeadOffice
}

// WinnersNoun returns the word that describes the winners of the vote r, such
// as "individuals" or "collectives". For example, it returns "individuals" if
// both kinds competed but only individuals won. Each string in winners is a
// name, optionally followed by a vote count in brackets.
func (w *Writer) WinnersNoun(r *meeting.Round, winners []string) lang.Text {
	noun := w.CandidateNounForVote(r)
	if noun != prose.MixedNoun && noun != prose.NeutralNoun {
		return noun
	}
	won := *w.M.Election(r.Election)
	won.Nominees = slices.DeleteFunc(slices.Clone(won.Nominees), func(n *meeting.Nominee) bool {
		nominee := w.M.NomineeName(n)
		isNominee := func(s string) bool { return s == nominee || strings.HasPrefix(s, nominee+" (") }
		return !slices.ContainsFunc(winners, isNominee)
	})
	if len(won.Nominees) != len(winners) || len(winners) == 0 {
		return noun
	}
	return w.NomineeNoun(&won)
}
