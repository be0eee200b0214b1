// Package home is what is on the screen while no meeting is open: the meetings there are. One is opened, deleted, or followed by next
// year's, and all of them are searched.
package home

import (
	"cmp"
	"slices"
	"strings"
	"time"

	"thuky/tui/internal/request"

	tea "charm.land/bubbletea/v2"

	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/tui/internal/dialog"
	"thuky/tui/internal/screen/history"
	"thuky/tui/internal/screen/nextstep"
	"thuky/tui/internal/text"
	"thuky/tui/internal/ui"
	"thuky/tui/internal/widget"
)

// Records are where the meetings are kept: see tui.Backend.
type Records interface {
	Summaries() ([]meeting.Summary, error)
	Events(id string) ([]meeting.Event, error)
	Delete(id string) (backup string, err error)
	Path() string
	Agendas() ([]meeting.Template, error)
	Setting(key string) ([]byte, error)
	SaveSetting(key string, value []byte) error
	TakeOver(path string) (id string, err error)
	HandoverFiles() []string
}

// Messages to the program.
type (
	// Open opens a meeting: where it was left or, if that is given, at a round, or where something was found. Over is the dialog in which
	// it was asked for; nil: the list.
	Open struct {
		ID    string
		Over  dialog.Dialog
		Round meeting.ID
		Found meeting.Finding
	}
	// Demo opens the demo.
	Demo struct{}
	// Own leaves the demo for the user's own meetings.
	Own struct{}
)

// IsRequest implements [request.Request].
func (Open) IsRequest() {}

// IsRequest implements [request.Request].
func (Demo) IsRequest() {}

// IsRequest implements [request.Request].
func (Own) IsRequest() {}

// List is the meetings there are, with the demo and a new meeting below them: never an empty screen.
type List struct {
	Meetings []meeting.Summary // oldest first
	Demo     bool              // these are the demo's
	Kind     string            // of which a new meeting is to be, by its key; empty: that is asked
	first    string            // the meeting that heads the list, by its id
	records  Records
	now      func() time.Time
	shown    []meeting.Summary // those to come, the nearest first; then the others, the newest first
	at       int               // of these, or of the offers behind them

	details map[string]*rowDetails // by meeting ID
	asked   dialog.Dialog          // whether to go on with the one that was taken last
}

// Read lists the meetings there are.
func Read(from Records, now func() time.Time) (*List, error) {
	all, err := from.Summaries()
	l := &List{records: from, now: now}
	l.set(all)
	l.resetDetails()
	return l, err
}

// Lead has a meeting head the list as one of today would.
func (l *List) Lead(id string) {
	l.first = id
	l.set(l.Meetings)
}

// set takes the meetings, and puts them in the order in which they are wanted.
func (l *List) set(all []meeting.Summary) {
	l.Meetings, l.shown = all, slices.Clone(all)
	slices.Reverse(l.shown)
	slices.SortStableFunc(l.shown, func(a, b meeting.Summary) int {
		if order := cmp.Compare(l.urgency(b), l.urgency(a)); order != 0 || l.urgency(a) > 0 {
			return cmp.Or(order, a.Start.Compare(b.Start))
		}
		return b.Start.Compare(a.Start)
	})
}

// urgency is 2 for a meeting that runs, 1 for one that is to come, and 0 for one whose day has passed.
func (l *List) urgency(s meeting.Summary) int {
	switch {
	case s.State == meeting.Running:
		return 2
	case l.today(s), s.State == meeting.Planned && s.Start.After(l.now()), s.ID == l.first:
		return 1
	}
	return 0
}

// today reports whether a meeting runs, or is to begin today.
func (l *List) today(s meeting.Summary) bool {
	return s.State == meeting.Running || s.State == meeting.Planned && text.FormatDate(s.Locale, s.Start) == text.FormatDate(s.Locale, l.now())
}

// rowDetails holds the facts in a row of the list that a summary lacks.
type rowDetails struct {
	today     bool          // the meeting is planned for today
	forked    bool          // two computers continued the record separately
	loaded    bool          // the fields below are set
	lacks     []meeting.Due // the preparations that a meeting of today still needs
	lastEvent lang.Text     // the last event of a forked record, with its time
}

// resetDetails discards the details of all rows, and notes which rows need any.
func (l *List) resetDetails() {
	l.details = make(map[string]*rowDetails, len(l.Meetings))
	for _, s := range l.Meetings {
		l.details[s.ID] = &rowDetails{today: s.State == meeting.Planned && l.today(s)}
	}
	for id, d := range l.details {
		// A fork has the ID of the original, followed by a number.
		original, numbered := strings.CutSuffix(strings.TrimRight(id, "0123456789"), "-")
		if other := l.details[original]; numbered && other != nil {
			d.forked, other.forked = true, true
		}
	}
}

// detailsOf returns the details of a meeting's row. It reads the record on
// first use, so that rows out of sight cost nothing.
func (l *List) detailsOf(id string) rowDetails {
	d := l.details[id]
	if d == nil {
		return rowDetails{}
	}
	if d.loaded || !d.today && !d.forked {
		return *d
	}
	d.loaded = true
	m, err := Fold(l.records, id)
	if err != nil { // Opening the meeting reports the error.
		d.forked = false
		return *d
	}
	if d.today {
		d.lacks = slices.DeleteFunc(m.Dues(meeting.AskMembers), func(due meeting.Due) bool { return !due.Prepares() })
	}
	if d.forked {
		for _, in := range []lang.Lang{lang.Vietnamese, lang.English} {
			d.lastEvent[in] = history.DescribeEvent(widget.Frame{Lang: in}.ForMeeting(m), m, int(m.Head().Seq))
		}
	}
	return *d
}

// find puts the cursor on a meeting.
func (l *List) find(id string) {
	l.at = max(0, slices.IndexFunc(l.shown, func(s meeting.Summary) bool { return s.ID == id }))
}

// Renew reads them again, where other machines make meetings too: whatever the hand was on stays under it.
func (l *List) Renew() tea.Cmd {
	records := l.records
	return func() tea.Msg {
		all, err := records.Summaries()
		return request.Call(func() {
			if err != nil { // said where one is opened
				return
			}
			was := l.shown
			if l.set(all); l.at < len(was) {
				l.find(was[l.at].ID)
			} else {
				l.at += len(all) - len(was)
			}
		})
	}
}

// Fold reads a meeting's whole record.
func Fold(from Records, id string) (*meeting.Meeting, error) {
	events, err := from.Events(id)
	if err != nil {
		return nil, err
	}
	return meeting.Fold(events)
}

// Know keeps the list as the record is, after a meeting that was open: the cursor stands on it.
func (l *List) Know(id string, m *meeting.Meeting) {
	if at := slices.IndexFunc(l.Meetings, func(s meeting.Summary) bool { return s.ID == id }); at >= 0 {
		l.Meetings[at] = meeting.Summarize(id, m)
	} else {
		l.Meetings = append(l.Meetings, meeting.Summarize(id, m))
	}
	l.set(l.Meetings)
	l.find(id)
	l.resetDetails()
}

// InProgress is the meeting that is running, if there is just one.
func (l *List) InProgress() string {
	found := ""
	for _, s := range l.Meetings {
		if s.State == meeting.Running {
			if found != "" {
				return ""
			}
			found = s.ID
		}
	}
	return found
}

// Actions are the keys of the list.
func (l *List) Actions(c *ui.Context) []ui.Action {
	n := len(l.Meetings) + len(l.offers(c))
	step := func(key string, name lang.Text, by int) ui.Action {
		return ui.Action{
			Keys:         []string{key},
			Name:         name,
			HideFromHelp: true,
			Do:           func() request.Request { l.at = min(max(0, l.at+by), n-1); return nil },
		}
	}
	actions := []ui.Action{
		{Keys: []string{"enter"}, Name: text.HomeOpen, Do: func() request.Request { return l.choose(c) }},
		{Keys: []string{"+"}, Name: text.HomeAdd, Do: func() request.Request { return request.Background(l.New()) }},
		l.onward(c),
		step("up", text.Up, -1), step("down", text.Down, 1), step("home", text.First, -n), step("end", text.Last, n),
		l.searchAction(), l.deleteAction(c),
	}
	if l.Demo {
		actions = append(actions,
			ui.Action{Keys: []string{"esc"}, Name: text.HomeOwn, Do: func() request.Request { return Own{} }})
	}
	return actions
}

func (l *List) choose(c *ui.Context) request.Request {
	if offer := l.at - len(l.Meetings); offer >= 0 {
		return l.offers(c)[offer].do()
	}
	return Open{ID: l.shown[l.at].ID}
}

// onward is what comes next here: a meeting that is not over; else the next one, and for a newcomer the demo.
func (l *List) onward(c *ui.Context) ui.Action {
	next := offer{name: text.HomeAfter, do: func() request.Request { return l.next(c) }}
	if at := slices.IndexFunc(l.shown, func(s meeting.Summary) bool { return s.State == meeting.Planned || s.State == meeting.Running }); at >= 0 {
		s := l.shown[at]
		next = offer{name: text.HomeGoTo.With(s.Title), do: func() request.Request { return Open{ID: s.ID} }}
	} else if offers := l.offers(c); len(l.shown) == 0 {
		next = offers[len(offers)-1]
	}
	return ui.Action{Keys: nextstep.Keys, Name: next.name, Do: next.do}
}

// offer is what stands below the meetings.
type offer struct {
	sign string
	name lang.Text
	do   func() request.Request
}

func (l *List) offers(c *ui.Context) []offer {
	offers := []offer{
		{"+", text.HomeNew, func() request.Request { return request.Background(l.New()) }},
		{"+", text.HomeFile, func() request.Request { return ui.ImportRoster{} }},
		{"+", text.HomeAfter, func() request.Request { return l.next(c) }},
		{"+", text.HomeTakeOver, l.takeOver},
	}
	if l.Demo {
		return append(offers[:len(offers)-1], offer{"‹", text.HomeOwn, func() request.Request { return Own{} }}) // nobody's own meeting is taken over here
	}
	return append(offers, offer{"›", text.HomeDemo, func() request.Request { return Demo{} }})
}

// countMembers returns the number of members that bodies give to a new meeting.
// A very long list does not fit in the first body.
func countMembers(bodies []meeting.Body) int {
	members := map[meeting.ID]bool{}
	for _, body := range bodies {
		switch body := body.(type) {
		case meeting.Created:
			for _, u := range body.Units {
				members[u.ID] = true
			}
		case meeting.RosterTaken:
			for _, u := range body.Units {
				members[u.ID] = true
			}
		}
	}
	return len(members)
}
