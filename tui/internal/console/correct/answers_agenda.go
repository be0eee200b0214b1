package correct

import (
	"slices"

	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/meeting/search"
	"thuky/meeting/slice"
	"thuky/tui/internal/ledger/revise"
	"thuky/tui/internal/roomview"
	"thuky/tui/internal/screen/agenda"
	"thuky/tui/internal/screen/attendance"
	"thuky/tui/internal/screen/decisions"
	"thuky/tui/internal/screen/speakers"
	"thuky/tui/internal/screen/ui"
	"thuky/tui/internal/text"
	"thuky/tui/internal/widget/dialog"
)

// addItems adds an answer that leads to each agenda item.
func (a *answers) addItems() {
	for _, it := range a.Meeting.Items {
		a.holding(func() { a.addList(it.Heading(), func(list *answers) { list.addItem(it) }) }, it.Name)
	}
}

// addItem adds the answers for an agenda item: its votes, and its entries.
func (a *answers) addItem(it *meeting.Item) {
	a.holding(func() {
		a.addOrdinary(text.WrongItem, func() dialog.Dialog { return agenda.EditItemForm(a.Context, it) })
	}, it.Name, it.Who)
	for _, r := range a.Meeting.Rounds {
		if r.Item == it.ID {
			a.addList(roomview.VoteHeading(a.Frame, r), func(list *answers) { list.addVote(r) })
		}
	}
	a.addForgotten(text.WrongForgotten, it)
	a.addTime(text.WrongTime, a.draft.First(begins(it)))
}

func begins(it *meeting.Item) revise.Match {
	return func(e meeting.Entry) bool { b, ok := e.Body.(meeting.ItemBegun); return ok && b.Item == it.ID }
}

// addForgotten adds the answer that goes back to the end of an item, if it has begun.
func (a *answers) addForgotten(label lang.Text, it *meeting.Item) {
	if len(it.Spans) == 0 {
		return
	}
	when := func(d *revise.Draft) { d.GoToEndOf(it.ID) }
	a.add(label, visit{when: when, screen: ui.GoTo{Screen: ui.VoteScreen}, stays: true}.start)
}

// addActions adds an answer that leads to each action. It leaves out those that are typed lines, which
// are corrected by typing.
func (a *answers) addActions() {
	for _, action := range a.Meeting.Actions {
		add := func() { a.addList(action.Text, func(list *answers) { list.addThing(action.ID) }) }
		switch {
		case !a.isInDraft(action.ID):
		case a.cursor.lineHas(action.Text): // the rest of the line is its owner and deadline
			a.holding(add, a.cursor.line)
		default:
			add()
		}
	}
}

// addRow adds the answers for a speech, a decision or an action. If possible its form works on the
// present meeting, because a later edit would override a correction of the entry that made the row.
func (a *answers) addRow(id meeting.ID) {
	i := a.draft.First(revise.Mentions(id))
	isCarried := slices.ContainsFunc(a.Meeting.Carried(), func(action *meeting.Action) bool { return action.ID == id })
	hasOwnEntry := i > 0 && !isCarried

	if form, ok := rowForm(a.Context, id); ok && a.session == nil {
		a.addRequest(a.T(text.CorrectThis.Label), form.Do())
	} else if hasOwnEntry {
		a.addCorrection(i)
	}

	if hasOwnEntry {
		a.addTime(text.WrongTime, i)
		a.addStrike(i)
	}
}

// rowForm returns the action that edits the person, speech, decision or action with the given ID, and reports
// whether it is available.
func rowForm(c *ui.Context, id meeting.ID) (_ ui.Action, ok bool) {
	for _, screen := range []ui.Screen{&speakers.Screen{}, &decisions.Screen{}, &attendance.Screen{}} {
		screen.Refresh(c)
		ui.Seek(screen, c.Meeting, search.Finding{ID: id})
		if ui.SubjectOf(c, screen).ID == id {
			act, found := ui.FindForm(screen.Actions(c), ui.RowForm)
			return act, found && act.Err() == nil
		}
	}
	return ui.Action{}, false
}

var decisionsScreen = ui.GoTo{Screen: ui.DecisionsScreen}

// addHeads adds the answer for next year's heads, if they have been announced.
func (a *answers) addHeads() {
	h := a.Meeting.Heads
	if h == nil {
		return
	}

	values := []string{h.Number, h.Date, h.Signer}
	for _, p := range append([]meeting.Person{h.Head}, h.Deputies...) {
		values = append(values, a.wordsFor(p)...)
	}

	announces := revise.Is[meeting.HeadsAnnounced]
	if a.session == nil && a.draft.HasAfterClose(announces) { // the past lacks what was added then
		present := func() dialog.Dialog { return decisions.AnnounceHeadsDialog(a.Context) }
		a.holding(func() { a.addOrdinary(text.WrongHeads, present) }, values...)
		return
	}

	form := visit{when: afterLast(announces), screen: decisionsScreen, opens: ui.HeadsForm}
	a.holding(func() { a.add(text.WrongHeads, form.start) }, values...)
}

// addCurrentHeads adds the answer for this year's head and deputy, if the meeting has them.
func (a *answers) addCurrentHeads() {
	if a.Meeting.ClusterHeads == nil {
		return
	}

	form := visit{when: beforeOpening, screen: attendance.GoToOfficers}
	form.screen.Run = text.HeadsNow
	if named := revise.Is[meeting.ClusterHeadsNamed]; a.draft.Last(named) >= 0 {
		form.when = afterLast(named)
	}
	a.holding(func() { a.add(text.WrongCurrentHeads, form.start) }, a.Meeting.Info.Head, a.Meeting.Info.Deputy)
}

// addSigners adds the answer for those who signed the pledge, if any did.
func (a *answers) addSigners() {
	if a.draft.First(revise.Is[meeting.PledgeSigned]) >= 0 {
		when := afterLast(revise.Is[meeting.PledgeSigned])
		list := visit{when: when, screen: decisions.GoToPledge, stays: true}
		members := slice.Map(a.Meeting.Units, func(u *meeting.Unit) string { return u.Name })
		a.holding(func() { a.add(text.WrongSigners, list.start) }, members...)
	}
}
