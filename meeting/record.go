package meeting

import (
	"fmt"
	"iter"
	"math"
	"slices"
	"time"

	"thuky/meeting/lang"
	"thuky/meeting/phrase"
)

// ID identifies a member, item, vote or other entity within a meeting. It never
// changes, and consists of 1 to 32 lower-case letters, digits and hyphens.
type ID string

// Phase is the stage that a meeting has reached: planned, running or closed.
type Phase string

// The phases of a meeting. A meeting is running from the moment its first item
// begins until it is closed.
const (
	Planned Phase = "planned"
	Running Phase = "running"
	Ended   Phase = "adjourned"
)

// Meeting is the state that results from applying a meeting's events in order.
// Its fields may be read freely, but only [Meeting.Apply] and [Meeting.Take]
// may change them.
type Meeting struct {
	Info       Info
	Units      []*Unit
	Guests     []Guest   // in protocol order
	Officers   []Officer // chairs, secretaries and tellers, ordered within each role
	Items      []*Item   // the agenda, in order
	Speeches   []*Speech // in queue order
	Titles     []*Title  // elections and awards, in voting order
	Rounds     []*Round  // votes, in the order they were opened
	Decisions  []*Decision
	Heads      *Heads // next year's heads; nil until announced
	Directives []*Directive
	Criteria   []Criterion     // the columns of the score table, in order
	Register   []*Registration // registrations for awards, in the order entered
	Amendments []Amendment
	Phrases    phrase.Set     // the organisation's own wording for documents
	HouseStyle HouseStyle     // the organisation's choices about the form of documents
	NextDate   NextDate       // when the next meeting will be held; zero if not set
	Adjourned  time.Time      // when the meeting was closed; zero until then
	Signing    time.Time      // when the minutes were signed; zero until then
	SignedCopy SignedCopyKept // the scan of the signed minutes; zero if there is none

	ClusterHeads *ClusterHeads // this year's heads; nil if unknown
	Ceremony     Ceremony      // prepared in advance, and not yet a fact

	PledgeWitness string // as the secretary typed it; empty if she named nobody

	ScoreHeadings ScoreHeadings // from imported tables

	Interests     []*Interest    // in the order declared
	QuorumChanges []QuorumChange // changes of the quorum rule during the meeting
	Handovers     []Handover     // changes of chair, in order

	Groups     []Group          // the groups that the attendance always lists
	HeadCounts []TimedHeadCount // oldest first; empty if the member list says everything

	Holdings    []*TimedHolding // votes by post or proxy, in the order entered
	QuorumBasis QuorumBasis
	Weighting   Weighting // zero if each member has one vote
	MotionRule  *Rule     // the rule to propose for motions; nil if the meeting has none of its own

	lastCard      CardNumber            // the highest number given to a voting card
	unlistedCards map[string]CardNumber // by cardKeyForUnlistedHolder
	holderMoves   map[string][]Move     // of proxy holders who are not on the list, by folded name

	chair chairSuccession // see ChairPassed

	participation map[ID]Participation // of members and guests; see Participation

	Unnumbered bool // agenda items without a label have no number; see OutlineSet

	hasExplicitDefaults bool // see DefaultsMarked.Explicit

	hasOpenAgenda bool                    // see AgendaLeftOpen
	printsAsTyped bool                    // see Meeting.PrintsAsTyped
	opening       pageOpening             // zero unless hasOpenAgenda is set
	typedCount    TypedCount              // the sum of the lines about who was present
	chosenItem    ID                      // set only in a view from UnderItem
	detailLines   map[EntryKey]DetailLine // the details from typed lines; never modified in place
	unwritten     unwrittenDetails

	storesMotions bool        // storedPlan lists the motions too
	storedPlan    []Placement // see BusinessPlaced; never modified in place
	storesPlan    bool
	linkedRows    map[ID]Placement // see Meeting.link; never modified in place

	closedSessions map[ID]ClosedSession // by confidential item; see Public

	minutesStyle MinutesStyle // empty if the record names none
	writeUp      writeUp      // zero unless the meeting is entered afterwards

	deleted             deletedFacts
	explanations        []ChangeExplained // see ResultChanges
	signedWithFullNotes bool              // see MinutesSigned
	signed              storedSigning     // see SignedText

	membersByID map[ID]*Unit   // index of Units, which may have thousands of entries
	nameCounts  map[string]int // the number of Units with each folded name
	history     history
}

// history holds the events from which a Meeting was built. Undo rebuilds every
// other field of the Meeting from it.
type history struct {
	last   Event  // the most recently applied event
	done   []Step // the steps that have not been undone, oldest first
	undone []Step // the steps that can be redone; the next is at the end
	trail  []Step // every step applied, including undone ones

	edits minutesEdits // the edits of the minutes, which undo does not affect
	facts factHistory  // those edits' changes to actions and decisions

	placedUnasked []ID // see Meeting.ElectionsPlacedUnasked; never modified in place

	resultChanges []ResultChange // never modified in place
	declarations  []declaration  // likewise; the last one for a vote applies
	isRevising    bool           // this is a past state, in which a correction is checked

	withheld *Secrets // the secrets that a view from Public lacks; nil in any other Meeting
}

// Step is an event together with its decoded payload.
type Step struct {
	Event Event
	Body  Body
}

// Head returns the last event applied, or the zero Event if there is none.
func (m *Meeting) Head() Event { return m.history.last }

// Trail returns every event applied, including undone ones, in record order.
func (m *Meeting) Trail() []Step { return m.history.trail }

// AsOf returns a new Meeting in the state that m had after the event with the
// given sequence number.
func (m *Meeting) AsOf(seq uint64) *Meeting {
	earlier := &Meeting{}
	for _, s := range m.history.trail[:min(seq, m.history.last.Seq)] {
		earlier.applyStep(s)
	}
	return earlier
}

// Fold builds a Meeting by applying events in order. If an event is rejected,
// Fold returns the error and the state before that event.
func Fold(events []Event) (*Meeting, error) {
	m := &Meeting{}
	for _, e := range events {
		if err := m.Apply(e); err != nil {
			return m, err
		}
	}
	return m, nil
}

// Apply adds one event to m. It returns an error and leaves m unchanged if e
// breaks the hash chain, cannot be decoded or is inconsistent with m.
func (m *Meeting) Apply(e Event) error {
	if err := e.Follows(m.history.last); err != nil {
		return err
	}
	var corrected *Meeting // checking a correction replays the meeting, which is too slow to repeat
	s, err := m.decodeStep(e, func(b Body, at time.Time) (err error) {
		if revised, ok := b.(Revised); ok {
			corrected, err = revised.replay(m)
			return err
		}
		return m.checkCanApplyOnLoad(b, at)
	})
	if err != nil {
		return asVersionError(e, err)
	}
	if revised, ok := s.Body.(Revised); ok {
		revised.adopt(m, corrected, e)
		m.addToHistory(s)
		return nil
	}
	m.applyStep(s)
	return nil
}

// decodeStep decodes the payload of e, and validates the event's times and the
// device on which it was entered. It also calls the given function, which
// decides whether the payload may come next.
func (m *Meeting) decodeStep(e Event, check func(b Body, at time.Time) error) (Step, error) {
	b, err := DecodeBody(e)
	if err == nil {
		err = firstError(e.checkTimes(), m.checkDevice(e, b), check(b, e.Occurred))
	}
	if err != nil {
		return Step{}, err
	}

	s := Step{e, b}
	s.spaceAccidentalMarks()
	return s, nil
}

// applyStep applies an event to the meeting and adds it to the history. The
// event must already have been validated.
func (m *Meeting) applyStep(s Step) {
	m.applyAndFollowResults(s)
	m.addToHistory(s)
}

// addToHistory adds an event that has just been applied to the history.
func (m *Meeting) addToHistory(s Step) {
	switch s.Body.(type) {
	case Undone, UndoneAlone, Retracted, Redone: // their apply methods update done and undone
	case MinutesEdited, ActionTicked, CarriedRevised: // they are outside the undo stack
	case Retimed, Revised, wentBack:
		m.history.undone = nil // their apply methods update done
	case EnteredAfterMeeting: // it changes the times of the earlier events
		m.history.undone = nil
		m.rebuild(append(m.history.done, s))
	default:
		m.history.done = append(m.history.done, s)
		m.history.undone = nil
	}
	m.arrangeTypedLines()
	m.history.last = s.Event
	m.history.trail = append(m.history.trail, s)
}

// Check returns an error if the rules do not allow the event b at the given
// time. The UI calls it to decide whether a key is enabled.
func (m *Meeting) Check(b Body, at time.Time) error {
	if err := m.checkOriginalRules(b, at); err != nil {
		return err
	}
	if f, ok := b.(laterRulesChecker); ok {
		return f.checkLaterRules(m)
	}
	return nil
}

// checkOriginalRules is like [Meeting.Check], but omits the rules of a
// laterRulesChecker.
func (m *Meeting) checkOriginalRules(b Body, at time.Time) error {
	switch b.(type) {
	case Created, ActionTicked, Undone, UndoneAlone, Retracted, Redone:
	default:
		if m.history.last.Seq == 0 {
			return refuse(ErrNotCreated)
		}
		if !m.Adjourned.IsZero() && !m.allowedAfterClosing(b) {
			return refuse(ErrAdjourned)
		}
		if err := m.checkNoCorrectionPending(b); err != nil {
			return err
		}
	}
	b = m.withDerivedFields(b)
	if err := b.check(m, at); err != nil && !m.fitsListsByVotes(b, at, err) {
		return err
	}
	_, revises := b.(Revised) // its check has replayed it already
	if f, ok := b.(replayChecker); ok && !revises {
		return f.checkCanApplyOnLoad(m)
	}
	return nil
}

// checkCanApplyOnLoad returns an error if a stored event with payload b cannot
// be applied next. It uses the payload's own checkCanApplyOnLoad method if it
// has one, and checkOriginalRules otherwise.
func (m *Meeting) checkCanApplyOnLoad(b Body, at time.Time) error {
	f, ok := b.(replayChecker)
	switch {
	case !ok:
		return m.checkOriginalRules(b, at)
	case m.history.last.Seq == 0:
		return refuse(ErrNotCreated)
	}
	return f.checkCanApplyOnLoad(m)
}

// Doubt identifies a recorded event that the current rules would reject. Either
// earlier rules allowed it, or it was recorded without a check.
type Doubt struct {
	Seq uint64
	Why error
}

// Doubts checks every recorded event against the current rules and returns
// those that fail.
func (m *Meeting) Doubts() []Doubt {
	var doubts []Doubt
	m.Replay(func(before *Meeting, s Step) {
		if err := checkStepRules(before, s); err != nil {
			doubts = append(doubts, Doubt{s.Event.Seq, err})
		}
	})
	return doubts
}

// Decide validates the payload b and returns the event that would record it
// next, with its sequence number and hashes set. It does not change m. The two
// times are when the event is recorded and when it happened. The seat argument
// names the device on which it is entered.
//
// Recording times never go backwards. If the clock was set back, Decide uses
// the recording time of the last event until the clock catches up. In a meeting
// that is written up, it ignores the second time; see [EnteredAfterMeeting].
//
// Decide rejects an event that could not be read back. It returns ErrEventForm
// if the event exceeds MaxEventSize or the device's name is not a single word,
// and ErrBody for text that is not UTF-8.
func (m *Meeting) Decide(b Body, now, occurred time.Time, seat string) (Event, error) {
	s, err := m.NextStep(b, now, occurred, seat)
	return s.Event, err
}

// NextStep validates a payload and returns the event that would record it, as
// [Meeting.Decide] does. The result also holds the payload as it will be
// decoded when the event is read back. After saving the event, pass the result
// to [Meeting.Take] to apply it without validating it again.
func (m *Meeting) NextStep(b Body, now, occurred time.Time, seat string) (Step, error) {
	if last := m.history.last.At; now.Before(last) {
		if occurred.Equal(now) {
			occurred = latestTime(now, m.EarliestNextTime())
		}
		now = last
	}
	if m.writeUp.seq > 0 {
		occurred = m.writeUp.orderingTimestampForEvent(m.history.last.Seq + 1)
		if m.history.isRevising { // the clock of a past state stands at an earlier event
			now = latestTime(now, occurred)
		}
	}
	b = m.withDerivedFields(b)
	raw, err := EncodeBody(b)
	if err != nil {
		return Step{}, err
	}
	e := Event{At: now, Occurred: occurred, Seat: seat, Kind: storedKind(b, raw), Body: raw}.Seal(m.history.last)
	if err := e.checkWritable(); err != nil {
		return Step{}, err
	}
	return m.decodeStep(e, m.Check)
}

// NextSteps validates several event payloads in order, each against the state
// that the earlier ones produce. It returns the events that would record them,
// and does not change m.
func (m *Meeting) NextSteps(bodies []Body, at time.Time, seat string) ([]Step, error) {
	scratch := m.AsOf(m.history.last.Seq)
	steps := make([]Step, 0, len(bodies))
	for _, b := range bodies {
		s, err := scratch.NextStep(b, at, at, seat)
		if err != nil {
			return nil, err
		}
		scratch.applyStep(s)
		steps = append(steps, s)
	}
	return steps, nil
}

// Take applies an event that NextStep or NextSteps has already validated. It
// returns ErrChain if another event has been applied in the meantime.
func (m *Meeting) Take(s Step) error {
	if e := s.Event; e.Prev != m.history.last.Hash || e.Seq != m.history.last.Seq+1 {
		return fmt.Errorf("%w: event %d stands after event %d", ErrChain, e.Seq, m.history.last.Seq)
	}
	m.applyStep(s)
	return nil
}

// checkTimes returns an error if e.Occurred is zero or is later than the time
// at which e was recorded.
func (e Event) checkTimes() error {
	return firstError(refuseIf(e.Occurred.IsZero(), ErrTimeOrder), refuseIf(e.Occurred.After(e.At), ErrFuture, e.At))
}

// Phase returns the stage that the meeting has reached.
func (m *Meeting) Phase() Phase {
	switch {
	case !m.Adjourned.IsZero():
		return Ended
	case slices.ContainsFunc(m.Items, func(it *Item) bool { return len(it.Spans) > 0 && !it.Spans[0].From.IsZero() }):
		return Running
	}
	return Planned
}

// Near reports whether the meeting is in progress, or is planned to start
// within 24 hours either side of the given time.
func (m *Meeting) Near(now time.Time) bool {
	const day = 24 * time.Hour
	plannedSoon := m.Phase() == Planned && m.Info.Start.Sub(now).Abs() <= day
	return m.Phase() == Running || plannedSoon
}

// Began returns the time at which the first item began, or zero if none has.
func (m *Meeting) Began() time.Time { return earliestStartTime(m.Items) }

// earliestStartTime returns the earliest time at which any of the agenda items
// began, or zero if none has.
func earliestStartTime(items []*Item) time.Time {
	var t time.Time
	for _, it := range items {
		if len(it.Spans) > 0 && (t.IsZero() || it.Spans[0].From.Before(t)) {
			t = it.Spans[0].From
		}
	}
	return t
}

// checkBegun returns an error unless the meeting had begun by the given time.
// The meeting may have been closed since.
func (m *Meeting) checkBegun(at time.Time) error {
	// The last item that has begun usually settles it, however long the agenda is.
	for _, it := range slices.Backward(m.Items) {
		if len(it.Spans) == 0 {
			continue
		}
		if from := it.Spans[0].From; !from.IsZero() && !at.Before(from) {
			return nil
		}
		break
	}

	began := m.Began()
	return firstError(refuseIf(began.IsZero(), ErrNotRunning), refuseIf(at.Before(began), ErrTimeOrder, began))
}

// checkRunning returns an error unless the meeting is running and had begun by
// the given time.
func (m *Meeting) checkRunning(at time.Time) error {
	return firstError(refuseIf(m.Phase() != Running, ErrNotRunning), m.checkBegun(at))
}

// Begin validates the payloads in order and returns them as the first events of
// a new meeting record. The seat argument names the device on which they are
// entered. Begin returns the error of the first payload that is rejected.
func Begin(bodies []Body, at time.Time, seat string) ([]Event, error) {
	return Continue(nil, bodies, at, seat)
}

// Continue validates the payloads in order and returns the events to append to
// an existing meeting record. The result contains only the new events.
func Continue(record []Event, bodies []Body, at time.Time, seat string) ([]Event, error) {
	m, err := Fold(record)
	if err != nil {
		return nil, err
	}
	steps, err := m.NextSteps(bodies, at, seat)
	if err != nil {
		return nil, err
	}
	events := make([]Event, len(steps))
	for i, s := range steps {
		events[i] = s.Event
	}
	return events, nil
}

// The code below builds and checks states of a meeting by replaying its events.

// rebuild recomputes the state of the meeting from the given events, which must
// be valid in that order. It keeps the rest of the history. Starting from
// scratch ensures that undone events leave nothing behind.
func (m *Meeting) rebuild(done []Step) {
	again, changes := &Meeting{}, m.history.facts.changesAmong(done)
	t := collectCorrectedTimes(done)
	for _, s := range done {
		changes = again.applyFactChanges(changes, s.Event.Seq)
		if _, ok := s.Body.(Retimed); !ok {
			s.Body.apply(again, t.applyTo(s.Event))
		}
	}
	again.applyFactChanges(changes, math.MaxUint64)
	m.replaceState(again, done)
}

// replaceState overwrites m with again, which was built from done, but keeps the history of m.
func (m *Meeting) replaceState(again *Meeting, done []Step) {
	again.history = m.history
	again.history.done = done
	again.arrangeTypedLines()
	*m = *again
}

// checkSequence returns an error if the current rules reject a modified copy of
// the meeting's events, in which some have another time, are reordered or are
// omitted. The parameter "known" is the number of unchanged events at the
// start, which are not checked.
//
// If the current rules reject an event even in its original position, it was
// recorded under earlier rules. It then only has to pass checkCanApplyOnLoad.
func (m *Meeting) checkSequence(done []Step, known int) error {
	if m.history.facts.simulate(done, known, checkStepRules) == nil {
		return nil
	}
	earlier := map[uint64]bool{}
	_ = m.history.facts.simulate(m.history.done, known, func(m *Meeting, s Step) error {
		earlier[s.Event.Seq] = checkStepRules(m, s) != nil
		return nil
	})
	return m.history.facts.simulate(done, known, func(m *Meeting, s Step) error {
		if earlier[s.Event.Seq] {
			return checkStepReplay(m, s)
		}
		return checkStepRules(m, s)
	})
}

// checkStepRules returns an error if the current rules do not allow s as the
// next event of the meeting.
func checkStepRules(m *Meeting, s Step) error { return m.Check(s.Body, s.Event.Occurred) }

// checkStepReplay returns an error if the stored event s cannot be applied as
// the next event of the meeting.
func checkStepReplay(m *Meeting, s Step) error {
	return m.checkCanApplyOnLoad(s.Body, s.Event.Occurred)
}

// simulate applies the given events to an empty meeting, with their corrected
// times and among the changes in facts. It calls the check function before each
// event, and returns the first error. The parameter "known" is the number of
// events at the start that are assumed to be valid and are not checked.
func (facts factHistory) simulate(done []Step, known int, check func(m *Meeting, s Step) error) error {
	m, changes := &Meeting{}, facts.changesAmong(done)
	m.history.facts.typedLines = facts.typedLines
	t := collectCorrectedTimes(done)
	for i, s := range done {
		switch s.Body.(type) {
		case Retimed, Revised:
			continue
		}
		changes = m.applyFactChanges(changes, s.Event.Seq)
		s.Event = t.applyTo(s.Event)
		if i >= known {
			if err := check(m, s); err != nil {
				return err
			}
		}
		s.Body.apply(m, s.Event)
		m.history.last = s.Event // lets Check see that the meeting has been created
	}
	return nil
}

// Retell is the former name of Replay.
//
// Deprecated: use Replay.
func (m *Meeting) Retell(visit func(before *Meeting, s Step)) { m.Replay(visit) }

// Replay applies the meeting's events again from the start, and calls the given
// function with each event and the state before it. The function must not
// modify or retain that state, which is reused for the next event.
func (m *Meeting) Replay(visit func(before *Meeting, s Step)) {
	before := &Meeting{}
	for _, s := range m.history.trail {
		visit(before, s)
		before.applyStep(s)
	}
}

// ReplayCorrections is like [Meeting.Replay], but visits only [Revised], [Retracted] and
// [CountReopened], and also gives the state after each.
func (m *Meeting) ReplayCorrections(visit func(before, after *Meeting, s Step)) {
	state, applied := &Meeting{}, 0
	for i, s := range m.history.trail {
		switch s.Body.(type) {
		case Revised, Retracted, CountReopened:
			for _, earlier := range m.history.trail[applied:i] {
				state.applyStep(earlier)
			}
			before := *state
			if _, changesInPlace := s.Body.(CountReopened); changesInPlace {
				before.rebuild(before.history.done)
			}
			state.applyStep(s)
			applied = i + 1
			visit(&before, state, s)
		}
	}
}

// WithoutLast returns the state that undoing the last user action would
// produce. It does not change m.
func (m *Meeting) WithoutLast() *Meeting {
	before := &Meeting{history: m.history}
	before.rebuild(slices.Clip(m.stepsBefore(max(0, m.lastActionStart(anyEvent)))))
	return before
}

// Prepared returns the state of the meeting just before its first agenda item
// began, so that documents sent out in advance can be reproduced. The only later
// events that it applies are corrections of typing errors in motions, and of
// the type of an election or award. It returns m itself if no item has begun, and
// never changes m.
func (m *Meeting) Prepared() *Meeting {
	if s := m.history.withheld; s != nil {
		return s.redactedCopyOf(s.m.Prepared())
	}
	begun := m.openingIndex()
	if begun < 0 {
		return m
	}
	before := &Meeting{history: m.history}
	before.history.facts.changes = filter(m.history.facts.changes, func(c factChange) bool { return c.revision != nil })
	before.rebuild(slices.Clip(m.history.done[:begun]))
	if m.takesGivenTimes() { // a page gets its title and date after it opens
		before.Info = m.Info
	}
	for _, s := range m.history.done[begun:] {
		if b, ok := s.Body.(MotionCorrected); ok {
			b.correctMotionInEarlierAgenda(before, m)
		}
		if b, ok := s.Body.(Classified); ok {
			b.apply(before, s.Event)
		}
	}
	return before
}

// InForce returns the events that have not been undone, oldest first, as any
// [Revised] has left them. Several may then have the same number.
// It omits edits of the minutes ([MinutesEdited]), which are outside the
// undo stack. The caller must not modify the slice.
func (m *Meeting) InForce() []Step { return m.history.done }

// Actions returns a copy of the events that have not been undone, oldest first,
// with any corrected times applied.
func (m *Meeting) Actions() []Step {
	acts := slices.Clone(m.history.done)
	t := collectCorrectedTimes(acts)
	for i := range acts {
		acts[i].Event = t.applyTo(acts[i].Event)
	}
	return acts
}

// identified is anything in a meeting that has an ID, such as a member or a
// vote.
type identified interface{ id() ID }

func (u *Unit) id() ID         { return u.ID }
func (p *Postponement) id() ID { return p.ID }
func (g Guest) id() ID         { return g.ID }
func (o Officer) id() ID       { return o.ID }
func (it *Item) id() ID        { return it.ID }
func (s *Speech) id() ID       { return s.ID }
func (t *Title) id() ID        { return t.ID }
func (n *Nominee) id() ID      { return n.ID }
func (c Candidate) id() ID     { return c.ID }
func (r *Round) id() ID        { return r.ID }
func (d *Decision) id() ID     { return d.ID }
func (d *Directive) id() ID    { return d.ID }
func (c Criterion) id() ID     { return c.ID }
func (r *Registration) id() ID { return r.ID }
func (s *Submission) id() ID   { return s.ID }
func (v UnitVote) id() ID      { return v.Unit }

// indexByID returns the index of the element with the given ID, or -1 if there
// is none.
func indexByID[T identified](list []T, id ID) int {
	for i, x := range list {
		if x.id() == id {
			return i
		}
	}
	return -1
}

// findByID returns the element with the given ID, or the zero T if there is
// none.
func findByID[T identified](list []T, id ID) (found T) {
	if i := indexByID(list, id); i >= 0 {
		found = list[i]
	}
	return found
}

// requireByID returns the element with the given ID, or ErrUnknown if there is
// none.
func requireByID[T identified](list []T, id ID) (found T, err error) {
	if i := indexByID(list, id); i >= 0 {
		return list[i], nil
	}
	return found, refuse(ErrUnknown, id)
}

// insertionIndex returns the index at which to insert an element in front of
// the element with the given ID. For an empty ID it returns len(list). It
// returns ErrUnknown if no element has the ID.
func insertionIndex[T identified](list []T, before ID) (int, error) {
	if before == "" {
		return len(list), nil
	}
	i := indexByID(list, before)
	return i, refuseIf(i < 0, ErrUnknown, before)
}

// insertBefore inserts x in front of the element with the given ID, or at the
// end if the ID is empty.
func insertBefore[T identified](list []T, x T, before ID) []T {
	i, _ := insertionIndex(list, before) // the event's check has validated before
	return slices.Insert(list, i, x)
}

// checkMove checks that the element with the first ID can be moved in front of
// the element with the second ID. It returns an error if either is not in the
// list, or if the move would change nothing.
func checkMove[T identified](list []T, id, before ID) error {
	from, fromErr := insertionIndex(list, id)
	to, toErr := insertionIndex(list, before)
	unmoved := to == from || to == from+1
	return firstError(refuseIf(id == "", ErrUnknown, id), fromErr, toErr, refuseIf(unmoved, ErrNoChange))
}

// moveBefore moves the element with the first ID in front of the element with
// the second ID. If the second ID is empty, the element moves to the end.
func moveBefore[T identified](list []T, id, before ID) []T {
	x := findByID(list, id)
	return insertBefore(removeByID(list, id), x, before)
}

// removeByID removes the element with the given ID, modifying list in place.
func removeByID[T identified](list []T, id ID) []T {
	return slices.DeleteFunc(list, func(x T) bool { return x.id() == id })
}

// findFunc returns the first element that satisfies match, or the zero T if
// there is none.
func findFunc[T any](list []T, match func(T) bool) (found T) {
	if i := slices.IndexFunc(list, match); i >= 0 {
		found = list[i]
	}
	return found
}

// filter returns a new slice of the elements that satisfy match.
func filter[T any](list []T, match func(T) bool) (matches []T) {
	for _, x := range list {
		if match(x) {
			matches = append(matches, x)
		}
	}
	return matches
}

// countFunc returns the number of elements that satisfy match.
func countFunc[T any](list []T, match func(T) bool) (n int) {
	for _, x := range list {
		if match(x) {
			n++
		}
	}
	return n
}

// pointerByID returns a pointer into list to the element with the given ID, or
// nil if there is none.
func pointerByID[T identified](list []T, id ID) *T {
	if i := indexByID(list, id); i >= 0 {
		return &list[i]
	}
	return nil
}

// checkNewID returns an error if id is malformed or is already used in the
// meeting.
func (m *Meeting) checkNewID(id ID) error {
	if !id.valid() {
		return refuse(ErrUnknown, id)
	}
	if m.Unit(id) != nil {
		return refuse(ErrTaken, id)
	}
	for taken := range m.nonMemberIDs() {
		if taken == id {
			return refuse(ErrTaken, id)
		}
	}
	return nil
}

// checkNewIDs is like checkNewID for many IDs at once. It also rejects
// duplicates among them.
func (m *Meeting) checkNewIDs(ids []ID) error {
	if len(ids) == 0 {
		return nil
	}
	taken := map[ID]bool{}
	for id := range m.membersByID {
		taken[id] = true
	}
	for id := range m.nonMemberIDs() {
		taken[id] = true
	}
	for _, id := range ids {
		if err := firstError(refuseIf(!id.valid(), ErrUnknown, id), refuseIf(taken[id], ErrTaken, id)); err != nil {
			return err
		}
		taken[id] = true
	}
	return nil
}

// nonMemberIDs returns the IDs of everything in the meeting except members,
// such as its agenda items and votes.
func (m *Meeting) nonMemberIDs() iter.Seq[ID] {
	return func(yield func(ID) bool) {
		more := yieldIDs(yield, m.Guests)
		more = more && yieldIDs(yield, m.Officers)
		more = more && yieldIDs(yield, m.Items)
		more = more && yieldIDs(yield, m.Speeches)
		more = more && yieldIDs(yield, m.Titles)
		more = more && yieldIDs(yield, m.Rounds)
		more = more && yieldIDs(yield, m.allDecisions())
		more = more && yieldIDs(yield, m.Directives) && yieldIDs(yield, m.deleted.actions)
		more = more && yieldIDs(yield, m.Criteria)
		more = more && yieldIDs(yield, m.Register)
		more = more && yieldIDs(yield, m.postponements())
		for _, t := range m.Titles {
			more = more && yieldIDs(yield, t.Nominees)
		}
		for _, it := range m.Items {
			if len(it.Submissions) > 0 {
				more = more && yieldIDs(yield, it.Submissions)
			}
		}
	}
}

// yieldIDs calls yield with the ID of each element. It stops and returns false
// if yield returns false.
func yieldIDs[T identified](yield func(ID) bool, list []T) bool {
	for _, x := range list {
		if !yield(x.id()) {
			return false
		}
	}
	return true
}

func (id ID) valid() bool {
	for _, c := range []byte(id) {
		isLetter, isDigit := 'a' <= c && c <= 'z', '0' <= c && c <= '9'
		if !isLetter && !isDigit && c != '-' {
			return false
		}
	}
	return len(id) >= 1 && len(id) <= 32
}

// CopyState describes how the copy of a meeting on a USB stick compares with
// the meeting record on this computer.
type CopyState int

// The states of a copy.
const (
	// CopyClear means that the stick is not known to hold anything that this computer lacks.
	CopyClear CopyState = iota
	// CopyMissing means that the stick held the meeting, but cannot be read now.
	CopyMissing
	// CopyUnchecked means that the stick is missing after this computer slept,
	// so another computer may have carried on from it.
	CopyUnchecked
	// CopyAhead means that another computer has added events to the copy.
	CopyAhead
	// CopyApart means that both computers have added events, so the records have diverged.
	CopyApart
)

// NeedsAnswer reports whether the secretary must decide what to do about the
// copy of the meeting on a USB stick before anything more is recorded.
func (s CopyState) NeedsAnswer() bool { return s >= CopyUnchecked }

// CopyStatus is the result of comparing a meeting record with its copy on a USB
// stick.
type CopyStatus struct {
	State CopyState
	// The other fields are set only for CopyAhead and CopyApart.
	Other  *Meeting // the meeting as the stick has it; it must not be changed
	Shared int      // the number of events that both records begin with
	Here   int      // the number of later events on this computer
	There  int      // the number of later events on the stick
}

// CopyError reports that an event was not recorded, because the secretary must
// first decide what to do about the copy of the meeting on a USB stick.
type CopyError struct{ Status CopyStatus }

func (e *CopyError) Error() string { return e.Sentence()[lang.English] }

// Sentence returns the message for an assistant of the secretary, whose entry
// on another device was not recorded.
func (*CopyError) Sentence() lang.Text {
	return lang.Text{
		"Chưa ghi, vì có thể máy khác đã họp tiếp từ USB. Hãy nhờ thư ký trả lời câu hỏi trên máy chính, rồi ghi lại.",
		"Not recorded, because another computer may have carried on from the USB stick. " +
			"Ask the secretary to answer the question on the main screen, then try again.",
	}
}

// An ImportedCopy reports how the copy of a record in a file compared with the local one.
// If each had events that the other lacked, they had diverged, and both are kept.
type ImportedCopy struct {
	Summary         // of the copy in the file, with the ID that it has here
	Here, There int // the number of events that only the local copy had, and only the file
}
