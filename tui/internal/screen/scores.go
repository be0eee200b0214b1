package screen

import (
	"slices"
	"strconv"

	tea "charm.land/bubbletea/v2"

	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/tui/internal/dialog"
	"thuky/tui/internal/text"
	"thuky/tui/internal/widget"
)

// Scores is what stands before the nominations: the points of the units, what they are given for, and the register of
// titles.
type Scores struct {
	part                        sections
	ranking, criteria, register cursor
}

var (
	_ Seeker = (*Scores)(nil)
	_ Tabbed = (*Scores)(nil)
)

var scoreSections = []lang.Text{text.RankingSection, text.CriteriaSection, text.RegisterSection}

// Refresh keeps the cursors on their rows.
func (s *Scores) Refresh(c *Context) {
	s.ranking.within(len(c.M.Units))
	s.criteria.grow(c, len(c.M.Criteria), func(i int) meeting.ID { return c.M.Criteria[i].ID })
	lines := registerLines(c.M)
	s.register.stay(len(lines), func(i int) meeting.ID { return lines[i].ID })
}

// Actions are the keys of the section shown.
func (s *Scores) Actions(c *Context) []Action {
	moves := s.part.moves(scoreSections)
	switch s.part.at {
	case 1:
		return append(s.criteriaActions(c), moves...)
	case 2:
		return append(s.registerActions(c), moves...)
	}
	return append(s.rankingActions(c), moves...)
}

// SelectTab shows the tab with the given index.
func (s *Scores) SelectTab(index int) { s.part.at = index }

// AllActions returns the actions of every tab.
func (s *Scores) AllActions(c *Context) []Action {
	return s.part.all(s.rankingActions(c), s.criteriaActions(c), s.registerActions(c))
}

// Page says who leads, and whose points are missing.
func (s *Scores) Page(c *Context) widget.Page {
	p := s.part.page(c, scoreSections, 0, len(c.M.Criteria), len(registerLines(c.M)))
	switch s.part.at {
	case 1:
		return s.criteriaPage(c, p)
	case 2:
		return s.registerPage(c, p)
	}
	return s.rankingPage(c, p)
}

func (s *Scores) rankingActions(c *Context) []Action {
	enter := func(key string, name lang.Text, stage meeting.Stage) Action {
		return open([]string{key}, name, func() error { return scorable(c) }, func() dialog.Dialog {
			return c.scoreGrid(name, stage)
		})
	}
	return append([]Action{
		enter("enter", text.ScoresCrossed, meeting.CrossChecked),
		enter("ctrl+e", text.ScoresSelf, meeting.SelfScored),
		c.takeRoster(),
	}, s.ranking.moves(c, len(c.M.Units))...)
}

// scorable is why no scores can be entered, or nil.
func scorable(c *Context) error {
	switch {
	case len(c.M.Units) == 0:
		return text.ErrNoUnits
	case len(c.M.Criteria) == 0:
		return text.ErrNoCriteria
	}
	points := meeting.Points(0)
	probe := meeting.Score{
		Unit: c.M.Units[0].ID, Criterion: c.M.Criteria[0].ID, Stage: meeting.SelfScored, Points: &points,
	}
	if old, ok := c.M.Score(probe.Unit, probe.Criterion, probe.Stage); ok && old == 0 {
		probe.Points = nil
	}
	return c.M.Check(meeting.ScoresEntered{Scores: []meeting.Score{probe}}, c.Now)
}

// scoresKey is under which the scores of a stage are kept while they are typed.
func scoresKey(stage meeting.Stage) string { return "scores/" + string(stage) }

// ScoreKeys are all of them.
func ScoreKeys() []string {
	return []string{scoresKey(meeting.SelfScored), scoresKey(meeting.CrossChecked)}
}

// scoreGrid enters the scores of one stage, each checked as it is typed, all of them as one action.
func (c *Context) scoreGrid(name lang.Text, stage meeting.Stage) dialog.Dialog {
	m := c.M
	sheet := dialog.Sheet{Total: text.ColTotal, Explain: c.explain}
	for i, x := range m.Criteria {
		most := c.T(text.NoMax)
		if x.Max > 0 {
			most = text.Points(c.Lang, x.Max)
		}
		hint := c.T(text.MaxOf, x.Name+" ("+c.T(text.CriterionKinds[x.Kind])+")", most)
		sheet.Cols = append(sheet.Cols, dialog.Axis{Key: string(x.ID), Name: hint, Head: criterionHead(i, x)})
	}
	for _, u := range m.Units {
		sheet.Rows = append(sheet.Rows, dialog.Axis{Key: string(u.ID), Name: u.Name})
		var cells []string
		for _, x := range m.Criteria {
			cell := ""
			if p, ok := m.Score(u.ID, x.ID, stage); ok {
				cell = text.Points(c.Lang, p)
			}
			cells = append(cells, cell)
		}
		sheet.Cells = append(sheet.Cells, cells)
	}
	// Units and criteria are known by the keys of rows and columns: another machine may have moved them since.
	score := func(row, col int, value string) (meeting.Score, error) {
		out := meeting.Score{
			Unit: meeting.ID(sheet.Rows[row].Key), Criterion: meeting.ID(sheet.Cols[col].Key), Stage: stage,
		}
		if value == "" {
			return out, nil
		}
		p, err := meeting.ParsePoints(value)
		out.Points = &p
		return out, err
	}
	sheet.Check = func(row, col int, value string) error {
		s, err := score(row, col, value)
		if old, ok := m.Score(s.Unit, s.Criterion, stage); err != nil || ok && old == *s.Points {
			return err
		}
		return m.Check(meeting.ScoresEntered{Scores: []meeting.Score{s}}, c.Now)
	}
	sheet.Sum = func(row int, cells []string) string {
		total, ok := m.Sum(func(criterion meeting.ID) (meeting.Points, bool) {
			col := slices.IndexFunc(sheet.Cols, func(a dialog.Axis) bool { return a.Key == string(criterion) })
			if col >= 0 {
				if p, err := meeting.ParsePoints(cells[col]); err == nil {
					return p, true
				}
			}
			if stage == meeting.CrossChecked {
				return m.Score(meeting.ID(sheet.Rows[row].Key), criterion, meeting.SelfScored)
			}
			return 0, false
		})
		return c.pointsOr(total, ok)
	}
	clock := c.Clock
	sheet.Submit = func(cells [][]string) (tea.Msg, error) {
		var b meeting.ScoresEntered
		for i, row := range cells {
			for j, value := range row {
				if value == sheet.Cells[i][j] {
					continue
				}
				s, err := score(i, j, value)
				if err != nil {
					return nil, err
				}
				b.Scores = append(b.Scores, s)
			}
		}
		if len(b.Scores) == 0 {
			return nil, &meeting.Refusal{Why: meeting.ErrNoChange}
		}
		return Record{Body: b}, m.Check(b, clock())
	}
	return dialog.NewGrid(c.T(name), sheet, scoresKey(stage), c.Draft(scoresKey(stage)))
}

// criterionHead stands for a criterion where there is no room for its name: its number, and how it counts.
func criterionHead(i int, c meeting.Criterion) string {
	return strconv.Itoa(i+1) + map[meeting.CriterionKind]string{meeting.Bonus: " (+)", meeting.Penalty: " (−)"}[c.Kind]
}

// pointsOr shows points, or that there are none.
func (c *Context) pointsOr(p meeting.Points, ok bool) string {
	if !ok {
		return "·"
	}
	return text.Points(c.Lang, p)
}

// ranks are the units with a total, by unit.
func ranks(m *meeting.Meeting) map[meeting.ID]meeting.Ranked {
	out := map[meeting.ID]meeting.Ranked{}
	for _, r := range m.Ranking() {
		out[r.Unit.ID] = r
	}
	return out
}

// rankWords is a place, with a sign where others share it.
func (c *Context) rankWords(r meeting.Ranked) string {
	if r.Tied {
		return c.T(text.RankTied, r.Rank)
	}
	return strconv.Itoa(r.Rank)
}

// rankingPage lists the units from high to low, then those without a score, and of the one under the cursor the points by criterion.
func (s *Scores) rankingPage(c *Context, p widget.Page) widget.Page {
	ranking := c.M.Ranking()
	switch {
	case len(c.M.Criteria) == 0:
		return c.empty(p, text.ScoresFirst)
	case len(ranking) == 0:
		return c.empty(p, text.ScoresNone)
	}
	scored, units := ranks(c.M), make([]*meeting.Unit, 0, len(c.M.Units))
	for _, r := range ranking {
		units = append(units, r.Unit)
	}
	for _, u := range c.M.Units {
		if _, ok := scored[u.ID]; !ok {
			units = append(units, u)
		}
	}
	if p.Answer.Says = c.T(text.ScoresOf, len(ranking), len(units)); len(ranking) < len(units) {
		p.Answer.Outcome = widget.Lacks.Say("! " + c.T(text.ScoresLack, len(units)-len(ranking)))
	}
	points := func(head lang.Text) widget.Column { return widget.Column{Head: c.T(head), Width: 8, Right: true} }
	columns := []widget.Column{
		{Head: c.T(text.ColRank), Width: 5, Right: true}, {}, points(text.ColSelf), points(text.ColTotal),
	}
	p.List = widget.Table{Columns: columns, Len: len(units), At: s.ranking.at, Row: func(i int) widget.Row {
		u, place := units[i], c.Cell(widget.Lacks, "?")
		if r, ok := scored[u.ID]; ok {
			place = c.rankWords(r)
		}
		return widget.Row{Cells: []string{place, u.Name, c.pointsOr(c.M.SelfTotal(u.ID)), c.pointsOr(c.M.Total(u.ID))}}
	}}
	var each []string
	u := units[s.ranking.at]
	for _, x := range c.M.Criteria {
		given, ok := c.M.Score(u.ID, x.ID, meeting.CrossChecked)
		if !ok {
			given, ok = c.M.Score(u.ID, x.ID, meeting.SelfScored)
		}
		if sign := map[meeting.CriterionKind]string{meeting.Bonus: "+", meeting.Penalty: "−"}[x.Kind]; ok {
			each = append(each, x.Name+":\u00a0"+sign+text.Points(c.Lang, given))
		}
	}
	used := widget.Passage{Lines: []widget.Words{widget.Faint.Say(c.T(text.ScoresUsed))}, Aside: true}
	p.Name, p.Detail, p.Below = u.Name, []widget.Passage{widget.Told(widget.Plain.Say(parts(each...))), used}, 2
	return p
}
