package meeting

import (
	"maps"
	"slices"
	"time"

	"thuky/meeting/lang"
	"thuky/meeting/tally"
)

// The code below counts a poll, and has its events.

// Poll is the method of an open vote that counts the votes on each voting card
// instead of one per hand (biểu quyết bằng thẻ). Only a [Round] has this
// method, never a [Rule]. A show of hands or roll call becomes a poll if its
// rule counts shares or the like. See also [PollDemanded].
const Poll Method = "poll"

// Split holds the numbers of votes for, against and abstaining. Votes that were
// not cast are in none of the three.
type Split struct {
	For     Votes `json:"for,omitempty"`
	Against Votes `json:"against,omitempty"`
	Abstain Votes `json:"abstain,omitempty"`
}

// Sum returns the number of votes in s, including abstentions.
func (s Split) Sum() Votes { return s.For + s.Against + s.Abstain }

// WithVotesAdded returns a copy of s with n more votes on the given side. The
// side is tally.Agree (for), tally.Disagree (against) or tally.None
// (abstaining).
func (s Split) WithVotesAdded(side tally.Mark, n Votes) Split {
	switch side {
	case tally.Agree:
		s.For += n
	case tally.Disagree:
		s.Against += n
	default:
		s.Abstain += n
	}
	return s
}

// ForAgainstOrAbstainCount returns s.For if side is tally.Agree, and s.Against
// if it is tally.Disagree. For any other side, such as tally.None, it returns
// s.Abstain.
func (s Split) ForAgainstOrAbstainCount(side tally.Mark) Votes {
	switch side {
	case tally.Agree:
		return s.For
	case tally.Disagree:
		return s.Against
	default:
		return s.Abstain
	}
}

func (s Split) plusVoteCounts(other Split) Split {
	return Split{s.For + other.For, s.Against + other.Against, s.Abstain + other.Abstain}
}

// checkVoteCountsInRange returns ErrRange unless every number is from 0 to
// tally.MaxWeight, so that a few of them can be added without overflow.
func checkVoteCountsInRange(numbers ...Votes) error {
	for _, n := range numbers {
		if n < 0 || n > tally.MaxWeight {
			return refuse(ErrRange, n)
		}
	}
	return nil
}

// VotesIfHolderChooses returns how the votes on the voting card c would be cast
// if its holder voted for the given side. The holder may also be a proxy for
// absent members. If those members said how to vote, their votes follow their
// instructions instead.
func (c Card) VotesIfHolderChooses(side tally.Mark) Split {
	return c.Instructed.WithVotesAdded(side, c.UninstructedVotes())
}

// FollowsInstructions reports whether votesCast obeys the voting instructions
// of the absent members that the voting card c represents. For example, if they
// asked for 30 votes against, votesCast must have at least 30 against.
func (c Card) FollowsInstructions(votesCast Split) bool {
	mayCast := c.Votes - c.Instructed.Abstain
	return votesCast.For >= c.Instructed.For && votesCast.Against >= c.Instructed.Against && votesCast.For+
		votesCast.Against <= mayCast
}

// PollLine holds the votes entered so far for one motion or candidate in a
// poll. A poll is an open vote that counts the votes on each voting card,
// instead of one per hand.
type PollLine struct {
	Cards  map[CardNumber]Split // the cards that were entered one by one
	Totals *Split               // the tellers' totals; if set, Cards is empty

	// Rest is the side that gets all the votes that were not entered. It is
	// tally.None if those votes were not cast.
	Rest tally.Mark
}

func (l PollLine) hasEnteredVotes() bool {
	return len(l.Cards) > 0 || l.Totals != nil || l.Rest != tally.None
}

// switchToCountingByCard turns r into a poll, an open vote that is counted by
// voting card, with no votes entered yet.
func (r *Round) switchToCountingByCard() {
	r.ByName = r.Method == RollCallVote
	r.Method, r.Rule.Weighted, r.Poll = Poll, true, make([]PollLine, len(r.Candidates))
}

// IsWeightedNonSecretVote reports whether a vote under the rule r is a poll: a
// show of hands or roll call in which members have different numbers of votes,
// such as one per share.
func (r Rule) IsWeightedNonSecretVote() bool {
	return r.Weighted && (r.Method == ShowOfHands || r.Method == RollCallVote)
}

// MethodForRepeatVote returns the voting method for holding the vote r again.
// This is normally r.Method. The exception is a [Poll] (an open vote by voting
// card), because a [Rule] cannot specify a poll. A poll is repeated as
// RollCallVote if voters were called by name, and as ShowOfHands otherwise.
func (r *Round) MethodForRepeatVote() Method {
	switch {
	case r.ByName:
		return RollCallVote
	case r.Method == Poll:
		return ShowOfHands
	}
	return r.Method
}

// CardVotes returns the votes that the voting card c cast for the candidate at
// candidateIndex, against them or as abstentions. The entered result is true if
// the vote counters entered that card's votes, even on a rival if r takes one answer.
//
// If they did not, CardVotes works the votes out. It follows any voting
// instructions left by the absent members on the card. It also applies any
// general answer, such as "all the others are in favour". The result has no
// votes if the counters entered only totals.
func (r *Round) CardVotes(candidateIndex int, c Card) (s Split, entered bool) {
	line := r.Poll[candidateIndex]
	s, entered = line.Cards[c.Number]
	entered = entered || r.hasAnswered(c.Number)
	if entered || line.Totals != nil {
		return s, entered
	}
	if line.Rest != tally.None {
		return c.VotesIfHolderChooses(line.Rest), false
	}
	return c.Instructed, false
}

// KnownAndRemainingPollVotes returns the votes known so far for one candidate,
// and in rest the number of votes still unknown. r must be a poll, which is a
// vote by voting card. candidate is an index in r.Candidates.
//
// A vote is known if it has been entered, or if an absent member told their
// proxy how to cast it.
func (r *Round) KnownAndRemainingPollVotes(candidate int) (known Split, rest Votes) {
	known, rest = r.knownAndRemainingOnLine(candidate)
	if r.TakesOneAnswer() && r.Poll[candidate].Rest != tally.Disagree { // a rival's voters can be against
		rest = min(rest, r.unansweredVotes())
	}
	return known, rest
}

// knownAndRemainingOnLine is like [Round.KnownAndRemainingPollVotes], but ignores the other candidates.
func (r *Round) knownAndRemainingOnLine(candidate int) (known Split, rest Votes) {
	line, rest := r.Poll[candidate], r.InVotes.Voters
	if line.Totals != nil {
		return *line.Totals, max(0, rest-line.Totals.Sum())
	}
	for i := range r.Cards {
		c := &r.Cards[i]
		if s, entered := line.Cards[c.Number]; entered {
			known, rest = known.plusVoteCounts(s), rest-c.Votes
		} else {
			known, rest = known.plusVoteCounts(c.Instructed), rest-c.Instructed.Sum()
		}
	}
	return known, rest
}

// CountCardsYetToVote returns how many voting cards have not yet voted on a
// candidate in r, an open vote counted card by card. candidate is the
// candidate's index. It returns 0 once the vote counters' totals are entered,
// or once all remaining votes are assigned to one side. It leaves out a card
// that has made its choice among rivals.
func (r *Round) CountCardsYetToVote(candidate int) (n int) {
	line := r.Poll[candidate]
	if line.Totals != nil || line.Rest != tally.None {
		return 0
	}
	if r.TakesOneAnswer() && (slices.ContainsFunc(r.Poll, PollLine.hasRestInFavour) || r.unansweredVotes() == 0) {
		return 0
	}

	for i := range r.Cards {
		c := &r.Cards[i]
		if _, entered := line.Cards[c.Number]; entered || c.UninstructedVotes() <= 0 {
			continue
		}
		if !r.hasAnswered(c.Number) && !r.hasFinishedChoosing(c) {
			n++
		}
	}
	return n
}

// MaxCardsYetToVote counts, for each candidate in r, the voting cards that have
// yet to vote, and returns the highest count. It returns 0 unless r is a poll
// (a vote counted by voting card).
func (r *Round) MaxCardsYetToVote() (most int) {
	for i := range r.Poll {
		most = max(most, r.CountCardsYetToVote(i))
	}
	return most
}

// countPoll returns the result so far of r, a vote by voting card. Each card
// counts as one ballot paper. Votes that were not cast do not count as valid.
// So members who are present but do not vote have no effect on a majority of
// valid votes.
func (r *Round) countPoll() (tally.Verdict, error) {
	splits, cast := make([]Split, len(r.Poll)), Votes(0)
	t := tally.Totals{Returned: len(r.Cards), Valid: len(r.Cards), Names: make([]tally.Votes, len(r.Poll))}
	for i, line := range r.Poll {
		known, rest := r.KnownAndRemainingPollVotes(i)
		if line.Rest != tally.None && rest > 0 {
			known, t.Names[i].Computed = known.WithVotesAdded(line.Rest, rest), line.Rest
		}
		splits[i], cast = known, max(cast, known.Sum())
	}
	if r.MostChoices > 0 {
		voted, withAbstentions := r.votesOnRivals(splits)
		t.Voted, cast = voted.ClampToInt(), max(cast, withAbstentions)
	}

	for i, s := range splits {
		n := &t.Names[i]
		n.Agree, n.Disagree = s.For.ClampToInt(), s.Against.ClampToInt()
		n.None = (cast - s.For - s.Against).ClampToInt()
		if r.TakesOneAnswer() || (r.MostChoices > 0 && s.Sum() == s.For) {
			*n = withOnlyVotesFor(*n)
		}
	}

	t.Votes = &tally.WeightTotals{Returned: cast, Valid: cast}
	heads := tally.Heads{Votes: tally.HeadWeights{Members: &r.InVotes.Members}}
	if !r.Unknown.Present {
		heads.Votes.Present, heads.Votes.Voters = &r.InVotes.Present, &r.InVotes.Voters
	} else if r.Unknown.Members {
		heads.Votes.Members = nil
	}
	return tally.OfTotals(r.Subject, r.Rule, heads, Names(r.Candidates), t)
}

// VotesNotCast returns how many of the available votes went unused in r, whose
// result is v. It returns 0 unless r is a poll (a vote by voting card).
func (r *Round) VotesNotCast(v tally.Verdict) Votes {
	if r.Method != Poll || v.Votes == nil {
		return 0
	}
	return max(0, r.InVotes.Voters-v.Votes.Returned)
}

// hasEnteredCardVotes reports whether r is a vote by voting card for which any
// votes have been entered.
func (r *Round) hasEnteredCardVotes() bool {
	return slices.ContainsFunc(r.Poll, PollLine.hasEnteredVotes)
}

// PollDemanded is the event that replaces the show of hands on a motion with a
// poll. A poll counts the votes on each member's voting card. The majority
// needed stays the same.
//
// A poll may be demanded before the hands are counted, or straight after the
// result of the show of hands is declared. The declared result then ceases to
// be a decision of the meeting.
type PollDemanded struct {
	Round ID     `json:"round"`
	By    string `json:"by,omitempty"` // who demanded it, in the secretary's words
}

// PollDemand describes a demand to replace a show of hands with a vote by
// voting card: who made it, and how the hands had been counted.
type PollDemand struct {
	By string

	// Hands is the vote as it stood when the poll was demanded, or nil if no hands
	// had been counted or judged. Its state is Declared or Open.
	Hands *Round
}

// ShowOfHandsResult returns the result of the show of hands that the poll
// replaced. It reports false if there was none.
func (d PollDemand) ShowOfHandsResult() (result tally.Verdict, ok bool) {
	if d.Hands == nil {
		return tally.Verdict{}, false
	}
	if d.Hands.State == Declared {
		return d.Hands.Verdict, true
	}
	v, err := d.Hands.Count()
	return v, err == nil
}

var _ = registerEvent[PollDemanded]()

// Kind returns the name and version of the event in the record.
func (PollDemanded) Kind() string { return "poll-demanded/1" }

func (b PollDemanded) check(m *Meeting, at time.Time) error {
	if err := firstError(m.checkRunning(at), b.checkCanApplyOnLoad(m), m.checkVotesAreHeld(true)); err != nil {
		return err
	}
	r := m.Round(b.Round)
	if r.State == Open {
		return firstError(errorOf(m.requireActiveRound(r.ID)), checkNotBefore(at, r.Opened))
	}
	return firstError(refuseIf(m.hasOtherBusinessBegunSince(r), ErrPollTooLate), m.checkQuorum(),
		checkNotBefore(at, r.Ended))
}

// hasOtherBusinessBegunSince reports whether the meeting has moved on since the
// result of the motion r was declared. Examples are starting another agenda
// item, opening another vote or recording another decision.
func (m *Meeting) hasOtherBusinessBegunSince(r *Round) bool {
	later := m.Rounds[slices.Index(m.Rounds, r)+1:]
	if r.Item != m.currentItemID() || slices.ContainsFunc(later, func(x *Round) bool { return x.Amends != r.ID }) {
		return true
	}
	if motion := m.Round(r.Amends); motion != nil {
		return motion.State != Open || motion.Counted()
	}
	// A typed line may have been written ahead, or may report the vote itself.
	recorded := filter(m.Decisions, func(d *Decision) bool { return !m.IsTypedLine(DecisionKey(d.ID)) })
	return indexByID(recorded, r.ID) != len(recorded)-1
}

func (b PollDemanded) checkCanApplyOnLoad(m *Meeting) error {
	r, err := requireByID(m.Rounds, b.Round)
	if err != nil {
		return err
	}
	action := m.Task(r.ID)
	hasOwnAction := action != nil && action.inheritedFrom == ""
	mayBeByHands := r.Method == ShowOfHands || r.Stated != nil
	return firstError(
		refuseIf(!r.IsMotion() || !mayBeByHands || !r.Follows, ErrNotByHands),
		refuseIf(r.State != Open && r.State != Declared, ErrRoundClosed),
		refuseIf(hasOwnAction, ErrPollTooLate),
	)
}

func (b PollDemanded) apply(m *Meeting, _ Event) {
	r := m.Round(b.Round)
	demand := &PollDemand{By: b.By}
	if r.Stated != nil { // the demand shows that the chair had judged a show of hands
		r.Method, r.Consensus, r.Stated, r.statedWinners = ShowOfHands, new(r.Carried()), nil, nil
	}
	if r.Counted() {
		demand.Hands = new(*r)
	}
	r.State, r.Ended, r.Verdict, r.Reason = Open, time.Time{}, tally.Verdict{}, ""
	r.Totals, r.Consensus, r.Cast, r.Demand = nil, nil, nil, demand
	r.switchToCountingByCard()
	r.setVotersFromAttendance(m)
	m.Decisions = removeByID(m.Decisions, r.ID)
	if motion := m.Round(r.Amends); motion != nil {
		m.applyFormalCorrections(motion)
	}
	m.applyReversal(r)
}

// These errors reject the demand for a poll.
var (
	ErrNotByHands = newUserError("only a show of hands on a motion can be replaced", lang.Text{
		"Chỉ chuyển sang biểu quyết bằng thẻ được khi một nội dung đang hoặc vừa được biểu quyết giơ tay.",
		"A poll can replace only a show of hands on a motion.",
	})
	ErrPollTooLate = newUserError("the meeting has moved on", lang.Text{
		"Hội nghị đã chuyển sang việc khác. Muốn biểu quyết lại thì hãy hủy kết quả này.",
		"The meeting has moved on to other business. To vote again, declare this result void.",
	})
)

// CardVoted records the votes cast with one voting card in an open vote. A
// later event for the same card and candidate replaces it. An empty Split means
// that the card did not vote.
type CardVoted struct {
	Round     ID         `json:"round"`
	Candidate ID         `json:"candidate"` // for a motion, the same as Round
	Card      CardNumber `json:"card"`
	Split
}

// RemainingVotesAssigned records that all remaining votes in a poll (a vote by
// voting cards) go to one side, as in "all the others are in favour". If a
// card's votes are entered later, they override this for that card.
type RemainingVotesAssigned struct {
	Round     ID         `json:"round"`
	Candidate ID         `json:"candidate"`
	Side      tally.Mark `json:"side"` // tally.None ends the calculation
}

// PollTotalled is the event that records the vote totals for one candidate or
// motion. It is used in a poll, where each voter has a card worth a number of
// votes. The totals replace all votes entered earlier for that candidate or
// motion.
type PollTotalled struct {
	Round     ID `json:"round"`
	Candidate ID `json:"candidate"`
	Split
	Rest tally.Mark `json:"rest,omitempty"` // see PollLine.Rest
}

// PollCardsUpdated rebuilds the voting cards of a poll from the current
// attendance, because someone was registered after the count began. It discards
// the votes entered for cards that have gone or changed; see
// [Meeting.NewAndChangedVotingCards].
type PollCardsUpdated struct {
	Round ID `json:"round"`
}

var (
	_ = registerEvent[CardVoted]()
	_ = registerEvent[RemainingVotesAssigned]()
	_ = registerEvent[PollTotalled]()
	_ = registerEvent[PollCardsUpdated]()
)

// findOpenPoll returns the vote with the given ID. It returns an error unless
// the vote is still open and is counted by voting card.
func (m *Meeting) findOpenPoll(id ID) (*Round, error) {
	r, err := m.requireOpenRound(id)
	if err != nil {
		return nil, err
	}
	return r, refuseIf(r.Method != Poll, ErrNotPoll)
}

// checkPollHasCandidate returns an error unless candidate is one of the
// candidates in the vote with the ID round. That vote must still be open, and
// must be counted by voting card.
func (m *Meeting) checkPollHasCandidate(round, candidate ID) error {
	r, err := m.findOpenPoll(round)
	if err != nil {
		return err
	}
	return refuseIf(indexByID(r.Candidates, candidate) < 0, ErrUnknown, candidate)
}

// enteredVotesForCandidate returns the votes entered in the poll r for a
// candidate, who must be in that poll.
func (r *Round) enteredVotesForCandidate(candidate ID) *PollLine {
	return &r.Poll[indexByID(r.Candidates, candidate)]
}

// Kind returns the name and version of the event in the record.
func (CardVoted) Kind() string { return "card-voted/1" }

func (b CardVoted) check(m *Meeting, _ time.Time) error {
	if err := firstError(b.checkCanApplyOnLoad(m), errorOf(m.requireActiveRound(b.Round))); err != nil {
		return err
	}
	r := m.Round(b.Round)
	card, line := r.Card(b.Card), r.enteredVotesForCandidate(b.Candidate)
	old, entered := line.Cards[b.Card]
	return firstError(
		refuseIf(line.Totals != nil, ErrPollTotalled),
		refuseIf(b.Sum() > card.Votes || r.isOverdivided(b), ErrMoreThanOnCard,
			b.Card, r.Weighting.formatVotesInAllLanguages(card.Votes)),
		refuseIf(entered && old == b.Split, ErrNoChange),
		b.checkAgainstTotalsOfRivals(r),
	)
}

// checkAgainstTotalsOfRivals returns an error if the tellers' totals for other names leave too few
// votes for b. Cards alone can never exceed the votes in r.
func (b CardVoted) checkAgainstTotalsOfRivals(r *Round) error {
	if !slices.ContainsFunc(r.Poll, func(line PollLine) bool { return line.Totals != nil }) {
		return nil
	}
	return r.checkEachVoteCountsOnce(b.applyTo)
}

func (b CardVoted) checkCanApplyOnLoad(m *Meeting) error {
	if err := m.checkPollHasCandidate(b.Round, b.Candidate); err != nil {
		return err
	}
	return firstError(
		refuseIf(m.Round(b.Round).Card(b.Card) == nil, ErrCardNotInPoll, b.Card),
		checkVoteCountsInRange(b.For, b.Against, b.Abstain),
	)
}

func (b CardVoted) apply(m *Meeting, _ Event) { b.applyTo(m.Round(b.Round)) }

func (b CardVoted) applyTo(r *Round) {
	r.dropEarlierAnswer(b)

	line := r.enteredVotesForCandidate(b.Candidate)
	if line.Cards == nil {
		line.Cards = map[CardNumber]Split{}
	}
	line.Cards[b.Card] = b.Split
}

// Kind returns the name and version under which this type of event is saved in
// the meeting record.
func (RemainingVotesAssigned) Kind() string { return "rest-calculated/1" }

func (b RemainingVotesAssigned) check(m *Meeting, _ time.Time) error {
	if err := firstError(b.checkCanApplyOnLoad(m), errorOf(m.requireActiveRound(b.Round))); err != nil {
		return err
	}
	r := m.Round(b.Round)
	return firstError(r.checkCanAssignRemainingVotes(b.Side),
		refuseIf(r.enteredVotesForCandidate(b.Candidate).Rest == b.Side, ErrNoChange))
}

// checkCanAssignRemainingVotes returns an error if the votes that were not
// entered in the poll r cannot all be assigned to the given side. That is
// impossible in a roll call, or if the number present is unknown.
func (r *Round) checkCanAssignRemainingVotes(side tally.Mark) error {
	return firstError(
		refuseIf(side != tally.None && r.ByName, ErrCalledByName),
		refuseIf(side != tally.None && r.Unknown.Present, ErrRestUnknown),
	)
}

func (b RemainingVotesAssigned) checkCanApplyOnLoad(m *Meeting) error {
	return firstError(m.checkPollHasCandidate(b.Round, b.Candidate),
		refuseIf(b.Side > tally.Disagree, ErrRange, b.Side))
}

func (b RemainingVotesAssigned) apply(m *Meeting, _ Event) {
	m.Round(b.Round).assignRest(b.Candidate, b.Side)
	m.updateVoters() // they follow the attendance again if nothing else is entered
}

// Kind returns the name and version of the event in the record.
func (PollTotalled) Kind() string { return "poll-totalled/1" }

func (b PollTotalled) check(m *Meeting, _ time.Time) error {
	if err := firstError(b.checkCanApplyOnLoad(m), errorOf(m.requireActiveRound(b.Round))); err != nil {
		return err
	}
	r := m.Round(b.Round)
	line, most := r.enteredVotesForCandidate(b.Candidate), r.InVotes.Voters
	return firstError(
		refuseIf(r.ByName, ErrCalledByName),
		r.checkCanAssignRemainingVotes(b.Rest),
		refuseIf(b.Sum() > most && !r.Unknown.Present, ErrMoreThanAtMeeting,
			r.Weighting.formatVotesInAllLanguages(b.Sum()), r.Weighting.formatVotesInAllLanguages(most)),
		refuseIf(line.Totals != nil && *line.Totals == b.Split && line.Rest == b.Rest, ErrNoChange),
		r.checkEachVoteCountsOnce(b.applyTo),
	)
}

func (b PollTotalled) checkCanApplyOnLoad(m *Meeting) error {
	return firstError(
		m.checkPollHasCandidate(b.Round, b.Candidate),
		checkVoteCountsInRange(b.For, b.Against, b.Abstain),
		refuseIf(b.Rest > tally.Disagree, ErrRange, b.Rest),
	)
}

func (b PollTotalled) apply(m *Meeting, _ Event) { b.applyTo(m.Round(b.Round)) }

func (b PollTotalled) applyTo(r *Round) {
	*r.enteredVotesForCandidate(b.Candidate) = PollLine{Totals: &b.Split}
	r.assignRest(b.Candidate, b.Rest)
}

// NewAndChangedVotingCards reports how the voting cards for the vote r would
// differ if they were issued now, to the people currently present. added lists
// the cards that r does not have yet. changed lists the cards whose holder has
// left, and those that now carry different votes or voting instructions.
func (m *Meeting) NewAndChangedVotingCards(r *Round) (added, changed []CardNumber) {
	now := m.Asked(r)
	for _, c := range now.Cards {
		if r.Card(c.Number) == nil {
			added = append(added, c.Number)
		}
	}
	for _, c := range r.Cards {
		if same := now.Card(c.Number); same == nil || same.Votes != c.Votes || same.Instructed != c.Instructed {
			changed = append(changed, c.Number)
		}
	}
	return added, changed
}

// Kind returns the name and version of the event in the record.
func (PollCardsUpdated) Kind() string { return "poll-cards-updated/1" }

func (b PollCardsUpdated) check(m *Meeting, _ time.Time) error {
	r, err := m.findOpenPoll(b.Round)
	if err != nil {
		return err
	}
	added, changed := m.NewAndChangedVotingCards(r)
	return refuseIf(len(added)+len(changed) == 0, ErrNoChange)
}

func (b PollCardsUpdated) checkCanApplyOnLoad(m *Meeting) error {
	return errorOf(m.findOpenPoll(b.Round))
}

func (b PollCardsUpdated) apply(m *Meeting, _ Event) {
	r := m.Round(b.Round)
	_, changed := m.NewAndChangedVotingCards(r)
	for _, line := range r.Poll {
		maps.DeleteFunc(line.Cards, func(card CardNumber, _ Split) bool {
			_, found := slices.BinarySearch(changed, card)
			return found
		})
	}
	r.InterestedVotes = InterestedVotes{} // they were given for other voters
	r.setVotersFromAttendance(m)
}

// These errors reject an entry that does not fit a poll.
var (
	ErrNotPoll = newUserError("the vote is not a poll", lang.Text{
		"Lần biểu quyết này không tính theo thẻ.", "This vote is not a poll.",
	})
	ErrCardNotInPoll = newUserError("the card is not in the poll", lang.Text{
		"Thẻ số %v không tham gia lần biểu quyết này. Hãy kiểm tra số thẻ và điểm danh.",
		"Card %v is not in this poll. Check the number and the attendance.",
	})
	ErrMoreThanOnCard = newUserError("more votes than the card carries", lang.Text{
		"Thẻ số %v chỉ có %v phiếu. Hãy kiểm tra lại các con số.", "Card %v has only %v vote(s). Check the numbers.",
	})
	ErrMoreThanAtMeeting = newUserError("more votes than the voters have", lang.Text{
		"Tổng cộng %v phiếu, nhưng cả phòng chỉ có %v. Hãy kiểm tra lại các con số và điểm danh.",
		"That makes %v vote(s), but the voters have only %v. Check the numbers and the attendance.",
	})
	ErrPollTotalled = newUserError("the poll has the tellers' totals", lang.Text{
		"Đã nhập số tổng của tổ kiểm phiếu. Hãy sửa số tổng, hoặc hoàn tác để nhập từng thẻ.",
		"The tellers' totals are entered. Correct them, or undo them to enter single cards.",
	})
	ErrCalledByName = newUserError("a roll call needs every card", lang.Text{
		"Biểu quyết gọi tên thì phải ghi từng thẻ.", "In a roll call, enter each card.",
	})
	ErrRestUnknown = newUserError("the rest of the votes is unknown", lang.Text{
		"Chưa biết số có mặt nên không tính được số còn lại. Hãy ghi đủ các con số.",
		"The rest cannot be calculated, because the number present is unknown. Enter every figure.",
	})
)
