package meeting

import (
	"cmp"
	"slices"
	"strconv"
	"strings"
	"time"

	"thuky/meeting/lang"
	"thuky/meeting/lazy"
	"thuky/meeting/name"
	"thuky/meeting/tally"
)

// QuorumRule specifies how many members must be present: a share of them, a
// fixed number, or the greater of the two.
type QuorumRule struct {
	Share tally.Fraction // 0/1 if only Least applies
	Over  bool           // the share must be exceeded, not just reached
	Least int            // the minimum number; 0 if only Share applies
}

// QuorumRule returns the organisation's quorum rule.
func (i Info) QuorumRule() QuorumRule { return QuorumRule{i.Quorum, i.Settings.Over, i.Settings.Least} }

// IsNone reports whether r asks for nobody, so that the organisation has no
// quorum rule.
func (r QuorumRule) IsNone() bool { return r.Share.Num == 0 && r.Least == 0 }

// tallyRule expresses the share of members needed for a quorum as a tally.Rule,
// so that package tally can compute the number needed.
func (r QuorumRule) tallyRule() tally.Rule {
	rule := tally.Default(tally.Members)
	rule.Threshold, rule.Strict = r.Share, r.Over
	return rule
}

// Of returns the Quorum for the given numbers of members and of members
// present. It is undecided if there is no rule.
func (r QuorumRule) Of(members, present int) Quorum {
	q := Quorum{Members: members, Present: present, Needed: max(r.tallyRule().Needed(members), r.Least)}
	q.Met = q.MetBy(present)
	if r.IsNone() {
		q.Met, q.Needed, q.Undecided = false, 0, true
	}
	return q
}

// Words formats the rule in a form that ParseQuorum accepts. The text is empty if
// there is no rule.
func (r QuorumRule) Words() lang.Text {
	share := Info{Quorum: r.Share, Settings: Settings{Over: r.Over}}.quorumShare()
	switch {
	case r.IsNone():
		return lang.Text{}
	case r.Least == 0:
		return lang.Same(share)
	case r.Share.Num == 0:
		return lang.Same(strconv.Itoa(r.Least))
	}
	return lang.Text{"%s, ít nhất %d", "%s, at least %d"}.With(share, r.Least)
}

// ParseQuorum parses a quorum rule as a constitution would word it, in either
// language: "5", "> 1/2", "one fifth, at least 10" or "hai phần ba". It does
// not check that the rule can be met.
func ParseQuorum(s string) (r QuorumRule, ok bool) {
	spaced := ""
	for word := range strings.FieldsSeq(quorumSigns.Replace(s)) {
		if wordPattern().MatchString(word) {
			word = name.Search(word)
		}
		spaced += " " + strings.ReplaceAll(word, " ", "  ") + " " // so that adjacent matches do not share a space
	}
	found := quorumPattern().FindStringSubmatch(name.Normalize(quorumWords.Replace(spaced)))
	if found == nil {
		return r, false
	}
	r.Over = found[1] != ""
	r.Least, _ = strconv.Atoi(found[4] + found[5]) // 0 if no number is given
	share, err := tally.ParseFraction(cmp.Or(found[2], "1") + "/" + found[3])
	if found[5] != "" {
		share, err = tally.Fraction{Den: 1}, nil
	}
	r.Share = share
	return r, err == nil
}

var (
	quorumSigns   = strings.NewReplacer(">", " > ", "/", " / ", "%", " / 100 ", ",", " min ")
	wordPattern   = lazy.Regexp(`^[\pL\pM]+(-\pL+)?$`)
	quorumPattern = lazy.Regexp(`^(?:min )?(?:(> )?(?:(\d+) )?/ (\d+)(?:(?: min)+ ([1-9]\d{0,5}))?|([1-9]\d{0,5}))$`)
	quorumWords   = newWordReplacer(map[string]string{
		"min":   "at least|minimum|it nhat|toi thieu",
		">":     "more than|over|tren|qua|hon",
		"> / 2": "majority|da so",
		"/":     "phan",
		"/ 2":   "half|nua|ban",
		"/ 3":   "third|thirds",
		"/ 4":   "quarter|quarters|fourth|fourths",
		"/ 5":   "fifth|fifths",
		"/ 10":  "tenth|tenths",
		"1":     "one|mot",
		"2":     "two|hai",
		"3":     "three|ba",
		"4":     "four|bon|tu",
		"5":     "five|nam",
		"6":     "six|sau",
		"7":     "seven|bay",
		"8":     "eight|tam",
		"9":     "nine|chin",
		"10":    "ten|muoi",
		"":      "a|of|the|and|but|members|va|nhung|tong|so|nguoi|thanh vien|uy vien|hoi vien|dai bieu|don vi",
	})
)

// newWordReplacer returns a replacer that turns words and phrases into tokens.
// The given map lists the synonyms of each token, separated by "|". The
// replacer's input must have a space on each side of every word, and so two
// spaces between words.
func newWordReplacer(synonyms map[string]string) *strings.Replacer {
	var pairs []string
	for token, words := range synonyms {
		for word := range strings.SplitSeq(words, "|") {
			pairs = append(pairs, " "+strings.ReplaceAll(word, " ", "  ")+" ", " "+token+" ")
		}
	}
	return strings.NewReplacer(pairs...)
}

// QuorumChange records a change of the quorum rule during the meeting.
type QuorumChange struct {
	At       time.Time
	Item     ID // the item during which it was made
	Was, Now QuorumRule
	Reason   string
}

// QuorumRuleAt returns the quorum rule that applied at the given time.
func (m *Meeting) QuorumRuleAt(at time.Time) QuorumRule {
	if next := slices.IndexFunc(m.QuorumChanges, func(c QuorumChange) bool { return c.At.After(at) }); next >= 0 {
		return m.QuorumChanges[next].Was
	}
	return m.Info.QuorumRule()
}

// QuorumBasis says who counts towards the quorum.
type QuorumBasis string

// The choices of who counts towards the quorum.
const (
	InPerson    QuorumBasis = ""           // the members present
	WithProxies QuorumBasis = "proxy"      // those present, and those represented by a proxy
	WithPost    QuorumBasis = "proxy-post" // also those who vote by post

	// VotesCast judges the quorum separately for each counted vote, by the
	// number of votes cast. The meeting as a whole needs no quorum.
	VotesCast QuorumBasis = "votes-cast"
)

// QuorumBases returns every choice of who counts towards the quorum, the
// default first.
func QuorumBases() []QuorumBasis { return []QuorumBasis{InPerson, WithProxies, WithPost, VotesCast} }

// applyQuorumRuleForAbsentMembers returns q with absent members added, if the
// meeting's settings let their proxies or postal votes count towards the
// quorum. A proxy or postal vote counts only if it is valid at the given time
// and for the given agenda item. The q passed in must count only the members in
// the room.
//
// If the quorum depends on the number of votes cast, nobody is added and the
// result is marked as undecided.
func (m *Meeting) applyQuorumRuleForAbsentMembers(q Quorum, at time.Time, item ID) Quorum {
	q.Basis = m.QuorumBasis
	switch {
	case q.Basis == InPerson, q.Stated:
		return q
	case q.Basis == VotesCast:
		q.Met, q.Needed, q.Votes.Needed, q.Undecided = false, 0, 0, true
		return q
	}
	held := m.proxiesAndPostalVotesForItem(item, at, m.TurnoutAt(at))
	if q.Group != "" {
		held = filter(held, func(h Holding) bool {
			u := m.findListedMember(h.Principal)
			return u != nil && m.isInGroup(u, q.Group)
		})
	}
	if !q.Unknown.Members { // q may leave out members who have an interest or are outside the group
		held = trimAbsenteeVotesToHeadCount(held, People(q.Members-q.Present))
	}
	routes := []Route{ByProxy}
	if q.Basis == WithPost {
		routes = append(routes, ByPost)
	}
	q.Represented = countAbsentMembersVotingBy(held, routes...)
	if m.IsWeighted() {
		q.Votes.Represented = sumProxyOrPostalVotes(held, routes...)
	}
	q.Met = !q.Undecided && q.MetBy(q.Present+int(q.Represented))
	return q
}

// CastQuorum compares the votes cast in one vote with the number needed for a
// quorum. It is used if the quorum counts votes cast instead of members
// present.
type CastQuorum struct {
	Cast    Votes
	AtLeast bool  // Cast is a lower bound, because not every hand was counted
	Needed  Votes // 0 if the votes are weighted and the quorum counts members

	// MembersNeeded is the minimum number of members who must cast the votes. It
	// is 0 unless the votes are weighted, because Needed otherwise includes it.
	MembersNeeded People
}

// QuorumOfVotesCast returns how many votes were cast in the vote r, and how
// many the quorum needs. The argument v is the result of that vote. In a secret
// vote, every returned ballot paper counts. In a vote that is not secret, such
// as a show of hands, only votes for and against count.
//
// ok is false if the meeting does not base its quorum on votes cast. It is also
// false if the chair ruled on the quorum, or if a necessary total is unknown.
func (m *Meeting) QuorumOfVotesCast(r *Round, v tally.Verdict) (q CastQuorum, ok bool) {
	if m.QuorumBasis != VotesCast || r.Uncounted() || len(v.Names) == 0 {
		return q, false
	}
	rule := m.QuorumRuleAt(r.Opened)
	lacksTotal := r.Unknown.Members && rule.Share.Num > 0
	if lacksTotal || rule.IsNone() || m.headCountAt(r.Opened).Finding != NoFinding {
		return q, false
	}

	q.Needed = Votes(rule.Of(r.Members, 0).Needed)
	valid, returned := Votes(v.Valid), Votes(v.Returned)
	if v.Votes != nil {
		valid, returned = v.Votes.Valid, v.Votes.Returned
	}
	switch {
	case v.Votes == nil || r.Weighting.Measure == OneVoteEach:
	case r.Weighting.QuorumInVotes:
		q.Needed, q.MembersNeeded = rule.votesNeeded(r.InVotes.Members), People(rule.Least)
	default:
		q.Needed, q.MembersNeeded = 0, People(q.Needed)
	}

	if r.Method.Secret() {
		q.Cast = returned
		return q, true
	}

	var inFavour Votes
	for _, n := range v.Names {
		inFavour += Votes(n.Agree)
		q.Cast, q.AtLeast = max(q.Cast, Votes(n.Agree+n.Disagree)), q.AtLeast || n.Uncounted > 0
	}
	if seats := Votes(r.Rule.Quota); seats > 0 { // a voter supports no more candidates than there are seats
		q.Cast = max(q.Cast, min((inFavour+seats-1)/seats, valid))
	}
	q.AtLeast = q.AtLeast || len(v.Names) > 1
	return q, true
}

// checkEnoughVotesCast returns an error if too few votes were cast in the vote
// r to make a quorum, or if too few members cast them. v is the result of r. It
// returns nil if the quorum does not depend on the votes cast.
func (m *Meeting) checkEnoughVotesCast(r *Round, v tally.Verdict) error {
	q, ok := m.QuorumOfVotesCast(r, v)
	switch {
	case !ok:
		return nil
	case q.Cast >= q.Needed:
		return m.checkEnoughMembersVoted(r, v, q.MembersNeeded)
	case r.Rule.Weighted:
		return refuse(ErrTooFewVotes,
			r.Weighting.formatVotesInAllLanguages(q.Needed), r.Weighting.formatVotesInAllLanguages(q.Cast))
	}
	return refuse(ErrTooFewVotes, q.Needed, q.Cast)
}

// checkEnoughMembersVoted returns an error if fewer members than needed voted in
// the weighted vote r, whose result is v.
func (m *Meeting) checkEnoughMembersVoted(r *Round, v tally.Verdict, needed People) error {
	if needed == 0 {
		return nil
	}
	voted := m.maxMembersWhoVoted(r, v)
	return refuseIf(voted < needed, ErrTooFewMembersVoted, needed, voted)
}

// QuorumBasisSet records who counts towards the quorum, for the whole meeting.
type QuorumBasisSet struct {
	Basis QuorumBasis `json:"basis"`
}

var _ = registerEvent[QuorumBasisSet]()

// Kind returns the name and version of the event in the record.
func (QuorumBasisSet) Kind() string { return "quorum-basis-set/1" }

func (b QuorumBasisSet) check(m *Meeting, _ time.Time) error {
	// A change must not take the quorum away from a result that stands.
	narrows := b.Basis == VotesCast || slices.Index(QuorumBases(), b.Basis) < slices.Index(QuorumBases(), m.QuorumBasis)
	hasResult := slices.ContainsFunc(m.Rounds, func(r *Round) bool {
		return r.State == Declared && (b.Basis != VotesCast || !r.Uncounted())
	})
	return firstError(
		b.checkCanApplyOnLoad(m),
		refuseIf(b.Basis == m.QuorumBasis, ErrNoChange),
		refuseIf(narrows && hasResult, ErrBasisInUse),
	)
}

func (b QuorumBasisSet) checkCanApplyOnLoad(*Meeting) error {
	return checkOneOf(b.Basis, QuorumBases()...)
}

func (b QuorumBasisSet) apply(m *Meeting, _ Event) { m.QuorumBasis = b.Basis }

// These errors concern a quorum that counts more than the members present.
var (
	ErrTooFewVotes = newUserError("too few votes cast for a quorum", lang.Text{
		"Chưa đủ điều kiện họp: cần %v phiếu, mới có %v. Hãy nhập đủ số phiếu, hoặc hủy lần biểu quyết này.",
		"No quorum: %v votes needed, %v cast. Enter every vote, or abandon this vote.",
	})
	ErrTooFewMembersVoted = newUserError("too few members voted for a quorum", lang.Text{
		"Chưa đủ điều kiện họp: cần %v đơn vị biểu quyết, mới có %v. Hãy nhập đủ số phiếu, hoặc hủy lần biểu quyết này.",
		"No quorum: %v members must vote, but only %v did. Enter every vote, or abandon this vote.",
	})
	ErrTooFewRepresented = newUserError("too few present or represented for a quorum", lang.Text{
		"Chưa đủ điều kiện tiến hành: cần %v, có mặt %v, tính thêm %v vắng mặt.",
		"No quorum: %v needed, %v present and %v represented.",
	})
	ErrBasisInUse = newUserError("a result rests on the basis of the quorum", lang.Text{
		"Đã có kết quả theo cách tính điều kiện họp hiện tại. Hãy hủy kết quả đó trước.",
		"A result depends on how the quorum is counted now. Void that result first.",
	})
)

// The code below decides whether there is a quorum. The rule itself comes earlier in the file.

// Quorum holds the number of members present, the number needed to take
// decisions, and whether that number is reached. The usual requirement is two
// thirds of the members (circular Thông tư 35/2015; Hà Nội's guidance of 2021).
type Quorum struct {
	Members, Present, Needed int // numbers of members
	Met                      bool

	HasInterested bool // the totals include members with an interest; see QuorumTotal

	Group     string         // the group that the numbers count; empty for all members
	Unknown   UnknownFigures // the totals that a HeadCount leaves out
	Stated    bool           // Met is the chair's finding in a HeadCount, and Needed is 0
	Undecided bool           // the rule or a total is missing, so Met is false and Needed is 0

	Basis       QuorumBasis // with VotesCast, Undecided is set unless Stated is
	Represented People      // absent members who count besides those present

	Votes   QuorumVotes // zero unless votes are weighted
	InVotes bool        // the share is of the votes, and Needed is only the least number of members
}

// MetBy reports whether there would be a quorum with the given number of
// members present. Some quorums also require a minimum number of votes. That
// minimum is checked against the votes already counted in q.Votes, whatever the
// value of present.
func (q Quorum) MetBy(present int) bool {
	return present >= q.Needed && q.Members > 0 && q.Votes.CountedTowardsQuorum() >= q.Votes.Needed
}

// IsKnownNotMet reports whether the quorum is known not to be met. No vote can be
// opened then.
func (q Quorum) IsKnownNotMet() bool { return !q.Met && !q.Undecided }

// WasFoundLacking is like [Quorum.IsKnownNotMet], but reports false if nobody has been counted.
func (q Quorum) WasFoundLacking() bool { return q.IsKnownNotMet() && (q.Present > 0 || q.Stated) }

// IsSimpleCountOfMembers reports whether q simply compares the members present
// with the total membership. It is false if the chair stated the quorum, a
// number is unknown, or the quorum counts a group, proxies or weighted votes.
func (q Quorum) IsSimpleCountOfMembers() bool {
	countsHeads := q.Basis == InPerson && !q.InVotes
	followsRule := !q.Stated && !q.Undecided
	return countsHeads && followsRule && q.Group == "" && !q.Unknown.Any()
}

// Err returns an error if too few members are attending for a vote to be held.
// The error explains the shortfall. Err returns nil if the quorum is met, or if
// it is not known whether it is met.
func (q Quorum) Err() error {
	switch {
	case !q.IsKnownNotMet():
		return nil
	case q.IsSimpleCountOfMembers() && q.Members == 0:
		return refuse(ErrNoAttendance)
	case q.IsSimpleCountOfMembers():
		return refuse(ErrNoQuorum, q.Needed, q.Members, q.Present)
	case q.Stated:
		return refuse(ErrFoundNoQuorum)
	case q.Votes.CountedTowardsQuorum() < q.Votes.Needed:
		return q.Votes.tooFewVotesError()
	case q.Represented > 0:
		return refuse(ErrTooFewRepresented, q.Needed, q.Present, q.Represented)
	}
	return refuse(ErrTooFewCounted, q.Needed, q.Present)
}

// Quorum returns the current quorum. It excludes members who have declared a
// conflict of interest in the business under discussion. It is undecided in a write-up
// that lists only people who were away.
func (m *Meeting) Quorum() Quorum {
	q := m.quorumExcludingMembers(m.Interested())
	if !q.Met && m.IsEnteredAfterMeeting() && m.listsOnlyAbsentees() {
		q.Needed, q.Undecided = 0, true
	}
	return q
}

// listsOnlyAbsentees reports whether the member list has only people who were away, and
// so is not the membership.
func (m *Meeting) listsOnlyAbsentees() bool {
	return m.Counted(Unmarked) == 0 && len(m.Units) > 0 && m.lacksAttendance()
}

// Voting returns the quorum that would apply to a vote opened now. It excludes
// members who declared a conflict of interest in the current agenda item.
// Between items, it uses the item that ran last.
func (m *Meeting) Voting() Quorum {
	return m.quorumExcludingMembers(m.membersWithDeclaredInterest(m.currentItemID()))
}

// quorumExcludingMembers returns the current quorum without the given members,
// who have declared a conflict of interest.
func (m *Meeting) quorumExcludingMembers(conflictedMembers []ID) Quorum {
	return m.quorumAt(rightNow, m.currentItemID(), conflictedMembers)
}

// QuorumAt returns how many members were present at the given time, and how
// many were needed for a quorum. item is the ID of an agenda item, or "". A
// member is not counted if, at that time, they had a declared conflict of
// interest in the item.
func (m *Meeting) QuorumAt(at time.Time, item ID) Quorum { return m.quorumOnTimeline(nil, at, item) }

// quorumOnTimeline is like [Meeting.QuorumAt]. It uses t, the timeline of m, unless that is nil.
func (m *Meeting) quorumOnTimeline(t *Timeline, at time.Time, item ID) Quorum {
	when := instant{at: at, timeline: t}
	if at.Equal(endOfTime) {
		when = rightNow
	}
	return m.quorumAt(when, item, m.membersWithInterestAt(item, at))
}

// quorumAt returns the state of the quorum at the given instant and agenda item.
// It leaves out conflictedMembers, who have a conflict of interest.
func (m *Meeting) quorumAt(when instant, item ID, conflictedMembers []ID) Quorum {
	if m.quorumTotal == AllMembers {
		if q, isDecisive := m.quorumOfAllIfDecisive(when, item, conflictedMembers); isDecisive {
			return q
		}
	}
	return m.quorumOfTotal(WithoutInterested, when, item, conflictedMembers)
}

// quorumOfTotal is like [Meeting.quorumAt] for the given total, whichever the secretary has chosen.
func (m *Meeting) quorumOfTotal(total QuorumTotal, when instant, item ID, conflictedMembers []ID) Quorum {
	rule := m.QuorumRuleAt(when.at)
	q := m.calculateQuorumOfMembers(rule, m.headCountAt(when.at), when, conflictedMembers)
	if total == AllMembers {
		all := m.calculateQuorumOfMembers(rule, m.headCountAt(when.at), when, nil)
		q.Members, q.Needed, q.HasInterested = all.Members, all.Needed, true
		q.Met = q.Met && (q.Stated || q.MetBy(q.Present))
	}

	if m.IsWeighted() {
		q = m.applyVoteWeightsToQuorum(q, rule, when, conflictedMembers)
	}
	return m.applyQuorumRuleForAbsentMembers(q, when.at, item)
}

// calculateQuorumOfMembers returns how many members are needed and present for
// a quorum, counting people rather than votes. It uses both the member list and
// the totals in headCount. It leaves out conflictedMembers, who have declared a
// conflict of interest.
func (m *Meeting) calculateQuorumOfMembers(
	rule QuorumRule, headCount TimedHeadCount, when instant, conflictedMembers []ID,
) Quorum {
	counts := func(*Unit) bool { return true }
	var t Turnout
	if headCount.Group == "" {
		t = m.turnoutWithHeadCount(headCount, when)
	} else {
		counts = func(u *Unit) bool { return m.isInGroup(u, headCount.Group) }
		members, present := m.countListedVoters(when, counts)
		t = Turnout{
			Members: max(members, headCount.GroupSize, headCount.GroupPresent),
			Present: max(present, headCount.GroupPresent),
		}
		t.Unknown.Members = headCount.GroupSize == 0 && members < max(1, headCount.GroupPresent)
		t.Unknown.Present = headCount.GroupPresent == 0 && members == 0
	}

	barred, barredHere := 0, 0
	if len(conflictedMembers) > 0 {
		barred, barredHere = m.countListedVoters(when, func(u *Unit) bool {
			return slices.Contains(conflictedMembers, u.ID) && counts(u)
		})
	}

	present := t.Present - barredHere
	q := rule.Of(max(t.Members-barred, present), present) // a head count may include those whom the list has as absent
	q.Group, q.Unknown, q.Stated = headCount.Group, t.Unknown, headCount.Finding != NoFinding

	lacksTotal := t.Unknown.Members || (headCount.Members+headCount.GroupSize == 0 && m.listsOnlyTypedPeople())
	switch {
	case q.Stated:
		q.Met, q.Needed, q.Undecided = headCount.Finding == FoundQuorum, 0, false
	case t.Unknown.Present, lacksTotal && rule.Share.Num > 0:
		q.Met, q.Needed, q.Undecided = false, 0, true
	}
	return q
}

// These errors say why there is no quorum.
var (
	ErrFoundNoQuorum = newUserError("found to have no quorum", lang.Text{
		"Đã ghi là chưa đủ điều kiện tiến hành. Nếu nay đã đủ, hãy đếm lại số có mặt.",
		"You recorded that there is no quorum. If there is one now, change the head count.",
	})
	ErrNoAttendance = newUserError("nobody is recorded as present", lang.Text{
		"Chưa ghi ai có mặt. Hãy điểm danh hoặc nhập số có mặt trước.",
		"Nobody is recorded as present. Take the attendance or enter a head count first.",
	})
	ErrTooFewCounted = newUserError("too few counted for a quorum", lang.Text{
		"Chưa đủ điều kiện tiến hành: cần %v, có mặt %v.", "No quorum: %v needed, %v present.",
	})
)

// The code below counts the members behind the votes cast in a weighted vote, for a
// quorum that needs a minimum number of members.

// maxMembersWhoVoted returns how many members voted in r, in person or by
// proxy. r is a vote in which members have unequal numbers of votes, and v is
// its result. If ballot papers were entered without voting card numbers, the
// exact number is unknown. It then returns the highest number possible.
func (m *Meeting) maxMembersWhoVoted(r *Round, v tally.Verdict) People {
	var members []ID
	if r.Method == Poll {
		members = m.membersWhoVotedInPoll(r)
	} else {
		for _, c := range r.guessCardsOfReturnedPapers(v.Returned) {
			members = append(members, m.membersOnCard(c)...)
		}
	}
	slices.Sort(members)
	return People(len(slices.Compact(members))) // a member's votes may be on several cards
}

// membersOnCard returns the members whose votes are on the voting card c.
func (m *Meeting) membersOnCard(c Card) (members []ID) {
	if c.Own > 0 {
		members = append(members, c.Holder.Unit)
	}
	for _, h := range c.Holdings {
		members = append(members, m.proxyOrPostalVoterID(h))
	}
	return members
}

// membersWhoVotedInPoll returns the members who voted for or against, in person
// or through someone else, in the vote r taken by voting cards. A member may
// appear more than once. If only totals were entered, it assumes that everyone
// with a card voted.
func (m *Meeting) membersWhoVotedInPoll(r *Round) (members []ID) {
	subjects := m.proxyInstructionIDsForMotion(r)
	for _, c := range r.Cards {
		holderVoted := false
		for i, line := range r.Poll {
			s, _ := r.CardVotes(i, c)
			holderVoted = holderVoted || line.Totals != nil || s.For+s.Against > c.Instructed.For+c.Instructed.Against
		}
		c.Holdings = filter(c.Holdings, func(h Holding) bool {
			marks := h.proxyInstructionsForVote(r.Together, subjects)
			if c.Instructed.Sum() > 0 && len(marks) == 1 {
				return marks[0] != tally.None
			}
			return holderVoted
		})
		if !holderVoted {
			c.Own = 0
		}
		members = append(members, m.membersOnCard(c)...)
	}
	return members
}

// guessCardsOfReturnedPapers estimates which voting cards were used in the secret
// vote r. returnedPaperCount is the number of ballot papers handed in.
//
// The result has every card whose number was entered with a ballot paper. For
// the other ballot papers, it adds cards from the rest, starting with those
// that represent the most members.
func (r *Round) guessCardsOfReturnedPapers(returnedPaperCount int) []Card {
	entered := r.paperNumbersByCard()
	cards := filter(r.Cards, func(c Card) bool { return entered[c.Number] != 0 })
	others := filter(r.Cards, func(c Card) bool { return entered[c.Number] == 0 })
	members := func(c Card) int { return len(c.Holdings) + int(min(c.Own, 1)) }
	slices.SortStableFunc(others, func(a, b Card) int { return cmp.Compare(members(b), members(a)) })
	return append(cards, others[:min(max(0, returnedPaperCount-len(cards)), len(others))]...)
}

// QuorumVotes holds the totals of a [Quorum] as numbers of votes instead of
// people. The two differ if members have several votes each, such as one per
// share.
type QuorumVotes struct {
	All         Votes // the votes of all members, including any known total that the list lacks
	Present     Votes // the votes of the members present
	Represented Votes // the votes of absent members that count on the quorum's basis
	Needed      Votes // 0 unless the quorum counts votes

	decimals int        // the scale of these numbers; see Weighting.Decimals
	rule     QuorumRule // the rule that applied
}

// CountedTowardsQuorum returns the number of votes that count towards the
// quorum: v.Present plus v.Represented.
func (v QuorumVotes) CountedTowardsQuorum() Votes { return v.Present + v.Represented }

// Shares returns the percentages of the members and of the votes that count towards
// the quorum, in a meeting with weighted votes. The one that decides the quorum is
// never rounded onto or across its threshold.
func (q Quorum) Shares() (members, votes tally.Share) {
	forMembers, forVotes := q.Votes.rule.tallyRule(), tally.Rule{}
	if q.InVotes {
		forMembers, forVotes = forVotes, forMembers
	}
	return tally.ShareOf(Votes(q.Present)+Votes(q.Represented), Votes(q.Members), forMembers),
		tally.ShareOf(q.Votes.CountedTowardsQuorum(), q.Votes.All, forVotes)
}

// applyVoteWeightsToQuorum returns q with two totals filled in: the votes of
// all members, and the votes of those present. It is for meetings in which
// members have unequal votes, as with shares.
//
// If the quorum is measured in votes, it also decides whether q is met. Enough
// votes must be present, and so must the rule's minimum number of members.
func (m *Meeting) applyVoteWeightsToQuorum(
	q Quorum, rule QuorumRule, when instant, conflictedMembers []ID,
) Quorum {
	q.Votes.decimals, q.Votes.rule = m.Weighting.Decimals, rule
	if q.Group == "" {
		q.Votes.All = m.votesOfUnlistedMembers()
	}
	for _, u := range m.Units {
		isMember, isPresent := when.attendanceOf(u)
		inGroup := q.Group == "" || m.isInGroup(u, q.Group)
		isConflicted := slices.Contains(conflictedMembers, u.ID)
		if !isMember || !inGroup || (isConflicted && !q.HasInterested) {
			continue
		}
		votes := m.VotesOf(u)
		q.Votes.All += votes
		if isPresent && !isConflicted {
			q.Votes.Present += votes
		}
	}
	if !m.Weighting.QuorumInVotes || q.Stated || rule.IsNone() {
		return q
	}
	q.InVotes, q.Undecided, q.Needed, q.Votes.Needed = true, false, rule.Least, rule.votesNeeded(q.Votes.All)
	q.Met = q.MetBy(q.Present)
	return q
}

// votesNeeded returns how many votes make a quorum under r, given the votes of
// all members. The result is at least 1.
func (r QuorumRule) votesNeeded(all Votes) Votes {
	// Dividing first avoids overflow, because the share has at most nine digits.
	num, den := Votes(r.Share.Num), Votes(max(1, r.Share.Den))
	rest := all % den * num
	needed := all/den*num + rest/den
	if r.Over || rest%den > 0 {
		needed++
	}
	return max(1, needed)
}

// tooFewVotesError returns the error that says that too few votes are present
// for a quorum.
func (v QuorumVotes) tooFewVotesError() error {
	w := Weighting{Decimals: v.decimals}
	return refuse(ErrTooFewVotesPresent, w.formatVotesInAllLanguages(v.Needed),
		w.formatVotesInAllLanguages(v.CountedTowardsQuorum()))
}

// ErrTooFewVotesPresent is returned if a quorum that counts votes is not met.
var ErrTooFewVotesPresent = newUserError("too few votes present for a quorum", lang.Text{
	"Chưa đủ điều kiện tiến hành: cần %v phiếu, mới có %v phiếu dự họp.", "No quorum: %v votes needed, %v present.",
})
