package prose

import (
	"cmp"
	"slices"
	"strings"

	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/meeting/name"
	"thuky/meeting/paper/document"
)

// officerSignature returns the signature block for an officer of the meeting.
// officeKey identifies the phrase that heads the block.
func (w *Writer) officerSignature(officeKey string, o meeting.Officer) document.Signature {
	return w.NewSignature(w.Phrase(officeKey), o.Person.Name)
}

// NewSignature returns a signature block with the given office and name. It
// includes a hint on how to sign if the name must be written by hand. An
// English block always has a hint, because the signer adds the date.
func (w *Writer) NewSignature(office, signer string) document.Signature {
	s := document.Signature{Office: name.Normalize(office), Name: name.Normalize(signer)}
	if name.Equal(s.Name, s.Office) { // the signer is known only by the office
		s.Name = ""
	}
	if w.IsVietnamese() {
		s.Office = w.withMastheadAbbreviation(NormaliseUpper(office))
	} else {
		s.Hint = "(Signature and date)"
	}
	if s.Name == "" {
		s.Hint = w.Phrase("signatures.hint")
	}
	return s
}

// SecretarySignature returns the signature block of the first secretary. If
// there is none, the block has no name.
func (w *Writer) SecretarySignature() document.Signature {
	first := cmp.Or(w.M.OfficersAttending(meeting.Secretary)...)
	return w.NewSignature(w.secretaryLabel("signatures.secretary", "Minute taker"), first.Person.Name)
}

// ChairSignatures returns the signature blocks of one or two chairs. If there
// are more, the first signs on behalf of all (TM., NĐ 30/2020/NĐ-CP, Phụ lục
// I).
func (w *Writer) ChairSignatures() (signatures []document.Signature) {
	chairs := w.M.SigningChairs()
	if w.MeetingType.IsCongress { // one chair signs for the presidium (Đoàn Chủ tịch)
		chairs = chairs[:min(1, len(chairs))]
	}
	switch {
	case len(chairs) == 0:
		chairs = make([]meeting.Officer, 1)
	case len(chairs) > 2:
		return []document.Signature{w.officerSignature("signatures.chairs", chairs[0])}
	case len(chairs) == 1 && w.isCouncilHead(chairs[0].Person) && !w.HasCustomPhrase("signatures.chair"):
		return []document.Signature{w.withProposedPost(w.NewSignature(w.HeadTitle(), chairs[0].Person.Name))}
	}

	needPosts := len(chairs) == 2 // both sign under the same heading
	for _, chair := range chairs {
		s := w.officerSignature("signatures.chair", chair)
		if needPosts && s.Hint == "" {
			s = WithOffices(s, w.signingPosition(chair.Person))
		}
		signatures = append(signatures, s)
	}
	return signatures
}

// WithOffices returns s with the signer's offices, such as "Vụ trưởng, Trưởng Cụm", in place of the hint.
// It leaves out an office that heads s, and returns s unchanged if no other remains.
func WithOffices(s document.Signature, offices string) document.Signature {
	isHeading := func(office string) bool { return name.Equal(office, s.Office) }
	others := strings.Join(slices.DeleteFunc(strings.Split(offices, ", "), isHeading), ", ")
	if others != "" && !isHeading(offices) {
		s.Hint = UpperFirst(name.Normalize(others))
	}
	return s
}

// HeadSignature returns the signature block of the organisation's head, or of
// the person authorised to sign instead. It prints the letterhead's three details
// of the signer as they were typed. [Writer.proposeSigner] fills in the empty ones.
func (w *Writer) HeadSignature() document.Signature {
	info, ok := w.proposeSigner()
	if !ok {
		return w.ChairSignatures()[0]
	}
	above, prefix, _ := parseSigningAuthority(info)
	s := w.NewSignature(prefix+TextOrBlankField(info.Signatory), info.Signer)
	s.Authority = w.withMastheadAbbreviation(above)
	if w.M.Info.Signatory == "" || w.M.Info.Signer == "" {
		return w.withProposedPost(s)
	}
	return s
}

// authorityAbbreviations are the ways to sign for others (NĐ 30/2020/NĐ-CP, Phụ
// lục I): on behalf of an organisation, in place of the head, by order of the
// head, and as authorised by the head.
var authorityAbbreviations = []string{"TM.", "KT.", "TL.", "TUQ."}

// partyAbbreviations holds the Party's spelling of the authorityAbbreviations.
var partyAbbreviations = map[string]string{"TM.": "T/M", "KT.": "K/T", "TL.": "T/L"}

// withMastheadAbbreviation respells the abbreviation that starts a line of a
// signature block, such as "TM." (on behalf of). The spelling depends on
// whether the organisation uses the State's letterhead or the Communist
// Party's.
func (s Formatter) withMastheadAbbreviation(line string) string {
	first, rest, _ := strings.Cut(line, " ")
	if spelled, ok := partyAbbreviations[first]; ok && s.IsParty {
		return spelled + " " + rest
	}
	return line
}

// parseSigningAuthority interprets info.Authority, which says on whose behalf a
// person signs, for a signature block.
//
// It returns the line above the signer's office, a prefix for the office itself
// (only "Q. ", for an acting head), and the office that usually signs with this
// authority. The usual office is empty for signing by order or as authorised,
// which anyone may do. If the user typed only an abbreviation, the line also
// names the issuing organisation or its head.
func parseSigningAuthority(info meeting.Info) (above, prefix, usualOffice string) {
	typed := NormaliseUpper(info.Authority)
	abbreviation, principal, _ := strings.Cut(typed, " ")
	abbreviation = strings.TrimSuffix(strings.ReplaceAll(abbreviation, "/", ""), ".") + "."
	forHead := principal == "" || name.Equal(principal, info.Head)
	switch {
	case typed == "", typed == meeting.NoneChosen:
		return "", "", info.Head
	case info.Locale.Lang() != lang.Vietnamese: // printed as typed
		return name.Normalize(info.Authority), "", info.Head
	case abbreviation == "Q." && forHead:
		return "", "Q. ", info.Head
	case !slices.Contains(authorityAbbreviations, abbreviation):
		return typed, "", ""
	case abbreviation == "TM.":
		return abbreviation + " " + cmp.Or(principal, NormaliseUpper(IssuerName(info))), "", info.Head
	case abbreviation == "KT." && forHead:
		usualOffice = info.Deputy
	}
	return abbreviation + " " + cmp.Or(principal, NormaliseUpper(info.Head)), "", usualOffice
}

// TellersSignatures returns a signature block for every teller, with the head
// teller first.
func (w *Writer) TellersSignatures() []document.Signature {
	var out []document.Signature
	for _, o := range w.M.OfficersAttending(meeting.HeadTeller) {
		out = append(out, w.officerSignature("signatures.head-teller", o))
	}
	for _, o := range w.M.OfficersAttending(meeting.Teller) {
		out = append(out, w.officerSignature("signatures.teller", o))
	}
	if len(out) == 0 {
		out = []document.Signature{w.officerSignature("signatures.tellers", meeting.Officer{})}
	}
	return out
}
