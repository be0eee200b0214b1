package people

import (
	"slices"

	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/meeting/name"
	"thuky/tui/internal/text"
	"thuky/tui/internal/ui"
)

// appointingOffices lists, for the chair and the secretary, the offices that
// leave no doubt about who has the role, and the message that reports it. The
// title of the organisation's own head also appoints the chair.
var appointingOffices = []struct {
	role    meeting.Role
	offices []string
	message lang.Text
}{
	{meeting.Chair, []string{"Chair", "Chairman", "Chairwoman", "Chairperson", "Chủ trì"}, text.ChairAppointed},
	{
		meeting.Secretary,
		[]string{"Secretary", "Hon. Secretary", "Hon Secretary", "Honorary Secretary", "Thư ký", "Thư kí"},
		text.SecretaryAppointed,
	},
}

// headOffices are the usual titles of an organisation's head. Each may also be a
// junior office, so it appoints the chair only at the top of the list.
var headOffices = []string{
	"President", "Chủ tịch", "Giám đốc", "Hiệu trưởng", "Bí thư", "Vụ trưởng", "Cục trưởng", "Viện trưởng",
	"Trưởng phòng", "Trưởng ban", "Tổ trưởng",
}

// AppointListedOfficers returns the event payloads that appoint the chair and the
// secretary whom a new list of members names, and a message for each. imported
// holds the payloads that add the list to m.
//
// A role is filled only before the meeting, if it is vacant and exactly one
// person in the list has that office.
func AppointListedOfficers(
	c *ui.Context, m *meeting.Meeting, imported []meeting.Body,
) (appointments []meeting.Body, messages []string) {
	persons := importedPersons(imported)
	if !m.Info.Form.Persons || m.Phase() != meeting.Planned || len(persons) == 0 {
		return nil, nil
	}
	for _, a := range appointingOffices {
		offices := a.offices
		if a.role == meeting.Chair {
			offices = append([]string{m.Info.Head}, offices...)
			if len(m.Units) == 0 && hasOffice(persons[0], headOffices) {
				offices = append(offices, persons[0].Office)
			}
		}
		holders := slices.DeleteFunc(slices.Clone(persons), func(p meeting.Person) bool {
			return !hasOffice(p, offices)
		})
		if len(holders) == 1 && len(m.With(a.role)) == 0 {
			officer := meeting.Officer{ID: c.NewID(), Role: a.role, Person: holders[0]}
			appointments = append(appointments, meeting.OfficerAdded{Officer: officer})
			messages = append(messages, c.T(a.message, officer.Person.Name))
		}
	}
	return appointments, messages
}

// importedPersons returns the members that the event payloads add or change,
// each as a person with an office.
func importedPersons(imported []meeting.Body) (persons []meeting.Person) {
	for _, body := range imported {
		list, _ := body.(meeting.RosterTaken)
		for _, u := range list.Units {
			p := u.Representative
			p.Name = u.Name
			persons = append(persons, p)
		}
	}
	return persons
}

// hasOffice reports whether p has one of the offices.
func hasOffice(p meeting.Person, offices []string) bool {
	return p.Office != "" && slices.ContainsFunc(offices, func(s string) bool { return name.Equal(s, p.Office) })
}
