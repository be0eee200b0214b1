package correct

import (
	"slices"

	"thuky/meeting"
	"thuky/tui/internal/ledger/revise"
	"thuky/tui/internal/screen/nominations"
	"thuky/tui/internal/screen/people"
	"thuky/tui/internal/screen/ui"
	"thuky/tui/internal/text"
	"thuky/tui/internal/widget/dialog"
	"thuky/tui/internal/widget/request"
)

// addNominees adds an answer that leads to each nominee of e.
func (a *answers) addNominees(e *meeting.Election) {
	for _, n := range e.Nominees {
		a.addList(a.Meeting.NomineeName(n), func(list *answers) { list.addNominee(e, n.ID) })
	}
}

// addOutsideNominees adds an answer that leads to each nominee who is not a member.
func (a *answers) addOutsideNominees() {
	for _, e := range a.Meeting.Elections {
		for _, n := range e.Nominees {
			if n.Unit == "" && e.From == "" {
				a.addList(ui.JoinParts(n.Name, e.Name), func(list *answers) { list.addNominee(e, n.ID) })
			}
		}
	}
}

// nomineeOf returns the nominee of e with the given ID, or nil.
func nomineeOf(e *meeting.Election, id meeting.ID) *meeting.Nominee {
	if i := slices.IndexFunc(e.Nominees, func(n *meeting.Nominee) bool { return n.ID == id }); i >= 0 {
		return e.Nominees[i]
	}
	return nil
}

// addNominee adds the answers for a nominee of e. It returns their name, or "" if there is none.
func (a *answers) addNominee(e *meeting.Election, id meeting.ID) (name string) {
	n := nomineeOf(e, id)
	if n == nil || !a.isInDraft(id) {
		return ""
	}
	if source := a.Meeting.Election(e.From); source != nil {
		return a.addNominee(source, id)
	}

	at := visit{when: detailsOf(id), screen: ui.GoTo{Screen: ui.NominationsScreen, Election: e.ID}, row: id}
	with := func(as meeting.ID, form func(*ui.Context, *meeting.Election, *meeting.Nominee) dialog.Dialog) step {
		v := at
		v.row, v.when = as, func(d *revise.Draft) { d.ReplaceID(id, as); d.GoToDetailsOf(as) }
		v.form = func(past *ui.Context) dialog.Dialog {
			then := past.Meeting.Election(e.ID)
			return form(past, then, nomineeOf(then, as))
		}
		return v.start
	}

	other := id
	if slices.ContainsFunc(a.Meeting.Winners(e), func(w meeting.Candidate) bool { return w.ID == id && w.Unit == "" }) {
		other = a.NewID() // otherwise a winner with a similar name would pass for a spelling
	}

	from := len(a.options)
	a.Context = a.About(e)
	if !e.IsChoice() {
		a.add(text.WrongNominee, with(other, otherNomineePicker))
	}
	a.add(text.WrongNomination, with(id, nominations.EditNomineeForm))
	if n.Unit != "" {
		a.addListedName(n.Unit)
	}
	a.putNameFirst(from)
	a.add(text.WrongNotNominated, enterAt(at.when, func(*meeting.Meeting) meeting.Body {
		return meeting.NomineeRemoved{Election: e.ID, Nominee: id}
	}))
	return a.Meeting.NomineeName(n)
}

// otherNomineePicker returns a dialog that puts a member or a typed name in the place of n.
func otherNomineePicker(past *ui.Context, e *meeting.Election, n *meeting.Nominee) dialog.Dialog {
	change := func(member meeting.ID, name string) meeting.Body {
		return meeting.NomineeChanged{
			Election: e.ID, ID: n.ID, Unit: member, Name: name, By: n.By,
		}
	}
	var options []dialog.Option
	for _, u := range past.Meeting.Units {
		b := change(u.ID, "")
		options = append(options, dialog.Option{
			Label: u.Name, DisabledReason: past.RefusalText(b), Result: ui.RecordOf(b),
		})
	}
	typed := func(name string) request.Request {
		bodies := []meeting.Body{change("", name)}
		if n.Position != "" {
			bodies = append(bodies, meeting.NomineePositionSet{Election: e.ID, Nominee: n.ID, With: true})
		}
		return ui.Record{Bodies: bodies}
	}
	title := past.T(text.NomineeInstead, past.Meeting.NomineeName(n))
	return dialog.NewPick(title, options, typed).ForNames(people.Candidates(past)).StartAtEnabled()
}
