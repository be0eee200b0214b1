package newmeeting

import (
	"slices"

	"thuky/meeting"
	"thuky/meeting/name"
	"thuky/tui/internal/minutebook"
	"thuky/tui/internal/screen/ui"
	"thuky/tui/internal/text"
	"thuky/tui/internal/widget/dialog"
	"thuky/tui/internal/widget/request"
)

// OfferElectedOfficers returns a request that offers the open meeting the officers who were
// elected since it was planned. m is that meeting in its book. It returns nil if the meeting has
// begun, or if there are no such officers.
func OfferElectedOfficers(c *ui.Context, m *minutebook.Meeting) request.Request {
	if c.Meeting.Phase() != meeting.Planned || m.Book.Name == "" {
		return nil
	}
	bodies := c.Meeting.EventsToSeatElected(m.HeldBefore(c.Now), c.NewID)
	var lines []string
	for _, body := range bodies {
		if line := describeElected(c, body); line != "" && !slices.Contains(lines, line) {
			lines = append(lines, line)
		}
	}
	if lines == nil {
		return nil
	}
	lines = append([]string{c.T(text.ElectedSince)}, lines...)
	ask := dialog.NewConfirm(c.T(text.ElectedAsk), lines, c.T(text.ElectedYes), ui.Record{Bodies: bodies})
	return ui.OpenDialog{Dialog: ask.Guarded()}
}

// describeElected returns the office that body fills and its holder, or "" if it fills none.
func describeElected(c *ui.Context, body meeting.Body) string {
	var office, holder string
	switch b := body.(type) {
	case meeting.UnitChanged:
		office, holder = b.Representative.Office, b.Name
	case meeting.OfficerAdded:
		office, holder = c.T(text.Roles[b.Role]), b.Person.Name
	case meeting.OfficerChanged:
		office, holder = c.T(text.Roles[b.Role]), b.Person.Name
	case meeting.ClusterHeadsNamed:
		office, holder = c.Meeting.Info.Head, b.Head.Name
	}
	if office == "" {
		return ""
	}
	return name.Capitalise(office) + ": " + holder
}
