package agendatext

import (
	"thuky/meeting"
	"thuky/meeting/lazy"
	"thuky/meeting/name"
)

// interval matches the title of a welcome or a break, as converted by name.Search.
var interval = lazy.Regexp(`^(?:(?:don tiep|tiep don|don dai bieu|don khach|dang ky dai bieu|` +
	`(?:hoi nghi )?(?:nghi )?giai lao|nghi trua|nghi giua gio|an trua|tiec|lien hoan|doors open)(?: |$)|` +
	`(?:(?:registration|arrivals?|refreshments?|tea|coffee|lunch|drinks|networking|comfort|short|morning|afternoon|` +
	`break|interval|and) ?)+$|nghi$)`)

// isProgrammeOnly reports whether the row, as an item, is a welcome or a break. Unless the
// secretary has chosen, that is a guess from its title.
func (r *row) isProgrammeOnly() bool {
	if r.programmeOnly != nil {
		return *r.programmeOnly
	}
	return interval().MatchString(name.Search(r.title)) && meeting.ItemTypeOf(r.title) == meeting.Other
}

// SetProgrammeOnly sets whether the items among the lines from first to last are in the programme only.
func (d *Draft) SetProgrammeOnly(first, last int, only bool) {
	for _, r := range d.rows[first : last+1] {
		r.programmeOnly = &only
	}
}
