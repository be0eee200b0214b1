package meeting

import (
	"slices"
	"time"

	"thuky/meeting/name"
)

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
	t := m.Title(r.Title)
	return firstError(
		m.checkRunning(at),
		refuseIf(m.openRoundOn(t) != nil, ErrRoundOpen, t.Name),
		refuseIf(m.LastRound(t) != r, ErrRoundClosed),
		refuseIf(b.Then == NewBallot && !m.canRefillSeat(t), ErrNoCandidates, t.Name),
		refuseIf(b.Then == NextInVotes && (b.Next == "" || b.Next != m.RunnerUp(r).ID), ErrNobodyNext),
		checkNotBefore(at, r.Ended),
	)
}

func (b SeatDeclined) checkCanApplyOnLoad(m *Meeting) error {
	r, err := requireByID(m.Rounds, b.Round)
	if err != nil {
		return err
	}
	t := m.Title(r.Title)
	if t == nil {
		return refuse(ErrWrongMethod)
	}
	return firstError(
		checkOneOf(b.Then, Successions()...),
		errorOf(requireByID(m.Winners(t), b.Nominee)),
		refuseIf(b.Next != "" && (b.Then != NextInVotes || indexByID(r.Candidates, b.Next) < 0), ErrUnknown, b.Next),
	)
}

func (b SeatDeclined) apply(m *Meeting, e Event) {
	r := m.Round(b.Round)
	t := m.Title(r.Title)
	r.Declined = append(r.Declined,
		Decline{
			By: findByID(m.Winners(t), b.Nominee), Then: b.Then, Next: findByID(r.Candidates, b.Next), At: e.Occurred,
			Ineligible: b.Ineligible, OfAward: t.Office == Award,
		})
	if b.Then == NewBallot && len(m.remainingCandidates(t)) == 0 {
		m.reopenNominations(t, e)
	}
	m.refreshNomineesFromWinners()
}

// canRefillSeat reports whether a further round of t could fill a seat that a winner gives up.
func (m *Meeting) canRefillSeat(t *Title) bool {
	return t.Rule.Quota > 0 && (t.From == "" || len(m.remainingCandidates(t)) > 0)
}

// RunnerUp returns the candidate who is next in line for a seat after the vote
// r. This is the unelected candidate with the most votes, among those who
// reached the required majority. It returns the zero Candidate if there is none
// or there is a tie; the order on the ballot paper never decides.
func (m *Meeting) RunnerUp(r *Round) (next Candidate) {
	t, most := m.Title(r.Title), 0
	if t == nil {
		return next
	}
	left := m.remainingCandidates(t)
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

// HasDeclined reports whether a nominee was elected in t and declined the seat.
func (m *Meeting) HasDeclined(t *Title, nominee ID) bool {
	return slices.ContainsFunc(m.DeclaredOn(t), func(r *Round) bool {
		return slices.ContainsFunc(r.Declined, func(d Decline) bool { return d.By.ID == nominee })
	})
}

// undecidedCandidates returns the candidates for t who have neither won a seat,
// declined one, nor withdrawn after a round.
func (m *Meeting) undecidedCandidates(t *Title) []Candidate {
	won := m.Winners(t)
	return filter(m.Candidates(t), func(c Candidate) bool {
		return indexByID(won, c.ID) < 0 && !m.HasDeclined(t, c.ID) && !m.WithdrewBetweenRounds(t, c.ID)
	})
}

// remainingCandidates returns the undecided candidates who still qualify for t.
func (m *Meeting) remainingCandidates(t *Title) []Candidate {
	return filter(m.undecidedCandidates(t), func(c Candidate) bool { return m.qualifiesFor(t, c) })
}

// qualifiesFor reports whether c may stand in t. That is false only if t draws on the winners of
// another vote, and c has ceased to be one since t was first voted on.
func (m *Meeting) qualifiesFor(t *Title, c Candidate) bool {
	source := m.Title(t.From)
	if source == nil {
		return true
	}
	open := m.openRoundOn(source)
	isBeingCorrected := open != nil && open.Reopened != nil
	return isBeingCorrected || indexByID(m.Winners(source), c.ID) >= 0
}

// UnqualifiedWinners returns the winners of t who are no longer winners of the vote from which t
// draws its candidates, because they declined it or its result was corrected.
func (m *Meeting) UnqualifiedWinners(t *Title) []Candidate {
	return filter(m.Winners(t), func(c Candidate) bool { return !m.qualifiesFor(t, c) })
}

// Holds returns the other offices to which this meeting has already elected c,
// a candidate in the election t. If the candidates for t are the winners of
// another election, that election is omitted. It returns nil if t is an award.
func (m *Meeting) Holds(t *Title, c Candidate) []*Title {
	return filter(m.Titles, func(other *Title) bool {
		bothOffices := t.Office != Award && other.Office != Award
		return bothOffices && other != t && other.ID != t.From && slices.ContainsFunc(m.Winners(other), c.isSameAs)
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
