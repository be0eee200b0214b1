package meeting

import (
	"slices"
	"time"

	"thuky/meeting/lang"
	"thuky/meeting/tally"
)

// The code below has the rules about voters that apply to every method of voting. The rules for
// each method follow them.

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

// isPresentToVote reports whether the member u is present and may vote in r.
func (r *Round) isPresentToVote(u *Unit) bool { return u.Status == Present && r.countsAsMember(u.ID) }

// membersPresent returns the result of isPresentToVote for each member.
func (r *Round) membersPresent(m *Meeting) map[ID]bool {
	present := make(map[ID]bool, len(m.Units))
	for _, u := range m.Units {
		present[u.ID] = r.isPresentToVote(u)
	}
	return present
}

// among returns a function that reports whether a member is in the set.
func among(members map[ID]bool) func(*Unit) bool { return func(u *Unit) bool { return members[u.ID] } }

// latestVoters returns the vote that most likely has the voters whom r is about to get: r itself
// if it has any, or else the vote before it. Sharing its list keeps a meeting of many votes and
// many members quick to replay.
func (r *Round) latestVoters(m *Meeting) *Round {
	if r.Electorate != nil || len(m.Rounds) == 0 {
		return r
	}
	return m.Rounds[len(m.Rounds)-1]
}

// setVoters sets the voters in the room to the given members, and keeps the
// holdings.
func (r *Round) setVoters(m *Meeting, voters map[ID]bool) {
	r.setElectorate(m, among(voters))
	r.updateCardsAndVoteTotals(m)
}

// setElectorate sets the voters in the room to the members for whom isVoter returns true, and
// updates the vote's numbers of members and voters. It does not update the cards.
func (r *Round) setElectorate(m *Meeting, isVoter func(*Unit) bool) {
	likely, voters, others := r.latestVoters(m).Electorate, 0, 0
	var different []ID // nil while the voters so far are likely[:voters]
	r.Left = nil
	for _, u := range m.Units {
		if !isVoter(u) {
			if r.countsAsMember(u.ID) {
				others++
			}
			continue
		}
		if different != nil {
			different = append(different, u.ID)
		} else if voters == len(likely) || likely[voters] != u.ID {
			different = append(append(make([]ID, 0, len(m.Units)), likely[:voters]...), u.ID)
		}
		if u.Status != Present {
			r.Left = append(r.Left, u.ID)
		}
		voters++
	}
	r.Electorate, r.Members = slices.Clip(different), r.unlisted+voters+others
	if different == nil && voters > 0 {
		r.Electorate = likely[:voters:voters]
	}
	r.Present = len(r.Electorate) + r.unnamedVoters
	r.updateAbsentVoterCounts()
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
	voters := make(map[ID]bool, len(r.Electorate))
	for _, id := range r.Electorate {
		voters[id] = true
	}
	return voters
}

// MembersOutside returns the members of m who are not in the Electorate of the vote r, in order.
func (m *Meeting) MembersOutside(r *Round) (others []*Unit) {
	rest := r.Electorate // it is in member order, and a set of it is slow to build
	for _, u := range m.Units {
		if len(rest) > 0 && rest[0] == u.ID {
			rest = rest[1:]
		} else {
			others = append(others, u)
		}
	}
	if len(rest) == 0 {
		return others
	}

	voters := r.electorateSet() // m lacks one of them, as a view from LeavingOut may
	return filter(others, func(u *Unit) bool { return !voters[u.ID] })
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

// The rules below are for a vote whose attendance comes from a head count, so
// that some voters have no name or a total is unknown.

// updateUnlistedMemberCounts stores in the vote r how many people are known
// only from the head count, and not by name. r.unlisted counts the members who
// are not on the member list. r.unnamedVoters counts the voters who are present
// but not marked present by name.
//
// In a roll call r.unnamedVoters is 0, because only named people can be asked.
func (r *Round) updateUnlistedMemberCounts(m *Meeting) {
	if len(m.HeadCounts) == 0 && !m.printsAsTyped { // the member list says everything
		r.unlisted, r.unnamedVoters, r.Unknown = 0, 0, m.lastHeadCount().UnknownTotals()
		return
	}
	t := m.Turnout()
	listed, marked := m.countListedVoters(rightNow, nil)
	r.unlisted, r.unnamedVoters, r.Unknown = t.Members-listed, t.Present-marked, t.Unknown
	if r.Method == RollCallVote && r.unnamedVoters > 0 {
		r.unnamedVoters, r.Unknown.Present = 0, true
	}
}

// checkAttendanceKnownForRule returns an error if the voting rule needs
// attendance details that have not been entered. For example, a rule that
// requires a majority of the members present needs to know how many are
// present.
func (m *Meeting) checkAttendanceKnownForRule(rule *Rule) error {
	if rule == nil || rule.Method == Consensus || (len(m.HeadCounts) == 0 && !m.printsAsTyped) {
		return nil
	}
	trial := Round{Method: rule.Method}
	trial.updateUnlistedMemberCounts(m)
	_, marked := m.countListedVoters(rightNow, nil)
	lacksTotal := trial.Unknown.HasUnknownTotal(rule.Base)
	// If the head count has the total, a roll call lacks only the names of those counted.
	isOnlyCounted := lacksTotal && !m.Turnout().Unknown.HasUnknownTotal(rule.Base)
	lacksNames := marked == 0 || isOnlyCounted
	return firstError(
		refuseIf(rule.Method == RollCallVote && lacksNames, ErrNoNamesToCall),
		refuseIf(lacksTotal, ErrBaseUnknown),
	)
}

// IsShowOfHandsWithUnknownTurnout reports whether r is a show of hands at which
// nobody counted the members present. Its result then cannot say how many did
// not vote.
func (r *Round) IsShowOfHandsWithUnknownTurnout() bool {
	return r.Method == ShowOfHands && r.Unknown.Present
}

// countHandsWithUnknownTurnout returns the result of a show of hands at which
// nobody knows how many members are present. If the voting rule sets no minimum
// share of the votes, the result omits percentages. They would depend on the
// unknown number.
func (r *Round) countHandsWithUnknownTurnout(t tally.Totals) (tally.Verdict, error) {
	for i, n := range t.Names {
		t.Names[i].Gone = max(0, t.Valid-n.Agree-n.Disagree-n.None-n.Recused-n.Uncounted)
	}
	v, err := tally.OfTotals(r.Subject, r.Rule, r.voterCounts(), Names(r.Candidates), t)
	if r.Rule.Threshold.Num == 0 {
		for i := range v.Names {
			v.Names[i].Percent = ""
		}
	}
	return v, err
}

// clearUnknownAttendanceTotals returns a copy of h, the attendance totals for
// the vote r, with the unknown totals set to nil. In a roll-call vote, the
// numbers of members present and of voters are always kept.
func (r *Round) clearUnknownAttendanceTotals(h tally.Heads) tally.Heads {
	if r.Unknown.Members {
		h.Members = nil
	}
	if r.Unknown.Present && r.Method != RollCallVote {
		h.Present, h.Voters = nil, nil
	}
	return h
}

// These errors reject a vote for which too little is known about the attendance.
var (
	ErrNoNamesToCall = newUserError("a roll call needs names", lang.Text{
		"Gọi tên thì cần có tên. Hãy thêm và điểm danh người biểu quyết, hoặc chọn cách khác.",
		"A roll call needs names. Add the voters and mark them present, or choose another method.",
	})
	ErrBaseUnknown = newUserError("the base of the majority is unknown", lang.Text{
		"Chưa biết tổng số để tính tỷ lệ này. Hãy nhập số đếm ở màn hình điểm danh, hoặc tính theo số phiếu.",
		"This majority needs a total that you have not given. Add it to the head count, or use the votes cast.",
	})
)

// A voterList is the part of a [counter] that says who takes part in a vote. The
// voters of an open vote follow the attendance, in record order, until they are
// fixed. The holdings that count are fixed at the same time.
type voterList interface {
	// chooseVoters sets the voters and holdings of r from the attendance.
	chooseVoters(m *Meeting, r *Round)
	// areVotersFixed reports whether arrivals and departures no longer change
	// who votes in r.
	areVotersFixed(r *Round) bool
	// updateFixedVoters notes a change of attendance once the voters are fixed.
	updateFixedVoters(m *Meeting, r *Round)
	// hasVoted reports whether it is too late to leave the member u out of r.
	hasVoted(m *Meeting, r *Round, u *Unit) bool
	// removeFixedVoter leaves out a member who has not voted, once the voters
	// are fixed.
	removeFixedVoter(m *Meeting, r *Round, member ID)
	// takesHoldings reports whether proxies and votes by post take part at all.
	takesHoldings() bool
	// checkHolding returns an error if the proxy or vote by post h cannot be
	// counted.
	checkHolding(m *Meeting, h Holding) error
}

// votersInRoom are those present at the first entry, with the holdings then in
// force. Entering a show of hands again uses those present then. For a poll, see
// [PollCardsUpdated].
type votersInRoom struct{}

func (votersInRoom) chooseVoters(m *Meeting, r *Round) {
	r.updateNonVoters(m, nil)
	r.updateUnlistedMemberCounts(m)
	r.Holdings = nil
	r.setElectorate(m, r.isPresentToVote)
	r.setHoldings(m, r.countableHoldings(m))
}

func (votersInRoom) areVotersFixed(r *Round) bool { return r.Counted() }

func (votersInRoom) updateFixedVoters(m *Meeting, r *Round) { r.updateDepartedVoters(m) }

func (votersInRoom) hasVoted(m *Meeting, r *Round, u *Unit) bool {
	return r.Counted() && r.ballotPaperHolders(m)[u.ID]
}

// removeFixedVoter does nothing, because every fixed voter has voted.
func (votersInRoom) removeFixedVoter(*Meeting, *Round, ID) {}

func (votersInRoom) takesHoldings() bool { return true }

func (votersInRoom) checkHolding(*Meeting, Holding) error { return nil }

// votersAsked are those present when the chair asks whether all agree. Nobody
// answers for an absent member.
type votersAsked struct{ votersInRoom }

func (votersAsked) takesHoldings() bool { return false }

func (votersAsked) checkHolding(*Meeting, Holding) error { return refuse(ErrWrongMethod) }

// votersWithPapers are those who got a ballot paper: members present when the
// papers were issued, and latecomers who were handed one.
type votersWithPapers struct{ votersInRoom }

func (votersWithPapers) areVotersFixed(r *Round) bool { return r.Issued != nil }

// updateFixedVoters drops any voter who has since been marked absent. They were
// listed by mistake, and cannot have got a ballot paper.
func (votersWithPapers) updateFixedVoters(m *Meeting, r *Round) {
	voters := map[ID]bool{}
	for _, id := range r.Electorate {
		voters[id] = slices.Contains([]Status{Present, Left}, m.Unit(id).Status)
	}
	r.setVoters(m, voters)
}

// hasVoted is also true if removeFixedVoter would leave a proxy or vote by post
// of the member in the count.
func (l votersWithPapers) hasVoted(m *Meeting, r *Round, u *Unit) bool {
	isOwn := func(h Holding) bool { return m.proxyOrPostalVoterID(h) == u.ID }
	return l.votersInRoom.hasVoted(m, r, u) || (l.keepsHoldings(r, u) && slices.ContainsFunc(r.Holdings, isOwn))
}

// removeFixedVoter reduces the number of ballot papers issued by one if the
// member had a paper. Their proxies and votes by post leave the vote too.
func (l votersWithPapers) removeFixedVoter(m *Meeting, r *Round, member ID) {
	voters := r.electorateSet()
	hadPaper := r.ballotPaperHolders(m)[member] && *r.Issued >= r.Voters()
	delete(voters, member)
	r.Interested = append(r.Interested, member)
	if !l.keepsHoldings(r, m.Unit(member)) {
		r.Holdings = filter(r.Holdings, func(h Holding) bool { return m.proxyOrPostalVoterID(h) != member })
	}
	var papers tally.Papers
	if hadPaper {
		papers = -1
	}
	r.changeVotersAfterPapersIssued(m, voters, papers)
}

// keepsHoldings reports whether the holdings of u stay in r when u is removed.
// They do if each member has one vote and u has arrived since voting by post or
// proxy. Stored records were counted in that way.
func (votersWithPapers) keepsHoldings(r *Round, u *Unit) bool {
	return !r.Rule.Weighted && u.Status == Present
}

// votersCalled are those present when a roll call opened, and anyone who has
// answered. A member who leaves before being called is absent. A latecomer
// counts for each candidate on which they answer. For absent members, see
// card_holding_vote.go.
type votersCalled struct{ votersInRoom }

func (votersCalled) chooseVoters(m *Meeting, r *Round) {
	r.updateNonVoters(m, r.nonMembers) // those who joined during the roll call
	r.updateUnlistedMemberCounts(m)
	voters, answered := r.membersPresent(m), r.proxyAndPostalVotesInRollCall()
	for _, late := range r.absentAtOpening {
		delete(voters, late)
	}
	for _, v := range r.Votes {
		voters[v.Unit] = true
	}
	for _, h := range answered {
		delete(voters, h.Principal.Unit)
	}
	r.Holdings = nil
	r.setElectorate(m, among(voters))
	r.voterSet = r.electorateSet()
	holdings, departed := m.holdingsInRollCall(r.countableHoldings(m), answered)
	r.departedPrincipals = departed
	r.setHoldings(m, holdings)
}

func (votersCalled) areVotersFixed(*Round) bool { return false }

func (votersCalled) hasVoted(m *Meeting, r *Round, u *Unit) bool {
	return r.Vote(u.ID) != nil && r.ballotPaperHolders(m)[u.ID]
}

func (votersCalled) checkHolding(m *Meeting, h Holding) error {
	return firstError(
		refuseIf(m.proxyOrPostalVoterID(h) == "", ErrHoldingsLeftOut),
		refuseIf(h.Part > 0, ErrPartInRollCall),
	)
}
