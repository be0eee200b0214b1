package roster

import (
	"slices"
	"strconv"
	"strings"

	"thuky/meeting/lazy"
	"thuky/meeting/name"
)

// cellContent is what a cell, or most of a column, appears to contain.
type cellContent int

const (
	noContent      cellContent = iota // empty, or a placeholder
	otherText                         // for a column, also a mixture
	fullName                          // "Alma Reed", "Reed, Alma"
	singleWord                        // one capitalised word, which may be part of a name
	honorificText                     // "Mrs"
	officeText                        // "Vice Chair"
	phoneNumber                       // "07700 900123"
	networkAddress                    // an e-mail or web address, or the path of a file
	figure                            // a number, a date or a code such as "14a"
	contentCount
)

// classifyCell guesses what a cell of an imported table contains, such as a
// name or a telephone number. hasCommonName is true if it includes a common
// personal name, which sets "Ann Hill" apart from "Castle Hill".
func classifyCell(cell string) (c cellContent, hasCommonName bool) {
	const maxBytes = 200 // a longer cell is prose
	oneWord := !strings.Contains(cell, " ")
	isPath := strings.Contains(cell, "../")
	switch {
	case len(cell) > maxBytes:
		return otherText, false
	case isEmptyOrPlaceholder(cell):
		return noContent, false
	case oneWord && strings.Contains(cell, "@"), strings.Contains(cell, "://"), isPath:
		return networkAddress, false
	case unmistakablePhonePattern().MatchString(cell):
		return phoneNumber, false
	case !hasLetter(cell), oneWord && hasDigit(cell):
		return figure, false
	}
	return classifyTextCell(name.Bare(cell))
}

// maxNameWords is the most words that a person's name is expected to have.
const maxNameWords = 6

// classifyTextCell guesses what the words in a spreadsheet cell are, such as a
// full name or a job title. hasCommonPersonalName reports whether they look like a
// person's name and include a common name or an honorific.
func classifyTextCell(text string) (c cellContent, hasCommonPersonalName bool) {
	honorific, text := cutHonorific(text)
	if text == "" || honorificWord.includes(strings.TrimSuffix(text, ".")) {
		return honorificText, false
	}
	if before, after, ok := strings.Cut(text, ","); ok && !continuesName(before, after) {
		text = before
	}
	words := splitIntoWords(text)
	common := honorific != "" || words.hasCommonPersonalName()
	shaped := len(words) <= maxNameWords && words.isCapitalised()
	switch {
	case words.startsWith(organisationStart) && !words.mentionsJobTitle():
		return otherText, false
	case !common && words.mentionsJobTitle():
		return officeText, false
	case !shaped, !common && words.mentionsOrganisationOrPlace():
		return otherText, false
	case len(words) == 1 && honorific == "":
		return singleWord, common
	}
	return fullName, common
}

// columnEvidence summarises what the cells at the top of a column appear to contain.
// It is used to guess the column's meaning.
type columnEvidence struct {
	content       cellContent // of more than half the filled cells
	filled        int
	common        int  // cells with a common personal name
	commonNames   bool // at least a third of the cells have a common personal name
	organisations bool // at least a third of the cells name an organisation
	distinct      bool // few cells repeat another
	counting      bool // the cells count up from 1, like row numbers
	lacksDigits   bool // some cells are filled, and none has a digit
}

// sampleLines returns a sample of an imported table's rows, for guessing what
// each column means. It takes the first 40 rows. From those, it drops hidden
// rows and rows that only number the columns (1, 2, 3, ...).
func sampleLines(lines []Line) []Line {
	const maxSample = 40
	sample := slices.Clone(lines[:min(len(lines), maxSample)])
	return slices.DeleteFunc(sample, func(l Line) bool { return l.Hidden || isColumnNumbering(l) })
}

// examineColumn summarises what the cells in one column of the sample lines
// appear to contain.
func examineColumn(sample []Line, columnIndex int) columnEvidence {
	return classifiedCells(nil).examineColumn(sample, columnIndex)
}

// classifiedCells holds the results of [classifyCell], by the text of the cell. A nil map keeps none.
type classifiedCells map[string]classifiedCell

type classifiedCell struct {
	content        cellContent
	hasCommonName  bool
	isOrganisation bool
}

func (known classifiedCells) classify(cell string) classifiedCell {
	c, ok := known[cell]
	if ok {
		return c
	}

	c.content, c.hasCommonName = classifyCell(cell)
	c.isOrganisation = c.content == otherText && splitIntoWords(truncate(cell)).mentionsOrganisationOrPlace()
	if known != nil {
		known[cell] = c
	}
	return c
}

// examineColumn is like the function [examineColumn], but classifies no known cell again.
func (known classifiedCells) examineColumn(sample []Line, columnIndex int) columnEvidence {
	var (
		e             columnEvidence
		counts        [contentCount]int
		sequence      int
		organisations int
		withoutDigits int
	)
	seen := make(map[string]bool, len(sample))
	for _, l := range sample {
		cell := l.cell(columnIndex)
		c := known.classify(cell)
		if c.content == noContent {
			continue
		}

		e.filled++
		counts[c.content]++
		seen[cell] = true
		if c.hasCommonName {
			e.common++
		}
		if c.isOrganisation {
			organisations++
		}
		if !hasDigit(cell) {
			withoutDigits++
		} else if n, err := strconv.Atoi(strings.Trim(cell, "().")); err == nil && n == sequence+1 {
			sequence++
		}
	}
	if e.filled == 0 {
		return e
	}

	e.content = otherText
	if c := slices.IndexFunc(counts[:], func(n int) bool { return 2*n > e.filled }); c >= 0 {
		e.content = cellContent(c)
	}
	e.commonNames = 3*e.common >= e.filled
	e.organisations = 3*organisations >= e.filled
	e.distinct = 3*len(seen) > 2*e.filled
	e.lacksDigits = withoutDigits == e.filled
	e.counting = sequence > 1 && 3*sequence > 2*e.filled
	return e
}

// mayHoldSecondHalfOfNames reports whether the column at columnIndex may
// continue the names in the column to its left, as in "Alma" | "Reed". It
// ignores a row if the cell to the left is empty. Such a row may hold the
// signatures below a short list.
func mayHoldSecondHalfOfNames(sample []Line, columnIndex int) bool {
	named := slices.DeleteFunc(slices.Clone(sample), func(l Line) bool { return l.cell(columnIndex-1) == "" })
	return examineColumn(named, columnIndex).mayHoldNamesOrNameParts()
}

// hasFullNames reports whether the column seems to list people, each by their
// full name.
func (e columnEvidence) hasFullNames() bool {
	return e.content == fullName && (e.distinct || e.commonNames)
}

// hasCommonPersonalNames reports whether the cells are almost certainly people's names.
func (e columnEvidence) hasCommonPersonalNames() bool { return e.hasFullNames() && e.commonNames }

// mayHoldNamesOrNameParts reports whether the cells may be names or parts of names.
func (e columnEvidence) mayHoldNamesOrNameParts() bool {
	return e.content == fullName || e.content == singleWord
}

// hasGivenNames reports whether the cells are single words, and enough of them
// are common given names.
func (e columnEvidence) hasGivenNames() bool {
	const enough = 3
	return e.content == singleWord && (e.commonNames || e.common >= enough)
}

// cellsLookLikeData reports whether the column's cells look like data
// rather than headings. Numbers and people's full names are examples of such
// data.
func (e columnEvidence) cellsLookLikeData() bool {
	return !slices.Contains([]cellContent{noContent, otherText, singleWord}, e.content)
}

// holdsNumbersOrAddresses reports whether the column seems to hold numbers,
// codes, telephone numbers, or email or web addresses. It is false unless at
// least two cells are filled.
func (e columnEvidence) holdsNumbersOrAddresses() bool {
	return e.filled > 1 && slices.Contains([]cellContent{phoneNumber, networkAddress, figure}, e.content)
}

// unmistakablePhonePattern matches a telephone number that needs no heading: an
// international one, a national one with its leading zero, or a North American
// one with its punctuation. Dates and identity numbers have other lengths.
var unmistakablePhonePattern = lazy.Regexp(
	`^\(?\+(?:[ .()-]*\d){8,15}$|^\(?0(?:[ .()-]*\d){9,10}$|` + northAmericanPhone)

// inferFieldsFromCells guesses what each column of an imported table holds,
// such as telephone numbers or honorifics. It judges by the cells, for columns
// whose heading is unknown or misleading. It never overrides the user's choice.
// The column of members' names is found separately, by chooseMemberColumn.
func inferFieldsFromCells(columns []Column) {
	followsWords := false
	for i := range columns {
		c := &columns[i]
		switch missing := c.missingFieldThatCellsFit(columns, followsWords); {
		case c.explicit:
		case c.cells.content == networkAddress && (c.isStillUnidentified() || c.Field == Phone): // "Contact"
			c.Field, c.recognised = Ignored, true
		case c.isPersonName && c.part != wholeName && c.cells.holdsNumbersOrAddresses(): // years under "Last"
			c.Field, c.isPersonName = Ignored, false
		case c.cells.content == honorificText && c.Field == Office && name.Equal(c.Title, "title"): // "Mrs"
			c.Field = Honorific
		case missing != Ignored:
			c.setInferredField(missing)
		}

		if c.cells.filled > 0 && !c.cells.holdsNumbersOrAddresses() {
			followsWords = true
		}
	}
}

// missingFieldThatCellsFit returns the field that the cells of c fit and that none of columns supplies
// yet, or Ignored if there is none. followsWords is true if a column to the left of c holds words.
func (c Column) missingFieldThatCellsFit(columns []Column, followsWords bool) Field {
	lacks := func(f Field) bool {
		return !slices.ContainsFunc(columns, func(x Column) bool { return x.Field == f && x.cells.filled > 0 })
	}

	isOpen := c.isStillUnidentified()
	switch {
	case c.cells.content == phoneNumber && (isOpen || c.Field == Number) && lacks(Phone): // "07700 900123" under "No."
		return Phone
	case !isOpen:
		return Ignored
	case c.cells.content == honorificText && lacks(Honorific): // "Mrs"
		return Honorific
	case c.cells.content == officeText && c.Title == "" && lacks(Office): // "Vice Chair"
		return Office
	case c.cells.counting && !followsWords && lacks(Number): // 1, 2, 3 before the names
		return Number
	}
	return Ignored
}

// isStillUnidentified reports whether the import has not yet decided what the
// column c contains: its heading is unknown, and it has been neither assigned to
// a field nor skipped.
func (c Column) isStillUnidentified() bool {
	return !c.recognised && c.Field == Ignored && c.skipReason == ""
}

// setInferredField records that the column c holds the type of data f. It also
// notes that f was guessed from the column's cells rather than from its
// heading.
func (c *Column) setInferredField(f Field) { c.Field, c.Inferred = f, true }
