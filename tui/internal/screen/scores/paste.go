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
	"thuky/tui/internal/parse/label"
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

// importNamedRows returns a request that previews a pasted table, whose rows are matched to
// the members by name. It returns nil unless a row has both a name and a score.
func (g *scoreGrid) importNamedRows(pasted string) request.Request {
	rows := splitPastedRows(pasted)
	first := slices.IndexFunc(rows, func(cells []string) bool {
		at := slices.IndexFunc(cells, isName)
		return at >= 0 && slices.ContainsFunc(cells[at:], isScore)
	})
	if first < 0 {
		return nil
	}
	if first == 0 {
		rows = slices.Insert(rows, 0, g.headingsFor(rows[0]))
	}
	// The import infers from a file's name whose scores it holds, unless the headings say.
	table := roster.Sheet{File: g.c.T(gridTitles[g.stage])}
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
		headings = append(headings, ui.Labels(g.criteria, func(x meeting.Criterion) string { return x.Name })...)
	}
	return headings
}

// nameAndScorePattern matches a line without tabs, such as "North Ward: 95/100".
var nameAndScorePattern = lazy.Regexp(`^(.*?\pL.*?)[ :;,|–-]+(\d[\d.,]*(?: ?/ ?\d+)?(?: ?\pL+)?)$`)

// splitPastedRows returns the cells of each line, except empty lines and private notes.
func splitPastedRows(pasted string) (rows [][]string) {
	for line := range strings.FieldsFuncSeq(pasted, func(r rune) bool { return r == '\r' || r == '\n' }) {
		cells := ui.Labels(strings.Split(line, "\t"), name.Normalize)
		match := nameAndScorePattern().FindStringSubmatch(cells[0])
		if match != nil && !strings.Contains(pasted, "\t") && isName(cells[0]) {
			cells = match[1:]
		}
		if strings.TrimSpace(line) != "" && !label.IsPrivate(line) {
			rows = append(rows, cells)
		}
	}
	return rows
}

func isScore(cell string) bool {
	_, _, err := roster.ParseScore(cell)
	return err == nil
}

func isName(cell string) bool { return strings.ContainsFunc(cell, unicode.IsLetter) && !isScore(cell) }
