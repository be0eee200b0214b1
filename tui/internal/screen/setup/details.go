package setup

import (
	"cmp"
	"slices"
	"strconv"
	"strings"
	"time"

	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/tui/internal/dialog"
	"thuky/tui/internal/request"
	"thuky/tui/internal/text"
	"thuky/tui/internal/ui"
	"thuky/tui/internal/widget"
)

// DetailQuestions returns the questions about the meeting's title, place, time,
// language and letterhead. now is the time on the machine's clock.
func DetailQuestions(f widget.Frame, i meeting.Info, now time.Time) []ui.Question[meeting.Info] {
	return append([]ui.Question[meeting.Info]{
		ui.TextQuestion(text.NewTitleLabel, i.Title, "", func(i *meeting.Info) *string { return &i.Title }),
		ui.TextQuestion(text.NewEmulationGroup, i.Cluster, "", func(i *meeting.Info) *string { return &i.Cluster }),
		ui.ParsedQuestion(text.NewYear, strconv.Itoa(i.Year), "", func(i *meeting.Info, s string) (err error) {
			i.Year, err = ParseYear(s)
			return err
		}),
		StartQuestion(f, i),
		clockQuestion(f, i, now),
		languageQuestion(f, i.Locale),
		ui.TextQuestion(text.NewPlace, i.Place, "", func(i *meeting.Info) *string { return &i.Place }),
		ui.TextQuestion(text.NewCity, i.City, "", func(i *meeting.Info) *string { return &i.City }),
		ui.ParsedQuestion(text.NewQuorum, i.QuorumRule().Words()[f.Lang], f.T(text.QuorumHint),
			func(i *meeting.Info, s string) error {
				r, ok := meeting.ParseQuorum(s)
				if !ok {
					return &meeting.Refusal{Why: text.ErrQuorum, Details: []any{s}}
				}
				i.Quorum, i.Form.Over, i.Form.Least = r.Share, r.Over, r.Least
				return nil
			}),
		ui.TextQuestion(text.NewHeadTerm, i.Head, "", func(i *meeting.Info) *string { return &i.Head }),
		ui.TextQuestion(text.NewDeputyTerm, i.Deputy, "", func(i *meeting.Info) *string { return &i.Deputy }),
		ui.TextQuestion(text.NewPledge, i.Pledge, "", func(i *meeting.Info) *string { return &i.Pledge }).WithLines(4),
	}, append(LetterheadQuestions(f, i), noticeQuestions(f, i)...)...)
}

// StartQuestion returns the question about when the meeting starts, in its
// current time zone.
func StartQuestion(f widget.Frame, i meeting.Info) ui.Question[meeting.Info] {
	return ui.Question[meeting.Info]{Field: startField(f, i), Parse: func(s string, into *meeting.Info) error {
		start, err := text.ParseDateTimeNear(i.Locale, s, i.Start)
		into.Start = start.UTC()
		return err
	}}
}

// startField asks for an hour and a day, and says which weekday that is.
func startField(f widget.Frame, i meeting.Info) dialog.Field {
	return dialog.Field{
		Label: text.NewStart,
		Value: text.FormatDateTime(i.Locale, i.Start),
		Hint:  f.T(text.SuchAs, text.DateTimeExample(i.Locale)),
		Heard: func(s string) string {
			start, err := text.ParseDateTimeNear(i.Locale, s, i.Start)
			if err != nil {
				return ""
			}
			return text.FormatDateWithWeekday(f.Lang, i.Locale, start)
		},
	}
}

// clockQuestion asks by which clock the hour is meant that startQuestion has read.
func clockQuestion(f widget.Frame, i meeting.Info, now time.Time) ui.Question[meeting.Info] {
	return ui.Question[meeting.Info]{
		Field: clockField(f, text.FormatUTCOffset(i.Start.In(i.Locale.Zone())), now),
		Parse: func(s string, into *meeting.Info) error {
			zone, err := ParseZone(s, i.Start.In(now.Location()))
			if err != nil {
				return err
			}
			into.Start, into.Locale = meeting.StartIn(into.Start.In(i.Locale.Zone()), into.Locale.Language, zone)
			return nil
		},
	}
}

// clockField asks for a clock, and says what time it is by that.
func clockField(f widget.Frame, value string, now time.Time) dialog.Field {
	zones := text.ZoneNames(f.Lang)
	return dialog.Field{
		Label:   text.NewClock,
		Value:   value,
		Hint:    f.T(text.NewClockHint),
		Known:   zones,
		Units:   len(zones),
		Persons: true,
		Heard: func(s string) string {
			zone, err := ParseZone(s, now)
			if err != nil {
				return ""
			}
			return f.T(text.NewClockNow, now.In(zone).Format("15:04"), text.FormatUTCOffset(now.In(zone)))
		},
	}
}

// languageQuestion asks for the language of the hall and the papers.
func languageQuestion(f widget.Frame, l meeting.Locale) ui.Question[meeting.Info] {
	name := func(l meeting.Language) string { return text.Languages[l] }
	is := cmp.Or(l.Language, meeting.Vietnam)
	return ui.ChoiceQuestion(text.NewLanguage, f.T(text.NewLanguageHint), meeting.Languages(), is, name,
		func(i *meeting.Info, l meeting.Language) {
			_, i.Locale = meeting.StartIn(i.Start.In(i.Locale.Zone()), l, i.Locale.Zone())
		})
}

// ParseZone parses a time zone name or a UTC offset. For an offset, it infers
// the zone from then, a time in the machine's own zone.
func ParseZone(s string, then time.Time) (*time.Location, error) {
	if zone := text.FindZone(s); zone != nil {
		return zone, nil
	}
	minutes, err := text.ParseUTCOffset(s)
	return meeting.InferZone(then.In(time.FixedZone("", minutes*60)), then.Location()), err
}

// ParseYear parses a year between 1900 and 9999.
func ParseYear(s string) (int, error) {
	year, err := ui.ParseInt(s)
	if err == nil && (year < 1900 || year > 9999) {
		err = &meeting.Refusal{Why: text.ErrYear, Details: []any{year}}
	}
	return year, err
}

// DetailsAction returns the action that edits the meeting's details, or amends
// its letterhead once the minutes are signed.
func DetailsAction(c *ui.Context) ui.Action {
	changed := c.Meeting.Info
	changed.Agency += "."
	name, probe := text.InfoName, meeting.Body(meeting.InfoChanged{Info: changed})
	if !c.Meeting.Signing.IsZero() {
		name, probe = text.LetterheadAmend, meeting.LetterheadAmended{
			Letterhead: changed.Letterhead, Reason: "?", By: "?",
		}
	}
	return ui.Action{
		Name:           name,
		DisabledReason: c.CheckFunc(probe),
		Do:             func() request.Request { return ui.OpenDialog{Dialog: DetailsForm(c)} },
	}
}

// DocumentFields lists the labels of the details that a new meeting's documents
// need, apart from its organisation, time and place.
var DocumentFields = []lang.Text{
	text.NewAgency, text.NewSymbol, text.NewQuorum, text.NewHeadTerm, text.NewDeputyTerm, text.NewReceivers,
	text.Addressee, text.SignsBy,
}

// DetailsForm returns a form that edits the details with the given labels, or
// all details if there are none. Once the minutes are signed, it returns a form
// that amends the letterhead instead.
func DetailsForm(c *ui.Context, labels ...lang.Text) dialog.Dialog {
	if !c.Meeting.Signing.IsZero() {
		return letterheadForm(c)
	}
	questions := fitting(c, DetailQuestions(c.Frame, c.Meeting.Info, c.Now))
	for i, q := range questions {
		questions[i].Unasked = q.Unasked || len(labels) > 0 && !slices.Contains(labels, q.Label)
	}
	why := slices.IndexFunc(questions, func(q ui.Question[meeting.Info]) bool { return q.Label == text.NewQuorum }) + 1
	reason := ui.ParsedQuestion(text.QuorumWhy, "", c.T(text.QuorumWhyHint), func(*meeting.Info, string) error {
		return nil
	})
	reason.Asked = func(v []string) bool {
		r, ok := meeting.ParseQuorum(v[why-1])
		return ok && r != c.Meeting.Info.QuorumRule() && c.Meeting.Phase() == meeting.Running
	}
	questions = slices.Insert(questions, why, reason)
	return c.NewForm(c.T(text.InfoName), ui.Fields(questions), func(v []string) (meeting.Body, error) {
		i, err := ui.ParseAnswers(questions, v, c.Meeting.Info)
		if i.Form.Every != meeting.Yearly { // it is about no year but its own
			i.Year = i.Start.In(i.Locale.Zone()).Year()
		}
		b := c.Meeting.ChangeInfo(i)
		if err == nil && reason.Asked(v) {
			if b.Reason = v[why]; b.Reason == "" {
				err = &dialog.FieldError{Field: why, Err: &meeting.Refusal{Why: meeting.ErrReason}}
			}
		}
		return b, err
	}).Proposed(len(labels) > 0)
}

// ofPersons are the labels that are others where the members are persons.
var ofPersons = map[lang.Text]lang.Text{text.NewEmulationGroup: text.NewOrganisation, text.NewYear: text.YearOf}

// fitting are the questions that make sense of such a meeting.
func fitting(c *ui.Context, questions []ui.Question[meeting.Info]) []ui.Question[meeting.Info] {
	proposes, over := c.Meeting.Awards(), c.Meeting.Phase() == meeting.Ended
	signs := proposes || over && c.Meeting.Info.Form.Concludes()
	pointless := map[lang.Text]bool{
		text.NewYear:         over || c.Meeting.Info.Form.Every != meeting.Yearly,
		text.NewStart:        over,
		text.NewClock:        over,
		text.NewLanguage:     over,
		text.NewPledge:       !c.Meeting.About(meeting.Pledging),
		text.ProposalNo:      !proposes,
		text.ProposalDate:    !proposes,
		text.ProposalSubject: !proposes,
		text.Addressee:       !proposes,
		text.NewHeadTerm:     over,
		text.NewDeputyTerm:   over,
		text.NewQuorum:       over || c.Meeting.Info.Form.Concludes(),
		text.SignsBy:         !signs,
		text.Signatory:       !signs,
		text.Signer:          !signs,
		text.NoticeNo:        true,
		text.NoticeDate:      true,
	}
	for i := range questions {
		q := &questions[i]
		q.Unasked = pointless[q.Label]
		if is, differs := ofPersons[q.Label]; differs && c.Meeting.Info.Form.Persons {
			q.Label = is
		}
	}
	return questions
}

// PledgeAction returns the action that edits the pledge that members sign. The
// pledge has its own form because it is often agreed during the meeting.
func PledgeAction(c *ui.Context) ui.Action {
	info := c.Meeting.Info
	info.Pledge += "."
	return ui.DialogAction([]string{"ctrl+e"}, text.PledgeWrite, c.CheckFunc(meeting.InfoChanged{Info: info}),
		func() dialog.Dialog { return PledgeForm(c) })
}

// PledgeForm returns a form that edits the text of the pledge.
func PledgeForm(c *ui.Context) dialog.Dialog {
	return SingleDetailForm(c, dialog.Field{Label: text.NewPledge, Lines: 8}, func(i *meeting.Info) *string {
		return &i.Pledge
	})
}

// PlaceForm returns a form that edits where the meeting is held.
func PlaceForm(c *ui.Context) dialog.Dialog {
	return SingleDetailForm(c, dialog.Field{Label: text.NewPlace}, func(i *meeting.Info) *string { return &i.Place })
}

// AddresseeForm returns a form that edits the addressee of the meeting's
// documents.
func AddresseeForm(c *ui.Context) dialog.Dialog {
	field := dialog.Field{Label: text.Addressee, Hint: c.T(text.AddresseeHint)}
	return SingleDetailForm(c, field, func(i *meeting.Info) *string { return &i.Addressee })
}

// NumberForm returns a form that edits the document number of the minutes.
func NumberForm(c *ui.Context) dialog.Dialog {
	return SingleDetailForm(c, dialog.Field{Label: text.MinutesNumber, Hint: c.T(text.MinutesNumberHint)},
		func(i *meeting.Info) *string {
			return &i.Number
		})
}

// SingleDetailForm returns a form with one field, which edits the string that
// detail points to.
func SingleDetailForm(c *ui.Context, field dialog.Field, detail func(*meeting.Info) *string) dialog.Dialog {
	info := c.Meeting.Info
	field.Value = *detail(&info)
	return c.NewForm(c.T(field.Label), []dialog.Field{field}, func(v []string) (meeting.Body, error) {
		*detail(&info) = v[0]
		return meeting.InfoChanged{Info: info}, nil
	})
}

// AmendAction returns the action that corrects minutes: those of the previous
// meeting while their agenda item is running, and otherwise this meeting's.
func AmendAction(c *ui.Context) ui.Action {
	why := c.CheckFunc(meeting.Amended{Amendment: meeting.Amendment{Text: "?", Reason: "?", By: "?"}})
	return ui.Action{
		Keys:           []string{"f6"},
		Name:           text.AmendName,
		DisabledReason: why,
		TakesText:      true,
		Do: func() request.Request {
			if it := c.Meeting.RunningItem(); it != nil && it.Part == meeting.LastTime {
				return ui.OpenDialog{Dialog: correctionNote(c, it)}
			}
			return ui.OpenDialog{Dialog: amendForm(c)}
		},
	}
}

// correctionNote asks what is corrected in the minutes of the last meeting.
func correctionNote(c *ui.Context, it *meeting.Item) dialog.Dialog {
	begun := text.MinutesCorrected(c.Locale, it.Name)
	return c.NewNoteForm(it.Name, it.ID, dialog.Field{Value: cmp.Or(it.Note, begun)},
		func(s string) (meeting.Body, error) {
			if strings.TrimSpace(s) == strings.TrimSpace(begun) {
				return nil, &meeting.Refusal{Why: meeting.ErrEmpty}
			}
			return meeting.ItemNoted{Item: it.ID, Note: s}, nil
		})
}

// amendForm records an amendment.
func amendForm(c *ui.Context) dialog.Dialog {
	fields := []dialog.Field{{Label: text.AmendText, Lines: 4}, {Label: text.Reason}, {Label: text.AmendBy}}
	return c.NewForm(c.T(text.AmendName), fields, func(v []string) (meeting.Body, error) {
		for i, why := range []error{meeting.ErrEmpty, meeting.ErrReason, meeting.ErrEmpty} {
			if v[i] == "" {
				return nil, &dialog.FieldError{Field: i, Err: &meeting.Refusal{Why: why}}
			}
		}
		return meeting.Amended{Amendment: meeting.Amendment{Text: v[0], Reason: v[1], By: v[2]}}, nil
	})
}
