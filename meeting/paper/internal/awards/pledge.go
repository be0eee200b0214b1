package awards

import (
	"thuky/meeting"
	"thuky/meeting/name"
	"thuky/meeting/paper/document"
	"thuky/meeting/paper/internal/prose"
)

// Pledge returns the pledge for the coming year (Bản giao ước thi đua), or nil
// if it has no text. After the text come spaces for every member to sign, then
// the senior guest and the chair. No regulation prescribes this form.
func Pledge(m *meeting.Meeting) []document.Document {
	if name.Normalize(m.Info.Pledge) == "" {
		return nil
	}
	w := newWriter(m)
	w.WriteNote(m.Info.Pledge)
	w.writeMemberSignatureBoxes()
	d := w.NewDocument(w.Phrase("names.pledge"))
	d.Letterhead.PlaceDate = w.PlaceDateLine(w.FormatDate(prose.MeetingDay(m)))
	d.Subject = w.SubjectLinesForYear(m.Info.Year + 1)
	d.Signatures = append(w.witnessSignature(), w.ChairSignatures()...)
	return []document.Document{d}
}

// writeMemberSignatureBoxes writes a box for each member to sign in. Each row
// is a separate table, so that a member's name heads its box and a page break
// cannot separate them.
func (w *Writer) writeMemberSignatureBoxes() {
	const maxPerRow, height = 3, 5
	caption := w.Phrase("signatures.units")
	members := w.M.Signatories()
	for rows := (len(members) + maxPerRow - 1) / maxPerRow; rows > 0; rows-- {
		across := (len(members) + rows - 1) / rows // spread evenly, so that no member is alone in a row
		t := document.Table{Caption: caption, Rows: [][]string{make([]string, across)}, Tall: height}
		for _, u := range members[:across] {
			t.Columns = append(t.Columns,
				document.Column{
					Title: w.NameWithRemarks(u, u.Name, w.pledgeSignerRemark(u)), Width: 1, Align: document.Center,
				})
		}
		w.WriteBlocks(t)
		members, caption = members[across:], ""
	}
}

// witnessSignature returns the signature block of the first guest in protocol
// order, or nil if there are no guests.
func (w *Writer) witnessSignature() []document.Signature {
	if len(w.M.GuestsAttending()) == 0 {
		return nil
	}
	return []document.Signature{
		w.OfficerSignature("signatures.witness", meeting.Officer{Person: w.M.GuestsAttending()[0].Person}),
	}
}

// pledgeSignerRemark returns a slice with the name of the person who signed, or
// will sign, the pledge for u. It returns nil if u is absent, or is a person
// whose name already heads the box.
func (w *Writer) pledgeSignerRemark(u *meeting.Unit) []string {
	attendee := u.Attendee()
	absent := u.Status == meeting.Excused || u.Status == meeting.Absent
	switch {
	case u.Signed && u.SignedBy != attendee.Called() && u.SignedBy != "":
		return []string{u.SignedBy}
	case !u.Signed && absent, attendee.Name == "", name.Equal(attendee.Name, u.Name):
		return nil
	default:
		return []string{w.PersonWithoutOrganisation(attendee).Called()}
	}
}
