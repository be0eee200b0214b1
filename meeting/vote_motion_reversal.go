package meeting

import (
	"slices"
	"time"

	"thuky/meeting/lang"
	"thuky/meeting/name"
)

// A Reversal is a way in which a meeting goes back on its own decision.
type Reversal string

// The reversals.
const (
	Reconsidered Reversal = "reconsidered" // the question is open again, whatever is then decided
	Rescinded    Reversal = "rescinded"    // a further motion cancels the resolution, if it is carried
)

var reversalNames = map[Reversal]lang.Text{
	Reconsidered: {"xem xét lại", "reconsidered"},
	Rescinded:    {"bãi bỏ", "rescinded"},
}

// Name returns the reversal in lower case, such as "rescinded".
func (x Reversal) Name() lang.Text { return reversalNames[x] }

// ReversalMoved records that a motion reconsiders or rescinds an earlier one of the same meeting.
// The earlier decision is cancelled as by [RoundVoided], with How as the reason. Its vote stays
// declared, because it was rightly held.
type ReversalMoved struct {
	Round ID       `json:"round"` // the later motion
	Of    ID       `json:"of"`    // the earlier motion
	How   Reversal `json:"how"`
}

var _ = registerEvent[ReversalMoved]()

// Kind returns the name and version of the event in the record.
func (ReversalMoved) Kind() string { return "reversal-moved/1" }

func (b ReversalMoved) check(m *Meeting, _ time.Time) error {
	if err := b.checkCanApplyOnLoad(m); err != nil {
		return err
	}
	later, earlier := m.Round(b.Round), m.Round(b.Of)
	return firstError(
		refuseIf(later.State != Open && later.State != Declared, ErrRoundClosed),
		refuseIf(later.Reverses != nil, ErrNoChange),
		refuseIf(!earlier.isReversible(), errNotStanding, earlier.Subject),
		refuseIf(b.How == Rescinded && !earlier.Carried(), errNothingToRescind, earlier.Subject),
	)
}

func (b ReversalMoved) checkCanApplyOnLoad(m *Meeting) error {
	later, earlier := indexByID(m.Rounds, b.Round), indexByID(m.Rounds, b.Of)
	if earlier < 0 || later <= earlier {
		return refuse(ErrUnknown, b.Of)
	}
	return firstError(
		refuseIf(!m.Rounds[later].isSingleMainMotion() || !m.Rounds[earlier].isSingleMainMotion(), ErrWrongMethod),
		checkOneOf(b.How, Reconsidered, Rescinded),
	)
}

func (b ReversalMoved) apply(m *Meeting, _ Event) {
	r := m.Round(b.Round)
	r.Reverses = &b
	if b.How == Reconsidered && r.repeats(m.Round(b.Of)) {
		r.resumes = b.Of
	}
	m.applyReversal(r)
}

// applyReversal cancels or restores the decision that the motion r goes back on, if there is one.
// That decision may itself have gone back on another, which is updated in turn. If r carries a
// reconsidered or void resolution again, it takes over its action.
func (m *Meeting) applyReversal(r *Round) {
	if r.Reverses != nil {
		earlier := m.Round(r.Reverses.Of)
		earlier.Reversed = m.reversalBy(m.motionsGoingBackOn(earlier))
		if earlier.State != Void {
			m.strikeDecisionsOn(earlier, string(earlier.Reversed))
		}
		m.applyReversal(earlier)
	}
	m.updateInheritedAction(r)
}

// reversalBy returns how the given motions, which all go back on one decision, have cancelled it.
// It returns "" if they leave it in force.
func (m *Meeting) reversalBy(motions []*Round) (how Reversal) {
	for _, x := range motions {
		if x.Reverses.How == Reconsidered || m.remainsCarried(x) {
			how = x.Reverses.How
		}
	}
	return how
}

// resumedBy returns the motion that the new motion r takes up in the same words, or "" if there is
// none. That is a reconsidered or void motion that has not been put again, or one that went back on a
// decision and was left undecided. Only a postponed or void motion returns under another item.
func (m *Meeting) resumedBy(r *Round) ID {
	undoes := func(x *Round) bool { return x.Reverses != nil || x.State == Void }
	if !r.isSingleMainMotion() || !slices.ContainsFunc(m.Rounds, undoes) {
		return ""
	}
	sharesItem := func(x *Round) bool { return x.Item == r.Item }
	for _, x := range slices.Backward(m.Rounds) {
		isInReach := x.leftMotionUndecided() || slices.ContainsFunc(append(m.motionsGoingBackOn(x), x), sharesItem)
		if !x.isSingleMainMotion() || !isInReach || !r.repeats(x) {
			continue
		}
		isUndecided := x.IsSetAside() || x.State == Void
		if x.Reversed == Reconsidered || (isUndecided && (undoes(x) || x.resumes != "")) {
			return x.ID
		}
		break
	}
	return ""
}

// motionsGoingBackOn returns the motions that reconsider or rescind the decision on r.
func (m *Meeting) motionsGoingBackOn(r *Round) []*Round {
	return filter(m.Rounds, func(x *Round) bool { return x.Reverses != nil && x.Reverses.Of == r.ID })
}

// remainsCarried reports whether the motion r is carried and in force. If r was reconsidered, the
// vote that repeated its words decides.
func (m *Meeting) remainsCarried(r *Round) bool {
	if r.Reversed == "" {
		return r.Carried()
	}
	return slices.ContainsFunc(m.motionsGoingBackOn(r), func(x *Round) bool {
		return x.repeats(r) && m.remainsCarried(x)
	})
}

// repeats reports whether the motion r has the words of earlier, as either was moved or decided.
func (r *Round) repeats(earlier *Round) bool {
	wordings := []string{name.Search(earlier.Subject), name.Search(earlier.AsMoved)}
	return slices.Contains(wordings, name.Search(r.Subject)) || slices.Contains(wordings, name.Search(r.AsMoved))
}

// isReversible reports whether r is a motion whose decision is in force.
func (r *Round) isReversible() bool {
	return r.isSingleMainMotion() && r.State == Declared && r.Reversed == ""
}

// ReversibleMotions returns the motions that the meeting has decided and may still go back on.
func (m *Meeting) ReversibleMotions() []*Round {
	return filter(m.Rounds, func(r *Round) bool { // a public view may lack the decision
		return r.isReversible() && m.Decision(r.ID) != nil
	})
}

// RepeatedBy returns the last motion before r that was decided in the same words, and whose decision
// is in force. It prefers one under the item of r. It returns nil if there is none, or if r already
// goes back on a decision.
func (m *Meeting) RepeatedBy(r *Round) (repeated *Round) {
	if !r.isSingleMainMotion() || r.Reverses != nil {
		return nil
	}
	for _, x := range m.Rounds[:max(0, indexByID(m.Rounds, r.ID))] {
		isCloser := repeated == nil || x.Item == r.Item || repeated.Item != r.Item
		if isCloser && x.isReversible() && r.repeats(x) {
			repeated = x
		}
	}
	return repeated
}

// These errors reject a [ReversalMoved].
var (
	errNotStanding = newUserError("the motion has no decision in force", lang.Text{
		"“%v” không có quyết định đang còn hiệu lực. Hãy chọn nội dung khác.",
		"“%v” has no decision in force. Choose another motion.",
	})
	errNothingToRescind = newUserError("a lost motion cannot be rescinded", lang.Text{
		"“%v” không được thông qua nên không có gì để bãi bỏ. Hãy chọn xem xét lại.",
		"“%v” was lost, so there is nothing to rescind. Choose to reconsider it.",
	})
)
