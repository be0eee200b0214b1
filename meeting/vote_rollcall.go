package meeting

import (
	"slices"
	"time"

	"thuky/meeting/tally"
)

// UnitVote holds a member's answers in a roll-call vote (gọi tên), and how
// often they changed them.
type UnitVote struct {
	Unit    ID
	Marks   tally.Marks // one per candidate: agree, disagree, or none for an abstention
	Asked   []bool      // one per candidate: whether the member answered, even by abstaining
	Changes int
}

// VoteCast records a member's answers on all candidates of a roll call at once.
// They can be changed until the result is declared.
type VoteCast struct {
	Round ID          `json:"round"`
	Unit  ID          `json:"unit"`
	Marks tally.Marks `json:"marks"`
}

// AnswerGiven records a member's answer on one candidate of a roll call. It can
// be changed until the result is declared.
type AnswerGiven struct {
	Round     ID         `json:"round"`
	Unit      ID         `json:"unit"`
	Candidate ID         `json:"candidate"`
	Mark      tally.Mark `json:"mark"` // agree, disagree, or none for an abstention
}

// ConsensusAsked records whether the meeting agreed when the chair asked for
// consensus, without a count. For a motion it can also record the chair's
// judgement of an uncounted show of hands.
type ConsensusAsked struct {
	Round  ID   `json:"round"`
	Agreed bool `json:"agreed"` // the meeting agreed (nhất trí)
}

var (
	_ = registerEvent[VoteCast]()
	_ = registerEvent[AnswerGiven]()
	_ = registerEvent[ConsensusAsked]()
)

// Vote returns a member's answers in a roll call, or nil if they have not
// answered.
func (r *Round) Vote(unit ID) *UnitVote {
	if len(r.voteIndex) != len(r.Votes) { // The caller built the Round itself.
		return pointerByID(r.Votes, unit)
	}
	if i, ok := r.voteIndex[unit]; ok {
		return &r.Votes[i]
	}
	return nil
}

// addVote stores a member's first answer in a roll-call vote, and returns the
// stored entry.
func (r *Round) addVote(v UnitVote) *UnitVote {
	if r.voteIndex == nil {
		r.voteIndex = map[ID]int{}
	}
	r.voteIndex[v.Unit] = len(r.Votes)
	r.Votes = append(r.Votes, v)
	return &r.Votes[len(r.Votes)-1]
}

// updateVotersAfterAnswer updates the list of voters after a member has
// answered in the roll-call vote r. If the member was already a voter, nothing
// changes, so the member list is not scanned again.
func (m *Meeting) updateVotersAfterAnswer(r *Round, unit ID) {
	if !r.voterSet[unit] || len(m.OpenRounds()) > 1 {
		m.updateVoters()
	}
}

// Answered reports whether, in a roll-call vote, a member has voted on the
// candidate at the given index.
func (r *Round) Answered(unit ID, candidate int) bool {
	v := r.Vote(unit)
	return v != nil && v.Asked[candidate]
}

// Unanswered returns the number of answers missing from a roll call, over all
// voters and candidates. They count as abstentions. If r takes one answer,
// it counts each voter once.
func (r *Round) Unanswered() int {
	if r.TakesOneAnswer() {
		return countFunc(r.RollCallVoters(), func(u ID) bool { return r.Vote(u) == nil })
	}

	n := 0
	for i := range r.Candidates {
		n += r.UnansweredOn(i)
	}
	return n
}

// UnansweredOn returns the number of voters in a roll call who have not yet
// voted on the candidate at the given index. It excludes members who may not
// vote on that candidate.
func (r *Round) UnansweredOn(candidate int) int {
	return countFunc(r.Called(candidate), func(u ID) bool { return !r.Answered(u, candidate) })
}

// Called returns the members whose votes count, in a roll call, for the
// candidate at the given index. It omits those who may not vote on that
// candidate or were not present to do so.
func (r *Round) Called(candidate int) []ID {
	return slices.DeleteFunc(r.RollCallVoters(), func(u ID) bool {
		return r.Recused(u, r.Candidates[candidate]) || r.Missed(u, candidate)
	})
}

// Missed reports whether a voter in a roll call missed the vote on the
// candidate at the given index. That is so if they have not voted on that
// candidate, are not represented, and either left or arrived after the roll call
// began.
func (r *Round) Missed(unit ID, candidate int) bool {
	arrivedLate := r.Follows && slices.Contains(r.absentAtOpening, unit)
	away := (arrivedLate || slices.Contains(r.Left, unit) || slices.Contains(r.departedPrincipals, unit)) &&
		!r.canAnswerForAbsentMember(unit)
	return away && !r.Answered(unit, candidate) && !r.Recused(unit, r.Candidates[candidate])
}

// MayAnswer reports whether, in a roll call, a member may vote on the candidate
// at the given index. They must be present, however late they arrived, be
// represented by a holding, or be correcting an earlier answer. In a reopened
// count, only the answers of those who took part can be corrected.
func (m *Meeting) MayAnswer(r *Round, unit ID, candidate int) bool {
	if r.Reopened != nil {
		return slices.Contains(r.Electorate, unit) || r.ProxyOrPostalMethodOf(unit) != ""
	}
	if !r.Follows {
		return slices.Contains(r.Electorate, unit)
	}
	takesPart := m.Unit(unit).Status == Present && !slices.Contains(r.Interested, unit) && m.HasVote(m.Unit(unit))
	return takesPart || r.canAnswerForAbsentMember(unit) || r.Answered(unit, candidate)
}

// Recused reports whether a member is barred from voting on the candidate c,
// because the member is that candidate and the rule forbids voting on oneself.
func (r *Round) Recused(unit ID, c Candidate) bool { return r.Recuse && c.Unit != "" && c.Unit == unit }

// Recusals returns the number of voters who may not vote on the candidate c. It
// is 1 if the rule forbids voting on oneself and the candidate is a voter in
// the room, and 0 otherwise.
func (r *Round) Recusals(c Candidate) int {
	if r.Recuse && c.Unit != "" && slices.Contains(r.Electorate, c.Unit) {
		return 1
	}
	return 0
}

// withAbsentNominees returns the totals with the Away field set for each
// candidate who is an absent member, if the rule forbids voting on oneself.
// Like a candidate who is present, they are then left out of the total for
// their own majority. Present and absent candidates thus need the same number
// of votes.
func (r *Round) withAbsentNominees(t tally.Totals) tally.Totals {
	t.Names = slices.Clone(t.Names)
	for i, c := range r.Candidates {
		if i < len(t.Names) {
			t.Names[i].Away = r.absentNomineeCount(c)
		}
	}
	return t
}

// absentNomineeCount returns 1 if the candidate is a member who is not in the
// room and the rule forbids voting on oneself. It returns 0 otherwise.
func (r *Round) absentNomineeCount(c Candidate) int {
	recused := r.Recuse && r.Alike && c.Unit != ""
	if recused && r.Recusals(c) == 0 && r.countsAsMember(c.Unit) {
		return 1
	}
	return 0
}

// rollCallTotals adds up the answers of a roll call. A voter who has not
// answered counts as abstaining.
func (r *Round) rollCallTotals() tally.Totals {
	t := tally.Totals{Returned: r.Voters(), Valid: r.Voters(), Names: make([]tally.Votes, len(r.Candidates))}
	for i, c := range r.Candidates {
		n := tally.Votes{
			Recused: r.Recusals(c), Gone: len(r.Electorate) + len(r.Holdings) - len(r.Called(i)) - r.Recusals(c),
		}
		for _, v := range r.Votes {
			switch v.Marks[i] {
			case tally.Agree:
				n.Agree++
			case tally.Disagree:
				n.Disagree++
			}
		}
		n.None = t.Valid - n.Agree - n.Disagree - n.Recused - n.Gone
		if r.TakesOneAnswer() {
			n = withOnlyVotesFor(n)
		}
		t.Names[i] = n
	}

	t.Voted = r.membersVotingOnRivals()
	return t
}

// consensusVerdict returns the verdict of a vote in which the meeting accepts or
// rejects all candidates at once.
func (r *Round) consensusVerdict() tally.Verdict {
	return r.uncountedVerdict(func(Candidate) bool { return r.Consensus != nil && *r.Consensus })
}

// uncountedVerdict returns the verdict of a vote decided without a count, given a
// function that reports who wins. All its vote counts are zero.
func (r *Round) uncountedVerdict(wins func(Candidate) bool) tally.Verdict {
	v := tally.Verdict{
		Title:          r.Subject,
		InvalidReasons: map[string]int{},
		Balanced:       true,
		Problems:       []string{},
		Names:          make([]tally.NameResult, len(r.Candidates)),
		Elected:        []string{},
		Tied:           []string{},
		Status:         tally.Decided,
	}
	for i, c := range r.Candidates {
		yes := wins(c)
		v.Names[i] = tally.NameResult{Name: c.Name, Passes: yes, Elected: yes}
		if yes {
			v.Elected = append(v.Elected, c.Name)
		}
	}
	if open := min(r.Rule.Quota, len(r.Candidates)) - len(v.Elected); open > 0 {
		v.Open, v.Status = open, tally.Short
	}
	return v
}

// Kind returns the name and version of the event in the record.
func (VoteCast) Kind() string { return "vote-cast/1" }

func (b VoteCast) check(m *Meeting, _ time.Time) error {
	r, u, err := m.requireRollCallVoter(b.Round, b.Unit)
	if err == nil {
		err = r.checkMarks(b.Marks)
	}
	if err != nil {
		return err
	}
	for i, mark := range b.Marks {
		recused := r.Recused(b.Unit, r.Candidates[i])
		err := firstError(
			refuseIf(mark == tally.BothBoxes, ErrRange, mark),
			refuseIf(recused && mark != tally.None, ErrRecused, u.Name),
			refuseIf(!recused && !m.MayAnswer(r, b.Unit, i), ErrUnitAway, u.Name),
		)
		if err != nil {
			return err
		}
	}
	old := r.Vote(b.Unit)
	return firstError(
		refuseIf(r.TakesOneAnswer() && countInFavour(b.Marks) > 1, errOneAnswer, u.Name),
		refuseIf(old != nil && slices.Equal(old.Marks, b.Marks), ErrNoChange),
	)
}

// requireRollCallVoter returns the open roll-call vote and the member with the
// given IDs. It returns an error unless that member may vote in it now.
func (m *Meeting) requireRollCallVoter(round, unit ID) (*Round, *Unit, error) {
	r, err := m.requireActiveRound(round)
	if err != nil {
		return nil, nil, err
	}
	u, err := m.requireMember(unit)
	if err != nil {
		return nil, nil, err
	}
	called := (r.Follows && u.Status == Present) || slices.Contains(r.Electorate, unit) ||
		r.ProxyOrPostalMethodOf(unit) != ""
	return r, u, firstError(
		refuseIf(r.Method != RollCallVote, ErrWrongMethod),
		refuseIf(slices.Contains(r.Interested, unit), ErrInterested, u.Name),
		refuseIf(!m.HasVote(u), ErrNoVote, u.Name),
		refuseIf(!called, ErrUnitAway, u.Name),
	)
}

func (b VoteCast) checkCanApplyOnLoad(m *Meeting) error {
	r, err := m.requireOpenRound(b.Round)
	if err != nil {
		return err
	}
	return firstError(errorOf(m.requireMember(b.Unit)), r.checkMarks(b.Marks))
}

func (b VoteCast) apply(m *Meeting, _ Event) {
	r := m.Round(b.Round)
	if old := r.Vote(b.Unit); old != nil {
		// A first answer on another candidate does not count as a change, and
		// neither does the correction of a wrong entry.
		for i, mark := range old.Marks {
			if (mark != tally.None || r.TakesOneAnswer()) && mark != b.Marks[i] && r.isInProgress() {
				old.Changes++
				break
			}
		}
		old.Marks = b.Marks
		return
	}
	asked := make([]bool, len(b.Marks))
	for i := range asked {
		asked[i] = true
	}
	r.addVote(UnitVote{Unit: b.Unit, Marks: b.Marks, Asked: asked})
	m.updateVotersAfterAnswer(r, b.Unit)
}

// Kind returns the name and version of the event in the record.
func (AnswerGiven) Kind() string { return "answer-given/1" }

func (b AnswerGiven) check(m *Meeting, _ time.Time) error {
	r, u, err := m.requireRollCallVoter(b.Round, b.Unit)
	if err != nil {
		return err
	}
	at := indexByID(r.Candidates, b.Candidate)
	if at < 0 {
		return refuse(ErrUnknown, b.Candidate)
	}
	same := r.Answered(b.Unit, at) && r.Vote(b.Unit).Marks[at] == b.Mark
	return firstError(
		refuseIf(b.Mark > tally.Disagree, ErrRange, b.Mark),
		refuseIf(r.Recused(b.Unit, r.Candidates[at]), ErrRecused, u.Name),
		refuseIf(!m.MayAnswer(r, b.Unit, at), ErrUnitAway, u.Name),
		refuseIf(same, ErrNoChange),
		refuseIf(r.TakesOneAnswer() && r.ExceedsChoices(b), errOneAnswer, u.Name),
	)
}

func (b AnswerGiven) checkCanApplyOnLoad(m *Meeting) error {
	r, err := m.requireOpenRound(b.Round)
	if err != nil {
		return err
	}
	return firstError(
		errorOf(m.requireMember(b.Unit)),
		refuseIf(indexByID(r.Candidates, b.Candidate) < 0, ErrUnknown, b.Candidate),
	)
}

func (b AnswerGiven) apply(m *Meeting, _ Event) {
	r := m.Round(b.Round)
	at, n := indexByID(r.Candidates, b.Candidate), len(r.Candidates)
	v := r.Vote(b.Unit)
	if v == nil {
		v = r.addVote(UnitVote{Unit: b.Unit, Marks: make(tally.Marks, n), Asked: make([]bool, n)})
	}
	if v.Asked[at] && r.isInProgress() {
		v.Changes++
	}
	v.Marks, v.Asked = slices.Clone(v.Marks), slices.Clone(v.Asked)
	v.Marks[at], v.Asked[at] = b.Mark, true
	m.updateVotersAfterAnswer(r, b.Unit)
}

// Kind returns the name and version of the event in the record.
func (ConsensusAsked) Kind() string { return "consensus-asked/1" }

func (b ConsensusAsked) check(m *Meeting, _ time.Time) error {
	r, err := m.requireActiveRound(b.Round)
	if err != nil {
		return err
	}
	same := r.Consensus != nil && *r.Consensus == b.Agreed && slices.Equal(m.Asked(r).Electorate, r.Electorate)
	seen := r.Method == ShowOfHands && r.IsMotion()
	return firstError(refuseIf(r.Method != Consensus && !seen, ErrWrongMethod), refuseIf(same, ErrNoChange))
}

func (b ConsensusAsked) checkCanApplyOnLoad(m *Meeting) error {
	return errorOf(m.requireOpenRound(b.Round))
}

func (b ConsensusAsked) apply(m *Meeting, _ Event) {
	r := m.Round(b.Round)
	*r = *m.Asked(r)
	r.Consensus, r.Totals = &b.Agreed, nil
}
