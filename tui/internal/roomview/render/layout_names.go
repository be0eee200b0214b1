package render

import (
	"slices"
	"strings"

	"thuky/tui/internal/roomview"
)

// joinNames returns s with no-break spaces inside the given names.
func joinNames(s string, names []string) string {
	for _, name := range names {
		s = strings.ReplaceAll(s, name, roomview.WithNoBreakSpaces(name))
	}
	return s
}

// breaksName reports whether one of the names runs from one of the lines into the next.
func breaksName(lines, names []string) bool {
	if len(lines) < 2 {
		return false
	}

	joined := roomview.WithPlainSpaces(strings.Join(lines, " "))
	broken := roomview.WithPlainSpaces(strings.Join(lines, "\n"))
	return slices.ContainsFunc(names, func(name string) bool {
		return strings.Count(broken, name) < strings.Count(joined, name)
	})
}

// withNamesJoined returns p with no-break spaces inside the names of people.
func withNamesJoined(p roomview.Picture) roomview.Picture {
	join := func(texts ...*string) {
		for _, s := range texts {
			*s = joinNames(*s, p.PersonalNames)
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
	for word := range strings.SplitSeq(joinNames(strings.Join(texts, " "), l.PersonalNames), " ") {
		isInWord := func(name string) bool { return strings.Contains(roomview.WithPlainSpaces(word), name) }
		for s.size > captionSize && slices.ContainsFunc(l.PersonalNames, isInWord) && s.widthOf(word) > width {
			s.size = smaller(s.size)
		}
	}
	return s
}
