package meeting

import (
	"slices"
	"strings"

	"thuky/meeting/name"
)

// openVoteDues returns the next step of each open vote. The latest vote comes
// first, because it interrupts the others.
func (m *Meeting) openVoteDues() (dues dueList) {
	for _, r := range slices.Backward(m.Piles()) {
		dues = append(dues, Due{Duty: r.nextRequiredStep(), Round: m.Round(r.ID)})
	}
	return dues
}

// nextRequiredStep returns what the secretary must do next in the open vote r.
func (r *Round) nextRequiredStep() Duty {
	switch {
	case r.Reopened != nil: // it had been declared, even if some entries are missing
		return DeclareResult
	case r.Method.Secret() && (r.Issued == nil || *r.Issued == 0):
		return IssuePapers
	case len(r.Differences()) > 0:
		return CompareCounts
	case slices.ContainsFunc(r.parts, func(part *Round) bool { return part.State != Open }):
		return DeclareResult // no more ballot papers can be entered, even if some are missing
	case r.counter().awaitsEntries(r):
		return CountVotes
	}
	return DeclareResult
}

// votingDues returns the steps that put motions and elections to the vote.
func (m *Meeting) votingDues() (dues dueList) {
	running := m.RunningItem()
	votes := slices.Concat(m.voidedMotionDues(), m.motionDues(running), m.electionDues())
	dues.addIf(m.lacksCredentialsPanel(running), Due{Duty: NameCredentials})
	return append(dues, m.unlessInquorate(votes)...)
}

// unlessInquorate returns steps if the meeting may vote. Without a quorum, only nominations
// remain, and a single step that deals with the quorum replaces the votes.
func (m *Meeting) unlessInquorate(steps dueList) dueList {
	if len(steps) == 0 || !m.Quorum().IsKnownNotMet() {
		return steps
	}
	dues := dueList(filter(steps, func(d Due) bool { return d.Duty == Nominate || d.Duty == CloseList }))
	attendanceStarted := m.Counted(Unmarked) < len(m.Units) || len(m.HeadCounts) > 0 // unmarked members may be absent
	dues.addIf(len(dues) < len(steps) && attendanceStarted, Due{Duty: MeetQuorum, Item: m.RunningItem()})
	return dues
}

// voidedMotionDues returns the steps that put a motion again after its result
// was declared void.
func (m *Meeting) voidedMotionDues() (dues dueList) {
	for i, r := range m.Rounds {
		// Motions that were voted on together, or on one ballot paper, return to
		// their item's queue instead.
		single := r.Title == "" && r.Amends == "" && len(r.Together) == 0 && !r.IsMotionOnCancelledPaper()
		if single && r.State == Void && !r.Ended.IsZero() && !wasMotionPut(m.Rounds[i+1:], r.Subject) {
			dues = append(dues, Due{Duty: PutMotion, Item: m.Item(r.Item), Round: r})
		}
	}
	return dues
}

// motionDues returns the steps that put the submitted motions whose turn has
// come, and then the motion that the running item calls for. running may be nil.
func (m *Meeting) motionDues(running *Item) (dues dueList) {
	for _, it := range m.Items {
		if len(it.Submissions) == 0 || len(it.Spans) == 0 || it.Skipped {
			continue
		}
		if m.Phase() == Running && (it.ID == m.currentItemID() || m.atEndOfAgenda()) {
			for _, s := range m.Waiting(it) {
				dues = append(dues, Due{Duty: PutMotion, Item: it, Motion: s})
			}
		}
	}
	if m.needsMotion(running) {
		another := m.Proposed(running) == "" && m.hasMotion(running)
		dues = append(dues, Due{Duty: PutMotion, Item: running, Another: another})
	}
	return dues
}

// needsMotion reports whether the name of an agenda item calls for a motion
// that has not been put to the vote yet. An item whose name begins with
// "Motions", or is "Resolutions", always needs another, until the user moves on.
// Elections and next year's heads need none, because they have steps of their own.
// Nor does a single teller, who is appointed without a vote. The item must be running.
func (m *Meeting) needsMotion(it *Item) bool {
	if it == nil {
		return false
	}
	isElectionUnderItem := func(r *Round) bool { return r.Title != "" && r.Item == it.ID }
	holdsElections := len(m.runningBusiness(Balloting)) > 0 || slices.ContainsFunc(m.Rounds, isElectionUnderItem)
	singleTeller := m.ItemHas(it, Tellers) && len(m.With(HeadTeller, Teller)) == 1
	proposed := m.Proposed(it)
	elects := strings.HasPrefix(name.Search(proposed), "bau ") && MatterOf(proposed) != ChoosingTellers
	hasOwnMotion := !elects && m.isItemTypeRunning(Scores, Tellers, Closing)
	isElection, isHeads := holdsElections && !hasOwnMotion, elects && m.ItemHas(it, NewHeads)
	if isElection || isHeads || singleTeller {
		return false
	}
	itemName := name.Search(it.Name) + " "
	announcesOne := strings.HasPrefix(itemName, "motion ") || strings.HasPrefix(itemName, "bieu quyet ")
	awaitsWording := announcesOne && !m.hasMotion(it) && len(it.Submissions) == 0
	announcesSeveral := strings.HasPrefix(itemName, "motions ") || itemName == "resolutions "
	// Late business is often decided under the closing item, whose own motion remains.
	isDone := it.Part != Closing && m.isDecided(it)
	return announcesSeveral || (!isDone && (proposed != "" || awaitsWording))
}

// hasMotion reports whether a motion was put to the vote during the agenda
// item.
func (m *Meeting) hasMotion(it *Item) bool {
	return slices.ContainsFunc(m.Rounds, func(r *Round) bool { return r.Title == "" && r.Item == it.ID })
}

// isDecided reports whether the item has as many decisions and declared motions as its
// name calls for. The secretary may have worded them herself.
func (m *Meeting) isDecided(it *Item) bool {
	clauses := filter(strings.Split(it.Name, ";"), func(clause string) bool {
		return motionFromItemName(name.Normalize(clause)) != ""
	})
	return m.countDecisions(it) >= max(1, len(clauses))
}

// countDecisions returns the number of decisions and declared motions under the item. Text
// under the item for the last minutes counts as one, because it says how they were approved.
func (m *Meeting) countDecisions(it *Item) int {
	typed := filter(m.Decisions, func(d *Decision) bool {
		return d.Item == it.ID && d.Round == "" && !d.Heads && d.Struck == ""
	})
	voted := filter(m.Rounds, func(r *Round) bool {
		return r.Item == it.ID && r.Title == "" && r.Amends == "" && r.State == Declared
	})
	if it.Part == LastTime && m.HasTypedText(it) {
		return max(1, len(typed)) + len(voted)
	}
	return len(typed) + len(voted)
}
