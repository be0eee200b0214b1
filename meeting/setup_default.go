package meeting

import (
	"reflect"
	"slices"
	"strings"
	"time"

	"thuky/meeting/tally"
)

// Default names a value that the program supplies if the secretary does not.
// The rules use it, but documents state it only as far as its [Footing] allows.
type Default string

// The defaults of a whole meeting.
const (
	DefaultQuorum      Default = "quorum"      // the quorum rule is that of the meeting type
	DefaultMembership  Default = "membership"  // the member list is the whole membership
	DefaultTotal       Default = "total"       // the length of that list is the number of members
	DefaultAttachments Default = "attachments" // the reports and lists that the program prints are attached
	DefaultElections   Default = "elections"   // the meeting holds the elections of its type
	DefaultAgenda      Default = "agenda"      // the meeting takes the items, or the one item, that it was created with
)

// The defaults of one member or vote.
const (
	DefaultUnexcused      Default = "unexcused"       // an absent member had no reason
	DefaultPapersIssued   Default = "papers-issued"   // every voter got a ballot paper
	DefaultPapersReturned Default = "papers-returned" // every ballot paper came back
	DefaultSecrecy        Default = "secrecy"         // a vote that was entered as totals was secret
	DefaultAbstentions    Default = "abstentions"     // those who raised no hand for or against abstained
)

// DefaultSeats is the default of one election or award whose heading was revised: it keeps its number of seats.
const DefaultSeats Default = "seats"

// defaults lists those that can be marked for a whole meeting.
var defaults = []Default{
	DefaultQuorum, DefaultMembership, DefaultAttachments, DefaultElections, DefaultAgenda,
	DefaultUnexcused, DefaultPapersIssued, DefaultPapersReturned, DefaultSecrecy, DefaultAbstentions, DefaultTotal,
}

// Footing is the status of a [Default], from a mere proposal to a confirmed fact.
type Footing int

// The footings of a default.
const (
	TakenAsGiven Footing = iota // the record does not mark it, so it counts as a fact
	OnlyProposed                // documents do not state it
	ReliedOn                    // a vote depended on it; see [DefaultsMarked.Explicit]
	Confirmed                   // the secretary entered or confirmed it
)

// Footing returns how far the default d is a fact for the member or vote with the
// given ID. The ID is empty for the whole meeting, whose footing also applies to
// any member or vote that has none of its own.
func (m *Meeting) Footing(d Default, of ID) Footing {
	footing := m.markedFooting(d, of)
	if footing == TakenAsGiven && of != "" {
		footing = m.markedFooting(d, "")
	}
	switch {
	case d == DefaultQuorum && m.Info.QuorumRule() != m.initialSetup().Info.QuorumRule():
		return Confirmed
	case footing != OnlyProposed:
		return footing
	case d == DefaultMembership && (m.HeadCount().Members > 0 || m.Weighting.Total > 0):
		return Confirmed
	case d == DefaultMembership && m.listsMembership():
		return Confirmed
	case (d == DefaultQuorum || d == DefaultMembership) && m.hasExplicitDefaults:
		return OnlyProposed
	case d == DefaultAgenda && of != "" && !m.isItemAsCreated(of):
		return Confirmed
	case m.dependsOnDefault(d):
		return ReliedOn
	}
	return OnlyProposed
}

// HasListedTotal reports whether documents may give the length of the member list as the total
// of members, because the secretary entered it as the list of members. That supports the claim
// of a quorum only in a record with [DefaultsMarked.Explicit].
func (m *Meeting) HasListedTotal() bool {
	return len(m.Units) > 0 && m.markedFooting(DefaultTotal, "") == Confirmed
}

// listsMembership reports whether the member list is known to be the whole membership.
func (m *Meeting) listsMembership() bool { return m.hasExplicitDefaults && m.HasListedTotal() }

// initialSetup returns the content with which the meeting was created. It has the
// current details if m has no record.
func (m *Meeting) initialSetup() Setup {
	if len(m.history.trail) == 0 {
		return Setup{Info: m.Info}
	}
	created, _ := m.history.trail[0].Body.(Created) // it is always the first event
	return created.Setup
}

// IsSample reports whether the election or award e is still as a standard meeting type proposed it.
func (m *Meeting) IsSample(e *Election) bool {
	isSame := func(created NewElection) bool { return reflect.DeepEqual(created, e.NewElection) }
	setup := m.initialSetup()
	isProposed := m.Footing(DefaultElections, "") == OnlyProposed && slices.ContainsFunc(setup.Elections, isSame)
	return isProposed && m.history.beganWithStandardElections
}

// hasStandardElections reports whether s has the elections and awards of a standard meeting type.
// Older records also mark those of an organisation's own type as proposals.
func (s Setup) hasStandardElections() bool {
	if len(s.Elections) == 0 {
		return false
	}

	withoutYear := func(name string) string { return strings.TrimRight(name, "0123456789") }
	return slices.ContainsFunc(standardTemplates(s.Info.Locale.Language), func(t Template) bool {
		t.Head, t.Deputy = s.Info.Head, s.Info.Deputy
		isSame := func(b Ballot, n NewElection) bool {
			standard := b.newElection(n.ID, n.Name, t.Language)
			standard.Rule.Weighted = n.Rule.Weighted
			return standard.equal(n) && withoutYear(t.fillPlaceholders(b.Name, s.Info.Year)) == withoutYear(n.Name)
		}
		byDefault := []Ballot{defaultBallot(conventionsOf(t.Language, t.Settings))}
		return slices.EqualFunc(t.Ballots, s.Elections, isSame) || slices.EqualFunc(byDefault, s.Elections, isSame)
	})
}

// isItemAsCreated reports whether the meeting was created with the item, and the
// secretary has not changed it since.
func (m *Meeting) isItemAsCreated(item ID) bool {
	it := m.Item(item)
	return it != nil && slices.Contains(m.initialSetup().Items, it.NewItem)
}

// dependsOnDefault reports whether what the meeting did depends on the default d.
func (m *Meeting) dependsOnDefault(d Default) bool {
	hasCount := func(matches func(*Round) bool) bool {
		return slices.ContainsFunc(m.Rounds, func(r *Round) bool {
			return r.State == Declared && !r.Uncounted() && matches(r)
		})
	}
	live, c := !m.IsEnteredAfterMeeting(), m.Info.conventions()
	switch d {
	case DefaultQuorum: // it is checked before each vote, and a group is counted only for it
		return m.HeadCount().Group != "" || (live && hasCount(func(*Round) bool { return true }))
	case DefaultMembership:
		// A list of people often has only those who came, and still makes a quorum.
		quorum := m.Footing(DefaultQuorum, "")
		acceptsShare := quorum != OnlyProposed
		if c.membersArePersons {
			acceptsShare = quorum == Confirmed && live
		}
		return (acceptsShare && m.Info.Quorum.Num > 0) ||
			hasCount(func(r *Round) bool { return r.Rule.Base == tally.Members || r.Rule.Weighted })
	case DefaultAttachments:
		return live && c.filesTellersReports && len(m.With(HeadTeller, Teller)) > 0 &&
			hasCount(func(r *Round) bool { return r.Method.Secret() })
	}
	return false
}

// markedFooting returns the footing with which the events in force last marked the
// default d of a member, a vote or the whole meeting. A mark lapses when the value is
// entered again.
func (m *Meeting) markedFooting(d Default, of ID) Footing {
	for _, marks := range slices.Backward(m.defaultMarks) {
		switch {
		case marks.Of != of || !marks.marks(d):
		case of != "" && m.isEnteredSinceMark(d, of):
			return TakenAsGiven
		case slices.Contains(marks.Confirmed, d):
			return Confirmed
		default:
			return OnlyProposed
		}
	}
	return TakenAsGiven
}

// isEnteredSinceMark reports whether a value for the default d of a member or vote was entered after
// its last mark.
func (m *Meeting) isEnteredSinceMark(d Default, of ID) bool {
	for _, s := range slices.Backward(m.history.done) {
		body := s.Body
		if marks, ok := body.(DefaultsMarked); ok && marks.Of == of && marks.marks(d) {
			return false
		}
		if d.isEnteredBy(body, of) {
			return true
		}
	}
	return false
}

// isEnteredBy reports whether the event b gives a value for the default d of the
// member or vote with the given ID.
func (d Default) isEnteredBy(b Body, of ID) bool {
	switch b := b.(type) {
	case UnitsMarked:
		return d == DefaultUnexcused && slices.Contains(b.Units, of)
	case PapersIssued:
		return (d == DefaultPapersIssued || d == DefaultSecrecy) && b.Round == of
	case TotalsEntered:
		return (d == DefaultPapersReturned || d == DefaultAbstentions) && b.Round == of
	}
	return false
}

// DefaultsMarked records that some values are only proposals, or that the
// secretary has confirmed them. See [Meeting.Footing].
type DefaultsMarked struct {
	Proposed  []Default `json:"proposed,omitempty"`
	Confirmed []Default `json:"confirmed,omitempty"`
	Of        ID        `json:"of,omitempty"`   // a member, vote, election or item; empty for the whole meeting
	With      bool      `json:"with,omitempty"` // it is undone together with the previous event

	// Explicit means that only the secretary confirms the quorum and the membership, by entering
	// them. Without it, as in older records, a vote that depends on them makes them [ReliedOn].
	Explicit bool `json:"explicit,omitempty"`
}

var _ = registerEvent[DefaultsMarked](
	"defaults-marked/2", "defaults-marked/3", "defaults-marked/4", "defaults-marked/5")

// Kind returns the name and version of the event in the record. Version 2 adds
// DefaultAbstentions, version 3 DefaultTotal, version 4 Explicit, and version 5 DefaultSeats.
func (b DefaultsMarked) Kind() string {
	switch {
	case b.marks(DefaultSeats):
		return "defaults-marked/5"
	case b.Explicit:
		return "defaults-marked/4"
	case b.marks(DefaultTotal):
		return "defaults-marked/3"
	}
	return versionedKind("defaults-marked", b.marks(DefaultAbstentions))
}

func (b DefaultsMarked) marks(d Default) bool {
	return slices.Contains(b.Proposed, d) || slices.Contains(b.Confirmed, d)
}

func (b DefaultsMarked) isUndoneWithPreviousEvent() bool { return b.With }

func (b DefaultsMarked) check(m *Meeting, _ time.Time) error {
	marked := slices.Concat(b.Proposed, b.Confirmed)
	if slices.Equal(marked, []Default{DefaultSeats}) {
		return refuseIf(m.Election(b.Of) == nil, ErrUnknown, b.Of)
	}

	for _, d := range marked {
		if err := checkOneOf(d, defaults...); err != nil {
			return err
		}
	}
	known := b.Of == "" || m.Unit(b.Of) != nil || m.Round(b.Of) != nil || m.Item(b.Of) != nil
	return firstError(refuseIf(len(marked) == 0, ErrNoChange), refuseIf(!known, ErrUnknown, b.Of))
}

// apply stores no footing, because Footing reads the events in force.
func (b DefaultsMarked) apply(m *Meeting, _ Event) {
	m.hasExplicitDefaults = m.hasExplicitDefaults || b.Explicit
	m.defaultMarks = append(m.defaultMarks, b)
	if r := m.Round(b.Of); r != nil && b.marks(DefaultAbstentions) {
		r.AbstentionsUnstated = !slices.Contains(b.Confirmed, DefaultAbstentions)
	}
	if e := m.Election(b.Of); e != nil && b.marks(DefaultSeats) {
		e.hasSeatsInDoubt = slices.Contains(b.Proposed, DefaultSeats)
	}
}

// Defaults returns the event payload that marks the values which the meeting type
// only proposes. Pass it to [NewMeetingEvents] unless somebody has chosen them all.
// A quorum or elections that the organisation wrote into its own meeting type are confirmed.
func (t Template) Defaults() DefaultsMarked {
	b := DefaultsMarked{Explicit: true, Proposed: []Default{
		DefaultMembership, DefaultAttachments, DefaultElections, DefaultUnexcused, DefaultAgenda,
	}}
	rule := func(t Template) QuorumRule { return Info{Quorum: t.Quorum, Settings: t.Settings}.QuorumRule() }
	isStandard := slices.ContainsFunc(standardTemplates(t.Language), func(standard Template) bool {
		return standard.Key == t.Key && rule(standard) == rule(t)
	})
	if isStandard || t.Quorum == (tally.Fraction{}) {
		b.Proposed = append(b.Proposed, DefaultQuorum)
	} else {
		b.Confirmed = []Default{DefaultQuorum}
	}
	if t.hasOwnElections() {
		b.Proposed = slices.DeleteFunc(b.Proposed, func(d Default) bool { return d == DefaultElections })
		b.Confirmed = append(b.Confirmed, DefaultElections)
	}
	return b
}

// hasOwnElections reports whether t lists other elections than the standard type with its key.
func (t Template) hasOwnElections() bool {
	isSame := func(a, b Ballot) bool {
		return a.newElection("", a.Name, t.Language).equal(b.newElection("", b.Name, t.Language))
	}
	return len(t.Ballots) > 0 && !slices.ContainsFunc(standardTemplates(t.Language), func(standard Template) bool {
		return standard.Key == t.Key && slices.EqualFunc(standard.Ballots, t.Ballots, isSame)
	})
}

// eventsToCopyFootings returns the event payload, if any is needed, that gives
// the next meeting the same proposed and confirmed defaults as the last one. It
// leaves out the agenda, and elections that were only proposed, because the last meeting has kept them.
func (b nextMeetingBuilder) eventsToCopyFootings() []Body {
	marks := DefaultsMarked{Explicit: true}
	for _, d := range defaults {
		switch footing := b.last.Footing(d, ""); {
		case d == DefaultElections && footing != Confirmed, d == DefaultAgenda, footing == TakenAsGiven:
		case footing == Confirmed, d == DefaultMembership && footing == ReliedOn:
			marks.Confirmed = append(marks.Confirmed, d)
		default:
			marks.Proposed = append(marks.Proposed, d)
		}
	}
	if len(marks.Proposed)+len(marks.Confirmed) == 0 {
		return nil
	}
	return []Body{marks}
}

// eventsToProposeItems returns the event payloads that mark items of the next agenda
// as proposals. Those are the headings of a meeting without an agenda, or else the
// proposals that the last meeting left unused.
func (b nextMeetingBuilder) eventsToProposeItems(newIDByOldID map[ID]ID) (bodies []Body) {
	proposed := []Default{DefaultAgenda}
	if b.last.hasOpenAgenda {
		return []Body{DefaultsMarked{Proposed: proposed, With: true}}
	}
	for _, it := range b.last.Items {
		isUnused := len(it.Spans) == 0 && !b.last.hasMinutesContent(it)
		if id := newIDByOldID[it.ID]; id != "" && isUnused && b.last.Footing(DefaultAgenda, it.ID) == OnlyProposed {
			bodies = append(bodies, DefaultsMarked{Proposed: proposed, Of: id, With: true})
		}
	}
	return bodies
}

// ProposedElectionsRemoved removes elections and awards that came with the
// meeting type, in one step.
type ProposedElectionsRemoved struct {
	Elections []ID `json:"titles"`
	With      bool `json:"with,omitempty"` // it is undone together with the previous event
}

var _ = registerEvent[ProposedElectionsRemoved]()

// Kind returns the name and version of the event in the record.
func (ProposedElectionsRemoved) Kind() string { return "proposed-elections-removed/1" }

func (b ProposedElectionsRemoved) isUndoneWithPreviousEvent() bool { return b.With }

func (b ProposedElectionsRemoved) check(m *Meeting, at time.Time) error {
	for _, id := range b.Elections {
		if err := (ElectionRemoved{id}).check(m, at); err != nil {
			return err
		}
	}
	return refuseIf(len(b.Elections) == 0, ErrNoChange)
}

func (b ProposedElectionsRemoved) apply(m *Meeting, e Event) {
	for _, id := range b.Elections {
		ElectionRemoved{id}.apply(m, e)
	}
}
