package awards

import (
	"strings"
	"unicode/utf8"

	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/meeting/markup"
	"thuky/meeting/name"
	"thuky/meeting/paper/document"
	"thuky/meeting/paper/prose"
)

// Pledge returns the pledge for the coming year (Bản giao ước thi đua), or nil
// if it has no text. After the text come spaces for every member to sign, then
// the senior guest and the chair. No regulation prescribes this form.
func Pledge(m *meeting.Meeting) []document.Document {
	if name.Normalize(m.Info.Pledge) == "" {
		return nil
	}
	w := newWriter(m)
	if !hasOwnOpening(m.Info.Pledge) || w.HasCustomPhrase("pledge.opening") {
		w.writePledgeOpening()
	}
	w.WriteNote(m.Info.Pledge)
	if !strings.HasSuffix(m.Info.Pledge, "./.") { // that mark ends a document
		w.WritePhrase("pledge.closing")
	}
	if w.HasCustomPhrase("signatures.units") || !w.IsVietnamese() {
		w.WriteCentred(w.Phrase("signatures.units"))
	}
	d := w.NewDocument(w.Phrase("names.pledge"))
	year := m.Info.Year + 1
	if w.HasCustomPhrase("names.pledge") {
		d.Subject = w.SubjectLinesForYear(year)
	} else {
		d.Heading = w.Localise(lang.Text{"%s NĂM %s", "%s for %s"}, d.Heading, strings.ToUpper(m.Info.YearName(year)))
	}
	d.Letterhead.PlaceDate = w.PlaceDateLine(w.FormatDate(prose.MeetingDay(m)))
	for _, u := range m.Signatories() {
		d.Signatures = append(d.Signatures, w.pledgeSignature(u))
	}
	d.Signatures = append(d.Signatures, w.witnessAndChairSignatures()...)
	return []document.Document{d}
}

// hasOwnOpening reports whether the first line of a pledge introduces the others.
func hasOwnOpening(pledge string) bool {
	first, _, _ := strings.Cut(pledge, "\n")
	marker, _ := markup.CutMarker(first)
	return marker == "" && strings.HasSuffix(first, ":")
}

// writePledgeOpening writes who makes the pledge, and at which meeting.
func (w *Writer) writePledgeOpening() {
	info, held := w.M.Info, w.FormatDate(prose.MeetingDay(w.M))
	if place := prose.AsClause(info.Place); place != "" {
		held = w.Localise(lang.Text{"%s ở %s", "%s at %s"}, held, place)
	}
	w.WritePhrase("pledge.opening", "hội nghị", prose.TextOrBlankField(w.MeetingName(info.Title)), "ngày", held,
		"cụm", prose.TextOrBlankField(prose.AsClause(prose.OrganisationName(info))))
}

// pledgeSignature returns the signature block of the member u. It names the person who
// signed or will sign, unless u is absent.
func (w *Writer) pledgeSignature(u *meeting.Unit) document.Signature {
	signer := u.Attendee()
	switch absent := u.Status == meeting.Excused || u.Status == meeting.Absent; {
	case u.Signed && u.SignedBy != signer.Called() && u.SignedBy != "":
		signer = meeting.Person{Name: u.SignedBy}
	case !u.Signed && absent:
		signer = meeting.Person{}
	}
	s := prose.WithOffices(w.NewSignature(u.Name, signer.Name), prose.OfficeWithoutMemberName(signer, u.Name))
	const alwaysFits = 12 // capitals, in a column of signatures
	if w.IsVietnamese() && !w.Settings.Persons && utf8.RuneCountInString(u.Name) > alwaysFits {
		s.Office = strings.ToUpper(prose.KeepSyllablesTogether(u.Name))
	}
	s.InGrid = true
	return s
}

// witnessAndChairSignatures returns the signature blocks of the witness and the chairs, with their
// offices. If guests attend and no witness is named, that block has no name.
// The organisation's head signs as such.
func (w *Writer) witnessAndChairSignatures() (signatures []document.Signature) {
	if witness := w.PledgeWitness(); !witness.IsZero() || len(w.GuestsOfChair()) > 0 {
		signatures = append(signatures,
			prose.WithOffices(w.NewSignature(w.Phrase("signatures.witness"), witness.Name), witness.Office))
	}
	chairs := w.M.SigningChairs()
	for i, s := range w.ChairSignatures() {
		if i < len(chairs) && s.Post == "" {
			if w.IsHead(chairs[i].Person) && !w.HasCustomPhrase("signatures.chair") {
				s = w.NewSignature(w.HeadTitle(), s.Name)
			}
			s = prose.WithOffices(s, w.PersonForDocument(chairs[i].Person).Office)
		}
		signatures = append(signatures, s)
	}
	return signatures
}

// IsPledgeSigned reports whether the pledge of m has a text and a signature, so that
// another document may list it as attached.
func IsPledgeSigned(m *meeting.Meeting) bool {
	return m.Signed() > 0 && name.Normalize(m.Info.Pledge) != ""
}
