package meeting

import (
	"slices"

	"thuky/meeting/lang"
)

// About reports whether the meeting has to do with what items of a part are for. A conference of units may come to all of them; a
// meeting of persons has to do with scores, a pledge, or who leads in turn only where its agenda or its record says so, and is not
// to be asked for them otherwise.
func (m *Meeting) About(p Part) bool {
	units := !m.Info.Form.Persons
	switch p {
	case Scores:
		units = units || len(m.Criteria)+len(m.Register) > 0
	case Pledging:
		units = units && m.Info.Locale.Lang() == lang.Vietnamese || m.Info.Pledge != ""
	case NewHeads:
		units = units || m.Heads != nil
	}
	return units || m.onAgenda(p)
}

// Awards reports whether the meeting may propose somebody for an award, and not only elect to offices.
func (m *Meeting) Awards() bool {
	return !m.Info.Form.Persons || slices.ContainsFunc(m.Titles, func(t *Title) bool { return t.Office == Award })
}
