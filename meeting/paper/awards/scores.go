package awards

import (
	"cmp"
	"fmt"
	"slices"
	"strconv"
	"strings"

	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/meeting/name"
	"thuky/meeting/paper/document"
	"thuky/meeting/paper/prose"
	"thuky/meeting/slice"
)

// Scores returns the score table (Bảng điểm), with a row for every member and
// the columns that most organisations use. If there are no scores yet, it is a
// form to fill in by hand. If there are scores for several criteria, tables by
// criterion follow. It returns nil if the meeting has no members or does not
// deal with scores.
func Scores(m *meeting.Meeting) []document.Document {
	if len(m.Units) == 0 || !m.About(meeting.Scores) {
		return nil
	}

	w := newWriter(m)
	ranking := m.Ranking()
	sums, several := w.scoreTotalsTable(ranking), len(ranking) > 0 && len(w.criteriaToBreakDown()) > 0
	if several && w.fitsOneTable() {
		sums, several = w.criteriaAndTotalsTable(ranking), false
	}
	if several {
		sums.Caption = w.Localise(lang.Text{"Tổng hợp", "Totals"})
	}
	w.WriteBlocks(sums)

	if len(ranking) > 0 {
		w.writeScoringNote()
		if several {
			w.writeScoresByCriterion(meeting.SelfScored,
				w.Localise(lang.Text{"Điểm tự chấm theo từng tiêu chí", "Members' own scores by criterion"}))
			caption := lang.Text{"Điểm theo từng tiêu chí", "Scores by criterion"}
			if w.hasReviewedScores() {
				caption = lang.Text{"Điểm thẩm định, chấm chéo theo từng tiêu chí", "Checked scores by criterion"}
			}
			w.writeScoresByCriterion(meeting.CrossChecked, w.Localise(caption))
		}
	}

	d := w.NewDocument(w.Phrase("names.scores"))
	d.Subject = w.SubjectLinesForYear(m.Info.Year)
	d.Signatures = []document.Signature{
		w.NewSignature(w.Localise(lang.Text{"Người lập bảng", "Prepared by"}), ""), w.HeadSignature(),
	}
	d.Landscape = true
	return []document.Document{d}
}

// scoreTotalsTable returns each member's totals and rank, in the order of the
// member list.
func (w *Writer) scoreTotalsTable(ranking []meeting.Ranked) document.Table {
	t := w.NumberedTable(4, w.Column(prose.MemberColumn, 17))
	for _, head := range w.scoreHeadings(ranking) {
		t.Columns = append(t.Columns, document.Column{Title: head, Width: 7, Align: document.Center})
	}
	t.Columns = append(t.Columns, w.CentredColumn(lang.Text{"Xếp hạng", "Rank"}, 9))
	ranks := map[meeting.ID]meeting.Ranked{}
	for _, r := range ranking {
		ranks[r.Unit.ID] = r
	}

	maxPoints := w.formatMaxPoints()
	omitsTotals := w.hasOnlyOwnScores(ranking) || w.totalsRepeat(meeting.CrossChecked, ranking)
	for _, u := range w.M.Units {
		sum := func(kind meeting.CriterionKind, stages ...meeting.Stage) string {
			return w.FormatPoints(w.M.Subtotal(u.ID, kind, stages...))
		}
		r, ranked := ranks[u.ID]
		own, given := sum(meeting.Basic, meeting.SelfScored), sum(meeting.Basic, meeting.CrossChecked)
		total := w.FormatPoints(r.Total, ranked && !omitsTotals)
		prose.AddNumberedRow(&t, u.Name, maxPoints, own, given,
			sum(meeting.Bonus, meeting.CrossChecked, meeting.SelfScored),
			sum(meeting.Penalty, meeting.CrossChecked, meeting.SelfScored), total, w.FormatRank(r))
	}
	if len(ranking) == 0 { // to be filled in by hand
		t.Tall = prose.SignatureRowHeight
		return t
	}
	return prose.WithoutEmptyColumns(t)
}

// fitsOneTable reports whether each criterion has only one score, and all can be named beside the total.
func (w *Writer) fitsOneTable() bool {
	const mostCriteria = 6
	return !w.hasScoresIn(meeting.SelfScored) && len(w.scoredIn(meeting.CrossChecked, w.M.Criteria)) <= mostCriteria
}

// criteriaAndTotalsTable returns each member's scores by criterion, total and rank.
func (w *Writer) criteriaAndTotalsTable(ranking []meeting.Ranked) document.Table {
	t, criteria := w.NumberedTable(4, w.Column(prose.MemberColumn, 17)), w.scoredIn(meeting.CrossChecked, w.M.Criteria)
	headings := w.scoreHeadings(ranking)
	for _, head := range append(slice.Map(criteria, w.criterionLabel), headings[len(headings)-1]) {
		t.Columns = append(t.Columns, document.Column{Title: head, Width: 7, Align: document.Center})
	}
	t.Columns = append(t.Columns, w.CentredColumn(lang.Text{"Xếp hạng", "Rank"}, 7))

	for _, u := range w.M.Units {
		cells, rank := []string{u.Name}, ""
		for _, c := range criteria {
			cells = append(cells, w.FormatPoints(w.M.Score(u.ID, c.ID, meeting.CrossChecked)))
		}
		if at := slices.IndexFunc(ranking, func(r meeting.Ranked) bool { return r.Unit.ID == u.ID }); at >= 0 {
			rank = w.FormatRank(ranking[at])
		}
		prose.AddNumberedRow(&t, append(cells, w.FormatPoints(w.M.Total(u.ID)), rank)...)
	}
	return t
}

// scoreHeadings returns the headings of the columns of figures among the totals. It prefers the
// secretary's own: those of an imported table, and the name of a column's only criterion.
func (w *Writer) scoreHeadings(ranking []meeting.Ranked) []string {
	imported := w.M.ScoreHeadings
	total := cmp.Or(imported.Total, w.Localise(lang.Text{"Tổng điểm", "Total"}))

	given := cmp.Or(imported.Given, name.Normalize(w.soleCriterion(meeting.Basic).Name))
	switch {
	case len(ranking) == 0, w.hasReviewedScores():
		given = w.Localise(lang.Text{"Điểm thẩm định, chấm chéo", "Checked score"})
	case w.totalsRepeat(meeting.CrossChecked, ranking):
		given = cmp.Or(given, total)
	case given == "", name.Equal(given, total):
		given = w.Localise(lang.Text{"Điểm", "Score"})
	}

	own := imported.Own
	if own == "" || name.Equal(own, given) || name.Equal(own, total) {
		own = w.Localise(ownScoreHeading)
	}

	return []string{
		w.Localise(lang.Text{"Điểm chuẩn", "Maximum"}), own, given,
		w.adjustmentHeading(meeting.Bonus, lang.Text{"Điểm thưởng", "Bonus"}),
		w.adjustmentHeading(meeting.Penalty, lang.Text{"Điểm trừ", "Penalty"}), total,
	}
}

// rankedScoreHeading returns the heading for the figure that ranks each member, in a table
// without the other scores. It is the secretary's own heading for that figure, if she has one.
func (w *Writer) rankedScoreHeading() string {
	heading, isOwn := w.M.RankingHeading()
	if isOwn {
		return cmp.Or(heading, w.Localise(ownScoreHeading))
	}
	return cmp.Or(heading, w.Localise(lang.Text{"Điểm", "Score"}))
}

// ownScoreHeading is the standard heading of the scores that members gave themselves.
var ownScoreHeading = lang.Text{"Điểm tự chấm", "Own score"}

// hasOnlyOwnScores reports whether every total in ranking is just the score that the member gave itself.
func (w *Writer) hasOnlyOwnScores(ranking []meeting.Ranked) bool {
	return !w.hasScoresIn(meeting.CrossChecked) && w.totalsRepeat(meeting.SelfScored, ranking)
}

// adjustmentHeading returns the heading of the column of bonuses or penalties. That is standard,
// unless the column holds only one criterion.
func (w *Writer) adjustmentHeading(kind meeting.CriterionKind, standard lang.Text) string {
	c := w.soleCriterion(kind)
	firstWord, _, _ := strings.Cut(standard[w.Lang()], " ")
	switch {
	case c.Name == "":
		return w.Localise(standard)
	case !strings.HasPrefix(c.Name, firstWord): // the name may not say whether it is added or taken off
		return w.criterionLabel(c)
	}
	return name.Normalize(c.Name)
}

// soleCriterion returns the only criterion of a type, or the zero Criterion if there are none or several.
func (w *Writer) soleCriterion(kind meeting.CriterionKind) meeting.Criterion {
	criteria := slices.DeleteFunc(slices.Clone(w.M.Criteria), func(c meeting.Criterion) bool { return c.Kind != kind })
	if len(criteria) != 1 {
		return meeting.Criterion{}
	}
	return criteria[0]
}

// totalsRepeat reports whether every total in ranking only repeats the member's basic score in stage.
func (w *Writer) totalsRepeat(stage meeting.Stage, ranking []meeting.Ranked) bool {
	differs := func(r meeting.Ranked) bool {
		score, known := w.M.Subtotal(r.Unit.ID, meeting.Basic, stage)
		return !known || score != r.Total
	}
	return !w.hasBonusOrPenalty() && !slices.ContainsFunc(ranking, differs)
}

// hasBonusOrPenalty reports whether any member has a score that is not for a basic criterion.
func (w *Writer) hasBonusOrPenalty() bool {
	scored := append(w.scoredIn(meeting.SelfScored, w.M.Criteria), w.scoredIn(meeting.CrossChecked, w.M.Criteria)...)
	return slices.ContainsFunc(scored, func(c meeting.Criterion) bool { return c.Kind != meeting.Basic })
}

// hasReviewedScores reports whether a criterion was scored both by the members and by others. One
// overall score beside their own may be a mere total, which says nothing of how it was reached.
// The result is also false if the secretary has her own heading for the scores.
func (w *Writer) hasReviewedScores() bool {
	twice := w.scoredIn(meeting.CrossChecked, w.scoredIn(meeting.SelfScored, w.M.Criteria))
	return len(twice) > 0 && len(w.M.Criteria) > 1 && w.M.ScoreHeadings.Given == ""
}

// formatMaxPoints formats the sum of the basic criteria's maximum scores. It
// returns "" if one of them has no maximum.
func (w *Writer) formatMaxPoints() string {
	sum := meeting.Points(0)
	for _, c := range w.M.Criteria {
		if c.Kind != meeting.Basic {
			continue
		}
		if c.Max == 0 {
			return ""
		}
		sum += c.Max
	}
	return w.FormatPoints(sum, sum > 0)
}

// FormatPoints formats the score p. It returns "" unless known is set.
func (w *Writer) FormatPoints(p meeting.Points, known bool) string {
	if !known {
		return ""
	}
	return lang.Decimal(p.String())[w.Lang()]
}

// FormatRank formats a member's rank, and says if it is tied. It returns "" for
// an unranked member.
func (w *Writer) FormatRank(r meeting.Ranked) string {
	switch {
	case r.Rank == 0:
		return ""
	case r.Tied:
		return w.Localise(lang.Text{"%d (đồng hạng)", "%d (tied)"}, r.Rank)
	}
	return strconv.Itoa(r.Rank)
}

// writeScoringNote explains which scores the totals use, if there are both
// self-assessed and checked scores.
func (w *Writer) writeScoringNote() {
	if w.hasReviewedScores() {
		w.WriteParagraph(w.Localise(lang.Text{
			"Tổng điểm tính theo điểm thẩm định, chấm chéo; tiêu chí nào chưa thẩm định thì tính theo điểm tự chấm.",
			"Totals are of the checked scores and, where a criterion has not been checked, of the members' own.",
		}))
	}
}

func (w *Writer) hasScoresIn(stage meeting.Stage) bool {
	return len(w.scoredIn(stage, w.M.Criteria)) > 0
}

// criteriaToBreakDown returns the criteria whose scores are listed one by one. If there are several basic
// criteria, that is all of them. Otherwise it omits those with a column of their own among the totals.
func (w *Writer) criteriaToBreakDown() []meeting.Criterion {
	count := map[meeting.CriterionKind]int{}
	for _, c := range w.M.Criteria {
		count[c.Kind]++
	}
	return slices.DeleteFunc(slices.Clone(w.M.Criteria), func(c meeting.Criterion) bool {
		return count[c.Kind] == 1 && count[meeting.Basic] < 2
	})
}

// scoredIn returns those of criteria that have at least one score in the
// given stage of scoring, such as self-assessment.
func (w *Writer) scoredIn(stage meeting.Stage, criteria []meeting.Criterion) []meeting.Criterion {
	return slices.DeleteFunc(slices.Clone(criteria), func(c meeting.Criterion) bool {
		return !slices.ContainsFunc(w.M.Units, func(u *meeting.Unit) bool {
			_, ok := w.M.Score(u.ID, c.ID, stage)
			return ok
		})
	})
}

// writeScoresByCriterion writes a table of the scores from one stage of
// scoring, such as self-assessment. It has a column for each criterion that was
// scored.
func (w *Writer) writeScoresByCriterion(stage meeting.Stage, caption string) {
	criteria := w.scoredIn(stage, w.criteriaToBreakDown())
	lead := w.NumberedTable(3, w.Column(prose.MemberColumn, 15))
	grid := prose.MarkGrid{Caption: caption, Content: prose.ScoresGrid, LeadColumns: lead.Columns}
	for _, c := range criteria {
		grid.Names = append(grid.Names, w.criterionLabel(c))
	}
	for i, u := range w.M.Units {
		row := prose.MarkRow{Lead: []string{strconv.Itoa(i + 1), u.Name}}
		for _, c := range criteria {
			row.Marks = append(row.Marks, w.FormatPoints(w.M.Score(u.ID, c.ID, stage)))
		}
		grid.Rows = append(grid.Rows, row)
	}
	w.WriteMarkGrid(grid, lang.Text{
		"%s, các cột theo số thứ tự của tiêu chí", "%s; the columns are numbered",
	}.With(caption))
}

// criterionLabel returns the name of the scoring criterion c with its type and
// maximum, in the form "Initiatives (bonus, at most 5)".
func (w *Writer) criterionLabel(c meeting.Criterion) string {
	var details []string
	says := func(kind lang.Text) bool { return strings.HasPrefix(name.Fold(c.Name), w.Localise(kind)) }
	switch {
	case c.Kind == meeting.Bonus && !says(lang.Text{"điểm thưởng", "bonus"}):
		details = append(details, w.Localise(lang.Text{"thưởng", "bonus"}))
	case c.Kind == meeting.Penalty && !says(lang.Text{"điểm trừ", "penalt"}):
		details = append(details, w.Localise(lang.Text{"trừ", "penalty"}))
	}
	if c.Max > 0 {
		details = append(details, w.Localise(lang.Text{"tối đa %s", "at most %s"}, w.FormatPoints(c.Max, true)))
	}
	if len(details) == 0 {
		return name.Normalize(c.Name)
	}
	return fmt.Sprintf("%s (%s)", name.Normalize(c.Name), strings.Join(details, ", "))
}
