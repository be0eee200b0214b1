package roomview

import (
	"slices"
	"strings"
	"unicode"

	"thuky/meeting"
	"thuky/tui/internal/parse/who"
)

// mentions reports whether s contains the whole words of phrase, in any case.
func mentions(s, phrase string) bool {
	words := func(s string) string {
		isSeparator := func(r rune) bool { return unicode.IsSpace(r) || unicode.IsPunct(r) }
		return " " + strings.Join(strings.FieldsFunc(strings.ToLower(s), isSeparator), " ") + " "
	}
	return strings.Contains(words(s), words(phrase))
}

// personalNames returns the names of the people whom the meeting knows. A name may appear several times.
func (n pictureBuilder) personalNames() (names []string) {
	for _, o := range n.M.Officers {
		names = append(names, o.Person.Name)
	}
	for _, g := range n.M.Guests {
		names = append(names, g.Person.Name)
	}
	for _, u := range n.M.Units {
		names = append(names, u.Attendee().Name)
	}
	for _, e := range n.M.Elections {
		for _, x := range e.Nominees {
			if e.Office != meeting.Award { // an award may go to a department
				names = append(names, x.Name)
			}
		}
	}
	if h := n.M.Heads; h != nil {
		for _, person := range append([]meeting.Person{h.Head}, h.Deputies...) {
			names = append(names, person.Name)
		}
	}

	if it := n.M.RunningItem(); it != nil {
		names = append(names, who.Person(n.M, n.M.LeadOf(it)).Name)
	}
	if sp := n.M.Speaking(); sp != nil && sp.Unit == "" {
		names = append(names, who.Person(n.M, sp.Speaker).Name)
	}
	return names
}

// personalNamesIn returns the names of the people on the slide p, longest first.
func (n pictureBuilder) personalNamesIn(p Picture) (names []string) {
	const maxRows = 50 // the search takes quadratic time, and longer lists have small letters anyway
	p.Rows = p.Rows[:min(len(p.Rows), maxRows)]
	words := p.String() + "\n" + strings.Join(p.AllWinners, "\n")
	for _, name := range n.personalNames() {
		if strings.Contains(name, " ") && strings.Contains(words, name) && !slices.Contains(names, name) {
			names = append(names, name)
		}
	}

	slices.SortStableFunc(names, func(a, b string) int { return len(b) - len(a) })
	return names
}
