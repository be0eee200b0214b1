package meeting

import (
	"cmp"
	"slices"
	"time"

	"thuky/meeting/entrykey"
	"thuky/meeting/lang"
)

// A Postponement is the meeting's decision to put off an election. Elections that
// were postponed together have the same ID.
type Postponement struct {
	ID     ID
	Reason string // may be empty
	At     time.Time

	item          ID // see ElectionsPostponed.Item
	recordedUnder ID // the agenda item that was current
	after         ID // the round that had left seats open; empty if no vote was held
}

// Key returns the key of the passage in the minutes that reports p.
func (p *Postponement) Key() EntryKey { return EntryKey(entrykey.Postponed + "/" + p.ID) }

// PostponedUnder returns the agenda item under which the minutes report p, or "" if
// they report it outside any item. A postponement that was decided in closed session
// stays under that confidential item.
func (m *Meeting) PostponedUnder(p *Postponement) ID {
	if m.OutermostConfidentialItem(p.recordedUnder) != nil {
		return p.recordedUnder
	}
	if m.Item(p.item) == nil {
		return ""
	}
	return p.item
}

// ElectionsPostponed puts off one or more elections that have not been voted on, or
// whose last round left seats open, as a tie does.
type ElectionsPostponed struct {
	ID        ID     `json:"id"`
	Elections []ID   `json:"titles"`
	Item      ID     `json:"item"` // the agenda item that reports it; empty for none
	Reason    string `json:"reason"`

	AfterVote bool `json:"after_vote,omitempty"` // an election has had a round; derived from the meeting
}

// PostponementRemoved cancels the postponement of an election. It leaves no trace in
// the minutes.
type PostponementRemoved struct {
	Election ID `json:"title"`
}

var (
	_ = registerEvent[ElectionsPostponed]("elections-postponed/2")
	_ = registerEvent[PostponementRemoved]()
)

// errNotPostponable rejects the postponement of an award, or of an election that is
// being voted on, or has been decided or postponed.
var errNotPostponable = newUserError("not an election that is still to be held", lang.Text{
	"Không hoãn được %v. Chỉ hoãn được cuộc bầu cử còn vị trí trống, chưa hoãn và không đang bỏ phiếu.",
	"%v cannot be postponed. Choose an election with seats to fill and no open vote.",
})

// Kind returns the name and version of the event in the record. Version 2 adds AfterVote.
func (b ElectionsPostponed) Kind() string { return versionedKind("elections-postponed", b.AfterVote) }

func (b ElectionsPostponed) withDerivedFields(m *Meeting) Body {
	b.AfterVote = slices.ContainsFunc(b.Elections, func(id ID) bool {
		return m.Election(id) != nil && m.LastRound(m.Election(id)) != nil
	})
	return b
}

func (b ElectionsPostponed) check(m *Meeting, _ time.Time) error {
	if m.hasNotBegun() {
		return refuse(ErrNotRunning)
	}
	for i, id := range b.Elections {
		e, err := requireByID(m.Elections, id)
		if err != nil {
			return err
		}
		postponed := e.Postponement != nil || slices.Contains(b.Elections[:i], id)
		last := m.LastRound(e)
		canWait := last == nil || (b.AfterVote && last.leavesSeatsToFill())
		if postponed || e.Office == Award || !canWait {
			return refuse(errNotPostponable, e.Name)
		}
	}
	return firstError(
		refuseIf(len(b.Elections) == 0, ErrEmpty),
		refuseIf(b.Item != "" && m.Item(b.Item) == nil, ErrUnknown, b.Item),
		m.checkNewID(b.ID),
	)
}

func (b ElectionsPostponed) apply(m *Meeting, e Event) {
	for _, id := range b.Elections {
		election := m.Election(id)
		election.Postponement = &Postponement{ID: b.ID, Reason: b.Reason, At: e.Occurred, item: b.Item}
		election.Postponement.recordedUnder = m.currentItemID()
		if last := m.LastRound(election); last != nil {
			election.Postponement.after = last.ID
		}
	}
}

// Kind returns the name and version of the event in the record.
func (PostponementRemoved) Kind() string { return "postponement-removed/1" }

func (b PostponementRemoved) check(m *Meeting, _ time.Time) error {
	e, err := requireByID(m.Elections, b.Election)
	if err != nil {
		return err
	}
	return refuseIf(e.Postponement == nil, ErrNoChange)
}

func (b PostponementRemoved) apply(m *Meeting, _ Event) { m.Election(b.Election).Postponement = nil }

// Postponements returns the postponements of m, each once.
func (m *Meeting) Postponements() (list []*Postponement) {
	for _, e := range m.Elections {
		if e.Postponement != nil && indexByID(list, e.Postponement.ID) < 0 {
			list = append(list, e.Postponement)
		}
	}
	return list
}

// postponementKey returns the key of the sentence with which older records postpone
// an election. The election stays postponed until that sentence is deleted or a vote
// on the election is opened. If election is "", the key is for a sentence that
// postpones every election not yet voted on. New records use [ElectionsPostponed].
func postponementKey(election ID) EntryKey {
	return TypedTextKey("postponed-" + cmp.Or(election, "all"))
}

// IsPostponed reports whether the election e was postponed. It returns false once a
// further round of voting has been opened for e, unless that round was declared void.
// It also returns false once a tie that was postponed has been settled.
func (m *Meeting) IsPostponed(e *Election) bool {
	last, p := m.LastRound(e), e.Postponement
	if last == nil {
		return p != nil || m.isPostponedBySentence(e)
	}
	return p != nil && p.after == last.ID && last.leavesSeatsToFill()
}

// isPostponedBySentence reports whether the minutes have a sentence that postpones e.
// See [postponementKey].
func (m *Meeting) isPostponedBySentence(e *Election) bool {
	_, postponed := m.Text(postponementKey(e.ID))
	_, allPostponed := m.Text(postponementKey(""))
	return postponed || (allPostponed && e.Office != Award)
}

// IsPostponedOrSkipped reports whether the meeting has chosen not to vote on
// the election or award e. It is true if e was postponed, if nobody stood,
// or if all its agenda items were skipped, even after a tie. It is false once a
// further vote on e has been opened, unless that vote was declared void.
func (m *Meeting) IsPostponedOrSkipped(e *Election) bool {
	items := m.itemsFor(voteOn(e.ID))
	skipped := len(items) > 0 && !slices.ContainsFunc(items, func(it *Item) bool { return !it.Skipped })
	if last := m.LastRound(e); last != nil {
		skipped = skipped && indexByID(items, last.Item) >= 0 && last.leavesSeatsToFill()
	}
	return m.IsPostponed(e) || m.Vacancy(e) != nil || skipped
}

// SectionForPostponement returns the section of the minutes that should report
// the postponement of the election e. This is the agenda item for e. If e has
// no item, it is the current item, or OtherSection if no item is current.
func (m *Meeting) SectionForPostponement(e *Election) SectionID {
	items := m.itemsFor(voteOn(e.ID))
	switch current := m.currentItemID(); {
	case len(items) > 0 && indexByID(items, current) < 0:
		return ItemSection(items[0].ID)
	case current != "":
		return ItemSection(current)
	}
	return OtherSection
}

// servesOnlyPostponedElections reports whether the agenda item is for nominations or
// voting, and every election that it covers was postponed. It is false if the item
// has a submitted motion or any other business.
func (m *Meeting) servesOnlyPostponedElections(it *Item) bool {
	if len(it.Submissions) > 0 || !slices.ContainsFunc(m.Elections, m.IsPostponed) {
		return false
	}
	if m.storedMotions(it) != nil && !m.ItemHas(it, Tellers) {
		return false
	}
	isOther := func(p ItemType) bool { return p != Nomination && p != Balloting && p != Tellers }
	isOffered := func(b PlanRow) bool { return b.Item == it.ID && b.OffersElection() }
	if m.storesPlan &&
		(slices.ContainsFunc(m.TypesOfItem(it), isOther) || slices.ContainsFunc(m.storedPlan, isOffered)) {
		return false
	}
	covered := filter(m.Elections, func(e *Election) bool {
		return slices.Contains(m.itemsFor(nominationsFor(e.ID)), it) || slices.Contains(m.itemsFor(voteOn(e.ID)), it)
	})
	wasNotHeld := func(e *Election) bool { return m.IsPostponed(e) && m.LastRound(e) == nil }
	return len(covered) > 0 && countFunc(covered, wasNotHeld) == len(covered)
}

// A Vacancy is the secretary's note that nobody stood in an election, or that
// nobody was nominated for an award.
type Vacancy struct {
	Item ID // the agenda item that reports it; empty for none
	At   time.Time

	rounds int // the number of rounds that had been held
}

// VacancyKey returns the key of the passage in the minutes that reports the
// [Vacancy] of an election or award.
func VacancyKey(election ID) EntryKey { return EntryKey(entrykey.Vacancy + "/" + election) }

// Vacancy returns the note that nobody stood for e, or nil if there is none. The
// note lapses if e gets a candidate or a further round.
func (m *Meeting) Vacancy(e *Election) *Vacancy {
	v := e.vacancy
	if v == nil || len(m.remainingCandidates(e)) > 0 || len(m.RoundsOn(e)) != v.rounds {
		return nil
	}
	return v
}

// VacancyNoted records whether nobody stood for the open seats of an election or
// award. If nobody did, no vote on it is due.
type VacancyNoted struct {
	Election    ID   `json:"title"`
	NobodyStood bool `json:"nobody_stood"`
}

var _ = registerEvent[VacancyNoted]()

// errHasCandidates rejects the note that nobody stood while somebody does.
var errHasCandidates = newUserError("somebody is standing", lang.Text{
	"%v vẫn còn ứng viên. Hãy rút hoặc xóa các đề cử trước.",
	"%v still has candidates. Withdraw or remove them first.",
})

// Kind returns the name and version of the event in the record.
func (VacancyNoted) Kind() string { return "vacancy-noted/1" }

func (b VacancyNoted) check(m *Meeting, _ time.Time) error {
	if m.hasNotBegun() {
		return refuse(ErrNotRunning)
	}
	e, err := requireByID(m.Elections, b.Election)
	if err != nil {
		return err
	}
	last := m.LastRound(e)
	return firstError(
		refuseIf(len(m.remainingCandidates(e)) > 0, errHasCandidates, e.Name),
		refuseIf(last != nil && !last.Renominates(), ErrNoSeats, e.Name),
		m.checkQualifyingVoteDecided(e),
		refuseIf(b.NobodyStood == (m.Vacancy(e) != nil), ErrNoChange),
	)
}

func (b VacancyNoted) checkCanApplyOnLoad(m *Meeting) error {
	return errorOf(requireByID(m.Elections, b.Election))
}

func (b VacancyNoted) apply(m *Meeting, e Event) {
	election := m.Election(b.Election)
	election.vacancy = nil
	if b.NobodyStood {
		election.vacancy = &Vacancy{m.itemForVacancy(b.Election), e.Occurred, len(m.RoundsOn(election))}
	}
}

// itemForVacancy returns the agenda item that reports that nobody stood for an
// election. That is the only item for its vote, or else the current item. A
// note that is made in closed session stays under that confidential item.
func (m *Meeting) itemForVacancy(election ID) ID {
	current := m.currentItemID()
	voting := m.reportingItemsFor(voteOn(election))
	if len(voting) != 1 || m.OutermostConfidentialItem(current) != nil {
		return current
	}
	return voting[0].ID
}

// redactVacancy removes a confidential vacancy from e. If the secretary moved it
// from a confidential agenda item to a public one, it is pointed at that item.
func (s Secrets) redactVacancy(e *Election) {
	switch key := VacancyKey(e.ID); {
	case e.vacancy == nil:
	case s.isEntryInConfidentialItem(key, e.vacancy.Item):
		e.vacancy = nil
	case s.HasItem(e.vacancy.Item):
		e.vacancy = &Vacancy{s.m.SectionOf(key).AgendaItemID(), e.vacancy.At, e.vacancy.rounds}
	}
}
