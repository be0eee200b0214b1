package notices

import (
	"strings"

	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/meeting/name"
	"thuky/meeting/paper/document"
	"thuky/meeting/paper/prose"
)

// SignIn returns the attendance sheet that attendees sign (Danh sách điểm danh,
// ký tên). It lists the members with their representatives, if known, and the
// guests with spare rows for unexpected ones. It returns nil if there are no
// members. No regulation prescribes this form.
func SignIn(m *meeting.Meeting) []document.Document {
	if len(m.Units) == 0 {
		return nil
	}
	w := newWriter(m)
	// The details of the meeting take one line each, to leave the page for the
	// rows. They come first, so that the secretary never signs a page that has
	// no rows.
	w.WriteCentred(w.FormatDateTime(m.Info.Start) + ", " + prose.TextOrBlankField(m.Info.Place))
	w.WriteCentred(w.Phrase("signin.sums", "tổng số", w.numberToSignIn(), "gạch", prose.BlankField))
	members, guests := w.memberSignInTable(), w.guestSignInTable()
	members.Name = w.Localise(lang.Text{"Đơn vị thành viên", "Members"})
	if len(m.Guests) > 0 && !w.Settings.Persons { // the guests of a conference take precedence
		// A spreadsheet still starts with the members.
		guests.Data, members.Data = new(members), new(guests)
		members.Caption, guests.Rows = members.Name, guests.Rows[:len(guests.Rows)-1] // in the space of a spare row
		w.WriteBlocks(guests, members)
	} else {
		w.WriteBlocks(members, guests)
	}
	d := w.NewDocument(w.Phrase("names.signin"))
	d.Subject = w.SubjectLines()
	d.Signatures = []document.Signature{w.SecretarySignature()}
	return []document.Document{d}
}

// numberToSignIn returns the number of listed people or organisations. The English sheet calls them
// members, so it counts those without a vote apart: a council's clerk is no member.
func (w *writer) numberToSignIn() string {
	listed, voters := len(w.M.Units), len(w.M.WithVotersOnly().Units)
	if voters == listed || w.IsVietnamese() {
		return w.FormatCount(listed)
	}
	return w.FormatCount(voters) + ", and " + w.FormatCount(listed-voters) + " without a vote"
}

// signInTable returns a numbered table with the given columns, and one for signatures.
func (w *writer) signInTable(columns ...document.Column) document.Table {
	t := w.NumberedTable(4, append(columns, w.Column(prose.SignatureColumn, 9))...)
	t.Tall = prose.SignatureRowHeight
	return t
}

func (w *writer) memberSignInTable() document.Table {
	if w.Settings.Persons {
		return w.personSignInTable()
	}
	t := w.signInTable(w.Column(prose.MemberColumn, 20), w.Column(prose.NameColumn, 11),
		w.Column(prose.OfficeColumn, 9))
	for _, u := range w.M.Units {
		p := u.Attendee()
		prose.AddNumberedRow(&t, u.Name, name.Normalize(p.Name), prose.OfficeWithoutMemberName(p, u.Name))
	}
	return t
}

// personSignInTable returns the sign-in table for members who are people, with
// their names and offices.
func (w *writer) personSignInTable() document.Table {
	t := w.signInTable(w.Column(prose.NameColumn, 17), document.Column{Title: w.OfficeColumnTitle(), Width: 19})
	for _, u := range w.M.Units {
		office := name.Normalize(u.Attendee().Office)
		if !u.Substitute.IsZero() {
			sent := prose.LowerHonorific(w.PersonWithoutOrganisation(u.Sent()).Called())
			office = strings.TrimPrefix(office+", "+w.Localise(lang.Text{"dự thay %s", "for %s"}, sent), ", ")
		}
		prose.AddNumberedRow(&t, name.Normalize(u.Attendee().Name), prose.UpperFirst(office))
	}
	return t
}

func (w *writer) guestSignInTable() document.Table {
	const spare = 2
	t := w.signInTable(w.Column(prose.NameColumn, 17), w.Column(lang.Text{"Chức vụ, đơn vị", "Office, body"}, 19))
	t.Caption = w.Localise(lang.Text{"Đại biểu, khách mời", "Guests"})
	for _, g := range append(prose.WithoutMembers(w.M, w.M.Guests), make([]meeting.Guest, spare)...) {
		prose.AddNumberedRow(&t, name.Normalize(g.Person.Name), name.Normalize(g.Person.Office))
	}
	return t
}
