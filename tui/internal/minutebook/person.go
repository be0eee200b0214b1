package minutebook

import (
	"slices"
	"strings"

	"thuky/meeting"
	"thuky/meeting/name"
)

// A Person is a member, whether an individual or an organisation, across meetings.
type Person struct {
	Name        string       // the latest name
	Memberships []Membership // oldest first; never empty
	Actions     []*Action
	Proposals   int // the number of times that they were proposed for an award

	keys      []string // the words of every name
	searchKey string
}

// A Membership is a person's entry in the member list of one meeting.
type Membership struct {
	*meeting.Unit
	In *Meeting
}

// Latest returns the person's entry in the latest meeting that lists them.
func (p *Person) Latest() Membership { return p.Memberships[len(p.Memberships)-1] }

// In returns the person's entry in the member list of m, or nil if they are not on it.
func (p *Person) In(m *Meeting) *meeting.Unit {
	for _, entry := range slices.Backward(p.Memberships) {
		if entry.In == m {
			return entry.Unit
		}
	}
	return nil
}

// Attendance returns the number of meetings that the person attended, and the number at
// which their attendance was marked. An unmarked member was not necessarily absent.
func (p *Person) Attendance() (attended, marked int) {
	for _, entry := range p.Memberships {
		if !entry.In.isHeld() || entry.Status == meeting.Unmarked {
			continue
		}
		marked++
		if entry.Status == meeting.Present || entry.Status == meeting.Left {
			attended++
		}
	}
	return attended, marked
}

// Owes returns the person's open actions.
func (p *Person) Owes() []*Action {
	return slices.DeleteFunc(slices.Clone(p.Actions), func(a *Action) bool { return a.Done })
}

// Rank returns how well the person's names and office match a query; see [name.RankSearched].
func (p *Person) Rank(query string) int { return name.RankSearched(p.searchKey, query) }

// register finds the people of a book by the ID or the name of a member.
type register struct {
	byID   map[meeting.ID]*Person
	byName map[string][]*Person
}

// tracePeople finds the book's people and their actions.
func (b *Book) tracePeople() {
	r := register{map[meeting.ID]*Person{}, map[string][]*Person{}}
	for _, m := range b.Meetings {
		if !m.superseded {
			b.People = append(b.People, r.addMembers(m)...)
			r.countProposals(m.View)
		}
	}
	for _, p := range b.People {
		about := strings.Join(p.keys, " ")
		if latest := p.Latest(); latest.In.Settings.Persons {
			about += " " + latest.Representative.Office
		}
		p.Name, p.searchKey = name.Normalize(p.Latest().Name), name.Search(about)
	}
	for _, a := range b.Actions {
		a.Owners = r.ownersOf(a)
		for _, p := range a.Owners {
			p.Actions = append(p.Actions, a)
		}
	}
}

// addMembers enters the members of m, and returns those who are new to the book.
func (r register) addMembers(m *Meeting) (added []*Person) {
	var unknown []member
	for _, u := range m.members {
		p := r.byID[u.id]
		isKnownAs := func(key string) bool { return slices.Contains(p.keys, key) }
		if p != nil && p.Latest().In != m && slices.ContainsFunc(u.keys, isKnownAs) {
			r.enter(p, m, u)
		} else {
			unknown = append(unknown, u)
		}
	}
	for _, u := range unknown {
		p := r.findByName(m, u)
		if p == nil {
			p = &Person{}
			added = append(added, p)
		}
		r.enter(p, m, u)
	}
	return added
}

func (r register) countProposals(m *meeting.Meeting) {
	for _, election := range m.Elections {
		for _, e := range m.Endings(election) {
			if p := r.byID[e.Nominee.Unit]; p != nil && e.Outcome == meeting.Proposed {
				p.Proposals++
			}
		}
	}
}

func (r register) enter(p *Person, m *Meeting, u member) {
	p.Memberships, r.byID[u.id] = append(p.Memberships, Membership{m.View.Unit(u.id), m}), p
	for _, key := range u.keys {
		if !slices.Contains(p.keys, key) {
			p.keys, r.byName[key] = append(p.keys, key), append(r.byName[key], p)
		}
	}
}

// findByName returns the only person who can be the member u of m, or nil. Among
// namesakes, the office must match too. A name alone does not bring back one who resigned.
func (r register) findByName(m *Meeting, u member) *Person {
	for _, key := range u.keys {
		isShared := len(r.byName[key]) > 1 || m.namesakes[key] > 1
		matches := slices.DeleteFunc(slices.Clone(r.byName[key]), func(p *Person) bool {
			latest := p.Latest()
			hasOtherOffice := isShared && latest.Representative != m.View.Unit(u.id).Representative
			return latest.In == m || latest.Resigned != nil || hasOtherOffice
		})
		if len(matches) == 1 {
			return matches[0]
		}
	}
	return nil
}

// ownersOf returns the people whose full names are in the owner of a. It skips a name
// that several members had.
func (r register) ownersOf(a *Action) (owners []*Person) {
	const longestName = 24 // words
	for rest := words(a.Owner); len(rest) > 0; {
		n := min(len(rest), longestName)
		for n > 1 && r.byName[strings.Join(rest[:n], " ")] == nil {
			n--
		}
		named := r.byName[strings.Join(rest[:n], " ")]
		if len(named) > 1 {
			named = slices.DeleteFunc(slices.Clone(named), func(p *Person) bool { return p.In(a.From) == nil })
		}
		if len(named) == 1 && !slices.Contains(owners, named[0]) {
			owners = append(owners, named[0])
		}
		rest = rest[n:]
	}
	return owners
}
