package awards

import (
	"fmt"
	"slices"
	"strconv"
	"strings"

	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/meeting/name"
	"thuky/meeting/paper/document"
	"thuky/meeting/paper/internal/prose"
)

// Scores implements [thuky/meeting/paper.Scores].
func Scores(m *meeting.Meeting) []document.Document {
	if len(m.Units) == 0 || !m.About(meeting.Scores) {
		return nil
	}
	w := newWriter(m)
	ranking := m.Ranking()
	sums, several := w.scoreTotalsTable(ranking), len(ranking) > 0 && len(w.criteriaToBreakDown()) > 0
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
	for _, head := range w.scoreHeadings(len(ranking) == 0) {
		t.Columns = append(t.Columns, w.CentredColumn(head, 7))
	}
	t.Columns = append(t.Columns, w.CentredColumn(lang.Text{"Xếp hạng", "Rank"}, 9))
	ranks := map[meeting.ID]meeting.Ranked{}
	for _, r := range ranking {
		ranks[r.Unit.ID] = r
	}

	maxPoints := w.formatMaxPoints()
	isAdjusted, hasOnlyOwn := w.hasBonusOrPenalty(), !w.hasScoresIn(meeting.CrossChecked)
	for _, u := range w.M.Units {
		sum := func(kind meeting.CriterionKind, stages ...meeting.Stage) string {
			return w.FormatPoints(w.M.Subtotal(u.ID, kind, stages...))
		}
		r, ranked := ranks[u.ID]
		own, given := sum(meeting.Basic, meeting.SelfScored), sum(meeting.Basic, meeting.CrossChecked)
		total := w.FormatPoints(r.Total, ranked)
		switch { // without a bonus or penalty, the total would repeat a column
		case isAdjusted:
		case hasOnlyOwn:
			total = ""
		default:
			given = ""
		}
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

// scoreHeadings returns the headings of the columns of figures among the totals. A column that holds
// one criterion has the name that the secretary gave it. isBlank is true for a table without scores.
func (w *Writer) scoreHeadings(isBlank bool) []lang.Text {
	nameOf := func(kind meeting.CriterionKind, standard lang.Text) lang.Text {
		isOther := func(c meeting.Criterion) bool { return c.Kind != kind }
		criteria := slices.DeleteFunc(slices.Clone(w.M.Criteria), isOther)
		switch firstWord, _, _ := strings.Cut(standard[w.Lang()], " "); {
		case len(criteria) != 1:
			return standard
		case kind != meeting.Basic && !strings.HasPrefix(criteria[0].Name, firstWord): // is it added or taken off?
			return lang.Same(w.criterionLabel(criteria[0]))
		}
		return lang.Same(name.Normalize(criteria[0].Name))
	}

	score, total := lang.Text{"Điểm", "Score"}, lang.Text{"Tổng điểm", "Total"}
	switch own := nameOf(meeting.Basic, total); {
	case isBlank, w.hasReviewedScores():
		score = lang.Text{"Điểm thẩm định, chấm chéo", "Checked score"}
	case !w.hasBonusOrPenalty():
		total = own
	case !strings.HasPrefix(own[w.Lang()], total[w.Lang()]):
		score = own
	}
	return []lang.Text{
		{"Điểm chuẩn", "Maximum"},
		{"Điểm tự chấm", "Own score"},
		score,
		nameOf(meeting.Bonus, lang.Text{"Điểm thưởng", "Bonus"}),
		nameOf(meeting.Penalty, lang.Text{"Điểm trừ", "Penalty"}), total,
	}
}

// hasBonusOrPenalty reports whether any member has a score that is not for a basic criterion.
func (w *Writer) hasBonusOrPenalty() bool {
	scored := append(w.scoredIn(meeting.SelfScored, w.M.Criteria), w.scoredIn(meeting.CrossChecked, w.M.Criteria)...)
	return slices.ContainsFunc(scored, func(c meeting.Criterion) bool { return c.Kind != meeting.Basic })
}

// hasReviewedScores reports whether a criterion was scored both by the members and by others. One
// overall score beside their own may be a mere total, which says nothing of how it was reached.
func (w *Writer) hasReviewedScores() bool {
	twice := w.scoredIn(meeting.CrossChecked, w.scoredIn(meeting.SelfScored, w.M.Criteria))
	return len(twice) > 0 && len(w.M.Criteria) > 1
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
	switch c.Kind {
	case meeting.Bonus:
		details = append(details, w.Localise(lang.Text{"thưởng", "bonus"}))
	case meeting.Penalty:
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
