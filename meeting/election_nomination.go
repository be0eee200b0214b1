package meeting

import (
	"cmp"
	"slices"
	"time"

	"thuky/meeting/name"
	"thuky/meeting/tally"
)

// Standing is a nominee's status: eligible, withdrawn or ineligible.
type Standing string

// The statuses of a nominee.
const (
	Eligible   Standing = "eligible"   // may stand for election (đủ điều kiện)
	Withdrawn  Standing = "withdrawn"  // has asked to withdraw (xin rút)
	Ineligible Standing = "ineligible" // does not qualify (không đủ điều kiện)
)

// NewNominee holds the details of a nomination for an election or award.
type NewNominee struct {
	ID   ID     `json:"id"`
	Unit ID     `json:"unit"` // the member nominated; empty if Name is set
	Name string `json:"name"` // the person nominated; empty if Unit is set
	By   string `json:"by"`   // the nominator, who may be the nominee; empty if not recorded
}

// Nominee is a nomination with its current status and the reason for it.
type Nominee struct {
	NewNominee
	Standing Standing
	Reason   string
	Group    NomineeGroup // see NomineesGrouped
	Position string       // see NomineePositionSet
	Seconder string       // see NomineeSeconderSet

	Seconded      bool // see SecondingNoted
	TookOtherPost bool // withdrawn by WinnersDropped
}

// Candidate is one choice in a vote: a nominee or a motion.
type Candidate struct {
	ID   ID     `json:"id"` // the ID of the nominee or the motion
	Name string `json:"name"`
	Unit ID     `json:"unit,omitempty"` // the member nominated; empty for any other person or a motion
}

// NomineeName returns the name to print for a nominee.
func (m *Meeting) NomineeName(n *Nominee) string {
	if u := m.Unit(n.Unit); u != nil {
		return u.Name
	}
	return n.Name
}

// Candidates returns the eligible nominees for e, in ballot paper order. It leaves out those whose
// nomination has ended; see [NominationsReopened.DropsRejected].
func (m *Meeting) Candidates(e *Election) []Candidate {
	var out []Candidate
	ended := m.endedNominations(e)
	for _, n := range e.Nominees {
		if n.Standing == Eligible && !ended[n.ID] {
			out = append(out, Candidate{n.ID, m.NomineeName(n), n.Unit})
		}
	}
	return out
}

// Nominated adds a nominee to an election or award. Like the other events, it
// stores the ID of the [Election] under the key "title".
type Nominated struct {
	Election ID `json:"title"`
	NewNominee
}

// NomineeRuled marks a nominee as withdrawn, ineligible or eligible again.
type NomineeRuled struct {
	Election ID       `json:"title"`
	Nominee  ID       `json:"nominee"`
	Standing Standing `json:"standing"`
	Reason   string   `json:"reason"`
}

// NomineeChanged corrects a nomination. The nominee can be changed only while
// the list is open, or after a [NameDoubted]. The nominator and the reason for a withdrawal or
// ineligibility can be changed at any time.
type NomineeChanged struct {
	Election ID `json:"title"`
	NewNominee
	Reason string `json:"reason"`
}

// NomineeRemoved removes a nomination that was entered by mistake, while the
// list is open or after a [NameDoubted]. Unlike a withdrawal, it leaves no trace in the minutes.
type NomineeRemoved struct {
	Election ID `json:"title"`
	Nominee  ID `json:"nominee"`
}

var _ = registerEvent[NomineeRemoved]()

// Kind returns the name and version of the event in the record.
func (NomineeRemoved) Kind() string { return "nominee-removed/1" }

func (b NomineeRemoved) check(m *Meeting, _ time.Time) error {
	e, err := requireByID(m.Elections, b.Election)
	if err != nil {
		return err
	}
	n, err := requireByID(e.Nominees, b.Nominee)
	if err != nil {
		return err
	}
	onBallot := slices.ContainsFunc(m.RoundsOn(e), func(r *Round) bool { return indexByID(r.Candidates, n.ID) >= 0 })
	emptiesClosedList := e.Closed && len(m.Candidates(e)) == 1
	return firstError(
		m.checkMayReplaceNominee(e, n.ID),
		refuseIf(emptiesClosedList, ErrNominationsClosed, e.Name),
		refuseIf(onBallot, ErrListFrozen, e.Name),
	)
}

func (b NomineeRemoved) apply(m *Meeting, _ Event) {
	e := m.Election(b.Election)
	e.Nominees = removeByID(e.Nominees, b.Nominee)
	e.ListChanges = slices.DeleteFunc(e.ListChanges, func(change ListChange) bool {
		switch body := change.Body.(type) {
		case Nominated:
			return body.ID == b.Nominee
		case NomineeRuled:
			return body.Nominee == b.Nominee
		case WinnersDropped:
			return body.Nominees[0].Nominee == b.Nominee
		}
		return false
	})
}

// NominationsClosed closes the list of nominees. The eligible ones become the
// candidates.
type NominationsClosed struct {
	Election ID `json:"title"`
}

// NominationsReopened reopens the list of nominees, either before voting has
// opened or between rounds.
type NominationsReopened struct {
	Election ID `json:"title"`

	// BetweenRounds is true if a round has left seats free without calling for a new election. It
	// is derived from the meeting.
	BetweenRounds bool `json:"between_rounds,omitempty"`

	// DropsRejected ends the nominations that the last round voted down, so that they are no rivals
	// of the new ones. Those names can be nominated again. It is stored only if there are any.
	DropsRejected bool `json:"drops_rejected,omitempty"`
}

var (
	_ = registerEvent[Nominated]()
	_ = registerEvent[NomineeRuled]()
	_ = registerEvent[NomineeChanged]()
	_ = registerEvent[NominationsClosed]()
	_ = registerEvent[NominationsReopened]("nominations-reopened/2")
)

// Kind returns the name and version of the event in the record.
func (Nominated) Kind() string { return "nominated/1" }

func (b Nominated) check(m *Meeting, _ time.Time) error {
	e, err := requireByID(m.Elections, b.Election)
	if err != nil {
		return err
	}
	return firstError(m.checkNominee(b.NewNominee, m.nomineeNameSet(e)), m.checkTakesNominee(e, b.ID),
		m.checkNewID(b.ID))
}

// checkNominee returns an error if the nominee is blank, is an unknown or
// resigned member, or has a name that is already in the given set. It adds the
// name to the set, in the form that name.Recorded returns.
func (m *Meeting) checkNominee(n NewNominee, taken map[string]bool) error {
	label := n.Name
	if n.Unit != "" {
		u, err := m.requireMember(n.Unit)
		if err != nil {
			return err
		}
		label = u.Name
		if u.Resigned != nil {
			return refuse(ErrResigned, u.Name)
		}
	}
	folded := name.Recorded(label)
	err := firstError(
		refuseIf(taken[folded], ErrSameName, label),
		checkNotBlank(label),
		refuseIf(n.Unit != "" && n.Name != "", ErrSameName, n.Name),
	)
	taken[folded] = true
	return err
}

// nomineeNameSet returns the names of the nominees for the election or award e,
// normalised for comparison. A name is free again once its nomination has ended.
func (m *Meeting) nomineeNameSet(e *Election) map[string]bool {
	taken, ended := map[string]bool{}, m.endedNominations(e)
	for _, n := range e.Nominees {
		switch u := m.Unit(n.Unit); {
		case ended[n.ID]:
		case u != nil:
			taken[u.foldedName] = true
		default:
			taken[name.Recorded(n.Name)] = true
		}
	}
	return taken
}

// checkNominationsOpen returns an error if nominees cannot be added to the
// election or award e. That is so if its candidates are the winners of another
// vote, if voting has begun, or if nominations are closed.
func (m *Meeting) checkNominationsOpen(e *Election) error {
	return firstError(
		refuseIf(e.From != "", ErrDrawn, e.Name),
		m.checkNomineesNotFrozen(e),
		refuseIf(e.Closed, ErrNominationsClosed, e.Name),
	)
}

func (b Nominated) apply(m *Meeting, e Event) {
	election := m.Election(b.Election)
	m.logNomineeListChange(election, b, e)
	election.Nominees = append(election.Nominees, &Nominee{NewNominee: b.NewNominee, Standing: Eligible})
}

// Kind returns the name and version of the event in the record.
func (NomineeRuled) Kind() string { return "nominee-ruled/1" }

func (b NomineeRuled) check(m *Meeting, _ time.Time) error {
	e, err := requireByID(m.Elections, b.Election)
	if err != nil {
		return err
	}
	n, err := requireByID(e.Nominees, b.Nominee)
	if err != nil {
		return err
	}
	withdrawsBeforeVote := n.Standing == Eligible && b.Standing == Withdrawn && m.LastRound(e) == nil
	return firstError(
		m.checkNomineesNotFrozen(e),
		// A nominee who has been elected must decline the seat instead.
		refuseIf(n.Standing == Eligible && indexByID(m.remainingCandidates(e), n.ID) < 0, ErrListFrozen, e.Name),
		checkOneOf(b.Standing, Eligible, Withdrawn, Ineligible),
		refuseIf(e.Closed && !withdrawsBeforeVote, ErrNominationsClosed, e.Name),
		refuseIf(n.Standing == b.Standing && n.Reason == b.Reason, ErrStatusTwice, m.NomineeName(n)),
		refuseIf(b.Standing == Ineligible && name.Normalize(b.Reason) == "", ErrReason),
	)
}

func (b NomineeRuled) apply(m *Meeting, e Event) {
	election := m.Election(b.Election)
	m.logNomineeListChange(election, b, e)
	n := findByID(election.Nominees, b.Nominee)
	n.Standing, n.Reason, n.TookOtherPost = b.Standing, b.Reason, false
}

// Kind returns the name and version of the event in the record.
func (NomineeChanged) Kind() string { return "nominee-changed/1" }

func (b NomineeChanged) check(m *Meeting, _ time.Time) error {
	e, err := requireByID(m.Elections, b.Election)
	if err != nil {
		return err
	}
	n, err := requireByID(e.Nominees, b.ID)
	if err != nil {
		return err
	}
	if b.Unit != n.Unit || b.Name != n.Name {
		taken := m.nomineeNameSet(e)
		delete(taken, name.Recorded(m.NomineeName(n)))
		votedOn := slices.ContainsFunc(m.DeclaredOn(e), func(r *Round) bool {
			return indexByID(r.Candidates, n.ID) >= 0
		})
		err = firstError(
			m.checkMayReplaceNominee(e, n.ID),
			refuseIf(votedOn, ErrListFrozen, e.Name),
			m.checkNominee(b.NewNominee, taken),
		)
	}
	return firstError(
		err,
		refuseIf(e.From != "", ErrDrawn, e.Name),
		refuseIf(n.NewNominee == b.NewNominee && n.Reason == b.Reason, ErrNoChange),
		refuseIf(n.Standing == Ineligible && name.Normalize(b.Reason) == "", ErrReason),
	)
}

func (b NomineeChanged) apply(m *Meeting, _ Event) {
	e := m.Election(b.Election)
	n := findByID(e.Nominees, b.ID)
	n.NewNominee, n.Reason = b.NewNominee, b.Reason
	for i, c := range slices.Backward(e.ListChanges) {
		// Correct the reason in the nominee's latest ruling too.
		if last, ok := c.Body.(NomineeRuled); ok && last.Nominee == b.ID {
			last.Reason = b.Reason
			e.ListChanges[i].Body = last
			break
		}
	}
	m.refreshNomineesFromWinners()
}

// Kind returns the name and version of the event in the record.
func (NominationsClosed) Kind() string { return "nominations-closed/1" }

func (b NominationsClosed) check(m *Meeting, at time.Time) error {
	e, err := requireByID(m.Elections, b.Election)
	if err != nil {
		return err
	}
	return firstError(
		m.checkRunning(at),
		refuseIf(e.Closed, ErrNominationsClosed, e.Name),
		m.checkQualifyingVoteDecided(e),
		refuseIf(!m.HasListToClose(e), ErrNoCandidates, e.Name),
	)
}

// HasListToClose reports whether e has a candidate once its nominations close. If nobody was added
// after a reopening, the list is again as it was for the last round.
func (m *Meeting) HasListToClose(e *Election) bool {
	last := m.LastRound(e)
	return len(m.remainingCandidates(e)) > 0 || (last != nil && last.dropsRejected && !m.hasNewListAfter(last))
}

func (b NominationsClosed) apply(m *Meeting, e Event) {
	election := m.Election(b.Election)
	m.logNomineeListChange(election, b, e)
	election.Closed = true
	if last := m.LastRound(election); last != nil {
		last.reopensNominations = m.hasNewListAfter(last)
		last.dropsRejected = last.dropsRejected && last.reopensNominations
	}
	if election.ClosedIn == "" {
		election.ClosedIn = m.itemIDForBusiness(nominationsFor(election.ID))
	}
}

// Kind returns the name and version of the event in the record. Version 2 adds BetweenRounds.
func (b NominationsReopened) Kind() string {
	kind := versionedKind("nominations-reopened", b.BetweenRounds)
	return eventKindWithFeatures(kind, rejectedFeature.asSliceIf(b.DropsRejected))
}

func (b NominationsReopened) withDerivedFields(m *Meeting) Body {
	if e := m.Election(b.Election); e != nil {
		last := m.LastRound(e)
		b.BetweenRounds = last != nil && !last.Renominates()
		b.DropsRejected = b.DropsRejected && last != nil && len(last.rejectedCandidates()) > 0
	}
	return b
}

func (b NominationsReopened) check(m *Meeting, _ time.Time) error {
	e, err := requireByID(m.Elections, b.Election)
	if err != nil {
		return err
	}
	return m.checkCanReopen(e)
}

func (b NominationsReopened) apply(m *Meeting, e Event) {
	election := m.Election(b.Election)
	m.logNomineeListChange(election, b, e)
	election.Closed = false
	if last := m.LastRound(election); last != nil {
		last.ChosenForNext = nil // it would exclude the new nominees
		last.reopensNominations = last.reopensNominations || !last.Renominates()
		last.dropsRejected = last.dropsRejected || b.DropsRejected
	}
}

// checkQualifyingVoteDecided returns ErrSourcePending if e takes its candidates
// from the winners of another vote and these are not known yet.
func (m *Meeting) checkQualifyingVoteDecided(e *Election) error {
	source := m.Election(e.From)
	if source == nil {
		return nil
	}
	last := m.LastRound(source)
	if last == nil || last.State == Open {
		return refuse(ErrSourcePending, source.Name)
	}
	pending := last.Unsettled() && (last.Verdict.Status == tally.Tied || len(m.Winners(source)) == 0)
	return refuseIf(pending, ErrSourcePending, source.Name)
}

// refreshNomineesFromWinners updates the nominees of every election or award
// whose candidates are the winners of another vote. Nominees who withdrew or
// were ruled ineligible keep that status. If a list changes, its nominations
// are reopened. A list that has been voted on is left alone, because later
// winners were not on its ballot papers.
func (m *Meeting) refreshNomineesFromWinners() {
	for _, e := range m.Elections {
		source := m.Election(e.From)
		if source == nil || m.checkNotVotedOn(e) != nil {
			continue
		}
		if last := m.LastRound(source); last != nil && last.Reopened != nil { // the list waits for the correction
			continue
		}
		var drawn []*Nominee
		for _, w := range m.Winners(source) {
			from := findByID(source.Nominees, w.ID)
			if from == nil {
				continue
			}
			n := Nominee{NewNominee: from.NewNominee, Standing: Eligible}
			n.By = source.Name
			if old := findByID(e.Nominees, n.ID); old != nil {
				n.Standing, n.Reason, n.TookOtherPost = old.Standing, old.Reason, old.TookOtherPost
			}
			drawn = append(drawn, &n)
		}
		drawn = inBallotOrder(drawn, e.order)
		same := slices.EqualFunc(e.nomineesByVotes(), drawn, func(a, b *Nominee) bool { return *a == *b })
		e.Nominees, e.byVotes, e.Closed = drawn, nomineeIDs(drawn), e.Closed && same
	}
	m.sortDrawnNominees()
}

// NominatedAll adds several nominees in one event, such as the top scorers or
// all remaining registrations.
type NominatedAll struct {
	Election ID           `json:"title"`
	Nominees []NewNominee `json:"nominees"`
}

var _ = registerEvent[NominatedAll]()

// Kind returns the name and version of the event in the record.
func (NominatedAll) Kind() string { return "nominated-all/1" }

func (b NominatedAll) check(m *Meeting, _ time.Time) error {
	e, err := requireByID(m.Elections, b.Election)
	if err != nil {
		return err
	}
	if len(b.Nominees) == 0 {
		return refuse(ErrEmpty)
	}
	taken := m.nomineeNameSet(e)
	var added []ID
	for _, n := range b.Nominees {
		if err := m.checkNominee(n, taken); err != nil {
			return err
		}
		added = append(added, n.ID)
	}
	return firstError(m.checkTakesNominee(e, added[0]), m.checkNewIDs(added))
}

func (b NominatedAll) apply(m *Meeting, e Event) {
	for _, n := range b.Nominees {
		Nominated{b.Election, n}.apply(m, e)
	}
}

// TopByScore returns those of the n highest-scoring members who are not yet
// nominated for the award e. It ignores members who resigned or whose
// registration for e was struck off. If several tie for nth place, all are
// included and the second result is true.
func (m *Meeting) TopByScore(e *Election, n int) (top []*Unit, tied bool) {
	taken, last, seen := m.nomineeNameSet(e), Points(0), 0
	for _, r := range m.Ranking() {
		if m.StruckFrom(e.ID, r.Unit.ID) != nil || r.Unit.Resigned != nil {
			continue
		}
		if seen >= n && (n == 0 || r.Total != last) {
			break
		}
		seen, last = seen+1, r.Total
		tied = tied || seen > n
		if !taken[r.Unit.foldedName] {
			top = append(top, r.Unit)
		}
	}
	return top, tied
}

// RegisteredFor returns the valid registrations for the award e whose
// registrants have not been nominated yet, in the order entered.
func (m *Meeting) RegisteredFor(e *Election) []*Registration {
	taken := m.nomineeNameSet(e)
	return filter(m.Registrations(e.ID), func(r *Registration) bool {
		u := m.Unit(m.NomineeFromRegistration(r, "").Unit)
		return !r.Struck && !taken[name.Recorded(m.RegisteredName(r))] && (u == nil || u.Resigned == nil)
	})
}

// NomineeFromRegistration returns a nomination with the given ID for the registration r for an
// award. It records nothing. The nomination has no nominator, because registrants
// put themselves forward.
func (m *Meeting) NomineeFromRegistration(r *Registration, id ID) NewNominee {
	if r.Name == "" {
		return NewNominee{ID: id, Unit: r.Unit}
	}
	return NewNominee{ID: id, Name: m.RegisteredName(r)}
}

// Outcome is a short code for how a nomination ended, such as "elected". Search
// results also use it for the status of other things, such as "done" for an
// action.
type Outcome string

// The outcomes of a nomination. The winner of an election is "elected". The
// winner of an award is only "proposed" (đề nghị tặng), because another
// organisation grants the award.
const (
	Undecided    Outcome = "undecided" // not voted on yet, or in an unsettled tie
	Proposed     Outcome = "proposed"
	Elected      Outcome = "elected"
	NotProposed  Outcome = "not-proposed"
	NotElected   Outcome = "not-elected"
	Declined     Outcome = "declined"   // elected, but did not take the seat
	ToCouncil    Outcome = "to-council" // tied, and referred to the awards council
	Rated        Outcome = "rated"      // the vote rated every candidate; see Ending.Level
	WithdrewName Outcome = Outcome(Withdrawn)
	NotEligible  Outcome = Outcome(Ineligible)
)

// Ending describes the outcome of one nomination.
type Ending struct {
	Nominee *Nominee
	Name    string // the nominee's name as printed
	Outcome Outcome
	Round   *Round           // the declared round that decided it; nil if there is none
	Result  tally.NameResult // the result in that round; it has no counts after a consensus
	Level   string           // the level that a graded vote gave; empty if it gave none
}

// Endings returns the outcome of each nomination for election, in list order. It
// reveals nothing about a vote that is still open.
func (m *Meeting) Endings(election *Election) []Ending {
	won := map[ID]bool{}
	for _, w := range m.Winners(election) {
		won[w.ID] = true
	}
	results := m.lastResultByCandidate(election)
	last := m.LastRound(election)

	out := make([]Ending, len(election.Nominees))
	for i, n := range election.Nominees {
		e := results[n.ID]
		e.Nominee, e.Name = n, m.NomineeName(n)
		switch {
		case n.Standing != Eligible:
			e.Outcome = Outcome(n.Standing)
		case won[n.ID]:
			e.Outcome = election.chooseAwardOrOfficeOutcome(Proposed, Elected)
		case m.FoundIneligible(election, n.ID):
			e.Outcome = NotEligible
		case m.HasDeclined(election, n.ID):
			e.Outcome = Declined
		case m.WithdrewBetweenRounds(election, n.ID):
			e.Outcome = WithdrewName
		case last == nil || e.Round == nil:
			e.Outcome = Undecided
		case last.State == Open && slices.ContainsFunc(last.Candidates, func(c Candidate) bool { return c.ID == n.ID }):
			e.Outcome = Undecided
		default:
			e.Outcome = election.losingOutcome(e)
		}
		out[i] = e
	}
	return out
}

// chooseAwardOrOfficeOutcome returns the first outcome if e is an award, and
// the second if e is an election to an office.
func (e *Election) chooseAwardOrOfficeOutcome(award, office Outcome) Outcome {
	return outcomeIf(e.Office == Award, award, office)
}

// losingOutcome returns the outcome for a nominee who did not win their last
// round of voting. It returns Undecided if they are in a tie that has not been
// settled.
func (election *Election) losingOutcome(e Ending) Outcome {
	tied, settled := e.Round.PlacingOf(e.Round.Verdict, e.Result) == StillTied, e.Round.Settlement
	switch {
	case e.Round.RatesEveryCandidate():
		return outcomeIf(e.Level == "" && e.Round.GradeNames() != nil, Undecided, Rated)
	case tied && settled == nil:
		return Undecided
	case tied && settled.Way == Council:
		return ToCouncil
	}
	return election.chooseAwardOrOfficeOutcome(NotProposed, NotElected)
}

// lastResultByCandidate returns, for each candidate of election, the last declared
// round in which they took part and their result in it. For a winner this is
// the round they won.
func (m *Meeting) lastResultByCandidate(election *Election) map[ID]Ending {
	out := map[ID]Ending{}
	for _, r := range m.DeclaredOn(election) {
		levels := r.GradeNameOfEachCandidate()
		for i, c := range r.Candidates {
			e := Ending{Round: r}
			if i < len(levels) {
				e.Level = levels[i]
			}
			if i < len(r.Verdict.Names) { // Names is in the same order as Candidates
				e.Result = r.Verdict.Names[i]
			}
			out[c.ID] = e
		}
	}
	return out
}

// NomineePositionSet records the position, such as "Teacher", of a nominee who is not a member.
// An empty Position removes it.
type NomineePositionSet struct {
	Election ID     `json:"title"`
	Nominee  ID     `json:"nominee"`
	Position string `json:"position"`
	With     bool   `json:"with,omitempty"` // it is undone together with the previous event
}

var _ = registerEvent[NomineePositionSet]()

// Kind returns the name and version of the event in the record.
func (NomineePositionSet) Kind() string { return "nominee-position-set/1" }

func (b NomineePositionSet) isUndoneWithPreviousEvent() bool { return b.With }

func (b NomineePositionSet) check(m *Meeting, _ time.Time) error {
	e, err := requireByID(m.Elections, b.Election)
	if err != nil {
		return err
	}
	n, err := requireByID(e.Nominees, b.Nominee)
	if err != nil {
		return err
	}
	return refuseIf(n.Position == b.Position, ErrNoChange)
}

func (b NomineePositionSet) apply(m *Meeting, _ Event) {
	findByID(m.Election(b.Election).Nominees, b.Nominee).Position = b.Position
}

// NomineeSeconderSet records who seconded a nomination. An empty Seconder removes the name.
type NomineeSeconderSet struct {
	Election ID     `json:"title"`
	Nominee  ID     `json:"nominee"`
	Seconder string `json:"seconder"`
	With     bool   `json:"with,omitempty"` // it is undone together with the previous event
}

var _ = registerEvent[NomineeSeconderSet]()

// Kind returns the name and version of the event in the record.
func (NomineeSeconderSet) Kind() string { return "nominee-seconder-set/1" }

func (b NomineeSeconderSet) isUndoneWithPreviousEvent() bool { return b.With }

func (b NomineeSeconderSet) check(m *Meeting, _ time.Time) error {
	e, err := requireByID(m.Elections, b.Election)
	if err != nil {
		return err
	}
	n, err := requireByID(e.Nominees, b.Nominee)
	if err != nil {
		return err
	}
	return firstError(refuseIf(e.From != "", ErrDrawn, e.Name), refuseIf(n.Seconder == b.Seconder, ErrNoChange))
}

func (b NomineeSeconderSet) apply(m *Meeting, _ Event) {
	findByID(m.Election(b.Election).Nominees, b.Nominee).Seconder = b.Seconder
}

// NomineesOrdered puts the nominees for an election or award in the order of its ballot paper. Rounds
// that have been held keep their order, and each [NomineeGroup] stays together.
//
// Nominees whom the event does not list come last, and unknown IDs are ignored, so that a
// correction can add or strike a nomination.
type NomineesOrdered struct {
	Election ID   `json:"title"`
	Nominees []ID `json:"nominees"`
}

var _ = registerEvent[NomineesOrdered]()

// Kind returns the name and version of the event in the record.
func (NomineesOrdered) Kind() string { return "nominees-ordered/1" }

func (b NomineesOrdered) check(m *Meeting, _ time.Time) error {
	e, err := requireByID(m.Elections, b.Election)
	if err != nil {
		return err
	}

	keeps := func(list []*Nominee) bool { return slices.Equal(inBallotOrder(list, b.Nominees), list) }
	return firstError(
		refuseIf(m.openRoundOn(e) != nil, ErrRoundOpen, e.Name),
		refuseIf(keeps(e.Nominees) && keeps(e.nomineesByVotes()), ErrNoChange), // stored events changed the latter
	)
}

func (b NomineesOrdered) checkCanApplyOnLoad(m *Meeting) error {
	return errorOf(requireByID(m.Elections, b.Election))
}

func (b NomineesOrdered) apply(m *Meeting, _ Event) {
	e := m.Election(b.Election)
	if e.From != "" {
		e.byVotes = nomineeIDs(inBallotOrder(e.nomineesByVotes(), b.Nominees))
	}
	e.Nominees, e.order = inBallotOrder(e.Nominees, b.Nominees), b.Nominees
	m.sortDrawnNominees()
}

// inBallotOrder returns a copy of nominees in the given order; see [NomineesOrdered].
func inBallotOrder(nominees []*Nominee, order []ID) []*Nominee {
	fromEnd := make(map[ID]int, len(order))
	for i, id := range order {
		fromEnd[id] = len(order) - i
	}
	groups := map[NomineeGroup]int{}
	for i, n := range nominees {
		groups[n.Group] = i
	}

	return slices.SortedStableFunc(slices.Values(nominees), func(a, b *Nominee) int {
		return cmp.Or(groups[a.Group]-groups[b.Group], fromEnd[b.ID]-fromEnd[a.ID])
	})
}

// sortLikeNominees puts candidates in the order of the nominees for e, if the secretary has set one.
func (e *Election) sortLikeNominees(candidates []Candidate) {
	if e.order == nil {
		return
	}
	slices.SortStableFunc(candidates, func(a, b Candidate) int {
		return indexByID(e.Nominees, a.ID) - indexByID(e.Nominees, b.ID)
	})
}

// outcomeIf returns the first outcome if the condition is true, and the second
// otherwise.
func outcomeIf(cond bool, yes, no Outcome) Outcome {
	if cond {
		return yes
	}
	return no
}
