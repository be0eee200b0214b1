package meeting

import (
	"slices"

	"thuky/meeting/tally"
)

// InstructionCheck compares the count of a motion with the instructions that
// absent members gave for it. It is zero if there were none.
type InstructionCheck struct {
	// Instructed is the sum of the instructions. It counts members if the vote
	// counts heads, and votes otherwise. Weighting formats it.
	Instructed Split
	Weighting  Weighting

	// Departures lists the entries that go against their instructions. In a
	// secret vote they show how someone voted, and must not be published.
	Departures []Departure

	// Unmet is true if the figures as a whole cannot include the instructed
	// votes. For a result without figures, it is true if any of those votes go
	// against the result.
	Unmet bool

	Amended bool // the motion has been amended since an instruction was given
}

// Departure is the entry of a voting card, or a member's answer in a roll call,
// that goes against its instructions.
type Departure struct {
	Card             CardNumber // 0 in a roll call
	Member           ID         // the absent member, in a roll call
	Instructed, Cast Split
}

// instructedHolding is a proxy or vote by post with its instruction on one motion.
type instructedHolding struct {
	Holding
	side tally.Mark
}

// CheckInstructions compares the entries made so far in the vote r with the
// instructions of absent members, however r is counted. r must be a single vote,
// not the result of [Meeting.Pile].
func (m *Meeting) CheckInstructions(r *Round) (check InstructionCheck) {
	if len(r.instructed) == 0 || !r.Counted() {
		return check
	}
	countsVotes := r.Rule.Weighted || r.Uncounted()
	if countsVotes {
		check.Weighting = r.Weighting
	}
	for _, h := range r.instructed {
		votes := h.Votes
		if !countsVotes {
			votes = Votes(h.People)
		}
		check.Instructed = check.Instructed.WithVotesAdded(h.side, votes)
	}
	check.Departures = r.counter().departures(r)
	check.Unmet, check.Amended = r.failsInstructions(check.Instructed), m.isAmendedSinceInstructions(r)
	return check
}

// failsInstructions reports whether the result of the motion r is at odds with
// the sum of its instructions; see InstructionCheck.Unmet.
func (r *Round) failsInstructions(instructed Split) bool {
	v, err := r.counter().count(r)
	if err != nil {
		return false
	}
	n, unanimous := v.Names[0], r.Stated != nil && r.Stated.Assent == Unanimous
	switch {
	case r.Uncounted() && n.Passes:
		return instructed.Against > 0 || (unanimous && instructed.Abstain > 0)
	case r.Uncounted():
		return instructed.For > 0 || (unanimous && instructed.Abstain > 0)
	}
	cast, available := Split{Votes(n.Agree), Votes(n.Disagree), Votes(n.None)}, Votes(r.Voters())
	if r.Rule.Weighted {
		available = r.InVotes.Voters
	}
	// The hands that were not counted may include those against.
	cast.Against = max(cast.Against, min(instructed.Against, cast.Against+Votes(n.Uncounted)))
	return !Card{Votes: max(available, cast.Sum()), Instructed: instructed}.FollowsInstructions(cast)
}

// isAmendedSinceInstructions reports whether an amendment to the motion r was
// carried after an instruction on r had been given.
func (m *Meeting) isAmendedSinceInstructions(r *Round) bool {
	return slices.ContainsFunc(m.AmendmentsTo(r), func(amendment *Round) bool {
		return amendment.Carried() && slices.ContainsFunc(r.instructed, func(h instructedHolding) bool {
			given := findByID(m.Holdings, h.ID)
			return given != nil && !given.Given.After(amendment.Ended)
		})
	})
}

// departure returns a list with the entry of the card c if the votes cast go
// against its instructions, and nil otherwise.
func (c Card) departure(member ID, cast Split) []Departure {
	if c.Instructed.Sum() == 0 || c.FollowsInstructions(cast) {
		return nil
	}
	return []Departure{{c.Number, member, c.Instructed, cast}}
}

func (paperCounter) departures(r *Round) (departures []Departure) {
	for _, p := range r.Papers {
		card := r.Card(p.Card)
		if card == nil {
			continue
		}
		var cast Split
		if r.Invalid(p) == "" {
			cast = cast.WithVotesAdded(r.Whole(p).Marks[0], p.Votes)
		}
		departures = append(departures, card.departure("", cast)...)
	}
	return departures
}

func (pollCounter) departures(r *Round) (departures []Departure) {
	for _, card := range r.Cards {
		if cast, entered := r.CardVotes(0, card); entered {
			departures = append(departures, card.departure("", cast)...)
		}
	}
	return departures
}

func (rollCallCounter) departures(r *Round) (departures []Departure) {
	for _, h := range r.instructed {
		var cast Split
		if r.Answered(h.Principal.Unit, 0) {
			cast = cast.WithVotesAdded(r.Vote(h.Principal.Unit).Marks[0], 1)
		}
		answer := Card{Votes: 1, Instructed: Split{}.WithVotesAdded(h.side, 1)}
		departures = append(departures, answer.departure(h.Principal.Unit, cast)...)
	}
	return departures
}

// untraceable is embedded by a counter whose entries do not say who cast a vote.
type untraceable struct{}

func (untraceable) departures(*Round) []Departure { return nil }
