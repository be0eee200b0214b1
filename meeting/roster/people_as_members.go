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
	hints := r.hints
	hints.people = true
	table, _ := hints.splitOutsideLines(r.source)
	// Reading a long list again is slow, and needless if no column changes.
	if !r.OfPersons() || !slices.Equal(hints.findHeader(table).columns, r.Columns) {
		r = r.reread(hints)
	}
	r.hints = hints
	return r.RowsOfPersons()
}

// RowsOfPersons returns a copy of r in which each row is interpreted as a
// person, regardless of the headings. See [Row.Person].
func (r Roster) RowsOfPersons() Roster {
	r.Rows, r.membersArePeople = slices.Clone(r.Rows), true
	inverted := 0
	for _, row := range r.Rows {
		if before, after, ok := strings.Cut(row.Unit, ","); ok && continuesName(before, after) {
			inverted++
		}
	}
	for i, row := range r.Rows {
		row.surnameFirst, row.isWholeName = 2*inverted > len(r.Rows), r.hints.nameToggles[row.Line]%2 == 1
		row.listed = listedName{row.Unit, row.Representative}
		r.Rows[i] = row.Person()
		if bare := r.Rows[i].Unit; bare != row.Unit { // a member is recorded without an honorific or office
			r.Rows[i].key = name.Fold(bare)
		}
		if !r.typedByHand && isDoubtfulSplit(row.Unit, r.Rows[i].Unit) {
			doubt := r.newCellProblem(splitName, Line{Number: row.Line}, r.columnOf(Unit), row.Unit)
			doubt.Other = r.Rows[i].Unit
			r.Rows[i].Problems = append(slices.Clip(row.Problems), doubt)
		}
	}
	disambiguateNamesakes(r.Rows)
	return r
}

// isDoubtfulSplit reports whether the name member was cut from cell at a comma, although what
// follows the comma is not evidently an office.
func isDoubtfulSplit(cell, member string) bool {
	_, rest, hasComma := strings.Cut(cell, ",")
	return hasComma && hasLetter(rest) && !strings.Contains(member, ",") && !splitIntoWords(rest).mentionsJobTitle()
}

// OfPersons reports whether the imported list names individuals as its members,
// rather than organisations.
func (r Roster) OfPersons() bool {
	return slices.ContainsFunc(r.Columns, func(c Column) bool { return c.Field == Unit && c.isPersonName })
}

// MayBeOfPersons reports whether the members are individuals, or would be if a
// skipped column of names were the member column.
func (r Roster) MayBeOfPersons() bool {
	return r.OfPersons() || slices.ContainsFunc(r.LeftOut, func(c LeftColumn) bool {
		return c.Why == Unknown && c.cells.hasFullNames()
	})
}

// Sends reports whether the members in the imported list send representatives,
// because a column heading says so. This implies that the members are
// organisations.
func (r Roster) Sends() bool {
	return slices.ContainsFunc(r.Columns, func(c Column) bool { return c.Field == Representative && !c.isPersonName })
}

// Fit adjusts the set-up of a new meeting to an imported member list. If the
// list has a column of representatives, the members must be organisations, so
// Fit clears Settings.Persons.
func (r Roster) Fit(s meeting.Setup) meeting.Setup {
	s.Info.Settings.Persons = s.Info.Settings.Persons && !r.Sends()
	return s
}

// Person returns the row reinterpreted for a member who is an individual. The
// Unit field then holds only their name, and the Representative field only
// their honorific and office.
func (r Row) Person() Row {
	title, text := cutTitle(unquote(r.Unit))
	who := Person(text)
	// Use the whole cell as the name if it is not capitalised, or if it has the
	// form "O'Brien, Seán".
	before, after, _ := strings.Cut(text, ",")
	rest := splitIntoWords(after)
	followsList := r.surnameFirst && !rest.mentionsJobTitle()
	hasOfficeElsewhere := r.Representative.Office != "" && mayBeGivenNames(rest)
	isWhole := r.isWholeName || who.Name == "" || namesFirm(before, after)
	if isWhole || continuesName(before, after) || followsList || hasOfficeElsewhere {
		who = normalizeHonorific(meeting.Person{Name: text})
	}
	var offices []string
	for _, office := range []string{who.Office, r.Representative.Name, r.Representative.Office} {
		isSame := func(other string) bool { return name.Equal(other, office) }
		if office != "" && !isSame(who.Name) && !slices.ContainsFunc(offices, isSame) {
			offices = append(offices, office)
		}
	}
	r.Unit, r.Representative = who.Name, meeting.Person{
		Honorific: cmp.Or(who.Honorific, title, r.Representative.Honorific),
		Office:    strings.Join(offices, ", "),
	}
	return r
}
