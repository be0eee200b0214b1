package setup

import (
	"cmp"
	"errors"
	"time"

	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/tui/internal/parse/dates"
	"thuky/tui/internal/screen/ui"
	"thuky/tui/internal/text"
	"thuky/tui/internal/widget/dialog"
	"thuky/tui/internal/widget/request"
)

// isOpenedPage reports whether m began without an agenda, so that nobody chose its start.
func isOpenedPage(m *meeting.Meeting) bool { return m.HasOpenAgenda() && m.Phase() != meeting.Planned }

// pageStartQuestion returns the question about when the meeting of a page was held. It
// shows the start as the minutes print it, and changes nothing unless it is edited.
func pageStartQuestion(c *ui.Context) ui.Question[meeting.Info] {
	m, held := c.Meeting, c.Meeting.Info
	opening := m.DayAndTimeToDisplay(m.Began())
	field := dialog.Field{
		Label: text.NewStart, Value: text.FormatDate(held.Locale, opening.Time),
		Hint: c.T(text.PageStartHint, dates.DateTimeExample(held.Locale)),
	}
	if m.IsTimeGiven(m.Began()) || (opening.TimeKnown && !m.PrintsAsTyped()) {
		field.Value = text.FormatDateTime(held.Locale, opening.Time)
	}
	parse := func(s string) (time.Time, error) {
		if day, err := dates.ParsePastDate(held.Locale, s, c.Now); err == nil {
			s = day.Format(time.DateOnly) // a date without a year is not next year's
		}
		return dates.ParseDateTimeNear(held.Locale, s, held.Start)
	}
	field.Interpret = func(s string) string {
		start, err := parse(s)
		if err != nil || s == field.Value {
			return ""
		}
		return text.FormatDateWithWeekday(c.Lang, held.Locale, start)
	}
	return ui.Question[meeting.Info]{Field: field, Parse: func(s string, into *meeting.Info) error {
		if s == field.Value {
			return nil
		}
		start, err := parse(s)
		into.Start = start.UTC()
		return err
	}}
}

// changeDetails returns the event payload that changes the meeting's details to i, which
// comes from the answers to the questions.
func changeDetails(
	c *ui.Context, i meeting.Info, questions []ui.Question[meeting.Info], answers []string,
) meeting.InfoChanged {
	if i.Form.Every != meeting.Yearly { // only a yearly meeting can review another year
		i.Year = i.Start.In(i.Locale.Zone()).Year()
	}
	b, at := c.Meeting.ChangeInfo(i), questionIndex(questions, text.NewStart)
	if !isOpenedPage(c.Meeting) || answers[at] == questions[at].Value {
		return b
	}
	// She may have typed the planned start, which the minutes did not have.
	b.Given = cmp.Or(b.Given, meeting.DayGiven)
	clock := func(s string) string { return dates.FindStart(c.Locale, s, c.Now).Time }
	if typed := clock(answers[at]); typed != "" && typed != clock(questions[at].Value) {
		b.Given = meeting.TimeGiven
	}
	return b
}

// OrganisationForm returns a form that edits the name of the organisation, and the
// meeting's title. On a page it also has the date and, in Vietnamese, the masthead. It
// starts in its last field, the organisation, where Enter saves.
func OrganisationForm(c *ui.Context) dialog.Dialog {
	m, style := c.Meeting, c.Meeting.HouseStyle
	title := ui.TextQuestion(text.NewTitleLabel, m.Info.Title, "", func(i *meeting.Info) *string { return &i.Title })
	questions := []ui.Question[meeting.Info]{title}
	if isOpenedPage(m) {
		questions = append(questions, pageStartQuestion(c))
	}
	if isOpenedPage(m) && c.Locale.Lang() == lang.Vietnamese {
		questions = append(questions, ui.ChoiceQuestion(text.Masthead, "", meeting.Mastheads(), style.Masthead,
			ui.LabelFunc(c, text.Mastheads),
			func(_ *meeting.Info, chosen meeting.Masthead) { style.Masthead = chosen }))
	}
	for i := range questions {
		questions[i].SkipInitialFocus = true
	}
	questions = append(questions, ui.ParsedQuestion(text.NewOrganisation, m.Info.Organisation(), "",
		func(i *meeting.Info, s string) error {
			*i = i.WithOrganisation(s)
			return nil
		}))
	submit := func(v []string) (request.Request, error) {
		i, err := ui.ParseAnswers(questions, v, m.Info)
		if err != nil {
			return nil, err
		}
		change := changeDetails(c, i, questions, v)
		change.Info.Head, change.Info.Deputy = m.Info.Head, m.Info.Deputy // the close has fixed them
		change.Items = nil
		if style.Masthead == m.HouseStyle.Masthead {
			return c.CheckedRecord(change)
		}
		restyle := ui.Record{Body: meeting.HouseStyleSet{HouseStyle: style}}
		record, err := c.CheckedRecord(change, restyle)
		if errors.Is(err, meeting.ErrNoChange) {
			return restyle, nil
		}
		return record, err
	}
	return dialog.NewForm(c.T(text.NewOrganisation), ui.Fields(questions), c.Explain, submit).AcceptUnchanged(true)
}
