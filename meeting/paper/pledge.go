package paper

import (
	"strconv"

	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/meeting/name"
)

// Pledge returns the pledge for the coming year (Bản giao ước thi đua), or nil
// if it has no text. After the text come spaces for every member to sign, then
// the senior guest and the chair. No regulation prescribes this form.
func Pledge(m *meeting.Meeting) []Document {
	if name.Normalize(m.Info.Pledge) == "" {
		return nil
	}
	w := newWriter(m)
	w.writeNote(m.Info.Pledge)
	w.writeMemberSignatureBoxes()
	d := w.newDocument(w.localise(lang.Text{"ban-giao-uoc-thi-dua", "pledge"}), w.phrase("names.pledge"))
	d.Letterhead.PlaceDate = w.placeDateLine(w.formatDate(meetingDay(m)))
	d.Subject = w.subjectLinesForYear(m.Info.Year + 1)
	d.Signatures = w.signatureBlocksForDocument("pledge", append(w.witnessSignature(), w.chairSignatures()...)...)
	return []Document{d}
}

// writeMemberSignatureBoxes writes a box for each member to sign in. Each row
// is a separate table, so that a member's name heads its box and a page break
// cannot separate them.
func (w *writer) writeMemberSignatureBoxes() {
	const maxPerRow, height = 3, 5
	caption := w.phrase("signatures.units")
	members := w.m.Signatories()
	for rows := (len(members) + maxPerRow - 1) / maxPerRow; rows > 0; rows-- {
		across := (len(members) + rows - 1) / rows // spread evenly, so that no member is alone in a row
		t := Table{Caption: caption, Rows: [][]string{make([]string, across)}, Tall: height}
		for _, u := range members[:across] {
			t.Columns = append(t.Columns,
				Column{Title: w.nameWithRemarks(u, u.Name, w.pledgeSignerRemark(u)), Width: 1, Align: Center})
		}
		w.writeBlocks(t)
		members, caption = members[across:], ""
	}
}

// witnessSignature returns the signature block of the first guest in protocol
// order, or nil if there are no guests.
func (w *writer) witnessSignature() []Signature {
	if len(w.m.GuestsAttending()) == 0 {
		return nil
	}
	return []Signature{
		w.officerSignature("signatures.witness", meeting.Officer{Person: w.m.GuestsAttending()[0].Person}),
	}
}

// pledgeSignerRemark returns a slice with the name of the person who signed, or
// will sign, the pledge for u. It returns nil if u is absent, or is a person
// whose name already heads the box.
func (w *writer) pledgeSignerRemark(u *meeting.Unit) []string {
	attendee := u.Attendee()
	absent := u.Status == meeting.Excused || u.Status == meeting.Absent
	switch {
	case u.Signed && u.SignedBy != attendee.Called() && u.SignedBy != "":
		return []string{u.SignedBy}
	case !u.Signed && absent, attendee.Name == "", name.Equal(attendee.Name, u.Name):
		return nil
	default:
		return []string{w.personWithoutOrganisation(attendee).Called()}
	}
}

// writePledgeSigners writes which members have and have not signed the pledge
// for the coming year. It writes nothing unless the given agenda item is the
// one for signing it.
func (w *writer) writePledgeSigners(item meeting.ID) {
	if w.m.Signed() == 0 || w.m.ItemAbout(meeting.Pledging) != item {
		return
	}
	var signed, missing []string
	for _, u := range w.m.Signatories() {
		switch {
		case !u.Signed && (u.Status == meeting.Absent || u.Status == meeting.Excused):
			missing = append(missing, w.localise(lang.Text{"%s (vắng mặt)", "%s (absent)"}, u.Name))
		case !u.Signed:
			missing = append(missing, u.Name)
		case u.SignedBy == u.Attendee().Called() || u.SignedBy == "":
			signed = append(signed, u.Name)
		default:
			signed = append(signed, w.localise(lang.Text{"%s (%s ký)", "%s (by %s)"}, u.Name, u.SignedBy))
		}
	}
	w.writePhrase("minutes.signed",
		"số", w.formatCount(len(signed)), "tổng số", w.formatCount(len(signed)+len(missing)),
		"năm", strconv.Itoa(w.m.Info.Year+1), "đơn vị", w.joinNames(signed))
	if len(missing) > 0 {
		w.writePhrase("minutes.unsigned", "đơn vị", w.joinNames(missing))
	}
}
