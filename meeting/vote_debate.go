package meeting

import "time"

// IsInDebate reports whether r is a motion that has been moved, and whose count has not
// begun. A show of hands begins only with its figures. r may be nil.
func (r *Round) IsInDebate() bool {
	return r != nil && r.canChangeMethod() && (r.awaitsMethod || r.Method == ShowOfHands)
}

// canChangeMethod reports whether r is an open motion on which nobody has begun to vote.
func (r *Round) canChangeMethod() bool {
	isOpenMotion := r.IsMotion() && r.Sheet == "" && r.State == Open
	return isOpenMotion && !r.Counted() && r.Issued == nil && r.Demand == nil
}

// MethodChosen ends the debate on a motion, and says how its votes are counted. It replaces
// the method with which the motion opened. Members who have arrived since then take part.
type MethodChosen struct {
	Round    ID     `json:"round"`
	Method   Method `json:"method"`
	Weighted bool   `json:"weighted,omitempty"` // votes are counted instead of people
	Sealed   bool   `json:"sealed,omitempty"`   // running totals stay hidden
}

var _ = registerEvent[MethodChosen]()

// Kind returns the name and version of the event in the record.
func (MethodChosen) Kind() string { return "method-chosen/1" }

// ruleFor returns the rule of the motion r after b.
func (b MethodChosen) ruleFor(r *Round) Rule {
	rule := Rule{Method: b.Method, Rule: r.RuleAsOpened(), Sealed: b.Sealed, Ties: r.Ties}
	rule.Weighted = b.Weighted
	return rule
}

func (b MethodChosen) check(m *Meeting, _ time.Time) error {
	r, err := m.requireActiveRound(b.Round)
	if err := firstError(err, b.checkCanApplyOnLoad(m)); err != nil {
		return err
	}
	rule, current := b.ruleFor(r), MethodChosen{r.ID, r.MethodForRepeatVote(), r.Rule.Weighted, r.Sealed}
	return firstError(
		refuseIf(b == current && !r.awaitsMethod, ErrNoChange),
		m.CheckAttendanceForVote(),
		rule.ValidateAsMotionRule(),
		m.checkAttendanceKnownForRule(&rule),
		m.checkVotesAreHeld(rule.Weighted),
		RoundOpened{ID: r.ID, Motion: r.Motion}.checkRuleCountsAbsentVotes(m.UnderItem(r.Item), rule),
		refuseIf(r.writtenAtOpening > 0 && !rule.allowsWrittenVotes(), ErrWrongMethod),
		m.checkTellersAppointed(b.Method),
	)
}

func (b MethodChosen) checkCanApplyOnLoad(m *Meeting) error {
	r, err := m.requireOpenRound(b.Round)
	if err != nil {
		return err
	}
	return firstError(
		checkOneOf(b.Method, methods...),
		refuseIf(!r.IsMotion(), ErrWrongMethod),
		refuseIf(r.IsMotionOnCombinedPaper(), ErrOnPrintedPaper),
		refuseIf(!r.canChangeMethod(), ErrVotedOn, r.Subject),
	)
}

func (b MethodChosen) apply(m *Meeting, _ Event) {
	r := m.Round(b.Round)
	rule := b.ruleFor(r)
	r.awaitsMethod, r.baseWidened, r.ByName = false, false, false
	r.Poll, r.absentAtOpening, r.nonMembers, r.voterSet = nil, nil, nil, nil
	r.beginVoting(m, rule)
}
