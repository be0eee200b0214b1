package nominations

import (
	"slices"

	"thuky/meeting"
	"thuky/meeting/ballot"
	"thuky/meeting/name"
	"thuky/tui/internal/screen/ui"
	"thuky/tui/internal/text"
	"thuky/tui/internal/widget"
	"thuky/tui/internal/widget/dialog"
	"thuky/tui/internal/widget/request"
)

// groupNomineesActions returns the menu action that puts nominees for the
// election or award e in a named group. It returns nil unless e has nominees
// and its vote gives each of them a grade.
func (n *Screen) groupNomineesActions(c *ui.Context, e *meeting.Election) []ui.Action {
	if len(e.Nominees) == 0 || !ballot.GradesEveryCandidate(e.Rule.Rule) {
		return nil
	}
	selected := e.Nominees[n.cursor.Index]
	probe := meeting.NomineesGrouped{
		Election: e.ID, Group: meeting.NomineeGroup{Name: selected.Group.Name + "?"},
		Nominees: []meeting.ID{selected.ID},
	}
	return []ui.Action{
		ui.DialogAction(nil, text.NomineeGroupSet, c.CheckFunc(probe), func() dialog.Dialog {
			return nomineeGroupForm(c, e, selected)
		}),
	}
}

// nomineeGroupForm returns a form that puts nominees for the election or award
// e in a named group. It asks for the group's name, and then for its members.
// It suggests the selected nominee's current group.
func nomineeGroupForm(c *ui.Context, e *meeting.Election, selected *meeting.Nominee) dialog.Dialog {
	groupName := ui.TextQuestion(text.NomineeGroupName, selected.Group.Name, c.T(text.NomineeGroupHint),
		func(g *meeting.NomineeGroup) *string { return &g.Name })
	role := ui.ChoiceQuestion(text.NomineeGroupRole, "", ui.BoolChoices, selected.Group.Proposes,
		ui.BoolLabelFunc(c, text.NomineeGroupDecides, text.NomineeGroupProposes),
		func(g *meeting.NomineeGroup, proposes bool) { g.Proposes = proposes })
	submit := func(group meeting.NomineeGroup) (request.Request, error) {
		if group.Name == "" {
			return nil, groupName.Refuse(&meeting.Refusal{Why: meeting.ErrEmpty})
		}
		return ui.BuildDialog(func() dialog.Dialog { return groupMembersDialog(c, e, group, selected) }), nil
	}
	title, questions := name.Capitalise(c.T(text.NomineeGroupSet.Label)),
		[]ui.Question[meeting.NomineeGroup]{groupName, role}
	return ui.QuestionForm(c.Explain, title, questions, meeting.NomineeGroup{}, submit).AcceptUnchanged(true)
}

// groupMembersDialog returns a dialog in which the user ticks the nominees who
// belong to a group. The group's current members and the selected nominee start
// ticked.
func groupMembersDialog(
	c *ui.Context, e *meeting.Election, group meeting.NomineeGroup, selected *meeting.Nominee,
) dialog.Dialog {
	nominees, boxes := slices.Clone(e.Nominees), dialog.Group{Name: text.NomineeGroupNames, Optional: true}
	for _, x := range nominees {
		isMember, note := name.Equal(x.Group.Name, group.Name), ""
		if !isMember && x.Group.Name != "" {
			note = c.T(text.NomineeGroupCurrent, x.Group.Name)
		}
		boxes.Items, boxes.Notes = append(boxes.Items, c.Meeting.NomineeName(x)), append(boxes.Notes, note)
		boxes.Checked = append(boxes.Checked, isMember || x.ID == selected.ID)
	}
	return dialog.NewChecks(group.Name, []dialog.Group{boxes}, func(ticked []dialog.Group) request.Request {
		b := meeting.NomineesGrouped{Election: e.ID, Group: group}
		for i, x := range nominees {
			if ticked[0].Checked[i] {
				b.Nominees = append(b.Nominees, x.ID)
			}
		}
		return ui.RecordOf(b)
	})
}

// addGroupColumn adds a column with each nominee's group to the table of
// nominees for the election or award e. It modifies rows, and returns the new
// columns. It changes nothing unless the nominees are graded and in groups.
func addGroupColumn(e *meeting.Election, columns []widget.Column, rows []widget.Row) []widget.Column {
	const afterName, share = 2, 3 // the column takes a third of the table
	inGroup := func(x *meeting.Nominee) bool { return x.Group.Name != "" }
	if !slices.ContainsFunc(e.Nominees, inGroup) || !ballot.GradesEveryCandidate(e.Rule.Rule) {
		return columns
	}
	for i, x := range e.Nominees {
		rows[i].Cells = slices.Insert(rows[i].Cells, afterName, x.Group.Name)
	}
	return slices.Insert(columns, afterName, widget.Column{WidthDivisor: share})
}
