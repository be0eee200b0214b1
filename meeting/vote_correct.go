package meeting

import (
	"maps"
	"slices"
	"time"

	"thuky/meeting/ballot"
	"thuky/meeting/lang"
	"thuky/meeting/tally"
)

// CountReopened reopens the count of a declared vote, so that a wrong entry can
// be corrected. Nobody votes again: the voters stay as they were. The entries are
// corrected with the usual events, such as [PaperCorrected], and a further
// [RoundDeclared] stores the corrected verdict.
//
// It is allowed until the minutes are signed, unless a later vote depends on the
// result.
type CountReopened struct {
	Round  ID     `json:"round"`
	Reason string `json:"reason"`
}

// CountCorrection is a correction of a count after its result was declared.
type CountCorrection struct {
	Reason string
	Before *Round // the vote as it had been declared

	// These fields are set when the correction ends.
	At             time.Time
	AfterClose     bool // the meeting had closed
	ChangedOutcome bool // the result had to be declared again; see [Round.ChangesOutcome]
	Lapsed         bool // a tie-break, a succession or a decision on levels no longer fitted the result

	decisions []suspendedDecision
}

// suspendedDecision is a decision that is left out of Meeting.Decisions while the
// count behind it is corrected.
type suspendedDecision struct {
	*Decision
	earlier []ID // the decisions that preceded it
}

var _ = registerEvent[CountReopened]()

// Kind returns the name and version of the event in the record.
func (CountReopened) Kind() string { return "count-reopened/1" }

func (b CountReopened) check(m *Meeting, at time.Time) error {
	if err := b.checkCanApplyOnLoad(m); err != nil {
		return err
	}
	r := m.Round(b.Round)
	return firstError(m.checkNoLaterVoteReliesOn(r), checkReason(b.Reason), checkNotBefore(at, r.Ended))
}

func (b CountReopened) checkCanApplyOnLoad(m *Meeting) error {
	r, err := requireByID(m.Rounds, b.Round)
	if err != nil {
		return err
	}
	return firstError(refuseIf(r.State != Declared, errNotDeclared), refuseIf(r.Stated != nil, errNothingCounted))
}

func (b CountReopened) apply(m *Meeting, _ Event) {
	r := m.Round(b.Round)
	r.Reopened = &CountCorrection{Reason: b.Reason, Before: r.snapshot(), decisions: m.suspendDecisionsOn(r)}
	r.State, r.Ended, r.Verdict, r.Reason = Open, time.Time{}, tally.Verdict{}, ""
	r.Settlement, r.Declined, r.LevelDecisions = nil, nil, nil
	if motion := m.Round(r.Amends); motion != nil {
		m.applyFormalCorrections(motion)
	}
}

// snapshot returns a copy of r that corrections to the entries of r do not change.
func (r *Round) snapshot() *Round {
	c := *r
	c.Papers, c.Votes, c.Poll = slices.Clone(r.Papers), slices.Clone(r.Votes), slices.Clone(r.Poll)
	c.voteIndex = maps.Clone(r.voteIndex)
	for i := range c.Poll {
		c.Poll[i].Cards = maps.Clone(c.Poll[i].Cards)
	}
	if r.Second != nil {
		c.Second = new(*r.Second)
		c.Second.Papers = slices.Clone(r.Second.Papers)
	}
	return &c
}

// checkNoLaterVoteReliesOn returns an error that names a vote which was held on
// the strength of the result of r, if there is one.
func (m *Meeting) checkNoLaterVoteReliesOn(r *Round) error {
	relies := func(x *Round) bool { return x.State != Void && m.reliesOn(x, r) }
	later := findFunc(m.Rounds, relies)
	switch {
	case later == nil:
		return nil
	case !later.IsMotion() && later.Number > 1:
		return refuse(errLaterVoteRelies, lang.Text{"%s (lần %d)", "%s (round %d)"}.With(later.Subject, later.Number))
	}
	return refuse(errLaterVoteRelies, later.Subject)
}

// reliesOn reports whether the result of r determined the wording or the
// candidates of the vote x.
func (m *Meeting) reliesOn(x, r *Round) bool {
	switch {
	case x.ID == r.Amends:
		return x.State != Open || x.Counted() || x.Issued != nil
	case x.Election == r.Election:
		isSameSeries := !r.IsMotion() || (r.Amends != "" && x.Amends == r.Amends && x.State != Dropped)
		return isSameSeries && x.Number > r.Number
	case x.IsMotion() || r.IsMotion():
		return false
	}
	e := m.Election(x.Election)
	return e.From == r.Election || slices.ContainsFunc(e.Nominees, func(n *Nominee) bool {
		return n.TookOtherPost && m.wasDeclaredWinner(r, n)
	})
}

// wasDeclaredWinner reports whether the nominee n, who may be on any list, won a
// seat in r. If the count of r is reopened, the earlier declaration decides.
func (m *Meeting) wasDeclaredWinner(r *Round, n *Nominee) bool {
	if r.Reopened != nil {
		r = r.Reopened.Before
	}
	nominee, winners := Candidate{n.ID, m.NomineeName(n), n.Unit}, r.Winners()
	return slices.ContainsFunc(r.Candidates, func(c Candidate) bool {
		return slices.Contains(winners, c.Name) && nominee.isSameAs(c)
	})
}

// correctsCount reports whether b is one of the events with which a reopened
// count is corrected and completed.
func correctsCount(b Body) bool {
	switch b.(type) {
	case CountReopened, PapersIssued, PaperSealed, PaperCorrected, TotalsEntered, VoteCast, AnswerGiven, ConsensusAsked,
		CardVoted, RemainingVotesAssigned, PollTotalled, ConflictedVotesCounted, CastingVoteGiven, LotDrawn,
		CastingVoteAllowed, MajorityChosen, RoundDeclared:
		return true
	}
	return false
}

// checkNoCorrectionPending returns an error if b must wait until a reopened count
// has been corrected: it closes the meeting, signs the minutes, or does anything
// else to that vote or its ballot paper.
func (m *Meeting) checkNoCorrectionPending(b Body) error {
	for _, r := range m.Rounds {
		if r.Reopened == nil || correctsCount(b) {
			continue
		}
		_, closes := b.(Closed)
		_, signs := b.(MinutesSigned)
		if closes || signs || slices.Contains(m.OnSheet(r), m.RoundOf(b)) {
			return refuse(errCorrectionPending, r.Subject)
		}
	}
	return nil
}

// ChangesOutcome reports whether v, a corrected count of the reopened vote r,
// changes what was carried, who won or tied, or anyone's grade. It reports false
// if r has not been reopened. Figures are the outcome only of a vote that reports
// nothing else, such as a vote of confidence.
func (r *Round) ChangesOutcome(v tally.Verdict) bool {
	if r.Reopened == nil {
		return false
	}
	before := r.Reopened.Before
	was := before.Verdict
	if grader, ok := ballot.GradedBallotTypeOf(r.Rule); ok {
		if grader.Levels() == nil {
			return was.Detail != v.Detail
		}
		return !slices.Equal(grader.Grades(was), grader.Grades(v))
	}
	sameWinners := slices.Equal(slices.Sorted(slices.Values(was.Elected)), slices.Sorted(slices.Values(v.Elected)))
	return !sameWinners || !before.leavesSameSeatsOpen(v) || !before.keepsRunnersUp(v)
}

// leavesSameSeatsOpen reports whether the result v leaves the same seats to be
// settled, among the same candidates, as the declared result of r. A tie below the
// pass mark matters only if it was broken, so that stored corrections keep their effect.
func (r *Round) leavesSameSeatsOpen(v tally.Verdict) bool {
	was := r.Verdict
	hasSameTie := slices.Equal(was.Tied, v.Tied)
	if was.Status == tally.Short && r.Settlement != nil && r.Settlement.Way != LeaveOpen {
		hasSameTie = slices.Equal(r.TiedIn(was), r.TiedIn(v))
	}
	return was.Open == v.Open && hasSameTie && r.Rejects(was) == r.Rejects(v)
}

// keepsRunnersUp reports whether each candidate who took a declined seat after r
// would also have been next in line under the result v.
func (r *Round) keepsRunnersUp(v tally.Verdict) bool {
	seated := slices.Clone(r.withTieBreakWinners(v).Elected)
	for _, d := range r.Declined {
		i := indexByID(r.Candidates, d.Next.ID)
		if i < 0 {
			continue
		}
		seated = append(seated, d.Next.Name)
		isRival := func(n tally.NameResult) bool {
			return n.Passes && n.Agree >= v.Names[i].Agree && !slices.Contains(seated, n.Name)
		}
		if !v.Names[i].Passes || slices.ContainsFunc(v.Names, isRival) {
			return false
		}
	}
	return true
}

// finishCorrection ends the correction of r, which has just been given its
// corrected verdict. The vote keeps the time and number of its first declaration.
func (m *Meeting) finishCorrection(r *Round, e Event) {
	c := *r.Reopened
	c.At, c.AfterClose, c.ChangedOutcome = e.Occurred, m.Phase() == Ended, r.ChangesOutcome(r.Verdict)
	m.restoreDecisions(c.decisions)
	r.Reopened, r.Ended, c.decisions = nil, c.Before.Ended, nil
	r.Settlement, r.Declined, r.LevelDecisions = c.Before.Settlement, c.Before.Declined, c.Before.LevelDecisions
	if c.ChangedOutcome {
		c.Lapsed = m.reviseLaterDecisions(r, c)
		m.followNewOutcome(r, e)
	}
	if c.ChangedOutcome || !r.hasSameEntries(c.Before) {
		r.CountCorrections = append(slices.Clip(r.CountCorrections), c)
	}
}

// hasSameEntries reports whether nothing in the count of r differs from before.
func (r *Round) hasSameEntries(before *Round) bool {
	sameVerdict, _ := samePayload(RoundDeclared{Verdict: r.Verdict}, RoundDeclared{Verdict: before.Verdict})
	samePapers := slices.EqualFunc(r.Papers, before.Papers, haveSameContent)
	sameAnswers := slices.EqualFunc(r.Votes, before.Votes, func(a, b UnitVote) bool {
		return slices.Equal(a.Marks, b.Marks)
	})
	sameCards := slices.EqualFunc(r.Poll, before.Poll, func(a, b PollLine) bool { return maps.Equal(a.Cards, b.Cards) })
	sameVotes := samePapers && sameAnswers && sameCards
	return sameVerdict && sameVotes && r.InterestedVotes == before.InterestedVotes
}

// reviseLaterDecisions keeps those decisions on the result of r that still fit it
// after the correction c. It reports whether any has lapsed.
func (m *Meeting) reviseLaterDecisions(r *Round, c CountCorrection) (lapsed bool) {
	before := c.Before
	if !before.leavesSameSeatsOpen(r.Verdict) {
		r.Settlement = nil
		for _, d := range m.Decisions {
			if d.Round == r.ID && d.Settles {
				d.Struck = c.Reason
			}
		}
	}
	r.LevelDecisions = filter(r.LevelDecisions, func(d LevelDecision) bool {
		return before.keepsGradesOf(d.Levels, r.Verdict)
	})
	m.reapplyDeclines(r)
	return r.Settlement != before.Settlement || len(r.LevelDecisions) < len(before.LevelDecisions) ||
		!slices.Equal(r.Declined, before.Declined)
}

// keepsGradesOf reports whether the result v gives each of the candidates the
// grade that the graded vote r gave them, or leaves them in the same tie.
func (r *Round) keepsGradesOf(candidates []CandidateLevel, v tally.Verdict) bool {
	grader, _ := ballot.GradedBallotTypeOf(r.Rule)
	was, now := grader.Grades(r.Verdict), grader.Grades(v)
	return !slices.ContainsFunc(candidates, func(l CandidateLevel) bool {
		i := indexByID(r.Candidates, l.Candidate)
		return was[i] != now[i] || (was[i] == 0 && !r.leavesSameSeatsOpen(v))
	})
}

// reapplyDeclines applies the declines of r to its corrected result. A decline
// remains if its candidate still wins. A seat that was to go to the runner-up goes
// to the new runner-up, or stays open if there is none.
func (m *Meeting) reapplyDeclines(r *Round) {
	declines := r.Declined
	r.Declined = nil
	for _, d := range declines {
		if indexByID(m.Winners(m.Election(r.Election)), d.By.ID) < 0 {
			continue
		}
		if d.Then == NextInVotes {
			d.Next = m.RunnerUp(r)
			if d.Next.ID == "" {
				d.Then = StaysOpen
			}
		}
		r.Declined = append(r.Declined, d)
	}
}

// followNewOutcome updates the action and the lists of nominees that depend on the
// outcome of r, which a correction has changed.
func (m *Meeting) followNewOutcome(r *Round, e Event) {
	if task := m.Task(r.ID); task != nil && !r.Carried() {
		m.Actions = removeByID(m.Actions, task.ID)
	}
	election := m.Election(r.Election)
	if election == nil {
		return
	}
	m.restoreDroppedNominees()
	switch {
	case !r.Renominates():
		election.closeAfterLastRound()
	case r.votedToReopen() || len(m.remainingCandidates(election)) == 0:
		m.reopenNominations(election, e)
	}
}

// suspendDecisionsOn removes and returns the decisions that hold the result of r.
func (m *Meeting) suspendDecisionsOn(r *Round) (suspended []suspendedDecision) {
	var earlier []ID
	for _, d := range m.Decisions {
		if d.Round == r.ID {
			suspended = append(suspended, suspendedDecision{d, slices.Clone(earlier)})
		}
		earlier = append(earlier, d.ID)
	}
	m.Decisions = filter(m.Decisions, func(d *Decision) bool { return d.Round != r.ID })
	return suspended
}

// restoreDecisions puts suspended decisions back in their places.
func (m *Meeting) restoreDecisions(suspended []suspendedDecision) {
	for _, s := range suspended {
		at := countFunc(m.Decisions, func(d *Decision) bool {
			return slices.Contains(s.earlier, d.ID) || (d.Number > 0 && d.Number < s.Number)
		})
		m.Decisions = slices.Insert(m.Decisions, at, s.Decision)
	}
}

// allDecisions returns the meeting's decisions, followed by any that are deleted or
// suspended.
func (m *Meeting) allDecisions() []*Decision {
	all := append(slices.Clip(m.Decisions), m.deleted.decisions...)
	for _, r := range m.Rounds {
		if r.Reopened == nil {
			continue
		}
		for _, s := range r.Reopened.decisions {
			all = append(all, s.Decision)
		}
	}
	return all
}

// These errors reject the correction of a count, or an event that must wait for it.
var (
	errNotDeclared = newUserError("the vote has no declared result", lang.Text{
		"Lần biểu quyết này không có kết quả đã công bố.", "This vote has no declared result.",
	})
	errNothingCounted = newUserError("a stated result has no count", lang.Text{
		"Kết quả này được ghi mà không đếm phiếu. Hãy hoàn tác hoặc hủy kết quả rồi ghi lại.",
		"This result was recorded without a count. Undo it or declare it void, then record it again.",
	})
	errLaterVoteRelies = newUserError("a later vote depends on the result", lang.Text{
		"Lần biểu quyết sau về “%v” dựa vào kết quả này. Hãy hủy lần đó trước.",
		"The later vote on “%v” depends on this result. Declare that vote void first.",
	})
	errCorrectionPending = newUserError("a count is being corrected", lang.Text{
		"Đang sửa số liệu kiểm phiếu của “%v”. Hãy sửa xong hoặc hoàn tác trước.",
		"The count of “%v” is being corrected. Finish or undo the correction first.",
	})
)

// The code below has the changes that a meeting makes to a vote that is under way.

// TotalsChosen switches an open secret vote from entering each ballot paper to entering
// the tellers' totals. No paper may have been entered. On a combined ballot paper, it
// switches every vote.
type TotalsChosen struct {
	Round ID `json:"round"`
}

// SeatsChanged records the meeting's decision to fill another number of seats, after the
// votes were counted and before the result is declared. Valid ballot papers stay valid.
type SeatsChanged struct {
	Round ID  `json:"round"`
	Seats int `json:"seats"` // in this round
}

// CandidateWithdrew records that a candidate withdrew, or was found ineligible, after a round that
// left seats open.
type CandidateWithdrew struct {
	Round     ID     `json:"round"`
	Candidate ID     `json:"candidate"`
	Reason    string `json:"reason,omitempty"`

	Ineligible bool `json:"ineligible,omitempty"`
}

// NextRoundChosen records whom the meeting chose to stand after a round that left seats open.
type NextRoundChosen struct {
	Round      ID   `json:"round"`
	Candidates []ID `json:"candidates"`
}

var (
	_ = registerEvent[TotalsChosen]()
	_ = registerEvent[SeatsChanged]()
	_ = registerEvent[CandidateWithdrew]("candidate-withdrew/2")
	_ = registerEvent[NextRoundChosen]()
)

// Kind returns the name and version of the event in the record.
func (TotalsChosen) Kind() string { return "totals-chosen/1" }

func (b TotalsChosen) check(m *Meeting, _ time.Time) error {
	r, err := m.requireOpenRound(b.Round)
	if err != nil {
		return err
	}
	asTotals := Rule{Method: SecretTotals, Rule: r.Rule, Nobody: r.Nobody}
	return firstError(
		refuseIf(r.Method != SecretPapers || asTotals.check() != nil, ErrWrongMethod),
		refuseIf(r.Counted(), errPapersEntered),
	)
}

func (b TotalsChosen) apply(m *Meeting, _ Event) {
	for _, r := range m.OnSheet(m.Round(b.Round)) {
		r.Method = SecretTotals
	}
}

// Kind returns the name and version of the event in the record.
func (SeatsChanged) Kind() string { return "seats-changed/1" }

func (b SeatsChanged) check(m *Meeting, _ time.Time) error {
	if err := b.checkCanApplyOnLoad(m); err != nil {
		return err
	}
	r := m.Round(b.Round)
	changed := *r
	changed.Rule.Quota = b.Seats
	before, err := r.Count()
	after, errAfter := changed.Count()
	return firstError(
		refuseIf(b.Seats == r.Rule.Quota, ErrNoChange),
		refuseIf(m.Election(r.Election).Office == HeadOffice, ErrRange, b.Seats),
		refuseIf(!r.Counted(), ErrNoCount),
		asRefusal(err),
		refuseIf(errAfter != nil || before.Valid != after.Valid || before.Unused != after.Unused, errSeatsGiveVotes),
	)
}

func (b SeatsChanged) checkCanApplyOnLoad(m *Meeting) error {
	r, err := m.requireOpenRound(b.Round)
	if err != nil {
		return err
	}
	return firstError(
		refuseIf(r.IsMotion() || r.RatesEveryCandidate(), ErrWrongMethod),
		refuseIf(b.Seats < 1 || b.Seats > len(r.Candidates), ErrRange, b.Seats),
	)
}

func (b SeatsChanged) apply(m *Meeting, _ Event) {
	r := m.Round(b.Round)
	e := m.Election(r.Election)
	e.Rule.Rule = e.Rule.WithQuota(e.Rule.Quota + b.Seats - r.Rule.Quota)
	r.EarlierSeats, r.Rule.Quota = append(r.EarlierSeats, r.Rule.Quota), b.Seats
}

// Contenders returns the candidates of the election e who are eligible for a further round. It
// returns nil unless the last round has left seats open and nominations are closed.
func (m *Meeting) Contenders(e *Election) []Candidate {
	if !m.awaitsFurtherRound(e) {
		return nil
	}
	return m.remainingCandidates(e)
}

// awaitsFurtherRound reports whether the last round of e has left seats open and nominations are closed.
func (m *Meeting) awaitsFurtherRound(e *Election) bool {
	r := m.LastRound(e)
	return r != nil && e.Closed && r.leavesSeatsToFill()
}

// checkContenders returns an error unless the candidates are different, and are still on the list
// after the given round. It accepts a candidate who has ceased to qualify, as stored events may.
func (m *Meeting) checkContenders(round ID, candidates ...ID) error {
	r, err := requireByID(m.Rounds, round)
	if err != nil {
		return err
	}
	e := m.Election(r.Election)
	if e == nil {
		return refuse(ErrWrongMethod)
	}
	known := countFunc(m.undecidedCandidates(e), func(c Candidate) bool { return slices.Contains(candidates, c.ID) })
	return firstError(
		refuseIf(m.LastRound(e) != r || !m.awaitsFurtherRound(e), ErrListFrozen, e.Name),
		refuseIf(len(candidates) == 0, ErrEmpty),
		refuseIf(known < len(candidates), ErrListFrozen, e.Name),
	)
}

// Kind returns the name and version of the event in the record. Version 2 adds Ineligible.
func (b CandidateWithdrew) Kind() string { return versionedKind("candidate-withdrew", b.Ineligible) }

func (b CandidateWithdrew) check(m *Meeting, _ time.Time) error {
	return m.checkContenders(b.Round, b.Candidate)
}

func (b CandidateWithdrew) apply(m *Meeting, _ Event) {
	r := m.Round(b.Round)
	r.Withdrawals = append(r.Withdrawals, b)
}

// FoundIneligible reports whether a candidate or a winner of e was found ineligible after a round
// of voting.
func (m *Meeting) FoundIneligible(e *Election, nominee ID) bool {
	leftList := func(w CandidateWithdrew) bool { return w.Ineligible && w.Candidate == nominee }
	lostSeat := func(d Decline) bool { return d.Ineligible && d.By.ID == nominee }
	return slices.ContainsFunc(m.Rounds, func(r *Round) bool {
		isFound := slices.ContainsFunc(r.Withdrawals, leftList) || slices.ContainsFunc(r.Declined, lostSeat)
		return r.Election == e.ID && isFound
	})
}

// WithdrewBetweenRounds reports whether a nominee of e withdrew after a round of voting, or was
// then found ineligible.
func (m *Meeting) WithdrewBetweenRounds(e *Election, nominee ID) bool {
	return slices.ContainsFunc(m.Rounds, func(r *Round) bool {
		isNominee := func(w CandidateWithdrew) bool { return w.Candidate == nominee }
		return r.Election == e.ID && slices.ContainsFunc(r.Withdrawals, isNominee)
	})
}

// Kind returns the name and version of the event in the record.
func (NextRoundChosen) Kind() string { return "next-round-chosen/1" }

func (b NextRoundChosen) check(m *Meeting, _ time.Time) error {
	return m.checkContenders(b.Round, b.Candidates...)
}

func (b NextRoundChosen) apply(m *Meeting, _ Event) { m.Round(b.Round).ChosenForNext = b.Candidates }

// candidatesAfter returns who stands in the round after last: those whom the meeting chose,
// or else the usual candidates. It leaves out anyone who has withdrawn or no longer qualifies.
func (m *Meeting) candidatesAfter(last *Round, usual []Candidate) []Candidate {
	e := m.Election(last.Election)
	if last.ChosenForNext != nil {
		usual = filter(m.remainingCandidates(e), func(c Candidate) bool {
			return slices.Contains(last.ChosenForNext, c.ID)
		})
	}
	return filter(usual, func(c Candidate) bool { return !m.WithdrewBetweenRounds(e, c.ID) && m.qualifiesFor(e, c) })
}

// These errors reject a change to a vote that is under way.
var (
	errPapersEntered = newUserError("ballot papers have been entered", lang.Text{
		"Đã nhập một số phiếu. Hãy hoàn tác các phiếu đó trước.", "Some ballot papers have been entered. Undo them first.",
	})
	errSeatsGiveVotes = newUserError("the votes on a ballot paper depend on the seats", lang.Text{
		"Số phiếu bầu của mỗi người phụ thuộc vào chỉ tiêu, nên muốn đổi chỉ tiêu thì phải bỏ phiếu lại.",
		"Each voter's votes depend on the number of seats, so changing it needs a new ballot.",
	})
)
