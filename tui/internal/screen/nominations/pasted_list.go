package nominations

import (
	"strings"

	"thuky/meeting"
	"thuky/meeting/name"
	"thuky/meeting/roster"
	"thuky/tui/internal/parse/who"
	"thuky/tui/internal/screen/people"
	"thuky/tui/internal/screen/ui"
	"thuky/tui/internal/text"
	"thuky/tui/internal/widget/dialog"
	"thuky/tui/internal/widget/request"
)

// nomineeListForm returns a form that nominates everyone in the rows of a pasted
// list for e.
func nomineeListForm(c *ui.Context, e *meeting.Election, rows []string) dialog.Dialog {
	var list reading
	title := c.T(text.Nominate.Label) + ": " + e.Name
	form := people.NameListForm(c, title, rows, func(lines []string) []meeting.Body {
		list = nomineesOfLines(c, lines)
		return nominationsOf(c, e, list)
	})

	form.ConfirmWith(func(all request.Request) request.Request { return askAboutBallotLine(c, e, list, all) })
	return form.WithWarningFunc(people.MemberListWarning(c, nominatedMemberFunc(c.Meeting)))
}

// nomineesOfLines returns a new nominee for each line of a list.
func nomineesOfLines(c *ui.Context, lines []string) reading {
	list, nominatedMember := make([]meeting.Nominee, len(lines)), nominatedMemberFunc(c.Meeting)
	for i, line := range lines {
		list[i].ID = c.NewID()
		if u := nominatedMember(line); u != nil {
			list[i].Unit = u.ID
		} else {
			list[i].Name, list[i].Position = cutPosition(line)
		}
	}
	return list
}

// nominatedMemberFunc returns a function that finds the member whom a line of a list nominates, or returns
// nil. A person with a position is nominated themselves, and not the organisation for which they attend.
func nominatedMemberFunc(m *meeting.Meeting) func(line string) *meeting.Unit {
	memberOf := people.MemberOfLineFunc(m)
	return func(line string) *meeting.Unit {
		u := memberOf(line)
		called, position := cutPosition(line)
		isAttendee := u != nil && !m.Info.Settings.Persons && name.Equal(u.Attendee().Name, who.Person(m, called).Name)
		if isAttendee && position != "" {
			return nil
		}
		return u
	}
}

// cutPosition splits a line such as "Amy Ash, Teacher". It returns the whole line and "" if the
// comma belongs to the name, as in "Ash, Amy" or the name of a department.
func cutPosition(line string) (called, position string) {
	line = who.WithCommaBeforePost(line)
	called, position, _ = strings.Cut(line, ",")
	if roster.Person(called).Name == "" || strings.Contains(roster.Row{Unit: line}.Person().Unit, ",") {
		return line, ""
	}
	return strings.TrimSpace(called), strings.TrimSpace(position)
}
