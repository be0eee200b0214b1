package history

import (
	"thuky/meeting"
	"thuky/tui/internal/screen/ui"
	"thuky/tui/internal/text"
)

// classifiedDetails describes the choice of a category for a decision, a motion,
// an election or an award.
func (d describer) classifiedDetails(b meeting.Classified) *eventDetails {
	e := d.m.Election(b.Of)
	switch {
	case b.Matter != "" && d.m.Round(b.Of) != nil:
		return &eventDetails{qualifier: d.T(text.Matters[b.Matter]), subject: d.roundName(b.Of)}
	case b.Matter != "":
		return &eventDetails{qualifier: d.T(text.Matters[b.Matter]), subject: ui.OrZero(d.m.Decision(b.Of)).Text}
	}
	return &eventDetails{qualifier: d.T(text.Offices[b.Office]), subject: ui.OrZero(e).Name, extra: func() string {
		return d.formatLabelled(text.GrantorLabel, d.T(text.Grantors[b.Grantor]))
	}}
}
