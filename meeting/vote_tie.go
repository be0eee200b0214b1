package meeting

import (
	"slices"
	"time"

	"thuky/meeting/lang"
	"thuky/meeting/name"
	"thuky/meeting/tally"
)

// Way is how seats that a round left open are dealt with. The rule of the title names the ways, and the choice and its reason go
// into the minutes.
type Way string

// The ways. A run-off, or another round, is a round of its own.
const (
	RunOff      Way = "run-off" // bỏ phiếu lại giữa những tên bằng phiếu
	HigherScore Way = "score"   // điểm cao hơn
	Lot         Way = "lot"     // bốc thăm: drawn by hand, witnessed; the program never draws
	ChairWay    Way = "chair"   // kết luận của chủ trì
	Council     Way = "council" // chuyển Hội đồng Thi đua - Khen thưởng
	LeaveOpen   Way = "open"    // để trống chỉ tiêu
)

// Ways that public rules have for a tie, on offer where the rule of the title names none.
const (
	HeadsWay  Way = "heads"      // after two ballots the body's head and deputies decide: Thông tư 01/2024/TT-TANDTC, Điều 29
	ChairVote Way = "chair-vote" // the side on which the chair has voted, who has to say so: Thông tư 25/2025/TT-BKHCN
)

var ways = []Way{RunOff, HigherScore, Lot, ChairWay, Council, LeaveOpen}

// Ways lists the ways that a rule may name.
func Ways() []Way { return slices.Clone(ways) }

// AllWays lists those in which seats may be dealt with.
func AllWays() []Way { return append(Ways(), HeadsWay, ChairVote) }

// WaysFor lists those that make sense in this meeting for what is voted on: no score where nobody is scored, no body above one that
// has none, and no decision of the head's while the head is being elected.
func (m *Meeting) WaysFor(elects Office) []Way {
	conference := m.Info.Form.usual() && m.Info.Locale.Lang() == lang.Vietnamese // which proposes to the Council
	// In Vietnamese the body above is the Council for awards, which fills no office of another body.
	above := m.Info.Superior != "" && (m.Info.Locale.Lang() != lang.Vietnamese || elects == Award)
	union := m.Info.Form.Union()
	club := m.Info.Form.Persons && m.Info.Locale.Lang() == lang.English // whose rules leave no election to its officers
	pointless := map[Way]bool{
		HigherScore: !m.About(Scores), Council: !conference && !above || union,
		HeadsWay: elects == HeadOffice || union || club, ChairVote: union,
	}
	return slices.DeleteFunc(AllWays(), func(w Way) bool { return pointless[w] })
}

// Settlement is how the seats a round left open were dealt with.
type Settlement struct {
	Way       Way
	Names     []string // who got the seats, in the order given
	Reason    string
	Witnesses string // of a lot
	At        time.Time
}

// RoundSettled deals with the seats that the last round of a title left open, other than by a further round.
type RoundSettled struct {
	ID        ID     `json:"id"` // of the decision it makes where its round made one of its own
	Round     ID     `json:"round"`
	Way       Way    `json:"way"`
	Chosen    []ID   `json:"chosen"` // of the tied: as many as there are seats; none for the Council and for leaving open
	Reason    string `json:"reason"`
	Witnesses string `json:"witnesses"`
}

var _ = register[RoundSettled]("round-settled/2")

// Offers reports whether the rule under which a round is held knows this way.
func (r *Round) Offers(w Way) bool {
	return len(r.Ties) == 0 || slices.Contains(r.Ties, w) || w == LeaveOpen
}

// Kind is the body's name in the record: its second version knows more ways.
func (b RoundSettled) Kind() string {
	return versioned("round-settled", b.Way == HeadsWay || b.Way == ChairVote)
}

func (b RoundSettled) check(m *Meeting, at time.Time) error {
	r, err := require(m.Rounds, b.Round)
	if err != nil {
		return err
	}
	t := m.Title(r.Title)
	switch {
	case t == nil:
		return refuse(ErrWrongMethod)
	case m.openRound(t) != nil:
		return refuse(ErrRoundOpen, t.Name)
	case m.LastRound(t) != r: // voided, or held again since
		return refuse(ErrRoundClosed)
	case r.Settlement != nil:
		return refuse(ErrSettled)
	case r.Verdict.Open == 0:
		return refuse(ErrNoSeats, t.Name)
	case !r.Offers(b.Way):
		return refuse(ErrWay, b.Way)
	case b.Way != LeaveOpen && r.Verdict.Status != tally.Tied:
		return refuse(ErrNoTie)
	case b.Way == HeadsWay && r.Number < 2:
		return refuse(ErrOneBallot)
	}
	return first(r.checkChosen(b), m.checkScores(r, b), notBefore(at, r.Ended),
		reasoned(b.Reason),
		refuseIf(b.Way == Lot && name.Normalize(b.Witnesses) == "", ErrWitness))
}

// checkChosen holds the chosen against the tied and the seats.
func (r *Round) checkChosen(b RoundSettled) error {
	seats := r.Verdict.Open
	if b.Way == Council || b.Way == LeaveOpen {
		seats = 0
	}
	if len(b.Chosen) != seats {
		return refuse(ErrSeats, seats, len(b.Chosen))
	}
	for i, id := range b.Chosen {
		c, err := require(r.Candidates, id)
		if err != nil || !slices.Contains(r.Verdict.Tied, c.Name) {
			return refuse(ErrUnknown, id)
		}
		if slices.Contains(b.Chosen[:i], id) {
			return refuse(ErrChosenTwice, c.Name)
		}
	}
	return nil
}

// checkScores lets the higher score decide only where it does: every one of the chosen has more points than every other of
// the tied. Where one of them has no points, the reason must say what decides.
func (m *Meeting) checkScores(r *Round, b RoundSettled) error {
	if b.Way != HigherScore {
		return nil
	}
	least, most := MostPoints, Points(-1)
	for _, c := range r.Candidates {
		if !slices.Contains(r.Verdict.Tied, c.Name) {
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

func (b RoundSettled) fits(m *Meeting) error {
	r, err := require(m.Rounds, b.Round)
	if err != nil {
		return err
	}
	for _, id := range b.Chosen {
		if _, err := require(r.Candidates, id); err != nil {
			return err
		}
	}
	return first(m.fresh(b.ID), oneOf(b.Way, AllWays()[1:]...)) // a run-off is a round of its own
}

func (b RoundSettled) apply(m *Meeting, e Event) {
	r := m.Round(b.Round)
	s := &Settlement{Way: b.Way, Reason: b.Reason, Witnesses: b.Witnesses, At: e.Occurred}
	for _, id := range b.Chosen {
		s.Names = append(s.Names, find(r.Candidates, id).Name)
	}
	r.Settlement = s
	if t := m.Title(r.Title); t != nil && !r.Renominates() { // no more names are taken
		if n := len(t.Course) - 1; !t.Closed && n >= 0 && t.Course[n].Body == (NominationsReopened{t.ID}) { // and none was
			t.Course = t.Course[:n]
		}
		t.Closed = true
	}
	if d := m.Decision(m.concluding(r)); d == nil || !d.Whole {
		m.decide(Decision{ID: b.ID, Round: r.ID, Settles: true, Settlement: s, Item: r.Item, At: e.Occurred})
	}
	m.draw()
}
