// Package peers watches the other machines that write to the same meeting record.
//
// Its tests are the stories with several machines, in tui/internal/story and tui/command.
package peers

import (
	"context"
	"time"

	tea "charm.land/bubbletea/v2"

	"thuky/meeting"
	"thuky/tui/internal/shell/saving"
	"thuky/tui/internal/text"
	"thuky/tui/internal/widget"
	"thuky/tui/internal/widget/request"
)

// A Link connects the application to those machines.
type Link interface {
	// Machine returns the name of this machine, which is stored in the Seat
	// field of its events.
	Machine() string
	// Follow watches the meeting id for events after the given sequence number,
	// until ctx ends. Each call of next blocks until it can return new events,
	// or an error if the peers have become unreachable, or neither if they are
	// reachable again.
	Follow(ctx context.Context, id string, after uint64) (next func() ([]meeting.Event, error))
	// Notices returns warnings about the records for the user. It returns each
	// warning only once.
	Notices() []error
	// Behind returns how far this machine's clock is behind the shared clock,
	// which the application follows.
	Behind() time.Duration
}

// draftSharer is implemented by a Link whose machines keep their drafts in the shared store.
type draftSharer interface {
	// HasTakenOver reports whether this machine's draft under key was typed on another, which then stopped.
	HasTakenOver(id, key string) bool
	// Typists returns the names of the other machines that have a draft under one of keys.
	Typists(id string, keys []string) ([]string, error)
}

// A Watch follows the changes that other machines make to one meeting.
type Watch struct {
	Link        Link     // nil if the record is not shared
	Unreachable error    // why the peers are unreachable, or nil
	Typists     []string // the machines that had unrecorded text when their drafts were last read

	id     string
	cancel context.CancelFunc // stops following
}

// MeetingID returns the ID of the meeting that w follows, or "" if there is none.
func (w *Watch) MeetingID() string { return w.id }

// Machine returns the name of this machine, or "" if the record is not shared.
func (w *Watch) Machine() string {
	if w.Link == nil {
		return ""
	}
	return w.Link.Machine()
}

// Follow stops following any meeting. Unless id is empty, it then returns a command that passes each later
// batch of the events of m to apply, in the event loop.
func (w *Watch) Follow(id string, m *meeting.Meeting, apply func([]meeting.Event) tea.Cmd) tea.Cmd {
	if w.cancel != nil {
		w.cancel()
	}
	*w = Watch{Link: w.Link, id: id}
	if id == "" {
		return nil
	}

	ctx, cancel := context.WithCancel(context.Background())
	w.cancel = cancel
	return w.awaitRemoteEvents(ctx, w.Link.Follow(ctx, id, m.Head().Seq), apply)
}

// awaitRemoteEvents returns a command that waits for next, applies its events and waits again, until ctx ends.
func (w *Watch) awaitRemoteEvents(
	ctx context.Context, next func() ([]meeting.Event, error), apply func([]meeting.Event) tea.Cmd,
) tea.Cmd {
	return func() tea.Msg {
		events, err := next()
		return request.Run(func() tea.Cmd {
			if ctx.Err() != nil {
				return nil
			}
			w.Unreachable = err
			return tea.Batch(apply(events), w.awaitRemoteEvents(ctx, next, apply))
		})
	}
}

// HasTakenOver reports whether the draft of meeting id under key was typed on a machine that then stopped.
func HasTakenOver(l Link, id, key string) bool {
	sharer, ok := l.(draftSharer)
	return ok && sharer.HasTakenOver(id, key)
}

// FindTypists returns the other machines that have a draft of meeting id under one of keys. It may block.
func FindTypists(l Link, id string, keys []string) ([]string, error) {
	if sharer, ok := l.(draftSharer); ok {
		return sharer.Typists(id, keys)
	}
	return nil, nil
}

// ClockOffset describes how far this machine's clock differs from the shared clock, or returns "" if they agree.
func (w *Watch) ClockOffset(f widget.Frame) string {
	if w.Link == nil {
		return ""
	}
	offset, direction := w.Link.Behind().Round(time.Second), text.ClockSlow
	switch {
	case offset == 0:
		return ""
	case offset < 0:
		offset, direction = -offset, text.ClockFast
	}
	return f.T(text.ClockCorrected, f.T(direction, text.FormatDuration(offset)))
}

// ClockWarning is like [Watch.ClockOffset], but returns "" unless m has yet to begin and the
// difference is large enough to correct. m may be nil.
func (w *Watch) ClockWarning(f widget.Frame, m *meeting.Meeting) string {
	if w.Link == nil || m == nil || m.Phase() != meeting.Planned || w.Link.Behind().Abs() < saving.ClockTolerance {
		return ""
	}
	return w.ClockOffset(f)
}
