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
		if t.Closed || t.From != "" || !m.isElectionDue(t, Nomination, Balloting) {
			continue
		}
		named := len(m.remainingCandidates(t)) > 0
		dues.addIf(m.isItemTypeRunning(Nomination, Balloting, NewHeads), Due{Duty: Nominate, Title: t, Another: named})
		dues.addIf(named, Due{Duty: CloseList, Title: t})
	}
	return dues
}

// electionDues returns a step for each election or award that is ready to be
// decided and whose turn has come.
func (m *Meeting) electionDues() (dues dueList) {
	for _, t := range m.Titles {
		last := m.LastRound(t)
		needsSettling := last != nil && !last.Renominates()
		// A vote that was held out of turn is settled under the same agenda item.
		justHeld := needsSettling && m.Phase() == Running && last.Item == m.currentItemID()
		isTurn := justHeld || m.isElectionDue(t, Balloting)
		switch {
		case !isTurn || !m.isReadyToDecide(t):
		case needsSettling:
			dues = append(dues, Due{Duty: SettleSeats, Title: t, Round: last})
		case m.canDeclareUnopposed(t) && m.SheetOf(t) == nil:
			dues = append(dues, Due{Duty: DeclareElected, Title: t})
		default:
			dues = append(dues, Due{Duty: OpenVote, Title: t})
		}
	}
	return dues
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

// isElectionDue reports whether the election or award t should be dealt with
// now. If an agenda item mentions t by name, that time comes when the item
// begins. Otherwise it comes while an item of one of the given types is in
// progress. It comes again at the end of the agenda, unless t was set aside.
func (m *Meeting) isElectionDue(t *Title, parts ...Part) bool {
	if m.IsPostponedOrSkipped(t) {
		return false
	}
	if own := m.itemNamedFor(t); own != nil {
		reached := m.Phase() == Running && own.State() != ItemPending
		return reached || m.atEndOfAgenda()
	}
	return m.isItemTypeDue(parts...)
}

// itemNamedFor returns the first agenda item for the election t that was not
// skipped, or nil if there is none. See isItemNamedFor.
func (m *Meeting) itemNamedFor(t *Title) *Item {
	return findFunc(m.Items, func(it *Item) bool { return !it.Skipped && m.isItemNamedFor(it, t) })
}

// isItemNamedFor reports whether it is an agenda item for voting whose name
// mentions the election t. It is false if the item also matches the longer name
// of another election. For example, "Election of the Vice-Chair" is not the
// item for the election "Chair".
func (m *Meeting) isItemNamedFor(it *Item, t *Title) bool {
	if it.Part != Balloting && it.Part != NewHeads {
		return false
	}
	words, titleName := " "+name.Search(it.Name)+" ", " "+name.Search(t.Name)+" "
	return strings.Contains(words, titleName) && !slices.ContainsFunc(m.Titles, func(o *Title) bool {
		longer := " " + name.Search(o.Name) + " "
		extendsName := len(longer) > len(titleName) && strings.Contains(longer, titleName)
		return extendsName && strings.Contains(words, longer)
	})
}
