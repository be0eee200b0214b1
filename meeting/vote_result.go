package meeting

import (
	"cmp"
	"reflect"
	"slices"
	"time"

	"thuky/meeting/ballot"
	"thuky/meeting/lang"
	"thuky/meeting/slice"
	"thuky/meeting/tally"
)

// Win is a seat that a candidate has won, and the round in which they won it.
type Win struct {
	Candidate
	Round   *Round
	Result  tally.NameResult // the candidate's count in that round; it has no numbers after a consensus
	Settled bool             // the candidate was tied, and won through the round's Settlement
}

// Winners returns the names of those who won a seat in the declared round r.
// Candidates elected outright come first, from most votes to fewest, then the
// winners of a settled tie, then runners-up who replaced someone who declined.
// It returns nil if the vote only rates its candidates.
func (r *Round) Winners() []string {
	if r.RatesEveryCandidate() {
		return nil
	}
	names := slices.Clone(r.Verdict.Elected)
	if r.Settlement != nil {
		names = append(names, r.Settlement.Names...)
	}
	for _, d := range r.Declined {
		names = slices.DeleteFunc(names, func(n string) bool { return n == d.By.Name })
		if d.Next.ID != "" {
			names = append(names, d.Next.Name)
		}
	}
	return names
}

// Wins returns the seats of e that have been filled so far, round by round.
func (m *Meeting) Wins(e *Election) (wins []Win) {
	for _, r := range m.DeclaredOn(e) {
		for _, d := range r.Declined {
			wins = slices.DeleteFunc(wins, func(w Win) bool { return w.ID == d.By.ID })
		}

		winners := r.Winners()
		wins = slices.Grow(wins, len(winners))
		candidates := indexFirst(r.Candidates, func(c Candidate) string { return c.Name })
		results := indexFirst(r.Verdict.Names, func(n tally.NameResult) string { return n.Name })
		for _, winner := range winners {
			w := Win{Round: r, Settled: r.Settlement != nil && slices.Contains(r.Settlement.Names, winner)}
			w.Candidate, w.Result = cmp.Or(candidates(winner), Candidate{Name: winner}), results(winner)
			wins = append(wins, w)
		}
	}
	return wins
}

// indexFirst returns a function that finds the first element of list with a given key, or else the zero value.
func indexFirst[T any](list []T, keyOf func(T) string) func(key string) T {
	index := make(map[string]int, len(list))
	for i, x := range slices.Backward(list) {
		index[keyOf(x)] = i
	}
	return func(key string) (found T) {
		if i, ok := index[key]; ok {
			return list[i]
		}
		return found
	}
}

// Winners returns the candidates elected so far in all rounds of e. Within a
// round they are ordered from most votes to fewest.
func (m *Meeting) Winners(e *Election) (winners []Candidate) {
	for _, w := range m.Wins(e) {
		winners = append(winners, w.Candidate)
	}
	return winners
}

// Names returns the names of candidates, in the same order.
func Names(candidates []Candidate) []string {
	return slice.Map(candidates, func(c Candidate) string { return c.Name })
}

// Vacant returns the number of seats that were not filled by the declared
// result of this round, including seats for which there was no candidate.
func (r *Round) Vacant() int {
	if r.RatesEveryCandidate() {
		return 0
	}
	return r.Verdict.Unfilled(r.Rule.Quota)
}

// Unsettled reports whether the declared result left seats unfilled although
// there were candidates, as in a tie, and no decision on those seats has been
// recorded. For a graded vote, it reports whether a candidate still has no level.
func (r *Round) Unsettled() bool {
	if r.RatesEveryCandidate() {
		return slices.Contains(r.CandidateGrades(), 0)
	}
	return r.Verdict.Open > 0 && r.Settlement == nil
}

// vacantSeats returns the number of seats in the election e that remain
// unfilled after all its rounds and tie-breaks.
func (m *Meeting) vacantSeats(e *Election) int { return max(0, e.Rule.Quota-len(m.Wins(e))) }

// leavesSeatsToFill reports whether r is a declared round after which the meeting has yet to
// fill a seat, or to decide that it stays open.
func (r *Round) leavesSeatsToFill() bool {
	return r.State == Declared && !r.RatesEveryCandidate() && (r.Unsettled() || r.Renominates())
}

// hasFreeSeats reports whether r is a declared round that filled too few seats, even if only for
// lack of candidates, and the meeting has not settled them.
func (r *Round) hasFreeSeats() bool {
	return r.State == Declared && r.Vacant() > 0 && r.Settlement == nil
}

// ResultWord is an outcome, such as "carried", that the secretary reports for a
// vote without giving the numbers of votes.
type ResultWord string

// The words for a result without figures. All but WordLost mean that the motion
// passed.
const (
	WordAgreed   ResultWord = "agreed"
	WordCarried  ResultWord = "carried"
	WordApproved ResultWord = "approved"
	WordAdopted  ResultWord = "adopted"
	WordReceived ResultWord = "received"
	WordNoted    ResultWord = "noted"
	WordLost     ResultWord = "lost"
)

// OutcomesWithoutVoteCounts returns every outcome, such as "carried", that can
// be reported without the numbers of votes.
func OutcomesWithoutVoteCounts() []ResultWord {
	return []ResultWord{WordAgreed, WordCarried, WordApproved, WordAdopted, WordReceived, WordNoted, WordLost}
}

var resultWordNames = map[ResultWord]lang.Text{
	WordAgreed:   {"thống nhất", "agreed"},
	WordCarried:  {"thông qua", "carried"},
	WordApproved: {"phê duyệt", "approved"},
	WordAdopted:  {"chấp thuận", "adopted"},
	WordReceived: {"tiếp nhận", "received"},
	WordNoted:    {"ghi nhận", "noted"},
	WordLost:     {"không thông qua", "lost"},
}

// Name returns the outcome in lower case, such as "carried", for use in
// documents and on screen.
func (w ResultWord) Name() lang.Text { return resultWordNames[w] }

// Assent says how widely a result was supported, such as unanimously, if the
// numbers of votes were not recorded. It is empty if the secretary did not say.
type Assent string

// The degrees of assent.
const (
	NobodyAgainst Assent = "nobody-against" // some may have abstained
	Unanimous     Assent = "unanimous"
)

// StatedMethod is how a motion was voted on, such as by a show of hands, if the
// numbers of votes were not recorded. It is empty if the secretary did not
// mention a vote.
type StatedMethod string

// The methods of a vote without figures.
const (
	ByVote  StatedMethod = "vote"
	ByHands StatedMethod = "hands"
)

// Statement holds what the secretary reported about a result for which the
// numbers of votes were not recorded.
type Statement struct {
	Word   ResultWord   `json:"word,omitempty"` // for an election or award, WordAgreed or empty
	Assent Assent       `json:"assent,omitempty"`
	By     StatedMethod `json:"by,omitempty"`

	// Words is the secretary's own account of the result of a motion. The minutes print it
	// in place of Word, which is then WordCarried or WordLost.
	Words string `json:"words,omitempty"`

	// InPercent is true if the secretary gave a unanimous result as "100%".
	InPercent bool `json:"in_percent,omitempty"`
}

// ResultStated records a result, such as "carried", without the numbers of
// votes. It takes one of three forms:
//
//   - ID, Question and Motion record a new motion with its result.
//   - Round ends an open vote for which nothing has been counted. An election
//     also needs Winners.
//   - ID, Election and Winners decide the next round of an election or award. Seats
//     and Candidates are derived from the meeting and stored in the event.
type ResultStated struct {
	ID       ID     `json:"id,omitempty"` // the ID of the Round that records the result
	Round    ID     `json:"round,omitempty"`
	Question string `json:"question,omitempty"`
	Motion
	Seconded bool `json:"seconded,omitempty"` // see Round.Seconded
	Amended  bool `json:"amended,omitempty"`  // see Round.Amended
	Statement

	Election   ID          `json:"title,omitempty"`
	Winners    []ID        `json:"winners,omitempty"`
	Seats      int         `json:"seats,omitempty"`
	Candidates []Candidate `json:"candidates,omitempty"`
}

var _ = registerEvent[ResultStated]()

// Kind returns the name and version of the event in the record.
func (b ResultStated) Kind() string {
	hasWinners := len(b.Winners) > 0
	return eventKindWithFeatures("result-stated/1", b.features(), methodFeature.asSliceIf(b.By != "" && !hasWinners),
		winnersFeature.asSliceIf(hasWinners && (b.By != "" || b.Round != "")), amendedFeature.asSliceIf(b.Amended),
		spokenFeature.asSliceIf(b.Words != ""), percentFeature.asSliceIf(b.InPercent))
}

// VoteID returns the ID of the vote that this result belongs to: b.Round if it is
// set, and otherwise b.ID.
func (b ResultStated) VoteID() ID { return cmp.Or(b.Round, b.ID) }

func (b ResultStated) withDerivedFields(m *Meeting) Body {
	if e := m.Election(b.Election); e != nil && b.Candidates == nil {
		if next, err := m.planNextRound(e); err == nil {
			b.Seats, b.Candidates = next.Seats, next.Candidates
		}
	}
	return b
}

func (b ResultStated) check(m *Meeting, at time.Time) error {
	if err := firstError(m.checkRunning(at), m.CheckQuorumForUncountedVote()); err != nil {
		return err
	}
	var err error
	switch {
	case b.Round != "":
		err = b.checkCanEndWithoutCount(m, at)
	case b.Election != "":
		err = b.checkElection(m, at)
	default:
		err = firstError(checkNotBlank(b.Question), b.Motion.check(m))
	}
	lostUnopposed := b.Word == WordLost && b.Assent == NobodyAgainst
	wordsLackOutcome := b.Words != "" && b.Word != WordCarried && b.Word != WordLost
	return firstError(err, refuseIf(lostUnopposed, ErrLostWithAssent), refuseIf(wordsLackOutcome, ErrUnknown, b.Word),
		b.checkCanApplyOnLoad(m))
}

// CheckQuorumForUncountedVote checks the quorum before an outcome such as
// "agreed" is recorded without vote counts. It returns an error if there is no
// quorum. It skips the check if the meeting is being typed in afterwards and
// has no recorded attendance.
func (m *Meeting) CheckQuorumForUncountedVote() error {
	if m.IsEnteredLaterWithoutAttendance() {
		return nil
	}
	return m.checkQuorum()
}

func (b ResultStated) checkCanEndWithoutCount(m *Meeting, at time.Time) error {
	r, err := m.requireActiveRound(b.Round)
	if err != nil {
		return err
	}
	return firstError(
		refuseIf(r.IsMotionOnCombinedPaper(), ErrOnPrintedPaper),
		refuseIf(r.Counted() || (r.IsMotion() && r.Issued != nil), ErrVotedOn, r.Subject),
		checkNotBefore(at, r.Opened),
	)
}

func (b ResultStated) checkElection(m *Meeting, at time.Time) error {
	e, err := requireByID(m.Elections, b.Election)
	if err != nil {
		return err
	}
	next, err := m.planNextRound(e)
	return firstError(
		refuseIf(e.GivesEveryCandidateAGrade(), ErrRatesOnly),
		err,
		e.checkSeatsNotInDoubt(),
		refuseIf(b.Seats != next.Seats || !slices.Equal(b.Candidates, next.Candidates), ErrBallot),
		refuseIf(b.Seats > 0 && len(b.Winners) > b.Seats, ErrTooManyWinners, len(b.Winners), b.Seats),
		checkUniqueNames(next.Candidates),
		checkNotBefore(at, m.lastVoteTime(e)),
	)
}

func (b ResultStated) checkCanApplyOnLoad(m *Meeting) error {
	err := firstError(
		checkOneOf(b.Assent, "", NobodyAgainst, Unanimous),
		refuseIf(b.InPercent && b.Assent != Unanimous, ErrUnknown, b.Assent),
		checkOneOf(cmp.Or(b.About, Business), Matters()...),
	)
	if err != nil {
		return err
	}

	switch {
	case b.Election != "":
		return firstError(refuseIf(b.Round != "", ErrBallot), b.checkWinnerStatement(b.Candidates),
			b.toRoundOpened().checkCanApplyOnLoad(m))
	case b.Round != "" && len(b.Winners) > 0:
		r, err := m.requireOpenRound(b.Round)
		if err != nil {
			return err
		}
		return b.checkEndsElection(r)
	}

	describesMotion := b.Question != "" || b.Motion != Motion{}
	hasCandidates := b.Seats != 0 || len(b.Winners)+len(b.Candidates) > 0
	err = firstError(checkOneOf(b.Word, OutcomesWithoutVoteCounts()...), checkOneOf(b.By, "", ByVote, ByHands),
		refuseIf(hasCandidates, ErrBallot))
	if err != nil {
		return err
	}

	if b.Round == "" {
		return b.toRoundOpened().checkCanApplyOnLoad(m)
	}
	r, err := m.requireOpenRound(b.Round)
	if err != nil {
		return err
	}
	return firstError(refuseIf(!r.IsMotion(), ErrWrongMethod), refuseIf(b.ID != "" || describesMotion, ErrBallot))
}

func (b ResultStated) isWinner(c Candidate) bool { return slices.Contains(b.Winners, c.ID) }

// toRoundOpened returns the event payload that opens a vote for b, a result
// that was announced without counting. The vote exists only to store that
// result, so its voting rule is a placeholder except for the number of seats.
func (b ResultStated) toRoundOpened() RoundOpened {
	rule := MotionRule()
	rule.Quota = b.Seats
	return RoundOpened{
		ID: b.ID, Election: b.Election, Question: b.Question, Motion: b.Motion, Rule: &rule, Candidates: b.Candidates,
	}
}

func (b ResultStated) apply(m *Meeting, e Event) {
	if b.Round == "" {
		b.toRoundOpened().apply(m, e)
	}
	r := m.Round(b.VoteID())
	r.Method, r.Ties, r.Sealed, r.Stated = "", nil, false, &b.Statement
	r.Holdings, r.Written, r.Proxies = nil, 0, 0 // nobody said that absent members voted
	r.Seconded, r.Amended = r.Seconded || b.Seconded, r.Amended || b.Amended
	if b.Round != "" && !r.IsMotion() {
		r.discardBallotRule()
	}
	r.statedWinners = b.Winners
	if r.IsMotion() && b.Word != WordLost {
		r.statedWinners = []ID{r.ID}
	}
	RoundDeclared{Round: r.ID, Verdict: r.verdictWithoutVoteCounts(), Decision: m.decisionIDFor(r)}.apply(m, e)
}

// verdictWithoutVoteCounts returns the result of r, a vote whose outcome was
// reported without the numbers of votes. Its winners are in the order of the
// candidates, and all its counts are zero.
func (r *Round) verdictWithoutVoteCounts() tally.Verdict {
	return r.uncountedVerdict(func(c Candidate) bool { return slices.Contains(r.statedWinners, c.ID) })
}

// SecondingNoted records whether a motion or a nomination was proposed and
// seconded, without saying by whom. Either Round is set, or Election and Nominee.
type SecondingNoted struct {
	Round    ID   `json:"round,omitempty"`
	Election ID   `json:"title,omitempty"`
	Nominee  ID   `json:"nominee,omitempty"`
	Seconded bool `json:"seconded"`
}

var _ = registerEvent[SecondingNoted]()

// Kind returns the name and version of the event in the record.
func (SecondingNoted) Kind() string { return "seconding-noted/1" }

// pointerToSecondedFlag returns a pointer to the Seconded flag of the motion or
// nominee that b names, or nil if there is no such motion or nominee.
func (b SecondingNoted) pointerToSecondedFlag(m *Meeting) *bool {
	if r := m.Round(b.Round); r != nil && r.IsMotion() && b.Election+b.Nominee == "" {
		return &r.Seconded
	}
	if e := m.Election(b.Election); e != nil && e.From == "" && b.Round == "" {
		if n := findByID(e.Nominees, b.Nominee); n != nil {
			return &n.Seconded
		}
	}
	return nil
}

func (b SecondingNoted) check(m *Meeting, _ time.Time) error {
	seconded := b.pointerToSecondedFlag(m)
	if seconded == nil {
		return refuse(ErrUnknown, cmp.Or(b.Nominee, b.Round))
	}
	return refuseIf(*seconded == b.Seconded, ErrNoChange)
}

func (b SecondingNoted) apply(m *Meeting, _ Event) { *b.pointerToSecondedFlag(m) = b.Seconded }

// NextRoundCandidatesAndSeats returns the candidates and seats for the next round
// of the election e. It is used when the secretary enters only the winners,
// without vote counts. It treats nominations as closed. The result has no
// candidates if no further round can be held.
func (m *Meeting) NextRoundCandidatesAndSeats(e *Election) Next {
	closed := *e
	closed.Closed = true
	next, _ := m.planNextRound(&closed) // NextRound reports the error
	return next
}

// The further methods of an election whose result has no figures.
const (
	ByBallot  StatedMethod = "ballot"
	ByRanking StatedMethod = "ranked" // a ballot in which the voters ranked the candidates
)

// checkWinnerStatement returns an error unless b names winners among the given
// candidates, and has nothing that only a motion can have.
func (b ResultStated) checkWinnerStatement(candidates []Candidate) error {
	describesMotion := b.Question != "" || b.Motion != Motion{} || b.Seconded || b.Amended
	return firstError(
		refuseIf(describesMotion, ErrBallot),
		checkOneOf(b.By, "", ByHands, ByBallot, ByRanking),
		checkOneOf(b.Word, "", WordAgreed),
		refuseIf(len(b.Winners) == 0, ErrEmpty),
		refuseIf(countFunc(candidates, b.isWinner) != len(b.Winners), ErrUnknown, b.Winners),
	)
}

// checkEndsElection returns an error unless b can end the open election r by
// naming its winners.
func (b ResultStated) checkEndsElection(r *Round) error {
	seats, opensRound := r.Rule.Quota, b.ID+b.Election != "" || b.Seats+len(b.Candidates) != 0
	return firstError(
		refuseIf(r.IsMotion() || r.Sheet != "", ErrWrongMethod),
		refuseIf(r.RatesEveryCandidate(), ErrRatesOnly),
		refuseIf(opensRound, ErrBallot),
		refuseIf(seats > 0 && len(b.Winners) > seats, ErrTooManyWinners, len(b.Winners), seats),
		b.checkWinnerStatement(r.Standing()),
	)
}

// discardBallotRule leaves the open election r with only its seats and candidates,
// like one whose winners were named without opening a vote.
func (r *Round) discardBallotRule() {
	rule := tally.Default(tally.Present)
	rule.Quota = r.Rule.Quota
	r.Rule, r.Candidates, r.Nobody, r.Recuse = rule, r.Standing(), "", false
	r.Groups = slices.Clip(r.Groups[:min(len(r.Groups), len(r.Candidates))])
}

// AmendmentNoted records whether a motion was amended, without saying how. See
// [Round.Amended].
type AmendmentNoted struct {
	Round   ID   `json:"round"`
	Amended bool `json:"amended"`
}

var _ = registerEvent[AmendmentNoted]()

// Kind returns the name and version of the event in the record.
func (AmendmentNoted) Kind() string { return "amendment-noted/1" }

func (b AmendmentNoted) check(m *Meeting, _ time.Time) error {
	r, err := requireByID(m.Rounds, b.Round)
	if err != nil {
		return err
	}
	return firstError(refuseIf(!r.IsMotion(), ErrWrongMethod), refuseIf(r.Amended == b.Amended, ErrNoChange))
}

func (b AmendmentNoted) apply(m *Meeting, _ Event) { m.Round(b.Round).Amended = b.Amended }

// UnopposedDeclared declares all candidates for an office elected without a
// vote, because they do not outnumber the seats. The caller sets only ID and
// Election. The rule and candidates are derived from the meeting and stored in the
// event.
type UnopposedDeclared struct {
	ID       ID `json:"id"` // the ID of the Round that records the result
	Election ID `json:"title"`

	Rule       *Rule       `json:"rule,omitempty"`
	Candidates []Candidate `json:"candidates,omitempty"`
}

var _ = registerEvent[UnopposedDeclared]("unopposed-declared/2")

// Kind returns the name and version of the event in the record. Version 2
// stores who was elected.
func (b UnopposedDeclared) Kind() string {
	return eventKindWithFeatures(versionedKind("unopposed-declared", b.Rule != nil), ruleFeatures(b.Rule))
}

// toRoundOpened returns the event payload that opens a vote for this unopposed
// election. The result is stored as a vote, although nobody votes.
func (b UnopposedDeclared) toRoundOpened() RoundOpened {
	return RoundOpened{ID: b.ID, Election: b.Election, Rule: b.Rule, Candidates: b.Candidates}
}

func (b UnopposedDeclared) withDerivedFields(m *Meeting) Body {
	if r, ok := b.toRoundOpened().withDerivedFields(m).(RoundOpened); ok {
		b.Rule, b.Candidates = r.Rule, r.Candidates
	}
	if b.Rule != nil { // there is no ballot paper
		b.Rule = new(*b.Rule)
		b.Rule.Rule = ballot.WithOrdinaryBallotPaper(b.Rule.Rule)
	}
	return b
}

func (b UnopposedDeclared) check(m *Meeting, at time.Time) error {
	e, err := requireByID(m.Elections, b.Election)
	if err != nil {
		return err
	}
	next, err := m.NextRound(e)
	given, _ := UnopposedDeclared{ID: b.ID, Election: b.Election}.withDerivedFields(m).(UnopposedDeclared)
	if given.Rule != nil {
		given.Rule.Base = e.baseAsHeld(*given.Rule, b.Rule)
	}

	return firstError(
		m.checkRunning(at),
		err,
		m.checkQuorum(),
		e.checkSeatsNotInDoubt(),
		e.checkUnopposed(next),
		refuseIf(!reflect.DeepEqual(b, given), ErrBallot),
		checkUniqueNames(next.Candidates),
		checkNotBefore(at, m.lastVoteTime(e)),
	)
}

func (b UnopposedDeclared) checkCanApplyOnLoad(m *Meeting) error {
	hasBallotType := b.Rule != nil && !ballot.UsesOrdinaryBallotPaper(b.Rule.Rule)
	return firstError(
		refuseIf(b.toRoundOpened().usesFieldAddedInVersion6() || hasBallotType, errUnsupported, b.Kind()),
		b.toRoundOpened().checkCanApplyOnLoad(m),
	)
}

// apply records an unopposed election as a vote that was carried by consensus,
// without a count.
func (b UnopposedDeclared) apply(m *Meeting, e Event) {
	b.toRoundOpened().apply(m, e)
	r, agreed := m.Round(b.ID), true
	r.Method, r.Rule.Marks, r.Recuse, r.Sealed, r.Consensus = Consensus, 0, false, false, &agreed
	r.setHoldings(m, nil)
	RoundDeclared{Round: r.ID, Verdict: r.consensusVerdict(), Decision: m.decisionIDFor(r)}.apply(m, e)
}

// IsUnopposed reports whether the election e was decided without a vote, or is ready to be.
func (m *Meeting) IsUnopposed(e *Election) bool {
	if last := m.LastRound(e); last != nil && !last.Renominates() {
		return e.Office != Award && last.State == Declared && last.Method == Consensus && last.Stated == nil
	}
	return e.Closed && m.SheetOf(e) == nil && m.CanDeclareUnopposed(e)
}

// A Placing says how one round of an election or award ended for a candidate.
type Placing int

// The placings.
const (
	Unplaced Placing = iota // the round is void
	TooFewVotes
	NoSeatLeft // had enough votes, but others had more
	WonVote
	StillTied
	WonTie
	LostTie
	LeftTie // tied, and then withdrew
)

// PlacingOf returns the placing of the candidate n in v, the declared or provisional result of r.
// It ignores seats that were declined afterwards; see [Round.Winners].
func (r *Round) PlacingOf(v tally.Verdict, n tally.NameResult) Placing {
	isReferred := r.Settlement != nil && r.Settlement.Way == Council
	isTied := slices.Contains(r.TiedIn(v), n.Name) && (r.countsAsTie(v) || isReferred)
	switch {
	case r.State == Void:
		return Unplaced
	case n.Elected:
		return WonVote
	case !isTied && n.Passes:
		return NoSeatLeft
	case !isTied:
		return TooFewVotes
	case !r.IsStillTied(v, n.Name):
		return LeftTie
	case r.Settlement == nil || len(r.Settlement.Names) == 0:
		return StillTied
	case slices.Contains(r.Settlement.Names, n.Name):
		return WonTie
	}
	return LostTie
}

// TiedIn returns the candidates who tied for the open seats in v, the declared or provisional result
// of r, in ballot paper order. They are those with the most votes among the unelected, if there are
// too few seats for them all. Unlike those in v.Tied, they need not have reached the pass mark.
func (r *Round) TiedIn(v tally.Verdict) []string {
	if v.Status != tally.Short {
		return v.Tied
	}
	if r.IsCountedInStages() || r.RatesEveryCandidate() || r.Rejects(v) { // equal first choices are no tie
		return nil
	}
	most, tied := 1, []string(nil)
	for _, n := range v.Names {
		switch {
		case n.Elected || n.Agree < most:
		case n.Agree > most:
			most, tied = n.Agree, []string{n.Name}
		default:
			tied = append(tied, n.Name)
		}
	}
	if len(tied) <= v.Open {
		return nil
	}
	return tied
}

// HasTie reports whether candidates tied for the open seats in v; see [Round.TiedIn].
func (r *Round) HasTie(v tally.Verdict) bool { return len(r.TiedIn(v)) > 0 }

// countsAsTie reports whether candidates with equal votes in v are placed as tied. An even
// split keeps both sides from a simple majority, so that is not required. A higher pass mark is.
func (r *Round) countsAsTie(v tally.Verdict) bool {
	return v.Status == tally.Tied || 2*r.Rule.Threshold.Num <= r.Rule.Threshold.Den
}

// tieCanBeBroken reports whether a candidate who tied in v can win without a further round. Below the
// pass mark, that takes an even split.
func (r *Round) tieCanBeBroken(v tally.Verdict) bool {
	return v.Status == tally.Tied || (r.countsAsTie(v) && r.isEvenSplit(v))
}

// isEvenSplit reports whether each candidate who tied in v has at least half of the votes. Those
// are the votes of all who took part, unless the majority is taken of fewer. Blank ballot papers and
// abstentions are left out if one more vote would reach the pass mark. Thus 4–4 and a blank is an
// even split, but 1–1 and eleven blanks is not.
func (r *Round) isEvenSplit(v tally.Verdict) bool {
	votes, tied := v.Returned, r.TiedIn(v)
	if v.Votes != nil {
		votes = (v.Votes.Returned + r.VotesNotCast(v)).ClampToInt()
	}

	return !slices.ContainsFunc(v.Names, func(n tally.NameResult) bool {
		counted := min(votes-n.Recused, cmp.Or(n.Base, votes))
		if n.Agree+1 == n.Needed {
			counted = min(counted, r.votesWithoutAbstentions(v, n))
		}
		return slices.Contains(tied, n.Name) && 2*n.Agree < counted
	})
}

// votesWithoutAbstentions returns the votes on the candidate n in v, a result of r that left seats open,
// without blank ballot papers and abstentions. If only the votes for each rival are known, it
// returns the fewest that explain them.
func (r *Round) votesWithoutAbstentions(v tally.Verdict, n tally.NameResult) int {
	switch {
	case r.Method.Secret() && v.Votes != nil:
		return (v.Votes.Returned - v.Votes.Blank - v.Votes.Reasons[tally.ReasonBlank]).ClampToInt()
	case r.Method.Secret():
		return v.Returned - v.Blank - v.InvalidReasons[tally.ReasonBlank]
	case n.Disagree > 0:
		return n.Agree + n.Disagree
	}

	var rivals tally.Totals
	for _, x := range v.Names {
		rivals.Names = append(rivals.Names, tally.Votes{Agree: x.Agree})
	}
	fewest, _ := r.RangeOfVoted(rivals)
	if r.Totals != nil {
		return max(fewest, r.Totals.Voted)
	}
	return max(fewest, r.membersVotingOnRivals())
}

// IsStillTied reports whether the named candidate tied for a seat in v, a result of r, and has not
// withdrawn since. It ignores any settlement of the tie.
func (r *Round) IsStillTied(v tally.Verdict, candidate string) bool {
	withdrew := func(w CandidateWithdrew) bool { return findByID(r.Candidates, w.Candidate).Name == candidate }
	return slices.Contains(r.TiedIn(v), candidate) && !slices.ContainsFunc(r.Withdrawals, withdrew)
}

// TiedCandidates returns the candidates who are still tied in the declared result of r, in ballot
// paper order; see [Round.IsStillTied].
func (r *Round) TiedCandidates() []Candidate {
	return filter(r.Candidates, func(c Candidate) bool { return r.IsStillTied(r.Verdict, c.Name) })
}
