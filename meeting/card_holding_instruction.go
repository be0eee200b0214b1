package meeting

import (
	"slices"

	"thuky/meeting/lang"
	"thuky/meeting/name"
	"thuky/meeting/tally"
)

// Instruction says how an absent member wants their proxy or vote by post to be
// cast on a motion. It does not apply to an amendment or an election.
type Instruction struct {
	On   ID         `json:"on"`   // a submitted motion, or an agenda item for the motions under it
	Mark tally.Mark `json:"mark"` // tally.None withholds the votes
}

// InstructionToProxyOn returns how the absent member told their proxy to vote on a
// motion or agenda item. It tries the given IDs in order and returns the first
// instruction found. It reports false if there is none, so that the proxy may
// choose.
func (h Holding) InstructionToProxyOn(motionOrItemIDs ...ID) (mark tally.Mark, ok bool) {
	for _, id := range motionOrItemIDs {
		if i := slices.IndexFunc(h.Instructed, func(in Instruction) bool { return in.On == id }); i >= 0 {
			return h.Instructed[i].Mark, true
		}
	}
	return tally.None, false
}

// InstructionSubject is a motion or an agenda item on which an absent member
// can tell their proxy how to vote.
type InstructionSubject struct {
	ID   ID
	Text string // the wording of the motion, or the name of the item
}

// BusinessOpenToProxyInstructions returns the upcoming motions, in agenda
// order, so that an absent member can tell their proxy how to vote on each.
//
// An agenda item with no submitted motions is listed itself, in case a motion
// arises there. The exceptions are items that rarely lead to a motion, such as
// the roll call.
func (m *Meeting) BusinessOpenToProxyInstructions() (subjects []InstructionSubject) {
	for _, it := range filter(m.Items, m.Ahead) {
		for _, s := range m.Waiting(it) {
			subjects = append(subjects, InstructionSubject{s.ID, s.Question})
		}
		takesMotions := slices.Contains([]Part{Other, Report, Discussion, LastTime}, it.Part)
		if len(it.Submissions) == 0 && takesMotions {
			subjects = append(subjects, InstructionSubject{it.ID, it.Name})
		}
	}
	return subjects
}

// updateInstructions notes the voting instructions that absent members gave for
// the motion r. Each voting card gets the totals of the members it represents:
// how many votes must be for, against or abstain.
func (r *Round) updateInstructions(m *Meeting) {
	r.instructed = nil
	if !r.IsMotion() || r.Amends != "" || len(m.Holdings) == 0 {
		return
	}
	holdings, subjects := r.Holdings, m.proxyInstructionIDsForMotion(r)
	if !r.counter().takesHoldings() { // their instructions can still go against the result
		holdings = r.holdingsInForce(m, func(Holding) bool { return true })
	}
	r.instructed = instructionsOf(holdings, r.Together, subjects)
	for i := range r.Cards {
		c := &r.Cards[i]
		for _, h := range instructionsOf(c.Holdings, r.Together, subjects) {
			c.Instructed = c.Instructed.WithVotesAdded(h.side, h.Votes)
		}
	}
}

// instructionsOf returns the holdings that have one instruction for a vote. For
// the other arguments, see [Holding.proxyInstructionsForVote].
func instructionsOf(holdings []Holding, jointMotions []*Submission, subjects []ID) (instructed []instructedHolding) {
	for _, h := range holdings {
		if marks := h.proxyInstructionsForVote(jointMotions, subjects); len(marks) == 1 {
			instructed = append(instructed, instructedHolding{h, marks[0]})
		}
	}
	return instructed
}

// proxyInstructionsForVote returns how the absent member told their proxy to
// vote, such as "for" or "against", without duplicates.
//
// If one vote decides several motions, pass them as jointMotions, and each
// motion's instruction is looked up. If a motion has none, or jointMotions is
// empty, the instruction is looked up under fallbackSubjectIDs, such as the ID
// of the agenda item.
func (h Holding) proxyInstructionsForVote(jointMotions []*Submission, fallbackSubjectIDs []ID) (marks []tally.Mark) {
	add := func(keys ...ID) {
		if mark, ok := h.InstructionToProxyOn(keys...); ok && !slices.Contains(marks, mark) {
			marks = append(marks, mark)
		}
	}
	if len(jointMotions) == 0 {
		add(fallbackSubjectIDs...)
	}
	for _, s := range jointMotions {
		add(append([]ID{s.ID}, fallbackSubjectIDs...)...)
	}
	return marks
}

// checkProxyVotesSameOnAllMotions returns an error if b opens one vote on several
// motions, and an absent member told their proxy to vote differently on them.
func (b RoundOpened) checkProxyVotesSameOnAllMotions(m *Meeting) error {
	if len(b.Together) == 0 {
		return nil
	}
	together := m.submittedMotionsByID(b.Together)
	for _, h := range b.applicableProxiesAndPostalVotes(m, *b.Rule) {
		if len(h.proxyInstructionsForVote(together, []ID{m.currentItemID()})) > 1 {
			return refuse(ErrInstructionsDiffer, m.ProxyGiverOrHolderName(h.Principal))
		}
	}
	return nil
}

// proxyInstructionIDsForMotion returns the IDs under which an absent member's
// voting instruction for the motion r may be stored. First come the IDs of
// motions submitted with the same wording under r's agenda item. The item's ID
// comes last.
//
// If the only motion with that wording was submitted under another item, the
// IDs of that motion and its item are returned instead.
func (m *Meeting) proxyInstructionIDsForMotion(r *Round) (ids []ID) {
	var elsewhere []ID // one ballot paper may carry the motions of several items
	for _, it := range m.Items {
		for _, s := range it.Submissions {
			switch {
			case !name.Equal(s.Question, r.AsMoved):
			case it.ID == r.Item:
				ids = append(ids, s.ID)
			default:
				elsewhere = append(elsewhere, s.ID, it.ID)
			}
		}
	}
	if ids == nil && len(elsewhere) == 2 {
		return elsewhere
	}
	return append(ids, r.Item)
}

// checkProxyInstructions validates the voting instructions that an absent
// member gave in h. Each instruction must say to vote for, vote against or
// withhold the vote. Each must refer to an existing agenda item or submitted
// motion, and no two may refer to the same one.
func (m *Meeting) checkProxyInstructions(h Holding) error {
	seen := map[ID]bool{}
	for _, in := range h.Instructed {
		isKnown := m.Item(in.On) != nil || len(m.submittedMotionsByID([]ID{in.On})) > 0
		err := firstError(
			refuseIf(!isKnown, ErrUnknown, in.On),
			refuseIf(seen[in.On], ErrTaken, in.On),
			refuseIf(in.Mark > tally.Disagree, ErrRange, in.Mark),
		)
		if err != nil {
			return err
		}
		seen[in.On] = true
	}
	return nil
}

// ErrInstructionsDiffer is returned for a joint vote on several motions if an
// absent member told their proxy to vote differently on them.
var ErrInstructionsDiffer = newUserError("the motions have different instructions", lang.Text{
	"%v dặn biểu quyết khác nhau về các nội dung này. Hãy biểu quyết từng nội dung.",
	"%v gave different instructions on these motions. Put them to the vote one by one.",
})
