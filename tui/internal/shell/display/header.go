package display

import (
	"strconv"
	"strings"
	"time"

	"thuky/meeting"
	"thuky/tui/internal/console/keyhelp"
	"thuky/tui/internal/screen/ui"
	"thuky/tui/internal/shell/frame"
	"thuky/tui/internal/text"
	"thuky/tui/internal/widget"
)

// minRoomWidth is the number of cells to which the state of the room view may be shortened.
const minRoomWidth = 25

// header describes the top of the console.
func (s *moment) header(c *ui.Context) frame.Header {
	if !s.Screens.IsOpen() {
		return frame.Header{Start: s.startHeader(c), Warning: s.Warning}
	}

	h := frame.Header{Saved: s.saveStatus(c), Alerts: s.meetingWarnings(c), Warning: s.Warning}
	h.Heading, h.State = s.heading(c)
	h.Audience, h.MinAudienceWidth = s.audienceLabel()

	if correction := s.Screens.Correction; correction != nil {
		h.Banner, h.Below = correction.Banner(c), correction.TabLines(c)
	} else {
		h.Tabs = s.tabs(c)
	}
	return h
}

// heading returns the running item's name and its clock. If no item is running,
// it returns the meeting's title and, once the meeting has closed, its state.
func (s *moment) heading(c *ui.Context) (heading, state string) {
	if it := c.Meeting.RunningItem(); it != nil {
		elapsed, planned := it.Elapsed(c.Now), time.Duration(it.Minutes)*time.Minute
		overtimeHidden := elapsed > planned && c.VisibleToRoom
		isUntimed := c.Meeting.IsEnteredAfterMeeting() || planned == 0
		if !overtimeHidden && !isUntimed {
			state = "  " + s.Theme.Dim.Render(text.FormatDuration(elapsed)+" / "+text.FormatDuration(planned))
		}
		if c.Meeting.InClosedSession() {
			state = " " + s.Theme.Warn.Render(s.T(text.ConfidentialMark)) + state
		}
		return s.Theme.Title.Render("▶ " + ui.JoinParts(text.ItemNumber(c.Meeting, it), it.Name)), state
	}
	if c.Meeting.Phase() == meeting.Ended {
		state = "  " + s.Theme.Text.Render(c.TimedText(text.StatusEnded, text.StatusEndedUntimed, c.Meeting.ClosedAt))
	}
	if c.Meeting.Finishing() {
		state += s.Theme.Dim.Render(" · " + s.T(text.StatusUnsigned))
	}
	return s.Theme.Title.Render(c.Meeting.Info.Title), state
}

// audienceLabel returns the header text that says what the audience sees, and
// the minimum width to which it may be shortened. On an assistant's device, the
// text gives the code for reconnecting instead. It returns "" if there is no projector,
// unless the secretary has asked for a slide.
func (s *moment) audienceLabel() (label string, least int) {
	choice := s.Room.Choice()
	chosen := choice.ForceSlide || (choice.Scene.Kind != "" && !choice.Implied)
	switch {
	case s.Screens.IsDevice():
		label = s.T(text.DeviceReturn, s.Screens.Device.ReconnectCode)
		return s.Theme.Text.Render(label), widget.Width(label)
	case s.Room.IsDeclined(s.Screens.Meeting()) && !choice.ForceSlide:
		return "", 0
	case s.Room.IsInUse(s.Screens.Meeting()), chosen:
		label = s.Room.Label(s.Frame, s.Screens.PublicMeeting())
		return s.Theme.Dim.Render(label), min(widget.Width(label), minRoomWidth)
	}
	return "", 0
}

// saveStatus returns the right end of the header's first line: a badge for a
// rehearsal or sample, the connected devices, the save status and the time. A
// meeting that is written up has its date in place of the time.
func (s *moment) saveStatus(c *ui.Context) string {
	const wide = 110 // columns needed for the long badges
	saved := s.Theme.Dim.Render(s.T(text.AllSaved))
	if s.Storage.HasFailed {
		saved = s.Theme.Bad.Reverse(true).Render(" " + s.T(text.SaveFailed) + " ")
	} else if s.Storage.IsSlow || s.Screens.Correction != nil { // blank it, so that the badges do not move
		saved = strings.Repeat(" ", widget.Width(saved))
	}
	if badge, inStep := s.Storage.StickBadge, s.Storage.IsStickInStep; !inStep && !s.Storage.HasFailed {
		saved = badge
	} else if badge != "" {
		saved = badge + "  " + saved
	}

	clock := c.FormatTime(c.Now)
	if c.Meeting.IsEnteredAfterMeeting() {
		clock = s.T(text.WriteUpBadge, c.FormatDate(c.Meeting.Info.Start))
	}
	right := saved + "  " + s.Theme.Strong.Render(clock) + " "
	if connected := s.Connected; connected != "" {
		right = s.Theme.Good.Render(widget.Truncate(connected, s.W/3)) + "  " + right
	}

	sample := c.Meeting.Info.Notice != ""
	switch {
	case s.IsRehearsal && s.W < wide:
		right = s.Theme.Badge.Render(s.T(text.RehearsalShort)) + " " + right
	case s.IsRehearsal:
		right = s.Theme.Badge.Render(s.T(text.Rehearsal)) + " " + right
	case s.IsDemo && c.Meeting.Info.Notice == "":
		right = s.Theme.Badge.Render(s.T(text.DemoBadge)) + " " + right
	case sample && s.W < wide:
		right = s.Theme.Warn.Bold(true).Render(s.T(text.IllustrationShort)) + "  " + right
	case sample:
		right = s.Theme.Warn.Bold(true).Render(s.T(text.Illustration)) + "  " + right
	}
	return right
}

// tabs returns the tabs in the order in which they are shown.
func (s *moment) tabs(c *ui.Context) (tabs []frame.Tab) {
	for position := range ui.ScreenNames {
		i := (position + ui.ChecklistScreen) % len(ui.ScreenNames)
		if !s.Screens.ShowsTab(i) {
			continue
		}

		tab := frame.Tab{Label: s.T(ui.ScreenName(c.Meeting, i)), IsCurrent: s.Screens.Shows(i)}
		if s.Dialogs.Top() == nil {
			tab.Target = "screen " + strconv.Itoa(i)
		}
		tabs = append(tabs, tab)
	}
	return tabs
}

// startHeader returns the top line of the start screen. It offers the other language
// unless a dialog is open, which could not change its own.
func (s *moment) startHeader(c *ui.Context) string {
	if s.Dialogs.Top() != nil {
		return s.Home.Title(s.Terminal.NewFrame(s.Lang))
	}
	language := c.Clickable("key ctrl+l", keyhelp.Render(s.Theme, "ctrl+l", s.T(text.OtherLanguage)))
	return s.Home.Header(s.Frame, language)
}
