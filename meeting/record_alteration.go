package meeting

import (
	"slices"
	"strconv"
)

// An Alteration is something done after a declaration that an auditor should know of, although
// no figure changed. For changed figures, see [ResultChange].
type Alteration struct {
	Kind     AlterationKind
	Vote     ID     // empty for SigningUndone and for a decision without a vote
	Seq      uint64 // the event of AddedAfterReopening or SigningUndone, or the close before a decision changed
	Subject  string // the motion, decision, office or award; empty if it is confidential
	Was, Now string // the words or the number that changed; empty if they may be confidential
}

// An AlterationKind is the type of an [Alteration]. Programs read these values.
type AlterationKind string

// The types of alteration.
const (
	WordingAltered       AlterationKind = "wording" // of the motion, office or award, or of a result
	NameAltered          AlterationKind = "name"
	NumberPresentAltered AlterationKind = "number-present"
	PutInOwnWords        AlterationKind = "own-words"
	LeftOutOfMinutes     AlterationKind = "left-out"
	MadeConfidential     AlterationKind = "made-confidential"
	AddedAfterReopening  AlterationKind = "added-after-reopening"
	SigningUndone        AlterationKind = "signing-undone"
	DecisionReworded     AlterationKind = "decision-reworded" // a decision without a vote, after the close
	DecisionRemoved      AlterationKind = "decision-removed"  // likewise
)

// Alterations returns the alterations of each result in the order of the votes, then those of the
// decisions without a vote, and then each signing that was undone. Unlike the minutes, they quote
// a public motion's earlier words.
func (m *Meeting) Alterations() (all []Alteration) {
	m = m.unredacted()
	secrets := m.Secrets()
	wasPublic := m.declaredInPublic(filter(m.Rounds, func(r *Round) bool { return secrets.IsConfidential(r.ID) }))
	for _, r := range m.Rounds {
		found := m.alterationsOf(r)
		if wasPublic[r.ID] {
			found = append(found, Alteration{Kind: MadeConfidential})
		}
		for _, a := range found {
			a.Vote, a.Subject = r.ID, r.Subject
			if secrets.IsConfidential(r.ID) {
				a = Alteration{Kind: a.Kind, Vote: r.ID, Seq: a.Seq}
			}
			all = append(all, a)
		}
	}
	all = append(all, m.alterationsOfTypedDecisions(secrets)...)
	for _, s := range filter(m.history.trail, m.undoesSigning) {
		all = append(all, Alteration{Kind: SigningUndone, Seq: s.Event.Seq})
	}
	return slices.Compact(all)
}

// alterationsOf returns the alterations of the result of r, apart from its confidentiality.
func (m *Meeting) alterationsOf(r *Round) (found []Alteration) {
	first, isDeclared := m.declarationOf(r)
	if !isDeclared {
		return nil
	}

	addIf := func(applies bool, a Alteration) {
		if applies {
			found = append(found, a)
		}
	}
	addIf(m.followsReopening(first.seq), Alteration{Kind: AddedAfterReopening, Seq: first.seq})

	for _, c := range m.Rewordings(r) {
		addIf(c.IsName, Alteration{Kind: NameAltered, Was: c.Was, Now: c.Now})
		addIf(!c.IsName, Alteration{Kind: WordingAltered, Was: c.Was, Now: c.Now})
	}
	ownWords := Alteration{Kind: WordingAltered, Was: first.ownWords, Now: r.OwnWords()}
	if ownWords.Was != ownWords.Now {
		if m.wasEverConfidential(r) {
			ownWords.Was = ""
		}
		found = append(found, ownWords)
	}

	addIf(first.present != r.Present && !r.Uncounted(),
		Alteration{Kind: NumberPresentAltered, Was: strconv.Itoa(first.present), Now: strconv.Itoa(r.Present)})

	for _, key := range m.PassagesOn(r) {
		w := m.Wording(key)
		addIf(w.Omit, Alteration{Kind: LeftOutOfMinutes})
		addIf(!w.Omit && len(w.Lines) > 0, Alteration{Kind: PutInOwnWords})
	}
	return found
}

// alterationsOfTypedDecisions compares each decision without a vote with its words at the first
// close that it had.
func (m *Meeting) alterationsOfTypedDecisions(secrets Secrets) (found []Alteration) {
	compared := map[ID]bool{}
	for _, closing := range filter(m.history.trail, closes) {
		seq := closing.Event.Seq
		if !m.wasClosedBy(seq) || !m.mayChangeDecisionsAfter(seq) { // the former skips a rehearsal
			continue
		}
		then := m.AsOf(seq)
		earlierSecrets := then.Secrets()
		for _, d := range then.Decisions {
			was, now := then.Fact(DecisionKey(d.ID)).Text, m.Fact(DecisionKey(d.ID)).Text
			if was == "" || compared[d.ID] {
				continue
			}
			compared[d.ID] = true
			a := Alteration{Kind: DecisionReworded, Seq: seq, Subject: now, Was: was, Now: now}
			if now == "" {
				a = Alteration{Kind: DecisionRemoved, Seq: seq, Subject: was}
			}
			if secrets.IsConfidential(d.ID) || earlierSecrets.IsConfidential(d.ID) {
				a = Alteration{Kind: a.Kind, Seq: seq}
			}
			if was != now {
				found = append(found, a)
			}
		}
	}
	return found
}

// mayChangeDecisionsAfter reports whether an event after the one numbered seq may have changed a
// decision without a vote. It saves replaying most meetings.
func (m *Meeting) mayChangeDecisionsAfter(seq uint64) bool {
	editsDecision := func(c factChange) bool { return c.seq > seq && c.key.DecisionID() != "" }
	changesDecision := func(s Step) bool {
		switch s.Body.(type) {
		case DecisionChanged, DecisionStruck, Revised, Undone, UndoneAlone, Retracted:
			return true
		}
		return false
	}
	return slices.ContainsFunc(m.history.facts.changes, editsDecision) ||
		slices.ContainsFunc(m.history.trail[seq:], changesDecision)
}

// PassagesOn returns the keys of the passages in which the minutes may report the vote r.
func (m *Meeting) PassagesOn(r *Round) []EntryKey {
	keys := []EntryKey{MotionKey(r.ID), VoteKey(r.ID)}
	if m.SectionOf(BallotKey(r.ID)) != "" {
		keys = append(keys, BallotKey(r.ID))
	}
	for _, d := range m.Decisions {
		if d.Round == r.ID {
			keys = append(keys, DecisionListEntryKey(d.ID))
		}
	}
	return keys
}

// declaredInPublic reports, for each of the votes, whether it was public when it was first declared.
func (m *Meeting) declaredInPublic(votes []*Round) map[ID]bool {
	declaredBy, wasPublic := map[uint64][]ID{}, map[ID]bool{}
	for _, r := range votes {
		if first, found := m.declarationOf(r); found {
			declaredBy[first.seq] = append(declaredBy[first.seq], r.ID)
		}
	}
	if len(declaredBy) > 0 {
		m.Replay(func(then *Meeting, _ Step) {
			for _, id := range declaredBy[then.Head().Seq] {
				wasPublic[id] = then.Round(id) != nil && !then.Secrets().IsConfidential(id)
			}
		})
	}
	return wasPublic
}

// followsReopening reports whether the event numbered seq was recorded while the meeting was open
// again after a closing.
func (m *Meeting) followsReopening(seq uint64) bool {
	isStillClosed := slices.ContainsFunc(m.history.done[:indexOfSeq(m.history.done, seq)], closes)
	return !isStillClosed && m.wasClosedBy(seq)
}

// undoesSigning reports whether s undoes the signing of the minutes.
func (m *Meeting) undoesSigning(s Step) bool {
	switch b := s.Body.(type) {
	case Undone:
		return signs(m.history.trail[b.Seq-1])
	case UndoneAlone:
		return signs(m.history.trail[b.Seq-1])
	}
	return false
}
