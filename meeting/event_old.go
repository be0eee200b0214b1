package meeting

import (
	"slices"
	"strconv"
	"time"

	"thuky/meeting/tally"
)

// RoundOpenedFirst is how a round was opened in the first records: without a reason for a further round, and with a
// nominated unit that is absent left in its own base where units do not vote on themselves. What was declared then stands.
type RoundOpenedFirst struct {
	ID       ID     `json:"id"`
	Title    ID     `json:"title,omitempty"`
	Question string `json:"question,omitempty"`
	Rule     *Rule  `json:"rule,omitempty"`
	Written  int    `json:"written"`
}

// RoundOpenedSecond is how a round was opened before who votes followed the attendance: those present at that moment vote,
// whoever comes or goes later. What was declared then stands.
type RoundOpenedSecond RoundOpened

var _, _ = register[RoundOpenedFirst](), register[RoundOpenedSecond]()

// Kind is the body's name in the record.
func (RoundOpenedFirst) Kind() string { return "round-opened/1" }

// next is the same in the form that came after it.
func (b RoundOpenedFirst) next() RoundOpenedSecond {
	return RoundOpenedSecond{ID: b.ID, Title: b.Title, Question: b.Question, Rule: b.Rule, Written: b.Written}
}

func (b RoundOpenedFirst) check(m *Meeting, at time.Time) error { return b.next().check(m, at) }

func (b RoundOpenedFirst) fits(m *Meeting) error { return b.next().fits(m) }

func (b RoundOpenedFirst) apply(m *Meeting, e Event) {
	b.next().apply(m, e)
	m.Round(b.ID).Alike = false
}

// Kind is the body's name in the record.
func (RoundOpenedSecond) Kind() string { return "round-opened/2" }

func (b RoundOpenedSecond) check(m *Meeting, at time.Time) error {
	return RoundOpened(b).complete(m).check(m, at)
}

func (b RoundOpenedSecond) fits(m *Meeting) error {
	return first(refuseIf(RoundOpened(b).sixth(), errNewer, b.Kind()), RoundOpened(b).fits(m))
}

func (b RoundOpenedSecond) apply(m *Meeting, e Event) {
	RoundOpened(b).apply(m, e)
	m.Round(b.ID).Follows = false
}

// ballotThen gives the rule and the candidates of a round whose event names only its title, as each did before the fifth version. This
// is how they were found then, and never changes: today's way is NextRound and ruleFor.
func (m *Meeting) ballotThen(t *Title) (*Rule, []Candidate) {
	rule, candidates := t.Rule, m.Candidates(t)
	if last := m.LastRound(t); last != nil {
		v := last.Verdict
		candidates = slices.DeleteFunc(slices.Clone(last.Candidates), func(c Candidate) bool {
			return !slices.Contains(v.Tied, c.Name) && (v.Status == tally.Tied || slices.Contains(v.Elected, c.Name))
		})
		if rule.Marks == rule.Quota {
			rule.Marks = v.Open
		}
		rule.Quota = v.Open
	}
	if !rule.Method.Secret() {
		rule.Marks = 0
	}
	return &rule, candidates
}

// HeadsAnnouncedFirst is how next year's heads were announced in the first records: numbered among the decisions of the
// meeting, as the papers of that time list it.
type HeadsAnnouncedFirst struct {
	Heads
}

var _ = register[HeadsAnnouncedFirst]()

// Kind is the body's name in the record.
func (HeadsAnnouncedFirst) Kind() string { return "heads-announced/1" }

func (b HeadsAnnouncedFirst) check(m *Meeting, at time.Time) error {
	return HeadsAnnounced(b).check(m, at)
}

func (b HeadsAnnouncedFirst) apply(m *Meeting, e Event) {
	m.announce(b.Heads, Superseded+" "+strconv.Itoa(len(m.Decisions)+1))
	m.decide(Decision{ID: b.ID, Heads: true, Item: m.itemOf(NewHeads), At: e.Occurred})
}
