package storytest

import (
	"strings"

	"thuky/meeting"
)

// ChosenPeople returns the names of the officers, nominees and speakers of m. It leaves out the
// presenter of an item, whom the agenda already names.
func ChosenPeople(m *meeting.Meeting) (names []string) {
	for _, o := range m.Officers {
		names = append(names, o.Person.Name)
	}
	for _, e := range m.Elections {
		for _, n := range e.Nominees {
			if e.From == "" { // otherwise another vote supplies them
				names = append(names, m.NomineeName(n))
			}
		}
	}

	for _, s := range m.Speeches {
		it := m.Item(s.Item)
		if it == nil || it.Who == "" || !strings.Contains(strings.ToLower(s.Speaker), strings.ToLower(it.Who)) {
			names = append(names, s.Speaker)
		}
	}
	return names
}
