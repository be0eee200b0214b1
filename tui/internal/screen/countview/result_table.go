package countview

import (
	"slices"
	"strconv"
	"strings"

	"thuky/meeting"
	"thuky/meeting/ballot"
	"thuky/meeting/tally"
	"thuky/tui/internal/roomview"
	"thuky/tui/internal/widget"
)

// This file draws the results that need more than one figure for each name.

// maxTitlesWidth is the width in cells that the titles of all figures may take
// together before they are abbreviated.
const maxTitlesWidth = 28

// resultColumnTitles returns the column titles for the table of a vote's result. If
// they are too wide, it returns abbreviations instead, and a legend that
// explains them.
func resultColumnTitles(f widget.Frame, table roomview.VoteResultTable) (titles []string, legend string) {
	for _, title := range table.Columns {
		titles = append(titles, f.T(title))
	}
	if table.Abbreviations == nil || widget.Width(strings.Join(titles, "")) <= maxTitlesWidth {
		return titles, ""
	}
	var explained []string
	for i, short := range table.Abbreviations {
		if short != titles[i] {
			explained = append(explained, short+" "+titles[i])
		}
	}
	return table.Abbreviations, strings.Join(explained, " · ")
}

// ColumnLegend returns the legend for the table that shows the result v of the
// vote r. The legend explains abbreviated column titles, and the numerals that
// identify groups of candidates. It is "" if the table has neither.
func ColumnLegend(f widget.Frame, r *meeting.Round, v tally.Verdict) string {
	if ballot.UsesOrdinaryBallotPaper(r.Rule) {
		return ""
	}
	table := roomview.NewVoteResultTable(f, r, v)
	_, legend := resultColumnTitles(f, table)
	if r.Groups != nil {
		return strings.TrimPrefix(legend+" · "+table.GroupLegend(), " · ")
	}
	return legend
}

// detailedResultTable returns the columns and rows for a vote result with
// several numbers for each candidate, such as one count for each grade. It
// shows each candidate's outcome only if showOutcomes is true.
//
// rows must have one row for each candidate in names. Each row keeps its first
// cell, which holds a symbol. The rest of the row is overwritten.
func detailedResultTable(
	f widget.Frame, table roomview.VoteResultTable, names []tally.NameResult, showOutcomes bool, rows []widget.Row,
) ([]widget.Column, []widget.Row) {
	columns := []widget.Column{{Width: 1}, {}}
	titles, _ := resultColumnTitles(f, table)
	for _, title := range titles {
		columns = append(columns, widget.Column{Header: title, AlignRight: true})
	}
	for i, x := range names {
		row, outcome := table.Row(x), ""
		if showOutcomes {
			outcome = f.RenderTone(widgetToneFor(row.Tone), row.Outcome)
		}
		start := []string{rows[i].Cells[0], table.NameWithGroupNumber(x)}
		rows[i] = widget.Row{Cells: slices.Concat(start, row.Figures, []string{outcome})}
	}
	return fitColumnsToContent(f, append(columns, widget.Column{}), rows), rows
}

// fitColumnsToContent sizes the columns of a result table to fit their content,
// each up to two fifths of the width of f. It skips the first two columns,
// which hold a symbol and the candidate's name.
func fitColumnsToContent(f widget.Frame, columns []widget.Column, rows []widget.Row) []widget.Column {
	for i := 2; i < len(columns); i++ {
		width := max(1, widget.Width(columns[i].Header))
		for _, row := range rows {
			width = max(width, widget.Width(row.Cells[i]))
		}
		columns[i].Width = min(width, 2*f.W/5)
	}
	return columns
}

// CountStageTable returns a table of each candidate's votes at the given stage
// of a count. For example, ranked ballot papers are counted in several stages.
func CountStageTable(f widget.Frame, stage ballot.Stage, cursor int) widget.Table {
	rows := make([]widget.Row, len(stage.Rows))
	for i, row := range stage.Rows {
		symbol := ""
		if row.Tone == ballot.Favourable {
			symbol = f.RenderTone(widget.Good, "✓")
		}
		rows[i] = widget.Row{
			Cells: []string{symbol, row.Name, row.Change, f.RenderTone(widget.Strong, row.Figure), row.Outcome},
			Dim:   row.Tone == ballot.Unfavourable,
		}
	}
	columns := []widget.Column{{Width: 1}, {}, {AlignRight: true}, {AlignRight: true}, {}}
	return widget.NewTable(fitColumnsToContent(f, columns, rows), rows, cursor)
}

// DrawCandidateVoteCounts draws a line for each candidate, in ballot paper order,
// with the votes counted so far. A legend follows. entry is the ballot paper
// that is being typed in, or nil if there is none.
func DrawCandidateVoteCounts(f widget.Frame, table roomview.VoteResultTable, entry *PaperEntry) []string {
	titles, legend := resultColumnTitles(f, table)
	cells := [][]string{titles}
	for _, row := range table.Rows {
		cells = append(cells, row.Figures)
	}

	right, prefixWidth, cursor := alignCells(cells), numberWidth, 0
	if entry != nil {
		prefixWidth, cursor = entry.PrefixWidth(), entry.Cursor
	}
	nameWidth := max(1, f.W-prefixWidth-widget.Width(right[0]))

	var rows []string
	for i, name := range widget.TruncateDistinct(table.Names(), nameWidth) {
		prefix, style := f.Theme.Text.Render(widget.FitRight(strconv.Itoa(i+1)+". ", numberWidth)), f.Theme.Text
		if entry != nil {
			prefix, style = entry.RowPrefix(f, i, style)
		}
		rows = append(rows, prefix+style.Render(widget.Fit(name, nameWidth))+f.Theme.Strong.Render(right[i+1]))
	}

	var below []string
	if legend != "" {
		below = widget.Wrap(legend, f.W-cursorWidth)
	}

	height := max(1, f.H-1-len(below))
	from := max(0, min(cursor-height/2, len(rows)-height))
	lines := append([]string{f.Theme.Dim.Render(widget.FitRight(right[0], f.W))},
		rows[from:min(len(rows), from+height)]...)
	for _, line := range below {
		lines = append(lines, "  "+f.Theme.Text.Render(line))
	}
	return lines
}

// alignCells joins each row of cells into a line, with the columns aligned to the
// right. All rows must have the same length.
func alignCells(rows [][]string) []string {
	const gap = 2
	lines := make([]string, len(rows))
	for column := range rows[0] {
		width := 0
		for _, row := range rows {
			width = max(width, widget.Width(row[column]))
		}
		for i, row := range rows {
			lines[i] += widget.FitRight(row[column], gap+width)
		}
	}
	return lines
}

// RemarksBelowResultTable returns the sentences that explain the result v of
// the vote r, to be shown below its table. They do not name the winners, whom
// the table marks. If voters graded the candidates, it also
// omits sentences that only repeat the table or report a success.
func RemarksBelowResultTable(f widget.Frame, m *meeting.Meeting, r *meeting.Round, v tally.Verdict) []widget.Span {
	if r.IsMotion() || r.Uncounted() {
		return OutcomeSentences(f, m, r, v)
	}
	if !r.RatesEveryCandidate() {
		return append(openSeatSentences(f, r, v), styleResultRemarks(remarksForBallotType(f, r, v))...)
	}

	repeatsTable := func(x ballot.ResultSentence) bool { return x.InTable || x.Tone == ballot.Favourable }
	return styleResultRemarks(slices.DeleteFunc(remarksForBallotType(f, r, v), repeatsTable))
}

// remarksForBallotType returns the sentences that explain the result v of the
// vote r, if the vote used a special type of ballot paper, such as one with
// grades. It returns nil for an ordinary ballot paper.
func remarksForBallotType(f widget.Frame, r *meeting.Round, v tally.Verdict) []ballot.ResultSentence {
	if ballot.UsesOrdinaryBallotPaper(r.Rule) {
		return nil
	}
	return roomview.NewVoteResultTable(f, r, v).Findings
}

// styleResultRemarks converts sentences about a vote result to styled text. It
// highlights a favourable one, and puts "!" before one that raises a doubt.
func styleResultRemarks(findings []ballot.ResultSentence) (spans []widget.Span) {
	for _, finding := range findings {
		if finding.Tone == ballot.Doubtful {
			finding.Text = "! " + finding.Text
		}
		spans = append(spans, widgetToneFor(finding.Tone).Span(finding.Text))
	}
	return spans
}

// widgetToneFor returns the screen style for a text about a vote result: good
// if the text is favourable, a warning if it raises a doubt, and otherwise
// plain.
func widgetToneFor(tone ballot.Tone) widget.Tone {
	switch tone {
	case ballot.Favourable:
		return widget.Good
	case ballot.Doubtful:
		return widget.Warning
	default:
		return widget.Plain
	}
}
