package screen

import (
	"slices"

	"thuky/meeting"
	"thuky/meeting/name"
	"thuky/tui/internal/dialog"
	"thuky/tui/internal/text"
)

// edits corrects the nomination under the cursor or, before it is voted on, the title and its rule: whichever can be, else
// it asks which.
func (n *Nominations) edits(c *Context, t *meeting.Title) Action {
	keys := []string{"ctrl+e"}
	changed := t.NewTitle
	changed.Name += "."
	title := open(keys, text.TitleEdit, c.May(meeting.TitleChanged{NewTitle: changed}), func() dialog.Dialog {
		return titleForm(c, t)
	})
	if len(t.Nominees) == 0 {
		return title
	}
	nom := t.Nominees[n.names.at]
	probe := meeting.NomineeChanged{Title: t.ID, NewNominee: nom.NewNominee, Reason: nom.Reason}
	probe.By += "."
	nomination := open(keys, text.NomineeEdit, c.May(probe), func() dialog.Dialog { return c.nomineeForm(t, nom) })
	switch {
	case nomination.Refused() != nil:
		return title
	case title.Refused() != nil:
		return nomination
	}
	return open(keys, text.NominationsEdit, nil, func() dialog.Dialog {
		return dialog.NewPick(text.Capital(c.T(text.NominationsEdit)), []dialog.Option{
			{
				Label:  c.M.NomineeName(nom),
				Detail: c.T(text.NomineeEdit),
				Out:    Build(func() dialog.Dialog { return c.nomineeForm(t, nom) }),
			},
			{Label: t.Name, Detail: c.T(text.TitleEdit), Out: Build(func() dialog.Dialog { return titleForm(c, t) })},
		}, nil)
	})
}

// nomineeForm corrects what the minutes say of a nomination and, as long as the list is open, who was nominated.
func (c *Context) nomineeForm(t *meeting.Title, nom *meeting.Nominee) dialog.Dialog {
	who := c.M.NomineeName(nom)
	fields := []dialog.Field{
		c.member(dialog.Field{Label: text.NominatedBy, Value: nom.By, Hint: c.T(text.NominatedByHint)}),
	}
	stands, fixed := nom.Standing == meeting.Eligible, t.Closed || c.M.LastRound(t) != nil
	if !stands {
		fields = append(fields, dialog.Field{Label: text.Reason, Value: nom.Reason})
	}
	if !fixed {
		fields = append(fields, c.known(dialog.Field{Label: text.ColNominee, Value: who}))
	}
	return c.form(text.Capital(c.T(text.NomineeEdit))+": "+who, fields, func(v []string) (meeting.Body, error) {
		b := meeting.NomineeChanged{Title: t.ID, NewNominee: nom.NewNominee, Reason: nom.Reason}
		b.By = v[0]
		if !stands {
			b.Reason = v[1]
		}
		if is := v[len(v)-1]; !fixed && is != who {
			b.Unit, b.Name = "", is
			if at := slices.IndexFunc(c.M.Units, func(u *meeting.Unit) bool { return name.Equal(u.Name, is) }); at >= 0 {
				b.Unit, b.Name = c.M.Units[at].ID, ""
			}
		}
		return b, nil
	})
}
