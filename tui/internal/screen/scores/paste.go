package scores

import (
	"slices"
	"strings"
	"unicode"

	tea "charm.land/bubbletea/v2"

	"thuky/meeting"
	"thuky/meeting/lazy"
	"thuky/meeting/name"
	"thuky/meeting/roster"
	"thuky/meeting/slice"
	"thuky/tui/internal/screen/ui"
	"thuky/tui/internal/text"
	"thuky/tui/internal/widget/request"
)

// ImportTable is a request to preview the import of a pasted table.
type ImportTable struct{ Table roster.Sheet }

// IsRequest implements [request.Request].
func (ImportTable) IsRequest() {}

// Paste returns a request that shows pasted scores for the user to confirm. Bare figures fill
// the grid from its top. Rows with names open the preview of an import.
func Paste(c *ui.Context, paste tea.PasteMsg) request.Request {
	if err := checkCanEnterScores(c); err != nil {
		return request.Error{Err: err}
	}
	grid := newScoreGrid(c, meeting.CrossChecked)
	if _, result := grid.Update(c.Frame, paste); result != nil {
		return result
	}
	return ui.OpenDialog{Dialog: grid}
}

// typeFirstScoreAction returns the action that opens the grid with a typed digit. The digits
// that lead to other screens keep that meaning.
func typeFirstScoreAction(c *ui.Context) ui.Action {
	open := func(digit string) request.Request {
		grid := newScoreGrid(c, meeting.CrossChecked)
		grid.Update(c.Frame, tea.KeyPressMsg{Code: rune(digit[0]), Text: digit})
		return ui.OpenDialog{Dialog: grid}
	}
	return ui.Action{
		Keys: []string{"8", "9", "0"}, Command: text.ScoresCrossed, HideFromHelp: true, OpensField: true, DoKey: open,
	}
}

// importNamedRows returns a request that previews a pasted table with names or headings. It
// returns nil for bare figures, and for a text without scores or members.
func (g *scoreGrid) importNamedRows(pasted string) request.Request {
	members := slice.Map(g.members, func(u *meeting.Unit) string { return u.Name })
	isListed := map[string]bool{}
	for _, member := range members {
		isListed[name.Fold(member)] = true
	}
	isMember := func(cell string) bool { return isListed[name.Fold(cell)] }

	rows := splitPastedRows(pasted, isMember)
	scored := slices.IndexFunc(rows, func(row []string) bool { return slices.ContainsFunc(row, isScore) })
	first := slices.IndexFunc(rows, func(row []string) bool {
		return slices.ContainsFunc(row, isScore) || slices.ContainsFunc(row, isMember)
	})

	switch {
	case scored < 0:
		return nil
	case slices.ContainsFunc(rows[scored], isName) && slices.ContainsFunc(slices.Concat(rows...), isMember):
		if first == 0 || len(rows[first-1]) == 1 {
			rows = slices.Insert(rows, first, g.headingsFor(rows[scored]))
		}
	case first == 1 && isScore(rows[1][0]) && len(rows) == 1+len(members): // the figures are in the order of the list
		for i, member := range slices.Insert(members, 0, text.ScoresMember[g.c.Lang]) {
			rows[i] = slices.Insert(rows[i], 0, member)
		}
	default:
		return nil
	}

	// The import infers from a file's name whose scores it holds, unless the headings say.
	table := roster.Sheet{File: g.c.T(gridTitles[g.stage].Label)}
	for i, cells := range rows {
		table.Lines = append(table.Lines, roster.Line{Number: i + 1, Cells: cells})
	}
	return ImportTable{table}
}

// headingsFor returns headings for a table that starts with the given row. Unless it has one
// cell for each criterion after the name, the user must say what those cells are.
func (g *scoreGrid) headingsFor(row []string) []string {
	headings := append(make([]string, slices.IndexFunc(row, isName)), text.ScoresMember[g.c.Lang])
	if len(row) == len(headings)+len(g.criteria) {
		headings = append(headings, slice.Map(g.criteria, func(x meeting.Criterion) string { return x.Name })...)
	}
	return headings
}

// nameAndScorePattern matches a line without tabs, such as "North Ward: 95/100".
var nameAndScorePattern = lazy.Regexp(`^(.*?\pL.*?)[ :;,|–-]+(\d[\d.,]*(?: ?/ ?\d+)?(?: ?\pL+)?)$`)

// splitPastedRows returns the cells of each line, except empty lines and rules.
// isMember tells a name that ends in a number from a name with a score.
func splitPastedRows(pasted string, isMember func(string) bool) (rows [][]string) {
	lines := strings.FieldsFunc(pasted, func(r rune) bool { return r == '\r' || r == '\n' })
	separator := findSeparator(lines, isMember)
	for _, line := range lines {
		if strings.Trim(line, "|-: \t") == "" {
			continue
		}
		cells := []string{name.Normalize(line)}
		if separator != "" {
			cells = slice.Map(strings.Split(strings.Trim(line, "| "), separator), name.Normalize)
		} else if match := nameAndScorePattern().FindStringSubmatch(cells[0]); match != nil {
			if isName(cells[0]) && !isMember(cells[0]) {
				cells = match[1:]
			}
		}
		rows = append(rows, cells)
	}
	return rows
}

// findSeparator returns the character between the cells of lines, or "" if there is none. A
// comma counts only if it sets a member's name apart, because it may be a decimal mark.
func findSeparator(lines []string, isMember func(string) bool) string {
	for _, separator := range []string{"\t", "|", ";", ", ", ","} {
		separates := func(line string) bool {
			cells := strings.Split(line, separator)
			return len(cells) > 1 && (separator[0] != ',' || slices.ContainsFunc(cells, isMember))
		}
		if slices.ContainsFunc(lines, separates) {
			return separator
		}
	}
	return ""
}

func isScore(cell string) bool {
	_, _, err := roster.ParseScore(cell)
	return err == nil
}

func isName(cell string) bool { return strings.ContainsFunc(cell, unicode.IsLetter) && !isScore(cell) }
