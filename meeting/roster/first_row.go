package roster

import (
	"slices"
	"strings"

	"thuky/meeting/lazy"
	"thuky/meeting/name"
)

// A rowFinder finds the first data row of a table in a worksheet.
//
// The caller looks for the table's header by testing each line, from the top
// down. A header has members' names below it, but so does a title or a data
// row. The rowFinder stops the caller from mistaking a title or a data row for
// the header.
type rowFinder struct {
	lines   []Line
	found   bool
	at      int      // index of the first row, if found
	columns []Column // the evidence of the cells below it
}

// onlyLooksLikeHeader reports whether possibleHeader, a line that looks like a
// table's header, is really a title or a row of data. bestHeader is the most
// likely header found above that line. As a side effect, f may remember that
// the table's rows start at possibleHeader.
func (f *rowFinder) onlyLooksLikeHeader(possibleHeader, bestHeader header) bool {
	l := f.lines[possibleHeader.at]
	if f.found { // only headings can start another table
		return possibleHeader.memberColumn().Inferred || bestHeader.hasNameInMemberColumn(l) ||
			looksLikeDataRow(l, f.columns)
	}
	if !isAsWideAsTable(l, sampleLines(f.lines[possibleHeader.end:])) {
		return possibleHeader.memberColumn().Inferred
	}
	isRow := looksLikeDataRow(l, possibleHeader.columns)
	if isRow || bestHeader.hasNameInMemberColumn(l) {
		f.found, f.at, f.columns = true, possibleHeader.at, possibleHeader.columns
	}
	return isRow
}

// hasHeadingsAboveFirstDataRow reports whether the line above the first data
// row has several different texts and is about as wide as the table. It is then
// the header, even if none of its headings is recognised.
func (f *rowFinder) hasHeadingsAboveFirstDataRow() bool {
	if f.at == 0 {
		return false
	}
	above := f.lines[f.at-1]
	return countDistinctTexts(above) > 1 && !strings.HasSuffix(above.cell(0), ":") &&
		isAsWideAsTable(above, sampleLines(f.lines[f.at:]))
}

// hasNameInMemberColumn reports whether the line row has a person's name in the
// column of members' names. The header h says which column that is.
func (h header) hasNameInMemberColumn(row Line) bool {
	member := h.memberColumn()
	cell := row.cell(member.At)
	own, _ := classifyCell(cell)
	return member.isPersonName && member.cells.mayHoldNamesOrNameParts() &&
		own == member.cells.content && !headingSuggestsNames(cell)
}

// looksLikeDataRow reports whether the line l of an imported table looks like
// data rather than a header. It checks whether each cell resembles the rest of
// its column, such as a phone number above other phone numbers. It ignores any
// headings already stored in columns.
func looksLikeDataRow(l Line, columns []Column) bool {
	balance := 0
	for _, c := range columns {
		cell := l.cell(c.At)
		own, hasCommonName := classifyCell(cell)
		isAmongNames := c.cells.commonNames && hasCommonName
		isTelling := c.cells.cellsLookLikeData() || isAmongNames
		isPersonal := hasCommonName || own == networkAddress || own == phoneNumber
		isHeading := parseHeading(cell).recognised
		switch alike := isTelling && own == c.cells.content; {
		case strings.HasSuffix(cell, ":"): // a label in the letterhead
			return false
		case alike && !isHeading && isPersonal:
			balance += 2
		case alike && own != figure && !isHeading && !headingSuggestsNames(cell):
			balance++
		case alike: // a year or "Member" may be either
		case own == officeText && !isTelling: // "Member" among positions that are not known
		case cell != "" && (isTelling || isHeading):
			balance--
		}
	}
	return balance > 0
}

// hasCodeLikeRowsBelow reports whether the first of lines has a number or code that is
// as long as the one below it, in a column of such codes. It is then no header.
func hasCodeLikeRowsBelow(lines []Line) bool {
	if len(lines) < 2 {
		return false
	}
	sample := sampleLines(lines[1:])
	for at, cell := range lines[0].Cells {
		own, _ := classifyCell(cell)
		below := examineColumn(sample, at)
		if below.holdsNumbersOrAddresses() && own == below.content && len(cell) == len(lines[1].cell(at)) {
			return true
		}
	}
	return false
}

// couldBeEitherHeaderOrMemberRow reports whether it is impossible to tell if l,
// the first line of a table, is the header or a member's row. For example, the
// heading "Plot Holder" looks like the name "Kofi Ward".
func (h header) couldBeEitherHeaderOrMemberRow(l Line) bool {
	member, isHeader := h.memberColumn(), h.end > h.at
	decides := func(c Column) bool { return c.At != member.At && c.confirmsRoleOfFirstLine(l, isHeader) }
	if !member.Inferred || slices.ContainsFunc(h.columns, decides) {
		return false
	}

	cell := withoutRemark(l.cell(member.At))
	_, hasCommonName := classifyCell(cell)
	switch words := splitIntoWords(cell); {
	case len(words) == 0:
		return false
	case len(words) == 1: // "Holder" or "Kofi"
		isHeading := headingSuggestsNames(cell) || words.hasWordOfClass(headingWord) || parseHeading(cell).recognised
		return isHeader && member.part == wholeName && words.isCapitalised() && !isHeading
	case isHeader: // "Kofi Ward" may have been taken for a heading
		return hasCommonName || !namesList(cell)
	default: // "Plot Holder" may have been taken for a member
		return words.isCapitalised() && !hasCommonName && !headingSuggestsNames(cell)
	}
}

// confirmsRoleOfFirstLine reports whether the column c shows that l, the first line of the table, was
// rightly read as the header, or as a member's row if isHeader is false.
func (c Column) confirmsRoleOfFirstLine(l Line, isHeader bool) bool {
	holdsData := c.cells.cellsLookLikeData()
	if !c.recognised && !holdsData {
		return false
	}
	if !isHeader {
		return true
	}

	// "Phone" above telephone numbers is a heading. A blank or another number could be a member's.
	own, _ := classifyCell(l.cell(c.At))
	fitsRows := own == noContent || (holdsData && own == c.cells.content)
	return !fitsRows
}

var (
	remarkPattern   = lazy.Regexp(` [-–—] .*| ?\(.*`)
	listWordPattern = lazy.Regexp(`\b(?:danh sach|list|register|roster|attendance)\b`)
)

// withoutRemark returns cell up to any dash or bracket, as in "Ann Reed - chair".
func withoutRemark(cell string) string { return remarkPattern().ReplaceAllString(cell, "") }

// namesList reports whether cell has a word for a list, or for the people on one.
func namesList(cell string) bool {
	return headingSuggestsNames(cell) || listWordPattern().MatchString(name.Search(cell))
}

// isPersonalName reports whether cell is almost certainly a person, with or without a remark.
func isPersonalName(cell string) bool {
	cell = withoutRemark(cell)
	content, isCommon := classifyCell(cell)
	return content == fullName && isCommon && !namesList(cell) && !splitIntoWords(cell).mentionsOrganisationOrPlace()
}

// withFirstMembers returns h, or a table without a header if the line of h is a member's.
// Such a table also takes in the people directly above it, whose rows may be narrower.
func (rh importHints) withFirstMembers(s Sheet, h header) header {
	if len(h.columns) == 0 || rh.headerLine > 0 {
		return h
	}
	first, member := h.at, h.memberColumn()
	if h.end > h.at {
		isMember, isDecided := rh.isMemberRow[s.Lines[first].Number]
		if !isMember && (isDecided || !h.isRowOfMember(s.Lines[first:])) {
			return h
		}
	}
	for ; first > 0 && h.hasMemberColumn; first-- {
		above := s.Lines[first-1]
		isLetterhead := above.Number+1 < s.Lines[first].Number || strings.HasSuffix(above.cell(0), ":")
		if isLetterhead || !isPersonalName(above.cell(member.At)) {
			break
		}
	}
	columns := rh.parseColumns(s, h.end, h.end) // an unusual first row is poor evidence
	if h.end == h.at {
		columns = h.columns
	}
	none := header{at: first, end: first, columns: columns}
	none.hasMemberColumn = none.memberColumn().Field == Unit
	return none
}

// isRowOfMember reports whether lines[0], which h takes for the header, has no known heading
// and is evidently like the rows below it.
func (h header) isRowOfMember(lines []Line) bool {
	member := h.memberColumn()
	cell := lines[0].cell(member.At)
	hasCode := hasCodeLikeRowsBelow(lines) && !namesList(withoutRemark(cell)) && len(splitIntoWords(cell)) > 1
	return member.Inferred && h.importedColumns == 0 && (isPersonalName(cell) || hasCode)
}

// mayBeFirstMember reports whether l, which is above a table without a header, has nothing
// that sets it apart from the members as a title.
func (h header) mayBeFirstMember(l Line) bool {
	cell := withoutRemark(l.cell(h.memberColumn().At))
	words := splitIntoWords(cell)
	isTitle := namesList(cell) || words.mentionsOrganisationOrPlace() || strings.ContainsAny(cell, ":0123456789")
	return h.at == h.end && len(words) > 1 && len(words) <= maxNameWords && !isTitle
}

// isAsWideAsTable reports whether the line l has enough filled cells to be a
// table row rather than a title. It compares l with the rows in sample. For
// example, if most of those rows have 6 filled cells, l needs at least 4.
func isAsWideAsTable(l Line, sample []Line) bool {
	width := func(l Line) int {
		cells := slices.DeleteFunc(slices.Clone(l.Cells), func(cell string) bool { return cell == "" })
		return len(slices.Compact(cells)) // a merged cell repeats its value
	}
	own, wider := width(l), 0
	for _, row := range sample {
		if width(row) >= 2*own {
			wider++
		}
	}
	return 2*wider < len(sample)
}
