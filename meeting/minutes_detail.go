package meeting

import (
	"cmp"
	"maps"
	"reflect"
	"slices"
	"strings"
	"time"

	"thuky/meeting/name"
)

// A Detail is a fact about the whole meeting that a typed line of the minutes can
// state, such as who was present.
type Detail string

// The details that a line can state.
const (
	PresentDetail   Detail = "present"
	ExcusedDetail   Detail = "excused"
	AbsentDetail    Detail = "absent"
	ChairDetail     Detail = "chair"
	SecretaryDetail Detail = "secretary"
	NextDateDetail  Detail = "next"

	// A line of a page states each of these in DetailLine.Value.
	TitleDetail        Detail = "title"
	OrganisationDetail Detail = "organisation"
	DateDetail         Detail = "date" // YYYY-MM-DD
	TimeDetail         Detail = "time" // HH:MM
	PlaceDetail        Detail = "place"

	// A sentence of the secretary's takes the place of the generated one about each of these.
	OpenedDetail      Detail = "opened"
	ClosedDetail      Detail = "closed"
	NextMeetingDetail Detail = "next-meeting"
)

var details = []Detail{PresentDetail, ExcusedDetail, AbsentDetail, ChairDetail, SecretaryDetail, NextDateDetail}

// Key returns the key of a typed text of one line that states d.
func (d Detail) Key(id ID) EntryKey { return TypedTextKey(ID(d) + "/" + id) }

// Detail returns the detail that the typed text with the key k can state, or "" if
// it is any other entry.
func (k EntryKey) Detail() Detail {
	detail, _, found := strings.Cut(string(idAfterPrefix(string(k), textPrefix)), "/")
	if d := Detail(detail); found && (slices.Contains(details, d) || d.HasValue() || d.IsSentence()) {
		return d
	}
	return ""
}

// IsSentence reports whether a line with the detail d only replaces a generated sentence. It
// changes nothing in the record, and has no [DetailLine].
func (d Detail) IsSentence() bool {
	return d == OpenedDetail || d == ClosedDetail || d == NextMeetingDetail
}

// IsAttendance reports whether d concerns who was present or away.
func (d Detail) IsAttendance() bool {
	return d == PresentDetail || d == ExcusedDetail || d == AbsentDetail
}

// A DetailLine is the part of a [MinutesEdited] with the facts of one typed line.
// It replaces what that line stated before, so a DetailLine with only a Key withdraws it.
//
// The people of an attendance line count as members, and as present or away from the
// start. Once a vote has opened, a line can only correct the spelling of their names.
type DetailLine struct {
	Key    EntryKey      `json:"key"` // from Detail.Key
	People []NamedPerson `json:"people,omitempty"`
	Next   NextDate      `json:"next,omitzero"`
	More   bool          `json:"more,omitempty"` // the line also has words that name nobody

	Value string     `json:"value,omitempty"` // see Detail.HasValue
	Count TypedCount `json:"count,omitzero"`
}

// A NamedPerson is a member or an officer in a [DetailLine]. An unknown ID adds one.
type NamedPerson struct {
	ID     ID     `json:"id"`
	Person Person `json:"person"`
	Excuse string `json:"excuse,omitempty"` // why a member is away
}

// writtenMark remembers what a typed line did to a member, so that deleting the name
// can reverse it.
type writtenMark struct {
	added  bool   // the line put the member on the list
	status Status // the status before the line changed it
	moves  []Move
}

// unwrittenDetails remembers the details that came from a form and not from a typed
// line, so that they outlast a line that repeats or replaces them.
type unwrittenDetails struct {
	next     NextDate
	values   map[Detail]string // never modified in place
	officers []ID              // never modified in place
}

func (l DetailLine) check() error {
	_, isDate := l.Next.Start(time.Time{})
	detail := l.Key.Detail()
	for _, p := range l.People {
		fits := p.ID.valid() && detail != NextDateDetail && !detail.HasValue()
		if err := firstError(refuseIf(!fits, ErrUnknown, p.ID), checkNotBlank(p.Person.Name)); err != nil {
			return err
		}
	}
	fitsDate := isDate && l.Next.Words == "" && detail == NextDateDetail
	return firstError(
		l.Key.check(),
		l.checkValue(),
		checkPeopleCount(l.Count.Present, l.Count.Members),
		refuseIf(detail == "" || detail.IsSentence(), ErrUnknown, l.Key),
		refuseIf(l.Next != NextDate{} && !fitsDate, ErrRange, l.Next.Date),
	)
}

// IsEmpty reports whether l states nothing.
func (l DetailLine) IsEmpty() bool {
	return len(l.People) == 0 && l.Next == NextDate{} && l.Value == "" && l.Count == TypedCount{}
}

// changes reports whether l differs from what its line states in m.
func (l DetailLine) changes(m *Meeting) bool {
	return !reflect.DeepEqual(l, m.DetailLine(l.Key)) || m.HasOtherValue(l)
}

// Status returns the attendance that l gives the person p.
func (l DetailLine) Status(p NamedPerson) Status {
	if l.Key.Detail() == AbsentDetail && p.Excuse != "" {
		return Excused
	}
	return Status(l.Key.Detail())
}

// DetailLine returns what the typed line with the given key states.
func (m *Meeting) DetailLine(key EntryKey) DetailLine {
	l := m.detailLines[key]
	l.Key = key
	return l
}

// detailLinesInOrder returns the lines that state a detail for which match is true,
// sorted by key.
func (m *Meeting) detailLinesInOrder(match func(Detail) bool) (lines []DetailLine) {
	for _, key := range slices.Sorted(maps.Keys(m.detailLines)) {
		if match(key.Detail()) {
			lines = append(lines, m.detailLines[key])
		}
	}
	return lines
}

// applyDetailLines records what the lines state. People whom they no longer name are
// dealt with last, so that a name can move from one line to another.
func (m *Meeting) applyDetailLines(lines []DetailLine, e Event) {
	stated, replaced := map[EntryKey]DetailLine{}, []DetailLine(nil)
	maps.Copy(stated, m.detailLines)
	for _, l := range lines {
		old := m.DetailLine(l.Key)
		replaced, stated[l.Key] = append(replaced, old), m.stateDetail(l, old, e)
		if l.IsEmpty() {
			delete(stated, l.Key)
		}
	}
	m.detailLines = stated
	for _, old := range replaced {
		m.withdrawDetail(old, e)
		m.withdrawValue(old)
	}
	m.addUpTypedCounts()
}

// stateDetail records what l states and its earlier version, old, did not. It returns
// l with the IDs that its people have in m.
func (m *Meeting) stateDetail(l, old DetailLine, e Event) DetailLine {
	if l.Next != old.Next && l.Next != (NextDate{}) {
		if !m.isNextDateWritten() {
			m.unwritten.next = m.NextDate
		}
		m.NextDate = l.Next
	}
	m.stateValue(l)
	l.People = slices.Clone(l.People)
	for i, p := range l.People {
		switch {
		case slices.Contains(old.People, p):
		case l.Key.Detail().IsAttendance():
			l.People[i].ID = m.listWrittenMember(p)
			m.markWrittenMember(l, l.People[i], e)
		default:
			l.People[i].ID = m.appointWrittenOfficer(Role(l.Key.Detail()), p)
		}
	}
	return l
}

// isNextDateWritten reports whether a line states the date of the next meeting.
func (m *Meeting) isNextDateWritten() bool {
	lines := m.detailLinesInOrder(func(d Detail) bool { return d == NextDateDetail })
	return slices.ContainsFunc(lines, func(l DetailLine) bool { return l.Next == m.NextDate })
}

// listWrittenMember puts p on the member list if that is still possible, or corrects
// the details that a line gave earlier. It returns the member's ID.
func (m *Meeting) listWrittenMember(p NamedPerson) ID {
	n := NewUnit{ID: p.ID, Name: p.Person.Name, Representative: p.Person}
	n.Representative.Name = ""
	u := cmp.Or(findFunc(m.Units, func(u *Unit) bool { return u.foldedName == name.Recorded(n.Name) }), m.Unit(p.ID))
	switch {
	case u == nil && len(m.Rounds) == 0 && m.checkNewID(p.ID) == nil:
		m.addMember(n).written = &writtenMark{added: true}
	case u == nil:
	case u.written != nil && u.written.added:
		n.ID, n.Representative.Honorific = u.ID, cmp.Or(p.Person.Honorific, u.Representative.Honorific)
		m.changeMember(u, n)
		return u.ID
	default:
		return u.ID
	}
	return p.ID
}

// markWrittenMember sets the attendance of the member p to that in l, as from the
// start of the meeting. It does nothing once a vote has opened.
func (m *Meeting) markWrittenMember(l DetailLine, p NamedPerson, e Event) {
	u := m.Unit(p.ID)
	if u == nil || len(m.Rounds) > 0 || u.Joined != nil || u.Resigned != nil {
		return
	}
	if !u.HasAttendance(l.Status(p)) {
		u.written = cmp.Or(u.written, &writtenMark{status: u.Status, moves: u.Moves})
		u.Status, u.Moves = l.Status(p), []Move{{cmp.Or(m.Began(), e.Occurred), l.Status(p)}}
	}
	if own := m.participation[u.ID]; own.Excuse != p.Excuse && (p.Excuse != "" || u.written != nil) {
		own.Excuse = p.Excuse
		ParticipationSet{People: []PersonParticipation{{u.ID, own}}}.apply(m, e)
	}
}

// HasAttendance reports whether u has the status s. A member who left was present.
func (u *Unit) HasAttendance(s Status) bool {
	return u.Status == s || (u.Status == Left && s == Present)
}

// IsMarkedByLine reports whether a typed line has set the attendance of u.
func (u *Unit) IsMarkedByLine() bool { return u.written != nil }

// appointWrittenOfficer appoints p to the role unless they have it, and returns their ID.
func (m *Meeting) appointWrittenOfficer(role Role, p NamedPerson) ID {
	at := slices.IndexFunc(m.Officers, func(o Officer) bool {
		return o.Role == role && (o.ID == p.ID || name.Equal(o.Person.Name, p.Person.Name))
	})
	if at < 0 {
		if m.checkNewID(p.ID) == nil {
			m.Officers = append(m.Officers, Officer{p.ID, role, p.Person})
		}
		return p.ID
	}
	if id := m.Officers[at].ID; m.lineNaming(id).IsEmpty() {
		m.unwritten.officers = append(slices.Clip(m.unwritten.officers), id)
	}
	known := &m.Officers[at].Person
	*known = Person{cmp.Or(p.Person.Honorific, known.Honorific), p.Person.Name, cmp.Or(p.Person.Office, known.Office)}
	return m.Officers[at].ID
}

// lineNaming returns the first line that names the member or officer, or an empty
// line if there is none.
func (m *Meeting) lineNaming(id ID) DetailLine {
	return findFunc(m.detailLinesInOrder(func(Detail) bool { return true }), func(l DetailLine) bool {
		return slices.ContainsFunc(l.People, func(p NamedPerson) bool { return p.ID == id })
	})
}

// withdrawDetail reverses whatever the replaced line stated and no line states now.
// An officer from a form stays, unless the line now names someone else.
func (m *Meeting) withdrawDetail(old DetailLine, e Event) {
	if old.Next != (NextDate{}) && old.Next == m.NextDate && !m.isNextDateWritten() {
		m.NextDate = m.unwritten.next
	}
	for _, p := range old.People {
		isSame := func(other NamedPerson) bool { return other.ID == p.ID }
		naming := m.lineNaming(p.ID)
		switch u := m.Unit(p.ID); {
		case slices.ContainsFunc(m.detailLines[old.Key].People, isSame):
		case slices.Contains(m.unwritten.officers, p.ID) && m.detailLines[old.Key].IsEmpty():
		case u == nil && naming.IsEmpty():
			m.Officers = removeByID(m.Officers, p.ID)
		case u == nil || u.Status != old.Status(p): // something else has changed it since
		case naming.IsEmpty():
			m.unmarkWrittenMember(u)
		default:
			m.markWrittenMember(naming, findFunc(naming.People, isSame), e)
		}
	}
}

// unmarkWrittenMember reverses what a typed line did to u. A member whom the record
// refers to stays on the list. It does nothing once a vote has opened.
func (m *Meeting) unmarkWrittenMember(u *Unit) {
	if u.written == nil || len(m.Rounds) > 0 || u.Resigned != nil {
		return
	}
	u.Status, u.Moves = u.written.status, u.written.moves
	if !u.written.added {
		u.written = nil
	} else if !m.hasBusinessOf(u.ID) {
		UnitRemoved{u.ID}.apply(m, Event{})
		delete(m.participation, u.ID)
	}
}

// agreesWith reports whether the record still says all that the line l states.
func (m *Meeting) agreesWith(l DetailLine) bool {
	differs := func(p NamedPerson) bool {
		if l.Key.Detail().IsAttendance() {
			u := m.Unit(p.ID)
			return u == nil || !u.HasAttendance(l.Status(p)) || u.foldedName != name.Recorded(p.Person.Name)
		}
		o := findByID(m.Officers, p.ID)
		return o.Role != Role(l.Key.Detail()) || !name.Equal(o.Person.Name, p.Person.Name)
	}
	hasSameNext := l.Next == NextDate{} || l.Next == m.NextDate
	return !slices.ContainsFunc(l.People, differs) && hasSameNext && !m.HasOtherValue(l)
}

// IsStatedByLines reports whether typed lines say all that the record has about the
// detail d, so that the minutes need no sentence of their own. The three details of
// attendance count as one. Without an agenda, a member who is unmarked needs no mention.
func (m *Meeting) IsStatedByLines(d Detail) bool {
	lines := m.detailLinesInOrder(func(x Detail) bool { return x == d || (x.IsAttendance() && d.IsAttendance()) })
	lines = filter(lines, m.isPrintedLine)
	named := map[ID]bool{}
	for _, l := range lines {
		if !m.agreesWith(l) {
			return false
		}
		for _, p := range l.People {
			named[p.ID] = true
		}
	}
	saysMore := slices.ContainsFunc(m.Officers, func(o Officer) bool { return o.Role == Role(d) && !named[o.ID] })
	if d.IsAttendance() {
		saysMore = m.HeadCount() != HeadCount{} || slices.ContainsFunc(m.Units, func(u *Unit) bool {
			isOnlySuggested := m.hasOpenAgenda && u.Status == Unmarked
			if m.printsAsTyped { // remarks and new members have sentences of their own
				return !named[u.ID] && !isOnlySuggested && u.Joined == nil
			}
			return (!named[u.ID] && !isOnlySuggested) || m.hasAttendanceRemarks(u)
		})
	}
	return len(lines) > 0 && !saysMore
}

// isPrintedLine reports whether l comes from a typed line that is in the minutes. On a
// page, that may be the line of another detail, as in "Present: Ann Lee (chair)".
func (m *Meeting) isPrintedLine(l DetailLine) bool {
	if _, exists := m.Text(l.Key); exists || !m.printsAsTyped {
		return exists
	}
	hosts := map[Detail]Detail{
		ChairDetail: PresentDetail, SecretaryDetail: PresentDetail, DateDetail: TimeDetail, TimeDetail: DateDetail,
	}
	host := m.DetailLine(hosts[l.Key.Detail()].KeyWithin(l.Key))
	_, exists := m.Text(host.Key)
	return exists && (host.IsEmpty() || host.More || m.agreesWith(host))
}

// IsReportedInstead reports whether the minutes print a generated sentence in place of
// the typed line l. They do not if the record lacks one of its people.
func (m *Meeting) IsReportedInstead(l DetailLine) bool {
	isUnlisted := func(p NamedPerson) bool { return l.Key.Detail().IsAttendance() && m.Unit(p.ID) == nil }
	return !m.IsStatedByLines(l.Key.Detail()) && !slices.ContainsFunc(l.People, isUnlisted)
}

// hasAttendanceRemarks reports whether the minutes have more to say about u than
// whether they came, such as that they were late.
func (m *Meeting) hasAttendanceRemarks(u *Unit) bool {
	own := m.participation[u.ID]
	own.Excuse = ""
	changedMembership := u.Joined != nil || u.Resigned != nil
	cameOrWent := len(u.Stay()) > 1 || m.Late(u)
	return changedMembership || cameOrWent || !u.Substitute.IsZero() || own != Participation{}
}

// HasValue reports whether a line states d as one value, such as a date or a place.
func (d Detail) HasValue() bool {
	return slices.Contains([]Detail{TitleDetail, OrganisationDetail, DateDetail, TimeDetail, PlaceDetail}, d)
}

// KeyWithin returns the key of the [DetailLine] with which an entry states d. The entry
// is a typed line of any detail, or a generated passage that the secretary typed over.
func (d Detail) KeyWithin(entry EntryKey) EntryKey {
	return d.Key(ID(strings.TrimPrefix(string(entry), string(entry.Detail().Key("")))))
}

func (l DetailLine) checkValue() error {
	d := l.Key.Detail()
	if l.Value == "" {
		return nil
	}
	if layout, ok := map[Detail]string{DateDetail: time.DateOnly, TimeDetail: givenTimeLayout}[d]; ok {
		t, err := time.Parse(layout, l.Value)
		return refuseIf(err != nil || t.Format(layout) != l.Value, ErrRange, l.Value)
	}
	return firstError(refuseIf(!d.HasValue() || hasLineBreak(l.Value), ErrText), checkNotBlank(l.Value))
}

// HasOtherValue reports whether l has a Value that is not the meeting's, as when a form
// has changed that detail since the line was typed.
func (m *Meeting) HasOtherValue(l DetailLine) bool {
	return l.Value != "" && l.Value != m.detailValue(l.Key.Detail())
}

// detailValue returns the meeting's value for d, in the form of DetailLine.Value.
func (m *Meeting) detailValue(d Detail) string {
	switch d {
	case DateDetail:
		return m.Info.startOfMeetingDay().Format(time.DateOnly)
	case TimeDetail:
		return m.openingTime()
	}
	return *m.Info.textOf(d)
}

func (m *Meeting) setDetailValue(d Detail, value string) {
	switch d {
	case DateDetail:
		m.giveDay(value)
	case TimeDetail:
		m.giveOpeningTime(value)
	default:
		before := m.Info
		*m.Info.textOf(d) = value
		m.Info = m.Info.withUpdatedDefaults(before)
	}
}

// textOf returns the field of i that holds the title, the organisation or the place.
func (i *Info) textOf(d Detail) *string {
	switch d {
	case TitleDetail:
		return &i.Title
	case OrganisationDetail:
		return &i.Organisation
	}
	return &i.Place
}

// isValueWritten reports whether a line states the value that the meeting has for d.
func (m *Meeting) isValueWritten(d Detail) bool {
	return slices.ContainsFunc(m.detailLinesInOrder(func(x Detail) bool { return x == d }), m.agreesWith)
}

// stateValue gives a page the value of l, if it has one. It remembers a value that came
// from no line.
func (m *Meeting) stateValue(l DetailLine) {
	d := l.Key.Detail()
	if l.Value == "" || !m.printsAsTyped {
		return
	}
	if !m.isValueWritten(d) {
		values := map[Detail]string{}
		maps.Copy(values, m.unwritten.values)
		values[d], m.unwritten.values = m.detailValue(d), values
	}
	m.setDetailValue(d, l.Value)
}

// withdrawValue restores the value that the line old replaced, unless another line states
// it too, or a form has changed it.
func (m *Meeting) withdrawValue(old DetailLine) {
	d := old.Key.Detail()
	before, wasReplaced := m.unwritten.values[d]
	if wasReplaced && old.Value == m.detailValue(d) && !m.isValueWritten(d) {
		m.setDetailValue(d, before)
	}
}

// A TypedCount is what a line about those present says of their number, apart from names.
type TypedCount struct {
	Present int  `json:"present,omitempty"`
	Members int  `json:"members,omitempty"`
	Partial bool `json:"partial,omitempty"` // the line mentions people whom it neither names nor counts
}

// addUpTypedCounts updates the count of a page from its lines. The close fixes that count.
func (m *Meeting) addUpTypedCounts() {
	if !m.printsAsTyped || !m.ClosedAt.IsZero() {
		return
	}
	var sum TypedCount
	for _, l := range m.detailLines {
		sum = TypedCount{sum.Present + l.Count.Present, sum.Members + l.Count.Members, sum.Partial || l.Count.Partial}
	}
	m.typedCount = sum
}
