package meeting

import (
	"iter"
	"slices"
	"strings"
	"time"

	"thuky/meeting/tally"
)

// Several titles may stand on one ballot paper, a sheet. Each has a round of its own, with its rule, its part of every paper and its
// result. They are opened by one event; papers are issued, entered and set right by one event for all of them, with the marks of the whole
// sheet. So the record never has half a paper.

// MayShare reports whether a title could stand on a sheet: its first ballot is still to come, by papers with boxes that are entered one by
// one, and its names do not wait for another result.
func (m *Meeting) MayShare(t *Title) bool {
	return t.Rule.Method == SecretPapers && !t.Rule.Strike && t.From == "" && m.LastRound(t) == nil
}

// shares reports whether a title is meant for the sheet, and can stand there.
func (m *Meeting) shares(t *Title) bool { return t.Shared && m.MayShare(t) }

// SheetOf lists the titles of the sheet to come on which a title stands, in their order; none where it has a paper to itself.
func (m *Meeting) SheetOf(t *Title) []*Title {
	all := where(m.Titles, func(o *Title) bool { return m.shares(o) && len(m.Candidates(o)) > 0 })
	if len(all) < 2 || !slices.Contains(all, t) {
		return nil
	}
	return all
}

// waitsForSheet reports whether the vote on a title is not due by itself: it goes with an earlier title, or another list is still open.
func (m *Meeting) waitsForSheet(t *Title) bool {
	sheet := m.SheetOf(t)
	return len(sheet) > 0 && sheet[0] != t || m.shares(t) && slices.ContainsFunc(m.Titles, func(o *Title) bool {
		return m.shares(o) && !o.Closed && (len(m.Candidates(o)) > 0 || !m.turn(o, Balloting))
	})
}

// parts are the openings of all titles on the paper, each as if it stood alone.
func (b RoundOpened) parts() []RoundOpened {
	all := append([]RoundOpened{b}, b.With...)
	for i := range all {
		all[i].With, all[i].Written = nil, b.Written
	}
	return all
}

// withEach is the body with a change made to each further title of its paper.
func (b RoundOpened) withEach(change func(RoundOpened) RoundOpened) RoundOpened {
	b.With = slices.Clone(b.With)
	for i, part := range b.With {
		b.With[i] = change(part)
	}
	return b
}

func (b RoundOpened) checkSheet(m *Meeting, at time.Time) error {
	for _, part := range b.parts() {
		if err := part.checkBallot(m, at); err != nil {
			return err
		}
		if t := m.Title(part.Title); !m.MayShare(t) {
			return refuse(ErrOwnPaper, t.Name)
		}
	}
	return nil
}

func (b RoundOpened) fitsSheet(m *Meeting) error {
	var rounds, titles []ID
	for _, part := range b.parts() {
		alone := part.Title == "" || part.Rule != nil && part.Rule.Strike
		if err := first(part.fits(m), refuseIf(alone || slices.Contains(titles, part.Title), ErrBallot)); err != nil {
			return err
		}
		rounds, titles = append(rounds, part.ID), append(titles, part.Title)
	}
	return m.allFresh(rounds)
}

// OnSheet lists the rounds that are on one ballot paper with a round, itself among them.
func (m *Meeting) OnSheet(r *Round) []*Round {
	if r.Sheet == "" {
		return []*Round{r}
	}
	return where(m.Rounds, func(x *Round) bool { return x.Sheet == r.Sheet })
}

// Pile is a round as its papers are handled. Of a sheet that is one round with all its lines and whole papers, to be read only: it goes by
// the identity of the first part that is still open, and elects nobody itself. Any other round, and nil, is its own pile.
func (m *Meeting) Pile(r *Round) *Round {
	if r == nil || r.Sheet == "" {
		return r
	}
	parts := m.OnSheet(r)
	pile := *parts[max(0, slices.IndexFunc(parts, func(x *Round) bool { return x.State == Open }))]
	pile.parts, pile.Candidates, pile.Papers = parts, nil, slices.Clone(pile.Papers)
	pile.Rule, pile.Nobody = tally.Default(tally.Returned), ""
	pile.Rule.Both = tally.BothName // only the tellers spoil a whole paper
	var subjects []string
	for _, part := range parts {
		subjects, pile.Sealed = append(subjects, part.Subject), pile.Sealed || part.Sealed
		pile.Candidates = append(pile.Candidates, Lines(part.Subject, part.Candidates)...)
	}
	for i := range pile.Papers {
		pile.Papers[i].Marks = nil
		for _, part := range parts {
			pile.Papers[i].Marks = append(pile.Papers[i].Marks, part.Papers[i].Marks...)
		}
	}
	pile.Subject = strings.Join(subjects, "; ")
	return &pile
}

// Lines are candidates as they stand on a sheet: each behind its title, since one may stand for several.
func Lines(title string, candidates []Candidate) []Candidate {
	lines := slices.Clone(candidates)
	for i := range lines {
		lines[i].Name = title + ": " + lines[i].Name
	}
	return lines
}

// Piles lists the votes that are open: a sheet is one.
func (m *Meeting) Piles() (all []*Round) {
	for _, r := range m.OpenRounds() {
		if pile := m.Pile(r); pile.ID == r.ID {
			all = append(all, pile)
		}
	}
	return all
}

// Parts are the rounds of which a pile consists.
func (r *Round) Parts() []*Round {
	if r.parts == nil {
		return []*Round{r}
	}
	return r.parts
}

// Split gives each part of a pile with its share of the marks of a whole paper.
func (r *Round) Split(marks tally.Marks) iter.Seq2[*Round, tally.Marks] {
	return split(r.Parts(), marks)
}

func split(parts []*Round, marks tally.Marks) iter.Seq2[*Round, tally.Marks] {
	return func(yield func(*Round, tally.Marks) bool) {
		from := 0
		for _, part := range parts {
			to := from + len(part.Candidates)
			if !yield(part, marks[from:to:to]) {
				return
			}
			from = to
		}
	}
}

// countedApart is how a sheet stands: its whole papers, and each line by the rule of its title.
func (r *Round) countedApart() (v tally.Verdict, err error) {
	var lines []tally.NameResult
	for _, part := range r.parts {
		if v, err = part.Count(); err != nil {
			return v, err
		}
		for _, n := range v.Names {
			if n.Name = r.Candidates[len(lines)].Name; part.Rule.Threshold.Num == 0 { // the most votes elect
				n.Needed = 0
			}
			lines = append(lines, n)
		}
	}
	aside := howMany(r.Papers, func(p Paper) bool { return p.Spoiled != "" })
	return tally.Verdict{
		Names: lines, Issued: v.Issued, Returned: v.Returned, Valid: v.Returned - aside, Invalid: aside,
		Balanced: v.Balanced, Problems: v.Problems,
	}, nil
}

// findPile finds a pile whose number of papers may change: no result rests on them yet.
func (m *Meeting) findPile(id ID) (*Round, error) {
	r, err := m.findUndecided(id)
	if err != nil {
		return nil, err
	}
	if over := which(m.OnSheet(r), func(x *Round) bool { return x.State != Open }); over != nil {
		return nil, refuse(ErrPartDeclared, over.Subject)
	}
	return m.Pile(r), nil
}

// mends reports whether setting a paper right changes this round's part of it.
func (b PaperMended) mends(part *Round, marks tally.Marks) bool {
	p := part.Papers[b.Paper-1]
	return p.Spoiled != b.Spoiled || !slices.Equal(p.Marks, marks)
}
