package meeting

import (
	"cmp"
	"slices"
	"strconv"
	"strings"
	"time"

	"thuky/meeting/name"
)

// Summary is what a list of meetings says of one.
type Summary struct {
	ID      string    `json:"id"`
	Title   string    `json:"title"`
	Year    int       `json:"year"`
	State   Phase     `json:"state"`
	Units   int       `json:"units"`
	Events  int       `json:"events"`
	Cluster string    `json:"-"`
	City    string    `json:"-"`
	Start   time.Time `json:"-"`
	Locale  Locale    `json:"-"`
	Form    Form      `json:"-"`
}

// Summarize makes the Summary of the meeting that is kept under id.
func Summarize(id string, m *Meeting) Summary {
	i := m.Info
	return Summary{
		ID: id, Title: i.Title, Year: i.Year, State: m.Phase(), Units: m.Members(), Events: int(m.Head().Seq),
		Cluster: i.Cluster, City: i.City, Start: i.Start, Locale: i.Locale, Form: i.Form,
	}
}

// Unreadable is the state of a meeting whose record cannot be read; opening it says why.
const Unreadable Phase = "unreadable"

// Summaries lists what is to be said of meetings, as their records tell.
func Summaries(ids []string, events func(id string) ([]Event, error)) []Summary {
	all := make([]Summary, len(ids))
	for i, id := range ids {
		record, err := events(id)
		m, foldErr := Fold(record)
		if err != nil || foldErr != nil {
			all[i] = Summary{ID: id, Title: id, State: Unreadable}
			continue
		}
		all[i] = Summarize(id, m)
	}
	return all
}

// Twin is SameYear.
//
// Deprecated: use SameYear.
func Twin(of Info, list []Summary) *Summary { return SameYear(of, list) }

// SameYear is the first of these meetings that is of the body and the year of one about to be made or, where there are several in a
// year, of its hour; or nil: it may have been made already.
func SameYear(of Info, list []Summary) *Summary {
	for i, s := range list {
		same := s.Year == of.Year && (s.Form.Every == Yearly || s.Start.Equal(of.Start))
		if same && s.Form.Every == of.Form.Every && name.Equal(s.Cluster, of.Cluster) {
			return &list[i]
		}
	}
	return nil
}

// FindingKind says what a search has found.
type FindingKind string

// What there is to be found in a meeting.
const (
	FoundUnit         FindingKind = "unit"
	FoundProposal     FindingKind = "proposal" // who was put up for a title
	FoundHead         FindingKind = "head"     // of the cluster
	FoundDecision     FindingKind = "decision"
	FoundDirective    FindingKind = "directive" // and other follow-ups
	FoundRegistration FindingKind = "registration"
	FoundPerson       FindingKind = "person"
	FoundSpeech       FindingKind = "speech"
)

// The outcomes of what is no nomination. Those of a unit are its Status, those of an officer the Role.
const (
	Done        Outcome = "done" // of a directive
	ToDo        Outcome = "to-do"
	InForce     Outcome = "in-force" // of a decision
	StruckOut   Outcome = "struck"
	OnRegister  Outcome = "registered"
	OffRegister Outcome = "struck-off"
	Represents  Outcome = "represents" // of a person: sits for a unit
	Replaced    Outcome = "replaced"   // sent a substitute
	Invited     Outcome = "guest"
	Spoke       Outcome = "spoke"
	DidNot      Outcome = "did-not-speak"
)

// Finding is something of a meeting that a search can find: its words as the record has them, and what became of it.
type Finding struct {
	Kind     FindingKind
	Name     string // a unit, a person, who was proposed, what was decided or directed, who spoke
	About    string // a title, a post, the owner of a directive, the topic of a speech, the unit of a person
	Year     int    // of a headship; of anything else the meeting's
	Outcome  Outcome
	ID       ID     // in the meeting, of what was found: of a person the unit, guest or officer; empty for an elected head
	Title    ID     // of a proposal
	searched string // all that it is found by, as name.Search gives it
}

// Rank tells how well the finding answers a query, as name.RankSearched does: the query is as name.Search gives it.
func (f Finding) Rank(query string) int { return name.RankSearched(f.searched, query) }

// Find gives what answers a query, the best first: every word of it occurs, without its diacritics, in what is found or
// is the meeting's year.
func (m *Meeting) Find(query string) []Finding {
	query = name.Search(query)
	out := slices.DeleteFunc(m.Findings(), func(f Finding) bool { return f.Rank(query) < 0 })
	slices.SortStableFunc(out, func(a, b Finding) int { return cmp.Compare(a.Rank(query), b.Rank(query)) })
	return out
}

// Findings are all that can be found in a meeting, kind by kind, each in the order of the record.
func (m *Meeting) Findings() []Finding {
	fs := &findings{year: m.Info.Year}
	for _, u := range m.Units {
		f := Finding{Kind: FoundUnit, ID: u.ID, Name: u.Name, Outcome: Outcome(u.Status)}
		if u.person {
			f.About = u.Sent().Office
		}
		fs.add(f, u.Names()[1:]...)
	}
	for _, t := range m.Titles {
		for _, e := range m.Endings(t) {
			fs.add(Finding{
				Kind: FoundProposal, ID: e.Nominee.ID, Title: t.ID, Name: e.Name, About: t.Name, Outcome: e.Outcome,
			},
				t.Official, e.Nominee.By)
		}
	}
	announced := ID("")
	if m.Heads != nil {
		announced = m.Heads.ID
	}
	for _, h := range m.Headships() {
		fs.add(Finding{Kind: FoundHead, ID: announced, Name: h.Person.String(), About: h.Post, Year: h.Year})
	}
	for _, d := range m.Decisions {
		fs.add(m.foundDecision(d))
	}
	for _, d := range m.Directives {
		fs.add(Finding{Kind: FoundDirective, ID: d.ID, Name: d.Text, About: d.Owner, Outcome: pick(d.Done, Done, ToDo)},
			d.By)
	}
	for _, r := range m.Register {
		fs.add(Finding{
			Kind:    FoundRegistration,
			ID:      r.ID,
			Name:    m.RegisteredName(r),
			About:   m.Title(r.Title).Name,
			Outcome: pick(r.Struck, OffRegister, OnRegister),
		})
	}
	m.findPeople(fs)
	for _, s := range m.Speeches {
		fs.add(Finding{
			Kind:    FoundSpeech,
			ID:      s.ID,
			Name:    s.Speaker,
			About:   s.Topic,
			Outcome: pick(len(s.Spans) > 0 && !s.Withdrawn, Spoke, DidNot),
		})
	}
	return fs.all
}

// findings collects.
type findings struct {
	year int
	all  []Finding
}

// add adds a finding, and the words by which it is found though they are not shown with it.
func (fs *findings) add(f Finding, also ...string) {
	words := append([]string{f.Name, f.About}, also...)
	words = append(words, strconv.Itoa(fs.year))
	if f.Year == 0 {
		f.Year = fs.year
	} else {
		words = append(words, strconv.Itoa(f.Year))
	}
	f.searched = name.Search(strings.Join(words, " "))
	fs.all = append(fs.all, f)
}

// foundDecision is found by its own words or, where it is a result, by what was voted on and who won.
func (m *Meeting) foundDecision(d *Decision) Finding {
	f := Finding{Kind: FoundDecision, ID: d.ID, Name: d.Text, Outcome: pick(d.Struck != "", StruckOut, InForce)}
	if r := m.Round(d.Round); r != nil {
		won := r.Verdict.Elected
		if t := m.Title(r.Title); t != nil && d.Whole && d.Struck == "" {
			won = Names(m.Winners(t))
		}
		if s := r.Settlement; d.Settles && s != nil { // it is gone from a voided round
			won = s.Names
		}
		f.Name, f.About = r.Subject, strings.Join(won, "; ")
	}
	if h := m.Heads; d.Heads && h != nil && h.ID == d.ID {
		f.Name = h.Head.String()
	}
	return f
}

// findPeople adds everybody known by name, and guests and officers by their offices too.
func (m *Meeting) findPeople(fs *findings) {
	for _, u := range m.Units {
		if p := u.Attendee(); p.Name != "" && p.Name != u.Name { // a person is found herself
			fs.add(Finding{Kind: FoundPerson, ID: u.ID, Name: p.String(), About: u.Name, Outcome: Represents})
		}
		if p := u.Representative; p.Name != "" && p != u.Attendee() {
			fs.add(Finding{Kind: FoundPerson, ID: u.ID, Name: p.String(), About: u.Name, Outcome: Replaced})
		}
	}
	for _, o := range m.Officers {
		fs.add(Finding{Kind: FoundPerson, ID: o.ID, Name: o.Person.String(), Outcome: Outcome(o.Role)})
	}
	for _, g := range m.Guests {
		fs.add(Finding{Kind: FoundPerson, ID: g.ID, Name: g.Person.String(), Outcome: Invited})
	}
}

// pick is the first where something is so, the second where not.
func pick(so bool, yes, no Outcome) Outcome {
	if so {
		return yes
	}
	return no
}

// UnitYear is what one meeting records of one of its units; those of several meetings are the unit's history.
type UnitYear struct {
	Unit        *Unit // whether it came, who sat for it, whether it signed the pledge
	Late        bool
	Rank        *Ranked         // its total and its place; nil where it is not scored
	Scored      int             // units that are
	Registered  []*Registration // the unit itself, and its people
	Candidacies []Candidacy
	Headships   []Headship   // of its people, or its own where a unit is elected
	Directives  []*Directive // that name it as their owner
}

// Candidacy is a title that a unit was nominated for, and how that ended.
type Candidacy struct {
	Title *Title
	Ending
}

// UnitNames are all names under which a unit stands in these meetings: renamed in one of them, or said there to have been
// called otherwise before. The name that is asked for is the first.
func UnitNames(unit string, meetings []*Meeting) []string {
	names, known := []string{unit}, map[string]bool{name.Fold(unit): true}
	for grown := true; grown; {
		grown = false
		for _, m := range meetings {
			for _, u := range m.Units {
				if !slices.ContainsFunc(u.Names(), func(s string) bool { return known[name.Fold(s)] }) {
					continue
				}
				for _, s := range u.Names() {
					if folded := name.Fold(s); !known[folded] {
						names, known[folded], grown = append(names, s), true, true
					}
				}
			}
		}
	}
	return names
}

// UnitYear gathers what is recorded of the unit that has one of these names, as names are compared; nil where there is
// none. See UnitNames.
func (m *Meeting) UnitYear(names ...string) *UnitYear {
	var u *Unit
	for _, s := range names {
		if u = m.unitFolded(name.Fold(s)); u != nil {
			break
		}
	}
	if u == nil {
		return nil
	}
	y := &UnitYear{Unit: u, Late: m.Late(u)}
	for _, r := range m.Ranking() {
		if y.Scored++; r.Unit == u {
			y.Rank = &r
		}
	}
	y.Registered = where(m.Register, func(r *Registration) bool { return r.Unit == u.ID })
	for _, t := range m.Titles {
		for _, e := range m.Endings(t) {
			if e.Nominee.Unit == u.ID {
				y.Candidacies = append(y.Candidacies, Candidacy{t, e})
			}
		}
	}
	y.Headships = where(m.Headships(), func(h Headship) bool { return m.unitOf(h.Person) == u })
	y.Directives = where(m.Directives, func(d *Directive) bool { return m.unitNamed(d.Owner) == u })
	return y
}

func (m *Meeting) unitFolded(folded string) *Unit {
	return which(m.Units, func(u *Unit) bool { return name.Fold(u.Name) == folded })
}
