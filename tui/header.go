package tui

import (
	"strconv"
	"strings"

	"thuky/tui/internal/text"
	"thuky/tui/internal/ui"
	"thuky/tui/internal/widget"
)

// titleLine returns the first line of the header. It has the meeting's title, a
// badge for a rehearsal or sample, the save status and the time.
func (a *App) titleLine(c *ui.Context) string {
	const wide = 110 // columns needed for the long badge
	saved := a.Theme.Dim.Render(a.t(text.AllSaved))
	if a.saveFailure != "" {
		saved = a.Theme.Bad.Reverse(true).Render(" " + a.t(text.SaveFailed) + " ")
	} else if a.saving != nil && a.saving.slow { // blank it, so that the badges do not move
		saved = strings.Repeat(" ", widget.Width(saved))
	}
	if badge, inStep := a.stickBadge(); !inStep && a.saveFailure == "" {
		saved = badge
	} else if badge != "" {
		saved = badge + "  " + saved
	}
	right := saved + "  " + a.Theme.Strong.Render(c.FormatTime(c.Now)) + " "
	if connected := a.opts.Devices.ConnectedText(c); connected != "" {
		right = a.Theme.Good.Render(widget.Truncate(connected, a.W/3)) + "  " + right
	}
	sample := c.Meeting.Info.Notice != ""
	switch {
	case a.rehearsal != nil:
		right = a.Theme.Badge.Render(a.t(text.Rehearsal)) + " " + right
	case a.opts.Demo && c.Meeting.Info.Notice == "":
		right = a.Theme.Badge.Render(a.t(text.DemoBadge)) + " " + right
	case sample && a.W < wide:
		right = a.Theme.Badge.Render(a.t(text.IllustrationShort)) + " " + right
	case sample:
		right = a.Theme.Badge.Render(a.t(text.Illustration)) + " " + right
	}
	return widget.JoinLeftRight(" "+a.Theme.Title.Render(c.Meeting.Info.Title), right, a.W)
}

// tabLine returns the row of screen names. If the terminal is narrow, it
// reduces the spacing, and then shows only the numbers of the other screens.
func (a *App) tabLine(c *ui.Context) string {
	labels := a.tabLabels(c, " ", false)
	for _, gap := range []string{"   ", "  ", " "} {
		if line := " " + strings.Join(labels, gap); widget.Width(line) <= a.W {
			return line
		}
	}
	if line := " " + strings.Join(a.tabLabels(c, "", false), " "); widget.Width(line) <= a.W {
		return line
	}
	return " " + strings.Join(a.tabLabels(c, " ", true), "  ")
}

// tabLabels returns a styled label for each available screen: its number, gap
// and its name. If numbersOnly is true, only the current screen has its name.
func (a *App) tabLabels(c *ui.Context, gap string, numbersOnly bool) (labels []string) {
	voting := a.voteCapturesDigits(c)
	for i, tab := range ui.ScreenNames {
		number, name := strconv.Itoa(i+1), gap+a.t(tab)
		add := func(label string) {
			labels = append(labels, a.consoleFrame().Clickable("screen "+strconv.Itoa(i), label))
		}
		switch {
		case i == a.screenIndex:
			add(a.Theme.Tab.Render(number + name))
		case !a.hasScreen(i):
		case numbersOnly:
			add(a.Theme.Dim.Render(number))
		case voting: // digits enter votes instead of switching screens
			add(a.Theme.Dim.Render(number + name))
		default:
			add(a.Theme.Key.Render(number) + a.Theme.Text.Render(name))
		}
	}
	return labels
}
