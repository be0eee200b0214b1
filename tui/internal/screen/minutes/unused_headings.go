package minutes

import (
	"thuky/meeting"
	"thuky/tui/internal/screen/ui"
	"thuky/tui/internal/widget/request"
)

// removeUnusedHeadings returns a request that removes the headings which a closed
// meeting was offered and did not use, and then handles the given request. The
// minutes do not print such headings, so they would leave gaps in the numbers.
func removeUnusedHeadings(then request.Request) request.Request {
	return ui.WithContext(func(c *ui.Context) request.Request {
		m := c.Meeting
		if !m.HasOpenAgenda() || !m.Finishing() {
			return then
		}
		var edit meeting.MinutesEdited
		for _, s := range c.Entries() {
			isOffered := s.Item != nil && m.Footing(meeting.DefaultAgenda, s.Item.ID) == meeting.OnlyProposed
			if isOffered && s.Entries[0].Printed == nil && !s.Entries[0].Omit {
				edit.Headings = append(edit.Headings, meeting.HeadingEdit{Item: s.Item.ID, Removed: true})
			}
		}
		if m.Check(edit, c.Now) != nil { // there is none that can be removed
			return then
		}
		return ui.Record{Body: edit, Then: then}
	})
}
