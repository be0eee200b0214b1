package newmeeting

import (
	"cmp"
	"strings"
	"time"

	"thuky/meeting"
	"thuky/meeting/name"
	"thuky/tui/internal/minutebook"
	"thuky/tui/internal/screen/ui"
	"thuky/tui/internal/text"
	"thuky/tui/internal/widget"
	"thuky/tui/internal/widget/request"
)

// After returns the plan for the meeting that follows last.
func After(c *ui.Context, last *minutebook.Meeting) (Plan, error) {
	if last.State == meeting.Planned {
		return Plan{}, &meeting.Refusal{Why: meeting.ErrNotHeld}
	}
	estate := func(_, title string, _ time.Time) *minutebook.Estate { return last.EstateFor(title, time.Time{}) }
	bodies, err := estate("", last.Title, time.Time{}).Next(nil, c.Now.Location(), c.NewID)
	if err != nil {
		return Plan{}, err
	}
	proposed := meeting.Setup{Info: bodies[0].(meeting.Created).Info}
	return Plan{
		Setup: func(string, int) meeting.Setup { return proposed }, PreviousStart: last.Start, Estate: estate,
	}, nil
}

// otherActionsQuestion returns the question that offers to carry the open actions of other
// series. It appears only if there are any for the answers to details.
func (p Plan) otherActionsQuestion(f widget.Frame, details detailQuestions) ui.Question[planAnswers] {
	labels := map[bool]string{false: f.T(text.OtherActionsLeave), true: f.T(text.OtherActionsCarry)}
	q := ui.ChoiceQuestion(text.OtherActions, f.T(text.OtherActionsHint), ui.BoolChoices, false,
		func(carry bool) string { return labels[carry] },
		func(a *planAnswers, carry bool) { a.carryOtherActions = carry })
	q.ShowIf = ui.FromAnswers(func(i meeting.Info) bool {
		e := p.Estate(i.Cluster, i.Title, time.Time{})
		return e != nil && len(e.OtherActions) > 0
	}, details.organisation, details.title)
	return q
}

// complete adds the user's own agenda, and what the meeting inherits, to the request that
// creates it. withOthers is true if she chose the actions of other series too.
func (p Plan) complete(c *ui.Context, create *ui.CreateMeeting, withOthers bool) (err error) {
	info := create.Bodies[0].(meeting.Created).Info
	e := p.Estate(info.Organisation(), info.Title, info.Start)
	if e == nil {
		return p.appendAgendaEvents(c, create)
	}
	actions, bringsItsOwn := e.ActionsToCarry(withOthers), len(p.ExtraEvents) > 0 || p.hasOwnAgenda()
	if !p.PreviousStart.IsZero() || (!bringsItsOwn && recurs(e, info)) {
		create.Bodies, err = nextInSeries(c, e, actions, info)
		create.Then = request.Batch{create.Then, reportCopied(e.From)}
		return err
	}
	create.Bodies = e.AddTo(create.Bodies, c.NewID)
	err = p.appendAgendaEvents(c, create)
	create.Bodies = append(create.Bodies, eventsToCarry(actions)...)
	create.Then = request.Batch{reportInherited(e.From), create.Then}
	return err
}

// recurs reports whether a meeting with the given details is simply the next of its series,
// and so has the agenda and the rules of the last.
func recurs(e *minutebook.Estate, info meeting.Info) bool {
	last := e.From
	isSameType := info.Form.Every == last.Form.Every && info.Locale.Language == last.Locale.Language
	isNextYear := info.Form.Every != meeting.Yearly || info.Year == last.Year+1
	return e.InSeries && isSameType && isNextYear && !e.Last.HasOpenAgenda()
}

// nextInSeries returns the event payloads of the meeting after e.Last, with the details that
// the user has entered.
func nextInSeries(c *ui.Context, e *minutebook.Estate, actions []meeting.CarriedFollowUp, entered meeting.Info,
) ([]meeting.Body, error) {
	e.Start = sameClockIn(e.From.Locale, entered)
	bodies, err := e.Next(actions, c.Now.Location(), c.NewID)
	if err != nil {
		return nil, err
	}
	created := bodies[0].(meeting.Created)
	created.Info = withEnteredDetails(created.Info, entered)
	bodies[0] = created
	_, err = meeting.Begin(bodies[:1], c.Now, meeting.SecretarySeat) // the form reports a bad answer
	return bodies, err
}

// withEnteredDetails returns the inherited details i, with those that the form for a new meeting asks for.
func withEnteredDetails(i, entered meeting.Info) meeting.Info {
	i.Title, i.Cluster, i.Council = entered.Title, entered.Cluster, entered.Council
	i.Year, i.Start, i.Locale = entered.Year, entered.Start, entered.Locale
	i.Place, i.City, i.Superior = entered.Place, entered.City, cmp.Or(entered.Superior, i.Superior)
	return i
}

// sameClockIn returns the day and time at which a meeting with the given details starts, as if the
// clocks had not changed since a meeting with the given locale.
func sameClockIn(locale meeting.Locale, info meeting.Info) time.Time {
	start, _ := meeting.StartIn(info.Start.In(info.Locale.Zone()), locale.Language, locale.Zone())
	return start
}

// eventsToCarry returns the event payloads that add actions to a meeting with its own agenda.
func eventsToCarry(actions []meeting.CarriedFollowUp) []meeting.Body {
	if len(actions) == 0 {
		return nil
	}
	return []meeting.Body{meeting.CarriedRevised{Added: actions}}
}

// reportCopied returns a request that says how much the open meeting has copied from last.
func reportCopied(last *minutebook.Meeting) ui.WithContext {
	return func(c *ui.Context) request.Request {
		m := c.Meeting
		summary := c.T(text.AfterPlain, len(m.Units), len(m.Items), len(m.Carried()))
		if len(m.Titles) > 0 {
			summary = c.T(text.AfterMade, len(m.Units), len(m.Items), len(m.Titles), len(m.Carried()))
		}
		deferred := text.DeferredItems(c, last.View.DeferredAgendaItems())
		return reportWithSecretsLeft(c, last, strings.TrimSpace(summary+" "+deferred))
	}
}

// reportInherited is like reportCopied for a meeting with its own agenda.
func reportInherited(last *minutebook.Meeting) ui.WithContext {
	return func(c *ui.Context) request.Request {
		m := c.Meeting
		summary := c.T(text.PageInherits, last.View.NameAsOrigin(), len(m.Units), len(m.Carried()))
		return reportWithSecretsLeft(c, last, summary)
	}
}

// reportWithSecretsLeft returns a request that shows summary, after a warning of any confidential
// business that stays behind in last. It opens no dialog, because she may be typing.
func reportWithSecretsLeft(c *ui.Context, last *minutebook.Meeting, summary string) request.Request {
	if left := text.ConfidentialNotCarriedOverWarning(c, last.LeftBehind()); left != "" {
		return ui.Warn{Text: left + " " + summary}
	}
	return ui.Notify{Text: summary}
}

// A Sequel is a way in which a new page can continue a book.
type Sequel struct {
	last       *minutebook.Meeting
	title      string // of the series; empty for a page that starts a new one
	withOthers bool   // it also carries the open actions of other series
}

// Sequels returns the ways to continue b, the likeliest first. A page never continues a
// yearly meeting, which is prepared from its agenda.
func Sequels(b *minutebook.Book) (sequels []Sequel) {
	series := b.LastOfEachSeries()
	for _, m := range series {
		if m.Form.Every != meeting.Yearly {
			sequels = append(sequels, Sequel{last: m, title: m.Title})
		}
	}
	if len(sequels) == 0 && len(series) > 0 {
		sequels = []Sequel{{last: series[0]}}
	}
	for _, s := range sequels {
		if len(s.estate(time.Time{}).OtherActions) > 0 {
			sequels = append(sequels, Sequel{s.last, s.title, true})
		}
	}
	return sequels
}

func (s Sequel) estate(start time.Time) *minutebook.Estate { return s.last.EstateFor(s.title, start) }

// Label returns the organisation and the title that s continues.
func (s Sequel) Label(c *ui.Context) string {
	label := name.Normalize(cmp.Or(ui.JoinParts(s.last.Book.Name, s.title), s.last.Title))
	if s.withOthers {
		return c.T(text.PageWithOthers, label)
	}
	return label
}

// Describe returns a sentence that says what s inherits.
func (s Sequel) Describe(c *ui.Context) string {
	m, actions := s.last.View, s.estate(c.Now).ActionsToCarry(s.withOthers)
	return c.ForMeeting(m).T(text.PageInherits, m.NameAsOrigin(), m.Members(), len(actions))
}

// StartNow returns the request that creates s as a meeting that starts now. If it has the
// agenda of its series, enter is carried out afterwards.
func (s Sequel) StartNow(c *ui.Context, enter request.Request) (ui.CreateMeeting, error) {
	if s.title == "" {
		create := Page(c, cmp.Or(s.last.Locale.Language, meeting.Vietnam))
		bodies, carry := s.AddToPage(c, create.Bodies)
		create.Bodies, create.Then = append(bodies, carry...), request.Batch{create.Then, reportInherited(s.last)}
		return create, nil
	}
	e := s.estate(c.Now)
	bodies, err := e.Next(e.ActionsToCarry(s.withOthers), c.Now.Location(), c.NewID)
	if err != nil {
		return ui.CreateMeeting{}, err
	}
	created := bodies[0].(meeting.Created)
	created.Info.Start, created.Info.Locale = meeting.StartIn(c.Now, s.last.Locale.Language, c.Now.Location())
	bodies[0] = created
	return ui.CreateMeeting{Bodies: bodies, Then: request.Batch{enter, reportCopied(s.last)}}, nil
}

// AddToPage returns the event payloads of an empty page with what s inherits. The payloads
// in carry add the actions, and belong after any text.
func (s Sequel) AddToPage(c *ui.Context, page []meeting.Body) (bodies, carry []meeting.Body) {
	created := page[0].(meeting.Created)
	created.Info = created.Info.WithOrganisation(s.last.Book.Name)
	e := s.estate(created.Info.Start)
	if s.title != "" {
		created.Info.Title = e.NextTitle()
	}
	page = append([]meeting.Body{created}, page[1:]...)
	return e.AddTo(page, c.NewID), eventsToCarry(e.ActionsToCarry(s.withOthers))
}

// Report returns a request that says what the open meeting has inherited from s.
func (s Sequel) Report() request.Request { return reportInherited(s.last) }
