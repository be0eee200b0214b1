package roomview

import (
	"slices"
	"strconv"
	"strings"

	"thuky/meeting"
	"thuky/meeting/ballot"
	"thuky/meeting/paper/terms"
	"thuky/meeting/slice"
	"thuky/meeting/tally"
	"thuky/tui/internal/text"
	"thuky/tui/internal/widget"
)

// VoteResultTable is the result table of a vote, as text for a screen. It has a
// row for each candidate, with their vote counts and outcome.
type VoteResultTable struct {
	ballot.Result

	names  []tally.NameResult // in the order of the rows
	groups []terms.GroupLabel // one for each row, or nil if the names are not in groups
}

// NewVoteResultTable returns the table of counts and outcomes for each
// candidate in v, a result of the vote r, in the language of f.
func NewVoteResultTable(f widget.Frame, r *meeting.Round, v tally.Verdict) VoteResultTable {
	result := r.ResultTable(ballot.Wording{Speaker: f, Number: strconv.Itoa}, v)
	return VoteResultTable{result, v.Names, terms.GroupLabels(f, r.Groups)}
}

// Names returns the candidates' names, in the order of the rows of the result
// table.
func (t VoteResultTable) Names() []string {
	return slice.Map(t.names, func(n tally.NameResult) string { return n.Name })
}

// Row returns the row of the result table for the candidate n, who must be in
// the table.
func (t VoteResultTable) Row(n tally.NameResult) ballot.Row { return t.Rows[t.rowIndex(n)] }

// rowIndex returns the index of the candidate n's row, or -1 if there is none.
func (t VoteResultTable) rowIndex(n tally.NameResult) int {
	return slices.IndexFunc(t.names, func(x tally.NameResult) bool { return x.Name == n.Name })
}

// NameWithGroupNumber returns the candidate's name, preceded by the numeral of
// their group on the ballot paper if they are in one.
func (t VoteResultTable) NameWithGroupNumber(candidate tally.NameResult) string {
	i := t.rowIndex(candidate)
	if i < 0 || i >= len(t.groups) {
		return candidate.Name
	}
	return t.groups[i].Numeral + FigureSeparator + candidate.Name
}

// GroupLegend returns a line that lists the numeral and name of each group of
// candidates. It returns "" if there are no groups.
func (t VoteResultTable) GroupLegend() string {
	var groups []string
	for _, g := range t.groups {
		if g.IsFirst {
			groups = append(groups, g.Numeral+": "+g.Name)
		}
	}
	return strings.Join(groups, FigureSeparator)
}

// FigureSeparator separates the figures of one row on a slide, and their titles.
const FigureSeparator = " · "

// addDetailedVoteCountsToSlide adds several numbers for each candidate, such as
// a count for each grade, to the result slide p. It also adds a legend, and
// returns the slide. p must have one row for each element of names, in the same
// order. If the result has only one number for each candidate, p is returned
// unchanged.
func (n pictureBuilder) addDetailedVoteCountsToSlide(
	p Picture, r *meeting.Round, v tally.Verdict, names []tally.NameResult,
) Picture {
	table := NewVoteResultTable(n.Frame, r, v)
	if !table.Detailed {
		return p
	}

	for i, x := range names {
		row := table.Row(x)
		p.Rows[i].Value = strings.Join(row.Figures, FigureSeparator)
		if r.State == meeting.Open {
			widest := slices.Repeat([]string{strconv.Itoa(p.Rows[i].Bar.Total)}, len(row.Figures))
			p.Rows[i].Widest = strings.Join(widest, FigureSeparator)
		}
		if r.RatesEveryCandidate() { // a bar would show only the top level
			p.Rows[i].Bar = widget.Bar{}
		}
		if r.Groups != nil {
			p.Rows[i].Name = table.NameWithGroupNumber(x)
		}
		if r.State == meeting.Declared && row.Outcome != "" {
			p.Rows[i].Name += ": " + row.Outcome
		}
	}

	var titles []string
	for _, title := range table.Columns {
		titles = append(titles, n.T(title))
	}
	legends := []string{strings.Join(titles, FigureSeparator)}
	if r.Groups != nil {
		legends = append(legends, table.GroupLegend())
	}
	p.Details = append(legends, p.Details...)
	return p
}

// slideForCountStageOrResult returns the slide for one stage of a count, such as
// an elimination in a ranked vote. The result of the vote r must be declared.
// stageNumber starts at 1. If there is no such stage, it returns the slide with
// the whole result.
func (n pictureBuilder) slideForCountStageOrResult(r *meeting.Round, stageNumber int) Picture {
	stages := NewVoteResultTable(n.Frame, r, r.Verdict).Stages
	if stageNumber < 1 || stageNumber > len(stages) {
		return n.resultTablePicture(r)
	}
	stage := stages[stageNumber-1]
	p := Picture{
		State: "result", Heading: n.voteHeading(r), Details: []string{CountStageHeading(n.Frame, stages, stageNumber)},
	}
	for _, line := range stage.Rows {
		row := Row{Name: line.Name, Value: line.Figure}
		if line.Change != "" {
			row.Value += " (" + line.Change + ")"
		}
		if line.Outcome != "" {
			row.Name += ": " + line.Outcome
		}
		switch line.Tone {
		case ballot.Favourable:
			row.Mark, row.Tone = "✓", Good
		case ballot.Unfavourable:
			row.Tone = Faint
		case ballot.Neutral, ballot.Doubtful:
		}
		p.Rows = append(p.Rows, row)
	}
	return p
}

// CountStageHeading returns the heading for one stage of a count that has several,
// with the stage's number and title. number counts from 1.
func CountStageHeading(f widget.Frame, stages []ballot.Stage, number int) string {
	return f.T(text.StageHeading, number, len(stages), stages[number-1].Title)
}
