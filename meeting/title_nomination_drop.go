package meeting

import (
	"slices"
	"time"
)

// WinnersDropped is the event payload that removes the winners of one election
// from the candidate lists of other elections. It works even after nominations
// have closed.
//
// A [NomineeRuled] event can make them candidates again. If their win is
// cancelled, they automatically return to each election that has not yet had a
// vote.
type WinnersDropped struct {
	Nominees []ListedNominee `json:"nominees"`
}

// ListedNominee identifies a nominee on the list for one election.
type ListedNominee struct {
	Title   ID `json:"title"`
	Nominee ID `json:"nominee"`
}

var _ = registerEvent[WinnersDropped]()

// Kind returns the name and version of the event in the record.
func (WinnersDropped) Kind() string { return "winners-dropped/1" }

// EventToWithdrawWinnersOf returns the event payload that withdraws the winners
// of finishedElection as candidates from every election still to be held. The
// payload is empty if there is nobody to withdraw.
func (m *Meeting) EventToWithdrawWinnersOf(finishedElection *Title) WinnersDropped {
	return m.eventToWithdrawOfficeHolders(func(_ *Title, held []*Title) bool {
		return slices.Contains(held, finishedElection)
	})
}

// EventToWithdrawOfficeHoldersFrom returns an event payload that withdraws from
// the given election every candidate who has already won another election. The
// payload is empty if there is nobody to withdraw.
func (m *Meeting) EventToWithdrawOfficeHoldersFrom(election *Title) WinnersDropped {
	return m.eventToWithdrawOfficeHolders(func(t *Title, _ []*Title) bool { return t == election })
}

// eventToWithdrawOfficeHolders returns the event payload that withdraws
// candidates who have already won another office. An award or a graded vote fills
// no office, so its list is left alone.
//
// It withdraws such a candidate only if shouldWithdraw returns true. That
// callback receives the election in which the candidate stands, and the
// elections that they have won.
func (m *Meeting) eventToWithdrawOfficeHolders(
	shouldWithdraw func(list *Title, held []*Title) bool,
) (b WinnersDropped) {
	for _, t := range m.Titles {
		if t.Office == Award || t.GivesEveryCandidateAGrade() || m.checkNomineesNotFrozen(t) != nil {
			continue
		}
		for _, c := range m.remainingCandidates(t) {
			if held := m.Holds(t, c); len(held) > 0 && shouldWithdraw(t, held) {
				b.Nominees = append(b.Nominees, ListedNominee{t.ID, c.ID})
			}
		}
	}
	return b
}

func (b WinnersDropped) check(m *Meeting, at time.Time) error {
	allowed := m.eventToWithdrawOfficeHolders(func(*Title, []*Title) bool { return true }).Nominees
	for _, n := range b.Nominees {
		if !slices.Contains(allowed, n) {
			return refuse(ErrUnknown, n.Nominee)
		}
	}
	return firstError(m.checkRunning(at), refuseIf(len(b.Nominees) == 0, ErrEmpty))
}

func (b WinnersDropped) checkCanApplyOnLoad(m *Meeting) error {
	for _, n := range b.Nominees {
		if t := m.Title(n.Title); t == nil || indexByID(t.Nominees, n.Nominee) < 0 {
			return refuse(ErrUnknown, n.Nominee)
		}
	}
	return nil
}

func (b WinnersDropped) apply(m *Meeting, e Event) {
	for _, dropped := range b.Nominees {
		t := m.Title(dropped.Title)
		n := findByID(t.Nominees, dropped.Nominee)
		n.Standing, n.Reason, n.TookOtherPost = Withdrawn, "", true
		m.logNomineeListChange(t, WinnersDropped{[]ListedNominee{dropped}}, e)
		if len(m.remainingCandidates(t)) == 0 { // someone else can now be nominated
			m.reopenNominations(t, e)
		}
	}
}

// NomineeHoldsOtherOffice reports whether the nominee n currently holds an
// office other than t. An office does not count if its election was voided, or
// if the nominee declined it.
func (m *Meeting) NomineeHoldsOtherOffice(t *Title, n *Nominee) bool {
	return len(m.Holds(t, Candidate{n.ID, m.NomineeName(n), n.Unit})) > 0
}

// restoreDroppedNominees puts back the candidates who were withdrawn because
// they had won another office (see [WinnersDropped]), if they no longer hold
// that office. It does not change an election that has had a vote. A win
// lasts while its count is being corrected.
func (m *Meeting) restoreDroppedNominees() {
	for _, t := range m.Titles {
		for _, n := range t.Nominees {
			if !n.TookOtherPost || m.LastRound(t) != nil || m.NomineeHoldsOtherOffice(t, n) {
				continue
			}
			awaitsCorrection := func(r *Round) bool { return r.Reopened != nil && m.wasDeclaredWinner(r, n) }
			if slices.ContainsFunc(m.Rounds, awaitsCorrection) {
				continue
			}
			n.Standing, n.Reason, n.TookOtherPost = Eligible, "", false
			t.Course = filter(t.Course, func(change ListChange) bool {
				dropped, ok := change.Body.(WinnersDropped)
				return !ok || dropped.Nominees[0].Nominee != n.ID
			})
		}
	}
}
