package frame

import (
	"slices"
	"strings"

	"thuky/tui/internal/widget"
)

const (
	maxWarningLines = 2  // for each of a header's Alerts and Warning
	minHeadingWidth = 14 // cells that the running item's name always keeps
)

// A Header has the texts at the top of the console. Its strings are styled already, except for Alerts.
type Header struct {
	Start   string  // the line of the start screen, which replaces everything but Warning
	Warning Message // a lasting problem with the storage or the clock

	Heading, State   string // the running item and its clock, or the meeting and its state
	Alerts           string // short warnings about the meeting
	Saved            string // the badges, the state of saving and the time
	Audience         string // describes the room view; may be empty
	MinAudienceWidth int

	Tabs   []Tab
	Banner string   // replaces Tabs during a correction
	Below  []string // any further lines
}

// A Tab names a screen.
type Tab struct {
	Label     string
	Target    string // of a click; "" if the tab cannot be clicked
	IsCurrent bool
}

// Draw returns the lines of h for the console f. Warnings that do not fit get extra lines.
func (h Header) Draw(f widget.Frame) []string {
	lines := []string{h.Start}
	if h.Start == "" {
		lines = h.meetingHeader(f)
	}

	warning := widget.Indent(h.Warning.firstLines(f, maxWarningLines), 1)
	return withBandStyle(f, append(lines, warning...)...)
}

// meetingHeader lays out the header of an open meeting. If space is short, it
// shortens the agenda item's name first, and then the description of what the
// audience sees. Nothing else is ever cut.
func (h Header) meetingHeader(f widget.Frame) []string {
	heading, state := h.Heading, h.State
	right, tabs := h.Saved, h.tabLine(f)
	free := f.W - widget.Width(state+right) - min(widget.Width(heading), minHeadingWidth) - 3
	below := slices.Clip(h.Below)

	audience, least := h.Audience, h.MinAudienceWidth
	switch width := widget.Width(audience); {
	case audience == "":
	case widget.Width(tabs)+width+3 <= f.W:
		tabs = widget.JoinLeftRight(tabs, audience+" ", f.W)
	case least+2 <= free:
		spare := free - 2 - max(0, widget.Width(heading)-minHeadingWidth)
		audience = widget.Truncate(audience, max(least, spare))
		right, free = audience+"  "+right, free-widget.Width(audience)-2
	default:
		below = append(below, widget.JoinLeftRight("", widget.Truncate(audience, f.W-3)+" ", f.W))
	}

	switch warnings := h.Alerts; {
	case warnings == "":
	case widget.Width(warnings)+2 <= free:
		right = f.Theme.Warn.Render(warnings) + "  " + right
	default:
		lines := widget.StyleLines(f.Theme.Warn, widget.FirstLines(warnings, f.W-2, maxWarningLines))
		below = append(widget.Indent(lines, 1), below...)
	}

	heading = widget.Truncate(heading, f.W-widget.Width(state+right)-3)
	return append([]string{widget.JoinLeftRight(" "+heading+state, right, f.W), tabs}, below...)
}

// tabLine returns the row of screen names. If the terminal is narrow, it separates
// them with rules instead of spaces, and then omits those farthest from the current one.
func (h Header) tabLine(f widget.Frame) string {
	if h.Banner != "" {
		return h.Banner
	}

	labels, _ := h.tabLabels(f, " ")
	for _, gap := range []string{" ", ""} {
		if line := strings.Join(labels, gap); widget.Width(line) <= f.W {
			return line
		}
	}

	labels, current := h.tabLabels(f, "")
	before, after := " ", ""
	for {
		line := before + strings.Join(labels, f.Theme.Rule.Render("│")) + after
		switch {
		case widget.Width(line) <= f.W || len(labels) == 1:
			return line
		case 2*current >= len(labels):
			labels, current, before = labels[1:], current-1, f.Theme.Dim.Render(" … ")
		default:
			labels, after = labels[:len(labels)-1], f.Theme.Dim.Render(" …")
		}
	}
}

// tabLabels returns a styled label for each tab, with padding on both sides, and the index
// of the current tab.
func (h Header) tabLabels(f widget.Frame, padding string) (labels []string, current int) {
	for i, tab := range h.Tabs {
		style := f.Theme.Dim
		if tab.IsCurrent {
			style, current = f.Theme.Tab, i
		}

		label := style.Render(padding + tab.Label + padding)
		if tab.Target != "" {
			label = f.Clickable(tab.Target, label)
		}
		labels = append(labels, label)
	}
	return labels, current
}

// withBandStyle pads lines to the terminal's width and gives them the
// background of the header and footer. It modifies lines.
func withBandStyle(f widget.Frame, lines ...string) []string {
	for i, l := range lines {
		lines[i] = widget.StyleNested(f.Theme.Band, widget.Fit(l, f.W))
	}
	return lines
}
