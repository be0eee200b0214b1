package screen

import (
	"cmp"
	"slices"
	"strconv"
	"strings"
	"time"

	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/meeting/lazy"
	"thuky/tui/internal/dialog"
	"thuky/tui/internal/text"
	"thuky/tui/internal/widget"

	tea "charm.land/bubbletea/v2"
)

// infoQuestions are about what the meeting is called, where, when and in which language it is held, and what its papers are
// headed with. now is the time by the machine's clock.
func infoQuestions(f widget.Frame, i meeting.Info, now time.Time) []question[meeting.Info] {
	return append([]question[meeting.Info]{
		word(text.NewTitleLabel, i.Title, "", func(i *meeting.Info) *string { return &i.Title }),
		word(text.NewCluster, i.Cluster, "", func(i *meeting.Info) *string { return &i.Cluster }),
		line(text.NewYear, strconv.Itoa(i.Year), "", func(i *meeting.Info, s string) (err error) {
			i.Year, err = readYear(s)
			return err
		}),
		startQuestion(f, i),
		clockQuestion(f, i, now),
		languageQuestion(f, i.Locale),
		word(text.NewPlace, i.Place, "", func(i *meeting.Info) *string { return &i.Place }),
		word(text.NewCity, i.City, "", func(i *meeting.Info) *string { return &i.City }),
		line(text.NewQuorum, i.QuorumRule().Words()[f.Lang], f.T(text.QuorumHint),
			func(i *meeting.Info, s string) error {
				r, ok := meeting.ParseQuorum(s)
				if !ok {
					return &meeting.Refusal{Why: text.ErrQuorum, Details: []any{s}}
				}
				i.Quorum, i.Form.Over, i.Form.Least = r.Share, r.Over, r.Least
				return nil
			}),
		word(text.NewHeadTerm, i.Head, "", func(i *meeting.Info) *string { return &i.Head }),
		word(text.NewDeputyTerm, i.Deputy, "", func(i *meeting.Info) *string { return &i.Deputy }),
		word(text.NewPledge, i.Pledge, "", func(i *meeting.Info) *string { return &i.Pledge }).tall(4),
	}, append(letterheadQuestions(f, i), noticeQuestions(f, i)...)...)
}

// startQuestion asks when the meeting begins, by its clock as it is.
func startQuestion(f widget.Frame, i meeting.Info) question[meeting.Info] {
	return question[meeting.Info]{startField(f, i), func(s string, into *meeting.Info) error {
		start, err := text.MomentNear(i.Locale, s, i.Start)
		into.Start = start.UTC()
		return err
	}}
}

// startField asks for an hour and a day, and says which weekday that is.
func startField(f widget.Frame, i meeting.Info) dialog.Field {
	return dialog.Field{
		Label: text.NewStart,
		Value: text.Moment(i.Locale, i.Start),
		Hint:  f.T(text.SuchAs, text.MomentExample(i.Locale)),
		Heard: func(s string) string {
			start, err := text.MomentNear(i.Locale, s, i.Start)
			if err != nil {
				return ""
			}
			return text.Weekday(f.Lang, i.Locale, start)
		},
	}
}

// clockQuestion asks by which clock the hour is meant that startQuestion has read.
func clockQuestion(f widget.Frame, i meeting.Info, now time.Time) question[meeting.Info] {
	return question[meeting.Info]{
		clockField(f, text.Offset(i.Start.In(i.Locale.Zone())), now),
		func(s string, into *meeting.Info) error {
			zone, err := readZone(s, i.Start.In(now.Location()))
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
	zones := text.Zones(f.Lang)
	return dialog.Field{
		Label:   text.NewClock,
		Value:   value,
		Hint:    f.T(text.NewClockHint),
		Known:   zones,
		Units:   len(zones),
		Persons: true,
		Heard: func(s string) string {
			zone, err := readZone(s, now)
			if err != nil {
				return ""
			}
			return f.T(text.NewClockNow, now.In(zone).Format("15:04"), text.Offset(now.In(zone)))
		},
	}
}

// languageQuestion asks for the language of the hall and the papers.
func languageQuestion(f widget.Frame, l meeting.Locale) question[meeting.Info] {
	name := func(l meeting.Language) string { return text.Languages[l] }
	is := cmp.Or(l.Language, meeting.Vietnam)
	return choice(text.NewLanguage, f.T(text.NewLanguageHint), meeting.Languages(), is, name,
		func(i *meeting.Info, l meeting.Language) {
			_, i.Locale = meeting.StartIn(i.Start.In(i.Locale.Zone()), l, i.Locale.Zone())
		})
}

// readZone reads the name of a clock, or how far it is from UTC; then is a time by the machine's own.
func readZone(s string, then time.Time) (*time.Location, error) {
	if zone := text.ZoneNamed(s); zone != nil {
		return zone, nil
	}
	minutes, err := text.ReadOffset(s)
	return meeting.InferZone(then.In(time.FixedZone("", minutes*60)), then.Location()), err
}

// readYear reads a year, as far as a meeting can be of it.
func readYear(s string) (int, error) {
	year, err := number(s)
	if err == nil && (year < 1900 || year > 9999) {
		err = &meeting.Refusal{Why: text.ErrYear, Details: []any{year}}
	}
	return year, err
}

// listNumber is what a list that was pasted has before each name.
var listNumber = lazy.Regexp(`^(\d{1,3}\s*[.)|/\t-]\s*|[-•*+]\s+)`)

// filled gives the lines that say something.
func filled(s string) []string {
	var out []string
	for _, l := range strings.Split(s, "\n") {
		if l = strings.TrimSpace(l); l != "" {
			out = append(out, l)
		}
	}
	return out
}

// InfoAction edits what is known of the meeting as a whole.
func InfoAction(c *Context) Action {
	changed := c.M.Info
	changed.Agency += "."
	name, probe := text.InfoName, meeting.Body(meeting.InfoChanged{Info: changed})
	if !c.M.Signing.IsZero() {
		name, probe = text.LetterheadAmend, meeting.LetterheadAmended{
			Letterhead: changed.Letterhead, Reason: "?", By: "?",
		}
	}
	return Action{Name: name, Why: c.May(probe), Do: func() tea.Msg { return Open{Dialog: c.infoForm()} }}
}

// ofPapers are the details that a new meeting's papers need, besides who meets, when and where.
var ofPapers = []lang.Text{
	text.NewAgency, text.NewSymbol, text.NewQuorum, text.NewHeadTerm, text.NewDeputyTerm, text.NewReceivers,
	text.Addressee, text.SignsBy,
}

// infoForm edits the meeting's Info, or some details of it; once its minutes are signed what its papers are headed and signed with, as an
// amendment.
func (c *Context) infoForm(some ...lang.Text) dialog.Dialog {
	if !c.M.Signing.IsZero() {
		return c.letterheadForm()
	}
	questions := c.fitting(infoQuestions(c.Frame, c.M.Info, c.Now))
	for i, q := range questions {
		questions[i].Unasked = q.Unasked || len(some) > 0 && !slices.Contains(some, q.Label)
	}
	why := slices.IndexFunc(questions, func(q question[meeting.Info]) bool { return q.Label == text.NewQuorum }) + 1
	reason := line(text.QuorumWhy, "", c.T(text.QuorumWhyHint), func(*meeting.Info, string) error { return nil })
	reason.Asked = func(v []string) bool {
		r, ok := meeting.ParseQuorum(v[why-1])
		return ok && r != c.M.Info.QuorumRule() && c.M.Phase() == meeting.Running
	}
	questions = slices.Insert(questions, why, reason)
	return c.form(c.T(text.InfoName), asked(questions), func(v []string) (meeting.Body, error) {
		i, err := answered(questions, v, c.M.Info)
		if i.Form.Every != meeting.Yearly { // it is about no year but its own
			i.Year = i.Start.In(i.Locale.Zone()).Year()
		}
		b := c.M.ChangeInfo(i)
		if err == nil && reason.Asked(v) {
			if b.Reason = v[why]; b.Reason == "" {
				err = &dialog.FieldError{Field: why, Err: &meeting.Refusal{Why: meeting.ErrReason}}
			}
		}
		return b, err
	}).Proposed(len(some) > 0)
}

// ofPersons are the labels that are others where the members are persons.
var ofPersons = map[lang.Text]lang.Text{text.NewCluster: text.NewBody, text.NewYear: text.YearOf}

// fitting are the questions that make sense of such a meeting.
func (c *Context) fitting(questions []question[meeting.Info]) []question[meeting.Info] {
	proposes, over := c.M.Awards(), c.M.Phase() == meeting.Ended
	signs := proposes || over && c.M.Info.Form.Concludes()
	pointless := map[lang.Text]bool{
		text.NewYear:         over || c.M.Info.Form.Every != meeting.Yearly,
		text.NewStart:        over,
		text.NewClock:        over,
		text.NewLanguage:     over,
		text.NewPledge:       !c.M.About(meeting.Pledging),
		text.ProposalNo:      !proposes,
		text.ProposalDate:    !proposes,
		text.ProposalSubject: !proposes,
		text.Addressee:       !proposes,
		text.NewHeadTerm:     over,
		text.NewDeputyTerm:   over,
		text.NewQuorum:       over || c.M.Info.Form.Concludes(),
		text.SignsBy:         !signs,
		text.Signatory:       !signs,
		text.Signer:          !signs,
		text.NoticeNo:        true,
		text.NoticeDate:      true,
	}
	for i := range questions {
		q := &questions[i]
		q.Unasked = pointless[q.Label]
		if is, differs := ofPersons[q.Label]; differs && c.M.Info.Form.Persons {
			q.Label = is
		}
	}
	return questions
}

// pledgeText writes what the units sign: a box of its own, since that is often agreed only in the meeting.
func (c *Context) pledgeText() Action {
	info := c.M.Info
	info.Pledge += "."
	return open([]string{"ctrl+e"}, text.PledgeWrite, c.May(meeting.InfoChanged{Info: info}), c.pledgeForm)
}

func (c *Context) pledgeForm() dialog.Dialog {
	return c.detailForm(dialog.Field{Label: text.NewPledge, Lines: 8}, func(i *meeting.Info) *string {
		return &i.Pledge
	})
}

func (c *Context) placeForm() dialog.Dialog {
	return c.detailForm(dialog.Field{Label: text.NewPlace}, func(i *meeting.Info) *string { return &i.Place })
}

func (c *Context) addresseeForm() dialog.Dialog {
	field := dialog.Field{Label: text.Addressee, Hint: c.T(text.AddresseeHint)}
	return c.detailForm(field, func(i *meeting.Info) *string { return &i.Addressee })
}

func (c *Context) numberForm() dialog.Dialog {
	return c.detailForm(dialog.Field{Label: text.PaperNo, Hint: c.T(text.PaperNoHint)}, func(i *meeting.Info) *string {
		return &i.Number
	})
}

// detailForm asks for one of the meeting's details.
func (c *Context) detailForm(field dialog.Field, of func(*meeting.Info) *string) dialog.Dialog {
	info := c.M.Info
	field.Value = *of(&info)
	return c.form(c.T(field.Label), []dialog.Field{field}, func(v []string) (meeting.Body, error) {
		*of(&info) = v[0]
		return meeting.InfoChanged{Info: info}, nil
	})
}

// AmendAction corrects the minutes: the last meeting's while these are before the meeting, else its own.
func AmendAction(c *Context) Action {
	why := c.May(meeting.Amended{Amendment: meeting.Amendment{Text: "?", Reason: "?", By: "?"}})
	return Action{Keys: []string{"f6"}, Name: text.AmendName, Why: why, Typed: true, Do: func() tea.Msg {
		if it := c.M.RunningItem(); it != nil && it.Part == meeting.LastTime {
			return Open{c.correctionNote(it)}
		}
		return Open{c.amendForm()}
	}}
}

// correctionNote asks what is corrected in the minutes of the last meeting.
func (c *Context) correctionNote(it *meeting.Item) dialog.Dialog {
	begun := text.Corrected(c.Locale, it.Name)
	return c.note(it.Name, it.ID, dialog.Field{Value: cmp.Or(it.Note, begun)}, func(s string) (meeting.Body, error) {
		if strings.TrimSpace(s) == strings.TrimSpace(begun) {
			return nil, &meeting.Refusal{Why: meeting.ErrEmpty}
		}
		return meeting.ItemNoted{Item: it.ID, Note: s}, nil
	})
}

// amendForm records an amendment.
func (c *Context) amendForm() dialog.Dialog {
	fields := []dialog.Field{{Label: text.AmendText, Lines: 4}, {Label: text.Reason}, {Label: text.AmendBy}}
	return c.form(c.T(text.AmendName), fields, func(v []string) (meeting.Body, error) {
		for i, why := range []error{meeting.ErrEmpty, meeting.ErrReason, meeting.ErrEmpty} {
			if v[i] == "" {
				return nil, &dialog.FieldError{Field: i, Err: &meeting.Refusal{Why: why}}
			}
		}
		return meeting.Amended{Amendment: meeting.Amendment{Text: v[0], Reason: v[1], By: v[2]}}, nil
	})
}

// RetimeAction sets back the time of an action: one of the last, the newest first.
func RetimeAction(c *Context) Action {
	why := func() error {
		switch {
		case c.M.Phase() == meeting.Ended:
			return meeting.ErrAdjourned
		case len(c.M.InForce()) <= 1: // the first has set the meeting up
			return meeting.ErrNothingToUndo
		}
		return nil
	}
	return Action{Keys: []string{"ctrl+t"}, Name: text.RetimeName, Why: why, Do: func() tea.Msg {
		return Open{Dialog: retimePick(c)}
	}}
}

// retimePick offers the actions whose time may be set right, the newest first.
func retimePick(c *Context) dialog.Dialog {
	const most = 500 // further back it is looked for in vain
	words := tell(c)
	steps := c.M.Actions()[1:] // the first has set the meeting up
	var opts []dialog.Option
	for _, s := range slices.Backward(steps[max(0, len(steps)-most):]) {
		if _, ok := s.Body.(meeting.Retimed); ok {
			continue
		}
		of := words[s.Event.Seq-1].short
		opts = append(opts, dialog.Option{Label: of, Detail: c.Hour(s.Event.Occurred), Out: Open{c.retimeForm(s, of)}})
	}
	return dialog.NewPick(text.Capital(c.T(text.RetimeName)), opts, nil).Private()
}

// retimeForm sets right when an action happened; of says which one.
func (c *Context) retimeForm(s meeting.Step, of string) dialog.Dialog {
	was := c.Hour(s.Event.Occurred)
	hint := c.T(text.RetimeHint, c.Moment(s.Event.Occurred), c.Hour(s.Event.At))
	fields := []dialog.Field{{Label: text.RetimeLabel, Value: was, Hint: hint}}
	return c.form(of, fields, func(v []string) (meeting.Body, error) {
		at, err := text.ReadCorrection(c.Locale, v[0], s.Event.Occurred)
		if err != nil {
			return nil, err
		}
		return meeting.Retimed{Seq: s.Event.Seq, Occurred: at.UTC()}, nil
	})
}
