package agenda

import (
	"slices"

	"thuky/meeting"
	"thuky/tui/internal/screen/ui"
	"thuky/tui/internal/text"
	"thuky/tui/internal/widget/request"
)

// removedElectionsNotice returns a request that says how many elections the given
// event payloads remove, or nil if there are none.
func removedElectionsNotice(c *ui.Context, bodies []meeting.Body) request.Request {
	for _, b := range bodies {
		if removed, ok := b.(meeting.ProposedElectionsRemoved); ok {
			return ui.Notify{Text: c.T(text.UnusedElectionsRemoved, len(removed.Titles))}
		}
	}
	return nil
}

// restoreElectionsActions returns the command that adds the meeting type's elections
// again. It returns nil unless some went with its agenda and are still missing.
func restoreElectionsActions(c *ui.Context) []ui.Action {
	m := c.Meeting
	if m.Phase() != meeting.Planned || m.Footing(meeting.DefaultElections, "") != meeting.OnlyProposed {
		return nil
	}
	var removed []meeting.ID
	for _, s := range m.InForce() {
		b, _ := s.Body.(meeting.ProposedElectionsRemoved)
		removed = append(removed, b.Titles...)
	}
	var additions []meeting.Body
	created, _ := m.Trail()[0].Body.(meeting.Created)
	for _, t := range created.Titles {
		if added := (meeting.TitleAdded{NewTitle: t}); slices.Contains(removed, t.ID) && c.CheckFunc(added)() == nil {
			additions = append(additions, added)
		}
	}
	if additions == nil {
		return nil
	}
	restore := ui.RecordAll{Bodies: additions, Then: ui.GoTo{Screen: ui.NominationsScreen}}
	return []ui.Action{{Name: text.RestoreElections, Do: func() request.Request { return restore }}}
}
