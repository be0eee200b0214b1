package prose

import "thuky/meeting/lang"

// The nouns for candidates. Vietnamese distinguishes organisations from people,
// but English does not.
var (
	MembersNoun     = lang.Text{"đơn vị", "candidate(s)"}
	IndividualsNoun = lang.Text{"cá nhân", "candidate(s)"}
	PeopleNoun      = lang.Text{"người", "candidate(s)"}
	ComradesNoun    = lang.Text{"đồng chí", "candidate(s)"}
	CollectivesNoun = lang.Text{"tập thể", "candidate(s)"}
	MixedNoun       = lang.Text{"tập thể, cá nhân", "candidate(s)"}
	NeutralNoun     = lang.Text{"trường hợp", "candidate(s)"} // the record does not say which they are
	OptionsNoun     = lang.Text{"phương án", "option(s)"}
)

// NamesPeople reports whether noun is one of those for individuals.
func NamesPeople(noun lang.Text) bool {
	return noun == IndividualsNoun || noun == ComradesNoun || noun == PeopleNoun
}
