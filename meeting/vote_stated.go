package meeting

import (
	"cmp"
	"slices"
	"time"

	"thuky/meeting/lang"
	"thuky/meeting/tally"
)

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
//   - ID, Title and Winners decide the next round of an election or award. Seats
//     and Candidates are derived from the meeting and stored in the event.
type ResultStated struct {
	ID       ID     `json:"id,omitempty"` // the ID of the Round that records the result
	Round    ID     `json:"round,omitempty"`
	Question string `json:"question,omitempty"`
	Motion
	Seconded bool `json:"seconded,omitempty"` // see Round.Seconded
	Amended  bool `json:"amended,omitempty"`  // see Round.Amended
	Statement

	Title      ID          `json:"title,omitempty"`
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
	if t := m.Title(b.Title); t != nil && b.Candidates == nil {
		if next, err := m.planNextRound(t); err == nil {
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
	case b.Title != "":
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
	t, err := requireByID(m.Titles, b.Title)
	if err != nil {
		return err
	}
	next, err := m.planNextRound(t)
	return firstError(
		refuseIf(t.GivesEveryCandidateAGrade(), ErrRatesOnly),
		err,
		refuseIf(b.Seats != next.Seats || !slices.Equal(b.Candidates, next.Candidates), ErrBallot),
		refuseIf(b.Seats > 0 && len(b.Winners) > b.Seats, ErrTooManyWinners, len(b.Winners), b.Seats),
		checkUniqueNames(next.Candidates),
		checkNotBefore(at, m.lastVoteTime(t)),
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
	case b.Title != "":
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
		ID: b.ID, Title: b.Title, Question: b.Question, Motion: b.Motion, Rule: &rule, Candidates: b.Candidates,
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
// seconded, without saying by whom. Either Round is set, or Title and Nominee.
type SecondingNoted struct {
	Round    ID   `json:"round,omitempty"`
	Title    ID   `json:"title,omitempty"`
	Nominee  ID   `json:"nominee,omitempty"`
	Seconded bool `json:"seconded"`
}

var _ = registerEvent[SecondingNoted]()

// Kind returns the name and version of the event in the record.
func (SecondingNoted) Kind() string { return "seconding-noted/1" }

// pointerToSecondedFlag returns a pointer to the Seconded flag of the motion or
// nominee that b names, or nil if there is no such motion or nominee.
func (b SecondingNoted) pointerToSecondedFlag(m *Meeting) *bool {
	if r := m.Round(b.Round); r != nil && r.IsMotion() && b.Title+b.Nominee == "" {
		return &r.Seconded
	}
	if t := m.Title(b.Title); t != nil && t.From == "" && b.Round == "" {
		if n := findByID(t.Nominees, b.Nominee); n != nil {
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
// of the election t. It is used when the secretary enters only the winners,
// without vote counts. It treats nominations as closed. The result has no
// candidates if no further round can be held.
func (m *Meeting) NextRoundCandidatesAndSeats(t *Title) Next {
	closed := *t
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
	seats, opensRound := r.Rule.Quota, b.ID+b.Title != "" || b.Seats+len(b.Candidates) != 0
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
