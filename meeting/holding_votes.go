package meeting

import (
	"slices"
	"time"

	"thuky/meeting/lang"
	"thuky/meeting/name"
	"thuky/meeting/tally"
)

// This file has the details that a holding may have: a part of its principal's
// votes, instructions on motions, and a holder who is not on the member list.

// Instruction says how the votes of a holding must be cast on a motion. It does
// not apply to an amendment or an election.
type Instruction struct {
	On   ID         `json:"on"`   // a submitted motion, or an agenda item for the motions under it
	Mark tally.Mark `json:"mark"` // tally.None withholds the votes
}

// InstructionOn returns the instruction that h has for the first of the given
// motions or agenda items. It reports false if the holder may choose.
func (h Holding) InstructionOn(subjects ...ID) (mark tally.Mark, ok bool) {
	for _, id := range subjects {
		if i := slices.IndexFunc(h.Instructed, func(in Instruction) bool { return in.On == id }); i >= 0 {
			return h.Instructed[i].Mark, true
		}
	}
	return tally.None, false
}

// InstructionSubject is a motion or an agenda item on which a principal can give
// an [Instruction].
type InstructionSubject struct {
	ID   ID
	Text string // the wording of the motion, or the name of the item
}

// InstructionSubjects returns the business that is still to be decided, in order:
// the motions that were submitted for each agenda item or, if there are none, the
// item itself. It omits items that rarely have motions, such as the roll call.
func (m *Meeting) InstructionSubjects() (subjects []InstructionSubject) {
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

// applyInstructions sets the instructed votes on the cards of r.
func (r *Round) applyInstructions(m *Meeting) {
	if r.Title != "" || r.Amends != "" || len(r.Holdings) == 0 {
		return
	}
	subjects := m.instructionKeys(r)
	for i := range r.Cards {
		for _, h := range r.Cards[i].Holdings {
			if mark, ok := h.InstructionOn(subjects...); ok {
				r.Cards[i].Instructed.add(mark, h.Votes)
			}
		}
	}
}

// instructionKeys returns the IDs by which an instruction can refer to the
// motion r: the submitted motion with its wording, and then its agenda item.
func (m *Meeting) instructionKeys(r *Round) (subjects []ID) {
	var elsewhere []ID // one ballot paper may carry the motions of several items
	for _, it := range m.Items {
		for _, s := range it.Submissions {
			switch {
			case !name.Equal(s.Question, r.AsMoved):
			case it.ID == r.Item:
				subjects = append(subjects, s.ID)
			default:
				elsewhere = append(elsewhere, s.ID, it.ID)
			}
		}
	}
	if subjects == nil && len(elsewhere) == 2 {
		return elsewhere
	}
	return append(subjects, r.Item)
}

// checkInstructions returns an error unless each instruction of h is for, against
// or withheld, and concerns a different agenda item or submitted motion.
func (m *Meeting) checkInstructions(h Holding) error {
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

// votesHeld returns the votes that h carries under the current weighting.
func (m *Meeting) votesHeld(h Holding) Votes {
	u := m.listedMember(h.Principal)
	switch {
	case !m.IsWeighted():
		return Votes(h.People)
	case u == nil:
		return 0
	case h.Part > 0:
		return m.Weighting.VotesFor(h.Part)
	}
	return m.Weighting.votesOwned(u.Stake)
}

func (b HoldingGiven) withDerivedFields(m *Meeting) Body {
	if m.IsWeighted() {
		b.Votes = m.votesHeld(b.Holding)
	}
	return b
}

// fitsBeside reports whether the principal of h owns its votes as well as the
// given number, which other holdings carry.
func (m *Meeting) fitsBeside(h Holding, given Votes) bool {
	if given == 0 || h.Principal == (Party{}) {
		return true
	}
	u := m.Unit(h.Principal.Unit)
	return h.Part > 0 && u != nil && given+h.Votes <= m.VotesOf(u)
}

// IsLive reports whether h counts in later votes, provided that its holder is
// present.
func (m *Meeting) IsLive(h *TimedHolding) bool {
	state := m.StateOf(h)
	return (state == HoldingInForce || state == HolderAbsent) && !m.isSpent(h.Holding)
}

// isSpent reports whether h was given for one vote, which is over.
func (m *Meeting) isSpent(h Holding) bool {
	r := m.Round(h.Round)
	return r != nil && r.State != Open
}

// checkVotesFree returns an error unless the principal of b owns its votes, and has
// not given them in one of the other holdings, which are all the principal's.
func (b HoldingGiven) checkVotesFree(m *Meeting, others []*TimedHolding) error {
	who, u := m.PartyName(b.Principal), m.listedMember(b.Principal)
	if b.Part == 0 || u == nil {
		return refuseIf(len(others) > 0, ErrVoteGivenTwice, who)
	}
	free := m.Weighting.votesOwned(u.Stake)
	for _, h := range others {
		sameHolder := h.Route == b.Route && name.Equal(m.PartyName(h.Holder), m.PartyName(b.Holder))
		if h.Part == 0 || sameHolder {
			return refuse(ErrVoteGivenTwice, who)
		}
		free -= h.Votes
	}
	tooFine := m.Weighting.Rounding == Unrounded && b.Part.decimals() > m.Weighting.Decimals
	return firstError(
		refuseIf(tooFine || b.Votes == 0, ErrVoteFraction, b.Part),
		refuseIf(b.Votes > free, ErrMoreThanOwned, who, m.Weighting.votesText(max(0, free))),
	)
}

// checkHasVotes returns an error if the number of votes in b cannot be known.
func (b HoldingGiven) checkHasVotes(m *Meeting) error {
	if !m.IsWeighted() {
		return refuseIf(b.Votes != Votes(b.People) || b.Part != 0, ErrRange, b.Votes)
	}
	u, who := m.listedMember(b.Principal), m.PartyName(b.Principal)
	if u == nil {
		return firstError(refuseIf(who != "", ErrPrincipalUnknown, who), refuse(ErrPrincipalNeeded))
	}
	return firstError(
		refuseIf(m.Weighting.votesOwned(u.Stake) == 0, ErrNoStake, who),
		refuseIf(b.Votes == 0, ErrVoteFraction, b.Part),
	)
}

// countPrincipalsOnce sets People to 0 in each holding whose named principal has an
// earlier holding in the list.
func countPrincipalsOnce(held []Holding) {
	seen := map[Party]bool{}
	for i, h := range held {
		if h.Part == 0 {
			continue
		}
		if seen[h.Principal] {
			held[i].People = 0
		}
		seen[h.Principal] = true
	}
}

// countVotesHeld returns the number of votes that come by one of the given routes.
func countVotesHeld(holdings []Holding, routes ...Route) (n Votes) {
	for _, h := range holdings {
		if slices.Contains(routes, h.Route) {
			n += h.Votes
		}
	}
	return n
}

// HolderMarked records whether a proxy holder who is not on the member list is in
// the room. Such a holder counts as present until marked otherwise.
type HolderMarked struct {
	Name    string `json:"name"`
	Present bool   `json:"present"`
	With    bool   `json:"with,omitempty"` // undone with the previous event, which gave the proxy
}

var _ = registerEvent[HolderMarked]()

// Kind returns the name and version of the event in the record.
func (HolderMarked) Kind() string { return "holder-marked/1" }

func (b HolderMarked) joinsPrevious() bool { return b.With }

func (b HolderMarked) check(m *Meeting, _ time.Time) error {
	holds := slices.ContainsFunc(m.Holdings, func(h *TimedHolding) bool { return name.Equal(h.Holder.Name, b.Name) })
	return firstError(
		b.checkReplay(m),
		refuseIf(!holds || m.listedMember(Party{Name: b.Name}) != nil, ErrUnknown, b.Name),
		refuseIf(m.IsHolderPresent(b.Name) == b.Present, ErrNoChange),
	)
}

func (b HolderMarked) checkReplay(*Meeting) error { return checkNotBlank(b.Name) }

func (b HolderMarked) apply(m *Meeting, e Event) {
	if m.holderMoves == nil {
		m.holderMoves = map[string][]Move{}
	}
	move, key := Move{e.Occurred, Left}, name.Recorded(b.Name)
	if b.Present {
		move.Status = Present
	}
	m.holderMoves[key] = append(m.holderMoves[key], move)
	m.updateVoters()
}

// IsHolderPresent reports whether the proxy holder with the given name, who is not
// on the member list, is in the room.
func (m *Meeting) IsHolderPresent(holder string) bool { return m.wasHolderPresent(holder, endOfTime) }

func (m *Meeting) wasHolderPresent(holder string, at time.Time) bool {
	if len(m.holderMoves) == 0 || holder == "" {
		return true
	}
	for _, mv := range slices.Backward(m.holderMoves[name.Recorded(holder)]) {
		if !mv.At.After(at) {
			return mv.Status == Present
		}
	}
	return true
}

// These errors reject a holding whose votes do not fit those of its principal.
var (
	ErrMoreThanOwned = newUserError("more votes given than owned", lang.Text{
		"%v chỉ còn %v phiếu chưa ủy quyền. Hãy ghi số nhỏ hơn, hoặc rút một ủy quyền trước đó.",
		"%v has only %v vote(s) left to give. Enter fewer, or withdraw an earlier proxy.",
	})
	ErrPrincipalNeeded = newUserError("weighted votes need a listed principal", lang.Text{
		"Khi số phiếu của mỗi người khác nhau, phiếu ủy quyền và phiếu gửi về phải ghi theo tên trong danh sách.",
		"When votes are weighted, each proxy or vote by post must name its owner from the list.",
	})
	ErrNoStake = newUserError("the member's votes are not given", lang.Text{
		"Chưa có số phiếu của %v. Hãy ghi vào danh sách trước.", "%v has no votes yet. Enter them on the list first.",
	})
	ErrPartInRollCall = newUserError("a roll call cannot count part of a member's votes", lang.Text{
		"Gọi tên không tính được ủy quyền một phần số phiếu. Hãy chọn cách biểu quyết khác.",
		"A roll call cannot count a proxy for part of someone's votes. Choose another method.",
	})
)
