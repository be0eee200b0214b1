package randomtest

import (
	"slices"

	"thuky/meeting"
	"thuky/meeting/tally"
)

// A model has what the test typed. The program's record never changes it.
type model struct {
	members    []*member
	elections  []*election
	submitted  []*vote   // the motions that were submitted in advance, and not yet put
	votes      []*vote   // all votes, in the order in which they opened
	piles      [][]*vote // the open votes, latest last; those on one ballot paper share a pile
	superseded []*vote   // copies of declared votes from before a correction
	markers    []*marker
	lines      []*pageLine // those that are on the page now
	acts       []act

	item         int // the index of the running agenda item; -1 before the first
	confidential map[int]bool
	speaker      string
	absentCount  bool // proxies and votes by post count towards the quorum
	papersInARow int  // how many ballot papers the last actions have recorded
	rollCalled   bool
	shownResult  *vote // the result that the last keys put on screen; nil if there is none
	closed       bool
	lastID       int
}

type member struct {
	name         string
	card, votes  int
	status       meeting.Status
	came         bool
	interested   bool // in the running item
	byPost       bool
	holder       *member        // holds the member's proxy; nil if nobody does
	instructions map[string]int // to the holder, by the text of the motion
}

func (m *member) isPresent() bool { return m.status == meeting.Present }

func (m *member) isUnrepresented() bool { return m.holder == nil && !m.byPost }

// voter returns the person who casts the votes of m, or nil if nobody does.
func (m *member) voter() *member {
	switch {
	case m.interested:
		return nil
	case m.isPresent(), m.byPost:
		return m
	case m.holder != nil && m.holder.isPresent():
		return m.holder
	}
	return nil
}

// A rule says how a vote is held and decided.
type rule struct {
	method   meeting.Method
	paper    *paperType
	base     tally.Base
	num, den int // the threshold
	strict   bool
	seats    int // 0 for a motion
	weighted bool
	reopen   bool // the ballot paper has the line "Re-open nominations"
}

// forProgram returns r in the program's terms.
func (r rule) forProgram() meeting.Rule {
	out := meeting.Rule{Method: r.method, Rule: tally.Default(r.base)}
	out.Threshold, out.Strict = tally.Fraction{Num: int64(r.num), Den: int64(r.den)}, r.strict
	out.Quota, out.Marks, out.Weighted = r.seats, r.seats, r.weighted
	if !r.method.Secret() { // these voters answer on each name; package electiontest has rivals
		out.Marks = 0
	}
	if r.reopen {
		out.Nobody = meeting.Reopen
	}
	r.paper.configure(&out.Rule)
	return out
}

// proposedRule returns the rule that the program proposed for a motion, and that
// the secretary accepted unchanged.
func proposedRule(r *meeting.Round) rule {
	return rule{
		method: r.MethodForRepeatVote(), paper: boxes(), base: r.Rule.Base, weighted: r.Rule.Weighted,
		num: int(r.Rule.Threshold.Num), den: int(r.Rule.Threshold.Den), strict: r.Rule.Strict,
	}
}

type election struct {
	id       meeting.ID
	name     string
	rule     rule
	shared   bool
	nominees []*nominee
	rounds   []*vote  // without the void ones
	winners  []string // including those chosen by lot
	printed  []string // the names on the ballot papers that were printed in advance
	warned   bool     // the screen has asked for those to be printed again
	closed   bool     // nominations are closed
	invited  bool     // nominations have been asked for since they last opened
	settled  bool     // no seat is left to fill
}

type nominee struct {
	name, by  string
	round     int // how many rounds came before the nomination
	withdrawn bool
}

// standing returns the nominees who have not withdrawn.
func (e *election) standing() (names []string) {
	for _, n := range e.nominees {
		if !n.withdrawn {
			names = append(names, n.name)
		}
	}
	return names
}

// nextCandidates returns the candidates in the next round of e: those tied in the
// last round, or else its losers and any later nominees.
func (e *election) nextCandidates() []string {
	if len(e.rounds) == 0 {
		return e.standing()
	}
	last := e.rounds[len(e.rounds)-1]
	if len(last.result.tied) > 0 {
		return last.result.tied
	}
	return filter(e.standing(), func(name string) bool {
		isNew := find(e.nominees, func(n *nominee) bool { return n.name == name }).round == len(e.rounds)
		return isNew || (slices.Contains(last.names, name) && !slices.Contains(e.winners, name))
	})
}

// A vote is a motion, or one round of an election.
type vote struct {
	subject        string
	election       *election // nil for a motion
	rule           rule
	item           int
	names          []string // the lines of the ballot paper; for a motion, its text
	id             meeting.ID
	combined       bool   // shares its ballot paper
	amends         *vote  // the motion, if this is an amendment
	amended        string // the text of that motion if the amendment passes
	reversed       bool   // a later motion has cancelled its decision
	undecided      bool   // it ended without a decision
	ending         string // words that the minutes must give after the motion
	hasCastingVote bool   // the chair gave one in favour
	recounted      bool
	hasAgainstBox  bool
	inCardOrder    bool // the papers are entered in the order of their cards

	cards           []card // the voters, once they are known
	eligible        int    // the votes of all members who have no interest
	present         int    // the members in the room who have no interest
	proxies, byPost int    // the absent members who vote
	ballots         []ballot
	missing         int      // how many ballot papers will not be returned
	lots            []string // the names drawn in a ranked count
	hasPile         bool     // some ballot papers were entered all at once

	uncounted bool // the outcome is known, but has no figures
	result    result
	levels    []int // of a graded vote, including the meeting's decisions
	declared  bool
	void      bool
	checked   bool
}

// A card has the votes that one person casts at once: a ballot paper, a hand or
// a voting card.
type card struct {
	holder  *member
	members []*member // whose votes it carries
	votes   int
}

// A ballot has the answers of one card, or of a part of its votes.
type ballot struct {
	card    card
	marks   []int // for each line; the type of ballot paper gives the meaning
	spoiled bool
}

// The marks of a ballot that says yes or no.
const (
	against  = -1
	noMark   = 0
	inFavour = 1
)

// fixElectorate notes who votes in v, from the present attendance.
func (m *model) fixElectorate(v *vote) {
	v.cards, v.eligible, v.present, v.proxies, v.byPost = nil, 0, 0, 0, 0
	for _, x := range m.members {
		votes := 1
		if v.rule.weighted {
			votes = x.votes
		}
		if !x.interested {
			v.eligible += votes
		}
		holder := x.voter()
		if x.byPost && v.amends != nil { // a postal vote does not count on an amendment
			holder = nil
		}
		switch {
		case holder == nil:
		case holder != x:
			v.proxies++
		case x.byPost:
			v.byPost++
		default:
			v.present++
		}
		at := slices.IndexFunc(v.cards, func(c card) bool { return v.rule.weighted && c.holder == holder })
		switch {
		case holder == nil:
		case at < 0:
			v.cards = append(v.cards, card{holder, []*member{x}, votes})
		default:
			v.cards[at].members, v.cards[at].votes = append(v.cards[at].members, x), v.cards[at].votes+votes
		}
	}
	if v.rule.weighted {
		slices.SortFunc(v.cards, func(a, b card) int { return a.holder.card - b.holder.card })
	}
}

// spareAttendance returns how many of those present could leave without ending
// the quorum, which is half of the members. It is negative if there is no quorum.
func (m *model) spareAttendance() int {
	members := m.membersWho(func(x *member) bool { return !x.interested })
	counted := filter(members, func(x *member) bool { return x.isPresent() || (m.absentCount && x.voter() != nil) })
	return len(counted) - (len(members)+1)/2
}

func (m *model) membersWho(match func(*member) bool) []*member { return filter(m.members, match) }

func (m *model) presentMembers() []*member { return m.membersWho((*member).isPresent) }

// memberNamed returns the member with the given name, or nil if there is none.
func (m *model) memberNamed(name string) *member {
	return find(m.members, func(x *member) bool { return x.name == name })
}

// currentPile returns the open vote that opened last, with any others on its
// ballot paper. It returns nil if no vote is open.
func (m *model) currentPile() []*vote {
	if len(m.piles) == 0 {
		return nil
	}
	return m.piles[len(m.piles)-1]
}

// isConfidential reports whether the public documents must omit v.
func (m *model) isConfidential(v *vote) bool {
	return slices.ContainsFunc(m.votes, func(other *vote) bool {
		together := other == v || (v.election != nil && other.election == v.election)
		return together && m.confidential[other.item]
	})
}

// An act is something that a person did.
type act struct {
	deed deed
	who  string
	what string // the motion, election, note or other person that it concerns; may be empty
}

// A deed is a type of act.
type deed string

const (
	moved     deed = "moved"
	seconded  deed = "seconded"
	nominated deed = "nominated" // what is the nominee
	withdrew  deed = "withdrew"
	spoke     deed = "spoke"
	arrived   deed = "arrived"
	left      deed = "left"
	gaveProxy deed = "gave a proxy" // what is the holder
	declared  deed = "declared an interest"
	votedFor  deed = "voted for"
	votedNo   deed = "voted against"
	abstained deed = "abstained"
	won       deed = "won"
)

func (m *model) note(d deed, who, what string) { m.acts = append(m.acts, act{d, who, what}) }

func filter[T any](list []T, match func(T) bool) []T {
	return slices.DeleteFunc(slices.Clone(list), func(x T) bool { return !match(x) })
}

// find returns the first element of list that matches, or nil if none does.
func find[T any](list []*T, match func(*T) bool) *T {
	if i := slices.IndexFunc(list, match); i >= 0 {
		return list[i]
	}
	return nil
}

func sum(numbers []int) (total int) {
	for _, n := range numbers {
		total += n
	}
	return total
}

func countOf(marks []int, mark int) int {
	return len(filter(marks, func(m int) bool { return m == mark }))
}
