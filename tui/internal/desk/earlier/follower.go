// Package earlier keeps the open meeting up to date with the earlier ones in its book.
// Package minutebook works out what the meeting lacks, and a [Follower] decides when to record it.
//
// Its tests are in tui/internal/story/console/home_book_test.go and
// tui/internal/story/console/home_series_test.go.
package earlier

import (
	"slices"
	"strings"

	tea "charm.land/bubbletea/v2"

	"thuky/meeting"
	"thuky/tui/internal/minutebook"
	"thuky/tui/internal/screen/ui"
	"thuky/tui/internal/text"
	"thuky/tui/internal/widget"
	"thuky/tui/internal/widget/dialog"
	"thuky/tui/internal/widget/request"
)

// Context is the state of the application that a [Follower] reads.
type Context struct {
	widget.Frame

	Meeting   *meeting.Meeting
	MeetingID string
	Shelf     *minutebook.Shelf
	Dialog    dialog.Dialog // the top dialog, or nil
	MayFollow bool          // a meeting is open, and has others to be compared with
	IsShared  bool          // other computers write to the same records
	Saving    bool          // a change is being saved
}

// WithContext is a request to call the function with the current Context, and to handle
// its result.
type WithContext func(Context) request.Request

// IsRequest implements [request.Request].
func (WithContext) IsRequest() {}

// A Follower tracks whether the open meeting agrees with the earlier ones in its book.
// Each meeting starts with the zero value.
type Follower struct {
	isStarted, isDone bool         // the progress of the first comparison with the book
	head              meeting.Hash // the latest event when secrets was calculated
	secrets           int          // the cached result of countSecrets
	waiting           []comparison // results to apply once no save is in progress
}

// A comparison is the result of reading the book.
type comparison struct {
	inBook *minutebook.Meeting // the open meeting; nil if the book could not be read
	next   request.Request     // handled once the revision is recorded; may be nil
}

// IsWaiting reports whether a comparison is waiting for [Follower.Update] to finish it.
func (f *Follower) IsWaiting() bool { return len(f.waiting) > 0 }

// Update finishes the waiting comparisons. It then compares the open meeting with its book
// if that has not been done, or if more of it has become confidential.
func (f *Follower) Update(c Context) request.Request {
	if !c.MayFollow || c.Saving {
		return nil
	}
	if f.IsWaiting() {
		first := f.waiting[0]
		f.waiting = f.waiting[1:]
		return request.Batch{
			ui.ClearNotification{Text: c.T(text.MeetingReading)}, f.recordRevision(c, first), WithContext(f.Update),
		}
	}
	before, isFirst := f.secrets, f.head == meeting.Hash{}
	if head := c.Meeting.Head().Hash; f.head != head {
		f.head, f.secrets = head, countSecrets(c.Meeting)
	}
	if f.isStarted && (isFirst || f.secrets <= before) {
		return nil
	}
	f.isStarted = true
	return f.compare(c, nil)
}

// countSecrets returns the number of confidential items and actions in m.
func countSecrets(m *meeting.Meeting) (n int) {
	secrets := m.Secrets()
	for _, it := range m.Items {
		if secrets.HasItem(it.ID) {
			n++
		}
	}
	for _, a := range m.Actions {
		if secrets.IsConfidential(a.ID) {
			n++
		}
	}
	return n
}

// FollowThen returns a request that brings the open meeting up to date, and then carries
// out next. While a meeting is open, only another computer can change the others.
func (f *Follower) FollowThen(c Context, next ui.AfterFollowing) request.Request {
	if !c.MayFollow || (f.isDone && !c.IsShared) {
		return ui.WithContext(next)
	}
	return request.Batch{
		ui.Notify{Text: c.T(text.MeetingReading)},
		f.compare(c, ui.Reply{MeetingID: c.MeetingID, Dialog: c.Dialog, Do: next}),
	}
}

// compare returns a request that reads the book, records any missing changes, and
// then carries out next, which may be nil.
func (f *Follower) compare(c Context, next request.Request) request.Request {
	shelf, id := c.Shelf, c.MeetingID
	read := func() tea.Msg {
		m := shelf.Find(id)
		return WithContext(func(c Context) request.Request {
			if c.MeetingID == id {
				f.waiting = append(f.waiting, comparison{m, next})
			}
			return nil
		})
	}
	if next == nil {
		return request.Background(read)
	}
	return request.Await(read)
}

// recordRevision returns a request that records the revision that was found, and then
// carries out found.next.
func (f *Follower) recordRevision(c Context, found comparison) request.Request {
	m := found.inBook
	done := request.Batch{found.next, f.Report(m)}
	switch {
	case m == nil:
		return request.Batch{ui.Warn{Text: c.T(text.FollowFailed)}, found.next}
	case !m.IsBehind():
		return done
	case m.Record.Head().Seq < c.Meeting.Head().Seq: // the secretary may have edited an action meanwhile
		return f.compare(c, found.next)
	}
	return ui.Record{Bodies: []meeting.Body{m.Revision}, Automatic: true, Then: done}
}

// Report returns a request that marks the open meeting m as up to date. The request lists
// the changes from earlier meetings, and any signed minutes with confidential text. It opens
// no dialog, because the secretary may be typing.
func (f *Follower) Report(m *minutebook.Meeting) request.Request {
	return WithContext(func(c Context) request.Request {
		f.isStarted, f.isDone = true, true
		requests := request.Batch{dropConfidentialProposals(m)}
		if sentences := m.DescribeRevision(c.Frame); len(sentences) > 0 {
			requests = append(requests, ui.Warn{Text: strings.Join(sentences, " ")})
		}
		return requests
	})
}

// dropConfidentialProposals returns a request that stops the open meeting m from offering to bring back
// the motions that have become confidential since it was created.
func dropConfidentialProposals(m *minutebook.Meeting) ui.WithContext {
	return func(c *ui.Context) request.Request {
		p := c.Proposals()
		if !slices.ContainsFunc(p.Motions, m.IsConfidentialMotion) {
			return nil
		}
		p.Motions = slices.DeleteFunc(p.Motions, m.IsConfidentialMotion)

		save := ui.SaveProposals(p)
		save.IsDeferred = true // it must apply before the first frame
		return save
	}
}
