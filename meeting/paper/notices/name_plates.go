package notices

import (
	"cmp"

	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/meeting/name"
	"thuky/meeting/paper/document"
	"thuky/meeting/paper/prose"
)

// NamePlates returns a name plate for every guest, every member's attendee, and
// every other officer. The second line has the person's office and the
// member's name. It returns nil if there is nobody.
func NamePlates(m *meeting.Meeting) []document.Document {
	w := newWriter(m)
	seated := map[string]bool{}
	addPlate := func(p meeting.Person, member string) {
		below := cmp.Or(member, p.Office)
		if p.Name != "" && p.Office != "" {
			below = m.WithOrganisationInJobTitle(meeting.Participant{Person: p, Unit: member}).Office
		}
		below = prose.UpperFirst(name.Normalize(below))
		plate := document.Plate{Name: prose.UpperFirst(name.Normalize(p.Called())), Below: below}
		if p.Name == "" {
			plate = document.Plate{Name: below}
		}

		// An unnamed officer who represents a member already has that member's plate.
		key := name.Fold(cmp.Or(p.Name, prose.RepresentedName(plate.Name)))
		if !seated[key] {
			w.WriteBlocks(plate)
		}
		seated[key], seated[name.Fold(member)] = true, true
	}

	for _, g := range m.GuestsAttending() {
		addPlate(w.GuestForDocument(g), "")
	}
	for _, u := range m.Units {
		member := u.Name
		if m.Info.Settings.Persons || name.Equal(member, u.Attendee().Name) { // show the person's office instead
			member = ""
		}
		addPlate(w.PersonWithoutOrganisation(u.Attendee()), member)
	}
	for _, o := range m.Officers {
		addPlate(w.PersonForDocument(o.Person), "")
	}

	if len(w.Body) == 0 {
		return nil
	}
	return []document.Document{w.NewCutOuts(w.Localise(lang.Text{"Biển tên để bàn", "Name plates"}), w.Body)}
}
