package roomview

import (
	"slices"
	"strconv"
	"strings"

	"thuky/meeting"
	"thuky/meeting/paper"
	"thuky/meeting/tally"
	"thuky/tui/internal/text"
	"thuky/tui/internal/widget"
)

// candidatesPicture lists the candidates for an election or award. The audience
// is not shown who withdrew or is ineligible, or why.
func (n pictureBuilder) candidatesPicture(title string, candidates []meeting.Candidate, seats int) Picture {
	if len(candidates) == 0 {
		return Picture{State: "nominees", About: title, Words: n.T(text.HallNominate)}
	}
	p := Picture{State: "nominees", About: title}
	for i, x := range candidates {
		p.Rows = append(p.Rows, Row{Mark: strconv.Itoa(i + 1), Name: x.Name})
	}
	switch {
	case seats >= len(candidates):
		p.Then = []string{n.T(text.HallSeats, seats)}
	case seats > 0:
		p.Then = []string{n.T(text.HallChoose, seats, len(candidates))}
	}
	return p
}

// countPicture shows a vote that is in progress.
func (n pictureBuilder) countPicture(r *meeting.Round) Picture {
	heading := InLines(n.Frame, r)
	v, err := r.Count()
	waiting := err != nil || !r.Counted()
	switch {
	case waiting && r.Method.Secret(): // the voters have the names on their ballot papers
		p := Picture{State: "ballot", About: heading, Words: n.T(text.HallVoting)}
		if r.Title != "" {
			p.Then = n.candidatesPicture(heading, r.Standing(), r.Rule.Quota).Then
		}
		return p
	case Hidden(r):
		return n.sealedCountPicture(r)
	case r.Method == meeting.Consensus:
		return Picture{State: "question", Words: Question(n.Frame, n.M, r)}
	case r.Title == "" && (waiting || r.Uncounted()):
		// The chair's estimate of the hands is shown only once it is declared.
		return Picture{State: "motion", Words: heading, Then: []string{n.T(text.HallHands)}}
	case r.Title == "":
		return Picture{State: "motion", Words: heading, Then: n.provisionalMotionLines(r, v)}
	case waiting, r.Uncounted():
		p := n.candidatesPicture(heading, r.Candidates, r.Rule.Quota)
		p.Then = append(n.candidatesPicture(heading, r.Standing(), r.Rule.Quota).Then, n.T(text.HallHands))
		return p
	}
	v = Ranked(r, v, false)
	return Picture{
		State: "counting", About: heading, Rows: candidateRows(r, v, v.Names), Then: []string{n.appendThreshold(n.progressLine(r, v), v)},
	}
}

// sealedCountPicture shows a count whose totals are hidden. At most it gives
// the number of ballot papers counted.
func (n pictureBuilder) sealedCountPicture(r *meeting.Round) Picture {
	p := Picture{State: "sealed", About: Heading(n.Frame, r), Names: []string{n.T(text.HallCounting)}}
	counted := len(r.Papers)
	if r.Recounting() {
		p.Names, counted = []string{n.T(text.HallRecounting)}, len(r.Second.Papers)
	}
	switch {
	case r.Sealed && n.Sight == NothingYet:
		p.State = "unseen"
	case r.Issued != nil && r.Method == meeting.SecretPapers:
		p.Then = []string{n.T(text.HallOfPapers, counted, *r.Issued)}
	}
	return p
}

// progressLine returns how far a paper-by-paper count or a roll-call vote has
// got. It returns "" for other methods.
func (n pictureBuilder) progressLine(r *meeting.Round, v tally.Verdict) string {
	switch r.Method {
	case meeting.SecretPapers:
		return n.T(text.HallPapers, v.Returned, *r.Issued)
	case meeting.RollCallVote:
		voters := len(r.Electorate)
		return n.T(text.RollProgress, voters-r.UnansweredOn(0), voters)
	}
	return ""
}

// provisionalMotionLines returns the votes on a motion before the declaration.
// Members who have not been called yet do not count as abstaining.
func (n pictureBuilder) provisionalMotionLines(r *meeting.Round, v tally.Verdict) []string {
	x, progress := v.Names[0], n.progressLine(r, v)
	if progress == "" {
		return n.motionVoteLines(x)
	}
	if r.Method == meeting.RollCallVote {
		x.None -= r.UnansweredOn(0)
	}
	votes := nonBlank(n.T(text.HallInFavour, x.Agree), n.againstAndAbstainedLine(x))
	return []string{strings.Join(votes, ", "), progress}
}

// motionVoteLines returns one line with the votes in favour of a motion and one
// with the other votes.
func (n pictureBuilder) motionVoteLines(x tally.NameResult) []string {
	return []string{n.T(text.HallFor, x.Agree, x.Agree+x.Disagree+x.None+x.Uncounted), n.againstAndAbstainedLine(x)}
}

// againstAndAbstainedLine returns the votes against a motion and the
// abstentions. It omits a count of zero.
func (n pictureBuilder) againstAndAbstainedLine(x tally.NameResult) string {
	var others []string
	if x.Disagree > 0 {
		others = append(others, n.T(text.HallAgainst, x.Disagree))
	}
	if x.None > 0 {
		others = append(others, n.T(text.HallNeither, x.None))
	}
	return strings.Join(others, ", ")
}

// appendThreshold appends the number of votes needed to line, if that number is
// the same for every name.
func (n pictureBuilder) appendThreshold(line string, v tally.Verdict) string {
	if need, _ := SameNeed(v); need > 0 {
		return text.Capital(strings.Join(nonBlank(line, n.T(text.HallNeeded, need)), ", "))
	}
	return line
}

// candidateRows returns a row with the votes for each of names. During the
// count, candidates who would be elected now get the Good tone.
func candidateRows(r *meeting.Round, v tally.Verdict, names []tally.NameResult) (out []Row) {
	fullScale := 1
	if v.Issued != nil { // a fixed scale keeps the bars from rescaling with each ballot paper
		fullScale = *v.Issued
	}
	for _, x := range names {
		fullScale = max(fullScale, x.Base, x.Agree)
	}
	for _, x := range names {
		row := Row{Name: x.Name}
		if !r.Uncounted() {
			row.Value, row.Bar = strconv.Itoa(x.Agree), widget.Bar{Votes: x.Agree, Need: x.Needed, Of: fullScale}
		}
		switch declared := r.State == meeting.Declared; {
		case !declared && x.Passes:
			row.Tone = Good
		case !declared:
		case Chosen(r, x):
			row.Mark, row.Tone = "✓", Good
		case slices.Contains(v.Tied, x.Name):
			row.Mark = "="
		case len(Winners(r)) > 0:
			row.Tone = Faint
		}
		row.Bar.Good = row.Tone == Good
		out = append(out, row)
	}
	return out
}

// resultPicture shows the declared result of r. While the winners are being
// read out, it shows winner number read. After that it shows an open tie, or
// all the winners.
func (n pictureBuilder) resultPicture(r *meeting.Round, read int) Picture {
	winners, title := Winners(r), n.M.Title(r.Title)
	p := Picture{State: "winners", Tone: Honour, About: Heading(n.Frame, r), Names: winners}
	switch openSeats := r.Vacant(); {
	case r.Title == "":
		return n.motionResultPicture(r)
	case read > 0 && read <= len(winners):
		p.State, p.Names = "winner", winners[read-1:read]
		for i, name := range winners[:read-1] {
			p.Rows = append(p.Rows, Row{Mark: strconv.Itoa(i + 1), Name: name, Tone: Faint})
		}
	case Level(r) && n.M.LastRound(title) == r:
		return n.tiePicture(r, openSeats)
	case len(r.Declined) > 0 && len(n.M.Winners(title)) > 0:
		p.Then = paper.Declines(n.Frame, r)
	case len(winners) == 0, Level(r): // a tie here was decided by a later round
		return n.resultTablePicture(r)
	case r.Settlement != nil:
		p.Then = []string{n.tieBreakLabel(r, r.Settlement.Way)}
	case openSeats > 0:
		p.Then = []string{n.T(text.HallOpen, openSeats)}
	}
	if p.State == "winners" && n.M.LastRound(title) == r { // include the winners of earlier rounds
		p.Names = meeting.Names(n.M.Winners(title))
	}
	return p
}

func (n pictureBuilder) tieBreakLabel(r *meeting.Round, w meeting.Way) string {
	return text.Capital(n.T(text.Of(r.Method, text.Ways[w])))
}

// tiePicture lists the candidates tied for the remaining seats. It shows how
// the tie will be settled, or that the chair will decide that.
func (n pictureBuilder) tiePicture(r *meeting.Round, seats int) Picture {
	p := Picture{State: "tie", About: n.T(text.HallTie, seats), Then: []string{n.T(text.HallTieAsk)}}
	for _, name := range r.Verdict.Tied {
		p.Rows = append(p.Rows, Row{Mark: "=", Name: name})
	}
	if len(r.Ties) == 1 {
		p.Then = []string{n.tieBreakLabel(r, r.Ties[0])}
	}
	return p
}

// motionResultPicture shows whether a motion was carried.
func (n pictureBuilder) motionResultPicture(r *meeting.Round) Picture {
	x := r.Verdict.Names[0]
	p := Picture{State: "decided", About: Heading(n.Frame, r), Names: []string{n.T(text.HallLost)}}
	if x.Passes {
		p.Tone, p.Names = Good, []string{n.T(text.HallCarried)}
	}
	if !r.Uncounted() {
		p.Then = n.motionVoteLines(x)
	}
	if r.Cast != nil && r.Casting() {
		p.Then = append(p.Then, strings.TrimSuffix(n.T(text.CastingGiven), "."))
	}
	if motion := n.M.Round(r.Amends); motion != nil && motion.State == meeting.Open {
		p.Then = append(p.Then, n.T(text.HallNext, motion.Subject))
	}
	return p
}

// resultTablePicture shows the declared result of r with the votes for each
// name.
func (n pictureBuilder) resultTablePicture(r *meeting.Round) Picture {
	v := Ranked(r, r.Verdict, true)
	p := Picture{State: "result", About: Heading(n.Frame, r), Rows: candidateRows(r, v, ByVotes(v))}
	papers := ""
	if len(Winners(r)) == 0 && v.Status != tally.Tied {
		p.Then = []string{strings.TrimSuffix(n.T(text.ElectedNone), ".")}
	}
	if len(r.Declined) > 0 {
		p.Then = paper.Declines(n.Frame, r)
	} else if r.Renominates() {
		p.Then = append(p.Then, n.T(text.HallReopened))
	}
	if r.Issued != nil {
		papers = n.T(text.HallValid, v.Valid, v.Returned)
	}
	if !r.Uncounted() {
		p.Then = append(p.Then, n.appendThreshold(papers, v))
	}
	return p
}
