package roomview

import (
	"slices"
	"strings"
	"unicode"

	"thuky/meeting"
	"thuky/tui/internal/parse/label"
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
	for _, t := range n.M.Titles {
		for _, x := range t.Nominees {
			if t.Office != meeting.Award { // an award may go to a department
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
		names = append(names, label.Person(n.M, n.M.LeadOf(it)).Name)
	}
	if sp := n.M.Speaking(); sp != nil && sp.Unit == "" {
		names = append(names, label.Person(n.M, sp.Speaker).Name)
	}
	return names
}

// personalNamesIn returns the names of the people on the slide p, longest first.
func (n pictureBuilder) personalNamesIn(p Picture) (names []string) {
	const maxRows = 50 // the search takes quadratic time, and longer lists have small letters anyway
	p.Rows = p.Rows[:min(len(p.Rows), maxRows)]
	words := p.String() + "\n" + strings.Join(p.allWinners, "\n")
	for _, name := range n.personalNames() {
		if strings.Contains(name, " ") && strings.Contains(words, name) && !slices.Contains(names, name) {
			names = append(names, name)
		}
	}

	slices.SortStableFunc(names, func(a, b string) int { return len(b) - len(a) })
	return names
}

// joinNames returns s with no-break spaces inside the given names.
func joinNames(s string, names []string) string {
	for _, name := range names {
		s = strings.ReplaceAll(s, name, withNoBreakSpaces(name))
	}
	return s
}

// breaksName reports whether one of the names runs from one of the lines into the next.
func breaksName(lines, names []string) bool {
	if len(lines) < 2 {
		return false
	}

	joined, broken := withPlainSpaces(strings.Join(lines, " ")), withPlainSpaces(strings.Join(lines, "\n"))
	return slices.ContainsFunc(names, func(name string) bool {
		return strings.Count(broken, name) < strings.Count(joined, name)
	})
}

// withNamesJoined returns p with no-break spaces inside the names of people.
func (p Picture) withNamesJoined() Picture {
	join := func(texts ...*string) {
		for _, s := range texts {
			*s = joinNames(*s, p.personalNames)
		}
	}
	join(&p.Banner, &p.Overline, &p.Heading, &p.Sentence)

	for _, lines := range []*[]string{&p.Names, &p.Details} {
		*lines = slices.Clone(*lines)
		for i := range *lines {
			join(&(*lines)[i])
		}
	}

	p.Rows, p.Points = slices.Clone(p.Rows), slices.Clone(p.Points)
	for i := range p.Rows {
		join(&p.Rows[i].Name, &p.Rows[i].Note)
	}
	for i := range p.Points {
		join(&p.Points[i].Text)
	}
	return p
}

// fittingNames returns s in the largest size, down to that of captions, at which each
// person's name in the texts fits the given width.
func (l *imageLayout) fittingNames(s textStyle, width float64, texts ...string) textStyle {
	for word := range strings.SplitSeq(joinNames(strings.Join(texts, " "), l.personalNames), " ") {
		isInWord := func(name string) bool { return strings.Contains(withPlainSpaces(word), name) }
		for s.size > captionSize && slices.ContainsFunc(l.personalNames, isInWord) && s.widthOf(word) > width {
			s.size = smaller(s.size)
		}
	}
	return s
}
