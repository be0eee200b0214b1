package sheet

import (
	"cmp"
	"fmt"
	"strings"
	"unicode/utf8"

	"github.com/xuri/excelize/v2"

	"thuky/data/export/internal/typeface"
	"thuky/meeting/lazy"
	"thuky/meeting/paper"
)

// worksheetTitle returns the title of the worksheet for the table t. It prefers
// the table's caption or name, then its section heading, then the name of the
// document d. The parameter "tables" is the number of tables in d. The section
// heading is skipped if t is the only table of a named document.
func worksheetTitle(d paper.Document, t Table, tables int) string {
	documentName := trimHeadingNumber(cmp.Or(d.Name, d.Heading))
	if documentName == strings.ToUpper(documentName) {
		_, n := utf8.DecodeRuneInString(documentName)
		documentName = documentName[:n] + strings.ToLower(documentName[n:])
	}
	section := trimHeadingNumber(t.heading)
	if tables == 1 && documentName != "" {
		section = ""
	}
	caption := trimHeadingNumber(cmp.Or(t.Caption, t.Name))
	return cmp.Or(lastWordsThatFit(caption), lastWordsThatFit(section), firstWordsThatFit(documentName), t.UniqueName)
}

// leadingNumber matches the number at the start of a caption or heading, such
// as "Bảng 2.", "Table 2.", "IV.", "3.1." or "a)".
var leadingNumber = lazy.Regexp(`^(?:(?:(?:Bảng|Table)\s+)?\d+(?:\.\d+)*|[IVX]+|\pL)[.)]\s+`)

// trimHeadingNumber returns a caption or heading without its leading number and
// trailing colon.
func trimHeadingNumber(s string) string {
	s = strings.TrimSpace(typeface.OneLine(s))
	return strings.TrimRight(s[len(leadingNumber().FindString(s)):], ": ")
}

// lastWordsThatFit drops words from the start of s until it fits in a worksheet
// name. It suits the name of a vote, whose end is its most distinctive part.
func lastWordsThatFit(s string) string {
	words := strings.Fields(s)
	for from := 1; utf8.RuneCountInString(s) > excelize.MaxSheetNameLength && from < len(words); from++ {
		s = "…" + strings.Join(words[from:], " ")
	}
	return s
}

// firstWordsThatFit drops words from the end of s until it fits in a worksheet
// name.
func firstWordsThatFit(s string) string {
	words := strings.Fields(s)
	for to := len(words) - 1; utf8.RuneCountInString(s) > excelize.MaxSheetNameLength && to > 0; to-- {
		s = strings.Join(words[:to], " ") + "…"
	}
	return s
}

// uniqueWorksheetName converts s to an unused worksheet name and reserves it.
// The name has at most 31 characters, and none that Excel forbids.
func (b workbook) uniqueWorksheetName(s string) string {
	plain := strings.Trim(strings.Map(func(r rune) rune {
		if strings.ContainsRune(`:\/?*[]`, r) {
			return '-'
		}
		return r
	}, strings.ReplaceAll(s, ": ", " - ")), "' ")
	plain = cmp.Or(plain, b.typography.TableLabel)
	name := truncateWorksheetName(plain, excelize.MaxSheetNameLength)
	for n := 2; b.names[strings.ToLower(name)]; n++ {
		mark := fmt.Sprintf(" (%d)", n)
		name = truncateWorksheetName(plain, excelize.MaxSheetNameLength-len(mark)) + mark
	}
	b.names[strings.ToLower(name)] = true
	return name
}

// truncateWorksheetName shortens s to at most n UTF-16 code units, which is how
// Excel counts. It also trims trailing apostrophes and spaces.
func truncateWorksheetName(s string, n int) string {
	units := 0
	for i, r := range s {
		units++
		if r > 0xffff {
			units++
		}
		if units > n {
			s = s[:i]
			break
		}
	}
	return strings.TrimRight(s, "' ")
}
