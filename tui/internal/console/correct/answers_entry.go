package correct

import (
	"cmp"
	"slices"
	"time"

	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/meeting/name"
	"thuky/tui/internal/console/history"
	"thuky/tui/internal/ledger/revise"
	"thuky/tui/internal/screen/attendance"
	"thuky/tui/internal/screen/decisions"
	"thuky/tui/internal/screen/motions"
	"thuky/tui/internal/screen/nominations"
	"thuky/tui/internal/screen/ui"
	"thuky/tui/internal/screen/writeup"
	"thuky/tui/internal/text"
	"thuky/tui/internal/widget/dialog"
	"thuky/tui/internal/widget/request"
)

// addEvent adds the answers for a row of the history, and returns its name. After a correction, no
// entry or several may have the row's number.
func (a *answers) addEvent(seq uint64) (name string) {
	var entries []int
	for i, e := range a.draft.Entries {
		if e.Event.Seq == seq && meeting.CanBeRevised(e.Body) {
			entries = append(entries, i)
		}
	}
	for _, i := range entries {
		if len(entries) == 1 {
			a.addEntry(i)
		} else {
			a.addList(history.NameEntry(a.Context, a.draft.Entries[i].Body), func(list *answers) { list.addEntry(i) })
		}
	}
	a.addReasons(func(c meeting.ResultChange) bool { return c.Seq == seq })
	body := a.Meeting.Trail()[seq-1].Body
	if seq > 1 {
		before := func(d *revise.Draft) { d.GoBeforeEvent(seq) }
		a.add(text.EntryAddBefore, visit{when: before, screen: screenOf(body), stays: true}.start)
	}
	return history.NameEntry(a.Context, body)
}

// addReasons adds an answer for each matching change of a result, latest first, that changes its
// reason. If there are several, each shows its time and, unless the room can see it, its reason.
func (a *answers) addReasons(match func(meeting.ResultChange) bool) {
	var changes []meeting.ResultChange
	for _, c := range slices.Backward(a.Meeting.ResultChanges()) {
		if match(c) && !c.IsDecisionOnSeats() {
			changes = append(changes, c)
		}
	}
	// The changes that one event made share their reason.
	changes = slices.CompactFunc(changes, func(x, y meeting.ResultChange) bool { return x.Seq == y.Seq })
	for _, c := range changes {
		label, detail := text.WrongReason, a.FormatTime(c.At)
		if !a.VisibleToRoom {
			detail = ui.JoinParts(detail, c.Reason)
		}
		if len(changes) > 1 {
			label = a.Literal(text.About, a.T(label), detail)
		}
		form := func() dialog.Dialog { return a.ExplainChangeForm(c, nil) }
		a.holding(func() { a.addOrdinary(label, form) }, c.Reason)
	}
}

// addEntries adds an answer that leads to each matching entry.
func (a *answers) addEntries(match revise.Match) {
	for i, e := range a.draft.Entries {
		if match(e) {
			label := ui.JoinParts(a.FormatTime(a.draft.TimeOf(i)), history.NameEntry(a.Context, e.Body))
			a.addList(label, func(list *answers) { list.addEntry(i) })
		}
	}
}

// addEntry adds the answers that correct, retime and strike entry i.
func (a *answers) addEntry(i int) {
	a.addCorrection(i)
	if i > 0 {
		a.addTime(text.WrongTime, i)
		a.addStrike(i)
	}
}

// addStrike adds the answer that strikes entry i. For a result, that means its whole vote.
func (a *answers) addStrike(i int) {
	label := text.EntryStrike
	if e := a.draft.Entries[i]; revise.Is[meeting.RoundDeclared](e) || revise.Is[meeting.RoundOpened](e) {
		label = text.WrongVote
	}
	a.add(label, edit(func(d *revise.Draft) { d.StrikeEntry(i) }))
}

// addCorrection adds the answer that leads to the form that made entry i.
func (a *answers) addCorrection(i int) {
	body := a.draft.Entries[i].Body
	// The vote may not be saved yet.
	if round := meeting.FieldID(body, meeting.RoundField); round != "" && a.Meeting.Round(round) == nil {
		return
	}

	id := meeting.FieldID(body, meeting.IDField)
	after := visit{when: func(d *revise.Draft) { d.GoAfter(i) }, screen: screenOf(body), row: id}
	ask := func(s ui.Subject) { a.addRequest(a.T(text.CorrectThis.Label), ui.Correct{Subject: s}) }

	switch revise.RouteOf(body) {
	case revise.NoForm:
	case revise.ShowPaper:
		r := a.Meeting.Round(meeting.FieldID(body, meeting.RoundField))
		corrected, _ := body.(meeting.PaperCorrected)
		a.add(text.CorrectThis.Label,
			showPaper(r, cmp.Or(corrected.Paper, slices.Index(paperEntries(a.draft, r), i)+1)))
	case revise.AskAboutMeeting:
		ask(ui.Subject{})
	case revise.AskAboutNominee:
		ask(ui.Subject{ID: id, Election: meeting.FieldID(body, meeting.ElectionField)})
	case revise.AskAboutSubject:
		ask(ui.Subject{ID: cmp.Or(meeting.FieldID(body, meeting.RoundField), id)})
	case revise.EditRow:
		after.opens = ui.RowForm
		a.add(text.CorrectThis.Label, after.start)
	case revise.ShowScreen:
		if marked, ok := body.(meeting.UnitsMarked); ok {
			after.row = marked.Units[0]
		}
		after.stays = true
		a.add(text.CorrectThis.Label, after.start)
	default:
		a.add(text.CorrectThis.Label, a.retype(i).start)
	}
}

// retype returns the visit in which the secretary enters entry i again, as if for the first time.
func (a *answers) retype(i int) visit {
	body := a.draft.Entries[i].Body
	v := visit{when: func(d *revise.Draft) { d.Retype(i) }, screen: screenOf(body)}
	reenter := func(past *ui.Context) dialog.Dialog { return motions.ReenterForm(past, body) }

	switch b := body.(type) {
	case meeting.TotalsEntered:
		v.opens = ui.TotalsForm
		if r := ui.OrZero(a.Meeting.Round(b.Round)); r.IsMotion() && r.Method == meeting.ShowOfHands {
			v.opens = ui.OutcomeForm
		}
	case meeting.PapersIssued:
		v.opens = ui.IssuedPapersForm
	case meeting.HoldingGiven:
		v.form = attendance.ProxiesDialog
	case meeting.InterestDeclared:
		v.row = b.Unit
		v.form = func(past *ui.Context) dialog.Dialog { return attendance.ReenterInterestForm(past, b) }
	case meeting.RoundSettled:
		v.opens = ui.SettlementForm
	case meeting.MotionLeft, meeting.MotionEnded:
		v.opens = ui.OutcomeForm
	case meeting.RoundOpened:
		if b.Election == "" && b.With == nil {
			v.form = reenter
		}
	case meeting.ResultStated:
		v.opens = ui.OutcomeForm
		switch {
		case b.Round == "" && b.Election == "":
			v.form = reenter
		case b.Round != "" && b.Winners != nil:
			v.form = func(past *ui.Context) dialog.Dialog {
				return nominations.WinnersDialog(past, past.Meeting.Round(b.Round))
			}
		}
	default:
		v.stays = true
		v.row = cmp.Or(meeting.FieldID(b, meeting.NomineeField), meeting.FieldID(b, meeting.UnitField),
			meeting.FieldID(b, meeting.SpeechField))
	}
	return v
}

// screensByEventGroup holds the screen for each of [text.EventGroups].
var screensByEventGroup = []int{
	ui.AgendaScreen, ui.AttendanceScreen, ui.SpeakersScreen, ui.NominationsScreen, ui.ScoresScreen, ui.VoteScreen,
	ui.DecisionsScreen, ui.AgendaScreen,
}

// screenOf returns the screen on which an event such as b is entered.
func screenOf(b meeting.Body) ui.GoTo {
	to := ui.GoTo{Round: meeting.FieldID(b, meeting.RoundField), Election: meeting.FieldID(b, meeting.ElectionField)}
	to.Screen = screensByEventGroup[max(0, text.EventGroupIndex(b.Kind()))]
	switch b.(type) {
	case meeting.PledgeSigned, meeting.PledgeStruck:
		return decisions.GoToPledge
	case meeting.ResultStated:
		if to.Election != "" {
			to.Screen = ui.NominationsScreen
		}
	}
	return to
}

// addTime adds the answer that corrects the time of entry i. It adds none if i is negative.
func (a *answers) addTime(label lang.Text, i int) {
	if i < 0 {
		return
	}
	e := a.draft.Entries[i]
	title := name.Capitalise(history.NameEntry(a.Context, e.Body))
	if a.Meeting.EventsWithEditableTime() != nil {
		a.addOrdinary(label, func() dialog.Dialog { return writeup.EventTimeForm(a.Context, e.Event, title) })
		return
	}
	e.Event.Occurred = a.draft.TimeOf(i)
	retime := func(at time.Time) (request.Request, error) {
		return a.session.run(edit(func(d *revise.Draft) { d.Retime(i, at) })), nil
	}
	a.addRequest(a.T(label), open(history.TimeForm(a.Context, e.Event, title, retime)))
}
