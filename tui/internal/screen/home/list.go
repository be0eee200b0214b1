package home

import (
	"cmp"
	"slices"
	"strings"
	"time"

	tea "charm.land/bubbletea/v2"

	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/tui/internal/ledger/book"
	"thuky/tui/internal/screen/history"
	"thuky/tui/internal/screen/nextstep"
	"thuky/tui/internal/screen/ui"
	"thuky/tui/internal/text"
	"thuky/tui/internal/widget"
	"thuky/tui/internal/widget/dialog"
	"thuky/tui/internal/widget/request"
)

// Records is the storage that the start screen needs: it reads and changes the
// stored meetings. It is a subset of tui.Backend, which documents the methods.
type Records interface {
	Summaries() ([]meeting.Summary, error)
	Events(id string) ([]meeting.Event, error)
	Draft(id, key string) ([]byte, error)
	Delete(id string) (backup string, err error)
	Path() string
	Agendas() ([]meeting.Template, error)
	Setting(key string) ([]byte, error)
	SaveSetting(key string, value []byte) error
	TakeOver(path string) (id string, err error)
	HandoverFiles() []string
	TextFiles() []string
	ReadNotes(path string) (lines []string, dropped lang.Text, err error)
}

// Requests that the start screen sends to the application.
type (
	// OpenMeeting is a request to open a meeting. If Round or Found is set,
	// that vote or search result appears. Otherwise the meeting opens on the
	// screen that the user last had open.
	OpenMeeting struct {
		ID     string
		Origin dialog.Dialog // the dialog that sent the request; nil for the list
		Round  meeting.ID
		Found  meeting.Finding
	}
	// OpenDemo switches to the demo meetings.
	OpenDemo struct{}
	// LeaveDemo switches from the demo to the user's own meetings.
	LeaveDemo struct{}
)

// IsRequest implements [request.Request].
func (OpenMeeting) IsRequest() {}

// IsRequest implements [request.Request].
func (OpenDemo) IsRequest() {}

// IsRequest implements [request.Request].
func (LeaveDemo) IsRequest() {}

// List is the start screen. It shows the stored meetings above a menu for
// starting a new one. The menu is always present, so the screen is never empty.
type List struct {
	Shelf       *book.Shelf
	Meetings    []meeting.Summary // oldest first
	InDemo      bool              // the meetings are those of the demo
	TemplateKey string            // the type of the next new meeting; if empty, the user is asked
	English     meeting.Language  // the user's variant of English; if empty, the time zone decides
	promotedID  string            // see Promote
	records     Records
	now         func() time.Time
	sorted      []meeting.Summary // Meetings in display order; see setMeetings
	cursor      int               // an index into sorted, continuing into the menu items; or pageRow

	details        map[string]*rowDetails // by meeting ID
	takeOverPrompt dialog.Dialog          // the dialog opened after the last takeover
}

// Load returns a start screen that lists the stored meetings. The result is
// usable even if there is an error.
func Load(records Records, now func() time.Time) (*List, error) {
	summaries, err := records.Summaries()
	l := &List{Shelf: book.NewShelf(records), records: records, now: now}
	l.setMeetings(summaries)
	l.resetRowDetails()
	return l, err
}

// Promote moves the meeting with the given ID up the list, among the upcoming
// meetings, as if it were planned for today.
func (l *List) Promote(id string) {
	l.promotedID = id
	l.setMeetings(l.Meetings)
}

// setMeetings replaces the meetings and sorts them for display. Running
// meetings come first, then upcoming ones, each by earliest start. The others
// follow, newest first.
func (l *List) setMeetings(summaries []meeting.Summary) {
	l.Meetings, l.sorted = summaries, slices.Clone(summaries)
	slices.Reverse(l.sorted)
	slices.SortStableFunc(l.sorted, func(a, b meeting.Summary) int {
		if order := cmp.Compare(l.sortPriority(b), l.sortPriority(a)); order != 0 || l.sortPriority(a) > 0 {
			return cmp.Or(order, a.Start.Compare(b.Start))
		}
		return b.Start.Compare(a.Start)
	})
}

// sortPriority returns 2 for a running meeting, 1 for an upcoming or promoted one,
// and 0 for any other.
func (l *List) sortPriority(s meeting.Summary) int {
	switch {
	case s.State == meeting.Running:
		return 2
	case l.isRunningOrToday(s), s.State == meeting.Planned && s.Start.After(l.now()), s.ID == l.promotedID:
		return 1
	}
	return 0
}

// isRunningOrToday reports whether a meeting is running or is planned for today.
func (l *List) isRunningOrToday(s meeting.Summary) bool {
	if s.State == meeting.Planned {
		return text.FormatDate(s.Locale, s.Start) == text.FormatDate(s.Locale, l.now())
	}
	return s.State == meeting.Running
}

// rowDetails holds what a row of the meeting list shows beyond the fields of
// meeting.Summary.
type rowDetails struct {
	today     bool          // the meeting is planned for today
	forked    bool          // two computers continued the record separately
	loaded    bool          // the fields below are set
	pending   []meeting.Due // the preparations that a meeting of today still needs
	lastEvent lang.Text     // the last event of a forked record, with its time
}

// resetRowDetails discards the cached details of every row in the meeting list.
// It then marks the meetings that are planned for today, and those that two
// computers continued separately.
func (l *List) resetRowDetails() {
	l.details = make(map[string]*rowDetails, len(l.Meetings))
	for _, s := range l.Meetings {
		l.details[s.ID] = &rowDetails{today: s.State == meeting.Planned && l.isRunningOrToday(s)}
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
// first use, so that rows that are never visible cost nothing.
func (l *List) detailsOf(id string) rowDetails {
	d := l.details[id]
	if d == nil {
		return rowDetails{}
	}
	needsRecord := d.today || d.forked
	if d.loaded || !needsRecord {
		return *d
	}
	d.loaded = true
	m, err := LoadMeeting(l.records, id)
	if err != nil { // Opening the meeting reports the error.
		d.forked = false
		return *d
	}
	if d.today {
		d.pending = slices.DeleteFunc(m.Dues(meeting.AskMembers), func(due meeting.Due) bool { return !due.Prepares() })
	}
	if d.forked {
		for _, language := range []lang.Lang{lang.Vietnamese, lang.English} {
			f := widget.Frame{Lang: language}.ForMeeting(m)
			d.lastEvent[language] = history.DescribeEvent(f, m, int(m.Head().Seq))
		}
	}
	return *d
}

// selectMeeting moves the cursor to the meeting with the given ID, or to the
// top if there is none.
func (l *List) selectMeeting(id string) {
	l.cursor = max(0, slices.IndexFunc(l.sorted, func(s meeting.Summary) bool { return s.ID == id }))
}

// Reload returns a command that reads the list again, for use when other
// machines can create meetings too. The cursor stays on the same meeting or
// menu item.
func (l *List) Reload() tea.Cmd {
	records := l.records
	return func() tea.Msg {
		summaries, err := records.Summaries()
		return request.Call(func() {
			if err != nil { // Opening a meeting reports the error.
				return
			}
			previous := l.sorted
			l.setMeetings(summaries)
			switch {
			case l.cursor == pageRow:
			case l.cursor < len(previous):
				l.selectMeeting(previous[l.cursor].ID)
			default:
				l.cursor += len(summaries) - len(previous)
			}
		})
	}
}

// LoadMeeting reads all events of a meeting and returns its current state.
func LoadMeeting(records Records, id string) (*meeting.Meeting, error) {
	events, err := records.Events(id)
	if err != nil {
		return nil, err
	}
	return meeting.Fold(events)
}

// UpdateMeeting adds or refreshes the row for m and moves the cursor to it.
// Call it after the user has left or imported that meeting.
func (l *List) UpdateMeeting(id string, m *meeting.Meeting) {
	if at := slices.IndexFunc(l.Meetings, func(s meeting.Summary) bool { return s.ID == id }); at >= 0 {
		l.Meetings[at] = meeting.Summarize(id, m)
	} else {
		l.Meetings = append(l.Meetings, meeting.Summarize(id, m))
	}
	l.Shelf.Forget(id)
	l.setMeetings(l.Meetings)
	l.selectMeeting(id)
	l.resetRowDetails()
}

// RunningMeetingID returns the ID of the running meeting. It returns "" unless
// exactly one is running.
func (l *List) RunningMeetingID() string {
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

// Actions returns the key bindings of the start screen.
func (l *List) Actions(c *ui.Context) []ui.Action {
	n := len(l.Meetings) + len(l.menuItems(c))
	step := func(key string, name lang.Text, by int) ui.Action {
		return ui.Action{
			Keys:         []string{key},
			Name:         name,
			HideFromHelp: true,
			Do:           func() request.Request { l.moveCursor(by, n); return nil },
		}
	}
	next := l.nextStepAction(c)
	open := ui.Action{
		Keys: []string{"enter"}, Name: text.HomeOpen, Do: func() request.Request { return l.openSelected(c) },
	}
	if l.cursor != pageRow && l.cursor == slices.IndexFunc(l.sorted, isUnfinished) {
		open.Name = next.Name // so that the footer offers it only once
	}
	actions := []ui.Action{
		open,
		{Keys: []string{pageKey}, Name: text.HomePage, Do: func() request.Request { return l.takeMinutesNow(c) }},
		{
			Keys: []string{"+"},
			Name: text.HomeAdd,
			Do:   func() request.Request { return request.Background(l.chooseMeetingType()) },
		},
		next,
		step("up", text.Up, -1),
		step("down", text.Down, 1),
		step("home", text.First, -n),
		step("end", text.Last, n),
		l.searchAction(),
		{Keys: []string{notesKey}, Name: text.HomeNotes, Do: l.chooseNotes},
		l.deleteAction(c),
	}
	if l.InDemo {
		actions = append(actions,
			ui.Action{Keys: []string{"esc"}, Name: text.HomeOwn, Do: func() request.Request { return LeaveDemo{} }})
	}
	return actions
}

// moveCursor moves the cursor by a number of rows, in a list that has the given number
// of rows. Only a single step goes above the first row, to pageRow.
func (l *List) moveCursor(by, rows int) {
	first := 0
	if by == -1 {
		first = pageRow
	}
	l.cursor = min(max(first, l.cursor+by), rows-1)
}

// openSelected returns the request for the meeting or menu item under the
// cursor.
func (l *List) openSelected(c *ui.Context) request.Request {
	if l.cursor == pageRow {
		return l.takeMinutesNow(c)
	}
	if i := l.cursor - len(l.Meetings); i >= 0 {
		items := l.menuItems(c)
		return items[min(i, len(items)-1)].do() // the menu shrinks if another machine deletes a meeting
	}
	return OpenMeeting{ID: l.sorted[l.cursor].ID}
}

// nextStepAction returns the action of F4, the key that proposes the next step.
// The action opens the first meeting that has not closed. If all have closed,
// it starts a new meeting based on an earlier one. If there are no meetings, it
// runs the last menu item, which is normally the demo.
func (l *List) nextStepAction(c *ui.Context) ui.Action {
	next := menuItem{name: text.HomeAfter, do: func() request.Request { return l.choosePreviousMeeting(c) }}
	if at := slices.IndexFunc(l.sorted, isUnfinished); at >= 0 {
		s := l.sorted[at]
		next = menuItem{name: text.HomeGoTo.With(s.Title), do: func() request.Request { return OpenMeeting{ID: s.ID} }}
	} else if len(l.sorted) == 0 {
		items := l.menuItems(c)
		next = items[len(items)-1]
	}
	return ui.Action{Keys: nextstep.Keys, Name: next.name, Do: next.do}
}

// isUnfinished reports whether the meeting s has yet to close.
func isUnfinished(s meeting.Summary) bool {
	return s.State == meeting.Planned || s.State == meeting.Running
}

// hasBegun reports whether the meeting s is running or closed, so that the next
// one can be based on it.
func hasBegun(s meeting.Summary) bool { return s.State == meeting.Running || s.State == meeting.Ended }

// A menuItem is an entry of the menu below the meetings.
type menuItem struct {
	icon string
	name lang.Text
	do   func() request.Request
}

func (l *List) menuItems(c *ui.Context) []menuItem {
	items := []menuItem{
		{"+", text.HomeNew, func() request.Request { return request.Background(l.chooseMeetingType()) }},
		{"+", text.HomeFile, func() request.Request { return ui.ImportRoster{} }},
	}
	if slices.ContainsFunc(l.Meetings, hasBegun) {
		items = append(items,
			menuItem{"+", text.HomeAfter, func() request.Request { return l.choosePreviousMeeting(c) }})
	}
	if len(l.Meetings) > 0 {
		items = append(items, menuItem{"›", text.SearchName, func() request.Request { return l.openSearch("") }})
	}
	if l.InDemo { // There is no takeover: a real meeting must not be imported into the demo.
		return append(items, menuItem{"‹", text.HomeOwn, func() request.Request { return LeaveDemo{} }})
	}
	return append(items, menuItem{"+", text.HomeTakeOver, l.chooseHandoverFile},
		menuItem{"›", text.HomeDemo, func() request.Request { return OpenDemo{} }})
}

// countMembers returns the number of members that the event payloads of a new
// meeting add. It reads all payloads, because a very long member list is split
// across several.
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
