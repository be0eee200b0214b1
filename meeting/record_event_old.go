package meeting

import (
	"slices"
	"strconv"
	"time"

	"thuky/meeting/tally"
)

// RoundOpenedFirst is version 1 of [RoundOpened], the event that opens a vote.
// It is kept so that old results remain as declared, and differs in two ways.
// It stores no reason for holding a further round. Also, under a rule that bars
// members from voting on themselves, an absent nominee still counts in the
// total from which their own majority is calculated.
type RoundOpenedFirst struct {
	ID       ID     `json:"id"`
	Title    ID     `json:"title,omitempty"`
	Question string `json:"question,omitempty"`
	Rule     *Rule  `json:"rule,omitempty"`
	Written  int    `json:"written"`
}

// RoundOpenedSecond is version 2 of [RoundOpened], kept so that old results
// remain as declared. The voters are the members present when the vote opens,
// regardless of later arrivals and departures.
type RoundOpenedSecond RoundOpened

var (
	_ = registerEvent[RoundOpenedFirst]()
	_ = registerEvent[RoundOpenedSecond]()
)

// Kind returns the name and version of the event in the record.
func (b RoundOpenedFirst) Kind() string {
	return eventKindWithFeatures("round-opened/1", ruleFeatures(b.Rule))
}

// toSecondVersion converts b to the next version of the event.
func (b RoundOpenedFirst) toSecondVersion() RoundOpenedSecond {
	return RoundOpenedSecond{ID: b.ID, Title: b.Title, Question: b.Question, Rule: b.Rule, Written: b.Written}
}

func (b RoundOpenedFirst) check(m *Meeting, at time.Time) error {
	return b.toSecondVersion().check(m, at)
}

func (b RoundOpenedFirst) checkCanApplyOnLoad(m *Meeting) error {
	return b.toSecondVersion().checkCanApplyOnLoad(m)
}

func (b RoundOpenedFirst) apply(m *Meeting, e Event) {
	b.toSecondVersion().apply(m, e)
	m.Round(b.ID).Alike = false
}

// Kind returns the name and version of the event in the record.
func (b RoundOpenedSecond) Kind() string {
	return eventKindWithFeatures("round-opened/2", ruleFeatures(b.Rule))
}

func (b RoundOpenedSecond) check(m *Meeting, at time.Time) error {
	return RoundOpened(b).withDerivedFields(m).check(m, at)
}

func (b RoundOpenedSecond) checkCanApplyOnLoad(m *Meeting) error {
	return firstError(refuseIf(RoundOpened(b).usesFieldAddedInVersion6(), errUnsupported, b.Kind()),
		RoundOpened(b).checkCanApplyOnLoad(m))
}

func (b RoundOpenedSecond) apply(m *Meeting, e Event) {
	RoundOpened(b).apply(m, e)
	m.Round(b.ID).Follows = false
}

// legacyRuleAndCandidates returns the voting rule and candidates for an old
// RoundOpened event. Before version 5, that event stored only the election's
// ID. The function reproduces the logic of those versions and must never
// change. New votes use NextRound and ruleForRound.
func (m *Meeting) legacyRuleAndCandidates(t *Title) (*Rule, []Candidate) {
	rule, candidates := t.Rule, m.Candidates(t.listedByVotes())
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

// HeadsAnnouncedFirst is version 1 of [HeadsAnnounced], the event that
// announces next year's leaders. Unlike version 2, it numbers the announcement
// as one of the meeting's decisions, to match the documents that were printed
// then.
type HeadsAnnouncedFirst struct {
	Heads
}

var _ = registerEvent[HeadsAnnouncedFirst]()

// Kind returns the name and version of the event in the record.
func (HeadsAnnouncedFirst) Kind() string { return "heads-announced/1" }

func (b HeadsAnnouncedFirst) check(m *Meeting, at time.Time) error {
	return HeadsAnnounced(b).check(m, at)
}

func (b HeadsAnnouncedFirst) apply(m *Meeting, e Event) {
	m.setNextHeads(b.Heads, Superseded+" "+strconv.Itoa(len(m.Decisions)+1))
	item := m.itemIDForBusiness(Placement{Part: NewHeads})
	m.addDecision(Decision{ID: b.ID, Heads: true, Item: item, At: e.Occurred})
}
