package preview

import (
	"slices"

	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/tui/internal/screen/ui"
	"thuky/tui/internal/text"
	"thuky/tui/internal/widget"
)

// SidebarTotals returns the last lines of the sidebar, which count the people and actions of m.
func SidebarTotals(f widget.Frame, m *meeting.Meeting) []string {
	labelWidth := max(widget.Width(f.T(text.PanePeopleUncounted)), widget.Width(f.T(text.ActionsName))) + 2
	total := func(label lang.Text, value string) string {
		return f.Theme.Dim.Render(widget.Fit(f.T(label), labelWidth)) + value
	}
	return []string{total(text.PanePeopleUncounted, turnout(f, m)), total(text.ActionsName, openActions(f, m))}
}

// turnout returns the styled number of members who are present, with a tick if they make a quorum.
func turnout(f widget.Frame, m *meeting.Meeting) string {
	t := m.Turnout()
	switch {
	case t.Unknown.Present, t.Present+t.Members == 0:
		return f.Theme.Dim.Render("–")
	case t.Unknown.Members:
		return f.Theme.Text.Render(f.T(text.TagPresent, t.Present))
	}
	count := f.Theme.Text.Render(f.T(text.SidebarPresent, t.Present, t.Members))
	if !f.Settings.Concludes() && !m.HasOpenAgenda() && m.Quorum().Met {
		count += "  " + f.Theme.Good.Render(f.T(text.SidebarQuorum))
	}
	return count
}

// openActions returns the styled number of the actions of m that are not done.
func openActions(f widget.Frame, m *meeting.Meeting) string {
	open := 0
	for _, a := range m.Actions {
		if !a.Done {
			open++
		}
	}
	if len(m.Actions) == 0 {
		return f.Theme.Text.Render(f.T(text.SidebarNoActions))
	}
	return f.Theme.Text.Render(f.T(text.SidebarOpenActions, open))
}

// ExpectedEnd returns a styled note of when the open meeting will end. It returns "" unless
// that meeting is running to a timetable.
func ExpectedEnd(c *ui.Context) string {
	m := c.Meeting
	hasTimetable := !m.IsEnteredAfterMeeting() && !m.HasOpenAgenda() && c.FormatTime(m.Info.Start) != ""
	hasDuration := func(it *meeting.Item) bool { return it.Minutes > 0 }
	if m.Phase() != meeting.Running || !hasTimetable || !slices.ContainsFunc(m.Items, hasDuration) {
		return ""
	}
	return c.Theme.Dim.Render(c.T(text.SidebarEnds, c.FormatTime(m.ExpectedEnd(c.Now))))
}
