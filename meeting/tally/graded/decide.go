package graded

import (
	"cmp"
	"slices"

	"thuky/meeting/tally"
)

// gradedVerdict returns the verdict of a graded vote, given the votes of each name for
// each level. The argument "verdict" is the vote's result under [equivalentForAgainstRule].
func (o Options) gradedVerdict(v Vote, verdict tally.Verdict, counts [][]int) tally.Verdict {
	d := Detail{Lines: make([]Line, len(counts)), Groups: makeGroups(v.Groups, len(counts))}
	for i, n := range verdict.Names {
		d.Lines[i] = o.gradeLine(counts[i], n)
	}
	for i := range d.Groups {
		g := &d.Groups[i]
		g.Allowed = o.AllowedSeats(v.Rule.Quota, *g, d.Lines)
		o.fillTopLevelSeats(g, d.Lines)
		applyTopLevelLimit(*g, d.Lines)
	}
	o.setTopLevelFields(&verdict, d)
	verdict.Detail = tally.NewObject(d)
	return verdict
}

// makeGroups returns the groups of the given number of names, with only their
// Name and Lines set. The parameter "groupOf" has the same form as [Vote.Groups].
func makeGroups(groupOf []string, names int) (groups []Group) {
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

// gradeLine returns the result for one name, given its votes for each level. It
// ignores the limit on how many names get the highest level. n supplies the
// votes needed and the total that they are calculated from.
func (o Options) gradeLine(counts []int, n tally.NameResult) Line {
	line := Line{Counts: counts}
	if n.Base == 0 {
		return line
	}
	line.Voted = o.votedLevel(line, n.Needed)
	line.Level = line.Voted
	for i, a := range o.Alerts {
		if counts[len(counts)-1] >= (tally.Rule{Threshold: a.Threshold, Strict: a.Strict}).Needed(n.Base) {
			line.Alert = i + 1
		}
	}
	return line
}

// votedLevel returns the level that the votes give a name, or NoLevel.
func (o Options) votedLevel(line Line, needed int) Level {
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

// AllowedSeats returns the number of seats at the top level in the group g, or
// nil if there is no limit. It reads the Voted level of each of the lines.
func (o Options) AllowedSeats(quota int, g Group, lines []Line) *int {
	if quota > 0 {
		return &quota
	}
	if !o.HasCap() {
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
		return new(o.topLevelSeatsFor(len(g.Lines)))
	case OfTopTwo:
		return new(o.topLevelSeatsFor(topTwo))
	default:
		// Each seat at the top level takes one name from the second level, of
		// which the cap is a share.
		seats := 0
		for seats < topTwo && seats+1 <= o.topLevelSeatsFor(topTwo-seats-1) {
			seats++
		}
		return &seats
	}
}

// topLevelSeatsFor returns how many names may get the highest level: the fraction o.Cap of
// the given number of names, rounded.
func (o Options) topLevelSeatsFor(names int) int {
	product := o.Cap.Num * int64(names)
	if o.CapRound == Down {
		return int(product / o.Cap.Den)
	}
	return int((2*product + o.Cap.Den) / (2 * o.Cap.Den))
}

// competesForTopLevel reports whether a name competes for a seat at the top level.
func (o Options) competesForTopLevel(l Line) bool {
	if o.Method() == Sum {
		return l.GradedPaperCount() > 0
	}
	return l.Voted == Top
}

// topLevelRankingScore returns the figure by which a name is ranked for a seat at the top level.
func (o Options) topLevelRankingScore(l Line) int64 {
	if o.Method() == Sum {
		points, _ := o.TotalPoints(l)
		return points
	}
	return int64(l.Counts[0])
}

// fillTopLevelSeats decides which names in the group g get the highest level. It sets
// g.Top, g.Tied and g.Open. Ballot order never breaks a tie.
func (o Options) fillTopLevelSeats(g *Group, lines []Line) {
	ranked := slices.DeleteFunc(slices.Clone(g.Lines), func(i int) bool { return !o.competesForTopLevel(lines[i]) })
	slices.SortStableFunc(ranked, func(a, b int) int {
		return cmp.Compare(o.topLevelRankingScore(lines[b]), o.topLevelRankingScore(lines[a]))
	})
	if g.Allowed == nil || *g.Allowed >= len(ranked) {
		g.Top = ranked
		return
	}
	// A name needs a higher score than the first name beyond the limit.
	cutoff := o.topLevelRankingScore(lines[ranked[*g.Allowed]])
	isAtCutoff := func(i int) bool { return o.topLevelRankingScore(lines[i]) == cutoff }
	g.Top = ranked[:slices.IndexFunc(ranked, isAtCutoff)]
	g.Open = *g.Allowed - len(g.Top)
	for _, i := range ranked {
		if g.Open > 0 && isAtCutoff(i) {
			g.Tied = append(g.Tied, i)
		}
	}
}

// applyTopLevelLimit changes the level of each name in g that the votes put at the top
// level, but that has no seat there.
func applyTopLevelLimit(g Group, lines []Line) {
	for _, i := range g.Lines {
		switch {
		case slices.Contains(g.Tied, i):
			lines[i].Level = NoLevel
		case lines[i].Voted == Top && !slices.Contains(g.Top, i):
			lines[i].Level = Second
		}
	}
}

// setTopLevelFields fills in the fields that every verdict has, such as Elected
// and Tied, so that they describe who gets the highest level in d.
func (o Options) setTopLevelFields(v *tally.Verdict, d Detail) {
	v.Elected, v.Tied, v.Open, v.Status = []string{}, []string{}, 0, tally.Decided
	for i, line := range d.Lines {
		v.Names[i].Passes, v.Names[i].Elected = o.competesForTopLevel(line), false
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
