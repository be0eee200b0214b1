package meeting

import (
	"maps"
	"slices"
	"time"

	"thuky/meeting/lang"
	"thuky/meeting/tally"
)

// CardVoted records the votes cast with one voting card in an open vote. A
// later event for the same card and candidate replaces it. An empty Split means
// that the card did not vote.
type CardVoted struct {
	Round     ID         `json:"round"`
	Candidate ID         `json:"candidate"` // for a motion, the same as Round
	Card      CardNumber `json:"card"`
	Split
}

// RemainingVotesAssigned records that all remaining votes in a poll (a vote by
// voting cards) go to one side, as in "all the others are in favour". If a
// card's votes are entered later, they override this for that card.
type RemainingVotesAssigned struct {
	Round     ID         `json:"round"`
	Candidate ID         `json:"candidate"`
	Side      tally.Mark `json:"side"` // tally.None ends the calculation
}

// PollTotalled is the event that records the vote totals for one candidate or
// motion. It is used in a poll, where each voter has a card worth a number of
// votes. The totals replace all votes entered earlier for that candidate or
// motion.
type PollTotalled struct {
	Round     ID `json:"round"`
	Candidate ID `json:"candidate"`
	Split
	Rest tally.Mark `json:"rest,omitempty"` // see PollLine.Rest
}

// PollCardsUpdated rebuilds the voting cards of a poll from the current
// attendance, because someone was registered after the count began. It discards
// the votes entered for cards that have gone or changed; see
// [Meeting.NewAndChangedVotingCards].
type PollCardsUpdated struct {
	Round ID `json:"round"`
}

var (
	_ = registerEvent[CardVoted]()
	_ = registerEvent[RemainingVotesAssigned]()
	_ = registerEvent[PollTotalled]()
	_ = registerEvent[PollCardsUpdated]()
)

// findOpenPoll returns the vote with the given ID. It returns an error unless
// the vote is still open and is counted by voting card.
func (m *Meeting) findOpenPoll(id ID) (*Round, error) {
	r, err := m.requireOpenRound(id)
	if err != nil {
		return nil, err
	}
	return r, refuseIf(r.Method != Poll, ErrNotPoll)
}

// checkPollHasCandidate returns an error unless candidate is one of the
// candidates in the vote with the ID round. That vote must still be open, and
// must be counted by voting card.
func (m *Meeting) checkPollHasCandidate(round, candidate ID) error {
	r, err := m.findOpenPoll(round)
	if err != nil {
		return err
	}
	return refuseIf(indexByID(r.Candidates, candidate) < 0, ErrUnknown, candidate)
}

// enteredVotesForCandidate returns the votes entered in the poll r for a
// candidate, who must be in that poll.
func (r *Round) enteredVotesForCandidate(candidate ID) *PollLine {
	return &r.Poll[indexByID(r.Candidates, candidate)]
}

// Kind returns the name and version of the event in the record.
func (CardVoted) Kind() string { return "card-voted/1" }

func (b CardVoted) check(m *Meeting, _ time.Time) error {
	if err := firstError(b.checkCanApplyOnLoad(m), errorOf(m.requireActiveRound(b.Round))); err != nil {
		return err
	}
	r := m.Round(b.Round)
	card, line := r.Card(b.Card), r.enteredVotesForCandidate(b.Candidate)
	old, entered := line.Cards[b.Card]
	return firstError(
		refuseIf(line.Totals != nil, ErrPollTotalled),
		refuseIf(b.Sum() > card.Votes || r.isOverdivided(b), ErrMoreThanOnCard,
			b.Card, r.Weighting.formatVotesInAllLanguages(card.Votes)),
		refuseIf(entered && old == b.Split, ErrNoChange),
		b.checkAgainstTotalsOfRivals(r),
	)
}

// checkAgainstTotalsOfRivals returns an error if the tellers' totals for other names leave too few
// votes for b. Cards alone can never exceed the votes in r.
func (b CardVoted) checkAgainstTotalsOfRivals(r *Round) error {
	if !slices.ContainsFunc(r.Poll, func(line PollLine) bool { return line.Totals != nil }) {
		return nil
	}
	return r.checkEachVoteCountsOnce(b.applyTo)
}

func (b CardVoted) checkCanApplyOnLoad(m *Meeting) error {
	if err := m.checkPollHasCandidate(b.Round, b.Candidate); err != nil {
		return err
	}
	return firstError(
		refuseIf(m.Round(b.Round).Card(b.Card) == nil, ErrCardNotInPoll, b.Card),
		checkVoteCountsInRange(b.For, b.Against, b.Abstain),
	)
}

func (b CardVoted) apply(m *Meeting, _ Event) { b.applyTo(m.Round(b.Round)) }

func (b CardVoted) applyTo(r *Round) {
	r.dropEarlierAnswer(b)

	line := r.enteredVotesForCandidate(b.Candidate)
	if line.Cards == nil {
		line.Cards = map[CardNumber]Split{}
	}
	line.Cards[b.Card] = b.Split
}

// Kind returns the name and version under which this type of event is saved in
// the meeting record.
func (RemainingVotesAssigned) Kind() string { return "rest-calculated/1" }

func (b RemainingVotesAssigned) check(m *Meeting, _ time.Time) error {
	if err := firstError(b.checkCanApplyOnLoad(m), errorOf(m.requireActiveRound(b.Round))); err != nil {
		return err
	}
	r := m.Round(b.Round)
	return firstError(r.checkCanAssignRemainingVotes(b.Side),
		refuseIf(r.enteredVotesForCandidate(b.Candidate).Rest == b.Side, ErrNoChange))
}

// checkCanAssignRemainingVotes returns an error if the votes that were not
// entered in the poll r cannot all be assigned to the given side. That is
// impossible in a roll call, or if the number present is unknown.
func (r *Round) checkCanAssignRemainingVotes(side tally.Mark) error {
	return firstError(
		refuseIf(side != tally.None && r.ByName, ErrCalledByName),
		refuseIf(side != tally.None && r.Unknown.Present, ErrRestUnknown),
	)
}

func (b RemainingVotesAssigned) checkCanApplyOnLoad(m *Meeting) error {
	return firstError(m.checkPollHasCandidate(b.Round, b.Candidate),
		refuseIf(b.Side > tally.Disagree, ErrRange, b.Side))
}

func (b RemainingVotesAssigned) apply(m *Meeting, _ Event) {
	m.Round(b.Round).assignRest(b.Candidate, b.Side)
	m.updateVoters() // they follow the attendance again if nothing else is entered
}

// Kind returns the name and version of the event in the record.
func (PollTotalled) Kind() string { return "poll-totalled/1" }

func (b PollTotalled) check(m *Meeting, _ time.Time) error {
	if err := firstError(b.checkCanApplyOnLoad(m), errorOf(m.requireActiveRound(b.Round))); err != nil {
		return err
	}
	r := m.Round(b.Round)
	line, most := r.enteredVotesForCandidate(b.Candidate), r.InVotes.Voters
	return firstError(
		refuseIf(r.ByName, ErrCalledByName),
		r.checkCanAssignRemainingVotes(b.Rest),
		refuseIf(b.Sum() > most && !r.Unknown.Present, ErrMoreThanAtMeeting,
			r.Weighting.formatVotesInAllLanguages(b.Sum()), r.Weighting.formatVotesInAllLanguages(most)),
		refuseIf(line.Totals != nil && *line.Totals == b.Split && line.Rest == b.Rest, ErrNoChange),
		r.checkEachVoteCountsOnce(b.applyTo),
	)
}

func (b PollTotalled) checkCanApplyOnLoad(m *Meeting) error {
	return firstError(
		m.checkPollHasCandidate(b.Round, b.Candidate),
		checkVoteCountsInRange(b.For, b.Against, b.Abstain),
		refuseIf(b.Rest > tally.Disagree, ErrRange, b.Rest),
	)
}

func (b PollTotalled) apply(m *Meeting, _ Event) { b.applyTo(m.Round(b.Round)) }

func (b PollTotalled) applyTo(r *Round) {
	*r.enteredVotesForCandidate(b.Candidate) = PollLine{Totals: &b.Split}
	r.assignRest(b.Candidate, b.Rest)
}

// NewAndChangedVotingCards reports how the voting cards for the vote r would
// differ if they were issued now, to the people currently present. added lists
// the cards that r does not have yet. changed lists the cards whose holder has
// left, and those that now carry different votes or voting instructions.
func (m *Meeting) NewAndChangedVotingCards(r *Round) (added, changed []CardNumber) {
	now := m.Asked(r)
	for _, c := range now.Cards {
		if r.Card(c.Number) == nil {
			added = append(added, c.Number)
		}
	}
	for _, c := range r.Cards {
		if same := now.Card(c.Number); same == nil || same.Votes != c.Votes || same.Instructed != c.Instructed {
			changed = append(changed, c.Number)
		}
	}
	return added, changed
}

// Kind returns the name and version of the event in the record.
func (PollCardsUpdated) Kind() string { return "poll-cards-updated/1" }

func (b PollCardsUpdated) check(m *Meeting, _ time.Time) error {
	r, err := m.findOpenPoll(b.Round)
	if err != nil {
		return err
	}
	added, changed := m.NewAndChangedVotingCards(r)
	return refuseIf(len(added)+len(changed) == 0, ErrNoChange)
}

func (b PollCardsUpdated) checkCanApplyOnLoad(m *Meeting) error {
	return errorOf(m.findOpenPoll(b.Round))
}

func (b PollCardsUpdated) apply(m *Meeting, _ Event) {
	r := m.Round(b.Round)
	_, changed := m.NewAndChangedVotingCards(r)
	for _, line := range r.Poll {
		maps.DeleteFunc(line.Cards, func(card CardNumber, _ Split) bool {
			_, found := slices.BinarySearch(changed, card)
			return found
		})
	}
	r.InterestedVotes = InterestedVotes{} // they were given for other voters
	r.setVotersFromAttendance(m)
}

// These errors reject an entry that does not fit a poll.
var (
	ErrNotPoll = newUserError("the vote is not a poll", lang.Text{
		"Lần biểu quyết này không tính theo thẻ.", "This vote is not a poll.",
	})
	ErrCardNotInPoll = newUserError("the card is not in the poll", lang.Text{
		"Thẻ số %v không tham gia lần biểu quyết này. Hãy kiểm tra số thẻ và điểm danh.",
		"Card %v is not in this poll. Check the number and the attendance.",
	})
	ErrMoreThanOnCard = newUserError("more votes than the card carries", lang.Text{
		"Thẻ số %v chỉ có %v phiếu. Hãy kiểm tra lại các con số.", "Card %v has only %v vote(s). Check the numbers.",
	})
	ErrMoreThanAtMeeting = newUserError("more votes than the voters have", lang.Text{
		"Tổng cộng %v phiếu, nhưng cả phòng chỉ có %v. Hãy kiểm tra lại các con số và điểm danh.",
		"That makes %v vote(s), but the voters have only %v. Check the numbers and the attendance.",
	})
	ErrPollTotalled = newUserError("the poll has the tellers' totals", lang.Text{
		"Đã nhập số tổng của tổ kiểm phiếu. Hãy sửa số tổng, hoặc hoàn tác để nhập từng thẻ.",
		"The tellers' totals are entered. Correct them, or undo them to enter single cards.",
	})
	ErrCalledByName = newUserError("a roll call needs every card", lang.Text{
		"Biểu quyết gọi tên thì phải ghi từng thẻ.", "In a roll call, enter each card.",
	})
	ErrRestUnknown = newUserError("the rest of the votes is unknown", lang.Text{
		"Chưa biết số có mặt nên không tính được số còn lại. Hãy ghi đủ các con số.",
		"The rest cannot be calculated, because the number present is unknown. Enter every figure.",
	})
)
