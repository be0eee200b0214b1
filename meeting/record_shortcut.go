package meeting

import (
	"slices"
	"strings"
)

// A replay knows which event comes next, and so can leave out work that would grow with both the
// number of events and the size of the meeting.

// replayStep is like applyStep, given the event that the caller will add after s. If there is none, next
// is the zero Event.
//
// Most undos reverse a slip: a single event, which they directly follow. replayStep does not apply a
// slip, so that its undo has nothing to rebuild. Like a rebuild, it also leaves the typed lines
// unarranged for as long as it can.
func (m *Meeting) replayStep(s Step, next Event) {
	slowsReplay := rebuildsMeeting(s.Body) && !m.undoesSlip(s.Body)
	if next.Kind == (Undone{}).Kind() && m.isSkippable(m.history.done, s) {
		m.history.lacksLastEvent = true
		m.addToHistory(s)
		return
	}

	if endsShortcuts(s.Body) {
		m.arrangeTypedLines()
	}
	m.applyAndFollowResults(s)
	m.addToHistory(s)
	if m.needsArrangedLines(next) {
		m.arrangeTypedLines()
	}
	if slowsReplay {
		m.noteRebuild()
	}
}

// needsArrangedLines reports whether arrangeTypedLines must run before next, the next event of m.
func (m *Meeting) needsArrangedLines(next Event) bool {
	switch kind, _, _ := strings.Cut(next.Kind, "/"); kind {
	case "": // the replay ends
		return true
	case "undone", "redone", "revised": // their checks ask which typed lines are confidential
		return true
	}
	return m.history.takesNoShortcuts
}

// endsShortcuts reports whether, from b onwards, the state may depend on when the typed lines were arranged
// or the meeting was rebuilt. A replay must then do both exactly when the live meeting did. A test fails for
// a new event until its author has decided this.
func endsShortcuts(b Body) bool {
	switch b := b.(type) {
	case CountReopened: // it notes the order of the decisions
		return true
	case Revised:
		reopens := func(e SplicedEvent) bool { return e.Kind == CountReopened{}.Kind() }
		return slices.ContainsFunc(b.Splices, func(s Splice) bool { return slices.ContainsFunc(s.Insert, reopens) })
	case MinutesEdited:
		return slices.ContainsFunc(b.Orders, SectionOrder.mayTieDecisions)
	case wentBack:
		return true
	}
	return false
}

// mayTieDecisions reports whether o may give a typed decision the same [pagePlace] as one under other business.
// Such decisions keep the order that they had before.
func (o SectionOrder) mayTieDecisions() bool {
	if o.Section.AgendaItemID() != "" || o.Section == HeadSection || o.Section == OtherSection {
		return false
	}
	return slices.ContainsFunc(o.Keys, func(key EntryKey) bool { return key == DecisionKey(key.DecisionID()) })
}

// replaySteps adds steps to m with replayStep. It calls visit, unless it is nil, before each step.
func (m *Meeting) replaySteps(steps []Step, visit func(before *Meeting, s Step)) {
	for i, s := range steps {
		if visit != nil {
			visit(m, s)
		}

		var next Event
		if i+1 < len(steps) {
			next = steps[i+1].Event
		}
		m.replayStep(s, next)
	}
}

// isSkippable reports whether s, which follows the entries in earlier, would leave no trace if it were
// undone at once. The check of that undo must not depend on the effect of s either.
func (m *Meeting) isSkippable(earlier []Step, s Step) bool {
	if m.history.takesNoShortcuts || endsShortcuts(s.Body) {
		return false
	}
	if len(earlier) == 0 || m.areOneUserAction(earlier[len(earlier)-1], s) {
		return false
	}

	changesHistory := !CanBeRevised(s.Body) || rebuildsMeeting(s.Body)
	isFinal := closes(s) || declaresResult(s) || completesResult(s)
	mayChangeLog := m.history.logSharesVotes || slices.ContainsFunc(m.history.resultChanges, ResultChange.isRemoval)
	return !changesHistory && !isFinal && !mayChangeLog
}

// undoesSlip reports whether b, the next event of m, is an undo that a replay needs no rebuild for.
func (m *Meeting) undoesSlip(b Body) bool {
	if _, undoes := b.(Undone); !undoes {
		return false
	}

	last := len(m.history.done) - 1
	s := m.history.done[last]
	return s.Event.Seq == m.Head().Seq && m.isSkippable(m.history.done[:last], s)
}
