package frame

import (
	"strconv"
	"strings"
	"time"

	"thuky/meeting"
	"thuky/tui/internal/console/keyhelp"
	"thuky/tui/internal/screen/ui"
	"thuky/tui/internal/text"
	"thuky/tui/internal/widget"
)

// headerLines returns the lines at the top of the screen. The first shows the
// current agenda item, warnings, what the audience sees and the time. The
// second has the tabs. Warnings that do not fit get extra lines. On the start
// screen, the header offers to switch language.
func (s *Snapshot) headerLines(c *ui.Context) []string {
	style, sentence := s.SystemWarning()
	sentences := widget.Indent(widget.StyleLines(style, widget.FirstLines(sentence, s.W-2, maxWarningLines)), 1)
	if s.Screens.IsOpen() {
		return s.withBandStyle(append(s.meetingHeader(c), sentences...)...)
	}
	return s.withBandStyle(append([]string{s.startHeader(c)}, sentences...)...)
}

const (
	maxWarningLines = 2  // for each of meetingWarnings and systemWarning
	minHeadingWidth = 14 // cells that the running item's name always keeps
	minRoomWidth    = 25 // cells to which the room's state may be shortened
)

// meetingHeader lays out the header of an open meeting. If space is short, it
// shortens the agenda item's name first, and then the description of what the
// audience sees. Nothing else is ever cut.
func (s *Snapshot) meetingHeader(c *ui.Context) []string {
	heading, state := s.heading(c)
	right, tabs := s.saveStatus(c), s.tabLine(c)
	free := s.W - widget.Width(state+right) - min(widget.Width(heading), minHeadingWidth) - 3
	below := s.Screens.Correction.TabLines(c)

	audience, least := s.audienceLabel()
	switch width := widget.Width(audience); {
	case audience == "":
	case widget.Width(tabs)+width+3 <= s.W:
		tabs = widget.JoinLeftRight(tabs, audience+" ", s.W)
	case least+2 <= free:
		spare := free - 2 - max(0, widget.Width(heading)-minHeadingWidth)
		audience = widget.Truncate(audience, max(least, spare))
		right, free = audience+"  "+right, free-widget.Width(audience)-2
	default:
		below = append(below, widget.JoinLeftRight("", widget.Truncate(audience, s.W-3)+" ", s.W))
	}

	switch warnings := s.meetingWarnings(c); {
	case warnings == "":
	case widget.Width(warnings)+2 <= free:
		right = s.Theme.Warn.Render(warnings) + "  " + right
	default:
		lines := widget.StyleLines(s.Theme.Warn, widget.FirstLines(warnings, s.W-2, maxWarningLines))
		below = append(widget.Indent(lines, 1), below...)
	}

	heading = widget.Truncate(heading, s.W-widget.Width(state+right)-3)
	return append([]string{widget.JoinLeftRight(" "+heading+state, right, s.W), tabs}, below...)
}

// heading returns the running item's name and its clock. If no item is running,
// it returns the meeting's title and, once the meeting has closed, its state.
func (s *Snapshot) heading(c *ui.Context) (heading, state string) {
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
		state = "  " + s.Theme.Text.Render(c.TimedText(text.StatusEnded, text.StatusEndedUntimed, c.Meeting.Adjourned))
	}
	if c.Meeting.Finishing() {
		state += s.Theme.Dim.Render(" · " + s.T(text.StatusUnsigned))
	}
	return s.Theme.Title.Render(c.Meeting.Info.Title), state
}

// audienceLabel returns the header text that says what the audience sees, and
// the minimum width to which it may be shortened. On an assistant's device, the
// text gives the code for reconnecting instead. It returns "" if there is no projector
// and no slide is chosen.
func (s *Snapshot) audienceLabel() (label string, least int) {
	choice := s.Room.Choice()
	chosen := choice.ForceSlide || (choice.Scene.Kind != "" && !choice.Implied)
	switch {
	case s.Screens.IsStation():
		label = s.T(text.StationReturn, s.Screens.Station.ReconnectCode)
		return s.Theme.Text.Render(label), widget.Width(label)
	case s.Room.IsInUse(s.Screens.Meeting()), chosen:
		label = s.Room.Label(s.Frame, s.Screens.PublicMeeting())
		return s.Theme.Dim.Render(label), min(widget.Width(label), minRoomWidth)
	}
	return "", 0
}

// saveStatus returns the right end of the header's first line: a badge for a
// rehearsal or sample, the connected devices, the save status and the time. A
// meeting that is written up has its date in place of the time.
func (s *Snapshot) saveStatus(c *ui.Context) string {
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
	if connected := s.Connected(c); connected != "" {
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

// tabLine returns the row of screen names. If the terminal is narrow, it separates
// them with rules instead of spaces, and then omits those farthest from the current one.
func (s *Snapshot) tabLine(c *ui.Context) string {
	if correction := s.Screens.Correction; correction != nil {
		return correction.Banner(c)
	}
	labels, _ := s.tabLabels(c, " ")
	for _, gap := range []string{" ", ""} {
		if line := strings.Join(labels, gap); widget.Width(line) <= s.W {
			return line
		}
	}
	labels, current := s.tabLabels(c, "")
	before, after := " ", ""
	for {
		line := before + strings.Join(labels, s.Theme.Rule.Render("│")) + after
		switch {
		case widget.Width(line) <= s.W || len(labels) == 1:
			return line
		case 2*current >= len(labels):
			labels, current, before = labels[1:], current-1, s.Theme.Dim.Render(" … ")
		default:
			labels, after = labels[:len(labels)-1], s.Theme.Dim.Render(" …")
		}
	}
}

// tabLabels returns a styled label for each tab, with padding on both sides, and the index
// of the current tab.
func (s *Snapshot) tabLabels(c *ui.Context, padding string) (labels []string, current int) {
	for position := range ui.ScreenNames {
		i := (position + ui.ChecklistScreen) % len(ui.ScreenNames)
		if !s.Screens.ShowsTab(i) {
			continue
		}
		style := s.Theme.Dim
		if s.Screens.Shows(i) {
			style, current = s.Theme.Tab, len(labels)
		}
		label := style.Render(padding + s.T(ui.ScreenName(c.Meeting, i)) + padding)
		if s.Dialogs.Top() == nil {
			label = c.Clickable("screen "+strconv.Itoa(i), label)
		}
		labels = append(labels, label)
	}
	return labels, current
}

// startHeader returns the top line of the start screen. It offers the other language
// unless a dialog is open, which could not change its own.
func (s *Snapshot) startHeader(c *ui.Context) string {
	if s.Dialogs.Top() != nil {
		return s.Home.Title(s.Terminal.NewFrame(s.Lang))
	}
	language := c.Clickable("key ctrl+l", keyhelp.Render(s.Theme, "ctrl+l", s.T(text.OtherLanguage)))
	return s.Home.Header(s.Frame, language)
}
