package roster

import (
	"slices"
	"strings"

	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/meeting/lazy"
	"thuky/meeting/name"
)

// Aside is the reason why a column that may contain scores or names was
// skipped.
type Aside string

// The reasons for skipping a column.
const (
	Unknown  Aside = "unknown"  // the heading was not recognised
	Untitled Aside = "untitled" // the column has no heading
	Twice    Aside = "twice"    // another column or the meeting already includes this data
	Earlier  Aside = "earlier"  // the scores are for an earlier year than another column's
	Unlike   Aside = "unlike"   // the heading and the meeting disagree on bonus or penalty

	Ambiguous    Aside = "ambiguous"     // the column may list the members, or hold part of their names
	OtherMeasure Aside = "other-measure" // the stakes are in another unit than those in the meeting
	RivalStakes  Aside = "rival-stakes"  // this column could give the stakes as well as the imported one

	PossibleStakes Aside = "possible-stakes" // the meeting needs stakes, and no heading says which column has them
	nonVoting      Aside = "non-voting"      // the heading says that these shares have no vote
)

var asideTexts = map[Aside]lang.Text{
	Unknown:  {"chưa rõ nội dung của cột", "the heading is not recognised"},
	Untitled: {"cột chưa có tên: hãy ghi tên cột", "the column has no heading: add one"},
	Twice: {
		"thông tin này đã có ở cột khác hoặc trong hội nghị",
		"another column or the meeting already has this information",
	},
	Ambiguous: {
		"cột này cũng có thể là tên thành viên: hãy cho biết nội dung của cột",
		"this column may hold the members' names too: say what it contains",
	},
	OtherMeasure: {
		"hội nghị đang tính số phiếu theo cách khác: nếu vẫn muốn lấy, hãy cho biết nội dung của cột",
		"the meeting's votes are based on another measure: to import this column anyway, say what it contains",
	},
	RivalStakes: {
		"số phiếu đang lấy theo cột khác: nếu muốn lấy theo cột này, hãy cho biết nội dung của cột",
		"the votes are taken from another column: to use this one instead, say what it contains",
	},
	PossibleStakes: {
		"cột này có thể là số phiếu: hãy cho biết nội dung của cột",
		"this column may give the votes: say what it contains",
	},
	nonVoting: {"cổ phần không có quyền biểu quyết", "these shares have no vote"},
	Earlier:   {"điểm của năm khác", "scores for another year"},
	Unlike: {
		"tên cột và hội nghị không thống nhất đây là điểm cộng hay điểm trừ: hãy sửa loại tiêu chí hoặc tên cột",
		"the heading and the meeting disagree on whether these points are added or deducted: " +
			"correct the criterion or the heading",
	},
}

// Words returns the reason as a message for the user.
func (a Aside) Words() lang.Text { return asideTexts[a] }

// LeftColumn is a skipped column that may contain scores or names.
type LeftColumn struct {
	Column
	Why Aside
}

// skip marks c as Ignored for the given reason.
func (c *Column) skip(reason Aside) { c.Field, c.skipReason = Ignored, reason }

// hasScoreHeading reports whether the heading of c denotes a score or total, even if c
// is skipped.
func (c Column) hasScoreHeading() bool { return c.Criterion != "" }

// isCriterionScore reports whether the column holds the scores for one named
// criterion, as opposed to a total, a bonus or a penalty.
func (c Column) isCriterionScore() bool {
	return c.Field == Score && c.Kind == meeting.Basic && c.Criterion != totalCriterion
}

// isOverallScore reports whether the column holds an overall score, as opposed
// to a bonus, a penalty or the score for one criterion.
func (c Column) isOverallScore() bool {
	return c.Field == Score && c.Kind == meeting.Basic && c.Criterion == totalCriterion
}

func (c Column) isBonusOrPenalty() bool { return c.Field == Score && c.Kind != meeting.Basic }

// resolveColumnConflicts decides which columns to import if their headings
// overlap. It looks only at the headings, not at the rows.
func resolveColumnConflicts(columns []Column) {
	resolveRepeatedDetails(columns)
	skipRedundantScores(columns)
	resolveTotals(columns)
}

// alreadyIncludedPattern matches a heading which says that a bonus or penalty
// is already included in the score.
var alreadyIncludedPattern = lazy.Regexp(`đã (?:được )?(?:cộng|trừ|tính|gồm|bao gồm)|(?:^|[^t] |[(])incl`)

// skipRedundantScores skips score columns that are for an earlier year or would
// be counted twice.
func skipRedundantScores(columns []Column) {
	for i := range columns {
		c := &columns[i]
		hasSameCriterion := func(o Column) bool { return o.isCriterionScore() && o.Criterion == c.Criterion }
		switch {
		case !c.hasScoreHeading(), c.explicit:
		case c.latestYear() != "" && slices.ContainsFunc(columns, c.isSupersededBy):
			c.skip(Earlier)
		case c.Field == Sum && slices.ContainsFunc(columns, hasSameCriterion): // a criterion's subtotal
			c.Field = Ignored
		case isCountedTwice(columns, i):
			c.skip(Twice)
		}
	}
}

// isCountedTwice reports whether other columns already cover the scores in
// columns[i].
func isCountedTwice(columns []Column, i int) bool {
	c := columns[i]
	hasSameTitle := func(o Column) bool { return o.hasScoreHeading() && !o.explicit && name.Equal(o.Title, c.Title) }
	includesAdjustments := func(o Column) bool {
		relevant := o.At == c.At || o.isCriterionScore() || o.isOverallScore()
		return relevant && alreadyIncludedPattern().MatchString(name.Fold(o.Title))
	}
	isSubcriterion := func(o Column) bool { // "Tiêu chí 1.1" of "Tiêu chí 1"
		return o.isCriterionScore() && strings.HasPrefix(o.Criterion, c.Criterion+".")
	}
	switch {
	case slices.ContainsFunc(columns[:i], hasSameTitle):
		return true
	case c.isBonusOrPenalty():
		return slices.ContainsFunc(columns, includesAdjustments)
	case c.isCriterionScore():
		return slices.ContainsFunc(columns, isSubcriterion)
	}
	return c.Field == Sum && c.Criterion != totalCriterion
}

// isSupersededBy reports whether the score column c, whose heading has a year,
// should be skipped in favour of the column o. That is so if o has scores for a
// later year. It is also so if o has no year, and both hold overall scores that
// members did not give themselves. For example, "Điểm thẩm định" (reviewed
// score) replaces "Điểm năm 2025" (score for 2025).
func (c Column) isSupersededBy(o Column) bool {
	// The year may be part of a criterion's name, as in "Chỉ thị năm 2016".
	sameSubject := !c.isCriterionScore() || o.Criterion == c.Criterion
	if sameSubject && o.hasScoreHeading() && o.latestYear() > c.latestYear() {
		return true
	}
	bothOverall := c.isOverallScore() && o.isOverallScore()
	selfAssessed := c.Stage == meeting.SelfScored || o.Stage == meeting.SelfScored
	return bothOverall && !selfAssessed && o.latestYear() == ""
}

// latestYear returns the latest year in the heading of c, or "" if there is
// none.
func (c Column) latestYear() string {
	return slices.Max(append([]string{""}, yearPattern().FindAllString(c.Title, -1)...))
}

// resolveTotals decides which columns are scores to import, and which are
// totals to check those scores against. A total is itself imported as the score
// if the table has no individual scores for it, or only those that members gave
// themselves.
func resolveTotals(columns []Column) {
	resolveAveragesAndNetScores(columns)

	table := describeScoreTable(columns)
	for i := range columns {
		switch c := &columns[i]; {
		case table.importsTotalAsScore(*c):
			c.explicit = c.explicit || c.Field == finalScore
			c.Field = Score
		case table.checksOtherScores(*c):
			c.Field = Sum
		case table.repeatsImportedScore(*c):
			c.skip(Twice)
		}
	}
}

// resolveAveragesAndNetScores decides the columns that are calculated from others, although their
// headings do not call them totals.
func resolveAveragesAndNetScores(columns []Column) {
	for i := range columns {
		switch c := &columns[i]; {
		case c.Field == averageScore && slices.ContainsFunc(columns, Column.isSumOrFinalScore): // "Total | Average"
			c.Field = Ignored
		case c.Field == averageScore:
			c.Field = Score
		case c.isNetResultOf(columns[:i]):
			c.Field = Sum
		}
	}
}

func (c Column) isSumOrFinalScore() bool { return c.Field == Sum || c.Field == finalScore }

// isNetResultOf reports whether c is what remains of an earlier score after a bonus or penalty, like
// the last column of "Thẩm định | Điểm trừ | Điểm đạt".
func (c Column) isNetResultOf(earlier []Column) bool {
	isPlainScore := c.isOverallScore() && c.Stage == "" && !c.explicit
	return isPlainScore &&
		slices.ContainsFunc(earlier, Column.isOverallScore) && slices.ContainsFunc(earlier, Column.isBonusOrPenalty)
}

// A scoreTable says which types of score an imported table has.
type scoreTable struct {
	hasExplicitScore bool // a cross-checked overall score overrides the criteria
	hasCriteria      bool // scores for single criteria are imported
	hasAdjustments   bool // there is a bonus or a penalty
	hasSelfScored    bool // members gave themselves scores
	importsTotal     bool // no other column can supply the score
}

func describeScoreTable(columns []Column) scoreTable {
	has := func(match func(Column) bool) bool { return slices.ContainsFunc(columns, match) }

	var t scoreTable
	t.hasExplicitScore = has(func(c Column) bool {
		return c.explicit && c.isOverallScore() && c.Stage == meeting.CrossChecked
	})
	t.hasCriteria = has(Column.isCriterionScore) && !t.hasExplicitScore
	t.hasAdjustments = has(Column.isBonusOrPenalty)
	t.hasSelfScored = has(func(c Column) bool { return c.Field == Score && c.Stage == meeting.SelfScored })

	hasCrossChecked := has(func(c Column) bool { return c.isOverallScore() && c.Stage != meeting.SelfScored })
	isAdjustedScore := has(Column.isOverallScore) && t.hasAdjustments // "Tự chấm | Điểm thưởng | Tổng"
	t.importsTotal = has(Column.isSumOrFinalScore) && !t.hasCriteria && !hasCrossChecked && !isAdjustedScore
	return t
}

// importsTotalAsScore reports whether c is a total that is itself the score to import.
func (t scoreTable) importsTotalAsScore(c Column) bool {
	// In "Score | Final score", no criterion or bonus explains the final score.
	if c.Field == finalScore && !t.hasCriteria && !t.hasAdjustments {
		return true
	}
	// In "Name | Total", there is nothing else to import.
	return t.importsTotal && c.isSumOrFinalScore()
}

// checksOtherScores reports whether c, if it is not imported, is a total to check the imported scores
// against. An example is "Điểm" (score) beside criteria.
func (t scoreTable) checksOtherScores(c Column) bool {
	return c.Field == finalScore || (t.hasCriteria && c.isOverallScore())
}

// repeatsImportedScore reports whether importing c would count some points twice.
func (t scoreTable) repeatsImportedScore(c Column) bool {
	// In "Bonus | Total", the imported total already has the bonus.
	if t.importsTotal && c.isBonusOrPenalty() {
		return true
	}
	// A score that the user chose, or that is headed as final, already has the criteria.
	if t.hasExplicitScore && c.isCriterionScore() {
		return true
	}
	// The total of a self-assessment checks nothing if its scores are not in the table.
	return c.Field == Sum && c.Stage == meeting.SelfScored && !t.hasSelfScored
}

// resolveRepeatedDetails decides which columns supply each detail of a member.
// If several columns hold the same detail, only the first is kept, although a
// name may span several columns.
func resolveRepeatedDetails(columns []Column) {
	readTitleAsHonorific(columns)

	first := primaryColumns(columns)
	for i := range columns {
		c, primary := &columns[i], columns[first[columns[i].Field]]
		switch {
		case primary.At == c.At, c.Field == Entered:
		case c.part > 0 && primary.part > 0: // parts of one name
		case c.part != primary.part && c.Field == Office: // office and workplace
		case c.Field == Representative && c.Title == primary.Title && columns[i-1].Title == c.Title: // merged heading
		case c.Field == Unit, c.Field == Representative:
			c.skip(Twice)
		case !c.hasScoreHeading():
			c.Field = Ignored
		}
	}
}

// readTitleAsHonorific makes the column "Title" mean "Sir" or "Mrs" if another, such as "Job title",
// holds the office.
func readTitleAsHonorific(columns []Column) {
	title := slices.IndexFunc(columns, func(c Column) bool {
		return c.Field == Office && !c.explicit && name.Equal(c.Title, "title")
	})
	other := func(c Column) bool { return c.Field == Office && c.part == 0 && c.At != columns[title].At }
	if title >= 0 && slices.ContainsFunc(columns, other) {
		columns[title].Field = Honorific
	}
}

// primaryColumns returns the index of the column that supplies each field. It is the leftmost, unless
// the user chose another, or it is empty and the cells of another fit the field.
func primaryColumns(columns []Column) map[Field]int {
	first := map[Field]int{}
	for i, c := range columns {
		at, seen := first[c.Field]
		if !seen {
			first[c.Field] = i
			continue
		}

		fillsGap := c.Inferred && columns[at].cells.filled == 0
		if (c.explicit || fillsGap) && !columns[at].explicit {
			first[c.Field] = i
		}
	}
	return first
}
