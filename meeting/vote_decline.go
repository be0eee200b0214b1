package meeting

import (
	"slices"
	"time"

	"thuky/meeting/name"
)

// Succession is what becomes of a seat that was declined.
type Succession string

// The successions. The body's rules say which it is.
const (
	NextInVotes Succession = "next"
	NewBallot   Succession = "ballot"
	StaysOpen   Succession = "open"
)

// Successions lists them.
func Successions() []Succession { return []Succession{NextInVotes, NewBallot, StaysOpen} }

// Decline is a seat that who was elected did not take.
type Decline struct {
	By   Candidate
	Then Succession
	Next Candidate // who has it instead, as the next in votes
	At   time.Time
}

// SeatDeclined says that somebody who was elected to an office does not take it. The verdict stays as it was declared.
type SeatDeclined struct {
	Round   ID         `json:"round"` // the last of the office, in whichever the seat was won
	Nominee ID         `json:"nominee"`
	Then    Succession `json:"then"`
	Next    ID         `json:"next,omitempty"` // who is next in votes: the meeting gives it
}

var _ = register[SeatDeclined]()

// Kind is the body's name in the record.
func (SeatDeclined) Kind() string { return "seat-declined/1" }

func (b SeatDeclined) complete(m *Meeting) Body {
	if r := m.Round(b.Round); r != nil && b.Then == NextInVotes && b.Next == "" {
		b.Next = m.RunnerUp(r).ID
	}
	return b
}

func (b SeatDeclined) check(m *Meeting, at time.Time) error {
	if err := b.fits(m); err != nil {
		return err
	}
	r := m.Round(b.Round)
	t := m.Title(r.Title)
	return first(
		m.running(at),
		refuseIf(t.Office == Award, ErrWrongMethod),
		refuseIf(m.openRound(t) != nil, ErrRoundOpen, t.Name),
		refuseIf(m.LastRound(t) != r, ErrRoundClosed),
		refuseIf(len(r.Verdict.Tied) > 0 && r.Settlement == nil, ErrTieFirst),
		refuseIf(b.Then == NextInVotes && (b.Next == "" || b.Next != m.RunnerUp(r).ID), ErrNobodyNext),
		notBefore(at, r.Ended),
	)
}

func (b SeatDeclined) fits(m *Meeting) error {
	r, err := require(m.Rounds, b.Round)
	if err != nil {
		return err
	}
	t := m.Title(r.Title)
	if t == nil {
		return refuse(ErrWrongMethod)
	}
	return first(oneOf(b.Then, Successions()...), whyNot(require(m.Winners(t), b.Nominee)),
		refuseIf(b.Next != "" && (b.Then != NextInVotes || index(r.Candidates, b.Next) < 0), ErrUnknown, b.Next))
}

func (b SeatDeclined) apply(m *Meeting, e Event) {
	r := m.Round(b.Round)
	t := m.Title(r.Title)
	r.Declined = append(r.Declined,
		Decline{find(m.Winners(t), b.Nominee), b.Then, find(r.Candidates, b.Next), e.Occurred})
	if b.Then == NewBallot && len(m.unseated(t)) == 0 {
		m.reopen(t, e)
	}
	m.draw()
}

// RunnerUp is who has enough votes in a round, and more than all others without a seat. It is zero where nobody has: the order on the
// ballot never decides.
func (m *Meeting) RunnerUp(r *Round) (next Candidate) {
	t, most := m.Title(r.Title), 0
	if t == nil {
		return next
	}
	left := m.unseated(t)
	for i, n := range r.Verdict.Names {
		switch c := r.Candidates[i]; {
		case !n.Passes || n.Agree < most || index(left, c.ID) < 0:
		case n.Agree == most:
			next = Candidate{}
		default:
			next, most = c, n.Agree
		}
	}
	return next
}

// returned is how many seats that were declined go to a new ballot.
func (r *Round) returned() int {
	return howMany(r.Declined, func(d Decline) bool { return d.Then == NewBallot })
}

// HasDeclined reports whether a nominee was elected and did not take the seat.
func (m *Meeting) HasDeclined(t *Title, nominee ID) bool {
	return slices.ContainsFunc(m.DeclaredOn(t), func(r *Round) bool {
		return slices.ContainsFunc(r.Declined, func(d Decline) bool { return d.By.ID == nominee })
	})
}

// unseated are those who stand for a title and have neither got a seat nor declined one.
func (m *Meeting) unseated(t *Title) []Candidate {
	won := m.Winners(t)
	return where(m.Candidates(t), func(c Candidate) bool { return index(won, c.ID) < 0 && !m.HasDeclined(t, c.ID) })
}

// Holds are the other offices to which this meeting has elected who stands for one; that from which its candidates come is none of them.
func (m *Meeting) Holds(t *Title, c Candidate) []*Title {
	same := func(w Candidate) bool {
		return w.Unit != "" && w.Unit == c.Unit || (w.Unit == "" || c.Unit == "") && name.Equal(w.Name, c.Name)
	}
	return where(m.Titles, func(o *Title) bool {
		return t.Office != Award && o.Office != Award && o != t && o.ID != t.From && slices.ContainsFunc(m.Winners(o),
			same)
	})
}
