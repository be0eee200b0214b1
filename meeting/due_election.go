package meeting

import (
	"slices"
	"strings"

	"thuky/meeting/name"
)

// nominationDues returns the steps that take and close the nominations for each
// election or award whose turn has come.
func (m *Meeting) nominationDues() (dues dueList) {
	for _, t := range m.Titles {
		if t.Closed || t.From != "" || !m.areNominationsDue(t) {
			continue
		}
		named := len(m.remainingCandidates(t)) > 0
		asksForNames := m.isItemTypeRunning(Nomination, Balloting, NewHeads) || t.wasReopened() || m.isAddedToPage(t)
		dues.addIf(asksForNames, Due{Duty: Nominate, Title: t, Another: named})
		dues.addIf(named, Due{Duty: CloseList, Title: t})
	}
	return dues
}

// areNominationsDue reports whether the nominations for t should be taken now. That is
// so under an agenda item for them, and whenever the vote is due.
func (m *Meeting) areNominationsDue(t *Title) bool {
	return m.isElectionDue(t) || (m.takesNominationsFor(m.RunningItem(), t) && !m.IsPostponedOrSkipped(t))
}

// takesNominationsFor reports whether the agenda item, which may be nil, takes the
// nominations for t. An item for nominations covers every election, unless it names
// only others and t has an item of its own for voting.
func (m *Meeting) takesNominationsFor(it *Item, t *Title) bool {
	if it == nil || it.Part != Nomination {
		return false
	}
	isNamed := func(t *Title) bool { return m.itemMentions(it, t) }
	return isNamed(t) || !slices.ContainsFunc(m.Titles, isNamed) || m.itemNamedFor(t) == nil
}

// isAddedToPage reports whether the secretary added the election t to a meeting
// without an agenda, which has no item to say when t is due.
func (m *Meeting) isAddedToPage(t *Title) bool {
	wasProposed := slices.ContainsFunc(m.initialSetup().Titles, func(n NewTitle) bool { return n.ID == t.ID })
	return m.hasOpenAgenda && !wasProposed
}

// wasReopened reports whether the nominations for t have ever been reopened.
func (t *Title) wasReopened() bool {
	return slices.ContainsFunc(t.Course, func(change ListChange) bool {
		_, reopened := change.Body.(NominationsReopened)
		return reopened
	})
}

// electionDues returns a step for each election or award that is ready to be
// decided and whose turn has come. A vote that cannot open without tellers is
// preceded by the step that names them.
func (m *Meeting) electionDues() (dues dueList) {
	for _, t := range m.Titles {
		last := m.LastRound(t)
		switch {
		case !m.isElectionDue(t) || !m.isReadyToDecide(t):
		case last != nil && !last.Renominates():
			dues = append(dues, Due{Duty: SettleSeats, Title: t, Round: last})
		case m.canDeclareUnopposed(t) && m.SheetOf(t) == nil:
			dues = append(dues, Due{Duty: DeclareElected, Title: t})
		default:
			lacksTellers := m.checkTellersAppointed(t.Rule.Method) != nil && !m.IsEnteredAfterMeeting()
			dues.addIf(lacksTellers, Due{Duty: NameTellers, Title: t})
			dues = append(dues, Due{Duty: OpenVote, Title: t})
		}
	}
	return dues
}

// NeedsBallotPapers reports whether the election or award t is ready for a secret
// vote, so that its ballot papers can be printed with their final names. It reports
// false if t needs no vote, and in a meeting that is written up afterwards.
func (m *Meeting) NeedsBallotPapers(t *Title) bool {
	if !t.Rule.Method.Secret() || m.IsEnteredAfterMeeting() || m.IsPostponedOrSkipped(t) {
		return false
	}
	return m.isReadyToDecide(t) && (m.SheetOf(t) != nil || !m.canDeclareUnopposed(t))
}

// isReadyToDecide reports whether the election or award t has something left to
// decide, and waits for neither nominations nor another vote.
func (m *Meeting) isReadyToDecide(t *Title) bool {
	_, err := m.NextRound(t)
	undecided := err == nil || m.hasCandidatesFromDecidedVote(t) || m.hasUngradedCandidates(t)
	return undecided && !m.waitsForCombinedPaper(t)
}

// hasCandidatesFromDecidedVote reports whether the election or award t is ready
// for its first vote because its candidates are the winners of another vote,
// which has been decided. Nominations for t then need not be closed first.
func (m *Meeting) hasCandidatesFromDecidedVote(t *Title) bool {
	awaitsVote := t.From != "" && !t.Closed && m.LastRound(t) == nil
	return awaitsVote && m.checkQualifyingVoteDecided(t) == nil && len(m.Candidates(t)) > 0
}

// canDeclareUnopposed reports whether the candidates in the election t can be
// declared elected without a vote, because they do not outnumber the seats. The
// procedure of some meetings requires a vote even then.
func (m *Meeting) canDeclareUnopposed(t *Title) bool {
	if m.Info.conventions().ballotIfUnopposed {
		return false
	}
	return m.Check(UnopposedDeclared{ID: "due", Title: t.ID}, m.history.last.Occurred) == nil
}

// isElectionDue reports whether the election or award t should be decided now.
//
// If an agenda item for voting mentions t by name, that time comes when the item
// begins. Otherwise it comes while any item for voting is in progress. It comes again
// at the end of the agenda; if the agenda has no item for voting, t must then have a
// candidate. An election that was voted on out of turn is finished under the same
// item. One that was added to a page is due at once. One that was set aside is never due.
func (m *Meeting) isElectionDue(t *Title) bool {
	if m.Phase() != Running || m.IsPostponedOrSkipped(t) {
		return false
	}
	if last := m.LastRound(t); last != nil && last.Item == m.currentItemID() {
		return true
	}
	if own := m.itemNamedFor(t); own != nil {
		return own.State() != ItemPending || m.atEndOfAgenda()
	}
	return m.isAddedToPage(t) || m.isItemTypeDue(Balloting) || (m.atEndOfAgenda() && len(m.Candidates(t)) > 0)
}

// itemNamedFor returns the first agenda item for the election t that was not
// skipped, or nil if there is none. See isItemNamedFor.
func (m *Meeting) itemNamedFor(t *Title) *Item {
	return findFunc(m.Items, func(it *Item) bool { return !it.Skipped && m.isItemNamedFor(it, t) })
}

// isItemNamedFor reports whether it is an agenda item for voting whose name
// mentions the election t.
func (m *Meeting) isItemNamedFor(it *Item, t *Title) bool {
	return (it.Part == Balloting || it.Part == NewHeads) && m.itemMentions(it, t)
}

// itemMentions reports whether the name of an agenda item mentions the election t.
// It is false if the item also matches the longer name of another election. For
// example, "Election of the Vice-Chair" does not mention the election "Chair".
func (m *Meeting) itemMentions(it *Item, t *Title) bool {
	words, titleName := " "+name.Search(it.Name)+" ", " "+name.Search(t.Name)+" "
	return strings.Contains(words, titleName) && !slices.ContainsFunc(m.Titles, func(o *Title) bool {
		longer := " " + name.Search(o.Name) + " "
		extendsName := len(longer) > len(titleName) && strings.Contains(longer, titleName)
		return extendsName && strings.Contains(words, longer)
	})
}
