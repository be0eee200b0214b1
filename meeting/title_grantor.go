package meeting

import (
	"cmp"
	"slices"
	"strings"
	"unicode"

	"thuky/meeting/lazy"
	"thuky/meeting/name"
)

// Grantor is the authority that grants an award.
type Grantor string

// The authorities that can grant an award.
const (
	ByAddressee     Grantor = "addressee"      // the recipient of the award proposal (Tờ trình)
	ByPrimeMinister Grantor = "prime-minister" // Thủ tướng Chính phủ
	ByPresident     Grantor = "president"      // Chủ tịch nước
	ByMeeting       Grantor = "meeting"        // the meeting's result is final, so nothing is proposed
)

func (g Grantor) check() error {
	return checkOneOf(g, "", ByAddressee, ByPrimeMinister, ByPresident, ByMeeting)
}

var (
	// presidentsAwards names the orders, medals, prizes and State titles that only
	// the President grants (Luật Thi đua, khen thưởng 2022, Điều 77). The medals are
	// listed by name, because a contest also has medals.
	presidentsAwards = slices.Concat(
		[]string{"huân chương", "giải thưởng hồ chí minh", "giải thưởng nhà nước", "danh hiệu vinh dự nhà nước"},
		joinEach("huy chương", "quân kỳ|vì an ninh tổ quốc|chiến sĩ vẻ vang|chiến sỹ vẻ vang|hữu nghị"),
		joinEach("nhà giáo|thầy thuốc|nghệ sĩ|nghệ sỹ|nghệ nhân", "nhân dân|ưu tú"),
		joinEach("anh hùng", "lao động|lực lượng vũ trang"),
		joinEach("tỉnh|thành phố|bà mẹ việt nam", "anh hùng"),
	)
	// primeMinistersAwards names the awards that the Prime Minister grants.
	primeMinistersAwards = slices.Concat(
		joinEach("cờ|cờ của|cờ thi đua|cờ thi đua của|bằng khen|bằng khen của", "chính phủ|thủ tướng"),
		joinEach("chiến sĩ|chiến sỹ", "thi đua toàn quốc"),
		[]string{"government emulation flag"},
	)
	// requestVerbs holds the verbs, or their stems, that ask another body to decide.
	requestVerbs = []string{
		"đề nghị", "đề xuất", "đề cử", "kiến nghị", "giới thiệu", "trình",
		"recommend", "propos", "nominat", "request", "submit", "put forward", "puts forward",
	}
)

// GrantorOf proposes who grants an award, from its name in documents and the
// verb that reports its winners. The verb may be empty; see [VerbChosen].
func GrantorOf(award, verb string) Grantor {
	inVerb := func(stem string) bool { return strings.Contains(name.Fold(verb), name.Fold(stem)) }
	switch {
	case verb != "" && !slices.ContainsFunc(requestVerbs, inVerb):
		return ByMeeting
	case hasPhrase(award, presidentsAwards):
		return ByPresident
	case hasPhrase(award, primeMinistersAwards):
		return ByPrimeMinister
	}
	return ByAddressee
}

// GrantedBy returns who grants the award t: the stored choice, or else the
// proposal of [GrantorOf].
func (t *Title) GrantedBy() Grantor {
	if t.Grantor != "" {
		return t.Grantor
	}
	return GrantorOf(t.OnPaper(), t.verb)
}

// hasPhrase reports whether text contains any of the phrases as whole
// words. It ignores case and punctuation. The phrases must be in the form of [name.Fold].
func hasPhrase(text string, phrases []string) bool {
	words := strings.FieldsFunc(name.Fold(text), func(r rune) bool { return !unicode.IsLetter(r) })
	spaced := " " + strings.Join(words, " ") + " "
	return slices.ContainsFunc(phrases, func(phrase string) bool { return strings.Contains(spaced, " "+phrase+" ") })
}

// joinEach returns every phrase that consists of one of the starts and one of the
// ends. Both lists are separated by "|".
func joinEach(starts, ends string) (phrases []string) {
	for start := range strings.SplitSeq(starts, "|") {
		for end := range strings.SplitSeq(ends, "|") {
			phrases = append(phrases, start+" "+end)
		}
	}
	return phrases
}

// NoneChosen is stored in a text field to decline the proposal that would apply
// if the field were empty.
const NoneChosen = "-"

// chosenOr returns the stored text, or proposed if nothing is stored. It returns
// "" for [NoneChosen].
func chosenOr(stored, proposed string) string {
	if stored == NoneChosen {
		return ""
	}
	return cmp.Or(stored, proposed)
}

// awardsCouncilPattern matches the name of an awards council. Its group is the
// organisation that the council advises, if the name includes it.
var awardsCouncilPattern = lazy.Regexp(`^(?i:hội đồng .*khen thưởng)(?: (\p{Lu}.+)|.*)`)

// DeciderOf proposes to whom the addressee of an award proposal passes it for a
// decision. It returns "" unless the addressee is an awards council, which only
// advises.
func DeciderOf(addressee string) string {
	if awardsCouncilPattern().MatchString(name.Normalize(addressee)) {
		return "cấp có thẩm quyền"
	}
	return ""
}

// AwardDecider returns who decides on the award proposal after its addressee: the
// stored choice, or else the proposal of [DeciderOf]. It returns "" if the
// addressee decides.
func (m *Meeting) AwardDecider() string {
	return chosenOr(m.HouseStyle.Decider, DeciderOf(m.Info.Addressee))
}

// AwardSubmitter returns the organisation that submits a council's award proposal:
// the stored choice, or else a proposal. It returns "" if the group that meets
// submits the document itself.
func (i Info) AwardSubmitter() string {
	if i.TypeOfCouncil() == NoCouncil {
		return ""
	}
	return chosenOr(i.Submitter, i.proposedSubmitter())
}

// proposedSubmitter returns the organisation that a council advises, judging by the
// letterhead. It returns "" if the letterhead names a signer.
func (i Info) proposedSubmitter() string {
	if i.Authority+i.Signatory+i.Signer != "" {
		return ""
	}
	parent := awardsCouncilPattern().ReplaceAllString(name.Normalize(cmp.Or(i.Agency, i.Cluster)), "$1")
	if strings.HasPrefix(name.Fold(parent), "hội đồng") {
		return ""
	}
	return parent
}
