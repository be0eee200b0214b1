package attendance

import (
	"slices"
	"strconv"
	"strings"
	"unicode"

	"thuky/meeting"
	"thuky/meeting/lazy"
	"thuky/meeting/name"
	"thuky/tui/internal/screen/ui"
	"thuky/tui/internal/text"
	"thuky/tui/internal/widget"
	"thuky/tui/internal/widget/dialog"
)

// attendeeGroupsForm returns a form that edits the groups of attendees, such as
// "Public", that the minutes always list.
func attendeeGroupsForm(c *ui.Context) dialog.Dialog {
	fields := []dialog.Field{{
		Label: text.GroupsLabel, Value: strings.Join(FormatAttendeeGroups(c.Meeting.Groups), "\n"), Lines: 5,
		Hint: c.T(text.GroupsHint),
	}}
	for i := range maxGroupRoles {
		fields = append(fields, groupRoleField(c, fields[0].Value, i))
	}
	return c.NewForm(text.Capitalise(c.T(text.GroupsName)), fields, func(v []string) (meeting.Body, error) {
		b, err := parseAttendeeGroups(v[0])
		b.Late = c.Meeting.Finishing()
		for i, g := range b.Groups[:min(len(b.Groups), maxGroupRoles)] {
			if g.RoleOrProposal() != meeting.OwnGroup {
				b.Groups[i].Role = meeting.GroupRoles()[ui.ChoiceIndex(fields[i+1].Choices, v[i+1])]
			}
		}
		return b, err
	})
}

// maxGroupRoles is the number of groups whose role the form can ask for.
const maxGroupRoles = 12

// groupRoleField returns the field for the role of the group at index i of the
// form's first value, which starts as lines. It appears only if the group's name
// suggests a role.
func groupRoleField(c *ui.Context, lines string, i int) dialog.Field {
	group := func(values []string) meeting.Group {
		if b, _ := parseAttendeeGroups(values[0]); i < len(b.Groups) {
			return b.Groups[i]
		}
		return meeting.Group{}
	}
	role := func(values []string) string {
		g := group(values)
		hasName := func(old meeting.Group) bool { return old.Name == g.Name }
		if at := slices.IndexFunc(c.Meeting.Groups, hasName); at >= 0 {
			g = c.Meeting.Groups[at]
		}
		return c.T(text.GroupRoles[g.RoleOrProposal()])
	}
	return dialog.Field{
		Label:   text.GroupRoleLabel.With(i + 1),
		Choices: ui.Labels(meeting.GroupRoles(), ui.LabelFunc(c, text.GroupRoles)),
		Value:   role([]string{lines}), DeriveValue: role, SkipInitialFocus: true,
		ShowIf: func(values []string) bool { return group(values).RoleOrProposal() != meeting.OwnGroup },
	}
}

// FormatAttendeeGroups returns a line for each group of attendees, such as "Public:
// 12".
func FormatAttendeeGroups(groups []meeting.Group) []string {
	return ui.Labels(groups, func(g meeting.Group) string {
		if g.Unnamed == 0 {
			return groupNameAndDescription(g)
		}
		return g.Name + ": " + strconv.Itoa(g.Unnamed)
	})
}

// groupNameAndDescription returns the name of a group of attendees and any
// description, as in "Present: the whole class".
func groupNameAndDescription(g meeting.Group) string {
	if g.Words == "" {
		return g.Name
	}
	return g.Name + ": " + g.Words
}

// parseAttendeeGroups parses a list of attendee groups, one per line, and skips
// blank lines. Each line starts with the group's name. A colon and a head count
// or description may follow, as in "Public: 12".
func parseAttendeeGroups(s string) (b meeting.GroupsSet, err error) {
	for line := range strings.Lines(s) {
		label, value, _ := strings.Cut(line, ":")
		g := meeting.Group{Name: name.Normalize(label)}
		value = name.Normalize(value)
		switch {
		case nobodyPattern().MatchString(value):
		case strings.ContainsFunc(value, unicode.IsLetter):
			g.Words = value
		default:
			if g.Unnamed, err = ui.ParseInt(value); err != nil {
				return b, err
			}
		}
		if g != (meeting.Group{}) {
			b.Groups = append(b.Groups, g)
		}
	}
	return b, nil
}

// nobodyPattern matches the ways of saying that a group is empty.
var nobodyPattern = lazy.Regexp(`^(?i:none|không|không có)?$`)

// attendeeGroupsPassage returns screen text that lists the meeting's groups of
// attendees, such as "Public". The minutes always print these groups. It
// returns nil if there are no groups.
func attendeeGroupsPassage(c *ui.Context) []widget.Passage {
	if len(c.Meeting.Groups) == 0 {
		return nil
	}
	groups := ui.Labels(c.Meeting.Groups, func(g meeting.Group) string {
		if g.Unnamed == 0 {
			return groupNameAndDescription(g)
		}
		return c.T(text.GroupUnnamed, g.Name, g.Unnamed)
	})
	return []widget.Passage{
		widget.NewPassage(widget.Plain.Span(c.T(text.GroupsLabel) + ": " + ui.JoinParts(groups...))),
	}
}
