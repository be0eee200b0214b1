package meeting

import (
	"cmp"
	"slices"
	"strings"
	"time"
	"unicode"

	"thuky/meeting/name"
)

// Person identifies someone at the meeting. A person without a name is known by
// their office alone, such as "Representative of the Inspectorate".
type Person struct {
	Honorific string `json:"honorific,omitempty"` // such as đồng chí, ông or bà
	Name      string `json:"name,omitempty"`
	Office    string `json:"office,omitempty"`
}

// String returns the person's honorific, name and office, as written in
// minutes.
func (p Person) String() string {
	s := p.Called()
	if p.Name != "" && p.Office != "" && !name.Tells(p.Name, p.Office) {
		s += ", " + p.Office
	}
	return s
}

// Called returns the person's honorific and name, or their office if they have
// no name.
func (p Person) Called() string {
	switch {
	case p.Name == "":
		return p.Office
	case p.Honorific == "":
		return p.Name
	}
	return p.Honorific + " " + p.Name
}

// IsZero reports whether p has neither a name nor an office.
func (p Person) IsZero() bool { return p.Name == "" && p.Office == "" }

// Guest is a person who attends without a vote (đại biểu, khách mời).
type Guest struct {
	ID     ID     `json:"id"`
	Person Person `json:"person"`
}

// GuestCalled returns the guest whom a speaker's name refers to, or nil if
// there is none. The name may match the guest list exactly or be followed by a
// different office. It may also have an office before the full name, as in "Thứ
// trưởng Phan Chí Hiếu" (Deputy Minister Phan Chí Hiếu).
func (m *Meeting) GuestCalled(speaker string) *Guest {
	folded := name.Fold(speaker)
	for i, g := range m.Guests {
		full, called := name.Fold(g.Person.Name), name.Fold(g.Person.Called())
		if folded == name.Fold(g.Person.String()) {
			return &m.Guests[i]
		}
		for part := range strings.SplitSeq(folded, ",") {
			part = strings.TrimSpace(part)
			endsWithFullName := strings.Contains(full, " ") && strings.HasSuffix(" "+part, " "+full)
			if part == called || endsWithFullName {
				return &m.Guests[i]
			}
		}
	}
	return nil
}

// GuestsFor returns the guests who may speak during an agenda item. Guests whom
// the item mentions come first, then the others in order of precedence. It
// returns nil if no guest is expected to speak.
func (m *Meeting) GuestsFor(it *Item) []Guest {
	mentions := func(text, part string) bool { return part != "" && name.HasPhrase(name.Search, text, part) }
	inChargeIs := func(words ...string) bool {
		return slices.ContainsFunc(words, func(w string) bool { return mentions(it.Who, w) })
	}
	var named, others []Guest
	for _, g := range m.GuestsAttending() {
		// Only their accents tell "Thứ trưởng", a deputy minister, from "Thủ trưởng", any head.
		isUnaccented := !strings.ContainsFunc(it.Who, func(r rune) bool { return r > unicode.MaxASCII })
		spellsOffice := isUnaccented || strings.Contains(name.Fold(it.Who), name.Fold(g.Person.Office))
		isInCharge := inChargeIs(g.Person.Name) || (inChargeIs(g.Person.Office) && spellsOffice)
		if isInCharge || mentions(it.Name, g.Person.Name) {
			named = append(named, g)
		} else {
			others = append(others, g)
		}
	}
	directs := it.Type == Directing && !inChargeIs("chủ trì", "chair", m.Info.Head)
	if len(named) == 0 && !directs && !inChargeIs("cấp trên", "khách mời", "guest") {
		return nil
	}
	return append(named, others...)
}

// GuestAdded adds a guest to the guest list, which is in order of precedence.
// The Before field names the guest who will follow the new guest. If it is
// empty, the new guest goes at the end.
type GuestAdded struct {
	Guest
	Before ID `json:"before"`
}

// GuestMoved changes a guest's position in the guest list, which is in order of
// precedence.
type GuestMoved struct {
	Guest  ID `json:"guest"`
	Before ID `json:"before"`
}

// GuestRemoved removes a guest who did not attend.
type GuestRemoved struct {
	Guest ID `json:"guest"`
}

var (
	_ = registerEvent[GuestAdded]()
	_ = registerEvent[GuestMoved]()
	_ = registerEvent[GuestRemoved]()
	_ = registerEvent[GuestChanged]()
)

// Kind returns the name and version of the event in the record.
func (GuestAdded) Kind() string { return "guest-added/1" }

func (b GuestAdded) check(m *Meeting, _ time.Time) error {
	return firstError(
		errorOf(insertionIndex(m.Guests, b.Before)),
		m.checkNewID(b.ID),
		refuseIf(b.Person.IsZero(), ErrEmpty),
	)
}

func (b GuestAdded) apply(m *Meeting, _ Event) { m.Guests = insertBefore(m.Guests, b.Guest, b.Before) }

// Kind returns the name and version of the event in the record.
func (GuestMoved) Kind() string { return "guest-moved/1" }

func (b GuestMoved) check(m *Meeting, _ time.Time) error {
	return checkMove(m.Guests, b.Guest, b.Before)
}

func (b GuestMoved) apply(m *Meeting, _ Event) { m.Guests = moveBefore(m.Guests, b.Guest, b.Before) }

// Kind returns the name and version of the event in the record.
func (GuestRemoved) Kind() string { return "guest-removed/1" }

func (b GuestRemoved) check(m *Meeting, _ time.Time) error {
	return errorOf(requireByID(m.Guests, b.Guest))
}

func (b GuestRemoved) apply(m *Meeting, _ Event) { m.Guests = removeByID(m.Guests, b.Guest) }

// GuestChanged corrects a guest's name or office.
type GuestChanged struct {
	Guest
}

// Kind returns the name and version of the event in the record.
func (GuestChanged) Kind() string { return "guest-changed/1" }

func (b GuestChanged) check(m *Meeting, _ time.Time) error {
	g, err := requireByID(m.Guests, b.ID)
	if err != nil {
		return err
	}
	return firstError(refuseIf(b.Person.IsZero(), ErrEmpty), refuseIf(g == b.Guest, ErrNoChange))
}

func (b GuestChanged) apply(m *Meeting, _ Event) { *pointerByID(m.Guests, b.ID) = b.Guest }

// Role is the job of an officer of the meeting, such as chair or secretary.
type Role string

// The roles of officers. A Chair (chủ trì) need not be the organisation's head,
// and there may be several.
const (
	Chair      Role = "chair"
	Secretary  Role = "secretary"
	HeadTeller Role = "head-teller" // leads the tellers (Tổ trưởng Tổ kiểm phiếu)
	Teller     Role = "teller"      // counts votes (thành viên Tổ kiểm phiếu)

	Credentials Role = "credentials" // a congress's credentials panel (Ban thẩm tra tư cách đại biểu)
)

var roles = []Role{Chair, Secretary, Credentials, HeadTeller, Teller}

// Officer is a person with one role in running the meeting.
type Officer struct {
	ID     ID     `json:"id"`
	Role   Role   `json:"role"`
	Person Person `json:"person"`
}

// With returns the officers who have the given roles, grouped by role in the
// given order. An officer who is a member gets their name from the member list,
// where it may have been corrected since their appointment.
func (m *Meeting) With(roles ...Role) []Officer {
	var out []Officer
	for _, r := range roles {
		for _, o := range m.Officers {
			if o.Role == r {
				if u := m.memberByPersonName(o.Person.Name); u != nil {
					o.Person.Honorific, o.Person.Name = cmp.Or(o.Person.Honorific, u.Representative.Honorific), u.Name
				}
				out = append(out, o)
			}
		}
	}
	return out
}

// OfficerAdded appoints a person to a role.
type OfficerAdded struct {
	Officer
}

// OfficerRemoved removes an officer.
type OfficerRemoved struct {
	Officer ID `json:"officer"`
}

var (
	_ = registerEvent[OfficerAdded]("officer-added/2")
	_ = registerEvent[OfficerRemoved]()
	_ = registerEvent[OfficerChanged]("officer-changed/2")
	_ = registerEvent[OfficerMoved]()
)

// Kind returns the name and version of the event in the record. Version 2 adds
// the Credentials role.
func (b OfficerAdded) Kind() string { return versionedKind("officer-added", b.Role == Credentials) }

func (b OfficerAdded) check(m *Meeting, _ time.Time) error {
	return firstError(m.checkNewID(b.ID), checkOneOf(b.Role, roles...), refuseIf(b.Person.IsZero(), ErrEmpty))
}

func (b OfficerAdded) apply(m *Meeting, _ Event) { m.Officers = append(m.Officers, b.Officer) }

// Kind returns the name and version of the event in the record.
func (OfficerRemoved) Kind() string { return "officer-removed/1" }

func (b OfficerRemoved) check(m *Meeting, _ time.Time) error {
	return errorOf(requireByID(m.Officers, b.Officer))
}

func (b OfficerRemoved) apply(m *Meeting, _ Event) { m.Officers = removeByID(m.Officers, b.Officer) }

// OfficerChanged corrects an officer's name or role.
type OfficerChanged struct {
	Officer
}

// OfficerMoved changes an officer's place among those of the same role.
type OfficerMoved struct {
	Officer ID `json:"officer"`
	Before  ID `json:"before"`
}

// Kind returns the name and version of the event in the record.
func (b OfficerChanged) Kind() string { return versionedKind("officer-changed", b.Role == Credentials) }

func (b OfficerChanged) check(m *Meeting, _ time.Time) error {
	o, err := requireByID(m.Officers, b.ID)
	if err != nil {
		return err
	}
	return firstError(
		checkOneOf(b.Role, roles...),
		refuseIf(b.Person.IsZero(), ErrEmpty),
		refuseIf(o == b.Officer, ErrNoChange),
	)
}

func (b OfficerChanged) apply(m *Meeting, _ Event) { *pointerByID(m.Officers, b.ID) = b.Officer }

// Kind returns the name and version of the event in the record.
func (OfficerMoved) Kind() string { return "officer-moved/1" }

func (b OfficerMoved) check(m *Meeting, _ time.Time) error {
	return firstError(
		errorOf(requireByID(m.Officers, b.Officer)),
		errorOf(insertionIndex(m.Officers, b.Before)),
		refuseIf(b.Officer == b.Before, ErrNoChange),
	)
}

func (b OfficerMoved) apply(m *Meeting, _ Event) {
	m.Officers = moveBefore(m.Officers, b.Officer, b.Before)
}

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

// handOver records that the person named who takes the chair, unless that person already presides.
func (m *Meeting) handOver(who string, e Event) {
	if !name.Equal(who, m.Presiding()) {
		m.Handovers = append(m.Handovers, Handover{e.Occurred, m.currentItemID(), who})
	}
}

// resumeChair restores u as the presiding chair, and restores the signer from before u left. It
// does nothing unless u is present and is an [awaitedChair].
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

// personCalled returns the person with the name who, including their office from the meeting's
// lists. If no such person is listed, it parses who as an honorific, a name and an office.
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

// membersCalled returns the members whose own name, or whose attendee's name, equals who.
func (m *Meeting) membersCalled(who string) []*Unit {
	return filter(m.Units, func(u *Unit) bool {
		p := u.Attendee()
		return name.Equal(p.nameOrOffice(), who) || name.Equal(p.Called(), who) || name.Equal(u.Name, who)
	})
}

// IsAway reports whether the person with the given name is known not to have come. That is so for
// a member or representative who is marked absent or has sent a substitute, and for a guest
// who sent apologies. It returns false if a member with that name may be attending.
func (m *Meeting) IsAway(personName string) bool {
	isNamed := func(p Person) bool { return personName != "" && name.Equal(p.nameOrOffice(), personName) }
	staysAway := func(u *Unit) bool { return (u.isMarkedAway() || !u.Substitute.IsZero()) && isNamed(u.Sent()) }
	mayAttend := func(u *Unit) bool { return !u.isMarkedAway() && isNamed(u.Attendee()) }
	apologised := func(g Guest) bool { return m.participation[g.ID].Channel == ByApology && isNamed(g.Person) }
	isListedAway := slices.ContainsFunc(m.Units, staysAway) || slices.ContainsFunc(m.Guests, apologised)
	return isListedAway && !slices.ContainsFunc(m.Units, mayAttend)
}

// nameOrOffice returns the name of p, or the office by which p is known instead.
func (p Person) nameOrOffice() string { return cmp.Or(p.Name, p.Office) }

// isMarkedAway reports whether u is marked absent, with or without apologies.
func (u *Unit) isMarkedAway() bool { return u.Status == Excused || u.Status == Absent }

// OfficersAttending is like [Meeting.With], but omits the officers for whom [Meeting.IsAway] is true.
func (m *Meeting) OfficersAttending(roles ...Role) []Officer {
	return slices.DeleteFunc(m.With(roles...), m.IsOfficerAway)
}

// IsOfficerAway is [Meeting.IsAway] for an officer, who may be known only by their office.
func (m *Meeting) IsOfficerAway(o Officer) bool { return m.IsAway(o.Person.nameOrOffice()) }

// MemberUnlisted removes a member who was listed by mistake, during the meeting. It is allowed
// until the first vote opens, unless the member is an officer or has taken part in the business.
type MemberUnlisted struct {
	Unit ID `json:"unit"`
}

var _ = registerEvent[MemberUnlisted]()

// Kind returns the name and version of the event in the record.
func (MemberUnlisted) Kind() string { return "member-unlisted/1" }

func (b MemberUnlisted) check(m *Meeting, _ time.Time) error {
	u, err := m.requireMember(b.Unit)
	if err != nil {
		return err
	}
	isOfficer := slices.ContainsFunc(m.Officers, func(o Officer) bool { return m.belongsTo(o.Person, u) })
	joinedOrResigned := u.Joined != nil || u.Resigned != nil
	tookPart := isOfficer || m.hasBusinessOf(u.ID) || u.Signed || joinedOrResigned
	return firstError(
		refuseIf(m.Phase() != Running, ErrNotRunning),
		m.checkMemberRemoval(u.ID, len(m.Rounds) > 0 || tookPart),
	)
}

func (b MemberUnlisted) apply(m *Meeting, e Event) { UnitRemoved(b).apply(m, e) }

// PledgeWitnessNamed names the person who signs the pledge as its witness.
type PledgeWitnessNamed struct {
	Who string `json:"who"` // empty to remove the witness
}

var _ = registerEvent[PledgeWitnessNamed]()

// Kind returns the name and version of the event in the record.
func (PledgeWitnessNamed) Kind() string { return "pledge-witness-named/1" }

func (b PledgeWitnessNamed) check(m *Meeting, _ time.Time) error {
	return refuseIf(b.Who == m.PledgeWitness, ErrNoChange)
}

func (b PledgeWitnessNamed) apply(m *Meeting, _ Event) { m.PledgeWitness = b.Who }
