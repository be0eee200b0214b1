package meeting

import (
	"cmp"
	"slices"
	"strings"
	"time"
	"unicode"
	"unicode/utf8"

	"thuky/meeting/lang"
	"thuky/meeting/name"
)

// Participant is a person at a meeting, with their honorific, name and job
// title, and the member organisation that they represent.
// [Meeting.PersonAsNamedInDocuments] returns the form in which documents name
// them.
type Participant struct {
	Person
	Unit  string // the member organisation that they attend for; may be empty
	Guest bool   // they are not of the organisation that meets
}

// Participant returns the person who attends the meeting as the member u. If u
// is an organisation, this person is its representative.
func (u *Unit) Participant() Participant { return u.asRepresentedBy(u.Attendee()) }

// asRepresentedBy returns a Participant for the person p, who attends on behalf
// of the member u, such as a company. Participant.Unit is set to u's name. It
// is left empty if u is an individual or has the same name as p.
func (u *Unit) asRepresentedBy(p Person) Participant {
	if u.isPerson || strings.EqualFold(p.Name, u.Name) {
		return Participant{Person: p}
	}
	return Participant{Person: p, Unit: u.Name}
}

// LookUpParticipant looks p up by name among the meeting's attendees, guests and
// officers, and fills in missing details such as the job title. It returns p
// unchanged unless exactly one person matches. If p has a job title, that must
// match too, because p may be a namesake. In Vietnamese, a job title that
// includes the unit matches a representative too, but only their honorific is
// filled in.
func (m *Meeting) LookUpParticipant(p Person) Participant {
	hasName := func(name string) bool { return strings.EqualFold(name, p.Name) }
	listed, ok := m.findParticipant(p.Name, hasName, func(x Person) bool {
		return p.Office == "" || strings.EqualFold(x.Office, p.Office)
	})
	if !ok {
		p.Honorific = cmp.Or(p.Honorific, m.honorificOfRepresentative(p))
		return Participant{Person: p}
	}
	listed.Honorific = cmp.Or(p.Honorific, listed.Honorific)
	return listed
}

// FindParticipantByName returns the attendee, guest or officer with the given name,
// and reports whether exactly one matches. The name may include the person's
// honorific, or both their honorific and job title.
func (m *Meeting) FindParticipantByName(text string) (p Participant, unique bool) {
	return m.findParticipant(text, isNameIn(text), func(p Person) bool {
		return text == p.Name || strings.EqualFold(text, p.Called()) || strings.EqualFold(text, p.String())
	})
}

// indexPeopleOf lets [Meeting.membersNamedIn] find u by its present names.
func (m *Meeting) indexPeopleOf(u *Unit) {
	m.cardsByName.Add(u.foldedName, u.Card)
	for _, p := range []Person{u.Representative, u.Substitute} {
		if p.Name != "" {
			m.cardsByName.Add(name.Recorded(p.Name), u.Card)
		}
	}
}

// membersNamedIn returns, in order, the members whose name, representative or substitute occurs in
// text in any case. Their earlier names count too, so the index needs no removals.
func (m *Meeting) membersNamedIn(text string) (members []*Unit) {
	cards := m.cardsByName.In(name.Recorded(text))
	slices.Sort(cards)

	// The members are in the order of their cards. Some may have been removed.
	byCard := func(u *Unit, card CardNumber) int { return cmp.Compare(u.Card, card) }
	for _, card := range slices.Compact(cards) {
		if at, found := slices.BinarySearchFunc(m.Units, card, byCard); found {
			members = append(members, m.Units[at])
		}
	}
	return members
}

// findParticipant returns the first person whom both functions accept, and
// reports whether there is exactly one. hasName must accept only names that
// occur in text, in any case. It ignores people without a name. It
// searches the members' representatives and substitutes, then the guests, then
// the officers, and stops at the first group with a match.
func (m *Meeting) findParticipant(
	text string, hasName func(string) bool, match func(Person) bool,
) (first Participant, unique bool) {
	var found []Participant
	add := func(p Participant) {
		if p.Name != "" && hasName(p.Name) && match(p.Person) && !slices.Contains(found, p) {
			found = append(found, p)
		}
	}
	for _, u := range m.membersNamedIn(text) {
		add(u.asRepresentedBy(u.Sent()))
		add(u.asRepresentedBy(u.Substitute))
	}
	if len(found) == 0 {
		for _, g := range m.Guests {
			add(Participant{Person: g.Person, Guest: true})
		}
	}
	if len(found) == 0 {
		for _, o := range m.Officers {
			add(Participant{Person: o.Person})
		}
	}
	return cmp.Or(found...), len(found) == 1
}

// PersonAsNamedInDocuments returns the name and titles that the meeting's
// documents use for the participant p. The honorific follows the house style.
// If p represents a member organisation, the organisation's name follows p's
// job title.
//
// Use [Person.String] on the result for the full name and titles, or
// [Person.Called] for a short form.
func (m *Meeting) PersonAsNamedInDocuments(p Participant) Person {
	person := m.WithOrganisationInJobTitle(p)
	address := m.HouseStyle.Address
	isOutsider := address == Teachers && p.Guest
	if address == AsEntered || p.Name == "" || isOutsider || m.isMemberOrganisation(p.Name) {
		return person
	}
	if typed := typedHonorific(person.Name); typed != "" && person.Honorific == "" {
		person.Honorific, person.Name = strings.TrimSpace(typed), person.Name[len(typed):]
	}
	person.Honorific = address.honorificToPrint(person.Honorific)
	if title := name.LeadingAcademicTitles(person.Name); title != "" && address == Comrades { // not "đồng chí TS. An"
		person.Honorific, person.Name = strings.TrimSpace(title), person.Name[len(title):]
	}
	return person
}

// typedHonorific returns the Vietnamese honorific that starts fullName, as it was typed
// and with its space. It returns "" if there is none, or if no name follows.
func typedHonorific(fullName string) string {
	if _, rest := name.VietnameseHonorifics.Cut(fullName); rest != "" {
		return strings.TrimSuffix(fullName, rest)
	}
	return ""
}

// isMemberOrganisation reports whether memberName belongs to a member that is
// an organisation, not a person. Such a member can be elected to an office, but
// takes no honorific.
func (m *Meeting) isMemberOrganisation(memberName string) bool {
	return !m.Info.conventions().membersArePersons && m.nameCounts[name.Recorded(memberName)] > 0
}

// WithOrganisationInJobTitle returns p with the name of the member organisation
// that they represent added to their job title. It adds nothing if the job
// title already names that organisation, or if p has no name.
func (m *Meeting) WithOrganisationInJobTitle(p Participant) Person {
	position, others, hasOthers := strings.Cut(p.Office, ", ")
	switch {
	case p.Unit == "" || p.Name == "" || strings.Contains(name.Fold(p.Office), name.Fold(p.Unit)):
	case p.Office == "":
		p.Office = cmp.Or(m.jobTitleAsOfficer(p), p.Unit)
	case !m.Info.conventions().unitContinuesPosition:
		p.Office += ", " + p.Unit
	case hasOthers:
		p.Office = joinJobTitleAndOrganisation(position, p.Unit) + ", " + others
	default:
		p.Office = joinJobTitleAndOrganisation(position, p.Unit)
	}
	return p.Person
}

// jobTitleAsOfficer returns the job title with which the representative p is listed as an officer.
// It returns "" unless that title names their organisation, because the officer may be a namesake.
func (m *Meeting) jobTitleAsOfficer(p Participant) string {
	for _, o := range m.Officers {
		if o.Person.Name == p.Name && strings.HasSuffix(name.Fold(o.Person.Office), name.Fold(p.Unit)) {
			return o.Person.Office
		}
	}
	return ""
}

// joinJobTitleAndOrganisation joins a Vietnamese job title and the name of an
// organisation. If they overlap, the shared words appear once: "Chánh Thanh
// tra" and "Thanh tra Bộ" give "Chánh Thanh tra Bộ".
//
// If the job title already names the organisation, perhaps abbreviated as in
// "Vụ trưởng Vụ PLQT", it is returned unchanged.
func joinJobTitleAndOrganisation(jobTitle, organisation string) string {
	before, after := strings.Fields(jobTitle), strings.Fields(organisation)
	for shared := min(len(before), len(after)); shared > 0; shared-- {
		if slices.EqualFunc(before[len(before)-shared:], after[:shared], strings.EqualFold) {
			return strings.Join(append(before, after[shared:]...), " ")
		}
	}
	for i := 1; i < len(before) && len(after) > 0; i++ {
		initial, _ := utf8.DecodeRuneInString(before[i])
		if before[i-1] == after[0] && unicode.IsUpper(initial) {
			return jobTitle
		}
	}
	return jobTitle + " " + organisation
}

// FormOfAddress is the way in which an organisation's documents address people.
type FormOfAddress string

// The forms of address. Civil and Teachers depend on a person's gender, so they
// leave an honorific unchanged unless it shows the gender.
const (
	AsEntered   FormOfAddress = ""         // each person has the honorific that was entered
	Civil       FormOfAddress = "civil"    // ông, bà
	Comrades    FormOfAddress = "comrades" // đồng chí
	Teachers    FormOfAddress = "teachers" // thầy, cô; guests keep their honorifics
	NoHonorific FormOfAddress = "none"
)

// FormsOfAddress returns every FormOfAddress, the default first.
func FormsOfAddress() []FormOfAddress {
	return []FormOfAddress{AsEntered, Civil, Comrades, Teachers, NoHonorific}
}

// genderedHonorifics maps an entered honorific to its equivalent in each form of
// address that depends on gender.
var genderedHonorifics = map[FormOfAddress]map[string]string{
	Civil:    {"thầy": "ông", "anh": "ông", "cô": "bà", "chị": "bà"},
	Teachers: {"ông": "thầy", "anh": "thầy", "bà": "cô", "chị": "cô"},
}

// honorificToPrint converts the honorific that the user entered, such as "Mr",
// to the one printed under this form of address. For example, [Comrades] always
// gives "đồng chí" (comrade), and [NoHonorific] always gives "". The entered
// honorific may be empty.
func (a FormOfAddress) honorificToPrint(entered string) string {
	switch a {
	case Comrades:
		return "đồng chí"
	case NoHonorific:
		return ""
	}
	return cmp.Or(genderedHonorifics[a][strings.ToLower(entered)], entered)
}

// PeopleLackingHonorific returns the officers, guests and representatives whom
// documents would name without an honorific, although readers expect one. Each
// person appears once. A representative's job title includes their unit, which
// tells namesakes apart.
//
// Vietnamese documents give an honorific to everyone or to nobody, and those of
// a conference of organisations give one to everyone. The result is nil for
// English documents, and if the house style decides every honorific.
func (m *Meeting) PeopleLackingHonorific() (lacking []Person) {
	rules, address := m.Info.conventions(), m.HouseStyle.Address
	if !rules.usesHonorifics || address == Comrades || address == NoHonorific {
		return nil
	}
	expected, seen := !rules.membersArePersons, map[Person]bool{}
	for _, participant := range m.PeopleNamedInFull() {
		switch p := m.WithOrganisationInJobTitle(participant); {
		case p.Name == "" || seen[p] || m.isMemberOrganisation(p.Name):
		case p.Honorific != "" || typedHonorific(p.Name) != "":
			expected = true
		default:
			lacking, seen[p] = append(lacking, p), true
		}
	}
	if !expected {
		return nil
	}
	return lacking
}

// PeopleNamedInFull returns the people whom documents name with their honorific
// and job title: the officers, the guests and the representatives of
// organisations. Someone with several roles appears several times.
func (m *Meeting) PeopleNamedInFull() (people []Participant) {
	for _, o := range m.With(roles...) {
		people = append(people, m.LookUpParticipant(o.Person))
	}
	for _, g := range m.Guests {
		people = append(people, Participant{Person: g.Person, Guest: true})
	}
	for _, u := range m.Units {
		if !u.isPerson && u.Substitute.IsZero() {
			people = append(people, u.Participant())
		}
	}
	return people
}

// EventsAddingHonorifics returns the event payloads that give people the chosen
// honorifics. The keys of chosen come from [Meeting.PeopleLackingHonorific]. The
// events change every entry for such a person in the lists of officers, guests
// and representatives, but never replace an honorific.
func (m *Meeting) EventsAddingHonorifics(chosen map[Person]string) (changes []Body) {
	add := func(entry *Person, who Participant) (changed bool) {
		if entry.Honorific != "" {
			return false
		}
		entry.Honorific = chosen[m.WithOrganisationInJobTitle(who)]
		return entry.Honorific != ""
	}
	for _, o := range m.With(roles...) {
		if add(&o.Person, m.LookUpParticipant(o.Person)) {
			changes = append(changes, OfficerChanged{Officer: o})
		}
	}
	for _, g := range m.Guests {
		if add(&g.Person, Participant{Person: g.Person}) {
			changes = append(changes, GuestChanged{Guest: g})
		}
	}
	for _, u := range m.Units {
		if member := u.NewUnit; add(&member.Representative, u.asRepresentedBy(u.Representative)) {
			changes = append(changes, UnitChanged{NewUnit: member})
		}
	}
	return changes
}

// honorificOfRepresentative returns the honorific of the representative who has
// the name of p, and whose job title and unit together make up the job title of
// p. It returns "" if there is no such representative, or if documents need no
// honorifics.
func (m *Meeting) honorificOfRepresentative(p Person) string {
	if p.Name == "" || !m.Info.conventions().usesHonorifics {
		return ""
	}
	at := slices.IndexFunc(m.Units, func(u *Unit) bool {
		return u.Representative.Name == p.Name &&
			strings.EqualFold(m.WithOrganisationInJobTitle(u.asRepresentedBy(u.Representative)).Office, p.Office)
	})
	if at < 0 {
		return ""
	}
	return m.Units[at].Representative.Honorific
}

// Channel is how a person attends a meeting, such as in the room or by video.
type Channel string

// The ways of attending. The zero value is attendance in the room.
const (
	InRoom      Channel = ""
	ByTelephone Channel = "telephone"
	ByVideo     Channel = "video"

	// ByApology is for a guest who sent apologies instead of attending. A
	// member who does so has the status Excused.
	ByApology Channel = "apology"
)

// Participation describes how a member or guest takes part: whether they attend
// in the room or remotely, and in which group, such as "Staff". It can also
// mark a member as having no vote.
//
// The zero value means in the room and in no group. A member then has a vote.
type Participation struct {
	Channel Channel `json:"channel,omitempty"`
	Group   string  `json:"group,omitempty"`   // such as "Staff" or "Committee"
	NoVote  bool    `json:"no_vote,omitempty"` // for a member only, such as an associate (đảng viên dự bị)
	Excuse  string  `json:"excuse,omitempty"`  // why a member is absent, such as "illness"; unused if they attend
}

// Participation returns how the member or guest with the given ID takes part.
func (m *Meeting) Participation(memberOrGuestID ID) Participation {
	return m.participation[memberOrGuestID]
}

// ReasonForAbsence returns the reason that the member u gave for being absent.
// It returns "" unless u has the status Excused.
func (m *Meeting) ReasonForAbsence(u *Unit) string {
	if u.Status != Excused {
		return ""
	}
	return m.participation[u.ID].Excuse
}

// HasVote reports whether the member u has a vote. A member without one never
// counts towards the quorum, a majority or the ballot papers.
func (m *Meeting) HasVote(u *Unit) bool {
	return m.participation == nil || !m.participation[u.ID].NoVote // even a nil map is slow in a long list
}

// isInGroup reports whether the member u belongs to the group with the given
// name, such as "Committee".
func (m *Meeting) isInGroup(u *Unit, group string) bool {
	own := m.participation[u.ID].Group
	return own != "" && name.Equal(own, group)
}

// WithVotersOnly returns a shallow copy of the meeting without the members who
// have no vote. The copy must not be modified.
func (m *Meeting) WithVotersOnly() *Meeting {
	return m.LeavingOut(func(u *Unit) bool { return !m.HasVote(u) })
}

// GuestsAttending returns the guests who did not send apologies, in order of
// precedence.
func (m *Meeting) GuestsAttending() []Guest {
	return filter(m.Guests, func(g Guest) bool { return m.participation[g.ID].Channel != ByApology })
}

// PersonParticipation pairs the ID of a member or guest with details of their
// attendance, such as whether they are in the room and whether they have a
// vote.
type PersonParticipation struct {
	ID ID `json:"id"`
	Participation
}

// ParticipationSet is the event payload that sets how some members or guests
// take part, such as by video or without a vote. It replaces the earlier
// [Participation] of each person listed.
type ParticipationSet struct {
	People []PersonParticipation `json:"people"`
	With   bool                  `json:"with,omitempty"` // undone together with the previous event
}

var _ = registerEvent[ParticipationSet]()

// Kind returns the type name and version under which this event is stored,
// "participation-set/1". It appends a feature if anyone in b has an excuse.
func (b ParticipationSet) Kind() string {
	hasExcuse := slices.ContainsFunc(b.People, func(p PersonParticipation) bool { return p.Excuse != "" })
	return eventKindWithFeatures("participation-set/1", wordsFeature.asSliceIf(hasExcuse))
}

func (b ParticipationSet) isUndoneWithPreviousEvent() bool { return b.With }

func (b ParticipationSet) check(m *Meeting, _ time.Time) error {
	if err := firstError(refuseIf(len(b.People) == 0, ErrEmpty), b.checkCanApplyOnLoad(m)); err != nil {
		return err
	}
	changes := false
	for _, p := range b.People {
		old := m.participation[p.ID]
		if old.NoVote != p.NoVote {
			if err := m.checkRightToVoteMayChange(m.Unit(p.ID)); err != nil {
				return err
			}
		}
		changes = changes || old != p.Participation
	}
	return refuseIf(!changes, ErrNoChange)
}

// checkRightToVoteMayChange returns an error if the right to vote of the member
// u cannot be granted or removed now. The right cannot change while any vote is
// open. Nor can it change once u has been among the voters in a vote whose
// result was declared.
func (m *Meeting) checkRightToVoteMayChange(u *Unit) error {
	tookPart := func(r *Round) bool { return r.State == Declared && slices.Contains(r.Electorate, u.ID) }
	return firstError(
		refuseIf(len(m.OpenRounds()) > 0, ErrVoteUnderWay),
		refuseIf(slices.ContainsFunc(m.Rounds, tookPart), ErrAlreadyVoted, u.Name),
	)
}

func (b ParticipationSet) checkCanApplyOnLoad(m *Meeting) error {
	for _, p := range b.People {
		isMember := m.Unit(p.ID) != nil
		err := firstError(
			checkOneOf(p.Channel, InRoom, ByTelephone, ByVideo, ByApology),
			refuseIf(!isMember && indexByID(m.Guests, p.ID) < 0, ErrUnknown, p.ID),
			refuseIf(isMember && p.Channel == ByApology, ErrRange, p.Channel),
			refuseIf(!isMember && (p.NoVote || p.Excuse != ""), ErrRange, p.ID),
		)
		if err != nil {
			return err
		}
	}
	return nil
}

func (b ParticipationSet) apply(m *Meeting, _ Event) {
	if m.participation == nil {
		m.participation = map[ID]Participation{}
	}
	for _, p := range b.People {
		m.participation[p.ID] = p.Participation
	}
}

// eventsToCopyAttendanceSettings returns the event payloads that copy
// attendance settings to the next meeting. These settings are the list of
// members without a vote, group headings such as "Staff", the total membership,
// and who counts towards the quorum. Figures for a single meeting, such as the
// number present, are not copied.
func (b nextMeetingBuilder) eventsToCopyAttendanceSettings(setup Setup) (bodies []Body) {
	var people []PersonParticipation
	carry := func(from, to ID) {
		p := b.last.participation[from]
		p.Channel, p.Excuse = InRoom, ""
		if p != (Participation{}) {
			people = append(people, PersonParticipation{to, p})
		}
	}
	for i, u := range setup.Units {
		carry(b.last.Units[i].ID, u.ID)
	}
	for i, g := range setup.Guests {
		carry(b.last.Guests[i].ID, g.ID)
	}
	if len(people) > 0 {
		bodies = append(bodies, ParticipationSet{People: people})
	}

	var groups []Group
	for _, g := range b.last.Groups {
		if !g.hasDescription() { // its description is not copied, so "Present" would be printed as empty
			groups = append(groups, Group{Name: g.Name, Role: g.Role})
		}
	}
	if len(groups) > 0 {
		bodies = append(bodies, GroupsSet{Groups: groups})
	}

	last := b.last.HeadCount()
	kept := HeadCount{Members: last.Members, Group: last.Group, GroupSize: last.GroupSize}
	if kept != (HeadCount{}) {
		bodies = append(bodies, AttendanceCounted{kept})
	}
	if basis := b.last.QuorumBasis; basis != InPerson {
		bodies = append(bodies, QuorumBasisSet{basis})
	}
	return bodies
}

// These errors concern a member's right to vote.
var (
	ErrNoVote = newUserError("has no vote",
		lang.Text{"%v không có quyền biểu quyết.", "%v has no vote."})
	ErrAlreadyVoted = newUserError("has taken part in a vote", lang.Text{
		"%v đã tham gia biểu quyết.",
		"%v has already taken part in a vote.",
	})
)

// isNameIn returns a function that reports whether text contains a name.
func isNameIn(text string) func(name string) bool {
	return func(name string) bool { return strings.Contains(text, name) }
}
