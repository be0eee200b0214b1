package importer

import (
	"slices"

	"thuky/meeting"
	"thuky/meeting/name"
	"thuky/meeting/roster"
	"thuky/tui/internal/screen/attendance"
	"thuky/tui/internal/screen/ui"
	"thuky/tui/internal/text"
)

// An empty cell changes nothing, so a newer list that names another chair would leave two. This file
// takes such an office from its old holder.

// changesToHolders returns the event payloads that follow those of plan if it moves offices among the
// members of target, and the sentences that describe them.
func (f importFile) changesToHolders(
	c *ui.Context, target *meeting.Meeting, plan roster.Plan,
) (changes []meeting.Body, sentences []string) {
	var staying []string
	for _, m := range f.missing {
		if m.answer.fate == kept {
			staying = append(staying, m.name)
		}
	}

	var appointments []meeting.Body
	for _, s := range attendance.Successions(target, plan, staying...) {
		office := s.From.Representative.Office
		sentences = append(sentences, c.T(text.MissingOfficer, s.From.Name, office))
		if member := importedMember(plan, s.From); name.Equal(member.Representative.Office, office) {
			member.Representative.Office = ""
			changes = append(changes, meeting.RosterTaken{Units: []meeting.RosterUnit{member}})
		}

		role := attendance.RoleOfOffice(s.To.Office, target.Info.Head)
		if old := target.With(role); len(old) == 1 && name.Equal(old[0].Person.Name, s.From.Name) {
			successor := meeting.Officer{ID: c.NewID(), Role: role, Person: s.To}
			changes = append(changes, meeting.OfficerRemoved{Officer: old[0].ID})
			appointments = append(appointments, meeting.OfficerAdded{Officer: successor})
		}
	}

	sentences = append(sentences, text.DescribeOfficerAppointments(c.Lang, appointments)...)
	return append(changes, appointments...), sentences
}

// importedMember returns the details that u has once plan is carried out.
func importedMember(plan roster.Plan, u *meeting.Unit) meeting.RosterUnit {
	for _, body := range plan.Bodies() {
		taken, _ := body.(meeting.RosterTaken)
		if at := slices.IndexFunc(taken.Units, func(n meeting.RosterUnit) bool { return n.ID == u.ID }); at >= 0 {
			return taken.Units[at]
		}
	}
	return meeting.RosterUnit{
		ID: u.ID, Name: u.Name, Representative: u.Representative, Phone: u.Phone, Formerly: u.Formerly,
	}
}
