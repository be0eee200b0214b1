package meeting

import (
	"slices"
	"time"
)

// This file has the rules about voters that apply to every method of voting. The
// rules for each method are in vote_voter_list.go.

// updateVoters updates the voters of every open vote from the attendance.
func (m *Meeting) updateVoters() {
	for _, r := range m.Rounds {
		switch {
		case !r.Follows || !r.isInProgress():
		case r.isVoterListFixed():
			r.counter().updateFixedVoters(m, r)
		default:
			r.setVotersFromAttendance(m)
		}
	}
}

// isVoterListFixed reports whether arrivals and departures no longer change who
// votes.
func (r *Round) isVoterListFixed() bool { return r.counter().areVotersFixed(r) }

// setVotersFromAttendance sets the voters and holdings of r from the attendance.
func (r *Round) setVotersFromAttendance(m *Meeting) { r.counter().chooseVoters(m, r) }

// updateNonVoters notes the members who have an interest in the item, have no
// vote, have resigned or are listed in tooLate. They are not voters, and do not
// count towards the number of members either.
func (r *Round) updateNonVoters(m *Meeting, tooLate []ID) {
	r.Interested, r.nonMembers = m.membersWithDeclaredInterest(r.Item), nil
	for _, u := range m.Units {
		if u.Resigned != nil || !m.HasVote(u) || slices.Contains(tooLate, u.ID) {
			r.nonMembers = append(r.nonMembers, u.ID)
		}
	}
}

// membersPresent reports, for each member, whether they are present and may vote
// in r.
func (r *Round) membersPresent(m *Meeting) map[ID]bool {
	present := map[ID]bool{}
	for _, u := range m.Units {
		present[u.ID] = u.Status == Present && r.countsAsMember(u.ID)
	}
	return present
}

// setVoters sets the voters in the room to the given members, and keeps the
// holdings.
func (r *Round) setVoters(m *Meeting, voters map[ID]bool) {
	r.setElectorate(m, voters)
	r.updateCardsAndVoteTotals(m)
}

// setElectorate sets the voters in the room to the given members, and updates the
// vote's numbers of members and voters. It does not update the cards.
func (r *Round) setElectorate(m *Meeting, voters map[ID]bool) {
	r.Electorate, r.Members = nil, r.unlisted
	for _, u := range m.Units {
		if voters[u.ID] || r.countsAsMember(u.ID) {
			r.Members++
		}
		if voters[u.ID] {
			r.Electorate = append(r.Electorate, u.ID)
		}
	}
	r.Present = len(r.Electorate) + r.unnamedVoters
	r.updateAbsentVoterCounts()
	r.updateDepartedVoters(m)
}

// countsAsMember reports whether a member is included in the vote's total
// number of members, whether or not they vote.
func (r *Round) countsAsMember(id ID) bool {
	return !slices.Contains(r.Interested, id) && !slices.Contains(r.nonMembers, id)
}

// possibleAbsenteeVoters returns the members who were absent when the vote
// opened and do not vote in the room. Only they can have voted in writing.
func (r *Round) possibleAbsenteeVoters() []ID {
	voters := r.electorateSet()
	return slices.DeleteFunc(slices.Clone(r.absentAtOpening), func(id ID) bool {
		return voters[id] || !r.countsAsMember(id)
	})
}

func (r *Round) electorateSet() map[ID]bool {
	voters := map[ID]bool{}
	for _, id := range r.Electorate {
		voters[id] = true
	}
	return voters
}

// updateDepartedVoters sets r.Left to the voters who are no longer present.
func (r *Round) updateDepartedVoters(m *Meeting) {
	r.Left = nil
	for _, id := range r.Electorate {
		if m.Unit(id).Status != Present {
			r.Left = append(r.Left, id)
		}
	}
}

// Asked returns the open vote r with the voters that it would have if it were
// counted now. The result differs from r if members have arrived or left since
// the show of hands or the call for consensus. It does not change r.
func (m *Meeting) Asked(r *Round) *Round {
	if !r.Follows || r.Method.Secret() || r.Reopened != nil {
		return r
	}
	now := *r
	now.setVotersFromAttendance(m)
	return &now
}

// Unserved returns the members who arrived after the ballot papers of the open
// vote r were issued, and have not been handed one.
func (m *Meeting) Unserved(r *Round) []*Unit {
	if !r.Follows || !r.isInProgress() || !r.Method.Secret() || r.Issued == nil {
		return nil
	}
	// In the usual case, avoid filtering thousands of members on each key
	// press. If some voters have no name, anyone may have a ballot paper.
	if m.Present() == len(r.Electorate)-len(r.Left) || r.unnamedVoters > 0 || r.Unknown.Present {
		return nil
	}
	holders := r.ballotPaperHolders(m)
	return slices.DeleteFunc(slices.Clone(m.Units), func(u *Unit) bool {
		return u.Status != Present || holders[u.ID] || slices.Contains(r.Interested, u.ID) || !m.HasVote(u)
	})
}

// ballotPaperHolders returns the set of members known to have a ballot paper:
// the voters in the room, the named principals of holdings, and the absent
// members if all of them vote by post or proxy.
func (r *Round) ballotPaperHolders(m *Meeting) map[ID]bool {
	holders := r.electorateSet()
	for _, h := range r.Holdings {
		holders[m.proxyOrPostalVoterID(h)] = true
	}
	away, hasUnlistedAbsentees := r.possibleAbsenteeVoters(), r.unlisted > r.unnamedVoters
	if len(away) == r.Written+r.Proxies && !hasUnlistedAbsentees {
		for _, id := range away {
			holders[id] = true
		}
	}
	return holders
}

// PaperHanded issues a ballot paper to a member who arrived after the papers
// were issued. The member becomes a voter, and the number issued rises by one.
// Under a weighted rule, the paper also carries the proxies that the member holds.
type PaperHanded struct {
	Round ID `json:"round"`
	Unit  ID `json:"unit"`
}

var _ = registerEvent[PaperHanded]()

// Kind returns the name and version of the event in the record.
func (PaperHanded) Kind() string { return "paper-handed/1" }

func (b PaperHanded) check(m *Meeting, _ time.Time) error {
	r, err := m.requireActiveRound(b.Round)
	if err != nil {
		return err
	}
	u, err := m.requireMember(b.Unit)
	if err != nil {
		return err
	}
	return firstError(
		refuseIf(!r.Method.Secret() || !r.Follows, ErrWrongMethod),
		refuseIf(r.Issued == nil, ErrIssuedFirst),
		refuseIf(u.Status != Present, ErrUnitAway, u.Name),
		refuseIf(!m.HasVote(u), ErrNoVote, u.Name),
		refuseIf(slices.Contains(r.Interested, b.Unit), ErrInterested, u.Name),
		refuseIf(r.ballotPaperHolders(m)[b.Unit], ErrHasPaper, u.Name),
	)
}

func (b PaperHanded) checkCanApplyOnLoad(m *Meeting) error {
	r, err := m.requireEditableBallotCount(b.Round)
	if err != nil {
		return err
	}
	return firstError(errorOf(m.requireMember(b.Unit)), refuseIf(r.Issued == nil, ErrIssuedFirst))
}

func (b PaperHanded) apply(m *Meeting, _ Event) {
	for _, r := range m.OnSheet(m.Round(b.Round)) {
		voters := r.electorateSet()
		voters[b.Unit] = true
		if r.Rule.Weighted {
			r.addProxiesHeldByLateArrival(m, b.Unit)
		}
		r.changeVotersAfterPapersIssued(m, voters, 1)
	}
}
