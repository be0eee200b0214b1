package etcd

import (
	"context"
	"fmt"
	"time"

	clientv3 "go.etcd.io/etcd/client/v3"

	"thuky/data/fault"
	"thuky/meeting"
)

// looking is how often a follower looks by itself: a line that was cut says nothing.
const looking = 5 * time.Second

// follower goes on by the number of the last event it told, so that nothing that the cluster does with its own history matters to it.
type follower struct {
	ctx   context.Context
	store *Store
	id    string
	after uint64
	away  bool
	lost  func() // is called where the record has become shorter; nil: nobody can help
}

// Follow tells what is added to a meeting's record after an event, by whichever machine. What it gives waits for what is new: events, or
// that the cluster has gone out of reach, with the error that says so, or that it is back, with neither. It ends with ctx, and with the store.
func (s *Store) Follow(ctx context.Context, id string, after uint64) (next func() ([]meeting.Event, error)) {
	return (&follower{ctx: ctx, store: s, id: id, after: after}).next
}

func (f *follower) next() ([]meeting.Event, error) {
	s := f.store
	for {
		var events []meeting.Event
		at, err := s.head(f.id)
		if err == nil && at.revision == 0 && f.after > 0 {
			err = &fault.Error{Kind: fault.ErrNoMeeting, Path: s.url, Cause: fmt.Errorf("%.80q", f.id)} // it was deleted elsewhere
		}
		if err == nil && at.Seq > f.after {
			events, err = s.EventsAfter(f.id, f.after)
		}
		if f.ctx.Err() != nil || s.ctx.Err() != nil {
			return nil, s.explain(context.Canceled)
		}
		if away := err != nil; away != f.away {
			f.away = away
			return nil, err
		}
		if err == nil && at.Seq < f.after && f.lost != nil {
			f.lost()
		}
		if len(events) > 0 {
			f.after = events[len(events)-1].Seq
			return events, nil
		}
		f.wait(at)
	}
}

// wait ends when the record has gone on, or may have.
func (f *follower) wait(at head) {
	ctx, cancel := context.WithTimeout(f.ctx, looking)
	defer cancel()
	if f.away {
		ctx, cancel = context.WithTimeout(ctx, time.Second)
		defer cancel()
		<-ctx.Done()
		return
	}
	watch(ctx, f.store.client, headKey(f.id), at.read)
}

// watch ends when a key has changed after a revision, or the server can no longer tell. It has a stream of its own: one that is shared
// keeps the token with which it began.
func watch(ctx context.Context, server *clientv3.Client, key string, after int64) {
	watcher := clientv3.NewWatcher(server)
	defer func() { _ = watcher.Close() }()
	if news := <-watcher.Watch(clientv3.WithRequireLeader(ctx), key, clientv3.WithRev(after+1)); len(news.Events) == 0 {
		time.Sleep(pause) // it may refuse the next one too
	}
}
