package meeting

import (
	"slices"
	"time"

	"thuky/meeting/ballot"
	"thuky/meeting/lang"
	"thuky/meeting/name"
	"thuky/meeting/tally"
)

// Way is a method of dealing with seats that a round of voting left unfilled,
// usually after a tie. An example is a run-off. The election's rule lists the
// permitted methods, and the minutes record the choice and its reason.
type Way string

// The ways of dealing with unfilled seats. A run-off is held as a separate
// round of voting.
const (
	RunOff      Way = "run-off" // vote again on the tied candidates (bỏ phiếu lại)
	HigherScore Way = "score"   // the higher score wins (điểm cao hơn)
	Lot         Way = "lot"     // lots are drawn by hand before witnesses, never by the program (bốc thăm)
	ChairWay    Way = "chair"   // the chair decides (kết luận của chủ trì)
	Council     Way = "council" // refer to the awards council (Hội đồng Thi đua - Khen thưởng)
	LeaveOpen   Way = "open"    // leave the seat unfilled (để trống chỉ tiêu)
)

// These ways of settling a tie come from published regulations. They are
// offered only if the election's rule lists no ways.
const (
	HeadsWay  Way = "heads"      // the head and deputies decide after two rounds (Thông tư 01/2024/TT-TANDTC, Điều 29)
	ChairVote Way = "chair-vote" // the chair discloses their vote, and that side wins (Thông tư 25/2025/TT-BKHCN)
)

var ways = []Way{RunOff, HigherScore, Lot, ChairWay, Council, LeaveOpen}

// Ways returns the methods of settling a tie or an unfilled seat that a voting
// rule may list.
func Ways() []Way { return slices.Clone(ways) }

// allWays returns every method of settling a tie or an unfilled seat, including
// those that a voting rule cannot list.
func allWays() []Way { return append(Ways(), HeadsWay, ChairVote) }

// WaysFor returns the methods of settling a tie that make sense in this meeting
// for the given type of office. For example, it omits HigherScore if the
// meeting has no scores. It omits Council if there is no higher organisation to
// refer to, and HeadsWay (the leaders decide) if the head is being
// elected.
func (m *Meeting) WaysFor(elects Office) []Way {
	c := m.Info.conventions()
	superiorDecides := m.Info.Superior != "" && (c.superiorSettlesSeats || elects == Award)
	hasHigherBody := c.reportsToCouncil || superiorDecides
	irrelevant := map[Way]bool{
		HigherScore: !m.About(Scores),
		Council:     !c.mayReferTies || !hasHigherBody,
		HeadsWay:    !c.headsMaySettleTies || elects == HeadOffice,
		ChairVote:   !c.chairVoteSettlesTies,
	}
	return slices.DeleteFunc(allWays(), func(w Way) bool { return irrelevant[w] })
}

// Settlement records how the meeting dealt with the seats that a round of
// voting left unfilled, for example after a tie.
type Settlement struct {
	Way       Way
	Names     []string // those who got the seats, in the order given
	Reason    string   // may be empty
	Witnesses string   // set if lots were drawn
	At        time.Time
}

// RoundSettled records how the meeting dealt with the seats that an election
// left unfilled, for example after a tie, without holding a further round.
type RoundSettled struct {
	ID        ID     `json:"id"` // for the decision it creates, if each round has its own (old records)
	Round     ID     `json:"round"`
	Way       Way    `json:"way"`
	Chosen    []ID   `json:"chosen"` // one tied candidate per seat; empty for Council and LeaveOpen
	Reason    string `json:"reason"`
	Witnesses string `json:"witnesses"`
}

var _ = registerEvent[RoundSettled]("round-settled/2")

// Offers reports whether the voting rule permits the given method of settling a
// tie or an unfilled seat.
func (r *Round) Offers(w Way) bool {
	return len(r.Ties) == 0 || slices.Contains(r.Ties, w) || w == LeaveOpen
}

// Kind returns the name and version of the event in the record. Version 2 adds
// two ways of settling a tie, HeadsWay and ChairVote.
func (b RoundSettled) Kind() string {
	return versionedKind("round-settled", b.Way == HeadsWay || b.Way == ChairVote)
}

func (b RoundSettled) check(m *Meeting, at time.Time) error {
	r, err := requireByID(m.Rounds, b.Round)
	if err != nil {
		return err
	}
	if err := m.checkWay(r, b.Way); err != nil {
		return err
	}
	return firstError(
		r.checkChosenTieWinners(b),
		m.checkTieWinnersHaveHigherScores(r, b),
		checkNotBefore(at, r.Ended),
		refuseIf(b.Way == Lot && name.Normalize(b.Witnesses) == "", ErrWitness),
	)
}

// checkChosenTieWinners validates the winners that b chooses to settle a tie.
// It returns an error unless there is a different tied candidate for each seat
// to fill.
func (r *Round) checkChosenTieWinners(b RoundSettled) error {
	seats := r.Verdict.Open
	if b.Way == Council || b.Way == LeaveOpen {
		seats = 0
	}
	if len(b.Chosen) != seats {
		return refuse(ErrSeats, seats, len(b.Chosen))
	}
	for i, id := range b.Chosen {
		c, err := requireByID(r.Candidates, id)
		if err != nil || !r.IsStillTied(r.Verdict, c.Name) {
			return refuse(ErrUnknown, id)
		}
		if slices.Contains(b.Chosen[:i], id) {
			return refuse(ErrChosenTwice, c.Name)
		}
	}
	return nil
}

// checkTieWinnersHaveHigherScores validates a tie that b settles in favour of
// the candidates with higher scores. It returns an error if a chosen candidate
// does not have more points than every tied candidate who was not chosen. If a
// tied candidate has no score, it accepts the choice.
func (m *Meeting) checkTieWinnersHaveHigherScores(r *Round, b RoundSettled) error {
	if b.Way != HigherScore {
		return nil
	}
	least, most := MostPoints, Points(-1)
	for _, c := range r.Candidates {
		if !r.IsStillTied(r.Verdict, c.Name) {
			continue
		}
		total, ok := m.Total(c.Unit)
		switch {
		case !ok:
			return nil
		case slices.Contains(b.Chosen, c.ID):
			least = min(least, total)
		default:
			most = max(most, total)
		}
	}
	return refuseIf(least <= most, ErrScoreOrder, least, most)
}

func (b RoundSettled) checkCanApplyOnLoad(m *Meeting) error {
	r, err := requireByID(m.Rounds, b.Round)
	if err != nil {
		return err
	}
	for _, id := range b.Chosen {
		if _, err := requireByID(r.Candidates, id); err != nil {
			return err
		}
	}
	// Every way is valid except RunOff, which is a separate round.
	return firstError(m.checkNewID(b.ID), checkOneOf(b.Way, allWays()[1:]...))
}

func (b RoundSettled) apply(m *Meeting, e Event) {
	r := m.Round(b.Round)
	s := &Settlement{Way: b.Way, Reason: b.Reason, Witnesses: b.Witnesses, At: e.Occurred}
	for _, id := range b.Chosen {
		s.Names = append(s.Names, findByID(r.Candidates, id).Name)
	}
	r.Settlement, r.WithdrawalsBeforeSettlement = s, len(r.Withdrawals)
	if election := m.Election(r.Election); election != nil && !r.Renominates() {
		election.closeAfterLastRound()
	}
	if d := m.Decision(m.decisionIDFor(r)); d == nil || !d.Whole {
		m.addDecision(Decision{ID: b.ID, Round: r.ID, Settles: true, Settlement: s, Item: r.Item, At: e.Occurred})
	}
	m.refreshNomineesFromWinners()
}

// closeAfterLastRound closes the nominations for e, which needs no new election.
// If they were reopened and nobody was added, it drops the reopening from the
// list's history.
func (e *Election) closeAfterLastRound() {
	if n := len(e.ListChanges) - 1; !e.Closed && n >= 0 {
		if _, isReopening := e.ListChanges[n].Body.(NominationsReopened); isReopening {
			e.ListChanges = e.ListChanges[:n]
		}
	}
	e.Closed = true
}

// LotDrawn records that a tie was broken by drawing lots by hand, so that the
// count could continue; see [ballot.LotDrawer]. A tie that remains after the
// result is declared uses [RoundSettled] instead.
type LotDrawn struct {
	Round ID `json:"round"`
	ballot.Lot
	By        string `json:"by"` // who drew it
	Witnesses string `json:"witnesses"`
}

// TimedLot is the outcome of drawing lots to break a tie, with the time of the
// draw.
type TimedLot struct {
	LotDrawn
	At time.Time
}

var _ = registerEvent[LotDrawn]()

// Kind returns the name and version of the event in the record.
func (LotDrawn) Kind() string { return "lot-drawn/1" }

func (b LotDrawn) check(m *Meeting, at time.Time) error {
	r, err := m.requireActiveRound(b.Round)
	if err != nil {
		return err
	}
	v, err := r.Count()
	pending := r.PendingDraw(v)
	return firstError(
		refuseIf(err != nil || pending == nil || !pending.Equal(b.Draw), ErrNoTie),
		refuseIf(r.Recounting(), ErrRecount),
		refuseIf(len(r.Differences()) > 0, ErrDiffer, len(r.Differences())),
		checkNotBefore(at, r.Opened),
		checkNotBlank(b.Drawn, b.By),
		refuseIf(name.Normalize(b.Witnesses) == "", ErrWitness),
	)
}

// checkCanApplyOnLoad validates this event when a saved meeting is loaded. It
// returns an error unless the vote is open and the candidate drawn by lot is
// one of those who tied.
func (b LotDrawn) checkCanApplyOnLoad(m *Meeting) error {
	return firstError(
		errorOf(m.requireOpenRound(b.Round)),
		refuseIf(!slices.Contains(b.Among, b.Drawn), ErrUnknown, b.Drawn),
	)
}

func (b LotDrawn) apply(m *Meeting, e Event) {
	r := m.Round(b.Round)
	r.Lots = append(r.Lots, TimedLot{b, e.Occurred})
}

// PendingDraw returns the drawing of lots that must break a tie before v, a
// result of the vote, can be completed. It returns nil if the count needs none.
func (r *Round) PendingDraw(v tally.Verdict) *ballot.Draw {
	_, pending := r.usedAndPendingLots(v)
	return pending
}

// ResultDependsOnLot reports whether the declared result relies on the given
// drawing of lots to break a tie. For example, it returns false if a ballot
// paper was corrected after the draw and the tie no longer exists.
func (r *Round) ResultDependsOnLot(lot TimedLot) bool {
	used, _ := r.usedAndPendingLots(r.Verdict)
	return slices.ContainsFunc(used, func(l ballot.Lot) bool { return l.Equal(lot.Draw) })
}

// DescribeEffectOfDrawingLots returns a sentence that says what happens to the
// candidate whose name is drawn to break the tie d. An example is "The name
// drawn is excluded." The result is empty if the type of ballot paper used in r
// never breaks ties by drawing lots.
func (r *Round) DescribeEffectOfDrawingLots(d ballot.Draw) lang.Text {
	if drawer, ok := r.BallotType().(ballot.LotDrawer); ok {
		return drawer.DescribeDrawEffect(d)
	}
	return lang.Text{}
}

func (r *Round) usedAndPendingLots(v tally.Verdict) (used []ballot.Lot, pending *ballot.Draw) {
	if drawer, ok := r.BallotType().(ballot.LotDrawer); ok {
		return drawer.Draws(v)
	}
	return nil, nil
}

// lotOutcomes returns the outcomes of the lots drawn to break ties in the
// vote, in the form that a [ballot.Type] reads.
func (r *Round) lotOutcomes() (lots []ballot.Lot) {
	for _, l := range r.Lots {
		lots = append(lots, l.Lot)
	}
	return lots
}

// CheckChairCanDecide returns an error if nobody in the chair can break a tie in r, because each is
// absent, has left, or has declared an interest in its item. It returns nil if no chair is named, or
// if the count of r is only being corrected.
func (m *Meeting) CheckChairCanDecide(r *Round) error {
	var chairs []string
	for _, o := range m.With(Chair) {
		chairs = append(chairs, o.Person.nameOrOffice())
	}
	if who := m.Presiding(); who != "" {
		chairs = []string{who}
	}

	takesPart := func(chair string) bool { return !m.IsAway(chair) && !m.hasSteppedOut(chair, r.Item) }
	if len(chairs) == 0 || r.Reopened != nil || slices.ContainsFunc(chairs, takesPart) {
		return nil
	}
	return refuse(errChairIsOut, chairs[0])
}

// hasSteppedOut reports whether the named person attended as a member or for one, and has left or
// declared an interest in the item. It returns false if a namesake is taking part.
func (m *Meeting) hasSteppedOut(person string, item ID) bool {
	named := m.membersCalled(person)
	takesPart := func(u *Unit) bool { return u.Status != Left && m.Interest(item, u.ID) == nil }
	return len(named) > 0 && !slices.ContainsFunc(named, takesPart)
}

var errChairIsOut = newUserError("the chair takes no part in the vote", lang.Text{
	"%v không tham gia nội dung này nên không thể quyết định. Hãy ghi người điều hành thay.",
	"%v is taking no part, and cannot break the tie. Name the person who presides.",
})

// Choices lists what the meeting can do next in an election or award. The events that record a
// choice are checked by the same functions, so none of them is refused.
type Choices struct {
	// Methods are those by which the next round can be held; see [RoundOpened.By]. It is empty
	// if no round can follow.
	Methods []Method
	// Unopposed is true if the candidates can be declared elected without a vote.
	Unopposed bool
	// Ways are those in which the seats that the last round left open can be settled without
	// another. They never include RunOff.
	Ways []Way
	// Reopen is true if nominations can be reopened.
	Reopen bool
}

// NextChoices returns what the meeting can do next in e. It treats nominations as closed, and
// ignores what the meeting as a whole may lack, such as a quorum or tellers.
func (m *Meeting) NextChoices(e *Election) (c Choices) {
	if next := m.NextRoundCandidatesAndSeats(e); len(next.Candidates) > 0 {
		c.Methods = filter(Methods(), func(method Method) bool { return m.checkMethod(e, next, method) == nil })
		c.Unopposed = e.checkUnopposed(next) == nil
	}
	if last := m.LastRound(e); last != nil {
		ways := m.WaysFor(e.Office)
		c.Ways = filter(allWays(), func(w Way) bool {
			suits := slices.Contains(ways, w) || slices.Contains(last.Ties, w)
			if w == HigherScore && e.IsChoice() { // options have no scores
				return false
			}
			return suits && w != RunOff && m.checkWay(last, w) == nil
		})
	}
	c.Reopen = m.checkCanReopen(e) == nil
	return c
}

// checkMethod returns an error unless the round next of e can be held by the given method.
func (m *Meeting) checkMethod(e *Election, next Next, method Method) error {
	last, isContested := m.LastRound(e), next.Seats > 0 && len(next.Candidates) > next.Seats
	return firstError(
		e.Rule.heldBy(method).check(),
		refuseIf(next.RunOff && last != nil && !last.Offers(RunOff), ErrWay, RunOff),
		refuseIf(method == Consensus && isContested, ErrConsensusMany, len(next.Candidates), next.Seats),
	)
}

// checkUnopposed returns an error unless the candidates in the round next of e can be declared elected.
func (e *Election) checkUnopposed(next Next) error {
	return firstError(
		refuseIf(e.Office == Award || e.Rule.Nobody != "", ErrWrongMethod),
		refuseIf(len(next.Candidates) == 0, ErrNoCandidates, e.Name),
		refuseIf(len(next.Candidates) > next.Seats, ErrConsensusMany, len(next.Candidates), next.Seats),
	)
}

// checkWay returns an error unless the seats that r left open can be settled in the way w.
func (m *Meeting) checkWay(r *Round, w Way) error {
	e := m.Election(r.Election)
	switch {
	case e == nil:
		return refuse(ErrWrongMethod)
	case r.RatesEveryCandidate():
		return refuse(ErrRatesOnly)
	case m.openRoundOn(e) != nil:
		return refuse(ErrRoundOpen, e.Name)
	case m.LastRound(e) != r: // voided, or followed by another round
		return refuse(ErrRoundClosed)
	case r.Settlement != nil:
		return refuse(ErrSettled)
	case r.Verdict.Open == 0:
		return refuse(ErrNoSeats, e.Name)
	case !r.Offers(w), w == Council && e.IsChoice(): // the council decides only awards
		return refuse(ErrWay, w)
	case w == LeaveOpen:
		return nil
	}
	tied := r.TiedCandidates()
	allQualify := !slices.ContainsFunc(tied, func(c Candidate) bool { return !m.qualifiesFor(e, c) })
	isTied := len(tied) >= r.Verdict.Open && allQualify && !m.hasNewListAfter(r)
	refersAward := w == Council && e.IsAward() // nobody wins by it, so no pass mark applies
	return firstError(
		refuseIf(!isTied, ErrNoTie),
		refuseIf(!refersAward && !r.tieCanBeBroken(r.Verdict), ErrNoTie),
		refuseIf(w == HeadsWay && r.Number < 2, ErrOneBallot),
		m.checkTieWinnersHaveHigherScores(r, RoundSettled{Way: w, Chosen: m.bestScoresInTie(r)}),
	)
}

// hasNewListAfter reports whether the meeting reopened nominations after r, and then added a name or
// took one off. The candidates who tied in r are then no longer the only choice.
func (m *Meeting) hasNewListAfter(r *Round) bool {
	e := m.Election(r.Election)
	return r.reopensNominations && slices.ContainsFunc(e.Nominees, func(n *Nominee) bool {
		hasStood := func(x *Round) bool { return indexByID(x.Candidates, n.ID) >= 0 }
		if n.Standing == Eligible {
			return !slices.ContainsFunc(m.DeclaredOn(e), hasStood)
		}
		return hasStood(r)
	})
}

// bestScoresInTie returns the tied candidates of r with the highest scores, one for each open seat.
func (m *Meeting) bestScoresInTie(r *Round) (best []ID) {
	tied := r.TiedCandidates()
	slices.SortStableFunc(tied, func(a, b Candidate) int {
		x, _ := m.Total(a.Unit)
		y, _ := m.Total(b.Unit)
		return int(y - x)
	})
	for _, c := range tied[:min(len(tied), r.Verdict.Open)] {
		best = append(best, c.ID)
	}
	return best
}

// checkCanReopen returns an error unless the nominations for e can be reopened. After a round, a seat
// must still be free.
func (m *Meeting) checkCanReopen(e *Election) error {
	last := m.LastRound(e)
	isBetweenRounds := last != nil && (last.Renominates() || last.hasFreeSeats())
	return firstError(
		refuseIf(last != nil && (e.From != "" || !isBetweenRounds), ErrListFrozen, e.Name),
		refuseIf(!e.Closed, ErrNominationsOpen, e.Name),
	)
}

// heldBy returns the rule for a round that is held by the given method. Without ballot papers, a
// majority of those issued becomes one of the voters, and a majority that leaves out blank papers
// becomes one of the votes cast.
func (r Rule) heldBy(method Method) Rule {
	wasSecret := r.Method.Secret()
	r.Method, r.Sealed = method, r.Sealed && method.Secret()
	switch {
	case method.Secret() && !wasSecret:
		return r.Contested()
	case method.Secret():
	case r.Base == tally.Issued:
		r.Base = tally.Voters
	case r.Base == tally.Marked, r.leavesOutBlanksAsInvalid():
		r.Base = tally.Cast
	}
	return r
}

// leavesOutBlanksAsInvalid reports whether r needs a share of the valid ballot papers, and makes blank ones
// invalid. It returns false for a rule with recusal, which never has ballot papers.
func (r Rule) leavesOutBlanksAsInvalid() bool {
	return r.Base == tally.Valid && r.Blank == tally.BlankInvalid && r.Threshold.Num > 0 && !r.Recuse
}

// baseAsHeld returns the base for a round of e. derived is its rule from ruleForRound, and held is its
// stored rule, or nil. Earlier releases counted abstentions as valid votes even if blank ballot papers
// were invalid. Such a round keeps that base, so that its verdict does not change.
func (e *Election) baseAsHeld(derived Rule, held *Rule) tally.Base {
	if held != nil && held.leavesOutBlanksAsInvalid() && e.Rule.Base == tally.Valid {
		return tally.Valid
	}
	return derived.Base
}

// ruleForRound returns the election's voting rule, adjusted for a round that fills the given number
// of seats by the given method.
func (e *Election) ruleForRound(seats int, method Method) Rule {
	r := e.Rule
	r.Rule = r.WithQuota(seats)
	r = r.heldBy(method)
	if !method.Secret() { // the type of paper and the limit on its marks do not apply
		r.Rule = ballot.WithOrdinaryBallotPaper(r.Rule)
		r.Marks = 0
	}
	return r
}

// Succession specifies what happens to a seat that its winner declines.
type Succession string

// The ways of dealing with a declined seat. The organisation's rules determine
// which applies.
const (
	NextInVotes Succession = "next"
	NewBallot   Succession = "ballot"
	StaysOpen   Succession = "open"
)

// Successions returns every way of dealing with a seat that its winner
// declines.
func Successions() []Succession { return []Succession{NextInVotes, NewBallot, StaysOpen} }

// Decline records that a winner did not take their seat.
type Decline struct {
	By   Candidate
	Then Succession
	Next Candidate // the runner-up who takes the seat, if Then is NextInVotes
	At   time.Time

	Ineligible bool // see [SeatDeclined]
	OfAward    bool // the winner gave up an award, and not an office
}

// SeatDeclined records that a winner declines an office or an award, or is found
// ineligible for it. The declared verdict does not change.
type SeatDeclined struct {
	Round   ID         `json:"round"` // the election's last round, even if the seat was won earlier
	Nominee ID         `json:"nominee"`
	Then    Succession `json:"then"`
	Next    ID         `json:"next,omitempty"` // the runner-up; derived from the meeting

	Ineligible bool `json:"ineligible,omitempty"` // the meeting found the winner ineligible
}

var _ = registerEvent[SeatDeclined]("seat-declined/2")

// Kind returns the name and version of the event in the record. Version 2 adds Ineligible.
func (b SeatDeclined) Kind() string { return versionedKind("seat-declined", b.Ineligible) }

func (b SeatDeclined) withDerivedFields(m *Meeting) Body {
	if r := m.Round(b.Round); r != nil && b.Then == NextInVotes && b.Next == "" {
		b.Next = m.RunnerUp(r).ID
	}
	return b
}

func (b SeatDeclined) check(m *Meeting, at time.Time) error {
	if err := b.checkCanApplyOnLoad(m); err != nil {
		return err
	}
	r := m.Round(b.Round)
	e := m.Election(r.Election)
	return firstError(
		m.checkRunning(at),
		refuseIf(m.openRoundOn(e) != nil, ErrRoundOpen, e.Name),
		refuseIf(m.LastRound(e) != r, ErrRoundClosed),
		refuseIf(b.Then == NewBallot && !m.canRefillSeat(e), ErrNoCandidates, e.Name),
		refuseIf(b.Then == NextInVotes && (b.Next == "" || b.Next != m.RunnerUp(r).ID), ErrNobodyNext),
		checkNotBefore(at, r.Ended),
	)
}

func (b SeatDeclined) checkCanApplyOnLoad(m *Meeting) error {
	r, err := requireByID(m.Rounds, b.Round)
	if err != nil {
		return err
	}
	e := m.Election(r.Election)
	if e == nil {
		return refuse(ErrWrongMethod)
	}
	return firstError(
		checkOneOf(b.Then, Successions()...),
		errorOf(requireByID(m.Winners(e), b.Nominee)),
		refuseIf(b.Next != "" && (b.Then != NextInVotes || indexByID(r.Candidates, b.Next) < 0), ErrUnknown, b.Next),
	)
}

func (b SeatDeclined) apply(m *Meeting, e Event) {
	r := m.Round(b.Round)
	election := m.Election(r.Election)
	r.Declined = append(r.Declined,
		Decline{
			By: findByID(m.Winners(election), b.Nominee), Then: b.Then, Next: findByID(r.Candidates, b.Next),
			At:         e.Occurred,
			Ineligible: b.Ineligible, OfAward: election.Office == Award,
		})
	if b.Then == NewBallot && len(m.remainingCandidates(election)) == 0 {
		m.reopenNominations(election, e)
	}
	m.refreshNomineesFromWinners()
}

// canRefillSeat reports whether a further round of e could fill a seat that a winner gives up.
func (m *Meeting) canRefillSeat(e *Election) bool {
	return e.Rule.Quota > 0 && (e.From == "" || len(m.remainingCandidates(e)) > 0)
}

// RunnerUp returns the candidate who is next in line for a seat after the vote
// r. This is the unelected candidate with the most votes, among those who
// reached the required majority. It returns the zero Candidate if there is none
// or there is a tie; the order on the ballot paper never decides.
func (m *Meeting) RunnerUp(r *Round) (next Candidate) {
	e, most := m.Election(r.Election), 0
	if e == nil {
		return next
	}
	left := m.remainingCandidates(e)
	for i, n := range r.Verdict.Names {
		switch c := r.Candidates[i]; {
		case !n.Passes || n.Agree < most || indexByID(left, c.ID) < 0:
		case n.Agree == most:
			next = Candidate{}
		default:
			next, most = c, n.Agree
		}
	}
	return next
}

// seatsForNewBallot returns the number of declined seats that are to be filled
// by a new vote.
func (r *Round) seatsForNewBallot() int {
	return countFunc(r.Declined, func(d Decline) bool { return d.Then == NewBallot })
}

// HasDeclined reports whether a nominee was elected in e and declined the seat.
func (m *Meeting) HasDeclined(e *Election, nominee ID) bool {
	return slices.ContainsFunc(m.DeclaredOn(e), func(r *Round) bool {
		return slices.ContainsFunc(r.Declined, func(d Decline) bool { return d.By.ID == nominee })
	})
}

// undecidedCandidates returns the candidates for e who have neither won a seat,
// declined one, nor withdrawn after a round.
func (m *Meeting) undecidedCandidates(e *Election) []Candidate {
	won := m.Winners(e)
	return filter(m.Candidates(e), func(c Candidate) bool {
		return indexByID(won, c.ID) < 0 && !m.HasDeclined(e, c.ID) && !m.WithdrewBetweenRounds(e, c.ID)
	})
}

// remainingCandidates returns the undecided candidates who still qualify for e.
func (m *Meeting) remainingCandidates(e *Election) []Candidate {
	return filter(m.undecidedCandidates(e), func(c Candidate) bool { return m.qualifiesFor(e, c) })
}

// qualifiesFor reports whether c may stand in e. That is false only if e draws on the winners of
// another vote, and c has ceased to be one since e was first voted on.
func (m *Meeting) qualifiesFor(e *Election, c Candidate) bool {
	source := m.Election(e.From)
	if source == nil {
		return true
	}
	open := m.openRoundOn(source)
	isBeingCorrected := open != nil && open.Reopened != nil
	return isBeingCorrected || indexByID(m.Winners(source), c.ID) >= 0
}

// UnqualifiedWinners returns the winners of e who are no longer winners of the vote from which e
// draws its candidates, because they declined it or its result was corrected.
func (m *Meeting) UnqualifiedWinners(e *Election) []Candidate {
	return filter(m.Winners(e), func(c Candidate) bool { return !m.qualifiesFor(e, c) })
}

// Holds returns the other offices to which this meeting has already elected c,
// a candidate in the election e. If the candidates for e are the winners of
// another election, that election is omitted. It returns nil if e is an award.
func (m *Meeting) Holds(e *Election, c Candidate) []*Election {
	return filter(m.Elections, func(other *Election) bool {
		bothOffices := e.Office != Award && other.Office != Award
		return bothOffices && other != e && other.ID != e.From && slices.ContainsFunc(m.Winners(other), c.isSameAs)
	})
}

// isSameAs reports whether c and other, who may be on different lists, are the
// same person or organisation.
func (c Candidate) isSameAs(other Candidate) bool {
	if c.Unit != "" && other.Unit != "" {
		return c.Unit == other.Unit
	}
	return name.Equal(c.Name, other.Name)
}
