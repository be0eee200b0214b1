package tui

import (
	"time"

	tea "charm.land/bubbletea/v2"

	"thuky/meeting"
	"thuky/tui/internal/desk/home"
	"thuky/tui/internal/screen/agenda"
	"thuky/tui/internal/screen/ui"
)

// openingMargin is how long before its planned start a new meeting without an
// agenda counts as being held now.
const openingMargin = 15 * time.Minute

// enterNextMeeting prepares a meeting that was just created from an earlier one. It
// opens on its page if req asks for that, or if it has no checklist.
// A meeting without an agenda also opens at once if it is being held now.
func (a *App) enterNextMeeting(req home.NextMeetingCreated) tea.Cmd {
	a.room.Inherit(req.LastProjector)
	c, m := a.screenContext(), a.ledger.M
	first := m.NextItem()
	isPreparedFirst := ui.HasChecklist(m) && !req.OnPage
	if first == nil || isPreparedFirst || c.VisibleToRoom {
		return nil
	}
	a.screens.StartEditingMinutes(ui.EditMinutes{Section: meeting.ItemSection(first.ID)})
	if !m.HasOpenAgenda() || m.Info.IsPast(c.Now) || m.Info.Start.Sub(c.Now) > openingMargin {
		return nil
	}
	return a.handle(agenda.Begin(c, ui.RecordOf(meeting.ItemBegun{Item: first.ID})))
}
