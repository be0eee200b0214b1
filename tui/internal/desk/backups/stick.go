package backups

import (
	"slices"
	"time"

	tea "charm.land/bubbletea/v2"

	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/tui/internal/screen/ui"
	"thuky/tui/internal/text"
	"thuky/tui/internal/widget"
	"thuky/tui/internal/widget/dialog"
	"thuky/tui/internal/widget/request"
)

// Stick compares meetings with their copies in the second backup location,
// which is usually a USB stick. A comparison may need the user's decision, for
// example if the copy has newer events. Until they decide, the backend refuses
// to record and returns a *meeting.CopyError.
type Stick interface {
	// Check returns the status of a meeting's copy. It is called every second.
	Check(id string) meeting.CopyStatus
	// Resolve saves the stick's events, if there are any, and lets recording
	// resume. It returns the ID of the meeting that holds those events.
	Resolve(id string, status meeting.CopyStatus) (holder string, err error)
}

// A StickWatch tracks the stick's copy of the open meeting.
type StickWatch struct {
	copyState

	stick       Stick
	behindSince func() time.Time // may be nil
	checks      int              // how many checks have begun
	stale       int              // the results of checks up to this number are out of date
}

// copyState is the part of a StickWatch that concerns one meeting.
type copyState struct {
	id        string // the meeting; empty if none is open
	status    meeting.CopyStatus
	postponed meeting.CopyStatus // not asked about again until the user records something
	question  *stickQuestion     // nil if none is open
	resolving bool

	// imported has, for each form that was open during a catch-up, the events that arrived.
	imported map[dialog.Dialog][]meeting.Step
}

// A Refusal is an entry that was not saved because of the stick. The zero value is none.
type Refusal struct {
	Retry   request.Request // saves the entry after all
	Message string          // says that it was not recorded
}

// settle returns the request that retries the entry, or reports that it is lost.
func (r Refusal) settle(c Context, mayRetry bool) request.Request {
	if r.Retry == nil || (mayRetry && !c.Saving) {
		return r.Retry
	}
	return ui.Report{Line: r.Message, IsError: true}
}

// NewStickWatch returns a watch on stick. behindSince returns the time since which the stick
// has lacked events, or the zero time. Either may be nil.
func NewStickWatch(stick Stick, behindSince func() time.Time) StickWatch {
	return StickWatch{stick: stick, behindSince: behindSince}
}

// forgetClosed discards the state of a meeting or a question that is no longer open.
func (w *StickWatch) forgetClosed(c Context) {
	if c.Watched != w.id {
		w.copyState, w.stale = copyState{id: c.Watched}, w.checks
	}
	if w.question != nil && !c.Dialogs.Has(w.question) {
		w.question = nil
	}
}

// Check returns a request that compares the open meeting with its copy, in the background.
func (w *StickWatch) Check(c Context) request.Request {
	w.forgetClosed(c)
	if w.id == "" {
		return nil
	}
	w.checks++
	stick, id, number := w.stick, w.id, w.checks
	return request.Background(func() tea.Msg {
		status := stick.Check(id)
		return WithContext(func(c Context) request.Request {
			w.forgetClosed(c)
			if number <= w.stale || w.resolving || c.Saving {
				return nil
			}
			w.stale = number
			return w.applyStatus(c, status)
		})
	})
}

// applyStatus stores the result of the latest check. Its request opens, replaces or closes the
// question about the copy, as needed.
func (w *StickWatch) applyStatus(c Context, status meeting.CopyStatus) request.Request {
	w.status = status
	if !status.State.NeedsAnswer() {
		w.postponed = meeting.CopyStatus{}
	}
	switch q := w.question; {
	case q == nil:
	case q.status == status:
		return nil
	case status.State.NeedsAnswer():
		return request.Batch{ui.CloseDialog{Dialog: q}, w.ask(c, status, q.refused)}
	default:
		return request.Batch{ui.CloseDialog{Dialog: q}, q.refused.settle(c, q.status.State == meeting.CopyUnchecked)}
	}
	blocksMeeting := status.State.NeedsAnswer() && c.Meeting.Phase() == meeting.Running
	urgent := status.Other != nil || blocksMeeting
	if urgent && status != w.postponed && c.Dialogs.Top() == nil { // an open form asks when it is saved
		return w.ask(c, status, Refusal{})
	}
	return nil
}

// AskAfterRefusal returns a request that asks how to continue after an entry was refused
// because of the copy on the USB stick.
func (w *StickWatch) AskAfterRefusal(c Context, status meeting.CopyStatus, refused Refusal) request.Request {
	w.forgetClosed(c)
	w.status, w.stale = status, w.checks
	return w.ask(c, status, refused)
}

// WarnOfOverwrite returns a request that reopens form with a warning, if its events would replace
// a value that came from the stick while it was open. It warns once, and otherwise returns nil.
func (w *StickWatch) WarnOfOverwrite(form dialog.Dialog, bodies []meeting.Body) request.Request {
	for _, step := range w.imported[form] {
		if slices.ContainsFunc(bodies, func(b meeting.Body) bool { return meeting.SetsAnew(b, step.Body) }) {
			delete(w.imported, form)
			reopen := ui.BuildDialog(func() dialog.Dialog { return form })
			return ui.WithContext(func(c *ui.Context) request.Request {
				return request.Batch{ui.Report{Line: c.T(text.StickOverwrites), IsError: true}, reopen}
			})
		}
	}
	return nil
}

var badges = map[meeting.CopyState]lang.Text{
	meeting.CopyMissing: text.StickMissingBadge, meeting.CopyUnchecked: text.StickDoubtBadge,
	meeting.CopyAhead: text.StickAheadBadge, meeting.CopyApart: text.StickApartBadge,
}

// Badge returns the header's warning about the copy of the watched meeting, or "" if there
// is none. inStep is false while that copy needs the user's decision; the header must not
// then say that everything is saved. withholdsText says that finished text is only a draft,
// which the stick does not get.
func (w *StickWatch) Badge(f widget.Frame, watched string, withholdsText bool) (badge string, inStep bool) {
	var status meeting.CopyStatus
	if w.id == watched {
		status = w.status
	}
	switch label, ok := badges[status.State]; {
	case status.State.NeedsAnswer():
		return f.Theme.Bad.Reverse(true).Render(" " + f.T(label) + " "), false
	case ok:
		return f.Theme.Warn.Render(f.T(label)), true
	case withholdsText && status.HasLocation, w.behindSince != nil && !w.behindSince().IsZero():
		return f.Theme.Warn.Render(f.T(text.StickBehindBadge)), true
	}
	return "", true
}
