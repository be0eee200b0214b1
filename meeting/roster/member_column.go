package roster

import (
	"slices"
	"strings"

	"thuky/meeting/name"
)

// The positions of the parts of a personal name; see meaning.part.
const (
	wholeName = 0
	firstPart = 1
	lastPart  = 3
)

// findPersonNameTermInHeading searches a column heading for words that label a
// person's name. For example, it finds "last name" in "Student last name". It
// returns what those words say about the column, such as which part of the name
// the column holds. found is false if there are no such words.
func findPersonNameTermInHeading(heading string) (_ headingMeaning, found bool) {
	const maxHeadingWords, maxPhraseWords = 8, 3
	words := strings.Fields(name.Search(stripHeading(truncate(heading))))
	words = words[:min(len(words), maxHeadingWords)]
	exact, _ := phraseTables()
	for n := min(len(words), maxPhraseWords); n > 0; n-- {
		for from := range len(words) - n + 1 {
			if m := exact[strings.Join(words[from:from+n], " ")]; m.isPersonName {
				if n == 1 && len(words[from]) < len("fname") { // "Tên học sinh", "Last seen"
					m.part = wholeName
				}
				return m, true
			}
		}
	}
	return headingMeaning{}, false
}

// headingSuggestsNames reports whether a column's heading suggests that the
// column lists people. Such a heading contains a word such as "Name", or a job
// title such as "Trustee".
func headingSuggestsNames(title string) bool {
	_, found := findPersonNameTermInHeading(title)
	return found || splitIntoWords(truncate(title)).mentionsJobTitle()
}

// markAsPartOfPersonName marks the column c as holding one part of each
// person's name, such as the family name. namePart says which part. The
// column's meaning is flagged as a guess made from its cells.
func (c *Column) markAsPartOfPersonName(namePart int) {
	c.setInferredField(Representative)
	c.isPersonName, c.part = true, namePart
}

// indexOfPersonNamePartColumn finds the column that holds the given part of
// people's names: for example firstPart, lastPart or wholeName. It returns the
// index of the first such column that is not empty, or -1 if there is none.
func indexOfPersonNamePartColumn(columns []Column, part int) int {
	return slices.IndexFunc(columns, func(c Column) bool {
		return c.isPersonName && c.part == part && c.cells.filled > 0
	})
}

// markGivenAndFamilyNameColumns guesses which of the unidentified columns hold
// people's given names and family names, and marks them. It does nothing if
// another column already holds full names.
func markGivenAndFamilyNameColumns(columns []Column) {
	lacks := func(part int) bool { return indexOfPersonNamePartColumn(columns, part) < 0 }
	if !lacks(wholeName) {
		return
	}

	for i, c := range columns {
		if !c.isStillUnidentified() || !c.cells.mayHoldNamesOrNameParts() {
			continue
		}
		if hint, _ := findPersonNameTermInHeading(c.Title); hint.part != wholeName && lacks(hint.part) {
			columns[i].markAsPartOfPersonName(hint.part)
		}
	}

	given, most := -1, 0
	for i, c := range columns {
		if c.isStillUnidentified() && c.cells.hasGivenNames() && c.cells.common > most {
			given, most = i, c.cells.common
		}
	}
	if given < 0 || !lacks(firstPart) {
		return
	}

	for _, i := range []int{given + 1, given - 1} {
		if i < 0 || i == len(columns) {
			continue
		}
		c := &columns[i]
		mayBeSurnames := c.cells.content == singleWord && c.cells.distinct && !splitIntoWords(c.Title).
			mentionsOrganisationOrPlace()
		if lacks(lastPart) && c.isStillUnidentified() && mayBeSurnames {
			c.markAsPartOfPersonName(lastPart)
		}
		if c.isPersonName && c.part == lastPart {
			columns[given].markAsPartOfPersonName(firstPart)
		}
	}
}

// resolveOverlappingNameColumns decides how to read a table that has several
// columns of people's names. A "Name" column beside "Surname" is read as given
// names, unless it includes the surnames.
//
// An extra name column is ignored if it is empty or repeats part of the full
// name. Online forms cause this: they add their own "Name" column even if a
// question also asks for the name.
func resolveOverlappingNameColumns(columns []Column, sample []Line) {
	whole, last := indexOfPersonNamePartColumn(columns, wholeName), indexOfPersonNamePartColumn(columns, lastPart)
	if whole >= 0 && last >= 0 && indexOfPersonNamePartColumn(columns, firstPart) < 0 &&
		!repeatsPartOfFullName(sample, columns[last], columns[whole]) {
		columns[whole].part, whole = firstPart, -1
	}
	for i, c := range columns {
		if !c.isPersonName || c.explicit || i == whole {
			continue
		}
		isUnused := c.part == wholeName && c.cells.filled == 0 && max(whole, last) >= 0
		isRepeat := whole >= 0 && c.Title != columns[whole].Title && repeatsPartOfFullName(sample, c, columns[whole])
		if isUnused || isRepeat {
			columns[i].Field, columns[i].isPersonName = Ignored, false
		}
	}
}

// repeatsPartOfFullName reports whether the column c repeats part of the names
// in the column fullNames, as "Reed" repeats part of "Alma Reed". A cell
// matches if its first word is in the full name on the same line. At least half
// of c's non-empty cells in sample must match.
func repeatsPartOfFullName(sample []Line, c, fullNames Column) bool {
	repeats := 0
	for _, l := range sample {
		own := splitIntoWords(name.Fold(l.cell(c.At)))
		if len(own) > 0 && slices.Contains(splitIntoWords(name.Fold(l.cell(fullNames.At))), own[0]) {
			repeats++
		}
	}
	return 2*repeats >= c.cells.filled
}

// A memberColumnLikelihood rates how likely it is that a column of an imported table lists the
// members.
type memberColumnLikelihood int

// The likelihoods that a column lists the members, from lowest to highest.
const (
	notMembers          memberColumnLikelihood = iota
	contradictedHeading                        // the heading could denote the members, but the cells do not fit it
	misplacedNames                             // common names, under a heading that means something else
	possibleNames                              // cells shaped like names
	hintedNames                                // the same, under a heading such as "Trustee"
	commonNames                                // cells with common names
	hintedCommonNames                          // the same, under a heading such as "Trustee"
	secondaryHeading                           // a heading that denotes the members if no other does
	primaryHeading                             // the usual heading for this type of member
	usersChoice
)

// likelihoodOfListingMembers rates how likely it is that the column c lists the members,
// judging by its heading and cells. membersArePeople is true if the members are
// known to be individuals.
func (c Column) likelihoodOfListingMembers(membersArePeople bool) memberColumnLikelihood {
	if c.explicit && c.Field == Unit {
		if membersArePeople && !c.isPersonName && !c.cells.hasFullNames() {
			return secondaryHeading // the choice was perhaps saved from a list of organisations
		}
		return usersChoice
	}

	// An organisation may be called "A05", but a person may not.
	expectsPeople := membersArePeople || c.isPersonName
	namesMembers := membersArePeople && c.isPersonName
	switch isHeaded := c.isHeadedAsNames(); {
	case c.explicit && !namesMembers:
		return notMembers
	case isHeaded && expectsPeople && c.cells.holdsNumbersOrAddresses():
		return contradictedHeading
	case namesMembers, !membersArePeople && c.Field == Unit:
		return primaryHeading
	case c.hasSecondaryHeading(membersArePeople):
		return secondaryHeading
	case isHeaded && c.cells.hasCommonPersonalNames():
		return misplacedNames
	case isHeaded:
		return contradictedHeading
	}
	return c.memberLikelihoodFromCells()
}

// isHeadedAsNames reports whether the heading of c names members, groups or people.
func (c Column) isHeadedAsNames() bool { return c.Field == Unit || c.isGroup || c.isPersonName }

// hasSecondaryHeading reports whether the heading of c would make it list the members if no column
// had a better one.
func (c Column) hasSecondaryHeading(membersArePeople bool) bool {
	if membersArePeople {
		return c.isMember && c.cells.filled > 0 // "Member"
	}

	// Groups can be the members only if few rows repeat one.
	listsGroups := c.isGroup && (c.cells.distinct || c.cells.filled == 0)
	return c.isPersonName || listsGroups
}

// memberLikelihoodFromCells rates how likely the column c is to hold the
// members' names, judging mainly by its cells. Use it when the heading does not
// identify c as the member column.
func (c Column) memberLikelihoodFromCells() memberColumnLikelihood {
	if !c.cells.hasFullNames() || c.hasScoreHeading() {
		return notMembers
	}
	hinted, common := c.Field == Representative || headingSuggestsNames(c.Title), c.cells.commonNames
	switch meansOther := c.recognised && c.Field != Representative; {
	case meansOther && common:
		return misplacedNames
	case meansOther:
		return notMembers
	case hinted && common:
		return hintedCommonNames
	case common:
		return commonNames
	case hinted:
		return hintedNames
	}
	return possibleNames
}

// chooseMemberColumn finds the column of an imported table that most likely
// holds the members' names, and marks it in columns. If two are equally likely,
// it takes the leftmost. It also marks columns with other parts of the name,
// such as a surname. Any other column that might list the members is left out
// of the import, with the reason Ambiguous.
//
// If membersArePeople is true, a column of organisations or groups is read as
// the members' workplaces.
func chooseMemberColumn(columns []Column, membersArePeople bool) {
	at, best := -1, notMembers
	for i, c := range columns {
		if own := c.likelihoodOfListingMembers(membersArePeople); own > best {
			at, best = i, own
		}
	}
	if at < 0 {
		return
	}

	member := &columns[at]
	if !member.isHeadedAsNames() {
		member.isPersonName, member.part, member.Inferred = true, wholeName, true
	}
	member.Field = Unit

	for i := range columns {
		if i != at {
			columns[i].resolveAgainstMemberColumn(member, best, membersArePeople)
		}
	}
}

// resolveAgainstMemberColumn decides the field of c now that another column, member, lists the members.
// confidence is how likely that pick is to be right.
func (c *Column) resolveAgainstMemberColumn(member *Column, confidence memberColumnLikelihood, membersArePeople bool) {
	listsPeople := member.isPersonName || member.isMember || confidence == usersChoice
	switch {
	case c.isAssignedUntitledName() && member.isAssignedUntitledName(): // the parts of one name
		c.part, member.part = firstPart, firstPart
	case c.mightAlsoListMembers(*member, confidence, membersArePeople):
		c.skip(Ambiguous)
	case c.isPersonName && member.isPersonName && (membersArePeople || !c.explicit): // "First name | Surname"
		c.Field = Unit
		if c.part == wholeName || member.part == wholeName { // "Full name | Surname"
			c.skip(Twice)
		}
	case c.isMember && c.cells.holdsNumbersOrAddresses() && !c.explicit: // membership numbers
		c.Field = Ignored
	case membersArePeople && listsPeople && (c.Field == Unit || c.isGroup): // the workplace in "Họ và tên | Đơn vị"
		c.Field, c.part = Office, 1
	case c.Field == Unit:
		c.skip(Twice)
	}
}

// isAssignedUntitledName reports whether c has no heading, and the user has said that it
// holds the members' names.
func (c Column) isAssignedUntitledName() bool { return c.Title == "" && c.explicit && c.Field == Unit }

// mightAlsoListMembers reports whether the column c may also hold members'
// names, or parts of them. chosen is the column already picked as the name
// column. confidence is how likely that pick is to be right.
func (c Column) mightAlsoListMembers(chosen Column, confidence memberColumnLikelihood, membersArePeople bool) bool {
	if !c.isStillUnidentified() || confidence == usersChoice || !c.cells.distinct {
		return false
	}

	isGuess, comesFirst := confidence < secondaryHeading, c.At < chosen.At
	switch {
	case !membersArePeople && (chosen.isPersonName || chosen.isGroup) && comesFirst:
		return hasLetter(c.Title) // it may list the organisations that these people represent
	case isGuess && comesFirst && c.cells.organisations && !splitIntoWords(chosen.Title).mentionsJobTitle():
		return true // the names may be those of their proxies
	case c.cells.holdsNumbersOrAddresses(), !membersArePeople && !chosen.isPersonName:
		return false
	case !membersArePeople && isGuess:
		return true
	}
	return c.hasNamesAsLikelyAs(chosen, confidence, membersArePeople)
}

// hasNamesAsLikelyAs reports whether the cells of c look as much like people's names as those of
// chosen, the column that was picked with the given confidence.
func (c Column) hasNamesAsLikelyAs(chosen Column, confidence memberColumnLikelihood, membersArePeople bool) bool {
	isGuess := confidence < secondaryHeading
	switch {
	case c.cells.hasCommonPersonalNames(): // "Ann Hill"
		return isGuess || !chosen.cells.mayHoldNamesOrNameParts()
	case confidence <= misplacedNames:
		return c.cells.mayHoldNamesOrNameParts()
	case confidence == commonNames: // rarer names are still names
		return c.cells.hasFullNames() && (c.At < chosen.At || headingSuggestsNames(c.Title))
	}
	return isGuess && c.likelihoodOfListingMembers(membersArePeople) == confidence
}

// CheckMemberColumn returns an error if it is unclear which column lists the
// member organisations. It is unclear if an unrecognised column, to the left of
// the chosen one, might list them too. The error wraps [ErrNoHeader]. If the
// members are people, the result is always nil.
//
// Call it on [Plan.Roster] if the user cannot reassign columns before the
// import.
func (r Roster) CheckMemberColumn() error {
	mayListMembers := func(c LeftColumn) bool { return c.Why == Ambiguous && c.At < r.columnOf(Unit) }
	if r.membersArePeople || !slices.ContainsFunc(r.LeftOut, mayListMembers) {
		return nil
	}
	return noHeaderError(r.Sheet, r.sheets)
}

// skipAmbiguousNameColumns skips the columns that may hold the other half
// of the members' names, and marks them as Ambiguous. Such a column is
// unidentified, looks like names, and is next to the member column.
//
// It does nothing unless the member column holds only given names or only
// family names.
func skipAmbiguousNameColumns(columns []Column) {
	isMember := func(c Column) bool { return c.Field == Unit }
	at := slices.IndexFunc(columns, isMember)
	if at < 0 || slices.ContainsFunc(columns[at+1:], isMember) {
		return
	}
	member := columns[at]
	isSurname := member.part == lastPart && member.cells.content == singleWord
	isPartial := member.part == firstPart || isSurname
	for i := max(0, at-1); isPartial && i < min(at+2, len(columns)); i++ {
		if c := &columns[i]; c.isStillUnidentified() && c.cells.mayHoldNamesOrNameParts() {
			c.skip(Ambiguous)
		}
	}
}
