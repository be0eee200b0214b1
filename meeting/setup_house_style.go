package meeting

import (
	"maps"
	"slices"
	"strings"
	"time"
	"unicode"
	"unicode/utf8"

	"thuky/meeting/lang"
)

// HouseStyle holds an organisation's preferences for its documents, such as the
// heading and who signs them. The next meeting inherits them. The zero value
// gives the usual layout for the meeting's language.
type HouseStyle struct {
	Address      FormOfAddress `json:"address,omitempty"`
	Masthead     Masthead      `json:"masthead,omitempty"`
	DatedMinutes bool          `json:"dated_minutes,omitempty"` // minutes have a line with the place and date

	// MastheadText holds the lines that replace the words of the State's or the Party's masthead,
	// such as the name of the Youth Union. It may be empty.
	MastheadText []string `json:"masthead_text,omitempty"`

	// Signers maps a type of document, such as "minutes", to the people who
	// sign it. A missing type has its usual signers.
	Signers map[string]Signers `json:"signers,omitempty"`
	// SignerLists holds the signature blocks of each type of document whose
	// Signers are ListedSign. Nobody signs a type that is missing.
	SignerLists map[string][]Signer `json:"signer_lists,omitempty"`

	// LegalBasis lists the laws and regulations that the award proposal (Tờ
	// trình) cites. Documents cite no others.
	LegalBasis []string `json:"legal_basis,omitempty"`
	// Decider is the office to which the proposal's addressee submits it for a
	// decision, such as "Bộ trưởng". It may be empty.
	Decider string `json:"decider,omitempty"`

	Company Company `json:"company,omitzero"` // printed at the top of the minutes

	// PageHeader and PageFooter hold the lines that are printed at the top and
	// the foot of every page, such as an address or a charity number.
	PageHeader []string `json:"page_header,omitempty"`
	PageFooter []string `json:"page_footer,omitempty"`

	Terms []Term `json:"terms,omitempty"` // applied in order
}

// Masthead selects the heading at the top of a Vietnamese document: the
// State's, the Communist Party's or none. It also determines the form of the
// reference number and of the signatures.
type Masthead string

// The mastheads of Vietnamese documents.
const (
	StateMasthead Masthead = ""      // NĐ 30/2020/NĐ-CP, Phụ lục I
	PartyMasthead Masthead = "party" // Hướng dẫn 05-HD/VPTW
	PlainMasthead Masthead = "plain" // no masthead, blank number or recipients, as for a club or a family
)

// Mastheads returns every choice of official heading for the top of a
// Vietnamese document, the default first.
func Mastheads() []Masthead { return []Masthead{StateMasthead, PartyMasthead, PlainMasthead} }

// Signers identifies the people who sign a document.
type Signers string

// The possible signers of a document.
const (
	UsualSigners           Signers = "" // depends on the document and the language
	ChairSigns             Signers = "chair"
	SecretarySigns         Signers = "secretary"
	HeadSigns              Signers = "head" // or the signer that the Letterhead names
	SecretaryAndChairSign  Signers = "secretary-chair"
	HeadTellerSigns        Signers = "head-teller"
	HeadTellerAndChairSign Signers = "head-teller-chair"
	AllMembersSign         Signers = "members" // the secretary, the chair and every member who attended
	ListedSign             Signers = "listed"  // those in HouseStyle.SignerLists, who may be nobody
)

// Signer is one place for a signature at the end of a document, with the
// signer's title and name. The secretary lists them by hand.
type Signer struct {
	Title string `json:"title"`          // such as "Clerk"
	Name  string `json:"name,omitempty"` // empty if Role is set, or if the name is written by hand
	// Role is Chair or Secretary if the first officer in that role signs. The
	// block then has the right name in later meetings too.
	Role Role `json:"role,omitempty"`
}

func (s Signer) check() error {
	return firstError(checkNotBlank(s.Title), checkOneOf(s.Role, "", Chair, Secretary))
}

// NewSigner returns a signature block with the given title and person's name.
// If that person is the chair or secretary, the block stores their role instead
// of their name.
func (m *Meeting) NewSigner(title, person string) Signer {
	for _, role := range []Role{Secretary, Chair} {
		if s := (Signer{Title: title, Role: role}); person != "" && m.SignerName(s) == person {
			return s
		}
	}
	return Signer{Title: title, Name: person}
}

// SignerName returns the name in the signature block s, or "" if there is none.
func (m *Meeting) SignerName(s Signer) string {
	officers := m.OfficersAttending(s.Role)
	if s.Role == Chair {
		officers = m.SigningChairs()
	}
	if len(officers) > 0 {
		return officers[0].Person.Name
	}
	if m.IsAway(s.Name) {
		return ""
	}
	return s.Name
}

// SignerChoices returns every choice of who signs a document, the default
// first.
func SignerChoices() []Signers {
	return []Signers{
		UsualSigners, ListedSign, ChairSigns, SecretarySigns, HeadSigns, SecretaryAndChairSign, HeadTellerSigns,
		HeadTellerAndChairSign, AllMembersSign,
	}
}

// WithSigners returns a copy of s with a new choice of signers for one type of
// document, such as "minutes".
func (s HouseStyle) WithSigners(document string, who Signers) HouseStyle {
	signers := map[string]Signers{}
	maps.Copy(signers, s.Signers)
	signers[document] = who
	maps.DeleteFunc(signers, func(_ string, who Signers) bool { return who == UsualSigners })
	s.Signers, s.SignerLists = signers, maps.Clone(s.SignerLists)
	delete(s.SignerLists, document)
	return s
}

// WithSignerList returns a copy of s in which one type of document has the
// given signature blocks. If the list is empty, nobody signs it.
func (s HouseStyle) WithSignerList(document string, list []Signer) HouseStyle {
	s = s.WithSigners(document, ListedSign)
	if len(list) > 0 {
		lists := map[string][]Signer{document: list}
		maps.Copy(lists, s.SignerLists)
		s.SignerLists = lists
	}
	return s
}

// Equal reports whether s and other hold the same preferences for documents.
func (s HouseStyle) Equal(other HouseStyle) bool {
	sameProposal := s.Decider == other.Decider && slices.Equal(s.LegalBasis, other.LegalBasis)
	sameSigners := maps.Equal(s.Signers, other.Signers) && maps.EqualFunc(s.SignerLists, other.SignerLists,
		slices.Equal)
	return s.givesSameMinutes(other) && sameProposal && sameSigners
}

// givesSameMinutes reports whether the minutes would be the same with the
// document preferences s as with other.
func (s HouseStyle) givesSameMinutes(other HouseStyle) bool {
	sameTop := s.Masthead == other.Masthead && s.DatedMinutes == other.DatedMinutes &&
		slices.Equal(s.MastheadText, other.MastheadText)
	sameSigners := s.Signers["minutes"] == other.Signers["minutes"] &&
		slices.Equal(s.SignerLists["minutes"], other.SignerLists["minutes"])
	samePage := slices.Equal(s.PageHeader, other.PageHeader) && slices.Equal(s.PageFooter, other.PageFooter)
	sameOrganisation := s.Address == other.Address && s.Company == other.Company
	sameLayout := sameTop && samePage
	return sameLayout && sameOrganisation && sameSigners && slices.Equal(s.Terms, other.Terms)
}

func (s HouseStyle) check() error {
	for _, document := range slices.Sorted(maps.Keys(s.Signers)) {
		err := firstError(checkNotBlank(document), checkOneOf(s.Signers[document], SignerChoices()[1:]...))
		if err != nil {
			return err
		}
	}
	for _, document := range slices.Sorted(maps.Keys(s.SignerLists)) {
		for _, signer := range s.SignerLists[document] {
			err := firstError(signer.check(), refuseIf(s.Signers[document] != ListedSign, ErrUnknown, document))
			if err != nil {
				return err
			}
		}
	}
	for _, t := range s.Terms {
		if err := t.Check(); err != nil {
			return err
		}
	}
	return firstError(
		checkOneOf(s.Address, FormsOfAddress()...),
		checkOneOf(s.Masthead, Mastheads()...),
		checkNotBlank(s.MastheadText...),
		refuseIf(slices.ContainsFunc(s.MastheadText, hasLineBreak), ErrText),
		checkNotBlank(s.LegalBasis...),
		checkPageText(s.PageHeader),
		checkPageText(s.PageFooter),
	)
}

// communistPartyHouseStyle returns the usual document preferences of a
// Communist Party organisation. People are addressed as comrades, and the chair
// also signs the tellers' report.
func communistPartyHouseStyle() HouseStyle {
	return HouseStyle{Masthead: PartyMasthead, Address: Comrades}.WithSigners("count", HeadTellerAndChairSign)
}

// HouseStyleSet is the event that replaces the organisation's preferences for
// its documents, such as the heading and who signs them. Once the minutes are
// signed, the event may change only preferences that do not affect the minutes.
type HouseStyleSet struct {
	HouseStyle
}

var _ = registerEvent[HouseStyleSet]("house-style-set/2", "house-style-set/3", "house-style-set/4", "house-style-set/5")

// Kind returns the name and version of the event in the record. Version 2 adds
// the details of a company, version 3 the page header and footer, version 4 the terms, and
// version 5 the words of the masthead.
func (b HouseStyleSet) Kind() string {
	kind := "house-style-set/1"
	switch {
	case len(b.MastheadText) > 0:
		kind = "house-style-set/5"
	case len(b.Terms) > 0:
		kind = "house-style-set/4"
	case len(b.PageHeader) > 0 || len(b.PageFooter) > 0:
		kind = "house-style-set/3"
	case b.Company != (Company{}):
		kind = "house-style-set/2"
	}
	listsSigners := slices.Contains(slices.Collect(maps.Values(b.Signers)), ListedSign)
	return eventKindWithFeatures(kind, listedFeature.asSliceIf(listsSigners),
		plainFeature.asSliceIf(b.Masthead == PlainMasthead))
}

func (b HouseStyleSet) check(m *Meeting, _ time.Time) error {
	return firstError(b.HouseStyle.check(), refuseIf(b.Equal(m.HouseStyle), ErrNoChange))
}

func (b HouseStyleSet) apply(m *Meeting, _ Event) { m.HouseStyle = b.HouseStyle }

// The limits of a page header or footer, which must leave most of the page for
// the document.
const maxPageTextLines, maxPageTextLength = 4, 300

var errPageText = newUserError("the page header or footer is too long", lang.Text{
	"Đầu trang hoặc chân trang quá dài. Mỗi phần dùng tối đa %v dòng và %v ký tự.",
	"The header or footer is too long. Use up to %v lines and %v characters for each.",
})

// checkPageText returns an error if the lines of a page header or footer exceed
// the limits, or if one of them is blank.
func checkPageText(lines []string) error {
	tooLong := len(lines) > maxPageTextLines || utf8.RuneCountInString(strings.Join(lines, "")) > maxPageTextLength
	return firstError(
		refuseIf(tooLong || slices.ContainsFunc(lines, hasLineBreak), errPageText, maxPageTextLines, maxPageTextLength),
		checkNotBlank(lines...),
	)
}

// A Term is an organisation's own word for one of the program's, such as "Clerk" for "Secretary".
// Documents use it in their generated sentences. It never changes what anybody typed, a figure
// or the outcome of a vote.
type Term struct {
	Old string `json:"old"`
	New string `json:"new"`
}

var errTerm = newUserError("a term must be words", lang.Text{
	"Không dùng được “%v” làm từ thay thế. Hãy ghi bằng chữ, không có số hay ký hiệu.",
	"“%v” cannot be a term. Use words, without figures or symbols.",
})

// Check returns an error unless both sides of t are words, and they differ.
func (t Term) Check() error {
	isForeign := func(r rune) bool { return !unicode.IsLetter(r) && !strings.ContainsRune(" ,.'’-/&", r) }
	for _, words := range []string{t.Old, t.New} {
		hasWord := utf8.RuneCountInString(words) > 1 && strings.ContainsFunc(words, unicode.IsLetter)
		if !hasWord || strings.ContainsFunc(words, isForeign) {
			return refuse(errTerm, words)
		}
	}
	return refuseIf(t.Old == t.New, ErrNoChange)
}

var errNoun = newUserError("a noun has a symbol", lang.Text{
	"Không dùng được “%v” làm tên gọi. Hãy bỏ các ký hiệu.",
	"“%v” cannot be used as a name. Remove its symbols.",
})

// checkNoun returns an error if noun has a character that means something in a sentence's template.
func checkNoun(noun string) error {
	return refuseIf(strings.ContainsAny(noun, "%{}[]|\n"), errNoun, noun)
}
