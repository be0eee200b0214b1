package meeting

import (
	"cmp"
	"slices"
	"time"

	"thuky/meeting/lang"
	"thuky/meeting/name"
	"thuky/meeting/slice"
	"thuky/meeting/tally"
)

// CardNumber identifies the card with which a person votes. Numbers start at 1.
// A member gets a number when added to the member list. A non-member gets one
// when first appointed as someone's proxy. A number is never reused, so cards
// can be printed in advance.
type CardNumber int

// Card is a voting card (thẻ biểu quyết). It stands for all the votes that one
// person casts, both for themselves and as a proxy for others. An absent member
// who votes without a proxy holder, for example by post, gets a separate card.
// A poll or a proxy needs cards even if every member has just one vote.
type Card struct {
	Number   CardNumber
	Holder   Party     // zero if nobody is named; see [Meeting.CardHolderName]
	Votes    Votes     // Own, and the votes of Holdings
	Own      Votes     // 0 if the holder is not a member, or has no vote on the item
	Holdings []Holding // in the order entered

	// Instructed holds the votes that absent members told the holder how to
	// cast on one motion. It is set only in the cards of a Round.
	Instructed Split
}

// UninstructedVotes returns the votes on the voting card c that carry no
// instruction from an absent owner, so that the holder may cast them as they
// choose.
func (c Card) UninstructedVotes() Votes { return c.Votes - c.Instructed.Sum() }

// CardHolderName returns the name of the person who holds the voting card c, or
// else of the first absent member whose votes it carries. It returns "" if the
// card names nobody.
func (m *Meeting) CardHolderName(c Card) string {
	if c.Holder == (Party{}) && len(c.Holdings) > 0 {
		return m.ProxyGiverOrHolderName(c.Holdings[0].Principal)
	}
	return m.ProxyGiverOrHolderName(c.Holder)
}

// Cards returns the voting cards that would take part in a vote opened now,
// sorted by number.
func (m *Meeting) Cards() []Card {
	item := m.currentItemID()
	interested := m.membersWithDeclaredInterest(item)
	inRoom := filter(m.Units, func(u *Unit) bool {
		return u.Status == Present && m.HasVote(u) && !slices.Contains(interested, u.ID)
	})
	return m.buildVotingCards(inRoom, m.currentProxiesAndPostalVotes(item))
}

// VotingCardsToPrepare returns the voting cards to have ready at the door,
// sorted by number. There is one for each member who has not given their votes
// away, and one for each proxy holder, whether or not they have arrived.
func (m *Meeting) VotingCardsToPrepare() []Card {
	var held []Holding
	gave := map[ID]bool{}
	for _, h := range filter(m.Holdings, m.IsProxyOrPostalVoteUsable) {
		held, gave[m.proxyOrPostalVoterID(h.Holding)] = append(held, h.Holding), true
	}
	expected := filter(m.Units, func(u *Unit) bool { return u.Resigned == nil && m.HasVote(u) && !gave[u.ID] })
	return m.buildVotingCards(expected, held)
}

// buildVotingCards returns voting cards, sorted by number, for the members in
// the room and for the given proxies and votes by post.
func (m *Meeting) buildVotingCards(membersInRoom []*Unit, proxiesAndPostalVotes []Holding) []Card {
	cards := make([]Card, 0, len(membersInRoom))
	for _, u := range membersInRoom {
		own := m.Weighting.votesForMemberStake(u.Stake)
		cards = append(cards, Card{Number: u.Card, Holder: Party{Unit: u.ID}, Votes: own, Own: own})
	}
	extra := map[CardNumber]int{} // the indexes of the cards that have no votes of their own
	for _, h := range proxiesAndPostalVotes {
		number, holder := m.cardForProxyOrPostalVote(h)
		i, found := findCardByNumber(cards[:len(membersInRoom)], number)
		if !found {
			i, found = extra[number]
		}
		if !found {
			i, extra[number] = len(cards), len(cards)
			cards = append(cards, Card{Number: number, Holder: holder})
		}
		cards[i].Votes, cards[i].Holdings = cards[i].Votes+h.Votes, append(cards[i].Holdings, h)
	}
	if len(extra) > 0 {
		slices.SortFunc(cards, func(a, b Card) int { return cmp.Compare(a.Number, b.Number) })
	}
	return cards
}

// findCardByNumber returns the index of the voting card with the given number, and
// reports whether it exists. The cards must be sorted by number.
func findCardByNumber(cards []Card, number CardNumber) (i int, found bool) {
	return slices.BinarySearchFunc(cards, number, func(c Card, n CardNumber) int { return cmp.Compare(c.Number, n) })
}

// cardForProxyOrPostalVote returns the number and the holder of the voting card
// that carries the proxy or vote by post h. The number is 0 if h needs a card
// of its own and has not been given one.
func (m *Meeting) cardForProxyOrPostalVote(h Holding) (number CardNumber, holder Party) {
	if u := m.findListedMember(h.Holder); u != nil {
		return u.Card, Party{Unit: u.ID}
	}
	if u := m.findListedMember(h.Principal); u != nil && h.Holder.Name == "" {
		return u.Card, Party{}
	}
	return m.unlistedCards[cardKeyForUnlistedHolder(h)], h.Holder
}

// cardKeyForUnlistedHolder returns the key in Meeting.unlistedCards for h, a
// proxy or postal vote. That map stores the voting cards of holders who are not
// on the member list.
//
// Proxies held by the same named person get the same key, and so share a card.
// If h names no holder, its key is unique.
func cardKeyForUnlistedHolder(h Holding) string {
	if h.Holder.Name != "" {
		return "name " + name.Recorded(h.Holder.Name)
	}
	return "holding " + string(h.ID)
}

// assignCardNumber gives the next free number to the voting card that carries the
// proxy or vote by post h, unless the card has a number already.
func (m *Meeting) assignCardNumber(h Holding) {
	if number, _ := m.cardForProxyOrPostalVote(h); number != 0 {
		return
	}
	if m.unlistedCards == nil {
		m.unlistedCards = map[string]CardNumber{}
	}
	m.lastCard++
	m.unlistedCards[cardKeyForUnlistedHolder(h)] = m.lastCard
}

// VoteTotals holds the attendance at one vote, measured in votes instead of
// people: a member with 100 shares adds 100. If each member has one vote, the
// totals equal the numbers of people in the [Round].
type VoteTotals struct {
	Members Votes // the votes of all members, including any known total that the list lacks
	Present Votes // the votes that their owners cast in the room
	Voters  Votes // Present, and the votes by post or proxy

	Interested Votes // the votes of members with an interest, which are in none of the other figures
}

// Card returns the voting card with the given number in the vote r, or nil if
// there is none.
func (r *Round) Card(number CardNumber) *Card {
	if i, found := findCardByNumber(r.Cards, number); found {
		return &r.Cards[i]
	}
	return nil
}

// updateCards sets the voting cards of r from its voters and holdings. A vote in which each voter
// has only their own single vote needs none, unless it is counted by card.
func (r *Round) updateCards(m *Meeting) {
	r.Cards = nil
	if r.Rule.Weighted || m.IsWeighted() || len(r.Holdings) > 0 {
		r.Cards = m.buildVotingCards(slice.Map(r.Electorate, m.Unit), r.Holdings)
	}
}

// updateCardsAndVoteTotals rebuilds the voting cards of the vote r, and adds up
// the votes of all members and of those present. Call it after the list of voters
// in r has changed. In a vote by shares, people who are known only from a head
// count get no votes, because their shares are unknown.
func (r *Round) updateCardsAndVoteTotals(m *Meeting) {
	r.Weighting = m.Weighting
	r.updateCards(m)
	r.updateInstructions(m)
	if !m.IsWeighted() {
		r.votesByMember = nil
		r.InVotes = VoteTotals{Votes(r.Members), Votes(r.Present), Votes(r.Voters()), Votes(len(r.Interested))}
		return
	}
	r.InVotes, r.votesByMember = VoteTotals{Members: m.votesOfUnlistedMembers()}, make(map[ID]Votes, len(m.Units))
	for _, u := range m.Units {
		r.votesByMember[u.ID] = m.VotesOf(u)
		if r.countsAsMember(u.ID) {
			r.InVotes.Members += m.VotesOf(u)
		}
	}
	for _, id := range r.Interested {
		r.InVotes.Interested += r.votesByMember[id]
	}
	for _, c := range r.Cards {
		r.InVotes.Present, r.InVotes.Voters = r.InVotes.Present+c.Own, r.InVotes.Voters+c.Votes
	}
	r.InVotes.Members = max(r.InVotes.Members, r.InVotes.Voters) // a voter may have resigned since
}

// InterestDeclared records that a member has a conflict of interest in an
// agenda item and takes no part in it. During that item they are left out of
// both the number of members and the number present.
//
// A second event for the same member and item corrects the declaration. If its
// Over field is true, it ends the declaration instead, because the item has
// moved on to other business.
type InterestDeclared struct {
	Unit   ID     `json:"unit"`
	Item   ID     `json:"item"`
	Leaves bool   `json:"leaves,omitempty"` // the member leaves the room, rather than staying without a vote
	Nature string `json:"nature,omitempty"` // a description of the interest
	Over   bool   `json:"over,omitempty"`   // the member takes part again
}

// Interest is a member's declared conflict of interest, and the period for
// which it applies.
type Interest struct {
	InterestDeclared
	At    time.Time
	Until time.Time // zero if it applies until the item ends
}

var _ = registerEvent[InterestDeclared]()

// Kind returns the name and version of the event in the record.
func (InterestDeclared) Kind() string { return "interest-declared/1" }

func (b InterestDeclared) check(m *Meeting, at time.Time) error {
	if err := firstError(m.checkRunning(at), b.checkCanApplyOnLoad(m)); err != nil {
		return err
	}
	u, it := m.Unit(b.Unit), m.Item(b.Item)
	if existing := m.Interest(b.Item, b.Unit); existing != nil || b.Over {
		return refuseIf(existing == nil || existing.InterestDeclared == b, ErrNoChange)
	}
	for _, r := range m.votesInProgress() {
		err := firstError(
			refuseIf(r.counter().hasVoted(m, r, u), ErrHasVoted, u.Name),
			errorOf(m.requireEditableBallotCount(r.ID)),
		)
		if r.Item == b.Item && err != nil {
			return err
		}
	}
	return firstError(refuseIf(u.Status != Present && !m.RepresentedMembers()[u.ID], ErrUnitAway, u.Name),
		refuseIf(!m.Ahead(it), ErrItemDone))
}

// RepresentedMembers returns the set of members whose proxy or vote by post is in force.
func (m *Meeting) RepresentedMembers() map[ID]bool {
	members := map[ID]bool{}
	for _, h := range m.Holdings {
		if m.ProxyOrPostalVoteState(h) == HoldingInForce {
			members[m.proxyOrPostalVoterID(h.Holding)] = true
		}
	}
	return members
}

// checkCanApplyOnLoad returns an error if a stored declaration of a conflict of
// interest cannot be applied. That includes a declaration made before the
// meeting begins, because its member or agenda item could still be removed
// then.
func (b InterestDeclared) checkCanApplyOnLoad(m *Meeting) error {
	return firstError(
		refuseIf(m.Phase() == Planned, ErrNotHeld),
		errorOf(m.requireMember(b.Unit)),
		errorOf(requireByID(m.Items, b.Item)),
		refuseIf(b.Over && m.Interest(b.Item, b.Unit) == nil, ErrNoChange),
	)
}

func (b InterestDeclared) apply(m *Meeting, e Event) {
	switch existing := m.Interest(b.Item, b.Unit); {
	case b.Over:
		existing.Until = e.Occurred
		m.updateVoters()
		return
	case existing != nil:
		existing.InterestDeclared = b
		return
	}
	m.Interests = append(m.Interests, &Interest{InterestDeclared: b, At: e.Occurred})
	for _, r := range m.votesInProgress() {
		if r.Item == b.Item && r.Follows && r.isVoterListFixed() {
			r.counter().removeFixedVoter(m, r, b.Unit)
		}
	}
	m.updateVoters()
}

// Ahead reports whether a vote can still be held under the agenda item. That is
// so if it is the current item or has not begun.
func (m *Meeting) Ahead(it *Item) bool {
	return it.ID == m.currentItemID() || it.State() == ItemPending
}

// Interest returns the conflict of interest that a member has declared in an
// agenda item, or nil if there is none or it has ended.
func (m *Meeting) Interest(item, unit ID) *Interest {
	return findFunc(m.Interests, func(i *Interest) bool { return i.Item == item && i.Unit == unit && i.Until.IsZero() })
}

// Interested returns the members who are excluded from the current business
// because they declared a conflict of interest. The exclusion ends with the
// agenda item, with one exception. A vote that opens before the next item
// begins still belongs to the finished item, and so still excludes them.
func (m *Meeting) Interested() []ID {
	idle := func() bool { return m.RunningItem() == nil && len(m.OpenRounds()) == 0 }
	if len(m.Interests) == 0 || idle() {
		return nil
	}
	return m.membersWithDeclaredInterest(m.currentItemID())
}

// membersWithInterestAt returns the members who, at the given time, had a
// declared conflict of interest in an agenda item.
func (m *Meeting) membersWithInterestAt(item ID, at time.Time) (units []ID) {
	for _, i := range m.Interests {
		active := !i.At.After(at) && (i.Until.IsZero() || i.Until.After(at))
		if i.Item == item && active {
			units = append(units, i.Unit)
		}
	}
	return units
}

// membersWithDeclaredInterest returns the current members whose declared
// conflict of interest in an agenda item has not ended.
func (m *Meeting) membersWithDeclaredInterest(item ID) (units []ID) {
	for _, i := range m.Interests {
		if i.Item == item && i.Until.IsZero() && m.Unit(i.Unit).Resigned == nil {
			units = append(units, i.Unit)
		}
	}
	return units
}

// InterestedVotes records how the members with a conflict of interest voted on
// a motion. The motion is decided without their votes, but the documents also
// show the count with them.
type InterestedVotes struct {
	Held Votes `json:"held"` // all their votes at the meeting, cast or not
	Split
	Invalid Votes `json:"invalid,omitempty"`
}

// ConflictedVotesCounted records how members with a conflict of interest voted on a
// motion. It is used with any voting method, but only if votes are weighted,
// for example by shares. A later event of this type replaces the earlier one.
// To remove the earlier one, set Held, the total of these members' votes, to 0.
//
// If the members declared their conflict (see [InterestDeclared]), the count
// already excludes them. This event is then only for information.
//
// Otherwise their votes were counted with everyone else's, as happens on a
// ballot paper with several motions. This event then subtracts their votes,
// both from the result and from the total used to work out the majority.
type ConflictedVotesCounted struct {
	Round ID `json:"round"`
	InterestedVotes
}

var _ = registerEvent[ConflictedVotesCounted]()

// Kind returns the name and version of the event in the record.
func (ConflictedVotesCounted) Kind() string { return "interested-counted/1" }

func (b ConflictedVotesCounted) check(m *Meeting, _ time.Time) error {
	if err := b.checkCanApplyOnLoad(m); err != nil {
		return err
	}
	r := m.Round(b.Round)
	given, held := b.Sum()+b.Invalid, r.Weighting.formatVotesInAllLanguages(b.Held)
	err := firstError(
		refuseIf(!r.Counted(), ErrNoCount),
		refuseIf(given > b.Held, ErrMoreThanHeld, r.Weighting.formatVotesInAllLanguages(given), held),
		refuseIf(len(r.Interested) > 0 && b.Held > r.InVotes.Interested, ErrMoreThanHeld,
			held, r.Weighting.formatVotesInAllLanguages(r.InVotes.Interested)),
		refuseIf(len(r.Interested) == 0 && b.Held > r.InVotes.Voters && !r.Unknown.Present, ErrMoreThanAtMeeting,
			held, r.Weighting.formatVotesInAllLanguages(r.InVotes.Voters)),
		refuseIf(b.InterestedVotes == r.InterestedVotes, ErrNoChange),
	)
	if err != nil {
		return err
	}
	trial := *r
	trial.InterestedVotes = b.InterestedVotes
	if _, err := trial.Count(); err != nil {
		return asRefusal(err)
	}
	return nil
}

func (b ConflictedVotesCounted) checkCanApplyOnLoad(m *Meeting) error {
	r, err := m.requireOpenRound(b.Round)
	if err != nil {
		return err
	}
	return firstError(
		refuseIf(!r.IsMotion() || !r.Rule.Weighted || r.Uncounted(), ErrWrongMethod),
		checkVoteCountsInRange(b.Held, b.For, b.Against, b.Abstain, b.Invalid),
	)
}

func (b ConflictedVotesCounted) apply(m *Meeting, _ Event) {
	m.Round(b.Round).InterestedVotes = b.InterestedVotes
}

// subtractConflictedVotes removes the votes of members who have a conflict of
// interest from v, the result of the motion r, and returns the new result. The
// numbers of ballot papers do not change.
//
// It returns v unchanged if those votes are already excluded. It also does so
// if r represents a whole combined ballot paper rather than one motion; see
// [Meeting.Pile].
func (r *Round) subtractConflictedVotes(v tally.Verdict) (tally.Verdict, error) {
	areInCount := r.InterestedVotes.Held > 0 && len(r.Interested) == 0
	if !areInCount || v.Votes == nil || r.parts != nil {
		return v, nil
	}
	n := r.adjustForConflictOfInterestVotes(v.Names[0], -1)
	exceedsBase := v.Balanced && n.Agree+n.Disagree > n.Base
	if min(n.Agree, n.Disagree, n.None, n.Base) < 0 || exceedsBase {
		return v, refuse(ErrInterestedNotInCount)
	}
	v.Names, v.Elected = slices.Clone(v.Names), []string{}
	v.Names[0] = n
	if n.Elected {
		v.Elected = append(v.Elected, n.Name)
	}
	return v, nil
}

// ResultIfConflictedVotesCounted returns the result that the motion r would have if
// members with a conflict of interest were counted too. v is the actual result.
// It reports false unless those members' votes were recorded; see
// [ConflictedVotesCounted].
func (r *Round) ResultIfConflictedVotesCounted(v tally.Verdict) (result tally.NameResult, ok bool) {
	if r.InterestedVotes.Held == 0 || len(v.Names) == 0 {
		return tally.NameResult{}, false
	}
	return r.adjustForConflictOfInterestVotes(v.Names[0], 1), true
}

// adjustForConflictOfInterestVotes recalculates a motion's result with or
// without the votes of members who have a conflict of interest. Pass 1 to add
// their votes, or -1 to subtract them.
func (r *Round) adjustForConflictOfInterestVotes(result tally.NameResult, plusOrMinusOne int) tally.NameResult {
	x := r.InterestedVotes
	inBase := x.Held
	switch r.Rule.Base {
	case tally.Cast:
		inBase = x.For + x.Against
	case tally.Valid:
		inBase = x.Sum()
	case tally.Returned, tally.Marked:
		inBase = x.Sum() + x.Invalid
	}
	result.Agree += plusOrMinusOne * int(x.For)
	result.Disagree += plusOrMinusOne * int(x.Against)
	result.None += plusOrMinusOne * int(x.Abstain)
	result.Base += plusOrMinusOne * int(inBase)
	result.Needed = r.Rule.Needed(result.Base)
	result.Passes = result.Base > 0 && result.Agree >= result.Needed
	result.Elected = result.Passes
	percent, _ := tally.Percent(result.Agree, result.Base)
	result.Percent = tally.Share(percent)
	return result
}

// These errors reject figures for the votes of interested members.
var (
	ErrMoreThanHeld = newUserError("more votes than the interested members hold", lang.Text{
		"Tổng cộng %v phiếu, nhưng những người có lợi ích liên quan chỉ có %v. Hãy kiểm tra lại các con số.",
		"That makes %v vote(s), but those with an interest hold only %v. Check the numbers.",
	})
	ErrInterestedNotInCount = newUserError("the interested votes exceed the count", lang.Text{
		"Số phiếu có lợi ích liên quan nhiều hơn số đã đếm. Hãy sửa một trong hai.",
		"The votes of those with an interest exceed the votes counted. Correct one or the other.",
	})
)
