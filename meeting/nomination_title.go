package meeting

import (
	"reflect"
	"slices"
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

var _, _, _ = register[TitleAdded]("title-added/2"), register[TitleChanged]("title-changed/2"), register[TitleRemoved]()

// Kind is the body's name in the record.
func (b TitleAdded) Kind() string { return versioned("title-added", b.Rule.later()) }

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
func (b TitleChanged) Kind() string { return versioned("title-changed", b.Rule.later()) }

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
		refuseIf(n.Office == HeadOffice && n.Rule.Quota != 1, ErrRange, n.Rule.Quota),
		refuseIf(n.Ceiling != (Ceiling{}) && (ceiling.Num < 0 || ceiling.Den < 1 || ceiling.Num > ceiling.Den), ErrRange, ceiling),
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
		"trưởng ", "phó ", "cụm trưởng", "cụm phó", "khối trưởng", "khối phó", "chủ tịch", "chủ nhiệm", "bí thư", "chi hội ",
	}
	otherOffices = []string{"ban ", "ủy viên", "uỷ viên", "tổng thư ký", "thư ký", "thủ quỹ", "đại biểu", "tổ trưởng"}
)

// begins reports whether the name of a title begins with one of these, whatever the case; "Bầu" may stand before it.
func begins(title string, with []string) bool {
	called := strings.TrimPrefix(strings.ToLower(name.Clean(title)), "bầu ") + " "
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

// Ceiling is a share that the winners of a title should not pass. It is a warning, never a bar: the legal note of at
// most 20 % for the Government's flag counts the whole ministry, not one cluster.
type Ceiling struct {
	Share  tally.Fraction `json:"share"`
	Source string         `json:"source"`
}

// AboveCeiling reports whether a title's winners are more than its ceiling allows, and of how many that is a share:
// the winners of the title it draws from, else the units of the cluster. pending are winners not yet declared.
func (m *Meeting) AboveCeiling(t *Title, pending int) (winners, of int, above bool) {
	if t.Ceiling == (Ceiling{}) {
		return 0, 0, false
	}
	of = len(m.Units)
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
