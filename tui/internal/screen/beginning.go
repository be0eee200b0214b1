package screen

import (
	"cmp"
	"strconv"
	"time"

	tea "charm.land/bubbletea/v2"

	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/tui/internal/dialog"
	"thuky/tui/internal/text"
	"thuky/tui/internal/widget"
)

// Beginning is a meeting that is there once somebody has said who meets, and when.
type Beginning struct {
	Setup func(body string, year int) meeting.Setup // as it is proposed
	More  []meeting.Body                            // what follows its creation
	Body  string                                    // that meets; empty: still to be said
	Year  int                                       // that it is about; 0: this one
	Last  time.Time                                 // when the meeting before it began, whose body and year it has; zero: there is none
	Asks  []meeting.Topic                           // what is left to be said, or looked at, after that
	Then  tea.Msg                                   // handled once it is there
}

// OfKind is a meeting as its kind proposes it: today at two in the afternoon; in a few minutes where that is past, or such meetings are
// held more often than yearly.
func OfKind(kind meeting.Template, known []meeting.Summary, now time.Time, id func() meeting.ID) Beginning {
	b := Beginning{Body: kind.Body}
	for _, topic := range meeting.Topics() {
		if kind.Asked(topic) {
			b.Asks = append(b.Asks, topic)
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

// Begin asks who meets, when and where; done takes what makes the meeting. Of one that follows another all but the day and the place is known.
func Begin(f widget.Frame, b Beginning, now time.Time, done func(Make) tea.Msg) dialog.Dialog {
	i := b.Setup(b.Body, cmp.Or(b.Year, now.Year())).Info
	f.Locale, f.Form = i.Locale, i.Form
	questions := b.questions(f, i)
	for j := range questions { // in the words of such a meeting
		questions[j].Label = lang.Same(f.T(questions[j].Label))
	}
	title := text.HomeNew
	if !b.Last.IsZero() {
		title = text.AfterName
	}
	explain := func(err error) string { return text.Explain(f, err) }
	return dialog.NewForm(text.Capital(f.T(title)), asked(questions), explain, func(v []string) (tea.Msg, error) {
		said, err := answered(questions, v, i)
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
		if b.Last.IsZero() && i.Form.Every != meeting.Yearly { // it is about no year but its own
			into.Year = into.Start.In(into.Locale.Zone()).Year()
		}
		bodies := append([]meeting.Body{meeting.Created{Setup: s}}, b.More...)
		if _, err := meeting.Begin(bodies, now, meeting.SecretarySeat); err != nil {
			return nil, err
		}
		return done(Make{Bodies: bodies, Asks: b.Asks, Then: b.Then}), nil
	}).Needed().InLocale(i.Locale)
}

// questions are about who meets, what the meeting is called, and when and where it is.
func (b Beginning) questions(f widget.Frame, i meeting.Info) []question[meeting.Info] {
	const body, superior, year, place = 0, 2, 3, 5 // their places
	follows, vietnamese := !b.Last.IsZero(), i.Locale.Lang() == lang.Vietnamese
	who := word(text.NewCluster, b.Body, f.T(text.ClusterTip), func(i *meeting.Info) *string { return &i.Cluster })
	if i.Form.Persons {
		who.Label, who.Hint = text.NewBody, f.T(text.BodyTip)
	}
	if who.Unasked = follows; follows {
		who.Value = i.Cluster
	}
	called := word(text.NewTitleLabel, i.Title, "", func(i *meeting.Info) *string { return &i.Title })
	above := word(text.NewSuperior, i.Superior, f.T(text.SuperiorTip), func(i *meeting.Info) *string {
		return &i.Superior
	})
	above.Unasked = follows || !vietnamese
	about := line(text.NewYear, strconv.Itoa(i.Year), "", func(i *meeting.Info, s string) (err error) {
		i.Year, err = readYear(s)
		return err
	})
	about.Unasked = follows || i.Form.Every != meeting.Yearly
	if !about.Unasked {
		called.Follows = func(v []string) string {
			if n, err := readYear(v[year]); err == nil {
				return b.Setup(v[body], n).Info.Title
			}
			return i.Title
		}
	}
	city := word(text.NewCity, i.City, "", func(i *meeting.Info) *string { return &i.City })
	city.Unasked = !vietnamese
	city.Follows = func(v []string) string {
		there := i
		there.Cluster, there.Superior, there.Place = v[body], v[superior], v[place]
		return cmp.Or(there.Town(), i.City)
	}
	return []question[meeting.Info]{
		who, called, above, about, startQuestion(f, i),
		word(text.NewPlace, i.Place, "", func(i *meeting.Info) *string { return &i.Place }), city,
	}
}
