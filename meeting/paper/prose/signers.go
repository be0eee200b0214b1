package prose

import (
	"cmp"
	"slices"

	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/meeting/name"
	"thuky/meeting/paper/document"
)

// ChosenSignatures returns the signature blocks that the organisation chose for
// the named type of document. If it chose none, it returns defaults.
func (w *Writer) ChosenSignatures(documentKind string, defaults []document.Signature) []document.Signature {
	switch w.M.HouseStyle.Signers[documentKind] {
	case meeting.ChairSigns:
		return w.ChairSignatures()
	case meeting.SecretarySigns:
		return []document.Signature{w.SecretarySignature()}
	case meeting.HeadSigns:
		return []document.Signature{w.HeadSignature()}
	case meeting.SecretaryAndChairSign:
		return w.SecretaryAndChairSignatures()
	case meeting.HeadTellerSigns:
		return w.TellersSignatures()[:1]
	case meeting.HeadTellerAndChairSign:
		head := w.TellersSignatures()[0]
		if documentKind == "minutes" { // the title of the minutes does not mention the tellers
			head.Authority = w.withMastheadAbbreviation(w.Localise(lang.Text{"TM. TỔ KIỂM PHIẾU", "For the tellers"}))
		}
		return append([]document.Signature{head}, w.ChairSignatures()...)
	case meeting.AllMembersSign:
		return append(w.SecretaryAndChairSignatures(), w.memberSignatures()...)
	case meeting.ListedSign:
		var listed []document.Signature
		for _, s := range w.M.HouseStyle.SignerLists[documentKind] {
			listed = append(listed, w.NewSignature(s.Title, w.M.SignerName(s)))
		}
		return listed
	}
	return defaults
}

// ProposedSigners returns the initial values for a custom list of the signers of a
// document: the secretary and the chair, if m has them. Each signs under their
// own position, such as "Clerk", or else under the standard title.
func ProposedSigners(m *meeting.Meeting) (signers []meeting.Signer) {
	w := NewWriter(m)
	propose := func(role meeting.Role, titleKey string) {
		if officers := m.With(role); len(officers) > 0 {
			position := w.signingPosition(m.LookUpParticipant(officers[0].Person).Person)
			signers = append(signers,
				meeting.Signer{Title: UpperFirst(cmp.Or(position, w.Phrase(titleKey))), Role: role})
		}
	}
	propose(meeting.Secretary, "signatures.secretary")
	propose(meeting.Chair, "signatures.chair")
	if !w.IsVietnamese() {
		slices.Reverse(signers)
	}
	return signers
}

// SecretaryAndChairSignatures returns the signature blocks of the secretary and
// the chairs. In Vietnamese the secretary is on the left, as in the official
// template for minutes (Mẫu 1.9). In English the secretary is on the right.
func (w *Writer) SecretaryAndChairSignatures() []document.Signature {
	if w.IsVietnamese() {
		return append([]document.Signature{w.SecretarySignature()}, w.ChairSignatures()...)
	}
	return append(w.ChairSignatures(), w.SecretarySignature())
}

// memberSignatures returns a signature block for each member who attended and
// does not already sign as the secretary or a chair. The first starts a row.
func (w *Writer) memberSignatures() (signatures []document.Signature) {
	officers := w.SecretaryAndChairSignatures()
	for _, u := range w.M.Units {
		signer := u.Attendee().Name
		isSigner := func(s document.Signature) bool { return signer != "" && name.Equal(s.Name, signer) }
		at := slices.IndexFunc(officers, isSigner)
		switch {
		case !HasAttended(u):
		case at >= 0:
			officers = slices.Delete(officers, at, at+1) // a namesake still signs
		default:
			signatures = append(signatures, w.memberSignature(u))
		}
	}
	if len(signatures) > 0 {
		signatures[0].StartsRow = true
	}
	return signatures
}

// memberSignature returns the signature block of the member u. If u left early,
// the block notes that, because u cannot vouch for the rest of the meeting.
func (w *Writer) memberSignature(u *meeting.Unit) document.Signature {
	office := u.Name
	if w.Settings.Persons {
		office = w.Phrase("signatures.member")
	}
	s := w.NewSignature(office, u.Attendee().Name)
	if u.Status == meeting.Left {
		s.Post = "(" + w.DepartureRemark(u.Moves[len(u.Moves)-1].At) + ")"
	}
	return s
}

// SignatureRows divides signatures into rows of at most three. A signature with
// StartsRow set begins a new group. Each group is spread evenly over its rows,
// with longer rows first. Signatures with InGrid set fill rows of their own.
func SignatureRows(signatures []document.Signature) (rows [][]document.Signature) {
	const maxPerRow = 3
	grid := GridSignatures(signatures)
	rows, signatures = slices.Collect(slices.Chunk(grid, maxPerRow)), signatures[len(grid):]
	for len(signatures) > 0 {
		group := 1 + slices.IndexFunc(signatures[1:], func(s document.Signature) bool { return s.StartsRow })
		if group == 0 {
			group = len(signatures)
		}
		remaining := (group + maxPerRow - 1) / maxPerRow
		n := (group + remaining - 1) / remaining
		rows, signatures = append(rows, signatures[:n]), signatures[n:]
	}
	return rows
}

// GridSignatures returns the leading signatures that have InGrid set.
func GridSignatures(signatures []document.Signature) []document.Signature {
	if end := slices.IndexFunc(signatures, func(s document.Signature) bool { return !s.InGrid }); end >= 0 {
		return signatures[:end]
	}
	return signatures
}

// HasAttended reports whether the member u is present, or came and has left.
func HasAttended(u *meeting.Unit) bool {
	return u.Status == meeting.Present || u.Status == meeting.Left
}
