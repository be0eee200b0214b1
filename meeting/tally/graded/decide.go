package graded

import (
	"cmp"
	"slices"

	"thuky/meeting/tally"
)

// gradedVerdict completes verdict with each candidate's grade, given their
// votes for each grade in counts. The verdict passed in treats the highest
// grade as a vote for, and all others as votes against.
func (o Options) gradedVerdict(v Vote, verdict tally.Verdict, counts [][]int) tally.Verdict {
	d := Detail{Lines: make([]Line, len(counts)), Groups: groupCandidates(v.Groups, len(counts))}
	for i, n := range verdict.Names {
		d.Lines[i] = o.gradeCandidate(counts[i], n)
	}
	for i := range d.Groups {
		g := &d.Groups[i]
		g.Allowed = o.TopGradeLimit(v.Rule.Quota, *g, d.Lines)
		o.chooseTopGradeWinners(g, d.Lines)
		demoteBeyondTopGradeLimit(*g, d.Lines)
	}
	o.reportTopGradesAsElected(&verdict, d)
	verdict.Detail = tally.MustEncodeObject(d)
	return verdict
}

// groupCandidates divides the candidates into groups, setting only each group's Name
// and Lines. groupOf holds each candidate's group name. If it is empty, all
// candidates form one group.
func groupCandidates(groupOf []string, names int) (groups []Group) {
	if len(groupOf) == 0 {
		groupOf = make([]string, names)
	}
	for line, name := range groupOf {
		i := slices.IndexFunc(groups, func(g Group) bool { return g.Name == name })
		if i < 0 {
			i, groups = len(groups), append(groups, Group{Name: name})
		}
		groups[i].Lines = append(groups[i].Lines, line)
	}
	return groups
}

// gradeCandidate returns the grade that one candidate's votes earn, and any
// consequence of too many votes for the lowest grade. counts holds their votes
// for each grade. n supplies the votes needed, and the total that these are
// calculated from.
//
// It ignores the limit on how many candidates get the highest grade.
func (o Options) gradeCandidate(counts []int, n tally.NameResult) Line {
	line := Line{Counts: counts}
	if n.Base == 0 {
		return line
	}
	line.Voted = o.gradeEarnedByVotes(line, n.Needed)
	line.Level = line.Voted
	for i, a := range o.Alerts {
		if counts[len(counts)-1] >= (tally.Rule{Threshold: a.Threshold, Strict: a.Strict}).Needed(n.Base) {
			line.Alert = i + 1
		}
	}
	return line
}

// gradeEarnedByVotes returns the level that the votes give a name, or NoLevel.
func (o Options) gradeEarnedByVotes(line Line, needed int) Level {
	switch o.Method() {
	case Cumulative:
		for l := Top; int(l) <= len(line.Counts); l++ {
			if line.VotesAtOrAbove(l) >= needed {
				return l
			}
		}
	case Most:
		most := slices.Max(line.Counts)
		i := slices.Index(line.Counts, most)
		if most >= needed && !slices.Contains(line.Counts[i+1:], most) {
			return Level(i + 1)
		}
	case Sum, None:
	}
	return NoLevel
}

// TopGradeLimit returns how many candidates in the group g may get the highest
// grade, or nil if there is no limit. A positive quota is that limit. Otherwise
// the limit is a share of the candidates, such as 20% of those whom lines shows
// with the top two grades.
func (o Options) TopGradeLimit(quota int, g Group, lines []Line) *int {
	if quota > 0 {
		return &quota
	}
	if !o.LimitsTopGradeShare() {
		return nil
	}
	topTwo := 0
	for _, i := range g.Lines {
		if lines[i].Voted == Top || lines[i].Voted == Second {
			topTwo++
		}
	}
	switch o.CapOf {
	case OfNames:
		return new(o.maxTopGradesAmong(len(g.Lines)))
	case OfTopTwo:
		return new(o.maxTopGradesAmong(topTwo))
	default:
		// Each seat at the top level takes one name from the second level, of
		// which the cap is a share.
		seats := 0
		for seats < topTwo && seats+1 <= o.maxTopGradesAmong(topTwo-seats-1) {
			seats++
		}
		return &seats
	}
}

// maxTopGradesAmong returns how many names may get the highest level: the fraction o.Cap of
// the given number of names, rounded.
func (o Options) maxTopGradesAmong(names int) int {
	product := o.Cap.Num * int64(names)
	if o.CapRound == Down {
		return int(product / o.Cap.Den)
	}
	return int((2*product + o.Cap.Den) / (2 * o.Cap.Den))
}

// qualifiesForTopGrade reports whether the candidate l qualifies for the highest
// grade, before any limit on how many may get it is applied.
func (o Options) qualifiesForTopGrade(l Line) bool {
	if o.Method() == Sum {
		return l.GradedPaperCount() > 0
	}
	return l.Voted == Top
}

// scoreForTopGrade returns the score that ranks candidates for the highest
// grade: their total points if the rule adds up points, and otherwise their
// votes for that grade.
func (o Options) scoreForTopGrade(l Line) int64 {
	if o.Method() == Sum {
		points, _ := o.TotalPoints(l)
		return points
	}
	return int64(l.Counts[0])
}

// chooseTopGradeWinners decides which names in the group g get the highest level. It sets
// g.Top, g.Tied and g.Open. Ballot order never breaks a tie.
func (o Options) chooseTopGradeWinners(g *Group, lines []Line) {
	ranked := slices.DeleteFunc(slices.Clone(g.Lines), func(i int) bool { return !o.qualifiesForTopGrade(lines[i]) })
	slices.SortStableFunc(ranked, func(a, b int) int {
		return cmp.Compare(o.scoreForTopGrade(lines[b]), o.scoreForTopGrade(lines[a]))
	})
	if g.Allowed == nil || *g.Allowed >= len(ranked) {
		g.Top = ranked
		return
	}
	// A name needs a higher score than the first name beyond the limit.
	cutoff := o.scoreForTopGrade(lines[ranked[*g.Allowed]])
	isAtCutoff := func(i int) bool { return o.scoreForTopGrade(lines[i]) == cutoff }
	g.Top = ranked[:slices.IndexFunc(ranked, isAtCutoff)]
	g.Open = *g.Allowed - len(g.Top)
	for _, i := range ranked {
		if g.Open > 0 && isAtCutoff(i) {
			g.Tied = append(g.Tied, i)
		}
	}
}

// demoteBeyondTopGradeLimit enforces the limit on how many candidates in g get
// the highest grade. Those who earned it but did not fit get the second grade.
// Those who are tied for it get no grade, and the meeting must decide.
func demoteBeyondTopGradeLimit(g Group, lines []Line) {
	for _, i := range g.Lines {
		switch {
		case slices.Contains(g.Tied, i):
			lines[i].Level = NoLevel
		case lines[i].Voted == Top && !slices.Contains(g.Top, i):
			lines[i].Level = Second
		}
	}
}

// reportTopGradesAsElected sets v.Elected, v.Tied and related fields from d, treating
// the candidates who get the highest grade as elected.
func (o Options) reportTopGradesAsElected(v *tally.Verdict, d Detail) {
	v.Elected, v.Tied, v.Open, v.Status = []string{}, []string{}, 0, tally.Decided
	for i, line := range d.Lines {
		v.Names[i].Passes, v.Names[i].Elected = o.qualifiesForTopGrade(line), false
	}
	var tied []int
	for _, g := range d.Groups {
		for _, i := range g.Top {
			v.Names[i].Elected = true
			v.Elected = append(v.Elected, v.Names[i].Name)
		}
		tied = append(tied, g.Tied...)
		v.Open += g.Open
	}
	slices.Sort(tied)
	for _, i := range tied {
		v.Tied, v.Status = append(v.Tied, v.Names[i].Name), tally.Tied
	}
}
