package scores

import (
	"slices"
	"strconv"

	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/tui/internal/dialog"
	"thuky/tui/internal/request"
	"thuky/tui/internal/screen/people"
	"thuky/tui/internal/text"
	"thuky/tui/internal/ui"
	"thuky/tui/internal/widget"
)

// Screen is the scores screen. Its tabs show the members' ranking, the scoring
// criteria and the register of awards.
type Screen struct {
	part                        ui.Tabs
	ranking, criteria, register ui.Cursor
}

var (
	_ ui.Seeker = (*Screen)(nil)
	_ ui.Tabbed = (*Screen)(nil)
)

var scoreSections = []lang.Text{text.RankingSection, text.CriteriaSection, text.RegisterSection}

// Refresh keeps each tab's cursor on its row.
func (s *Screen) Refresh(c *ui.Context) {
	s.ranking.Clamp(len(c.Meeting.Units))
	s.criteria.SyncGrowing(c, len(c.Meeting.Criteria), func(i int) meeting.ID { return c.Meeting.Criteria[i].ID })
	lines := registerLines(c.Meeting)
	s.register.Sync(len(lines), func(i int) meeting.ID { return lines[i].ID })
}

// Actions returns the actions of the selected tab.
func (s *Screen) Actions(c *ui.Context) []ui.Action {
	moves := s.part.MoveActions(scoreSections)
	switch s.part.Index {
	case 1:
		return append(s.criteriaActions(c), moves...)
	case 2:
		return append(s.registerActions(c), moves...)
	}
	return append(s.rankingActions(c), moves...)
}

// SelectTab shows the tab with the given index.
func (s *Screen) SelectTab(index int) { s.part.Index = index }

// AllActions returns the actions of every tab.
func (s *Screen) AllActions(c *ui.Context) []ui.Action {
	return s.part.MergeActions(s.rankingActions(c), s.criteriaActions(c), s.registerActions(c))
}

// Page returns the content of the selected tab.
func (s *Screen) Page(c *ui.Context) widget.Page {
	p := s.part.Page(c, scoreSections, 0, len(c.Meeting.Criteria), len(registerLines(c.Meeting)))
	switch s.part.Index {
	case 1:
		return s.criteriaPage(c, p)
	case 2:
		return s.registerPage(c, p)
	}
	return s.rankingPage(c, p)
}

func (s *Screen) rankingActions(c *ui.Context) []ui.Action {
	enter := func(key string, name lang.Text, stage meeting.Stage) ui.Action {
		return ui.DialogAction([]string{key}, name, func() error { return scorable(c) }, func() dialog.Dialog {
			return scoreGrid(c, name, stage)
		})
	}
	return append([]ui.Action{
		enter("enter", text.ScoresCrossed, meeting.CrossChecked),
		enter("ctrl+e", text.ScoresSelf, meeting.SelfScored),
		people.ImportAction(c),
	}, s.ranking.MoveActions(c, len(c.Meeting.Units))...)
}

// scorable is why no scores can be entered, or nil.
func scorable(c *ui.Context) error {
	switch {
	case len(c.Meeting.Units) == 0:
		return text.ErrNoUnits
	case len(c.Meeting.Criteria) == 0:
		return text.ErrNoCriteria
	}
	points := meeting.Points(0)
	probe := meeting.Score{
		Unit: c.Meeting.Units[0].ID, Criterion: c.Meeting.Criteria[0].ID, Stage: meeting.SelfScored, Points: &points,
	}
	if old, ok := c.Meeting.Score(probe.Unit, probe.Criterion, probe.Stage); ok && old == 0 {
		probe.Points = nil
	}
	return c.Meeting.Check(meeting.ScoresEntered{Scores: []meeting.Score{probe}}, c.Now)
}

// scoresKey is under which the scores of a stage are kept while they are typed.
func scoresKey(stage meeting.Stage) string { return "scores/" + string(stage) }

// DraftKeys returns the keys of the drafts of the score grids.
func DraftKeys() []string {
	return []string{scoresKey(meeting.SelfScored), scoresKey(meeting.CrossChecked)}
}

// scoreGrid enters the scores of one stage, each checked as it is typed, all of them as one action.
func scoreGrid(c *ui.Context, name lang.Text, stage meeting.Stage) dialog.Dialog {
	m := c.Meeting
	sheet := dialog.Sheet{Total: text.ColTotal, Explain: c.Explain}
	for i, x := range m.Criteria {
		most := c.T(text.NoMax)
		if x.Max > 0 {
			most = text.FormatPoints(c.Lang, x.Max)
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
				cell = text.FormatPoints(c.Lang, p)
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
		return pointsOr(c, total, ok)
	}
	clock := c.Clock
	sheet.Submit = func(cells [][]string) (request.Request, error) {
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
		return ui.Record{Body: b}, m.Check(b, clock())
	}
	return dialog.NewGrid(c.T(name), sheet, scoresKey(stage), c.Draft(scoresKey(stage)))
}

// criterionHead stands for a criterion where there is no room for its name: its number, and how it counts.
func criterionHead(i int, c meeting.Criterion) string {
	return strconv.Itoa(i+1) + map[meeting.CriterionKind]string{meeting.Bonus: " (+)", meeting.Penalty: " (−)"}[c.Kind]
}

// pointsOr shows points, or that there are none.
func pointsOr(c *ui.Context, p meeting.Points, ok bool) string {
	if !ok {
		return "·"
	}
	return text.FormatPoints(c.Lang, p)
}

// RankingByMember returns the rank of each member that has a total, keyed by
// member ID.
func RankingByMember(m *meeting.Meeting) map[meeting.ID]meeting.Ranked {
	out := map[meeting.ID]meeting.Ranked{}
	for _, r := range m.Ranking() {
		out[r.Unit.ID] = r
	}
	return out
}

// FormatRank formats a rank, and marks it if it is tied.
func FormatRank(c *ui.Context, r meeting.Ranked) string {
	if r.Tied {
		return c.T(text.RankTied, r.Rank)
	}
	return strconv.Itoa(r.Rank)
}

// rankingPage lists the units from high to low, then those without a score, and of the one under the cursor the points by criterion.
func (s *Screen) rankingPage(c *ui.Context, p widget.Page) widget.Page {
	ranking := c.Meeting.Ranking()
	switch {
	case len(c.Meeting.Criteria) == 0:
		return c.EmptyPage(p, text.ScoresFirst)
	case len(ranking) == 0:
		return c.EmptyPage(p, text.ScoresNone)
	}
	scored, units := RankingByMember(c.Meeting), make([]*meeting.Unit, 0, len(c.Meeting.Units))
	for _, r := range ranking {
		units = append(units, r.Unit)
	}
	for _, u := range c.Meeting.Units {
		if _, ok := scored[u.ID]; !ok {
			units = append(units, u)
		}
	}
	if p.Summary.Text = c.T(text.ScoresOf, len(ranking), len(units)); len(ranking) < len(units) {
		p.Summary.Outcome = widget.Warning.Span("! " + c.T(text.ScoresLack, len(units)-len(ranking)))
	}
	points := func(head lang.Text) widget.Column {
		return widget.Column{Header: c.T(head), Width: 8, AlignRight: true}
	}
	columns := []widget.Column{
		{Header: c.T(text.ColRank), Width: 5, AlignRight: true}, {}, points(text.ColSelf), points(text.ColTotal),
	}
	p.List = widget.Table{Columns: columns, Len: len(units), Cursor: s.ranking.Index, Row: func(i int) widget.Row {
		u, place := units[i], c.RenderTone(widget.Warning, "?")
		if r, ok := scored[u.ID]; ok {
			place = FormatRank(c, r)
		}
		self, hasSelf := c.Meeting.SelfTotal(u.ID)
		total, hasTotal := c.Meeting.Total(u.ID)
		return widget.Row{Cells: []string{place, u.Name, pointsOr(c, self, hasSelf), pointsOr(c, total, hasTotal)}}
	}}
	var each []string
	u := units[s.ranking.Index]
	for _, x := range c.Meeting.Criteria {
		given, ok := c.Meeting.Score(u.ID, x.ID, meeting.CrossChecked)
		if !ok {
			given, ok = c.Meeting.Score(u.ID, x.ID, meeting.SelfScored)
		}
		if sign := map[meeting.CriterionKind]string{meeting.Bonus: "+", meeting.Penalty: "−"}[x.Kind]; ok {
			each = append(each, x.Name+":\u00a0"+sign+text.FormatPoints(c.Lang, given))
		}
	}
	used := widget.Passage{Lines: []widget.Span{widget.Faint.Span(c.T(text.ScoresUsed))}, WideOnly: true}
	p.RowName, p.Detail, p.DetailHeight = u.Name, []widget.Passage{
		widget.NewPassage(widget.Plain.Span(ui.JoinParts(each...))), used,
	}, 2
	return p
}

// Seek moves the cursor to the search result f.
func (s *Screen) Seek(m *meeting.Meeting, f meeting.Finding) {
	if ui.SeekID(&s.register, registerLines(m), func(r *meeting.Registration) meeting.ID { return r.ID }, f.ID) {
		s.part.Index = 2
	}
}
