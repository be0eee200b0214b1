package scores

import (
	"slices"
	"strconv"

	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/tui/internal/screen/people"
	"thuky/tui/internal/screen/ui"
	"thuky/tui/internal/text"
	"thuky/tui/internal/widget"
	"thuky/tui/internal/widget/dialog"
	"thuky/tui/internal/widget/request"
)

// Screen is the scores screen. Its tabs show the members' ranking, the scoring
// criteria and the register of awards.
type Screen struct {
	tabs                        ui.Tabs
	ranking, criteria, register ui.Cursor
}

var (
	_ ui.Seeker = (*Screen)(nil)
	_ ui.Tabbed = (*Screen)(nil)
)

// Indexes of the screen's tabs.
const (
	rankingTab = iota
	criteriaTab
	registerTab
)

var tabNames = []lang.Text{text.RankingSection, text.CriteriaSection, text.RegisterSection}

// Refresh keeps each tab's cursor on the same row after the meeting has
// changed.
func (s *Screen) Refresh(c *ui.Context) {
	s.ranking.Clamp(len(c.Meeting.Units))
	s.criteria.SyncGrowing(c, len(c.Meeting.Criteria), func(i int) meeting.ID { return c.Meeting.Criteria[i].ID })
	entries := allRegistrations(c.Meeting)
	s.register.Sync(len(entries), func(i int) meeting.ID { return entries[i].ID })
}

// Actions returns the actions of the selected tab.
func (s *Screen) Actions(c *ui.Context) []ui.Action {
	moves := s.tabs.MoveActions(tabNames)
	switch s.tabs.Index {
	case criteriaTab:
		return append(s.criteriaActions(c), moves...)
	case registerTab:
		return append(s.registerActions(c), moves...)
	}
	return append(s.rankingActions(c), moves...)
}

// SelectTab shows the tab with the given index.
func (s *Screen) SelectTab(index int) { s.tabs.Index = index }

// AllActions returns the actions of every tab.
func (s *Screen) AllActions(c *ui.Context) []ui.Action {
	return s.tabs.MergeActions(s.rankingActions(c), s.criteriaActions(c), s.registerActions(c))
}

// Page returns the content of the selected tab.
func (s *Screen) Page(c *ui.Context) widget.Page {
	p := s.tabs.Page(c, tabNames, 0, len(c.Meeting.Criteria), len(allRegistrations(c.Meeting)))
	switch s.tabs.Index {
	case criteriaTab:
		return s.criteriaPage(c, p)
	case registerTab:
		return s.registerPage(c, p)
	}
	return s.rankingPage(c, p)
}

// rankingActions returns the actions of the ranking tab, which enter and import
// scores.
func (s *Screen) rankingActions(c *ui.Context) []ui.Action {
	canEnter := func() error { return checkCanEnterScores(c) }
	enter := func(key string, name lang.Text, stage meeting.Stage) ui.Action {
		return ui.DialogAction([]string{key}, name, canEnter, func() dialog.Dialog { return scoreGrid(c, name, stage) })
	}
	return append([]ui.Action{
		enter("enter", text.ScoresCrossed, meeting.CrossChecked),
		enter("ctrl+e", text.ScoresSelf, meeting.SelfScored),
		people.ImportAction(c),
		ui.TypeToSearchAction(text.FindRow, func() *dialog.Pick {
			return ui.RowPicker(c, &s.ranking, membersByRank(c.Meeting, c.Meeting.Ranking()), (*meeting.Unit).Label)
		}),
	}, s.ranking.MoveActions(c, len(c.Meeting.Units))...)
}

// membersByRank returns the members of m in order of rank, followed by those
// that have no rank. It returns nil if nobody is ranked.
func membersByRank(m *meeting.Meeting, ranking []meeting.Ranked) []*meeting.Unit {
	if len(ranking) == 0 {
		return nil
	}
	units, ranked := make([]*meeting.Unit, 0, len(m.Units)), make(map[meeting.ID]bool, len(ranking))
	for _, r := range ranking {
		units, ranked[r.Unit.ID] = append(units, r.Unit), true
	}
	for _, u := range m.Units {
		if !ranked[u.ID] {
			units = append(units, u)
		}
	}
	return units
}

// checkCanEnterScores returns the reason why scores cannot be entered now, or
// nil if they can.
func checkCanEnterScores(c *ui.Context) error {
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

// scoreGrid returns a grid, with a row per member and a column per criterion,
// in which the scores of one stage are entered. It checks each score as it is
// typed and records all changes as one event.
func scoreGrid(c *ui.Context, name lang.Text, stage meeting.Stage) dialog.Dialog {
	m := c.Meeting
	sheet := storedScoresTable(c, stage)
	// Identify members and criteria by key, not by position, because another
	// machine may reorder them while the grid is open.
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
		if err != nil {
			return err
		}
		if old, ok := m.Score(s.Unit, s.Criterion, stage); ok && old == *s.Points {
			return nil
		}
		return m.Check(meeting.ScoresEntered{Scores: []meeting.Score{s}}, c.Now)
	}
	sheet.Sum = func(row int, cells []string) string {
		total, ok := m.Sum(func(criterion meeting.ID) (meeting.Points, bool) {
			col := slices.IndexFunc(sheet.Cols, func(a dialog.GridHeader) bool { return a.Key == string(criterion) })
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
		return formatOptionalPoints(c, total, ok)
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
	return dialog.NewGrid(c.T(name), sheet, scoresDraftKey(stage), c.Draft(scoresDraftKey(stage)))
}

// storedScoresTable returns the rows, columns and initial cells of the grid in
// which the scores of the given stage are entered.
func storedScoresTable(c *ui.Context, stage meeting.Stage) dialog.GridSpec {
	m := c.Meeting
	sheet := dialog.GridSpec{SumHeading: text.ColTotal, Explain: c.Explain}
	for i, x := range m.Criteria {
		hint := c.T(text.MaxOf, x.Name+" ("+c.T(text.CriterionKinds[x.Kind])+")", formatMaxPoints(c, x))
		sheet.Cols = append(sheet.Cols,
			dialog.GridHeader{Key: string(x.ID), Name: hint, ShortName: criterionHeader(i, x)})
	}
	for _, u := range m.Units {
		sheet.Rows = append(sheet.Rows, dialog.GridHeader{Key: string(u.ID), Name: u.Name})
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
	return sheet
}

// criterionHeader returns a short column header for the criterion c at index i:
// its number, and a sign if it is a bonus or a penalty.
func criterionHeader(i int, c meeting.Criterion) string {
	return strconv.Itoa(i+1) + map[meeting.CriterionKind]string{meeting.Bonus: " (+)", meeting.Penalty: " (−)"}[c.Kind]
}

// formatOptionalPoints formats p, or returns a dot if ok is false.
func formatOptionalPoints(c *ui.Context, p meeting.Points, ok bool) string {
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

// rankingPage returns p with the members from the highest total to the lowest,
// followed by those without scores. The detail area shows the selected member's
// points for each criterion.
func (s *Screen) rankingPage(c *ui.Context, p widget.Page) widget.Page {
	ranking := c.Meeting.Ranking()
	switch {
	case len(c.Meeting.Criteria) == 0:
		return c.EmptyPage(p, text.ScoresFirst)
	case len(ranking) == 0:
		return c.EmptyPage(p, text.ScoresNone)
	}
	scored, units := RankingByMember(c.Meeting), membersByRank(c.Meeting, ranking)
	p.Summary.Text = c.T(text.ScoresOf, len(ranking), len(units))
	if len(ranking) < len(units) {
		p.Summary.Outcome = widget.Warning.Span("! " + c.T(text.ScoresLack, len(units)-len(ranking)))
	}
	points := func(head lang.Text) widget.Column {
		return widget.Column{Header: c.T(head), Width: 8, AlignRight: true}
	}
	columns := []widget.Column{
		{Header: c.T(text.ColRank), Width: 5, AlignRight: true}, {}, points(text.ColSelf), points(text.ColTotal),
	}
	p.List = widget.Table{Columns: columns, Len: len(units), Cursor: s.ranking.Index, Row: func(i int) widget.Row {
		u, rank := units[i], c.RenderTone(widget.Warning, "?")
		if r, ok := scored[u.ID]; ok {
			rank = FormatRank(c, r)
		}
		self, hasSelf := c.Meeting.SelfTotal(u.ID)
		total, hasTotal := c.Meeting.Total(u.ID)
		return widget.Row{Cells: []string{
			rank, u.Name, formatOptionalPoints(c, self, hasSelf), formatOptionalPoints(c, total, hasTotal),
		}}
	}}
	u := units[s.ranking.Index]
	p.RowName, p.DetailHeight = u.Name, 2
	p.Detail = []widget.Passage{
		widget.NewPassage(widget.Plain.Span(formatPointsByCriterion(c, u))),
		{Lines: []widget.Span{widget.Faint.Span(c.T(text.ScoresUsed))}, WideOnly: true},
	}
	return p
}

// formatPointsByCriterion lists the points of the member u for each scored
// criterion. It prefers a score from the cross-check to the score that the
// member gave itself.
func formatPointsByCriterion(c *ui.Context, u *meeting.Unit) string {
	var parts []string
	for _, x := range c.Meeting.Criteria {
		points, ok := c.Meeting.Score(u.ID, x.ID, meeting.CrossChecked)
		if !ok {
			points, ok = c.Meeting.Score(u.ID, x.ID, meeting.SelfScored)
		}
		if ok {
			sign := map[meeting.CriterionKind]string{meeting.Bonus: "+", meeting.Penalty: "−"}[x.Kind]
			parts = append(parts, x.Name+":\u00a0"+sign+text.FormatPoints(c.Lang, points))
		}
	}
	return ui.JoinParts(parts...)
}

// Seek moves the cursor to the search result f.
func (s *Screen) Seek(m *meeting.Meeting, f meeting.Finding) {
	if ui.SeekID(&s.register, allRegistrations(m), func(r *meeting.Registration) meeting.ID { return r.ID }, f.ID) {
		s.tabs.Index = registerTab
	}
}
