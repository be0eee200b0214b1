package roster

import (
	"cmp"
	"slices"
	"strings"

	"thuky/meeting"
	"thuky/meeting/name"
)

// Persons interprets the imported list again for an organisation whose members
// are individuals. The column of personal names then supplies the members'
// names, and a column of organisations or groups supplies their workplaces.
func (r Roster) Persons() Roster {
	isName := func(c Column) bool { return c.Field == Representative && c.isPersonName }
	isGroup := func(c Column) bool { return c.isGroup && c.Field == Ignored } // "Khoa" (faculty), "Tổ" (team)
	peopleInGroups := r.OfPersons() && slices.ContainsFunc(r.Columns, isGroup)
	if peopleInGroups || slices.ContainsFunc(r.Columns, isName) {
		named := r.hints.named
		for _, c := range r.Columns {
			switch {
			case isName(c): // a name may span several columns
				named = named.With(c.Title, "unit")
			case c.Field == Unit && !c.isPersonName, isGroup(c):
				named = named.With(c.Title, "workplace")
			}
		}
		if reread, err := r.Knowing(named); err == nil {
			r = reread
		}
	}
	return r.RowsOfPersons()
}

// RowsOfPersons returns a copy of r in which each row is interpreted as a
// person, regardless of the headings. See [Row.Person].
func (r Roster) RowsOfPersons() Roster {
	r.Rows, r.membersArePeople = slices.Clone(r.Rows), true
	for i, row := range r.Rows {
		r.Rows[i] = row.Person()
	}
	disambiguateNamesakes(r.Rows)
	return r
}

// OfPersons reports whether the imported list names individuals as its members,
// rather than organisations.
func (r Roster) OfPersons() bool {
	return slices.ContainsFunc(r.Columns, func(c Column) bool { return c.Field == Unit && c.isPersonName })
}

// Sends reports whether the members in the imported list send representatives,
// because a column heading says so. This implies that the members are
// organisations.
func (r Roster) Sends() bool {
	return slices.ContainsFunc(r.Columns, func(c Column) bool { return c.Field == Representative && !c.isPersonName })
}

// Fit adjusts the set-up of a new meeting to an imported member list. If the
// list has a column of representatives, the members must be organisations, so
// Fit clears Form.Persons.
func (r Roster) Fit(s meeting.Setup) meeting.Setup {
	s.Info.Form.Persons = s.Info.Form.Persons && !r.Sends()
	return s
}

// Person returns the row reinterpreted for a member who is an individual. The
// Unit field then holds only their name, and the Representative field only
// their honorific and office.
func (r Row) Person() Row {
	who := Person(r.Unit)
	// Use the whole cell as the name if it is not capitalised, or if it has the
	// form "O'Brien, Seán" and the office is in another column.
	surnameFirst := r.Representative.Office != "" && looksLikePersonName(who.Office)
	if who.Name == "" || surnameFirst {
		who = normalizeHonorific(meeting.Person{Name: r.Unit})
	}
	var offices []string
	for _, office := range []string{who.Office, r.Representative.Name, r.Representative.Office} {
		isSame := func(other string) bool { return name.Equal(other, office) }
		if office != "" && !isSame(who.Name) && !slices.ContainsFunc(offices, isSame) {
			offices = append(offices, office)
		}
	}
	r.Unit, r.Representative = who.Name, meeting.Person{
		Honorific: cmp.Or(who.Honorific, r.Representative.Honorific), Office: strings.Join(offices, ", "),
	}
	return r
}
