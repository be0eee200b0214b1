package ballots

import (
	"cmp"
	"slices"
	"strings"
	"unicode"

	"thuky/meeting/lang"
	"thuky/meeting/lazy"
	"thuky/meeting/name"
	"thuky/meeting/roster"
)

// The columns that precede the names in a standard header.
const (
	paperHeading   = "paper"
	invalidHeading = "invalid"
	leadingColumns = 2
)

// notesHeadings is the set of headings, converted by name.Search, that mark the
// last column as notes rather than a name.
var notesHeadings = map[string]bool{"ghi chu": true, "note": true, "notes": true, "remarks": true}

// formHeadings contains the column headings that Google Forms and Microsoft
// Forms add to the questions. A heading maps to true if it is that of a time
// which identifies a table as such an export. Every export has at least one.
var formHeadings = map[string]bool{
	"timestamp":            true,
	"dau thoi gian":        true,
	"start time":           true,
	"thoi gian bat dau":    true,
	"id":                   false,
	"completion time":      false,
	"thoi gian hoan thanh": false,
	"last modified time":   false,
	"name":                 false,
	"ten":                  false,
	"email":                false,
	"username":             false,
	"email address":        false,
	"dia chi email":        false,
}

// findFormColumns returns the columns that an online form added, and the first of them that
// has a time. They are the known headings at the start of the row, and those next to a time.
// It returns nil and noColumn if the table is not a form export.
func findFormColumns(headings []string) (columns []int, timestamp int) {
	timestamp = noColumn
	for start := 0; start < len(headings); start++ {
		var adjacent []int
		belongsToForm := start == 0
		for ; start < len(headings); start++ {
			isTime, known := formHeadings[name.Search(headings[start])]
			if !known {
				break
			}
			if isTime && timestamp == noColumn {
				timestamp = start
			}
			adjacent, belongsToForm = append(adjacent, start), belongsToForm || isTime
		}
		if belongsToForm {
			columns = append(columns, adjacent...)
		}
	}
	if timestamp == noColumn {
		return nil, noColumn
	}
	return columns, timestamp
}

// findHeader returns the index of the row that has the headings. The rows above
// it are titles.
func findHeader(rows []roster.Line) int {
	const lastHeaderLine = 60
	rows = rows[:min(len(rows), lastHeaderLine)]
	widest := 0
	for _, row := range rows {
		widest = max(widest, countFilled(row.Cells))
	}
	// Sorting a worksheet can move ballot papers above the header.
	if paper := slices.IndexFunc(rows, mayBePaper); paper >= 0 {
		rows = rows[:paper+1]
	}
	if i := slices.IndexFunc(rows, hasKnownHeadings); i >= 0 {
		return i
	}
	if widest == 1 { // no row is wider than a title
		return max(0, findHeadingOfChoices(rows), slices.IndexFunc(rows, isFilledRow))
	}
	return max(0, slices.IndexFunc(rows, func(row roster.Line) bool { return 2*countFilled(row.Cells) > widest }))
}

// choicesHeadingPattern matches a heading of a column of choices, as converted by name.Search.
var choicesHeadingPattern = lazy.Regexp(`^(?:(?:your |my )?(?:votes?|choices?|answers?|responses?|candidates?)|` +
	`lua chon|phieu bau|bau cho|binh chon|(?:cau )?tra loi|ung (?:cu )?vien|ho (?:va )?ten)$`)

// findHeadingOfChoices returns the index of a heading such as "Vote", or of a question, among the
// first rows of a table with one column. It returns -1 if there is none above the first repeated row.
func findHeadingOfChoices(rows []roster.Line) int {
	const mostTitles = 5
	seen := map[string]bool{}
	for i, row := range rows[:min(len(rows), mostTitles+1)] {
		cell := cmp.Or(row.Cells...)
		words := name.Search(cell)
		switch {
		case words == "":
		case strings.HasSuffix(cell, "?"), choicesHeadingPattern().MatchString(words):
			return i
		case seen[words]:
			return -1
		}
		seen[words] = true
	}
	return -1
}

// headsOneColumn reports whether header is the heading of a single column of choices. A standard
// header is not, even if a stray quote has kept its cells from being split.
func headsOneColumn(header roster.Line) bool {
	isSeparator := func(r rune) bool { return r == ',' || r == ';' }
	return len(header.Cells) == 1 &&
		!hasKnownHeadings(roster.Line{Cells: strings.FieldsFunc(header.Cells[0], isSeparator)})
}

// continuesHeader reports whether row is a second row of headings, as SurveyMonkey
// writes it. Such a row has no number or time, and labels a column that header does not.
func continuesHeader(header, row roster.Line) bool {
	if hasKnownHeadings(header) || isEmptyRow(row) || row.Cells[0] != "" || slices.ContainsFunc(row.Cells, isNumber) {
		return false
	}
	for column, cell := range row.Cells {
		lacksHeading := column >= len(header.Cells) || header.Cells[column] == ""
		_, isMark := parseMark(cell)
		isAnswer := isRank(cell) || (isMark && len(cell) == 1) || slices.Contains(header.Cells, cell)
		if lacksHeading && !isAnswer {
			return true
		}
	}
	return false
}

// isMarkdownSeparator reports whether row has only dashes and colons, as below the
// header of a Markdown table. A row of single dashes is a ballot paper instead,
// unless it has a dash where a paper has its number.
func isMarkdownSeparator(header, row roster.Line) bool {
	isOther := func(cell string) bool { return strings.Trim(cell, "-:| ") != "" }
	isLong := func(cell string) bool { return len(cell) > 1 && strings.Contains(cell, "-") }
	lacksNumber := hasKnownHeadings(header) && rowLabel(row.Cells) == "-"
	return !slices.ContainsFunc(row.Cells, isOther) && (lacksNumber || slices.ContainsFunc(row.Cells, isLong))
}

// joinHeadings returns one heading, such as "Chair [Ann]", for each column of a header
// with two rows. A question also covers the columns after it that have none.
func joinHeadings(questions, labels []string) []string {
	headings := make([]string, max(len(questions), len(labels)))
	copy(headings, questions)
	question := ""
	for column, label := range labels {
		question = cmp.Or(headings[column], question)
		if label != "" {
			headings[column] = strings.TrimSpace(question + " [" + label + "]")
		}
	}
	return headings
}

// countFilled returns the number of cells that are not empty.
func countFilled(cells []string) (n int) {
	for _, cell := range cells {
		if cell != "" {
			n++
		}
	}
	return n
}

func isEmptyRow(row roster.Line) bool { return !isFilledRow(row) }

func isFilledRow(row roster.Line) bool {
	return slices.ContainsFunc(row.Cells, func(cell string) bool { return cell != "" })
}

// hasKnownHeadings reports whether row has the heading "paper" or "invalid", or
// the timestamp of an online form.
func hasKnownHeadings(row roster.Line) bool {
	_, timestamp := findFormColumns(row.Cells)
	return timestamp != noColumn ||
		findHeading(row.Cells, paperHeading) != noColumn || findHeading(row.Cells, invalidHeading) != noColumn
}

// findHeading returns the first column with the given case-folded heading, or noColumn.
func findHeading(headings []string, folded string) int {
	return slices.IndexFunc(headings, func(heading string) bool { return name.Fold(heading) == folded })
}

// mayBePaper reports whether row holds a serial number or timestamp and
// something more. Such a row must not be skipped as a title.
func mayBePaper(row roster.Line) bool {
	return strings.IndexFunc(row.Cells[0], unicode.IsDigit) == 0 && countFilled(row.Cells) > 1
}

// checkStandardHeader returns an error unless the header begins with the columns
// "paper" and "invalid".
func (s sample) checkStandardHeader() error {
	for i, want := range [leadingColumns]string{paperHeading, invalidHeading} {
		if findHeading(s.header.Cells, want) != i {
			return s.headingError(i, lang.Text{
				"dòng đầu phải bắt đầu bằng %s,%s. Hãy thêm hai cột đó, " +
					"hoặc ghi tiêu đề cho cột của các ứng viên rồi chọn chúng bằng --columns",
				"the first row must begin with %s,%s. Add those columns, " +
					"or give the candidates' columns headings and choose them with --columns",
			}.With(paperHeading, invalidHeading))
		}
	}
	return nil
}

// checkCandidateHeadings returns an error if a column of candidates has no name, or
// holds other figures, which would be counted as votes.
func (s sample) checkCandidateHeadings(columns []int, system *system, weighted bool) error {
	for _, column := range columns {
		heading, problem := s.header.Cells[column], noProblem
		switch folded := name.Fold(heading); {
		case heading == "":
			problem = lang.Text{
				"cột này chưa có tên. Hãy ghi tên vào dòng đầu", "this column has no name. Enter one in the first row",
			}
		case system == &ordinarySystem: // a number above 1 is not a mark, so it is refused later
		case folded == votesHeading && system.weighs && !weighted:
			problem = lang.Text{
				`%q không phải là ứng viên. Hãy xóa cột này, hoặc thêm "weighted": true vào thể lệ`,
				`%q is not a candidate. Delete this column, or add "weighted": true to the rule`,
			}.With(heading)
		case folded == votesHeading, sumHeadingPattern().MatchString(folded):
			problem = lang.Text{
				"%q không phải là ứng viên. Hãy xóa cột này", "%q is not a candidate. Delete this column",
			}.With(excerpt(heading))
		}
		if problem != noProblem {
			return s.headingError(column, problem)
		}
	}
	return nil
}
