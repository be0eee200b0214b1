package ballots

import (
	"slices"
	"strconv"

	"thuky/meeting/lang"
	"thuky/meeting/name"
	"thuky/meeting/tally"
	"thuky/meeting/tally/graded"
)

// gradedReport presents the result of a graded vote as text or JSON. It lists
// all candidates together, because a ballot file cannot divide them into
// groups.
type gradedReport struct {
	verdict tally.Verdict
	detail  graded.Detail
	options graded.Options
}

// gradedJSON is the machine-readable result of a graded ballot.
type gradedJSON struct {
	papersJSON
	Levels  []string         `json:"levels"`
	Names   []gradedNameJSON `json:"names"`
	Allowed *int             `json:"allowed"`
	Top     []string         `json:"top"`
	Tied    []string         `json:"tied"`
	Open    int              `json:"open"`
	Status  tally.Status     `json:"status"`
}

// gradedNameJSON is the machine-readable result for one name on a graded ballot.
type gradedNameJSON struct {
	Name     string        `json:"name"`
	Counts   []int         `json:"counts"`
	Percents []tally.Share `json:"percents"`
	None     int           `json:"none"`
	Base     int           `json:"base"`
	Needed   int           `json:"needed"`
	Voted    *string       `json:"voted"`
	Level    *string       `json:"level"`
	Sum      *int64        `json:"sum"`
	Mean     *string       `json:"mean"`
	Alert    *string       `json:"alert"`
}

// undecided is the status of a graded vote that has no tie, but in which some
// candidate lacks the votes for any grade.
const undecided tally.Status = "undecided"

func (r gradedReport) toJSONValue() any {
	v := r.verdict
	out := gradedJSON{
		papersJSON: newBallotTotalsJSON(v), Levels: r.options.Levels, Allowed: r.detail.Groups[0].Allowed,
		Top: v.Elected, Tied: v.Tied, Open: v.Open, Status: v.Status,
	}
	if v.Status != tally.Tied && len(r.detail.CandidatesWithoutGrade(r.options)) > 0 {
		out.Status = undecided
	}
	for i, line := range r.detail.Lines {
		out.Names = append(out.Names, r.candidateResultJSON(v.Names[i], line))
	}
	return out
}

func (r gradedReport) candidateResultJSON(candidate tally.NameResult, grades graded.Line) gradedNameJSON {
	o := r.options
	mean, _ := o.FormatMeanPoints(grades)
	out := gradedNameJSON{
		Name:   candidate.Name,
		Counts: grades.Counts,
		None:   candidate.None,
		Base:   candidate.Base,
		Needed: candidate.Needed,
		Voted:  nilIfEmpty(o.LevelName(grades.Voted)),
		Level:  nilIfEmpty(o.LevelName(grades.Level)),
		Mean:   nilIfEmpty(mean),
		Alert:  nilIfEmpty(o.LowestGradeConsequence(grades)),
	}
	for _, votes := range grades.Counts {
		percent, _ := tally.Percent(votes, candidate.Base)
		out.Percents = append(out.Percents, tally.Share(percent))
	}
	if sum, ok := o.TotalPoints(grades); ok {
		out.Sum = &sum
	}
	return out
}

func nilIfEmpty(s string) *string {
	if s == "" {
		return nil
	}
	return &s
}

func (r gradedReport) write(w *textWriter) {
	columns := r.tableColumns(w.rule)
	headings, rows := make([]lang.Text, len(columns)), make([][]string, len(r.detail.Lines))
	var leftAligned []int
	for c, column := range columns {
		headings[c] = column.heading
		if column.isText {
			leftAligned = append(leftAligned, c)
		}
		for i := range rows {
			rows[i] = append(rows[i], column.cell(i)[w.lang])
		}
	}
	w.writeTable(headings, rows, leftAligned...)
	r.writeOutcome(w)
}

// gradedColumn is one column in the table of a graded result.
type gradedColumn struct {
	heading lang.Text
	cell    func(line int) lang.Text
	isText  bool
}

// tableColumns returns the columns of a graded vote's result table. It leaves
// out those that the voting rule does not need, such as "Mean" if the grades
// are not points.
func (r gradedReport) tableColumns(rule tally.Rule) []gradedColumn {
	o, names, lines := r.options, r.verdict.Names, r.detail.Lines
	var columns []gradedColumn
	addText := func(heading lang.Text, cell func(int) lang.Text) {
		columns = append(columns, gradedColumn{heading, cell, true})
	}
	addFigure := func(heading lang.Text, cell func(int) lang.Text) {
		columns = append(columns, gradedColumn{heading, cell, false})
	}
	number := func(n int) lang.Text { return lang.Same(strconv.Itoa(n)) }

	addFigure(lang.Text{"STT", "No."}, func(i int) lang.Text { return number(i + 1) })
	addText(lang.Text{"Tên", "Name"}, func(i int) lang.Text { return userTextOnOneLine(names[i].Name) })
	for l, level := range o.Levels {
		addFigure(userTextOnOneLine(level), func(i int) lang.Text {
			votes := lines[i].Counts[l]
			return formatVotesWithPercentage(votes, o.ShareAtLevel(rule, graded.Level(l+1), votes, names[i].Base))
		})
	}
	addFigure(lang.Text{"Không ghi mức", "No level"}, func(i int) lang.Text { return number(names[i].None) })
	addFigure(lang.Text{"Tính trên", "Out of"}, func(i int) lang.Text { return number(names[i].Base) })
	if o.AssignsGrades() {
		addFigure(lang.Text{"Cần", "Needed"}, func(i int) lang.Text { return number(names[i].Needed) })
	}
	if o.HasPoints() {
		addFigure(lang.Text{"Tổng điểm", "Sum"}, func(i int) lang.Text {
			sum, _ := o.TotalPoints(lines[i])
			return lang.Same(strconv.FormatInt(sum, 10))
		})
		addFigure(lang.Text{"Trung bình", "Mean"}, func(i int) lang.Text {
			mean, _ := o.FormatMeanPoints(lines[i])
			return decimalOrDash(mean)
		})
	}
	if o.AssignsGrades() {
		addText(lang.Text{"Kết quả", "Result"}, r.describeCandidateGrade)
	}
	if len(o.Alerts) > 0 {
		addText(lang.Text{"Lưu ý", "Alert"}, func(i int) lang.Text {
			return userTextOnOneLine(o.LowestGradeConsequence(lines[i]))
		})
	}
	return columns
}

// userTextOnOneLine returns text from the user's files in a form that fits on one line.
func userTextOnOneLine(s string) lang.Text { return lang.Same(name.Normalize(s)) }

// formatVotesWithPercentage returns a number of votes with its share, such as
// "3 (25%)". It omits the share if it is empty or there are no votes.
func formatVotesWithPercentage(votes int, share tally.Share) lang.Text {
	if share == "" || votes == 0 {
		return lang.Same(strconv.Itoa(votes))
	}
	return lang.Same("%d (%s%%)").With(votes, lang.Decimal(string(share)))
}

// describeCandidateGrade returns the grade that the candidate at candidateIndex
// received, or the reason why they received none.
func (r gradedReport) describeCandidateGrade(candidateIndex int) lang.Text {
	line := r.detail.Lines[candidateIndex]
	level := name.Normalize(r.options.LevelName(line.Level))
	switch {
	case slices.Contains(r.detail.Groups[0].Tied, candidateIndex):
		return lang.Text{"Bằng phiếu", "Tied"}
	case line.Level == graded.NoLevel:
		return lang.Text{"Chưa xếp được mức", "Undecided"}
	case line.IsDemotedByTopGradeLimit():
		return lang.Text{"%s (do giới hạn)", "%s (capped)"}.With(level)
	}
	return lang.Same(level)
}

// writeOutcome writes which candidates get the highest grade, and what is left
// for the meeting to decide.
func (r gradedReport) writeOutcome(w *textWriter) {
	v, allowed := r.verdict, r.detail.Groups[0].Allowed
	top := name.Normalize(r.options.LevelName(graded.Top))
	switch {
	case r.options.Method() == graded.None:
	case r.options.Method() == graded.Sum && allowed == nil:
		w.writeLine(lang.Text{"Theo thứ tự điểm: %s", "In order of points: %s"}, joinNames(v.Elected))
	case r.options.Method() == graded.Sum:
		w.writeLine(lang.Text{"Nhiều điểm nhất: %s", "Most points: %s"}, joinNames(v.Elected))
	case allowed == nil:
		w.writeLine(lang.Same("%s: %s"), top, joinNames(v.Elected))
	default:
		w.writeLine(lang.Text{"%s (tối đa %d): %s", "%s (at most %d): %s"}, top, *allowed, joinNames(v.Elected))
	}
	if v.Status == tally.Tied {
		w.writeLine(tiedText, v.Open, joinNames(v.Tied))
	}
	var withoutLevel []string
	for _, i := range r.detail.CandidatesWithoutGrade(r.options) {
		withoutLevel = append(withoutLevel, v.Names[i].Name)
	}
	if len(withoutLevel) > 0 {
		w.writeLine(lang.Text{"Chưa xếp được mức: %s", "Undecided: %s"}, joinNames(withoutLevel))
	}
}
