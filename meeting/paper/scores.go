package paper

import (
	"fmt"
	"slices"
	"strconv"
	"strings"

	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/meeting/name"
)

// Scores gives the table of scores (Bảng điểm) with a row for every unit. Its columns are those that clusters have in
// common. Where nothing is scored it is to be filled in by hand; where something is, every score
// follows criterion by criterion, if there are several.
func Scores(m *meeting.Meeting) []Document {
	if len(m.Units) == 0 || !m.About(meeting.Scores) {
		return nil
	}
	w := writerOf(m)
	ranking := m.Ranking()
	sums, several := w.scoreTable(ranking), len(ranking) > 0 && len(m.Criteria) > 1
	if several {
		sums.Caption = w.in(lang.Text{"Tổng hợp", "Totals"})
	}
	w.add(sums)
	if len(ranking) > 0 {
		w.scoreRule()
		if several {
			w.byCriterion(meeting.SelfScored,
				w.in(lang.Text{"Điểm tự chấm theo từng tiêu chí", "Members' own scores by criterion"}))
			w.byCriterion(meeting.CrossChecked,
				w.in(lang.Text{"Điểm thẩm định, chấm chéo theo từng tiêu chí", "Checked scores by criterion"}))
		}
	}
	d := w.document(w.in(lang.Text{"bang-diem", "scores"}), w.phrase("names.scores"))
	d.Subject = w.yearly(m.Info.Year)
	d.Signatures = []Signature{w.signedBy(w.in(lang.Text{"Người lập bảng", "Prepared by"}), ""), w.headSignature()}
	d.Landscape = true
	return []Document{d}
}

// scoreTable is the sums of every unit, in the order of the units, and its place.
func (w *writer) scoreTable(ranking []meeting.Ranked) Table {
	t := Table{
		Columns: []Column{{Title: w.in(numberColumn), Width: 4, Align: Center}, {Title: w.in(unitColumn), Width: 17}},
	}
	for _, head := range []lang.Text{
		{"Điểm chuẩn", "Maximum"},
		{"Điểm tự chấm", "Own score"},
		{"Điểm thẩm định, chấm chéo", "Checked score"},
		{"Điểm thưởng", "Bonus"},
		{"Điểm trừ", "Penalty"},
		{"Tổng điểm", "Total"},
	} {
		t.Columns = append(t.Columns, Column{Title: w.in(head), Width: 7, Align: Center})
	}
	t.Columns = append(t.Columns, Column{Title: w.in(lang.Text{"Xếp hạng", "Rank"}), Width: 9, Align: Center})
	ranks := map[meeting.ID]meeting.Ranked{}
	for _, r := range ranking {
		ranks[r.Unit.ID] = r
	}
	most := w.mostPoints()
	for i, u := range w.m.Units {
		sum := func(kind meeting.CriterionKind, stages ...meeting.Stage) string {
			p, ok := w.m.Subtotal(u.ID, kind, stages...)
			return w.points(p, ok)
		}
		r, ranked := ranks[u.ID]
		t.Rows = append(t.Rows, []string{
			strconv.Itoa(i + 1), u.Name, most,
			sum(meeting.Basic, meeting.SelfScored), sum(meeting.Basic, meeting.CrossChecked),
			sum(meeting.Bonus, meeting.CrossChecked, meeting.SelfScored),
			sum(meeting.Penalty, meeting.CrossChecked, meeting.SelfScored),
			w.points(r.Total, ranked), w.rank(r),
		})
	}
	if len(ranking) == 0 { // to be filled in by hand
		t.Tall = signLines
		return t
	}
	return t.filled()
}

// mostPoints is the sum of the basic criteria's maxima; empty where one of them has none.
func (w *writer) mostPoints() string {
	sum := meeting.Points(0)
	for _, c := range w.m.Criteria {
		if c.Kind != meeting.Basic {
			continue
		}
		if c.Max == 0 {
			return ""
		}
		sum += c.Max
	}
	return w.points(sum, sum > 0)
}

// ranked tells the totals from high to low, under the item at which they were approved.
func (w *writer) ranked(item meeting.ID) {
	ranking := w.m.Ranking()
	if item == "" || w.m.ItemAbout(meeting.Scores) != item || len(ranking) == 0 {
		return
	}
	w.tell("minutes.scored", "số", w.number(len(ranking)))
	var lines, missing []string
	for _, r := range ranking {
		lines = append(lines,
			w.in(lang.Text{"Hạng %s: %s, %s điểm", "Rank %s: %s, %s"}, w.rank(r), r.Unit.Name, w.points(r.Total, true)))
	}
	w.dashes(lines)
	for _, u := range w.m.Units {
		if _, ok := w.m.Total(u.ID); !ok {
			missing = append(missing, u.Name)
		}
	}
	if len(missing) > 0 {
		w.tell("minutes.unscored", "đơn vị", list(missing))
	}
}

func (s style) points(p meeting.Points, known bool) string {
	if !known {
		return ""
	}
	return decimal(s.Lang(), p.String())
}

// rank is a unit's rank, with a word where others share it.
func (s style) rank(r meeting.Ranked) string {
	switch {
	case r.Rank == 0:
		return ""
	case r.Tied:
		return s.in(lang.Text{"%d (đồng hạng)", "%d (tied)"}, r.Rank)
	}
	return strconv.Itoa(r.Rank)
}

// scoreRule says which scores the totals are of, where two stages gave some.
func (w *writer) scoreRule() {
	if w.scoredIn(meeting.SelfScored) && w.scoredIn(meeting.CrossChecked) {
		w.say("%s", w.in(lang.Text{
			"Tổng điểm tính theo điểm thẩm định, chấm chéo; tiêu chí nào chưa thẩm định thì tính theo điểm tự chấm.",
			"Totals are of the checked scores and, where a criterion has not been checked, of the members' own.",
		}))
	}
}

func (w *writer) scoredIn(stage meeting.Stage) bool { return len(w.scoredBy(stage)) > 0 }

// scoredBy are the criteria by which a stage gave a score.
func (w *writer) scoredBy(stage meeting.Stage) []meeting.Criterion {
	return slices.DeleteFunc(slices.Clone(w.m.Criteria), func(c meeting.Criterion) bool {
		return !slices.ContainsFunc(w.m.Units, func(u *meeting.Unit) bool {
			_, ok := w.m.Score(u.ID, c.ID, stage)
			return ok
		})
	})
}

// byCriterion is every score of one stage, in several tables where there are many criteria; a column is then headed by
// the criterion's number. Criteria without a score have no column.
func (w *writer) byCriterion(stage meeting.Stage, caption string) {
	all := w.scoredBy(stage)
	numbered := len(all) > mostNamed
	if numbered {
		var key []string
		for i, c := range all {
			key = append(key, fmt.Sprintf("(%d) %s", i+1, w.criterion(c)))
		}
		w.say("%s",
			w.in(lang.Text{"%s, các cột theo số thứ tự của tiêu chí: %s.", "%s; the columns are numbered: %s."},
				caption, list(key)))
	}
	for from := 0; from < len(all); from += mostAcross {
		to := min(from+mostAcross, len(all))
		t := Table{Caption: caption, Columns: []Column{
			{Title: w.in(numberColumn), Width: 3, Align: Center}, {Title: w.in(unitColumn), Width: 15},
		}}
		if to-from < len(all) {
			t.Caption += fmt.Sprintf(" (%d - %d)", from+1, to)
		}
		for i, c := range all[from:to] {
			head := Column{Title: w.criterion(c), Width: 7, Align: Center}
			if numbered {
				head.Title, head.Width = fmt.Sprintf("(%d)", from+i+1), 3
			}
			t.Columns = append(t.Columns, head)
		}
		for i, u := range w.m.Units {
			row := []string{strconv.Itoa(i + 1), u.Name}
			for _, c := range all[from:to] {
				row = append(row, w.points(w.m.Score(u.ID, c.ID, stage)))
			}
			t.Rows = append(t.Rows, row)
		}
		w.add(t)
	}
}

// criterion is a criterion with how its points count: "Sáng kiến (thưởng, tối đa 5)".
func (s style) criterion(c meeting.Criterion) string {
	var how []string
	switch c.Kind {
	case meeting.Bonus:
		how = append(how, s.in(lang.Text{"thưởng", "bonus"}))
	case meeting.Penalty:
		how = append(how, s.in(lang.Text{"trừ", "penalty"}))
	}
	if c.Max > 0 {
		how = append(how, s.in(lang.Text{"tối đa %s", "at most %s"}, s.points(c.Max, true)))
	}
	if len(how) == 0 {
		return name.Normalize(c.Name)
	}
	return fmt.Sprintf("%s (%s)", name.Normalize(c.Name), strings.Join(how, ", "))
}
