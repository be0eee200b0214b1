package roomview

import (
	"slices"
	"strconv"
	"strings"

	"thuky/meeting"
	"thuky/meeting/ballot"
	"thuky/meeting/tally"
	"thuky/tui/internal/widget"
)

// Figures is the table of figures for the result of a vote, worded for a screen.
type Figures struct {
	ballot.Result

	names []tally.NameResult // in the order of the rows
}

// NewFigures returns the figures for v, a result of the vote r.
func NewFigures(f widget.Frame, r *meeting.Round, v tally.Verdict) Figures {
	return Figures{r.Figures(ballot.Wording{Speaker: f, Number: strconv.Itoa}, v), v.Names}
}

// Row returns the row for n, which must be a name in the result.
func (t Figures) Row(n tally.NameResult) ballot.Row {
	return t.Rows[slices.IndexFunc(t.names, func(x tally.NameResult) bool { return x.Name == n.Name })]
}

// figureSeparator separates the figures of one row on a slide, and their titles.
const figureSeparator = " · "

// withFigures returns the slide p with every figure of a detailed result in its
// rows, and a line that names the figures. The rows must be those of the given
// names. A slide for any other result is returned unchanged.
func (n pictureBuilder) withFigures(p Picture, r *meeting.Round, v tally.Verdict, names []tally.NameResult) Picture {
	figures := NewFigures(n.Frame, r, v)
	if !figures.Detailed {
		return p
	}
	for i, x := range names {
		row := figures.Row(x)
		p.Rows[i].Value = strings.Join(row.Figures, figureSeparator)
		if r.State == meeting.Declared && row.Outcome != "" {
			p.Rows[i].Name += ": " + row.Outcome
		}
	}
	var titles []string
	for _, title := range figures.Columns {
		titles = append(titles, n.T(title))
	}
	p.Details = append([]string{strings.Join(titles, figureSeparator)}, p.Details...)
	return p
}
