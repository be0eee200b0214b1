package correct

import (
	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/meeting/lazy"
	"thuky/meeting/slice"
	"thuky/tui/internal/ledger/revise"
	"thuky/tui/internal/screen/minutes"
	"thuky/tui/internal/screen/setup"
	"thuky/tui/internal/screen/ui"
	"thuky/tui/internal/text"
	"thuky/tui/internal/widget/dialog"
)

// These layouts are the ways in which the minutes print a time of day and a date.
var (
	timeLayouts = []string{"3.04 pm", "3:04", "15:04", "15 giờ 04"}
	dateLayouts = []string{
		"ngày 02 tháng 01 năm 2006", "ngày 02 tháng 1 năm 2006", "Monday 2 January 2006", "Monday, January 2, 2006",
	}
)

// addDateAndTimes adds the answers about when and where the meeting was held.
func (a *answers) addDateAndTimes() {
	began := a.Meeting.Began().In(a.Locale.Zone())
	opening := func() { a.addTime(text.WrongOpening, a.draft.First(revise.Is[meeting.ItemBegun])) }
	a.holding(opening, slice.Map(timeLayouts, began.Format)...)
	a.addClosingTime()
	if clock := clockAction(a.Context); clock.Err() == nil {
		a.addOrdinary(clock.Label(), func() dialog.Dialog { return clockForm(a.Context) })
	}

	if days := slice.Map(dateLayouts, began.Format); a.cursor.isOn(days...) {
		a.holding(func() { a.addDetailsWithDate(text.StartField) }, days...)
	} else {
		a.addDetailsWithDate()
	}
}

func (a *answers) addClosingTime() {
	closing := func() { a.addTime(text.WrongClosing, a.draft.First(revise.Is[meeting.Closed])) }
	a.holding(closing, slice.Map(timeLayouts, a.Meeting.ClosedAt.In(a.Locale.Zone()).Format)...)
}

// addDetailsWithDate adds the answer for the given details of the meeting, or for all of them, at a
// moment at which its date could still change.
func (a *answers) addDetailsWithDate(fields ...text.FieldID) {
	form := func(c *ui.Context) dialog.Dialog { return setup.DetailsForm(c, fields...) }
	switch {
	case a.Meeting.HasOpenAgenda() || a.Meeting.Phase() == meeting.Planned:
		a.addOrdinary(text.WrongDetails, func() dialog.Dialog { return form(a.Context) })
	case a.Meeting.IsEnteredAfterMeeting():
		a.add(text.WrongDetails, visit{when: (*revise.Draft).GoToEnd, form: form}.start)
	default:
		when := func(d *revise.Draft) { d.GoAfter(max(0, d.Last(revise.Is[meeting.InfoChanged]))) }
		a.add(text.WrongDetails, visit{when: when, form: form}.start)
	}
}

// addDetail adds an answer for the given fields of the meeting's details.
func (a *answers) addDetail(label lang.Text, fields ...text.FieldID) {
	a.addOrdinary(label, func() dialog.Dialog { return setup.DetailsForm(a.Context, fields...) })
}

// addTitleAnswer adds the answer for the meeting's title. Its form also has any year under review, which
// follows the title.
func (a *answers) addTitleAnswer() {
	a.addDetail(text.NewTitleLabel, text.HeadingField, text.YearField)
}

// addYear adds the answer for the year under review, if the meeting has one.
func (a *answers) addYear() {
	if a.Meeting.Info.Settings.Every == meeting.Yearly {
		a.addDetail(text.NewYear, text.YearField)
	}
}

// addQuorum adds the answer for the quorum that applied from the opening, if the meeting has one.
func (a *answers) addQuorum() {
	if !a.Meeting.Info.Settings.Concludes() {
		form := func(past *ui.Context) dialog.Dialog { return setup.DetailsForm(past, text.QuorumField) }
		add := func() { a.add(text.NewQuorum, visit{when: beforeOpening, form: form}.start) }
		a.holding(add, quorumPattern().FindString(a.cursor.line))
	}
}

// quorumPattern matches the words with which the minutes state the quorum.
var quorumPattern = lazy.Regexp(`quorum(?: \d+)?|điều kiện tiến hành`)

// addQuorumChanges adds an answer that leads to each change of the quorum during the meeting.
func (a *answers) addQuorumChanges() {
	a.addEntries(func(e meeting.Entry) bool {
		b, _ := e.Body.(meeting.InfoChanged)
		return b.Reason != "" // no other change needs one
	})
}

func (a *answers) addNumber() {
	a.addOrdinary(text.MinutesNumber, func() dialog.Dialog { return setup.NumberForm(a.Context) })
}

func (a *answers) addCompany() {
	a.addOrdinary(text.WrongCompany, func() dialog.Dialog { return setup.CompanyForm(a.Context) })
}

// addNextDate adds the answer for the date of the next meeting.
func (a *answers) addNextDate() {
	if act := minutes.NextMeetingDateAction(a.Context); act.Err() == nil {
		a.addRequest(a.T(act.Label()), act.Do())
	}
}

// addPledge adds the answer for the text of the pledge, if the agenda has one.
func (a *answers) addPledge() {
	if a.Meeting.About(meeting.Pledging) {
		a.addDetail(text.NewPledge, text.PledgeField)
	}
}
