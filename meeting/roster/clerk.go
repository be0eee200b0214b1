package roster

import (
	"slices"
	"strings"

	"thuky/meeting"
	"thuky/meeting/lazy"
	"thuky/meeting/name"
)

// A British council employs its clerk, who takes the minutes and has no vote. Other clerks are members,
// such as a Quaker Clerk or the clerk of an American board, so the list must show that it is a council's.

// alsoFinanceOfficer matches the optional end of an office such as "Clerk and RFO".
const alsoFinanceOfficer = `(?: ?(?:and|&|/) ?RFO)?$`

var (
	// councilClerkPattern matches "Parish Clerk", "Town Clerk" and "Clerk to the Council".
	councilClerkPattern = lazy.Regexp(`(?i)^(?:(?:parish|town) clerk|clerk to (?:.+ )?council)` + alsoFinanceOfficer)
	// anyClerkPattern matches "Clerk" and "Clerk to the Trustees", but not "Clerk of Works".
	anyClerkPattern = lazy.Regexp(`(?i)^clerk(?: to .+)?` + alsoFinanceOfficer)
)

// proposesClerk reports whether the plan for importing r into m may propose a clerk without a vote.
// Only a list whose remarks are read has a preview, in which the user sees the proposal.
func (r Roster) proposesClerk(m *meeting.Meeting) bool {
	isBritish := m.Info.Locale.Language == meeting.Britain
	return r.hints.splitsRemarks && isBritish && m.Info.Settings.Persons && !m.IsWeighted()
}

// councilClerkLines returns the lines of r that seem to list the clerk whom a council employs.
func (r Roster) councilClerkLines(m *meeting.Meeting) map[int]bool {
	if !r.proposesClerk(m) {
		return nil
	}

	lines, hasCouncillors := map[int]bool{}, slices.ContainsFunc(r.Rows, isCouncillor)
	for _, row := range r.Rows {
		office := row.Representative.Office
		isClerkAmongCouncillors := hasCouncillors && anyClerkPattern().MatchString(office)
		if isClerkAmongCouncillors || councilClerkPattern().MatchString(office) {
			lines[row.Line] = !isCouncillor(row)
		}
	}
	return lines
}

func isCouncillor(r Row) bool {
	words := strings.Fields(name.Search(r.Representative.Honorific + " " + r.Unit + " " + r.Representative.Office))
	return slices.Contains(words, "cllr") || slices.Contains(words, "councillor")
}

// withClerkAsSecretary returns appointments with that of the council's clerk as secretary. It adds none
// if m has or gets another secretary, or unless p adds exactly one clerk without a vote.
func (p Plan) withClerkAsSecretary(
	appointments []meeting.Body, m *meeting.Meeting, newID func() meeting.ID,
) []meeting.Body {
	if len(m.With(meeting.Secretary)) > 0 || slices.ContainsFunc(appointments, appointsSecretary) {
		return appointments
	}

	var clerks []meeting.Person
	for _, e := range p.Entries {
		if e.isCouncilClerk && e.NoVote {
			clerk := e.member.Representative
			clerk.Name = e.member.Name
			clerks = append(clerks, clerk)
		}
	}
	if len(clerks) != 1 {
		return appointments
	}

	secretary := meeting.Officer{ID: newID(), Role: meeting.Secretary, Person: clerks[0]}
	return append(appointments, meeting.OfficerAdded{Officer: secretary})
}

func appointsSecretary(b meeting.Body) bool {
	added, ok := b.(meeting.OfficerAdded)
	return ok && added.Role == meeting.Secretary
}
