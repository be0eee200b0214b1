package ballot

import (
	"cmp"
	"slices"
	"strings"

	"thuky/meeting/lang"
	"thuky/meeting/name"
	"thuky/meeting/slice"
	"thuky/meeting/tally"
	"thuky/meeting/tally/graded"
)

func (t gradedPaper) Levels() []string {
	if !t.options.AssignsGrades() {
		return nil
	}
	return t.options.Levels
}

func (t gradedPaper) Grades(v tally.Verdict) []int {
	return slice.Map(t.gradingDetail(v).Lines, func(line graded.Line) int { return int(line.Level) })
}

// gradingDetail returns the details stored in the vote result v: each
// candidate's votes per grade, and how the candidates are grouped. If the
// details are missing or invalid, it returns zero votes for every candidate.
func (t gradedPaper) gradingDetail(v tally.Verdict) graded.Detail {
	d, err := graded.DecodeCandidateGrades(v)
	hasOtherLevels := func(l graded.Line) bool { return len(l.Counts) != len(t.options.Levels) }
	if err != nil || slices.ContainsFunc(d.Lines, hasOtherLevels) {
		empty := graded.Line{Counts: make([]int, len(t.options.Levels))}
		return graded.Detail{Lines: slices.Repeat([]graded.Line{empty}, len(v.Names))}
	}
	return d
}

func (t gradedPaper) Result(w Wording, v tally.Verdict) Result {
	return t.ResultWithDecidedGrades(w, v, nil)
}

func (t gradedPaper) ResultWithDecidedGrades(w Wording, v tally.Verdict, gradeOverrides []int) Result {
	g := gradedResult{t, w, v.Names, t.gradingDetail(v), make([]graded.Level, len(v.Names))}
	for i, level := range gradeOverrides {
		g.decided[i] = graded.Level(level)
	}
	result := Result{Detailed: true}
	result.Columns, result.Abbreviations = g.columnTitles()
	if len(v.Names) == 0 {
		return result
	}
	for i := range v.Names {
		result.Rows = append(result.Rows, g.resultRow(i))
	}
	result.Basis, result.Findings = g.describeVotesNeededForGrade(), g.resultSentences()
	return result
}

// gradedResult formats the result of a graded vote as text. Its lists are in
// ballot paper order.
type gradedResult struct {
	gradedPaper

	w       Wording
	names   []tally.NameResult
	counted graded.Detail
	decided []graded.Level // the levels that the meeting gave; NoLevel where it gave none
}

// finalGradeOfCandidate returns the final grade of candidate i, or NoLevel if
// they have none.
func (g gradedResult) finalGradeOfCandidate(i int) graded.Level {
	return cmp.Or(g.decided[i], g.counted.Lines[i].Level)
}

// columnTitles returns the titles of the numeric columns in the result table,
// in full and abbreviated.
func (g gradedResult) columnTitles() (titles []lang.Text, short []string) {
	titles = g.gradeColumnTitles()
	for _, l := range g.gradesBestFirst() {
		short = append(short, g.options.DigitForGrade(l))
	}
	if !g.options.HasPoints() {
		return append(titles, lang.Text{"Không ghi mức", "No level"}), append(short, "–")
	}
	titles = append(titles,
		lang.Text{"Không chấm", "No score"}, lang.Text{"Tổng điểm", "Sum"}, lang.Text{"Trung bình", "Mean"})
	return titles, append(short, "–", g.w.T(lang.Text{"Tổng", "Sum"}), g.w.T(lang.Text{"TB", "Mean"}))
}

// resultRow returns the row of the result table for candidate i, with their
// votes and outcome.
func (g gradedResult) resultRow(i int) Row {
	line := g.counted.Lines[i]
	row := Row{Remark: g.describePointsOrVotes(i)}
	for at, n := range line.Counts {
		row.Figures = append(row.Figures, g.w.Number(n))
		if !g.options.HasPoints() {
			row.Shares = append(row.Shares, g.formatVotePercentage(i, graded.Level(at+1)))
		}
	}
	row.Figures = append(row.Figures, g.w.Number(g.names[i].None))
	if sum, ok := g.options.TotalPoints(line); ok {
		row.Figures = append(row.Figures, g.w.Number(int(sum)), g.formatMeanPoints(i))
	}
	if g.options.Method() == graded.Cumulative && line.Voted != graded.NoLevel {
		row.Remark += " " + g.w.T(lang.Text{
			"Có %[1]s/%[2]s phiếu từ mức %[3]s trở lên.", "%[1]s of %[2]s votes are for %[3]s or better.",
		}, g.w.Number(line.VotesAtOrAbove(line.Voted)), g.w.Number(g.names[i].Base), g.options.LevelName(line.Voted))
	}
	row.Outcome, row.Tone = g.outcomeLabel(i)
	if alert := g.options.LowestGradeConsequence(line); alert != "" {
		row.Outcome, row.Tone = name.Capitalise(strings.TrimPrefix(row.Outcome+"; "+alert, "; ")), Doubtful
	}
	return row
}

// formatVotePercentage formats a candidate's votes at the level l as a percentage,
// such as "75%". Each candidate has their own total, for example the number of
// valid ballot papers. It returns "" if the votes or the total are 0.
func (g gradedResult) formatVotePercentage(candidateIndex int, l graded.Level) string {
	votes := g.counted.Lines[candidateIndex].Counts[l-1]
	if votes == 0 {
		return ""
	}
	return g.options.ShareAtLevel(g.rule, l, votes, g.names[candidateIndex].Base).Format(g.w.Speaks())
}

// formatMeanPoints returns the average points of the given candidate, or a dash
// if nobody scored the candidate.
func (g gradedResult) formatMeanPoints(candidateIndex int) string {
	mean, _ := g.options.FormatMeanPoints(g.counted.Lines[candidateIndex])
	return cmp.Or(lang.Decimal(mean)[g.w.Speaks()], "–")
}

// outcomeLabel returns a few words for a candidate's result, such as "Tied" or
// "Rank 2". It returns "" if the voting rule only reports numbers of votes and
// decides nothing.
func (g gradedResult) outcomeLabel(candidateIndex int) (string, Tone) {
	line, level := g.counted.Lines[candidateIndex], g.options.LevelName(g.finalGradeOfCandidate(candidateIndex))
	switch {
	case g.options.Method() == graded.Sum && line.CountPapersGivingAGrade() > 0:
		return g.w.T(lang.Text{"Hạng %d", "Rank %d"}, g.rankByPoints(candidateIndex)), Neutral
	case !g.options.AssignsGrades():
		return "", Neutral
	case g.decided[candidateIndex] != graded.NoLevel:
		return g.w.T(lang.Text{"%s (theo quyết định)", "%s (by decision)"}, level), Neutral
	case line.IsDemotedByTopGradeLimit() && g.w.Noun == "":
		return g.w.T(lang.Text{"%s (do giới hạn)", "%s (capped)"}, level), Neutral
	case line.Level != graded.NoLevel:
		return level, Neutral
	case line.Voted == graded.Top:
		return g.w.T(lang.Text{"Bằng phiếu", "Tied"}), Doubtful
	}
	return g.w.T(lang.Text{"Chưa có mức", "No level yet"}), Doubtful
}

// rankByPoints returns the rank of a candidate within their group, from 1 for
// the most points. Candidates with equal points share a rank.
func (g gradedResult) rankByPoints(candidateIndex int) int {
	own, _ := g.options.TotalPoints(g.counted.Lines[candidateIndex])
	rank := 1
	for _, other := range g.counted.GroupOfCandidate(candidateIndex).Lines {
		if points, _ := g.options.TotalPoints(g.counted.Lines[other]); points > own {
			rank++
		}
	}
	return rank
}

// describePointsOrVotes returns a sentence with the points of the candidate at
// candidateIndex. If the grades are not points, it lists the candidate's votes
// for each grade instead.
func (g gradedResult) describePointsOrVotes(candidateIndex int) string {
	line := g.counted.Lines[candidateIndex]
	if sum, ok := g.options.TotalPoints(line); ok {
		return g.w.T(lang.Text{"Tổng %s điểm, trung bình %s.", "%s point(s), mean %s."}, g.w.Number(int(sum)),
			g.formatMeanPoints(candidateIndex))
	}
	var parts []string
	for _, l := range g.gradesBestFirst() {
		votes := line.Counts[l-1]
		part := g.options.LevelName(l) + " " + g.w.Number(votes)
		if share := g.formatVotePercentage(candidateIndex, l); share != "" {
			part += " (" + share + ")"
		}
		parts = append(parts, part)
	}
	return strings.Join(parts, "; ") + "."
}

// describeVotesNeededForGrade returns a sentence that says how many votes a
// candidate needs for a grade, such as "A level needs 5 of 9 votes." If the
// voting rule assigns no grades, the sentence gives only the total number of
// votes (here 9).
//
// It returns "" if the total is 0 or differs between candidates, or if the rule
// adds up points.
func (g gradedResult) describeVotesNeededForGrade() string {
	first := g.names[0]
	differs := slices.ContainsFunc(g.names, func(n tally.NameResult) bool { return n.Base != first.Base })
	needed, base := g.w.Number(first.Needed), g.w.Number(first.Base)
	switch method := g.options.Method(); {
	case differs, first.Base == 0, method == graded.Sum:
		return ""
	case method == graded.None:
		return g.w.T(lang.Text{"Tỷ lệ tính trên %s phiếu.", "Percentages are of %s vote(s)."}, base)
	case method == graded.Most:
		return g.w.T(lang.Text{"Mỗi mức cần %s/%s phiếu.", "A level needs %s of %s votes."}, needed, base)
	}
	return g.w.T(lang.Text{
		"Mỗi mức cần %s/%s phiếu, tính cả phiếu của các mức cao hơn.",
		"A level needs %s of %s votes, counting those for better levels.",
	}, needed, base)
}
