package meeting

import (
	"cmp"
	"reflect"
	"slices"
	"strconv"
	"strings"
	"time"

	"thuky/meeting/lang"
	"thuky/meeting/name"
	"thuky/meeting/tally"
)

// NewTitle is a title (danh hiệu, hình thức khen thưởng) that candidates are proposed for, and its rule.
type NewTitle struct {
	ID       ID      `json:"id"`
	Name     string  `json:"name"`     // on screen: "Cờ thi đua Chính phủ"
	Official string  `json:"official"` // on paper: "Cờ thi đua của Chính phủ"; empty: as on screen
	Rule     Rule    `json:"rule"`
	From     ID      `json:"from"` // the title whose winners are the candidates; empty: nominated freely
	Office   Office  `json:"office,omitempty"`
	Ceiling  Ceiling `json:"ceiling,omitzero"`

	For Recipients `json:"for,omitempty"` // of an award; empty: its name tells, see RecipientsOf

	Shared bool `json:"shared,omitempty"` // it stands on one ballot paper with the others that say so
}

// version is that of the events that add and change a title: the second has a rule of a later form, the third says more of the title,
// the fourth that names are struck out.
func (n NewTitle) version() int {
	switch {
	case n.Rule.Strike:
		return 4
	case n.For != "", n.Shared, n.Rule.Nobody != "":
		return 3
	case n.Rule.later():
		return 2
	}
	return 1
}

// Title is a title with its list of nominees.
type Title struct {
	NewTitle
	Nominees []*Nominee
	Closed   bool // the list of nominees
	ClosedIn ID   // the item to which its nominations belong, since it was closed first
	Course   []ListChange
}

// ListChange is something that happened to a title's list of nominees: a Nominated, NomineeRuled, NominationsClosed or NominationsReopened.
type ListChange struct {
	Body Body
	At   time.Time
	Item ID // under way, or the last one; empty before the first
}

func (m *Meeting) listChanged(t *Title, b Body, e Event) {
	t.Course = append(t.Course, ListChange{b, e.Occurred, m.business()})
}

// OnPaper is the title's official name.
func (t *Title) OnPaper() string {
	if t.Official != "" {
		return t.Official
	}
	return t.Name
}

// Title finds a title, or nil.
func (m *Meeting) Title(id ID) *Title { return find(m.Titles, id) }

// frozen refuses to change a title, or its list, once a round that stands was opened.
func (m *Meeting) frozen(t *Title) error {
	return refuseIf(m.LastRound(t) != nil, ErrListFrozen, t.Name)
}

// fixed is frozen for a list of nominees, which may be open again for a new election.
func (m *Meeting) fixed(t *Title) error {
	return refuseIf(t.Closed && m.LastRound(t) != nil, ErrListFrozen, t.Name)
}

// TitleAdded adds a title.
type TitleAdded struct {
	NewTitle
}

// TitleChanged changes a title's name or rule before voting on it opens.
type TitleChanged struct {
	NewTitle
}

// TitleRemoved takes a title off before voting on it opens.
type TitleRemoved struct {
	Title ID `json:"title"`
}

var _, _, _ = register[TitleAdded]("title-added/2", "title-added/3", "title-added/4"),
	register[TitleChanged]("title-changed/2", "title-changed/3", "title-changed/4"), register[TitleRemoved]()

// Kind is the body's name in the record.
func (b TitleAdded) Kind() string { return "title-added/" + strconv.Itoa(b.version()) }

func (b TitleAdded) check(m *Meeting, _ time.Time) error {
	return first(m.fresh(b.ID), m.checkTitle(b.NewTitle))
}

func (m *Meeting) checkTitle(n NewTitle) error {
	for _, t := range m.Titles {
		if t.ID != n.ID && name.Recorded(t.Name) == name.Recorded(n.Name) {
			return refuse(ErrSameName, t.Name)
		}
	}
	// A title draws from one that stands before it, so that no two draw from each other.
	if n.From != "" {
		source, self := index(m.Titles, n.From), index(m.Titles, n.ID)
		if source < 0 || (self >= 0 && source >= self) {
			return refuse(ErrUnknown, n.From)
		}
	}
	return first(notBlank(n.Name), n.checkKind(), n.Rule.check())
}

func (b TitleAdded) apply(m *Meeting, _ Event) {
	m.Titles = append(m.Titles, &Title{NewTitle: b.NewTitle})
	m.draw()
}

// Kind is the body's name in the record.
func (b TitleChanged) Kind() string { return "title-changed/" + strconv.Itoa(b.version()) }

func (b TitleChanged) check(m *Meeting, _ time.Time) error {
	t, err := require(m.Titles, b.ID)
	if err != nil {
		return err
	}
	own := slices.ContainsFunc(t.Nominees, func(*Nominee) bool { return t.From == "" })
	return first(m.frozen(t), m.checkTitle(b.NewTitle), refuseIf(t.same(b.NewTitle), ErrNoChange),
		refuseIf(b.From != t.From && own, ErrStillNeeded, t.Name))
}

// same reports whether two titles are alike: no way of settling listed is every way, however it is written.
func (n NewTitle) same(other NewTitle) bool {
	ties := slices.Equal(n.Rule.Ties, other.Rule.Ties)
	n.Rule.Ties, other.Rule.Ties = nil, nil
	return ties && reflect.DeepEqual(n, other)
}

func (b TitleChanged) apply(m *Meeting, _ Event) {
	t := m.Title(b.ID)
	if t.From != b.From {
		t.Nominees, t.Course, t.Closed = nil, nil, false
	}
	t.NewTitle = b.NewTitle
	m.draw()
}

// Kind is the body's name in the record.
func (TitleRemoved) Kind() string { return "title-removed/1" }

func (b TitleRemoved) check(m *Meeting, _ time.Time) error {
	t, err := require(m.Titles, b.Title)
	if err != nil {
		return err
	}
	for _, other := range m.Titles {
		if other.From == t.ID {
			return refuse(ErrStillNeeded, other.Name)
		}
	}
	if len(m.RoundsOn(t)) > 0 {
		return refuse(ErrListFrozen, t.Name)
	}
	if lines := m.Registrations(t.ID); len(lines) > 0 {
		return refuse(ErrStillNeeded, m.RegisteredName(lines[0]))
	}
	return nil
}

func (b TitleRemoved) apply(m *Meeting, _ Event) { m.Titles = remove(m.Titles, b.Title) }

// checkKind holds the office and the ceiling to their forms: a cluster has one head.
func (n NewTitle) checkKind() error {
	ceiling := n.Ceiling.Share
	return first(
		oneOf(n.Office, Award, HeadOffice, DeputyOffice),
		oneOf(n.For, "", Anybody, Individuals, Collectives),
		refuseIf(n.Office == HeadOffice && n.Rule.Quota != 1, ErrRange, n.Rule.Quota),
		refuseIf(n.Ceiling != (Ceiling{}) && (ceiling.Num < 0 || ceiling.Den < 1 || ceiling.Num > ceiling.Den),
			ErrRange, ceiling),
	)
}

// Office is what a title elects to, where it is not an award.
type Office string

// The offices a cluster may elect.
const (
	Award        Office = ""       // an award: the winners are proposed
	HeadOffice   Office = "head"   // Trưởng Cụm
	DeputyOffice Office = "deputy" // Phó Trưởng Cụm, or any other: a committee, a treasurer
)

// How the names of offices begin in Vietnamese, those of awards do not: of who heads a body or is a deputy, and of others.
var (
	headOffices = []string{
		"trưởng ", "phó ", "cụm trưởng", "cụm phó", "khối trưởng", "khối phó", "chủ tịch", "chủ nhiệm", "bí thư",
		"chi hội ",
	}
	otherOffices = []string{"ban ", "ủy viên", "uỷ viên", "tổng thư ký", "thư ký", "thủ quỹ", "đại biểu", "tổ trưởng"}
)

// begins reports whether the name of a title begins with one of these, whatever the case; "Bầu" may stand before it.
func begins(title string, with []string) bool {
	called := strings.TrimPrefix(strings.ToLower(name.Normalize(title)), "bầu ") + " "
	return slices.ContainsFunc(with, func(word string) bool { return strings.HasPrefix(called, word) })
}

// OfficeOf is what a title with so many places is, as long as nobody says so: its name tells whether it is an office, and that of
// the head. Where no Vietnamese is spoken, names are voted on for offices alone.
func (i Info) OfficeOf(title string, places int) Office {
	head := strings.ToLower(i.Head)
	switch {
	case i.Locale.Lang() != lang.Vietnamese:
		if places == 1 && name.Equal(title, i.Head) {
			return HeadOffice
		}
	case !begins(title, slices.Concat(headOffices, otherOffices)) && !strings.HasPrefix(strings.ToLower(title), "bầu "):
		return Award
	case places == 1 && head != "" && begins(title, []string{head + " "}):
		return HeadOffice
	}
	return DeputyOffice
}

// Recipients are who may get an award.
type Recipients string

// The recipients.
const (
	Anybody     Recipients = "anybody"     // tập thể và cá nhân
	Individuals Recipients = "individuals" // cá nhân
	Collectives Recipients = "collectives" // tập thể
)

// RecipientsOf proposes them by the name of an award. That of Bằng khen, Giấy khen, Huân chương and others does not tell.
func RecipientsOf(award string) Recipients {
	switch award = strings.TrimPrefix(strings.ToLower(name.Normalize(award)), "danh hiệu "); {
	case begins(award, []string{"chiến sĩ ", "chiến sỹ ", "lao động tiên tiến", "cá nhân"}):
		return Individuals
	case begins(award, []string{"cờ thi đua", "tập thể", "đơn vị"}):
		return Collectives
	}
	return Anybody
}

// Recipients are who may get the title.
func (n NewTitle) Recipients() Recipients {
	if n.Office != Award {
		return Anybody
	}
	return cmp.Or(n.For, RecipientsOf(cmp.Or(n.Official, n.Name)))
}

// WithRecipients is the title with these stored, so that they stay whatever the award is called later.
func (n NewTitle) WithRecipients() NewTitle {
	if n.Office == Award {
		n.For = n.Recipients()
	}
	return n
}

// Ceiling is a share that the winners of a title should not pass. It is a warning, never a bar: the legal note of at
// most 20 % for the Government's flag counts the whole ministry, not one cluster.
type Ceiling struct {
	Share  tally.Fraction `json:"share"`
	Source string         `json:"source"`
}

// AboveCeiling reports whether a title's winners are more than its ceiling allows, and of how many that is a share:
// the winners of the title it draws from, else the members. pending are winners not yet declared.
func (m *Meeting) AboveCeiling(t *Title, pending int) (winners, of int, above bool) {
	if t.Ceiling == (Ceiling{}) {
		return 0, 0, false
	}
	of = m.Members()
	if source := m.Title(t.From); source != nil {
		of = len(m.Winners(source))
	}
	winners = len(m.Winners(t)) + pending
	return winners, of, int64(winners)*t.Ceiling.Share.Den > t.Ceiling.Share.Num*int64(of)
}

// Awards reports whether the meeting may propose somebody for an award, and not only elect to offices.
func (m *Meeting) Awards() bool {
	return !m.Info.Form.Persons || slices.ContainsFunc(m.Titles, func(t *Title) bool { return t.Office == Award })
}

// NewRegistration says who registered for a title (đăng ký thi đua): a unit or, by name, a person or a collective, with
// the unit it belongs to where that is known.
type NewRegistration struct {
	ID    ID     `json:"id"`
	Title ID     `json:"title"`
	Unit  ID     `json:"unit"`
	Name  string `json:"name"` // empty: the unit itself
}

// Registration is a line of the register of titles, and whether it still stands.
type Registration struct {
	NewRegistration
	Struck bool   // not eligible any more (không đủ điều kiện)
	Reason string // of the last ruling
}

// Registered enters names in the register. All of them are one action.
type Registered struct {
	Registrations []NewRegistration `json:"registrations"`
	With          bool              `json:"with,omitempty"` // see joined
}

func (b Registered) joins() bool { return b.With }

// RegistrationRuled strikes a line of the register out, for a reason, or restores it.
type RegistrationRuled struct {
	Registration ID     `json:"registration"`
	Struck       bool   `json:"struck"`
	Reason       string `json:"reason"`
}

// RegistrationRemoved takes a line away that was entered wrongly; one that fell short is struck out.
type RegistrationRemoved struct {
	Registration ID `json:"registration"`
}

var _, _, _ = register[Registered]("registered/2"), register[RegistrationRuled](), register[RegistrationRemoved]()

// Registration finds a line of the register, or nil.
func (m *Meeting) Registration(id ID) *Registration { return find(m.Register, id) }

// Registrations are the lines of one title, in the order they were entered.
func (m *Meeting) Registrations(title ID) []*Registration {
	return where(m.Register, func(r *Registration) bool { return r.Title == title })
}

// StruckFrom is the line by which a unit was struck out of a title's register, or nil.
func (m *Meeting) StruckFrom(title, unit ID) *Registration {
	return which(m.Register, func(r *Registration) bool {
		return r.Struck && r.Title == title && r.Unit == unit && r.Name == ""
	})
}

// RegisteredName is who registered, as it is printed: a name with the unit it belongs to, since two units may each have a
// "Phòng Tổ chức" and two people one name.
func (m *Meeting) RegisteredName(r *Registration) string {
	if u := m.Unit(r.Unit); u != nil && r.Name != "" {
		return r.Name + ", " + u.Name
	}
	return m.registeredAs(r.NewRegistration)
}

// registeredAs is the bare name that was registered.
func (m *Meeting) registeredAs(n NewRegistration) string {
	if u := m.Unit(n.Unit); u != nil && n.Name == "" {
		return u.Name
	}
	return n.Name
}

// Kind is the body's name in the record.
func (b Registered) Kind() string { return versioned("registered", b.With) }

// check refuses doubles: the same name for the same title, of the same unit.
func (b Registered) check(m *Meeting, _ time.Time) error {
	if len(b.Registrations) == 0 {
		return refuse(ErrEmpty)
	}
	type line struct {
		title, unit ID
		folded      string
	}
	of := func(n NewRegistration) line { return line{n.Title, n.Unit, name.Recorded(m.registeredAs(n))} }
	seen, added := map[line]bool{}, []ID{}
	for _, r := range m.Register {
		seen[of(r.NewRegistration)] = true
	}
	for _, n := range b.Registrations {
		if _, err := require(m.Titles, n.Title); err != nil {
			return err
		}
		label := m.registeredAs(n)
		err := first(
			refuseIf(n.Unit != "" && m.Unit(n.Unit) == nil, ErrUnknown, n.Unit),
			notBlank(label),
			refuseIf(seen[of(n)], ErrSameName, label),
		)
		if err != nil {
			return err
		}
		seen[of(n)] = true
		added = append(added, n.ID)
	}
	return m.allFresh(added)
}

func (b Registered) apply(m *Meeting, _ Event) {
	for _, n := range b.Registrations {
		m.Register = append(m.Register, &Registration{NewRegistration: n})
	}
}

// Kind is the body's name in the record.
func (RegistrationRuled) Kind() string { return "registration-ruled/1" }

func (b RegistrationRuled) check(m *Meeting, _ time.Time) error {
	r, err := require(m.Register, b.Registration)
	if err != nil {
		return err
	}
	return first(
		refuseIf(b.Struck && name.Normalize(b.Reason) == "", ErrReason),
		refuseIf(r.Struck == b.Struck && r.Reason == b.Reason, ErrStatusTwice, m.RegisteredName(r)),
	)
}

func (b RegistrationRuled) apply(m *Meeting, _ Event) {
	r := m.Registration(b.Registration)
	r.Struck, r.Reason = b.Struck, b.Reason
}

// Kind is the body's name in the record.
func (RegistrationRemoved) Kind() string { return "registration-removed/1" }

func (b RegistrationRemoved) check(m *Meeting, _ time.Time) error {
	return whyNot(require(m.Register, b.Registration))
}

func (b RegistrationRemoved) apply(m *Meeting, _ Event) {
	m.Register = remove(m.Register, b.Registration)
}

// Funnel is how many registered, how many of them were struck out and why, and how many remain.
type Funnel struct {
	Registered, Struck, Remaining int
	Reasons                       []StruckFor // the most frequent first
}

// StruckFor is a reason for which registrations were struck out, as it was first written, and which were.
type StruckFor struct {
	Reason string
	Struck []*Registration
}

// Funnel counts the register of one title.
func (m *Meeting) Funnel(title ID) Funnel { return funnel(m.Registrations(title)) }

// WholeFunnel counts the register of all titles together: who registered for two counts twice.
func (m *Meeting) WholeFunnel() Funnel { return funnel(m.Register) }

// funnel counts reasons alike that differ in the ways names may, or in a full stop.
func funnel(lines []*Registration) Funnel {
	f, at := Funnel{Registered: len(lines)}, map[string]int{}
	for _, r := range lines {
		if !r.Struck {
			f.Remaining++
			continue
		}
		f.Struck++
		folded := strings.TrimRight(name.Fold(r.Reason), " .;,")
		i, known := at[folded]
		if !known {
			i, at[folded] = len(f.Reasons), len(f.Reasons)
			f.Reasons = append(f.Reasons, StruckFor{Reason: r.Reason})
		}
		f.Reasons[i].Struck = append(f.Reasons[i].Struck, r)
	}
	slices.SortStableFunc(f.Reasons, func(a, b StruckFor) int { return cmp.Compare(len(b.Struck), len(a.Struck)) })
	return f
}
