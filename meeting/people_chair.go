package meeting

import (
	"slices"
	"strings"
	"time"

	"thuky/meeting/name"
)

// ChairTaken records that another person chairs the meeting from now on, such
// as a deputy while the chair stands for election. The same person still signs
// the minutes; see [ChairPassed]. To correct an officer's name, use [OfficerChanged].
type ChairTaken struct {
	Who string `json:"who"`
}

// ChairPassed is like [ChairTaken], but Who also signs the minutes. The list of
// officers does not change, so it still says who opened the meeting.
type ChairPassed struct {
	Who string `json:"who"`
	// Unit is the member who has left the chair, and presides and signs again on
	// being marked present. It is empty if the chair has passed for good.
	Unit ID `json:"unit,omitempty"`
}

// Handover records that another person took the chair.
type Handover struct {
	At   time.Time `json:"at,omitzero"`
	Item ID        `json:"item"` // the item during or after which it happened
	Who  string    `json:"who"`
}

// chairSuccession holds the effects of [ChairPassed].
type chairSuccession struct {
	signer  string         // empty while the officers sign
	awaited []awaitedChair // in the order in which they left; never modified in place
}

// An awaitedChair is a member who takes the chair back on returning.
type awaitedChair struct {
	member ID
	signer string // as it was before they left
}

var (
	_ = registerEvent[ChairTaken]()
	_ = registerEvent[ChairPassed]()
)

// Kind returns the name and version of the event in the record.
func (ChairTaken) Kind() string { return "chair-taken/1" }

func (b ChairTaken) check(m *Meeting, at time.Time) error {
	return firstError(m.checkRunning(at), checkNotBlank(b.Who), refuseIf(name.Equal(b.Who, m.Presiding()), ErrNoChange))
}

func (b ChairTaken) apply(m *Meeting, e Event) { m.handOver(b.Who, e) }

// Kind returns the name and version of the event in the record.
func (ChairPassed) Kind() string { return "chair-passed/1" }

func (b ChairPassed) check(m *Meeting, at time.Time) error {
	isRepeated := name.Equal(b.Who, m.Presiding()) && name.Equal(b.Who, m.chair.signer)
	return firstError(
		m.checkRunning(at),
		checkNotBlank(b.Who),
		refuseIf(b.Unit != "" && m.Unit(b.Unit) == nil, ErrUnknown, b.Unit),
		refuseIf(isRepeated, ErrNoChange),
	)
}

func (b ChairPassed) apply(m *Meeting, e Event) {
	next := chairSuccession{signer: b.Who}
	if b.Unit != "" {
		next.awaited = append(slices.Clip(m.chair.awaited), awaitedChair{b.Unit, m.chair.signer})
	}
	m.chair = next
	m.handOver(b.Who, e)
}

// handOver puts who in the chair, unless they are in it already.
func (m *Meeting) handOver(who string, e Event) {
	if !name.Equal(who, m.Presiding()) {
		m.Handovers = append(m.Handovers, Handover{e.Occurred, m.currentItemID(), who})
	}
}

// resumeChair gives the chair back to u, if u is present and somebody presides only until then.
func (m *Meeting) resumeChair(u *Unit, e Event) {
	awaited := m.chair.awaited
	at := slices.IndexFunc(awaited, func(c awaitedChair) bool { return c.member == u.ID })
	if at < 0 || u.Status != Present {
		return
	}

	m.chair = chairSuccession{awaited[at].signer, awaited[:at]}
	m.handOver(u.Attendee().Called(), e)
}

// Presiding returns the name of the person who last took the chair, or "" if
// the chair has not been handed over.
func (m *Meeting) Presiding() string {
	if len(m.Handovers) == 0 {
		return ""
	}
	return m.Handovers[len(m.Handovers)-1].Who
}

// SigningChairs returns the people who sign as the chair: the chairs who attend or,
// after [ChairPassed], their successor. A successor has no ID.
func (m *Meeting) SigningChairs() []Officer {
	if m.chair.signer == "" {
		return m.OfficersAttending(Chair)
	}
	return []Officer{{Role: Chair, Person: m.personCalled(m.chair.signer)}}
}

// personCalled returns the person whom who names, with the office that the meeting's lists give.
func (m *Meeting) personCalled(who string) Person {
	if members := m.membersCalled(who); len(members) == 1 && !members[0].Attendee().IsZero() {
		return m.WithOrganisationInJobTitle(members[0].Participant())
	}
	if p, ok := m.FindParticipantByName(who); ok {
		return p.Person
	}

	called, office, _ := strings.Cut(who, ", ")
	honorific := typedHonorific(called)
	return Person{strings.TrimSpace(honorific), called[len(honorific):], office}
}

// membersCalled returns the members who have the name who, or whose attendee has it.
func (m *Meeting) membersCalled(who string) []*Unit {
	return filter(m.Units, func(u *Unit) bool {
		p := u.Attendee()
		return name.Equal(p.nameOrOffice(), who) || name.Equal(p.Called(), who) || name.Equal(u.Name, who)
	})
}
