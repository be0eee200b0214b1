package meeting

import (
	"cmp"
	"slices"
	"strings"
	"time"

	"thuky/meeting/name"
)

func (b nextMeetingBuilder) nextMembers() []NewUnit {
	out, offices := make([]NewUnit, len(b.last.Units)), b.electedOffices()
	for i, u := range b.last.Units {
		out[i] = NewUnit{ID: u.ID, Name: u.Name, Representative: b.nextRepresentative(u, offices)}
	}
	return out
}

// nextOfficers returns the chairs and secretaries of the next meeting. The
// organisation's new head becomes the first chair, replacing the outgoing head.
// Tellers are omitted, because each meeting elects its own.
func (b nextMeetingBuilder) nextOfficers() []Officer {
	withOriginalOfficers := *b.last // a copy, so that Meeting.With uses the members' current names
	withOriginalOfficers.Officers = b.prepared.Officers
	chairs, offices := withOriginalOfficers.With(Chair), b.electedOffices()
	if head := b.nextChair(); !head.IsZero() {
		if len(chairs) == 1 { // a sole chair was the outgoing head or a stand-in
			chairs = nil
		}
		chairs = slices.DeleteFunc(chairs, func(o Officer) bool {
			return o.Person.sameAs(head) || b.isOutgoingLeader(o.Person)
		})
		chairs = slices.Insert(chairs, 0, Officer{Role: Chair, Person: head})
	}
	out := append(chairs, withOriginalOfficers.With(Secretary)...)
	for i := range out {
		out[i].ID = b.newID()
	}
	return slices.DeleteFunc(b.withSuccessors(out, offices), func(o Officer) bool { return b.hasResigned(o.Person) })
}

// withSuccessors returns officers as they are after the elections to offices. It reuses the slice.
func (b nextMeetingBuilder) withSuccessors(officers []Officer, offices []electedOffice) []Officer {
	for _, o := range offices {
		officers = slices.DeleteFunc(officers, o.unseatsOfficer)
	}
	for i, o := range officers {
		officers[i].Person = b.officerSuccessor(o.Person, offices)
	}
	for _, o := range offices {
		officers = b.withElectedOfficer(officers, o)
	}
	return officers
}

// rolesOfOffices maps the search key of an elected office to its role at a meeting.
var rolesOfOffices = map[string]Role{
	"secretary": Secretary, "honorary secretary": Secretary, "hon secretary": Secretary, "thu ky": Secretary,
	"chair": Chair, "chairman": Chair, "chairwoman": Chair, "chairperson": Chair,
}

// withElectedOfficer returns officers with the winner of an election as the first chair
// or secretary, if the office is one of those.
func (b nextMeetingBuilder) withElectedOfficer(officers []Officer, office electedOffice) []Officer {
	if office.isVacant() { // an earlier meeting may have elected the officer
		return slices.DeleteFunc(officers, office.unseatsOfficer)
	}

	role := office.role()
	winner := Person{Name: office.holders[0].Name, Office: office.name}
	if u := findFunc(b.last.Units, office.isHeldBy); u != nil {
		winner = b.personAttendingNextMeetingFor(u, []electedOffice{office})
	}
	isWinner := func(o Officer) bool { return o.Role == role && o.Person.sameAs(winner) }
	if role == "" || slices.ContainsFunc(officers, isWinner) {
		return officers
	}
	at := slices.IndexFunc(officers, func(o Officer) bool { return o.Role == role })
	if at < 0 {
		return append(officers, Officer{ID: b.newID(), Role: role, Person: winner})
	}
	officers[at].Person = winner
	return officers
}

// hasResigned reports whether p is a member who resigned. It recognises a
// renamed member by the name from before or after the last meeting.
func (b nextMeetingBuilder) hasResigned(p Person) bool {
	original := b.prepared.memberByPersonName(p.Name)
	return slices.ContainsFunc(b.resignedMembers, func(u *Unit) bool {
		return name.Equal(u.Name, p.Name) || (original != nil && original.ID == u.ID)
	})
}

// nextChair returns the person who will lead the organisation at the next
// meeting. If a member organisation was elected to lead, this is its
// representative. If no leader is recorded, it is the individual member with
// the leader's job title, such as "Chair".
func (b nextMeetingBuilder) nextChair() Person {
	head := b.nextLeaderAndDeputies().Head
	for _, u := range b.last.Units {
		next := b.personAttendingNextMeetingFor(u, b.electedOffices())
		if head.IsZero() && u.isPerson && name.Equal(next.Office, b.last.Info.Head) {
			return next
		}
		if name.Equal(u.Name, head.Name) && !u.Sent().IsZero() {
			return b.personAttendingNextMeetingFor(u, b.electedOffices())
		}
	}
	return head
}

// isOutgoingLeader reports whether p led the organisation until now. That is
// true if the last meeting's record names p as the leader. It is also true if
// p's job title contains the leader's title, such as "chair".
func (b nextMeetingBuilder) isOutgoingLeader(p Person) bool {
	if now := b.last.ClusterHeads; now != nil && !now.Head.IsZero() && p.sameAs(now.Head) {
		return true
	}
	head, deputy := name.Search(b.last.Info.Head), name.Search(b.last.Info.Deputy)
	return strings.Contains(strings.ReplaceAll(name.Search(p.Office), deputy, ""), head)
}

// sameAs reports whether two values appear to describe the same person. It
// compares their names, or their offices if neither has a name.
func (p Person) sameAs(other Person) bool {
	if p.Name == "" && other.Name == "" {
		return name.Equal(p.Office, other.Office)
	}
	return name.Equal(p.Name, other.Name)
}

// nextLeaderAndDeputies returns the organisation's leader and deputy leaders
// for the next meeting. They are the people who were announced or elected at
// the last meeting. If nobody was, the current leaders stay, provided that both
// meetings are in the same year. Anyone who resigned, or who stood for their
// seat and saw it left vacant, is omitted.
func (b nextMeetingBuilder) nextLeaderAndDeputies() (heads ClusterHeads) {
	next, now := b.last.NextHeads(), b.last.ClusterHeads
	switch {
	case next != nil:
		heads = ClusterHeads{next.Head, next.Deputies}
	case now != nil && b.nextYear() == b.lastYear():
		heads = ClusterHeads{now.Head, now.Deputies}
	}

	hasLeft := func(p Person, office string) bool {
		unseats := func(o electedOffice) bool { return name.Equal(o.name, office) && o.rejects(p.Name) }
		return b.hasResigned(p) || (next == nil && slices.ContainsFunc(b.electedOffices(), unseats))
	}
	if hasLeft(heads.Head, b.last.Info.Head) {
		heads.Head = Person{}
	}
	heads.Deputies = slices.DeleteFunc(slices.Clone(heads.Deputies), func(p Person) bool {
		return p.IsZero() || hasLeft(p, b.last.Info.Deputy)
	})
	return heads
}

// electedOffice holds the name of a post, such as treasurer, and the people who
// were elected to it.
type electedOffice struct {
	name     string
	holders  []Candidate
	rejected []string // the names of those who stood, if the meeting left the post vacant
}

func (o electedOffice) isVacant() bool { return len(o.holders) == 0 }

// role returns the role that the holder of the office has at a meeting, or "" if there is none.
func (o electedOffice) role() Role {
	return rolesOfOffices[strings.TrimPrefix(name.Search(o.name), "election of ")]
}

// rejects reports whether the named person stood for the office, and the meeting left it vacant.
func (o electedOffice) rejects(person string) bool {
	return slices.ContainsFunc(o.rejected, func(stood string) bool { return name.Equal(stood, person) })
}

// unseatsOfficer reports whether x was chair or secretary by virtue of the office, and was rejected for it.
func (o electedOffice) unseatsOfficer(x Officer) bool {
	return o.rejects(x.Person.Name) && (x.Role == o.role() || name.Equal(x.Person.Office, o.name))
}

// isHeldBy reports whether the member u was elected to the office.
func (o electedOffice) isHeldBy(u *Unit) bool {
	return slices.ContainsFunc(o.holders, func(c Candidate) bool {
		return c.Unit == u.ID || (c.Unit == "" && name.Equal(c.Name, u.Name))
	})
}

// electedOffices returns the posts that were filled by election at the last meeting or
// since, each with its latest holders.
func (b nextMeetingBuilder) electedOffices() []electedOffice {
	offices := b.last.electedOffices()
	for _, m := range b.since {
		for _, o := range m.electedOffices() {
			for i, c := range o.holders {
				if b.last.Unit(c.Unit) == nil { // only the name can identify the member
					o.holders[i].Unit = ""
				}
			}
			isReplaced := func(earlier electedOffice) bool { return !o.isVacant() && name.Equal(earlier.name, o.name) }
			offices = append(slices.DeleteFunc(offices, isReplaced), o)
		}
	}
	return offices
}

// electedOffices returns the posts, such as chair, that the meeting
// filled or vacated by election. It skips elections with several seats, such as for a
// committee, unless they elect deputies. It returns nil if the meeting's
// members are organisations rather than people.
func (m *Meeting) electedOffices() []electedOffice {
	if !m.Info.conventions().membersArePersons {
		return nil
	}
	var out []electedOffice
	for _, e := range m.Elections {
		own := e.Rule.Quota == 1 || name.Equal(e.Name, m.Info.Deputy)
		if e.Office == Award || !own {
			continue
		}

		o := electedOffice{name: name.Capitalise(strings.TrimPrefix(e.Name, "Bầu ")), holders: m.Winners(e)}
		o.name = cmp.Or(byElectionDocumentName(o.name), o.name)
		if o.isVacant() {
			o.rejected = m.candidatesForVacantSeat(e)
		}
		if !o.isVacant() || o.rejected != nil {
			out = append(out, o)
		}
	}
	return out
}

// candidatesForVacantSeat returns the names of those who stood in any round of e, if the meeting chose to
// leave its seat vacant. It returns nil for a postponed or undecided election, which unseats nobody.
func (m *Meeting) candidatesForVacantSeat(e *Election) (names []string) {
	rounds := m.DeclaredOn(e)
	leftSeatVacant := func(r *Round) bool { return r.Settlement != nil && r.Settlement.Way == LeaveOpen }
	if !slices.ContainsFunc(rounds, leftSeatVacant) {
		return nil
	}

	for _, r := range rounds {
		for _, c := range r.Candidates {
			if u := m.Unit(c.Unit); u != nil { // the member may have been renamed since
				c.Name = u.Name
			}
			names = append(names, c.Name)
		}
	}
	return names
}

// nextRepresentative returns the name and job title to list for the member u at
// the next meeting. If u was just elected to one of the given offices, such as
// Treasurer, the office becomes their job title. If someone else won the office
// that u held, or u was rejected for it, the job title is cleared.
func (b nextMeetingBuilder) nextRepresentative(u *Unit, offices []electedOffice) Person {
	p := u.Representative
	won := slices.IndexFunc(offices, func(o electedOffice) bool { return o.isHeldBy(u) })
	if won >= 0 {
		p.Office = cmp.Or(b.jobTitleOfWinner(offices[won]), p.Office)
	}

	for _, o := range offices[won+1:] {
		wentToOther := won < 0 && !o.isVacant()
		if name.Equal(o.name, p.Office) && (wentToOther || o.rejects(u.Name)) {
			p.Office = ""
		}
	}
	return p
}

// jobTitleOfWinner returns the job title that an election to o gives. A by-election adds a deputy beside
// any others. For any other by-election it returns "", because the name may be that of a committee.
func (b nextMeetingBuilder) jobTitleOfWinner(o electedOffice) string {
	post, isByElection := CutByElection(o.name)
	if isByElection && !strings.HasPrefix(name.Fold(post), "phó ") {
		return ""
	}
	return name.Capitalise(post)
}

// officerSuccessor returns who replaces p as a chair or secretary at the next
// meeting: the member who was just elected to p's office. If nobody was, it
// returns p with an up-to-date job title.
func (b nextMeetingBuilder) officerSuccessor(p Person, offices []electedOffice) Person {
	for _, o := range offices {
		if !name.Equal(o.name, p.Office) {
			continue
		}
		for _, u := range b.last.Units {
			if o.isHeldBy(u) {
				return b.personAttendingNextMeetingFor(u, offices)
			}
		}
	}
	for _, u := range b.last.Units {
		now := b.personAttendingNextMeetingFor(u, offices)
		if u.isPerson && name.Equal(u.Name, p.Name) && now.Office != u.Sent().Office {
			return now
		}
	}
	return p
}

// personAttendingNextMeetingFor returns the person who will attend the next
// meeting for the member u, with their job title updated after the elections to
// offices.
func (b nextMeetingBuilder) personAttendingNextMeetingFor(u *Unit, offices []electedOffice) Person {
	next := *u
	next.Representative = b.nextRepresentative(u, offices)
	return next.Sent()
}

// EventsToSeatElected returns the event payloads that give the planned meeting m the officers
// whom the given meetings, oldest first, elected in public. It ignores a meeting whose last result
// is older than the officers of m. It returns nil if nobody would change.
func (m *Meeting) EventsToSeatElected(held []*Meeting, id func() ID) (bodies []Body) {
	b, chosen := nextMeetingBuilder{last: m, newID: id}, m.lastRecorded(choosesOfficers)
	for _, other := range held {
		concernsVote := func(body Body) bool { return other.RoundOf(body) != nil || other.StartsBusiness(body) }
		if len(other.Elections) > 0 && other.lastRecorded(concernsVote).After(chosen) {
			b.since = append(b.since, other.Public())
		}
	}
	offices := b.electedOffices()
	for _, u := range m.Units {
		if next := b.nextRepresentative(u, offices); next != u.Representative {
			bodies = append(bodies, UnitChanged{NewUnit{ID: u.ID, Name: u.Name, Representative: next}})
		}
	}
	return slices.Concat(bodies, b.eventsToReplaceOfficers(offices), b.eventsToReplaceHeads())
}

func choosesOfficers(b Body) bool {
	switch b.(type) {
	case Created, OfficerChanged:
		return true
	}
	return false
}

// lastRecorded returns when the last matching event in force was recorded, or zero if there is none.
func (m *Meeting) lastRecorded(matches func(Body) bool) time.Time {
	for _, s := range slices.Backward(m.InForce()) {
		if matches(s.Body) {
			return s.Event.At
		}
	}
	return time.Time{}
}

// eventsToReplaceOfficers returns the event payloads that make the holders of offices the
// chairs and secretaries of b.last.
func (b nextMeetingBuilder) eventsToReplaceOfficers(offices []electedOffice) (bodies []Body) {
	old := b.last.With(Chair, Secretary)
	for i, o := range b.withSuccessors(slices.Clone(old), offices) {
		switch {
		case i >= len(old):
			bodies = append(bodies, OfficerAdded{o})
		case !o.Person.sameAs(old[i].Person):
			bodies = append(bodies, OfficerChanged{o})
		}
	}
	return bodies
}

// eventsToReplaceHeads returns the event payload, if any is needed, that replaces the leader of
// b.last with the one who was elected since. The old leader would otherwise chair later meetings.
func (b nextMeetingBuilder) eventsToReplaceHeads() []Body {
	for _, m := range slices.Backward(b.since) {
		switch next, now := m.NextHeads(), b.last.ClusterHeads; {
		case next == nil || next.Head.IsZero():
		case now == nil || now.Head.sameAs(next.Head):
			return nil
		default:
			return []Body{ClusterHeadsNamed{ClusterHeads{next.Head, next.Deputies}}}
		}
	}
	return nil
}
