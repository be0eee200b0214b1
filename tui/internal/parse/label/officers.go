package label

import (
	"cmp"
	"slices"
	"strings"

	"thuky/meeting"
)

// ReadOfficers returns the officers whom the line with the given key names in brackets,
// as in "Present: Ann Reed (chair)". Each office has a DetailLine, which is empty if
// nobody has it. The result is nil unless key belongs to a line of those present.
func ReadOfficers(
	m *meeting.Meeting, key meeting.EntryKey, line string, newID func() meeting.ID,
) (lines []meeting.DetailLine) {
	id, isPresent := strings.CutPrefix(string(key), string(meeting.PresentDetail.Key("")))
	if !isPresent {
		return nil
	}
	for _, office := range []Kind{Chair, Secretary} {
		stated := meeting.DetailLine{Key: details[office].Key(meeting.ID(id))}
		for _, part := range splitNames(line, meeting.PresentDetail) {
			if p, holds := officerIn(m, part, office); holds && CanState(line, meeting.PresentDetail) {
				stated.People = append(stated.People, meeting.NamedPerson{Person: p})
			}
		}
		identify(m, &stated, newID)
		lines = append(lines, stated)
	}
	return lines
}

// officerIn returns the person whom one part of a list names, and reports whether their
// brackets or their position have the label of the office.
func officerIn(m *meeting.Meeting, part listPart, office Kind) (_ meeting.Person, holds bool) {
	p, remark := readPerson(part.text)
	if u := newMemberFinder(m).find(p.Name, p); u != nil {
		p.Name = cmp.Or(u.Attendee().Name, p.Name)
	}
	// A "committee chair" may chair some other body.
	isLabel := func(words string) bool { return kindOfBareLabel(foldLabel(words)) == office }
	offices := strings.Split(p.Office, ",")
	holds = slices.ContainsFunc(slices.Concat(offices, strings.Split(remark, ",")), isLabel)
	p.Office = strings.TrimSpace(strings.Join(slices.DeleteFunc(offices, isLabel), ","))
	return p, holds && isName(p.Name) && !part.isApart
}
