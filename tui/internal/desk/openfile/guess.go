package openfile

import (
	"slices"
	"strings"

	"thuky/meeting"
	"thuky/meeting/lazy"
	"thuky/meeting/markup"
	"thuky/meeting/name"
	"thuky/meeting/roster"
	"thuky/tui/internal/screen/ui"
)

// titlePatterns match the title of each type of file, as converted by name.Search. A Vietnamese
// title starts with its type, and an English one may end with it.
var titlePatterns = []struct {
	kind    ui.FileKind
	matches func(string) bool
}{
	{ui.NotesFile, matcher(`^bien ban|^(?:draft )?minutes\b|\b(?:minutes|notes)(?: \d+)?$`)},
	{ui.AgendaFile, matcher(`^(?:du thao |du kien )?(?:chuong trinh|giay moi)|\bagenda\b|^notice of|` +
		`^order of business|^program(?:me)?\b|\bprogram(?:me)?(?: \d+)?$`)},
	{ui.ReportFile, matcher(`^(?:du thao )?(?:bao cao|to trinh|ke hoach|tham luan)|\breport\b`)},
	{ui.MembersFile, matcher(`^danh sach|^bang (?:tong hop |cham )?diem|^list of|\b(?:members|membership list)$`)},
}

func matcher(pattern string) func(string) bool {
	compiled := lazy.Regexp(pattern)
	return func(s string) bool { return compiled().MatchString(s) }
}

// hasFigureInColumn reports whether a cell after the first is an amount, and not a telephone number.
var hasFigureInColumn = matcher(
	`\S.*(?:\||\t|  ) *[-(]?\p{Sc}?(?:[1-9][\d.,]*|0[.,]\d+)\)? ?(?:\S{1,4} *)?(?:\||\t|  |$)`)

// hasClockTime reports whether a line has a time such as "9:30" or "7 pm". Unlike the readers of agendas
// and minutes, it leaves out "7.30", which in an unknown file may as well be an amount.
var hasClockTime = matcher(`\b\d{1,2}(?::\d\d|h\d\d| giờ| ?[ap]m\b)`)

// guessKind returns the most likely type of a file, from its title or else from the shape of its
// lines. list is the file read as a list of members. The guess only decides the first answer
// that the user is offered. It takes a table of scores for a list of members.
func guessKind(lines []string, list roster.Roster) ui.FileKind {
	lines = slices.DeleteFunc(slices.Clone(lines), func(line string) bool { return name.Search(line) == "" })
	if kind := kindInTitle(lines); kind != ui.AnyFile {
		return kind
	}

	var words, proseWords, sentences, business, marked, names, figures int
	for _, line := range lines {
		const shortestSentence, longestItem = 4, 25 // in words
		marker, rest := markup.CutMarker(strings.Trim(line, "#*| \t"))
		count := len(strings.Fields(rest))
		words += count
		if hasFigureInColumn(line) {
			figures++
		}

		endsSentence := marker == "" && strings.TrimRight(rest, ".:") != rest
		switch {
		case !markup.IsTableRow(line) && (count > longestItem || endsSentence):
			proseWords += count
			if count >= shortestSentence {
				sentences += 1 + strings.Count(rest, ". ")
			}
		case hasClockTime(line) || meeting.ItemTypeOf(rest) != meeting.Other:
			business++
		case startsWithCapitalisedWords(rest):
			names++
		case marker != "":
			marked++
		}
	}

	isHeaded := slices.ContainsFunc(list.Columns, func(c roster.Column) bool { return c.Title != "" && !c.Inferred })
	// A list may have a sentence or two about itself.
	const mostRemarks = 2
	isList := list.OfPersons() || slices.ContainsFunc(list.Columns, func(c roster.Column) bool {
		return c.Field == roster.Unit && !c.Inferred
	})
	explainsFigures := figures > 1 && (sentences > mostRemarks || (sentences > 0 && !isList))

	switch {
	case business >= 2 && 3*business >= len(lines):
		return ui.AgendaFile
	case 2*proseWords > words, explainsFigures:
		return ui.ReportFile
	case isHeaded && len(list.Rows) > 1, 2*names > len(lines):
		return ui.MembersFile
	case business+marked >= 2:
		return ui.AgendaFile
	}
	return ui.MembersFile
}

// kindInTitle returns the type that one of the first lines names, or AnyFile. It stops at the first
// line of a list, because an agenda has items such as "Treasurer's report".
func kindInTitle(lines []string) ui.FileKind {
	const maxLines, maxWords = 10, 30
	for _, line := range lines[:min(len(lines), maxLines)] {
		marker, title := markup.CutMarker(strings.Trim(line, "#*| \t"))
		if marker != "" {
			break
		}
		title = name.Search(title)
		for _, p := range titlePatterns {
			if len(strings.Fields(title)) <= maxWords && p.matches(title) && !isItemOfBareList(lines, p.kind) {
				return p.kind
			}
		}
	}
	return ui.AnyFile
}

// isItemOfBareList reports whether lines, which seem to have the title of a report or of minutes,
// are too short for either. They are then the items of an agenda without numbers.
func isItemOfBareList(lines []string, kind ui.FileKind) bool {
	isSentence := func(line string) bool { return strings.HasSuffix(line, ".") || markup.IsTableRow(line) }
	return (kind == ui.ReportFile || kind == ui.NotesFile) && !slices.ContainsFunc(lines, isSentence)
}

// startsWithCapitalisedWords reports whether s starts with two or more words, each with a capital, before any comma.
func startsWithCapitalisedWords(s string) bool {
	s, _, _ = strings.Cut(s, ",")
	words := strings.Fields(s)
	return len(words) > 1 && name.AreCapitalised(words)
}
