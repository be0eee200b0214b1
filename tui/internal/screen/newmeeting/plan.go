package newmeeting

import (
	"cmp"
	"strconv"
	"time"

	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/tui/internal/dialog"
	"thuky/tui/internal/request"
	"thuky/tui/internal/screen/setup"
	"thuky/tui/internal/text"
	"thuky/tui/internal/ui"
	"thuky/tui/internal/widget"
)

// Plan describes a meeting that will be created once the user has confirmed its
// organisation, time and place.
type Plan struct {
	// Setup returns the proposed meeting for an organisation and a year.
	Setup func(organisation string, year int) meeting.Setup

	ExtraEvents   []meeting.Body  // recorded after the meeting is created
	Organisation  string          // empty if the user has yet to enter it
	Year          int             // the year that the meeting is about; 0 for the current one
	PendingTopics []meeting.Topic // the parts to review after creation
	Then          request.Request // handled after creation; may be nil

	// PreviousStart is when the preceding meeting began, or zero if there is
	// none. A meeting that follows another takes its organisation and year.
	PreviousStart time.Time
}

// Start is a request to open the [Form] for a plan and create the meeting.
type Start struct{ Plan }

// IsRequest implements [request.Request].
func (Start) IsRequest() {}

// FromTemplate returns the plan for a meeting of the given type. A yearly
// meeting starts today at 14:00 unless that has passed. Any other starts within
// five minutes. known supplies the default city.
func FromTemplate(kind meeting.Template, known []meeting.Summary, now time.Time, id func() meeting.ID) Plan {
	b := Plan{Organisation: kind.Body}
	for _, topic := range meeting.Topics() {
		if kind.Asked(topic) {
			b.PendingTopics = append(b.PendingTopics, topic)
		}
	}
	b.Setup = func(body string, year int) meeting.Setup {
		s := kind.For(body).Setup(year, now, id)
		start := now.Add(4 * time.Minute).Truncate(5 * time.Minute)
		if kind.Form.Every == meeting.Yearly && now.Hour() < 14 {
			start = time.Date(now.Year(), now.Month(), now.Day(), 14, 0, 0, 0, now.Location())
		}
		s.Info.Start, s.Info.Locale = meeting.StartIn(start, kind.Language, now.Location())
		if s.Info.Locale.Lang() == lang.Vietnamese {
			s.Info.City = cmp.Or(s.Info.City, lastCity(known))
		}
		return s
	}
	return b
}

// lastCity is where the last meeting in Vietnamese dated its papers.
func lastCity(known []meeting.Summary) string {
	var last meeting.Summary
	for _, s := range known {
		if s.City != "" && s.Locale.Lang() == lang.Vietnamese && !s.Start.Before(last.Start) {
			last = s
		}
	}
	return last.City
}

// Form returns the dialog that asks for the organisation, time and place of the
// meeting b. It passes the request that creates the meeting to done, and
// returns done's result. For a meeting that follows another, it asks for fewer
// details.
func Form(f widget.Frame, b Plan, now time.Time, done func(ui.CreateMeeting) request.Request) dialog.Dialog {
	i := b.Setup(b.Organisation, cmp.Or(b.Year, now.Year())).Info
	f.Locale, f.Form = i.Locale, i.Form
	questions := b.questions(f, i)
	for j := range questions { // in the words of such a meeting
		questions[j].Label = lang.Same(f.T(questions[j].Label))
	}
	title := text.HomeNew
	if !b.PreviousStart.IsZero() {
		title = text.AfterName
	}
	explain := func(err error) string { return text.Explain(f, err) }
	return dialog.NewForm(text.Capitalise(f.T(title)), ui.Fields(questions), explain,
		func(v []string) (request.Request, error) {
			said, err := ui.ParseAnswers(questions, v, i)
			if err == nil && said.Cluster == "" {
				err = &dialog.FieldError{Err: &meeting.Refusal{Why: meeting.ErrEmpty}}
			}
			if err != nil {
				return nil, err
			}
			zone := meeting.InferZone(i.Start.In(i.Locale.Zone()), now.Location())
			s := b.Setup(said.Cluster, said.Year)
			into := &s.Info
			into.Title, into.Cluster, into.Superior, into.Place, into.City = said.Title, said.Cluster, said.Superior, said.Place, said.City
			into.Start, into.Locale = meeting.StartIn(said.Start.In(i.Locale.Zone()), i.Locale.Language, zone)
			if b.PreviousStart.IsZero() && i.Form.Every != meeting.Yearly { // it is about no year but its own
				into.Year = into.Start.In(into.Locale.Zone()).Year()
			}
			bodies := append([]meeting.Body{meeting.Created{Setup: s}}, b.ExtraEvents...)
			if _, err := meeting.Begin(bodies, now, meeting.SecretarySeat); err != nil {
				return nil, err
			}
			return done(ui.CreateMeeting{Bodies: bodies, PendingTopics: b.PendingTopics, Then: b.Then}), nil
		}).Needed().InLocale(i.Locale)
}

// questions are about who meets, what the meeting is called, and when and where it is.
func (b Plan) questions(f widget.Frame, i meeting.Info) []ui.Question[meeting.Info] {
	const body, superior, year, place = 0, 2, 3, 5 // their places
	follows, vietnamese := !b.PreviousStart.IsZero(), i.Locale.Lang() == lang.Vietnamese
	who := ui.TextQuestion(text.NewEmulationGroup, b.Organisation, f.T(text.EmulationGroupTip),
		func(i *meeting.Info) *string {
			return &i.Cluster
		})
	if i.Form.Persons {
		who.Label, who.Hint = text.NewOrganisation, f.T(text.OrganisationTip)
	}
	if who.Unasked = follows; follows {
		who.Value = i.Cluster
	}
	called := ui.TextQuestion(text.NewTitleLabel, i.Title, "", func(i *meeting.Info) *string { return &i.Title })
	above := ui.TextQuestion(text.NewSuperior, i.Superior, f.T(text.SuperiorTip), func(i *meeting.Info) *string {
		return &i.Superior
	})
	above.Unasked = follows || !vietnamese
	about := ui.ParsedQuestion(text.NewYear, strconv.Itoa(i.Year), "", func(i *meeting.Info, s string) (err error) {
		i.Year, err = setup.ParseYear(s)
		return err
	})
	about.Unasked = follows || i.Form.Every != meeting.Yearly
	if !about.Unasked {
		called.Follows = func(v []string) string {
			if n, err := setup.ParseYear(v[year]); err == nil {
				return b.Setup(v[body], n).Info.Title
			}
			return i.Title
		}
	}
	city := ui.TextQuestion(text.NewCity, i.City, "", func(i *meeting.Info) *string { return &i.City })
	city.Unasked = !vietnamese
	city.Follows = func(v []string) string {
		there := i
		there.Cluster, there.Superior, there.Place = v[body], v[superior], v[place]
		return cmp.Or(there.Town(), i.City)
	}
	return []ui.Question[meeting.Info]{
		who, called, above, about, setup.StartQuestion(f, i),
		ui.TextQuestion(text.NewPlace, i.Place, "", func(i *meeting.Info) *string { return &i.Place }), city,
	}
}
