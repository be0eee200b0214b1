package theme

import (
	"strings"

	"charm.land/lipgloss/v2"
)

// Style is one of Lip Gloss that remembers what it puts around a line. A frame has hundreds of short texts, and for each Lip Gloss would
// work out borders, margins and colours anew.
type Style struct {
	*lipgloss.Style
	begin, end string
	around     bool   // it leaves the line itself as it is; an underlined one does not
	other      *Style // the same in the other weight
}

func styleOf(s lipgloss.Style) Style {
	one := func(s lipgloss.Style) *Style {
		begin, end, around := strings.Cut(s.Render("x y"), "x y")
		return &Style{Style: &s, begin: begin, end: end, around: around}
	}
	this, other := one(s), one(s.Bold(!s.GetBold()))
	this.other, other.other = other, this
	return *this
}

// Render puts the style on a text.
func (s Style) Render(text string) string {
	if !s.around || strings.Contains(text, "\n") || strings.Contains(text, "\t") {
		return s.Style.Render(text)
	}
	return s.begin + text + s.end
}

// Bold is the style with or without weight.
func (s Style) Bold(on bool) Style {
	if s.GetBold() == on {
		return s
	}
	return *s.other
}

// Reverse is the style with or without its colours exchanged.
func (s Style) Reverse(on bool) Style {
	if s.GetReverse() == on {
		return s
	}
	return styleOf(s.Style.Reverse(on))
}

// Underline is the style with or without a line under it.
func (s Style) Underline(on bool) Style {
	if s.GetUnderline() == on {
		return s
	}
	return styleOf(s.Style.Underline(on))
}

// Padded is the style with so many cells on either side of the text.
func (s Style) Padded(cells int) Style { return styleOf(s.Padding(0, cells)) }
