package meeting

import (
	"cmp"
	"errors"
	"slices"
	"strings"
	"time"

	"thuky/meeting/ballot"
	"thuky/meeting/lang"
	"thuky/meeting/name"
	"thuky/meeting/slice"
)

// The code below orders a drawn list: the nominees of an election or award whose candidates are the
// winners of another vote, its source.
//
// A drawn list keeps the order of its source. Earlier releases listed it by votes, and marks are
// stored by position, so that order is kept too, for the rounds that they recorded.

// sortDrawnNominees puts each drawn list that has not been voted on in the order of its source. An
// order that the secretary gave the list itself comes first.
func (m *Meeting) sortDrawnNominees() {
	for _, e := range m.Elections { // a source comes before the lists that draw on it
		if source := m.Election(e.From); source != nil && m.LastRound(e) == nil {
			e.Nominees = inBallotOrder(inBallotOrder(e.Nominees, nomineeIDs(source.Nominees)), e.order)
		}
	}
}

// nomineesByVotes returns the nominees for e in the order of earlier releases. That differs from
// e.Nominees only for a drawn list.
func (e *Election) nomineesByVotes() []*Nominee {
	if e.From == "" {
		return e.Nominees
	}
	return inBallotOrder(e.Nominees, e.byVotes)
}

// listedByVotes returns a copy of e whose nominees are those of [Election.nomineesByVotes].
func (e *Election) listedByVotes() *Election {
	earlier := *e
	earlier.Nominees = e.nomineesByVotes()
	return &earlier
}

// fitsListsByVotes reports whether b, which m refused with err, is valid if each drawn list is by votes. A
// round that an earlier release recorded thus raises no [Doubt].
func (m *Meeting) fitsListsByVotes(b Body, at time.Time, err error) bool {
	if !errors.Is(err, ErrBallot) {
		return false
	}

	earlier := *m
	earlier.Elections = slice.Map(m.Elections, func(e *Election) *Election { return e.listedByVotes() })
	return b.check(&earlier, at) == nil
}

// keepListAsVoted lists the nominees for e by votes if its first round, which is about to open with
// the given candidates, has that order. The list then agrees with the ballot papers of an earlier release.
func (m *Meeting) keepListAsVoted(e *Election, candidates []Candidate) {
	if e.From == "" || m.LastRound(e) != nil {
		return
	}

	byVotes := e.nomineesByVotes()
	listed := filter(candidates, func(c Candidate) bool { return indexByID(byVotes, c.ID) >= 0 })
	compare := func(a, b Candidate) int { return indexByID(byVotes, a.ID) - indexByID(byVotes, b.ID) }
	if slices.IsSortedFunc(listed, compare) {
		e.Nominees = byVotes
	}
}

func nomineeIDs(nominees []*Nominee) (ids []ID) {
	for _, n := range nominees {
		ids = append(ids, n.ID)
	}
	return ids
}

// WinnersDropped is the event payload that removes the winners of one election
// from the candidate lists of other elections. It works even after nominations
// have closed.
//
// A [NomineeRuled] event can make them candidates again. If their win is
// cancelled, they automatically return to each election that has not yet had a
// vote.
type WinnersDropped struct {
	Nominees []ListedNominee `json:"nominees"`
}

// ListedNominee identifies a nominee on the list for one election.
type ListedNominee struct {
	Election ID `json:"title"`
	Nominee  ID `json:"nominee"`
}

var _ = registerEvent[WinnersDropped]()

// Kind returns the name and version of the event in the record.
func (WinnersDropped) Kind() string { return "winners-dropped/1" }

// EventToWithdrawWinnersOf returns the event payload that withdraws the winners
// of finishedElection as candidates from every election still to be held. The
// payload is empty if there is nobody to withdraw.
func (m *Meeting) EventToWithdrawWinnersOf(finishedElection *Election) WinnersDropped {
	return m.eventToWithdrawOfficeHolders(func(_ *Election, held []*Election) bool {
		return slices.Contains(held, finishedElection)
	})
}

// EventToWithdrawOfficeHoldersFrom returns an event payload that withdraws from
// the given election every candidate who has already won another election. The
// payload is empty if there is nobody to withdraw.
func (m *Meeting) EventToWithdrawOfficeHoldersFrom(election *Election) WinnersDropped {
	return m.eventToWithdrawOfficeHolders(func(e *Election, _ []*Election) bool { return e == election })
}

// eventToWithdrawOfficeHolders returns the event payload that withdraws
// candidates who have already won another office. An award or a graded vote fills
// no office, so its list is left alone.
//
// It withdraws such a candidate only if shouldWithdraw returns true. That
// callback receives the election in which the candidate stands, and the
// elections that they have won.
func (m *Meeting) eventToWithdrawOfficeHolders(
	shouldWithdraw func(list *Election, held []*Election) bool,
) (b WinnersDropped) {
	for _, e := range m.Elections {
		if e.Office == Award || e.GivesEveryCandidateAGrade() || m.checkNomineesNotFrozen(e) != nil {
			continue
		}
		for _, c := range m.remainingCandidates(e) {
			if held := m.Holds(e, c); len(held) > 0 && shouldWithdraw(e, held) {
				b.Nominees = append(b.Nominees, ListedNominee{e.ID, c.ID})
			}
		}
	}
	return b
}

func (b WinnersDropped) check(m *Meeting, at time.Time) error {
	allowed := m.eventToWithdrawOfficeHolders(func(*Election, []*Election) bool { return true }).Nominees
	for _, n := range b.Nominees {
		if !slices.Contains(allowed, n) {
			return refuse(ErrUnknown, n.Nominee)
		}
	}
	return firstError(m.checkRunning(at), refuseIf(len(b.Nominees) == 0, ErrEmpty))
}

func (b WinnersDropped) checkCanApplyOnLoad(m *Meeting) error {
	for _, n := range b.Nominees {
		if e := m.Election(n.Election); e == nil || indexByID(e.Nominees, n.Nominee) < 0 {
			return refuse(ErrUnknown, n.Nominee)
		}
	}
	return nil
}

func (b WinnersDropped) apply(m *Meeting, e Event) {
	for _, dropped := range b.Nominees {
		election := m.Election(dropped.Election)
		n := findByID(election.Nominees, dropped.Nominee)
		n.Standing, n.Reason, n.TookOtherPost = Withdrawn, "", true
		m.logNomineeListChange(election, WinnersDropped{[]ListedNominee{dropped}}, e)
		if len(m.remainingCandidates(election)) == 0 { // someone else can now be nominated
			m.reopenNominations(election, e)
		}
	}
}

// NomineeHoldsOtherOffice reports whether the nominee n currently holds an
// office other than e. An office does not count if its election was voided, or
// if the nominee declined it.
func (m *Meeting) NomineeHoldsOtherOffice(e *Election, n *Nominee) bool {
	return len(m.Holds(e, Candidate{n.ID, m.NomineeName(n), n.Unit})) > 0
}

// restoreDroppedNominees puts back the candidates who were withdrawn because
// they had won another office (see [WinnersDropped]), if they no longer hold
// that office. It does not change an election that has had a vote. A win
// lasts while its count is being corrected.
func (m *Meeting) restoreDroppedNominees() {
	for _, e := range m.Elections {
		for _, n := range e.Nominees {
			if !n.TookOtherPost || m.LastRound(e) != nil || m.NomineeHoldsOtherOffice(e, n) {
				continue
			}
			awaitsCorrection := func(r *Round) bool { return r.Reopened != nil && m.wasDeclaredWinner(r, n) }
			if slices.ContainsFunc(m.Rounds, awaitsCorrection) {
				continue
			}
			n.Standing, n.Reason, n.TookOtherPost = Eligible, "", false
			e.ListChanges = filter(e.ListChanges, func(change ListChange) bool {
				dropped, ok := change.Body.(WinnersDropped)
				return !ok || dropped.Nominees[0].Nominee != n.ID
			})
		}
	}
}

// NomineeGroup is a heading, such as "Managers", for some of the names on a
// ballot paper that grades people. The limit on how many names get the highest
// grade applies to each group separately. The zero value stands for the names
// that are in no group.
type NomineeGroup struct {
	Name     string `json:"name"`
	Proposes bool   `json:"proposes,omitempty"` // the vote only proposes their levels, which another body decides
}

// NomineesGrouped sets exactly which nominees for an election or award are
// under one heading, such as "Managers". A nominee is in at most one group, and
// an empty group ceases to exist.
//
// The list of nominees is then reordered: each group stays together, and those
// in no group come last.
type NomineesGrouped struct {
	Election ID           `json:"title"`
	Group    NomineeGroup `json:"group"`
	Nominees []ID         `json:"nominees,omitempty"`
}

var _ = registerEvent[NomineesGrouped]()

// Kind returns the name and version of the event in the record.
func (NomineesGrouped) Kind() string { return "nominees-grouped/1" }

func (b NomineesGrouped) check(m *Meeting, _ time.Time) error {
	e, err := requireByID(m.Elections, b.Election)
	if err != nil {
		return err
	}
	for _, id := range b.Nominees {
		if _, err := requireByID(e.Nominees, id); err != nil {
			return err
		}
	}
	changes := slices.ContainsFunc(e.Nominees, func(n *Nominee) bool { return b.groupAfterEvent(n) != n.Group })
	return firstError(
		m.checkNotVotedOn(e),
		refuseIf(e.From != "", ErrDrawn, e.Name),
		checkNotBlank(b.Group.Name),
		refuseIf(!changes, ErrNoChange),
	)
}

// groupAfterEvent returns the group that the nominee n will be in once b is
// applied. A nominee listed in b joins b.Group. Any other nominee leaves
// b.Group, or stays in a different group.
func (b NomineesGrouped) groupAfterEvent(n *Nominee) NomineeGroup {
	switch {
	case slices.Contains(b.Nominees, n.ID):
		return b.Group
	case name.Recorded(n.Group.Name) == name.Recorded(b.Group.Name):
		return NomineeGroup{}
	}
	return n.Group
}

func (b NomineesGrouped) apply(m *Meeting, _ Event) {
	e := m.Election(b.Election)
	position := map[NomineeGroup]int{{}: len(e.Nominees)}
	for i, n := range e.Nominees {
		n.Group = b.groupAfterEvent(n)
		if _, seen := position[n.Group]; !seen {
			position[n.Group] = i
		}
	}
	slices.SortStableFunc(e.Nominees, func(x, y *Nominee) int {
		return cmp.Compare(position[x.Group], position[y.Group])
	})
}

// GroupsOf returns the heading, such as "Managers", under which each candidate
// appears on the ballot paper for e. Only secret votes that grade their
// candidates have headings. It returns nil for any other vote, or if no
// candidate has a heading.
func (e *Election) GroupsOf(candidates []Candidate) []NomineeGroup {
	inGroup := func(n *Nominee) bool { return n.Group != NomineeGroup{} }
	if !slices.ContainsFunc(e.Nominees, inGroup) || !e.Rule.Method.Secret() ||
		!ballot.GradesEveryCandidate(e.Rule.Rule) {
		return nil
	}
	groups := make([]NomineeGroup, len(candidates))
	for i, c := range candidates {
		if n := findByID(e.Nominees, c.ID); n != nil {
			groups[i] = n.Group
		}
	}
	if !slices.ContainsFunc(groups, func(g NomineeGroup) bool { return g != NomineeGroup{} }) {
		return nil
	}
	return groups
}

// labelGradesAwaitingApproval adds "Proposed" to each grade that another
// organisation must still approve, and returns the changed result table.
// gradesFromVotes[i] is the grade that the votes in r gave candidate i, or 0 if
// they gave none.
func (r *Round) labelGradesAwaitingApproval(
	w ballot.Wording, result ballot.Result, gradesFromVotes []int,
) ballot.Result {
	decided := r.gradesMeetingGaveCandidates()
	for i, g := range r.Groups {
		if !g.Proposes || r.GradeNames() == nil {
			continue
		}
		isDecided := decided != nil && decided[i] > 0
		if gradesFromVotes[i] > 0 || isDecided {
			result.Rows[i].Outcome = w.T(lang.Text{"Đề nghị mức %s", "Proposed: %s"}, result.Rows[i].Outcome)
		}
		if i == 0 || r.Groups[i-1] != g {
			result.Findings = append(result.Findings, ballot.ResultSentence{Text: w.T(lang.Text{
				"Kết quả của nhóm “%s” là mức đề nghị.", "The levels in the group “%s” are proposals.",
			}, g.Name)})
		}
	}
	return result
}

// groupNames returns the name of each group, or nil if there are none.
func groupNames(groups []NomineeGroup) []string {
	return slice.Map(groups, func(g NomineeGroup) string { return g.Name })
}

// NewRegistration holds a registration to compete for an award (đăng ký thi
// đua). The registrant is a member, or a named person or group. For a person or
// group, Unit is the member organisation to which they belong, if known.
type NewRegistration struct {
	ID       ID     `json:"id"`
	Election ID     `json:"title"`
	Unit     ID     `json:"unit"`
	Name     string `json:"name"` // empty if the member itself registered
}

// Registration is an entry in the register for awards, with its status.
type Registration struct {
	NewRegistration
	Struck bool   // no longer eligible (không đủ điều kiện)
	Reason string // the reason for the last ruling
}

// Registered adds several registrations in one event.
type Registered struct {
	Registrations []NewRegistration `json:"registrations"`
	With          bool              `json:"with,omitempty"` // undone together with the previous event
}

func (b Registered) isUndoneWithPreviousEvent() bool { return b.With }

// RegistrationRuled disqualifies a registration for an award, with a reason, or
// restores it.
type RegistrationRuled struct {
	Registration ID     `json:"registration"`
	Struck       bool   `json:"struck"`
	Reason       string `json:"reason"`
}

// RegistrationRemoved removes a registration that was entered by mistake. For
// one that does not qualify, use [RegistrationRuled].
type RegistrationRemoved struct {
	Registration ID `json:"registration"`
}

var (
	_ = registerEvent[Registered]("registered/2")
	_ = registerEvent[RegistrationRuled]()
	_ = registerEvent[RegistrationRemoved]()
)

// Registration returns the registration with the given ID, or nil if there is
// none.
func (m *Meeting) Registration(id ID) *Registration { return findByID(m.Register, id) }

// Registrations returns the registrations for one award, in the order entered.
func (m *Meeting) Registrations(election ID) []*Registration {
	return filter(m.Register, func(r *Registration) bool { return r.Election == election })
}

// StruckFrom returns a member's own registration for an award if that
// registration was disqualified, and nil otherwise.
func (m *Meeting) StruckFrom(election, unit ID) *Registration {
	return findFunc(m.Register, func(r *Registration) bool {
		return r.Struck && r.Election == election && r.Unit == unit && r.Name == ""
	})
}

// RegisteredName returns the name to print for a registration for an award. The
// name of a person or group is followed by that of their member organisation,
// because several organisations may each have a "Phòng Tổ chức" (personnel
// department).
func (m *Meeting) RegisteredName(r *Registration) string {
	if u := m.Unit(r.Unit); u != nil && r.Name != "" {
		return r.Name + ", " + u.Name
	}
	return m.registrantNameWithoutMember(r.NewRegistration)
}

// registrantNameWithoutMember returns the name of whoever registered for an
// award, without the member organisation to which they belong.
func (m *Meeting) registrantNameWithoutMember(n NewRegistration) string {
	if u := m.Unit(n.Unit); u != nil && n.Name == "" {
		return u.Name
	}
	return n.Name
}

// Kind returns the name and version of the event in the record.
func (b Registered) Kind() string { return versionedKind("registered", b.With) }

// check rejects duplicates: registrations with the same award, member and name.
func (b Registered) check(m *Meeting, _ time.Time) error {
	if len(b.Registrations) == 0 {
		return refuse(ErrEmpty)
	}

	type line struct {
		election, unit ID
		folded         string
	}
	keyOf := func(n NewRegistration) line {
		return line{n.Election, n.Unit, name.Recorded(m.registrantNameWithoutMember(n))}
	}
	seen, added := map[line]bool{}, []ID{}
	for _, r := range m.Register {
		seen[keyOf(r.NewRegistration)] = true
	}

	for _, n := range b.Registrations {
		if _, err := requireByID(m.Elections, n.Election); err != nil {
			return err
		}
		label := m.registrantNameWithoutMember(n)
		err := firstError(
			refuseIf(n.Unit != "" && m.Unit(n.Unit) == nil, ErrUnknown, n.Unit),
			checkNotBlank(label),
			refuseIf(seen[keyOf(n)], ErrSameName, label),
		)
		if err != nil {
			return err
		}
		seen[keyOf(n)] = true
		added = append(added, n.ID)
	}
	return m.checkNewIDs(added)
}

func (b Registered) apply(m *Meeting, _ Event) {
	for _, n := range b.Registrations {
		m.Register = append(m.Register, &Registration{NewRegistration: n})
	}
}

// Kind returns the name and version of the event in the record.
func (RegistrationRuled) Kind() string { return "registration-ruled/1" }

func (b RegistrationRuled) check(m *Meeting, _ time.Time) error {
	r, err := requireByID(m.Register, b.Registration)
	if err != nil {
		return err
	}
	return firstError(
		refuseIf(b.Struck && name.Normalize(b.Reason) == "", ErrReason),
		refuseIf(r.Struck == b.Struck && r.Reason == b.Reason, ErrStatusTwice, m.RegisteredName(r)),
	)
}

func (b RegistrationRuled) apply(m *Meeting, _ Event) {
	r := m.Registration(b.Registration)
	r.Struck, r.Reason = b.Struck, b.Reason
}

// Kind returns the name and version of the event in the record.
func (RegistrationRemoved) Kind() string { return "registration-removed/1" }

func (b RegistrationRemoved) check(m *Meeting, _ time.Time) error {
	return errorOf(requireByID(m.Register, b.Registration))
}

func (b RegistrationRemoved) apply(m *Meeting, _ Event) {
	m.Register = removeByID(m.Register, b.Registration)
}

// Funnel summarises the registrations for awards: how many there were, how many
// were disqualified and why, and how many remain.
type Funnel struct {
	Registered, Struck, Remaining int
	Reasons                       []StruckFor // the most frequent first
}

// StruckFor groups the registrations for awards that were disqualified for the
// same reason. Reason is spelt as it was first entered.
type StruckFor struct {
	Reason string
	Struck []*Registration
}

// Funnel summarises the registrations for one award.
func (m *Meeting) Funnel(election ID) Funnel {
	return summariseRegistrations(m.Registrations(election))
}

// WholeFunnel summarises the registrations for all awards. Someone who
// registered for two awards counts twice.
func (m *Meeting) WholeFunnel() Funnel { return summariseRegistrations(m.Register) }

// summariseRegistrations counts the given registrations for awards, and groups
// the disqualified ones by reason. It compares reasons with name.Fold, ignoring
// trailing punctuation.
func summariseRegistrations(lines []*Registration) Funnel {
	f, at := Funnel{Registered: len(lines)}, map[string]int{}
	for _, r := range lines {
		if !r.Struck {
			f.Remaining++
			continue
		}
		f.Struck++
		folded := strings.TrimRight(name.Fold(r.Reason), " .;,")
		i, known := at[folded]
		if !known {
			i, at[folded] = len(f.Reasons), len(f.Reasons)
			f.Reasons = append(f.Reasons, StruckFor{Reason: r.Reason})
		}
		f.Reasons[i].Struck = append(f.Reasons[i].Struck, r)
	}
	slices.SortStableFunc(f.Reasons, func(a, b StruckFor) int { return cmp.Compare(len(b.Struck), len(a.Struck)) })
	return f
}
