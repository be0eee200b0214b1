package meeting

import (
	"cmp"
	"maps"
	"slices"
	"strings"
	"time"

	"thuky/meeting/name"
)

// isUnfinishedItem reports whether m postponed an item, or never decided its motions or its consent
// motion. The item may be nil.
func (m *Meeting) isUnfinishedItem(it *Item) bool {
	if it == nil || it.Type == LastTime {
		return false
	}

	for above := it; above != nil && it.Skipped; above = m.Parent(above) {
		if above.Disposal == ItemPostponed {
			return true
		}
	}
	return m.awaitsConsent(it) || m.hasUndecidedMotions(it)
}

// hasUndecidedMotions reports whether an item has worded motions that m neither put nor dealt with otherwise.
func (m *Meeting) hasUndecidedMotions(it *Item) bool {
	isWorded := it.StatedMotion() != "" || m.ChosenMotions(it) != nil
	hasMotions := len(m.Waiting(it)) > 0 || (isWorded && len(m.WaitingMotions(it)) > 0)
	return (hasMotions || m.statesMotionAboveSubItems(it)) && !it.Skipped && !m.wasTaken(it)
}

// statesMotionAboveSubItems reports whether it is like "To approve the budget" above "a. Income". Such an
// item has no row for its motion.
func (m *Meeting) statesMotionAboveSubItems(it *Item) bool {
	hasNoRow := it.StatedMotion() != "" && len(m.motionsUnder(it)) == 0
	return hasNoRow && len(m.SubItems(it)) > 0 && !m.wasApproved(it)
}

// hasTypedDecisionWithQuorum reports whether the secretary typed a decision under an item while m had a quorum.
func (m *Meeting) hasTypedDecisionWithQuorum(it *Item) bool {
	return slices.ContainsFunc(m.Decisions, func(d *Decision) bool {
		return d.isTypedUnder(it) && !m.QuorumAt(d.At, it.ID).WasFoundLacking()
	})
}

// wasMinutedBeforeLapse reports whether an item has text from before m lost its quorum for a while, and
// none from that lapse. Such text settles the item, because the meeting could have returned to it.
func (m *Meeting) wasMinutedBeforeLapse(it *Item) bool {
	if len(it.Spans) == 0 || m.Quorum().WasFoundLacking() {
		return false
	}

	var edits []Version
	for _, text := range m.TypedTextsInSection(ItemSection(it.ID)) {
		edits = append(edits, m.WordingHistory(text.Key)...)
	}
	isDuringItem := func(v Version) bool {
		return !v.Event.Occurred.Before(it.Spans[0].From) && !v.Event.Occurred.After(lastSpanTime(it.Spans))
	}
	isDuringLapse := func(v Version) bool { return m.QuorumAt(v.Event.Occurred, it.ID).WasFoundLacking() }
	return slices.ContainsFunc(edits, isDuringItem) && !slices.ContainsFunc(edits, isDuringLapse)
}

// lackedQuorumFor reports whether m had no quorum to finish an item, or none at the close if it never began.
// Unlike the documents, it relies on a proposed quorum, because that too prevents a vote.
func (m *Meeting) lackedQuorumFor(it *Item) bool {
	if m.Phase() != Ended || m.hasOpenAgenda {
		return false
	}
	if len(it.Spans) == 0 {
		return m.Quorum().WasFoundLacking()
	}
	return m.QuorumAt(lastSpanTime(it.Spans), it.ID).WasFoundLacking() && !m.wasMinutedBeforeLapse(it)
}

// leftMinutesUnapproved reports whether it is an item for earlier minutes, which m voted down,
// postponed, or had no quorum to approve.
func (m *Meeting) leftMinutesUnapproved(it *Item) bool {
	if it.Type != LastTime || m.wasApproved(it) {
		return false
	}

	for _, r := range slices.Backward(m.Rounds) {
		decidesMinutes := r.State == Declared && r.Amends == "" && r.matter().approvesMinutes()
		isUnder := r.Item == it.ID || (r.matter() == LastMinutes && m.VotedUnder(r) == it.ID)
		if decidesMinutes && isUnder {
			return !r.Carried()
		}
	}

	// Typed text may be the approval, and the minutes say nothing of a quorum that is only proposed.
	mayBeApproved := m.HasDecisionOrText(it) && m.Footing(DefaultQuorum, "") == OnlyProposed
	mayBeApproved = mayBeApproved || m.hasTypedDecisionWithQuorum(it)
	return it.Disposal == ItemPostponed || (!it.Skipped && !mayBeApproved && m.lackedQuorumFor(it))
}

// advanceDatesUnder is like advanceDates for a text of an item of the last meeting. Unfinished
// business keeps its words, because it is still about the same month or year.
func (b nextMeetingBuilder) advanceDatesUnder(it *Item, s string) string {
	isHeldHere := func(e *Election) bool { return b.last.ItemForElection(e.ID) == it.ID }
	isResumed := b.last.isUnfinishedItem(b.last.Item(it.ID))
	if isResumed && !slices.ContainsFunc(b.last.Elections, isHeldHere) { // the name of an election advances
		return s
	}
	return b.advanceDates(s)
}

// isUnfinishedElection reports whether m postponed the election e, or its item.
func (m *Meeting) isUnfinishedElection(e *Election) bool {
	return m.IsPostponed(e) || (m.LastRound(e) == nil && m.isUnfinishedItem(m.Item(m.ItemForElection(e.ID))))
}

// unfinishedIn returns the IDs of the items and elections of x that the last meeting left unfinished.
func (b nextMeetingBuilder) unfinishedIn(x inheritedBusiness) (ids []ID) {
	for _, n := range x.agenda {
		if n.Motion() != "" || n.isCarriedOver() {
			ids = append(ids, n.ID)
		}
	}
	for _, it := range filter(b.last.Items, b.last.isUnfinishedItem) {
		ids = append(ids, x.itemIDs[it.ID])
	}
	for _, e := range filter(b.last.Elections, b.last.isUnfinishedElection) {
		ids = append(ids, x.electionIDs[e.ID], x.itemIDs[b.last.ItemForElection(e.ID)])
	}
	return filter(ids, func(id ID) bool { return id != "" })
}

// IsPreliminary reports whether an item of the type p precedes the business of a meeting.
func (p ItemType) IsPreliminary() bool { return p.info().preliminary }

// eventsToResume returns the event payloads that add the unfinished part of x to the meeting base,
// which has its own agenda. An item or election of base stands for the one with the same name.
func (b nextMeetingBuilder) eventsToResume(x inheritedBusiness, base *Meeting) (bodies []Body) {
	before := base.firstItemOfBusiness()
	unfinished, inBase := b.unfinishedIn(x), map[ID]ID{}
	var shared, added []NewItem // with their IDs in base
	for _, n := range x.agenda {
		if own := b.successorIn(base, x, n); own != nil {
			inBase[n.ID], n.ID = own.ID, own.ID
			if !slices.ContainsFunc(shared, func(other NewItem) bool { return other.ID == n.ID }) {
				shared = append(shared, n)
			}
		} else if slices.Contains(unfinished, n.ID) {
			inBase[n.ID], n.Minutes = n.ID, 0
			added, bodies = append(added, n), append(bodies, ItemInserted{NewItem: n, Before: before, Planned: true})
		}
	}
	bodies = append(bodies, b.eventsToResumeElections(x, base, inBase)...)

	var rows []PlanRow
	for _, row := range b.nextPlan(x.agenda, x.itemIDs, x.electionIDs) {
		isNewElection := row.Election != "" && inBase[row.Election] != ""
		own := base.Item(inBase[row.Item])
		isLacking := own == nil || (row.MotionWords() != "" && base.PlannedMotions(own) == nil)
		isNewMotion := row.isMotion() && slices.Contains(unfinished, row.Item) && isLacking
		if inBase[row.Item] != "" && (isNewElection || isNewMotion) {
			rows = append(rows, row.Under(inBase[row.Item]))
		}
	}
	if rows != nil {
		bodies = append(bodies, base.EventToPlace(rows...))
	}

	agenda, itemIDs := append(shared, added...), maps.Clone(x.itemIDs)
	for old, id := range itemIDs {
		itemIDs[old] = inBase[id]
	}
	lacksText := func(n NewItem) bool { return base.Item(n.ID) == nil || base.Item(n.ID).Note == "" }
	return slices.Concat(bodies, b.eventsToKeepItemsConfidential(agenda, itemIDs),
		b.carryOverNotesAndMotionsEvents(filter(agenda, lacksText)))
}

// successorIn returns the item of base that stands for the item n of x, or nil if there is none. A
// confidential item may have been reworded.
func (b nextMeetingBuilder) successorIn(base *Meeting, x inheritedBusiness, n NewItem) *Item {
	own := findFunc(base.Items, func(it *Item) bool { return it.Resumes(n) })
	isConfidential := b.eventsToKeepItemsConfidential([]NewItem{n}, x.itemIDs) != nil
	if own != nil || !isConfidential {
		return own
	}

	words := strings.Fields(name.Search(n.Name))
	return findFunc(base.Items, func(it *Item) bool {
		isTaken := slices.ContainsFunc(x.agenda, it.Resumes)
		return !isTaken && name.SharedIfReworded(words, strings.Fields(name.Search(it.Name))) > 0
	})
}

// Resumes reports whether n has the name of an item that comes from the last meeting, or the words
// of its motion. It ignores the words that carrying an item over adds.
func (n NewItem) Resumes(carried NewItem) bool {
	names := []string{n.Name, n.Name + carriedOverSuffix[0], n.Name + carriedOverSuffix[1]}
	isSameMotion := carried.Motion() != "" && name.Equal(n.AsMotion(), carried.Motion())
	return isSameMotion || slices.ContainsFunc(names, func(own string) bool { return name.Equal(own, carried.Name) })
}

// eventsToResumeElections returns the event payloads that give the elections of base the voting rules
// of their namesakes in x, and that add the other unfinished ones. It adds the IDs of those to inBase.
func (b nextMeetingBuilder) eventsToResumeElections(x inheritedBusiness, base *Meeting, inBase map[ID]ID) []Body {
	var bodies []Body
	for _, n := range x.elections {
		own := findFunc(base.Elections, func(e *Election) bool { return name.Equal(e.Name, n.Name) })
		if own != nil {
			changed := ElectionChanged{own.NewElection}
			changed.Rule = n.Rule.WithSeats(own.Rule.Quota)
			if changed.check(base, time.Time{}) == nil {
				bodies = append(bodies, changed)
			}
		} else if slices.Contains(b.unfinishedIn(x), n.ID) {
			inBase[n.ID], n.From = n.ID, inBase[n.From]
			bodies = append(bodies, ElectionAdded{n})
		}
	}
	return bodies
}

// undecidedMotions returns an item, without an ID, for each motion that the last meeting planned or moved
// under an item without a declared vote. Only the secretary knows whether her text settled it.
func (b nextMeetingBuilder) undecidedMotions() (items []NewItem) {
	for _, words := range append(b.last.motionsNeverPut(), b.last.motionsCutShort()...) {
		n := NewItem{Name: b.format(postponedItemName, words), Type: Other}
		if !slices.ContainsFunc(items, n.Resumes) {
			items = append(items, n)
		}
	}
	return items
}

// motionsNeverPut returns the words of the motions that m planned under public items without a declared
// vote, and did not move.
func (m *Meeting) motionsNeverPut() (motions []string) {
	for _, it := range m.Items {
		isSettled := m.hasDeclaredVoteUnder(it.ID) || m.wasApproved(it)
		if isSettled || it.Type == LastTime || m.OutermostConfidentialItem(it.ID) != nil {
			continue
		}

		motions = append(motions, it.Motion())
		if it.StatedMotion() != "" {
			motions = append(motions, m.PlannedMotions(it)...)
		}
		motions = append(motions, m.ChosenMotions(it)...)
		for _, s := range m.Waiting(it) {
			motions = append(motions, s.Question)
		}
	}
	return filter(motions, func(words string) bool { return words != "" && !wasMotionPut(m.Rounds, words) })
}

// motionsCutShort returns the words of the motions that m moved under items without a declared vote, and
// did not decide or move again.
func (m *Meeting) motionsCutShort() (motions []string) {
	for i, r := range m.Rounds {
		isUndecided := slices.Contains([]RoundState{PutOff, NotPut, NoDecision}, r.State)
		if !isUndecided || !r.isSingleMainMotion() {
			continue
		}
		if !m.hasDeclaredVoteUnder(r.Item) && !wasMotionPut(m.Rounds[i+1:], r.Subject) {
			motions = append(motions, r.Subject)
		}
	}
	return motions
}

// hasDeclaredVoteUnder reports whether m declared the result of a vote under an item. A vote on an
// amendment does not count, because it leaves its motion undecided.
func (m *Meeting) hasDeclaredVoteUnder(item ID) bool {
	return slices.ContainsFunc(m.Rounds, func(r *Round) bool {
		return r.Item == item && r.State == Declared && r.Amends == ""
	})
}

// HasMotion reports whether the agenda of m has the motion n, which is one of [Proposals.Motions].
func (m *Meeting) HasMotion(n NewItem) bool {
	isSame := func(words string) bool { return name.Equal(words, n.Motion()) }
	isSubmitted := func(s *Submission) bool { return isSame(s.Question) }
	return slices.ContainsFunc(m.Items, func(it *Item) bool {
		isPlanned := slices.ContainsFunc(m.PlannedMotions(it), isSame)
		return isPlanned || it.Resumes(n) || slices.ContainsFunc(m.Waiting(it), isSubmitted)
	})
}

// EventsToResumeMotion returns the event payloads that put n, which is one of [Proposals.Motions], before
// the business of the planned meeting m. The new item gets the given ID.
func (m *Meeting) EventsToResumeMotion(n NewItem, id ID) []Body {
	n.ID = id
	return AsOneAction(ItemInserted{NewItem: n, Before: m.firstItemOfBusiness(), Planned: true},
		m.EventToPlace(PlanRow{Type: Moving, Offer: n.Motion(), Item: id}))
}

// firstItemOfBusiness returns the first main item after the opening and the preliminaries, or "".
func (m *Meeting) firstItemOfBusiness() ID {
	opening := cmp.Or(m.NextItem(), &Item{})
	isBusiness := func(it *Item) bool { return it.Level == 1 && !it.Type.IsPreliminary() && !it.Slot.ProgrammeOnly }
	return cmp.Or(findFunc(m.Items[indexByID(m.Items, opening.ID)+1:], isBusiness), &Item{}).ID
}

// CarriedRevised is the event that brings the business carried over from earlier
// meetings up to date with their records. It ignores whatever the meeting lacks.
//
// Undo and redo never reverse it, because that could publish text which an earlier
// meeting has made confidential. After the meeting closes, it can only withhold.
type CarriedRevised struct {
	Added   []CarriedFollowUp `json:"added,omitempty"`
	Changed []CarriedFollowUp `json:"changed,omitempty"`
	Removed []ID              `json:"removed,omitempty"` // actions that were deleted where they were assigned

	// Withheld lists the actions, submitted motions and agenda items that have become
	// confidential. An item loses its name, its lines and its planned motions.
	Withheld []ID `json:"withheld,omitempty"`
	// Cleared lists the notes and reworded passages that quote confidential text.
	Cleared []EntryKey `json:"cleared,omitempty"`
	// Shortened lists the agenda items that keep their name, but lose their lines.
	Shortened []ID `json:"shortened,omitempty"`

	// Review adds the heading that lists Added to a page that has none. Callers leave it nil.
	Review *ItemInserted `json:"review,omitempty"`
}

var _ = registerEvent[CarriedRevised]()

// Kind returns the name and version of the event in the record.
func (b CarriedRevised) Kind() string {
	return eventKindWithFeatures("carried-revised/1", shortenedFeature.asSliceIf(len(b.Shortened) > 0))
}

// IsZero reports whether b changes nothing.
func (b CarriedRevised) IsZero() bool { return b.onlyWithholds() && !b.Withholds() }

// Withholds reports whether b removes any confidential text.
func (b CarriedRevised) Withholds() bool { return len(b.Withheld)+len(b.Cleared)+len(b.Shortened) > 0 }

func (b CarriedRevised) onlyWithholds() bool { return len(b.Added)+len(b.Changed)+len(b.Removed) == 0 }

// Preview returns m as it would be after b, even if m is signed. The result has the
// events and fingerprint of m, so no event may be added to it. m is not changed.
func (b CarriedRevised) Preview(m *Meeting) *Meeting {
	if b.IsZero() {
		return m
	}
	revised := m.AsOf(m.Head().Seq)
	b.withDerivedFields(revised).apply(revised, m.Head())
	return revised
}

func (b CarriedRevised) withDerivedFields(m *Meeting) Body {
	const reviewID = "earlier-actions"
	needsReview := len(b.Added) > 0 && b.Review == nil && !m.HasItemOfType(FollowUp)
	if !needsReview || !m.hasOpenAgenda || m.checkNewID(reviewID) != nil {
		return b
	}
	b.Review = &ItemInserted{NewItem: m.Info.itemToReviewActions(reviewID), Planned: true}
	isBusiness := func(it *Item) bool {
		return it.Level == 1 && len(it.Spans) == 0 && !it.Untitled && !it.Type.info().preliminary
	}
	if first := findFunc(m.Items, isBusiness); first != nil {
		b.Review.Before = first.ID
	}
	return b
}

func (b CarriedRevised) check(m *Meeting, _ time.Time) error {
	for _, f := range slices.Concat(b.Added, b.Changed) {
		if err := f.check(); err != nil {
			return err
		}
	}
	var added []ID
	for _, f := range b.Added {
		added = append(added, f.ID)
	}
	if b.Review != nil {
		if err := b.Review.NewItem.check(); err != nil {
			return err
		}
		added = append(added, b.Review.ID)
	}
	return firstError(refuseIf(b.IsZero(), ErrEmpty), m.checkNewIDs(added))
}

// apply revises m, and adds b to the changes that a rebuild repeats. It ends any redo,
// whose events may refer to what b removes.
func (b CarriedRevised) apply(m *Meeting, e Event) {
	for _, key := range b.Cleared {
		delete(m.history.edits.wordings, key)
	}
	m.history.facts.changes = append(m.history.facts.changes, factChange{revision: &b, seq: e.Seq})
	m.history.undone = nil
	b.revise(m)
}

// revise makes the changes of b to the actions and the agenda of m.
func (b CarriedRevised) revise(m *Meeting) {
	m.Actions = slices.DeleteFunc(m.Actions, func(a *Action) bool {
		return a.Origin != "" && (slices.Contains(b.Removed, a.ID) || slices.Contains(b.Withheld, a.ID))
	})
	for _, f := range b.Changed {
		if a := m.findAction(f.ID); a != nil && a.Origin != "" {
			*a = *f.action()
		}
	}
	for _, f := range b.Added {
		if m.findAction(f.ID) == nil {
			m.Actions = append(m.Actions, f.action())
		}
	}
	for _, it := range m.Items {
		b.withholdFrom(it)
	}
	stays := func(p PlanRow) bool { return !p.isMotion() || !slices.Contains(b.Withheld, p.Item) }
	m.setPlan(filter(m.storedPlan, stays))

	if b.Review != nil && m.Item(b.Review.ID) == nil {
		review := *b.Review
		if m.Item(review.Before) == nil { // an undo has removed it
			review.Before = ""
		}
		review.apply(m, Event{})
	}
}

// withholdFrom removes the confidential name, lines, note and motions of an agenda item.
func (b CarriedRevised) withholdFrom(it *Item) {
	if slices.Contains(b.Withheld, it.ID) {
		it.Name, it.Who, it.Slot = withheldText, "", it.Slot.withoutLines()
	}
	if slices.Contains(b.Shortened, it.ID) {
		it.Slot = it.Slot.withoutLines()
	}
	if slices.Contains(b.Cleared, NoteKey(it.ID)) {
		it.Note = ""
	}
	isWithheld := func(s *Submission) bool { return slices.Contains(b.Withheld, s.ID) }
	it.Submissions = slices.DeleteFunc(it.Submissions, isWithheld)
}

// ActionTicked marks an action as done, or as open again, between meetings. Only the minute
// book and later meetings read it. It leaves the meeting's own state and documents as they
// were, so it is allowed after signing. Undo passes over it.
type ActionTicked struct {
	Action ID   `json:"action"`
	Done   bool `json:"done"`
}

var _ = registerEvent[ActionTicked]()

// Kind returns the name and version of the event in the record.
func (ActionTicked) Kind() string { return "action-ticked/1" }

func (b ActionTicked) check(m *Meeting, _ time.Time) error {
	return firstError(refuseIf(m.Head().Seq == 0, ErrNotCreated), errorOf(requireByID(m.Actions, b.Action)))
}

// checkCanApplyOnLoad accepts any tick, because a correction may have struck its action.
func (ActionTicked) checkCanApplyOnLoad(*Meeting) error { return nil }

func (ActionTicked) apply(*Meeting, Event) {}

// BeforeTicks returns a view of m without any [ActionTicked] at the end of its record, so that
// documents keep their fingerprint and date. Do not apply events to the view.
func (m *Meeting) BeforeTicks() *Meeting {
	trail := m.history.trail
	for len(trail) > 1 && trail[len(trail)-1].Event.Kind == (ActionTicked{}).Kind() {
		trail = trail[:len(trail)-1]
	}
	if len(trail) == len(m.history.trail) {
		return m
	}
	view := *m
	view.history.trail, view.history.last = slices.Clip(trail), trail[len(trail)-1].Event
	return &view
}

// isDoneByNow reports whether the action is done, taking any [ActionTicked] into account.
func (m *Meeting) isDoneByNow(action *Action) bool {
	for _, s := range slices.Backward(m.history.trail) {
		if tick, ok := s.Body.(ActionTicked); ok && tick.Action == action.ID {
			return tick.Done
		}
		if s.Body == (ActionDone{action.ID, action.Done}) {
			break
		}
	}
	return action.Done
}
