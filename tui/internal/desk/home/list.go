package home

import (
	"cmp"
	"slices"
	"time"

	tea "charm.land/bubbletea/v2"

	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/meeting/paper"
	"thuky/meeting/search"
	"thuky/tui/internal/minutebook"
	"thuky/tui/internal/screen/ui"
	"thuky/tui/internal/text"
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
	TakeOver(path string) (id string, err error)
	TakeOverBook(path string) ([]meeting.ImportedCopy, error)
	ReadNotes(path string) (lines []string, dropped lang.Text, err error)
	ConvertNotes(pasted string) (lines []string, dropped lang.Text, err error)
}

// Requests that the start screen sends to the application.
type (
	// OpenMeeting is a request to open a meeting. If Round or Found is set,
	// that vote or search result appears. Otherwise the meeting opens on the
	// screen that the user last had open.
	OpenMeeting struct {
		ID     string
		OnPage bool            // put the cursor in the minutes
		Then   request.Request // handled once the meeting is open; may be nil
		Round  meeting.ID
		Found  search.Finding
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

// List is the start screen: an organisation's minute book or, until there is a meeting,
// the ways to start one.
type List struct {
	Meetings    []meeting.Summary // oldest first
	InDemo      bool              // the meetings are those of the demo
	TemplateKey string            // the type of the next new meeting; if empty, the user is asked
	English     meeting.Language  // the user's variant of English; if empty, the time zone decides
	Shelf       *minutebook.Shelf
	Clerk       func() minutebook.Clerk
	Export      func(d paper.Document, formats []string) request.Request
	TakeAgenda  func() string // returns the agenda that a crash interrupted, once
	HandOver    func(*minutebook.Library, *minutebook.Book) request.Request

	records        Records
	now            func() time.Time
	promotedID     string            // see Promote
	sorted         []meeting.Summary // Meetings in display order; see setMeetings
	openings       int               // counts requests to open a meeting
	refreshedAt    time.Time         // see ReloadIfStale
	takeOverPrompt dialog.Dialog     // the dialog opened after the last takeover

	library      *minutebook.Library // only an outline until isRead
	isRead       bool
	isReading    bool // the outline's records have been asked for
	readings     int  // counts the readings that have begun
	shownReading int  // the result of an earlier reading is out of date
	startCursor  int  // selects a way to start while there is no meeting

	view
}

// Load returns a start screen that lists the stored meetings. The result is
// usable even if there is an error.
func Load(records Records, now func() time.Time) (*List, error) {
	summaries, err := records.Summaries()
	l := &List{Shelf: minutebook.NewShelf(records), records: records, now: now, startCursor: planRow}
	l.showOutline(summaries)
	return l, err
}

// Promote moves the meeting with the given ID up the list, among the upcoming
// meetings, as if it were planned for today. It lists every organisation.
func (l *List) Promote(id string) {
	l.promotedID, l.view = id, view{showsAll: true}
	l.showOutline(l.Meetings)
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

// showOutline lists the given meetings until their records have been read. It drops the
// library, which may have text that has just become confidential.
func (l *List) showOutline(summaries []meeting.Summary) {
	l.readings++
	l.library, l.confidential = minutebook.Outline(summaries), nil
	l.isRead, l.isReading, l.shownReading = len(summaries) == 0, false, l.readings
	l.setMeetings(summaries)
	l.refresh()
}

// ReadIfNeeded returns a command that reads the records, or nil if that is done or under way.
func (l *List) ReadIfNeeded() tea.Cmd {
	if l.isRead || l.isReading {
		return nil
	}
	return l.Reload()
}

// Reload returns a command that reads the records that have changed, as when other
// machines write too. The cursors stay on their rows.
func (l *List) Reload() tea.Cmd { return l.readThen(nil) }

// readThen returns a command that reads the library, and then carries out next.
func (l *List) readThen(next request.Request) tea.Cmd {
	l.readings++
	l.isReading = true
	reading, isFirst := l.readings, !l.isRead
	return func() tea.Msg {
		library, err := l.Shelf.Read()
		switch {
		case err == nil:
			return request.Batch{request.Call(func() { l.show(library, reading) }), next}
		case isFirst:
			return request.Batch{request.Error{Err: err}, next}
		}
		return next // opening a meeting reports the error
	}
}

// show shows the library from the given reading, unless something newer is shown.
func (l *List) show(library *minutebook.Library, reading int) {
	if reading < l.shownReading || library == l.library {
		return
	}
	wasOutline := !l.isRead
	l.library, l.confidential, l.isRead, l.shownReading = library, nil, true, reading
	l.setMeetings(library.Summaries())
	if wasOutline && l.query != "" {
		l.applyQuery()
	} else {
		l.refresh()
	}
}

// OnceRead returns a request that calls do as soon as the records have been read.
func (l *List) OnceRead(do func(*ui.Context) request.Request) request.Request {
	return ui.WithContext(func(c *ui.Context) request.Request {
		if l.isRead {
			return do(c)
		}
		notice := c.T(text.MeetingReading)
		next := request.Batch{ui.ClearNotification{Text: notice}, ui.Reply{Do: do}}
		return request.Batch{ui.Notify{Text: notice}, request.Await(l.readThen(next))}
	})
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
	l.view = view{anchor: id, showsAll: l.InDemo}
	l.showOutline(l.Meetings)
	l.panes[meetingsPane].selectKey(rowKey{meeting: id})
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

// isUnfinished reports whether the meeting s has yet to close.
func isUnfinished(s meeting.Summary) bool {
	return s.State == meeting.Planned || s.State == meeting.Running
}
