package meeting

import "time"

// Decision is a decision of the meeting: either the declared result of a vote
// or free text. The announcement of the organisation's leaders for next year is
// also listed as a Decision, although another organisation appoints them.
type Decision struct {
	ID      ID
	Number  int    // from 1, never reused; 0 for an announcement or an approval of minutes
	Round   ID     // the vote that was declared; the decision has the same ID
	Whole   bool   // also covers the election's later rounds and the settlement of ties
	Settles bool   // records how the vote's open seats were settled (old records only)
	Heads   bool   // the announcement of next year's heads
	Text    string // the wording, if the decision is not a result
	Item    ID     // the item under which it was made
	At      time.Time
	Struck  string // why it was cancelled; empty while it is in force

	Settlement *Settlement // set if Settles is true; kept even if the vote is voided

	matter Matter // as chosen in Classified; see Meeting.Matter

	cancelledAction *Action // the action that was removed when the decision was cancelled; may be nil
}

// Decision returns the decision with the given ID, or nil if there is none.
func (m *Meeting) Decision(id ID) *Decision { return findByID(m.Decisions, id) }

// addDecision assigns the next number to d and appends it to the meeting's
// decisions. A vote whose recorded category is the approval of minutes gets no
// number. A vote that was recorded without a category is always numbered,
// because signed documents already cite that number.
func (m *Meeting) addDecision(d Decision) {
	r := m.Round(d.Round)
	if r == nil || !r.About.approvesMinutes() {
		d.Number = m.nextDecisionNumber()
	}
	m.Decisions = append(m.Decisions, &d)
}

// nextDecisionNumber returns the number after the highest that a decision has.
func (m *Meeting) nextDecisionNumber() int {
	number := 1
	for _, d := range m.allDecisions() {
		number = max(number, d.Number+1)
	}
	return number
}

// decisionIDFor returns the ID of the decision that will hold the result of the
// vote r. All rounds of an election share one decision, so this is the decision
// of an earlier round, unless it was cancelled. If there is none, it is r.ID.
func (m *Meeting) decisionIDFor(r *Round) ID {
	for _, d := range m.Decisions {
		if d.Whole && d.Struck == "" && !r.IsMotion() && m.Round(d.Round).Election == r.Election {
			return d.ID
		}
	}
	return r.ID
}

// DecisionMade records a decision as free text, without a vote.
type DecisionMade struct {
	ID   ID     `json:"id"`
	Text string `json:"text"`
}

// DecisionChanged changes the wording of a free-text decision.
type DecisionChanged struct {
	Decision ID     `json:"decision"`
	Text     string `json:"text"`
}

// DecisionStruck cancels a decision that is not the result of a vote. Its
// number is not reused.
type DecisionStruck struct {
	Decision ID     `json:"decision"`
	Reason   string `json:"reason"`
}

var (
	_ = registerEvent[DecisionMade]()
	_ = registerEvent[DecisionChanged]()
	_ = registerEvent[DecisionStruck]()
)

// Kind returns the name and version of the event in the record.
func (DecisionMade) Kind() string { return "decision-made/1" }

func (b DecisionMade) check(m *Meeting, at time.Time) error {
	return firstError(m.checkBegun(at), m.checkNewID(b.ID), checkNotBlank(b.Text))
}

func (b DecisionMade) apply(m *Meeting, e Event) {
	m.addDecision(Decision{ID: b.ID, Text: b.Text, Item: m.currentItemID(), At: e.Occurred})
}

// Kind returns the name and version of the event in the record.
func (DecisionChanged) Kind() string { return "decision-changed/1" }

func (b DecisionChanged) check(m *Meeting, _ time.Time) error {
	d, err := requireByID(m.Decisions, b.Decision)
	if err != nil {
		return err
	}
	return firstError(
		refuseIf(d.Text == "", ErrDeclaredFinal),
		refuseIf(d.Struck != "", ErrStruck, d.Number),
		checkNotBlank(b.Text),
		refuseIf(d.Text == b.Text, ErrNoChange),
	)
}

func (b DecisionChanged) apply(m *Meeting, _ Event) {
	d := m.Decision(b.Decision)
	d.Text = b.Text
	m.updateActionForDecision(d)
}

// Kind returns the name and version of the event in the record.
func (DecisionStruck) Kind() string { return "decision-struck/1" }

func (b DecisionStruck) check(m *Meeting, _ time.Time) error {
	d, err := requireByID(m.Decisions, b.Decision)
	if err != nil {
		return err
	}
	return firstError(
		refuseIf(d.Round != "", ErrDeclaredFinal),
		refuseIf(d.Struck != "", ErrStruck, d.Number),
		checkReason(b.Reason),
	)
}

func (b DecisionStruck) apply(m *Meeting, _ Event) {
	d := m.Decision(b.Decision)
	d.Struck = b.Reason
	m.updateActionForDecision(d)
	if d.Heads {
		m.Heads = nil
	}
}
