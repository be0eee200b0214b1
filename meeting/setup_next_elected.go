package meeting

import (
	"slices"
	"strings"

	"thuky/meeting/name"
)

// office is one that a person has by herself, and who was elected to it.
type office struct {
	name string
	by   []Candidate
}

func (o office) has(u *Unit) bool {
	return slices.ContainsFunc(o.by, func(c Candidate) bool { return c.Unit == u.ID || c.Unit == "" && name.Equal(c.Name, u.Name) })
}

// offices are those to which members were elected, where these are persons. That of several, such as a committee, is nobody's own.
func (h heir) offices() []office {
	if !h.last.Info.Form.Persons {
		return nil
	}
	var out []office
	for _, t := range h.last.Titles {
		own := t.Rule.Quota == 1 || name.Equal(t.Name, h.last.Info.Deputy)
		if by := h.last.Winners(t); t.Office != Award && own && len(by) > 0 {
			out = append(out, office{capital(strings.TrimPrefix(t.Name, "Bầu ")), by})
		}
	}
	return out
}

// member is whom a unit sends; a person has the office to which she was elected, and none that is another's now.
func (h heir) member(u *Unit, offices []office) Person {
	p := u.Representative
	for _, o := range offices {
		switch {
		case o.has(u):
			p.Office = o.name
			return p
		case name.Equal(o.name, u.Representative.Office):
			p.Office = ""
		}
	}
	return p
}

// successor takes the place of an officer of the meeting: whoever was elected to her office, else she herself.
func (h heir) successor(p Person, offices []office) Person {
	for _, o := range offices {
		if !name.Equal(o.name, p.Office) {
			continue
		}
		for _, u := range h.last.Units {
			if o.has(u) {
				return h.sent(u, offices)
			}
		}
	}
	for _, u := range h.last.Units {
		if now := h.sent(u, offices); u.person && name.Equal(u.Name, p.Name) && now.Office != u.Sent().Office {
			return now
		}
	}
	return p
}

// sent is who comes for a unit next time.
func (h heir) sent(u *Unit, offices []office) Person {
	next := *u
	next.Representative = h.member(u, offices)
	return next.Sent()
}

// left is what of a title the next meeting votes on; ok reports whether that is anything. What is held every year is elected
// anew, and else only the seats that nobody has got.
func (h heir) left(t *Title) (rule Rule, ok bool) {
	rule = t.Rule.Contested()
	rule.Ties = slices.Clone(rule.Ties)
	last := h.last.LastRound(t)
	if h.last.Info.Form.Every == Yearly || t.Office == Award || last == nil || last.State != Declared {
		return rule, true
	}
	rule.Rule = rule.WithQuota(h.last.vacant(t))
	return rule, rule.Quota > 0
}

// elected reports whether there was something to vote on and nothing is left of it.
func (h heir) elected() bool {
	return len(h.last.Titles) > 0 && !slices.ContainsFunc(h.last.Titles, func(t *Title) bool { _, ok := h.left(t); return ok })
}
