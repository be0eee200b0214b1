package meeting

import (
	"slices"

	"thuky/meeting/tally"
)

// This file counts a poll. Its events are in vote_poll_entry.go and vote_poll_demand.go.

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

// TotalsContradictProxyInstructions reports whether the tellers' totals for the
// motion in the poll r contradict how absent members told their proxies to
// vote. It also returns the sum of those instructed votes. For a vote of any
// method, use [Meeting.CheckInstructions].
func (r *Round) TotalsContradictProxyInstructions() (instructed Split, contradicts bool) {
	for i := range r.Cards {
		instructed = instructed.plusVoteCounts(r.Cards[i].Instructed)
	}
	return instructed, r.Poll[0].Totals != nil && r.failsInstructions(instructed)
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
