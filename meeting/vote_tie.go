package meeting

import (
	"slices"
	"time"

	"thuky/meeting/name"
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

// AllWays returns every method of settling a tie or an unfilled seat, including
// those that a voting rule cannot list.
func AllWays() []Way { return append(Ways(), HeadsWay, ChairVote) }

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
	return slices.DeleteFunc(AllWays(), func(w Way) bool { return irrelevant[w] })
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
	return firstError(m.checkNewID(b.ID), checkOneOf(b.Way, AllWays()[1:]...))
}

func (b RoundSettled) apply(m *Meeting, e Event) {
	r := m.Round(b.Round)
	s := &Settlement{Way: b.Way, Reason: b.Reason, Witnesses: b.Witnesses, At: e.Occurred}
	for _, id := range b.Chosen {
		s.Names = append(s.Names, findByID(r.Candidates, id).Name)
	}
	r.Settlement, r.WithdrawalsBeforeSettlement = s, len(r.Withdrawals)
	if t := m.Title(r.Title); t != nil && !r.Renominates() {
		t.closeAfterLastRound()
	}
	if d := m.Decision(m.decisionIDFor(r)); d == nil || !d.Whole {
		m.addDecision(Decision{ID: b.ID, Round: r.ID, Settles: true, Settlement: s, Item: r.Item, At: e.Occurred})
	}
	m.refreshNomineesFromWinners()
}

// closeAfterLastRound closes the nominations for t, which needs no new election.
// If they were reopened and nobody was added, it drops the reopening from the
// list's history.
func (t *Title) closeAfterLastRound() {
	if n := len(t.Course) - 1; !t.Closed && n >= 0 {
		if _, isReopening := t.Course[n].Body.(NominationsReopened); isReopening {
			t.Course = t.Course[:n]
		}
	}
	t.Closed = true
}
