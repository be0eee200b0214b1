package meeting

import "slices"

// This file keeps a motion that reconsiders or rescinds a decision from giving away a closed
// session, whichever of the two was taken in it.

// goesBackOnSecret reports whether the motion r reconsiders or rescinds a confidential decision, or
// takes up a motion that did. Its words would quote that decision.
func (s Secrets) goesBackOnSecret(r *Round) bool {
	if r.Reverses != nil && s.ids[r.Reverses.Of] {
		return true
	}
	if r.resumes == "" {
		return false
	}
	resumed := s.m.Round(r.resumes)
	return (resumed.Reversed != "" && s.ids[resumed.ID]) || s.goesBackOnSecret(resumed)
}

// markReversalOfSecret marks the motion r as confidential if it goes back on a confidential decision.
// The clauses into which r was divided, and the debate on r, are confidential with it.
func (s Secrets) markReversalOfSecret(r *Round) {
	if !s.goesBackOnSecret(r) {
		return
	}
	s.ids[r.ID] = true
	for _, clause := range r.Division.Clauses {
		s.ids[clause.ID] = true
		for _, x := range s.m.Rounds[indexByID(s.m.Rounds, r.ID):] {
			s.markSecretIf(x.ID, x.AsMoved == clause.Question || findByID(x.Together, clause.ID) != nil)
		}
	}
	for _, key := range s.m.debateOn(r) {
		s.debates[key] = true
	}
}

// debateOn returns the passages of the minutes between the words of the motion r and its result,
// apart from other votes. The result moves below the debate only after r has ended, so a passage
// that follows it counts too if it was there by then.
func (m *Meeting) debateOn(r *Round) (debate []EntryKey) {
	keys := m.EntryOrderInSection(m.SectionOf(VoteKey(r.ID)))
	from := slices.IndexFunc(keys, func(key EntryKey) bool { return key == MotionKey(r.ID) || key == VoteKey(r.ID) })
	result, early := slices.Index(keys, VoteKey(r.ID)), m.passagesPlacedBeforeEndOf(r)
	for i, key := range keys {
		isVote := func(x *Round) bool { return key == VoteKey(x.ID) || key == MotionKey(x.ID) }
		isInDebate := from >= 0 && i > from && (i < result || early[key])
		if isInDebate && !slices.ContainsFunc(m.Rounds, isVote) {
			debate = append(debate, key)
		}
	}
	return debate
}

// passagesPlacedBeforeEndOf returns the passages that had a place in the minutes when the motion r
// first ended, or all of them if it has not.
func (m *Meeting) passagesPlacedBeforeEndOf(r *Round) map[EntryKey]bool {
	end := slices.IndexFunc(m.history.done, func(s Step) bool {
		switch s.Body.(type) {
		case RoundDeclared, ResultStated, MotionLeft, MotionEnded, MotionDivided, RoundVoided:
			return IsAbout(s.Body, r.ID)
		}
		return false
	})
	placed := map[EntryKey]bool{}
	for _, s := range m.history.trail {
		if end >= 0 && s.Event.Seq >= m.history.done[end].Event.Seq {
			break
		}
		edit, _ := s.Body.(MinutesEdited)
		for _, order := range edit.Orders {
			for _, key := range order.Keys {
				placed[key] = true
			}
		}
	}
	return placed
}

// redactReversals removes from the public view v any sign that a confidential motion cancelled a public
// decision, or restored one by cancelling its rescission. The public vote reads as it was held, but its
// decision and action are left out. The votes of v must be copies.
func redactReversals(v *Meeting) {
	if !slices.ContainsFunc(v.Rounds, func(r *Round) bool { return r.Reversed != "" }) {
		return
	}
	var changedInPrivate []*Round
	for _, r := range slices.Backward(v.Rounds) { // a reversal depends on later motions
		isInForce := r.Reversed == ""
		r.Reversed = v.reversalBy(v.motionsGoingBackOn(r))
		if isInForce != (r.Reversed == "") {
			changedInPrivate = append(changedInPrivate, r)
		} else if d := v.Decision(r.ID); d != nil && !isInForce && r.State != Void {
			d.Struck = string(r.Reversed)
		}
	}
	for _, r := range changedInPrivate {
		r.Reversed, v.Decisions = "", removeByID(v.Decisions, r.ID)
		v.Directives = filter(v.Directives, func(d *Directive) bool { return d.Decision != r.ID })
	}
}
