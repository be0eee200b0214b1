package roster

import (
	"cmp"
	"maps"
	"slices"
	"strconv"
	"strings"

	"thuky/meeting"
	"thuky/meeting/name"
)

// This file finds what an import leaves out of the members' rows, so that the preview can
// show it, and records the user's choice of the members who have no vote.

// HoldsNotes reports whether c is a skipped column of words that may bear on a member's
// standing. Its heading says "Notes", is unknown or is missing.
func (c Column) HoldsNotes() bool {
	isOpen := !c.recognised || notesHeadingPattern().MatchString(name.Search(stripHeading(c.Title)))
	isWords := c.cells.content != networkAddress && !c.cells.holdsNumbersOrAddresses()
	isUnused := c.Field == Ignored && c.skipReason == "" && !c.explicit
	return isUnused && isOpen && isWords
}

// SkippedColumns returns the headings of the columns that are not imported, apart from row
// numbers and those in r.LeftOut. A column without a heading is named by its letter, and is
// omitted if it is empty.
func (r Roster) SkippedColumns() []string { return r.skipped }

// readNotes sets the Note of each row, and lists the skipped columns. lines has the line of
// each row.
func (r *Roster) readNotes(lines []Line) {
	for _, c := range r.Columns {
		isLeftOut := slices.ContainsFunc(r.LeftOut, func(left LeftColumn) bool { return left.At == c.At })
		if isLeftOut || !c.dropsContent(lines) {
			continue
		}
		r.skipped = append(r.skipped, cmp.Or(c.Title, ColumnName(c.At+1)))
		if c.HoldsNotes() {
			r.addNotes(lines, c)
		}
	}
}

// addNotes appends the words in column c to the Note of each row.
func (r *Roster) addNotes(lines []Line, c Column) {
	for i, l := range lines {
		if cell := l.cell(c.At); hasLetter(cell) && !isEmptyOrPlaceholder(cell) {
			r.Rows[i].Note = strings.TrimPrefix(r.Rows[i].Note+"; "+truncate(cell), "; ")
		}
	}
}

// dropsContent reports whether the import skips c although it has a heading or a value in
// lines. A column of numbers counts only if they cannot be those of the rows.
func (c Column) dropsContent(lines []Line) bool {
	if c.Field == Number {
		return slices.ContainsFunc(lines, func(l Line) bool {
			n, err := strconv.Atoi(l.cell(c.At))
			return err == nil && n > l.Number
		})
	}
	return c.Field == Ignored && (c.Title != "" || isFilled(lines, c.At))
}

// isFilled reports whether any of lines has a value in the given column.
func isFilled(lines []Line, at int) bool {
	return slices.ContainsFunc(lines, func(l Line) bool { return !isEmptyOrPlaceholder(l.cell(at)) })
}

// TogglingVotes returns a copy of r that takes the vote from each member on the given lines,
// or gives it to a member who has none. A second call reverses that.
func (r Roster) TogglingVotes(lines []int) Roster {
	r.hints.toggledVotes = maps.Collect(maps.All(r.hints.toggledVotes))
	for _, line := range lines {
		r.hints.toggledVotes[line] = !r.hints.toggledVotes[line]
	}
	return r
}

// planVote sets whether the member of e will have a vote. current is how they take part now.
func (e *Entry) planVote(current meeting.Participation, isToggled bool) {
	e.NoVote = current.NoVote != isToggled
	if !isToggled {
		return
	}
	current.NoVote = e.NoVote
	e.participation = &current
	if e.State == Same {
		e.State = Changed
	}
}

// changedParticipation returns the members whose right to vote the import changes.
func (p Plan) changedParticipation() (people []meeting.PersonParticipation) {
	for _, e := range p.Entries {
		if e.participation != nil {
			people = append(people, meeting.PersonParticipation{ID: e.member.ID, Participation: *e.participation})
		}
	}
	return people
}
