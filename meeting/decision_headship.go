package meeting

import (
	"thuky/meeting/lang"
	"thuky/meeting/name"
)

// Headship is somebody at the head of the cluster for a year, by the cluster's own word for the post.
type Headship struct {
	Person Person
	Post   string // "Trưởng Cụm", "Phó Trưởng Cụm"
	Year   int
}

// Headships are who heads the cluster this year, then who will next year, as far as the meeting knows.
func (m *Meeting) Headships() []Headship {
	var out []Headship
	add := func(year int, head Person, deputies []Person) {
		if !head.IsZero() {
			out = append(out, Headship{head, m.Info.Head, year})
		}
		for _, p := range deputies {
			if !p.IsZero() {
				out = append(out, Headship{p, m.Info.Deputy, year})
			}
		}
	}
	if now := m.ClusterHeads; now != nil {
		add(m.Info.Year, now.Head, now.Deputies)
	}
	if next := m.NextHeads(); next != nil {
		add(next.Year, next.Head, next.Deputies)
	}
	return out
}

// forDeputy reports whether a title below that of the head is for a deputy: a treasurer or a committee is elected too, and the
// title's name tells.
func (m *Meeting) forDeputy(t *Title) bool {
	if m.Info.Locale.Lang() == lang.Vietnamese && !m.Info.Form.Persons {
		return !begins(t.Name, otherOffices)
	}
	return name.Equal(t.Name, m.Info.Deputy)
}

// NextHeads are next year's heads: as announced, else as elected; nil while neither is known.
func (m *Meeting) NextHeads() *Heads {
	if m.Heads != nil {
		return m.Heads
	}
	h := &Heads{Year: m.Info.Year + 1}
	for _, t := range m.Titles {
		for _, w := range m.Winners(t) {
			switch {
			case t.Office == HeadOffice && h.Head.IsZero():
				h.Head = Person{Name: w.Name}
			case t.Office == DeputyOffice && m.forDeputy(t):
				h.Deputies = append(h.Deputies, Person{Name: w.Name})
			}
		}
	}
	if h.Head.IsZero() && len(h.Deputies) == 0 {
		return nil
	}
	return h
}
