package paper

import (
	"cmp"
	"strconv"
	"strings"

	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/meeting/lazy"
	"thuky/meeting/name"
)

// signLines is the room for a signature in a list, in lines of text.
const signLines = 2

// SignIn gives the list that those who come sign (Danh sách điểm danh, ký tên), with whom each unit sends as far as it
// is known, and a second table for guests, with room for some who were not expected. Its form is custom, not regulation.
func SignIn(m *meeting.Meeting) []Document {
	if len(m.Units) == 0 {
		return nil
	}
	w := writerOf(m)
	// A line each, to leave the page to the rows; and above them, so that the secretary never signs a page without any.
	w.middle(w.moment(m.Info.Start) + ", " + orGap(m.Info.Place))
	w.middle(w.phrase("signin.sums", "tổng số", w.number(len(m.Units)), "gạch", gap))
	w.add(w.signInUnits(), w.signInGuests())
	d := w.document(w.in(lang.Text{"danh-sach-diem-danh", "attendance-sheet"}), w.phrase("names.signin"))
	d.Subject = w.subject()
	d.Signatures = []Signature{w.secretarySignature()}
	return []Document{d}
}

func (w *writer) signInUnits() Table {
	if w.words.Persons {
		return w.signInPersons()
	}
	t := Table{Name: w.in(lang.Text{"Đơn vị thành viên", "Members"}), Tall: signLines, Columns: []Column{
		{Title: w.in(numberColumn), Width: 4, Align: Center},
		{Title: w.in(unitColumn), Width: 20},
		{Title: w.in(nameColumn), Width: 11},
		{Title: w.in(officeColumn), Width: 9},
		{Title: w.in(signColumn), Width: 9},
	}}
	for i, u := range w.m.Units {
		p := u.Attendee()
		t.Rows = append(t.Rows, []string{strconv.Itoa(i + 1), u.Name, name.Normalize(p.Name), post(p, u.Name), ""})
	}
	return t
}

// signInPersons has name and office of each member, who signs for herself.
func (w *writer) signInPersons() Table {
	t := Table{Name: w.in(lang.Text{"Đơn vị thành viên", "Members"}), Tall: signLines, Columns: []Column{
		{Title: w.in(numberColumn), Width: 4, Align: Center},
		{Title: w.in(nameColumn), Width: 17},
		{Title: w.in(officeColumn), Width: 19},
		{Title: w.in(signColumn), Width: 9},
	}}
	for i, u := range w.m.Units {
		p := u.Attendee()
		office := []string{name.Normalize(p.Office)}
		if !u.Substitute.IsZero() {
			office = append(office, w.in(lang.Text{"dự thay %s", "for %s"}, addressed(u.Sent().Called())))
		}
		t.Rows = append(t.Rows, []string{
			strconv.Itoa(i + 1), name.Normalize(p.Name),
			upperFirst(strings.TrimPrefix(strings.Join(office, ", "), ", ")), "",
		})
	}
	return t
}

// post is the person's post beside the unit's name: what the unit's own column says is not said again, and somebody
// known as "Đại diện …" or "Representative of …" alone writes it in.
func post(p meeting.Person, unit string) string {
	office := name.Normalize(p.Office)
	for _, alone := range []string{"Đại diện", "Representative of"} {
		if strings.HasPrefix(name.Fold(office), name.Fold(alone)) {
			return ""
		}
	}
	own, named := strings.CutSuffix(office, " "+unit)
	if !named || own == "" {
		return office
	}
	for _, link := range []string{" of the", " of", ","} {
		own = strings.TrimSuffix(own, link)
	}
	return own
}

func (w *writer) signInGuests() Table {
	const spare = 2
	t := Table{Caption: w.in(lang.Text{"Đại biểu, khách mời", "Guests"}), Tall: signLines, Columns: []Column{
		{Title: w.in(numberColumn), Width: 4, Align: Center},
		{Title: w.in(nameColumn), Width: 17},
		{Title: w.in(lang.Text{"Chức vụ, đơn vị", "Office, body"}), Width: 19},
		{Title: w.in(signColumn), Width: 9},
	}}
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

// NamePlates gives a plate for everybody who has a place at a table: the guests, whoever comes for each member, and the officers
// who are none of those. Below the name stands the member's, or the person's office.
func NamePlates(m *meeting.Meeting) []Document {
	w := writerOf(m)
	seated := map[string]bool{}
	seat := func(p meeting.Person, member string) {
		below := upperFirst(name.Normalize(cmp.Or(member, p.Office)))
		plate := Plate{Name: upperFirst(name.Normalize(p.Called())), Below: below}
		if p.Name == "" {
			plate = Plate{Name: upperFirst(representing().ReplaceAllString(below, ""))}
		}
		who := name.Fold(cmp.Or(p.Name, plate.Name))
		if !seated[who] {
			w.add(plate)
		}
		seated[who], seated[name.Fold(member)] = true, true
	}
	for _, g := range m.Guests {
		seat(g.Person, "")
	}
	for _, u := range m.Units {
		member := u.Name
		if m.Info.Form.Persons || name.Equal(member, u.Attendee().Name) { // who has an office of her own
			member = ""
		}
		seat(u.Attendee(), member)
	}
	for _, o := range m.Officers {
		seat(o.Person, "")
	}
	if len(w.body) == 0 {
		return nil
	}
	d := w.document(w.in(lang.Text{"bien-ten", "name-plates"}), "")
	d.Letterhead, d.Notice = Letterhead{}, ""
	d.Name, d.Unpaged = w.in(lang.Text{"Biển tên để bàn", "Name plates"}), true
	return []Document{d}
}

// representing is what leads the name of a body in the office of somebody who is known by it alone.
var representing = lazy.Regexp(`^(?i:đại diện|representative of(?: the)?) `)
