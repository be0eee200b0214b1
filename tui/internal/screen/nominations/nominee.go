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

// edits corrects the nomination under the cursor or, before it is voted on, the title and its rule: whichever can be, else
// it asks which.
func (n *Screen) edits(c *ui.Context, t *meeting.Title) ui.Action {
	keys := []string{"ctrl+e"}
	changed := t.NewTitle
	changed.Name += "."
	title := ui.DialogAction(keys, text.TitleEdit, c.CheckFunc(meeting.TitleChanged{NewTitle: changed}),
		func() dialog.Dialog {
			return titleForm(c, t)
		})
	if len(t.Nominees) == 0 {
		return title
	}
	nom := t.Nominees[n.names.Index]
	probe := meeting.NomineeChanged{Title: t.ID, NewNominee: nom.NewNominee, Reason: nom.Reason}
	probe.By += "."
	nomination := ui.DialogAction(keys, text.NomineeEdit, c.CheckFunc(probe), func() dialog.Dialog {
		return nomineeForm(c, t, nom)
	})
	switch {
	case nomination.Err() != nil:
		return title
	case title.Err() != nil:
		return nomination
	}
	return ui.DialogAction(keys, text.NominationsEdit, nil, func() dialog.Dialog {
		return dialog.NewPick(text.Capitalise(c.T(text.NominationsEdit)), []dialog.Option{
			{
				Label:  c.Meeting.NomineeName(nom),
				Detail: c.T(text.NomineeEdit),
				Out:    ui.BuildDialog(func() dialog.Dialog { return nomineeForm(c, t, nom) }),
			},
			{
				Label:  t.Name,
				Detail: c.T(text.TitleEdit),
				Out:    ui.BuildDialog(func() dialog.Dialog { return titleForm(c, t) }),
			},
		}, nil)
	})
}

// nomineeForm corrects what the minutes say of a nomination and, as long as the list is open, who was nominated.
func nomineeForm(c *ui.Context, t *meeting.Title, nom *meeting.Nominee) dialog.Dialog {
	who := c.Meeting.NomineeName(nom)
	fields := []dialog.Field{
		people.PresentMemberField(c,
			dialog.Field{Label: text.NominatedBy, Value: nom.By, Hint: c.T(text.NominatedByHint)}),
	}
	stands, fixed := nom.Standing == meeting.Eligible, t.Closed || c.Meeting.LastRound(t) != nil
	if !stands {
		fields = append(fields, dialog.Field{Label: text.Reason, Value: nom.Reason})
	}
	if !fixed {
		fields = append(fields, people.KnownNameField(c, dialog.Field{Label: text.ColNominee, Value: who}))
	}
	return c.NewForm(text.Capitalise(c.T(text.NomineeEdit))+": "+who, fields, func(v []string) (meeting.Body, error) {
		b := meeting.NomineeChanged{Title: t.ID, NewNominee: nom.NewNominee, Reason: nom.Reason}
		b.By = v[0]
		if !stands {
			b.Reason = v[1]
		}
		if is := v[len(v)-1]; !fixed && is != who {
			b.Unit, b.Name = "", is
			if at := slices.IndexFunc(c.Meeting.Units, func(u *meeting.Unit) bool { return name.Equal(u.Name, is) }); at >= 0 {
				b.Unit, b.Name = c.Meeting.Units[at].ID, ""
			}
		}
		return b, nil
	})
}
