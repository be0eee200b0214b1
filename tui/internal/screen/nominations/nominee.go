package nominations

import (
	"slices"

	"thuky/meeting"
	"thuky/meeting/name"
	"thuky/tui/internal/dialog"
	"thuky/tui/internal/screen/people"
	"thuky/tui/internal/text"
	"thuky/tui/internal/ui"
)

// editAction returns the action that edits the selected nomination or, before
// the vote, the election t and its rule. If both can be edited, the action asks
// which.
func (n *Screen) editAction(c *ui.Context, t *meeting.Title) ui.Action {
	keys := []string{"ctrl+e"}
	changed := t.NewTitle
	changed.Name += "."
	editTitle := ui.DialogAction(keys, text.TitleEdit, c.CheckFunc(meeting.TitleChanged{NewTitle: changed}),
		func() dialog.Dialog { return titleForm(c, t) })
	if len(t.Nominees) == 0 {
		return editTitle
	}
	nom := t.Nominees[n.cursor.Index]
	probe := meeting.NomineeChanged{Title: t.ID, NewNominee: nom.NewNominee, Reason: nom.Reason}
	probe.By += "."
	editNomination := ui.DialogAction(keys, text.NomineeEdit, c.CheckFunc(probe), func() dialog.Dialog {
		return editNomineeForm(c, t, nom)
	})
	switch {
	case editNomination.Err() != nil:
		return editTitle
	case editTitle.Err() != nil:
		return editNomination
	}
	return ui.DialogAction(keys, text.NominationsEdit, nil, func() dialog.Dialog {
		return dialog.NewPick(text.Capitalise(c.T(text.NominationsEdit)), []dialog.Option{
			{
				Label:  c.Meeting.NomineeName(nom),
				Detail: c.T(text.NomineeEdit),
				Result: ui.BuildDialog(func() dialog.Dialog { return editNomineeForm(c, t, nom) }),
			},
			{
				Label:  t.Name,
				Detail: c.T(text.TitleEdit),
				Result: ui.BuildDialog(func() dialog.Dialog { return titleForm(c, t) }),
			},
		}, nil)
	})
}

// editNomineeForm returns a form that corrects a nomination. It edits the
// proposer and, if the nominee is no longer eligible, the reason. While
// nominations are open, it can also change who was nominated.
func editNomineeForm(c *ui.Context, t *meeting.Title, nom *meeting.Nominee) dialog.Dialog {
	oldName := c.Meeting.NomineeName(nom)
	fields := []dialog.Field{
		people.PresentMemberField(c,
			dialog.Field{Label: text.NominatedBy, Value: nom.By, Hint: c.T(text.NominatedByHint)}),
	}
	eligible, listClosed := nom.Standing == meeting.Eligible, t.Closed || c.Meeting.LastRound(t) != nil
	if !eligible {
		fields = append(fields, dialog.Field{Label: text.Reason, Private: true, Value: nom.Reason})
	}
	if !listClosed {
		fields = append(fields, people.KnownNameField(c, dialog.Field{Label: text.ColNominee, Value: oldName}))
	}
	title := text.Capitalise(c.T(text.NomineeEdit)) + ": " + oldName
	return c.NewForm(title, fields, func(v []string) (meeting.Body, error) {
		b := meeting.NomineeChanged{Title: t.ID, NewNominee: nom.NewNominee, Reason: nom.Reason}
		b.By = v[0]
		if !eligible {
			b.Reason = v[1]
		}
		if newName := v[len(v)-1]; !listClosed && newName != oldName {
			b.Unit, b.Name = memberOrName(c.Meeting, newName)
		}
		return b, nil
	})
}

// memberOrName returns the ID of the member with the typed name. If there is no such
// member, it returns the name instead.
func memberOrName(m *meeting.Meeting, typed string) (member meeting.ID, otherName string) {
	if at := slices.IndexFunc(m.Units, func(u *meeting.Unit) bool { return name.Equal(u.Name, typed) }); at >= 0 {
		return m.Units[at].ID, ""
	}
	return "", typed
}
