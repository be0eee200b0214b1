package paper

import (
	"cmp"

	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/meeting/lazy"
	"thuky/meeting/name"
)

// NamePlates returns a name plate for every guest, every member's attendee, and
// every other officer. The second line is the member's name or the person's
// office. It returns nil if there is nobody.
func NamePlates(m *meeting.Meeting) []Document {
	w := newWriter(m)
	seated := map[string]bool{}
	addPlate := func(p meeting.Person, member string) {
		below := upperFirst(name.Normalize(cmp.Or(member, p.Office)))
		plate := Plate{Name: upperFirst(name.Normalize(p.Called())), Below: below}
		if p.Name == "" {
			plate = Plate{Name: upperFirst(representativePrefixPattern().ReplaceAllString(below, ""))}
		}
		key := name.Fold(cmp.Or(p.Name, plate.Name))
		if !seated[key] {
			w.writeBlocks(plate)
		}
		seated[key], seated[name.Fold(member)] = true, true
	}
	for _, g := range m.GuestsAttending() {
		addPlate(w.guestForDocument(g), "")
	}
	for _, u := range m.Units {
		member := u.Name
		if m.Info.Form.Persons || name.Equal(member, u.Attendee().Name) { // show the person's office instead
			member = ""
		}
		addPlate(w.personWithoutOrganisation(u.Attendee()), member)
	}
	for _, o := range m.Officers {
		addPlate(w.personForDocument(o.Person), "")
	}
	if len(w.body) == 0 {
		return nil
	}
	d := w.newDocument(w.localise(lang.Text{"bien-ten", "name-plates"}), "")
	d.Letterhead, d.Notice = Letterhead{}, ""
	d.Name, d.Unpaged = w.localise(lang.Text{"Biển tên để bàn", "Name plates"}), true
	return []Document{d}
}

// representativePrefixPattern matches the words "Representative of" before an
// organisation's name.
var representativePrefixPattern = lazy.Regexp(`^(?i:đại diện|representative of(?: the)?) `)
