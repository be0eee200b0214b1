package paper

import (
	"strconv"
	"strings"

	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/meeting/name"
)

// signatureRowHeight is the height, in lines, of a table row that people sign
// in.
const signatureRowHeight = 2

// SignIn returns the attendance sheet that attendees sign (Danh sách điểm danh,
// ký tên). It lists the members with their representatives, if known, and the
// guests with spare rows for unexpected ones. It returns nil if there are no
// members. No regulation prescribes this form.
func SignIn(m *meeting.Meeting) []Document {
	if len(m.Units) == 0 {
		return nil
	}
	w := newWriter(m)
	// The details of the meeting take one line each, to leave the page for the
	// rows. They come first, so that the secretary never signs a page that has
	// no rows.
	w.writeCentred(w.formatDateTime(m.Info.Start) + ", " + textOrBlankField(m.Info.Place))
	w.writeCentred(w.phrase("signin.sums", "tổng số", w.formatCount(len(m.Units)), "gạch", blankField))
	w.writeBlocks(w.memberSignInTable(), w.guestSignInTable())
	d := w.newDocument(w.localise(lang.Text{"danh-sach-diem-danh", "attendance-sheet"}), w.phrase("names.signin"))
	d.Subject = w.subjectLines()
	d.Signatures = w.signatureBlocksForDocument("signin", w.secretarySignature())
	return []Document{d}
}

func (w *writer) memberSignInTable() Table {
	if w.settings.Persons {
		return w.personSignInTable()
	}
	t := Table{Name: w.localise(lang.Text{"Đơn vị thành viên", "Members"}), Tall: signatureRowHeight, Columns: []Column{
		{Title: w.localise(numberColumn), Width: 4, Align: Center},
		{Title: w.localise(memberColumn), Width: 20},
		{Title: w.localise(nameColumn), Width: 11},
		{Title: w.localise(officeColumn), Width: 9},
		{Title: w.localise(signatureColumn), Width: 9},
	}}
	for i, u := range w.m.Units {
		p := u.Attendee()
		t.Rows = append(t.Rows, []string{
			strconv.Itoa(i + 1), u.Name, name.Normalize(p.Name), officeWithoutMemberName(p, u.Name), "",
		})
	}
	return t
}

// personSignInTable returns the sign-in table for members who are people, with
// their names and offices.
func (w *writer) personSignInTable() Table {
	t := Table{Name: w.localise(lang.Text{"Đơn vị thành viên", "Members"}), Tall: signatureRowHeight, Columns: []Column{
		{Title: w.localise(numberColumn), Width: 4, Align: Center},
		{Title: w.localise(nameColumn), Width: 17},
		{Title: w.officeColumnTitle(), Width: 19},
		{Title: w.localise(signatureColumn), Width: 9},
	}}
	for i, u := range w.m.Units {
		p := u.Attendee()
		office := []string{name.Normalize(p.Office)}
		if !u.Substitute.IsZero() {
			office = append(office,
				w.localise(lang.Text{"dự thay %s", "for %s"},
					lowerHonorific(w.personWithoutOrganisation(u.Sent()).Called())))
		}
		t.Rows = append(t.Rows, []string{
			strconv.Itoa(i + 1), name.Normalize(p.Name),
			upperFirst(strings.TrimPrefix(strings.Join(office, ", "), ", ")), "",
		})
	}
	return t
}

// dwellingColumns holds the title of a column of flats, by the word that precedes
// their numbers.
var dwellingColumns = map[string]string{
	"flat": "Flat", "apartment": "Apartment", "apt": "Apartment", "unit": "Unit", "lot": "Lot", "căn": "Căn hộ",
}

// officeColumnTitle returns the title of a column with the members' offices. A list of
// owners has their flats in that place. If most members have one, the title says so.
func (w *writer) officeColumnTitle() string {
	counts := map[string]int{}
	for _, u := range w.m.Units {
		word, _, _ := strings.Cut(strings.ToLower(u.Representative.Office), " ")
		if title, isDwelling := dwellingColumns[word]; isDwelling && w.m.IsWeighted() {
			counts[title]++
			if 2*counts[title] > len(w.m.Units) {
				return title
			}
		}
	}
	return w.localise(officeColumn)
}

// officeWithoutMemberName returns p's office without the name of the member
// organisation, which has its own column in the attendance sheet. It returns ""
// for a generic "Representative of …" in either language, so that the person
// can write the office in.
func officeWithoutMemberName(p meeting.Person, member string) string {
	office := name.Normalize(p.Office)
	for _, generic := range []string{"Đại diện", "Representative of"} {
		if strings.HasPrefix(name.Fold(office), name.Fold(generic)) {
			return ""
		}
	}
	short, named := strings.CutSuffix(office, " "+member)
	if !named || short == "" {
		return office
	}
	for _, link := range []string{" of the", " of", ","} {
		short = strings.TrimSuffix(short, link)
	}
	return short
}

func (w *writer) guestSignInTable() Table {
	const spare = 2
	t := Table{
		Caption: w.localise(lang.Text{"Đại biểu, khách mời", "Guests"}),
		Tall:    signatureRowHeight,
		Columns: []Column{
			{Title: w.localise(numberColumn), Width: 4, Align: Center},
			{Title: w.localise(nameColumn), Width: 17},
			{Title: w.localise(lang.Text{"Chức vụ, đơn vị", "Office, body"}), Width: 19},
			{Title: w.localise(signatureColumn), Width: 9},
		},
	}
	for _, g := range w.m.Guests {
		t.Rows = append(t.Rows, []string{
			strconv.Itoa(len(t.Rows) + 1), name.Normalize(g.Person.Name), name.Normalize(g.Person.Office), "",
		})
	}
	for range spare {
		t.Rows = append(t.Rows, []string{strconv.Itoa(len(t.Rows) + 1), "", "", ""})
	}
	return t
}
