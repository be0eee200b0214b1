package meeting

import (
	"fmt"
	"slices"
	"time"

	"thuky/meeting/name"
	"thuky/meeting/phrase"
	"thuky/meeting/slice"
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
// Its fields may be read freely, but only [Meeting.Apply] and [Meeting.ApplyValidated]
// may change them.
type Meeting struct {
	// The record itself: closing, signing, corrections and write-ups.
	ClosedAt            time.Time          // when the meeting was closed; zero until then
	Signing             time.Time          // when the minutes were signed; zero until then
	SignedCopy          SignedCopyKept     // a scan that an earlier release saved with the exports, if any
	FormalCorrections   []FormalCorrection // corrections of the signed minutes
	history             history
	writeUp             writeUp           // zero unless the meeting is entered afterwards
	explanations        []ChangeExplained // see ResultChanges
	signedWithFullNotes bool              // see MinutesSigned
	signed              storedSigning     // see SignedText

	// The set-up.
	Info                Info
	Phrases             phrase.Set       // the organisation's own wording for documents
	HouseStyle          HouseStyle       // the organisation's choices about the form of documents
	ClusterHeads        *ClusterHeads    // this year's heads; nil if unknown
	hasExplicitDefaults bool             // see DefaultsMarked.Explicit
	defaultMarks        []DefaultsMarked // those in force, oldest first

	// People and their attendance.
	Units         []*Unit
	Guests        []Guest                // in protocol order
	Officers      []Officer              // chairs, secretaries and tellers, ordered within each role
	Handovers     []Handover             // changes of chair, in order
	Groups        []Group                // the groups that the attendance always lists
	HeadCounts    []TimedHeadCount       // oldest first; empty if the member list says everything
	QuorumChanges []QuorumChange         // changes of the quorum rule during the meeting
	chair         chairSuccession        // see ChairPassed
	participation map[ID]Participation   // of members and guests; see Participation
	membersByID   map[ID]*Unit           // index of Units, which may have thousands of entries
	nameCounts    map[string]int         // the number of Units with each folded name
	cardsByName   name.Index[CardNumber] // see membersNamedIn

	// Cards: proxies, postal votes and interests.
	Holdings      []*TimedHolding // votes by post or proxy, in the order entered
	Interests     []*Interest     // in the order declared
	QuorumBasis   QuorumBasis
	Weighting     Weighting             // zero if each member has one vote
	lastCard      CardNumber            // the highest number given to a voting card
	unlistedCards map[string]CardNumber // by cardKeyForUnlistedHolder
	holderMoves   map[string][]Move     // of proxy holders who are not on the list, by folded name

	// The agenda, and the business under its items.
	Items          []*Item   // in order
	Unnumbered     bool      // items without a label have no number; see OutlineSet
	Speeches       []*Speech // in queue order
	Decisions      []*Decision
	Actions        []*Action
	Heads          *Heads     // next year's heads; nil until announced
	Ceremony       Ceremony   // prepared in advance, and not yet a fact
	PledgeWitness  string     // as the secretary typed it; empty if she named nobody
	itemPositions  map[ID]int // see indexItems; never modified in place
	chosenItem     ID         // set only in a view from UnderItem
	storedPlan     []PlanRow  // see BusinessPlaced; never modified in place
	storesPlan     bool
	storesMotions  bool                 // storedPlan lists the motions too
	linkedRows     map[ID]PlanRow       // see Meeting.link; never modified in place
	closedSessions map[ID]ClosedSession // by confidential item; see Public

	// Elections and awards, and their scores.
	Elections     []*Election     // in voting order
	Register      []*Registration // registrations for awards, in the order entered
	Criteria      []Criterion     // the columns of the score table, in order
	ScoreHeadings ScoreHeadings   // from imported tables

	// Votes.
	Rounds     []*Round // in the order they were opened
	MotionRule *Rule    // the rule to propose for motions; nil if the meeting has none of its own

	// The minutes, and the facts in the secretary's lines.
	minutesStyle  MinutesStyle            // empty if the record names none
	hasOpenAgenda bool                    // see AgendaLeftOpen
	printsAsTyped bool                    // see Meeting.PrintsAsTyped
	opening       pageOpening             // zero unless hasOpenAgenda is set
	typedCount    TypedCount              // the sum of the lines about who was present
	detailLines   map[EntryKey]DetailLine // the details from typed lines; never modified in place
	unwritten     unwrittenDetails
	deleted       deletedFacts
	quorumTotal   QuorumTotal
	answered      []ParagraphsAnswered // see Answers
	nameAnswers   []NameLineAnswered
	nameDoubts    []NameLine // see NameDoubted

	// Files from elsewhere.
	Attachments []Attachment // never modified in place

	// The next meeting.
	NextDate NextDate // zero if not set
}

// history holds the events from which a Meeting was built. Undo rebuilds every
// other field of the Meeting from it.
type history struct {
	last   Event  // the most recently applied event
	done   []Step // the steps that have not been undone, oldest first
	undone []Step // the steps that can be redone; the next is at the end
	trail  []Step // every step applied, including undone ones

	lacksLastEvent   bool // a replay has skipped the last event, whose undo comes next; see replayStep
	takesNoShortcuts bool // see endsShortcuts

	checkpoints         []*history // oldest first; never modified in place
	workSinceCheckpoint int        // see checkpointInterval

	edits    minutesEdits                // the edits of the minutes, which undo does not affect
	versions map[EntryKey][]versionPlace // see WordingHistory; its slices only grow
	facts    factHistory                 // those edits' changes to actions and decisions

	beganWithStandardElections bool // too slow to work out for each row of the checklist

	placedUnasked []ID // see Meeting.ElectionsPlacedUnasked; never modified in place

	resultChanges  []ResultChange // never modified in place
	logSharesVotes bool           // until the next rebuild, resultChanges shares memory with a live vote
	declarations   []declaration  // never modified in place; the last one for a vote applies
	isRevising     bool           // this is a past state, in which a correction is checked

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
	m.history.advance(earlier, seq)
	return earlier
}

// Fold builds a Meeting by applying events in order. If an event is rejected,
// Fold returns the error and the state before that event.
func Fold(events []Event) (*Meeting, error) {
	m := &Meeting{}
	for i, e := range events {
		var next Event
		if i+1 < len(events) {
			next = events[i+1]
		}

		if err := m.applyBefore(e, next); err != nil {
			m.rebuild(m.history.done) // the last step may have left work to e
			return m, err
		}
	}
	return m, nil
}

// Apply adds one event to m. It returns an error and leaves m unchanged if e
// breaks the hash chain, cannot be decoded or is inconsistent with m.
func (m *Meeting) Apply(e Event) error { return m.applyBefore(e, Event{}) }

// applyBefore is like [Meeting.Apply], given the event that will follow e; see replayStep.
func (m *Meeting) applyBefore(e, next Event) error {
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
		m.noteRebuild()
		return nil
	}
	m.replayStep(s, next)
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
func (m *Meeting) applyStep(s Step) { m.replayStep(s, Event{}) }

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
	m.history.takesNoShortcuts = m.history.takesNoShortcuts || endsShortcuts(s.Body)
	m.history.last = s.Event
	m.history.trail = append(m.history.trail, s)
	if len(m.history.trail) == 1 {
		m.history.beganWithStandardElections = m.initialSetup().hasStandardElections()
	}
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
		if !m.ClosedAt.IsZero() && !m.allowedAfterClosing(b) {
			return refuse(ErrMeetingClosed)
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
// next, with its sequence number and hashes set. It does not change m. The event
// happened at occurred, and is recorded at now on the named device.
//
// Recording times never go backwards. If the clock was set back, Decide uses
// the recording time of the last event until the clock catches up. In a meeting
// that is written up, it ignores occurred; see [EnteredAfterMeeting].
//
// Decide rejects an event that could not be read back. It returns ErrEventForm
// if the event exceeds MaxEventSize or the device's name is not a single word,
// and ErrBody for text that is not UTF-8.
func (m *Meeting) Decide(b Body, now, occurred time.Time, device string) (Event, error) {
	s, err := m.Validate(b, now, occurred, device)
	return s.Event, err
}

// Validate validates a payload and returns the event that would record it, as
// [Meeting.Decide] does. The result also holds the payload as it will be
// decoded when the event is read back. After saving the event, pass the result
// to [Meeting.ApplyValidated] to apply it without validating it again.
func (m *Meeting) Validate(b Body, now, occurred time.Time, device string) (Step, error) {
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
	e := Event{At: now, Occurred: occurred, Seat: device, Kind: storedKind(b, raw), Body: raw}.Seal(m.history.last)
	if err := e.checkWritable(); err != nil {
		return Step{}, err
	}
	return m.decodeStep(e, m.Check)
}

// ValidateAll validates several event payloads in order, each against the state
// that the earlier ones produce. It returns the events that would record them,
// and a copy of m to which they have been applied. It does not change m.
func (m *Meeting) ValidateAll(bodies []Body, at time.Time, device string) ([]Step, *Meeting, error) {
	after := m.AsOf(m.history.last.Seq)
	steps := make([]Step, 0, len(bodies))
	for _, b := range bodies {
		s, err := after.Validate(b, at, at, device)
		if err != nil {
			return nil, nil, err
		}
		after.applyStep(s)
		steps = append(steps, s)
	}
	return steps, after, nil
}

// ApplyValidated applies an event that Validate or ValidateAll has already validated. It
// returns ErrChain if another event has been applied in the meantime.
func (m *Meeting) ApplyValidated(s Step) error {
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
	case !m.ClosedAt.IsZero():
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
// a new meeting record, entered on the named device. It returns the error of the
// first payload that is rejected.
func Begin(bodies []Body, at time.Time, device string) ([]Event, error) {
	return Continue(nil, bodies, at, device)
}

// Continue validates the payloads in order and returns the events to append to
// an existing meeting record. The result contains only the new events.
func Continue(record []Event, bodies []Body, at time.Time, device string) ([]Event, error) {
	m, err := Fold(record)
	if err != nil {
		return nil, err
	}
	steps, _, err := m.ValidateAll(bodies, at, device)
	if err != nil {
		return nil, err
	}
	events := slice.Map(steps, func(s Step) Event { return s.Event })
	return events, nil
}
