package scores

import (
	"cmp"
	"slices"
	"strconv"

	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/meeting/roster"
	"thuky/tui/internal/screen/ui"
	"thuky/tui/internal/text"
	"thuky/tui/internal/widget/dialog"
	"thuky/tui/internal/widget/request"
)

var gridTitles = map[meeting.Stage]*text.Command{
	meeting.CrossChecked: text.ScoresCrossed, meeting.SelfScored: text.ScoresSelf,
}

// proposedTotalID stands for the criterion that is recorded with the first scores of a meeting
// that has none. It is constant, so that a draft can refer to it.
const proposedTotalID meeting.ID = "proposed-total"

// criteriaToScore returns the criteria of m or, if it has none, one for the total.
func criteriaToScore(m *meeting.Meeting) []meeting.Criterion {
	if len(m.Criteria) > 0 {
		return slices.Clone(m.Criteria)
	}
	return []meeting.Criterion{{ID: proposedTotalID, Name: text.ScoresTotal.In(m.Info.Locale.Lang())}}
}

// checkCanEnterScores returns the reason why scores cannot be entered now, or
// nil if they can.
func checkCanEnterScores(c *ui.Context) error {
	switch {
	case len(c.Meeting.Units) == 0:
		return text.ErrNoUnits
	case len(c.Meeting.Criteria) == 0:
		return c.Meeting.Check(meeting.CriteriaSet{Criteria: criteriaToScore(c.Meeting)}, c.Now)
	}
	points := meeting.Points(0)
	probe := meeting.Score{
		Unit: c.Meeting.Units[0].ID, Criterion: c.Meeting.Criteria[0].ID, Stage: meeting.SelfScored, Points: &points,
	}
	if old, ok := c.Meeting.Score(probe.Unit, probe.Criterion, probe.Stage); ok && old == 0 {
		probe.Points = nil // the probe must differ from the stored score
	}
	return c.Meeting.Check(meeting.ScoresEntered{Scores: []meeting.Score{probe}}, c.Now)
}

// scoresDraftKey returns the key under which unfinished input in the score grid
// is autosaved. Each stage of scoring has its own key.
func scoresDraftKey(stage meeting.Stage) string { return "scores/" + string(stage) }

// DraftKeys returns the keys under which unfinished input in the score grids is
// autosaved.
func DraftKeys() []string {
	return []string{scoresDraftKey(meeting.SelfScored), scoresDraftKey(meeting.CrossChecked)}
}

// A scoreGrid reads the cells of a grid with a row per member and a column per criterion. It
// has its own lists of both, because another device may reorder them while the grid is open.
type scoreGrid struct {
	c        *ui.Context
	stage    meeting.Stage
	members  []*meeting.Unit
	criteria []meeting.Criterion
	decimals text.Decimals
	stored   [][]string // the cells when the grid opened
}

// newScoreGrid returns the grid in which the scores of one stage are entered. It checks each
// score as it is typed, and records all changes as one step.
func newScoreGrid(c *ui.Context, stage meeting.Stage) *dialog.Grid {
	g := &scoreGrid{c: c, stage: stage, members: slices.Clone(c.Meeting.Units), criteria: criteriaToScore(c.Meeting)}
	g.decimals = g.storedDecimals()
	spec := dialog.GridSpec{Explain: c.Explain, Check: g.check, Submit: g.submit, Import: g.importNamedRows}
	for i, x := range g.criteria {
		hint := c.T(text.MaxOf, x.Name+" ("+c.T(text.CriterionKinds[x.Kind])+")", formatMaxPoints(c, 0, x))
		spec.Cols = append(spec.Cols,
			dialog.GridHeader{Key: string(x.ID), Name: hint, ShortName: criterionHeader(i, x)})
	}
	if g.proposesTotal() {
		spec.Cols[0].Name, spec.Cols[0].ShortName = c.T(text.ScoresTotal), c.T(text.ColTotal)
	} else {
		spec.SumHeading, spec.Sum = text.ColTotal, g.sum
	}
	for _, u := range g.members {
		spec.Rows = append(spec.Rows, dialog.GridHeader{Key: string(u.ID), Name: u.Name})
		g.stored = append(g.stored, g.storedCells(u))
	}
	spec.Cells = g.stored
	return dialog.NewGrid(c.T(gridTitles[stage].Label), spec, scoresDraftKey(stage), c.Draft(scoresDraftKey(stage)))
}

func (g *scoreGrid) proposesTotal() bool { return g.criteria[0].ID == proposedTotalID }

// storedDecimals returns the decimal places that the recorded scores and their totals need.
func (g *scoreGrid) storedDecimals() text.Decimals {
	d := text.DecimalsOf(g.c.Meeting.Ranking())
	for _, u := range g.members {
		for _, x := range g.criteria {
			p, _ := u.Score(x.ID, g.stage)
			d = d.Including(p)
		}
	}
	return d
}

// storedCells returns the recorded scores of u, one for each column.
func (g *scoreGrid) storedCells(u *meeting.Unit) []string {
	cells := make([]string, len(g.criteria))
	for i, x := range g.criteria {
		if p, ok := u.Score(x.ID, g.stage); ok {
			cells[i] = g.decimals.Format(g.c.Lang, p)
		}
	}
	return cells
}

// parse returns the score that value gives in a cell. An empty value clears the score.
func (g *scoreGrid) parse(row, col int, value string) (meeting.Score, error) {
	score := meeting.Score{Unit: g.members[row].ID, Criterion: g.criteria[col].ID, Stage: g.stage}
	if value == "" {
		return score, nil
	}
	points, outOf, err := roster.ParseScore(value)
	scale := cmp.Or(g.criteria[col].Max, outOf)
	isStated := outOf > 0 || (scale > 0 && g.proposesTotal()) // otherwise the meeting checks the maximum
	if isStated && (cmp.Or(outOf, scale) != scale || points > scale) {
		err = lang.Errorf(nil, text.ScoreOffScale, value, text.FormatPoints(g.c.Lang, scale))
	}
	score.Points = &points
	return score, err
}

// check returns the reason why a cell cannot have the given value, or nil.
func (g *scoreGrid) check(row, col int, value string) error {
	s, err := g.parse(row, col, value)
	if err != nil || g.proposesTotal() {
		return err
	}
	if old, ok := g.c.Meeting.Score(s.Unit, s.Criterion, g.stage); ok && old == *s.Points {
		return nil
	}
	return g.c.Meeting.Check(meeting.ScoresEntered{Scores: []meeting.Score{s}}, g.c.Now)
}

// sum formats the total that the cells of a row would give.
func (g *scoreGrid) sum(row int, cells []string) string {
	total, ok := g.c.Meeting.Sum(func(criterion meeting.ID) (meeting.Points, bool) {
		if col := slices.IndexFunc(g.criteria, func(x meeting.Criterion) bool { return x.ID == criterion }); col >= 0 {
			if p, _, err := roster.ParseScore(cells[col]); err == nil {
				return p, true
			}
		}
		if g.stage == meeting.CrossChecked {
			return g.c.Meeting.Score(g.members[row].ID, criterion, meeting.SelfScored)
		}
		return 0, false
	})
	return formatOptionalPoints(g.c, g.decimals, total, ok)
}

// submit returns the request that records the changed cells.
func (g *scoreGrid) submit(cells [][]string) (request.Request, error) {
	g = g.withStatedMaxima(cells)
	var b meeting.ScoresEntered
	for i, row := range cells {
		for j, value := range row {
			if value == g.stored[i][j] {
				continue
			}
			s, err := g.parse(i, j, value)
			if err != nil {
				return nil, err
			}
			b.Scores = append(b.Scores, s)
		}
	}
	switch {
	case len(b.Scores) == 0:
		return nil, &meeting.Refusal{Why: meeting.ErrNoChange}
	case g.proposesTotal():
		return g.recordWithTotal(b.Scores)
	}
	return ui.RecordOf(b), g.c.Meeting.Check(b, g.c.Clock())
}

// withStatedMaxima returns a copy of g in which a column without a maximum has that of its
// first mark, such as 95/100. Marks on different scales cannot be ranked.
func (g *scoreGrid) withStatedMaxima(cells [][]string) *scoreGrid {
	scaled := *g
	scaled.criteria = slices.Clone(g.criteria)
	for _, row := range cells {
		for col, value := range row {
			if _, outOf, err := roster.ParseScore(value); err == nil {
				scaled.criteria[col].Max = cmp.Or(scaled.criteria[col].Max, outOf)
			}
		}
	}
	return &scaled
}

// recordWithTotal returns the request that records the proposed criterion and its scores.
func (g *scoreGrid) recordWithTotal(scores []meeting.Score) (request.Request, error) {
	total := g.criteria[0]
	total.ID = g.c.NewID()
	for i := range scores {
		scores[i].Criterion = total.ID
	}
	criteria := meeting.CriteriaSet{Criteria: append(slices.Clone(g.c.Meeting.Criteria), total)}
	bodies := []meeting.Body{criteria, meeting.ScoresEntered{Scores: scores, With: true}}
	return ui.Record{Bodies: bodies}, g.c.Meeting.Check(criteria, g.c.Clock())
}

// criterionHeader returns a short column header for the criterion c at index i:
// its number, and a sign if it is a bonus or a penalty.
func criterionHeader(i int, c meeting.Criterion) string {
	return strconv.Itoa(i+1) + map[meeting.CriterionKind]string{meeting.Bonus: " (+)", meeting.Penalty: " (−)"}[c.Kind]
}
