package importer

import (
	"slices"
	"strings"

	"thuky/meeting"
	"thuky/meeting/name"
	"thuky/meeting/roster"
	"thuky/tui/internal/screen/ui"
	"thuky/tui/internal/text"
)

// This file vacates the posts of the members that a newer list removes. Package cascade
// carries a new name to the posts and actions of a renamed member.

// isOrSends reports whether p has the name of the member or of its representative.
func (m missingMember) isOrSends(p meeting.Person) bool {
	return p.Name != "" && (name.Equal(p.Name, m.name) || name.Equal(p.Name, m.delegate))
}

// changesToOfficers returns an event payload and a sentence for each chair and secretary who leaves
// with a removed member. An officer stays if they now represent another member, as after a merger.
func (f importFile) changesToOfficers(c *ui.Context) (changes []meeting.Body, vacancies []string) {
	for _, o := range c.Meeting.With(meeting.Chair, meeting.Secretary) {
		takesOfficer := func(m missingMember) bool { return m.answer.fate == removed && m.isOrSends(o.Person) }
		sendsOfficer := func(r roster.Row) bool { return name.Equal(r.Representative.Name, o.Person.Name) }
		if slices.ContainsFunc(f.missing, takesOfficer) && !slices.ContainsFunc(f.roster.Rows, sendsOfficer) {
			role := strings.ToLower(c.T(text.Roles[o.Role]))
			changes = append(changes, meeting.OfficerRemoved{Officer: o.ID})
			vacancies = append(vacancies, c.T(text.MissingOfficer, o.Person.Name, role))
		}
	}
	return changes, vacancies
}

// changesToHeads returns the event payload, if any is needed, that removes those of this year's head and
// deputies who leave with a removed member. vacancies has a sentence for each of them.
func (f importFile) changesToHeads(c *ui.Context) (changes []meeting.Body, vacancies []string) {
	vacate := func(holder meeting.Person, post string) {
		vacancies = append(vacancies, name.Capitalise(c.T(text.MissingOfficer, holder.Called(), post)))
	}

	var staying meeting.ClusterHeads
	heads := ui.OrZero(c.Meeting.ClusterHeads)
	if f.removesMemberOf(c.Meeting, heads.Head) {
		vacate(heads.Head, c.Meeting.Info.Head)
	} else {
		staying.Head = heads.Head
	}
	for _, deputy := range heads.Deputies {
		if f.removesMemberOf(c.Meeting, deputy) {
			vacate(deputy, c.Meeting.Info.Deputy)
		} else {
			staying.Deputies = append(staying.Deputies, deputy)
		}
	}

	if vacancies == nil {
		return nil, nil
	}
	return []meeting.Body{meeting.ClusterHeadsNamed{ClusterHeads: staying}}, vacancies
}

// removesMemberOf reports whether the import removes the member of m that p names or belongs to.
func (f importFile) removesMemberOf(m *meeting.Meeting, p meeting.Person) bool {
	if p.IsZero() {
		return false
	}

	own := m.MemberOf(p)
	at := slices.IndexFunc(f.missing, func(member missingMember) bool {
		if own == nil { // last time's representatives are not yet in the record
			return member.isOrSends(p)
		}
		return member.id == own.ID
	})
	return at >= 0 && f.missing[at].answer.fate == removed
}
