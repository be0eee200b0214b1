package roster

import (
	"slices"
	"strings"
	"unicode"

	"thuky/meeting/name"
)

// This file checks the names in a list for signs that they were misread.

// mayNotBeName reports whether the member's cell in l may be other text, such as a
// footer. It checks a cell only if no heading says that its column lists the members,
// or if the line has nothing else.
func (r *Roster) mayNotBeName(l Line, row Row) bool {
	member := header{columns: r.Columns}.memberColumn()
	isAlone := len(slices.DeleteFunc(slices.Clone(l.Cells), isEmptyOrPlaceholder)) == 1
	switch {
	case !member.Inferred && !isAlone, row.isRefused(), r.hints.isMemberRow[l.Number]:
		return false
	case strings.ContainsAny(row.Unit, `:=<>{}|\`), isSentence(row.Unit):
		return true
	}
	hasEmail := slices.ContainsFunc(l.Cells, func(cell string) bool { return strings.Contains(cell, "@") })
	isMember := r.isCertainlyMemberRow(l, row) || (hasEmail && !isAlone)
	return member.cells.content == fullName && !isMember && !isShapedLikeName(row.Unit)
}

// isSentence reports whether text has several words and ends like a sentence. The
// full stop of an abbreviation with a capital, such as "Ltd.", does not count.
func isSentence(text string) bool {
	const fewestWords = 4
	words := strings.Fields(text)
	if len(words) < fewestWords || strings.TrimRight(text, ".!?") == text {
		return false
	}
	return !strings.ContainsFunc(words[len(words)-1], unicode.IsUpper)
}

// isShapedLikeName reports whether text, up to any comma or brackets, could be the
// name of a person or an organisation in a list of people.
func isShapedLikeName(text string) bool {
	_, text = cutHonorific(name.Bare(text))
	text, _, _ = strings.Cut(text, ",")
	isConjunction := func(word string) bool { return word == "&" || word == "and" }
	words := slices.DeleteFunc(splitIntoWords(text), isConjunction)
	isPersonal := len(words) <= maxNameWords && words.isCapitalised() && !strings.ContainsFunc(text, unicode.IsDigit)
	return isPersonal || words.startsWith(organisationStart)
}

// findDoubtfulHonorifics returns a problem, by line number, for each name whose first
// word is read as an honorific but may be a surname. It returns nil if most names in the
// list have an honorific.
func (r *Roster) findDoubtfulHonorifics() map[int]Problem {
	at := r.columnOf(Representative)
	if r.membersArePeople {
		at = r.columnOf(Unit)
	}
	isRow := map[int]bool{}
	for _, row := range r.Rows {
		isRow[row.Line] = true
	}

	doubts, names, addressed := map[int]Problem{}, 0, 0
	for _, l := range r.source.Lines {
		cell := l.cell(at)
		if !isRow[l.Number] || cell == "" {
			continue
		}
		names++
		honorific, rest := cutHonorific(cell)
		if honorific == "" {
			continue
		}
		addressed++

		// Only the Vietnamese honorifics are in lower case, and an abbreviation is no surname.
		isWord := strings.HasPrefix(strings.ToLower(cell), honorific+" ")
		if isWord && !splitIntoWords(rest).startsWith(familyWord) {
			doubt := r.newCellProblem(maybeSurname, l, at, cell)
			doubt.Other = honorific
			doubts[l.Number] = doubt
		}
	}

	if r.typedByHand || 2*addressed > names {
		return nil
	}
	return doubts
}
