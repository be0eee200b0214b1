package meeting

import (
	"slices"
	"time"

	"thuky/meeting/lang"
)

// This file has the changes that a meeting makes to a vote that is under way.

// TotalsChosen switches an open secret vote from entering each ballot paper to entering
// the tellers' totals. No paper may have been entered. On a combined ballot paper, it
// switches every vote.
type TotalsChosen struct {
	Round ID `json:"round"`
}

// SeatsChanged records the meeting's decision to fill another number of seats, after the
// votes were counted and before the result is declared. Valid ballot papers stay valid.
type SeatsChanged struct {
	Round ID  `json:"round"`
	Seats int `json:"seats"` // in this round
}

// CandidateWithdrew records that a candidate withdrew, or was found ineligible, after a round that
// left seats open.
type CandidateWithdrew struct {
	Round     ID     `json:"round"`
	Candidate ID     `json:"candidate"`
	Reason    string `json:"reason,omitempty"`

	Ineligible bool `json:"ineligible,omitempty"`
}

// NextRoundChosen records whom the meeting chose to stand after a round that left seats open.
type NextRoundChosen struct {
	Round      ID   `json:"round"`
	Candidates []ID `json:"candidates"`
}

var (
	_ = registerEvent[TotalsChosen]()
	_ = registerEvent[SeatsChanged]()
	_ = registerEvent[CandidateWithdrew]("candidate-withdrew/2")
	_ = registerEvent[NextRoundChosen]()
)

// Kind returns the name and version of the event in the record.
func (TotalsChosen) Kind() string { return "totals-chosen/1" }

func (b TotalsChosen) check(m *Meeting, _ time.Time) error {
	r, err := m.requireOpenRound(b.Round)
	if err != nil {
		return err
	}
	asTotals := Rule{Method: SecretTotals, Rule: r.Rule, Nobody: r.Nobody}
	return firstError(
		refuseIf(r.Method != SecretPapers || asTotals.check() != nil, ErrWrongMethod),
		refuseIf(r.Counted(), errPapersEntered),
	)
}

func (b TotalsChosen) apply(m *Meeting, _ Event) {
	for _, r := range m.OnSheet(m.Round(b.Round)) {
		r.Method = SecretTotals
	}
}

// Kind returns the name and version of the event in the record.
func (SeatsChanged) Kind() string { return "seats-changed/1" }

func (b SeatsChanged) check(m *Meeting, _ time.Time) error {
	if err := b.checkCanApplyOnLoad(m); err != nil {
		return err
	}
	r := m.Round(b.Round)
	changed := *r
	changed.Rule.Quota = b.Seats
	before, err := r.Count()
	after, errAfter := changed.Count()
	return firstError(
		refuseIf(b.Seats == r.Rule.Quota, ErrNoChange),
		refuseIf(m.Title(r.Title).Office == HeadOffice, ErrRange, b.Seats),
		refuseIf(!r.Counted(), ErrNoCount),
		asRefusal(err),
		refuseIf(errAfter != nil || before.Valid != after.Valid || before.Unused != after.Unused, errSeatsGiveVotes),
	)
}

func (b SeatsChanged) checkCanApplyOnLoad(m *Meeting) error {
	r, err := m.requireOpenRound(b.Round)
	if err != nil {
		return err
	}
	return firstError(
		refuseIf(r.IsMotion() || r.RatesEveryCandidate(), ErrWrongMethod),
		refuseIf(b.Seats < 1 || b.Seats > len(r.Candidates), ErrRange, b.Seats),
	)
}

func (b SeatsChanged) apply(m *Meeting, _ Event) {
	r := m.Round(b.Round)
	t := m.Title(r.Title)
	t.Rule.Rule = t.Rule.WithQuota(t.Rule.Quota + b.Seats - r.Rule.Quota)
	r.EarlierSeats, r.Rule.Quota = append(r.EarlierSeats, r.Rule.Quota), b.Seats
}

// Contenders returns the candidates of the election t who are eligible for a further round. It
// returns nil unless the last round has left seats open and nominations are closed.
func (m *Meeting) Contenders(t *Title) []Candidate {
	if !m.awaitsFurtherRound(t) {
		return nil
	}
	return m.remainingCandidates(t)
}

// awaitsFurtherRound reports whether the last round of t has left seats open and nominations are closed.
func (m *Meeting) awaitsFurtherRound(t *Title) bool {
	r := m.LastRound(t)
	return r != nil && t.Closed && r.leavesSeatsToFill()
}

// checkContenders returns an error unless the candidates are different, and are still on the list
// after the given round. It accepts a candidate who has ceased to qualify, as stored events may.
func (m *Meeting) checkContenders(round ID, candidates ...ID) error {
	r, err := requireByID(m.Rounds, round)
	if err != nil {
		return err
	}
	t := m.Title(r.Title)
	if t == nil {
		return refuse(ErrWrongMethod)
	}
	known := countFunc(m.undecidedCandidates(t), func(c Candidate) bool { return slices.Contains(candidates, c.ID) })
	return firstError(
		refuseIf(m.LastRound(t) != r || !m.awaitsFurtherRound(t), ErrListFrozen, t.Name),
		refuseIf(len(candidates) == 0, ErrEmpty),
		refuseIf(known < len(candidates), ErrListFrozen, t.Name),
	)
}

// Kind returns the name and version of the event in the record. Version 2 adds Ineligible.
func (b CandidateWithdrew) Kind() string { return versionedKind("candidate-withdrew", b.Ineligible) }

func (b CandidateWithdrew) check(m *Meeting, _ time.Time) error {
	return m.checkContenders(b.Round, b.Candidate)
}

func (b CandidateWithdrew) apply(m *Meeting, _ Event) {
	r := m.Round(b.Round)
	r.Withdrawals = append(r.Withdrawals, b)
}

// FoundIneligible reports whether a candidate or a winner of t was found ineligible after a round
// of voting.
func (m *Meeting) FoundIneligible(t *Title, nominee ID) bool {
	leftList := func(w CandidateWithdrew) bool { return w.Ineligible && w.Candidate == nominee }
	lostSeat := func(d Decline) bool { return d.Ineligible && d.By.ID == nominee }
	return slices.ContainsFunc(m.Rounds, func(r *Round) bool {
		isFound := slices.ContainsFunc(r.Withdrawals, leftList) || slices.ContainsFunc(r.Declined, lostSeat)
		return r.Title == t.ID && isFound
	})
}

// WithdrewBetweenRounds reports whether a nominee of t withdrew after a round of voting, or was
// then found ineligible.
func (m *Meeting) WithdrewBetweenRounds(t *Title, nominee ID) bool {
	return slices.ContainsFunc(m.Rounds, func(r *Round) bool {
		isNominee := func(w CandidateWithdrew) bool { return w.Candidate == nominee }
		return r.Title == t.ID && slices.ContainsFunc(r.Withdrawals, isNominee)
	})
}

// Kind returns the name and version of the event in the record.
func (NextRoundChosen) Kind() string { return "next-round-chosen/1" }

func (b NextRoundChosen) check(m *Meeting, _ time.Time) error {
	return m.checkContenders(b.Round, b.Candidates...)
}

func (b NextRoundChosen) apply(m *Meeting, _ Event) { m.Round(b.Round).ChosenForNext = b.Candidates }

// candidatesAfter returns who stands in the round after last: those whom the meeting chose,
// or else the usual candidates. It leaves out anyone who has withdrawn or no longer qualifies.
func (m *Meeting) candidatesAfter(last *Round, usual []Candidate) []Candidate {
	t := m.Title(last.Title)
	if last.ChosenForNext != nil {
		usual = filter(m.remainingCandidates(t), func(c Candidate) bool {
			return slices.Contains(last.ChosenForNext, c.ID)
		})
	}
	return filter(usual, func(c Candidate) bool { return !m.WithdrewBetweenRounds(t, c.ID) && m.qualifiesFor(t, c) })
}

// These errors reject a change to a vote that is under way.
var (
	errPapersEntered = newUserError("ballot papers have been entered", lang.Text{
		"Đã nhập một số phiếu. Hãy hoàn tác các phiếu đó trước.", "Some ballot papers have been entered. Undo them first.",
	})
	errSeatsGiveVotes = newUserError("the votes on a ballot paper depend on the seats", lang.Text{
		"Số phiếu bầu của mỗi người phụ thuộc vào chỉ tiêu, nên muốn đổi chỉ tiêu thì phải bỏ phiếu lại.",
		"Each voter's votes depend on the number of seats, so changing it needs a new ballot.",
	})
)
