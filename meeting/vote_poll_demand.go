package meeting

import (
	"slices"
	"time"

	"thuky/meeting/lang"
	"thuky/meeting/tally"
)

// PollDemanded is the event that replaces the show of hands on a motion with a
// poll. A poll counts the votes on each member's voting card. The majority
// needed stays the same.
//
// A poll may be demanded before the hands are counted, or straight after the
// result of the show of hands is declared. The declared result then ceases to
// be a decision of the meeting.
type PollDemanded struct {
	Round ID     `json:"round"`
	By    string `json:"by,omitempty"` // who demanded it, in the secretary's words
}

// PollDemand describes a demand to replace a show of hands with a vote by
// voting card: who made it, and how the hands had been counted.
type PollDemand struct {
	By string

	// Hands is the vote as it stood when the poll was demanded, or nil if no hands
	// had been counted or judged. Its state is Declared or Open.
	Hands *Round
}

// ShowOfHandsResult returns the result of the show of hands that the poll
// replaced. It reports false if there was none.
func (d PollDemand) ShowOfHandsResult() (result tally.Verdict, ok bool) {
	if d.Hands == nil {
		return tally.Verdict{}, false
	}
	if d.Hands.State == Declared {
		return d.Hands.Verdict, true
	}
	v, err := d.Hands.Count()
	return v, err == nil
}

var _ = registerEvent[PollDemanded]()

// Kind returns the name and version of the event in the record.
func (PollDemanded) Kind() string { return "poll-demanded/1" }

func (b PollDemanded) check(m *Meeting, at time.Time) error {
	if err := firstError(m.checkRunning(at), b.checkCanApplyOnLoad(m), m.checkVotesAreHeld(true)); err != nil {
		return err
	}
	r := m.Round(b.Round)
	if r.State == Open {
		return firstError(errorOf(m.requireActiveRound(r.ID)), checkNotBefore(at, r.Opened))
	}
	return firstError(refuseIf(m.hasOtherBusinessBegunSince(r), ErrPollTooLate), m.checkQuorum(),
		checkNotBefore(at, r.Ended))
}

// hasOtherBusinessBegunSince reports whether the meeting has moved on since the
// result of the motion r was declared. Examples are starting another agenda
// item, opening another vote or recording another decision.
func (m *Meeting) hasOtherBusinessBegunSince(r *Round) bool {
	later := m.Rounds[slices.Index(m.Rounds, r)+1:]
	if r.Item != m.currentItemID() || slices.ContainsFunc(later, func(x *Round) bool { return x.Amends != r.ID }) {
		return true
	}
	if motion := m.Round(r.Amends); motion != nil {
		return motion.State != Open || motion.Counted()
	}
	// A typed line may have been written ahead, or may report the vote itself.
	recorded := filter(m.Decisions, func(d *Decision) bool { return !m.IsTypedLine(DecisionKey(d.ID)) })
	return indexByID(recorded, r.ID) != len(recorded)-1
}

func (b PollDemanded) checkCanApplyOnLoad(m *Meeting) error {
	r, err := requireByID(m.Rounds, b.Round)
	if err != nil {
		return err
	}
	action := m.Task(r.ID)
	hasOwnAction := action != nil && action.inheritedFrom == ""
	mayBeByHands := r.Method == ShowOfHands || r.Stated != nil
	return firstError(
		refuseIf(!r.IsMotion() || !mayBeByHands || !r.Follows, ErrNotByHands),
		refuseIf(r.State != Open && r.State != Declared, ErrRoundClosed),
		refuseIf(hasOwnAction, ErrPollTooLate),
	)
}

func (b PollDemanded) apply(m *Meeting, _ Event) {
	r := m.Round(b.Round)
	demand := &PollDemand{By: b.By}
	if r.Stated != nil { // the demand shows that the chair had judged a show of hands
		r.Method, r.Consensus, r.Stated, r.statedWinners = ShowOfHands, new(r.Carried()), nil, nil
	}
	if r.Counted() {
		demand.Hands = new(*r)
	}
	r.State, r.Ended, r.Verdict, r.Reason = Open, time.Time{}, tally.Verdict{}, ""
	r.Totals, r.Consensus, r.Cast, r.Demand = nil, nil, nil, demand
	r.switchToCountingByCard()
	r.setVotersFromAttendance(m)
	m.Decisions = removeByID(m.Decisions, r.ID)
	if motion := m.Round(r.Amends); motion != nil {
		m.applyAmendments(motion)
	}
	m.applyReversal(r)
}

// These errors reject the demand for a poll.
var (
	ErrNotByHands = newUserError("only a show of hands on a motion can be replaced", lang.Text{
		"Chỉ chuyển sang biểu quyết bằng thẻ được khi một nội dung đang hoặc vừa được biểu quyết giơ tay.",
		"A poll can replace only a show of hands on a motion.",
	})
	ErrPollTooLate = newUserError("the meeting has moved on", lang.Text{
		"Hội nghị đã chuyển sang việc khác. Muốn biểu quyết lại thì hãy hủy kết quả này.",
		"The meeting has moved on to other business. To vote again, declare this result void.",
	})
)
