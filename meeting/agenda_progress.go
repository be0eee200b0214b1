package meeting

import (
	"cmp"
	"slices"
)

// This file answers questions about how far the meeting has got. Package due derives the next step from them.

// hasNotBegun reports whether the meeting has not begun yet.
func (m *Meeting) hasNotBegun() bool { return m.Phase() == Planned }

// IsItemTypeRunning reports whether the running agenda item has one of the
// given types.
func (m *Meeting) IsItemTypeRunning(types ...ItemType) bool {
	it := m.RunningItem()
	return slices.ContainsFunc(types, func(itemType ItemType) bool { return m.ItemHas(it, itemType) })
}

// LacksProposalAddressee reports whether the meeting produces a letter that
// proposes awards (Tờ trình), but its addressee has not been entered.
func (m *Meeting) LacksProposalAddressee() bool {
	return m.Info.Addressee == "" && m.Info.conventions().writesAwardProposal &&
		slices.ContainsFunc(m.Elections, func(e *Election) bool {
			return e.WinnersNeedOutsideApproval() && len(m.Winners(e)) > 0
		})
}

// NeedsTellers reports whether a vote is planned that cannot open without tellers.
func (m *Meeting) NeedsTellers() bool {
	return m.Info.conventions().needsTellers && m.plansSecretVote()
}

func (m *Meeting) plansSecretVote() bool {
	return slices.ContainsFunc(m.ElectionsInUse(), func(e *Election) bool { return e.Rule.Method.Secret() })
}

// LacksTellers reports whether a secret vote is planned, or an election is still
// only offered, but no tellers have been named.
func (m *Meeting) LacksTellers() bool {
	isOffered := slices.ContainsFunc(m.storedPlan, PlanRow.OffersElection)
	return (m.plansSecretVote() || (isOffered && !m.hasNotBegun())) && len(m.With(HeadTeller, Teller)) == 0
}

// ExpectsSpeakers reports whether the secretary is likely to minute a discussion
// speaker by speaker, instead of writing it as text. That is never so in a meeting
// that is written up afterwards.
func (m *Meeting) ExpectsSpeakers() bool {
	return !m.IsEnteredAfterMeeting() && (m.Info.conventions().listsSpeakers || len(m.Speeches) > 0)
}

// HasSpeech reports whether a speech began during the item.
func (m *Meeting) HasSpeech(it *Item) bool {
	return slices.ContainsFunc(m.Speeches, func(s *Speech) bool { return s.Item == it.ID })
}

// ElectsHead reports whether the meeting elects the organisation's head. If so,
// there is no need to announce an appointed head.
func (m *Meeting) ElectsHead() bool {
	return slices.ContainsFunc(m.Elections, func(e *Election) bool { return e.Office == HeadOffice })
}

// Unsigned returns the members who are present but have not signed the pledge,
// the document in which members make their joint commitments.
func (m *Meeting) Unsigned() []*Unit {
	return filter(m.Units, func(u *Unit) bool { return u.Status == Present && !u.Signed })
}

// RunningBusiness returns the planned business of the given type under the running item.
func (m *Meeting) RunningBusiness(itemType ItemType) []PlanRow {
	it := m.RunningItem()
	if !m.IsItemTypeRunning(Nomination, Balloting, NewHeads) {
		return nil
	}
	return filter(m.plan(), func(b PlanRow) bool { return b.Type == itemType && b.Item == it.ID })
}

// IsAddedToPage reports whether the secretary added the election e to a meeting
// without an agenda, which has no item to say when e is due.
func (m *Meeting) IsAddedToPage(e *Election) bool {
	wasProposed := slices.ContainsFunc(m.initialSetup().Elections, func(n NewElection) bool { return n.ID == e.ID })
	return m.HasOpenAgenda() && !wasProposed
}

// AwaitsTellers reports whether the secretary should be asked for tellers before a secret ballot. That
// is so if none are named, and the ballot needs them or their signed report is filed.
func (m *Meeting) AwaitsTellers() bool {
	c := m.Info.conventions()
	return (c.needsTellers || c.filesTellersReports) && len(m.With(HeadTeller, Teller)) == 0 &&
		!m.IsEnteredAfterMeeting()
}

// NeedsBallotPapers reports whether the election or award e is ready for a secret
// vote, so that its ballot papers can be printed with their final names. It reports
// false if e needs no vote, and in a meeting that is written up afterwards.
func (m *Meeting) NeedsBallotPapers(e *Election) bool {
	if !e.Rule.Method.Secret() || m.IsEnteredAfterMeeting() || m.IsPostponedOrSkipped(e) {
		return false
	}
	return m.IsReadyToDecide(e) && (m.SheetOf(e) != nil || !m.CanDeclareUnopposed(e))
}

// IsReadyToDecide reports whether the election or award e has something left to
// decide, and waits for neither nominations nor another vote.
func (m *Meeting) IsReadyToDecide(e *Election) bool {
	_, err := m.NextRound(e)
	undecided := err == nil || m.hasCandidatesFromDecidedVote(e) || m.hasUngradedCandidates(e)
	return undecided && !m.waitsForCombinedPaper(e)
}

// hasCandidatesFromDecidedVote reports whether the election or award e is ready
// for its first vote because its candidates are the winners of another vote,
// which has been decided. Nominations for e then need not be closed first.
func (m *Meeting) hasCandidatesFromDecidedVote(e *Election) bool {
	awaitsVote := e.From != "" && !e.Closed && m.LastRound(e) == nil
	return awaitsVote && m.checkQualifyingVoteDecided(e) == nil && len(m.Candidates(e)) > 0
}

// CanDeclareUnopposed reports whether the candidates in the election e can be
// declared elected without a vote, because they do not outnumber the seats. The
// procedure of some meetings requires a vote even then, and so does a candidate
// whom the meeting has already voted down.
func (m *Meeting) CanDeclareUnopposed(e *Election) bool {
	if m.Info.conventions().ballotIfUnopposed || m.hasRejectedCandidate(e) {
		return false
	}
	return m.Check(UnopposedDeclared{ID: "due", Election: e.ID}, m.history.last.Occurred) == nil
}

// DueVotes returns the votes that should be decided under the current item, in order. Those
// that are due out of turn come first, and have no Item.
func (m *Meeting) DueVotes() (votes []PlanRow) {
	if m.Phase() != Running {
		return nil
	}
	planned := m.RunningBusiness(Balloting)
	for _, e := range m.Elections {
		if !slices.ContainsFunc(planned, voteOn(e.ID).isSameAs) && m.isDueOutOfTurn(e) {
			votes = append(votes, voteOn(e.ID))
		}
	}
	return append(votes, planned...)
}

// isDueOutOfTurn reports whether e should be finished under the current item, although that
// is not its own. That is so if its last vote opened or ended there, or if e was added to a page.
func (m *Meeting) isDueOutOfTurn(e *Election) bool {
	last, current := m.LastRound(e), m.CurrentItem()
	if last == nil || current == nil || len(current.Spans) == 0 {
		return m.IsAddedToPage(e)
	}
	return m.IsAddedToPage(e) || last.Item == current.ID || last.Ended.After(current.Spans[len(current.Spans)-1].From)
}

// isElectionDue reports whether the election or award e should be decided now, either
// in its turn or because the meeting is about to close.
func (m *Meeting) isElectionDue(e *Election) bool {
	isListed := slices.ContainsFunc(slices.Concat(m.DueVotes(), m.LeftOverVotes()), voteOn(e.ID).isSameAs)
	return isListed && !m.IsPostponedOrSkipped(e)
}

// IsAnnouncedLater reports whether the result of the open vote r has a row under an item that
// has yet to begin.
func (m *Meeting) IsAnnouncedLater(r *Round) bool {
	return !r.IsMotion() && slices.ContainsFunc(m.storedPlan, func(b PlanRow) bool {
		return b.Type == Announcing && b.Election == r.Election && m.Item(b.Item) != nil && m.IsWaiting(m.Item(b.Item))
	})
}

// hasMotion reports whether a motion was put to the vote during the agenda
// item.
func (m *Meeting) hasMotion(it *Item) bool {
	return slices.ContainsFunc(m.Rounds, func(r *Round) bool { return r.IsMotion() && r.Item == it.ID })
}

// countDecidedMotions returns the number of motions that were declared under the item.
func (m *Meeting) countDecidedMotions(it *Item) int {
	return len(filter(m.Rounds, func(r *Round) bool {
		return r.Item == it.ID && r.IsMotion() && r.Amends == "" && r.State == Declared
	}))
}

// HasDecisionOrText reports whether anything was decided or typed under the item.
func (m *Meeting) HasDecisionOrText(it *Item) bool {
	isTyped := func(d *Decision) bool { return d.isTypedUnder(it) }
	return m.HasTypedText(it) || m.countDecidedMotions(it) > 0 || slices.ContainsFunc(m.Decisions, isTyped)
}

// isTypedUnder reports whether the secretary typed d under the item, and d is in force.
func (d *Decision) isTypedUnder(it *Item) bool {
	return d.Item == it.ID && d.Round == "" && !d.Heads && d.Struck == ""
}

// isAboutToClose reports whether the meeting is running, and only items that close it remain.
func (m *Meeting) isAboutToClose() bool {
	isBusiness := func(it *Item) bool { return it.Type != Closing && m.IsWaiting(it) }
	return m.Phase() == Running && !slices.ContainsFunc(m.itemsAhead(), isBusiness)
}

// LeftOverVotes returns the votes whose items the meeting has passed, or that have none,
// once the meeting is about to close. They may have been decided.
func (m *Meeting) LeftOverVotes() (votes []PlanRow) {
	if len(m.Elections)+len(m.storedPlan) == 0 || !m.isAboutToClose() {
		return nil
	}
	due, passed := m.DueVotes(), filter(m.storedPlan, m.wasPassed)
	for _, e := range m.Elections {
		vote := cmp.Or(findFunc(passed, voteOn(e.ID).isSameAs), voteOn(e.ID))
		if !slices.ContainsFunc(due, vote.isSameAs) && !slices.ContainsFunc(m.itemsFor(vote), m.IsWaiting) {
			votes = append(votes, vote)
		}
	}
	return append(votes, filter(passed, func(p PlanRow) bool { return p.Type == Balloting && p.Offer != "" })...)
}

// wasPassed reports whether a live meeting has finished the item of p.
func (m *Meeting) wasPassed(p PlanRow) bool {
	it := m.Item(p.Item)
	return it != nil && it.State() == ItemDone && !m.IsOmittedFromMinutes(it) && !m.IsEnteredAfterMeeting()
}

// IssuesNotice reports whether the meeting usually sends out a notice of its conclusions.
func (m *Meeting) IssuesNotice() bool { return m.Info.conventions().staffMeeting && !m.hasOpenAgenda }

// ExpectsGuests reports whether a meeting of this type usually has guests.
func (m *Meeting) ExpectsGuests() bool { return m.Info.conventions().expectsGuests }

// AwaitsEntries reports whether the open vote r lacks entries that can still be made. None can
// be made once another vote on the same ballot paper has ended.
func (r *Round) AwaitsEntries() bool {
	hasEnded := func(part *Round) bool { return part.State != Open }
	return !slices.ContainsFunc(r.parts, hasEnded) && r.counter().awaitsEntries(r)
}

// AwaitsFurtherMotions reports whether the item has had a motion, and takes any number of them.
func (m *Meeting) AwaitsFurtherMotions(it *Item) bool {
	waiting := m.WaitingMotions(it)
	return len(waiting) > 0 && waiting[0].Offer == anyMotions && m.hasMotion(it)
}

// VoidedMotions returns the motions whose result was declared void, and that were not put again. It omits
// those that were voted on together or on one ballot paper, which return to their item's queue.
func (m *Meeting) VoidedMotions() (voided []*Round) {
	for i, r := range m.Rounds {
		single := r.IsMotion() && r.Amends == "" && len(r.Together) == 0 && !r.isMotionOnCancelledPaper()
		if single && r.State == Void && !r.Ended.IsZero() && !wasMotionPut(m.Rounds[i+1:], r.Subject) {
			voided = append(voided, r)
		}
	}
	return voided
}
