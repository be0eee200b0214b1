package revise

import (
	"errors"
	"slices"

	"thuky/meeting"
	"thuky/meeting/tally"
)

// repair adjusts the entry that err names, if that needs no decision by the secretary. It
// reports whether it changed the draft.
func (d *Draft) repair(err error) bool {
	misfit, ok := errors.AsType[*meeting.MisfitError](err)
	if !ok || misfit.Index == 0 || !meeting.CanBeRevised(misfit.Body) {
		return false
	}
	switch b := misfit.Body.(type) {
	case meeting.UnitsMarked:
		return d.dropFromMark(misfit.Index, func(id meeting.ID) bool {
			u := misfit.Before.Unit(id)
			return u != nil && (u.Status == b.Status || (b.Status == meeting.Left && u.Status != meeting.Present))
		})
	case meeting.RoundOpened:
		return errors.Is(err, meeting.ErrBallot) && d.refitBallot(misfit, b)
	case meeting.TotalsEntered, meeting.RoundDeclared:
		r := misfit.Before.RoundOf(b)
		return r != nil && d.refitToVoters(misfit.Before.Asked(r))
	}
	isRepeat := errors.Is(err, meeting.ErrNoChange) || errors.Is(err, meeting.ErrStatusTwice)
	lostSubject := d.Rehearsal && errors.Is(err, meeting.ErrUnknown)
	if isRepeat || lostSubject {
		d.remove(misfit.Index)
	}
	return isRepeat || lostSubject
}

// refitToVoters makes the figures of r that nobody counted follow a corrected number of voters.
// It reports whether it changed the draft.
func (d *Draft) refitToVoters(r *meeting.Round) bool {
	return d.refitHands(r) || d.refitPapersIssued(r)
}

// refitPapersIssued gives every voter in r a ballot paper, if the number issued was only assumed.
// It never issues fewer than came back. It reports whether it changed the draft.
func (d *Draft) refitPapersIssued(r *meeting.Round) bool {
	i := d.Last(func(e meeting.Entry) bool {
		return Is[meeting.PapersIssued](e) && meeting.FieldID(e.Body, meeting.RoundField) == r.ID
	})
	held, isAssumed := d.m.Round(r.ID), d.m.Footing(meeting.DefaultPapersIssued, r.ID) == meeting.OnlyProposed
	if i < 0 || held == nil || !isAssumed || held.Voters() == r.Voters() {
		return false
	}
	issued := max(r.Voters(), held.Verdict.Returned, len(held.Papers))
	isRefitted := d.Entries[i].Body.(meeting.PapersIssued).Issued != held.Voters()
	if isRefitted || issued == held.Voters() {
		return false
	}
	d.Entries[i].Body = meeting.PapersIssued{Round: r.ID, Issued: issued}
	return true
}

// refitHands makes the hands that were counted in r account for a corrected number of voters.
// The figures that the secretary typed stay, and the rest follows. It reports whether it
// changed the draft.
func (d *Draft) refitHands(r *meeting.Round) bool {
	i := d.Last(func(e meeting.Entry) bool {
		return Is[meeting.TotalsEntered](e) && meeting.FieldID(e.Body, meeting.RoundField) == r.ID
	})
	held := d.m.Round(r.ID)
	wasComplete := held != nil && held.Totals != nil && held.Totals.Returned == held.Voters()
	if i < 0 || !wasComplete || r.Method != meeting.ShowOfHands || r.Unknown.Present {
		return false
	}
	t := d.Entries[i].Body.(meeting.TotalsEntered).Totals
	more := r.Voters() - t.Returned
	t.Returned, t.Valid, t.Names = r.Voters(), r.Voters(), slices.Clone(t.Names)
	for n := range t.Names {
		rest := restOfVoters(held, &t.Names[n])
		if more == 0 || rest == nil || *rest+more < 0 {
			return false
		}
		*rest += more
	}
	d.Entries[i].Body = meeting.TotalsEntered{Round: r.ID, Totals: t}
	return true
}

// restOfVoters returns the figure in v that stands for the voters whose hands were not counted,
// or nil if there is none.
func restOfVoters(r *meeting.Round, v *tally.Votes) *int {
	switch {
	case v.Computed == tally.Agree:
		return &v.Agree
	case v.Computed == tally.Disagree:
		return &v.Disagree
	case r.AbstentionsUnstated:
		return &v.None
	case v.Disagree+v.None+v.NotVoting == 0:
		return &v.Uncounted
	case r.AllowsNonVoters():
		return &v.NotVoting
	}
	return nil
}

// refitBallot removes from the vote that b opens those who turn out not to have stood, if they
// got no vote. It adds a forgotten nominee without any marks. It reports whether it could.
func (d *Draft) refitBallot(misfit *meeting.MisfitError, b meeting.RoundOpened) bool {
	election, held := misfit.Before.Election(b.Election), d.m.Round(b.ID)
	if election == nil || held == nil || !hasPlainLines(held) {
		return false
	}
	next, _ := misfit.Before.NextRound(election) // it has no candidates after an error
	from := make([]int, len(next.Candidates))
	for i, c := range next.Candidates {
		from[i] = slices.IndexFunc(b.Candidates, func(old meeting.Candidate) bool { return old.ID == c.ID })
	}
	unmarked := held.BallotType().FillImpliedMarks(tally.Paper{Marks: tally.Marks{tally.None}})
	mayAdd := election.From == "" && unmarked[0] == tally.None && held.Method.Secret() && len(from) > len(b.Candidates)
	if len(from) == 0 || len(from) == len(b.Candidates) || (slices.Contains(from, -1) && !mayAdd) {
		return false
	}
	entries := slices.Clone(d.Entries)
	for i, e := range entries {
		if meeting.FieldID(e.Body, meeting.RoundField) != b.ID {
			continue
		}
		moved := withLines(e.Body, from)
		if moved == nil {
			return false
		}
		entries[i].Body = moved
	}
	b.Candidates = next.Candidates
	d.Entries, entries[misfit.Index].Body = entries, b
	return true
}

// hasPlainLines reports whether r is a first round whose entries have one figure or mark for
// each candidate, and nothing else that depends on their order.
func hasPlainLines(r *meeting.Round) bool {
	methods := []meeting.Method{meeting.SecretPapers, meeting.SecretTotals, meeting.ShowOfHands}
	isPlain := r.Rule.Paper == "" && !r.Rule.Weighted && r.Sheet == "" && r.Second == nil
	return isPlain && r.Number == 1 && slices.Contains(methods, r.Method)
}

// withLines returns b for a ballot paper whose line i was line from[i], or is new if that is -1.
// It returns nil if a vote in favour would be lost.
func withLines(b meeting.Body, from []int) meeting.Body {
	isVote := func(mark tally.Mark) bool { return mark == tally.Agree }
	kept := true
	switch entry := b.(type) {
	case meeting.PaperSealed:
		entry.Marks, kept = rearranged(entry.Marks, from, tally.None, isVote)
		b = entry
	case meeting.PaperCorrected:
		entry.Marks, kept = rearranged(entry.Marks, from, tally.None, isVote)
		b = entry
	case meeting.TotalsEntered:
		hasVotes := func(v tally.Votes) bool { return v.Agree > 0 }
		entry.Totals.Names, kept = rearranged(entry.Totals.Names, from, tally.Votes{None: entry.Totals.Valid}, hasVotes)
		b = entry
	}
	if !kept {
		return nil
	}
	return b
}

// rearranged returns the lines in the order of from, with blank for each -1. It reports false
// if it leaves out a line that matters.
func rearranged[T any](lines []T, from []int, blank T, matters func(T) bool) (moved []T, _ bool) {
	for i, line := range lines {
		if matters(line) && !slices.Contains(from, i) {
			return nil, false
		}
	}
	for _, i := range from {
		if i < 0 {
			moved = append(moved, blank)
		} else {
			moved = append(moved, lines[i])
		}
	}
	return moved, true
}
