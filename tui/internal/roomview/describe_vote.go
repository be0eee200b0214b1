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

// nominees are those who stand for a title. Who has withdrawn, or may not stand, and why, is not for the hall.
func (n narrator) nominees(title string, standing []meeting.Candidate, seats int) Picture {
	if len(standing) == 0 {
		return Picture{State: "nominees", About: title, Words: n.T(text.HallNominate)}
	}
	p := Picture{State: "nominees", About: title}
	for i, x := range standing {
		p.Rows = append(p.Rows, Row{Mark: strconv.Itoa(i + 1), Name: x.Name})
	}
	switch {
	case seats >= len(standing):
		p.Then = []string{n.T(text.HallSeats, seats)}
	case seats > 0:
		p.Then = []string{n.T(text.HallChoose, seats, len(standing))}
	}
	return p
}

// count is a round on its way.
func (n narrator) count(r *meeting.Round) Picture {
	head := InLines(n.Frame, r)
	v, err := r.Count()
	waiting := err != nil || !r.Counted()
	switch {
	case waiting && r.Method.Secret(): // the names are on the paper
		p := Picture{State: "ballot", About: head, Words: n.T(text.HallVoting)}
		if r.Title != "" {
			p.Then = n.nominees(head, r.Standing(), r.Rule.Quota).Then
		}
		return p
	case Hidden(r):
		return n.sealed(r)
	case r.Method == meeting.Consensus:
		return Picture{State: "question", Words: Question(n.Frame, n.M, r)}
	case r.Title == "" && (waiting || r.Uncounted()): // what the Chair has seen is told when it is declared
		return Picture{State: "motion", Words: head, Then: []string{n.T(text.HallHands)}}
	case r.Title == "":
		return Picture{State: "motion", Words: head, Then: n.motionSoFar(r, v)}
	case waiting, r.Uncounted():
		p := n.nominees(head, r.Candidates, r.Rule.Quota)
		p.Then = append(n.nominees(head, r.Standing(), r.Rule.Quota).Then, n.T(text.HallHands))
		return p
	}
	v = Ranked(r, v, false)
	return Picture{
		State: "counting", About: head, Rows: rows(r, v, v.Names), Then: []string{n.needing(n.progress(r, v), v)},
	}
}

// sealed is a count whose totals are not to be seen: at most how many papers have been read.
func (n narrator) sealed(r *meeting.Round) Picture {
	p, read := Picture{State: "sealed", About: Heading(n.Frame, r), Names: []string{n.T(text.HallCounting)}}, len(r.Papers)
	if r.Recounting() {
		p.Names, read = []string{n.T(text.HallRecounting)}, len(r.Second.Papers)
	}
	switch {
	case r.Sealed && n.Sight == NothingYet:
		p.State = "unseen"
	case r.Issued != nil && r.Method == meeting.SecretPapers:
		p.Then = []string{n.T(text.HallOfPapers, read, *r.Issued)}
	}
	return p
}

// progress says how far a count is that goes paper by paper, or name by name.
func (n narrator) progress(r *meeting.Round, v tally.Verdict) string {
	switch all := len(r.Electorate); r.Method {
	case meeting.SecretPapers:
		return n.T(text.HallPapers, v.Returned, *r.Issued)
	case meeting.RollCallVote:
		return n.T(text.RollProgress, all-r.UnansweredOn(0), all)
	}
	return ""
}

// motionSoFar are the votes on a motion before they are declared. Who has not been called yet has not abstained.
func (n narrator) motionSoFar(r *meeting.Round, v tally.Verdict) []string {
	x, progress := v.Names[0], n.progress(r, v)
	if progress == "" {
		return n.votes(x)
	}
	if r.Method == meeting.RollCallVote {
		x.None -= r.UnansweredOn(0)
	}
	return []string{strings.Join(filled(n.T(text.HallInFavour, x.Agree), n.others(x)), ", "), progress}
}

// votes are in one line those for a motion, in another the others.
func (n narrator) votes(x tally.NameResult) []string {
	return []string{n.T(text.HallFor, x.Agree, x.Agree+x.Disagree+x.None+x.Uncounted), n.others(x)}
}

// others are the votes against a motion and for neither side, if any were counted.
func (n narrator) others(x tally.NameResult) string {
	var others []string
	if x.Disagree > 0 {
		others = append(others, n.T(text.HallAgainst, x.Disagree))
	}
	if x.None > 0 {
		others = append(others, n.T(text.HallNeither, x.None))
	}
	return strings.Join(others, ", ")
}

// needing says after some words how many votes are needed, where that is the same for every name.
func (n narrator) needing(words string, v tally.Verdict) string {
	if need, _ := SameNeed(v); need > 0 {
		return text.Capital(strings.Join(filled(words, n.T(text.HallNeeded, need)), ", "))
	}
	return words
}

// rows are names with their votes. While these are counted, those are good that would be elected as it stands.
func rows(r *meeting.Round, v tally.Verdict, names []tally.NameResult) (out []Row) {
	most := 1
	if v.Issued != nil { // so that no bar changes its scale with the next paper
		most = *v.Issued
	}
	for _, x := range names {
		most = max(most, x.Base, x.Agree)
	}
	for _, x := range names {
		row := Row{Name: x.Name}
		if !r.Uncounted() {
			row.Value, row.Bar = strconv.Itoa(x.Agree), widget.Bar{Votes: x.Agree, Need: x.Needed, Of: most}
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

// result is what was declared: the winners as far as they have been read out, after them a tie or all of them.
func (n narrator) result(r *meeting.Round, read int) Picture {
	won, title := Winners(r), n.M.Title(r.Title)
	p := Picture{State: "winners", Tone: Honour, About: Heading(n.Frame, r), Names: won}
	switch open := r.Vacant(); {
	case r.Title == "":
		return n.decided(r)
	case read > 0 && read <= len(won):
		p.State, p.Names = "winner", won[read-1:read]
		for i, name := range won[:read-1] {
			p.Rows = append(p.Rows, Row{Mark: strconv.Itoa(i + 1), Name: name, Tone: Faint})
		}
	case Level(r) && n.M.LastRound(title) == r:
		return n.tie(r, open)
	case len(r.Declined) > 0 && len(n.M.Winners(title)) > 0:
		p.Then = paper.Declines(n.Frame, r)
	case len(won) == 0, Level(r): // a later round has decided
		return n.table(r)
	case r.Settlement != nil:
		p.Then = []string{n.way(r, r.Settlement.Way)}
	case open > 0:
		p.Then = []string{n.T(text.HallOpen, open)}
	}
	if p.State == "winners" && n.M.LastRound(title) == r { // with those of the rounds before
		p.Names = meeting.Names(n.M.Winners(title))
	}
	return p
}

func (n narrator) way(r *meeting.Round, w meeting.Way) string {
	return text.Capital(n.T(text.Of(r.Method, text.Ways[w])))
}

// tie are the names that no seat is left for all of, and what is done next: the rule says so, or the chair will.
func (n narrator) tie(r *meeting.Round, seats int) Picture {
	p := Picture{State: "tie", About: n.T(text.HallTie, seats), Then: []string{n.T(text.HallTieAsk)}}
	for _, name := range r.Verdict.Tied {
		p.Rows = append(p.Rows, Row{Mark: "=", Name: name})
	}
	if len(r.Ties) == 1 {
		p.Then = []string{n.way(r, r.Ties[0])}
	}
	return p
}

// decided is what became of a motion.
func (n narrator) decided(r *meeting.Round) Picture {
	x := r.Verdict.Names[0]
	p := Picture{State: "decided", About: Heading(n.Frame, r), Names: []string{n.T(text.HallLost)}}
	if x.Passes {
		p.Tone, p.Names = Good, []string{n.T(text.HallCarried)}
	}
	if !r.Uncounted() {
		p.Then = n.votes(x)
	}
	if r.Cast != nil && r.Casting() {
		p.Then = append(p.Then, strings.TrimSuffix(n.T(text.CastingGiven), "."))
	}
	if motion := n.M.Round(r.Amends); motion != nil && motion.State == meeting.Open {
		p.Then = append(p.Then, n.T(text.HallNext, motion.Subject))
	}
	return p
}

// table is what was declared, name by name.
func (n narrator) table(r *meeting.Round) Picture {
	v := Ranked(r, r.Verdict, true)
	p, papers := Picture{State: "result", About: Heading(n.Frame, r), Rows: rows(r, v, ByVotes(v))}, ""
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
		p.Then = append(p.Then, n.needing(papers, v))
	}
	return p
}
