package scores

import (
	"slices"
	"strconv"

	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/meeting/search"
	"thuky/tui/internal/screen/people"
	"thuky/tui/internal/screen/ui"
	"thuky/tui/internal/text"
	"thuky/tui/internal/widget"
	"thuky/tui/internal/widget/dialog"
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
	enter := func(key string, stage meeting.Stage) ui.Action {
		open := func() dialog.Dialog { return newScoreGrid(c, stage).StartAt(string(s.selectedMember(c.Meeting))) }
		return ui.DialogAction([]string{key}, gridTitles[stage], canEnter, open)
	}
	actions := []ui.Action{
		enter("enter", meeting.CrossChecked).AsForm(ui.VerifiedScoresForm),
		enter("ctrl+e", meeting.SelfScored).AsForm(ui.OwnScoresForm),
		people.ImportAction(c),
		ui.TypeToSearchAction(text.FindRow, func() *dialog.Pick {
			return ui.RowPicker(c, &s.ranking, membersByRank(c.Meeting, c.Meeting.Ranking()), (*meeting.Unit).Label)
		}),
	}
	if len(c.Meeting.Ranking()) == 0 && canEnter() == nil {
		actions = append(actions, typeFirstScoreAction(c))
	}
	return append(actions, s.ranking.MoveActions(c, len(c.Meeting.Units))...)
}

// selectedMember returns the member under the cursor of the ranking, or "" if nobody is ranked.
func (s *Screen) selectedMember(m *meeting.Meeting) meeting.ID {
	if members := membersByRank(m, m.Ranking()); s.ranking.Index < len(members) {
		return members[s.ranking.Index].ID
	}
	return ""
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

// formatOptionalPoints formats p to d decimal places, or returns a dot if ok is false.
func formatOptionalPoints(c *ui.Context, d text.Decimals, p meeting.Points, ok bool) string {
	if !ok {
		return "·"
	}
	return d.Format(c.Lang, p)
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
	if len(ranking) == 0 {
		return c.EmptyPage(p, text.ScoresNone)
	}

	scored, units := RankingByMember(c.Meeting), membersByRank(c.Meeting, ranking)
	p.Summary.Text = c.T(text.ScoresOf, len(ranking), len(units))
	awaitsReview := awaitsReviewFunc(c.Meeting)
	if gaps := describeGaps(c, ranking, awaitsReview); gaps != "" {
		p.Summary.Outcome = widget.Warning.Span("! " + gaps)
	}

	points := func(head lang.Text) widget.Column {
		return widget.Column{Header: c.T(head), Width: 8, AlignRight: true}
	}
	columns := []widget.Column{
		{Header: c.T(text.RankHeader), Width: 5, AlignRight: true}, {}, points(text.ColSelf), points(text.ColTotal),
	}
	decimals := text.DecimalsOf(ranking)
	for _, u := range units {
		self, _ := c.Meeting.SelfTotal(u.ID)
		decimals = decimals.Including(self)
	}

	p.List = widget.Table{Columns: columns, Len: len(units), Cursor: s.ranking.Index, Row: func(i int) widget.Row {
		u, rank := units[i], c.RenderTone(widget.Warning, "?")
		if r, ok := scored[u.ID]; ok {
			rank = FormatRank(c, r)
		}
		label := u.Name
		if awaitsReview(u) {
			label += " " + c.RenderTone(widget.Warning, "("+c.T(text.ScoresOwn)+")")
		}
		self, hasSelf := c.Meeting.SelfTotal(u.ID)
		total, hasTotal := c.Meeting.Total(u.ID)
		return widget.Row{Cells: []string{
			rank, label,
			formatOptionalPoints(c, decimals, self, hasSelf), formatOptionalPoints(c, decimals, total, hasTotal),
		}}
	}}

	u := units[s.ranking.Index]
	p.RowName = u.Name
	p.Detail = []widget.Passage{
		widget.NewPassage(widget.Plain.Span(formatPointsByCriterion(c, u))),
		{Lines: []widget.Span{widget.Faint.Span(c.T(text.ScoresUsed))}, Optional: true},
	}
	return p
}

// describeGaps counts the members who have no score, and those who await a review of their own. It
// returns "" if there are none.
func describeGaps(c *ui.Context, ranking []meeting.Ranked, awaitsReview func(*meeting.Unit) bool) string {
	var gaps []string
	if missing := len(c.Meeting.Units) - len(ranking); missing > 0 {
		gaps = append(gaps, c.T(text.ScoresLack, missing))
	}
	isReviewed := func(r meeting.Ranked) bool { return !awaitsReview(r.Unit) }
	if own := slices.DeleteFunc(slices.Clone(ranking), isReviewed); len(own) > 0 {
		gaps = append(gaps, c.T(text.ScoresUnreviewed, len(own)))
	}
	return ui.JoinParts(gaps...)
}

// awaitsReviewFunc returns a function that reports whether a member's total includes a score that nobody has
// reviewed. That is never so until a review has begun, which gives some criterion scores of both stages.
func awaitsReviewFunc(m *meeting.Meeting) func(*meeting.Unit) bool {
	has := func(u *meeting.Unit, x meeting.Criterion, stage meeting.Stage) bool {
		_, ok := u.Score(x.ID, stage)
		return ok
	}
	hasBegun := slices.ContainsFunc(m.Criteria, func(x meeting.Criterion) bool {
		return slices.ContainsFunc(m.Units, func(u *meeting.Unit) bool { return has(u, x, meeting.CrossChecked) }) &&
			slices.ContainsFunc(m.Units, func(u *meeting.Unit) bool { return has(u, x, meeting.SelfScored) })
	})

	return func(u *meeting.Unit) bool {
		return hasBegun && slices.ContainsFunc(m.Criteria, func(x meeting.Criterion) bool {
			return has(u, x, meeting.SelfScored) && !has(u, x, meeting.CrossChecked)
		})
	}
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
func (s *Screen) Seek(m *meeting.Meeting, f search.Finding) {
	if ui.SeekID(&s.register, allRegistrations(m), func(r *meeting.Registration) meeting.ID { return r.ID }, f.ID) {
		s.tabs.Index = registerTab
	}
}
