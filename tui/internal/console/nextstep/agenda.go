package nextstep

import (
	"strings"
	"time"

	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/meeting/name"
	"thuky/tui/internal/screen/agenda"
	"thuky/tui/internal/screen/ui"
	"thuky/tui/internal/screen/writeup"
	"thuky/tui/internal/text"
	"thuky/tui/internal/widget/dialog"
	"thuky/tui/internal/widget/request"
)

// earlyOpeningMargin is how long before its planned start a meeting can be
// opened without confirmation. Opening it earlier is probably a mistake.
const earlyOpeningMargin = 6 * time.Hour

// beginItemStep returns the step that begins the agenda item. It asks for
// confirmation if that would open the meeting long before its planned start.
func beginItemStep(s situation) (lang.Text, handler) {
	c, item := s.c, s.due.Item
	label := c.Literal(text.DueUnnumbered, item.Name)
	if number := text.ItemNumber(c.Meeting, item); number != "" {
		label = c.Literal(text.DueItem, number, item.Name)
	}
	if writeup.ShouldAskIfAlreadyTookPlace(c) {
		label = text.WriteUpStep
	}
	follow := request.Batch{ui.FollowAgenda{}, screenForItem(c.Meeting, item)}
	begin := agenda.Begin(c, ui.RecordOf(meeting.ItemBegun{Item: item.ID}).AndThen(follow))
	start := c.Meeting.Info.Start
	if c.Meeting.Phase() != meeting.Planned || start.Sub(c.Now) <= earlyOpeningMargin {
		return label, func() request.Request { return askIfClosedSessionIsEmpty(c, item, begin) }
	}
	return label, func() request.Request {
		title := name.Capitalise(c.T(text.MeetingOpen.Label)) + "?"
		when := text.FormatLongDate(c.Lang, c.Locale, start) + ", " + c.FormatTime(start)
		line := c.T(text.OpenEarly, strings.TrimSuffix(when, ", ")) // it may have no time
		return ui.OpenDialog{Dialog: dialog.NewConfirm(title, []string{line}, c.T(text.MeetingOpen.Label), begin)}
	}
}

// ShowActions is the request that shows the list of actions.
var ShowActions = ui.GoTo{Screen: ui.DecisionsScreen, Tab: 3}

// showMembers and showPledge are the requests that show those lists.
var (
	showMembers = ui.GoTo{Screen: ui.AttendanceScreen, Tab: 1}
	showPledge  = ui.GoTo{Screen: ui.DecisionsScreen, Tab: 2}
)

// screenForItem returns the request that puts the cursor in the minutes of an item that has
// begun. Only an item that starts with the roll call shows the members instead.
func screenForItem(m *meeting.Meeting, it *meeting.Item) request.Request {
	if m.TypesOfItem(it)[0] == meeting.RollCall {
		show := showMembers
		show.UnlessEditing = true
		return show
	}
	write := ui.EditMinutes{Section: meeting.ItemSection(it.ID), NewLine: true}
	return request.Batch{ui.GoTo{Screen: ui.AgendaScreen, UnlessEditing: true}, write}
}
